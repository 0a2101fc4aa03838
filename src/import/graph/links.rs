//! Builds a causal graph from the IDs by which events refer to their causes and messages.
//!
//! # The idea
//! Spans with parents, events with lists of causes, and messages with IDs all express causality through IDs.
//! A reader records each event's own IDs and those it refers to. This module matches equal IDs and adds an
//! edge from cause to effect. The events of one host are ordered by its clock, or by file position if there
//! are no timestamps.
//!
//! Causes are reliable and clocks are not. If the two conflict, an event is placed after its causes but keeps
//! its logged timestamp, so the skew remains visible. A cause that is missing from the log is reported as a
//! gap, not an error.

mod lamport;
mod messages;
mod owners;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};
use std::hash::Hasher as _;

use siphasher::sip128::{Hasher128 as _, SipHasher13};

use super::groups::{Groups, sorted};
use super::rebuild::{Errors, Rebuilt};
use crate::log::Log;

/// The warning for a log that gives only the order of events on each host, and no messages.
pub(crate) const NO_MESSAGES: &str = "the log records no communication between processes, so events that appear concurrent may in fact be \
 ordered";

/// The relationship between an event and an ID that it mentions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    /// The ID identifies the event itself.
    Is,
    /// The ID identifies a cause of the event, which should be in the log.
    After,
    /// The event starts the server side of the traced call with this span ID. If another event has the same
    /// ID with `Role::Is`, that is the client side, and it becomes the cause of this event.
    Serves,
    /// The event ends the server side of a traced call. The ID identifies the event that ends the client
    /// side, if there is one.
    Answers,
    /// The event sends the message with this ID.
    Sends,
    /// The event receives the message with this ID.
    Receives,
}

/// The event, span and message IDs mentioned in a log, from which causal edges are derived.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links {
    /// The text of the cause and message IDs that events refer to, one per line. Matching uses only hashes,
    /// so this is kept for reporting IDs that match nothing.
    names: String,
    mentions: Vec<NameMention>,
    /// (cause, effect) pairs of event indices that are known without matching IDs.
    direct: Vec<(u32, u32)>,
    /// Indices of the events that end failed calls, in ascending order.
    pub(crate) failed: Vec<u32>,
    /// Numbers that may be Lamport times although the log does not say so, as (event index, number).
    pub(crate) counters: Vec<(u32, u32)>,
    /// Whether file order is meaningless, as it is for spans, which each process writes when they end.
    pub(crate) is_unordered: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct NameMention {
    /// The first 64 bits of the ID's 96-bit SipHash. `more_hash` holds the rest. The probability of a
    /// collision among ten million IDs is below 10⁻¹⁵.
    hash: i64,
    more_hash: u32,
    role: Role,
    event: u32,
    /// Byte offset of the ID's text in [`Links::names`], for diagnostics. Valid only if the ID names a cause
    /// (`Role::After`) or a received message (`Role::Receives`).
    name: u32,
}

/// An event, span or message ID with a precomputed hash, so it can be recorded several times.
#[derive(Clone, Copy)]
pub(crate) struct Name<'a> {
    hash: i64,
    more_hash: u32,
    /// The text shown in a diagnostic if no event has this ID. By default it is the last non-empty part of a
    /// multi-part ID.
    last: &'a str,
}

impl<'a> Name<'a> {
    /// Creates an ID by hashing its parts.
    pub(crate) fn of(parts: &[&'a str]) -> Self {
        let mut hasher = SipHasher13::new();
        for part in parts {
            hasher.write(part.as_bytes());
            hasher.write_u8(b'\n');
        }
        let (hash, more) = hasher.finish128().as_u64();
        let last = parts.iter().map(|part| part.trim_end()).rfind(|part| !part.is_empty());
        Self { hash: hash.cast_signed(), more_hash: more as u32, last: last.unwrap_or_default() }
    }

    /// Returns the same ID with different display text. `last` is shown in a diagnostic if no event has this
    /// ID.
    pub(crate) fn shown_as(self, last: &str) -> Name<'_> {
        Name { hash: self.hash, more_hash: self.more_hash, last }
    }

