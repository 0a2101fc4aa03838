//! Tests across packages, through the public library and the built program. One binary, since linking takes most of the time.

mod build_script;
mod by_hand;
mod cards;
mod causality;
mod cli;
mod course;
mod docs;
mod fault_signs;
mod faults;
mod golden;
mod guided;
mod hand_in;
mod histories;
mod hostile;
mod importers;
mod inspector;
mod instruments;
mod lab;
mod languages;
mod layers;
mod lesson_programs;
mod lessons;
mod measures;
mod network;
mod own_lessons;
mod pictures;
#[path = "../players/mod.rs"]
mod players;
mod raft_vectors;
mod sandbox;
mod scenes;
mod searches;
mod session;
mod source;
mod teaching;
mod tidy;
