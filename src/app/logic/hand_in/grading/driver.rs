//! The grading procedure, shared by the page and the command line.
//!
//! [`grade`] decides what is checked and in which order. Its [`Host`] loads lessons and runs learners' code.
//! The procedure is asynchronous so that the page can use workers, and can redraw between two hand-ins.

#![expect(async_fn_in_trait, reason = "grading runs on one thread, so its futures need not be `Send`")]

use std::collections::BTreeMap;
use std::pin::pin;
use std::task::{Context, Poll, Waker};

use lightcone_course::challenge::{self, Score};
use lightcone_course::explore::searcher::mend::MendSearch;
use lightcone_course::lesson::{Lesson, syllabus};
use lightcone_course::puzzle::FixVerifier;
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_words::say;

use super::courses::{GradedCourse, Scope};
use super::gradebook::programs_of_mends;
use super::record_replay::Replayer;
use crate::logic::address::task_link;
use crate::logic::hand_in::Gradebook;

/// The result of checking a learner's program. A passing challenge has its score as `T`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict<T = ()> {
    /// The program is correct.
    Passed(T),
    /// The program does not compile, or is wrong.
    Failed,
    /// The check could not run, or could not decide.
    Undecided,
}

impl From<Option<bool>> for Verdict {
    fn from(passes: Option<bool>) -> Self {
        passes.map_or(Self::Undecided, |passes| if passes { Self::Passed(()) } else { Self::Failed })
    }
}

impl Verdict {
    fn passes(self) -> Option<bool> {
        (self != Self::Undecided).then_some(self != Self::Failed)
    }
}

/// The reason why grading ended without results.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The user cancelled grading.
    Cancelled,
    /// A lesson failed to load, for this reason. Without it, every total would be wrong.
    NoLesson(String),
}

/// The stages of grading, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Checks the course's lessons, each in all hand-ins.
    #[default]
    Lessons,
    /// Runs the distinct solutions of the exercises.
    Exercises,
    /// Replays the module's records, and writes each hand-in's report.
    HandIns,
}

/// How far grading has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Status {
    /// The current stage.
    pub stage: Stage,
    /// The number of the lesson, program or hand-in that is being checked, counting from 1.
    pub number: usize,
    /// The number of lessons, programs or hand-ins in this stage.
    pub total: usize,
}

impl Status {
    /// Describes the status in one line.
    pub fn describe(self) -> String {
        let Self { number: n, total: all, .. } = self;
        match self.stage {
            Stage::Lessons => say!("grade.checking-lesson", n, all),
            Stage::Exercises => say!("grade.checking-program", n, all),
            Stage::HandIns => say!("grade.checking-hand-in", n, all),
        }
    }
}

/// Runs the programs in lessons. The default methods run them on the calling thread.
pub trait Checker {
    /// Reports progress between two short pieces of work.
    ///
    /// # Errors
    /// Returns [`Stop::Cancelled`] to end grading.
    async fn pause(&mut self, _status: Status) -> Result<(), Stop> {
        Ok(())
    }

    /// Prepares a program that a replay is about to run.
    async fn prepare(&mut self, _text: &str) {}

    /// Tests the program in `run`, which is the first run of a challenge.
    async fn challenge(&mut self, run: RunSpec) -> Verdict<Score> {
        let compiles = run.program().is_some_and(|text| sandbox::check(text).is_ok());
        let pass = compiles.then(|| challenge::passes(&run, None)).flatten();
        pass.map_or(Verdict::Failed, |pass| Verdict::Passed(pass.score))
    }

    /// Searches for a counterexample to each of `texts`, which correct the program of one lesson step.
    async fn corrections(&mut self, solution: &RunSpec, texts: &[String]) -> Vec<Verdict> {
        let search = MendSearch::new(solution);
        texts.iter().map(|text| Some(search.refute(text).is_none()).into()).collect()
    }