    pub(crate) fn hash(self) -> i64 {
        self.hash
    }

    /// Derives a new ID from this one. Each `nth` from 1 upwards gives a different ID.
    pub(crate) fn derived(self, nth: u32) -> Self {
        Self { hash: self.hash.rotate_left(21 * nth), more_hash: self.more_hash ^ nth, ..self }
    }
}

impl Links {
    /// Records that `event` mentions a multi-part ID in the given role.
    pub(crate) fn add(&mut self, event: usize, role: Role, name: &[&str]) {
        self.add_name(event, role, Name::of(name));
    }

    /// Records that `event` mentions an already hashed ID in the given role.
    pub(crate) fn add_name(&mut self, event: usize, role: Role, name: Name<'_>) {
        let Name { hash, more_hash, last } = name;
        let Ok(from) = u32::try_from(self.names.len()) else { return };
        if matches!(role, Role::After | Role::Receives) {
            self.names.push_str(last.rsplit('\n').next().unwrap_or_default());
            self.names.push('\n');
        }
        self.mentions.push(NameMention { hash, more_hash, role, event: event as u32, name: from });
    }

    /// Reserves capacity for `names` more IDs.
    pub(crate) fn reserve(&mut self, names: usize) {
        self.mentions.reserve(names);
        self.names.reserve(8 * names);
        self.direct.reserve(names / 3);
    }

    /// Records a causal edge between two events.
    pub(crate) fn add_direct(&mut self, cause: usize, effect: usize) {
        self.direct.push((cause as u32, effect as u32));
    }

    /// Returns whether no event refers to another event or to a message.
    pub(crate) fn is_empty(&self) -> bool {
        self.direct.is_empty()
            && self.mentions.iter().all(|said| matches!(said.role, Role::Is | Role::Serves))
    }

    /// Groups the indices of `mentions` into hash buckets, so that all occurrences of an ID share a bucket.
    /// Buckets are numbered by first appearance in the file, so iterating over them accesses events with good
    /// cache locality.
    fn buckets(&self) -> Groups<u32> {
        let mask = self.mentions.len().next_power_of_two() - 1;
        let (mut numbers, mut count) = (vec![0_u32; mask + 1], 0);
        let number = |said: &NameMention| {
            let number = &mut numbers[said.hash as usize & mask];
            if *number == 0 {
                count += 1;
                *number = count;
            }
            *number - 1
        };
        let numbers: Vec<u32> = self.mentions.iter().map(number).collect();
        Groups::of(count as usize, numbers.iter().copied().zip(0..))
    }

    fn name(&self, mention: &NameMention) -> &str {
        self.names[mention.name as usize..].lines().next().unwrap_or_default()
    }

    /// Appends the links of another log, adding the offset `events` to its event indices.
    pub(crate) fn append(&mut self, other: &Self, events: u32) {
        let from = self.names.len() as u32;
        self.names.push_str(&other.names);
        self.is_unordered |= other.is_unordered;
        self.failed.extend(other.failed.iter().map(|end| end + events));
        self.counters.extend(other.counters.iter().map(|&(event, counter)| (event + events, counter)));
        self.direct.extend(other.direct.iter().map(|(cause, effect)| (cause + events, effect + events)));
        self.mentions.extend(other.mentions.iter().map(|said| NameMention {
            name: said.name + from,
            event: said.event + events,
            ..*said
        }));
    }
}

