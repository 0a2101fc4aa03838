//! The points as shown to the learner: how many each lesson offers, and which tasks have not earned one.
//!
//! This applies the grader's rules to the stored evidence, but does not replay runs, because the page has
//! already seen them reach their goals.

use lightcone_course::lesson::{Lesson, StepIds};

use super::module::{ModuleTask, TaskState};
use super::report::module_report::Score;
use super::{Outcome, editions, evidence};
use crate::Progress;
use crate::logic::lesson::plain;
use crate::state::stored::editions::Edition;
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN, SOLVED};
use crate::state::stored::task::Task;

/// The maximum points and fingerprint of each built-in lesson, so that totals can be computed without loading
/// unstarted lessons. A test generates the file.
const BUILT_IN: &str = include_str!("points.txt");

/// The graded tasks of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tasks {
    /// The id of the lesson.
    pub lesson: &'static str,
    ids: StepIds,
    /// The fingerprint that identifies this version of the lesson's tasks.
    pub fingerprint: String,
    /// Whether the tasks match the built-in lesson, rather than coming from a teacher's file.
    is_built_in: bool,
    /// For each task: its step index, its heading, and the index of the correct answer if it is a question.
    tasks: Vec<(usize, String, Option<usize>)>,
}

/// A learner's score in an earlier edition of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EarlierScore {
    pub(super) edition: Edition,
    /// The points that the learner earned.
    pub points: usize,
    /// The maximum points in that edition.
    pub total: usize,
}

/// A task for which the learner has not earned the point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missing {
    /// The id of the step.
    pub id: String,
    /// The step's heading, as plain text.
    pub heading: String,
    /// The result that a grader would give, or `None` if the task was not attempted.
    pub outcome: Option<Outcome>,
}

impl Tasks {
    /// Collects the graded tasks of `lesson`, whose steps have the given `ids`.
    pub fn new(lesson: &Lesson) -> Self {
        let (id, ids) = (lesson.id, &lesson.ids);
        let mut tasks = Vec::new();
        for (index, step) in lesson.steps.iter().enumerate().filter(|(_, step)| Task::of(step).is_some()) {
            tasks.push((
                index,
                plain(&step.text.heading),
                step.text.choices.iter().position(|it| it.is_right),
            ));
        }
        let mut fingerprint = editions::fingerprint(&editions::step_words(lesson));
        let is_built_in = Self::built_in(id).is_some_and(|(_, known)| known == fingerprint);
        if !is_built_in {
            fingerprint.extend(["-", &editions::fingerprint_of_goals(lesson)]);
        }
        Self { lesson: id, ids: ids.clone(), fingerprint, is_built_in, tasks }
    }

    /// Returns a built-in lesson's maximum points and its fingerprint.
    pub fn built_in(id: &str) -> Option<(usize, &'static str)> {
        let line = BUILT_IN.lines().find_map(|line| line.strip_prefix(id)?.strip_prefix(' '))?;
        let (points, fingerprint) = line.split_once(' ')?;
        Some((points.parse().ok()?, fingerprint))
    }

    /// Returns a built-in lesson's maximum points.
    pub fn built_in_points(id: &str) -> Option<usize> {
        Some(Self::built_in(id)?.0)
    }

    /// Returns whether these tasks replace those of the older lesson version `edition`. They do if they
    /// differ from it and belong to the built-in lesson, not to a teacher's copy.
    pub(super) fn supersedes(&self, edition: Edition) -> bool {
        self.is_built_in && edition.fingerprint() != self.fingerprint
    }

    /// Returns the learner's score in an older version of the lesson, if that score still counts. It stops
    /// counting once the learner has opened the current version and scores at least as well there.
    pub fn earlier(&self, progress: &Progress, counts_solved: bool) -> Option<EarlierScore> {
        let has_point = |(id, right): &(&str, Option<usize>)| {
            let step = progress.record_of(self.lesson, id);
            step.is_some_and(|step| earns(progress.evidence(self.lesson, &step.id), *right, counts_solved))
        };
        let count = |edition: Edition| EarlierScore {
            edition,
            points: edition.tasks().filter(has_point).count(),
            total: edition.tasks().count(),
        };
        let all = progress.editions(self.lesson).filter(|edition| self.supersedes(*edition)).map(count);
        let best =
            all.reduce(|newer, older| if older.beats(newer.points, newer.total) { older } else { newer })?;
        let points = self.max_points() - self.missing(&mut progress.clone(), counts_solved).len();
        (progress.has_steps_of(self.lesson, best.edition) || best.beats(points, self.max_points()))
            .then_some(best)
    }

