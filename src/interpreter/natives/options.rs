//! Methods of `Option`, `Result`, `ControlFlow`, `Ordering` and `bool`.

use super::{args, bool, closure, place, some};
use crate::builtin::STRING;
use crate::diagnostic::SourcePos;
use crate::ir::CallSite;
use crate::iter::{Iter, is_true, payload, with_ref};
use crate::machine::{EvalResult, Machine, Native};
use crate::types::Ty;
use crate::value::Value;

pub(super) fn find(owner: &str, name: &str) -> Option<Native> {
    match owner {
        "Option" => option(name).or_else(|| shared(name)),
        "Result" | "ControlFlow" => result(name).or_else(|| shared(name)),
        "Ordering" => ordering(name),
        _ => Some(match name {
            "then" => |m, a, _| {
                let [test, f] = args(a);
                if is_true(&test) { some(Some(m.invoke(&mut closure(f), [])?)) } else { some(None) }
            },
            "then_some" => |_, a, _| {
                let [test, value] = args(a);
                some(is_true(&test).then_some(value))
            },
            _ => return None,
        }),
    }
}

/// Returns the variant tag of `Some` for an `Option` method, or of `Ok` for a `Result` method.
fn success_tag(site: &CallSite) -> u16 {
    u16::from(site.name.starts_with("Option"))
}

/// Unpacks an `Option` or `Result` of the interpreted program. `Some(x)` and `Ok(x)` give `Ok(x)`, `Err(e)`
/// gives `Err(Some(e))`, and `None` gives `Err(None)`.
fn split(site: &CallSite, value: Value) -> Result<Value, Option<Value>> {
    let Value::Variant(tag, parts) = value else { unreachable!("it is checked before, not {value:?}") };
    let part = parts.into_iter().next();
    if tag == success_tag(site) { part.ok_or(None) } else { Err(part) }
}

/// Looks up a method that `Option` and `Result` have in common.
fn shared(name: &str) -> Option<Native> {
    Some(match name {
        "unwrap" | "expect" => |m, a, site| {
            let mut a = a.into_iter();
            let value = a.next().unwrap_or_default();
            let words = a.next();
            let is_option = site.name.starts_with("Option");
            split(site, value).or_else(|error| {
                let mut shown = String::new();
                if let (Some(error), Ty::Named(_, types)) = (error, &m.program.types[site.on as usize]) {
                    shown = m.debug(shown, &error, &types[types.len() - 1])?;
                }
                m.fail(
                    site.at,
                    match words {
                        Some(words) if is_option => format!("{words}"),
                        Some(words) => format!("{words}: {shown}"),
                        None if is_option => "called `Option::unwrap()` on a `None` value".to_owned(),
                        None => format!("called `Result::unwrap()` on an `Err` value: {shown}"),
                    },
                )
            })
        },
        "unwrap_or" => |_, a, site| {
            let [value, other] = args(a);
            Ok(split(site, value).unwrap_or(other))
        },
        "unwrap_or_else" => |m, a, site| {
            let [value, f] = args(a);
            split(site, value).or_else(|error| m.invoke(&mut closure(f), error))
        },
        "unwrap_or_default" => |m, a, site| {
            let [value] = args(a);
            split(site, value).or_else(|_| m.default(&m.program.types[site.gives as usize], site.at))
        },
        "map_or" => |m, a, site| {
            let [value, other, f] = args(a);
            split(site, value).map_or(Ok(other), |value| m.invoke(&mut closure(f), [value]))
        },
        "map_or_else" => |m, a, site| {
            let [value, other, f] = args(a);
            match split(site, value) {
                Ok(value) => m.invoke(&mut closure(f), [value]),
                Err(error) => m.invoke(&mut closure(other), error),
            }
        },
        "map" => |m, a, site| {
            let [value, f] = args(a);
            match split(site, value) {
                Ok(value) => Ok(Value::Variant(success_tag(site), vec![m.invoke(&mut closure(f), [value])?])),
                Err(error) => Ok(Value::Variant(1 - success_tag(site), error.into_iter().collect())),
            }
        },
        "and_then" => |m, a, site| {
            let [value, f] = args(a);
            match split(site, value) {
                Ok(value) => m.invoke(&mut closure(f), [value]),
                Err(error) => Ok(Value::Variant(1 - success_tag(site), error.into_iter().collect())),
            }
        },
        "or_else" => |m, a, site| {
            let [value, f] = args(a);
            match split(site, value) {
                Ok(value) => Ok(Value::Variant(success_tag(site), vec![value])),
                Err(error) => m.invoke(&mut closure(f), error),
            }
        },
        "is_some_and" | "is_ok_and" => |m, a, site| {
            let [value, f] = args(a);
            split(site, value).map_or(bool(false), |value| m.invoke(&mut closure(f), [value]))
        },
        _ => return None,
    })
}