/// Builds the causal graph of a log by matching IDs.
pub(crate) fn connect(log: &Log) -> Rebuilt {
    let mut errors = Errors::default();
    let mut keys = keys(log, &mut errors);
    let turned = |(one, other): (u32, u32)| (other, one);
    let by_effect = sorted(arrows(log, &keys, &mut errors).iter().copied().map(turned), |it| it.0.into());
    let mut arrows: Vec<_> = by_effect.into_iter().map(turned).collect();
    arrows.dedup();
    let blamed = lamport::blame(log, &arrows, &mut errors);
    if let Some((event, fitting)) = blamed {
        keys[event as usize].0 = fitting.into();
    }
    let by_key = by_key(&keys);
    let lanes = Lanes::of(log, &by_key);
    let order = order(log, (&keys, &by_key), &lanes, &mut arrows, &mut errors);
    // Free the memory for the steps below.
    drop((keys, by_key));
    let mut previous = vec![None; log.events.len()];
    let mut last = vec![None; lanes.hosts.len()];
    for &event in &order {
        previous[event as usize] = last[usize::from(lanes.of_event[event as usize])].replace(event);
    }
    if blamed.is_none() && log.events.iter().any(|event| event.lamport > 0) {
        lamport::check(log, &previous, &arrows, &mut errors);
    }
    lamport::warn_of_unchecked(log, &previous, &arrows, &mut errors);
    // Edges within a host are already implied by its event order.
    arrows.retain(|&(cause, effect)| lanes.of_event[cause as usize] != lanes.of_event[effect as usize]);
    if log.has_no_clocks && lanes.hosts.len() > 1 {
        errors.no_messages(log);
    }
    let is_suspect = errors.finish(log);
    Rebuilt { hosts: lanes.hosts, lane: lanes.of_event, previous, order, arrows, is_suspect, errors }
}

/// The sort key of an event within its host: (clock value, file position).
type Key = (i64, i64);

fn keys(log: &Log, errors: &mut Errors) -> Vec<Key> {
    let by_lamport = log.events.iter().all(|event| event.lamport > 0);
    let untimed = log.events.iter().position(|event| event.stated.is_none());
    let earliest = log.events.iter().filter_map(|event| event.stated).min();
    // File order is meaningless for spans, so use whichever timestamps exist.
    let has_times = untimed.is_none() || log.links.is_unordered;
    if let Some(untimed) = untimed.filter(|_| earliest.is_some() && !by_lamport)
        && (has_times || has_decreasing_times(log))
    {
        errors.no_time(log, untimed as u32);
    }
    let stated = |event: usize| match (by_lamport, has_times) {
        (true, _) => i64::from(log.events[event].lamport),
        (_, true) => log.events[event].stated.or(earliest).unwrap_or_default(),
        (false, false) => 0,
    };
    // Some tools write the newest entry first. Several hosts' files may be concatenated, so compare times
    // only within a host.
    let mut last = vec![None; log.hosts.len()];
    let steps = (0..log.events.len()).filter(|_| !log.links.is_unordered).map(|event| {
        let before = last[usize::from(log.events[event].host)].replace(stated(event));
        before.map_or(0, |before| stated(event).cmp(&before) as i64)
    });
    let sign = if steps.sum::<i64>() < 0 { -1 } else { 1 };
    let place = |event: usize| if log.links.is_unordered { 0 } else { sign * event as i64 };
    (0..log.events.len()).map(|event| (stated(event), place(event))).collect()
}

/// Returns whether any host's timestamps decrease in file order.
fn has_decreasing_times(log: &Log) -> bool {
    let mut last = vec![None; log.hosts.len()];
    let mut timed = log.events.iter().filter_map(|event| Some((usize::from(event.host), event.stated?)));
    timed.any(|(host, stated)| last[host].replace(stated) > Some(stated))
}

/// Returns all event indices sorted by key, with ties in file order.
fn by_key(keys: &[Key]) -> Vec<u32> {
    let all = sorted(keys.iter().copied().zip(0..), |((stated, _), _)| *stated);
    all.into_iter().map(|(_, event)| event).collect()
}

/// Returns the (cause, effect) edges found by matching IDs, unsorted.
fn arrows(log: &Log, keys: &[Key], errors: &mut Errors) -> Vec<(u32, u32)> {
    let links = &log.links;
    let buckets = links.buckets();
    let mut has_events = vec![false; log.hosts.len()];
    log.events.iter().for_each(|event| has_events[usize::from(event.host)] = true);
    let mut found =
        Arrows { log, keys, has_events, errors, all: links.direct.clone(), shared: BTreeMap::new() };
    let mut room = Vec::new();
    buckets.iter().for_each(|bucket| found.add_bucket(bucket, &mut room));
    let Arrows { all: mut arrows, shared, .. } = found;
    if !shared.is_empty() {
        // A server that shares its client's span ID repeats the client's parent. That edge is already implied
        // through the client.
        let has_cause: BTreeSet<u32> = arrows.iter().map(|&(_, effect)| effect).collect();
        arrows.retain(|(cause, effect)| {
            shared.get(effect).is_none_or(|it| it == cause || !has_cause.contains(it))
        });
    }
    arrows
}

