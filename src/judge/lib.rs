//! Checks a learner's Rust solution to an exercise: a Lamport clock, a vector clock, causal delivery, a
//! lease, a leader election or a replicated register.
//!
//! [`Exercise::judge`] first tries all small runs, so that a mistake is shown by the smallest run that
//! exposes it. It then tries one random run per seed and shrinks failures. Happens-before is computed from
//! the run's own steps, not from a reference clock. The [`Verdict`] depends only on the source code and the
//! seeds.
//!
//! [`Exercise::report`] adds an example run with the learner's timestamps, and the results of the learner's
//! tests. [`answer`] handles requests to the page's worker, and [`sandbox`] runs the handlers of a learner's
//! own protocol.
//!
//! Each exercise consists of a module, an entry in [`ALL`], and a folder under `exercises/` with starter
//! code, correct solutions and typical mistakes. A test checks that the judge tells them apart.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod chance;
mod clocks;
mod elector;
mod inbox;
mod lease;
mod replica;
pub mod sandbox;
mod shrink;
#[cfg(test)]
mod tests;

use std::ops::Range;

use lightcone_interpreter::{Diagnostic, DiagnosticKind, Outcome, Program, Tested};
pub use lightcone_interpreter::{MAX_BYTES, MAX_TYPE_PARTS};
use lightcone_words::{say, translate, translated};

pub use lightcone_exercises::{
    Answer, Ask, FailedClaim, Kind, Line, Partition, Report, Run, SourceError, Step, TITLES, Task, Test,
    Verdict,
};

/// This package's catalogue of translatable strings, used by `say!`.
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// A programming exercise: its description, starter code and checker.
pub struct Exercise {
    /// The ID that identifies the exercise in links and on the command line.
    pub id: &'static str,
    /// The exercise's display title.
    pub title: &'static str,
    /// A short description of what the learner must implement and what must be guaranteed.
    pub task: &'static str,
    /// The property that a passing solution satisfies. The text completes a sentence that tells the learner
    /// what held in all tested runs.
    pub promised: &'static str,
    /// The starter code, with placeholders for the learner to fill in.
    pub given: &'static str,
    /// Two hints, the less revealing one first.
    pub hints: [&'static str; 2],
    /// A description of the example run, independent of the learner's code.
    pub story: &'static str,
    /// The source code of a model solution, shown on request.
    pub solution: &'static str,
    /// The types and function signatures that a solution must define, as Rust source.
    demands: &'static str,
    /// Names of the fields that the judge sets and that the learner's code must not assign to.
    read_only_fields: &'static [&'static str],
    judge: fn(&Program, Range<u64>) -> Result<JudgeOutcome, Diagnostic>,
    /// Executes the example run, stopping early at a function that is not yet implemented.
    example: fn(&Program) -> Result<Example, Diagnostic>,
    /// Returns advice on a passing solution that departs from the usual convention.
    remark: fn(&Program) -> Option<String>,
}

/// The result of an exercise's example run: the run itself, or the claim that it violates.
pub(crate) type Example = Result<Run, Box<FailedClaim>>;

/// Node names for the example runs of the clock, delivery and replica exercises. A partition separates the
/// first two from the last two.
pub(crate) const SATELLITES: [&str; 4] = ["Vega", "Lyra", "Orion", "Draco"];

/// The outcome of testing a solution that compiles: a counterexample or a pass.
#[derive(Debug)]
pub(crate) enum JudgeOutcome {
    Broken(FailedClaim),
    /// No violation was found. Holds the number of random runs and the largest number of nodes tested.
    Kept(u64, usize),
}

/// The default seeds, each of which generates one random run.
pub const SEEDS: Range<u64> = 0..1_000;

/// Maximum number of interpreter steps per testing phase, which is about a second of work in a browser. The
/// exhaustive small runs form one phase, and the random runs another.
pub(crate) const STEPS: u64 = 10_000_000;

/// The smallest values that overflow `i16`, `u16`, `i32` and `u32`.
pub(crate) const OVERFLOW_VALUES: [u64; 4] = [1 << 15, 1 << 16, 1 << 31, 1 << 32];

/// All exercises, in the order of [`TITLES`].
pub const ALL: [&Exercise; 6] =
    [&clocks::LAMPORT, &clocks::VECTOR, &inbox::CAUSAL, &lease::LEASE, &elector::ELECTOR, &replica::REPLICA];