    /// Returns the fingerprint of the lesson edition that applies to this learner.
    pub fn counted_fingerprint(&self, progress: &Progress) -> String {
        self.earlier(progress, false)
            .map_or_else(|| self.fingerprint.clone(), |earlier| earlier.edition.fingerprint())
    }

    /// Returns the lesson's maximum points.
    pub fn max_points(&self) -> usize {
        self.tasks.len()
    }

    /// Returns the tasks for which the learner has not earned a point. `counts_solved` also gives credit for
    /// solutions whose runs were too large to store. It is set when computing the score for a learning
    /// platform.
    pub fn missing(&self, progress: &mut Progress, counts_solved: bool) -> Vec<Missing> {
        progress.migrate(self.lesson, &self.ids);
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

    /// Counts the right first answers, out of all questions in the edition that counts for this learner.
    pub(super) fn first_answers(&self, mut progress: Progress) -> Score {
        let tasks: Vec<(String, Option<usize>)> = match self.earlier(&progress, true) {
            Some(earlier) => earlier.edition.tasks().map(|(id, right)| (id.to_owned(), right)).collect(),
            None => {
                progress.migrate(self.lesson, &self.ids);
                self.tasks.iter().map(|(index, _, right)| (self.ids.all()[*index].clone(), *right)).collect()
            }
        };
        let is_right = |(id, right): &(String, Option<usize>)| {
            right.map(|right| progress.first_answer(self.lesson, id).parse() == Ok(right + 1))
        };
        let results = Vec::from_iter(tasks.iter().filter_map(is_right));
        Score { count: results.iter().filter(|is_right| **is_right).count(), of: results.len() }
    }

    /// Returns the state of each task, in the edition of the lesson that counts for this learner.
    pub(super) fn states(&self, mut progress: Progress, counts_solved: bool) -> Vec<ModuleTask> {
        if let Some(earlier) = self.earlier(&progress, counts_solved) {
            let task = |(id, right): (&str, Option<usize>)| {
                let step = progress.record_of(self.lesson, id).unwrap_or_default();
                let state = match progress.evidence(self.lesson, &step.id) {
                    evidence if earns(evidence, right, counts_solved) => TaskState::Completed,
                    SHOWN => TaskState::Shown,
                    "" | SOLVED if step.is_done && !step.is_missed => TaskState::Unverified,
                    _ => TaskState::Open,
                };
                ModuleTask { id: id.to_owned(), title: String::new(), state }
            };
            return earlier.edition.tasks().map(task).collect();
        }
        let missing = self.missing(&mut progress, counts_solved);
        let task = |(index, heading, _): &(usize, String, Option<usize>)| {
            let id = self.ids.all().get(*index)?;
            let outcome =
                missing.iter().find(|it| it.id == *id).map_or(Some(Outcome::Passed), |it| it.outcome);
            let state = outcome.map_or(TaskState::Open, TaskState::of);
            Some(ModuleTask { id: id.clone(), title: heading.clone(), state })
        };
        self.tasks.iter().filter_map(task).collect()
    }
}

impl EarlierScore {
    /// Returns whether this score has more points or a higher percentage than `points` out of `total`. A
    /// perfect score can be beaten only by another perfect score.
    fn beats(self, points: usize, total: usize) -> bool {
        (points < total || self.points == self.total)
            && (self.points > points || self.points * total > points * self.total)
    }
}

/// Returns whether revealing a task's solution would cost the learner a point that can still be earned.
/// `evidence` is the task's stored completion record.
pub fn is_at_stake(evidence: &str) -> bool {
    !matches!(evidence::kind(evidence), RUN | SOLVED | ANSWER | SHOWN)
}

/// Returns whether the completion record `evidence` earns a task's point. `right` is the index of the correct
/// answer, or `None` if the task is not a multiple-choice question.
fn earns(evidence: &str, right: Option<usize>, counts_solved: bool) -> bool {
    match (evidence::kind(evidence), right) {
        (ANSWER, Some(_)) => evidence::choice(evidence) == right,
        (RUN, None) => true,
        (SOLVED, None) => counts_solved,
        _ => false,
    }
}
