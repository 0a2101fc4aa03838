//! Methods of maps and sets. A map is represented as a list of entries sorted by key, and a set as a sorted
//! list.
//!
//! Hash collections are also stored sorted, by the derived ordering, so that equal collections have equal
//! representations. Only their iteration order differs.

use std::cmp::Ordering;

use super::{args, bool, closure, int, part, place, some};
use crate::diagnostic::SourcePos;
use crate::ir::CallSite;
use crate::iter::{self, Iter, hash_order, is_true};
use crate::machine::{ComparisonType, EvalResult, Machine, Native};
use crate::value::{Place, Value};

fn is_map(site: &CallSite) -> bool {
    site.name.starts_with("BTreeMap") || site.name.starts_with("HashMap")
}

fn is_hashed(site: &CallSite) -> bool {
    site.name.starts_with("Hash")
}

/// Binary-searches `0..length` for the first index at which `is_before` is false. Returns `length` if there
/// is none.
fn bisect(length: usize, mut is_before: impl FnMut(usize) -> EvalResult<bool>) -> EvalResult<usize> {
    let (mut low, mut high) = (0, length);
    while low < high {
        let middle = usize::midpoint(low, high);
        if is_before(middle)? { low = middle + 1 } else { high = middle }
    }
    Ok(low)
}

/// Binary-searches a map or set for `key`. Returns `Ok` with its index, or `Err` with the insertion point.
fn locate(m: &mut Machine<'_>, map: Place, key: &Value, site: &CallSite) -> EvalResult<Result<usize, usize>> {
    let (by, is_map, length) = (m.comparison_at(site), is_map(site), m.items(map).len());
    if by.is_derived() {
        return Ok(m.items(map).binary_search_by(|item| m.order(key_of(item, is_map), key)));
    }
    let mut order = |at: usize| -> EvalResult<Ordering> {
        let item = m.part(map, at)?;
        let item = if is_map { m.part(item, 0)? } else { item };
        m.total_order(key, &Value::Ref(item), &by)
    };
    let at = bisect(length, |at| order(at).map(Ordering::is_gt))?;
    Ok(if at < length && order(at)?.is_eq() { Ok(at) } else { Err(at) })
}

fn key_of(item: &Value, is_map: bool) -> &Value {
    if is_map { &item.parts()[0] } else { item }
}

/// Deducts from the step budget the cost of finding a key and shifting the items after it.
pub(super) fn pay_search(m: &mut Machine<'_>, map: Place) -> EvalResult<()> {
    m.pay(1 + m.items(map).len() / 16, SourcePos::default())
}

fn search(m: &mut Machine<'_>, map: Place, key: &Value, site: &CallSite) -> EvalResult<Result<usize, usize>> {
    pay_search(m, map)?;
    locate(m, map, key, site)
}

pub(super) fn insert_at(m: &mut Machine<'_>, map: Place, at: usize, item: Value) -> EvalResult<()> {
    m.count(&Value::Int(m.items(map).len() as i128 + 1), SourcePos::default())?;
    m.list_mut(map).insert(at, item);
    Ok(())
}

/// Inserts a key and value into a map, and returns the key's previous value, if any.
fn put(
    m: &mut Machine<'_>,
    map: Place,
    key: Value,
    value: Value,
    site: &CallSite,
) -> EvalResult<Option<Value>> {
    match search(m, map, &key, site)? {
        Ok(at) => Ok(m.list_mut(map)[at].parts_mut().map(|entry| std::mem::replace(&mut entry[1], value))),
        Err(at) => insert_at(m, map, at, Value::List(vec![key, value])).map(|()| None),
    }
}

/// Wraps `items` in an iterator value. Hash maps and sets are stored sorted, so their items are reordered to
/// imitate hash order.
fn walk(m: &mut Machine<'_>, items: Iter, site: &CallSite) -> EvalResult {
    Ok(Value::Iter(Box::new(if is_hashed(site) { items.hashed(m)? } else { items })))
}

/// Returns an iterator of references to a set's items, or to a map's keys (`column` 0) or values (`column`
/// 1).
fn walk_refs(m: &mut Machine<'_>, value: &Value, column: Option<usize>, site: &CallSite) -> EvalResult {
    let list = place(m, value);
    walk(m, Iter::Refs(list, 0, m.items(list).len(), column), site)
}

