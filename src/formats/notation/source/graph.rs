//! Represents a figure as nodes that refer to each other by index, independently of how its source is spelt.

use lightcone_analysis::lettered::{self, Cut, Run};
use lightcone_engine::sim::{EventKind, Trace};

use crate::notation::lay::PendingEvent;
use crate::notation::line::Verb;
use crate::notation::{LaneActionKind, Message, Script};

/// A figure in editable form. Its `nodes` are graph vertices, not processes. They are the events in trace
/// order, followed by the starts and ends of named time intervals, and then anything that an edit adds.
#[derive(Clone, Debug)]
pub(super) struct Graph {
    pub(super) lanes: Vec<String>,
    pub(super) nodes: Vec<Node>,
    /// The figure's cuts, with `None` in place of a deleted one.
    pub(super) cuts: Vec<Option<Cut>>,
    /// The empty time steps that an edit inserted, as `(position, count)`. `(0, 0)` if there are none.
    pub(super) inserted: (u32, u32),
    pub(super) is_pinned: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub(super) lane: usize,
    /// The time step of the event's source line. A receive without a line of its own uses the first step
    /// after the message arrives.
    pub(super) instant: u32,
    /// The position at which the event is drawn along the time axis, in time steps.
    pub(super) at: f64,
    pub(super) name: String,
    pub(super) reading: String,
    pub(super) label: String,
    pub(super) role: Role,
    /// The index of the statement that defined this event in the unedited source, or `None` if no statement
    /// did.
    pub(super) statement: Option<usize>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) enum Role {
    #[default]
    Local,
    /// Another kind of event on one lane, such as a crash or a timer.
    Other(EventKind),
    Send(Outgoing),
    /// A receive event, with the index of the matching send. If `is_inline` is set, it has no `receives`
    /// statement of its own, and its time is written on the send, as in `a -> b +2`.
    Receive {
        send: usize,
        is_inline: bool,
    },
    Deliver {
        receive: usize,
    },
    FromOutside,
    ToOutside,
    Stretch(Verb, String),
    Deleted,
}

/// The details stored with a send event: the message's name, and where, why and when it is lost. Successful
/// arrivals are separate receive events.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Outgoing {
    /// The message's name, as given with `as`.
    pub(super) alias: Option<String>,
    pub(super) lost_to: Vec<usize>,
    pub(super) by: String,
    pub(super) after: Option<u32>,
}

impl Outgoing {
    fn of(message: &Message) -> Self {
        Self {
            alias: message.name.clone().filter(|_| !message.is_named_by_send),
            lost_to: message.to[message.reached..].iter().map(|(lane, _)| *lane).collect(),
            by: message.by.clone(),
            after: message.after,
        }
    }
}

impl Node {
    pub(super) fn is_event(&self) -> bool {
        !matches!(self.role, Role::Stretch(..) | Role::Deleted)
    }

    pub(super) fn is_inline(&self) -> bool {
        matches!(self.role, Role::Receive { is_inline: true, .. })
    }

    /// Returns the index of the matching send, if this node is a receive.
    pub(super) fn send(&self) -> Option<usize> {
        match self.role {
            Role::Receive { send, .. } => Some(send),
            _ => None,
        }
    }

    fn of_statement(script: &Script, index: usize, role: Role) -> Self {
        let statement = &script.actions[index];
        Self {
            lane: statement.lane,
            instant: statement.instant,
            at: f64::from(statement.instant),
            name: statement.name.clone(),
            reading: statement.reading.clone(),
            label: statement.text.clone(),
            role,
            statement: Some(index),
        }
    }
}

impl Graph {
    fn new(lanes: &[String], nodes: Vec<Node>, cuts: &[Cut], is_pinned: bool) -> Self {
        let cuts = cuts.iter().cloned().map(Some).collect();
        Self { lanes: lanes.to_vec(), nodes, cuts, inserted: (0, 0), is_pinned }
    }

