//! Tests that run many seeds. They are apart from `system`, so that the quick check can leave them out.

#![cfg(not(target_arch = "wasm32"))]

mod challenges;
mod claims;
mod matrix;
#[path = "../players/mod.rs"]
mod players;
mod practice;
mod raft;
mod remedies;
mod shop;
mod shrink;
#[path = "../size.rs"]
mod size;
mod store;
mod swarm;
