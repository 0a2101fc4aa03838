//! The score of a text that has passed: its messages, their bytes and its latency in the runs without faults.

use std::fmt;

use lightcone_engine::base::{Sort, TrueTime};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use super::super::jobs::finish;
use crate::scenes::RunSpec;
use crate::scenes::sandbox::workload::calls::{self, Call};
use crate::scenes::sandbox::workload::timetable::Timetable;
use crate::scenes::sandbox::workload::{Rule, Workload};

/// What a text costs. Less is better in every figure.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Score {
    /// The messages between nodes for each call, in tenths.
    pub tenths: u32,
    /// The median time to an answer, in ms.
    pub ms: u32,
    /// The bytes of those messages for each call. A par or a stored score may lack them.
    pub bytes: Option<u32>,
    /// Whether all are for each change instead, whose time ends when every client has read it.
    pub is_per_change: bool,
}

impl Score {
    pub(super) fn of(runs: &[RunSpec]) -> Self {
        let (mut messages, mut bytes, mut times, mut is_per_change) = (0, 0, Vec::new(), false);
        for (run, timetable) in runs.iter().filter_map(|run| Some((run, Timetable::of(run)?))) {
            let (ended, workload) = (finish(run), timetable.workload);
            let (trace, calls) = (ended.trace(), calls::of(ended.trace(), workload));
            is_per_change = workload.is_gossip();
            // What nodes send after the last random call is answered is not counted.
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
            for (place, call) in calls.iter().enumerate().filter(|(_, it)| it.is_change() || !is_per_change) {
                let end = match is_per_change {
                    true => read_by_all(trace, workload, &calls, place),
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

    /// `8.0 messages per call, 91 ms, 52 bytes`
    pub fn with_bytes(self) -> String {
        self.bytes.map_or_else(|| self.to_string(), |bytes| say!("workload.score.bytes", score = self, bytes))
    }
}

/// When the last client first read the change at this place. Additions are positive, so a total holds one once it reaches
/// the sum up to it.
fn read_by_all(trace: &Trace, workload: &Workload, calls: &[Call], place: usize) -> Option<TrueTime> {
    let sum: i128 = calls[..=place].iter().map(|it| it.asked.value(0)).sum();
    let shows = |read: &&Call| match workload.rule {
        _ if read.is_change() || read.answered < Some(calls[place].called) => false,
        Rule::Counter => read.found() >= sum,
        _ => read.posts().iter().any(|post| calls[place].asked.values == [*post]),
    };
    workload.client_ids().try_fold(TrueTime::ZERO, |latest, client| {
        let first = calls.iter().filter(|it| it.client == client).find(shows)?;
        Some(latest.max(trace.at(first.answered?)))
    })
}

/// `8.0 messages per call, 91 ms`
impl fmt::Display for Score {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (messages, ms) = (format!("{}.{}", self.tenths / 10, self.tenths % 10), self.ms);
        f.write_str(&match self.is_per_change {
            true => say!("workload.score.change", messages, ms),
            false => say!("workload.score.call", messages, ms),
        })
    }
}
