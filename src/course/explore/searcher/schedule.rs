//! Issues the jobs of a random-fault search, and decides from their results when it ends and what it has
//! found.
//!
//! Attempts are counted in numerical order, regardless of which finishes first. The result therefore does not
//! depend on the number of threads or web workers. Raising the budget later gives the same result as starting
//! with it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

use lightcone_engine::sim::{Act, PlannedFault, PlannedFaultKind};
use lightcone_words::translated;

use super::Searched;
use super::jobs::{AttemptResult, Job, JobResult, ShrunkRun};
use crate::scenes::sandbox::Coverage;
use crate::scenes::sandbox::workload::referee::RunDetail;

/// The cost of starting a run, expressed in engine turns.
const RUN_START_COST: u64 = 10;

/// The number of failing runs to collect and shrink, so that the smallest can be reported.
const FAILURES_TO_SHRINK: usize = 6;
/// The number of simulation steps after the first failure at which the collection of failing runs stops.
const FURTHER_TURNS: u64 = 6_000;

/// The largest number of faults in a counterexample that counts as small enough. With more, the search is
/// extended.
const ACCEPTABLE_FAULTS: usize = 4;
/// The maximum number of extensions of the search. Each allows one more failing run and [`FURTHER_TURNS`]
/// more simulation steps.
const MAX_EXTENSIONS: usize = 6;

/// The extra budget, about a second's worth, after finding a run in which a client gets no reply. It is spent
/// looking for an incorrect reply, which says more about the bug.
const FOR_WRONG_ANSWER: Budget = Budget { attempts: 150, turns: 40_000, steps: 50_000_000 };

/// The target size of a job in engine turns, which keeps it to tens of milliseconds.
const JOB_TURNS: u64 = 1_000;
/// The target size of a job in interpreter steps. The stricter of the two targets applies.
const JOB_STEPS: u64 = 2_000_000;

/// The limits of a search, which stops as soon as it reaches any of them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Budget {
    pub(crate) attempts: u64,
    pub(crate) turns: u64,
    /// The number of interpreter steps.
    pub(crate) steps: u64,
}

/// The scheduler of a random-fault search. It issues jobs and collects their results, but does not execute
/// them.
#[derive(Clone, Debug)]
pub struct Schedule {
    budget: Budget,
    /// The budget used by the attempts counted so far.
    spent: Budget,
    /// The handlers that ran in those attempts.
    coverage: Coverage,
    /// The number of initial attempts skipped because an earlier search ran them.
    skipped: u64,
    /// The number of attempts whose operation history the consistency checker could not decide.
    pub(super) undecided: u64,
    pub(super) cut_short: u64,
    /// The budget spent when the first failure was found, if that failure was an unanswered client call. Such
    /// a run is only a fallback, shrunk if no incorrect reply is found later.
    missing: Option<Budget>,
    /// The number of attempts issued as jobs so far.
    handed_out: u64,
    /// Results that arrived out of order and are waiting for those of earlier attempts, by attempt number.
    early: BTreeMap<u64, AttemptResult>,
    /// One entry per failing run found: the total number of simulation steps that the search had spent by
    /// then.
    failures: Vec<u64>,
    /// The shrinking jobs that have not been issued yet.
    shrinks: VecDeque<Job>,
    open_shrinks: usize,
    best: Option<(u64, ShrunkRun)>,
    /// The number of failing runs to shrink before comparing their sizes.
    wanted: usize,
    /// The number of times the search has been extended to look for a smaller counterexample.
    extensions: usize,
    /// Whether the final, thorough shrinking of the best counterexample has been scheduled.
    is_finishing: bool,
    /// Whether the search has stopped looking for an incorrect reply and settled for a run with an unanswered
    /// call. Further attempts are then ignored.
    is_closed: bool,
}

