//! What events say of one another by names: which caused which, and which message each sent or received.
//!
//! # The idea
//! Spans with parents, events with a list of causes and messages with ids all say the same in other words. A reader notes
//! for each event the names that it has and those that it speaks of; here equal names are brought together, and an arrow
//! goes from the cause to the effect. What a host did is in the order of its clock, or of the file if it tells no times.
//!
//! Causes are certain and clocks are not: where the two contradict each other, an event comes behind its causes and keeps
//! the reading that it states, so that the skew is seen. A cause that is not in the log is a gap and no error.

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

/// What is missing where nothing is known but the order of events on each host.
pub(crate) const NO_MESSAGES: &str = "the log records no communication between processes, so events that appear concurrent may in fact be \
 ordered";

/// What an event says of a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    /// It is its own.
    Is,
    /// It names a cause, which should be in the log.
    After,
    /// It is its own, as the beginning of a server's span. An event that has it as `Is` is the client's, and its cause.
    Serves,
    /// It ends a server's span, and names the end of the client's, if there is one.
    Answers,
    /// It sends the message of this name.
    Sends,
    /// It receives the message of this name.
    Receives,
}

/// All that events say of names.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links {
    /// The last parts of the names that may be missed, a line each.
    names: String,
    said: Vec<Said>,
    /// Causes and effects that are known without names.
    direct: Vec<(u32, u32)>,
    /// The ends of calls that failed, in ascending order.
    pub(crate) failed: Vec<u32>,
    /// Whether the order of the file says nothing: spans are written when they end, by whoever comes first.
    pub(crate) is_unordered: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Said {
    /// 96 bits of the name's SipHash, which stand for it: among ten million names, two share them with a chance below 10⁻¹⁵.
    hash: i64,
    more_hash: u32,
    role: Role,
    event: u32,
    /// Where its line begins in [`Links::names`], if its role gives it one.
    name: u32,
}

/// A name that is hashed once and may be spoken of several times.
#[derive(Clone, Copy)]
pub(crate) struct Name<'a> {
    hash: i64,
    more_hash: u32,
    /// The part that is told if nothing has this name.
    last: &'a str,
}

impl<'a> Name<'a> {
    /// The name that consists of these parts.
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

    /// The same name, with what is told if nothing has it.
    pub(crate) fn shown_as(self, last: &str) -> Name<'_> {
        Name { hash: self.hash, more_hash: self.more_hash, last }
    }

    pub(crate) fn hash(self) -> i64 {
        self.hash
    }

    /// Another name that follows from this one, a different one for each number from 1 on.
    pub(crate) fn derived(self, nth: u32) -> Self {
        Self { hash: self.hash.rotate_left(21 * nth), more_hash: self.more_hash ^ nth, ..self }
    }
}

impl Links {
    /// Notes what an event says of a name, which consists of parts.
    pub(crate) fn add(&mut self, event: usize, role: Role, name: &[&str]) {
        self.add_name(event, role, Name::of(name));
    }

    /// Notes what an event says of a name.
    pub(crate) fn add_name(&mut self, event: usize, role: Role, name: Name<'_>) {
        let Name { hash, more_hash, last } = name;
        let Ok(from) = u32::try_from(self.names.len()) else { return };
        if matches!(role, Role::After | Role::Receives) {
            self.names.push_str(last.rsplit('\n').next().unwrap_or_default());
            self.names.push('\n');
        }
        self.said.push(Said { hash, more_hash, role, event: event as u32, name: from });
    }

    /// Makes room for so many more names at once.
    pub(crate) fn reserve(&mut self, names: usize) {
        self.said.reserve(names);
        self.names.reserve(8 * names);
        self.direct.reserve(names / 3);
    }

    /// Notes that one event comes before another.
    pub(crate) fn add_direct(&mut self, cause: usize, effect: usize) {
        self.direct.push((cause as u32, effect as u32));
    }

    /// Whether nothing was said of others.
    pub(crate) fn is_empty(&self) -> bool {
        self.direct.is_empty() && self.said.iter().all(|said| matches!(said.role, Role::Is | Role::Serves))
    }

    /// The places of what was said, by the last bits of the hash. Buckets are in the order of the file, so that whoever goes
    /// through them finds the events in the processor's cache.
    fn buckets(&self) -> Groups<u32> {
        let mask = self.said.len().next_power_of_two() - 1;
        let (mut numbers, mut count) = (vec![0_u32; mask + 1], 0);
        let number = |said: &Said| {
            let number = &mut numbers[said.hash as usize & mask];
            if *number == 0 {
                count += 1;
                *number = count;
            }
            *number - 1
        };
        let numbers: Vec<u32> = self.said.iter().map(number).collect();
        Groups::of(count as usize, numbers.iter().copied().zip(0..))
    }

    fn name(&self, said: &Said) -> &str {
        self.names[said.name as usize..].lines().next().unwrap_or_default()
    }

    /// Takes in what another log says, whose events come behind so many.
    pub(crate) fn append(&mut self, other: &Self, events: u32) {
        let from = self.names.len() as u32;
        self.names.push_str(&other.names);
        self.is_unordered |= other.is_unordered;
        self.failed.extend(other.failed.iter().map(|end| end + events));
        self.direct.extend(other.direct.iter().map(|(cause, effect)| (cause + events, effect + events)));
        self.said.extend(other.said.iter().map(|said| Said {
            name: said.name + from,
            event: said.event + events,
            ..*said
        }));
    }
}

