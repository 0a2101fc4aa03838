//! Type checking of loops, labelled blocks, `break` and `continue`.

use super::control::last_line;
use super::{BreakScope, Checker, Typed, start};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::Ir;
use crate::types::Ty;

impl Checker<'_> {
    /// Runs `read` to check the body of a loop or labelled block, with a new `break` target in scope.
    pub(super) fn with_break_scope<T>(
        &mut self,
        label: Option<&syn::Label>,
        gives: Option<Ty>,
        is_loop: bool,
        read: impl FnOnce(&mut Self) -> Result<T, Diagnostic>,
    ) -> Result<(T, BreakScope), Diagnostic> {
        self.labels += 1;
        let label = label.map(|label| label.name.ident.to_string());
        self.break_scopes.push(BreakScope { label, id: self.labels, gives, has_break: false, is_loop });
        let read = read(self);
        let around = self.break_scopes.pop().expect("it was just added");
        Ok((read?, around))
    }

    pub(super) fn labelled_block(
        &mut self,
        expr: &syn::ExprBlock,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let Some(label) = &expr.label else { return self.block(&expr.block, want) };
        let ty = self.infer.fresh();
        let (body, around) = self.with_break_scope(Some(label), Some(ty.clone()), false, |checker| {
            let body = checker.block(&expr.block, want)?;
            checker.coerce(body, &ty, last_line(&expr.block))
        })?;
        Ok(Typed { ir: Ir::Named(around.id, Box::new(body)), ty })
    }

    pub(super) fn loop_expr(&mut self, expr: &syn::ExprLoop, want: Option<&Ty>) -> Result<Typed, Diagnostic> {
        let ty = self.infer.fresh();
        if let Some(want) = want.filter(|want| !matches!(self.look(want), Ty::Never | Ty::Ref(..))) {
            self.infer.unify(&ty, want);
        }
        let (body, around) =
            self.with_break_scope(expr.label.as_ref(), Some(ty.clone()), true, |checker| {
                let body = checker.block(&expr.body, Some(&Ty::unit()))?;
                checker.coerce(body, &Ty::unit(), last_line(&expr.body))
            })?;
        let ty = if around.has_break { ty } else { Ty::Never };
        Ok(Typed { ir: Ir::Loop(around.id, Box::new(body), expr.loop_token.span.into()), ty })
    }

    pub(super) fn while_loop(&mut self, expr: &syn::ExprWhile) -> Result<Typed, Diagnostic> {
        let names = self.names.len();
        let (ir, around) = self.with_break_scope(expr.label.as_ref(), None, true, |checker| {
            let test = checker.test(&expr.cond)?;
            let body = checker.block(&expr.body, Some(&Ty::unit()))?;
            let body = checker.coerce(body, &Ty::unit(), last_line(&expr.body))?;
            let body = checker.mark_block(body, &expr.body);
            let id = checker.break_scopes.last().map_or(0, |around| around.id);
            let leave = Ir::Break(id, Box::new(Ir::List(Vec::new())));
            Ok(Ir::If(Box::new(test), Box::new(body), Box::new(leave)))
        })?;
        self.names.truncate(names);
        Ok(Typed { ir: Ir::Loop(around.id, Box::new(ir), expr.while_token.span.into()), ty: Ty::unit() })
    }

    pub(super) fn for_loop(&mut self, expr: &syn::ExprForLoop) -> Result<Typed, Diagnostic> {
        let at = start(&expr.expr);
        let items = self.expr(&expr.expr, None)?;
        let item = self.infer.fresh();
        let items = self.coerce_to_iterator(items, &item, at)?;
        let names = self.names.len();
        let slot = self.temp(&item);
        let pat = self.pattern(&expr.pat, &item)?;
        if let Some(missing) = self.uncovered(std::slice::from_ref(&pat), &item) {
            let pat_at = super::pat::start(&expr.pat);
            let fault = Diagnostic::compile_error(
                pat_at,
                format!("refutable pattern in `for` loop binding: `{missing}` not covered"),
            );
            return Err(fault.help("bind a name here, and use `if let` within the loop"));
        }
        let (body, around) = self.with_break_scope(expr.label.as_ref(), None, true, |checker| {
            let body = checker.block(&expr.body, Some(&Ty::unit()))?;
            checker.coerce(body, &Ty::unit(), last_line(&expr.body))
        })?;
        self.names.truncate(names);
        let body = self.mark_block(body, &expr.body);
        let spot = expr.for_token.span.into();
        Ok(Typed {
            ir: Ir::For(around.id, Box::new(pat), slot, Box::new(items), Box::new(body), spot),
            ty: Ty::unit(),
        })
    }

    pub(super) fn break_expr(&mut self, expr: &syn::ExprBreak) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(expr.break_token.span);
        let index = self.target_loop(expr.label.as_ref(), at, "break")?;
        self.break_scopes[index].has_break = true;
        let (id, gives) = (self.break_scopes[index].id, self.break_scopes[index].gives.clone());
        let value = match (&expr.expr, gives) {
            (Some(value), Some(ty)) => self.value(value, &ty)?,
            (Some(value), None) => {
                let fault = Diagnostic::compile_error(
                    start(value),
                    "`break` with value from a `while` or `for` loop",
                );
                return Err(fault.help("use `loop`, or keep the value in a variable"));
            }
            (None, Some(ty)) => {
                let nothing = Typed { ir: Ir::List(Vec::new()), ty: Ty::unit() };
                self.coerce(nothing, &ty, at)?
            }
            (None, None) => Ir::List(Vec::new()),
        };
        Ok(Typed { ir: Ir::Break(id, Box::new(value)), ty: Ty::Never })
    }

    pub(super) fn continue_expr(&mut self, expr: &syn::ExprContinue) -> Result<Typed, Diagnostic> {
        let index = self.target_loop(expr.label.as_ref(), expr.continue_token.span.into(), "continue")?;
        if !self.break_scopes[index].is_loop {
            return Err(Diagnostic::compile_error(
                expr.continue_token.span,
                "`continue` pointing to a labelled block",
            )
            .help("write `break`"));
        }
        Ok(Typed { ir: Ir::Continue(self.break_scopes[index].id), ty: Ty::Never })
    }

    pub(super) fn target_loop(
        &self,
        label: Option<&syn::Lifetime>,
        at: SourcePos,
        word: &str,
    ) -> Result<usize, Diagnostic> {
        let found = match label {
            Some(label) => {
                self.break_scopes.iter().rposition(|it| it.label.as_deref() == Some(&label.ident.to_string()))
            }
            None => self.break_scopes.iter().rposition(|it| it.is_loop),
        };
        found.ok_or_else(|| match label {
            Some(label) => Diagnostic::compile_error(at, format!("use of undeclared label `{label}`")),
            None => Diagnostic::compile_error(at, format!("`{word}` outside of a loop")),
        })
    }
}