fn option(name: &str) -> Option<Native> {
    Some(match name {
        "is_some" => |m, a, _| bool(!look(m, &a).parts().is_empty()),
        "is_none" => |m, a, _| bool(look(m, &a).parts().is_empty()),
        "is_none_or" => |m, a, _| {
            let [value, f] = args(a);
            payload(value).map_or(bool(true), |value| m.invoke(&mut closure(f), [value]))
        },
        "and" => |_, a, _| {
            let [value, other] = args(a);
            if payload(value).is_some() { Ok(other) } else { some(None) }
        },
        "or" => |_, a, _| {
            let [value, other] = args(a);
            Ok(if value.parts().is_empty() { other } else { value })
        },
        "xor" => |_, a, _| {
            let [a, b] = args(a);
            match (payload(a), payload(b)) {
                (Some(one), None) | (None, Some(one)) => some(Some(one)),
                _ => some(None),
            }
        },
        "filter" => |m, a, _| {
            let [value, f] = args(a);
            let Some(value) = payload(value) else { return some(None) };
            let keeps = is_true(&with_ref(m, &value, |m, it| m.invoke(&mut closure(f), [it]))?);
            some(keeps.then_some(value))
        },
        "ok_or" => |_, a, _| {
            let [value, error] = args(a);
            Ok(payload(value).map_or(Value::Variant(1, vec![error]), |value| Value::Variant(0, vec![value])))
        },
        "ok_or_else" => |m, a, _| {
            let [value, f] = args(a);
            match payload(value) {
                Some(value) => Ok(Value::Variant(0, vec![value])),
                None => Ok(Value::Variant(1, vec![m.invoke(&mut closure(f), [])?])),
            }
        },
        "zip" => |_, a, _| {
            let [a, b] = args(a);
            some(payload(a).zip(payload(b)).map(|(a, b)| Value::List(vec![a, b])))
        },
        "take" => |m, a, _| {
            let place = place(m, &a[0]);
            Ok(std::mem::replace(m.value_at_mut(place), Value::option(None)))
        },
        "take_if" => |m, a, _| {
            let [of, test] = args(a);
            let place = place(m, &of);
            let held = Value::Ref(m.part(place, 0)?);
            if m.value_at(place).parts().is_empty() || !is_true(&m.invoke(&mut closure(test), [held])?) {
                return some(None);
            }
            Ok(std::mem::replace(m.value_at_mut(place), Value::option(None)))
        },
        "replace" => |m, a, _| {
            let [of, value] = args(a);
            let place = place(m, &of);
            Ok(std::mem::replace(m.value_at_mut(place), Value::option(Some(value))))
        },
        "insert" => |m, a, _| {
            let [of, value] = args(a);
            let place = place(m, &of);
            *m.value_at_mut(place) = Value::option(Some(value));
            Ok(Value::Ref(m.part(place, 0)?))
        },
        "get_or_insert" => |m, a, _| {
            let [of, value] = args(a);
            let place = place(m, &of);
            if m.value_at(place).parts().is_empty() {
                *m.value_at_mut(place) = Value::option(Some(value));
            }
            Ok(Value::Ref(m.part(place, 0)?))
        },
        "get_or_insert_with" => |m, a, _| {
            let [of, f] = args(a);
            let place = place(m, &of);
            if m.value_at(place).parts().is_empty() {
                let value = m.invoke(&mut closure(f), [])?;
                *m.value_at_mut(place) = Value::option(Some(value));
            }
            Ok(Value::Ref(m.part(place, 0)?))
        },
        "as_ref" | "as_mut" => |m, a, _| {
            let place = place(m, &a[0]);
            super::part(m, place, (!m.value_at(place).parts().is_empty()).then_some(0))
        },
        "copied" | "cloned" => |m, a, _| {
            let [value] = args(a);
            match payload(value) {
                Some(Value::Ref(place)) => some(Some(m.copy(place)?)),
                value => some(value),
            }
        },
        "flatten" => |_, a, _| {
            let [value] = args(a);
            payload(value).map_or(some(None), Ok)
        },
        "iter" | "iter_mut" => |m, a, _| {
            let place = place(m, &a[0]);
            let length = m.value_at(place).parts().len();
            Ok(Value::Iter(Box::new(Iter::Refs(place, 0, length, None))))
        },
        "into_iter" => |m, a, _| {
            let [value] = args(a);
            Ok(Value::Iter(Box::new(crate::iter::of(value, m))))
        },
        _ => return None,
    })
}

