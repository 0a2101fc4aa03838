//! Grades the module in each hand-in, from the marks of its lessons and exercises and from its replayed records.
//!
//! The results are kept apart from the marks, so they never change a hand-in's points.

use lightcone_course::lesson::retired;
use lightcone_course::lesson::syllabus::ENDING;
use lightcone_words::say;

use super::record_replay::{self, Replayer};
use crate::logic::hand_in::format::records::RecordState;
use crate::logic::hand_in::grading::courses::GradedCourse;
use crate::logic::hand_in::report::module_report::{
    ADDED, ActivityResult, ModuleReport, PartResult, TaskResult,
};
use crate::logic::hand_in::report::task_names::AssignedStep;
use crate::logic::hand_in::{First, Gradebook, HandIn, Mark, Outcome, Row, module, records};
use crate::logic::lesson::next::PathItem;
use crate::logic::lesson::next::path::{self, OUTCOMES, PathPart};
use crate::state::stored::recorded_task::RecordedTask;
use crate::state::stored::task::Task;

impl Gradebook {
    /// Returns a gradebook for the lessons that belong to the module but award no points, with their IDs. The
    /// final test is such a lesson in the built-in course.
    pub(super) fn unscored_lessons(&self) -> (Self, Vec<&'static str>) {
        let (mut book, mut all) = (self.ungraded(), Vec::new());
        for (copy, row) in book.rows.iter_mut().zip(&self.rows) {
            let mut lessons = row.module_lessons();
            lessons.retain(|id| !row.is_assigned(id));
            for id in &lessons {
                if !all.contains(id) {
                    all.push(*id);
                }
            }
            copy.course = Some(GradedCourse { lessons, ..GradedCourse::default() });
        }
        (book, all)
    }

    /// Returns the IDs of the lessons that are needed to replay the module's puzzles.
    pub(super) fn puzzle_lessons(&self) -> Vec<&'static str> {
        let mut all = Vec::new();
        for row in &self.rows {
            for item in row.module_parts().into_iter().flat_map(|part| part.items) {
                if let (PathItem::Puzzle(id), Ok(work)) = (item, &row.hand_in)
                    && RecordState::of(&records::best(work, RecordedTask::Puzzle(id)))
                        == RecordState::Replayable
                {
                    all.extend(record_replay::lesson_of(id).filter(|lesson| !all.contains(lesson)));
                }
            }
        }
        all
    }

    /// Returns the results in the module, once the lessons and programs are graded. `unscored` is the same hand-in
    /// in [`Self::unscored_lessons`].
    pub(super) fn report_on(
        &self,
        row: &Row,
        unscored: &Row,
        replayer: &mut Replayer<'_>,
    ) -> Option<ModuleReport> {
        let (work, edition) = (row.hand_in.as_ref().ok()?, row.course.as_ref()?.module?.edition());
        let graded = |lesson: &str| if row.is_assigned(lesson) { row } else { unscored };
        let mut activity = |item: PathItem| {
            let (title, tasks) = match item {
                PathItem::Lesson(id) => (self.lesson_name(id), graded(id).lesson_results(id)),
                PathItem::Exercise(id) => (item.title(), vec![exercise_result(row, work, id)]),
                _ => (item.title(), record_results(item, work, replayer)),
            };
            (!tasks.is_empty()).then_some(ActivityResult { item, title, tasks })
        };
        let mut parts = Vec::new();
        for part in row.module_parts() {
            let activities = part.items.iter().copied().filter_map(&mut activity).collect();
            parts.push(PartResult { id: part.id, title: part.title(), activities });
        }
        let added = row.added_lessons().into_iter().map(PathItem::Lesson);
        let activities = Vec::from_iter(added.filter_map(&mut activity));
        if !activities.is_empty() {
            parts.push(PartResult { id: ADDED, title: say!("report.added"), activities });
        }
        // The first format had no first answers, and also none of these lines.
        let has_first_answers = work.course.is_some()
            || work.module.is_some()
            || !work.student_number.is_empty()
            || row
                .firsts
                .iter()
                .chain(&unscored.firsts)
                .any(|it| matches!(it.2, First::Right | First::Wrong));
        let mut report = ModuleReport { edition, has_first_answers, parts, outcomes: Vec::new() };
        let ending = report.activities().find(|activity| activity.item == PathItem::Lesson(ENDING.id));
        let first = |question: &str| Some(ending?.tasks.iter().find(|task| task.id == question)?.first);
        report.outcomes = OUTCOMES.iter().filter_map(|it| Some((it, first(it.question)?))).collect();
        Some(report)
    }
}

