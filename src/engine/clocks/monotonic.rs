//! The monotonic clock: a machine's uptime, as measured by its own oscillator.
//!
//! # What it does
//! The clock counts the ticks of the node's oscillator from an arbitrary origin, usually the last boot. It
//! cannot be set, ignores leap seconds and never goes backward. The difference between two readings on one
//! node is therefore the elapsed time, apart from oscillator drift. Timeouts, leases and retries should use
//! this clock.
//!
//! # What it can't tell
//! Anything about another node: the origins of two machines are unrelated, so a reading in a message is
//! meaningless to the receiver. Nor does it tell the time of day. It restarts after a reboot, which
//! invalidates any reading stored on disk. It also drifts: a ten-second lease lasts slightly longer on a slow
//! clock, so two nodes disagree on its length. And a process does not notice that it was paused until it
//! reads the clock.
//!
//! # What to look for
//! Step a node's wall clock while a timer is running: the timer still fires on time. Compare the readings of
//! two nodes: their order is meaningless. Restart a crashed program: the count continues, because the machine
//! kept running. Only a reboot of the machine would reset it.
//!
//! # Sources
//! POSIX, `clock_gettime`, `CLOCK_MONOTONIC`. The documentation of Rust's `std::time::Instant`, which
//! describes how each platform implements this clock.

use lightcone_words::say;

use super::{CausalOrder, ClockEntry, Guarantee, Reads, Seconds};

/// The catalogue entry of the monotonic clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "monotonic",
    title: say!("clock.monotonic"),
    line: say!("clock.monotonic.line"),
    doc: crate::module_doc!("monotonic.rs"),
    // A reboot resets the clock, so even on one node an effect may have a smaller reading than its cause.
    guarantee: Guarantee::Nothing,
    reads: Reads::Hardware,
    rule: None,
    label: |stamps| Seconds(i64::try_from(stamps.monotonic.0).unwrap_or(i64::MAX)).to_string(),
    order: |one, other| match one.node == other.node {
        true => one.monotonic.cmp(&other.monotonic).into(),
        false => CausalOrder::Concurrent,
    },
};
