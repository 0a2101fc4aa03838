//! One learner's verified results in the module, and the metrics that the page, the command line and the CSV
//! show for them.

use std::fmt;

use lightcone_course::lesson::syllabus::ModuleMarker;
use lightcone_words::say;

use crate::logic::hand_in::{First, Outcome};
use crate::logic::lesson::next::PathItem;
use crate::logic::lesson::next::path::{LearningOutcome, OUTCOMES};
use crate::state::stored::task::Task;

/// The ID of the part that holds the lessons and tasks which a teacher's course lists besides the module. Each of
/// their points is one task, and none counts towards the other metrics.
pub const ADDED: &str = "added";

/// A learner's results in the assigned parts of the module.
#[derive(Clone, Debug)]
pub struct ModuleReport {
    /// The edition of the module that was graded.
    pub edition: u8,
    /// Whether the release that saved the file recorded first answers.
    pub has_first_answers: bool,
    /// The assigned parts in order, followed by [`ADDED`] if the teacher added any points.
    pub parts: Vec<PartResult>,
    /// Each learning outcome with the first answer to its question, which is `None` if it is unanswered. Empty
    /// if the final test was not assigned.
    pub outcomes: Vec<(&'static LearningOutcome, Option<First>)>,
}

/// A learner's results in one part of the module.
#[derive(Clone, Debug)]
pub struct PartResult {
    /// The part's ID.
    pub id: &'static str,
    /// The part's title.
    pub title: &'static str,
    /// The activities that have tasks, in the order of the course map.
    pub activities: Vec<ActivityResult>,
}

/// A learner's results in one lesson, puzzle, problem or exercise, or in the Lab.
#[derive(Clone, Debug)]
pub struct ActivityResult {
    /// The activity.
    pub item: PathItem,
    /// The activity's name on the course map.
    pub title: String,
    /// The activity's tasks, in order.
    pub tasks: Vec<TaskResult>,
}

/// A learner's result in one task.
#[derive(Clone, Debug)]
pub struct TaskResult {
    /// The ID of the step or exercise, or the key of the record.
    pub id: String,
    /// The task's name within its activity. Empty for a puzzle, problem or exercise.
    pub title: String,
    /// The kind of task.
    pub kind: Task,
    /// The result of grading, or `None` if the task was not attempted.
    pub outcome: Option<Outcome>,
    /// The first answer, if the task is an answered question.
    pub first: Option<First>,
    /// The result in words.
    pub verdict: &'static str,
}

/// A count and its maximum, displayed as in "3 of 5", or as a dash if the maximum is zero.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// The number of successes.
    pub count: usize,
    /// The number of possible successes.
    pub of: usize,
}

/// One of the four metrics that summarise a [`ModuleReport`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Metric {
    /// Completed tasks, out of those assigned.
    Tasks,
    /// Right first answers, out of all assigned questions. Absent if the release recorded no first answers.
    FirstTry,
    /// Passed exercises, out of those assigned.
    Exercises,
    /// Learning outcomes that are [met](ModuleReport::is_met), out of those assigned.
    Outcomes,
}

impl Metric {
    /// The metrics in the order of the report.
    pub const ALL: [Self; 4] = [Self::Tasks, Self::FirstTry, Self::Exercises, Self::Outcomes];

    /// Returns the metric's name.
    pub fn title(self) -> &'static str {
        match self {
            Self::Tasks => say!("report.tasks"),
            Self::FirstTry => say!("report.first-try"),
            Self::Exercises => say!("report.exercises"),
            Self::Outcomes => say!("report.outcomes"),
        }
    }

    /// Returns the metric's name in the CSV.
    fn column(self) -> &'static str {
        match self {
            Self::Tasks => "tasks",
            Self::FirstTry => "first",
            Self::Exercises => "exercises",
            Self::Outcomes => "outcomes",
        }
    }

    /// Returns one line that explains the metric.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Tasks => say!("report.tasks.meaning"),
            Self::FirstTry => say!("report.first-try.meaning"),
            Self::Exercises => say!("report.exercises.meaning"),
            Self::Outcomes => say!("report.outcomes.meaning"),
        }
    }
}

/// Returns one line that explains the lesson points.
pub fn meaning_of_points() -> &'static str {
    say!("report.points.meaning")
}

/// Describes the result for a learning outcome, given the first answer to its question.
fn describe_outcome(first: Option<First>) -> &'static str {
    match first {
        Some(First::Right) => say!("report.met"),
        Some(First::Wrong) => say!("report.not-met"),
        Some(First::Shown) => say!("report.answer-shown"),
        Some(First::Unknown) => say!("grade.after-unknown"),
        None => say!("report.unanswered"),
    }
}

