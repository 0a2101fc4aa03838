//! Resolves names and checks types in function bodies, and lowers them to the IR that the machine runs.
//!
//! Errors use `rustc`'s wording where it exists. As in `rustc`, types are inferred from top to bottom, and a
//! method's receiver must have a known type at the point of the call.

mod call;
mod cast;
mod closure;
mod collections;
mod control;
mod exhaustiveness;
mod expr;
mod fit;
mod guesses;
mod loops;
mod macros;
mod marks;
mod method;
mod missing;
mod operators;
mod overloads;
mod pat;
mod path;
mod place;
mod precedence;
mod settle;
mod shadowing;
mod structs;
mod template;
mod traits;
mod unused;
mod words;

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;

use crate::builtin::UNKNOWN;
use crate::coverage::Region;
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::ir::{Function, Ir, Label, Lambda, Pat, Piece, Slot, Uses};
use crate::items::{Body, Declared, Mode, Scope, declare, lifetimes};
use crate::program::Program;
use crate::types::{Infer, Ty};
use crate::value::Value;
pub(crate) use macros::is_macro;
pub(crate) use method::absent_method;

/// Compiles source code to a program, with coverage markers if `is_marked` is set.
pub(crate) fn read(text: &str, is_marked: bool) -> Result<Program, Diagnostic> {
    let read = crate::text::parse(text, crate::text::Build::Run).and_then(|file| {
        read_file(&file, is_marked).map_err(|first| crate::unsupported::complete(first, &file, text))
    });
    // `proc_macro2` retains all parsed source to resolve spans. Free it, since all spans are now line and
    // column numbers.
    proc_macro2::extra::invalidate_current_thread_spans();
    read
}

/// Type-checks a parsed file and compiles it for the interpreter. Adds coverage markers if `is_marked` is
/// set.
pub(crate) fn read_file(file: &syn::File, is_marked: bool) -> Result<Program, Diagnostic> {
    // Saved programs must keep compiling. They may have invalid code in an unused `impl Debug` or
    // `impl Display`, or rely on `Some` or `Ok` meaning the prelude's variant despite an imported one.
    let is_read_leniently = |item: &syn::Item| match item {
        syn::Item::Impl(syn::ItemImpl { trait_: Some((path, _)), .. }) => {
            path.segments.last().is_some_and(|last| last.ident == "Debug" || last.ident == "Display")
        }
        syn::Item::Enum(own) => own
            .variants
            .iter()
            .any(|variant| ["None", "Some", "Ok", "Err"].iter().any(|name| variant.ident == name)),
        _ => false,
    };
    read_as(file, Mode::Whole, is_marked).or_else(|fault| {
        let lenient = [Mode::WithoutDebug, Mode::WithoutDisplay].into_iter();
        lenient
            .filter(|_| file.items.iter().any(is_read_leniently))
            .find_map(|mode| read_as(file, mode, is_marked).ok())
            .ok_or(fault)
    })
}

pub(crate) fn read_as<'a>(
    file: &'a syn::File,
    mode: Mode<'a>,
    is_marked: bool,
) -> Result<Program, Diagnostic> {
    let declared = declare(file, mode)?;
    let mut made = ProgramTables { statics: vec![Value::List(Vec::new())], ..ProgramTables::default() };
    made.regions = is_marked.then(BTreeSet::new);
    let mut functions = Vec::with_capacity(declared.bodies.len());
    for (name, constant) in &declared.constants {
        let mut checker = Checker::new(&declared, &mut made, constant.scope.clone(), constant.ty.clone());
        checker.constants.push(name.clone());
        mode.recover(checker.value(constant.value, &constant.ty).and_then(|_| checker.finish()), Vec::new)?;
    }
    for body in &declared.bodies {
        functions.extend(mode.recover(guesses::check(&declared, &mut made, body).map(Some), || None)?);
    }
    // The scan for unsupported features skips the borrow check, which needs complete functions.
    if let Mode::Survey(_) = mode {
        functions.clear();
    }
    for function in &functions {
        crate::flow::check(function, &made.lambdas, &declared.world).map_err(|fault| {
            let is_removal = made.removals.contains(&fault.at) && fault.what.starts_with("cannot borrow");
            if is_removal { fault.help(REMOVAL) } else { fault }
        })?;
    }
    let ProgramTables { lambdas, types, statics, templates, .. } = made;
    Ok(Program {
        functions,
        lambdas,
        types,
        statics,
        templates,
        regions: made.regions.unwrap_or_default(),
        declarations: declared.world,
        warning: made.warning,
        ledger: RefCell::default(),
        printed: RefCell::default(),
    })
}

