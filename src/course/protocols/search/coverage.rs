//! The lines and `sometimes` properties that a search of an algorithm has not reached.

use lightcone_engine::sim::Word;
use lightcone_pseudocode::{Bits, PropertyKind};

use crate::scenes::RunSpec;

/// The extent of a search of an algorithm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coverage {
    /// The text's list of the faults that the search has added, which may be empty.
    pub faults: String,
    /// Whether the text states any property.
    pub has_properties: bool,
    /// The names of the `sometimes` properties that have held in no run.
    pub never_held: Vec<Word>,
    /// The numbers of the lines with a statement that no run has reached.
    pub never_run: Vec<u32>,
}

impl Coverage {
    pub(super) fn of(run: &RunSpec, reached: &Bits) -> Option<Self> {
        let algorithm = run.algorithm()?;
        let wishes =
            algorithm.properties.iter().enumerate().filter(|it| it.1.kind == PropertyKind::Sometimes);
        Some(Self {
            faults: algorithm.header.faults.text.clone(),
            has_properties: !algorithm.properties.is_empty(),
            never_held: wishes
                .filter(|it| !algorithm.has_reached(reached, it.0))
                .map(|it| it.1.name.clone())
                .collect(),
            never_run: algorithm.lines_never_run(reached, &run.struck()),
        })
    }
}
