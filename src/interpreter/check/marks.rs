//! Wraps statements and branches in coverage markers for [`crate::Recorder`].
//!
//! Only IR that is inserted unchanged into its parent is marked. If the checker still inspects the IR, for a
//! constant or a borrow, a marker would change the generated code and therefore the step count.

use proc_macro2::Span;
use syn::{Expr, Stmt};

use super::{Checker, start};
use crate::coverage::Region;
use crate::diagnostic::SourcePos;
use crate::ir::{Arm, Ir};

impl Checker<'_> {
    /// Wraps `ir` in a coverage marker for the source range `bounds`. If coverage is disabled, returns `ir`
    /// without computing the range.
    pub(super) fn mark(&mut self, ir: Ir, bounds: impl FnOnce() -> (SourcePos, SourcePos)) -> Ir {
        let Some(regions) = &mut self.made.regions else { return ir };
        let (start, end) = bounds();
        if start == SourcePos::default() || end <= start {
            return ir;
        }
        regions.insert(Region { start, end });
        Ir::Mark(Region { start, end }, Box::new(ir))
    }

    pub(super) fn mark_block(&mut self, ir: Ir, block: &syn::Block) -> Ir {
        self.mark(ir, || (block.brace_token.span.open().into(), block_end(block)))
    }

    pub(super) fn mark_expr(&mut self, ir: Ir, callee: &Expr) -> Ir {
        self.mark(ir, || (labelled_start(callee), end(callee)))
    }

    pub(super) fn mark_else(&mut self, ir: Ir, keyword: &syn::Token![else], branch: &Expr) -> Ir {
        self.mark(ir, || (keyword.span.into(), end(branch)))
    }

    /// Adds a coverage marker to each statement of `block`. `steps` holds the compiled statements in order,
    /// and may end with an extra `()`. It has no entries for lone semicolons or nested items.
    pub(super) fn mark_statements(&mut self, steps: Vec<Ir>, block: &syn::Block) -> Vec<Ir> {
        let mut bounds = block.stmts.iter().filter_map(statement_bounds);
        steps.into_iter().map(|step| self.mark(step, || bounds.next().unwrap_or_default())).collect()
    }

    /// Adds coverage markers to a match arm. The pattern should count as executed only when it matches. It is
    /// therefore included in the guard's source range, or in the body's if there is no guard.
    pub(super) fn mark_arm(&mut self, Arm { pat, guard, body }: Arm, arm: &syn::Arm) -> Arm {
        let arrow = || SourcePos::from(arm.fat_arrow_token.spans[0]);
        let pattern = || match super::control::split_guard(arm).0 {
            syn::Pat::Range(range) => start(&Expr::Range(range.clone())),
            pat => super::pat::start(pat),
        };
        let guard = guard.map(|guard| self.mark(guard, || (pattern(), arrow())));
        let body = self.mark(body, || (if guard.is_some() { arrow() } else { pattern() }, end(&arm.body)));
        Arm { pat, guard, body }
    }
}

fn statement_bounds(statement: &Stmt) -> Option<(SourcePos, SourcePos)> {
    match statement {
        _ if super::control::is_empty(statement) => None,
        Stmt::Item(_) => None,
        Stmt::Local(local) => Some((local.let_token.span.into(), after(local.semi_token.span))),
        Stmt::Expr(of, semicolon) => {
            Some((labelled_start(of), semicolon.as_ref().map_or_else(|| end(of), |sign| after(sign.span))))
        }
        Stmt::Macro(of) => {
            let last = of.semi_token.as_ref().map_or(of.mac.delimiter.span().close(), |sign| sign.span);
            Some((of.mac.path.segments.first()?.ident.span().into(), after(last)))
        }
    }
}

