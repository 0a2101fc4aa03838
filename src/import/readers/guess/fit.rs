//! Scores a guessed assignment of events to hosts against the vector clocks, and infers hosts from the clocks
//! alone.
//!
//! # The idea
//! A heuristic reader may take the wrong word for the host. With the right choice, each host's own counter
//! increases by one per event, and other clocks count only events that exist. So each choice is tried on a
//! sample of the events, and the resulting errors are counted.
//!
//! If no word names the host, the clocks determine it, provided that no event is missing. An event is the one
//! that incremented a counter if every clock that has reached that value dominates the event's clock. Must
//! not depend on the log's format.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::ErrorKind;

use crate::graph::{places, rebuild};
use crate::log::{Entry, Log};
use crate::text::phrase::{self, Role};

/// A measure of how consistent a log's vector clocks are with the guessed hosts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fit {
    pub(crate) events: usize,
    /// Number of events with clock errors.
    pub(crate) error_count: usize,
    /// Number of gaps, where clocks count events that are missing from the log.
    pub(crate) gaps: usize,
    /// Number of events whose vector clock supports the guessed host. An event counts if it is its host's
    /// first, or if the log contains its predecessor or a remote event that its clock refers to.
    ///
    /// An event whose clock has only one entry also counts. `alone` is the number that qualify only in this
    /// way.
    pub(crate) corroborated: usize,
    pub(crate) alone: usize,
}

impl Fit {
    /// Scores the consistency of a log's vector clocks. `is_part` means that `log` is only the start of a
    /// longer log, so clocks that count events beyond it are not errors.
    pub(crate) fn of(log: &mut Log, is_part: bool) -> Self {
        places::assign_clock_positions(log);
        let events = log.events.len();
        let Ok(graph) = rebuild::rebuild_and_blame(log) else { return Self { events, ..Self::default() } };
        let told = graph.errors.reported.iter().filter(|error| !is_part || error.kind != ErrorKind::TooMuch);
        let error_count = told.map(|error| error.line).collect::<BTreeSet<_>>().len();
        let own = |event: usize| (log.events[event].host, log.count(event as u32, log.events[event].host));
        let all: BTreeSet<(u16, u32)> = (0..events).map(own).collect();
        let is_there = |host, count: u32| count > 0 && all.contains(&(host, count));
        let is_backed = |&event: &usize| {
            let (host, count) = own(event);
            let knows = |entry: &Entry| entry.host != host && is_there(entry.host, entry.count);
            count == 1 || is_there(host, count.saturating_sub(1)) || log.clock(event).iter().any(knows)
        };
        let alone = (0..events).filter(|event| !is_backed(event) && log.clock(*event).len() == 1).count();
        let corroborated = (0..events).filter(is_backed).count() + alone;
        Self { events, error_count, gaps: graph.errors.gaps.count as usize, corroborated, alone }
    }
}

/// Maximum number of clock entries examined to infer the events' hosts.
const MAX_STEPS: usize = 1 << 28;

/// Infers each event's host from the vector clocks alone. Returns `None` if they are ambiguous or the log is
/// too large.
pub(crate) fn owners(log: &Log) -> Option<Vec<u16>> {
    let (events, hosts) = (log.events.len(), log.hosts.len());
    let mut owners: Vec<Option<u16>> = vec![None; events];
    if events.checked_mul(hosts)?.checked_mul(hosts)? > MAX_STEPS {
        return None;
    }
    let counted: BTreeSet<u16> =
        (0..events).flat_map(|event| log.clock(event)).map(|entry| entry.host).collect();
    for &host in &counted {
        let mut known: Vec<(u32, u32)> = (0..events as u32)
            .map(|event| (log.count(event, host), event))
            .filter(|(count, _)| *count > 0)
            .collect();
        known.sort_unstable_by(|one, other| other.cmp(one));
        // The element-wise minimum of all clocks whose entry for `host` is at least the current count.
        let mut common = vec![u32::MAX; hosts];
        for same in known.chunk_by(|one, other| one.0 == other.0) {
            for &(_, event) in same {
                for &other in &counted {
                    let common = &mut common[usize::from(other)];
                    *common = log.count(event, other).min(*common);
                }
            }
            let is_first = |event: u32| {
                log.clock(event as usize).iter().all(|it| it.count <= common[usize::from(it.host)])
            };
            let mut first = same.iter().map(|(_, event)| *event).filter(|&event| is_first(event));
            if let Some(event) = first.next() {
                let is_open = first.next().is_some() || owners[event as usize].is_some();
                owners[event as usize] = (!is_open).then_some(host);
                if is_open {
                    return None;
                }
            }
        }
    }
    owners.into_iter().collect()
}

