//! Type checking of blocks, `let`, `if`, `match`, `return` and `?`.

use syn::{Expr, Item, Stmt};

use super::place::TypedPlace;
use super::{Checker, Typed, start, strip_parens};
use crate::builtin::CONTROL_FLOW;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{Arm, Binding, Ir, Pat, PlaceExpr, ScopeEnd};
use crate::types::Ty;

impl Checker<'_> {
    pub(super) fn function_body(&mut self, block: &syn::Block, gives: &Ty) -> Result<Ir, Diagnostic> {
        let body = self.block(block, Some(gives))?;
        let at = last_line(block);
        if let (Ty::Tuple(parts), Some(Stmt::Expr(last, Some(semicolon)))) =
            (self.look(&body.ty), block.stmts.iter().rfind(|it| !is_empty(it)))
            && parts.is_empty()
            && *gives != Ty::unit()
        {
            let is_value = !matches!(
                last,
                Expr::Assign(_) | Expr::Binary(_) | Expr::Macro(_) | Expr::While(_) | Expr::ForLoop(_)
            );
            let what = format!("mismatched types: expected `{}`, found `()`", self.show(gives));
            let fault = Diagnostic::compile_error(semicolon.span, what);
            return Err(fault.help(if is_value {
                "remove the `;`: a function returns its last expression only if no `;` follows it"
            } else {
                "write the return value as the function's last line, without `;`"
            }));
        }
        if self.look(&body.ty) == Ty::unit() && *gives != Ty::unit() {
            let what = format!("mismatched types: expected `{}`, found `()`", self.show(gives));
            return Err(Diagnostic::compile_error(at, what)
                .help("write the return value as the function's last line, without `;`"));
        }
        self.coerce(body, gives, at)
    }

    pub(super) fn block(&mut self, block: &syn::Block, want: Option<&Ty>) -> Result<Typed, Diagnostic> {
        let (names, first) = (self.names.len(), self.slots.len());
        let mut steps = Vec::new();
        let mut ends = Vec::new();
        let mut ty = Ty::unit();
        let (mut never_ends, mut extended) = (false, None);
        for (index, statement) in block.stmts.iter().enumerate() {
            let is_last = index + 1 == block.stmts.len();
            let before = self.slots.len();
            self.diverges = false;
            match statement {
                _ if is_empty(statement) => {}
                Stmt::Item(item)
                    if crate::items::is_allowed_in_body(item)
                        && self.body.is_some_and(|body| std::ptr::eq(body, block)) => {}
                Stmt::Local(local) => {
                    let (ir, is_never) =
                        self.declared.mode.recover(self.local(local), || (Ir::List(Vec::new()), false))?;
                    never_ends |= is_never;
                    if local.init.is_none() {
                        // In a loop, each iteration declares a new variable.
                        ends.push(ScopeEnd {
                            after: steps.len(),
                            slots: before as u16..self.slots.len() as u16,
                        });
                    }
                    if drops_temporaries(local) {
                        // The last slot is the variable itself.
                        ends.push(ScopeEnd {
                            after: steps.len(),
                            slots: before as u16..(self.slots.len() as u16).saturating_sub(1),
                        });
                    }
                    steps.push(ir);
                }
                Stmt::Expr(of, None) if is_last => {
                    let value = self.expr(of, want)?;
                    let value = match want {
                        Some(want) if !matches!(self.look(want), Ty::Var(_)) && value.ty != Ty::Never => {
                            // Coerce the value here, so that an error points at this branch.
                            let ir = self.coerce(value, want, start(of)).map_err(|fault| match of {
                                Expr::Assign(_) => fault
                                    .help("an assignment has no value: end it with `;`, and write the value below it"),
                                Expr::Binary(it) if super::operators::is_compound_assign(&it.op) => fault
                                    .help("an assignment has no value: end it with `;`, and write the value below it"),
                                _ => fault,
                            });
                            Typed { ir: ir?, ty: want.clone() }
                        }
                        _ => value,
                    };
                    // `let r = if a { &make() } else { … }` extends the temporary's lifetime to that of `r`.
                    if matches!(strip_parens(of), Expr::Reference(_) | Expr::If(_) | Expr::Block(_))
                        && matches!(self.look(&value.ty), Ty::Ref(..))
                    {
                        extended = Some(before);
                    }
                    ty = value.ty;
                    steps.push(value.ir);
                }
                Stmt::Expr(of, semicolon) => {
                    let unit = Ty::unit();
                    let value = self.expr(of, semicolon.is_none().then_some(&unit))?;
                    never_ends |= self.diverges || self.look(&value.ty) == Ty::Never;
                    let ir = if semicolon.is_none() {
                        self.coerce(value, &Ty::unit(), start(of))?
                    } else {
                        self.warn_if_unused(of, &value);
                        value.ir
                    };
                    ends.push(ScopeEnd { after: steps.len(), slots: before as u16..self.slots.len() as u16 });
                    steps.push(ir);
                }
                Stmt::Macro(of) => {
                    let want = want.filter(|_| is_last && of.semi_token.is_none());
                    let value = self.macro_call(&of.mac, want);
                    let value = self.recover(value, want)?;
                    never_ends |= value.ty == Ty::Never;
                    if is_last && of.semi_token.is_none() {
                        ty = value.ty;
                    }
                    steps.push(value.ir);
                }
                Stmt::Item(item) => {
                    let at = match item {
                        Item::Const(it) => it.const_token.span,
                        Item::Enum(it) => it.enum_token.span,
                        Item::Fn(it) => it.sig.fn_token.span,
                        Item::Struct(it) => it.struct_token.span,
                        Item::Use(it) => it.use_token.span,
                        _ => block.brace_token.span.open(),
                    };
                    return Err(Diagnostic::compile_error(
                        at,
                        "this declaration isn't supported within a function here",
                    )
                    .help("write it outside of the function"));
                }
            }
        }
        self.names.truncate(names);
        let has_value = matches!(block.stmts.last(), Some(Stmt::Expr(_, None)))
            || matches!(block.stmts.last(), Some(Stmt::Macro(it)) if it.semi_token.is_none());
        if !has_value {
            steps.push(Ir::List(Vec::new()));
        }
        if never_ends && (!has_value || self.look(&ty) == Ty::unit()) {
            ty = Ty::Never;
        }
        // A function's result is checked for dangling references where it is returned.
        if !self.body.is_some_and(|body| std::ptr::eq(body, block)) {
            ends.push(ScopeEnd {
                after: steps.len() - 1,
                slots: first as u16..extended.unwrap_or(self.slots.len()) as u16,
            });
        }
        ends.retain(|end| !end.slots.is_empty());
        let ir = if steps.len() == 1 && ends.is_empty() {
            steps.remove(0)
        } else {
            Ir::Block(self.mark_statements(steps, block), ends)
        };
        Ok(Typed { ir, ty })
    }

    /// Checks a `let` statement. Returns its IR and whether the initialiser diverges.
    fn local(&mut self, local: &syn::Local) -> Result<(Ir, bool), Diagnostic> {
        crate::items::unstable::modifiers(local.modifiers.require_empty())?;
        let (pat, ty) = match &local.pat {
            syn::Pat::Type(typed) => (&*typed.pat, self.resolve_annotation(&typed.ty)?),
            pat => (pat, self.infer.fresh()),
        };
        let at = super::pat::start(pat);
        let Some(init) = &local.init else {
            let syn::Pat::Ident(name) = pat else {
                return Err(Diagnostic::unsupported(
                    at,
                    "a pattern without a value",
                    "write `= …`, or a `let` for each name",
                ));
            };
            let slot = self.slot(&name.ident.to_string(), &ty, at, name.mutability.is_some());
            self.slots[usize::from(slot)].has_deferred_init = true;
            self.names.push((name.ident.to_string(), slot));
            return Ok((Ir::List(Vec::new()), false));
        };
        // A plain name takes the value directly, whereas other patterns match against a place.
        if let syn::Pat::Ident(name) = pat
            && name.subpat.is_none()
            && name.by_ref.is_none()
            && init.diverge.is_none()
            && self.resolve_pattern_name(&name.ident.to_string()).is_none()
        {
            let mut value = self.expr(&init.expr, Some(&ty))?;
            // Without a type annotation, a `&mut` is moved rather than reborrowed.
            if let (Ir::Copy(PlaceExpr::Slot(slot), spot), true) =
                (&value.ir, self.closures.is_empty() && !matches!(local.pat, syn::Pat::Type(_)))
                && matches!(self.look(&value.ty), Ty::Ref(true, _))
            {
                value.ir = Ir::Move(PlaceExpr::Slot(*slot), *spot);
            }
            let is_never = self.look(&value.ty) == Ty::Never;
            if is_never && matches!(self.look(&ty), Ty::Var(_)) {
                self.infer.unify(&ty, &Ty::unit());
            }
            let ir = self.coerce(value, &ty, start(&init.expr))?;
            let slot = self.slot(&name.ident.to_string(), &ty, at, name.mutability.is_some());
            self.slots[usize::from(slot)].mutates_captures =
                self.changes && matches!(strip_parens(&init.expr), Expr::Closure(_));
            self.names.push((name.ident.to_string(), slot));
            return Ok((Ir::Set(PlaceExpr::Slot(slot), Box::new(ir), at), is_never || self.diverges));
        }
        let placed = self.scrutinee(&init.expr, Some(&ty))?;
        let scope = self.names.len();
        let fits = self.pattern(pat, &placed.ty)?;
        let is = Ir::Is(placed.at, Box::new(fits), at);
        let Some((keyword, branch)) = &init.diverge else {
            if let Some(missing) = self.uncovered(std::slice::from_ref(pattern_of(&is)), &placed.ty) {
                let fault = Diagnostic::compile_error(
                    at,
                    format!("refutable pattern in local binding: `{missing}` not covered"),
                );
                return Err(fault.help("write `let … else { … }`, or use `match`"));
            }
            return Ok((is, false));
        };
        let bound = self.names.split_off(scope);
        let other_at = start(branch);
        let other = self.expr(branch, Some(&Ty::Never))?;
        if self.look(&other.ty) != Ty::Never {
            let fault = Diagnostic::compile_error(other_at, "`else` clause of `let...else` does not diverge");
            return Err(fault.help("end it with `return`, `break` or `continue`"));
        }
        self.names.extend(bound);
        let other = self.mark_else(other.ir, keyword, branch);
        Ok((Ir::If(Box::new(is), Box::new(Ir::List(Vec::new())), Box::new(other)), false))
    }

    /// Compiles the value that a pattern is matched against, such as `x` in `match x`. Returns its memory
    /// location (place), storing it in a temporary if necessary.
    pub(super) fn scrutinee(&mut self, callee: &Expr, want: Option<&Ty>) -> Result<TypedPlace, Diagnostic> {
        let placed = match strip_parens(callee) {
            Expr::Path(_) | Expr::Field(_) | Expr::Index(_) | Expr::Unary(_) => self.place(callee)?,
            _ => {
                let value = self.expr(callee, want)?;
                self.materialise(value)
            }
        };
        if let Some(want) = want {
            let found = placed.ty.clone();
            if !self.infer.unify(want, &found) {
                // Try a coercion, as in `let x: &[u64] = &vec`.
                let value = self.take(placed, callee)?;
                let ir = self.coerce(value, want, start(callee))?;
                return Ok(self.materialise(Typed { ir, ty: want.clone() }));
            }
        }
        Ok(placed)
    }

    /// Checks the condition of an `if` or `while`, including `let` chains. Its bindings stay in scope
    /// afterwards.
    pub(super) fn test(&mut self, callee: &Expr) -> Result<Ir, Diagnostic> {
        match callee {
            Expr::Let(callee) => {
                let placed = self.scrutinee(&callee.expr, None)?;
                self.inferred(&placed.ty, start(&callee.expr))?;
                let pat = self.pattern(&callee.pat, &placed.ty)?;
                Ok(Ir::Is(placed.at, Box::new(pat), super::pat::start(&callee.pat)))
            }
            Expr::Binary(syn::ExprBinary { left, op: syn::BinOp::And(_), right, .. }) => {
                let (first, second) = (self.test(left)?, self.test(right)?);
                Ok(Ir::And(Box::new(first), Box::new(self.mark_expr(second, right))))
            }
            Expr::Assign(callee) => {
                Err(self.mismatch(&Ty::Bool, &Ty::unit(), start(&callee.left)).help("write `==` to compare"))
            }
            callee => self.value(callee, &Ty::Bool),
        }
    }

    pub(super) fn if_else(&mut self, test: &syn::ExprIf, want: Option<&Ty>) -> Result<Typed, Diagnostic> {
        let names = self.names.len();
        let condition = self.test(&test.cond)?;
        let Some((keyword, branch)) = &test.else_branch else {
            if let Some(want) = want.map(|want| self.look(want))
                && (!matches!(want, Ty::Var(_) | Ty::Never) || self.infer.is_open_number(&want))
                && want != Ty::unit()
            {
                let what = format!(
                    "`if` may be missing an `else` clause: expected `{}`, found `()`",
                    self.show(&want)
                );
                return Err(Diagnostic::compile_error(test.if_token.span, what)
                    .help("add `else { … }`, or write the value for the other case below it"));
            }
            let then = self.block(&test.then_branch, Some(&Ty::unit()))?;
            self.names.truncate(names);
            if !matches!(self.look(&then.ty), Ty::Never) && self.look(&then.ty) != Ty::unit() {
                let at = last_line(&test.then_branch);
                return Err(self
                    .mismatch(&Ty::unit(), &then.ty, at)
                    .help("`if` needs an `else` to give a value"));
            }
            let then = self.mark_block(then.ir, &test.then_branch);
            let ir = Ir::If(Box::new(condition), Box::new(then), Box::new(Ir::List(Vec::new())));
            return Ok(Typed { ir, ty: Ty::unit() });
        };
        let then = self.block(&test.then_branch, want)?;
        self.names.truncate(names);
        let other_at = match &**branch {
            Expr::Block(block) => last_line(&block.block),
            other => start(other),
        };
        let other = self.expr(branch, self.wanted_after(&then.ty, want).as_ref())?;
        let (ty, then, other) = self.join(then, other, other_at)?;
        let (then, other) =
            (self.mark_block(then, &test.then_branch), self.mark_else(other, keyword, branch));
        Ok(Typed { ir: Ir::If(Box::new(condition), Box::new(then), Box::new(other)), ty })
    }

    /// Coerces two branches to a common type. Returns that type and the IR of both.
    fn join(&mut self, a: Typed, b: Typed, at: SourcePos) -> Result<(Ty, Ir, Ir), Diagnostic> {
        if self.look(&a.ty) == Ty::Never {
            return Ok((b.ty, a.ir, b.ir));
        }
        if self.widens(&a.ty, &b.ty) {
            let first = self.coerce(a, &b.ty, at)?;
            return Ok((b.ty, first, b.ir));
        }
        let ty = a.ty.clone();
        let other = self.coerce(b, &ty, at)?;
        Ok((ty, a.ir, other))
    }

    pub(super) fn match_arms(
        &mut self,
        expr: &syn::ExprMatch,
        want: Option<&Ty>,
    ) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(expr.match_token.span);
        let placed = self.scrutinee(&expr.expr, None)?;
        self.inferred(&placed.ty, start(&expr.expr))?;
        let mut arms: Vec<Arm> = Vec::new();
        let mut ty = Ty::Never;
        for arm in &expr.arms {
            let names = self.names.len();
            let (pat, guard) = split_guard(arm);
            let pat = self.pattern(pat, &placed.ty)?;
            let guard = guard.map(|guard| self.test(guard)).transpose()?;
            let body = self.expr(&arm.body, self.wanted_after(&ty, want).as_ref())?;
            self.names.truncate(names);
            if self.widens(&ty, &body.ty) {
                for earlier in &mut arms {
                    let ir = std::mem::replace(&mut earlier.body, Ir::List(Vec::new()));
                    earlier.body = self.coerce(Typed { ir, ty: ty.clone() }, &body.ty, start(&arm.body))?;
                }
                ty = body.ty.clone();
            }
            let body_ir = if self.look(&body.ty) == Ty::Never {
                body.ir
            } else if ty == Ty::Never {
                // The first arm that does not diverge determines the type of the `match`.
                match want.filter(|want| !matches!(self.look(want), Ty::Var(_))) {
                    Some(want) => {
                        ty = want.clone();
                        self.coerce(body, &ty.clone(), start(&arm.body))?
                    }
                    None => {
                        ty = body.ty;
                        body.ir
                    }
                }
            } else {
                self.coerce(body, &ty.clone(), start(&arm.body))?
            };
            arms.push(Arm { pat, guard, body: body_ir });
        }
        let sure: Vec<Pat> =
            arms.iter().filter(|arm| arm.guard.is_none()).map(|arm| arm.pat.clone()).collect();
        if let Some(missing) = self.uncovered(&sure, &placed.ty) {
            let fault =
                Diagnostic::compile_error(at, format!("non-exhaustive patterns: `{missing}` not covered"));
            let help = match (sure.len() < arms.len(), missing.as_str()) {
                (true, _) => {
                    "an arm with `if` may not match: add `_ => …` for the remaining cases".to_owned()
                }
                (false, "_") => "add `_ => …` for the remaining cases".to_owned(),
                (false, _) => format!("add a line `{missing} => …`, or `_ => …` for the remaining cases"),
            };
            return Err(fault.help(help));
        }
        let arms =
            arms.into_iter().zip(&expr.arms).map(|(arm, written)| self.mark_arm(arm, written)).collect();
        Ok(Typed { ir: Ir::Match(placed.at, arms, at), ty })
    }

    pub(super) fn return_expr(&mut self, expr: &syn::ExprReturn) -> Result<Typed, Diagnostic> {
        let gives = self.closures.last().map_or(&self.gives, |closure| &closure.gives).clone();
        let value = match &expr.expr {
            Some(value) => self.value(value, &gives)?,
            None => {
                let nothing = Typed { ir: Ir::List(Vec::new()), ty: Ty::unit() };
                self.coerce(nothing, &gives, expr.return_token.span.into())?
            }
        };
        Ok(Typed { ir: Ir::Return(Box::new(value)), ty: Ty::Never })
    }

    /// Checks the `?` operator and lowers it to a `match`.
    pub(super) fn try_expr(&mut self, expr: &syn::ExprTry) -> Result<Typed, Diagnostic> {
        let at = SourcePos::from(expr.question_token.span);
        let value = self.expr(&expr.expr, None)?;
        let ty = self.known(&value.ty, start(&expr.expr))?;
        if ty.is(CONTROL_FLOW) {
            return Err(Diagnostic::unsupported(at, "`?` on a `ControlFlow`", "write `match`"));
        }
        let gives = self.closures.last().map_or(&self.gives, |closure| &closure.gives).clone();
        let is_open = matches!(self.look(&gives), Ty::Var(_));
        if let (Ty::Named(name, args), true) = (&ty, is_open && (ty.is("Option") || ty.is("Result"))) {
            // A closure without a declared return type must return the same kind of type as the operand.
            let same = Ty::Named(name.clone(), args.iter().map(|_| self.infer.fresh()).collect());
            self.infer.unify(&gives, &same);
        }
        let wanted = self.look(&gives);
        let is_right = match (&ty, &wanted) {
            (Ty::Named(a, _), Ty::Named(b, _)) if a == b && &**a == "Option" => true,
            (Ty::Named(a, from), Ty::Named(b, to)) if a == b && &**a == "Result" => {
                self.check_error_conversion(&from[1], &to[1], is_open, at)
            }
            _ => false,
        };
        let (Ty::Named(name, args), true) = (&ty, is_right) else {
            let what = format!(
                "`?` on a `{}` can't be used where `{}` is returned",
                self.show(&ty),
                self.show(&wanted)
            );
            return Err(Diagnostic::compile_error(at, what).help("use `match`, or `let … else { … }`"));
        };
        let good = u16::from(&**name == "Option");
        let slot = self.temp(&args[0]);
        let rest = self.temp(&ty);
        // Give the slot only the error's type, since the returned value borrows nothing from the success
        // value.
        let error = self.temp(args.get(1).unwrap_or(&Ty::unit()));
        let value = PlaceExpr::Temp(rest, Box::new(value.ir));
        let arms = vec![
            Arm {
                pat: Pat::Variant(good, vec![(0, Pat::Bind(slot, Binding::Move, None))]),
                guard: None,
                body: Ir::Move(PlaceExpr::Slot(slot), at),
            },
            Arm {
                pat: Pat::Bind(error, Binding::Move, None),
                guard: None,
                body: Ir::Return(Box::new(self.converted_error(
                    Ir::Move(PlaceExpr::Slot(error), at),
                    &ty,
                    &wanted,
                    at,
                ))),
            },
        ];
        Ok(Typed { ir: Ir::Match(value, arms, at), ty: args[0].clone() })
    }
}

