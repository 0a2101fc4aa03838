//! Methods of integers and ranges, and of common traits such as `Clone` and `Ord`.

use super::{args, bool, some};
use crate::builtin::STRING;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::impls::FROM;
use crate::ir::{CallSite, Math, Relation};
use crate::machine::{EvalResult, Machine, Native, calculate};
use crate::types::{Int, Ty};
use crate::value::Value;

/// Looks up a method of a common trait such as `Clone`, `Ord` or `Into`.
pub(super) fn any(name: &str) -> Option<Native> {
    Some(match name {
        "clone" | "to_owned" => |m, a, _| {
            let [Value::Ref(of)] = args(a) else { unreachable!("it is called on a reference") };
            m.copy(of)
        },
        "clone_from" => |m, a, _| {
            let [to, from] = args(a);
            let (Value::Ref(to), Value::Ref(from)) = (to, from) else { unreachable!("both are references") };
            *m.value_at_mut(to) = m.copy(from)?;
            Ok(Value::unit())
        },
        "to_string" => crate::machine::words::to_string,
        "cmp" => |m, a, site| {
            m.pay(1, SourcePos::default())?;
            m.total_order(&a[0], &a[1], &m.comparison_at(site)).map(Value::ordering)
        },
        "partial_cmp" => |m, a, site| {
            m.pay(1, SourcePos::default())?;
            some(m.partial_order(&a[0], &a[1], &m.comparison_at(site))?.map(Value::ordering))
        },
        "eq" => |m, a, site| related(m, &a, Relation::Equal, site),
        "ne" => |m, a, site| related(m, &a, Relation::Unequal, site),
        "lt" => |m, a, site| related(m, &a, Relation::Less, site),
        "le" => |m, a, site| related(m, &a, Relation::AtMost, site),
        "gt" => |m, a, site| related(m, &a, Relation::Greater, site),
        "ge" => |m, a, site| related(m, &a, Relation::AtLeast, site),
        // For equal arguments, `max` returns the second and `min` the first.
        "max" => |m, a, site| {
            let [a, b] = args(a);
            Ok(if m.is(&b, Relation::Less, &a, &m.comparison_at(site))? { a } else { b })
        },
        "min" => |m, a, site| {
            let [a, b] = args(a);
            Ok(if m.is(&b, Relation::Less, &a, &m.comparison_at(site))? { b } else { a })
        },
        "clamp" => |m, a, site| {
            let ([value, low, high], by) = (args(a), m.comparison_at(site));
            if !m.is(&low, Relation::AtMost, &high, &by)? {
                return match (&low, &high) {
                    (Value::Int(low), Value::Int(high)) if m.int(site.on).is_some() => {
                        m.fail(site.at, format!("min > max. min = {low}, max = {high}"))
                    }
                    _ => m.fail(site.at, "assertion failed: min <= max"),
                };
            }
            Ok(if m.is(&value, Relation::Less, &low, &by)? {
                low
            } else if m.is(&value, Relation::Greater, &high, &by)? {
                high
            } else {
                value
            })
        },
        "into" => |m, a, site| {
            let [value] = args(a);
            convert(m, value, site)
        },
        "try_into" => try_convert,
        _ => return None,
    })
}

fn related(m: &mut Machine<'_>, a: &[Value], relation: Relation, site: &CallSite) -> EvalResult {
    m.pay(1, SourcePos::default())?;
    bool(m.is(&a[0], relation, &a[1], &m.comparison_at(site))?)
}

