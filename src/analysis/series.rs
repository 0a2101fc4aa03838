//! Counts events per time interval, and measures the time between pairs of events.
//!
//! Metrics such as goodput and retries are counts of events by label, so they come entirely from the trace.
//! Must not depend on any particular label.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, EventId, NodeId, Sort};
use lightcone_engine::sim::Trace;

/// Counts the events that satisfy `is_it` in consecutive intervals of the given length, from the start of the
/// run to its last event.
///
/// # Panics
/// Panics if the interval length is zero.
pub fn counts(trace: &Trace, interval: Duration, is_it: impl Fn(EventId) -> bool) -> Vec<u32> {
    assert!(interval > Duration::ZERO, "a stretch of time has a length");
    let mut counts = Vec::new();
    for event in trace.events() {
        let index = (trace.at(event).0 / interval.0) as usize;
        if index >= counts.len() {
            counts.resize(index + 1, 0);
        }
        counts[index] += u32::from(is_it(event));
    }
    counts
}

/// Measures the time from an event labelled `begins` to the next labelled `ends`, such as from `request 3` to
/// `done 3`. Results are keyed by `(node, number in the label)`, and only the first start counts. A value is
/// `None` if no end event followed.
pub fn times(trace: &Trace, begins: &str, ends: &str) -> BTreeMap<(NodeId, u32), Option<Duration>> {
    let mut times: BTreeMap<(NodeId, u32), Option<Duration>> = BTreeMap::new();
    let mut begun: BTreeMap<(NodeId, u32), EventId> = BTreeMap::new();
    for event in trace.events() {
        let word = trace.label_word(event);
        let Some(number) = trace.label_number(event) else { continue };
        let key = (trace.node(event), number);
        if word == begins {
            begun.entry(key).or_insert(event);
            times.entry(key).or_insert(None);
        } else if word == ends
            && let Some(&begin) = begun.get(&key)
            && let Some(open @ None) = times.get_mut(&key)
        {
            *open = Some(trace.at(event).since(trace.at(begin)));
        }
    }
    times
}

/// Returns the quantile `share_ppm / 1_000_000` of `values`, or `None` if there are no values.
///
/// Uses the nearest-rank method (Hyndman and Fan 1996, "Sample Quantiles in Statistical Packages", definition
/// 1).
pub fn quantile<T: Copy + Ord>(values: &[T], share_ppm: u32) -> Option<T> {
    let mut sorted = values.to_vec();
    sorted.order();
    let rank = (sorted.len() as u64 * u64::from(share_ppm)).div_ceil(1_000_000);
    sorted.get((rank.max(1) - 1) as usize).copied()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_traces;

    #[test]
    fn events_are_counted_per_interval_including_empty_intervals() {
        let trace = test_traces::trace(2, &[], "0 a, 1 a, 2 b, 9 a, 10 b");
        let unit = trace.at(EventId(1)).since(trace.at(EventId(0)));
        let all = counts(&trace, unit.times(2).expect("short"), |_| true);
        assert_eq!(all.iter().sum::<u32>(), 5);
        assert_eq!(all.first(), Some(&2));
        assert!(all[2..4].iter().all(|&count| count == 0), "{all:?}");
        let of_b = counts(&trace, unit.times(2).expect("short"), |event| trace.node(event) == NodeId(1));
        assert_eq!((of_b.iter().sum::<u32>(), of_b.len()), (2, all.len()));
    }

    #[test]
    fn duration_is_measured_from_the_first_begin_event_to_the_next_end_event() {
        // An end before its begin is ignored, as is a repeated begin or end. Each number is timed separately.
        let script =
            "0 a end 1, 1 a begin 1, 2 a begin 1, 3 b end 1, 5 a end 1, 8 a end 1, 9 a begin 2, 10 b begin 1";
        let trace = test_traces::trace(2, &[], script);
        let found = times(&trace, "begin", "end");
        let took = |millis: u64| Some(Duration::millis(millis));
        let expected = [((NodeId(0), 1), took(4)), ((NodeId(0), 2), None), ((NodeId(1), 1), None)];
        assert_eq!(found.into_iter().collect::<Vec<_>>(), expected);
    }

    #[test]
    fn quantiles_use_the_nearest_rank() {
        let values = [30, 10, 20, 40];
        let of = |share| quantile(&values, share);
        assert_eq!([of(0), of(250_000), of(250_001), of(500_000)], [Some(10), Some(10), Some(20), Some(20)]);
        assert_eq!((of(990_000), of(1_000_000)), (Some(40), Some(40)));
        assert_eq!(quantile::<u8>(&[], 500_000), None);
    }
}
