//! The one number that is behind all errors of a log, if there is one.
//!
//! # The idea
//! A wrong number may contradict several clocks, each of which is then reported. So in the clocks with errors, and in their
//! neighbours, each number is replaced in turn by those around it. If that makes the whole log sound for one event and for no
//! other, that event is to blame. Every attempt checks the whole log, so this is for small ones, such as people write by hand.

use std::collections::BTreeSet;

use super::{ErrorKind, Rebuilt, rebuild};
use crate::formats::BadLog;
use crate::formats::log::{Entry, Log};

/// How large a log may be, as events times hosts.
const SIZE_MOST: usize = 10_000;

/// How many changes may be tried.
const CHANGES_MOST: usize = 400;

/// As [`rebuild`], with one error where one number explains all of them.
pub(in crate::formats) fn rebuild_and_blame(log: &mut Log) -> Result<Rebuilt, BadLog> {
    let stated = (log.events.len().saturating_mul(log.hosts.len()) <= SIZE_MOST).then(|| log.clone());
    let graph = rebuild(log)?;
    let errors = graph.errors.told.len();
    let is_mended = || (0..log.events.len()).any(|event| log.clock(event) != log.stated_clock(event));
    let stated = stated.filter(|_| errors > 0 && (errors > 1 || graph.errors.gaps.count > 0 || is_mended()));
    let Some((mended, blamed)) = stated.and_then(|stated| blame(&stated, &graph)) else { return Ok(graph) };
    *log = mended;
    Ok(blamed)
}

fn blame(log: &Log, graph: &Rebuilt) -> Option<(Log, Rebuilt)> {
    let gaps = graph.errors.gaps.count;
    let mut cures = changes(log, graph)?.into_iter().filter_map(|(event, entry, count)| {
        let mut mended = log.clone();
        mended.correct(event, entry.host, count);
        let found = rebuild(&mut mended).ok()?;
        let is_sound = found.errors.told.is_empty() && found.errors.gaps.count <= gaps;
        is_sound.then_some((event, entry, mended, found))
    });
    let (event, entry, mended, mut found) = cures.next()?;
    let told = graph.errors.told.iter().rfind(|error| error.line == log.events[event as usize].line);
    // A single error moves to another line only if that closes a gap too, where there are any.
    let stays = told.is_some() || gaps > 0 && found.errors.gaps.count == gaps;
    if stays && graph.errors.told.len() == 1 || cures.any(|(other, ..)| other != event) {
        return None;
    }
    found.errors.blame(&mended, event, told.map_or(ErrorKind::NonMonotone, |error| error.kind), entry);
    found.is_suspect = found.errors.finish(&mended);
    Some((mended, found))
}

/// An event, one of its entries and another count for it; `None` if there are too many to try.
fn changes(log: &Log, graph: &Rebuilt) -> Option<Vec<(u32, Entry, u32)>> {
    let steps = (0..).zip(&graph.previous).filter_map(|(event, before)| Some(((*before)?, event)));
    let near: BTreeSet<u32> = steps
        .chain(graph.arrows.iter().copied())
        .map(<[u32; 2]>::from)
        .filter(|pair| pair.iter().any(|&event| graph.is_suspect[event as usize]))
        .flatten()
        .chain((0..).zip(&graph.is_suspect).filter_map(|(event, is_it)| is_it.then_some(event)))
        .collect();
    let of_entry = |event: u32, entry: Entry| {
        let around = near.iter().map(|&other| log.count(other, entry.host));
        let is_its = |event: &u32| log.events[*event as usize].host == entry.host;
        let counts: BTreeSet<u32> = match is_its(&event) {
            // A host's own count follows that of its line before.
            true => [(0..event).rfind(is_its).map_or(0, |before| log.count(before, entry.host)) + 1].into(),
            false => around.chain([entry.count.saturating_sub(1), entry.count + 1]).collect(),
        };
        let others = counts.into_iter().filter(move |&count| count != entry.count && count < u32::MAX);
        others.map(move |count| (event, entry, count))
    };
    let entries = near.iter().flat_map(|&event| log.clock(event as usize).iter().map(move |it| (event, *it)));
    let all: Vec<_> =
        entries.flat_map(|(event, entry)| of_entry(event, entry)).take(CHANGES_MOST + 1).collect();
    (all.len() <= CHANGES_MOST).then_some(all)
}