/// Returns the position of a block's tail expression, or of its closing brace if it has none.
pub(super) fn last_line(block: &syn::Block) -> SourcePos {
    match block.stmts.last() {
        Some(Stmt::Expr(of, None)) => start(of),
        _ => block.brace_token.span.close().into(),
    }
}

/// Returns whether a statement is a lone `;`.
pub(super) fn is_empty(statement: &Stmt) -> bool {
    matches!(statement, Stmt::Expr(Expr::Verbatim(nothing), _) if nothing.is_empty())
}

fn pattern_of(is: &Ir) -> &Pat {
    match is {
        Ir::Is(_, pat, _) => pat,
        _ => &Pat::Any,
    }
}

/// Returns whether the temporaries of a `let` are certainly dropped at the end of the statement, rather than
/// having their lifetimes extended.
fn drops_temporaries(local: &syn::Local) -> bool {
    let syn::Pat::Ident(syn::PatIdent { by_ref: None, subpat: None, .. }) = pattern_alone(&local.pat) else {
        return false;
    };
    let Some(syn::LocalInit { expr, diverge: None, .. }) = &local.init else { return false };
    match strip_parens(expr) {
        Expr::MethodCall(_) | Expr::Try(_) => true,
        // A constructor call such as `Some(&list())` also extends the temporary's lifetime.
        Expr::Call(call) => match strip_parens(&call.func) {
            Expr::Path(path) => path.path.segments.last().is_some_and(|it| {
                it.ident.to_string().starts_with(|letter: char| letter.is_ascii_lowercase())
            }),
            _ => false,
        },
        _ => false,
    }
}

fn pattern_alone(pat: &syn::Pat) -> &syn::Pat {
    if let syn::Pat::Type(typed) = pat { &typed.pat } else { pat }
}

/// Returns the pattern of a match arm without its guard, and the guard's condition.
pub(super) fn split_guard(arm: &syn::Arm) -> (&syn::Pat, Option<&Expr>) {
    match &arm.pat {
        syn::Pat::Guard(guarded) => (&guarded.pat, Some(&guarded.guard)),
        pat => (pat, None),
    }
}
