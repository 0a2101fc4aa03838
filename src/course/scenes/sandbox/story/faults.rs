//! Describes the faults in a run's trace: crashes, pauses, partitions, clock errors, and lost, late or
//! duplicated messages.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_engine::sim::{EventKind, FateEntry, FateUnit, MessageState, Outcome, Span, SpanKind, Trace};
use lightcone_words::{say, translate};

use super::chain::Chain;
use super::handlers::with_changes;
use super::replay::{ClockChange, Replay, rounded};
use super::{CutOff, Sentence, names};

/// The maximum number of messages with the same variant and fault that are described individually. More are
/// summarised in one sentence.
const MAX_SINGLE: usize = 3;

/// The names of the normal components of network latency. Any message can have them, so the explanation of a
/// failure does not report them as delays.
const USUAL: [&str; 4] = ["distance", "jitter", "extra", "behind others"];

/// The fault that affected a received message: a delay, duplication or alteration.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Arrival {
    Late(Duration),
    Again,
    Altered,
}

/// What went wrong with a message. The explanation of a failure reports this either in a separate sentence or
/// in the sentence about the message's arrival.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fate<'a> {
    /// The message was lost. Contains the name of the cause, or `None` for a random or manual drop.
    Lost(Option<&'a str>),
    Late,
    /// The message was delayed by a fault that slows down all messages of the same `Message` variant.
    Slow,
    Doubled,
}

#[derive(Default)]
pub(super) struct Faults {
    pub(super) sentences: Vec<Sentence>,
    /// The fault that affected each late, duplicated or altered message, keyed by its receive event. These
    /// faults get no sentence of their own; they are mentioned with the handler call that received the
    /// message.
    pub(super) arrivals: BTreeMap<EventId, Arrival>,
}

impl Faults {
    /// Describes the faults that occurred up to the event `end`.
    pub(super) fn of(replay: &Replay<'_>, chain: &Chain, end: EventId) -> Self {
        let (trace, mut faults) = (replay.trace, Self::default());
        // The lost messages that are already explained by an outage or a cut.
        let mut told = BTreeSet::new();
        let spans: Vec<Span> = trace.spans().filter(|span| span.from <= trace.at(end)).collect();
        for (index, span) in spans.iter().enumerate() {
            let stopped = trace.fates().filter(|entry| is_stopped_by(trace, span, entry));
            let lost: Vec<MessageId> = stopped.map(|it| it.message).filter(|it| told.insert(*it)).collect();
            let is_twin = |it: &&Span| (it.kind, &it.nodes, it.from) == (span.kind, &span.nodes, span.from);
            let nth = spans[..index].iter().filter(is_twin).count();
            faults.sentences.extend(describe_span(replay, chain, (span, nth), lost));
        }
        faults.sentences.extend(replay.clock_changes.iter().filter_map(|it| describe_clock(trace, it, end)));
        faults.add_messages(replay, &told, end);
        faults.sentences.retain(|it| it.event <= end);
        faults.sentences.iter_mut().for_each(|it| it.has_fault = true);
        faults
    }

