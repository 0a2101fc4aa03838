//! Backward-compatibility tests, which check the current code against released interfaces and the data that
//! users have stored. `docs/reference/compatibility.md` states the guarantees.
//!
//! The fixtures in `data/COMMIT` were written by the release at that commit. They are frozen: if a test
//! fails, fix the product, never the fixture. Each release's folder covers what that release
//! added.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unreachable_pub, reason = "a binary exports nothing")]

mod backup;
mod catalogue;
mod commands;
mod diagrams;
mod exam_questions;
mod first_release;
mod fixture;
mod gradebook;
mod hand_ins;
mod json;
mod lab;
mod lessons;
mod module;
mod playground;
mod problems;
mod programs;
mod protocols;
mod puzzles;
mod retired;
mod sandbox;
#[path = "../sweeps/size.rs"]
mod size;
mod state;
mod stored;
mod tasks;
mod translation;
