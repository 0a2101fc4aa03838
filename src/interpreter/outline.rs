//! The call graph of a program, for callers that look for dead code.

use crate::diagnostic::Spot;
use crate::library::Code;
use crate::program::Program;
use crate::types::{Name, Ty};

/// A function of the text, and what its body uses.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Outlined {
    /// Its path, as [`Program::call`] takes it.
    pub path: String,
    /// The last part of its path.
    pub name: String,
    /// Where its name stands.
    pub at: Spot,
    /// The types of its parameters, `self` included: `&mut Node`.
    pub params: Vec<String>,
    /// Whether it returns something other than `()`.
    pub returns: bool,
    /// The functions that it calls or passes on, as indices into the outline.
    pub calls: Vec<usize>,
    /// Whether its own body has an assertion or a `panic!`.
    pub asserts: bool,
    /// The fields of structs that its own body names: `Net::now`.
    pub fields: Vec<String>,
}

impl Program {
    /// All functions except those that only tests see.
    #[must_use]
    pub fn outline(&self) -> Vec<Outlined> {
        let mut all = vec![Outlined::default(); self.functions.len()];
        for ((owner, name), signature) in &self.world.functions {
            let Code::Own(id) = signature.code else { continue };
            let uses = &self.functions[id as usize].uses;
            let field = |(owner, place): &(Name, u16)| {
                let own = self.world.types.get(owner).filter(|own| !own.is_enum)?;
                Some(format!("{owner}::{}", own.variants.first()?.fields.get(usize::from(*place))?.0))
            };
            all[id as usize] = Outlined {
                path: if owner.is_empty() { name.to_string() } else { format!("{owner}::{name}") },
                name: crate::text::shown(name),
                at: signature.at,
                params: signature.params.iter().map(Ty::to_string).collect(),
                returns: signature.gives != Ty::unit(),
                calls: uses.calls.iter().map(|id| *id as usize).collect(),
                asserts: uses.asserts,
                fields: uses.fields.iter().filter_map(field).collect(),
            };
        }
        all
    }
}