impl Exercise {
    /// Returns the exercise with the given ID, if any.
    #[must_use]
    pub fn find(id: &str) -> Option<&'static Self> {
        ALL.into_iter().find(|it| it.id == id)
    }

    /// Returns the exercise named in a source comment such as `// exercise: lamport`.
    #[must_use]
    pub fn of(text: &str) -> Option<&'static Self> {
        let named = |line: &str| {
            line.trim().strip_prefix("//")?.trim().strip_prefix("exercise:").map(str::trim).map(str::to_owned)
        };
        Self::find(&text.lines().find_map(named)?)
    }

    /// Tests the solution in `text` against all small runs and one random run per seed.
    ///
    /// ```
    /// use std::assert_matches;
    ///
    /// use lightcone_judge::{Exercise, SEEDS, Verdict};
    ///
    /// let lamport = Exercise::find("lamport").unwrap();
    /// assert_matches!(lamport.judge(lamport.solution, SEEDS), Verdict::Kept { .. });
    /// assert_matches!(lamport.judge(lamport.given, SEEDS), Verdict::Unwritten(_));
    /// ```
    #[must_use]
    pub fn judge(&self, text: &str, seeds: Range<u64>) -> Verdict {
        match self.read(text) {
            Ok(program) => self.judge_with_example(&program, seeds).0,
            Err(fault) => self.refused(fault),
        }
    }

    /// Tests a solution like [`Exercise::judge`], and also executes the example run and the solution's own
    /// tests.
    #[must_use]
    pub fn report(&self, text: &str, seeds: Range<u64>) -> Report {
        let program = match self.read(text) {
            Ok(program) => program,
            Err(fault) => {
                return Report {
                    verdict: self.refused(fault),
                    example: None,
                    tests: Vec::new(),
                    remark: None,
                };
            }
        };
        let (verdict, example) = self.judge_with_example(&program, seeds);
        let remark = match verdict {
            Verdict::Kept { .. } => (self.remark)(&program),
            Verdict::Broken(_) => program
                .warning()
                .map(|Diagnostic { at, what, help, .. }| say!("judge.warning", line = at.line, what, help)),
            Verdict::Refused(_) | Verdict::Unwritten(_) => None,
        };
        // If the solution is rejected, every test would only repeat the same error.
        let tests = match verdict {
            Verdict::Refused(_) => Vec::new(),
            _ => lightcone_interpreter::run_tests(text).into_iter().map(test).collect(),
        };
        Report { verdict, example, tests, remark }
    }

    /// Compiles a solution and checks that it has the required types and signatures.
    fn read(&self, text: &str) -> Result<Program, Diagnostic> {
        Program::read(text).and_then(|program| program.demand(self.demands).map(|()| program))
    }

    fn judge_with_example(&self, program: &Program, seeds: Range<u64>) -> (Verdict, Option<Run>) {
        let judged = (self.judge)(program, seeds).and_then(|found| match found {
            JudgeOutcome::Broken(broken) => Ok((Verdict::Broken(Box::new(broken)), None)),
            JudgeOutcome::Kept(runs, nodes) => Ok(match (self.example)(program)? {
                Ok(run) => (Verdict::Kept { runs, nodes }, Some(run)),
                Err(broken) => (Verdict::Broken(broken), None),
            }),
        });
        judged.unwrap_or_else(|fault| match fault.when {
            DiagnosticKind::Reading => (self.refused(fault), None),
            DiagnosticKind::Unwritten => {
                let run = (self.example)(program).ok().and_then(Result::ok);
                (Verdict::Unwritten(mistake(fault)), run.filter(Run::has_printed))
            }
            // A node failed during initialisation.
            DiagnosticKind::Running
            | DiagnosticKind::Endless
            | DiagnosticKind::Spent
            | DiagnosticKind::Deep
            | DiagnosticKind::Full => {
                let broken = FailedClaim {
                    claim: translated!("judge.begins").to_owned(),
                    why: say!("judge.stops-at-once", what = fault.what),
                    run: Run { printed: program.take_printed(), ..Run::default() },
                    seed: None,
                    fault: Some(mistake(fault)),
                };
                (Verdict::Broken(Box::new(broken)), None)
            }
        })
    }

    fn refused(&self, fault: Diagnostic) -> Verdict {
        let mut mistake = mistake(fault);
        let is_kept = |name: &&&str| mistake.what.contains(&format!("assign to `self.{name}"));
        if let Some(name) = self.read_only_fields.iter().find(is_kept) {
            mistake.help = say!("judge.kept", name);
        }
        Verdict::Refused(mistake)
    }
}

/// Handles a request from the page. Judges the submitted code with the default seeds or, if there is none,
/// returns the exercise's description.
#[must_use]
pub fn answer(ask: &Ask) -> Answer {
    match (Exercise::find(&ask.exercise), &ask.text) {
        (None, _) => Answer::Unknown,
        (Some(exercise), Some(text)) => Answer::Judged(exercise.report(text, SEEDS)),
        (Some(exercise), None) => Answer::Task(Task {
            title: translate(exercise.title).to_owned(),
            task: translate(exercise.task).to_owned(),
            promised: translate(exercise.promised).to_owned(),
            given: exercise.given.to_owned(),
            hints: exercise.hints.map(translate).map(str::to_owned).into(),
            story: translate(exercise.story).to_owned(),
            solution: exercise.solution.to_owned(),
        }),
    }
}

/// Converts an interpreter diagnostic to its serialisable form.
fn mistake(fault: Diagnostic) -> SourceError {
    SourceError { line: fault.at.line, column: fault.at.column, what: fault.what, help: fault.help }
}

/// Converts the result of a learner's test to its serialisable form.
fn test(Tested { name, outcome, printed }: Tested) -> Test {
    let (passed, says) = match outcome {
        Outcome::Passed => (Some(true), say!("judge.test.passed", name)),
        Outcome::Failed(fault) => (Some(false), say!("judge.test.failed", name, fault)),
        Outcome::NotRun(fault) => (None, say!("judge.test.not-run", name, fault)),
    };
    Test { passed, says, printed }
}

/// Calls `start` for each of `nodes` nodes. Returns their initial states and the lines that they printed.
pub(crate) fn start_all<T>(
    program: &Program,
    nodes: usize,
    start: impl Fn(usize) -> Result<T, Diagnostic>,
) -> Result<(Vec<T>, Vec<String>), Diagnostic> {
    let (mut started, mut printed) = (Vec::with_capacity(nodes), Vec::new());
    for me in 0..nodes {
        started.push(start(me)?);
        printed.extend(program.take_printed());
    }
    Ok((started, printed))
}
