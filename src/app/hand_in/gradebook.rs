//! Grades hand-ins: each answer against its lesson, each goal by a replay, and each program by a verdict of the judge.

use lightcone_course::explore::searcher::mend::MendSearch;
use lightcone_course::lesson::{Moment, StagedLesson, Step, practice, puzzle, retired};
use lightcone_course::puzzle::Referee;
use lightcone_words::say;

use super::courses::GradedCourse;
use super::cures::GradedCure;
use super::evidence::{self, ANSWER, OTHER, RUN, SHOWN};
use super::{First, HandIn, Program, Submission, Tally, pasted, problems, puzzles};
use crate::Progress;

/// What is graded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Task {
    /// A step with answers.
    Question,
    /// A step with `solved by`, a `mend`, a `challenge`, a `problem` or a `puzzle`.
    Goal,
    /// An exercise.
    Program,
}

impl Task {
    /// The task of a step, if it has one.
    pub fn of(step: &Step) -> Option<Self> {
        let is_goal = practice::is_problem(step)
            || puzzle::is_puzzle(step)
            || step.moment.as_ref().is_some_and(|it| it.solution.is_some() || it.challenge().is_some());
        if step.choices.is_empty() { is_goal.then_some(Self::Goal) } else { Some(Self::Question) }
    }
}

/// The result of a task that was attempted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outcome {
    /// The check succeeded.
    Passed,
    /// The answer is wrong, the run misses the goal, or the program fails.
    Failed,
    /// The evidence is not something that the step offers.
    Rejected,
    /// The page showed the solution first.
    Shown,
    /// It is marked as done, with nothing to check.
    Unverified,
    /// The lesson no longer has the step.
    Retired,
}

/// A task and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mark {
    /// The id of the lesson; empty for a program.
    pub lesson: &'static str,
    /// The id of the step or exercise.
    pub id: String,
    /// The kind of task.
    pub task: Task,
    /// The result.
    pub outcome: Outcome,
}