fn look<'m>(m: &'m Machine<'_>, a: &[Value]) -> &'m Value {
    m.value_at(place(m, &a[0]))
}

fn result(name: &str) -> Option<Native> {
    Some(match name {
        "unwrap_err" => |m, a, site| {
            let [value] = args(a);
            match value {
                Value::Variant(1, mut parts) => Ok(parts.pop().unwrap_or_default()),
                value => {
                    let mut shown = String::new();
                    if let Ty::Named(_, types) = &m.program.types[site.on as usize] {
                        shown = m.debug(shown, &value.parts()[0], &types[0])?;
                    }
                    m.fail(site.at, format!("called `Result::unwrap_err()` on an `Ok` value: {shown}"))
                }
            }
        },
        "is_ok" | "is_continue" => |m, a, _| bool(matches!(look(m, &a), Value::Variant(0, _))),
        "is_err" | "is_break" => |m, a, _| bool(matches!(look(m, &a), Value::Variant(1, _))),
        "ok" | "continue_value" => {
            |_, a, site| some(split(site, args::<1>(a).into_iter().next().unwrap_or_default()).ok())
        }
        "err" | "break_value" => |_, a, site| {
            some(split(site, args::<1>(a).into_iter().next().unwrap_or_default()).err().flatten())
        },
        "map_err" => |m, a, site| {
            let [value, f] = args(a);
            match split(site, value) {
                Ok(value) => Ok(Value::Variant(0, vec![value])),
                Err(error) => Ok(Value::Variant(1, vec![m.invoke(&mut closure(f), error)?])),
            }
        },
        _ => return None,
    })
}

fn ordering(name: &str) -> Option<Native> {
    fn tag(value: &Value) -> u16 {
        if let Value::Variant(tag, _) = value { *tag } else { 1 }
    }
    Some(match name {
        "is_eq" => |_, a, _| bool(tag(&a[0]) == 1),
        "is_ne" => |_, a, _| bool(tag(&a[0]) != 1),
        "is_lt" => |_, a, _| bool(tag(&a[0]) == 0),
        "is_le" => |_, a, _| bool(tag(&a[0]) != 2),
        "is_gt" => |_, a, _| bool(tag(&a[0]) == 2),
        "is_ge" => |_, a, _| bool(tag(&a[0]) != 0),
        "reverse" => |_, a, _| Ok(Value::Variant(2 - tag(&a[0]), Vec::new())),
        "then" => |_, a, _| {
            let [a, b] = args(a);
            Ok(if tag(&a) == 1 { b } else { a })
        },
        "then_with" => |m: &mut Machine<'_>, a, _| -> EvalResult {
            let [a, f] = args(a);
            m.pay(1, SourcePos::default())?;
            if tag(&a) == 1 { m.invoke(&mut closure(f), []) } else { Ok(a) }
        },
        _ => return None,
    })
}

/// Implements `as_deref` for `Option` and `Result`. An inner `Vec` or `Box` only needs to be borrowed,
/// because the interpreter represents it in the same way as its contents.
pub(super) const AS_DEREF: Native = |m, a, site| {
    let whole = place(m, &a[0]);
    let (tag, Some(held)) = (m.value_at(whole).tag(), m.value_at(whole).parts().first()) else {
        return some(None);
    };
    let Ty::Named(name, types) = &m.program.types[site.on as usize] else {
        unreachable!("an enum is checked before")
    };
    let is_error = &**name == "Result" && tag == 1;
    let is_pointer = matches!(types[0], Ty::Ref(..)) || types[0].is(STRING);
    Ok(Value::Variant(
        tag,
        vec![if is_pointer && !is_error { held.clone() } else { Value::Ref(m.part(whole, 0)?) }],
    ))
};