/// Collects an iterator into a set or map. Among equal keys, the last one wins.
pub(super) fn collect_sorted(
    m: &mut Machine<'_>,
    mut items: Iter,
    is_map: bool,
    by: &ComparisonType,
) -> EvalResult {
    let mut sorted: Vec<Value> = Vec::new();
    let has_own_equality = m.has_own_equality(by);
    while let Some(item) = items.next(m)? {
        m.pay(1 + sorted.len() / 16, SourcePos::default())?;
        let key = key_of(&item, is_map);
        let at = bisect(sorted.len(), |at| Ok(m.total_order(key_of(&sorted[at], is_map), key, by)?.is_le()))?;
        // The standard library sorts by `Ord`, then removes duplicates by `PartialEq`.
        match sorted[..at]
            .last_mut()
            .filter(|last| !has_own_equality && m.order(key_of(last, is_map), key).is_eq())
        {
            Some(last) => *last = item,
            None => sorted.insert(at, item),
        }
    }
    if has_own_equality {
        for item in std::mem::take(&mut sorted) {
            if let Some(last) = sorted.last()
                && m.equal(key_of(last, is_map), key_of(&item, is_map), by)?
            {
                sorted.pop();
            }
            sorted.push(item);
        }
    }
    Ok(Value::List(sorted))
}

/// Looks up a method that maps and sets have in common.
fn shared(name: &str) -> Option<Native> {
    Some(match name {
        "new" | "with_capacity" => |_, _, _| Ok(Value::List(Vec::new())),
        "from" | "from_iter" => |m, a, site| {
            let [items] = args(a);
            collect_sorted(m, iter::of(items, m), is_map(site), &m.comparison_at(site))
        },
        "len" => |m, a, _| int(m.items(place(m, &a[0])).len()),
        "is_empty" => |m, a, _| bool(m.items(place(m, &a[0])).is_empty()),
        "clear" => super::lists::find(name)?,
        "pop_first" => |m, a, _| {
            let list = place(m, &a[0]);
            let list = m.list_mut(list);
            some((!list.is_empty()).then(|| list.remove(0)))
        },
        "pop_last" => super::lists::find("pop")?,
        "drain" => |m, a, site| {
            let list = place(m, &a[0]);
            let items = std::mem::take(m.list_mut(list));
            walk(m, Iter::Values(items.into_iter()), site)
        },
        "split_off" => |m, a, site| {
            let list = place(m, &a[0]);
            let (Ok(at) | Err(at)) = search(m, list, &a[1], site)?;
            Ok(Value::List(m.list_mut(list).split_off(at)))
        },
        "range" | "range_mut" => |m, a, site| range(m, &a[0], &a[1], site),
        "retain" => |m, a, site| {
            let [list, test] = args(a);
            let (list, mut test) = (place(m, &list), closure(test));
            let length = m.items(list).len();
            let mut keeps = vec![false; length];
            let order: Vec<usize> =
                if is_hashed(site) { hash_order(length).collect() } else { (0..length).collect() };
            for at in order {
                let item = m.part(list, at)?;
                let given = if is_map(site) { vec![m.part(item, 0)?, m.part(item, 1)?] } else { vec![item] };
                keeps[at] = is_true(&m.invoke(&mut test, given.into_iter().map(Value::Ref))?);
            }
            let mut keeps = keeps.into_iter();
            m.list_mut(list).retain(|_| keeps.next() == Some(true));
            Ok(Value::unit())
        },
        _ => return None,
    })
}

fn range(m: &mut Machine<'_>, value: &Value, bounds: &Value, site: &CallSite) -> EvalResult {
    let (list, [start, end, is_closed]) = (place(m, value), bounds.parts()) else {
        unreachable!("bounds have three parts")
    };
    let (start, end, length) = (start.parts().first(), end.parts().first(), m.items(list).len());
    if let (Some(start), Some(end), 1..) = (start, end, length)
        && m.total_order(start, end, &m.comparison_at(site))?.is_gt()
    {
        let kind = if is_map(site) { "BTreeMap" } else { "BTreeSet" };
        return m.fail(site.at, format!("range start is greater than range end in {kind}"));
    }
    let (Ok(from) | Err(from)) = start.map_or(Ok(Ok(0)), |start| search(m, list, start, site))?;
    let to = match end.map_or(Ok(Err(length)), |end| search(m, list, end, site))? {
        Ok(at) => at + usize::from(is_true(is_closed)),
        Err(at) => at,
    };
    let to = to.max(from);
    walk(m, if is_map(site) { Iter::Pairs(list, from, to) } else { Iter::Refs(list, from, to, None) }, site)
}

