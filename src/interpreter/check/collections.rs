//! Special cases of the standard library that the signatures in `std.txt` cannot express: lookup keys, range
//! bounds, string concatenation and set operators.

use syn::Expr;

use super::{Checker, Obligation, Typed, start, strip_parens};
use crate::builtin::STRING;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::flow::ReturnBorrows;
use crate::ir::{CallSite, Ir, Math, PlaceExpr};
use crate::types::Ty;
use crate::value::Value;

impl Checker<'_> {
    /// Checks the lookup argument of a map or set method: a reference to the key type, or a `&str` if the
    /// keys are strings.
    pub(super) fn key(&mut self, callee: &Expr, key: &Ty) -> Result<Ir, Diagnostic> {
        let wanted = key.clone().into_ref(false);
        let value = self.expr(callee, Some(&wanted))?;
        if self.infer.resolve_deep(&value.ty) == Ty::Str.into_ref(false) {
            self.pending.push(Obligation {
                ty: key.clone(),
                bound: Ty::named("Text", []),
                at: start(callee),
            });
            return Ok(value.ir);
        }
        if self.look(key).is("Vec") && matches!(self.infer.resolve_deep(&value.ty).pointee(), Ty::Slice(_)) {
            return Err(Diagnostic::unsupported(start(callee), "a slice as a key", "write `&….to_vec()`"));
        }
        self.coerce(value, &wanted, start(callee))
    }

    /// Lowers the argument of a collection's `range` method to a [`BOUNDS`](crate::builtin::BOUNDS) value.
    pub(super) fn key_bounds(&mut self, callee: &Expr, key: &Ty) -> Result<Ir, Diagnostic> {
        let (at, mut steps, mut bounds) = (start(callee), Vec::new(), [None, None]);
        let is_closed = if let Expr::Range(range) = strip_parens(callee) {
            for (bound, written) in bounds.iter_mut().zip([&range.start, &range.end]) {
                let Some(written) = written else { continue };
                let value = self.expr(written, Some(key))?;
                let is_lent =
                    matches!(self.look(&value.ty), Ty::Ref(..)) && !matches!(self.look(key), Ty::Ref(..));
                let wanted = if is_lent { key.clone().into_ref(false) } else { key.clone() };
                *bound = Some(self.coerce(value, &wanted, start(written))?);
            }
            matches!(range.limits, syn::RangeLimits::Closed(_))
        } else {
            let value = self.expr(callee, None)?;
            let kinds = ["Range", "RangeInclusive", "RangeFrom"];
            let Some(kind) = kinds.into_iter().find(|kind| self.look(&value.ty).is(kind)) else {
                let fault = Diagnostic::compile_error(at, "bounds other than a range aren't supported here");
                return Err(fault.help("write `a..b`, `a..=b`, `a..` or `..b`"));
            };
            let ty = Ty::named(kind, [key.clone()]);
            let (range, slot) = (self.coerce(value, &ty, at)?, self.temp(&ty));
            steps.push(Ir::Set(PlaceExpr::Slot(slot), Box::new(range), at));
            let bound = |part| Some(Ir::Move(PlaceExpr::Part(Box::new(PlaceExpr::Slot(slot)), part), at));
            bounds = [bound(0), bound(1).filter(|_| kind != "RangeFrom")];
            kind == "RangeInclusive"
        };
        let [from, to] = bounds.map(|bound| Ir::Variant(bound.is_some().into(), bound.into_iter().collect()));
        steps.push(Ir::List(vec![from, to, Ir::Const(Value::Bool(is_closed))]));
        Ok(Ir::Block(steps, Vec::new()))
    }

    /// Builds a call to a native function whose result borrows nothing. `name` has the form `String::add`.
    pub(super) fn native(&mut self, name: &'static str, args: Vec<Ir>, gives: Ty, at: SourcePos) -> Typed {
        let code = name.split_once("::").and_then(|(of, name)| crate::natives::find(of, name));
        let site = CallSite { holds: ReturnBorrows::Nothing, ..self.site(at, &gives, &gives, name) };
        Typed { ir: Ir::Native(code.expect("it is there"), args, Box::new(site)), ty: gives }
    }

    /// Returns whether an operator with this left operand is string concatenation or a set operation, which
    /// [`Checker::combine`] handles.
    pub(super) fn combines(&self, math: Math, left: &Ty) -> bool {
        match self.look(left) {
            Ty::Ref(false, set) => set_operation(math, &self.look(&set)).is_some(),
            left => left.is(STRING) && math == Math::Add,
        }
    }

    /// Checks string concatenation (`text + "more"`) or a set operator such as `&a | &b`.
    pub(super) fn combine(
        &mut self,
        math: Math,
        left: Typed,
        right: &Expr,
        at: SourcePos,
    ) -> Result<Typed, Diagnostic> {
        let Ty::Ref(_, set) = self.look(&left.ty) else {
            let more = self.value(right, &Ty::Str.into_ref(false))?;
            return Ok(self.native("String::add", vec![left.ir, more], left.ty, at));
        };
        let (set, other) = (self.look(&set), self.value(right, &left.ty)?);
        let (Some(name), Ty::Named(_, items)) = (set_operation(math, &set), &set) else {
            unreachable!("`combines` has said so")
        };
        self.require_trait(&items[0], "Clone", at);
        let key = set.is("BTreeSet").then(|| self.type_id(&items[0]));
        let site = CallSite { holds: ReturnBorrows::Nothing, key, ..self.site(at, &set, &set, name) };
        Ok(Typed {
            ir: Ir::Native(crate::natives::SET_OPERATOR, vec![left.ir, other], Box::new(site)),
            ty: set,
        })
    }
}

/// Returns the name of the set method that an operator corresponds to, such as `union` for `|`.
fn set_operation(math: Math, set: &Ty) -> Option<&'static str> {
    match math {
        _ if !set.is("BTreeSet") && !set.is("HashSet") => None,
        Math::Or => Some("union"),
        Math::And => Some("intersection"),
        Math::Sub => Some("difference"),
        Math::Xor => Some("symmetric_difference"),
        _ => None,
    }
}
