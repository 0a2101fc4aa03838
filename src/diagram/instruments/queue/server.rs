//! Reads a server's queue from its card. Each item's attempt and deadline come from the trace and the
//! sender's timers.

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Item, MessageState, NodeCard, NodeStatus, Trace, Widget};

use super::answers::Answers;
use super::item::{Deadline, Queued};
use crate::instruments::{DialState, Input, slider, timeline};
use crate::stage::widgets;

const OPTIONS: [&str; 16] = [
    "at", "limit", "scale", "serving", "capacity", "timeout", "refused", "held", "useful", "band", "figure",
    "seconds", "slider", "pool", "breakers", "state",
];
/// Time for which a rejected request stays in the picture.
const REJECTION_DISPLAY_TIME: Duration = Duration::millis(900);

pub(super) struct ServerQueue {
    pub(super) card: NodeCard,
    /// The label and items of each queue, from front to back.
    pub(super) queues: Vec<(String, Vec<Queued>)>,
    pub(super) serving: Option<Queued>,
    /// The requests on their last hop, each named after its sender and paired with its progress from 0 to 1.
    pub(super) arriving: Vec<(Queued, f64)>,
    /// The recently rejected requests, each with the elapsed fraction of its display time.
    pub(super) recently_rejected: Vec<(Queued, f64)>,
    pub(super) refused: usize,
    /// The number of requests that the senders are holding back.
    pub(super) held: u64,
    /// The server's capacity in replies per second, if known.
    pub(super) capacity: Option<u64>,
    /// The name and state of the scene parameter (dial) that limits the queue's length, if any.
    pub(super) limit: Option<(String, DialState)>,
    /// The minimum number of queue slots to draw.
    pub(super) min_slots: usize,
    pub(super) answers: Option<Answers>,
}

impl ServerQueue {
    pub(super) fn waiting(&self) -> impl Iterator<Item = &Queued> {
        self.queues.iter().flat_map(|(_, items)| items)
    }
}

pub(super) fn read(input: &Input<'_>) -> Result<ServerQueue, String> {
    let (spec, trace) = (input.spec, input.trace());
    spec.check_options(&OPTIONS)?;
    slider::check(input)?;
    if spec.option("figure").is_some_and(|it| it != "waiting") {
        return Err("write `figure = waiting`, or delete `figure`".to_owned());
    }
    let node = server(input)?;
    let (mut requests, refused) = Requests::of(input, node);
    let mut queues = Vec::new();
    for label in &spec.fields {
        if let Some(widget) = input.row(node, label) {
            queues.push((trace.spoken(label).to_owned(), requests.queue(widget)));
        }
    }
    let row = |option| input.row(node, spec.option(option)?);
    let serving = match row("serving") {
        Some(Widget::Keys(slots)) => slots.first().and_then(Option::as_ref).map(|item| requests.take(item)),
        _ => None,
    };
    let is_arriving = |message| trace.receiver(message) == node && !trace.is_reply(message);
    let arriving = input.source.in_flight.iter().filter(|it| it.is_last_hop && is_arriving(it.message));
    let plain = |message| {
        let chip = input.engine.and_then(|engine| engine.chip(message, trace.payload(message)));
        let item = Queued::plain(trace.is_retry(message));
        // If queued items keep their own colours, so do the messages that carry them.
        let tone =
            chip.filter(|_| spec.option("timeout").is_none()).map_or(item.tone, |it| widgets::tone(&it));
        Queued { tone, name: trace.shown_name(trace.sender(message)).to_owned(), ..item }
    };
    let fall = |event: &EventId| {
        let age = input.now().since(trace.at(*event)).0 as f64 / REJECTION_DISPLAY_TIME.0 as f64;
        (age < 1.0).then_some((plain(trace.message(*event)?), age))
    };
    let held = |card: &NodeCard| count(input.row(card.node, spec.option("held")?));
    Ok(ServerQueue {
        card: super::card(input, node),
        queues,
        serving,
        arriving: arriving.map(|it| (plain(it.message), super::progress(input, it))).collect(),
        recently_rejected: refused.iter().rev().map_while(fall).collect(),
        refused: refused.len(),
        held: input.cards.iter().filter_map(held).sum(),
        capacity: count(row("capacity")),
        limit: limit(input)?,
        min_slots: spec
            .option("scale")
            .map_or(Ok(0), str::parse::<u16>)
            .map_err(|_| "`scale` must be a number of places, such as 100")?
            .into(),
        answers: spec.option("useful").map(|useful| Answers::of(input, node, useful)).transpose()?,
    })
}

/// Returns the server whose queue is drawn. The `at` option names it. The default is the first node whose
/// displayed state has one of the requested queues.
fn server(input: &Input<'_>) -> Result<NodeId, String> {
    let fields = &input.spec.fields;
    // A node that is down still has its rows, but they have no values.
    let has_queue = |card: &NodeCard| {
        let is_down = card.status == NodeStatus::Down;
        let is_queue = |widget: &Widget| is_down || matches!(widget, Widget::Queue(_));
        fields.iter().any(|label| input.row(card.node, label).is_some_and(is_queue))
    };
    match super::node(input, "at")? {
        Some(node) if has_queue(&super::card(input, node)) => Ok(node),
        Some(node) => Err(super::no_row(input, node, &fields[0])),
        None => input.cards.iter().find(|card| has_queue(card)).map(|card| card.node).ok_or_else(|| {
            format!(
                "no card has a queue {:?}; name a row that a program declares with `card.queue`",
                fields[0]
            )
        }),
    }
}

