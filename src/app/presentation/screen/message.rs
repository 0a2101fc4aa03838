//! The inspector's details of a message: its payload and journey, limited to what the observer can know.
//!
//! Must not depend on the layout.

use lightcone_analysis::meters::{Holder, holder};
use lightcone_diagram::defended::{self, Rejection};
use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, Sort};
use lightcone_engine::sim::{FateEntry, FateUnit, MessageState, Outcome, Trace};
use lightcone_faults::fates;
use lightcone_words::{say, translate};

use crate::Model;
use crate::logic::queries::sight::Eyes;
use crate::logic::queries::words::{known_send, message_ends, message_name, reading};
use crate::state::titles;

/// The fates that a defence causes, apart from rejections. The trace records them under the fault that it counters.
const DEFENCE_FATES: [&str; 14] = [
    fates::RESENT,
    fates::ACKNOWLEDGEMENT,
    fates::WAITS_ITS_TURN,
    fates::TIMED_OUT,
    fates::CLOSED,
    fates::TAG,
    fates::OVERTOOK,
    fates::LOOKUP_STARTED,
    fates::NEW_ADDRESS,
    fates::LOOKUP,
    fates::ASKED,
    fates::RULE_LIFTED,
    fates::HANDSHAKE_STARTED,
    fates::HANDSHAKE,
];

/// One step of a message's journey through the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The node or link at which the step occurred, such as `S22 → S23`.
    pub place: String,
    /// The simulation time at which this happened to the message. Wall-clock time is used instead when the
    /// run is viewed from one node's perspective, or is a log. Empty if the log has no times.
    pub time: String,
    /// The node, fault or other agent that acted on the message.
    pub who: String,
    /// A description of what happened to the message.
    pub what: String,
    /// The effect on the message, such as being forwarded or lost.
    pub outcome: Outcome,
}

/// The details of a message, as shown in the inspector.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageView {
    /// The inspected message.
    pub message: MessageId,
    /// The message's display name.
    pub name: String,
    /// The sender's display name.
    pub from: String,
    /// The receiver's display name.
    pub to: String,
    /// Whether the message is in flight, delivered or lost. `None` if the observer cannot know.
    pub state: Option<MessageState>,
    /// The payload's length in bytes.
    pub length: usize,
    /// The name of the codec that encoded the payload, or `None` for a log.
    pub codec: Option<&'static str>,
    /// The payload as pretty-printed JSON, if the sender's or receiver's program can decode it.
    pub decoded: Option<String>,
    /// The payload as received, or as sent if no arrival is being inspected.
    pub bytes: Vec<u8>,
    /// The indices of the bytes that were corrupted in transit, if the observer knows both versions.
    pub flipped: Vec<usize>,
    /// The steps of the message's journey, from its send to the latest one.
    pub journey: Vec<Journey>,
    /// A breakdown of the time from send to receive, as (cause, duration). Empty if it cannot be determined.
    pub time: Vec<(String, Duration)>,
    /// The copies of the message that are still in flight.
    pub in_flight: Vec<lightcone_engine::sim::MessageRef>,
}

/// Builds the details of `message`, as received at `arrival` if given. Returns `None` if the observer does
/// not know of it.
pub(super) fn message_view(
    model: &Model,
    eyes: &Eyes,
    message: MessageId,
    arrival: Option<EventId>,
) -> Option<MessageView> {
    let (trace, engine) = (model.trace(), model.engine());
    let (from, to) = message_ends(trace, message);
    let knows_send = trace.sent(message).is_some_and(|sent| eyes.see(model, sent));
    let known_arrivals = trace.arrivals(message).into_iter().filter(|event| eyes.see(model, *event)).count();
    let arrival = arrival.filter(|event| eyes.see(model, *event));
    // An eavesdropper also knows of the message.
    if arrival.is_none() && !eyes.know(model, message) {
        return None;
    }
    let sent = trace.payload(message);
    let bytes = arrival.and_then(|event| trace.received_payload(event)).unwrap_or(sent);
    // An observer that did not see the send believes the sender that the message claims.
    let knows_both = eyes.are_outside() || knows_send;
    let from =
        if knows_both || trace.is_of_log() { from } else { trace.shown_name(engine.named_sender(message)) };
    let differs = bytes.iter().zip(sent).enumerate().filter(|(_, (a, b))| knows_both && a != b);
    let knows_times = eyes.are_outside() && has_true_times(trace, message);
    let explained = engine.explain(message, bytes);
    let in_flight = engine.in_flight().into_iter().filter(|p| p.message == message).map(|p| p.name);
    Some(MessageView {
        message,
        name: message_name(model, message),
        from: from.to_owned(),
        to: to.to_owned(),
        state: match (eyes.are_outside(), known_arrivals) {
            (true, _) => Some(trace.state(message)),
            (false, 0) => None,
            (false, _) => Some(MessageState::Arrived),
        },
        length: bytes.len(),
        codec: (!trace.is_of_log()).then(|| trace.codec(message).name()),
        decoded: explained.and_then(|value| serde_json::to_string_pretty(&value).ok()),
        bytes: bytes.to_vec(),
        flipped: differs.map(|(place, _)| place).collect(),
        journey: journey(model, eyes, message),
        time: if knows_times { time_spent(trace, message, arrival) } else { Vec::new() },
        in_flight: if eyes.are_outside() { in_flight.collect() } else { Vec::new() },
    })
}

