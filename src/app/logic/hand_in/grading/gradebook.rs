//! The gradebook: a set of hand-ins with the result of each task. `driver` fills it in.

use lightcone_course::lesson::{Lesson, Step, retired};
use lightcone_words::say;

use super::driver::{self, Checker, Status};
use crate::Progress;
use crate::logic::hand_in::format::fixes::GradedCure;
use crate::logic::hand_in::grading::courses::GradedCourse;
use crate::logic::hand_in::report::module_report::ModuleReport;
use crate::logic::hand_in::report::task_names::AssignedStep;
use crate::logic::hand_in::report::task_runs::TaskRun;
use crate::logic::hand_in::{First, HandIn, Submission, Tally, evidence, pasted_html};
use crate::state::stored::task::{Program, Task};

/// The grading result of an attempted task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The learner's work was verified as correct.
    Passed,
    /// The answer is wrong, the run misses the goal, or the program fails.
    Failed,
    /// The submitted answer or run is not one that the step allows.
    Rejected,
    /// The solution was revealed before the learner solved the task.
    Shown,
    /// The task is marked as done, but the grader could not verify it.
    Unverified,
    /// The step has been removed from the lesson.
    Retired,
}

/// A graded task and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// The lesson's ID, or an empty string for a programming exercise.
    pub lesson: &'static str,
    /// The id of the step or exercise.
    pub id: String,
    /// The kind of task.
    pub task: Task,
    /// The result of grading the task.
    pub outcome: Outcome,
}