/// Tables and state shared by all functions while a program is compiled.
#[derive(Default)]
pub(crate) struct ProgramTables {
    lambdas: Vec<Lambda>,
    types: Vec<Ty>,
    statics: Vec<Value>,
    templates: Vec<Vec<Piece>>,
    /// The coverage regions created so far, or `None` if coverage is disabled.
    regions: Option<BTreeSet<Region>>,
    /// The calls and fields used by the function being checked.
    uses: Uses,
    /// The position of the list in each call of `remove` or `swap_remove` inside a loop.
    removals: Vec<SourcePos>,
    /// A warning about the first statement that has no effect.
    warning: Option<Diagnostic>,
    guesses: guesses::Guesses,
    learnt: guesses::Learnt,
}

fn function(
    declared: &Declared<'_>,
    made: &mut ProgramTables,
    body: &Body<'_>,
) -> Result<Function, Diagnostic> {
    let gives = body.signature.return_type.clone();
    made.uses = Uses::default();
    let mut checker = Checker::new(declared, made, body.scope.clone(), gives.clone());
    let mut params = Vec::new();
    for (input, ty) in body.sig.inputs.iter().zip(&body.signature.params) {
        let at = match input {
            syn::FnArg::Receiver(receiver) => SourcePos::from(receiver.self_token.span),
            syn::FnArg::Typed(param) => pat::start(&param.pat),
        };
        checker.slot("", ty, at, false);
        params.push(input);
    }
    let mut patterns = Vec::new();
    for (slot, input) in params.into_iter().enumerate() {
        let ty = body.signature.params[slot].clone();
        patterns.push(match input {
            syn::FnArg::Receiver(receiver) => {
                checker.slots[slot].name = "self".to_owned();
                checker.slots[slot].is_mutable = receiver.mutability.is_some();
                checker.names.push(("self".to_owned(), slot as u16));
                Pat::Any
            }
            syn::FnArg::Typed(param) => checker.parameter(&param.pat, slot as u16, &ty)?,
        });
    }
    checker.body = Some(body.block);
    let body_ir = checker.function_body(body.block, &gives);
    checker.learn_closures();
    let body_ir = checker.mark(body_ir?, || (body.sig.fn_token.span.into(), marks::block_end(body.block)));
    let slots = checker.finish()?;
    let borrowed_params = body.signature.lenders;
    let takers = lifetimes::takers(body.sig);
    let name = body.signature.name.to_string();
    Ok(Function {
        name,
        line: body.signature.at.line,
        slots,
        params: patterns,
        borrowed_params,
        takers,
        body: body_ir,
        uses: std::mem::take(&mut made.uses),
    })
}

/// A lowered expression and its type.
pub(crate) struct Typed {
    ir: Ir,
    ty: Ty,
}

/// The state of a closure whose body is being checked.
struct ClosureScope {
    /// Number of variables that were in scope before the closure.
    names: usize,
    is_move: bool,
    /// The captured variables, each as `(stack slot of the original, stack slot of the closure's copy)`.
    taken: Vec<(u16, u16)>,
    /// The closure's first local slot. Lower slots belong to enclosing scopes.
    first: u16,
    /// Whether the closure mutates a captured variable, and so can only be called through a `mut` binding.
    changes: Cell<bool>,
    gives: Ty,
}

