//! Compares values, either field by field like the derived traits or with their type's custom ordering.

use std::borrow::Cow;
use std::cmp::Ordering;

use super::{EvalResult, Machine};
use crate::builtin::REVERSE;
use crate::diagnostic::SourcePos;
use crate::ir::{CallSite, Relation, TyId};
use crate::iter::payload;
use crate::types::Ty;
use crate::value::Value;

/// Number of string bytes that can be compared for the cost of one interpreter step.
const BYTES_PER_STEP: usize = 256;

/// How to compare interpreted values. `None` compares them field by field, as the derived traits do.
/// `Some(ty)` means that their type has a custom ordering or equality.
pub(crate) struct ComparisonType(Option<Ty>);

impl ComparisonType {
    pub(crate) const DERIVED: Self = Self(None);

    pub(crate) fn is_derived(&self) -> bool {
        self.0.is_none()
    }
}

impl Relation {
    /// Returns whether this comparison operator is true for operands with the given ordering. `None` means
    /// that they are incomparable.
    pub(crate) fn holds(self, order: Option<Ordering>) -> bool {
        match (self, order) {
            (relation, None) => relation == Self::Unequal,
            (Self::Equal, Some(order)) => order.is_eq(),
            (Self::Unequal, Some(order)) => order.is_ne(),
            (Self::Less, Some(order)) => order.is_lt(),
            (Self::AtMost, Some(order)) => order.is_le(),
            (Self::Greater, Some(order)) => order.is_gt(),
            (Self::AtLeast, Some(order)) => order.is_ge(),
        }
    }
}

