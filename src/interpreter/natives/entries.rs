//! Methods of a map's `Entry`. Both `Occupied` and `Vacant` entries hold a reference to the map, the key, and
//! the key's index.

use super::maps::{insert_at, pay_search};
use super::{args, closure, index, place};
use crate::machine::{EvalResult, Machine, Native};
use crate::types::Ty;
use crate::value::{Place, Value};

const OCCUPIED: u16 = 0;

/// Creates the `Entry` for `key` from a binary search result: `Occupied` for `Ok`, `Vacant` for `Err`.
pub(super) fn entry(map: Place, key: Value, found: Result<usize, usize>) -> Value {
    let (Ok(at) | Err(at)) = found;
    Value::Variant(
        found.is_err().into(),
        vec![Value::List(vec![Value::Ref(map), key, Value::Int(at as i128)])],
    )
}

/// Returns the map and index stored in an `OccupiedEntry` or `VacantEntry`, which may be behind a reference.
fn located(m: &Machine<'_>, entry: &Value) -> (Place, usize) {
    let parts = m.referent(entry).parts();
    (place(m, &parts[0]), index(&parts[2]))
}

/// Returns the location of the key (`column` 0) or value (`column` 1) of an `OccupiedEntry`.
fn cell(m: &Machine<'_>, entry: &Value, column: usize) -> EvalResult<Place> {
    let (map, at) = located(m, entry);
    m.part(m.part(map, at)?, column)
}

/// Inserts `value` into a `VacantEntry` and returns a reference to it.
fn fill(m: &mut Machine<'_>, mut entry: Value, value: Value) -> EvalResult {
    let (map, at) = located(m, &entry);
    let key = entry.parts_mut().map(|parts| std::mem::take(&mut parts[1])).unwrap_or_default();
    insert_at(m, map, at, Value::List(vec![key, value]))?;
    cell(m, &entry, 1).map(Value::Ref)
}

fn or_insert_with(
    m: &mut Machine<'_>,
    entry: Value,
    value: impl FnOnce(&mut Machine<'_>) -> EvalResult,
) -> EvalResult {
    let Value::Variant(tag, parts) = entry else { unreachable!("an entry is checked before") };
    let [entry] = args(parts);
    pay_search(m, located(m, &entry).0)?;
    if tag == OCCUPIED {
        return cell(m, &entry, 1).map(Value::Ref);
    }
    let value = value(m)?;
    fill(m, entry, value)
}

pub(super) fn find(owner: &str, name: &str) -> Option<Native> {
    Some(match (owner, name) {
        ("Entry", "or_insert") => |m, a, _| {
            let [entry, value] = args(a);
            or_insert_with(m, entry, |_| Ok(value))
        },
        ("Entry", "or_insert_with") => |m, a, _| {
            let [entry, f] = args(a);
            or_insert_with(m, entry, |m| m.invoke(&mut closure(f), []))
        },
        ("Entry", "or_default") => |m, a, site| {
            let [entry] = args(a);
            let Ty::Ref(_, ty) = &m.program.types[site.gives as usize] else { return Ok(entry) };
            or_insert_with(m, entry, |m| m.default(ty, site.at))
        },
        ("Entry", "and_modify") => |m, a, _| {
            let [entry, f] = args(a);
            pay_search(m, located(m, &entry.parts()[0]).0)?;
            if entry.tag() == OCCUPIED {
                let value = cell(m, &entry.parts()[0], 1)?;
                m.invoke(&mut closure(f), [Value::Ref(value)])?;
            }
            Ok(entry)
        },
        ("OccupiedEntry", "key") => |m, a, _| cell(m, &a[0], 0).map(Value::Ref),
        ("OccupiedEntry", "get" | "get_mut" | "into_mut") => |m, a, _| cell(m, &a[0], 1).map(Value::Ref),
        ("OccupiedEntry", "insert") => |m, a, _| {
            let [entry, value] = args(a);
            let cell = cell(m, &entry, 1)?;
            Ok(std::mem::replace(m.value_at_mut(cell), value))
        },
        ("OccupiedEntry", "remove") => |m, a, _| {
            let (map, at) = located(m, &a[0]);
            pay_search(m, map)?;
            Ok(m.list_mut(map).remove(at).parts_mut().and_then(Vec::pop).unwrap_or_default())
        },
        ("VacantEntry", "key") => |m, a, _| m.part(place(m, &a[0]), 1).map(Value::Ref),
        ("VacantEntry", "insert") => |m, a, _| {
            let [entry, value] = args(a);
            pay_search(m, located(m, &entry).0)?;
            fill(m, entry, value)
        },
        _ => return None,
    })
}
