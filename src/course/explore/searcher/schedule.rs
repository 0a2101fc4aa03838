//! Hands out the jobs of a search under random faults, and decides from their results when it ends and what it has found.
//!
//! Attempts are counted in the order of their numbers, whichever ends first. So the result does not depend on how many threads or
//! web workers do the jobs, and a search whose budget is raised ends like one that had it from the start.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

use lightcone_engine::sim::{Act, Disruption, Planned};
use lightcone_words::translated;

use super::Searched;
use super::jobs::{Done, Job, Small, Tried};
use crate::scenes::sandbox::workload::referee::Detail;

/// What beginning a run counts for, in turns.
const BEGINNING: u64 = 10;

/// How many failing runs are shrunk, and within how many turns after the first one the others must be found.
const SHRUNK: usize = 6;
const FURTHER_TURNS: u64 = 6_000;

/// While the best run has more faults than `FEW`, the search goes on for as many turns again or one more failure, so often at most.
const FEW: usize = 4;
const MAX_EXTENSIONS: usize = 6;

/// For how long after a missing answer it looks for a wrong one, which says more about the mistake: about a second.
const FOR_WRONG_ANSWER: Budget = Budget { attempts: 150, turns: 40_000, steps: 50_000_000 };

/// The size of a job of attempts, in turns and in steps: some tens of milliseconds.
const JOB_TURNS: u64 = 1_000;
const JOB_STEPS: u64 = 2_000_000;

/// When a search gives up: as soon as it reaches one of these.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Budget {
    pub(crate) attempts: u64,
    pub(crate) turns: u64,
    /// Steps of the interpreter.
    pub(crate) steps: u64,
}

/// A search, apart from the work itself.
#[derive(Clone, Debug)]
pub struct Schedule {
    budget: Budget,
    /// The budget used by the counted attempts.
    spent: Budget,
    /// How many attempts an earlier schedule has done.
    skipped: u64,
    /// How many attempts had a history that the checker could not decide, and how many were cut short.
    pub(super) undecided: u64,
    pub(super) cut_short: u64,
    /// If the first failure is a missing answer, what was spent up to its end. It is shrunk only if no wrong answer follows.
    missing: Option<Budget>,
    /// How many attempts were handed out.
    handed_out: u64,
    /// The results that wait for those of earlier attempts.
    early: BTreeMap<u64, Tried>,
    /// For each failing attempt that is counted, the turns spent up to its end.
    failures: Vec<u64>,
    /// The shrinking jobs that are not handed out yet, and how many have no result yet.
    shrinks: VecDeque<Job>,
    open_shrinks: usize,
    best: Option<(u64, Small)>,
    /// How many failing runs it shrinks before it looks at their sizes.
    wanted: usize,
    /// How often it has gone on for a smaller run.
    extensions: usize,
    /// Whether the best run has got its thorough shrinking.
    is_finishing: bool,
    /// Whether it has settled for the missing answer, and counts no more attempts.
    is_closed: bool,
}

impl Schedule {
    pub(crate) fn new(budget: Budget) -> Self {
        Self {
            budget,
            spent: Budget { attempts: 0, turns: 0, steps: 0 },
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
            wanted: SHRUNK,
            extensions: 0,
            is_finishing: false,
            is_closed: false,
        }
    }

    /// The same, content with so many failing runs if one of them shrinks well.
    pub(super) fn with_failures(self, wanted: usize) -> Self {
        Self { wanted, ..self }
    }

    /// The same without its first attempts, which have held.
    pub(super) fn after(self, attempts: u64) -> Self {
        Self { skipped: attempts, handed_out: attempts, spent: Budget { attempts, ..self.spent }, ..self }
    }

    /// The attempts that are counted, and the number at which it gives up.
    pub fn runs(&self) -> (u64, u64) {
        (self.spent.attempts, self.budget.attempts)
    }

