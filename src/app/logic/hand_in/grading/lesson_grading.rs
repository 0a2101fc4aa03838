//! Grades one lesson, a hand-in at a time. Answers are compared with the lesson, and goals are verified by replay.

use std::collections::BTreeMap;

use lightcone_course::lesson::{Lesson, Step, retired};

use crate::Progress;
use crate::logic::hand_in::format::fixes::GradedCure;
use crate::logic::hand_in::report::task_runs::TaskRun;
use crate::logic::hand_in::{Gradebook, Mark, Outcome, Row, Tally, evidence, problems, puzzles};
use crate::state::stored::evidence::{ANSWER, OTHER, RUN, SHOWN};
use crate::state::stored::task::Task;

/// Returns whether the program for the step with this index passes its check, or `None` if there is no verdict.
type Passes<'a> = &'a dyn Fn(usize, &str) -> Option<bool>;

/// The state of grading one lesson for a class.
pub(super) struct LessonGrading<'l> {
    lesson: &'l Lesson,
    /// The results by step index and evidence, since most of a class submits the same run.
    checked: BTreeMap<(usize, String), Outcome>,
    /// The first answers to each step.
    tallies: Vec<Tally>,
}

impl Gradebook {
    pub(super) fn begin_lesson<'l>(&mut self, lesson: &'l Lesson) -> LessonGrading<'l> {
        let steps = &lesson.steps;
        self.lessons.push(lesson.id);
        self.exercises.extend(steps.iter().filter_map(|step| step.exercise.clone()));
        self.tasks += steps.iter().filter_map(Task::of).count();
        LessonGrading { lesson, checked: BTreeMap::new(), tallies: Tally::of_steps(lesson) }
    }

    pub(super) fn finish_lesson(&mut self, grading: LessonGrading<'_>) {
        self.tallies.extend(grading.tallies.into_iter().filter(Tally::is_answered));
        self.note_titles(grading.lesson);
    }
}

impl LessonGrading<'_> {
    /// Adds the results of the lesson to `row`, if the lesson was assigned. Its challenges must be graded already.
    pub(super) fn grade(&mut self, row: &mut Row, passes: Passes<'_>) {
        let lesson = self.lesson;
        if !row.is_assigned(lesson.id) {
            return;
        }
        let progress = row.progress_in(lesson);
        for (index, step) in lesson.steps.iter().enumerate() {
            let id = &step.id;
            let Some(task) = Task::of(step) else { continue };
            row.tasks += 1;
            row.firsts
                .extend(self.tallies[index].add(&progress, index).map(|it| (lesson.id, id.clone(), it)));
            let outcome = match step.task.challenge() {
                Some(_) => row.submission(lesson.id, id).map(|it| it.outcome),
                None => self.outcome(row, &progress, index, passes),
            };
            let Some(outcome) = outcome else { continue };
            if let Some(spec) = step.task.puzzle() {
                let address = [lesson.id, "/", id].concat();
                row.fixes.extend(GradedCure::of(spec, address, progress.evidence(lesson.id, id)));
            }
            let run = TaskRun::of(step, progress.evidence(lesson.id, id));
            row.runs.extend(run.map(|run| ([lesson.id, "/", id].concat(), run)));
            row.marks.push(Mark { lesson: lesson.id, id: id.clone(), task, outcome });
        }
        // A moved step is graded with its new lesson.
        let steps = progress.records(lesson.id).into_iter();
        for step in steps.filter(|step| step.is_retired && lesson.ids.moved_to(&step.id).is_none()) {
            let is_answer =
                step.is_missed || evidence::kind(progress.evidence(lesson.id, &step.id)) == ANSWER;
            let task = if is_answer { Task::Question } else { Task::Goal };
            row.marks.push(Mark { lesson: lesson.id, id: step.id, task, outcome: Outcome::Retired });
        }
    }

    /// Returns the result of the step at `index`, or `None` if it was not attempted.
    fn outcome(
        &mut self,
        row: &Row,
        progress: &Progress,
        index: usize,
        passes: Passes<'_>,
    ) -> Option<Outcome> {
        let lesson = self.lesson;
        let step = &lesson.steps[index];
        let id = &step.id;
        let evidence = progress.evidence(lesson.id, id);
        if evidence.is_empty() {
            let way = progress.way(lesson.id);
            let failed = way.missed.contains(&index).then_some(Outcome::Failed);
            return failed.or(way.done.contains(&index).then_some(Outcome::Unverified));
        }

        // A personal problem's evidence may be correct for only one learner, so it is not cached.
        if let (Some(spec), Ok(work)) = (step.task.problem(), &row.hand_in) {
            return Some(problems::check(spec, (lesson.id, id), work, evidence));
        }
        let passes = |text: &str| passes(index, text);
        Some(*self.checked.entry((index, evidence.to_owned())).or_insert_with(|| {
            retired::replaced_by(lesson.id, id)
                .and_then(|goal| evidence::replay_retired(goal, evidence))
                .or_else(|| Some(puzzles::check(step.task.puzzle()?, evidence, &passes)))
                .unwrap_or_else(|| check(step, evidence, &passes))
        }))
    }
}

fn check(step: &Step, evidence: &str, passes: evidence::Passes<'_>) -> Outcome {
    match (evidence::kind(evidence), Task::of(step), &step.run) {
        (ANSWER, Some(Task::Question), _) => {
            match evidence::choice(evidence).and_then(|it| step.text.choices.get(it)) {
                Some(choice) if choice.is_right => Outcome::Passed,
                Some(_) => Outcome::Failed,
                None => Outcome::Rejected,
            }
        }
        (RUN, Some(Task::Goal), Some(goal)) => evidence::replay(goal, &step.task, evidence, passes),
        (ANSWER | RUN | OTHER, ..) => Outcome::Rejected,
        (SHOWN, ..) => Outcome::Shown,
        _ => Outcome::Unverified,
    }
}
