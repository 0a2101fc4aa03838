//! The state of each task of the module. The course map, the hand-in dialog, the report and the SCORM score all
//! count these states.
//!
//! A *task* is a graded step of a lesson, one of the Lab's eight tasks, a puzzle's first round, a practice
//! problem or an exercise. The functions here trust the stored evidence; only the grader replays it.

use lightcone_course::lesson::syllabus::ModuleMarker;

use super::format::records::{RecordState, Records};
use super::points::Tasks;
use super::report::module_report::Score;
use super::weights::Components;
use super::{HandIn, Outcome, problems, records};
use crate::logic::lesson::next::{PathItem, path};
use crate::state::stored::evidence::SOLVED;
use crate::state::stored::recorded_task::RecordedTask;
use crate::state::titles;

/// The state of a task, ordered from worst to best.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum TaskState {
    /// The task is unattempted, skipped or wrongly answered.
    #[default]
    Open,
    /// The learner used a hint or saw the solution before solving the task.
    Shown,
    /// The task is marked as done, but has no evidence that a grader could check.
    Unverified,
    /// The task has evidence of a correct solution.
    Completed,
}

impl TaskState {
    /// Returns the state that corresponds to a grading result.
    pub fn of(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Passed => Self::Completed,
            Outcome::Unverified => Self::Unverified,
            Outcome::Shown => Self::Shown,
            Outcome::Failed | Outcome::Rejected | Outcome::Retired => Self::Open,
        }
    }

    fn of_record(evidence: &str, counts_solved: bool) -> Self {
        match RecordState::of(evidence) {
            RecordState::Replayable => Self::Completed,
            RecordState::Solved if counts_solved => Self::Completed,
            RecordState::Solved | RecordState::Ticked => Self::Unverified,
            RecordState::Shown => Self::Shown,
            RecordState::Open => Self::Open,
        }
    }
}

/// A task of the module, with a learner's result.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ModuleTask {
    /// The ID of the step or exercise, or the key of the record. Empty if the lesson was not loaded.
    pub id: String,
    /// The heading of the step, or the assumption that the Lab's task breaks. Empty for other tasks, and for
    /// steps whose heading is unknown.
    pub title: String,
    /// The learner's result.
    pub state: TaskState,
}

/// Returns the tasks of an activity, each with its state in `work`.
///
/// `lessons` may omit built-in lessons on which the learner has not worked. `counts_solved` accepts tasks whose
/// evidence did not fit in a learning platform's record, and is set only inside a SCORM package.
pub fn tasks(item: PathItem, work: &HandIn, lessons: &[Tasks], counts_solved: bool) -> Vec<ModuleTask> {
    let recorded = |task: RecordedTask| ModuleTask {
        id: task.key(),
        title: match task {
            RecordedTask::Lab(fault) => lightcone_faults::find(fault).map_or(fault, titles::fault).to_owned(),
            _ => String::new(),
        },
        state: TaskState::of_record(&records::best(work, task), counts_solved),
    };
    match item {
        PathItem::Lesson(id) => match lessons.iter().find(|tasks| tasks.lesson == id) {
            Some(tasks) => tasks.states(problems::counted(work), counts_solved),
            None => vec![ModuleTask::default(); Tasks::built_in_points(id).unwrap_or(0)],
        },
        PathItem::Exercise(id) => {
            let state = exercise_state(work, id, counts_solved);
            vec![ModuleTask { id: id.to_owned(), title: String::new(), state }]
        }
        _ => RecordedTask::of(item).into_iter().map(recorded).collect(),
    }
}

fn exercise_state(work: &HandIn, id: &str, counts_solved: bool) -> TaskState {
    match work.programs.iter().find(|program| program.exercise == id) {
        Some(program) if !program.passed.is_empty() => TaskState::Completed,
        _ if work.records.get(&records::exercise_key(id)) == SOLVED => {
            TaskState::of_record(SOLVED, counts_solved)
        }
        Some(program) if program.is_shown => TaskState::Shown,
        Some(program) if program.is_solved => TaskState::Unverified,
        _ => TaskState::Open,
    }
}