/// One row of the gradebook: a hand-in file and its results.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Row {
    /// The file's name.
    pub file: String,
    /// The parsed hand-in, or the reason why the file could not be read.
    pub hand_in: Result<HandIn, String>,
    /// The result of each attempted task.
    pub marks: Vec<Mark>,
    /// The result of each attempted challenge, whether or not it is worth a point.
    pub submissions: Vec<Submission>,
    /// The learner's puzzle fixes that the grader has checked.
    pub(crate) fixes: Vec<GradedCure>,
    /// The address (`LESSON/STEP`) of each task on a protocol, and the run that was handed in for it.
    pub(crate) runs: Vec<(String, TaskRun)>,
    /// The category of the first answer to each answered question, as `(lesson ID, step ID, category)`.
    pub(crate) firsts: Vec<(&'static str, String, First)>,
    /// The address (`LESSON/STEP`) and title of each step that has a result.
    pub(crate) titles: Vec<(String, String)>,
    /// The course that this hand-in is graded against. If `None`, every graded lesson counts.
    pub(crate) course: Option<GradedCourse>,
    /// Whether that course is the one that the file names, and not the teacher's.
    pub(crate) has_own_course: bool,
    /// The release inferred from the hand-in's steps, if the file records no course.
    pub(crate) release: Option<usize>,
    /// The maximum points for this hand-in, given its course and the lesson editions that apply.
    pub(crate) tasks: usize,
    /// The lessons graded against an earlier edition, each with the index of that release.
    pub(crate) earlier: Vec<(&'static str, usize)>,
    /// The lessons that were graded against a different edition from the one recorded in the file.
    pub(crate) mismatched: Vec<&'static str>,
    /// The graded steps of the assigned lessons, attempted or not, in the editions that apply.
    pub(crate) steps: Vec<AssignedStep>,
    /// The results in the module. `None` until they are graded, or if the course lacks the module.
    pub(crate) module: Option<ModuleReport>,
}

/// The grading results of a set of hand-ins. Add the files, then grade each lesson of the course, and then
/// the programs.
#[derive(Clone, Debug, Default)]
pub struct Gradebook {
    pub(crate) rows: Vec<Row>,
    /// The IDs of the lessons graded so far.
    pub(crate) lessons: Vec<&'static str>,
    /// The ID of each graded lesson, and its name on the course map.
    pub(crate) names: Vec<(&'static str, String)>,
    /// The challenges graded so far, as `(lesson ID, step ID)`.
    pub(crate) challenges: Vec<(&'static str, String)>,
    /// The IDs of the programming exercises that the graded lessons link to.
    pub(crate) exercises: Vec<String>,
    /// Whether every hand-in's course is an assignment. If so, the CSV omits exercises that were neither
    /// assigned nor handed in.
    pub(crate) is_assignment: bool,
    /// Whether the teacher gave a course, which applies to each row without a course of its own.
    pub(crate) has_teachers_course: bool,
    pub(crate) tasks: usize,
    pub(crate) tallies: Vec<Tally>,
    pub(crate) skipped: Vec<String>,
    /// Whether the problems of the rows, also in CSV files, omit the options of the command line.
    pub is_in_page: bool,
}

impl Gradebook {
    /// Adds a hand-in file, given its contents or the error from reading it.
    pub fn add(&mut self, file: String, text: Result<String, String>) {
        let text = text.map(|text| pasted_html::from_html(&text).unwrap_or(text));
        let hand_in = text.and_then(|text| HandIn::read(&pasted_html::with_plain_spaces(&text)));
        self.rows.push(Row::new(file, hand_in));
    }

    /// Returns one row per file, in the order in which the files were added.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Grades the questions and goals of `lesson` in all hand-ins.
    pub fn grade_lesson(&mut self, lesson: &Lesson) {
        struct Local;
        impl Checker for Local {}
        let _never_cancelled =
            driver::run_to_end(driver::grade_lesson(self, lesson, &mut Local, Status::default()));
    }

    /// Grades a lesson, leaving it to the caller to check the programs that learners corrected.
    /// `passes(step index, source)` returns whether a program passes the counterexample search, or `None` if
    /// there is no verdict.
    pub fn grade_lesson_with(&mut self, lesson: &Lesson, passes: &dyn Fn(usize, &str) -> Option<bool>) {
        let mut grading = self.begin_lesson(lesson);
        self.rows.iter_mut().for_each(|row| grading.grade(row, passes));
        self.finish_lesson(grading);
    }

    /// Returns the distinct exercise solutions to evaluate, as `(exercise ID, source code)`.
    pub fn programs(&self) -> Vec<(String, String)> {
        let mut all = Vec::new();
        for program in self.rows.iter().flat_map(|row| &row.hand_in).flat_map(|it| &it.programs) {
            for text in program.candidates() {
                let entry = (program.exercise.clone(), text.to_owned());
                if !all.contains(&entry) {
                    all.push(entry);
                }
            }
        }
        all
    }

    /// Records whether each entry of [`Gradebook::programs`] passed, given in the same order. `None` means
    /// that the judge gave no verdict.
    pub fn grade_programs(&mut self, verdicts: &[Option<bool>]) {
        let judged = self.programs();
        for Row { hand_in, marks, .. } in &mut self.rows {
            for program in hand_in.iter().flat_map(|it| &it.programs) {
                let verdict = |text: &str| {
                    *verdicts.get(judged.iter().position(|it| it.0 == program.exercise && it.1 == text)?)?
                };
                let outcome = if program.candidates().any(|text| verdict(text) == Some(true)) {
                    Outcome::Passed
                } else if program.candidates().any(|text| verdict(text).is_none()) {
                    Outcome::Unverified
                } else if program.is_shown {
                    Outcome::Shown
                } else if program.is_solved && program.passed.is_empty() {
                    Outcome::Unverified
                } else {
                    Outcome::Failed
                };
                marks.push(Mark { lesson: "", id: program.exercise.clone(), task: Task::Program, outcome });
            }
        }
    }
}

/// Returns the source of every program that is run to grade the corrections `mends`.
pub(super) fn programs_of_mends(lesson: &Lesson, mends: &[(usize, String)]) -> Vec<String> {
    let mut all = Vec::new();
    for (index, text) in mends {
        let retired = retired::replaced_by(lesson.id, &lesson.steps[*index].id);
        all.extend(retired.filter(|goal| goal.is_answered_by(text)).map(|goal| goal.edited(text)));
        all.push(text.clone());
    }
    all
}

impl Row {
    pub(crate) fn new(file: String, hand_in: Result<HandIn, String>) -> Self {
        Self {
            file,
            release: hand_in.as_ref().ok().and_then(HandIn::release),
            hand_in,
            marks: Vec::new(),
            submissions: Vec::new(),
            fixes: Vec::new(),
            runs: Vec::new(),
            firsts: Vec::new(),
            titles: Vec::new(),
            course: None,
            has_own_course: false,
            tasks: 0,
            earlier: Vec::new(),
            mismatched: Vec::new(),
            steps: Vec::new(),
            module: None,
        }
    }

    /// Adds the programs that this learner corrected in `lesson`, each with the index of its step, unless `mends`
    /// has them already.
    pub(super) fn add_mends(&self, lesson: &Lesson, mends: &mut Vec<(usize, String)>) {
        let progress = self.progress_in(lesson);
        for (index, Step { id: step, .. }) in lesson.steps.iter().enumerate() {
            let mend = evidence::program(progress.evidence(lesson.id, step)).map(|text| (index, text));
            mends.extend(mend.filter(|mend| !mends.contains(mend)));
        }
    }

    /// Returns the hand-in's progress, with the steps of `lesson` migrated to their current IDs. It is empty
    /// for an unreadable file.
    pub(crate) fn progress_in(&self, lesson: &Lesson) -> Progress {
        let mut progress = self.hand_in.as_ref().map(|it| it.progress.clone()).unwrap_or_default();
        progress.migrate(lesson.id, &lesson.ids);
        progress
    }
}

impl Program {
    /// Returns the versions of the code that can earn the point. The editor's contents do not count once the
    /// solution has been revealed.
    pub(crate) fn candidates(&self) -> impl Iterator<Item = &str> {
        let draft = if self.is_shown { "" } else { &self.draft };
        [self.passed.as_str(), draft].into_iter().filter(|text| !text.is_empty())
    }
}

impl Mark {
    /// Formats the task's address and result, as `LESSON/STEP: RESULT`.
    pub fn says(&self) -> String {
        [self.lesson, if self.lesson.is_empty() { "" } else { "/" }, &self.id, ": ", self.verdict()].concat()
    }

    pub(crate) fn verdict(&self) -> &'static str {
        match (self.outcome, self.task) {
            (Outcome::Passed, _) => say!("grade.passed"),
            (Outcome::Failed, Task::Question) => say!("grade.wrong-answer"),
            (Outcome::Failed, Task::Goal) => say!("grade.goal-missed"),
            (Outcome::Failed, Task::Program) => say!("grade.program-fails"),
            (Outcome::Rejected, _) => say!("grade.rejected"),
            (Outcome::Shown, _) => say!("grade.shown"),
            (Outcome::Unverified, _) => say!("grade.unverified"),
            (Outcome::Retired, _) => say!("grade.retired"),
        }
    }
}
