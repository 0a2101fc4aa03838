//! The built-in puzzles, grouped into five lessons that appear only if a teacher's course lists them.

use lightcone_words::say;

use super::{Topic, extra};

const fn set(id: &'static str, term: &'static str, steps: &'static str) -> Topic {
    Topic { contents: Some(steps), ..extra(id, term).titled(term) }
}

/// The built-in puzzle sets, easiest first.
pub static ALL: [Topic; 5] = [
    set("puzzles-messages", say!("term.puzzles-messages"), "5"),
    set("puzzles-data", say!("term.puzzles-data"), "5"),
    set("puzzles-leaders", say!("term.puzzles-leaders"), "4"),
    set("puzzles-agreement", say!("term.puzzles-agreement"), "5"),
    set("puzzles-finale", say!("term.puzzles-finale"), "1"),
];

/// The estimated minutes for each puzzle set. Each puzzle counts two minutes for reading it and choosing a
/// fix, plus half a minute per move of its shortest solution. A test checks these values.
const MINUTES: [usize; ALL.len()] = [23, 32, 27, 35, 7];

/// Returns the estimated minutes for the puzzle set `id`, or `None` if there is no such set.
pub(super) fn minutes(id: &str) -> Option<usize> {
    Some(MINUTES[ALL.iter().position(|topic| topic.id == id)?])
}