/// Implements `into` and `from` by converting `value` to the call's return type.
fn convert(m: &mut Machine<'_>, value: Value, site: &CallSite) -> EvalResult {
    let program = m.program;
    let [from, to] =
        [site.key.unwrap_or(site.on), site.gives].map(|ty| m.resolved(&program.types[ty as usize]));
    let (from, to) = (&*from, &*to);
    if from != to
        && !program.declarations.impls.is_empty()
        && let Some((block, types)) = program.declarations.find_impl(FROM, &[to.clone(), from.clone()])
    {
        return m.call_impl(block, "from", types, vec![value], site.at);
    }
    match value {
        Value::Bool(value) if matches!(to, Ty::Int(_)) => Ok(Value::Int(value.into())),
        Value::Int(value) if to.is_float() => Ok(Value::Float(value as f64)),
        value if to.is(STRING) => Ok(Value::Str(super::texts::text(m, &value))),
        value if to.is("Option") && from != to => some(Some(value)),
        Value::Ref(place) if !matches!(to, Ty::Ref(..)) => m.copy(m.follow_refs(place)),
        Value::List(items) if from != to && !to.is("Vec") => {
            super::iters::collect(m, crate::iter::Iter::Values(items.into_iter()), to)
        }
        value => Ok(value),
    }
}

/// Converts the error inside an `Err` with `From`, as the `?` operator does.
pub(crate) const CONVERT_ERROR: Native = |m, a, site| {
    let [Value::Variant(tag, held)] = args(a) else { unreachable!("a `Result` is checked before") };
    let [error] = args(held);
    Ok(Value::Variant(tag, vec![convert(m, error, site)?]))
};

/// Returns the numeric discriminant of an enum value, such as 5 for a variant declared as `A = 5`. `site.on`
/// identifies the enum's type.
pub(crate) const DISCRIMINANT: Native = |m, a, site| {
    let Ty::Named(name, _) = &m.program.types[site.on as usize] else {
        unreachable!("an enum is checked before")
    };
    Ok(Value::Int(m.program.declarations.types[name].variants[usize::from(a[0].tag())].number))
};

fn try_convert(m: &mut Machine<'_>, a: Vec<Value>, site: &CallSite) -> EvalResult {
    let [value] = args(a);
    let wanted = match &m.program.types[site.gives as usize] {
        Ty::Named(_, parts) => parts.first().cloned(),
        _ => None,
    };
    Ok(match (wanted, &value) {
        // A `TryFromIntError` is variant 0 for a number that is too small, and 1 for one that is too large.
        (Some(Ty::Int(int)), Value::Int(number)) if !int.holds(*number) => {
            Value::Variant(1, vec![Value::Variant((*number > 0).into(), Vec::new())])
        }
        _ => Value::Variant(0, vec![value]),
    })
}

