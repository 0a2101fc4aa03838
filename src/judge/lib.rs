//! Judges a learner's Rust: Lamport's clock, a vector clock, causal delivery, a lease or an election.
//!
//! [`Exercise::judge`] tries all small runs first, so that a mistake is shown by the smallest run that has it. It then tries one
//! random run for each seed and shrinks the first failure. Happens-before comes from the run's own steps, not from a second
//! clock. The [`Verdict`] depends only on the text and the seeds. [`Exercise::report`] adds an example run with the
//! learner's stamps and the outcomes of the learner's tests. [`answer`] serves the page's worker, and [`sandbox`] runs the
//! handlers of a learner's own protocol.
//!
//! An exercise is a module here, an entry in [`ALL`], and a folder below `exercises/` with the given text, right solutions and
//! typical mistakes. A test checks that the judge tells those apart.

// The tests of this package are native. Those for WebAssembly are in `tests/web`.
#![cfg(not(all(any(test, doctest), target_arch = "wasm32")))]

mod chance;
mod clocks;
mod elector;
mod inbox;
mod lease;
pub mod sandbox;
mod shrink;
#[cfg(test)]
mod tests;

use std::ops::Range;

use lightcone_interpreter::{Diagnostic, Outcome, Program, Tested, When};
#[doc(hidden)]
pub use lightcone_interpreter::{MAX_BYTES, MAX_TYPE_PARTS};
use lightcone_words::{say, translate, translated};

pub use lightcone_exercises::{
    Answer, Ask, Broken, Kind, Line, Mistake, Partition, Report, Run, Step, TITLES, Task, Test, Verdict,
};

/// The texts of this package, for `say!`.
#[doc(hidden)]
pub const WORDS: lightcone_words::Catalogue = lightcone_words::catalogue!(include_str!("words.txt"));
use lightcone_words::english as plain_text;

/// Something to write.
pub struct Exercise {
    /// How links and commands name it.
    pub id: &'static str,
    /// Its title.
    pub title: &'static str,
    /// What is to be written, and what is promised, in a few sentences.
    pub task: &'static str,
    /// What was kept, if no run breaks it: the end of a sentence about all runs.
    pub promised: &'static str,
    /// The text to begin with, with gaps where something is missing.
    pub given: &'static str,
    /// Two hints, the milder one first.
    pub hints: [&'static str; 2],
    /// What happens in the example run, whatever the learner's code does.
    pub story: &'static str,
    /// A solution, for those who ask for one.
    pub solution: &'static str,
    /// What is called, as signatures.
    demands: &'static str,
    /// Fields that the judge sets; a function that changes them has misunderstood its task.
    kept: &'static [&'static str],
    judge: fn(&Program, Range<u64>) -> Result<Found, Diagnostic>,
    /// Plays the example run, as far as the functions are written.
    example: fn(&Program) -> Result<Example, Diagnostic>,
}

/// The example run, or the promise that it breaks.
pub(crate) type Example = Result<Run, Box<Broken>>;

/// The nodes of the example runs for clocks and delivery. A partition cuts the last two off from the first two.
pub(crate) const SATELLITES: [&str; 4] = ["Vega", "Lyra", "Orion", "Draco"];

/// What came of judging a program that can be called.
pub(crate) enum Found {
    Broken(Broken),
    /// So many runs of up to so many nodes, and nothing was broken.
    Kept(u64, usize),
}

/// How many runs are drawn if nobody says otherwise.
pub const SEEDS: Range<u64> = 0..1_000;

/// How many steps all small runs of a program may take together, and then all drawn ones: about a second in a browser.
pub(crate) const STEPS: u64 = 10_000_000;

/// The first numbers that do not fit two or four bytes, with a sign and without one.
pub(crate) const FULL: [u64; 4] = [1 << 15, 1 << 16, 1 << 31, 1 << 32];

/// All exercises, in the order in which they are taught.
pub const ALL: [&Exercise; 5] =
    [&clocks::LAMPORT, &clocks::VECTOR, &inbox::CAUSAL, &lease::LEASE, &elector::ELECTOR];

