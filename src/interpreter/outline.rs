//! The call graph of a program, for callers that look for dead code.

use crate::diagnostic::SourcePos;
use crate::library::Code;
use crate::program::Program;
use crate::types::{Name, Ty};

/// A summary of one function: its signature, and the functions and fields that its body uses.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct FunctionOutline {
    /// The function's path, in the form that [`Program::call`] accepts.
    pub path: String,
    /// The function's name: the last segment of its path.
    pub name: String,
    /// Source position of the function's name.
    pub at: SourcePos,
    /// The parameter types as text, such as `&mut Node`, including that of `self`.
    pub params: Vec<String>,
    /// Whether the function returns something other than `()`.
    pub returns: bool,
    /// The functions that this one calls or uses as values, as indices into the program's outline.
    pub calls: Vec<usize>,
    /// Whether the function's own body contains an assertion or a `panic!`.
    pub asserts: bool,
    /// The struct fields used in the function's own body, such as `Net::now`.
    pub fields: Vec<String>,
}

impl Program {
    /// Returns a summary of every function in the program, except test-only functions.
    #[must_use]
    pub fn outline(&self) -> Vec<FunctionOutline> {
        let mut all = vec![FunctionOutline::default(); self.functions.len()];
        for ((owner, name), signature) in &self.declarations.functions {
            let Code::Own(id) = signature.code else { continue };
            let uses = &self.functions[id as usize].uses;
            let field = |(owner, place): &(Name, u16)| {
                let own = self.declarations.types.get(owner).filter(|own| !own.is_enum)?;
                Some(format!("{owner}::{}", own.variants.first()?.fields.get(usize::from(*place))?.0))
            };
            all[id as usize] = FunctionOutline {
                path: if owner.is_empty() { name.to_string() } else { format!("{owner}::{name}") },
                name: crate::text::demangle(name),
                at: signature.at,
                params: signature.params.iter().map(Ty::to_string).collect(),
                returns: signature.return_type != Ty::unit(),
                calls: uses.calls.iter().map(|id| *id as usize).collect(),
                asserts: uses.asserts,
                fields: uses.fields.iter().filter_map(field).collect(),
            };
        }
        all
    }
}
