//! The inspector, which shows the details of an event, message or node.
//!
//! Must not depend on the layout.

use lightcone_analysis::partial;
use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{LogLine, NodeStatus, Place, Role};
use lightcone_words::say;

use super::beliefs::{Belief, beliefs};
use super::message::{MessageView, message_view};
use crate::Model;
use crate::logic::lab::dots;
use crate::logic::queries::agencies::agency_of;
use crate::logic::queries::second::Cause;
use crate::logic::queries::sight::Eyes;
use crate::logic::queries::stamps::{StampRow, stamps};
use crate::logic::queries::words::{event_name, event_sentence, reading, signed_seconds};
use crate::state::view::{Selection, ViewAs};

/// The contents of the inspector panel.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspector {
    /// A placeholder text, shown if nothing is selected, or the selection has not happened yet or is hidden
    /// from the observer.
    Empty(String),
    /// The details of an event.
    Event(Box<EventView>),
    /// The details of a message.
    Message(Box<MessageView>),
    /// The details of a node.
    Node(Box<NodeView>),
}

/// The details of an event, as shown in the inspector.
#[derive(Clone, Debug, PartialEq)]
pub struct EventView {
    /// The inspected event.
    pub event: EventId,
    /// The event's display name, such as `S23 · 3`.
    pub name: String,
    /// A description of the event.
    pub sentence: String,
    /// A sentence that gives the event's line, if it comes from a log.
    pub line: Option<String>,
    /// The event's direct causes.
    pub causes: Vec<Cause>,
    /// The event's direct effects.
    pub effects: Vec<Cause>,
    /// The number of events in the event's causal past, in its causal future, and concurrent with it.
    pub cones: (usize, usize, usize),
    /// The clock readings at the event, as (name, value). When the run is viewed from one node's perspective,
    /// only that node's own clocks are included.
    pub readings: Vec<(&'static str, String)>,
    /// The event's logical timestamps.
    pub stamps: Vec<StampRow>,
    /// The message that the event sent or received, if any.
    pub message: Option<MessageView>,
}

/// The details of a node, as shown in the inspector.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeView {
    /// The inspected node.
    pub node: NodeId,
    /// The node's display name.
    pub name: String,
    /// The node's role and location, such as `satellite, plane 3, slot 7`.
    pub what: String,
    /// Whether the node is running, paused or down.
    pub status: NodeStatus,
    /// The node's current properties, such as its clock, as (name, value).
    pub now: Vec<(&'static str, String)>,
    /// The node's state as pretty-printed JSON, or `None` while it is down.
    pub memory: Option<String>,
    /// The entries on the node's disk, as (key, size in bytes).
    pub disk: Vec<(String, usize)>,
    /// The node's pending timers, as (name, remaining time).
    pub timers: Vec<(String, String)>,
    /// The node's beliefs, compared with the truth.
    pub beliefs: Vec<Belief>,
    /// The most recent lines of the node's log, as (time, text).
    pub log: Vec<(String, String)>,
    /// Sentences about what an attacker node has learned and done. Empty for other nodes.
    pub learned: Vec<String>,
}

/// Maximum number of lines shown from a node's log.
const LOG_LINES: usize = 50;

/// Builds the inspector's contents for the current selection.
pub fn inspector(model: &Model) -> Inspector {
    let (trace, eyes) = (model.trace(), Eyes::of(model));
    match model.view.selection {
        Selection::Nothing => Inspector::Empty(say!("inspector.nothing-is-selected-choose").to_owned()),
        Selection::Event(event) if event.index() < trace.len() => {
            if eyes.see(model, event) {
                Inspector::Event(Box::new(event_view(model, &eyes, event)))
            } else {
                hidden(model, say!("inspector.the-selected-event"))
            }
        }
        Selection::Message(message) if message.index() < trace.messages() => {
            message_view(model, &eyes, message, trace.first_arrival(message)).map_or_else(
                || hidden(model, say!("inspector.the-selected-message")),
                |view| Inspector::Message(Box::new(view)),
            )
        }
        Selection::Event(_) | Selection::Message(_) => {
            Inspector::Empty(say!("inspector.what-was-selected-has").to_owned())
        }
        Selection::Node(node) if eyes.see_into(node) => {
            Inspector::Node(Box::new(node_view(model, &eyes, node)))
        }
        Selection::Node(node) => {
            hidden(model, &say!("inspector.what-holds-and-does", node = model.shown_name(node)))
        }
    }
}

/// Returns the placeholder for a selection that the observing node cannot know about.
fn hidden(model: &Model, what: &str) -> Inspector {
    let who = match model.view.view_as {
        ViewAs::Outside => say!("inspector.this-view"),
        ViewAs::Node(own, _) => model.shown_name(own),
    };
    Inspector::Empty(say!("inspector.hidden-knows-nothing-of", who, what))
}

fn event_view(model: &Model, eyes: &Eyes, event: EventId) -> EventView {
    let trace = model.trace();
    let node = trace.node(event);
    let cause = |event, how: String| Cause { event, name: event_name(model, event), how };
    let is_known = |event: &EventId| eyes.see(model, *event);
    // With dots, the neighbours are those of the event's dot.
    let dots = dots::of(model);
    let dot = dots.as_deref().and_then(|dots| Some((dots, dots.get(event)?)));
    let (previous, next, own_events) = match dot {
        Some((dots, dot)) => (
            dot.previous.map(|index| dots.all()[index].first),
            dots.all().iter().find(|it| it.node == node && it.first > dot.first).map(|it| it.first),
            Vec::from_iter(trace.events().filter(|it| dots.index(*it) == dots.index(event))),
        ),
        None => {
            (trace.previous(event), model.causality().event_at(node, trace.own_count(event) + 1), vec![event])
        }
    };
    let before = previous.map(|previous| cause(previous, say!("inspector.the-event-before-it").to_owned()));
    // An event of a log can receive and send several messages at once.
    let sent_by = |event: EventId| trace.message_ids().filter(move |it| trace.sent(*it) == Some(event));
    let sent = trace.causes_elsewhere(own_events[0]).filter(is_known).map(|sent| {
        let is_missing =
            |it: MessageId| trace.first_arrival(it) == Some(event) && partial::lacks_send(trace, it);
        match trace.is_of_log() && sent_by(sent).any(is_missing) {
            true => cause(sent, say!("inspector.before-missing-send").to_owned()),
            false => cause(sent, say!("inspector.which-arrived", sent = event_sentence(model, sent))),
        }
    });
    let after =
        next.filter(is_known).map(|next| cause(next, say!("inspector.the-next-event-here").to_owned()));
    let is_send = |event| trace.kind(event) == lightcone_engine::sim::EventKind::Send;
    let message = trace.message(event).filter(|it| !(is_send(event) && partial::lacks_send(trace, *it)));
    let sends: Vec<MessageId> = match trace.is_of_log() {
        true => sent_by(event).collect(),
        false => own_events.iter().filter(|it| is_send(**it)).filter_map(|it| trace.message(*it)).collect(),
    };
    let is_drawn = |arrival: &EventId| dot.is_none_or(|(dots, _)| dots.index(*arrival).is_some());
    let arrivals = sends.into_iter().flat_map(|message| trace.arrivals(message)).filter(is_known);
    let arrivals = arrivals.filter(is_drawn).map(|arrival| cause(arrival, event_sentence(model, arrival)));
    let place = model.log.as_ref().zip(trace.line(event)).map(|(log, line)| log.place(line));
    EventView {
        event,
        name: event_name(model, event),
        sentence: event_sentence(model, event),
        line: place.map(|place| say!("inspector.in-the-log", place)),
        causes: before.into_iter().chain(sent).collect(),
        effects: after.into_iter().chain(arrivals).collect(),
        cones: eyes.cones(model, event),
        readings: readings(model, event),
        stamps: stamps(model, event),
        message: message
            .and_then(|message| message_view(model, eyes, message, (!is_send(event)).then_some(event))),
    }
}

/// Returns the clock readings at `event` that the current observer can know.
fn readings(model: &Model, event: EventId) -> Vec<(&'static str, String)> {
    let trace = model.trace();
    let wall = trace.wall(event).0;
    let mut readings = Vec::new();
    if trace.is_of_log() {
        // A log has no true time, and may not even have its hosts' wall-clock times.
        let own = trace.has_time(event).then(|| (say!("inspector.wall-clock"), reading(model, wall)));
        return own.into_iter().collect();
    }
    if model.view.view_as == ViewAs::Outside {
        readings.push((say!("inspector.true-time"), reading(model, trace.at(event).0 as i64)));
        readings.push((say!("inspector.off-by"), offset(wall - trace.at(event).0 as i64)));
    }
    if Eyes::of(model).see_into(trace.node(event)) {
        readings.push((say!("inspector.wall-clock"), reading(model, wall)));
        readings.push((say!("inspector.monotonic"), signed_seconds(trace.monotonic(event).0 as i64)));
    }
    readings
}

fn offset(nanos: i64) -> String {
    if nanos > 0 { format!("+{}", signed_seconds(nanos)) } else { signed_seconds(nanos) }
}

fn node_view(model: &Model, eyes: &Eyes, node: NodeId) -> NodeView {
    let (engine, trace) = (model.engine(), model.trace());
    let spec = engine.spec(node);
    let role = match spec.role {
        _ if engine.is_record() => say!("inspector.host-of-the-log"),
        _ if let Some(role) = model.role_in_protocol(trace.name(node)) => role,
        Role::Satellite => say!("role.satellite"),
        Role::Station => say!("inspector.ground-station"),
        Role::Server => say!("role.server"),
        Role::Client => say!("role.client"),
        Role::Attacker => say!("role.attacker"),
    };
    let what = match engine.topology().place(node) {
        Place::Orbit { plane, slot } => {
            say!("inspector.plane-slot", role, plane = plane + 1, slot = slot + 1)
        }
        Place::Ground { .. } | Place::Fixed { .. } => role.to_owned(),
    };
    let status = engine.status(node);
    let state = match status {
        NodeStatus::Up => say!("node.is-running"),
        NodeStatus::Paused => say!("inspector.paused-and-does-not"),
        NodeStatus::Down => say!("node.is-down"),
    };
    let clock = engine.clock(node);
    let wall = clock.wall(engine.now()).0;
    let mut now = Vec::new();
    // A log has no present, and says nothing about its hosts' states and clocks.
    let is_outside = eyes.are_outside() && !trace.is_of_log();
    if is_outside {
        now.push((say!("inspector.state-row"), state.to_owned()));
    }
    now.extend((!trace.is_of_log()).then(|| (say!("inspector.wall-clock"), reading(model, wall))));
    if is_outside {
        now.push((say!("inspector.off-by"), offset(wall - engine.now().0 as i64)));
        now.push((say!("inspector.drifts"), say!("inspector.drift", drift = clock.drift_ppb())));
        let inputs = match engine.waiting(node) {
            1 => say!("inspector.one-input").to_owned(),
            count => say!("inspector.inputs", count),
        };
        now.push((say!("inspector.waiting"), inputs));
        now.extend(agency_of(model, node).map(|agency| (say!("inspector.agency"), agency)));
    }
    let time = |line: &LogLine| {
        reading(model, if is_outside { line.at.0 as i64 } else { wall_of_line(model, line) })
    };
    let lines: Vec<&LogLine> = trace.log(node).collect();
    let last = lines[lines.len().saturating_sub(LOG_LINES)..].iter();
    NodeView {
        node,
        name: model.shown_name(node).to_owned(),
        what,
        status,
        now,
        memory: engine.memory(node).and_then(|memory| serde_json::to_string_pretty(&memory).ok()),
        disk: engine.disk(node).map(|(key, size)| (key.to_owned(), size)).collect(),
        timers: engine
            .timers(node)
            .map(|(name, nth, left)| (format!("{name} {nth}"), left.to_string()))
            .collect(),
        beliefs: beliefs(model, node),
        log: last.map(|line| (time(line), line.text.clone())).collect(),
        learned: if spec.role == Role::Attacker { learned(model, node) } else { Vec::new() },
    }
}

/// Describes what an attacker has learned and done, based on its state.
fn learned(model: &Model, node: NodeId) -> Vec<String> {
    let Some(memory) = model.engine().memory(node) else { return Vec::new() };
    let number =
        |of: &serde_json::Value, name: &str| of.get(name).and_then(serde_json::Value::as_u64).unwrap_or(0);
    let of = |name: &str| number(&memory, name);
    let list =
        |name: &str| memory.get(name).and_then(serde_json::Value::as_array).cloned().unwrap_or_default();
    let node_name = |of: &serde_json::Value, name: &str| {
        let id = NodeId(number(of, name) as u16);
        if id.index() < model.trace().nodes() { model.shown_name(id).to_owned() } else { "?".to_owned() }
    };
    let plural =
        |count: u64, one: &str, many: &str| format!("{count} {}", if count == 1 { one } else { many });
    let mut says = vec![say!(
        "inspector.it-has-overheard-with",
        packets = plural(of("overheard"), say!("word.packet"), say!("word.packets")),
        bytes = plural(of("bytes"), say!("word.byte"), say!("word.bytes"))
    )];
    says.push(say!(
        "inspector.it-has-sent-again",
        messages = plural(of("replayed"), say!("word.message"), say!("word.messages")),
        forged = of("forged")
    ));
    for talk in list("talks") {
        says.push(say!(
            "inspector.has-said-to",
            from = node_name(&talk, "from"),
            things = plural(number(&talk, "messages"), say!("word.thing"), say!("word.things")),
            to = node_name(&talk, "to"),
            bytes = plural(number(&talk, "bytes"), say!("word.byte"), say!("word.bytes"))
        ));
    }
    let read = list("learned");
    if read.is_empty() {
        says.push(say!("inspector.it-could-read-nothing").to_owned());
    }
    says.extend(read.iter().filter_map(|text| Some(say!("inspector.it-has-read", text = text.as_str()?))));
    says
}

/// Returns what the node's wall clock read when it logged `line`. The reading is extrapolated from the node's
/// preceding event.
fn wall_of_line(model: &Model, line: &LogLine) -> i64 {
    let (trace, causality) = (model.trace(), model.causality());
    let (mut low, mut high) = (0, causality.lane_len(line.node));
    while low < high {
        let middle = low.midpoint(high) + 1;
        let is_before = causality.event_at(line.node, middle).is_some_and(|event| trace.at(event) <= line.at);
        if is_before { low = middle } else { high = middle - 1 }
    }
    match causality.event_at(line.node, low) {
        Some(event) => trace.wall(event).0 + line.at.since(trace.at(event)).0 as i64,
        None => trace.wall_at(line.node, line.at).0,
    }
}

/// The tooltip shown while the pointer is over an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tip {
    /// The event's name and description.
    pub title: String,
    /// The event's clock readings and timestamps, as (name, value).
    pub rows: Vec<(String, String)>,
}

/// Returns the tooltip for `event`, or `None` if it has not happened yet or is hidden from the observer.
pub fn tip(model: &Model, event: EventId) -> Option<Tip> {
    Eyes::of(model).see(model, event).then(|| {
        let readings = readings(model, event).into_iter().map(|(name, value)| (name.to_owned(), value));
        let stamps = stamps(model, event).into_iter().map(|row| (row.clock.to_owned(), row.stamp));
        // Dots are tapped, so a tooltip must not cover their neighbours.
        let max_rows = if dots::are_shown(model) { 1 } else { usize::MAX };
        Tip {
            title: format!("{}: {}", event_name(model, event), event_sentence(model, event)),
            rows: readings.chain(stamps).take(max_rows).collect(),
        }
    })
}
