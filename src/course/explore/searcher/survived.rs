//! Picks a run with many kinds of faults among those that a search or a submission has tried without a failure.

use lightcone_engine::sim::{EventKind, FateUnit, MessageState, SpanKind, Trace};

use super::jobs::finish;
use super::random_faults::Attempts;
use crate::scenes::RunSpec;
use crate::scenes::sandbox::workload::referee::Detail;

/// The page repeats the attempts on its own thread, so it stops after so many of them, turns, or steps of the interpreter.
const MAX_ATTEMPTS: u64 = 32;
const MAX_TURNS: u64 = 8_000;
const MAX_STEPS: u64 = 3_000_000;

/// More faults than this make a run no better an example.
const ENOUGH_FAULTS: usize = 8;

/// How often each kind of fault has struck in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounts {
    /// Messages that were lost, also to a cut or a crash.
    pub lost: usize,
    /// Messages that were doubled.
    pub doubled: usize,
    /// Messages that were held back.
    pub delayed: usize,
    /// Partitions and cut links.
    pub cuts: usize,
    /// Crashes.
    pub crashes: usize,
    /// Pauses.
    pub pauses: usize,
    /// Jumps of wall clocks.
    pub jumps: usize,
}

impl FaultCounts {
    /// Counts them in a trace.
    pub fn of(trace: &Trace) -> Self {
        let jumps = trace.events().filter(|&event| trace.kind(event) == EventKind::ClockStep).count();
        let mut counts = Self { jumps, ..Self::default() };
        for message in trace.message_ids() {
            let fate = trace.fate(message);
            counts.lost += usize::from(trace.state(message) == MessageState::Lost);
            counts.doubled +=
                usize::from(fate.iter().any(|entry| entry.unit == FateUnit::Copy && entry.effect == "copy"));
            counts.delayed +=
                usize::from(fate.iter().any(|entry| entry.effect == "held back" && entry.copy == 0));
        }
        for span in trace.spans() {
            match span.kind {
                SpanKind::Partition | SpanKind::Cut => counts.cuts += 1,
                SpanKind::Outage => counts.crashes += 1,
                SpanKind::Pause => counts.pauses += 1,
            }
        }
        counts
    }

    /// The number of kinds, and then of faults.
    fn rank(self) -> (usize, usize) {
        let all = [self.lost, self.doubled, self.delayed, self.cuts, self.crashes, self.pauses, self.jumps];
        (all.iter().filter(|count| **count > 0).count(), all.iter().sum::<usize>().min(ENOUGH_FAULTS))
    }
}

/// Of the first of `tried` attempts on a run, the earliest with the most kinds of faults. `None` if none has a fault.
pub fn stormy_run(searched: &RunSpec, tried: u64) -> Option<RunSpec> {
    let attempts = Attempts::new(searched);
    let (mut best, mut best_rank, mut turns, mut steps) = (None, (0, 0), 0, 0);
    for nth in 1..tried.min(MAX_ATTEMPTS) {
        let run = attempts.run(nth);
        let ended = finish(&run);
        let rank = FaultCounts::of(ended.trace()).rank();
        if rank > best_rank && ended.halt().is_none() && matches!(Detail::of(&ended), Detail::Plain) {
            (best, best_rank) = (Some(run), rank);
        }
        turns += ended.turns();
        steps += ended.monitored();
        // One slow run without a fault should not end the choice.
        let patience = if best.is_some() { 1 } else { 4 };
        if turns >= patience * MAX_TURNS || steps >= patience * MAX_STEPS {
            break;
        }
    }
    best
}
