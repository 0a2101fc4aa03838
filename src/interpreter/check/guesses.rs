//! Where `rustc` postpones a decision until it knows more, the checker guesses. It checks a refused function again with other guesses.

use std::cell::Cell;

use super::{Checker, Made, function};
use crate::diagnostic::Diagnostic;
use crate::ir::Function;
use crate::items::{Body, Declared, Mode};
use crate::types::Ty;

/// How many calls of `extend` get a guess of their own. Later ones share the last.
const MAX_EXTENDS: u32 = 3;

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
}

/// Checks a function. If no guess fits, the error is that of the attempt that came furthest.
pub(super) fn check(
    declared: &Declared<'_>,
    made: &mut Made,
    body: &Body<'_>,
) -> Result<Function, Diagnostic> {
    let (lambdas, types, statics) = (made.lambdas.len(), made.types.len(), made.statics.len());
    made.guesses = Guesses::default();
    let mut furthest = match function(declared, made, body) {
        Err(fault) if !matches!(declared.mode, Mode::Survey(_)) => fault,
        done => return done,
    };
    let mut extends = 0;
    for attempt in 1..2 << MAX_EXTENDS {
        extends = made.guesses.extends.get().clamp(extends, MAX_EXTENDS);
        if attempt >= 2 << extends {
            break;
        }
        made.lambdas.truncate(lambdas);
        made.types.truncate(types);
        made.statics.truncate(statics);
        made.guesses = Guesses { is_unhinted: attempt & 1 == 1, copying: attempt >> 1, ..Guesses::default() };
        match function(declared, made, body) {
            Err(fault) if fault.at.line > furthest.at.line => furthest = fault,
            Err(_) => {}
            done => return done,
        }
    }
    Err(match body.scope.ignored_bound {
        Some(at) => Diagnostic::unsupported(
            at,
            "a bound on a compound type",
            "bound the parameter itself: `T: Clone`",
        ),
        None => furthest,
    })
}
