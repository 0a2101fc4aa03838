//! Looks for a single wrong clock entry that explains all errors in a log.
//!
//! # The idea
//! One wrong entry may contradict several clocks, each of which would be reported. However, that entry takes
//! part in every contradiction, and a contradiction involves at most four entries. So each entry of the first
//! contradiction is replaced in turn with the value that the other clocks imply. The change that makes the
//! whole log consistent, with the fewest gaps, identifies the faulty event.

use std::collections::BTreeSet;

use lightcone_formats::{BadLog, ErrorKind};

use super::{Lanes, Rebuilt, rebuild};
use crate::log::{Entry, Log};

/// Maximum log size (events × hosts²) for which to look for one wrong clock entry that explains all errors.
/// Every candidate fix rechecks the whole log.
const MAX_SIZE: usize = 1 << 24;

/// A change to one clock entry that makes the log consistent, with the corrected log and its graph.
struct Cure {
    event: u32,
    /// The clock entry before the change.
    entry: Entry,
    log: Log,
    graph: Rebuilt,
}

impl Cure {
    /// Returns the cost by which candidate fixes are ranked. It counts what remains after this fix:
    /// `(references to missing events, out-of-order lines)`.
    fn cost(&self) -> (u32, usize) {
        let turned = (0..).zip(&self.graph.previous).filter(|&(event, &before)| before > Some(event));
        (self.graph.errors.gaps.count, turned.count())
    }
}

/// Like [`rebuild`], but reports only one error if a single wrong clock entry explains all of them.
pub(crate) fn rebuild_and_blame(log: &mut Log) -> Result<Rebuilt, BadLog> {
    let graph = rebuild(log)?;
    let errors = &graph.errors;
    let size = log.events.len().saturating_mul(log.hosts.len().saturating_pow(2));
    if size > MAX_SIZE || errors.reported.is_empty() && errors.gaps.count == 0 {
        return Ok(graph);
    }
    let line = |event: u32| log.events[event as usize].line;
    let told = |event: u32| errors.reported.iter().rfind(|error| error.line == line(event));
    let rank = |fix: &Cure| (fix.cost(), told(fix.event).is_none(), fix.event);
    let mut cures = fixes(&log.as_stated());
    let Some(best) = (0..cures.len()).min_by_key(|&at| rank(&cures[at])) else { return Ok(graph) };
    let cost = cures[best].cost();
    let Cure { event, entry, log: mended, graph: mut found } = cures.swap_remove(best);
    let gaps = found.errors.gaps.count;
    let lacks_name = |(other, is_suspect): (u32, &bool)| *is_suspect && log.count(other, entry.host) == 0;
    let is_lost = log.hosts.all_numbered().is_empty()
        && mended.count(event, entry.host) == 0
        && (0..).zip(&graph.is_suspect).any(lacks_name);
    let (stands, doubted) = match errors.reported.as_slice() {
        // Gaps become an error only if one number accounts for all of them.
        [] => (gaps > 0, None),
        [only] if only.line == line(event) => (errors.gaps.count <= gaps, None),
        // The error may have started on that line and propagated: a clock entry is more often lost than
        // invented.
        [only] => (is_lost && errors.gaps.count <= gaps, Some(only.line)),
        _ => (false, None),
    };
    if stands {
        return Ok(graph);
    }
    let rival = cures.iter().find(|fix| fix.event != event && fix.cost() == cost);
    let kind = told(event).map_or(ErrorKind::NonMonotone, |error| error.kind);
    found.errors.blame(&mended, event, kind, entry, rival.map(|fix| line(fix.event)).or(doubted));
    found.is_suspect = found.errors.finish(&mended);
    *log = mended;
    Ok(found)
}

fn fixes(stated: &Log) -> Vec<Cure> {
    let lanes = Lanes::of(stated);
    let fix = |event: u32, host: u16, count: u32| {
        let mut log = stated.clone();
        log.correct(event, host, count);
        if contradiction(&log, &Lanes::of(&log)).is_some() {
            return None;
        }
        let graph = rebuild(&mut log).ok().filter(|graph| graph.errors.reported.is_empty())?;
        Some(Cure { event, entry: Entry { host, count: stated.count(event, host) }, log, graph })
    };
    let mut fixes = Vec::new();
    for (event, host) in contradiction(stated, &lanes).into_iter().flatten() {
        let counts = implied(stated, &lanes, event, host).into_iter();
        let found = counts.filter_map(|count| fix(event, host, count));
        fixes.extend(found.min_by_key(|it| (it.cost(), it.log.count(event, host).abs_diff(it.entry.count))));
    }
    fixes
}

/// Finds the first pair of contradictory clocks, and returns the entries involved as (event, host) pairs.
fn contradiction(log: &Log, lanes: &Lanes) -> Option<BTreeSet<(u32, u16)>> {
    (0..).zip(lanes.previous(log.events.len())).find_map(|(event, previous)| {
        let own = log.events[event as usize].host;
        if log.count(event, own) == 0 {
            return Some([(event, own)].into());
        }
        let is_too_high = |it: &&Entry| it.count > log.count(event, it.host) - u32::from(it.host == own);
        previous.into_iter().chain(known(log, lanes, event)).find_map(|cause| {
            let host = log.clock(cause as usize).iter().find(is_too_high)?.host;
            let by = log.events[cause as usize].host;
            Some([(event, host), (cause, host), (event, by), (cause, by)].into())
        })
    })
}

/// Yields the latest event on each other host that `event` knows of, according to its vector clock.
fn known(log: &Log, lanes: &Lanes, event: u32) -> impl Iterator<Item = u32> {
    let own = log.events[event as usize].host;
    let others = log.clock(event as usize).iter().filter(move |entry| entry.host != own);
    others.filter_map(|entry| lanes.event(entry.host, entry.count))
}

/// Returns plausible corrections for the `host` entry in the vector clock of `event`, assuming that all other
/// entries in the log are right.
fn implied(log: &Log, lanes: &Lanes, event: u32, host: u16) -> BTreeSet<u32> {
    let lane = lanes.events[usize::from(lanes.of_event[event as usize])].iter().copied();
    let count = |other: u32| log.count(other, host);
    if log.events[event as usize].host != host {
        // If any value is consistent, the maximum among the causes is. The next event's value may be closer
        // to the logged one.
        let causes = known(log, lanes, event).filter(|&cause| log.events[cause as usize].host != host);
        let next = lane.clone().skip_while(|&other| other != event).nth(1);
        let previous = lane.take_while(|&other| other != event).last();
        return [causes.chain(previous).map(count).max().unwrap_or(0)]
            .into_iter()
            .chain(next.map(count))
            .collect();
    }
    // The host's own counter is adjacent to that of a neighbour in the file, or is the first unused value.
    let before = lane.clone().filter(|&other| other < event).max().map(|it| count(it).saturating_add(1));
    let after = lane.clone().filter(|&other| other > event).min().map(|it| count(it).saturating_sub(1));
    let taken: BTreeSet<u32> = lane.filter(|&other| other != event).map(count).collect();
    let free = (1..u32::MAX).find(|count| !taken.contains(count));
    [before, after, free].into_iter().flatten().filter(|count| (1..u32::MAX).contains(count)).collect()
}