impl Schedule {
    pub(crate) fn new(budget: Budget) -> Self {
        Self {
            budget,
            spent: Budget { attempts: 0, turns: 0, steps: 0 },
            coverage: Coverage::default(),
            skipped: 0,
            undecided: 0,
            cut_short: 0,
            missing: None,
            handed_out: 0,
            early: BTreeMap::new(),
            failures: Vec::new(),
            shrinks: VecDeque::new(),
            open_shrinks: 0,
            best: None,
            wanted: FAILURES_TO_SHRINK,
            extensions: 0,
            is_finishing: false,
            is_closed: false,
        }
    }

    /// Sets the number of failing runs to collect and shrink. The search may collect more if even the
    /// smallest result still has many faults.
    pub(super) fn with_failures(self, wanted: usize) -> Self {
        Self { wanted, ..self }
    }

    /// Skips the first `attempts` attempts, which have already passed.
    pub(super) fn skipping(self, attempts: u64) -> Self {
        Self { skipped: attempts, handed_out: attempts, spent: Budget { attempts, ..self.spent }, ..self }
    }

    /// Returns the number of attempts counted so far, and their limit.
    pub fn runs(&self) -> (u64, u64) {
        (self.spent.attempts, self.budget.attempts)
    }

    /// Returns the number of engine turns spent so far, and their limit.
    pub fn progress(&self) -> (usize, usize) {
        let size = |turns: u64| usize::try_from(turns).unwrap_or(usize::MAX);
        (size(self.spent.turns.min(self.budget.turns)), size(self.budget.turns))
    }

    /// Returns the handlers that ran in the attempts counted so far.
    pub const fn coverage(&self) -> Coverage {
        self.coverage
    }

    /// Returns whether an attempt has failed, in which case the search will produce a counterexample.
    pub fn has_failure(&self) -> bool {
        !self.failures.is_empty() || self.missing.is_some()
    }

    /// Returns whether the search ran out of turns or interpreter steps without a failure, and could continue
    /// with a larger budget.
    pub fn can_resume(&self) -> bool {
        !self.has_failure() && self.has_tried_enough() && self.spent.attempts < self.budget.attempts
    }

    /// Continues the search with twice the budget. Outstanding jobs are treated as lost, and are issued
    /// again.
    pub fn resume(&mut self) {
        self.budget.turns = self.budget.turns.saturating_mul(2);
        self.budget.steps = self.budget.steps.saturating_mul(2);
        self.early.clear();
        self.handed_out = self.spent.attempts;
    }

    /// Returns the next job, or `None` if the search is waiting for results or has ended.
    pub fn next_job(&mut self) -> Option<Job> {
        if let Some(job) = self.shrinks.pop_front() {
            return Some(job);
        }
        if self.has_tried_enough() || self.handed_out >= self.budget.attempts {
            return None;
        }
        let Budget { attempts, turns, steps } = self.spent;
        let attempts = attempts - self.skipped;
        let fitting = (JOB_TURNS * attempts / turns.max(1)).min(JOB_STEPS * attempts / steps.max(1));
        let first = self.handed_out;
        self.handed_out = (first + fitting.min(attempts).max(1)).min(self.budget.attempts);
        Some(Job::Try(first..self.handed_out))
    }

    /// Records the result of a job.
    pub fn record(&mut self, done: JobResult) {
        match done {
            JobResult::Tried(first, tried) => self.early.extend((first..).zip(tried)),
            JobResult::Shrunk(attempt, small) => {
                self.open_shrinks = self.open_shrinks.saturating_sub(1);
                let all = self.best.take().into_iter().chain(small.map(|small| (attempt, small)));
                self.best = all.min_by_key(|(attempt, small)| ranking_key(*attempt, small));
            }
        }
        self.count();
        if self.is_settled()
            && self.failures.is_empty()
            && let Some(missing) = self.missing
        {
            self.failures.push(missing.turns);
            self.is_closed = true;
            self.shrink(Job::Shrink(missing.attempts - 1));
        }
        // Decide only when all relevant results are in, so that their order of arrival does not matter.
        while self.is_settled() && self.wants_smaller() {
            self.extensions += 1;
            self.count();
        }
        if self.is_settled()
            && !self.is_finishing
            && let Some((attempt, small)) = self.best.take_if(|(_, small)| !small.is_minimal)
        {
            self.is_finishing = true;
            self.shrink(Job::Finish(attempt, small.run));
        }
    }

