//! Reconstructs causal edges from vector clocks, and checks that the clocks are consistent.
//!
//! # The idea
//! An event's clock entry for another host counts that host's events in its causal past. If an entry is
//! higher than at the previous local event, the increase came from the last event that the entry counts,
//! either directly or through another event. These last counted events are the candidate causes. Candidates
//! that do not precede another candidate are the direct causes, and their edges alone give the full
//! happens-before relation (the transitive reduction).
//!
//! The candidate with the largest sum of entries cannot precede the others, so it is a direct cause. The
//! candidates in its past are discarded, and the process repeats. One step is usually enough.
//!
//! # What is checked
//! 1. A host's own counter increases by one at each event.
//! 2. No entry decreases.
//! 3. Entries count only events that exist.
//! 4. An event's clock is at least as high as those of its direct causes.
//! 5. There are no causal cycles.
//!
//! Together these make a log consistent: by induction, each clock is the maximum of its causes' clocks plus
//! one local event, as defined by Fidge (1988) and Mattern (1989). An error is reported where it originates,
//! not at each later event that inherits it.
//!
//! Partial logs are valid, because counters that skip values still give an order. Missing events are reported
//! as gaps, not errors. That includes a host's final lines, unless the only evidence is a single number which
//! implies that most of the host's events are missing (or half of the log, if several clocks contain the
//! number). Such a number is more likely to be wrong.
//!
//! Inconsistencies are repaired just enough to display the rest: entries are clamped to the existing events,
//! and edges that close a cycle are removed. Must not depend on the log's format.

mod blame;
mod circles;
mod errors;
mod spelling;
mod wrong;

pub(crate) use blame::rebuild_and_blame;
pub(crate) use errors::Errors;
use lightcone_formats::BadLog;

use crate::log::{Entry, Log};
use errors::Mention;

/// Sentinel for a missing event or lane index.
const NONE: u32 = u32::MAX;

/// Maximum number of clock entries examined before a log is rejected as too expensive; this takes a few
/// seconds. A million events among 64 gossiping hosts use a twentieth of the budget.
const MAX_STEPS: u64 = 1 << 31;

/// Maximum number of hosts without events that are still displayed.
const MAX_ABSENT: usize = 8;

/// The causal graph reconstructed from a log, with the errors found.
#[derive(Clone, Debug)]
pub(crate) struct Rebuilt {
    /// Host indices in order of first appearance, followed by hosts that occur in clocks but have no events.
    pub(crate) hosts: Vec<u16>,
    /// For each event, the index of its host in `hosts`.
    pub(crate) lane: Vec<u16>,
    /// For each event, the previous event on the same host, if any.
    pub(crate) previous: Vec<Option<u32>>,
    /// All events in topological order, or empty if no such order was computed.
    pub(crate) order: Vec<u32>,
    /// (direct cause, effect) edges between different hosts, sorted by effect.
    pub(crate) arrows: Vec<(u32, u32)>,
    /// For each event, whether an error was reported for it.
    pub(crate) is_suspect: Vec<bool>,
    pub(crate) errors: Errors,
}

/// Reconstructs a log's causal graph from its vector clocks, and collects clock errors.
///
/// # Errors
/// Fails if events have so many direct causes that reconstruction would take minutes.
pub(crate) fn rebuild(log: &mut Log) -> Result<Rebuilt, BadLog> {
    let mut errors = Errors::default();
    wrong::mend(log, &mut errors);
    let log = &*log;
    let lanes = Lanes::of(log);
    let scratch = Scratch { covered: vec![0; log.hosts.len()], ..Scratch::default() };
    let mut work = GraphBuilder { log, lanes: &lanes, errors, arrows: Vec::new(), steps: 0, scratch };
    for lane in 0..lanes.events.len() {
        work.read_lane(lane)?;
    }
    let GraphBuilder { mut errors, mut arrows, .. } = work;
    arrows.sort_unstable_by_key(|&(cause, effect)| (effect, cause));
    let previous = lanes.previous(log.events.len());
    circles::cut(&previous, &mut arrows, |cause, effect| {
        errors.cycle(log, effect as usize, lanes.mention(log, cause));
    });
    let is_suspect = errors.finish(log);
    let hosts = lanes.hosts.into_iter().chain(errors.absent().take(MAX_ABSENT)).collect();
    Ok(Rebuilt { hosts, lane: lanes.of_event, previous, order: Vec::new(), arrows, is_suspect, errors })
}

