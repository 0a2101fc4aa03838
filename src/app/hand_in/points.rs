//! The learner's own view of the points: what each lesson offers, and which tasks have given none.
//!
//! It applies the grader's rules to the evidence, without replaying the runs that the page has seen reach their goals.

use lightcone_course::lesson::{Lesson, StepIds};

use super::editions::{self, Edition};
use super::evidence::{self, ANSWER, OTHER, RUN, SHOWN, SOLVED};
use super::{Outcome, Task};
use crate::Progress;
use crate::lesson::plain;

/// The points and the fingerprint of each built-in lesson, so that a total needs no lesson that was never begun. A test writes it.
const BUILT_IN: &str = include_str!("points.txt");

/// The tasks of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tasks {
    /// The id of the lesson.
    pub lesson: &'static str,
    ids: StepIds,
    /// The fingerprint of its edition.
    pub fingerprint: String,
    /// Whether they are those of the built-in lesson, which a teacher's file may replace.
    is_built_in: bool,
    /// The place and heading of each, and a question's right answer.
    tasks: Vec<(usize, String, Option<usize>)>,
}

/// The points in an earlier edition of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Earlier {
    pub(super) edition: Edition,
    /// The learner's.
    pub points: usize,
    /// Those that it offers.
    pub of: usize,
}

/// A task without a point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// The id of the step.
    pub id: String,
    /// Its heading, as plain text.
    pub heading: String,
    /// The grader's result; `None` if it was not attempted.
    pub outcome: Option<Outcome>,
}

impl Tasks {
    /// The tasks of a lesson whose steps have these ids.
    pub fn new(id: &'static str, lesson: &Lesson, ids: &StepIds) -> Self {
        let mut tasks = Vec::new();
        for (place, step) in lesson.steps.iter().enumerate().filter(|(_, step)| Task::of(step).is_some()) {
            tasks.push((place, plain(&step.heading), step.choices.iter().position(|it| it.is_right)));
        }
        let mut fingerprint = editions::fingerprint(&editions::step_words(lesson, ids));
        let is_built_in = Self::built_in(id).is_some_and(|(_, known)| known == fingerprint);
        if !is_built_in {
            fingerprint.extend(["-", &editions::fingerprint_of_goals(lesson, ids)]);
        }
        Self { lesson: id, ids: ids.clone(), fingerprint, is_built_in, tasks }
    }

    /// The points that a built-in lesson offers, and its fingerprint.
    pub fn built_in(id: &str) -> Option<(usize, &'static str)> {
        let line = BUILT_IN.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' '))?;
        let (points, fingerprint) = line.split_once(' ')?;
        Some((points.parse().ok()?, fingerprint))
    }

    /// The points that a built-in lesson offers.
    pub fn built_in_points(id: &str) -> Option<usize> {
        Some(Self::built_in(id)?.0)
    }

    /// Whether an edition is an earlier one of this lesson, with other tasks.
    pub(super) fn supersedes(&self, edition: Edition) -> bool {
        self.is_built_in && edition.fingerprint() != self.fingerprint
    }

    /// The earlier edition that counts for a learner. The present one takes over once it was opened and is no worse.
    pub fn earlier(&self, progress: &Progress, counts_solved: bool) -> Option<Earlier> {
        let has_point = |(id, right): &(&str, Option<usize>)| {
            let step = progress.record_of(self.lesson, id);
            step.is_some_and(|step| earns(progress.evidence(self.lesson, &step.id), *right, counts_solved))
        };
        let count = |edition: Edition| Earlier {
            edition,
            points: edition.tasks().filter(has_point).count(),
            of: edition.tasks().count(),
        };
        let all = progress.editions(self.lesson).filter(|edition| self.supersedes(*edition)).map(count);
        let best =
            all.reduce(|newer, older| if older.beats(newer.points, newer.of) { older } else { newer })?;
        let points = self.max_points() - self.missing(&mut progress.clone(), counts_solved).len();
        (progress.has_steps_of(self.lesson, best.edition) || best.beats(points, self.max_points()))
            .then_some(best)
    }

    /// The fingerprint of the edition that counts for a learner.
    pub fn counted_fingerprint(&self, progress: &Progress) -> String {
        self.earlier(progress, false)
            .map_or_else(|| self.fingerprint.clone(), |earlier| earlier.edition.fingerprint())
    }

    /// The points that the lesson offers.
    pub fn max_points(&self) -> usize {
        self.tasks.len()
    }

    /// The tasks without a point. A platform's score `counts_solved` goals whose runs did not fit into its record.
    pub fn missing(&self, progress: &mut Progress, counts_solved: bool) -> Vec<Missing> {
        progress.follow(self.lesson, &self.ids);
        let (way, mut missing) = (progress.way(self.lesson), Vec::new());
        for (place, heading, right) in &self.tasks {
            let Some(id) = self.ids.all().get(*place) else { continue };
            let evidence = progress.evidence(self.lesson, id);
            let outcome = match (evidence::kind(evidence), right) {
                _ if earns(evidence, *right, counts_solved) => continue,
                (ANSWER, Some(_)) => Some(Outcome::Failed),
                (ANSWER | RUN | OTHER, _) => Some(Outcome::Rejected),
                (SHOWN, _) => Some(Outcome::Shown),
                ("", _) if way.missed.contains(place) => Some(Outcome::Failed),
                ("", _) if !way.done.contains(place) => None,
                _ => Some(Outcome::Unverified),
            };
            missing.push(Missing { id: id.clone(), heading: heading.clone(), outcome });
        }
        missing
    }
}

impl Earlier {
    /// Whether another result has fewer points or a smaller share. Only full marks beat full marks.
    fn beats(self, points: usize, of: usize) -> bool {
        (points < of || self.points == self.of)
            && (self.points > points || self.points * of > points * self.of)
    }
}

/// Whether showing the solution would cost a goal with this evidence its point.
pub fn is_at_stake(evidence: &str) -> bool {
    !matches!(evidence::kind(evidence), RUN | SOLVED | ANSWER | SHOWN)
}

/// Whether evidence earns the point of a goal, or of a question with this right answer.
fn earns(evidence: &str, right: Option<usize>, counts_solved: bool) -> bool {
    match (evidence::kind(evidence), right) {
        (ANSWER, Some(_)) => evidence::choice(evidence) == right,
        (RUN, None) => true,
        (SOLVED, None) => counts_solved,
        _ => false,
    }
}