/// Collects causal edges, one ID at a time.
struct Arrows<'a> {
    log: &'a Log,
    keys: &'a [Key],
    /// For each host, whether it has any events in the log.
    has_events: Vec<bool>,
    errors: &'a mut Errors,
    all: Vec<(u32, u32)>,
    /// A map from server event to client event, for the traced calls in which both sides use the same span
    /// ID.
    shared: BTreeMap<u32, u32>,
}

impl Arrows<'_> {
    /// Adds the edges for the IDs in one hash bucket, which usually holds a single ID.
    // Browsers switch to optimised code only between calls, never in the middle of a loop.
    #[inline(never)]
    fn add_bucket(&mut self, bucket: &[u32], room: &mut Vec<NameMention>) {
        room.clear();
        room.extend(bucket.iter().map(|&index| self.log.links.mentions[index as usize]));
        room.sort_unstable();
        room.chunk_by(|one, other| (one.hash, one.more_hash) == (other.hash, other.more_hash))
            .for_each(|group| self.add(group));
    }

    /// Adds the edges for one ID. `group` holds all mentions of the ID, sorted by role.
    fn add(&mut self, group: &[NameMention]) {
        let mut by_role = [&group[..0]; Role::Receives as usize + 1];
        for alike in group.chunk_by(|one, other| one.role == other.role) {
            by_role[alike[0].role as usize] = alike;
        }
        let of = |role: Role| by_role[role as usize];
        self.add_causes(of(Role::Is), of(Role::Serves), of(Role::After));
        self.add_answers(of(Role::Is), of(Role::Answers));
        if !of(Role::Receives).is_empty() {
            self.add_messages(of(Role::Sends), of(Role::Receives));
        }
    }
}

struct Lanes {
    /// The hosts in the order of their first events.
    hosts: Vec<u16>,
    of_event: Vec<u16>,
    events: Vec<Vec<u32>>,
}

impl Lanes {
    fn of(log: &Log, by_key: &[u32]) -> Self {
        let mut lanes = Self { hosts: Vec::new(), of_event: Vec::new(), events: Vec::new() };
        let mut lane_of = vec![u16::MAX; log.hosts.len()];
        for logged in &log.events {
            let lane = &mut lane_of[usize::from(logged.host)];
            if *lane == u16::MAX {
                *lane = lanes.hosts.len() as u16;
                lanes.hosts.push(logged.host);
                lanes.events.push(Vec::new());
            }
            lanes.of_event.push(*lane);
        }
        for &event in by_key {
            lanes.events[usize::from(lanes.of_event[event as usize])].push(event);
        }
        lanes
    }
}

