//! How well clocks fit the hosts that are thought to have written them, and whose events they are by themselves.
//!
//! # The idea
//! Whoever reads a log may take the wrong word for the host. The clocks know better: under the right choice each host's own
//! count goes up by one with its events, and what others know of it did happen. So each choice is tried on some of the
//! events, and the errors that it would tell are counted.
//!
//! Where no word says whose an event is, the clocks do if none is missing. An event is the one that raised a count to where
//! it stands if whoever knows of that count knows all that the event knows. Must not know how a log is written.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_formats::ErrorKind;

use crate::graph::{places, rebuild};
use crate::log::{Entry, Log};
use crate::text::phrase::{self, Role};

/// How well clocks fit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Fit {
    pub(crate) events: usize,
    /// How many events have errors.
    pub(crate) wrong: usize,
    /// How much is not there of what they count.
    pub(crate) gaps: usize,
    /// How many events others bear out: the one before is there, or one that they know of, or they know of no other; and how many
    /// only by the last.
    pub(crate) backed: usize,
    pub(crate) alone: usize,
}

impl Fit {
    /// Judges a log, or the beginning of one, of whose later events clocks may speak.
    pub(crate) fn of(log: &mut Log, is_part: bool) -> Self {
        places::settle(log);
        let events = log.events.len();
        let Ok(graph) = rebuild::rebuild_and_blame(log) else { return Self { events, ..Self::default() } };
        let told = graph.errors.told.iter().filter(|error| !is_part || error.kind != ErrorKind::TooMuch);
        let wrong = told.map(|error| error.line).collect::<BTreeSet<_>>().len();
        let own = |event: usize| (log.events[event].host, log.count(event as u32, log.events[event].host));
        let all: BTreeSet<(u16, u32)> = (0..events).map(own).collect();
        let is_there = |host, count: u32| count > 0 && all.contains(&(host, count));
        let is_backed = |&event: &usize| {
            let (host, count) = own(event);
            let knows = |entry: &Entry| entry.host != host && is_there(entry.host, entry.count);
            count == 1 || is_there(host, count.saturating_sub(1)) || log.clock(event).iter().any(knows)
        };
        let alone = (0..events).filter(|event| !is_backed(event) && log.clock(*event).len() == 1).count();
        let backed = (0..events).filter(is_backed).count() + alone;
        Self { events, wrong, gaps: graph.errors.gaps.count as usize, backed, alone }
    }
}

/// How many counts are looked at to find out whose events are.
const MAX_STEPS: usize = 1 << 28;

/// Whose each event is by the clocks alone, as a host that they count; `None` where they leave it open.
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
        // What all of those know who know of so many events of this host.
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
                owners[event as usize] = Some(host).filter(|_| !is_open);
                if is_open {
                    return None;
                }
            }
        }
    }
    owners.into_iter().collect()
}

/// Gives each event to the host that the clocks say, whose place in lists may have a name.
pub(crate) fn name_owners(log: &mut Log, names: &BTreeMap<u16, String>) -> Option<()> {
    let owners = owners(log)?;
    let places = log.hosts.all_numbered().to_vec();
    for (event, owner) in owners.into_iter().enumerate() {
        let place = places.iter().position(|&place| place == owner);
        log.events[event].host = place.map_or(owner, |place| {
            let own = names.get(&(place as u16)).cloned();
            log.hosts.place(&own.unwrap_or_else(|| format!("P{}", place + 1)))
        });
    }
    Some(())
}

/// Takes out the lines that print a clock once more: `P0 final clock [2, 2]`. Nothing has happened there.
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

/// Makes one event of what was received and what became of it: where a host says that it received a clock, which another has had,
/// and then notes its own, which knows more.
pub(crate) fn merge(log: &mut Log) {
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
    merged.iter().for_each(|(&event, &next)| log.retell(next, event));
    let mut event = 0;
    log.events.retain(|_| {
        event += 1;
        !merged.contains_key(&(event - 1))
    });
}
