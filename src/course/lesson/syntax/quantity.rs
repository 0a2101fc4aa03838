//! Parses times and dial values in human-readable notation.

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Dial, Unit};

use crate::scenes::given_disks;

const FORMER_TITLES: &str = include_str!("former_titles.txt");

/// Parses a value for `dial`, such as `4 ms`, `7 %`, `1.5` or the name of a choice.
pub(in crate::lesson) fn parse_dial_value(dial: &Dial, owner: &str, text: &str) -> Result<i64, String> {
    let scaled = match dial.unit {
        Unit::Nanos => {
            let (sign, length) = text.strip_prefix(['-', '−']).map_or((1, text), |length| (-1, length));
            parse_duration(length).and_then(|length| i64::try_from(length.0).ok()).map(|length| sign * length)
        }
        Unit::Share => text.strip_suffix('%').and_then(|number| parse_scaled(number.trim(), 10_000)),
        Unit::Thousandths => parse_scaled(text, 1_000),
        _ => None,
    };
    let text = renamed_choice(dial, owner, text).unwrap_or(text);
    let number = scaled.map_or_else(|| text.to_owned(), |value| value.to_string());
    // An error must quote what the user wrote, not the converted number.
    given_disks::parse(dial, owner, &number)
        .map_err(|bad| bad.0.replacen(&format!("{number:?}"), &format!("{text:?}"), 1))
}

/// Returns the ID of the choice of `dial` that was once titled `title`, as it may be in a teacher's lesson.
fn renamed_choice(dial: &Dial, owner: &str, title: &str) -> Option<&'static str> {
    if dial.choices.is_empty() {
        return None;
    }
    let start = format!("{owner}.{} | {title} | ", dial.id);
    FORMER_TITLES.lines().find_map(|line| line.strip_prefix(&start))
}

/// Parses a decimal number and multiplies it by `unit`. Returns `None` unless the result is an integer.
pub(in crate::lesson) fn parse_scaled(text: &str, unit: u64) -> Option<i64> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    if whole.is_empty()
        || part.len() > 9
        || !whole.bytes().chain(part.bytes()).all(|byte| byte.is_ascii_digit())
    {
        return None;
    }
    let scale = 10_u64.pow(u32::try_from(part.len()).ok()?);
    let digits: u64 = [whole, part].concat().parse().ok()?;
    let value = digits.checked_mul(unit)?;
    (value % scale == 0).then(|| i64::try_from(value / scale).ok())?
}

/// Parses a duration such as `1.5 s`.
pub(crate) fn parse_duration(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(|it: char| !it.is_ascii_digit() && it != '.')?);
    let unit = match unit.trim_start() {
        "ns" => 1,
        "µs" | "μs" | "us" => 1_000,
        "ms" => 1_000_000,
        "s" => 1_000_000_000,
        _ => return None,
    };
    parse_scaled(number, unit).and_then(|length| u64::try_from(length).ok()).map(Duration)
}

pub(in crate::lesson) fn time(text: &str) -> Result<TrueTime, String> {
    let length = parse_duration(text.trim());
    length
        .map(|length| TrueTime::ZERO + length)
        .ok_or_else(|| format!("{text:?} is not a time; write `1.5 s` or `20 ms`"))
}

pub(in crate::lesson) fn window(text: &str) -> Result<(TrueTime, TrueTime), String> {
    let why = || format!("{text:?} is not a time range; write `0.9 s to 1.2 s`");
    let (from, to) = text.split_once(" to ").ok_or_else(why)?;
    let (from, to) = (time(from)?, time(to)?);
    if from < to { Ok((from, to)) } else { Err(why()) }
}
