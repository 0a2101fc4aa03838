//! Infers which host owns each position of a vector clock written as a list, such as `[1, 0, 2]`.
//!
//! # The idea
//! A host's own counter increases with each of its events, and no other host has a higher value for it. The
//! candidates for a host are therefore the positions that increase at all of its events. The host with the
//! fewest candidates is assigned first, and remaining ties are broken by the order of host names. The same
//! method handles clocks whose keys match no host, such as `{0: 1, 1: 2}`.
//!
//! Must not depend on the log's format.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::rebuild::rebuild_and_blame;
use crate::log::Log;

/// Maximum number of events for which host names such as `P1` help to decide which vector clock position
/// belongs to which host. In longer logs the counters alone are unambiguous.
const EVENTS_COMPARED: usize = 500;

/// Limits the cost of assigning vector clock positions to hosts. With up to this many hosts left, the one
/// with the fewest choices goes next. With more, hosts are taken in a fixed order.
const HOSTS_COMPARED: usize = 200;

/// A score for the guess that one position of a vector clock such as `[1, 0, 2]` is a given host's own
/// counter. Lower is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Fit {
    /// Evidence against this clock position being the host's own counter. Each event of the host at which the
    /// value does not increase counts 1. Another 1 is added if a different host logs a higher value, or
    /// reaches the same value first.
    violations: u32,
    /// A tie-breaker: how far this clock position is from the one that the host would get if hosts were
    /// sorted by name.
    rank_distance: u32,
    index: u16,
}

/// Infers which host each position belongs to in vector clocks without host names, such as `[1, 0, 2]`, and
/// updates the log's clocks accordingly.
pub(crate) fn assign_clock_positions(log: &mut Log) {
    let places: Vec<u16> = match log.hosts.all_numbered() {
        [] => unmatched_clock_keys(log),
        numbered => numbered.to_vec(),
    };
    if places.is_empty() {
        return;
    }
    let mut fits = fits(log, &places);
    let mut owners: BTreeMap<u16, u16> = BTreeMap::new();
    while !fits.is_empty() {
        let few = |all: &[Fit]| {
            let best = all.first().map_or(u32::MAX, |fit| fit.violations);
            (all.len() > 1, best, all.iter().take_while(|fit| fit.violations == best).count())
        };
        let next = match fits.len() <= HOSTS_COMPARED {
            true => (0..fits.len()).min_by_key(|&at| few(&fits[at].1)).unwrap_or_default(),
            false => fits.len() - 1,
        };
        let (host, places) = fits.swap_remove(next);
        let Some(chosen) = places.first() else { continue };
        owners.insert(chosen.index, host);
        fits.iter_mut().for_each(|(_, places)| places.retain(|fit| fit.index != chosen.index));
    }
    log.rename(&by_names(log, &places, &owners).unwrap_or(owners));
}

/// Tries assigning vector clock positions by host name: `P0` first, `P1` first, or sorted by name. Returns
/// such a position-to-host map if it explains the log better than `found`, which was inferred from the
/// counters. In a short log, one wrong number or missing line can mislead that inference.
fn by_names(log: &Log, indices: &[u16], found: &BTreeMap<u16, u16>) -> Option<BTreeMap<u16, u16>> {
    if log.events.len() > EVENTS_COMPARED || log.hosts.all_numbered().is_empty() {
        return None;
    }
    let hosts: BTreeMap<_, u16> =
        log.events.iter().map(|it| (natural(log.hosts.name(it.host)), it.host)).collect();
    let from = |first: u64| {
        let place = |number: u64| indices.get(usize::try_from(number.checked_sub(first)?).ok()?).copied();
        hosts.iter().filter_map(|(name, &host)| Some((place(name.1)?, host))).collect::<BTreeMap<_, _>>()
    };
    let ways = [from(0), from(1), indices.iter().copied().zip(hosts.values().copied()).collect()];
    let faults = |owners: &BTreeMap<u16, u16>| {
        let mut log = log.clone();
        log.rename(owners);
        rebuild_and_blame(&mut log).ok().map(|graph| (graph.errors.reported.len(), graph.errors.gaps.count))
    };
    let others = ways.into_iter().filter(|way| way.len() == hosts.len()).take_while(|way| way != found);
    let (named, way) = others.filter_map(|way| Some((faults(&way)?, way))).min_by_key(|it| it.0)?;
    let found = faults(found)?;
    // Gaps can hide errors, so prefer the names over an inferred assignment that leaves gaps.
    let is_better = named <= found || found.1 > 0 && matches!(named, (0, _) | (_, 0));
    (named.0 <= 1 && is_better).then_some(way)
}

