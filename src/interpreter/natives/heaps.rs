//! Methods of `BinaryHeap`. They use the standard library's sifting algorithms, so equal items are popped in
//! the same order.

use super::{args, lists, place, some};
use crate::diagnostic::SourcePos;
use crate::ir::{CallSite, Relation};
use crate::iter::{self, Iter, is_true};
use crate::machine::{ComparisonType, EvalResult, Machine, Native};
use crate::value::{Place, Value};

struct Heap<'m, 'p> {
    m: &'m mut Machine<'p>,
    list: Place,
    by: &'m ComparisonType,
}

impl Heap<'_, '_> {
    fn len(&self) -> usize {
        self.m.items(self.list).len()
    }

    fn is(&mut self, one: usize, relation: Relation, other: usize) -> EvalResult<bool> {
        self.m.pay(1, SourcePos::default())?;
        let (one, other) = (self.m.part(self.list, one)?, self.m.part(self.list, other)?);
        self.m.is(&Value::Ref(one), relation, &Value::Ref(other), self.by)
    }

    fn swap(&mut self, one: usize, other: usize) {
        self.m.items_mut(self.list).swap(one, other);
    }

    fn sift_up(&mut self, mut at: usize) -> EvalResult<()> {
        while at > 0 && !self.is(at, Relation::AtMost, (at - 1) / 2)? {
            self.swap(at, (at - 1) / 2);
            at = (at - 1) / 2;
        }
        Ok(())
    }

    /// Returns the index of the greater child of heap node `parent`, considering only indices below `end`.
    fn child(&mut self, parent: usize, end: usize) -> EvalResult<Option<usize>> {
        let left = 2 * parent + 1;
        let is_right = left + 1 < end && self.is(left, Relation::AtMost, left + 1)?;
        Ok((left < end).then_some(left + usize::from(is_right)))
    }

    fn sift_down(&mut self, mut at: usize, end: usize) -> EvalResult<()> {
        while let Some(child) = self.child(at, end)?
            && !self.is(at, Relation::AtLeast, child)?
        {
            self.swap(at, child);
            at = child;
        }
        Ok(())
    }

    fn pop(&mut self) -> EvalResult<Option<Value>> {
        if self.len() == 0 {
            return Ok(None);
        }
        let (top, mut at) = (self.m.list_mut(self.list).swap_remove(0), 0);
        // Sift the former last item all the way down, then back up.
        while let Some(child) = self.child(at, self.len())? {
            self.swap(at, child);
            at = child;
        }
        self.sift_up(at).map(|()| Some(top))
    }

    /// Restores the heap property, given that it already holds for the items before `start`.
    fn rebuild_from(&mut self, start: usize) -> EvalResult<()> {
        let (length, tail) = (self.len(), self.len() - start);
        let levels = if length <= 2048 { start.checked_ilog2().unwrap_or(0) as usize } else { 11 };
        if start < tail || 2 * length < tail * levels {
            (0..length / 2).rev().try_for_each(|at| self.sift_down(at, length))
        } else {
            (start..length).try_for_each(|at| self.sift_up(at))
        }
    }

    fn sort(&mut self) -> EvalResult<()> {
        (1..self.len()).rev().try_for_each(|end| {
            self.swap(0, end);
            self.sift_down(0, end)
        })
    }
}

/// Runs `work` on the elements of a `BinaryHeap`, given by value as `list`, and returns them. Heap operations
/// need an addressable location, so the list is temporarily pushed onto the interpreter's stack.
fn with_owned_heap(
    m: &mut Machine<'_>,
    list: Value,
    by: &ComparisonType,
    work: fn(&mut Heap<'_, '_>) -> EvalResult<()>,
) -> EvalResult {
    let top = m.stack.len();
    m.stack.push(list);
    let done = work(&mut Heap { m, list: Place::slot(top), by });
    let list = std::mem::take(&mut m.stack[top]);
    m.stack.truncate(top);
    done.map(|()| list)
}

/// Collects an iterator into a `BinaryHeap`.
pub(super) fn heap_of(m: &mut Machine<'_>, items: Iter, by: &ComparisonType) -> EvalResult {
    let list = Value::List(items.collect_remaining(m)?);
    with_owned_heap(m, list, by, |heap| heap.rebuild_from(0))
}

/// Adds items to a heap with the `Vec` method called `name`, then restores the heap property.
fn grow(m: &mut Machine<'_>, a: Vec<Value>, site: &CallSite, name: &str) -> EvalResult {
    let (list, by) = (place(m, &a[0]), &m.comparison_at(site));
    let start = m.items(list).len();
    lists::find(name).expect("a vector has it")(m, a, site)?;
    Heap { m, list, by }.rebuild_from(start).map(|()| Value::unit())
}

pub(super) fn find(name: &str) -> Option<Native> {
    Some(match name {
        "new" | "with_capacity" | "len" | "is_empty" | "clear" | "iter" => lists::find(name)?,
        "peek" => lists::find("first")?,
        "drain" => super::maps::find(name)?,
        "into_vec" => |_, mut a, _| Ok(a.swap_remove(0)),
        "from" | "from_iter" => |m, a, site| {
            let [items] = args(a);
            heap_of(m, iter::of(items, m), &m.comparison_at(site))
        },
        "push" => |m, a, site| {
            let (list, by) = (place(m, &a[0]), &m.comparison_at(site));
            let last = m.items(list).len();
            lists::find("push").expect("a vector has it")(m, a, site)?;
            Heap { m, list, by }.sift_up(last).map(|()| Value::unit())
        },
        "extend" => |m, a, site| grow(m, a, site, "extend"),
        "append" => |m, a, site| {
            // Append the shorter heap to the longer one.
            let (one, other) = (place(m, &a[0]), place(m, &a[1]));
            if m.items(one).len() < m.items(other).len() {
                let longer = std::mem::take(m.list_mut(other));
                *m.list_mut(other) = std::mem::replace(m.list_mut(one), longer);
            }
            grow(m, a, site, "append")
        },
        "pop" => |m, a, site| {
            let (list, by) = (place(m, &a[0]), &m.comparison_at(site));
            some(Heap { m, list, by }.pop()?)
        },
        "retain" => |m, a, site| {
            let [list, test] = args(a);
            let (list, mut test, by) = (place(m, &list), super::closure(test), &m.comparison_at(site));
            let mut keeps = Vec::new();
            for at in 0..m.items(list).len() {
                let item = Value::Ref(m.part(list, at)?);
                keeps.push(is_true(&m.invoke(&mut test, [item])?));
            }
            let Some(first) = keeps.iter().position(|keeps| !keeps) else { return Ok(Value::unit()) };
            let mut keeps = keeps.into_iter();
            m.list_mut(list).retain(|_| keeps.next() == Some(true));
            Heap { m, list, by }.rebuild_from(first).map(|()| Value::unit())
        },
        #[expect(clippy::redundant_closure_for_method_calls, reason = "the path fixes the lifetimes")]
        "into_sorted_vec" => |m, a, site| {
            let [list] = args(a);
            with_owned_heap(m, list, &m.comparison_at(site), |heap| heap.sort())
        },
        _ => return None,
    })
}
