//! `f64` and `Duration`.

use std::time::Duration;

const SHARE: f64 = 1.0 / 8.0;
const TIMEOUT: Duration = Duration::from_millis(150);

fn codes(text: String) -> Vec<u64> {
    text.chars().map(|c| c as u64).collect()
}

#[derive(Debug, Default, Clone, Copy, PartialEq, PartialOrd)]
struct Estimate {
    mean: f64,
    count: u32,
}

pub fn floats(a: u64, b: u64) -> Vec<u64> {
    let (x, y) = (a as f64, b as f64 - 2.5);
    let mut mean = Estimate::default();
    mean.mean += SHARE * (x - mean.mean);
    mean.mean /= -3f64;
    let ratio = x / b as f64;
    let mut list =
        vec![x, y, y.abs().sqrt(), y.floor(), y.ceil(), y.round(), x % 2.5, f64::from(b as u8), 1e-7];
    list.sort_by(|a, b| a.total_cmp(b));
    let sum: f64 = list.iter().sum();
    let most = list.iter().copied().fold(f64::NEG_INFINITY, f64::max);
    let other = Estimate { mean: ratio, count: 1 };
    codes(format!(
        "{list:?} {sum} {most:>9.2} {mean:.1?} {ratio:+08.1} {:?} {:?} {:?}",
        (
            y as u8,
            y as i64,
            ratio as u32,
            ratio.min(2.0),
            y.clamp(0.5, 9.0),
            "2.5e1".parse::<f64>(),
            "x".parse::<f64>()
        ),
        (ratio == ratio, ratio != ratio, ratio >= 1.0, other > mean, other == other, ratio.partial_cmp(&y)),
        ((0.0..1.0).contains(&ratio), list.iter().map(|it| it * 2.0 - y).any(|it| it < -0.5)),
    ))
}

/// The platform's own functions may differ from `libm` in the last bit.
pub fn powers(a: u64, b: u64) -> Vec<u64> {
    let x = (a % 1000) as f64;
    codes(format!(
        "{:.9} {:.9} {:?} {:.9} {:.6}",
        x.log10(),
        (-x / 99.0).exp(),
        (x / 7.0).powi(b as i32 % 300 - 9),
        x.ln(),
        std::f64::consts::E.powf((b % 10) as f64 - 3.5)
    ))
}

pub fn singles(a: u64, b: u64) -> Vec<u64> {
    let (x, y) = (a as f32 / 3.0, b as f32 - 2.1);
    codes(format!(
        "{x} {:?}",
        (x + y, x * y, x / y, x % y, x.sqrt(), y.ceil() as usize, y.powi(a as i32 % 9 - 3))
    ))
}

pub fn durations(a: u64, b: u64) -> Vec<u64> {
    let mut time = Duration::from_millis(a) + TIMEOUT * 2 + 3 * Duration::from_micros(b);
    time /= (b % 8) as u32;
    time -= Duration::from_secs(a % 2).min(TIMEOUT);
    let late = time.saturating_sub(Duration::from_secs(b));
    let mut all = vec![
        time.as_millis() as u64,
        time.as_secs(),
        (late.as_millis() > 100) as u64,
        (late == Duration::ZERO) as u64,
    ];
    all.extend(codes(format!(
        "{time:?} {late:>12.1?} {} {:?}",
        late.as_secs_f64(),
        TIMEOUT.checked_sub(time)
    )));
    all.push(u64::try_from(TIMEOUT.mul_f64(b as f64 - 2.0).as_micros() / 2).unwrap_or(1));
    all.push((Duration::from_secs(a) * b as u32).as_secs());
    all
}

pub fn backoff(a: u64, b: u64) -> Vec<u64> {
    let (time, other) = (Duration::new(a, b as u32), Duration::from_nanos(b));
    let waits = [time.saturating_mul(b as u32 % 5), time.abs_diff(other)];
    let sums = (time.checked_add(other), time.checked_mul(3), waits.iter().sum::<Duration>());
    codes(format!(
        "{sums:?} {} {} {:?} {:?}",
        time.as_nanos(),
        time.subsec_millis(),
        other.div_f64((a % 4) as f64),
        f64::MIN_POSITIVE
    ))
}
