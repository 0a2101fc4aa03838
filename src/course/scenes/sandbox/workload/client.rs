//! The client of a workload: it makes one call at a time, as the timetable says.
//!
//! It judges nothing. Its calls and answers are messages, which the referee reads from the trace.

use std::sync::Arc;

use lightcone_engine::base::{Draw, Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Call, Card, Class, Context, Incoming, Item, NoteKind, Order, Program, TimerId};
use lightcone_exercises::workload::{Packet, Variant};
use serde::{Serialize, Serializer};

use super::Owed;
use super::timetable::{BEAT, Kind, LITERALS, PATIENCE, TRIES, Timetable, stream};

const CALL: TimerId = TimerId::new("call", 0);
pub(super) const TIMEOUT: TimerId = TimerId::new("timeout", 0);
const REPEAT: TimerId = TimerId::new("repeat", 0);
const EARLY_READ: TimerId = TimerId::new("read", 0);
const DUE: TimerId = TimerId::new("deadline", 0);

/// How often a client that repeats its calls does so.
const REPEAT_EVERY: Duration = Duration::millis(100);

/// How long all clients read after one has made changes alone.
const READING: Duration = Duration::millis(300);

/// The key of a register in the trace's notes.
const KEY: &str = "x";

/// The values of so many slots of each client are shuffled among themselves, which keeps the first ones below 100.
const SHUFFLED: u64 = 33;

/// Where a client is in its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// It calls at random.
    Calling,
    /// It waits for its turn in the siege.
    Waiting,
    /// It tries to get a read answered, and then a change.
    Turn {
        is_change: bool,
        misses: usize,
    },
    LastRead,
    Done,
}

#[derive(Clone)]
pub(super) struct Client {
    pub(super) timetable: Arc<Timetable>,
    /// Its place among the clients.
    place: usize,
    /// What its choices are drawn from, each by its slot, so that a call stays the same if others are left out.
    salt: u64,
    pub(super) phase: Phase,
    /// Whether its last input was an answer or a deadline.
    pub(super) has_news: bool,
    /// How many calls and changes it has made.
    calls: u64,
    changes: u64,
    /// The slot of its next random call, and whether that is a change.
    planned: (u64, bool),
    /// Its last call, and where that went.
    last: Option<(Packet, NodeId)>,
    is_waiting: bool,
    /// Its calls without an answer, each with its note in the trace.
    open: Vec<(Packet, Option<Call>)>,
    /// The last answer that it got.
    answer: Option<Packet>,
    /// The value that it last read or wrote.
    seen: u64,
    /// Whether a swap was refused, and no read has followed.
    must_read: bool,
}

impl Client {
    pub(super) fn new(timetable: Arc<Timetable>, place: usize) -> Self {
        Self {
            timetable,
            place,
            salt: 0,
            phase: Phase::Calling,
            has_news: false,
            calls: 0,
            changes: 0,
            planned: (0, false),
            last: None,
            is_waiting: false,
            open: Vec::new(),
            answer: None,
            seen: 0,
            must_read: false,
        }
    }

    /// The node that it calls, unless calls are scattered.
    pub(super) fn home(&self) -> NodeId {
        NodeId((self.place % self.timetable.workload.nodes) as u16)
    }

    fn draw(&self, purpose: &str, slot: u64) -> Draw {
        stream(self.salt, purpose, slot)
    }

    /// The slot of its next call, whether that is a change, and the pause before it; `None` if it has made all.
    fn next(&self, now: TrueTime) -> Option<(u64, bool, Duration)> {
        let timetable = &*self.timetable;
        if let Some(pins) = &timetable.pins {
            let pin = pins.iter().filter(|pin| pin.client == self.place).nth(self.calls as usize)?;
            return Some((pin.slot, pin.is_change, pin.at.since(now)));
        }
        let (slot, mut draw) = (self.calls, self.draw("call", self.calls));
        let pause = Duration::millis(1 + draw.below(timetable.longest_pause.0 / 1_000_000));
        let solo = timetable.load.map_or(0, |load| Duration::millis(load.solo).0);
        let solo_left = |at: TrueTime| Duration(solo.saturating_sub(at.0 % (solo + READING.0)));
        let waits = self.home() != timetable.target() && solo_left(now + pause) > Duration::ZERO;
        let pause =
            if waits { pause + solo_left(now + pause) + Duration(draw.below(READING.0)) } else { pause };
        let is_change = match timetable.kind {
            _ if solo > 0 => solo_left(now + pause) > Duration::ZERO,
            Kind::First => (slot + self.place as u64).is_multiple_of(2),
            _ => draw.below(100) < timetable.changes && self.changes < timetable.most_changes(),
        };
        (slot < timetable.most_calls()).then_some((slot, is_change, pause))
    }

