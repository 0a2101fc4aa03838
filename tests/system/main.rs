//! Integration tests that span packages, using the public library and the built executable. They form one
//! binary, because linking takes most of the time.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unreachable_pub, reason = "a binary exports nothing")]

mod algorithms;
mod beats;
mod build_script;
mod build_settings;
mod by_hand;
mod cards;
mod causality;
mod chapters;
mod cli;
mod course;
mod debris;
mod debugger;
mod docs;
mod duels;
mod editor;
mod endings;
mod endless_calls;
mod exam;
mod fault_signs;
mod faults;
mod free_play;
mod games;
mod golden;
mod guided;
mod hand_in;
mod histories;
mod hostile;
mod importers;
mod inspector;
mod instruments;
mod judged;
mod lab;
mod ladder;
mod languages;
mod large_world;
mod late_code;
mod layers;
mod lesson_programs;
mod lessons;
mod library_docs;
mod live_figures;
mod marked_courses;
mod measures;
mod memo;
mod names;
mod network;
mod next;
mod notices;
mod own_lessons;
mod pictures;
mod play;
#[path = "../players/mod.rs"]
mod players;
mod playground;
mod practice;
mod puzzle_ladder;
mod puzzles;
mod raft_vectors;
mod replacing;
mod sandbox;
mod scenes;
mod screens;
mod searches;
#[path = "../sweeps/seeds.rs"]
mod seeds;
mod session;
mod sites;
#[path = "../sweeps/size.rs"]
mod size;
mod source;
mod submissions;
mod teaching;
mod tidy;
mod verdicts;
mod workloads;