pub(super) fn set(name: &str) -> Option<Native> {
    Some(match name {
        "insert" => |m, a, site| {
            let [set, item] = args(a);
            let set = place(m, &set);
            let found = search(m, set, &item, site)?;
            if let Err(at) = found {
                m.list_mut(set).insert(at, item);
            }
            bool(found.is_err())
        },
        "remove" => |m, a, site| {
            let set = place(m, &a[0]);
            let found = search(m, set, &a[1], site)?;
            if let Ok(at) = found {
                m.list_mut(set).remove(at);
            }
            bool(found.is_ok())
        },
        "contains" => |m, a, site| bool(search(m, place(m, &a[0]), &a[1], site)?.is_ok()),
        "get" => |m, a, site| {
            let set = place(m, &a[0]);
            let found = search(m, set, &a[1], site)?;
            part(m, set, found.ok())
        },
        "iter" => |m, a, site| walk_refs(m, &a[0], None, site),
        "first" | "last" => super::lists::find(name)?,
        "extend" => |m, a, site| {
            let [set, items] = args(a);
            let set = place(m, &set);
            let mut items = iter::of(items, m);
            while let Some(item) = items.next(m)? {
                if let Err(at) = search(m, set, &item, site)? {
                    m.list_mut(set).insert(at, item);
                }
            }
            Ok(Value::unit())
        },
        "retain" => |m, a, site| {
            let retain = if is_hashed(site) { shared("retain") } else { super::lists::find("retain") };
            retain.expect("both have it")(m, a, site)
        },
        "is_subset" => |m, a, site| bool(filter_by_membership(m, &a[0], &a[1], false, site)?.is_empty()),
        "is_superset" => |m, a, site| bool(filter_by_membership(m, &a[1], &a[0], false, site)?.is_empty()),
        "is_disjoint" => |m, a, site| bool(filter_by_membership(m, &a[0], &a[1], true, site)?.is_empty()),
        "union" | "intersection" | "difference" | "symmetric_difference" => |m, a, site| {
            let items = combined(m, &a, site)?;
            walk(m, Iter::Values(items.into_iter()), site)
        },
        _ => return shared(name),
    })
}

/// Implements set operators such as `&a | &b`. Runs the equivalent method, such as `union`, named by
/// `site.name`, and clones its items into a new set.
pub(crate) const SET_OPERATOR: Native = |m, a, site| {
    let items = Iter::Values(combined(m, &a, site)?.into_iter());
    Iter::Cloned(Box::new(items)).collect_remaining(m).map(Value::List)
};

/// Returns sorted references to the items in the union, intersection, difference or symmetric difference of
/// two sets.
fn combined(m: &mut Machine<'_>, sets: &[Value], site: &CallSite) -> EvalResult<Vec<Value>> {
    let (first, second) = (&sets[0], &sets[1]);
    let (own, added) = match site.name.rsplit(':').next() {
        Some("intersection") => return filter_by_membership(m, first, second, true, site),
        Some("difference") => return filter_by_membership(m, first, second, false, site),
        Some("union") => {
            let list = place(m, first);
            let own = (0..m.items(list).len()).map(|at| m.part(list, at).map(Value::Ref));
            (own.collect::<EvalResult<Vec<_>>>()?, filter_by_membership(m, second, first, false, site)?)
        }
        _ => (
            filter_by_membership(m, first, second, false, site)?,
            filter_by_membership(m, second, first, false, site)?,
        ),
    };
    let (by, mut merged, mut added) = (m.comparison_at(site), Vec::new(), added.into_iter().peekable());
    for item in own {
        while let Some(next) = added.peek()
            && m.total_order(next, &item, &by)?.is_lt()
        {
            merged.extend(added.next());
        }
        merged.push(item);
    }
    merged.extend(added);
    Ok(merged)
}

