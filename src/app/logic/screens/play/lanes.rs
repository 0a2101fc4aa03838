//! Collects the events of one customer order for its space-time diagram. The small diagram below the tiles
//! shows two attempts and collapses the rest.

use std::collections::BTreeSet;

use lightcone_course::scenes::shop::{
    ANN, BANK, Kind, Ledger, Mark, MarkKind, Order, OrderStatus, PUNCTUAL, Parcel, SHOP, THINK,
};
use lightcone_diagram::exchange::{Axis, End, Event, Exchange, Message, Note};
use lightcone_diagram::{Colour, Tone};
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;

use super::{OpenOrder, Round, find_order, labels, saved};

/// The time span of the small order diagram below the tiles.
const SPAN: Duration = Duration::millis(3_600);
/// The time span of an order's full-size diagram. Without retries, the customer gives up after this long.
const OPEN_SPAN: Duration = Duration::secs(4);
/// Maximum number of attempts drawn in the small order diagram.
const TRIES: usize = 2;

pub(super) fn exchange(round: &Round, number: u32, opened: Option<OpenOrder>) -> Option<Exchange> {
    let (trace, ledger) = round.preview();
    let order = find_order(ledger, number)?;
    let tries = opened.is_none().then(|| decisive_tries(trace, ledger, order, latest_loss(round, number)));
    let is_drawn = |id: MessageId| {
        tries.as_ref().zip(ledger.parcel(id)).is_none_or(|(tries, parcel)| tries.contains(&parcel.attempt))
    };
    let drawn = order.messages.iter().copied().filter(|&id| is_drawn(id));
    let mut messages: Vec<Message> = drawn.filter_map(|id| message(trace, ledger, id)).collect();
    let mut taps = overheard(trace, order);
    taps.retain(|tap| messages.iter().any(|message| message.sent == tap.sent));
    messages.extend(taps);
    let folds = folds(round, order, &is_drawn);
    // The small diagram shows a mark that repeats on each attempt only once. The note for collapsed attempts
    // replaces the timeouts.
    let is_noted = |mark: &Mark| match mark.about {
        _ if mark.kind == MarkKind::TimedOut && !folds.is_empty() => false,
        Some(message) => is_drawn(message),
        None => opened.is_some() || order.mark(mark.kind) == Some(mark),
    };
    let mut notes = notes(trace, order, &is_noted);
    for note in &mut notes {
        note.waited_since = note.waited_since.filter(|&sent| trace.message(sent).is_some_and(is_drawn));
    }
    notes.extend(folds);
    let mut ids = BTreeSet::new();
    ids.extend(messages.iter().flat_map(|message| [Some(message.sent), message.received()]).flatten());
    ids.extend(notes.iter().map(|note| note.event));
    let attacker = ids.iter().map(|&id| trace.node(id)).find(|&node| node > BANK);
    let nodes: Vec<NodeId> = [ANN, SHOP].into_iter().chain(attacker).chain([BANK]).collect();
    let event =
        |id| Event { id, node: trace.node(id), at: trace.at(id), name: describe(trace, ledger, order, id) };
    let mut exchange = Exchange {
        title: say!("playground.order", number),
        lanes: nodes.into_iter().map(|node| (node, name(trace, node))).collect(),
        events: ids.into_iter().map(event).collect(),
        messages,
        notes,
        axis: axis(order, if opened.is_some() { OPEN_SPAN } else { SPAN }),
        now: round.now(),
        selected: opened.and_then(|opened| opened.selected),
    };
    // Clamp the time so that a finished order compares equal between frames and is not repainted.
    exchange.now = exchange.now.min(*exchange.instants().last()?);
    Some(exchange)
}

/// Returns the most recently lost message of an unfinished order, which the caption mentions.
fn latest_loss(round: &Round, number: u32) -> Option<MessageId> {
    let order = find_order(round.ledger(), number).filter(|order| order.outcome == OrderStatus::Open)?;
    round.ledger().parcels(order).rfind(|(_, parcel)| parcel.loss.is_some()).map(|(id, _)| id)
}