/// A loop or labelled block whose body is being checked.
struct BreakScope {
    label: Option<String>,
    id: Label,
    /// The type of the `break` value, or `None` for `while` and `for`.
    gives: Option<Ty>,
    has_break: bool,
    is_loop: bool,
}

/// A deferred trait obligation: `ty` must satisfy `bound` once it is inferred.
struct Obligation {
    ty: Ty,
    bound: Ty,
    at: SourcePos,
}

pub(crate) struct Checker<'a> {
    declared: &'a Declared<'a>,
    made: &'a mut ProgramTables,
    /// The lengths of the program's `(types, closures)` tables when checking of this function began. Later
    /// entries belong to this function, and have their inferred types filled in at its end.
    before: (usize, usize),
    /// The current expression nesting depth.
    depth: usize,
    infer: Infer,
    scope: Scope,
    /// The function's outermost block, which may contain imports and item declarations.
    body: Option<&'a syn::Block>,
    slots: Vec<Slot>,
    /// The name and slot of each variable in scope, in declaration order.
    names: Vec<(String, u16)>,
    closures: Vec<ClosureScope>,
    /// Whether the most recently checked closure mutates a captured variable.
    changes: bool,
    /// Whether the current statement has evaluated a diverging expression, as in `f(return)`.
    diverges: bool,
    break_scopes: Vec<BreakScope>,
    labels: Label,
    gives: Ty,
    pending: Vec<Obligation>,
    selections: traits::Selections,
    /// The integer literals seen so far, which are range-checked once their types are known.
    literals: Vec<(Ty, i128, SourcePos)>,
    /// The stack of constants being checked, for detecting cyclic definitions.
    constants: Vec<String>,
}

impl<'a> Checker<'a> {
    fn new(declared: &'a Declared<'a>, made: &'a mut ProgramTables, scope: Scope, gives: Ty) -> Self {
        Self {
            declared,
            before: (made.types.len(), made.lambdas.len()),
            depth: 0,
            made,
            infer: Infer::default(),
            scope,
            body: None,
            slots: Vec::new(),
            names: Vec::new(),
            closures: Vec::new(),
            changes: false,
            diverges: false,
            break_scopes: Vec::new(),
            labels: 0,
            gives,
            pending: Vec::new(),
            selections: traits::Selections::default(),
            literals: Vec::new(),
            constants: Vec::new(),
        }
    }

    /// Allocates a variable slot in the stack frame and returns its index.
    fn slot(&mut self, name: &str, ty: &Ty, at: SourcePos, is_mutable: bool) -> u16 {
        self.slots.push(Slot {
            name: name.to_owned(),
            ty: ty.clone(),
            at,
            is_mutable,
            has_deferred_init: false,
            mutates_captures: false,
        });
        (self.slots.len() - 1) as u16
    }

    /// Allocates a slot for a temporary value.
    fn temp(&mut self, ty: &Ty) -> u16 {
        self.slot("", ty, SourcePos::default(), true)
    }

    fn type_id(&mut self, ty: &Ty) -> u32 {
        self.made.types.push(ty.clone());
        (self.made.types.len() - 1) as u32
    }

    fn look(&self, ty: &Ty) -> Ty {
        self.infer.resolve_shallow(ty)
    }

    fn show(&self, ty: &Ty) -> String {
        self.infer.show(ty)
    }

    fn has(&self, ty: &Ty, trait_name: &str) -> bool {
        self.declared.world.has(&self.infer.resolve_deep(ty), trait_name, &self.scope.traits)
    }

