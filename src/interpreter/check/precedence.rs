//! Chooses between a type's inherent method and a standard trait method of the same name, such as `max` or
//! `cmp`.
//!
//! `rustc` tries the receiver by value, then borrowed, then dereferenced. The inherent method has priority
//! only within the same step.

use syn::Expr;

use super::{Checker, strip_parens};
use crate::library::{self, Signature};
use crate::types::Ty;

/// The outcome of a name clash between a type's inherent method and a standard trait method, such as `max`.
/// It says which of the two, if either, method lookup must ignore.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Skipped {
    Neither,
    Own,
    OfTrait,
}

impl Checker<'_> {
    pub(super) fn skipped(&mut self, receiver: &Ty, name: &str, args: &[&Expr]) -> Skipped {
        let Some(standard) = library::find("Any", name) else { return Skipped::Neither };
        let (world, receiver) = (&self.declared.world, self.infer.resolve_deep(receiver));
        let owner = receiver.pointee();
        let own = world.method(owner, name).filter(|own| !std::ptr::eq(*own, standard));
        let (Some(own), Ty::Named(of, _), Some((_, Ty::Named(bound, _)))) =
            (own, owner, standard.bounds.first())
        else {
            return Skipped::Neither;
        };
        if !self.has(owner, bound) {
            return Skipped::OfTrait;
        }
        let is_beside = world.types.get(of).is_some_and(|ty| ty.written(name).is_none());
        // A call that fits only the inherent method resolves to it, so that saved programs keep compiling.
        if !is_beside || args.len() + 1 != standard.params.len() {
            return Skipped::Neither;
        }
        let is_trait_first = match (&receiver, rank(standard)) {
            (Ty::Ref(..), 0) => false,
            (_, 0) => rank(own) > 0 && !args.iter().any(|arg| self.is_reference_expr(arg)),
            (Ty::Ref(_, to), _) if **to != *owner => &**bound != "Clone",
            (Ty::Ref(false, _), _) => rank(own) != 1,
            (Ty::Ref(true, _), _) => {
                let is_lent_twice = |arg: &&Expr| matches!(strip_parens(arg), Expr::Reference(to) if self.is_reference_expr(&to.expr));
                rank(own) != 2 && &**bound != "Clone" && args.iter().all(is_lent_twice)
            }
            (_, standard) => rank(own) > standard,
        };
        if is_trait_first { Skipped::Own } else { Skipped::Neither }
    }
}

impl Skipped {
    /// Resolves a name clash between an inherent method and a standard trait method. `found` is the result of
    /// normal lookup. If inherent methods are skipped, returns the trait's method instead. If `found` is the
    /// trait's method and that is skipped, returns `None`.
    pub(super) fn choose(self, found: &Signature) -> Option<&Signature> {
        let standard = || library::find("Any", &found.name);
        match self {
            Self::Own => standard(),
            Self::OfTrait if standard().is_some_and(|standard| std::ptr::eq(standard, found)) => None,
            _ => Some(found),
        }
    }
}

/// Returns the lookup rank of a method's receiver: 0 for `self`, 1 for `&self`, 2 for `&mut self` and 3 for
/// none.
fn rank(method: &Signature) -> u8 {
    match method.params.first().filter(|_| method.has_self) {
        Some(Ty::Ref(is_mutable, _)) => 1 + u8::from(*is_mutable),
        Some(_) => 0,
        None => 3,
    }
}