/// Finds the arrows of a log by names.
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
    // What follows can have their memory.
    drop((keys, by_key));
    let mut previous = vec![None; log.events.len()];
    let mut last = vec![None; lanes.hosts.len()];
    for &event in &order {
        previous[event as usize] = last[usize::from(lanes.of_event[event as usize])].replace(event);
    }
    if blamed.is_none() && log.events.iter().any(|event| event.lamport > 0) {
        lamport::check(log, &previous, &arrows, &mut errors);
    }
    // A host's own order has said it already.
    arrows.retain(|&(cause, effect)| lanes.of_event[cause as usize] != lanes.of_event[effect as usize]);
    if log.has_no_clocks && lanes.hosts.len() > 1 {
        errors.no_messages(log);
    }
    let is_suspect = errors.finish(log);
    Rebuilt { hosts: lanes.hosts, lane: lanes.of_event, previous, order, arrows, is_suspect, errors }
}

/// Where an event stands among those of its host: by its clock, and then by the file.
type Key = (i64, i64);

fn keys(log: &Log, errors: &mut Errors) -> Vec<Key> {
    let by_lamport = log.events.iter().all(|event| event.lamport > 0);
    let untimed = log.events.iter().position(|event| event.stated.is_none());
    let earliest = log.events.iter().filter_map(|event| event.stated).min();
    // The order of the file says nothing of spans, so the times that there are count.
    let has_times = untimed.is_none() || log.links.is_unordered;
    if let Some(untimed) = untimed.filter(|_| earliest.is_some() && !by_lamport)
        && (has_times || times_fall(log))
    {
        errors.no_time(log, untimed as u32);
    }
    let stated = |event: usize| match (by_lamport, has_times) {
        (true, _) => i64::from(log.events[event].lamport),
        (_, true) => log.events[event].stated.or(earliest).unwrap_or_default(),
        (false, false) => 0,
    };
    // Some tools write the latest first. Files of several hosts may stand one behind the other, so that each counts for itself.
    let mut last = vec![None; log.hosts.len()];
    let steps = (0..log.events.len()).filter(|_| !log.links.is_unordered).map(|event| {
        let before = last[usize::from(log.events[event].host)].replace(stated(event));
        before.map_or(0, |before| stated(event).cmp(&before) as i64)
    });
    let sign = if steps.sum::<i64>() < 0 { -1 } else { 1 };
    let place = |event: usize| if log.links.is_unordered { 0 } else { sign * event as i64 };
    (0..log.events.len()).map(|event| (stated(event), place(event))).collect()
}

/// Whether the times of a host contradict the order of the file anywhere.
fn times_fall(log: &Log) -> bool {
    let mut last = vec![None; log.hosts.len()];
    let mut timed = log.events.iter().filter_map(|event| Some((usize::from(event.host), event.stated?)));
    timed.any(|(host, stated)| last[host].replace(stated) > Some(stated))
}

/// All events in the order of their keys, and of the file where those are the same.
fn by_key(keys: &[Key]) -> Vec<u32> {
    let all = sorted(keys.iter().copied().zip(0..), |((stated, _), _)| *stated);
    all.into_iter().map(|(_, event)| event).collect()
}

/// The arrows from causes to effects that names give, in no order.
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
        // Such a server repeats the parent of its client, and has that cause by way of the client.
        let has_cause: BTreeSet<u32> = arrows.iter().map(|&(_, effect)| effect).collect();
        arrows.retain(|(cause, effect)| {
            shared.get(effect).is_none_or(|it| it == cause || !has_cause.contains(it))
        });
    }
    arrows
}

/// The arrows that are found, name by name.
struct Arrows<'a> {
    log: &'a Log,
    keys: &'a [Key],
    /// Of each host, whether it tells anything itself.
    has_events: Vec<bool>,
    errors: &'a mut Errors,
    all: Vec<(u32, u32)>,
    /// Servers that have the id of their client, and this client.
    shared: BTreeMap<u32, u32>,
}

impl Arrows<'_> {
    /// Adds those that the names of a bucket give, which is one name as a rule.
    // A browser optimises a function between its calls, never in the middle of a loop.
    #[inline(never)]
    fn add_bucket(&mut self, bucket: &[u32], room: &mut Vec<Said>) {
        room.clear();
        room.extend(bucket.iter().map(|&place| self.log.links.said[place as usize]));
        room.sort_unstable();
        room.chunk_by(|one, other| (one.hash, one.more_hash) == (other.hash, other.more_hash))
            .for_each(|group| self.add(group));
    }

    /// Adds those that one name gives. All that is said of it is in the order of roles.
    fn add(&mut self, group: &[Said]) {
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

/// An order of all events in which causes come first, and the events of a host as their keys say wherever causes let them.
/// Arrows that close a circle by themselves are cut and told.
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
    // Mostly all clocks agree with the causes.
    if arrows.iter().all(|&(cause, effect)| rank[cause as usize] < rank[effect as usize]) {
        return by_key.to_vec();
    }
    let mut waits_for = vec![0_u32; events];
    arrows.iter().for_each(|&(_, effect)| waits_for[effect as usize] += 1);
    let out = Groups::of(events, arrows.iter().copied());
    let mut work = Work {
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
            // Causes that follow from themselves: the earliest of the events that are left goes first.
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
                errors.circle_of_names(log, effect, cause);
            }
            !is_backward
        });
    }
    order
}

struct Work<'a> {
    keys: &'a [Key],
    /// Of each event its place among all by their keys, and the events in this order.
    rank: &'a [u32],
    by_key: &'a [u32],
    lanes: &'a Lanes,
    /// Of each lane, up to which place its events may happen, and how many of them have not.
    open: Vec<(usize, usize)>,
    done: Vec<bool>,
    /// Events whose causes have happened, and those before them on their lanes, by rank.
    ready: BinaryHeap<Reverse<u32>>,
    /// Events whose causes have happened, by rank.
    free: BinaryHeap<Reverse<u32>>,
}

impl Work<'_> {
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

    /// Lets the next events of a lane happen if all before them have: those of one key at once.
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
