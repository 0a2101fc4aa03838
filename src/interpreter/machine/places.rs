//! Resolves place expressions to stack locations, follows references, and reads and mutates the values there.

use super::{EvalResult, MAX_LIST_LEN, Machine};
use crate::diagnostic::SourcePos;
use crate::ir::{CaptureMode, PlaceExpr};
use crate::value::{Place, Value};

/// A field that the interpreted program has read, given by field indices: `(a, None)` for `x.a`, and
/// `(a, Some(b))` for `x.a.b`.
pub(crate) type FieldRead = (u16, Option<u16>);

impl Machine<'_> {
    /// Converts `value` to a list length, or fails if it exceeds the maximum.
    pub(crate) fn count(&self, value: &Value, at: SourcePos) -> EvalResult<usize> {
        match value.number().and_then(|count| usize::try_from(count).ok()) {
            Some(count) if count <= MAX_LIST_LEN => Ok(count),
            _ => self.fail_too_large(
                at,
                format!("a list can have at most {MAX_LIST_LEN} items here, not {value}"),
            ),
        }
    }

    /// Returns the value of a simple variable or field without computing its location. Returns `None` if the
    /// expression needs the slower `find`.
    pub(super) fn peek(&self, at: &PlaceExpr) -> Option<&Value> {
        match at {
            PlaceExpr::Slot(slot) => self.stack.get(self.frame + usize::from(*slot)),
            PlaceExpr::Part(of, part) => self.peek(of)?.parts().get(usize::from(*part)),
            PlaceExpr::Deref(of) => match self.peek(of)? {
                // Recording a field read needs its full path, which only `find` computes.
                Value::Ref(to) if !to.is_slice && self.field_reads.is_none() => Some(self.value_at(*to)),
                _ => None,
            },
            _ => None,
        }
    }

    /// Evaluates a place expression to its current location on the stack.
    pub(crate) fn find(&mut self, at: &PlaceExpr) -> EvalResult<Place> {
        match at {
            PlaceExpr::Slot(slot) => Ok(Place::slot(self.frame + usize::from(*slot))),
            PlaceExpr::Static(slot) => {
                let root = usize::from(*slot);
                if let Some(nth) = self.dirty_statics.iter().position(|used| used == slot) {
                    self.dirty_statics.swap_remove(nth);
                    self.stack[root] = self.program.statics[root].clone();
                }
                Ok(Place::slot(root))
            }
            PlaceExpr::Promoted(slot, value) => {
                self.stack[usize::from(*slot)] = self.run(value)?;
                Ok(Place::slot(usize::from(*slot)))
            }
            PlaceExpr::Part(of, part) => {
                let of = self.find(of)?;
                self.part(of, usize::from(*part))
            }
            PlaceExpr::Deref(of) => {
                if let Some(Value::Ref(to)) = self.peek(of) {
                    return Ok(*to);
                }
                let of = self.find(of)?;
                Ok(self.follow_once(of))
            }
            PlaceExpr::Temp(slot, value) => {
                let value = self.run(value)?;
                let place = Place::slot(self.frame + usize::from(*slot));
                *self.value_at_mut(place) = value;
                Ok(place)
            }
            PlaceExpr::Index(of, index, spot) => {
                let of = self.find(of)?;
                let index = self.run(index)?;
                let length = self.items(of).len();
                match index.number().and_then(|index| usize::try_from(index).ok()) {
                    Some(index) if index < length => self.part(of, index),
                    _ => self.fail(
                        *spot,
                        format!("index out of bounds: the len is {length} but the index is {index}"),
                    ),
                }
            }
            PlaceExpr::Stretch(of, range, spot) => {
                let of = self.find(of)?;
                let range = self.run(range)?;
                self.slice(of, &range, *spot)
            }
        }
    }

    pub(crate) fn part(&self, base: Place, part: usize) -> EvalResult<Place> {
        match base.part(part) {
            Some(place) => Ok(place),
            None => self.fail(SourcePos::default(), "a value is nested more deeply than is allowed here"),
        }
    }

    pub(crate) fn slice(&self, base: Place, range: &Value, spot: SourcePos) -> EvalResult<Place> {
        let length = self.items(base).len();
        let bound = |place: usize, other: usize| match range.parts().get(place) {
            Some(Value::Int(value)) => *value,
            _ => other as i128,
        };
        let (start, end) = (bound(0, 0), bound(1, length));
        if start > length as i128 {
            return self
                .fail(spot, format!("range start index {start} out of range for slice of length {length}"));
        }
        if end > length as i128 {
            return self
                .fail(spot, format!("range end index {end} out of range for slice of length {length}"));
        }
        if start > end {
            return self.fail(spot, format!("slice index starts at {start} but ends at {end}"));
        }
        Ok(base.slice(start as usize, end as usize))
    }

    pub(super) fn follow_once(&self, place: Place) -> Place {
        if let Value::Ref(to) = self.value_at(place) { *to } else { place }
    }

    /// Returns the value at `place`. If `place` is a subslice, returns the whole underlying list.
    pub(crate) fn value_at(&self, place: Place) -> &Value {
        if self.watched == Some(place.root) {
            self.record_read(place);
        }
        let mut value = &self.stack[usize::from(place.root)];
        for part in place.path() {
            value = value.parts().get(usize::from(*part)).unwrap_or(&Value::Gone);
        }
        value
    }

    #[cold]
    fn record_read(&self, place: Place) {
        let (item, [last, _]) = (place.path().first().copied(), self.last_read.get());
        if item.is_some() && item != last {
            self.last_read.set([item, last]);
        }
        if let (Some(reads), [_, field, parts @ ..]) = (&self.field_reads, place.path()) {
            let mut all = reads.take();
            all.push((*field, parts.first().copied()));
            reads.set(all);
        }
    }

    pub(crate) fn value_at_mut(&mut self, place: Place) -> &mut Value {
        if usize::from(place.root) < self.program.statics.len() && !self.dirty_statics.contains(&place.root) {
            self.dirty_statics.push(place.root);
        }
        let mut value = &mut self.stack[usize::from(place.root)];
        for part in place.path() {
            value = value
                .parts_mut()
                .and_then(|parts| parts.get_mut(usize::from(*part)))
                .expect("the part is there");
        }
        value
    }

    /// Returns the elements of the list or subslice at `place`.
    pub(crate) fn items(&self, place: Place) -> &[Value] {
        let parts = self.value_at(place).parts();
        if place.is_slice {
            parts.get(usize::from(place.start)..usize::from(place.end)).unwrap_or(&[])
        } else {
            parts
        }
    }

    pub(crate) fn items_mut(&mut self, place: Place) -> &mut [Value] {
        let parts = self.value_at_mut(place).parts_mut().expect("it is a list");
        if place.is_slice { &mut parts[usize::from(place.start)..usize::from(place.end)] } else { parts }
    }

    /// Returns the list at `place` as a `Vec`, so that elements can be added or removed.
    pub(crate) fn list_mut(&mut self, place: Place) -> &mut Vec<Value> {
        self.value_at_mut(place).parts_mut().expect("it is a list")
    }

    /// Copies the value at `place` and deducts the cost from the step budget.
    pub(crate) fn copy(&mut self, place: Place) -> EvalResult {
        if place.is_slice {
            let items = self.items(place).to_vec();
            self.pay(items.len(), SourcePos::default())?;
            return Ok(Value::List(items));
        }
        let value = self.value_at(place).clone();
        if matches!(value, Value::Gone) {
            return self.fail(SourcePos::default(), "use of moved value");
        }
        if !matches!(value, Value::Int(_) | Value::Bool(_) | Value::Ref(_)) {
            self.pay(value.weight(), SourcePos::default())?;
        }
        Ok(value)
    }

    /// Captures individual fields for a closure. Returns a struct or tuple that contains only the given
    /// `fields` of the value at `at`.
    pub(super) fn take_fields(&mut self, at: &PlaceExpr, fields: &[(Vec<u16>, CaptureMode)]) -> EvalResult {
        let (whole, mut taken, mut copied) = (self.find(at)?, Value::Gone, 0);
        for (way, how) in fields {
            let (mut from, mut into) = (whole, &mut taken);
            for part in way.iter().map(|part| usize::from(*part)) {
                if matches!(into, Value::Gone) {
                    *into = Value::List(vec![Value::Gone; self.items(from).len()]);
                }
                (from, into) = (self.part(from, part)?, &mut into.parts_mut().expect("it is a list")[part]);
            }
            if *how == CaptureMode::Move {
                *into = std::mem::take(self.value_at_mut(from));
            } else {
                *into = self.value_at(from).clone();
                copied += into.weight();
            }
        }
        self.pay(1 + copied / 16, SourcePos::default()).map(|()| taken)
    }

    /// Follows all references and returns the final value. `value` must not refer to a subslice.
    pub(crate) fn referent<'v>(&'v self, value: &'v Value) -> &'v Value {
        if let Value::Ref(place) = value { self.value_at(self.follow_refs(*place)) } else { value }
    }

    /// Follows references from `place` until it reaches a subslice or a value that is not a reference.
    pub(crate) fn follow_refs(&self, mut place: Place) -> Place {
        while !place.is_slice
            && let Value::Ref(to) = self.value_at(place)
        {
            place = *to;
        }
        place
    }
}