    /// Lets checking continue after an error while the program is being scanned for unsupported features. An
    /// error in `done` is then recorded and replaced by a placeholder that fits the expected type `want`. In
    /// other modes, returns `done` unchanged.
    fn recover(&self, done: Result<Typed, Diagnostic>, want: Option<&Ty>) -> Result<Typed, Diagnostic> {
        self.declared.mode.recover(done, || {
            let is_known = want.is_some_and(|want| !matches!(self.look(want), Ty::Var(_)));
            Typed { ir: Ir::List(Vec::new()), ty: if is_known { Ty::Never } else { Ty::named(UNKNOWN, []) } }
        })
    }

    /// Resolves a type annotation, replacing each `_` with a fresh inference variable.
    fn resolve_annotation(&mut self, ty: &syn::Type) -> Result<Ty, Diagnostic> {
        let ty = self.declared.ty(ty, &self.scope)?;
        Ok(ty.map(&mut |it| match it {
            Ty::Named(name, _) if &**name == "_" => Some(self.infer.fresh()),
            _ => None,
        }))
    }

    /// Finishes checking a function: verifies the deferred trait bounds and finalises the inferred types.
    /// Returns the stack slots of its variables and temporaries.
    fn finish(mut self) -> Result<Vec<Slot>, Diagnostic> {
        let settled = self.resolve_all_pending();
        self.infer.check_size(None, SourcePos::default)?;
        settled?;
        for (ty, value, at) in std::mem::take(&mut self.literals) {
            let Ty::Int(int) = self.infer.resolve_final(&ty) else { continue };
            if !int.holds(value) {
                let name = Ty::Int(int);
                return Err(Diagnostic::compile_error(at, format!("literal out of range for `{name}`"))
                    .help(format!("`{name}` goes from {} to {}", int.min(), int.max())));
            }
        }
        for ty in &mut self.made.types[self.before.0..] {
            *ty = self.infer.resolve_final(ty);
        }
        for lambda in &mut self.made.lambdas[self.before.1..] {
            lambda.gives = self.infer.resolve_final(&lambda.gives);
        }
        for slot in &mut self.slots {
            slot.ty = self.infer.resolve_final(&slot.ty);
            if !slot.name.is_empty() && slot.ty.any(&mut |it| matches!(it, Ty::Var(_))) {
                let fault = Diagnostic::compile_error(slot.at, "type annotations needed");
                return Err(fault.help(format!("write the type: `{}: …`", slot.name)));
            }
        }
        if self.slots.len() > 4_000 {
            return Err(Diagnostic::compile_error(SourcePos::default(), "a function has too many variables")
                .help("split it into two functions"));
        }
        Ok(self.slots)
    }
}

/// Returns the source position at which an expression starts.
pub(crate) fn start(expr: &syn::Expr) -> SourcePos {
    use syn::Expr::*;
    let path =
        |path: &syn::Path| path.segments.first().map_or_else(SourcePos::default, |it| it.ident.span().into());
    match expr {
        Array(it) => it.bracket_token.span.open().into(),
        Assign(it) => start(&it.left),
        Async(it) => it.async_token.span.into(),
        Await(it) => start(&it.base),
        Binary(it) => start(&it.left),
        Block(it) => it.block.brace_token.span.open().into(),
        Break(it) => it.break_token.span.into(),
        Call(it) => start(&it.func),
        Cast(it) => start(&it.expr),
        Closure(it) => it.inputs_begin.span.into(),
        Const(it) => it.const_token.span.into(),
        Continue(it) => it.continue_token.span.into(),
        Field(it) => start(&it.base),
        ForLoop(it) => it.for_token.span.into(),
        Group(it) => start(&it.expr),
        If(it) => it.if_token.span.into(),
        Index(it) => start(&it.expr),
        Infer(it) => it.underscore_token.span.into(),
        Let(it) => it.let_token.span.into(),
        Lit(it) => it.lit.span().into(),
        Loop(it) => it.loop_token.span.into(),
        Macro(it) => path(&it.mac.path),
        Match(it) => it.match_token.span.into(),
        MethodCall(it) => start(&it.receiver),
        Paren(it) => it.paren_token.span.open().into(),
        Path(it) => path(&it.path),
        Range(it) => match (&it.start, &it.limits) {
            (Some(it), _) => start(it),
            (None, syn::RangeLimits::HalfOpen(dots)) => dots.spans[0].into(),
            (None, syn::RangeLimits::Closed(dots)) => dots.spans[0].into(),
        },
        Reference(it) => it.and_token.span.into(),
        Repeat(it) => it.bracket_token.span.open().into(),
        Return(it) => it.return_token.span.into(),
        Struct(it) => path(&it.path),
        Try(it) => start(&it.expr),
        TryBlock(it) => it.try_token.span.into(),
        Tuple(it) => it.paren_token.span.open().into(),
        Unary(it) => match &it.op {
            syn::UnOp::Deref(sign) => sign.spans[0].into(),
            syn::UnOp::Not(sign) => sign.spans[0].into(),
            syn::UnOp::Neg(sign) => sign.spans[0].into(),
            _ => start(&it.expr),
        },
        Unsafe(it) => it.unsafe_token.span.into(),
        While(it) => it.while_token.span.into(),
        Yield(it) => it.yield_token.span.into(),
        _ => SourcePos::default(),
    }
}

