//! An interpreter for a beginner's subset of Rust, described in `docs/reference/exercises.md`.
//!
//! Types, moves and borrows are checked before anything runs, and integer overflow panics. An accepted
//! program behaves as it would if compiled by `rustc`. Anything unsupported is rejected with a [`Diagnostic`]
//! that gives the line and column.
//!
//! [`Program::read`] compiles source code, [`Program::demand`] checks that it has the required signatures,
//! and [`Program::call`] calls a function with [`Value`]s. Each call has a budget of [`STEPS`] and no access
//! to the host; its output is buffered for [`Program::take_printed`]. [`run_tests`] runs the program's
//! `#[test]` functions.
//!
//! | Module | Purpose |
//! |---|---|
//! | `text` | length and nesting limits, unbalanced brackets, `cfg` and inline modules, before parsing with `syn` |
//! | `items`, `declarations`, `impls` | declared types, functions, constants and trait implementations |
//! | `check`, `types`, `ir` | name resolution, type inference, and the intermediate representation (IR) |
//! | `unsupported` | a list of all unsupported features that a rejected program uses |
//! | `flow` | move and borrow checking |
//! | `std.txt`, `library`, `builtin`, `natives` | the supported part of the standard library |
//! | `machine`, `iter`, `value` | execution |
//! | `shape` | type descriptions for storing, sending and displaying values |
//! | `outline` | the call graph |
//! | `coverage` | the lines that a call executes |
//! | `ledger` | the cost of calls, and cached results of slow ones |
//! | `harness` | the runner for the learner's `#[test]` functions |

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
mod text;
mod types;
mod unsupported;
mod value;

pub use coverage::{Coverage, Recorder, Region};
pub use diagnostic::{Diagnostic, DiagnosticKind, SourcePos};
pub use harness::{Outcome, Tested, run_tests};
pub use machine::{CALLS, STEPS, duration};
pub use outline::FunctionOutline;
pub use program::{Program, Traced};
pub use shape::{Fields, Shape};
pub use text::MAX_BYTES;
pub use types::MAX_TYPE_PARTS;
pub use value::{Value, letter};