impl Exercise {
    /// The exercise with this id.
    #[must_use]
    pub fn find(id: &str) -> Option<&'static Self> {
        ALL.into_iter().find(|it| it.id == id)
    }

    /// The exercise that a text says it is for: `// exercise: lamport`.
    #[must_use]
    pub fn of(text: &str) -> Option<&'static Self> {
        let named = |line: &str| {
            line.trim().strip_prefix("//")?.trim().strip_prefix("exercise:").map(str::trim).map(str::to_owned)
        };
        Self::find(&text.lines().find_map(named)?)
    }

    /// Judges a text by all small runs, and by one drawn run for each seed.
    ///
    /// ```
    /// use lightcone_judge::{Exercise, SEEDS, Verdict};
    ///
    /// let lamport = Exercise::find("lamport").unwrap();
    /// assert!(matches!(lamport.judge(lamport.solution, SEEDS), Verdict::Kept { .. }));
    /// assert!(matches!(lamport.judge(lamport.given, SEEDS), Verdict::Unwritten(_)));
    /// ```
    #[must_use]
    pub fn judge(&self, text: &str, seeds: Range<u64>) -> Verdict {
        self.judge_with_example(text, seeds).0
    }

    /// Judges a text as [`Exercise::judge`] does, plays the example run and runs the text's own tests.
    #[must_use]
    pub fn report(&self, text: &str, seeds: Range<u64>) -> Report {
        let (verdict, example) = self.judge_with_example(text, seeds);
        // Each test would only repeat why the text is refused.
        let tests = match verdict {
            Verdict::Refused(_) => Vec::new(),
            _ => lightcone_interpreter::run_tests(text).into_iter().map(test).collect(),
        };
        Report { verdict, example, tests }
    }

    fn judge_with_example(&self, text: &str, seeds: Range<u64>) -> (Verdict, Option<Run>) {
        let program = match Program::read(text).and_then(|it| it.demand(self.demands).map(|()| it)) {
            Ok(program) => program,
            Err(fault) => return (self.refused(fault), None),
        };
        let judged = (self.judge)(&program, seeds).and_then(|found| match found {
            Found::Broken(broken) => Ok((Verdict::Broken(Box::new(broken)), None)),
            Found::Kept(runs, nodes) => Ok(match (self.example)(&program)? {
                Ok(run) => (Verdict::Kept { runs, nodes }, Some(run)),
                Err(broken) => (Verdict::Broken(broken), None),
            }),
        });
        judged.unwrap_or_else(|fault| match fault.when {
            When::Reading => (self.refused(fault), None),
            When::Unwritten => {
                let run = (self.example)(&program).ok().and_then(Result::ok);
                (Verdict::Unwritten(mistake(fault)), run.filter(Run::has_printed))
            }
            // A node could not even begin.
            When::Running | When::Spent | When::Deep | When::Full => {
                let broken = Broken {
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
        if let Some(name) = self.kept.iter().find(is_kept) {
            mistake.help = say!("judge.kept", name);
        }
        Verdict::Refused(mistake)
    }
}

/// Answers the page: gives the exercise, or judges the text by the default seeds.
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

/// The interpreter's diagnostic as plain data.
fn mistake(fault: Diagnostic) -> Mistake {
    Mistake { line: fault.at.line, column: fault.at.column, what: fault.what, help: fault.help }
}

/// The outcome of a learner's test as plain data.
fn test(Tested { name, outcome, printed }: Tested) -> Test {
    let (passed, says) = match outcome {
        Outcome::Passed => (Some(true), say!("judge.test.passed", name)),
        Outcome::Failed(fault) => (Some(false), say!("judge.test.failed", name, fault)),
        Outcome::NotRun(fault) => (None, say!("judge.test.not-run", name, fault)),
    };
    Test { passed, says, printed }
}

/// Starts so many nodes. Also gives what they printed.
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