/// Returns the number of completed tasks among `tasks`.
pub fn completed(tasks: &[ModuleTask]) -> usize {
    tasks.iter().filter(|task| task.state == TaskState::Completed).count()
}

/// Formats the score of a SCORM package that has a module marker, for `www/scorm/scorm.js`.
///
/// Each activity gets a line with its ID, points, maximum points, tasks answered, steps done, wrong answers and
/// total steps. Its tasks serve as its steps, so a skipped or wrong task keeps the attempt incomplete.
pub fn scorm_scores(items: &[PathItem], work: &HandIn, lessons: &[Tasks]) -> String {
    let line = |item: &PathItem| {
        let id = match *item {
            PathItem::Lesson(id) => id.to_owned(),
            // A lesson's ID cannot contain an underscore, so these IDs are unique.
            PathItem::Lab => "lab_debris".to_owned(),
            PathItem::Puzzle(id) => ["puzzle_", id].concat(),
            PathItem::Problem(kind) => ["problem_", kind.id()].concat(),
            PathItem::Exercise(id) => ["exercise_", id].concat(),
            PathItem::Dare(_) | PathItem::Recap(_) | PathItem::Map => return None,
        };
        let (tasks, way) = (tasks(*item, work, lessons, true), work.progress.way(&id));
        let answered = tasks.iter().filter(|task| task.state != TaskState::Open).count();
        let (done, steps) = match item {
            _ if tasks.is_empty() => (way.done.len(), way.steps),
            // These can still be earned after a hint, and a platform may stop recording a completed attempt.
            PathItem::Lab | PathItem::Puzzle(_) | PathItem::Problem(_) => (completed(&tasks), tasks.len()),
            _ => (answered, tasks.len()),
        };
        Some(format!("{id} {} {} {answered} {done} 0 {steps}\n", completed(&tasks), tasks.len()))
    };
    items.iter().filter_map(line).collect()
}

/// Returns the results from which a SCORM package computes its weighted grade. `items` are the module's activities,
/// and `added` the course's other lessons, whose points count only as tasks.
pub fn scorm_components(
    items: &[PathItem],
    added: &[PathItem],
    work: &HandIn,
    lessons: &[Tasks],
) -> Components {
    let mut all = Components::default();
    let add =
        |sum: &mut Score, more: Score| *sum = Score { count: sum.count + more.count, of: sum.of + more.of };
    for item in items.iter().chain(added) {
        let tasks = tasks(*item, work, lessons, true);
        let score = Score { count: completed(&tasks), of: tasks.len() };
        add(&mut all.tasks, score);
        if let PathItem::Exercise(_) = item {
            add(&mut all.exercises, score);
        }
        if let Some(lesson) = lessons.iter().find(|it| *item == PathItem::Lesson(it.lesson))
            && !added.contains(item)
        {
            add(&mut all.first_answers, lesson.first_answers(problems::counted(work)));
        }
    }
    all
}

impl HandIn {
    /// Sets the module that this work answers, and keeps only the records of its tasks. `None` removes all records.
    ///
    /// Older evidence for those tasks becomes records, so call this before removing lessons or the backup.
    pub fn set_module(&mut self, module: Option<ModuleMarker>) {
        let mut kept = Records::default();
        let parts = module.map(|marker| path::assigned(marker, &|_| true)).unwrap_or_default();
        for item in parts.into_iter().flat_map(|part| part.items) {
            for task in RecordedTask::of(item) {
                kept.offer(&task.key(), &records::best(self, task));
            }
            if let PathItem::Exercise(id) = item {
                let key = records::exercise_key(id);
                kept.offer(&key, self.records.get(&key));
            }
        }
        (self.module, self.records) = (module, kept);
    }
}