    /// Verifies a fix to a puzzle.
    async fn puzzle_fix(&mut self, mut verifier: FixVerifier) -> Verdict {
        verifier.run().holds().into()
    }
}

/// Supplies the lessons, and the judge of the exercises.
pub trait Host: Checker {
    /// Returns whether the lesson `id` is available, although the grader's course does not list it.
    fn has_lesson(&self, id: &str) -> bool;

    /// Loads a lesson, preferring the teacher's file to the built-in one.
    ///
    /// # Errors
    /// This and the other loaders return the reason why the lesson is missing or invalid.
    async fn lesson(&mut self, id: &str) -> Result<Lesson, String>;

    /// Loads a built-in challenge, or returns `None` if only a teacher's version is available.
    async fn built_in_challenge(&mut self, id: &str) -> Option<Result<Lesson, String>>;

    /// Loads an earlier edition of a lesson, given its path relative to `www`.
    async fn edition(&mut self, file: &str) -> Result<Lesson, String>;

    /// Judges a solution of the exercise `id`.
    async fn exercise(&mut self, id: &str, text: &str) -> Verdict;
}

/// Grades all hand-ins in `book`. `own` is the grader's course, and `scope` says which hand-ins it applies to.
///
/// # Errors
/// Fails if a lesson cannot be loaded or the host cancels. `book` is then only partly graded.
pub async fn grade(
    book: &mut Gradebook,
    own: &GradedCourse,
    scope: Scope,
    host: &mut impl Host,
) -> Result<(), Stop> {
    book.limit_tasks(own, scope);
    let scored = book.assign(own, scope, &|id| host.has_lesson(id));
    let mut challenges =
        if includes_challenges(book, own, scope) { book.begun_challenges() } else { Vec::new() };
    challenges.retain(|id| !scored.contains(id));
    let (mut unscored_book, unscored) = book.unscored_lessons();

    let total = scored.len() + challenges.len() + unscored.len();
    let mut status = Status { stage: Stage::Lessons, number: 0, total };
    for id in scored {
        status.number += 1;
        match grade_in_all_editions(book, id, host, status).await {
            // Any hand-in can name a task that does not load. The report then lists it as absent.
            Err(Stop::NoLesson(_)) if task_link::is_task(id) && !own.lessons.contains(&id) => {}
            result => result?,
        }
    }
    for id in challenges {
        status.number += 1;
        if let Some(lesson) = host.built_in_challenge(id).await {
            grade_challenges(book, &lesson.map_err(Stop::NoLesson)?, host, status).await?;
        }
    }
    for id in unscored {
        status.number += 1;
        grade_in_all_editions(&mut unscored_book, id, host, status).await?;
    }
    grade_exercises(book, host).await?;
    grade_module(book, unscored_book, host).await
}

/// Runs a grading procedure whose host never waits, as on the command line.
pub fn run_to_end<T>(procedure: impl Future<Output = T>) -> T {
    let mut procedure = pin!(procedure);
    loop {
        if let Poll::Ready(result) = procedure.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result;
        }
    }
}

/// Returns whether a hand-in may be graded against the built-in course, which reports challenges without
/// awarding points for them.
fn includes_challenges(book: &Gradebook, own: &GradedCourse, scope: Scope) -> bool {
    scope == Scope::BuiltIn
        || own.lessons.iter().copied().eq(syllabus::topics().map(|topic| topic.id))
        || scope == Scope::Unnamed && book.rows.iter().any(|row| row.names_other_course(own))
}

async fn grade_in_all_editions(
    book: &mut Gradebook,
    id: &str,
    host: &mut impl Host,
    status: Status,
) -> Result<(), Stop> {
    host.pause(status).await?;
    let lesson = host.lesson(id).await.map_err(Stop::NoLesson)?;
    grade_lesson(book, &lesson, host, status).await?;
    for mut work in book.earlier_work(&lesson) {
        let archived = host.edition(&work.file()).await.map_err(Stop::NoLesson)?;
        grade_lesson(&mut work.book, &archived, host, status).await?;
        book.count_earlier(&lesson, work);
    }
    Ok(())
}

