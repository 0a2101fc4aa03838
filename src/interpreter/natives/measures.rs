//! Methods of floats and `Duration`. Their results are bit-identical on every platform.

use std::time::Duration;

use super::{amount, bool, some};
use crate::ir::CallSite;
use crate::machine::{EvalResult, Machine, Native, duration};
use crate::value::Value;

pub(super) fn number(m: &Machine<'_>, value: &Value) -> f64 {
    match m.referent(value) {
        Value::Float(number) => *number,
        other => unreachable!("a float is checked before, not {other:?}"),
    }
}

fn unary(m: &Machine<'_>, a: &[Value], site: &CallSite, math: fn(f64) -> f64) -> EvalResult {
    Ok(Value::float(m.program.types[site.gives as usize].rounded(math(number(m, &a[0])))))
}

fn binary(m: &Machine<'_>, a: &[Value], site: &CallSite, math: fn(f64, f64) -> f64) -> EvalResult {
    Ok(Value::float(m.program.types[site.gives as usize].rounded(math(number(m, &a[0]), number(m, &a[1])))))
}

pub(super) fn float(name: &str) -> Option<Native> {
    Some(match name {
        "from" => super::numbers::any("into")?,
        "sqrt" => |m, a, site| unary(m, &a, site, f64::sqrt),
        "floor" => |m, a, site| unary(m, &a, site, f64::floor),
        "ceil" => |m, a, site| unary(m, &a, site, f64::ceil),
        "round" => |m, a, site| unary(m, &a, site, f64::round),
        "abs" => |m, a, site| unary(m, &a, site, f64::abs),
        "ln" => |m, a, site| unary(m, &a, site, libm::log),
        "log10" => |m, a, site| unary(m, &a, site, libm::log10),
        "exp" => |m, a, site| unary(m, &a, site, libm::exp),
        // Exponentiation by squaring rounds the same way as compiled Rust.
        "powi" => |m, a, site| {
            let Value::Int(exponent) = a[1] else { unreachable!("a number is checked before") };
            let (ty, mut base, mut power) = (&m.program.types[site.gives as usize], number(m, &a[0]), 1.0);
            for bit in 0..i32::BITS {
                if exponent.abs() >> bit & 1 == 1 {
                    power = ty.rounded(power * base);
                }
                base = ty.rounded(base * base);
            }
            Ok(Value::float(if exponent < 0 { ty.rounded(1.0 / power) } else { power }))
        },
        "powf" => |m, a, site| binary(m, &a, site, libm::pow),
        // The standard library does not specify whether `0.0` or `-0.0` is returned, so fix the choice here.
        "min" => |m, a, site| binary(m, &a, site, |a, b| if a.is_nan() || b < a { b } else { a }),
        "max" => |m, a, site| binary(m, &a, site, |a, b| if a.is_nan() || b > a { b } else { a }),
        "clamp" => |m, a, site| {
            let [value, low, high] = [0, 1, 2].map(|index| number(m, &a[index]));
            if low <= high {
                return Ok(Value::float(value.clamp(low, high)));
            }
            m.fail(site.at, format!("min > max, or either was NaN. min = {low:?}, max = {high:?}"))
        },
        "total_cmp" => |m, a, _| Ok(Value::ordering(number(m, &a[0]).total_cmp(&number(m, &a[1])))),
        _ => return None,
    })
}

pub(super) fn time(m: &Machine<'_>, value: &Value) -> Duration {
    match m.referent(value) {
        Value::Int(nanos) => duration(*nanos),
        other => unreachable!("a duration is checked before, not {other:?}"),
    }
}

fn of_seconds(m: &Machine<'_>, seconds: f64, site: &CallSite) -> EvalResult {
    Duration::try_from_secs_f64(seconds).map(Value::duration).or_else(|bad| m.fail(site.at, bad.to_string()))
}

pub(super) fn of_duration(name: &str) -> Option<Native> {
    Some(match name {
        "new" => |m, a, site| {
            let whole = Duration::from_secs(amount(&a[0])).checked_add(Duration::from_nanos(amount(&a[1])));
            whole.map_or_else(|| m.fail(site.at, "overflow in Duration::new"), |it| Ok(Value::duration(it)))
        },
        "from_secs" => |_, a, _| Ok(Value::duration(Duration::from_secs(amount(&a[0])))),
        "from_millis" => |_, a, _| Ok(Value::duration(Duration::from_millis(amount(&a[0])))),
        "from_micros" => |_, a, _| Ok(Value::duration(Duration::from_micros(amount(&a[0])))),
        "from_nanos" => |_, a, _| Ok(Value::duration(Duration::from_nanos(amount(&a[0])))),
        "from_secs_f64" => |m, a, site| of_seconds(m, number(m, &a[0]), site),
        "mul_f64" => |m, a, site| of_seconds(m, number(m, &a[1]) * time(m, &a[0]).as_secs_f64(), site),
        "div_f64" => |m, a, site| of_seconds(m, time(m, &a[0]).as_secs_f64() / number(m, &a[1]), site),
        "as_secs" => |m, a, _| Ok(Value::Int(time(m, &a[0]).as_secs().into())),
        "as_millis" => |m, a, _| Ok(Value::Int(time(m, &a[0]).as_millis().cast_signed())),
        "as_micros" => |m, a, _| Ok(Value::Int(time(m, &a[0]).as_micros().cast_signed())),
        "as_nanos" => |m, a, _| Ok(Value::Int(time(m, &a[0]).as_nanos().cast_signed())),
        "subsec_millis" => |m, a, _| Ok(Value::Int(time(m, &a[0]).subsec_millis().into())),
        "as_secs_f64" => |m, a, _| Ok(Value::float(time(m, &a[0]).as_secs_f64())),
        "is_zero" => |m, a, _| bool(time(m, &a[0]).is_zero()),
        "abs_diff" => |m, a, _| Ok(Value::duration(time(m, &a[0]).abs_diff(time(m, &a[1])))),
        "checked_add" => |m, a, _| some(time(m, &a[0]).checked_add(time(m, &a[1])).map(Value::duration)),
        "checked_mul" => {
            |m, a, _| some(time(m, &a[0]).checked_mul(amount(&a[1]) as u32).map(Value::duration))
        }
        "saturating_mul" => {
            |m, a, _| Ok(Value::duration(time(m, &a[0]).saturating_mul(amount(&a[1]) as u32)))
        }
        "checked_sub" => |m, a, _| some(time(m, &a[0]).checked_sub(time(m, &a[1])).map(Value::duration)),
        "saturating_add" => |m, a, _| Ok(Value::duration(time(m, &a[0]).saturating_add(time(m, &a[1])))),
        "saturating_sub" => |m, a, _| Ok(Value::duration(time(m, &a[0]).saturating_sub(time(m, &a[1])))),
        _ => return None,
    })
}