/// Assigns each event to the host inferred from the vector clocks. `names` optionally names the positions of
/// list-style clocks.
pub(crate) fn name_owners(log: &mut Log, names: &BTreeMap<u16, String>) -> Option<()> {
    let owners = owners(log)?;
    let places = log.hosts.all_numbered().to_vec();
    for (event, owner) in owners.into_iter().enumerate() {
        let index = places.iter().position(|&index| index == owner);
        log.events[event].host = index.map_or(owner, |index| {
            let own = names.get(&(index as u16)).cloned();
            log.hosts.intern(&own.unwrap_or_else(|| format!("P{}", index + 1)))
        });
    }
    Some(())
}

/// Removes events that only print an unchanged clock again, such as `P0 final clock [2, 2]`.
pub(crate) fn drop_repeated(log: &mut Log) {
    let is_shown = |event: usize| {
        let words = || phrase::words(log.text(event)).map(str::to_lowercase);
        words().any(|word| word == "final" || word.ends_with("clock") || word == "vc")
            && !words().any(|word| phrase::verb(&word).is_some())
    };
    let mut last = BTreeMap::new();
    let mut repeated = BTreeSet::new();
    for event in 0..log.events.len() {
        let before = last.insert(log.events[event].host, event);
        if before.is_some_and(|before| log.clock(before) == log.clock(event)) && is_shown(event) {
            repeated.insert(event);
        }
    }
    let mut event = 0;
    let lines: Vec<u32> = repeated.iter().map(|&event| log.events[event].line).collect();
    log.events.retain(|_| {
        event += 1;
        !repeated.contains(&(event - 1))
    });
    lines.into_iter().for_each(|line| {
        log.unread.add(line, Some("it repeats the clock of the previous line".to_owned()));
    });
}

/// Merges a receive that was logged as two lines into one event. The first line shows the sender's clock, and
/// the host's next line shows its own updated clock.
pub(crate) fn merge_split_receives(log: &mut Log) {
    let mut next = BTreeMap::new();
    let mut behind: Vec<Option<usize>> = vec![None; log.events.len()];
    for event in (0..log.events.len()).rev() {
        behind[event] = next.insert(log.events[event].host, event);
    }
    let (mut known, mut merged) = (BTreeMap::new(), BTreeMap::new());
    for (event, behind) in behind.into_iter().enumerate() {
        let (host, clock) = (log.events[event].host, log.clock(event));
        let mut words = phrase::words(log.text(event));
        let is_received = words.any(|word| phrase::verb(&word.to_lowercase()) == Some(Role::Receives));
        let is_others = *known.entry(clock).or_insert(host) != host && is_received;
        let knows_more = |&next: &usize| {
            clock.iter().all(|it| log.count(next as u32, it.host) >= it.count) && log.clock(next) != clock
        };
        if let Some(next) = behind.filter(|next| is_others && knows_more(next)) {
            merged.insert(event, next);
        }
    }
    merged.iter().for_each(|(&event, &next)| log.copy_text(next, event));
    let mut event = 0;
    log.events.retain(|_| {
        event += 1;
        !merged.contains_key(&(event - 1))
    });
}
