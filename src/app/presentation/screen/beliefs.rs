//! A table that compares what a node can believe with what is actually true.
//!
//! A node's beliefs come only from its causal past, never from true time. The truth is the outside observer's
//! view. Must not depend on where the table is shown.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, MessageState, NodeStatus};
use lightcone_words::say;

use crate::Model;
use crate::logic::queries::subject::Subject;
use crate::logic::queries::words::{event_name, known_send, message_ends, reading};

/// Maximum number of nodes, and of messages, listed in the table of beliefs.
const MAX_ROWS: usize = 8;

/// One of a node's beliefs, compared with the truth.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Belief {
    /// The subject of the belief: the time, another node or a message.
    pub about: String,
    /// The conclusion that the node can draw from its own observations.
    pub believes: String,
    /// The actual state, for comparison with the node's conclusion.
    pub so: String,
}

/// Returns a node's beliefs about the time, the nodes in its causal past, and the messages that it sent most
/// recently.
pub(super) fn beliefs(model: &Model, node: NodeId) -> Vec<Belief> {
    let (trace, engine) = (model.trace(), model.engine());
    let now = engine.now();
    let time = Belief {
        about: say!("beliefs.the-time").to_owned(),
        believes: reading(model, engine.clock(node).wall(now).0),
        so: reading(model, now.0 as i64),
    };
    let last = trace.last_of(node);
    let known = last.map_or_else(|| vec![0; trace.nodes()], |last| model.causality().vector(last));
    let others = NodeId::first(trace.nodes()).filter(|other| *other != node && known[other.index()] > 0);
    let sends = trace
        .events()
        .rev()
        .filter(|event| trace.node(*event) == node && trace.kind(*event) == EventKind::Send);
    let sent = sends.filter_map(|event| trace.message(event));
    let sent = sent.filter(|message| known_send(trace, *message).is_some()).take(MAX_ROWS);
    std::iter::once(time)
        .filter(|_| !trace.is_of_log())
        .chain(others.take(MAX_ROWS).map(|other| of_node(model, other, known[other.index()])))
        .chain(sent.map(|message| of_message(model, message, &known)))
        .collect()
}

fn of_node(model: &Model, other: NodeId, known: u32) -> Belief {
    let (trace, causality) = (model.trace(), model.causality());
    let happened = causality.lane_len(other);
    let last = causality.event_at(other, known);
    let status = match Subject::of(model).engine().map(|engine| engine.status(other)) {
        None => "",
        Some(NodeStatus::Up) => say!("beliefs.it-is-running"),
        Some(NodeStatus::Paused) => say!("beliefs.it-is-paused"),
        Some(NodeStatus::Down) => say!("beliefs.it-is-down"),
    };
    let newer = match happened - known {
        0 => say!("beliefs.nothing-has-happened-there").to_owned(),
        1 => say!("beliefs.one-more-event-has").to_owned(),
        more => say!("beliefs.more-events-have-happened", more),
    };
    Belief {
        about: trace.shown_name(other).to_owned(),
        believes: last
            .map_or_else(String::new, |last| say!("beliefs.heard-of-up-to", last = event_name(model, last))),
        so: format!("{newer}{status}"),
    }
}

/// Builds the table row for a sent `message`: whether its sender can know that it arrived, and whether it
/// really did. `known` is the sender's vector clock.
fn of_message(model: &Model, message: MessageId, known: &[u32]) -> Belief {
    let trace = model.trace();
    let is_known = |event: &EventId| trace.own_count(*event) <= known[trace.node(*event).index()];
    let arrivals = trace.arrivals(message);
    let believes = match arrivals.iter().find(|event| is_known(event)) {
        Some(event) => say!("beliefs.it-arrived", event = event_name(model, *event)),
        None => say!("beliefs.no-sign-that-it").to_owned(),
    };
    let so = match trace.state(message) {
        _ if !arrivals.is_empty() => say!("beliefs.it-arrived-2"),
        MessageState::Lost => say!("beliefs.it-is-lost"),
        MessageState::InFlight | MessageState::Arrived => say!("beliefs.it-is-under-way"),
    };
    let label = trace.sent(message).map(|sent| trace.spoken_label(sent)).unwrap_or_default();
    let (_, to) = message_ends(trace, message);
    let about =
        if label.is_empty() { say!("beliefs.its-message-to", to) } else { say!("beliefs.to", label, to) };
    Belief { about, believes, so: so.to_owned() }
}
