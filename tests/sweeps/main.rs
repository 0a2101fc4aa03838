//! Slow tests that use many seeds, long searches or large inputs. They are separate from `system` so that
//! plain `cargo test` can skip them. Most of the extra work enabled by `LIGHTCONE_ALL=1` is here.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unreachable_pub, reason = "a binary exports nothing")]

mod challenge_mutants;
mod challenges;
mod claims;
mod commands;
mod composed;
mod editions;
mod editor;
mod faults;
mod flips;
mod goals;
mod hostile;
mod importers;
mod lesson_changes;
mod matrix;
#[path = "../system/memo.rs"]
mod memo;
mod mend_mutants;
mod mends;
mod mutation;
#[path = "../players/mod.rs"]
mod players;
mod playground;
mod practice;
mod proofs;
mod protocol_search;
mod quorum_store;
mod raft;
mod remedies;
mod rules;
mod sandbox;
mod searches;
mod seeds;
mod shop;
mod shrink;
mod size;
mod store;
mod swarm;
mod switches;
