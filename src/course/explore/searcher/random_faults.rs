//! The sandbox's search, which runs a program under random faults and shrinks the failing runs.
//!
//! Each attempt samples which faults are active and how strong they are, because heavy faults can hide a bug
//! that needs a calm network. Unlike the interleaving search, this one models timers, clocks and `at_end`
//! exactly, but it cannot prove correctness.

use std::sync::Arc;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::Tape;
use lightcone_words::translated;

use super::jobs::{self, Job, JobResult};
use super::schedule::{Budget, Schedule};
use super::submission::Runs;
use super::threads::ThreadPool;
use super::{Searched, Searcher, mixture, treason};
use crate::explore::storm::{self, Storm, StormFaultKind};
use crate::scenes::RunSpec;
use crate::scenes::sandbox::{self, CRASH_STOP, Coverage, PARTITIONS, Source};

/// The default budget of a random-fault search, in engine turns over all attempts. Progress reports count
/// each turn as one state.
pub const TURNS: u64 = 300_000;

/// The maximum number of interpreter steps in a search of the default length, [`TURNS`]. This bounds the
/// search time for a slow program.
const STEPS: u64 = 500_000_000;

/// The faults in a program's header that the random fault generator (`Storm`) can produce.
const STORMY: [&str; 5] = ["reliable", "latency", "crashes", PARTITIONS, CRASH_STOP];

/// Returns the translated description of the search's limits.
pub fn bounds() -> &'static str {
    translated!("sandbox.search.bounds")
}

/// Creates the job schedule for a search with a budget of `turns` engine turns. This does not need the
/// interpreter.
pub fn schedule(run: &RunSpec, turns: u64) -> Schedule {
    let varies = run.workload().is_some() || mixture::varies(run, &sandbox::source(run.dials()));
    let attempts = if varies { u64::MAX } else { 1 };
    let steps = (u128::from(turns.max(TURNS)) * u128::from(STEPS) / u128::from(TURNS)).try_into();
    Schedule::new(Budget { attempts, turns, steps: steps.unwrap_or(u64::MAX) })
}

/// Generates the runs of a random-fault search. Each depends only on the base run, its seed and the attempt
/// number.
pub struct Attempts {
    /// The base run that each attempt varies, without its recorded interventions.
    run: RunSpec,
    source: Arc<Source>,
    /// The program settings used when sampling a mixture of faults. The `crashes` fault is removed if crashes
    /// can be scheduled at fixed times instead. Unscheduled crashes shrink poorly, because removing one
    /// renumbers the others.
    mixed: Source,
    /// The program's settings with only the faults that `Storm` cannot generate, such as `pauses`.
    others: Source,
    allowed: Vec<StormFaultKind>,
    kinds: Vec<String>,
    /// The test runs that replace the random attempts if the program declares a client workload. They start
    /// with the runs used to judge a submission, and continue beyond them.
    submitted: Option<Runs>,
}

impl Attempts {
    /// Creates the attempt generator for a sandbox run.
    pub fn new(run: &RunSpec) -> Self {
        let mut run = run.clone();
        run.tape = Tape::default();
        let source = sandbox::source(run.dials());
        let mut others = Source::clone(&source);
        others.faults.retain(|id| !STORMY.contains(id));
        let (allowed, mut mixed) = (allowed(&run, &source), Source::clone(&source));
        mixed.faults.retain(|id| *id != "crashes" || !allowed.contains(&StormFaultKind::Crashes));
        let submitted = run.workload().map(|_| Runs::new(&run));
        Self { allowed, kinds: source.kinds(), run, source, mixed, others, submitted }
    }

    /// Executes one job of the search.
    pub fn work(&self, job: Job) -> JobResult {
        match &self.submitted {
            Some(runs) => runs.work(job),
            None => jobs::work(job, &|nth| self.run(nth)),
        }
    }

    /// Returns the run for attempt `nth`. Attempt 0 is the base run.
    ///
    /// Of every four attempts, one samples faults with the `mixture` module, one uses a `Storm` of several
    /// fault kinds, and two use a `Storm` of a single kind. If the program declares faults that `Storm`
    /// cannot generate, two of the four use `mixture`.
    ///
    /// Single kinds matter: the bug in Figure 8 of the Raft paper appears ten times as often with `Ambush`
    /// faults alone.
    pub fn run(&self, nth: u64) -> RunSpec {
        if let Some(runs) = &self.submitted {
            return runs.run(nth + 1);
        }
        let mut run = self.sample_faults(nth);
        if nth > 0 {
            treason::draw(&mut run, &self.source);
        }
        // By default a clock is corrected every 10 s, so most runs would end before it jumps.
        let is_off = |run: &RunSpec| run.settings().assume.get("clocks") == Some(&false);
        if nth == 0 || !is_off(&run) || run.settings().dials.contains_key("clocks.sync") {
            return run;
        }
        let every = self.source.ends.0.min(Duration::secs(10).0).to_string();
        run.with_dials(&[("clocks.sync", &every)]).expect("the dial takes any time up to a day")
    }

