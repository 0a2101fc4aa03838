//! The tasks outside lessons whose solutions are kept as one-line records.

use lightcone_analysis::practice::Kind;

/// A task of the module whose evidence is a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordedTask {
    /// The Lab's task for the fault with this ID: finding the attacker for `secure`, and otherwise a rescue.
    Lab(&'static str),
    /// The first round of the puzzle with this ID.
    Puzzle(&'static str),
    /// Any one practice problem of this kind.
    Problem(Kind),
}
