//! Overloaded operators, which call a trait method: `a + b`, `a += b`, `-a`, `!a` and `a[i]`.

use syn::Expr;

use super::place::TypedPlace;
use super::{Checker, Typed, start};
use crate::builtin::DURATION;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::impls::OPERATORS;
use crate::ir::{BorrowKind, Ir, Math, PlaceExpr};
use crate::types::Ty;

/// Returns the name of a binary operator's trait, such as `Add`.
pub(super) fn trait_of(math: Math) -> &'static str {
    OPERATORS.iter().find(|(known, _)| *known == math).map_or("", |(_, name)| name)
}

impl Checker<'_> {
    /// Returns whether `ty` implements the operator trait `trait_name` through an `impl` or a bound.
    pub(super) fn overloads(&self, trait_name: &str, ty: &Ty) -> bool {
        (!matches!(self.look(ty), Ty::Var(_)) || self.infer.is_open_number(ty))
            && !self.candidates(&format!("std::{trait_name}"), std::slice::from_ref(ty)).is_empty()
    }

    fn is_primitive(&self, ty: &Ty) -> bool {
        let ty = self.look(ty);
        matches!(ty, Ty::Int(_) | Ty::Bool | Ty::Var(_)) || ty.is_float() || ty.is(DURATION)
    }

    /// Checks the right operand for the operator trait `trait_name`. Also returns whether the operator is
    /// overloaded rather than built in.
    pub(super) fn right_operand(
        &mut self,
        trait_name: &str,
        left: &Ty,
        right: &Expr,
    ) -> Result<(Typed, bool), Diagnostic> {
        if !self.overloads(trait_name, left) {
            let is_shift = trait_name.starts_with("Sh");
            return Ok((self.operand(right, self.hint(left).filter(|_| !is_shift))?, false));
        }
        if !self.is_primitive(left) {
            return Ok((self.expr(right, None)?, true));
        }
        let value = self.operand(right, None)?;
        let is_call = !self.is_primitive(&value.ty);
        Ok((value, is_call))
    }

    /// Lowers an overloaded operator to a call of the trait `trait_name` on the type `on`.
    pub(super) fn call_operator(
        &mut self,
        trait_name: &str,
        on: &Ty,
        operands: Vec<Typed>,
        at: SourcePos,
    ) -> Result<Typed, Diagnostic> {
        let name = trait_name.replace("Assign", "_assign").replace("Mut", "_mut").to_ascii_lowercase();
        let signature = self
            .declared
            .trait_method(&format!("std::{trait_name}"), &name)?
            .expect("an operator trait has its method");
        let instance = self.instantiate(&signature, Some(on), &[], at)?;
        let args = operands
            .into_iter()
            .zip(&instance.params)
            .map(|(operand, ty)| self.coerce(operand, ty, at))
            .collect::<Result<_, _>>()?;
        self.resolve_pending()?;
        Ok(Typed { ir: self.invoke(&signature, args, &instance, &instance.gives, at)?, ty: instance.gives })
    }

    /// Lowers an overloaded `a[i]` using `Index`, or `IndexMut` if an earlier pass found that the element is
    /// mutated.
    pub(super) fn own_index(
        &mut self,
        index: &syn::ExprIndex,
        base: TypedPlace,
    ) -> Result<TypedPlace, Diagnostic> {
        let at = SourcePos::from(index.bracket_token.span.open());
        let is_mutable = self.made.learnt.changed_indices.borrow().contains(&at);
        if is_mutable {
            self.check_mutable(&base, &index.expr, "borrow")?;
        }
        let receiver = Typed {
            ir: Ir::Borrow(base.at, BorrowKind::of(is_mutable), start(&index.expr)),
            ty: base.ty.clone().into_ref(is_mutable),
        };
        let operands = vec![receiver, self.expr(&index.index, None)?];
        let mut item =
            self.call_operator(if is_mutable { "IndexMut" } else { "Index" }, &base.ty, operands, at)?;
        if let Ir::Native(_, _, site) = &mut item.ir
            && !is_mutable
        {
            site.name = SHARED_INDEX;
        }
        let item = self.materialise(item);
        Ok(self.deref_place(item).expect("it is a reference"))
    }

    /// Returns whether the target of a mutation, such as `a[i].x`, was compiled with a user-defined `Index`.
    /// If so, records that it must use `IndexMut` when the function is checked again.
    pub(super) fn needs_index_mut(&self, place: &PlaceExpr) -> bool {
        match place {
            PlaceExpr::Part(of, _)
            | PlaceExpr::Index(of, ..)
            | PlaceExpr::Stretch(of, ..)
            | PlaceExpr::Deref(of) => self.needs_index_mut(of),
            PlaceExpr::Temp(_, value)
                if let Ir::Native(_, _, site) = &**value
                    && site.name == SHARED_INDEX =>
            {
                self.made.learnt.changed_indices.borrow_mut().push(site.at);
                true
            }
            _ => false,
        }
    }
}

const SHARED_INDEX: &str = "Index::index";