/// Returns whether the true times of a message are known. Of the logs, only an exported simulation has them, and
/// only it records what happened on the way.
fn has_true_times(trace: &Trace, message: MessageId) -> bool {
    !trace.is_of_log() || trace.states_walls() && !trace.fate(message).is_empty()
}

/// Lists what happened to a message, in time order. When the run is viewed from one node's perspective, only
/// sends and receives are listed, with wall-clock times.
fn journey(model: &Model, eyes: &Eyes, message: MessageId) -> Vec<Journey> {
    let trace = model.trace();
    let knows_times = eyes.are_outside() && has_true_times(trace, message);
    let time = |nanos: i64| if trace.is_timeless() { String::new() } else { reading(model, nanos) };
    let at_node = |event: EventId, node: NodeId, what: String| {
        let nanos = if knows_times { trace.at(event).0 as i64 } else { trace.wall(event).0 };
        let time = if trace.has_time(event) { time(nanos) } else { String::new() };
        let (place, who) = (trace.shown_name(node).to_owned(), trace.shown_name(node).to_owned());
        (trace.at(event), Journey { place, time, who, what, outcome: Outcome::Onward })
    };
    let mut steps = Vec::new();
    if let Some(sent) = known_send(trace, message).filter(|sent| eyes.see(model, *sent)) {
        steps.push(at_node(sent, trace.sender(message), say!("message.sends-it").to_owned()));
    }
    for entry in trace.fate(message).into_iter().filter(|_| eyes.are_outside()) {
        steps.push((
            entry.at,
            Journey {
                place: describe_location(model, &entry),
                time: time(entry.at.0 as i64),
                who: cause(&entry) + ":",
                what: describe_action(trace, &entry),
                outcome: entry.outcome,
            },
        ));
    }
    for event in trace.arrivals(message).into_iter().filter(|event| eyes.see(model, *event)) {
        let copy = trace.received_copy(event);
        let copy = if copy > 0 { format!(" {}", say!("message.which-copy", copy)) } else { String::new() };
        steps.push(at_node(event, trace.receiver(message), say!("message.receives-it", copy)));
    }
    steps.order_by_key(|(at, _)| *at);
    steps.into_iter().map(|(_, step)| step).collect()
}

