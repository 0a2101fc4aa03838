//! Tests that run many seeds. They are apart from `system`, so that the quick check can leave them out.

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
mod store;
mod swarm;