/// Filters the set `first` by membership in `second`, and returns references to the remaining items. Gives
/// the intersection if `wanted` is true, and the difference otherwise.
fn filter_by_membership(
    m: &mut Machine<'_>,
    first: &Value,
    second: &Value,
    wanted: bool,
    site: &CallSite,
) -> EvalResult<Vec<Value>> {
    let (first, second) = (place(m, first), place(m, second));
    let mut found = Vec::new();
    for index in 0..m.items(first).len() {
        let item = Value::Ref(m.part(first, index)?);
        if search(m, second, &item, site)?.is_ok() == wanted {
            found.push(item);
        }
    }
    Ok(found)
}

/// Returns the implementation of the map method `name`.
pub(super) fn find(name: &str) -> Option<Native> {
    Some(match name {
        "insert" => |m, a, site| {
            let [map, key, value] = args(a);
            let map = place(m, &map);
            some(put(m, map, key, value, site)?)
        },
        "remove" => |m, a, site| {
            let map = place(m, &a[0]);
            some(match search(m, map, &a[1], site)? {
                Ok(at) => m.list_mut(map).remove(at).parts_mut().and_then(Vec::pop),
                Err(_) => None,
            })
        },
        "get" | "get_mut" => |m, a, site| {
            let map = place(m, &a[0]);
            match search(m, map, &a[1], site)? {
                Ok(at) => part(m, m.part(map, at)?, Some(1)),
                Err(_) => some(None),
            }
        },
        "contains_key" => set("contains")?,
        // The cost of the search is charged by the method that uses the entry.
        "entry" => |m, a, site| {
            let [map, key] = args(a);
            let map = place(m, &map);
            let found = locate(m, map, &key, site)?;
            Ok(super::entries::entry(map, key, found))
        },
        "iter" | "iter_mut" => |m, a, site| {
            let map = place(m, &a[0]);
            walk(m, Iter::Pairs(map, 0, m.items(map).len()), site)
        },
        "keys" => |m, a, site| walk_refs(m, &a[0], Some(0), site),
        "values" | "values_mut" => |m, a, site| walk_refs(m, &a[0], Some(1), site),
        "into_keys" => |m, a, site| walk(m, column(a, 0), site),
        "into_values" => |m, a, site| walk(m, column(a, 1), site),
        "first_key_value" => |m, a, _| {
            let map = place(m, &a[0]);
            some(Iter::Pairs(map, 0, m.items(map).len()).next(m)?)
        },
        "last_key_value" => |m, a, _| {
            let map = place(m, &a[0]);
            some(Iter::Pairs(map, 0, m.items(map).len()).back(m)?)
        },
        "extend" => |m, a, site| {
            let [map, items] = args(a);
            let map = place(m, &map);
            let mut items = iter::of(items, m);
            while let Some(item) = items.next(m)? {
                let Value::List(parts) = item else { continue };
                let [key, value] = args(parts);
                put(m, map, key, value, site)?;
            }
            Ok(Value::unit())
        },
        _ => return shared(name),
    })
}

fn column(a: Vec<Value>, column: usize) -> Iter {
    let [map] = args(a);
    let Value::List(entries) = map else { unreachable!("a map is checked before") };
    let pick =
        |mut entry: Value| entry.parts_mut().map(|parts| parts.swap_remove(column)).unwrap_or_default();
    Iter::Values(entries.into_iter().map(pick).collect::<Vec<_>>().into_iter())
}

/// Converts an iterator over pairs of references into an iterator over pairs of copied values.
pub(crate) const COPIED_PAIRS: Native = |m, a, site| {
    let [Value::Iter(mut pairs)] = args(a) else { unreachable!("an iterator is checked before") };
    let mut copies = Vec::new();
    while let Some(pair) = pairs.next(m)? {
        m.pay(1, site.at)?;
        let parts = pair.parts().iter().map(|part| match part {
            Value::Ref(place) => m.copy(*place),
            other => Ok(other.clone()),
        });
        copies.push(Value::List(parts.collect::<EvalResult<_>>()?));
    }
    Ok(Value::Iter(Box::new(Iter::Values(copies.into_iter()))))
};
