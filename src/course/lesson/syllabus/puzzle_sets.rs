//! The built-in puzzles, as five lessons that only a teacher's course lists.

use lightcone_words::say;

use super::{Topic, extra};

const fn set(id: &'static str, term: &'static str, steps: &'static str) -> Topic {
    Topic { contents: Some(steps), ..extra(id, term).titled(term) }
}

/// Easiest first.
pub static ALL: [Topic; 5] = [
    set("puzzles-messages", say!("term.puzzles-messages"), "5"),
    set("puzzles-data", say!("term.puzzles-data"), "5"),
    set("puzzles-leaders", say!("term.puzzles-leaders"), "4"),
    set("puzzles-agreement", say!("term.puzzles-agreement"), "5"),
    set("puzzles-finale", say!("term.puzzles-finale"), "1"),
];

/// Two minutes to read each puzzle and choose its cure, and half a minute for each move of its par. A test compares them.
const MINUTES: [usize; ALL.len()] = [23, 32, 27, 35, 7];

/// An estimate of how long the one with this id takes.
pub(super) fn minutes(id: &str) -> Option<usize> {
    Some(MINUTES[ALL.iter().position(|topic| topic.id == id)?])
}
