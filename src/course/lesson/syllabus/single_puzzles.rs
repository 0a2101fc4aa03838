//! Lessons that consist of one built-in puzzle, such as `puzzle-cache-fix`. The ID's suffix names the last
//! assigned round.

use super::{Topic, extra, puzzle_sets};
use crate::lesson::id_of;
use crate::lesson::puzzle::StepRound::{self, Break, Fix, Patch, Write};

/// For each puzzle: its ID, the index of its set, its par (minimum number of moves) and its rounds after the
/// first. A test checks these against the lesson files.
static ALL: [(&str, u8, u8, &[StepRound]); 20] = [
    ("oven", 0, 2, &[Fix]),
    ("chat", 0, 4, &[]),
    ("twice", 0, 3, &[Patch, Fix]),
    ("door", 0, 7, &[Fix]),
    ("handshake", 0, 9, &[Fix]),
    ("deposit", 1, 7, &[Patch, Fix, Write]),
    ("cache", 1, 8, &[Patch, Fix, Write]),
    ("photo", 1, 6, &[]),
    ("vans", 1, 12, &[]),
    ("quorum", 1, 10, &[]),
    ("unlock", 2, 9, &[]),
    ("mutex", 2, 10, &[Write]),
    ("bully", 2, 12, &[]),
    ("vote", 2, 7, &[Fix, Write]),
    ("commit", 3, 6, &[Patch, Fix, Write]),
    ("backup", 3, 7, &[]),
    ("snapshot", 3, 6, &[]),
    ("paxos", 3, 13, &[]),
    ("paxos-stale", 3, 18, &[]),
    ("orders", 4, 11, &[Patch, Fix, Write]),
];

/// A lesson that consists of one built-in puzzle. The learner plays the puzzle's rounds up to and including
/// `last`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SinglePuzzle {
    /// The puzzle's id.
    pub puzzle: &'static str,
    /// The puzzle set whose lesson file defines the puzzle.
    pub set: &'static Topic,
    /// The last round that the learner is asked to play.
    pub last: StepRound,
    /// The minimum number of moves needed to win the first round.
    pub par: usize,
    later: &'static [StepRound],
}

impl SinglePuzzle {
    /// Returns all built-in puzzles, each with only its first round assigned.
    pub fn all() -> impl Iterator<Item = Self> {
        ALL.iter().map(|&(puzzle, set, par, later)| Self {
            puzzle,
            set: &puzzle_sets::ALL[usize::from(set)],
            last: Break,
            par: par.into(),
            later,
        })
    }

    /// Looks up a puzzle by its lesson ID, such as `puzzle-cache-fix`.
    pub fn find(id: &str) -> Option<Self> {
        let (puzzle, last) = id.strip_prefix("puzzle-")?.rsplit_once('-')?;
        Self::all().find(|it| it.puzzle == puzzle)?.levels().find(|it| it.last.id() == last)
    }

    /// Returns the assignable variants of this puzzle, one for each possible last round.
    pub fn levels(self) -> impl Iterator<Item = Self> {
        let is_offered = move |last: &StepRound| *last == Break || self.later.contains(last);
        [Break, Fix, Write].into_iter().filter(is_offered).map(move |last| Self { last, ..self })
    }

    /// Returns the assigned rounds. The `Write` round replaces the `Fix` round, whose choices would reveal
    /// the code to write.
    pub fn rounds(self) -> &'static [StepRound] {
        match (self.last, self.later.contains(&Patch)) {
            (Break | Patch, _) => &[Break],
            (Fix, false) => &[Break, Fix],
            (Fix, true) => &[Break, Patch, Fix],
            (Write, false) => &[Break, Write],
            (Write, true) => &[Break, Patch, Write],
        }
    }

    /// Returns the puzzle's lesson ID, such as `puzzle-cache-fix`.
    pub fn id(self) -> &'static str {
        id_of(&["puzzle", self.puzzle, self.last.id()].join("-"))
    }

    /// Creates a syllabus entry for the puzzle.
    pub fn topic(self, title: &'static str) -> Topic {
        extra(self.id(), title)
    }

    /// Estimates how long the learner needs for the puzzle's assigned rounds, in units of 30 seconds. As in
    /// the estimates for puzzle sets, each move of the shortest solution adds one unit to a round in which
    /// the learner breaks a program.
    pub(super) fn half_minutes(self) -> usize {
        let of = |round: &StepRound| match round {
            Break | Patch => 4 + self.par,
            Fix => 6,
            Write => 40,
        };
        self.rounds().iter().map(of).sum()
    }
}