    fn add_messages(&mut self, replay: &Replay<'_>, reported: &BTreeSet<MessageId>, end: EventId) {
        let trace = replay.trace;
        let mut groups: BTreeMap<(Fate<'_>, &str), Vec<(MessageId, EventId)>> = BTreeMap::new();
        for message in trace.message_ids() {
            let Some(sent) = trace.sent(message).filter(|sent| *sent <= end) else { continue };
            let (fate, arrivals) = (trace.fate(message), trace.arrivals(message));
            let mut add =
                |fate| groups.entry((fate, trace.label_word(sent))).or_default().push((message, sent));
            let loss = fate.iter().rfind(|it| it.outcome == Outcome::Lost);
            // Still report delays to these messages, since a delay may be why one ran into the crash or cut.
            let is_stopped = reported.contains(&message);
            if let Some(loss) = loss.filter(|_| !is_stopped && trace.state(message) == MessageState::Lost) {
                add(Fate::Lost(Some(loss.effect).filter(|it| !["loss", "dropped"].contains(it))));
                continue;
            }
            if fate.iter().any(|it| (it.fault, it.effect) == ("latency", "held back")) {
                add(Fate::Slow);
            } else if delay(trace, message) >= Duration::millis(1) || fate.iter().any(is_planned_delay) {
                add(Fate::Late);
            }
            if !is_stopped && fate.iter().any(|it| it.unit == FateUnit::Copy && it.effect == "copy") {
                add(Fate::Doubled);
            }
            let is_altered = |it: &&EventId| trace.received_payload(**it) != Some(trace.payload(message));
            self.arrivals.extend(arrivals.iter().filter(is_altered).map(|it| (*it, Arrival::Altered)));
        }
        for ((fate, word), mut all) in groups {
            if all.len() > MAX_SINGLE || fate == Fate::Slow && all.len() > 1 {
                self.sentences.push(describe_many(trace, fate, word, &all));
                continue;
            }
            all.retain(|&(message, _)| !self.defer_to_arrival(replay, fate, message));
            let is_one_broadcast = |one: &(MessageId, EventId), next: &(MessageId, EventId)| {
                matches!(fate, Fate::Lost(_))
                    && replay.step_of(one.1) == replay.step_of(next.1)
                    && trace.payload(one.0) == trace.payload(next.0)
            };
            self.sentences
                .extend(all.chunk_by(is_one_broadcast).map(|sends| describe_one(replay, fate, sends)));
        }
    }

    /// Arranges for the delay or duplication of `message` to be mentioned when its arrival is described,
    /// instead of in a separate sentence. Returns `false` if that is not possible, for example because the
    /// message was lost.
    fn defer_to_arrival(&mut self, replay: &Replay<'_>, fate: Fate<'_>, message: MessageId) -> bool {
        let (nth, arrival) = match fate {
            Fate::Lost(_) => return false,
            Fate::Doubled => (1, Arrival::Again),
            Fate::Late | Fate::Slow => (0, Arrival::Late(delay(replay.trace, message))),
        };
        let is_free = |it: &EventId| replay.step_of(*it).is_some() && !self.arrivals.contains_key(it);
        let is_meant = |it: &EventId| nth > 0 || replay.trace.received_copy(*it) == 0;
        let event = replay.trace.arrivals(message).into_iter().skip(nth).find(is_meant).filter(is_free);
        self.arrivals.extend(event.map(|event| (event, arrival)));
        event.is_some()
    }
}

/// Returns whether `entry` is a planned delay of a single message. Such a delay is reported however small it
/// is, because it may change the order of events.
fn is_planned_delay(entry: &FateEntry<'_>) -> bool {
    (entry.fault, entry.effect) == ("script", "held back")
}

/// Returns the total delay that faults added to `message`, ignoring its duplicates.
fn delay(trace: &Trace, message: MessageId) -> Duration {
    let is_fault = |it: &&FateEntry<'_>| match it.fault {
        "latency" => !USUAL.contains(&it.effect),
        fault => fault != "network" && it.effect != "delivered early",
    };
    let fate = trace.fate(message);
    rounded(
        fate.iter()
            .filter(|it| it.unit == FateUnit::Nanos && it.copy == 0)
            .filter(is_fault)
            .map(|it| it.size)
            .sum(),
    )
}

fn fault_at(sends: &[(MessageId, EventId)], text: String) -> Sentence {
    let (messages, events) = sends.iter().copied().unzip();
    Sentence { messages, events, ..Sentence::new(sends[0].1, text) }
}

/// Describes the fault of a single message, or the loss of several messages from one broadcast.
fn describe_one(replay: &Replay<'_>, fate: Fate<'_>, sends: &[(MessageId, EventId)]) -> Sentence {
    let (trace, (first, sent)) = (replay.trace, sends[0]);
    let (from, message) = (replay.sender(first), replay.quote(sent));
    let to = names(trace, sends.iter().map(|it| trace.receiver(it.0)));
    let text = match fate {
        Fate::Lost(None) => say!("story.lost", message, from, to),
        Fate::Lost(Some(why)) => say!("story.lost-by", message, from, to, why = translate(why)),
        Fate::Late | Fate::Slow => say!("story.held", message, from, to, time = delay(trace, first)),
        Fate::Doubled => say!("story.doubled", message, from, to),
    };
    fault_at(sends, text)
}

fn describe_many(trace: &Trace, fate: Fate<'_>, word: &str, sends: &[(MessageId, EventId)]) -> Sentence {
    let (n, from) = (sends.len(), names(trace, sends.iter().map(|it| trace.node(it.1))));
    let text = match fate {
        Fate::Lost(_) => say!("story.many-lost", n, word, from),
        Fate::Doubled => say!("story.many-doubled", n, word, from),
        Fate::Late | Fate::Slow => {
            let time = sends.iter().map(|it| delay(trace, it.0)).max().unwrap_or(Duration::ZERO);
            say!("story.many-held", n, word, from, time)
        }
    };
    fault_at(sends, text)
}

/// Returns whether `entry` records the loss of a message to the outage, partition or cut `span`.
fn is_stopped_by(trace: &Trace, span: &Span, entry: &FateEntry<'_>) -> bool {
    let ends = [trace.sender(entry.message), trace.receiver(entry.message)];
    let [from, to] = ends.map(|node| span.nodes.contains(&node));
    let is_signed = |name: &str| entry.fault == name || entry.effect == name;
    let is_on_way = match span.kind {
        SpanKind::Pause => false,
        SpanKind::Outage => to && is_signed("node down"),
        SpanKind::Partition => is_signed("partition") && from != to && (from || !span.one_way),
        SpanKind::Cut => is_signed("cut") && from && to && (span.nodes == ends || !span.one_way),
    };
    let is_within = span.from <= entry.at && span.to.is_none_or(|to| entry.at <= to);
    is_on_way
        && is_within
        && entry.outcome == Outcome::Lost
        && trace.state(entry.message) == MessageState::Lost
}