/// Strips the parentheses around an expression.
fn strip_parens(mut expr: &syn::Expr) -> &syn::Expr {
    loop {
        expr = match expr {
            syn::Expr::Paren(inner) => &inner.expr,
            syn::Expr::Group(inner) => &inner.expr,
            _ => return expr,
        };
    }
}

/// Formats a place expression for a diagnostic, such as `self.clock[_]`.
fn describe_place(syntax: &syn::Expr) -> String {
    match strip_parens(syntax) {
        syn::Expr::Path(path) => {
            path.path.segments.last().map_or_else(String::new, |it| it.ident.to_string())
        }
        syn::Expr::Field(field) => match &field.member {
            syn::Member::Named(name) => format!("{}.{name}", describe_place(&field.base)),
            syn::Member::Unnamed(index) => format!("{}.{}", describe_place(&field.base), index.index),
        },
        syn::Expr::Index(index) => format!("{}[_]", describe_place(&index.expr)),
        syn::Expr::Unary(syn::ExprUnary { op: syn::UnOp::Deref(_), expr, .. }) => {
            format!("*{}", describe_place(expr))
        }
        syn::Expr::MethodCall(call) => format!("{}.{}(…)", describe_place(&call.receiver), call.method),
        _ => "this".to_owned(),
    }
}

/// Help text for comparisons of whole lists, which beginners expect to be element-wise.
const LISTS: &str = "lists are compared lexicographically, by the first items that differ: go through the items one by \
     one";

/// Help text for a removal from a list that a loop has borrowed. Looping over a copy would compile, but each
/// removal would shift the remaining indices.
const REMOVAL: &str = "a list can't shrink while it is borrowed: instead of the loop, write \
     `.retain(|item| …)` with a condition for the items to keep";

/// Returns a "did you mean …?" hint for the closest known name within `rustc`'s edit distance threshold, or
/// an empty string.
pub(crate) fn nearest<'w>(word: &str, known: impl IntoIterator<Item = &'w str>) -> String {
    let near = known
        .into_iter()
        .map(|it| (distance(word, it), it))
        .filter(|(far, _)| (1..=word.len().max(3) / 3).contains(far));
    near.min().map_or_else(String::new, |(_, it)| format!("did you mean `{it}`?"))
}

/// Returns the Levenshtein distance between two strings.
fn distance(a: &str, b: &str) -> usize {
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.bytes().enumerate() {
        let mut before = std::mem::replace(&mut row[0], i + 1);
        for (j, y) in b.bytes().enumerate() {
            let change = before + usize::from(x != y);
            before = row[j + 1];
            row[j + 1] = change.min(before + 1).min(row[j] + 1);
        }
    }
    row[b.len()]
}