fn labelled_start(callee: &Expr) -> SourcePos {
    match callee {
        Expr::Block(syn::ExprBlock { label: Some(label), .. })
        | Expr::ForLoop(syn::ExprForLoop { label: Some(label), .. })
        | Expr::Loop(syn::ExprLoop { label: Some(label), .. })
        | Expr::While(syn::ExprWhile { label: Some(label), .. }) => label.name.apostrophe.into(),
        Expr::Closure(syn::ExprClosure { capture: Some(keyword), .. }) => keyword.span.into(),
        _ => start(callee),
    }
}

fn after(span: Span) -> SourcePos {
    let end = span.end();
    SourcePos { line: end.line as u32, column: end.column as u32 + 1 }
}

pub(super) fn block_end(block: &syn::Block) -> SourcePos {
    after(block.brace_token.span.close())
}

fn path_end(path: &syn::Path) -> SourcePos {
    path.segments.last().map_or_else(SourcePos::default, |last| match &last.arguments {
        syn::PathArguments::AngleBracketed(arguments) => after(arguments.gt_token.span),
        _ => after(last.ident.span()),
    })
}

/// Returns the source position just after an expression.
fn end(callee: &Expr) -> SourcePos {
    let jump_end = |keyword: Span, label: Option<&syn::Lifetime>, value: Option<&Expr>| {
        value.map_or_else(|| after(label.map_or(keyword, |label| label.ident.span())), end)
    };
    match callee {
        Expr::Array(callee) => after(callee.bracket_token.span.close()),
        Expr::Assign(callee) => end(&callee.right),
        Expr::Binary(callee) => end(&callee.right),
        Expr::Block(callee) => block_end(&callee.block),
        Expr::Break(callee) => {
            jump_end(callee.break_token.span, callee.label.as_ref(), callee.expr.as_deref())
        }
        Expr::Call(callee) => after(callee.paren_token.span.close()),
        Expr::Cast(callee) => match &*callee.ty {
            syn::Type::Path(ty) => path_end(&ty.path),
            syn::Type::Infer(ty) => after(ty.underscore_token.span),
            _ => after(callee.as_token.span),
        },
        Expr::Closure(callee) => end(&callee.body),
        Expr::Continue(callee) => jump_end(callee.continue_token.span, callee.label.as_ref(), None),
        Expr::Field(callee) => match &callee.member {
            syn::Member::Named(name) => after(name.span()),
            syn::Member::Unnamed(index) => after(index.span),
        },
        Expr::ForLoop(callee) => block_end(&callee.body),
        Expr::Group(callee) => end(&callee.expr),
        Expr::If(callee) => callee
            .else_branch
            .as_ref()
            .map_or_else(|| block_end(&callee.then_branch), |(_, other)| end(other)),
        Expr::Index(callee) => after(callee.bracket_token.span.close()),
        Expr::Let(callee) => end(&callee.expr),
        Expr::Lit(callee) => after(callee.lit.span()),
        Expr::Loop(callee) => block_end(&callee.body),
        Expr::Macro(callee) => after(callee.mac.delimiter.span().close()),
        Expr::Match(callee) => after(callee.brace_token.span.close()),
        Expr::MethodCall(callee) => after(callee.paren_token.span.close()),
        Expr::Paren(callee) => after(callee.paren_token.span.close()),
        Expr::Path(callee) => path_end(&callee.path),
        Expr::Range(callee) => {
            callee.end.as_deref().or(callee.start.as_deref()).map_or_else(SourcePos::default, end)
        }
        Expr::Reference(callee) => end(&callee.expr),
        Expr::Repeat(callee) => after(callee.bracket_token.span.close()),
        Expr::Return(callee) => jump_end(callee.return_token.span, None, callee.expr.as_deref()),
        Expr::Struct(callee) => after(callee.brace_token.span.close()),
        Expr::Try(callee) => after(callee.question_token.span),
        Expr::Tuple(callee) => after(callee.paren_token.span.close()),
        Expr::Unary(callee) => end(&callee.expr),
        Expr::While(callee) => block_end(&callee.body),
        _ => SourcePos::default(),
    }
}
