//! Three lines of a client that works on every developer's machine, and what the network does to each.
//!
//! # What it does
//! The set-up is that of the two clients that call a relay: N runs the three lines, C the same with a budget and without
//! `unwrap`. The lesson asks which line takes what for granted, and the run shows it fail.
//!
//! # The assumption it breaks
//! *The network is reliable*, as one reads it in code: a result that is unwrapped, a read without a limit, a write that is taken
//! for an answer.
//!
//! # What to look for
//! Each chip names the line that sends or awaits its message, and N's card the line that it has reached.
//!
//! # Sources
//! L. Peter Deutsch, *The Eight Fallacies of Distributed Computing*. The documentation of Rust's `std::net::TcpStream`:
//! `set_read_timeout` says that a read without one blocks for as long as nothing comes.

use lightcone_engine::base::Seed;
use lightcone_words::say;

use super::extras::Entry;
use super::harms::harm;
use super::{Question, STEADY, Scene, calls};

/// The scene.
pub static SCENE: Scene = Scene {
    id: "code-reading",
    number: "1.9",
    question: Question::Arrived,
    title: say!("scene.code-reading"),
    effect: say!("scene.code-reading.effect"),
    doc: lightcone_engine::module_doc!("code_reading.rs"),
    epoch: None,
    seed: Seed(347),
    breaks: &["latency"],
    turns: STEADY,
    dials: &[calls::TROUBLE.dial],
    stage: |dials| calls::stage(dials, true),
    claims: &calls::CLAIMS,
    clock: "wall",
    lanes: &["N", "R"],
};

pub(super) static ENTRY: Entry =
    Entry { cast: calls::CAST, harms: &[harm!("harm.code-reading.naive-ends")], ..Entry::of(&SCENE) };
