//! Runs distributed algorithms that are written in pseudocode, whose language `docs/reference/pseudocode.md` defines.
//!
//! [`Algorithm::parse`] reads and checks a text. [`Algorithm::stage`] makes it a program of the simulator, with a
//! monitor that checks its properties.
//!
//! | Modules | Job |
//! |---|---|
//! | `lexer`, `parser`, `header` | Turn a text into the tree of `syntax`. |
//! | `check`, `habits` | Resolve the names in that tree, and report mistakes before anything runs. |
//! | `machine`, `value` | Evaluate expressions and statements. |
//! | `node`, `monitor` | Connect the machine to the simulator. |
//! | `step`, `witness` | Explain a step, and a violation. |
//!
//! Stored texts name their [`VERSION`]. A change that alters the run of a valid text needs a new version.

mod algorithm;
mod bits;
mod check;
mod error;
mod habits;
mod header;
mod lexer;
pub mod limits;
mod machine;
mod monitor;
mod node;
mod parser;
mod step;
mod strike;
mod syntax;
mod value;
mod witness;

pub use algorithm::{Algorithm, Command, Line, LineKind, Property, PropertyKind, Role};
pub use bits::Bits;
pub use error::Error;
pub use header::{Faults, Header, PreparedCommand};
pub use monitor::{Failure, Observations};
pub use node::DETECTOR;
pub use step::{Branch, Input, Outcome, Step, StepLine};
pub use strike::{Strike, StrikeKind};
pub use witness::Witness;

/// The version of the language.
pub const VERSION: u32 = 1;
