//! Methods of `str`, `String` and `Formatter`. `&str` and `String` share one immutable representation, so a
//! mutation replaces the whole value.

use std::fmt::{Debug, Display};
use std::str::FromStr;
use std::sync::Arc;

use super::{bool, int, place, some};
use crate::builtin::{FLOAT, FLOAT32};
use crate::diagnostic::SourcePos;
use crate::ir::CallSite;
use crate::iter::Iter;
use crate::machine::{EvalResult, Machine, Native};
use crate::types::{Int, Ty};
use crate::value::{Value, letter};

/// Returns the contents of a `&str`, `String` or `char` value, following references.
pub(super) fn text(m: &Machine<'_>, value: &Value) -> Arc<str> {
    match m.referent(value) {
        Value::Str(text) => text.clone(),
        Value::Int(code) => letter(*code).to_string().into(),
        other => unreachable!("a text is checked before, not {other:?}"),
    }
}

/// Returns the receiver and the pattern of a string search method, and deducts the cost of the search from
/// the step budget.
fn search_operands(m: &mut Machine<'_>, a: &[Value]) -> EvalResult<(Arc<str>, Arc<str>)> {
    let (whole, pattern) = (text(m, &a[0]), text(m, &a[1]));
    m.pay_bytes(whole.len() + pattern.len())?;
    Ok((whole, pattern))
}

fn part(text: &str) -> Value {
    Value::Str(text.into())
}

fn each(m: &mut Machine<'_>, items: Vec<Value>) -> EvalResult {
    m.pay(items.len(), SourcePos::default())?;
    Ok(Value::Iter(Box::new(Iter::Values(items.into_iter()))))
}

fn concatenate(m: &mut Machine<'_>, a: &[Value]) -> EvalResult {
    m.string(&[text(m, &a[0]), text(m, &a[1])].concat())
}

fn append(m: &mut Machine<'_>, a: &[Value]) -> EvalResult<()> {
    let to = place(m, &a[0]);
    *m.value_at_mut(to) = concatenate(m, a)?;
    Ok(())
}

pub(super) fn find(name: &str) -> Option<Native> {
    Some(match name {
        "new" => |_, _, _| Ok(part("")),
        "from" => super::numbers::any("into")?,
        "index" => |m, a, site| substring(m, &a, site.at),
        "as_str" | "to_owned" => |m, a, _| Ok(Value::Str(text(m, &a[0]))),
        "len" => |m, a, _| int(text(m, &a[0]).len()),
        "is_empty" => |m, a, _| bool(text(m, &a[0]).is_empty()),
        "add" => |m, a, _| concatenate(m, &a),
        "push" | "push_str" => |m, a, _| append(m, &a).map(|()| Value::unit()),
        "write_str" => |m, a, _| append(m, &a).map(|()| Value::Variant(0, vec![Value::unit()])),
        "clear" => |m, a, _| {
            let of = place(m, &a[0]);
            *m.value_at_mut(of) = part("");
            Ok(Value::unit())
        },
        "contains" => |m, a, _| search_operands(m, &a).and_then(|(whole, it)| bool(whole.contains(&*it))),
        "starts_with" => {
            |m, a, _| search_operands(m, &a).and_then(|(whole, it)| bool(whole.starts_with(&*it)))
        }
        "ends_with" => |m, a, _| search_operands(m, &a).and_then(|(whole, it)| bool(whole.ends_with(&*it))),
        "strip_prefix" => {
            |m, a, _| search_operands(m, &a).and_then(|(whole, it)| some(whole.strip_prefix(&*it).map(part)))
        }
        "strip_suffix" => {
            |m, a, _| search_operands(m, &a).and_then(|(whole, it)| some(whole.strip_suffix(&*it).map(part)))
        }
        "split" => |m, a, _| {
            search_operands(m, &a).and_then(|(whole, it)| each(m, whole.split(&*it).map(part).collect()))
        },
        "split_once" => |m, a, _| {
            let (whole, pattern) = search_operands(m, &a)?;
            some(
                whole
                    .split_once(&*pattern)
                    .map(|(before, after)| Value::List(vec![part(before), part(after)])),
            )
        },
        "trim" => |m, a, _| {
            let whole = text(m, &a[0]);
            m.pay_bytes(whole.len()).map(|()| part(whole.trim()))
        },
        "chars" => |m, a, _| each(m, text(m, &a[0]).chars().map(Value::letter).collect()),
        "parse" => |m, a, site| parse(m, &a[0], site),
        "join" => |m, a, _| {
            let list = place(m, &a[0]);
            joined(m, Iter::Refs(list, 0, m.items(list).len(), None), &text(m, &a[1]))
        },
        _ => return None,
    })
}

