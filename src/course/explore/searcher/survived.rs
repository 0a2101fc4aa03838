//! Picks an example run with many kinds of fault from those that a program passed in a search or submission.

use lightcone_engine::sim::{EventKind, FateUnit, MessageState, SpanKind, Trace};

use super::jobs::run_to_end;
use super::random_faults::Attempts;
use crate::scenes::RunSpec;
use crate::scenes::sandbox::workload::referee::RunDetail;

/// The maximum number of attempts to replay when picking an example run. The work is limited because it runs
/// on the page's main thread.
const MAX_ATTEMPTS: u64 = 32;
const MAX_TURNS: u64 = 8_000;
const MAX_STEPS: u64 = 3_000_000;

/// The cap on the fault count when ranking example runs. Additional faults do not improve a run's rank.
const ENOUGH_FAULTS: usize = 8;

/// The number of times each kind of fault occurred in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FaultCounts {
    /// The number of lost messages, including those lost to a partition or crash.
    pub lost: usize,
    /// The number of duplicated messages.
    pub doubled: usize,
    /// The number of delayed messages.
    pub delayed: usize,
    /// The number of partitions and cut links.
    pub cuts: usize,
    /// The number of crashes.
    pub crashes: usize,
    /// The number of process pauses.
    pub pauses: usize,
    /// The number of wall-clock jumps.
    pub jumps: usize,
}

impl FaultCounts {
    /// Counts the faults in `trace`.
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

    /// Returns the key for ranking example runs: the number of different kinds of fault, and then the capped
    /// number of faults.
    fn rank(self) -> (usize, usize) {
        let all = [self.lost, self.doubled, self.delayed, self.cuts, self.crashes, self.pauses, self.jumps];
        (all.iter().filter(|count| **count > 0).count(), all.iter().sum::<usize>().min(ENOUGH_FAULTS))
    }
}

/// Picks an example of a run with faults that the program survived, or returns `None` if it finds none.
/// Replays the first few of the search's `tried` attempts, and takes the earliest with the most kinds of
/// fault.
pub fn stormy_run(searched: &RunSpec, tried: u64) -> Option<RunSpec> {
    let attempts = Attempts::new(searched);
    let (mut best, mut best_rank, mut turns, mut steps) = (None, (0, 0), 0, 0);
    for nth in 1..tried.min(MAX_ATTEMPTS) {
        let run = attempts.run(nth);
        let ended = run_to_end(&run);
        let rank = FaultCounts::of(ended.trace()).rank();
        if rank > best_rank && ended.halt().is_none() && matches!(RunDetail::of(&ended), RunDetail::Plain) {
            (best, best_rank) = (Some(run), rank);
        }
        turns += ended.turns();
        steps += ended.monitored();
        // Allow more work until a candidate is found, so that one slow run without faults does not end the
        // selection.
        let patience = if best.is_some() { 1 } else { 4 };
        if turns >= patience * MAX_TURNS || steps >= patience * MAX_STEPS {
            break;
        }
    }
    best
}