/// Returns the keys of the log's vector clocks, so that they can be matched to hosts by inference. Returns an
/// empty list if any key already names a host that has events.
fn unmatched_clock_keys(log: &Log) -> Vec<u16> {
    let mut is_host = vec![false; log.hosts.len()];
    log.events.iter().for_each(|event| is_host[usize::from(event.host)] = true);
    let mut counted = (0..log.events.len()).flat_map(|event| log.clock(event));
    match counted.any(|entry| is_host[usize::from(entry.host)]) {
        true => Vec::new(),
        false => (0..log.hosts.len() as u16).filter(|&host| !is_host[usize::from(host)]).collect(),
    }
}

/// For each host, returns the vector clock positions that could be its own counter, best first.
fn fits(log: &Log, indices: &[u16]) -> Vec<(u16, Vec<Fit>)> {
    let mut events: BTreeMap<u16, Vec<usize>> = BTreeMap::new();
    for (event, logged) in log.events.iter().enumerate() {
        events.entry(logged.host).or_default().push(event);
    }
    let known = |sum: &usize| log.clock(*sum).iter().map(|entry| u64::from(entry.count)).sum::<u64>();
    // For each position, the highest count and the clock sum of the earliest event with that count. The owner
    // reaches it first.
    let mut highest = vec![(0, Reverse(0)); log.hosts.len()];
    for event in 0..log.events.len() {
        let sum = Reverse(known(&event));
        for entry in log.clock(event) {
            let highest = &mut highest[usize::from(entry.host)];
            *highest = (entry.count, sum).max(*highest);
        }
    }
    let mut names: Vec<u16> = events.keys().copied().collect();
    names.sort_by_key(|&host| natural(log.hosts.name(host)));
    let of_host = |(host, mut own): (u16, Vec<usize>)| {
        // Lines may be out of order. An event with a larger clock sum is later.
        own.sort_by_key(known);
        let mut rises: BTreeMap<u16, (u32, u32)> = BTreeMap::new();
        for entry in own.iter().flat_map(|&event| log.clock(event)) {
            let (count, times) = rises.entry(entry.host).or_default();
            if entry.count > *count {
                (*count, *times) = (entry.count, *times + 1);
            }
        }
        let rank = names.iter().position(|&other| other == host).unwrap_or_default();
        let last = Reverse(own.last().map_or(0, known));
        let fit = |(at, &index): (usize, &u16)| {
            let &(count, times) = rises.get(&index)?;
            let violations =
                own.len() as u32 - times + u32::from(highest[usize::from(index)] > (count, last));
            Some(Fit { violations, rank_distance: rank.abs_diff(at) as u32, index })
        };
        let mut fits: Vec<Fit> = indices.iter().enumerate().filter_map(fit).collect();
        fits.sort_unstable();
        (host, fits)
    };
    events.into_iter().map(of_host).collect()
}

/// Returns a natural sort key, so that `p10` sorts after `p9`.
fn natural(name: &str) -> (String, u64, String) {
    let at = name.find(|it: char| it.is_ascii_digit()).unwrap_or(name.len());
    let end = name[at..].find(|it: char| !it.is_ascii_digit()).map_or(name.len(), |end| at + end);
    (name[..at].to_owned(), name[at..end].parse().unwrap_or_default(), name[end..].to_owned())
}
