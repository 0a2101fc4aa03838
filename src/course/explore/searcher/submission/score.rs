//! The score of a passing program: its message count, message size and latency in the runs without faults.

use std::fmt;

use lightcone_engine::base::{Sort, TrueTime};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use super::super::jobs::run_to_end;
use crate::scenes::RunSpec;
use crate::scenes::sandbox::workload::calls::{self, Call};
use crate::scenes::sandbox::workload::workload_plan::WorkloadPlan;
use crate::scenes::sandbox::workload::{Rule, Workload};

/// A program's cost in messages, bytes and latency. Lower is better for every metric.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// The mean number of messages between nodes per client call, multiplied by 10.
    pub tenths: u32,
    /// The median response time in milliseconds.
    pub ms: u32,
    /// The mean number of bytes sent between nodes per client call. Always set in a freshly measured score,
    /// but a lesson's target or a saved score may omit it.
    pub bytes: Option<u32>,
    /// Whether the metrics are per update rather than per call. An update's latency lasts until every client
    /// has read it.
    pub is_per_change: bool,
}

impl Score {
    pub(super) fn of(runs: &[RunSpec]) -> Self {
        let (mut messages, mut bytes, mut times, mut is_per_change) = (0, 0, Vec::new(), false);
        for (run, timetable) in runs.iter().filter_map(|run| Some((run, WorkloadPlan::of(run)?))) {
            let (ended, workload) = (run_to_end(run), timetable.workload);
            let (trace, calls) = (ended.trace(), calls::of(ended.trace(), workload));
            is_per_change = workload.is_gossip();
            // Messages sent after the reply to the last random call are not counted.
            let answers = calls.iter().filter(|it| it.at < timetable.storm).filter_map(|it| it.answered);
            let end = answers.max().map_or(timetable.storm, |last| trace.at(last));
            let counted = (trace.message_ids())
                .filter(|&it| trace.sender(it) != trace.receiver(it))
                .filter(|&it| trace.sender(it).max(trace.receiver(it)).index() < workload.nodes)
                .filter(|&it| trace.sent(it).is_some_and(|sent| trace.at(sent) <= end));
            for message in counted {
                messages += 1;
                bytes += trace.payload(message).len() as u64;
            }
            for (index, call) in calls.iter().enumerate().filter(|(_, it)| it.is_change() || !is_per_change) {
                let end = match is_per_change {
                    true => read_by_all(trace, workload, &calls, index),
                    false => call.answered.map(|it| trace.at(it)),
                };
                times.push(end.unwrap_or(ended.now()).since(call.at).0);
            }
        }
        times.order();
        let count = times.len().max(1) as u64;
        let median = times.get(times.len() / 2).copied().unwrap_or(0);
        let (tenths, ms) = ((messages * 10 + count / 2) / count, (median + 500_000) / 1_000_000);
        Self {
            tenths: tenths as u32,
            ms: ms as u32,
            bytes: Some(((bytes + count / 2) / count) as u32),
            is_per_change,
        }
    }

    /// Formats the score including its byte count, as in `8.0 messages per call, 91 ms, 52 bytes`.
    pub fn with_bytes(self) -> String {
        self.bytes.map_or_else(|| self.to_string(), |bytes| say!("workload.score.bytes", score = self, bytes))
    }
}

/// Returns the time by which every client had seen the update `calls[index]`, or `None` if some client never
/// did.
///
/// A counter only grows, so a read counts as seeing an increment if it returns at least the sum of all
/// increments up to that one.
fn read_by_all(trace: &Trace, workload: &Workload, calls: &[Call], index: usize) -> Option<TrueTime> {
    let sum: i128 = calls[..=index].iter().map(|it| it.asked.value(0)).sum();
    let shows = |read: &&Call| match workload.rule {
        _ if read.is_change() || read.answered < Some(calls[index].called) => false,
        Rule::Counter => read.reply_value() >= sum,
        _ => read.posts().iter().any(|post| calls[index].asked.values == [*post]),
    };
    workload.client_ids().try_fold(TrueTime::ZERO, |latest, client| {
        let first = calls.iter().filter(|it| it.client == client).find(shows)?;
        Some(latest.max(trace.at(first.answered?)))
    })
}

/// Formats the score, as in `8.0 messages per call, 91 ms`.
impl fmt::Display for Score {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (messages, ms) = (format!("{}.{}", self.tenths / 10, self.tenths % 10), self.ms);
        f.write_str(&match self.is_per_change {
            true => say!("workload.score.change", messages, ms),
            false => say!("workload.score.call", messages, ms),
        })
    }
}