/// Chooses which attempts at an order to draw, so that the diagram explains its outcome.
///
/// The attempt that contains the `named` message has the highest priority. Next come attempts with a repeated
/// or wrongful charge, the attempt that ended the order, an attempt blocked by the idempotency key, and the
/// first attempt.
fn decisive_tries(trace: &Trace, ledger: &Ledger, order: &Order, named: Option<MessageId>) -> Vec<u8> {
    let stopped = saved::stopped_charge(ledger, order);
    let charge =
        |kind| order.mark(kind)?.about.filter(|_| order.outcome > OrderStatus::Unserved || stopped.is_some());
    let goods = order.messages.iter().copied().filter(|&id| trace.receiver(id) == ANN);
    let served = goods.filter_map(|id| Some((trace.first_arrival(id)?, id))).min().map(|(_, id)| id);
    let ending = served.filter(|_| order.served.is_some()).or_else(|| buys(trace, order).last());
    let messages = [
        named,
        charge(MarkKind::ChargedAgain),
        charge(MarkKind::Charged),
        ending,
        stopped,
        order.messages.first().copied(),
    ];
    let mut tries = Vec::new();
    for parcel in messages.into_iter().flatten().filter_map(|id| ledger.parcel(id)) {
        if tries.len() < TRIES && !tries.contains(&parcel.attempt) {
            tries.push(parcel.attempt);
        }
    }
    tries
}

/// Returns the customer's requests for `order`, one per attempt.
fn buys<'a>(trace: &'a Trace, order: &'a Order) -> impl Iterator<Item = MessageId> + 'a {
    order.messages.iter().copied().filter(|&id| trace.sender(id) == ANN)
}

/// Returns notes that stand in for the attempts omitted from an order's diagram. Consecutive omitted attempts
/// share a note, which says how many have been made so far.
fn folds(round: &Round, order: &Order, is_drawn: &dyn Fn(MessageId) -> bool) -> Vec<Note> {
    let trace = round.preview().0;
    let fold = |row: &[MessageId]| {
        let event = trace.sent(*row.first()?)?;
        let sends = row.iter().filter_map(|&id| trace.sent(id));
        let count = sends.filter(|&sent| trace.at(sent) <= round.now()).count();
        let text = match (trace.at(event) == order.begun, count) {
            (true, ..=1) => say!("playground.first-try").to_owned(),
            (true, _) => say!("playground.first-tries", count),
            (false, ..=1) => say!("playground.more-try").to_owned(),
            (false, _) => say!("playground.more-tries", count),
        };
        let before = buys(trace, order).take_while(|id| !row.contains(id)).last();
        Some(Note { event, text, tone: Tone::Dim, waited_since: before.and_then(|id| trace.sent(id)) })
    };
    Vec::from_iter(buys(trace, order)).split(|&id| is_drawn(id)).filter_map(fold).collect()
}

/// Builds the time axis, which has the same scale for all orders and ticks at the deadline and at each
/// second.
fn axis(order: &Order, span: Duration) -> Axis {
    let deadline = (PUNCTUAL, labels::outcome(OrderStatus::Late).to_owned(), Tone::Stage(Colour::Yellow));
    let second = |whole| (Duration::secs(whole), say!("playground.whole-seconds", whole), Tone::Dim);
    let seconds = 1..=(order.changed.since(order.begun) + span).0 / Duration::secs(1).0;
    let ticks = [deadline].into_iter().chain(seconds.map(second)).collect();
    Axis { span, unit: THINK, ticks }
}

fn message(trace: &Trace, ledger: &Ledger, id: MessageId) -> Option<Message> {
    let (parcel, sent) = (ledger.parcel(id)?, trace.sent(id)?);
    let end = match (trace.first_arrival(id), parcel.loss) {
        (Some(received), _) => End::Received(received),
        (None, Some(loss)) => End::Lost(trace.fate(id).last()?.at, loss.text()),
        (None, None) => return None,
    };
    let tone = match parcel.attack {
        Some(_) => Tone::Lost,
        None => Tone::Stage(if parcel.is_retry { Colour::Yellow } else { Colour::Violet }),
    };
    Some(Message { sent, to: trace.receiver(id), end, label: label(parcel), tone })
}

