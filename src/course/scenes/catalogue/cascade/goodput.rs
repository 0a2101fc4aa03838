//! Request counts and latencies in a run of the cascade scene.
//!
//! Must not depend on the claims.

use std::collections::BTreeSet;

use lightcone_analysis::series::{quantile, times};
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::crowd::{ASK, GAVE_UP, SERVED};

use super::CROWDS;

/// Returns the number of requests served in `from..until`.
pub fn served(trace: &Trace, from: Duration, until: Duration) -> usize {
    within(trace, SERVED, EventKind::Decide, from, until)
}

/// Returns the number of attempts, including retries, that clients made in `from..until`.
pub(super) fn attempts(trace: &Trace, from: Duration, until: Duration) -> usize {
    within(trace, ASK, EventKind::Send, from, until)
}

/// Returns the number of requests whose first attempt was made in `from..until`.
pub(super) fn asked(trace: &Trace, from: Duration, until: Duration) -> usize {
    let mut seen = BTreeSet::new();
    let is_first = |&event: &EventId| {
        trace.kind(event) == EventKind::Send
            && trace.label_word(event) == ASK
            && seen.insert((trace.node(event), trace.label_number(event)))
    };
    let in_time = |at: TrueTime| (from..until).contains(&at.since_epoch());
    trace.events().filter(is_first).filter(|&event| in_time(trace.at(event))).count()
}

fn within(trace: &Trace, word: &str, kind: EventKind, from: Duration, until: Duration) -> usize {
    let is_it = |&event: &EventId| {
        (from..until).contains(&trace.at(event).since_epoch())
            && trace.kind(event) == kind
            && trace.label_word(event) == word
    };
    trace.events().filter(is_it).count()
}

/// Returns the 99th percentile of the time from a request's first attempt to its reply. Unanswered requests
/// count as infinitely slow.
pub(super) fn p99_latency(trace: &Trace) -> Option<Duration> {
    let all: Vec<Duration> = times(trace, ASK, SERVED)
        .into_iter()
        .filter(|((node, _), _)| CROWDS.contains(node))
        .map(|(_, time)| time.unwrap_or(Duration(u64::MAX)))
        .collect();
    quantile(&all, 990_000)
}

/// Returns how long each request took to be served or abandoned. Requests still pending at the end are
/// omitted.
pub fn until_settled(trace: &Trace) -> Vec<Duration> {
    let given_up = times(trace, ASK, GAVE_UP);
    let own = times(trace, ASK, SERVED).into_iter().filter(|((node, _), _)| CROWDS.contains(node));
    own.filter_map(|(request, served)| served.or(given_up.get(&request).copied().flatten())).collect()
}