impl Score {
    fn from_results(results: impl Iterator<Item = bool>) -> Self {
        results.fold(Self::default(), |sum, is_success| Self {
            count: sum.count + usize::from(is_success),
            of: sum.of + 1,
        })
    }
}

impl fmt::Display for Score {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.of {
            0 => f.write_str("–"),
            all => f.write_str(&say!("report.score", n = self.count, all)),
        }
    }
}

impl TaskResult {
    /// Returns whether the grader verified a correct solution.
    pub fn is_completed(&self) -> bool {
        self.outcome == Some(Outcome::Passed)
    }
}

impl ActivityResult {
    /// Returns the number of completed tasks.
    pub fn score(&self) -> Score {
        Score::from_results(self.tasks.iter().map(TaskResult::is_completed))
    }

    /// Describes each task that is not completed, or whose first answer was wrong. Returns no lines if the
    /// learner attempted none of the tasks.
    pub fn findings(&self) -> Vec<String> {
        let describe = |task: &TaskResult| {
            let verdict = match task.first {
                _ if !task.is_completed() => task.verdict.to_owned(),
                Some(First::Wrong) => [task.verdict, ", ", say!("grade.after-wrong")].concat(),
                Some(First::Shown) => [task.verdict, ", ", say!("grade.after-shown")].concat(),
                _ => return None,
            };
            Some(if task.title.is_empty() {
                verdict
            } else {
                say!("report.task", title = task.title, verdict)
            })
        };
        if self.is_begun() { self.tasks.iter().filter_map(describe).collect() } else { Vec::new() }
    }

    /// Formats the activity's name and score, and says so if all of its tasks are open.
    pub fn summary(&self) -> String {
        let (title, score) = (&self.title, self.score().to_string());
        if self.is_begun() { format!("{title}: {score}") } else { say!("report.not-begun", title, score) }
    }

    fn is_begun(&self) -> bool {
        self.tasks.iter().any(|task| task.outcome.is_some())
    }
}

impl PartResult {
    /// Returns the number of completed tasks.
    pub fn score(&self) -> Score {
        Score::from_results(self.activities.iter().flat_map(|it| &it.tasks).map(TaskResult::is_completed))
    }
}

impl ModuleReport {
    /// Returns the activities of all parts.
    pub fn activities(&self) -> impl Iterator<Item = &ActivityResult> {
        self.parts.iter().flat_map(|part| &part.activities)
    }

    fn tasks(&self) -> impl Iterator<Item = &TaskResult> {
        self.activities().flat_map(|activity| &activity.tasks)
    }

    fn questions(&self) -> impl Iterator<Item = &TaskResult> {
        let activities = self.parts.iter().filter(|part| part.id != ADDED).flat_map(|part| &part.activities);
        activities.flat_map(|activity| &activity.tasks).filter(|task| task.kind == Task::Question)
    }

    /// Returns the value of a metric.
    pub fn score(&self, metric: Metric) -> Score {
        match metric {
            Metric::Tasks => Score::from_results(self.tasks().map(TaskResult::is_completed)),
            Metric::FirstTry if !self.has_first_answers => Score::default(),
            Metric::FirstTry => {
                Score::from_results(self.questions().map(|task| task.first == Some(First::Right)))
            }
            Metric::Exercises => Score::from_results(
                self.tasks().filter(|task| task.kind == Task::Program).map(TaskResult::is_completed),
            ),
            Metric::Outcomes => {
                Score::from_results(self.outcomes.iter().map(|(outcome, first)| self.is_met(outcome, *first)))
            }
        }
    }

    /// Returns the number of completed tasks in the part `id`. The maximum is zero if it was not assigned.
    pub fn part_score(&self, id: &str) -> Score {
        self.parts.iter().find(|part| part.id == id).map(PartResult::score).unwrap_or_default()
    }

    /// Returns a qualification of a metric, such as "3 unknown", or an empty string if it needs none.
    pub fn note(&self, metric: Metric) -> String {
        let outcomes_with = |first| self.outcomes.iter().filter(|it| it.1 == first).count();
        let (unknown, unanswered) = match metric {
            Metric::Tasks if self.edition != ModuleMarker::CURRENT_EDITION => {
                return say!("report.edition", n = usize::from(self.edition));
            }
            Metric::Tasks | Metric::Exercises => (0, 0),
            Metric::FirstTry => {
                (self.unknown_first_answers(), self.questions().filter(|task| task.first.is_none()).count())
            }
            Metric::Outcomes => (outcomes_with(Some(First::Unknown)), outcomes_with(None)),
        };
        let lacks_code = matches!(metric, Metric::Outcomes)
            && self.outcomes.iter().any(|(outcome, first)| self.lacks_only_code(outcome, *first));
        let notes = [
            (unknown > 0).then(|| say!("grade.first-unknown", n = unknown)),
            (unanswered > 0).then(|| say!("report.count-unanswered", n = unanswered)),
            lacks_code.then(|| say!("report.lacks-clock").to_owned()),
        ];
        notes.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    /// Describes the result for one of [`Self::outcomes`].
    pub fn outcome_verdict(&self, outcome: &LearningOutcome, first: Option<First>) -> &'static str {
        if self.lacks_only_code(outcome, first) {
            say!("report.met-without-code")
        } else {
            describe_outcome(first)
        }
    }

