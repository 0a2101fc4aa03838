//! Tracks type arguments while a generic function runs, and calls user-defined implementations of standard
//! traits.
//!
//! Values carry no type information, yet both their ordering and their formatting depend on their type.

use std::borrow::Cow;
use std::sync::Arc;

use super::{EvalResult, Machine};
use crate::declarations::ManualImpl;
use crate::diagnostic::SourcePos;
use crate::ir::TyId;
use crate::types::{MAX_TYPE_PARTS, Name, Ty};
use crate::value::{Place, Value};

/// The type arguments of a call, as (parameter name, concrete type) pairs.
pub(crate) type TypeArguments = Arc<[(Name, Ty)]>;

impl Machine<'_> {
    /// Substitutes the current function's type arguments for the type parameters in `ty`.
    pub(crate) fn resolved<'t>(&self, ty: &'t Ty) -> Cow<'t, Ty> {
        let Some(arguments) = &self.type_arguments else { return Cow::Borrowed(ty) };
        Cow::Owned(self.program.declarations.normalised(ty.map(&mut |part| match part {
            Ty::Param(name) => arguments.iter().find(|(it, _)| it == name).map(|(_, ty)| ty.clone()),
            _ => None,
        })))
    }

    /// Calls a generic function like [`Machine::call`], after resolving its type arguments.
    #[inline(never)]
    pub(super) fn call_generic(
        &mut self,
        function: u32,
        types: &[(Name, TyId)],
        start: usize,
        at: SourcePos,
    ) -> EvalResult {
        let resolve = |(name, ty): &(Name, TyId)| {
            (name.clone(), self.resolved(&self.program.types[*ty as usize]).into_owned())
        };
        let arguments = types.iter().map(resolve).collect();
        self.call_with(function, arguments, start, at)
    }

    /// Calls a user-defined `eq`, `cmp`, `partial_cmp` or `fmt` method. `types` holds the type arguments of
    /// its `Self` type.
    pub(super) fn call_written(
        &mut self,
        written: &ManualImpl,
        types: &[Ty],
        args: [Value; 2],
    ) -> EvalResult {
        let start = self.stack.len();
        self.stack.extend(args);
        // Use the function's own position as the call site, so that the call is not recorded in `traced`.
        if types.is_empty() {
            return self.call(written.function, start, written.at);
        }
        let arguments = written.generics.iter().cloned().zip(types.iter().cloned()).collect();
        self.call_with(written.function, arguments, start, written.at)
    }

    pub(crate) fn call_with(
        &mut self,
        function: u32,
        arguments: TypeArguments,
        start: usize,
        at: SourcePos,
    ) -> EvalResult {
        if arguments.iter().any(|(_, ty)| ty.size(&mut |_| 1) > MAX_TYPE_PARTS) {
            return self
                .fail_too_large(at, format!("a type of this call has more than {MAX_TYPE_PARTS} parts"));
        }
        let outer = self.type_arguments.replace(arguments);
        let done = self.call(function, start, at);
        self.type_arguments = outer;
        done
    }

    /// Returns a direct reference to `value`. A value that is not already a reference is copied onto the
    /// stack, and the caller must pop it.
    pub(super) fn reference_to(&mut self, value: &Value) -> EvalResult {
        if let Value::Ref(place) = value {
            return Ok(Value::Ref(self.follow_refs(*place)));
        }
        self.pay(value.weight(), SourcePos::default())?;
        self.stack.push(value.clone());
        Ok(Value::Ref(Place::slot(self.stack.len() - 1)))
    }
}