    fn sample_faults(&self, nth: u64) -> RunSpec {
        let Self { run, source, allowed, mixed, others, .. } = self;
        if nth == 0 || allowed.is_empty() {
            return mixture::attempt(run, source, nth);
        }
        let seed = storm::seed_of(run.seed, nth);
        let mut draw = storm::stream(seed, "search", 0);
        let storm = self.storm(draw.below(3) == 0);
        let has_mixture = mixed.faults.iter().any(|id| lightcone_faults::find(id).is_some());
        if nth % 4 == 1 && has_mixture || nth % 4 == 3 && !others.faults.is_empty() {
            let crashes =
                Some(StormFaultKind::Crashes).filter(|it| allowed.contains(it) && draw.below(2) == 0);
            return storm.draw(&mixture::attempt(run, mixed, nth), seed, crashes.as_slice());
        }
        let base = mixture::attempt(run, others, nth);
        let several = storm::active_kinds(allowed, seed);
        if nth % 4 == 2 && !several.is_empty() {
            return storm.draw(&base, seed, &several);
        }
        // The mixture already covers faults on single messages, so give those a low weight.
        let weight = |hazard: &StormFaultKind| match hazard {
            StormFaultKind::Loss | StormFaultKind::Copies | StormFaultKind::Delay => 1,
            StormFaultKind::Ambush | StormFaultKind::Stragglers => 12,
            _ => 4,
        };
        let weighted: Vec<StormFaultKind> =
            allowed.iter().flat_map(|it| std::iter::repeat_n(*it, weight(it))).collect();
        storm.draw(&base, seed, &[storm::pick(&mut draw, &weighted)])
    }

    /// Configures the random fault generator. Fault durations scale with the run's length if
    /// `is_scaled_by_length`, and otherwise with the link delay. Both are useful, because a protocol's timers
    /// may scale with either.
    fn storm(&self, is_scaled_by_length: bool) -> Storm<'_> {
        let Source { delay, ends, calm, .. } = *self.source;
        let length = calm.unwrap_or(ends).min(ends);
        // A message delayed until the end of the run would make `at_end` fail even for a correct program.
        let room = calm.map_or(ends.0, |_| (ends.0 - length.0) / 2).max(delay.0);
        Storm {
            nodes: self.source.nodes.len(),
            kinds: &self.kinds,
            interval: TrueTime::ZERO..TrueTime::ZERO + length,
            delay,
            unit: if is_scaled_by_length { Duration(length.0 / 150).max(Duration::millis(1)) } else { delay },
            max_lag: Duration(room.min(delay.0 * 12)),
        }
    }
}

/// Returns the kinds of random fault that the program's header or the run enables, except those ruled out by
/// the run's parameter values.
pub(super) fn allowed(run: &RunSpec, source: &Source) -> Vec<StormFaultKind> {
    let settings = run.settings();
    let may = |id: &str| source.faults.contains(&id) || settings.assume.get(id) == Some(&false);
    let is_off = |dial: &str| settings.dials.get(dial) == Some(&0);
    let cuts = may(PARTITIONS) || may("reliable") && !is_off("reliable.loss");
    let delays = may("latency") && !is_off("reliable.reorder");
    // Planned crashes ignore the crash dials, so leave all crashes to the mixture if any such dial is set.
    let crashes = may("crashes") && !settings.dials.keys().any(|dial| dial.starts_with("crashes."));
    let all = [
        (StormFaultKind::Loss, may("reliable")),
        (StormFaultKind::Copies, may("reliable")),
        (StormFaultKind::Delay, delays),
        (StormFaultKind::SlowKinds, delays),
        (StormFaultKind::Stragglers, delays),
        (StormFaultKind::Partitions, cuts),
        (StormFaultKind::Ambush, cuts),
        (StormFaultKind::Crashes, crashes),
        (StormFaultKind::CrashStop, may(CRASH_STOP)),
    ];
    all.into_iter().filter_map(|(hazard, is_allowed)| is_allowed.then_some(hazard)).collect()
}

/// A random-fault search running in the current process.
pub struct RandomFaults {
    schedule: Schedule,
    threads: ThreadPool<Job, JobResult>,
}

impl RandomFaults {
    /// Starts a search with a budget of `turns` engine turns. If `threads` is `None`, it uses all cores. The
    /// result does not depend on the thread count.
    pub fn new(run: &RunSpec, turns: u64, threads: Option<usize>) -> Self {
        let attempts = Attempts::new(run);
        Self {
            schedule: schedule(run, turns),
            threads: ThreadPool::new(threads, move |job| attempts.work(job)),
        }
    }
}

impl Searcher for RandomFaults {
    fn states(&self) -> usize {
        self.schedule.progress().0
    }

    fn cap(&self) -> usize {
        self.schedule.progress().1
    }

    fn bounds(&self) -> String {
        bounds().to_owned()
    }

    fn coverage(&self) -> Option<Coverage> {
        Some(self.schedule.coverage())
    }

    fn advance(&mut self, states: usize) -> Option<Searched> {
        let until = self.states().saturating_add(states);
        while self.schedule.result().is_none() && (self.states() < until || self.schedule.has_failure()) {
            while self.threads.has_room()
                && let Some(job) = self.schedule.next_job()
            {
                self.threads.start(job);
            }
            self.schedule.record(self.threads.finish_one()?);
        }
        self.schedule.result()
    }
}
