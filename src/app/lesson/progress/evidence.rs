//! What a learner did in each step, so that a grader can check it, and merging the progress of two browsers.

use super::Progress;
use crate::hand_in::evidence::{ANSWER, OTHER, RUN, SHOWN, SOLVED, kind};

impl Progress {
    /// The ids of all lessons that are begun.
    pub fn lessons(&self) -> impl Iterator<Item = &str> {
        self.ways.keys().map(String::as_str)
    }

    /// The ids of a lesson's steps by place, or their released numbers if it was stored without ids.
    pub fn steps(&self, lesson: &str) -> Vec<String> {
        // The number of steps comes from the browser's storage.
        let numbers = || (1..=self.way(lesson).steps.min(1_000)).map(|number| number.to_string()).collect();
        self.ids.get(lesson).cloned().unwrap_or_else(numbers)
    }

    /// A step's evidence as one line; empty if there is none. `docs/grading.md` lists the forms.
    pub fn evidence(&self, lesson: &str, step: &str) -> &str {
        self.evidence.get(&[lesson, "/", step].concat()).map_or("", String::as_str)
    }

    /// Sets a step's evidence; an empty one removes it.
    pub fn set_evidence(&mut self, lesson: &str, step: &str, evidence: &str) {
        let key = [lesson, "/", step].concat();
        match evidence.is_empty() {
            true => self.evidence.remove(&key),
            false => self.evidence.insert(key, evidence.to_owned()),
        };
    }

    /// Whether the page counts a point for a step. A grader checks the evidence instead.
    pub fn has_point(&self, lesson: &str, step: &str) -> bool {
        let place = self.steps(lesson).iter().position(|id| id == step);
        place.is_some_and(|place| self.rank(lesson, place, step) >= Rank::Solved)
    }

    /// Adds the progress of another browser. Each step keeps the better of its two results, and on a tie its own.
    pub fn merge(&mut self, other: &Self) {
        for lesson in other.lessons() {
            let (mut ids, mut way, theirs) = (self.steps(lesson), self.way(lesson), other.way(lesson));
            let is_new = way.done.is_empty();
            for (from, id) in other.steps(lesson).into_iter().enumerate() {
                let place = ids.iter().position(|own| *own == id).unwrap_or(ids.len());
                if other.rank(lesson, from, &id) > self.rank(lesson, place, &id) {
                    way.done.insert(place);
                    way.missed.remove(&place);
                    way.missed.extend(theirs.missed.contains(&from).then_some(place));
                    self.set_evidence(lesson, &id, other.evidence(lesson, &id));
                }
                if is_new && from == theirs.at {
                    way.at = place;
                }
                if place == ids.len() {
                    ids.push(id);
                }
            }
            way.steps = ids.len();
            self.ways.insert(lesson.to_owned(), way);
            self.ids.insert(lesson.to_owned(), ids);
        }
    }

    fn rank(&self, lesson: &str, place: usize, step: &str) -> Rank {
        let Some(way) = self.ways.get(lesson) else { return Rank::Open };
        match (kind(self.evidence(lesson, step)), way.missed.contains(&place)) {
            (ANSWER, true) => Rank::WrongAnswer,
            (_, true) => Rank::Missed,
            (ANSWER | RUN, _) => Rank::Proved,
            (SOLVED, _) => Rank::Solved,
            (SHOWN, _) => Rank::Shown,
            (OTHER, _) => Rank::Other,
            _ if way.done.contains(&place) => Rank::Done,
            _ => Rank::Open,
        }
    }
}

/// The results of a step, worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Open,
    Missed,
    WrongAnswer,
    Other,
    Done,
    Shown,
    Solved,
    Proved,
}
