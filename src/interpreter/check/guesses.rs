//! Where `rustc` postpones a decision until it knows more, the checker guesses. It checks a refused function again with other guesses.

use std::cell::{Cell, RefCell};

use super::{Checker, Made, function};
use crate::diagnostic::{Diagnostic, Spot};
use crate::impls::INTEGER;
use crate::ir::Function;
use crate::items::{Body, Declared, Mode};
use crate::types::Ty;

/// How many calls of `extend` get a guess of their own. Later ones share the last.
const MAX_EXTENDS: u32 = 3;

/// How many passes may learn the parameters of closures. Each learns those of at least one.
const MAX_PASSES: usize = 16;

/// What earlier passes over a function have found out.
#[derive(Default)]
pub(super) struct Learnt {
    /// The `[` of each `Index` whose place is changed.
    pub(super) changed_indices: RefCell<Vec<Spot>>,
    /// Whether a closure has a parameter of unknown type.
    has_untyped: bool,
    /// Whether this pass skips the bodies of such closures, to see how they are called.
    is_probing: bool,
    /// The parameters of the closures that this pass skipped, as a tuple, and how they looked then.
    skipped: Vec<(Spot, Ty, Ty)>,
    /// The parameters that calls have told.
    closures: Vec<(Spot, Ty)>,
}

/// The guesses of one attempt.
#[derive(Default)]
pub(super) struct Guesses {
    /// Whether a right operand, an index or a later branch is checked without an expected type.
    is_unhinted: bool,
    /// One bit for each `extend` of a collection of unknown items by references: whether it copies them.
    copying: u32,
    /// How many such calls were met.
    extends: Cell<u32>,
}

impl Guesses {
    /// Whether the next such `extend` copies.
    pub(super) fn copies(&self) -> bool {
        let nth = self.extends.replace(self.extends.get() + 1);
        self.copying >> nth.min(MAX_EXTENDS - 1) & 1 == 1
    }
}

impl Checker<'_> {
    /// The type that a right operand, an index or a later branch has as a rule.
    pub(super) fn hint<'t>(&self, usual: &'t Ty) -> Option<&'t Ty> {
        (!self.made.guesses.is_unhinted).then_some(usual)
    }

    /// Gives a closure's parameters the types that were learnt. Returns whether this pass skips its body instead.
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
        let (at, all) = (Spot::from(closure.or1_token.span), Ty::Tuple(params.to_vec()));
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
                    let written = self.written(&typed.ty)?;
                    self.infer.unify(ty, &written);
                }
            }
            let before = self.erased(&all);
            self.made.learnt.skipped.push((at, all, before));
            self.changes = false;
        }
        Ok(self.made.learnt.is_probing)
    }

    /// Keeps what this pass has found out about the closures that it skipped.
    pub(super) fn learn_closures(&mut self) {
        for (at, params, before) in std::mem::take(&mut self.made.learnt.skipped) {
            let params = self.erased(&params);
            if params != before {
                self.made.learnt.closures.push((at, params));
            }
        }
    }

    /// A type without the numbers of its variables, which hold for one pass only.
    fn erased(&self, ty: &Ty) -> Ty {
        self.outlined(ty).map(&mut |part| matches!(part, Ty::Var(_)).then_some(Ty::Var(0)))
    }
}

/// Checks a function.
pub(super) fn check(
    declared: &Declared<'_>,
    made: &mut Made,
    body: &Body<'_>,
) -> Result<Function, Diagnostic> {
    let (lambdas, types, statics) = (made.lambdas.len(), made.types.len(), made.statics.len());
    let pass = |made: &mut Made, attempt: u32| loop {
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
    // Where annotations are needed, `rustc` does not wait for the calls either.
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

/// Tries the guesses. If none fits, the error is that of the attempt that came furthest.
fn guess(
    made: &mut Made,
    pass: &impl Fn(&mut Made, u32) -> Result<Function, Diagnostic>,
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
