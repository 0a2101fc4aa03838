//! Backtracking for type inference. Where `rustc` defers a decision, the checker guesses, and rechecks a
//! rejected function with different guesses.

use std::cell::{Cell, RefCell};

use super::{Checker, ProgramTables, function};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::impls::INTEGER;
use crate::ir::Function;
use crate::items::{Body, Declared, Mode};
use crate::types::Ty;

/// Number of `extend` calls per function whose item type is guessed independently. Later calls share the last
/// guess.
const MAX_EXTENDS: u32 = 3;

/// Maximum number of passes that infer closure parameter types from calls. Each pass resolves at least one
/// closure.
const MAX_PASSES: usize = 16;

/// Information carried over from earlier type-checking passes over a function.
#[derive(Default)]
pub(super) struct Learnt {
    /// The position of the `[` of each overloaded index expression that is mutated, and so needs `IndexMut`.
    pub(super) changed_indices: RefCell<Vec<SourcePos>>,
    /// Whether any closure has a parameter of unknown type.
    has_untyped: bool,
    /// Whether this pass skips the bodies of closures with untyped parameters, to infer the types from their
    /// calls.
    is_probing: bool,
    /// For each closure skipped in this pass: its position, its parameter types as a tuple, and a snapshot of
    /// those types when it was skipped.
    skipped: Vec<(SourcePos, Ty, Ty)>,
    /// Closure parameter types inferred from calls, keyed by the closure's position.
    closures: Vec<(SourcePos, Ty)>,
}

/// The inference choices made in one attempt to check a function.
#[derive(Default)]
pub(super) struct Guesses {
    /// Whether right operands, indices and later branches are checked without an expected type.
    is_unhinted: bool,
    /// One bit per ambiguous `extend` call, which adds references to a collection of unknown item type. A set
    /// bit means that the referents are copied.
    copying: u32,
    /// Number of ambiguous `extend` calls encountered so far.
    extends: Cell<u32>,
}

impl Guesses {
    /// Returns whether the next ambiguous `extend` call copies its items, and advances to the following one.
    pub(super) fn copies(&self) -> bool {
        let nth = self.extends.replace(self.extends.get() + 1);
        self.copying >> nth.min(MAX_EXTENDS - 1) & 1 == 1
    }
}

impl Checker<'_> {
    /// Returns `usual` as the expected type of a right operand, index or later branch, unless this attempt
    /// disables such hints.
    pub(super) fn hint<'t>(&self, usual: &'t Ty) -> Option<&'t Ty> {
        (!self.made.guesses.is_unhinted).then_some(usual)
    }

    /// Applies the parameter types that earlier passes inferred for a closure. Returns `true` if this pass
    /// should skip the closure's body instead.
    pub(super) fn postpones(
        &mut self,
        closure: &syn::ExprClosure,
        params: &[Ty],
    ) -> Result<bool, Diagnostic> {
        let is_untyped = |(input, ty): (&syn::Pat, &Ty)| {
            !matches!(input, syn::Pat::Type(_)) && matches!(self.outlined(ty), Ty::Var(_))
        };
        if !closure.inputs.iter().zip(params).any(is_untyped) {
            return Ok(false);
        }
        self.made.learnt.has_untyped = true;
        let (at, all) = (SourcePos::from(closure.or1_token.span), Ty::Tuple(params.to_vec()));
        if let Some((_, learnt)) = self.made.learnt.closures.iter().find(|(known, _)| *known == at) {
            let learnt = learnt.map(&mut |part| match part {
                Ty::Var(_) => Some(self.infer.fresh()),
                _ => part.is(INTEGER).then(|| self.infer.number()),
            });
            self.infer.unify(&all, &learnt);
            return Ok(false);
        }
        if self.made.learnt.is_probing {
            for (input, ty) in closure.inputs.iter().zip(params) {
                if let syn::Pat::Type(typed) = input {
                    let written = self.resolve_annotation(&typed.ty)?;
                    self.infer.unify(ty, &written);
                }
            }
            let before = self.erased(&all);
            self.made.learnt.skipped.push((at, all, before));
            self.changes = false;
        }
        Ok(self.made.learnt.is_probing)
    }

    /// Saves the parameter types inferred for the closures that this pass skipped.
    pub(super) fn learn_closures(&mut self) {
        for (at, params, before) in std::mem::take(&mut self.made.learnt.skipped) {
            let params = self.erased(&params);
            if params != before {
                self.made.learnt.closures.push((at, params));
            }
        }
    }

    /// Erases the IDs of a type's inference variables, which are valid for only one pass.
    fn erased(&self, ty: &Ty) -> Ty {
        self.outlined(ty).map(&mut |part| matches!(part, Ty::Var(_)).then_some(Ty::Var(0)))
    }
}

/// Type-checks a function, retrying with other inference guesses if it fails.
pub(super) fn check(
    declared: &Declared<'_>,
    made: &mut ProgramTables,
    body: &Body<'_>,
) -> Result<Function, Diagnostic> {
    let (lambdas, types, statics) = (made.lambdas.len(), made.types.len(), made.statics.len());
    let pass = |made: &mut ProgramTables, attempt: u32| loop {
        made.lambdas.truncate(lambdas);
        made.types.truncate(types);
        made.statics.truncate(statics);
        made.guesses = Guesses { is_unhinted: attempt & 1 == 1, copying: attempt >> 1, ..Guesses::default() };
        let changed = made.learnt.changed_indices.get_mut().len();
        let done = function(declared, made, body);
        if made.learnt.changed_indices.get_mut().len() == changed {
            break done;
        }
    };
    made.learnt = Learnt::default();
    if let Mode::Survey(_) = declared.mode {
        return pass(made, 0);
    }
    let mut done = guess(made, &pass);
    // For "type annotations needed", `rustc` does not consider later calls either.
    if made.learnt.has_untyped && done.as_ref().is_err_and(|fault| fault.what != "type annotations needed") {
        made.learnt.is_probing = true;
        for _ in 0..MAX_PASSES {
            let known = made.learnt.closures.len();
            _ = pass(made, 0);
            if made.learnt.closures.len() == known {
                break;
            }
        }
        made.learnt.is_probing = false;
        done = guess(made, &pass);
    }
    done.map_err(|fault| match body.scope.ignored_bound {
        Some(at) => Diagnostic::unsupported(
            at,
            "a bound on a compound type",
            "bound the parameter itself: `T: Clone`",
        ),
        None => fault,
    })
}

/// Tries each combination of inference guesses. If all fail, returns the error on the latest line.
fn guess(
    made: &mut ProgramTables,
    pass: &impl Fn(&mut ProgramTables, u32) -> Result<Function, Diagnostic>,
) -> Result<Function, Diagnostic> {
    let mut furthest = match pass(made, 0) {
        Err(fault) => fault,
        done => return done,
    };
    let mut extends = 0;
    for attempt in 1..2 << MAX_EXTENDS {
        extends = made.guesses.extends.get().clamp(extends, MAX_EXTENDS);
        if attempt >= 2 << extends {
            break;
        }
        match pass(made, attempt) {
            Err(fault) if fault.at.line > furthest.at.line => furthest = fault,
            Err(_) => {}
            done => return done,
        }
    }
    Err(furthest)
}