    /// Sets the timer for its next random call.
    fn plan(&mut self, cx: &mut Context<'_>) {
        let (now, workload) = (TrueTime(cx.monotonic().0), self.timetable.workload);
        match self.next(now).filter(|(_, _, pause)| now + *pause < self.timetable.calls_end()) {
            Some((slot, is_change, pause)) => {
                self.planned = (slot, is_change);
                cx.set_timer(CALL, pause);
            }
            None if workload.is_gossip() || self.timetable.has_turns() => {}
            None if workload.has_history() && self.timetable.kind == Kind::Score => {}
            None => {
                self.phase = Phase::Done;
                cx.cancel_timer(DUE);
            }
        }
    }

    /// A number that no other call of the run has, unless the slots name the values.
    fn value(&self, slot: u64) -> u64 {
        if self.timetable.is_literal {
            return slot % LITERALS;
        }
        let (block, mut draw) = (slot / SHUFFLED, self.draw("values", slot / SHUFFLED));
        let mut left: Vec<u64> = (0..SHUFFLED).collect();
        let taken =
            (0..=slot % SHUFFLED).map(|_| left.swap_remove(draw.below(left.len() as u64) as usize)).last();
        (block * SHUFFLED + taken.unwrap_or(0)) * 3 + self.place as u64 + 1
    }

    fn call(&mut self, slot: u64, is_change: bool, cx: &mut Context<'_>) {
        let (workload, mut draw) = (self.timetable.workload, self.draw("request", slot));
        let is_read = workload.api.requests.contains(&Variant::Read) && (!is_change || self.must_read);
        let variant = if is_read { Variant::Read } else { workload.api.requests[0] };
        let few = self.timetable.load.map_or(0, |load| load.values);
        let values = match variant {
            Variant::Read | Variant::AskId => Vec::new(),
            Variant::Deposit if few > 0 => vec![1 + draw.below(few)],
            // 1, -1, 2, -2 and so on, so that totals repeat too.
            Variant::Add if few > 0 => match draw.below(few) {
                nth if nth.is_multiple_of(2) => vec![1 + nth / 2],
                nth => vec![(1 + nth / 2).wrapping_neg()],
            },
            Variant::Write if few > 0 => vec![draw.below(few)],
            Variant::Swap if few > 0 => vec![self.seen, draw.below(few)],
            Variant::Swap => vec![self.seen, self.value(slot)],
            // In a score run a total shows how many additions it holds.
            Variant::Add if self.timetable.kind == Kind::Score || draw.below(2) == 0 => {
                vec![1 + draw.below(9)]
            }
            Variant::Add => vec![(1 + draw.below(9)).wrapping_neg()],
            _ => vec![self.value(slot)],
        };
        // Large steps keep a call's number from serving as an id.
        let (step, node) = match self.timetable.is_scattered() {
            true => (draw.between(500_000, 1_500_000), NodeId(draw.below(workload.nodes as u64) as u16)),
            false => (1, self.home()),
        };
        let number = self.last.as_ref().map_or(0, |(last, _)| last.number) + step;
        let request = Packet { number, variant, values };
        (self.calls, self.changes) = (self.calls + 1, self.changes + u64::from(!is_read));
        (self.last, self.is_waiting, self.must_read) = (Some((request.clone(), node)), true, false);
        self.send(false, cx);
        let note = workload.has_history().then(|| match request.values[..] {
            [old, new] => cx.call_swap(KEY, old, new),
            [value] => cx.call(NoteKind::Write, KEY, value as u32),
            _ => cx.call(NoteKind::Read, KEY, None),
        });
        self.open.push((request, note));
    }

    fn send(&self, is_again: bool, cx: &mut Context<'_>) {
        let Some((request, node)) = &self.last else { return };
        cx.again(is_again).send_as(Class::Ordinary, *node, request.variant.name(), None, &request.to_bytes());
        match self.timetable.workload.owed {
            Owed::All => cx.set_timer(REPEAT, REPEAT_EVERY),
            _ => cx.set_timer(TIMEOUT, PATIENCE),
        }
    }

    /// Goes on after its last call was answered or has timed out.
    fn proceed(&mut self, is_answered: bool, cx: &mut Context<'_>) {
        self.is_waiting = false;
        self.phase = match self.phase {
            Phase::Calling => return self.plan(cx),
            Phase::Turn { is_change: false, .. } if is_answered => Phase::Turn { is_change: true, misses: 0 },
            Phase::Turn { is_change, misses } if !is_answered && misses + 1 < TRIES => {
                Phase::Turn { is_change, misses: misses + 1 }
            }
            Phase::Waiting => Phase::Waiting,
            Phase::Turn { .. } | Phase::LastRead | Phase::Done => Phase::Done,
        };
        if matches!(self.phase, Phase::Turn { .. }) {
            cx.set_timer(CALL, BEAT);
        }
    }

