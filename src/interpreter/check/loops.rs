//! Type checking of loops, labelled blocks, `break` and `continue`.

use super::control::last_line;
use super::{BreakScope, Checker, Typed, start};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::Ir;
use crate::types::Ty;

impl Checker<'_> {
    /// Runs `read` to check the body of a loop or labelled block, with a new `break` target in scope.
    pub(super) fn inside<T>(
        &mut self,
        label: Option<&syn::Label>,
        gives: Option<Ty>,
        is_loop: bool,
        read: impl FnOnce(&mut Self) -> Result<T, Diagnostic>,
    ) -> Result<(T, BreakScope), Diagnostic> {
        self.labels += 1;
        let label = label.map(|label| label.name.ident.to_string());
        self.around.push(BreakScope { label, id: self.labels, gives, is_left: false, is_loop });
        let read = read(self);
        let around = self.around.pop().expect("it was just added");
        Ok((read?, around))
    }

    pub(super) fn labelled_block(
        &mut self,
        of: &syn::ExprBlock,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let Some(label) = &of.label else { return self.block(&of.block, want) };
        let ty = self.infer.fresh();
        let (body, around) = self.inside(Some(label), Some(ty.clone()), false, |checker| {
            let body = checker.block(&of.block, want)?;
            checker.fit(body, &ty, last_line(&of.block))
        })?;
        Ok(Typed { ir: Ir::Named(around.id, Box::new(body)), ty })
    }

    pub(super) fn endless(&mut self, of: &syn::ExprLoop, want: Option<&Ty>) -> Result<Typed, Diagnostic> {
        let ty = self.infer.fresh();
        if let Some(want) = want.filter(|want| !matches!(self.look(want), Ty::Never | Ty::Ref(..))) {
            self.infer.unify(&ty, want);
        }
        let (body, around) = self.inside(of.label.as_ref(), Some(ty.clone()), true, |checker| {
            let body = checker.block(&of.body, Some(&Ty::unit()))?;
            checker.fit(body, &Ty::unit(), last_line(&of.body))
        })?;
        let ty = if around.is_left { ty } else { Ty::Never };
        Ok(Typed { ir: Ir::Loop(around.id, Box::new(body), of.loop_token.span.into()), ty })
    }

    pub(super) fn while_loop(&mut self, of: &syn::ExprWhile) -> Result<Typed, Diagnostic> {
        let names = self.names.len();
        let (ir, around) = self.inside(of.label.as_ref(), None, true, |checker| {
            let test = checker.test(&of.cond)?;
            let body = checker.block(&of.body, Some(&Ty::unit()))?;
            let body = checker.fit(body, &Ty::unit(), last_line(&of.body))?;
            let body = checker.mark_block(body, &of.body);
            let id = checker.around.last().map_or(0, |around| around.id);
            let leave = Ir::Break(id, Box::new(Ir::List(Vec::new())));
            Ok(Ir::If(Box::new(test), Box::new(body), Box::new(leave)))
        })?;
        self.names.truncate(names);
        Ok(Typed { ir: Ir::Loop(around.id, Box::new(ir), of.while_token.span.into()), ty: Ty::unit() })
    }

    pub(super) fn for_loop(&mut self, of: &syn::ExprForLoop) -> Result<Typed, Diagnostic> {
        let at = start(&of.expr);
        let items = self.expr(&of.expr, None)?;
        let item = self.infer.fresh();
        let items = self.each(items, &item, at)?;
        let names = self.names.len();
        let slot = self.temp(&item);
        let pat = self.pattern(&of.pat, &item)?;
        if let Some(missing) = self.uncovered(std::slice::from_ref(&pat), &item) {
            let pat_at = super::pat::start(&of.pat);
            let fault = Diagnostic::reading(
                pat_at,
                format!("refutable pattern in `for` loop binding: `{missing}` not covered"),
            );
            return Err(fault.help("bind a name here, and use `if let` within the loop"));
        }
        let (body, around) = self.inside(of.label.as_ref(), None, true, |checker| {
            let body = checker.block(&of.body, Some(&Ty::unit()))?;
            checker.fit(body, &Ty::unit(), last_line(&of.body))
        })?;
        self.names.truncate(names);
        let body = self.mark_block(body, &of.body);
        let spot = of.for_token.span.into();
        Ok(Typed {
            ir: Ir::For(around.id, Box::new(pat), slot, Box::new(items), Box::new(body), spot),
            ty: Ty::unit(),
        })
    }

    pub(super) fn leave(&mut self, of: &syn::ExprBreak) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(of.break_token.span);
        let place = self.target_loop(of.label.as_ref(), at, "break")?;
        self.around[place].is_left = true;
        let (id, gives) = (self.around[place].id, self.around[place].gives.clone());
        let value = match (&of.expr, gives) {
            (Some(value), Some(ty)) => self.value(value, &ty)?,
            (Some(value), None) => {
                let fault =
                    Diagnostic::reading(start(value), "`break` with value from a `while` or `for` loop");
                return Err(fault.help("use `loop`, or keep the value in a variable"));
            }
            (None, Some(ty)) => {
                let nothing = Typed { ir: Ir::List(Vec::new()), ty: Ty::unit() };
                self.fit(nothing, &ty, at)?
            }
            (None, None) => Ir::List(Vec::new()),
        };
        Ok(Typed { ir: Ir::Break(id, Box::new(value)), ty: Ty::Never })
    }

    pub(super) fn again(&mut self, of: &syn::ExprContinue) -> Result<Typed, Diagnostic> {
        let place = self.target_loop(of.label.as_ref(), of.continue_token.span.into(), "continue")?;
        if !self.around[place].is_loop {
            return Err(Diagnostic::reading(
                of.continue_token.span,
                "`continue` pointing to a labelled block",
            )
            .help("write `break`"));
        }
        Ok(Typed { ir: Ir::Continue(self.around[place].id), ty: Ty::Never })
    }

    pub(super) fn target_loop(
        &self,
        label: Option<&syn::Lifetime>,
        at: SourcePos,
        word: &str,
    ) -> Result<usize, Diagnostic> {
        let found = match label {
            Some(label) => {
                self.around.iter().rposition(|it| it.label.as_deref() == Some(&label.ident.to_string()))
            }
            None => self.around.iter().rposition(|it| it.is_loop),
        };
        found.ok_or_else(|| match label {
            Some(label) => Diagnostic::reading(at, format!("use of undeclared label `{label}`")),
            None => Diagnostic::reading(at, format!("`{word}` outside of a loop")),
        })
    }
}