pub(super) fn find(name: &str) -> Option<Native> {
    Some(match name {
        "from" => |m, a, site| {
            let [value] = args(a);
            convert(m, value, site)
        },
        "try_from" => try_convert,
        "pow" | "checked_pow" | "saturating_pow" => |m, a, site| {
            let (int, [base, exponent]) = numbers(m, a, site);
            let mut power = Some(1_i128);
            // Every base other than 0, 1 and -1 overflows by the 64th power. For those three, only the parity
            // of a larger exponent matters.
            for _ in 0..exponent.min(64 + exponent % 2) {
                power = power.and_then(|power| power.checked_mul(base)).filter(|power| int.holds(*power));
            }
            if site.name.ends_with("checked_pow") {
                return some(power.map(Value::Int));
            }
            if site.name.ends_with("saturating_pow") {
                return Ok(Value::Int(power.unwrap_or(if base < 0 && exponent % 2 == 1 {
                    int.min()
                } else {
                    int.max()
                })));
            }
            int_or_panic(power, "attempt to exponentiate with overflow", site)
        },
        "ilog2" | "ilog10" => |m, a, site| {
            let (_, [value]) = numbers(m, a, site);
            if value <= 0 {
                return m.fail(site.at, "argument of integer logarithm must be positive");
            }
            Ok(Value::Int(if site.name.ends_with('2') { value.ilog2() } else { value.ilog10() }.into()))
        },
        "isqrt" => |m, a, site| {
            let (_, [value]) = numbers(m, a, site);
            if value < 0 {
                return m.fail(site.at, "argument of integer square root cannot be negative");
            }
            Ok(Value::Int(value.isqrt()))
        },
        "rem_euclid" => |m, a, site| {
            let (int, [a, b]) = numbers(m, a, site);
            calculate(Math::Rem, int, a, b)
                .map_or_else(|what| m.fail(site.at, what), |_| Ok(Value::Int(a.rem_euclid(b))))
        },
        "div_euclid" => |m, a, site| {
            let (int, [a, b]) = numbers(m, a, site);
            calculate(Math::Div, int, a, b)
                .map_or_else(|what| m.fail(site.at, what), |_| Ok(Value::Int(a.div_euclid(b))))
        },
        "count_ones" => |m, a, site| bits(m, a, site, u128::count_ones),
        "count_zeros" => |m, a, site| bits(m, a, site, |bits| u128::count_zeros(bits) - 64),
        "leading_zeros" => |m, a, site| bits(m, a, site, |bits| u128::leading_zeros(bits) - 64),
        "trailing_zeros" => |m, a, site| bits(m, a, site, |bits| u128::trailing_zeros(bits).min(64)),
        "checked_add" => |m, a, site| checked(m, a, site, Math::Add),
        "checked_sub" => |m, a, site| checked(m, a, site, Math::Sub),
        "checked_mul" => |m, a, site| checked(m, a, site, Math::Mul),
        "checked_div" => |m, a, site| checked(m, a, site, Math::Div),
        "checked_rem" => |m, a, site| checked(m, a, site, Math::Rem),
        "saturating_add" => |m, a, site| {
            exact(m, a, site, i128::saturating_add, |int, value| value.clamp(int.min(), int.max()))
        },
        "saturating_sub" => |m, a, site| {
            exact(m, a, site, i128::saturating_sub, |int, value| value.clamp(int.min(), int.max()))
        },
        "saturating_mul" => |m, a, site| {
            exact(m, a, site, i128::saturating_mul, |int, value| value.clamp(int.min(), int.max()))
        },
        "wrapping_add" => |m, a, site| exact(m, a, site, i128::wrapping_add, Int::wrap),
        "wrapping_sub" => |m, a, site| exact(m, a, site, i128::wrapping_sub, Int::wrap),
        "wrapping_mul" => |m, a, site| exact(m, a, site, i128::wrapping_mul, Int::wrap),
        "overflowing_add" => |m, a, site| overflowing(m, a, site, i128::wrapping_add),
        "overflowing_sub" => |m, a, site| overflowing(m, a, site, i128::wrapping_sub),
        "overflowing_mul" => {
            |m, a, site| overflowing(m, a, site, |a, b| a.checked_mul(b).unwrap_or(i128::MAX))
        }
        "abs" => |m, a, site| {
            let (int, [value]) = numbers(m, a, site);
            int_or_panic(
                value.checked_abs().filter(|value| int.holds(*value)),
                "attempt to negate with overflow",
                site,
            )
        },
        "unsigned_abs" => |m, a, site| Ok(Value::Int(numbers::<1>(m, a, site).1[0].abs())),
        "signum" => |m, a, site| Ok(Value::Int(numbers::<1>(m, a, site).1[0].signum())),
        "is_positive" => |m, a, site| bool(numbers::<1>(m, a, site).1[0] > 0),
        "is_negative" => |m, a, site| bool(numbers::<1>(m, a, site).1[0] < 0),
        "abs_diff" => |m, a, site| {
            let (_, [a, b]) = numbers(m, a, site);
            Ok(Value::Int((a - b).abs()))
        },
        "div_ceil" => |m, a, site| {
            let (_, [a, b]) = numbers(m, a, site);
            if b == 0 {
                m.fail(site.at, "attempt to divide by zero")
            } else {
                Ok(Value::Int((a + b - 1) / b))
            }
        },
        "next_multiple_of" => |m, a, site| {
            let (int, [a, b]) = numbers(m, a, site);
            if b == 0 {
                return m.fail(site.at, "attempt to calculate the remainder with a divisor of zero");
            }
            int_or_panic(
                Some((a + b - 1) / b * b).filter(|it| int.holds(*it)),
                "attempt to add with overflow",
                site,
            )
        },
        "is_power_of_two" => |m, a, site| bool((numbers::<1>(m, a, site).1[0] as u128).is_power_of_two()),
        _ => return None,
    })
}