    fn reach_deadline(&mut self, cx: &mut Context<'_>) {
        cx.cancel_timer(REPEAT);
        self.phase = match self.timetable.workload.owed {
            _ if self.timetable.is_dead(self.home()) => Phase::Done,
            Owed::Majority if self.timetable.has_turns() => Phase::Waiting,
            Owed::Local if self.timetable.workload.is_gossip() => Phase::LastRead,
            _ => Phase::Done,
        };
        if self.phase == Phase::LastRead {
            self.call(0, false, cx);
        }
    }
}

impl Program for Client {
    fn start(&mut self, cx: &mut Context<'_>) {
        // After a crash by hand it would use its numbers a second time.
        if cx.monotonic().0 > 0 {
            self.phase = Phase::Done;
            return;
        }
        self.salt = cx.chance("calls").bits();
        cx.set_timer(DUE, self.timetable.due().since_epoch());
        if let Some(at) = self.timetable.early_reads().filter(|_| !self.timetable.is_dead(self.home())) {
            cx.set_timer(EARLY_READ, at.since_epoch());
        }
        self.plan(cx);
    }

    fn message(&mut self, _from: NodeId, incoming: &Incoming<'_>, cx: &mut Context<'_>) {
        self.has_news = false;
        let Some(answer) = packet(incoming) else { return };
        let Some(place) = self.open.iter().position(|(it, _)| it.number == answer.number) else { return };
        let (request, note) = self.open.remove(place);
        let found = answer.values.first().copied().filter(|_| answer.variant == Variant::Value);
        match note {
            Some(note) if answer.variant == Variant::Refused => cx.refused(note),
            Some(note) => cx.answer(note, found.map(|value| u32::try_from(value).unwrap_or(u32::MAX))),
            None => {}
        }
        if self.is_waiting && self.last.as_ref().is_some_and(|(last, _)| *last == request) {
            self.must_read = answer.variant == Variant::Refused;
            let written = request.values.last().copied().filter(|_| answer.variant == Variant::Done);
            self.seen = found.or(written).unwrap_or(self.seen);
            cx.cancel_timer(TIMEOUT);
            cx.cancel_timer(REPEAT);
            self.proceed(true, cx);
        }
        (self.answer, self.has_news) = (Some(answer), true);
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        self.has_news = timer == TIMEOUT || timer == DUE;
        match self.phase {
            _ if timer == TIMEOUT => self.proceed(false, cx),
            _ if timer == REPEAT => self.send(true, cx),
            _ if timer == EARLY_READ => self.call(0, false, cx),
            _ if timer == DUE => self.reach_deadline(cx),
            // These slots follow all of the random calls, however many of those were made.
            Phase::Turn { is_change, .. } => {
                self.call(self.timetable.most_calls() + self.changes, is_change, cx);
            }
            Phase::Calling => self.call(self.planned.0, self.planned.1, cx),
            _ => {}
        }
    }

    /// The referee's order to take its turn.
    fn order(&mut self, _order: &Order, cx: &mut Context<'_>) {
        self.has_news = false;
        if self.phase == Phase::Waiting {
            self.phase = Phase::Turn { is_change: false, misses: 0 };
            cx.set_timer(CALL, BEAT);
        }
    }

    fn card(&self, card: &mut Card) {
        let [call, answer] = self.shown();
        card.value("call", Item::new(call));
        card.value("answer", Item::new(answer));
    }

    fn chip(&self, sent: &Incoming<'_>) -> Option<Item> {
        Some(Item::new(packet(sent)?.to_string()))
    }

    fn explain(&self, incoming: &Incoming<'_>) -> Option<serde_json::Value> {
        Some(packet(incoming)?.to_string().into())
    }
}

impl Client {
    /// Its last call, and the answer to that.
    fn shown(&self) -> [String; 2] {
        let last = self.last.as_ref().map(|(last, _)| last);
        let answer = self.answer.as_ref().filter(|it| last.is_some_and(|last| last.number == it.number));
        [last, answer].map(|packet| packet.map(Packet::to_string).unwrap_or_default())
    }
}

impl Serialize for Client {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let [call, answer] = self.shown();
        serializer.collect_map([("calls", self.calls.to_string()), ("call", call), ("answer", answer)])
    }
}

/// The request or answer in a payload.
pub(super) fn packet(incoming: &Incoming<'_>) -> Option<Packet> {
    Packet::read(&incoming.read::<Vec<u8>>()?)
}