/// The events of each host, sorted by the host's own vector clock entry.
struct Lanes {
    hosts: Vec<u16>,
    /// Maps a host's index in the log to its index among the hosts that have events, or to `NONE` if it has
    /// no events.
    of_host: Vec<u32>,
    of_event: Vec<u16>,
    events: Vec<Vec<u32>>,
    /// For each event, the clock entry of its own host. If the clock omits it, the previous event's value is
    /// used.
    own: Vec<u32>,
    /// For each event, the sum of its vector clock entries.
    sum: Vec<u64>,
    /// For each host, its known number of events: the highest value that it logs for its own clock entry.
    highest: Vec<u32>,
    /// Whether the log is partial, in which case clocks may legitimately count events that it lacks.
    is_partial: bool,
}

impl Lanes {
    fn of(log: &Log) -> Self {
        let mut lanes = Self {
            hosts: Vec::new(),
            of_host: vec![NONE; log.hosts.len()],
            of_event: Vec::with_capacity(log.events.len()),
            events: Vec::new(),
            own: Vec::with_capacity(log.events.len()),
            sum: Vec::with_capacity(log.events.len()),
            highest: vec![0; log.hosts.len()],
            is_partial: log.lacks_events,
        };
        for (event, logged) in log.events.iter().enumerate() {
            let host = usize::from(logged.host);
            if lanes.of_host[host] == NONE {
                lanes.of_host[host] = lanes.hosts.len() as u32;
                lanes.hosts.push(logged.host);
                lanes.events.push(Vec::new());
            }
            let lane = lanes.of_host[host] as usize;
            let clock = log.clock(event);
            let before = lanes.events[lane].last().map_or(0, |&last: &u32| lanes.own[last as usize]);
            let own = count_for_host(clock, logged.host);
            let own = if own > 0 { own } else { before };
            lanes.own.push(own);
            lanes.highest[host] = own.max(lanes.highest[host]);
            lanes.sum.push(clock.iter().map(|entry| u64::from(entry.count)).sum());
            lanes.of_event.push(lane as u16);
            lanes.events[lane].push(event as u32);
        }
        let own = &lanes.own;
        for events in &mut lanes.events {
            // Lines may be out of order. Events with equal counts stay in file order.
            events.sort_by_key(|&event| own[event as usize]);
            let counts = events.iter().map(|&event| own[event as usize]);
            let mut before = 0;
            for count in counts {
                lanes.is_partial |= count > before + 1;
                before = count;
            }
        }
        let counted = (0..log.events.len()).flat_map(|event| log.clock(event));
        let highest = |entry: &Entry| lanes.highest[usize::from(entry.host)];
        let is_beyond = |entry: &&Entry| {
            entry.count > highest(entry)
                && (highest(entry) > 0 || lanes.intended_host(log, entry.host).is_none())
        };
        let mut beyond = counted.filter(is_beyond);
        lanes.is_partial |= beyond.next().is_some_and(|first| {
            let missing = (first.count - highest(first)) as usize;
            // A host's later clocks repeat any entry that it has received.
            let max =
                if beyond.clone().next().is_some() { log.events.len() - 1 } else { highest(first) as usize };
            highest(first) == 0 || missing <= max || beyond.any(|other| other != first)
        });
        lanes
    }

    fn previous(&self, events: usize) -> Vec<Option<u32>> {
        let mut previous = vec![None; events];
        for lane in &self.events {
            lane.windows(2).for_each(|pair| previous[pair[1] as usize] = Some(pair[0]));
        }
        previous
    }

    /// Returns the last event of `host` whose own clock entry is at most `count`. Among events with the same
    /// entry, returns the first.
    fn event(&self, host: u16, count: u32) -> Option<u32> {
        let lane = self.of_host[usize::from(host)];
        let events = self.events.get(lane as usize)?;
        // Fast path: in a correct log, the count gives the event's position.
        let at = (count as usize).checked_sub(1)?;
        let counts = |place: usize| events.get(place).map(|&event| self.own[event as usize]);
        if counts(at) == Some(count) && at.checked_sub(1).is_none_or(|before| counts(before) < Some(count)) {
            return events.get(at).copied();
        }
        let behind = events.partition_point(|&event| self.own[event as usize] <= count);
        let own = self.own[events[behind.checked_sub(1)?] as usize];
        Some(events[events.partition_point(|&event| self.own[event as usize] < own)])
    }