/// Sorts the events so that causes precede their effects. Each host's events stay in the order of their sort
/// `keys` wherever that is possible. If `arrows` contains a cycle, the edges that point backward in the
/// resulting order are removed and reported.
fn order(
    log: &Log,
    (keys, by_key): (&[Key], &[u32]),
    lanes: &Lanes,
    arrows: &mut Vec<(u32, u32)>,
    errors: &mut Errors,
) -> Vec<u32> {
    let events = log.events.len();
    let mut rank = vec![0_u32; events];
    (0..).zip(by_key).for_each(|(place, &event)| rank[event as usize] = place);
    // Usually all clocks agree with the causal order.
    if arrows.iter().all(|&(cause, effect)| rank[cause as usize] < rank[effect as usize]) {
        return by_key.to_vec();
    }
    let mut waits_for = vec![0_u32; events];
    arrows.iter().for_each(|&(_, effect)| waits_for[effect as usize] += 1);
    let out = Groups::of(events, arrows.iter().copied());
    let mut work = TopologicalSort {
        keys,
        rank: &rank,
        by_key,
        lanes,
        open: vec![(0, 0); lanes.events.len()],
        done: vec![false; events],
        ready: BinaryHeap::new(),
        free: BinaryHeap::new(),
    };
    let mut order = Vec::with_capacity(events);
    (0..lanes.events.len()).for_each(|lane| work.open_next(lane, &waits_for));
    for event in (0..events as u32).filter(|&event| waits_for[event as usize] == 0) {
        work.free.push(Reverse(rank[event as usize]));
    }
    let (mut earliest, mut is_cut) = (by_key.iter().copied(), false);
    while order.len() < events {
        let event = work.next().or_else(|| {
            // The remaining events are blocked by a cycle, so break it at the earliest one.
            is_cut = true;
            earliest.find(|&event| !work.done[event as usize])
        });
        let Some(event) = event else { break };
        work.finish(event);
        order.push(event);
        for &effect in out.get(event) {
            let waits = &mut waits_for[effect as usize];
            *waits = waits.saturating_sub(1);
            if *waits == 0 && !work.done[effect as usize] {
                work.free.push(Reverse(rank[effect as usize]));
                if work.is_open(effect) {
                    work.ready.push(Reverse(rank[effect as usize]));
                }
            }
        }
        work.open_next(usize::from(lanes.of_event[event as usize]), &waits_for);
    }
    if is_cut {
        let mut at = vec![0_u32; events];
        (0..).zip(&order).for_each(|(place, &event)| at[event as usize] = place);
        arrows.retain(|&(cause, effect)| {
            let is_backward = at[cause as usize] > at[effect as usize];
            if is_backward {
                errors.cycle_of_ids(log, effect, cause);
            }
            !is_backward
        });
    }
    order
}

struct TopologicalSort<'a> {
    keys: &'a [Key],
    /// Each event's position when sorted by key. `by_key` is the inverse permutation.
    rank: &'a [u32],
    by_key: &'a [u32],
    lanes: &'a Lanes,
    /// The progress of the sort on each host, as `(eligible, pending)`. The host's first `eligible` events
    /// may be output, and `pending` of those have not been output yet.
    open: Vec<(usize, usize)>,
    done: Vec<bool>,
    /// The events that can be output next, because their causes and their host's earlier events have all been
    /// output. Each is stored as its index in `by_key`.
    ready: BinaryHeap<Reverse<u32>>,
    /// The events whose causes have all been output, even if earlier events of their host have not. Used when
    /// `ready` is empty. Each is stored as its index in `by_key`.
    free: BinaryHeap<Reverse<u32>>,
}

impl TopologicalSort<'_> {
    fn next(&mut self) -> Option<u32> {
        for heap in [&mut self.ready, &mut self.free] {
            while let Some(Reverse(rank)) = heap.pop() {
                let event = self.by_key[rank as usize];
                if !self.done[event as usize] {
                    return Some(event);
                }
            }
        }
        None
    }

    fn is_open(&self, event: u32) -> bool {
        let lane = usize::from(self.lanes.of_event[event as usize]);
        let last = self.open[lane].0.checked_sub(1).map(|last| self.lanes.events[lane][last]);
        last.is_some_and(|last| self.keys[event as usize] <= self.keys[last as usize])
    }

    fn finish(&mut self, event: u32) {
        self.done[event as usize] = true;
        if self.is_open(event) {
            self.open[usize::from(self.lanes.of_event[event as usize])].1 -= 1;
        }
    }

    /// Lets the topological sort output the next event of the host `lane`, if all its earlier events have
    /// been output. Events with equal sort keys are released together.
    fn open_next(&mut self, lane: usize, waits_for: &[u32]) {
        let events = &self.lanes.events[lane];
        while let (from, 0) = self.open[lane]
            && let Some(&first) = events.get(from)
        {
            let is_same = |event: &&u32| self.keys[**event as usize] == self.keys[first as usize];
            let to = from + events[from..].iter().take_while(is_same).count();
            let left = || events[from..to].iter().filter(|&&event| !self.done[event as usize]);
            self.open[lane] = (to, left().count());
            let ready = left().filter(|&&event| waits_for[event as usize] == 0);
            let ready: Vec<_> = ready.map(|&event| Reverse(self.rank[event as usize])).collect();
            self.ready.extend(ready);
        }
    }
}