fn int_or_panic(value: Option<i128>, what: &str, site: &CallSite) -> EvalResult {
    value.map(Value::Int).ok_or_else(|| Diagnostic::runtime_error(site.at, what).into())
}

/// Returns the integer type of the call's receiver and the values of its integer arguments.
fn numbers<const N: usize>(m: &Machine<'_>, a: Vec<Value>, site: &CallSite) -> (Int, [i128; N]) {
    let int = m.int(site.on).unwrap_or(Int::I64);
    let number = |value| {
        if let Value::Int(number) = value { number } else { unreachable!("a number is checked before") }
    };
    (int, args::<N>(a).map(number))
}

fn bits(m: &Machine<'_>, a: Vec<Value>, site: &CallSite, count: fn(u128) -> u32) -> EvalResult {
    let (int, [value]) = numbers(m, a, site);
    let width = int.bits();
    let kept = (value as u128) & ((1 << width) - 1);
    // `count` assumes 64 bits, so discount the bits beyond the type's width.
    let extra = 64 - width;
    let counted = match site.name {
        "Number::count_zeros" | "Number::leading_zeros" => count(kept) - extra,
        _ => count(kept).min(width),
    };
    Ok(Value::Int(counted.into()))
}

fn checked(m: &Machine<'_>, a: Vec<Value>, site: &CallSite, math: Math) -> EvalResult {
    let (int, [a, b]) = numbers(m, a, site);
    some(calculate(math, int, a, b).ok().map(Value::Int))
}

fn exact(
    m: &Machine<'_>,
    a: Vec<Value>,
    site: &CallSite,
    math: fn(i128, i128) -> i128,
    fit: fn(Int, i128) -> i128,
) -> EvalResult {
    let (int, [a, b]) = numbers(m, a, site);
    Ok(Value::Int(fit(int, math(a, b))))
}

fn overflowing(m: &Machine<'_>, a: Vec<Value>, site: &CallSite, math: fn(i128, i128) -> i128) -> EvalResult {
    let (int, [a, b]) = numbers(m, a, site);
    let value = math(a, b);
    let wrapped = if value == i128::MAX { int.wrap(a.wrapping_mul(b)) } else { int.wrap(value) };
    Ok(Value::List(vec![Value::Int(wrapped), Value::Bool(!int.holds(value))]))
}

/// Looks up a method of the range type `type_name`. A range is represented as a list of its bounds.
pub(super) fn range(type_name: &str, name: &str) -> Option<Native> {
    Some(match (type_name, name) {
        (_, "contains") => |m, a, site| {
            let (bounds, by) = (m.referent(&a[0]).parts().to_vec(), m.comparison_at(site));
            let starts = m.is(&bounds[0], Relation::AtMost, &a[1], &by)?;
            bool(starts && bounds.get(1).map_or(Ok(true), |end| m.is(&a[1], before_end(site), end, &by))?)
        },
        ("Range" | "RangeInclusive", "is_empty") => |m, a, site| {
            let (bounds, by) = (m.referent(&a[0]).parts().to_vec(), m.comparison_at(site));
            bool(!m.is(&bounds[0], before_end(site), &bounds[1], &by)?)
        },
        _ => return None,
    })
}

/// Returns the operator that tests an item against a range's end: `<=` for an inclusive range, otherwise `<`.
fn before_end(site: &CallSite) -> Relation {
    if site.name.starts_with("RangeInclusive") { Relation::AtMost } else { Relation::Less }
}