/// Evaluates the string slicing expression `text[start..end]`.
fn substring(m: &mut Machine<'_>, a: &[Value], at: SourcePos) -> EvalResult {
    let (whole, bounds) = (text(m, &a[0]), a[1].parts());
    let length = whole.len() as u64;
    let (start, end) = (super::amount(&bounds[0]), bounds.get(1).map_or(length, super::amount));
    let named = [("start", start), ("end", end)];
    if let Some((name, index)) = named.iter().find(|(_, index)| *index > length) {
        return m
            .fail(at, format!("{name} byte index {index} is out of bounds for string of length {length}"));
    }
    if start > end {
        return m.fail(at, format!("byte range starts at {start} but ends at {end}"));
    }
    if let Some((name, index)) = named.iter().find(|(_, index)| !whole.is_char_boundary(*index as usize)) {
        let bytes = whole.floor_char_boundary(*index as usize)..whole.ceil_char_boundary(*index as usize);
        let inside = format!(
            "{:?} (bytes {bytes:?} of string)",
            whole[bytes.clone()].chars().next().unwrap_or_default()
        );
        return m
            .fail(at, format!("{name} byte index {index} is not a char boundary; it is inside {inside}"));
    }
    m.string(&whole[start as usize..end as usize])
}

/// Joins strings or characters into a `String`, with `between` as the separator.
pub(super) fn joined(m: &mut Machine<'_>, mut items: Iter, between: &str) -> EvalResult {
    let (mut all, mut before) = (String::new(), "");
    while let Some(item) = items.next(m)? {
        all += std::mem::replace(&mut before, between);
        all += &text(m, &item);
        m.check_length(all.len())?;
    }
    m.string(&all)
}

fn parse(m: &mut Machine<'_>, object: &Value, site: &CallSite) -> EvalResult {
    fn read<T: FromStr<Err: Display + Debug>>(text: &str, value: fn(T) -> Value) -> Value {
        match text.parse() {
            Ok(read) => Value::Variant(0, vec![value(read)]),
            Err(bad) => {
                Value::Variant(1, vec![Value::List(vec![part(&bad.to_string()), part(&format!("{bad:?}"))])])
            }
        }
    }
    fn whole<T: FromStr<Err: Display + Debug> + Into<i128>>(text: &str) -> Value {
        read(text, |number: T| Value::Int(number.into()))
    }
    let text = text(m, object);
    m.pay_bytes(text.len())?;
    let Ty::Named(_, result) = &m.program.types[site.gives as usize] else {
        unreachable!("it gives a `Result`")
    };
    Ok(match &result[0] {
        Ty::Int(Int::I8) => whole::<i8>(&text),
        Ty::Int(Int::I16) => whole::<i16>(&text),
        Ty::Int(Int::I32) => whole::<i32>(&text),
        Ty::Int(Int::I64 | Int::Isize) => whole::<i64>(&text),
        Ty::Int(Int::I128) => whole::<i128>(&text),
        Ty::Int(Int::U8) => whole::<u8>(&text),
        Ty::Int(Int::U16) => whole::<u16>(&text),
        Ty::Int(Int::U32) => whole::<u32>(&text),
        Ty::Int(_) => whole::<u64>(&text),
        ty if ty.is(FLOAT) => read(&text, Value::float),
        ty if ty.is(FLOAT32) => read(&text, |number: f32| Value::float(number.into())),
        _ => read(&text, Value::Bool),
    })
}
