//! An interpreter for a beginner's subset of Rust, which `docs/exercises.md` describes.
//!
//! Types, moves and borrows are checked before anything runs, and integer overflow panics. An accepted text behaves as it does
//! when `rustc` compiles it; anything unsupported is refused with a [`Diagnostic`] that has line and column.
//!
//! [`Program::read`] checks a text, [`Program::demand`] checks that it has the required signatures, and [`Program::call`] calls a
//! function with [`Value`]s. Each call has a budget of [`STEPS`] and no access to the host; what it prints is kept for
//! [`Program::take_printed`]. [`run_tests`] runs the text's `#[test]` functions.
//!
//! | module | job |
//! |---|---|
//! | `text` | limits of length and nesting, unbalanced brackets, `cfg` and inline modules, before `syn` parses the text |
//! | `items`, `declarations`, `impls` | declared types, functions, constants and implementations of traits |
//! | `check`, `types`, `ir` | name resolution, type inference, and the code that runs |
//! | `survey` | all that a refused text uses and the interpreter lacks |
//! | `flow` | moves and borrows |
//! | `std.txt`, `library`, `builtin`, `natives` | the supported part of the standard library |
//! | `machine`, `iter`, `value` | execution |
//! | `shape` | a declared type as a plain tree, to store, send and show its values |
//! | `outline` | the call graph |
//! | `coverage` | the lines that a call runs |
//! | `ledger` | the cost of calls, and cached results of slow ones |
//! | `harness` | the learner's `#[test]` functions |

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod builtin;
mod check;
mod coverage;
mod declarations;
mod demand;
mod diagnostic;
mod flow;
mod harness;
mod impls;
mod ir;
mod items;
mod iter;
mod ledger;
mod library;
mod machine;
mod natives;
mod outline;
mod program;
mod shape;
mod survey;
mod text;
mod types;
mod value;

pub use coverage::{Coverage, Recorder, Region};
pub use diagnostic::{Diagnostic, Spot, When};
pub use harness::{Outcome, Tested, run_tests};
pub use machine::{CALLS, STEPS, duration};
pub use outline::Outlined;
pub use program::{Program, Traced};
pub use shape::{Fields, Shape};
pub use text::MAX_BYTES;
pub use types::MAX_TYPE_PARTS;
pub use value::{Value, letter};