    /// Treats the name of `host` as a typo, and returns the host that was probably meant, if any. Only hosts
    /// that have events are candidates.
    fn intended_host(&self, log: &Log, host: u16) -> Option<u16> {
        let name = log.hosts.name(host);
        self.hosts.iter().copied().find(|&other| spelling::is_misspelt(name, log.hosts.name(other)))
    }

    fn mention(&self, log: &Log, event: u32) -> Mention {
        let logged = &log.events[event as usize];
        Mention::of(log, logged.host, self.own[event as usize], logged.line)
    }
}

/// Returns the clock's entry for `host`, or 0 if it has none.
fn count_for_host(clock: &[Entry], host: u16) -> u32 {
    clock.binary_search_by_key(&host, |entry| entry.host).map_or(0, |index| clock[index].count)
}

/// State of the pass that finds edges and clock errors, one lane at a time.
struct GraphBuilder<'a> {
    log: &'a Log,
    lanes: &'a Lanes,
    errors: Errors,
    arrows: Vec<(u32, u32)>,
    /// Number of clock entries examined so far, limited by `MAX_STEPS`.
    steps: u64,
    scratch: Scratch,
}

/// Buffers that are reused for every event.
#[derive(Default)]
struct Scratch {
    /// The entry-wise maximum of the vector clocks seen so far on the host being processed.
    known: Vec<u32>,
    rises: Vec<Rise>,
    direct: Vec<u32>,
    /// For each host, the highest clock entry among the direct causes found so far. Reset to 0 between
    /// events.
    covered: Vec<u32>,
    beyond: Vec<Entry>,
}

/// A vector clock entry that increased, showing that one host has learnt of new events on `host`. `event` is
/// the latest of those events.
#[derive(Clone, Copy)]
struct Rise {
    host: u16,
    count: u32,
    event: u32,
}