    /// Returns whether one of [`Self::outcomes`] is met: its first answer was right, and its exercises pass.
    pub fn is_met(&self, outcome: &LearningOutcome, first: Option<First>) -> bool {
        let is_unfinished = |item| self.activities().any(|it| it.item == item && it.score().count == 0);
        first == Some(First::Right) && outcome.unfinished_exercise(&is_unfinished).is_none()
    }

    fn lacks_only_code(&self, outcome: &LearningOutcome, first: Option<First>) -> bool {
        first == Some(First::Right) && !self.is_met(outcome, first)
    }

    pub(super) fn count(&self, outcome: Outcome) -> usize {
        self.tasks().filter(|task| task.outcome == Some(outcome)).count()
    }

    pub(super) fn unknown_first_answers(&self) -> usize {
        self.questions().filter(|task| task.first == Some(First::Unknown)).count()
    }

    /// Returns the numbers of open, shown, unverified and rejected tasks. A failed attempt leaves a task open.
    fn incomplete(&self) -> [usize; 4] {
        let [passed, shown, unverified, rejected] =
            [Outcome::Passed, Outcome::Shown, Outcome::Unverified, Outcome::Rejected]
                .map(|outcome| self.count(outcome));
        [self.tasks().count() - passed - shown - unverified - rejected, shown, unverified, rejected]
    }

    /// Summarises the tasks that are not completed, as in "3 open, 1 rejected".
    pub fn describe_incomplete(&self) -> String {
        let counts = self.incomplete();
        let texts = [
            say!("report.count-open", n = counts[0]),
            say!("grade.first-shown", n = counts[1]),
            say!("report.count-unverified", n = counts[2]),
            say!("report.count-rejected", n = counts[3]),
        ];
        let texts: Vec<String> =
            texts.into_iter().zip(counts).filter_map(|(text, count)| (count > 0).then_some(text)).collect();
        if texts.is_empty() { say!("report.all-verified").to_owned() } else { texts.join(", ") }
    }
}

/// Returns the name and cell of each `module:` column of the CSV. A cell is empty if its metric is unknown or
/// was not assigned. Scripts rely on the names and positions, and other columns follow these in both CSV
/// layouts, so add no column here.
pub(crate) fn csv_columns(report: Option<&ModuleReport>) -> Vec<(String, String)> {
    let mut columns = Vec::new();
    let mut add = |name: &str, value: Option<usize>| {
        columns.push((["module:", name].concat(), value.map(|it| it.to_string()).unwrap_or_default()));
    };
    add("edition", report.map(|it| it.edition.into()));
    let score = |report: &ModuleReport, metric| match metric {
        // `module:first-of` counts only the known first answers, and `module:questions` is the metric's
        // maximum.
        Metric::FirstTry => {
            let known = report.questions().filter_map(|task| task.first).filter(|it| *it != First::Unknown);
            Score::from_results(known.map(|first| first == First::Right))
        }
        _ => report.score(metric),
    };
    let metrics = Metric::ALL.map(|metric| (metric.column(), report.map(|it| score(it, metric))));
    let parts = ModuleMarker::PARTS.map(|id| (id, report.map(|it| it.part_score(id))));
    for (name, score) in metrics.into_iter().chain(parts) {
        let score = score.filter(|score| score.of > 0);
        add(name, score.map(|it| it.count));
        add(&[name, "-of"].concat(), score.map(|it| it.of));
    }
    add("questions", report.map(|it| it.questions().count()));
    add("first-unknown", report.map(ModuleReport::unknown_first_answers));
    for (index, name) in ["open", "shown", "unverified", "rejected"].into_iter().enumerate() {
        add(name, report.map(|it| it.incomplete()[index]));
    }
    for outcome @ LearningOutcome { question, .. } in &OUTCOMES {
        let first = report.and_then(|it| it.outcomes.iter().find(|(own, _)| own.question == *question)?.1);
        let known = first.filter(|first| *first != First::Unknown);
        add(
            &format!("outcome:{question}"),
            report.filter(|_| known.is_some()).map(|it| usize::from(it.is_met(outcome, known))),
        );
    }
    columns
}
