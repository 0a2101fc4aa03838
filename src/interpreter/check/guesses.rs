//! Backtracking for type inference. Where `rustc` defers a decision, the checker guesses, and rechecks a
//! rejected function with different guesses.

use std::cell::{Cell, RefCell};

use super::{Checker, ProgramTables, function};
use crate::diagnostic::{Diagnostic, SourcePos};
use crate::impls::INTEGER;
use crate::ir::Function;
use crate::items::{Body, Declared, Mode};
use crate::types::Ty;

/// Limits backtracking over calls such as `a.extend(&b)`, where the checker must guess whether `a` holds
/// references or copies. This many calls per function are guessed independently, and later ones share the
/// last guess.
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
    /// The closures whose bodies this pass skipped, in order to infer their parameter types from their calls.
    /// Each entry is `(position, parameter types, those types at the time of skipping)`. Comparing the last
    /// two shows whether anything was inferred.
    skipped: Vec<(SourcePos, Ty, Ty)>,
    /// Closure parameter types inferred from calls, keyed by the closure's position.
    closures: Vec<(SourcePos, Ty)>,
}

/// The guesses for one attempt to type-check a function. Where `rustc` would defer an inference decision,
/// this checker guesses, and retries with other guesses if checking fails.
#[derive(Default)]
pub(super) struct Guesses {
    /// Whether this attempt withholds the usual type hints, such as expecting a right operand to have the
    /// type of the left. This also applies to indices and to later branches of an `if` or `match`.
    is_unhinted: bool,
    /// The guesses for calls such as `a.extend(&b)` where the item type of `a` is still unknown, one bit per
    /// call. A set bit means that `a` gets copies of the items, and a clear bit that it gets references.
    copying: u32,
    /// Number of calls such as `a.extend(&b)` seen so far for which the item type of `a` had to be guessed.
    extends: Cell<u32>,
}

impl Guesses {
    /// Consumes the guess for the next call such as `a.extend(&b)` where the item type of `a` is unknown.
    /// Returns `true` if `a` should get copies of the items rather than references.
    pub(super) fn copies(&self) -> bool {
        let nth = self.extends.replace(self.extends.get() + 1);
        self.copying >> nth.min(MAX_EXTENDS - 1) & 1 == 1
    }
}

impl Checker<'_> {
    /// Returns `usual` as a hint for type inference, or `None` if the function is being rechecked without
    /// such hints. Hints give the expected type of a right operand, an index, or a later branch of an `if` or
    /// `match`.
    pub(super) fn hint<'t>(&self, usual: &'t Ty) -> Option<&'t Ty> {
        (!self.made.guesses.is_unhinted).then_some(usual)
    }

    /// Returns whether to skip a closure's body in this type-checking pass, so that its unknown parameter
    /// types can first be inferred from its calls. If an earlier pass has already inferred them, applies them
    /// to `params` and returns `false`.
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
        let (at, all) = (SourcePos::from(closure.inputs_begin.span), Ty::Tuple(params.to_vec()));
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

    /// Saves the closure parameter types that this pass inferred from calls. The bodies of those closures
    /// were skipped, and the next type-checking pass checks them with these types.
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

/// Type-checks a function by running `pass` with each combination of inference guesses until one succeeds. If
/// all fail, returns the error of the attempt that got furthest in the source.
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