/// Returns a sentence about the crash, pause, partition or link cut `span`. The sentence is attached to the
/// crash or pause event, or to the first blocked message. `nth` is a 0-based index that distinguishes spans
/// with the same kind, nodes and start time.
fn describe_span(
    replay: &Replay<'_>,
    chain: &Chain,
    (span, nth): (&Span, usize),
    lost: Vec<MessageId>,
) -> Option<Sentence> {
    let (trace, first) = (replay.trace, *span.nodes.first()?);
    let own = |kind: EventKind| {
        let is_own =
            |it: &EventId| (trace.kind(*it), trace.node(*it), trace.at(*it)) == (kind, first, span.from);
        trace.events().filter(is_own).nth(nth)
    };
    let event = match span.kind {
        SpanKind::Outage => own(EventKind::Crash),
        SpanKind::Pause => own(EventKind::Pause),
        SpanKind::Partition | SpanKind::Cut => lost.first().and_then(|it| trace.sent(*it)),
    };
    let event = event.or_else(|| event_at(trace, span.from))?;
    let node = names(trace, span.nodes.iter().copied());
    let time = match span.to {
        Some(to) => say!("story.for", time = three_digits(to.since(span.from))),
        None => say!("story.from-now").to_owned(),
    };
    let (from, to) = (trace.shown_name(first), trace.shown_name(*span.nodes.last()?));
    let what = match (span.kind, span.one_way) {
        (SpanKind::Outage, _) if span.to == Some(span.from) => say!("story.crash-restart", node),
        (SpanKind::Outage, _) if is_torn(replay, event) => say!("story.crash-torn", node, time),
        (SpanKind::Outage, _) => say!("story.crash", node, time),
        (SpanKind::Pause, _) => say!("story.pause", node, time),
        (SpanKind::Partition, false) if span.nodes.len() > 1 => say!("story.parted", node, time),
        (SpanKind::Partition, false) => say!("story.cut-off", node, time),
        (SpanKind::Partition, true) => say!("story.mute", node, time),
        (SpanKind::Cut, false) => say!("story.cut", from, to, time),
        (SpanKind::Cut, true) => say!("story.cut-one-way", from, to, time),
    };
    let crash = replay.step_of(event).filter(|_| span.kind == SpanKind::Outage);
    let changes =
        crash.and_then(|index| Some((&replay.steps[index], chain.0.get(&index)?))).map(|(step, need)| {
            let mut changes = replay.changes(&step.before, &step.after);
            changes.retain(|it| need.fields.contains(&it.field));
            changes
        });
    let mut sentence = with_changes(event, &what, &changes.unwrap_or_default());
    sentence.events.extend(lost.iter().filter_map(|it| trace.sent(*it)));
    sentence.messages = lost;
    let is_cut_off = span.kind == SpanKind::Partition && !span.one_way && span.nodes.len() == 1;
    sentence.cuts.extend(is_cut_off.then_some(CutOff { node: first, from: span.from, to: span.to }));
    Some(sentence)
}

/// Returns whether `crash` interrupted the preceding handler before all its commands were executed.
fn is_torn(replay: &Replay<'_>, crash: EventId) -> bool {
    let before = replay.step_of(crash).map_or(&[][..], |place| &replay.steps[..place]);
    let last = before.iter().rfind(|it| it.node == replay.trace.node(crash));
    last.is_some_and(|step| step.outputs.len() < replay.commands(step).len())
}

/// Returns the first event at or after the time `at`.
pub(super) fn event_at(trace: &Trace, at: TrueTime) -> Option<EventId> {
    trace.events().find(|&it| trace.at(it) >= at)
}

fn describe_clock(trace: &Trace, change: &ClockChange, end: EventId) -> Option<Sentence> {
    let ClockChange { node: id, old, new, seen: (first, at), jump } = *change;
    let (node, moved) = (trace.shown_name(id), |at| change.moved(at));
    if let Some(event) = jump {
        let (by, time) = (moved(trace.at(event)), rounded(moved(trace.at(event)).unsigned_abs()));
        let text =
            if by > 0 { say!("story.jump-ahead", node, time) } else { say!("story.jump-back", node, time) };
        return Some(Sentence::new(event, text));
    }
    let (time, ppm) = (rounded(moved(at).unsigned_abs()), new.drift_ppb().unsigned_abs().div_ceil(1_000));
    let text = match () {
        () if old == new => return None,
        () if new.drift_ppb() != old.drift_ppb() && new.drift_ppb() > 0 => say!("story.fast", node, ppm),
        () if new.drift_ppb() != old.drift_ppb() => say!("story.slow", node, ppm),
        () if first > EventId(0) || old.slew_left_ns(at) != new.slew_left_ns(at) => say!("story.slew", node),
        () if moved(at) > 0 => say!("story.ahead", node, time),
        () => say!("story.behind", node, time),
    };
    let own = trace.events_from(first.index()).find(|&it| trace.node(it) == id);
    Some(Sentence::new(own.filter(|it| *it <= end).unwrap_or(first.min(end)), text))
}

/// Truncates a duration to three significant digits, to match the labels in the diagram.
fn three_digits(length: Duration) -> Duration {
    let unit = 10_u64.pow(length.0.checked_ilog10().unwrap_or(0).saturating_sub(2));
    Duration(length.0 / unit * unit)
}