/// Returns arrows that show the attacker overhearing an order's payment messages. Without them, the attack
/// would have no visible cause.
fn overheard(trace: &Trace, order: &Order) -> Vec<Message> {
    let mut sends = order.messages.iter().filter_map(|&message| trace.sent(message));
    let attack = sends.find(|&sent| trace.node(sent) > BANK).map(|sent| trace.label_word(sent));
    let tap = |event: EventId| {
        let sent = trace.sent(trace.message(event)?)?;
        let to = trace.node(event);
        (to > BANK && sent != event && Some(trace.label_word(sent)) == attack).then(|| Message {
            sent,
            to,
            end: End::Received(event),
            label: String::new(),
            tone: Tone::Lost,
        })
    };
    order.events.iter().copied().filter_map(tap).collect()
}

fn notes(trace: &Trace, order: &Order, is_noted: &dyn Fn(&Mark) -> bool) -> Vec<Note> {
    let mut notes = Vec::new();
    for mark in order.marks.iter().filter(|mark| is_noted(mark)) {
        let tone = match mark.kind {
            MarkKind::TimedOut => Tone::Stage(Colour::Yellow),
            kind if kind.is_harm() => Tone::Lost,
            kind if kind.is_defence() => Tone::Stage(Colour::Green),
            _ => Tone::Ink,
        };
        let sends = buys(trace, order).filter_map(|id| trace.sent(id));
        let asked = sends.take_while(|&sent| trace.at(sent) < mark.at).last();
        let waited_since = asked.filter(|_| matches!(mark.kind, MarkKind::TimedOut | MarkKind::GaveUp));
        let what = mark.kind.text();
        let text = match waited_since {
            Some(_) if mark.kind == MarkKind::GaveUp => {
                say!("playground.after", what, time = labels::seconds(mark.at.since(order.begun)))
            }
            Some(sent) => {
                say!("playground.after", what, time = labels::seconds(mark.at.since(trace.at(sent))))
            }
            None => what,
        };
        notes.push(Note { event: mark.event, text, tone, waited_since });
    }
    if let (Some(tenths), Some(event)) = (order.tenths(), order.served) {
        let text = say!(
            "playground.after",
            what = say!("playground.served"),
            time = labels::seconds(Duration::millis(100 * tenths))
        );
        let tone = Tone::Stage(if order.took > Some(PUNCTUAL) { Colour::Yellow } else { Colour::Green });
        notes.push(Note { event, text, tone, waited_since: None });
    }
    notes
}

fn name(trace: &Trace, node: NodeId) -> String {
    if node > BANK { say!("playground.attacker") } else { trace.shown_name(node) }.to_owned()
}

fn label(parcel: &Parcel) -> String {
    match (parcel.attack, parcel.kind) {
        (Some(attack), _) => attack.text(),
        (None, Kind::Buy) if parcel.is_retry => say!("playground.retried", message = parcel.kind.text()),
        (None, Kind::Charge) if parcel.is_batched => say!("playground.batched").to_owned(),
        (None, kind) => kind.text(),
    }
}

/// Describes one of an order's events in a few words.
pub(super) fn describe(trace: &Trace, ledger: &Ledger, order: &Order, event: EventId) -> String {
    let node = name(trace, trace.node(event));
    let is_traffic = matches!(trace.kind(event), EventKind::Send | EventKind::Receive);
    let Some((id, parcel)) =
        trace.message(event).filter(|_| is_traffic).and_then(|id| Some((id, ledger.parcel(id)?)))
    else {
        let mark = order.marks.iter().find(|mark| mark.event == event);
        let what = mark.map_or_else(|| say!("playground.served").to_owned(), |mark| mark.kind.text());
        return format!("{node}, {what}");
    };
    let (message, to) = (label(parcel), name(trace, trace.receiver(id)));
    match parcel.loss {
        _ if trace.sent(id) != Some(event) => say!("playground.receives", to = node, message),
        Some(loss) => say!("playground.sends-lost", from = node, message, to, loss = loss.text()),
        None => say!("playground.sends", from = node, message, to),
    }
}