/// Checks the programs that learners wrote in `lesson`, and then grades the lesson in each hand-in.
pub(super) async fn grade_lesson(
    book: &mut Gradebook,
    lesson: &Lesson,
    checker: &mut impl Checker,
    status: Status,
) -> Result<(), Stop> {
    let mut mends = Vec::new();
    for row in &book.rows {
        checker.pause(status).await?;
        row.add_mends(lesson, &mut mends);
    }
    for text in programs_of_mends(lesson, &mends) {
        checker.pause(status).await?;
        checker.prepare(&text).await;
    }
    prepare_puzzles(lesson, checker).await;
    grade_challenges(book, lesson, checker, status).await?;

    let mut verdicts = BTreeMap::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let texts = Vec::from_iter(mends.iter().filter(|it| it.0 == index).map(|it| it.1.clone()));
        if let Some(spec) = step.task.puzzle() {
            for text in book.fixes(lesson, index) {
                checker.pause(status).await?;
                let verdict = checker.puzzle_fix(FixVerifier::new(spec, &text)).await;
                verdicts.insert((index, text), verdict);
            }
        } else if let Some(solution) = step.task.own_mend()
            && !texts.is_empty()
        {
            let results = checker.corrections(solution, &texts).await;
            verdicts.extend(texts.into_iter().map(|text| (index, text)).zip(results));
        }
    }

    let passes = |index, text: &str| verdicts.get(&(index, text.to_owned()))?.passes();
    let mut grading = book.begin_lesson(lesson);
    for index in 0..book.rows.len() {
        checker.pause(status).await?;
        grading.grade(&mut book.rows[index], &passes);
    }
    book.finish_lesson(grading);
    Ok(())
}

async fn prepare_puzzles(lesson: &Lesson, checker: &mut impl Checker) {
    for spec in lesson.steps.iter().filter_map(|step| step.task.puzzle()) {
        checker.prepare(&spec.version(spec.attacked()).text).await;
    }
}

async fn grade_challenges(
    book: &mut Gradebook,
    lesson: &Lesson,
    checker: &mut impl Checker,
    status: Status,
) -> Result<(), Stop> {
    let mut verdicts = Vec::new();
    for run in book.submissions(lesson) {
        checker.pause(status).await?;
        verdicts.push(checker.challenge(run).await);
    }
    book.grade_challenges(lesson, &verdicts);
    Ok(())
}

async fn grade_exercises(book: &mut Gradebook, host: &mut impl Host) -> Result<(), Stop> {
    let programs = book.programs();
    let mut verdicts = Vec::new();
    for (number, (id, text)) in (1..).zip(&programs) {
        host.pause(Status { stage: Stage::Exercises, number, total: programs.len() }).await?;
        verdicts.push(host.exercise(id, text).await.passes());
    }
    book.grade_programs(&verdicts);
    Ok(())
}

/// Writes each hand-in's report on the module. `unscored` holds the results of the lessons without points.
async fn grade_module(book: &mut Gradebook, unscored: Gradebook, host: &mut impl Host) -> Result<(), Stop> {
    let mut puzzles = Vec::new();
    for id in book.puzzle_lessons() {
        let lesson = host.lesson(id).await.map_err(Stop::NoLesson)?;
        prepare_puzzles(&lesson, host).await;
        puzzles.push(lesson);
    }
    let mut replayer = Replayer::new(&puzzles);
    book.names.extend(unscored.names);
    for (index, row) in unscored.rows.iter().enumerate() {
        host.pause(Status { stage: Stage::HandIns, number: index + 1, total: book.rows.len() }).await?;
        book.rows[index].module = book.report_on(&book.rows[index], row, &mut replayer);
        book.rows[index].mismatched.extend(&row.mismatched);
    }
    unscored.tallies.into_iter().for_each(|tally| book.merge_tally(tally));
    Ok(())
}