    /// The turns that are counted, and the number at which it gives up.
    pub fn progress(&self) -> (usize, usize) {
        let size = |turns: u64| usize::try_from(turns).unwrap_or(usize::MAX);
        (size(self.spent.turns.min(self.budget.turns)), size(self.budget.turns))
    }

    /// Whether an attempt has failed, so that a counterexample will come.
    pub fn has_failure(&self) -> bool {
        !self.failures.is_empty() || self.missing.is_some()
    }

    /// Whether it has ended for lack of turns or steps, and could go on.
    pub fn can_go_on(&self) -> bool {
        !self.has_failure() && self.has_tried_enough() && self.spent.attempts < self.budget.attempts
    }

    /// Goes on with twice the budget. The jobs that are still out count as lost.
    pub fn go_on(&mut self) {
        self.budget.turns = self.budget.turns.saturating_mul(2);
        self.budget.steps = self.budget.steps.saturating_mul(2);
        self.early.clear();
        self.handed_out = self.spent.attempts;
    }

    /// The next job; `None` while it waits for results, and once it has ended.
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

    /// Takes the result of a job.
    pub fn record(&mut self, done: Done) {
        match done {
            Done::Tried(first, tried) => self.early.extend((first..).zip(tried)),
            Done::Shrunk(attempt, small) => {
                self.open_shrinks = self.open_shrinks.saturating_sub(1);
                let all = self.best.take().into_iter().chain(small.map(|small| (attempt, small)));
                self.best = all.min_by_key(|(attempt, small)| size(*attempt, small));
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
        // It is decided only when no result is missing that counts, so the order of their arrival has no say.
        while self.is_settled() && self.wants_smaller() {
            self.extensions += 1;
            self.count();
        }
        if self.is_settled()
            && !self.is_finishing
            && let Some((attempt, small)) = self.best.take_if(|(_, small)| !small.is_least)
        {
            self.is_finishing = true;
            self.shrink(Job::Finish(attempt, small.run));
        }
    }

    /// How it has ended, if it has.
    pub fn result(&self) -> Option<Searched> {
        self.is_settled().then(|| match &self.best {
            Some((_, Small { run, claim, turns, .. })) => {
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

    /// Counts the attempts whose turn has come.
    fn count(&mut self) {
        while !self.has_tried_enough()
            && let Some(tried) = self.early.remove(&self.spent.attempts)
        {
            self.spent.turns += BEGINNING + tried.turns;
            self.spent.steps += tried.steps;
            self.spent.attempts += 1;
            match tried.detail {
                Detail::Undecided => self.undecided += 1,
                Detail::CutShort => self.cut_short += 1,
                Detail::MissingAnswer if !self.has_failure() => self.missing = Some(self.spent),
                Detail::MissingAnswer => {}
                Detail::Plain if !tried.fails || self.missing.is_some() => {}
                Detail::Plain | Detail::WrongAnswer => {
                    self.failures.push(self.spent.turns);
                    self.shrink(Job::Shrink(self.spent.attempts - 1));
                }
            }
        }
    }

    /// A slow program, which has used a quarter of its steps, is not kept waiting for it.
    fn wants_smaller(&self) -> bool {
        !self.is_finishing
            && self.extensions < MAX_EXTENSIONS
            && self.spent.steps < self.budget.steps / 4
            && self.best.as_ref().is_some_and(|(_, small)| small.faults > FEW)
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
        // If the run fails as it was given, that is the one to show.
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

/// The order of counterexamples: by their faults, of which those that strike once are easier to follow, and then by their turns.
fn size(attempt: u64, small: &Small) -> impl Ord + use<> {
    let is_lasting = |act: &Act| match act {
        Act::Plan(Planned { fault, .. }) => {
            !matches!(fault, Disruption::Late { .. } | Disruption::Crash { .. })
        }
        _ => false,
    };
    let lasting = small.run.tape.actions().iter().filter(|action| is_lasting(&action.act)).count();
    (small.faults, lasting, small.turns, Reverse(small.is_least), attempt)
}
