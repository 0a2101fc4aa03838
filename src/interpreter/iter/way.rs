//! What makes an iterator of a value. How the iterator goes on is not known here.

use super::Iter;
use crate::machine::{Machine, Out};
use crate::types::{Int, Ty};
use crate::value::Value;

/// What makes an iterator of a value, as `Declarations::items` names it, and the numbers of a range without an end.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Way {
    pub(crate) how: &'static str,
    pub(crate) of: Int,
    is_hashed: bool,
}

impl Way {
    /// For values of this type.
    pub(crate) fn of(ty: &Ty, machine: &Machine<'_>) -> Self {
        let (item, how) = machine.program.world.items(ty).unwrap_or((Ty::Never, "values"));
        let is_hashed = ty.pointee().is("HashMap") || ty.pointee().is("HashSet");
        Self { how, of: if let Ty::Int(int) = item { int } else { Int::I32 }, is_hashed }
    }

    pub(crate) fn begin(self, value: Value, machine: &mut Machine<'_>) -> Out<Iter> {
        let bound = |place: usize| match value.parts().get(place) {
            Some(Value::Int(bound)) => *bound,
            _ => 0,
        };
        let items = match (self.how, &value) {
            ("Range", _) => Iter::Numbers(bound(0), bound(1)),
            ("RangeInclusive", _) => Iter::Numbers(bound(0), bound(1) + 1),
            ("RangeFrom", _) => Iter::From(bound(0), self.of.max()),
            ("lent", Value::Ref(iter)) => Iter::Lent(machine.to_list(*iter)),
            ("pairs", Value::Ref(map)) => {
                let map = machine.to_list(*map);
                Iter::Pairs(map, 0, machine.items(map).len())
            }
            // An `Err` has no items.
            ("results", Value::Variant(1, _)) => Iter::Values(Vec::new().into_iter()),
            _ => of(value, machine),
        };
        if self.is_hashed { items.hashed(machine) } else { Ok(items) }
    }
}

impl Iter {
    /// The sorted items of a hash collection, in the order of its walks.
    pub(crate) fn hashed(self, machine: &mut Machine<'_>) -> Out<Self> {
        let mut sorted = self.rest(machine)?;
        let items: Vec<Value> = hash_order(sorted.len()).map(|at| std::mem::take(&mut sorted[at])).collect();
        Ok(Self::Values(items.into_iter()))
    }
}

/// The order in which a hash collection of so many items is walked, as places in their sorted order.
///
/// It begins in the middle and goes round in strides. So of several items the least is never first, and the greatest never last.
/// Runs depend on it: it never changes.
pub(crate) fn hash_order(length: usize) -> impl Iterator<Item = usize> {
    let is_coprime = |stride: &usize| {
        let (mut a, mut b) = (length, *stride);
        while b > 0 {
            (a, b) = (b, a % b);
        }
        a == 1
    };
    let stride = (1..=length / 2).rfind(is_coprime).unwrap_or(1);
    std::iter::successors(Some(length / 2), move |at| (at + stride).checked_rem(length)).take(length)
}

/// Items as an iterator of any kind that has them; `place` is where a borrowed list stands.
pub(crate) fn of(value: Value, machine: &Machine<'_>) -> Iter {
    match value {
        Value::Iter(iter) => *iter,
        Value::List(items) | Value::Variant(_, items) => Iter::Values(items.into_iter()),
        Value::Ref(place) => {
            let place = machine.to_list(place);
            Iter::Refs(place, 0, machine.items(place).len(), None)
        }
        _ => Iter::Values(Vec::new().into_iter()),
    }
}

#[cfg(test)]
mod tests {
    use super::hash_order;

    #[test]
    fn a_hash_walk_meets_each_item_once_and_is_never_sorted() {
        for length in 0..200 {
            let mut order: Vec<usize> = hash_order(length).collect();
            assert!(length < 2 || order[0] != 0 && order[length - 1] != length - 1, "{order:?}");
            order.sort_unstable();
            assert!(order.into_iter().eq(0..length));
        }
    }
}