impl Row {
    /// Returns the results in the module, or `None` if the file is unreadable or its course lacks the module.
    pub fn module(&self) -> Option<&ModuleReport> {
        self.module.as_ref()
    }

    pub(crate) fn module_parts(&self) -> Vec<PathPart> {
        let Some(course @ GradedCourse { module: Some(marker), .. }) = &self.course else {
            return Vec::new();
        };
        path::assigned(*marker, &|id| course.is_built_in || course.lessons.contains(&id))
    }

    pub(crate) fn module_lessons(&self) -> Vec<&'static str> {
        self.module_parts().iter().flat_map(PathPart::lessons).collect()
    }

    /// Returns the lessons and tasks that a teacher's course lists besides its parts of the module.
    pub(crate) fn added_lessons(&self) -> Vec<&'static str> {
        let Some(GradedCourse { module: Some(_), is_built_in: false, lessons, .. }) = &self.course else {
            return Vec::new();
        };
        let of_module = self.module_lessons();
        lessons.iter().copied().filter(|id| !of_module.contains(id)).collect()
    }

    fn lesson_results(&self, lesson: &str) -> Vec<TaskResult> {
        let result = |step: &AssignedStep| {
            // Work on a goal that was later replaced may be stored under the replacement's ID.
            let is_of_step = |mark: &&Mark| {
                mark.lesson == lesson
                    && (mark.id == step.id
                        || retired::replaced_by(lesson, &mark.id).is_some_and(|goal| goal.id == step.id))
            };
            let mark = self.marks.iter().filter(is_of_step).min_by_key(|it| it.outcome != Outcome::Passed);
            TaskResult {
                id: step.id.clone(),
                title: step.heading.clone(),
                kind: step.task,
                outcome: mark.map(|mark| mark.outcome),
                first: mark.and_then(|mark| self.first(mark)),
                verdict: mark.map_or(say!("report.open"), Mark::verdict),
            }
        };
        self.steps.iter().filter(|step| step.lesson == lesson).map(result).collect()
    }
}

fn exercise_result(row: &Row, work: &HandIn, id: &str) -> TaskResult {
    let mark = row.marks.iter().find(|mark| mark.task == Task::Program && mark.id == id);
    // A learning platform may have kept the result but not the code.
    let lacks_code = RecordState::of(work.records.get(&records::exercise_key(id))) == RecordState::Solved;
    let (outcome, verdict) = match mark {
        Some(mark) if mark.outcome == Outcome::Passed || !lacks_code => (Some(mark.outcome), mark.verdict()),
        _ if lacks_code => (Some(Outcome::Unverified), say!("grade.unverified")),
        _ => (None, say!("report.open")),
    };
    TaskResult { id: id.to_owned(), title: String::new(), kind: Task::Program, outcome, first: None, verdict }
}

fn record_results(item: PathItem, work: &HandIn, replayer: &mut Replayer<'_>) -> Vec<TaskResult> {
    let mut results = Vec::new();
    for (recorded, task) in RecordedTask::of(item).into_iter().zip(module::tasks(item, work, &[], false)) {
        let outcome = replayer.grade(recorded, &records::best(work, recorded));
        let verdict = match outcome {
            None => say!("report.open"),
            Some(Outcome::Passed) => say!("grade.passed"),
            Some(Outcome::Shown) => say!("report.helped"),
            Some(Outcome::Unverified) => say!("grade.unverified"),
            Some(_) => say!("report.rejected"),
        };
        results.push(TaskResult {
            id: task.id,
            title: task.title,
            kind: Task::Goal,
            outcome,
            first: None,
            verdict,
        });
    }
    results
}