impl Machine<'_> {
    /// Compares two values as a derived `Ord` would, following references. Incomparable values give
    /// `Greater`, so they count as unequal.
    pub(crate) fn order(&self, a: &Value, b: &Value) -> Ordering {
        self.derived(a, b).unwrap_or(Ordering::Greater)
    }

    fn derived(&self, a: &Value, b: &Value) -> Option<Ordering> {
        let all = |a: &[Value], b: &[Value]| {
            let mut parts = a.iter().zip(b).map(|(a, b)| self.derived(a, b));
            parts.find(|it| *it != Some(Ordering::Equal)).unwrap_or_else(|| Some(a.len().cmp(&b.len())))
        };
        match (a, b) {
            (Value::Int(a), Value::Int(b)) => Some(a.cmp(b)),
            (Value::Bool(a), Value::Bool(b)) => Some(a.cmp(b)),
            (Value::Float(a), Value::Float(b)) => a.partial_cmp(b),
            (Value::Str(a), Value::Str(b)) => {
                self.deferred_steps
                    .set(self.deferred_steps.get().saturating_add(a.len().min(b.len()) / BYTES_PER_STEP));
                // Skip the comparison if it exceeds the step budget: the call will fail before using the
                // result.
                (self.deferred_steps.get() <= self.steps as usize).then(|| a.cmp(b))
            }
            (Value::Ref(a), b) if a.is_slice => match b {
                Value::Ref(b) => all(self.items(*a), self.items(self.follow_refs(*b))),
                b => all(self.items(*a), b.parts()),
            },
            (a, Value::Ref(b)) if b.is_slice => match a {
                Value::Ref(a) => all(self.items(self.follow_refs(*a)), self.items(*b)),
                a => all(a.parts(), self.items(*b)),
            },
            (Value::Ref(a), b) => self.derived(self.value_at(*a), b),
            (a, Value::Ref(b)) => self.derived(a, self.value_at(*b)),
            (Value::List(a), Value::List(b)) => all(a, b),
            (Value::Variant(one, a), Value::Variant(other, b)) if one == other => all(a, b),
            (Value::Variant(one, _), Value::Variant(other, _)) => Some(one.cmp(other)),
            _ => unreachable!("types are checked before: {a:?} and {b:?} cannot be compared"),
        }
    }

    /// Deducts the deferred cost of long string comparisons from the step budget.
    pub(super) fn pay_deferred(&mut self, at: SourcePos) -> EvalResult<()> {
        match self.deferred_steps.take() {
            0 => Ok(()),
            owed => self.pay(owed, at),
        }
    }

    /// Evaluates a comparison operator such as `<`.
    pub(super) fn compare(&mut self, relation: Relation, ty: TyId, a: &Value, b: &Value) -> EvalResult<bool> {
        if let (Value::Int(a), Value::Int(b)) = (a, b) {
            return Ok(relation.holds(Some(a.cmp(b))));
        }
        if !matches!(a, Value::Int(_)) {
            let weight =
                |value: &Value| if let Value::Ref(place) = value { self.items(*place).len() } else { 1 };
            self.pay(weight(a).min(weight(b)), SourcePos::default())?;
        }
        let by = match relation {
            Relation::Equal | Relation::Unequal if self.program.declarations.equated.is_empty() => {
                ComparisonType::DERIVED
            }
            _ => self.comparison_for(&self.program.types[ty as usize]),
        };
        let holds = self.is(a, relation, b, &by)?;
        self.pay_deferred(SourcePos::default()).map(|()| holds)
    }

    /// Determines whether values of type `ty` use the derived comparison or a custom one.
    pub(crate) fn comparison_for(&self, ty: &Ty) -> ComparisonType {
        let ty = self.resolved(ty);
        ComparisonType(self.program.declarations.has_own_order(&ty).then(|| ty.into_owned()))
    }

    /// Returns the comparison (derived or custom) that the standard library call at `site` must use.
    pub(crate) fn comparison_at(&self, site: &CallSite) -> ComparisonType {
        site.key.map_or(ComparisonType::DERIVED, |key| self.comparison_for(&self.program.types[key as usize]))
    }

    /// Compares two interpreted values like `Ord::cmp`.
    pub(crate) fn total_order(&mut self, a: &Value, b: &Value, by: &ComparisonType) -> EvalResult<Ordering> {
        let Some(ty) = &by.0 else { return Ok(self.order(a, b)) };
        Ok(self.compare_typed(a, b, ty, "cmp")?.unwrap_or(Ordering::Greater))
    }

    /// Compares two interpreted values like `PartialOrd::partial_cmp`.
    pub(crate) fn partial_order(
        &mut self,
        a: &Value,
        b: &Value,
        by: &ComparisonType,
    ) -> EvalResult<Option<Ordering>> {
        let Some(ty) = &by.0 else { return Ok(self.derived(a, b)) };
        self.compare_typed(a, b, ty, "partial_cmp")
    }

    pub(crate) fn has_own_equality(&self, by: &ComparisonType) -> bool {
        by.0.as_ref().is_some_and(|ty| self.program.declarations.has_own_equality(ty))
    }

    /// Compares two interpreted values like `PartialEq::eq`.
    pub(crate) fn equal(&mut self, a: &Value, b: &Value, by: &ComparisonType) -> EvalResult<bool> {
        let Some(ty) = &by.0 else { return Ok(self.order(a, b).is_eq()) };
        Ok(self.compare_typed(a, b, ty, "eq")? == Some(Ordering::Equal))
    }

    /// Returns whether `relation` holds between `a` and `b`, using `PartialEq` or `PartialOrd`.
    pub(crate) fn is(
        &mut self,
        a: &Value,
        relation: Relation,
        b: &Value,
        by: &ComparisonType,
    ) -> EvalResult<bool> {
        if matches!(relation, Relation::Equal | Relation::Unequal) {
            return Ok(self.equal(a, b, by)? == (relation == Relation::Equal));
        }
        Ok(relation.holds(self.partial_order(a, b, by)?))
    }

    /// Compares two values of type `ty` recursively, calling the user-defined `method` on any component whose
    /// type implements it.
    #[inline(never)]
    fn compare_typed(&mut self, a: &Value, b: &Value, ty: &Ty, method: &str) -> EvalResult<Option<Ordering>> {
        let (world, ty) = (&self.program.declarations, ty.pointee());
        let is_equality = method == "eq";
        let is_own = if is_equality { world.has_own_equality(ty) } else { world.has_own_order(ty) };
        if !is_own {
            return Ok(self.derived(a, b));
        }
        self.pay(1, SourcePos::default())?;
        let (own, args) = match ty {
            Ty::Named(name, args) => (world.types.get(name), args.as_slice()),
            _ => (None, &[][..]),
        };
        if let Some(written) = own.and_then(|own| own.written(method)) {
            let top = self.stack.len();
            let lent = [self.reference_to(a)?, self.reference_to(b)?];
            let order = self.call_written(written, args, lent);
            self.stack.truncate(top);
            if is_equality {
                return Ok((order? == Value::Bool(true)).then_some(Ordering::Equal));
            }
            let order = if method == "cmp" { Some(order?) } else { payload(order?) };
            return Ok(order.map(|order| order.tag().cmp(&1)));
        }
        let (a, b) = (self.dereferenced(a)?, self.dereferenced(b)?);
        if is_equality && a.parts().len() != b.parts().len() {
            return Ok(None);
        }
        let (a, b) = if ty.is(REVERSE) && !is_equality { (b, a) } else { (a, b) };
        let types: Vec<Ty> = match (own, ty) {
            (Some(own), _) => {
                let [one, other] = [&a, &b].map(|it| &own.variants[usize::from(it.tag())]);
                if one.number != other.number {
                    return Ok(Some(one.number.cmp(&other.number)));
                }
                one.fields.iter().map(|(_, ty)| world.normalised(own.with(ty, args))).collect()
            }
            (_, Ty::Tuple(parts)) => parts.clone(),
            (_, Ty::Slice(of) | Ty::Array(of, _)) => vec![(**of).clone()],
            _ if ty.is("BTreeMap") || ty.is("HashMap") => vec![Ty::Tuple(args.to_vec())],
            _ => args.to_vec(),
        };
        for ((a, b), ty) in a.parts().iter().zip(b.parts()).zip(types.iter().cycle()) {
            match self.compare_typed(a, b, ty, method)? {
                Some(Ordering::Equal) => {}
                order => return Ok(order),
            }
        }
        Ok(Some(a.parts().len().cmp(&b.parts().len())))
    }

    /// Returns a copy of the referent if `value` is a reference, and otherwise `value` itself.
    pub(super) fn dereferenced<'v>(&mut self, value: &'v Value) -> EvalResult<Cow<'v, Value>> {
        match value {
            Value::Ref(place) => self.copy(self.follow_refs(*place)).map(Cow::Owned),
            value => Ok(Cow::Borrowed(value)),
        }
    }
}