    pub(super) fn of(script: &Script, trace: &Trace, origins: &[PendingEvent]) -> Self {
        let mut nodes: Vec<Node> = Vec::new();
        for (event, &origin) in trace.events().zip(origins) {
            let send = trace.cause_elsewhere(event).map_or(0, |send| send.0 as usize);
            let node = match origin {
                PendingEvent::Deed(index) => {
                    Node::of_statement(script, index, role(script, index, send, &nodes))
                }
                PendingEvent::Arrival { action, lane, copy, .. } => {
                    let LaneActionKind::Message(message) = &script.actions[action].what else {
                        unreachable!("only messages arrive")
                    };
                    let takes =
                        message.to.iter().find(|(to, _)| *to == lane).map_or(1, |to| to.1[usize::from(copy)]);
                    let [reading, name] = script.reading_and_name(origin).map(str::to_owned);
                    let (instant, role) =
                        (nodes[send].instant + takes, Role::Receive { send, is_inline: true });
                    Node { lane, instant, name, reading, role, ..Node::default() }
                }
            };
            nodes.push(Node { at: lettered::column(trace.at(event)), ..node });
        }
        for (index, statement) in script.actions.iter().enumerate() {
            if let LaneActionKind::Named(verb @ (Verb::Begins | Verb::Ends), name) = &statement.what {
                nodes.push(Node::of_statement(script, index, Role::Stretch(*verb, name.clone())));
            }
        }
        Self::new(&script.lanes, nodes, &script.cuts, script.is_pinned)
    }

    pub(super) fn of_run(run: &Run) -> Self {
        let node = |event: &lettered::Event| Node {
            lane: event.lane,
            instant: event.at,
            name: event.name.clone(),
            ..Node::default()
        };
        let mut nodes = Vec::from_iter(run.events.iter().map(node));
        for message in &run.messages {
            nodes[message.from].role = Role::Send(Outgoing::default());
            nodes[message.from].label.clone_from(&message.label);
            let is_copy = |other: &&lettered::Message| {
                other.from == message.from && run.events[other.to].lane == run.events[message.to].lane
            };
            let is_inline = run.messages.iter().filter(is_copy).count() > 1;
            nodes[message.to].role = Role::Receive { send: message.from, is_inline };
        }
        Self::new(&run.lanes, nodes, &run.cuts, true)
    }

    /// Returns the index of the event whose label is shown for `event`. This is the matching send for an
    /// unlabelled receive, and otherwise `event` itself.
    pub(super) fn labelled(&self, event: usize) -> usize {
        self.nodes[event].send().filter(|_| self.nodes[event].label.is_empty()).unwrap_or(event)
    }

    /// Returns the indices of the receive events that match `send`.
    pub(super) fn receives(&self, send: usize) -> Vec<usize> {
        (0..self.nodes.len()).filter(|&node| self.nodes[node].send() == Some(send)).collect()
    }

    /// Returns the columns of the events on `lane`. They are sorted unless an edit has moved an event.
    pub(super) fn columns(&self, lane: usize) -> Vec<f64> {
        self.nodes.iter().filter(|node| node.lane == lane && node.is_event()).map(|node| node.at).collect()
    }
}

/// Classifies the event that statement `index` creates, for example as local, send or receive. `send` is the
/// index of the matching send event, and is used only for a receive.
fn role(script: &Script, index: usize, send: usize, earlier: &[Node]) -> Role {
    let statement = &script.actions[index];
    match &statement.what {
        LaneActionKind::Event(EventKind::Local) => Role::Local,
        LaneActionKind::Event(kind) => Role::Other(*kind),
        LaneActionKind::Message(message) => Role::Send(Outgoing::of(message)),
        LaneActionKind::FromOutside => Role::FromOutside,
        LaneActionKind::ToOutside => Role::ToOutside,
        LaneActionKind::Named(Verb::Receives, _) => Role::Receive { send, is_inline: false },
        LaneActionKind::Named(_, name) => {
            let receives = LaneActionKind::Named(Verb::Receives, name.clone());
            let is_receive = |node: &Node| {
                node.lane == statement.lane
                    && node.statement.is_some_and(|index| script.actions[index].what == receives)
            };
            earlier.iter().position(is_receive).map_or(Role::Local, |receive| Role::Deliver { receive })
        }
    }
}