fn limit(input: &Input<'_>) -> Result<Option<(String, DialState)>, String> {
    let Some(name) = input.spec.option("limit") else { return Ok(None) };
    let dial = (input.dial)(name)
        .ok_or_else(|| format!("{name:?} in `limit` is not a setting; see `lightcone list`"))?;
    Ok(Some((name.to_owned(), dial)))
}

fn count(widget: Option<&Widget>) -> Option<u64> {
    if let Widget::Count { count, .. } = widget? { Some(*count) } else { None }
}

/// Returns whether the event `receive` is directly followed by an event labelled `word`, within the same
/// handler call (turn).
pub(super) fn leads_to(trace: &Trace, receive: EventId, word: &str) -> bool {
    trace
        .events_from(receive.index() + 1)
        .next()
        .is_some_and(|next| trace.label_word(next) == word && trace.turn_of(next) == trace.turn_of(receive))
}

/// The request messages sent to a server. Used to find the message behind each item in the server's queue.
struct Requests<'a> {
    input: &'a Input<'a>,
    /// All requests with their label numbers, in send order.
    sent: Vec<(MessageId, Option<u32>)>,
    /// The requests not yet matched to a queue item, oldest first. Includes only those that the server has
    /// accepted or that are in its inbox.
    accepted: Vec<MessageId>,
}

impl<'a> Requests<'a> {
    /// Collects the requests sent to `node`. Also returns the receive events of the rejected ones.
    fn of(input: &'a Input<'a>, node: NodeId) -> (Self, Vec<EventId>) {
        let trace = input.trace();
        let is_request = |message: &MessageId| trace.receiver(*message) == node && !trace.is_reply(*message);
        let sent: Vec<_> = trace.message_ids().filter(is_request).map(|it| (it, number(trace, it))).collect();
        let (mut accepted, mut refused) = (Vec::new(), Vec::new());
        for event in trace.events().filter(|event| trace.kind(*event) == EventKind::Receive) {
            let Some(message) = trace.message(event).filter(is_request) else { continue };
            match input.spec.option("refused").is_some_and(|word| leads_to(trace, event, word)) {
                true => refused.push(event),
                false => accepted.push(message),
            }
        }
        let is_in_inbox = |message: &MessageId| {
            trace.state(*message) == MessageState::InFlight
                && input.source.copies_in_flight(*message).is_empty()
        };
        accepted.extend(sent.iter().map(|it| it.0).filter(is_in_inbox));
        (Self { input, sent, accepted }, refused)
    }

    fn queue(&mut self, widget: &Widget) -> Vec<Queued> {
        let Widget::Queue(items) = widget else { return Vec::new() };
        let mut queue: Vec<Queued> = items.iter().rev().map(|item| self.take(item)).collect();
        queue.reverse();
        queue
    }

    /// Converts an item of the server's queue to a `Queued`, using the request that it stands for. That is
    /// the latest unmatched request whose number equals the item's text. If there is none, the item keeps its
    /// own text and colour.
    fn take(&mut self, item: &Item) -> Queued {
        let trace = self.input.trace();
        let index = item.text.parse().ok().and_then(|own: u32| {
            self.accepted.iter().rposition(|message| number(trace, *message) == Some(own))
        });
        let Some(message) = index.map(|index| self.accepted.remove(index)) else {
            let (name, text) = (item.text.clone(), item.text.clone());
            return Queued { name, text, tone: widgets::tone(item), ..Queued::plain(false) };
        };
        Queued { deadline: self.deadline(message), ..Queued::of(trace, message, trace.is_retry(message)) }
    }

    /// Returns whether, and for how much longer, the sender is waiting for a reply to `message`.
    ///
    /// The `timeout` option gives either a fixed duration or a list of timer names. With timer names, the
    /// sender counts as waiting while one of those timers is running for this request's number.
    fn deadline(&self, message: MessageId) -> Deadline {
        let (input, trace) = (self.input, self.input.trace());
        let (Some(names), Some(engine), Some(sent)) =
            (input.spec.option("timeout"), input.engine, trace.sent(message))
        else {
            return Deadline::Unknown;
        };
        if let Ok(whole) = timeline::duration(names) {
            return match (trace.at(sent) + whole).since(input.now()) {
                Duration::ZERO => Deadline::Abandoned,
                left => Deadline::Left(left, left.0 as f64 / whole.0 as f64),
            };
        }
        let (sender, own) = (trace.sender(message), trace.label_number(sent));
        let is_named = |name| names.split(',').any(|it| it.trim() == name);
        let Some((.., left)) = engine.timers(sender).find(|it| Some(it.1) == own && is_named(it.0)) else {
            return Deadline::Abandoned;
        };
        let mut later = self.sent.iter().rev().take_while(|it| it.0 != message);
        if later.any(|it| it.1 == own && trace.sender(it.0) == sender) {
            return Deadline::Retried;
        }
        let due = engine.now() + left;
        let left = due.since(input.now());
        Deadline::Left(left, left.0 as f64 / due.since(trace.at(sent)).0.max(1) as f64)
    }
}

fn number(trace: &Trace, message: MessageId) -> Option<u32> {
    trace.label_number(trace.sent(message)?)
}