    /// Returns the search's result, or `None` if it has not finished.
    pub fn result(&self) -> Option<Searched> {
        self.is_settled().then(|| match &self.best {
            Some((_, ShrunkRun { run, claim, turns, .. })) => {
                Searched::Counterexample { run: run.clone(), claim, turns: *turns as usize, drawn: None }
            }
            None if self.budget.attempts == 1 => {
                Searched::NoneFound(translated!("sandbox.search.no-faults").to_owned())
            }
            None if self.spent.steps >= self.budget.steps => {
                Searched::NoneFound(translated!("sandbox.search.slow").to_owned())
            }
            None => Searched::NoneFound(String::new()),
        })
    }

    /// Processes buffered results in attempt order, until one is missing or the search has tried enough.
    fn count(&mut self) {
        while !self.has_tried_enough()
            && let Some(tried) = self.early.remove(&self.spent.attempts)
        {
            self.spent.turns += RUN_START_COST + tried.turns;
            self.spent.steps += tried.steps;
            self.spent.attempts += 1;
            self.coverage.0 |= tried.coverage.0;
            match tried.detail {
                RunDetail::Undecided => self.undecided += 1,
                RunDetail::CutShort => self.cut_short += 1,
                RunDetail::MissingAnswer if !self.has_failure() => self.missing = Some(self.spent),
                RunDetail::MissingAnswer => {}
                RunDetail::Plain if !tried.fails || self.missing.is_some() => {}
                RunDetail::Plain | RunDetail::WrongAnswer => {
                    self.failures.push(self.spent.turns);
                    self.shrink(Job::Shrink(self.spent.attempts - 1));
                }
            }
        }
    }

    /// Returns whether to keep searching for a smaller counterexample. Always `false` once a quarter of the
    /// interpreter step budget is spent, which indicates a slow program.
    fn wants_smaller(&self) -> bool {
        !self.is_finishing
            && self.extensions < MAX_EXTENSIONS
            && self.spent.steps < self.budget.steps / 4
            && self.best.as_ref().is_some_and(|(_, small)| small.faults > ACCEPTABLE_FAULTS)
    }

    fn shrink(&mut self, job: Job) {
        self.shrinks.push_back(job);
        self.open_shrinks += 1;
    }

    fn is_settled(&self) -> bool {
        self.has_tried_enough() && self.open_shrinks == 0
    }

    fn has_tried_enough(&self) -> bool {
        let Self { spent, budget, failures, extensions, .. } = self;
        // If the unmodified run fails, show that one.
        let has_enough = |first: &u64| {
            spent.attempts == 1
                || failures.len() >= self.wanted + extensions
                || spent.turns >= first + FURTHER_TURNS * (1 + *extensions as u64)
        };
        let has_looked = |since: Budget| {
            spent.attempts >= since.attempts + FOR_WRONG_ANSWER.attempts
                || spent.turns >= since.turns + FOR_WRONG_ANSWER.turns
                || spent.steps >= since.steps + FOR_WRONG_ANSWER.steps
        };
        self.is_closed
            || failures.is_empty() && self.missing.is_some_and(has_looked)
            || spent.attempts >= budget.attempts
            || spent.turns >= budget.turns
            || spent.steps >= budget.steps
            || failures.first().is_some_and(has_enough)
    }
}

/// Returns the key for ranking counterexamples, best first. It prefers fewer faults, then fewer long-lasting
/// faults (which are harder to follow), then fewer turns.
fn ranking_key(attempt: u64, small: &ShrunkRun) -> impl Ord + use<> {
    let is_lasting = |act: &Act| match act {
        Act::Plan(PlannedFault { fault, .. }) => {
            !matches!(fault, PlannedFaultKind::Late { .. } | PlannedFaultKind::Crash { .. })
        }
        _ => false,
    };
    let lasting = small.run.tape.actions().iter().filter(|action| is_lasting(&action.act)).count();
    (small.faults, lasting, small.turns, Reverse(small.is_minimal), attempt)
}
