//! Finds isolated wrong clock entries, reports each once, and corrects them before the graph is built.
//!
//! # The idea
//! A host's own counter increases with each event, and its other entries never decrease. If an entry
//! conflicts with the previous and next events, which agree with each other, then that entry is the wrong
//! one. Left uncorrected, it would be reported at the next event, which is correct, and again wherever it
//! propagated. Lines that are merely out of order have no repeated or missing counts, and are simply sorted.

use super::Errors;
use crate::log::{Log, LoggedEvent};

/// Finds, reports and corrects isolated wrong clock entries.
pub(super) fn mend(log: &mut Log, errors: &mut Errors) {
    let mut lanes = vec![Vec::new(); log.hosts.len()];
    for (event, logged) in (0_u32..).zip(&log.events) {
        lanes[usize::from(logged.host)].push(event);
    }
    let own =
        |(event, logged): (u32, &LoggedEvent)| (usize::from(logged.host), log.count(event, logged.host));
    let mut highest = vec![0; log.hosts.len()];
    (0_u32..).zip(&log.events).map(own).for_each(|(host, count)| highest[host] = count.max(highest[host]));
    for (host, events) in (0..).zip(&mut lanes) {
        mend_own(log, errors, host, events);
        events.sort_by_key(|&event| log.count(event, host));
        mend_known(log, errors, events, &highest);
    }
}

/// Corrects isolated errors in a host's own counter. `events` must be in file order.
fn mend_own(log: &mut Log, errors: &mut Errors, host: u16, events: &[u32]) {
    let counts: Vec<u32> = events.iter().map(|&event| log.count(event, host)).collect();
    if counts.windows(2).all(|pair| pair[0] < pair[1]) || counts.contains(&0) {
        return;
    }
    let mut sorted = counts.clone();
    sorted.sort_unstable();
    let is_twice = |count: u32| {
        let at = sorted.partition_point(|&other| other < count);
        sorted.get(at + 1) == Some(&count)
    };
    let rising = longest_rising(&counts);
    let wrong = counts.len() - rising.iter().filter(|is_rising| **is_rising).count();
    if wrong * 3 > counts.len() {
        return;
    }
    for at in (0..counts.len()).filter(|&at| !rising[at]) {
        let Some(before) = at.checked_sub(1).filter(|&before| rising[before]) else { continue };
        let expected = counts[before] + 1;
        let fits = match counts.get(at + 1) {
            Some(next) => rising[at + 1] && *next == expected + 1,
            None => is_twice(counts[at]),
        };
        if fits && sorted.binary_search(&expected).is_err() {
            errors.report_own_count(
                log,
                events[at],
                counts[at],
                expected,
                log.events[events[before] as usize].line,
            );
            log.correct(events[at], host, expected);
        }
    }
}

/// Marks the elements of a longest increasing subsequence, choosing the one that ends lowest (Schensted
/// 1961).
fn longest_rising(counts: &[u32]) -> Vec<bool> {
    // For each length, the index of the lowest value that ends a subsequence of that length.
    let mut ends: Vec<usize> = Vec::new();
    let mut before = vec![None; counts.len()];
    for (at, &count) in counts.iter().enumerate() {
        let length = ends.partition_point(|&end| counts[end] < count);
        before[at] = length.checked_sub(1).map(|shorter| ends[shorter]);
        match ends.get_mut(length) {
            Some(end) => *end = at,
            None => ends.push(at),
        }
    }
    let mut rising = vec![false; counts.len()];
    let mut at = ends.last().copied();
    while let Some(index) = at {
        rising[index] = true;
        at = before[index];
    }
    rising
}

/// Corrects spikes in one host's vector clocks. A spike is an entry for another host that is higher than at
/// the events just before and after. At the first event, an entry is corrected only if it also exceeds the
/// other host's number of events.
///
/// `events` must be sorted by the host's own counter.
fn mend_known(log: &mut Log, errors: &mut Errors, events: &[u32], highest: &[u32]) {
    let mut peaks = Vec::new();
    for (at, pair) in events.windows(2).enumerate() {
        let [event, next] = [pair[0], pair[1]];
        let own = log.events[event as usize].host;
        for entry in log.clock(event as usize).iter().filter(|entry| entry.host != own) {
            let before = at.checked_sub(1).map(|before| log.count(events[before], entry.host));
            let high = log.count(next, entry.host);
            let has_so_many = || (1..=highest[usize::from(entry.host)]).contains(&entry.count);
            let is_peak = before.map_or(events.len() > 2 && !has_so_many(), |low| low <= high);
            if high < entry.count && is_peak {
                peaks.push((event, *entry, high));
            }
        }
    }
    for (event, entry, expected) in peaks {
        errors.report_known_count(log, event, entry, expected);
        log.correct(event, entry.host, expected);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn longest_increasing_subsequence_excludes_outliers() {
        for (counts, left_out) in [
            (&[1, 2, 3, 2, 5][..], &[3][..]),
            (&[1, 2, 9, 4], &[2]),
            (&[1, 2, 4, 4], &[2]),
            (&[1, 2, 3], &[]),
            (&[], &[]),
        ] {
            let rising = longest_rising(counts);
            let found: Vec<usize> = (0..counts.len()).filter(|&at| !rising[at]).collect();
            assert_eq!(found, left_out, "{counts:?}");
        }
    }
}
