//! What the releases offer and what their users stored, held against the working tree. `docs/compatibility.md` states
//! the promise.
//!
//! The fixtures in `data/COMMIT` were written by the release of that commit. They are frozen: nothing rewrites them,
//! and a test that fails here is fixed in the product. A release's folder holds its lessons and steps, and what it added.

#![cfg(not(target_arch = "wasm32"))]

mod api;
mod api_additions;
mod backup;
mod catalogue;
mod commands;
mod diagrams;
mod exam_questions;
mod first_release;
mod fixture;
mod hand_ins;
mod json;
mod lab;
mod lessons;
mod playground;
mod problems;
mod puzzles;
mod retired;
mod sandbox;
#[path = "../sweeps/size.rs"]
mod size;
mod state;
mod stored;
mod translation;