/// A file and its marks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Row {
    /// The file's name.
    pub file: String,
    /// What it holds, or why it cannot be read.
    pub hand_in: Result<HandIn, String>,
    /// One for each task that was attempted.
    pub marks: Vec<Mark>,
    /// One for each challenge that was attempted, whether or not it gives a point.
    #[doc(hidden)]
    pub submissions: Vec<Submission>,
    /// One for each cure of a puzzle that was searched.
    pub(super) cures: Vec<GradedCure>,
    /// The first answer to each question that was answered, by lesson and step.
    pub(super) firsts: Vec<(&'static str, String, First)>,
    /// The address and title of each step with a result.
    pub(super) titles: Vec<(String, String)>,
    /// What it is graded against; `None` for every lesson that is graded.
    pub(super) course: Option<GradedCourse>,
    /// The release that its steps tell, if it names no course.
    pub(super) release: Option<usize>,
    /// The points that its course offers, in the editions that count.
    pub(super) tasks: usize,
    /// The lessons of which an earlier edition counts, each with its release.
    pub(super) earlier: Vec<(&'static str, usize)>,
    /// The lessons that were graded against another edition than the file names.
    pub(super) mismatched: Vec<&'static str>,
}

/// The results of several hand-ins. Add the files, then grade each lesson of the course, then the programs.
#[derive(Clone, Debug, Default)]
pub struct Gradebook {
    pub(super) rows: Vec<Row>,
    /// The lessons that were graded.
    pub(super) lessons: Vec<&'static str>,
    /// The challenges that were graded, by lesson and step.
    pub(super) challenges: Vec<(&'static str, String)>,
    /// The exercises that the graded lessons lead to.
    pub(super) exercises: Vec<String>,
    /// Whether all courses are assignments, whose CSV leaves out the exercises that were neither set nor handed in.
    pub(super) is_assignment: bool,
    pub(super) tasks: usize,
    pub(super) tallies: Vec<Tally>,
    pub(super) skipped: Vec<String>,
}

impl Gradebook {
    /// Adds a file by its text, or by the reason why it has none.
    pub fn add(&mut self, file: String, text: Result<String, String>) {
        let hand_in = text.and_then(|text| HandIn::read(&pasted::from_html(&text).unwrap_or(text)));
        self.rows.push(Row::new(file, hand_in));
    }

    /// The files, in the order in which they were added.
    pub fn rows(&self) -> &[Row] {
        &self.rows
    }

    /// Checks the questions and goals of a lesson in all files.
    pub fn grade_lesson(&mut self, lesson: &StagedLesson) {
        self.submit_challenges(lesson);
        let search = |step: &Step| step.moment.as_ref().and_then(Moment::own_mend).map(MendSearch::new);
        let searches: Vec<_> = lesson.lesson.steps.iter().map(search).collect();
        self.grade_lesson_with(lesson, &|place, text| match lesson
            .staging
            .get(place)
            .and_then(|staging| staging.puzzle.as_ref())
        {
            Some(spec) => Referee::new(spec, text).run().holds(),
            None => Some(searches[place].as_ref()?.refute(text).is_none()),
        });
    }

    /// The same, where `passes` gives the search's verdict on a mend or cure of the step at a place, or `None` if there is none.
    #[doc(hidden)]
    pub fn grade_lesson_with(&mut self, lesson: &StagedLesson, passes: &dyn Fn(usize, &str) -> Option<bool>) {
        self.lessons.push(lesson.id);
        self.exercises.extend(lesson.lesson.steps.iter().filter_map(|step| step.exercise.clone()));
        let work =
            |row: &Row| if row.is_set(lesson.id) { row.progress_in(lesson) } else { Progress::default() };
        let works: Vec<Progress> = self.rows.iter().map(work).collect();
        self.tally(lesson, &works);
        for (place, (step, id)) in lesson.lesson.steps.iter().zip(lesson.ids.all()).enumerate() {
            let Some(task) = Task::of(step) else { continue };
            self.tasks += 1;
            self.rows.iter_mut().filter(|row| row.is_set(lesson.id)).for_each(|row| row.tasks += 1);
            if step.moment.as_ref().is_some_and(|moment| moment.challenge().is_some()) {
                self.mark_challenge(lesson.id, id);
                continue;
            }
            // Most of a class finds the same run.
            let mut checked: Vec<(&str, Outcome)> = Vec::new();
            let problem = lesson.staging.get(place).and_then(|staging| staging.problem.as_ref());
            let puzzle = lesson.staging.get(place).and_then(|staging| staging.puzzle.as_deref());
            for (Row { marks, hand_in, cures, .. }, progress) in self.rows.iter_mut().zip(&works) {
                let (evidence, way) = (progress.evidence(lesson.id, id), progress.way(lesson.id));
                let outcome = match checked.iter().find(|(known, _)| *known == evidence) {
                    Some((_, outcome)) => *outcome,
                    None if evidence.is_empty() && way.missed.contains(&place) => Outcome::Failed,
                    None if evidence.is_empty() && way.done.contains(&place) => Outcome::Unverified,
                    None if evidence.is_empty() => continue,
                    // The same evidence may be right for one learner only, so it is not remembered.
                    None if let (Some(spec), Ok(work)) = (problem, &*hand_in) => {
                        problems::check(spec, (lesson.id, id), work, evidence)
                    }
                    None => {
                        let outcome = retired::replaced_by(lesson.id, id)
                            .and_then(|goal| evidence::replay_retired(goal, evidence))
                            .or_else(|| Some(puzzles::check(puzzle?, evidence, &|text| passes(place, text))))
                            .unwrap_or_else(|| check(step, task, evidence, &|text| passes(place, text)));
                        checked.push((evidence, outcome));
                        outcome
                    }
                };
                cures.extend(
                    puzzle.and_then(|spec| GradedCure::of(spec, [lesson.id, "/", id].concat(), evidence)),
                );
                marks.push(Mark { lesson: lesson.id, id: id.clone(), task, outcome });
            }
        }
        for (Row { marks, .. }, progress) in self.rows.iter_mut().zip(&works) {
            // A moved step is graded with its new lesson.
            let steps = progress.records(lesson.id).into_iter();
            for step in steps.filter(|step| step.is_retired && lesson.ids.moved_to(&step.id).is_none()) {
                let is_answer =
                    step.is_missed || evidence::kind(progress.evidence(lesson.id, &step.id)) == ANSWER;
                let task = if is_answer { Task::Question } else { Task::Goal };
                marks.push(Mark { lesson: lesson.id, id: step.id, task, outcome: Outcome::Retired });
            }
        }
        self.note_titles(lesson);
    }

    /// The programs that grading a lesson will run: those with which its goals were mended.
    pub fn mended_texts(&self, lesson: &StagedLesson) -> Vec<String> {
        let mut all = Vec::new();
        for (place, text) in self.mends(lesson) {
            let retired = retired::replaced_by(lesson.id, &lesson.ids.all()[place]);
            all.extend(retired.filter(|goal| goal.is_answered_by(&text)).map(|goal| goal.edited(&text)));
            all.push(text);
        }
        all
    }

    /// The mended texts of a lesson, each with the place of its step, without repeats.
    #[doc(hidden)]
    pub fn mends(&self, lesson: &StagedLesson) -> Vec<(usize, String)> {
        let mut all = Vec::new();
        for progress in self.rows.iter().map(|row| row.progress_in(lesson)) {
            for (place, step) in lesson.ids.all().iter().enumerate() {
                let mend = evidence::program(progress.evidence(lesson.id, step)).map(|text| (place, text));
                all.extend(mend.filter(|mend| !all.contains(mend)));
            }
        }
        all
    }

    /// The exercise and text of each program to judge, without repeats.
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

    /// Takes whether each of [`Gradebook::programs`] passes, in their order; `None` if the judge gave no verdict.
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

impl Row {
    pub(super) fn new(file: String, hand_in: Result<HandIn, String>) -> Self {
        Self {
            file,
            release: hand_in.as_ref().ok().and_then(HandIn::release),
            hand_in,
            marks: Vec::new(),
            submissions: Vec::new(),
            cures: Vec::new(),
            firsts: Vec::new(),
            titles: Vec::new(),
            course: None,
            tasks: 0,
            earlier: Vec::new(),
            mismatched: Vec::new(),
        }
    }

    /// Its progress, with that of a lesson under the present ids of its steps. A damaged file has none.
    pub(super) fn progress_in(&self, lesson: &StagedLesson) -> Progress {
        let mut progress = self.hand_in.as_ref().map(|it| it.progress.clone()).unwrap_or_default();
        progress.follow(lesson.id, &lesson.ids);
        progress
    }
}

impl Program {
    /// The texts that can earn the point. After a solution was shown, the editor's is no longer the learner's.
    pub(super) fn candidates(&self) -> impl Iterator<Item = &str> {
        let draft = if self.is_shown { "" } else { &self.draft };
        [self.passed.as_str(), draft].into_iter().filter(|text| !text.is_empty())
    }
}

impl Mark {
    /// The task's address and its result, in words.
    pub fn says(&self) -> String {
        let result = match (self.outcome, self.task) {
            (Outcome::Passed, _) => say!("grade.passed"),
            (Outcome::Failed, Task::Question) => say!("grade.wrong-answer"),
            (Outcome::Failed, Task::Goal) => say!("grade.goal-missed"),
            (Outcome::Failed, Task::Program) => say!("grade.program-fails"),
            (Outcome::Rejected, _) => say!("grade.rejected"),
            (Outcome::Shown, _) => say!("grade.shown"),
            (Outcome::Unverified, _) => say!("grade.unverified"),
            (Outcome::Retired, _) => say!("grade.retired"),
        };
        [self.lesson, if self.lesson.is_empty() { "" } else { "/" }, &self.id, ": ", result].concat()
    }
}

fn check(step: &Step, task: Task, evidence: &str, passes: evidence::Passes<'_>) -> Outcome {
    match (evidence::kind(evidence), task, &step.moment) {
        (ANSWER, Task::Question, _) => match evidence::choice(evidence).and_then(|it| step.choices.get(it)) {
            Some(choice) if choice.is_right => Outcome::Passed,
            Some(_) => Outcome::Failed,
            None => Outcome::Rejected,
        },
        (RUN, Task::Goal, Some(goal)) => evidence::replay(goal, evidence, passes),
        (ANSWER | RUN | OTHER, ..) => Outcome::Rejected,
        (SHOWN, ..) => Outcome::Shown,
        _ => Outcome::Unverified,
    }
}