impl GraphBuilder<'_> {
    fn read_lane(&mut self, lane: usize) -> Result<(), BadLog> {
        self.scratch.known.clear();
        self.scratch.known.resize(self.log.hosts.len(), 0);
        let mut previous = None;
        let lanes = self.lanes;
        for &event in &lanes.events[lane] {
            self.check_own(event, previous);
            self.find_rises(event);
            self.find_direct();
            if let Some(previous) = previous {
                self.check_decreases(event, previous);
            }
            self.check_excess_counts(event, previous);
            self.check_direct(event);
            previous = Some(event);
            if self.steps > MAX_STEPS {
                return Err(BadLog(format!(
                    "line {}: the events up to here have so many direct causes that the analysis takes \
                     too long; keep only the part that matters",
                    self.log.events[event as usize].line
                )));
            }
        }
        Ok(())
    }

    /// Checks that the host's own clock entry is one higher than at its previous event.
    fn check_own(&mut self, event: u32, previous: Option<u32>) {
        let (log, lanes) = (self.log, self.lanes);
        let host = log.events[event as usize].host;
        let own = lanes.own[event as usize];
        let before = previous.map(|previous| lanes.mention(log, previous));
        let expected = before.as_ref().map_or(0, |before| before.count).saturating_add(1);
        if count_for_host(log.clock(event as usize), host) == 0 {
            self.errors.own_left_out(log, event, expected);
        } else if own > expected {
            self.errors.gap(log, event, own, before);
        } else if let Some(before) = before.filter(|before| before.count == own) {
            self.errors.repeated_count(log, event, before);
        }
    }

    /// Finds what `event` newly knows about other hosts. Clock entries that are higher than at all earlier
    /// events of its host go into `rises`. Entries that count more events than exist go into `beyond`.
    fn find_rises(&mut self, event: u32) {
        let (log, lanes) = (self.log, self.lanes);
        let host = log.events[event as usize].host;
        let Scratch { known, rises, beyond, .. } = &mut self.scratch;
        rises.clear();
        beyond.clear();
        for entry in log.clock(event as usize).iter().filter(|entry| entry.host != host) {
            let highest = lanes.highest[usize::from(entry.host)];
            if entry.count > highest {
                beyond.push(*entry);
            }
            let count = entry.count.min(highest);
            let known = &mut known[usize::from(entry.host)];
            if count > *known {
                *known = count;
                if let Some(event) = lanes.event(entry.host, count) {
                    rises.push(Rise { host: entry.host, count, event });
                }
            }
        }
    }

    /// Selects the current event's direct causes. The candidates are the events on other hosts that it has
    /// newly learnt of (`rises`). A candidate is dropped if it happens before another.
    fn find_direct(&mut self) {
        let (log, lanes) = (self.log, self.lanes);
        let Scratch { rises, direct, covered, .. } = &mut self.scratch;
        direct.clear();
        rises.sort_unstable_by_key(|rise| (std::cmp::Reverse(lanes.sum[rise.event as usize]), rise.host));
        for rise in rises.iter() {
            if covered[usize::from(rise.host)] >= rise.count {
                continue;
            }
            direct.push(rise.event);
            // A cause covers itself, regardless of its clock's entry for its own host.
            for entry in
                log.clock(rise.event as usize).iter().chain(&[Entry { host: rise.host, count: rise.count }])
            {
                let covered = &mut covered[usize::from(entry.host)];
                *covered = entry.count.max(*covered);
                self.steps += 1;
            }
        }
        for rise in rises.iter() {
            covered[usize::from(rise.host)] = 0;
        }
        for &cause in direct.iter() {
            log.clock(cause as usize).iter().for_each(|entry| covered[usize::from(entry.host)] = 0);
        }
    }

    /// Checks that no clock entry has decreased since the host's previous event.
    fn check_decreases(&mut self, event: u32, previous: u32) {
        let (log, lanes) = (self.log, self.lanes);
        let fallen = lower(log, lanes, event, log.clock(previous as usize));
        self.errors.falls(log, event, lanes.mention(log, previous).line, fallen);
    }

    /// Reports entries of the event's vector clock that count more events than their host has. An entry
    /// inherited from a direct cause or from `previous` is not reported again.
    fn check_excess_counts(&mut self, event: u32, previous: Option<u32>) {
        let Scratch { beyond, direct, .. } = &mut self.scratch;
        for entry in beyond.drain(..) {
            let has_it =
                |&other: &u32| count_for_host(self.log.clock(other as usize), entry.host) >= entry.count;
            if !direct.iter().chain(&previous).any(has_it) {
                let (log, lanes) = (self.log, self.lanes);
                let highest = lanes.highest[usize::from(entry.host)];
                match lanes.intended_host(log, entry.host).filter(|_| highest == 0) {
                    Some(meant) => self.errors.misspelt(log, event, entry, meant),
                    None if lanes.is_partial => self.errors.missing_events(log, event, entry, highest),
                    None => self.errors.excess_count(log, event, entry, highest),
                }
            }
        }
    }

    /// Adds an edge to `event` from each of its direct causes. Reports an error if a cause's vector clock
    /// already counts `event`, or is higher than the event's clock in any entry.
    fn check_direct(&mut self, event: u32) {
        let (log, lanes) = (self.log, self.lanes);
        let host = log.events[event as usize].host;
        let own = lanes.own[event as usize];
        let direct = std::mem::take(&mut self.scratch.direct);
        let mut is_in_circle = false;
        for &cause in &direct {
            if count_for_host(log.clock(cause as usize), host) >= own {
                is_in_circle = true;
                self.errors.cycle(log, event as usize, lanes.mention(log, cause));
            } else {
                self.arrows.push((cause, event));
            }
        }
        for &cause in direct.iter().filter(|_| !is_in_circle) {
            let missing = lower(log, lanes, event, log.clock(cause as usize));
            self.errors.intransitive(log, event, &lanes.mention(log, cause), missing);
        }
        self.scratch.direct = direct;
    }
}

/// Finds where the vector clock of `event` is lower than `clock`, ignoring the event's own host. Yields
/// `(entry of clock, value at event)` pairs. Each entry is first capped at the number of events that its host
/// has.
fn lower<'a>(
    log: &'a Log,
    lanes: &'a Lanes,
    event: u32,
    clock: &'a [Entry],
) -> impl Iterator<Item = (Entry, u32)> + use<'a> {
    let host = log.events[event as usize].host;
    let mut own = log.clock(event as usize);
    clock.iter().filter(move |entry| entry.host != host).filter_map(move |entry| {
        // Both clocks are sorted by host.
        while let [first, rest @ ..] = own
            && first.host < entry.host
        {
            own = rest;
        }
        let says = own.first().filter(|first| first.host == entry.host).map_or(0, |first| first.count);
        let count = entry.count.min(lanes.highest[usize::from(entry.host)]);
        (says < count).then_some((Entry { count, ..*entry }, says))
    })
}
