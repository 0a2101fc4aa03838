//! Type checking of `as` casts.

use syn::Expr;

use super::{Checker, Typed, describe_place, start, strip_parens};
use crate::builtin::CHAR;
use crate::diagnostic::Diagnostic;
use crate::ir::Ir;
use crate::types::{Int, Ty};

/// Returns whether an expression is a literal, whose type is inferred from the target of a cast.
fn is_literal(callee: &Expr) -> bool {
    match strip_parens(callee) {
        Expr::Lit(_) => true,
        Expr::Unary(unary) => is_literal(&unary.expr),
        Expr::Block(block) => {
            matches!(block.block.stmts.last(), Some(syn::Stmt::Expr(last, None)) if is_literal(last))
        }
        _ => false,
    }
}

impl Checker<'_> {
    pub(super) fn cast(&mut self, cast: &syn::ExprCast) -> Result<Typed, Diagnostic> {
        let to = self.resolve_annotation(&cast.ty)?;
        if matches!(to, Ty::Ref(..) | Ty::Fn(..) | Ty::Tuple(_) | Ty::Array(..))
            || matches!(&to, Ty::Named(_, args) if !args.is_empty())
        {
            return Ok(Typed { ir: self.value(&cast.expr, &to)?, ty: to });
        }
        let value = self.expr(
            &cast.expr,
            Some(&to).filter(|to| to.is_float() && matches!(strip_parens(&cast.expr), Expr::Lit(_))),
        )?;
        // A small literal stays an `i32`, which gives the same value.
        if let (Ty::Int(int), Some((_, literal, _))) = (&to, self.literals.last())
            && is_literal(&cast.expr)
            && int.holds(*literal)
            && !Int::I32.holds(*literal)
        {
            self.infer.unify(&value.ty, &to);
        }
        let from = self.inferred(&value.ty, start(&cast.expr))?;
        let world = &self.declared.world;
        let is_plain_enum = |ty: &Ty| match ty {
            Ty::Named(name, _) => world
                .types
                .get(name)
                .is_some_and(|own| own.is_enum && own.variants.iter().all(|it| it.fields.is_empty())),
            _ => false,
        };
        let is_right = match self.look(&to) {
            Ty::Int(_) => {
                self.infer.is_number(&from)
                    || from == Ty::Bool
                    || from.is_float()
                    || from.is(CHAR)
                    || is_plain_enum(&from)
            }
            to if to.is_float() => self.infer.is_number(&from) || from.is_float(),
            to if to.is(CHAR) => from == to || self.infer.unify(&from, &Ty::Int(Int::U8)),
            Ty::Var(_) => {
                self.require_trait(&to, "Numeric", start(&cast.expr));
                self.infer.is_number(&from) || from == Ty::Bool || from.is_float() || is_plain_enum(&from)
            }
            Ty::Bool => from == Ty::Bool,
            _ => false,
        };
        if !is_right {
            let what = format!("casting `{}` as `{}` is invalid", self.show(&from), self.show(&to));
            return Err(Diagnostic::compile_error(start(&cast.expr), what).help(match from {
                Ty::Ref(..) => format!("write `*{}`", describe_place(&cast.expr)),
                _ if to == Ty::Bool => "compare it: `… != 0`".to_owned(),
                _ => String::new(),
            }));
        }
        let id = self.type_id(&to);
        let own = if let Ty::Named(name, _) = &from { self.declared.world.types.get(name) } else { None };
        let mut ir = value.ir;
        if own.is_some_and(|own| (0..).zip(&own.variants).any(|(place, it)| it.number != place)) {
            let site = self.site(start(&cast.expr), &from, &to, "as");
            ir = Ir::Native(crate::natives::DISCRIMINANT, vec![ir], Box::new(site));
        }
        Ok(Typed { ir: Ir::Cast(id, Box::new(ir)), ty: to })
    }
}
