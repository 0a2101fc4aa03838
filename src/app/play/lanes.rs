//! The events of one order, as the input of its space-time diagram.

use std::collections::BTreeSet;

use lightcone_course::scenes::shop::{
    ANN, BANK, Kind, Ledger, MarkKind, Order, Outcome, PUNCTUAL, Parcel, SHOP, THINK,
};
use lightcone_diagram::exchange::{Axis, End, Event, Exchange, Message, Note};
use lightcone_diagram::{Colour, Tone};
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::say;

use super::{Opened, Round, find_order, labels};

/// The time that fills the strip.
const SPAN: Duration = Duration::millis(3_600);
/// The same for an open order, which is not squeezed. Without retries, Ann gives up at its end.
const OPEN_SPAN: Duration = Duration::secs(4);

pub(super) fn exchange(round: &Round, number: u32, opened: Option<Opened>) -> Option<Exchange> {
    let (trace, ledger) = round.preview();
    let order = find_order(ledger, number)?;
    let mut messages: Vec<Message> =
        order.messages.iter().filter_map(|&id| message(trace, ledger, id)).collect();
    messages.extend(overheard(trace, order));
    let notes = notes(trace, order);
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
    // A finished order stays equal from frame to frame, and is not painted again.
    exchange.now = exchange.now.min(*exchange.instants().last()?);
    Some(exchange)
}

/// One scale for all orders, with a line at the deadline and at each second.
fn axis(order: &Order, span: Duration) -> Axis {
    let deadline = (PUNCTUAL, labels::outcome(Outcome::Late).to_owned(), Tone::Stage(Colour::Yellow));
    let second = |whole| (Duration::secs(whole), say!("playground.whole-seconds", whole), Tone::Dim);
    let seconds = 1..=(order.changed.since(order.begun) + span).0 / Duration::secs(1).0;
    let ticks = [deadline].into_iter().chain(seconds.map(second)).collect();
    Axis { span, unsqueezed: PUNCTUAL, unit: THINK, ticks }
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

/// The attacker's taps on an order's charges, without which the attack would have no cause in the picture.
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

fn notes(trace: &Trace, order: &Order) -> Vec<Note> {
    let mut notes = Vec::new();
    for mark in &order.marks {
        let tone = match mark.kind {
            MarkKind::TimedOut => Tone::Stage(Colour::Yellow),
            kind if kind.is_harm() => Tone::Lost,
            kind if kind.is_defence() => Tone::Stage(Colour::Green),
            _ => Tone::Ink,
        };
        let asked = order
            .messages
            .iter()
            .copied()
            .filter(|&id| trace.sender(id) == ANN)
            .filter_map(|id| trace.sent(id))
            .rfind(|&sent| trace.at(sent) < mark.at);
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

/// An event of an order in a few words.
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
