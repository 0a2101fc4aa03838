//! Arranges the built-in puzzles into a main path and optional side levels.

use std::sync::Arc;

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::puzzle::PuzzleSpec;
use lightcone_course::lesson::syllabus::{self, Topic};
use lightcone_words::say;

use super::Round;
use super::marks::{Marks, Stored};
use crate::logic::screens::practice::entry_points::PUZZLES;

/// The IDs of the puzzles on the main path, in two sessions. All other puzzles are side levels.
const SITTINGS: [&[&str]; 2] =
    [&["oven", "twice", "door", "handshake"], &["deposit", "cache", "vote", "commit", "orders"]];

/// The puzzle ID that denotes the final summary page in a URL.
pub const END: &str = "end";

/// The loaded puzzles, divided into the main path and side levels.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ladder {
    /// The puzzles of the main path, grouped by session.
    pub sittings: Vec<Group>,
    /// The optional puzzles, grouped by lesson.
    pub side_groups: Vec<Group>,
}

/// A titled group of puzzles, from one lesson or one session of the main path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    /// The group's title. For a lesson, any prefix up to a colon is removed.
    pub title: String,
    /// The puzzles in the group.
    pub puzzles: Vec<Puzzle>,
}

/// A puzzle, taken from a lesson step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Puzzle {
    /// The step's id.
    pub id: String,
    /// The puzzle's goal, which is the step's heading, as HTML.
    pub goal: String,
    /// The puzzle's introduction, as HTML.
    pub text: String,
    /// The puzzle's specification.
    pub spec: Arc<PuzzleSpec>,
}

impl Group {
    /// Collects the puzzles from a lesson's steps.
    pub fn of(lesson: &Lesson) -> Self {
        let puzzles = lesson.steps.iter().filter_map(|step| {
            let spec = step.task.puzzle().filter(|spec| !spec.is_later_round())?;
            let (goal, text) = (step.text.heading.clone(), step.text.body.clone());
            Some(Puzzle { id: step.id.clone(), goal, text, spec: Arc::clone(spec) })
        });
        let title = lesson.title.rsplit(": ").next().unwrap_or_default();
        Self { title: title.to_owned(), puzzles: puzzles.collect() }
    }
}

impl Puzzle {
    /// Reads the player's stored results for this puzzle.
    pub fn marks(&self, stored: Stored<'_>) -> Marks {
        Marks::read(&self.id, &self.spec, stored)
    }

    /// Returns the lesson that explains this puzzle's bug, and its URL fragment without the `#`.
    pub fn lesson(&self) -> Option<(&'static Topic, &str)> {
        let path = match self.spec.lesson.as_str() {
            "" => *PUZZLES.iter().find(|drill| drill.id == self.id)?.lessons.first()?,
            named => named,
        };
        Some((syllabus::find(path.split('/').next()?)?, path))
    }
}

impl Ladder {
    /// Moves the main path's puzzles out of the lessons' groups. The rest become side levels.
    pub fn new(mut side_groups: Vec<Group>) -> Self {
        let mut sittings = Vec::new();
        for (nth, ids) in SITTINGS.into_iter().enumerate() {
            let take = |id: &&str| {
                side_groups.iter_mut().find_map(|group| {
                    let index = group.puzzles.iter().position(|puzzle| puzzle.id == *id)?;
                    Some(group.puzzles.remove(index))
                })
            };
            let title = say!("puzzle-ladder.sitting", number = nth + 1);
            sittings.push(Group { title, puzzles: ids.iter().filter_map(take).collect() });
        }
        for groups in [&mut sittings, &mut side_groups] {
            groups.retain(|group| !group.puzzles.is_empty());
        }
        Self { sittings, side_groups }
    }

    /// Returns the puzzles of the main path.
    pub fn main(&self) -> impl Iterator<Item = &Puzzle> {
        puzzles_of(&self.sittings)
    }

    /// Returns the optional puzzles that are not on the main path.
    pub fn side(&self) -> impl Iterator<Item = &Puzzle> {
        puzzles_of(&self.side_groups)
    }

    /// Returns the puzzle with this ID.
    pub fn find(&self, id: &str) -> Option<&Puzzle> {
        self.main().chain(self.side()).find(|puzzle| puzzle.id == id)
    }

    /// Returns the ID of the puzzle after `id`. The main path finishes with [`END`], and a side level leads
    /// to the next side level.
    pub fn after(&self, id: &str) -> Option<&str> {
        let is_main = self.main().any(|puzzle| puzzle.id == id);
        let own = puzzles_of(if is_main { &self.sittings } else { &self.side_groups });
        own.map(|puzzle| puzzle.id.as_str()).skip_while(|it| *it != id).nth(1).or(is_main.then_some(END))
    }

    /// Returns the main-path puzzle to resume: the first whose round 1 is not won, or else the first with any
    /// round left.
    pub fn unfinished(&self, stored: Stored<'_>) -> Option<&Puzzle> {
        let unbroken = self.main().find(|puzzle| !puzzle.marks(stored).has(Round::Break));
        unbroken.or_else(|| self.main().find(|puzzle| puzzle.marks(stored).unfinished().is_some()))
    }
}

fn puzzles_of(groups: &[Group]) -> impl Iterator<Item = &Puzzle> {
    groups.iter().flat_map(|group| &group.puzzles)
}