/// Breaks down a message's travel time into (cause, duration) rows: the delay added by each fault, the base
/// latency, and the total. Returns no rows for a duplicate, or for a message whose fragments travelled in
/// parallel.
fn time_spent(trace: &Trace, message: MessageId, arrival: Option<EventId>) -> Vec<(String, Duration)> {
    let (Some(sent), Some(arrival)) = (trace.sent(message), arrival) else { return Vec::new() };
    let copy = trace.received_copy(arrival);
    let fate = trace.fate(message);
    if copy != 0 || fate.iter().any(|entry| entry.outcome == Outcome::Joined) {
        return Vec::new();
    }
    let all = trace.at(arrival).since(trace.at(sent));
    let mut spent: Vec<(String, u64)> = Vec::new();
    let own = |entry: &&FateEntry| {
        // A wait for an earlier message is recorded when it ends.
        let is_before = entry.at < trace.at(arrival) || entry.effect == fates::WAITS_ITS_TURN;
        entry.copy == copy && entry.unit == FateUnit::Nanos && is_before
    };
    for entry in fate.iter().filter(own) {
        let name = format!("{} ({})", translate(lightcone_engine::label(entry.effect)), cause(entry));
        match spent.iter_mut().find(|(known, _)| *known == name) {
            Some((_, sum)) => *sum = sum.saturating_add(entry.size),
            None => spent.push((name, entry.size)),
        }
    }
    let taken: u64 = spent.iter().map(|(_, sum)| sum).sum();
    let rest = all.0.checked_sub(taken);
    if let Some(rest) = rest.filter(|rest| *rest > 0) {
        spent.push((say!("message.the-way-itself").to_owned(), rest));
    }
    spent.push((say!("message.from-send-to-receive").to_owned(), all.0));
    spent.into_iter().map(|(name, nanos)| (name, Duration(nanos))).collect()
}

fn describe_location(model: &Model, entry: &FateEntry) -> String {
    match holder(model.trace(), entry) {
        Holder::Node(node) => model.shown_name(node).to_owned(),
        Holder::Link(link) => match model.engine().topology().links.get(link.index()) {
            Some(link) => format!("{} → {}", model.shown_name(link.from), model.shown_name(link.to)),
            None => String::new(),
        },
    }
}

/// Returns the display name of whatever caused `entry`.
fn cause(entry: &FateEntry) -> String {
    if DEFENCE_FATES.contains(&entry.effect) || Rejection::of(entry).is_some() {
        return say!("message.the-defence").to_owned();
    }
    // A partition can lose an acknowledgement too, and the trace does not say what did.
    agent_name(if entry.effect == fates::ACKNOWLEDGEMENT_LOST { fates::NETWORK } else { entry.fault })
}

/// Returns the display name of the fault or other agent that affected a message.
pub(super) fn agent_name(fault: &str) -> String {
    match fault {
        "hand" => say!("message.your-hand").to_owned(),
        "script" => say!("message.the-scene").to_owned(),
        "network" => say!("message.the-network").to_owned(),
        "crash" => say!("message.the-crash").to_owned(),
        "cut" => say!("message.the-cut-link").to_owned(),
        "partition" => say!("message.the-partition").to_owned(),
        id => lightcone_faults::find(id)
            .map_or_else(|| id.to_owned(), |entry| say!("message.not", assumption = titles::fault(entry))),
    }
}

fn describe_action(trace: &Trace, entry: &FateEntry) -> String {
    let size = match entry.unit {
        FateUnit::None => String::new(),
        FateUnit::Nanos => say!("message.delayed-by", time = Duration(entry.size)),
        FateUnit::Bit => say!("message.bit-flipped", size = entry.size),
        FateUnit::Copy if entry.effect == fates::RESENT => {
            format!(" {}", say!("message.as-copy", copy = entry.size))
        }
        FateUnit::Copy => format!(" {}", say!("message.copy-sets-out", copy = entry.size)),
        FateUnit::Node => format!(" {}", trace.shown_name(NodeId(entry.size as u16))),
        FateUnit::Bytes | FateUnit::Nanojoules | FateUnit::MicroEuros | FateUnit::Inputs => {
            format!(": {} {}", entry.size, entry.unit.name())
        }
    };
    let copy = if entry.copy > 0 && entry.outcome != Outcome::Copied {
        format!(" {}", say!("message.which-copy", copy = entry.copy))
    } else {
        String::new()
    };
    let lost = match entry.outcome {
        Outcome::Lost if Rejection::of(entry).is_some() || entry.effect == fates::CLOSED => {
            say!("message.not-delivered")
        }
        Outcome::Lost if defended::resends(trace, entry.message) > 0 => say!("message.copy-lost-here"),
        Outcome::Lost => say!("message.lost-here"),
        Outcome::Onward | Outcome::Copied | Outcome::Joined => "",
    };
    // The trace calls a deliberate loss "dropped", which the interface reserves for queues and firewalls.
    let effect = if entry.effect == "dropped" { "loss" } else { entry.effect };
    format!("{}{size}{copy}{lost}", translate(lightcone_engine::label(effect)))
}
