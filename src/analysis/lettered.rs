//! A small run with named events, like the space-time diagrams in textbooks and exams.

use std::collections::BTreeSet;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, ForeignEvent, ForeignMessage, Trace};

/// The time between two columns of a figure, in nanoseconds. 12 ms divides evenly into thirds and twelfths.
pub const COLUMN: u64 = 12_000_000;

/// The trace field that holds an event's name. The space prevents a clash with the fields of imported logs.
pub const NAME: &str = "event name";
/// The name of the event field that stores a cut in a trace. It is set on each node's last event inside the
/// cut, and its value is the cut's name.
pub const INSIDE_CUT: &str = "last inside cut";
/// The name of the event field that stores an empty cut in a trace. It is set on the trace's first event, and
/// its value is the cut's name.
pub const EMPTY_CUT: &str = "empty cut";

/// A small space-time diagram as plain lists of lanes (one per node), events and messages.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Run {
    /// The name of each lane's node.
    pub lanes: Vec<String>,
    /// The events, sorted by their column (position in time) in the diagram.
    pub events: Vec<Event>,
    /// The messages. An event receives at most one message, and never both receives and sends.
    pub messages: Vec<Message>,
    /// The cuts that the figure shows.
    pub cuts: Vec<Cut>,
}

/// An event of a [`Run`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Event {
    /// The event's name, which is unique within its run.
    pub name: String,
    /// The index of the event's lane.
    pub lane: usize,
    /// The event's column in the diagram, which is greater than those of its causes.
    pub at: u32,
}

/// A delivered message. All messages of a broadcast share one send event.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    /// The index of the send event.
    pub from: usize,
    /// The index of the receive event.
    pub to: usize,
    /// The message's label, which may be empty.
    pub label: String,
}

/// A named cut.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cut {
    /// The cut's name, which is unique within its figure.
    pub name: String,
    /// For each lane, the number of its leading events that are inside the cut.
    pub counts: Vec<usize>,
}

impl Run {
    /// Builds a run from a figure's trace. Unnamed events get unused letters, and the send of a lost message
    /// becomes a local event.
    pub fn of(trace: &Trace) -> Self {
        let mut letters = free_names(trace.events().map(|event| name(trace, event)).collect());
        let mut run = Self { lanes: trace.names().to_vec(), cuts: cuts(trace), ..Self::default() };
        for event in trace.events() {
            let after_causes = trace.causes(event).map(|cause| run.events[cause.index()].at + 1);
            let in_order = run.events.last().map(|last| last.at);
            let at = after_causes.chain(in_order).fold(column(trace.at(event)).round() as u32, u32::max);
            let name = match name(trace, event) {
                "" => letters.next().unwrap_or_default(),
                name => name.to_owned(),
            };
            run.events.push(Event { name, lane: trace.node(event).index(), at });
            if let Some(send) = trace.cause_elsewhere(event) {
                run.messages.push(Message {
                    from: send.index(),
                    to: event.index(),
                    label: trace.label(send),
                });
            }
        }
        run
    }

    /// Converts the run to a trace for analysis, without event names or cuts. Each event's ID equals its
    /// index.
    pub fn trace(&self) -> Trace {
        let mut trace = Trace::of_log(self.lanes.clone());
        let mut received = vec![Vec::new(); self.events.len()];
        let mut sent_so_far = vec![0; self.lanes.len() * self.lanes.len()];
        for (index, event) in self.events.iter().enumerate() {
            let (node, mut sent, mut text) = (NodeId(event.lane as u16), None, "");
            for message in self.messages.iter().filter(|message| message.from == index) {
                let to = NodeId(self.events[message.to].lane as u16);
                let nth = &mut sent_so_far[event.lane * self.lanes.len() + to.index()];
                let id = trace.add_message(&ForeignMessage {
                    from: node,
                    to,
                    nth: *nth,
                    is_sent: true,
                    payload: &[],
                });
                *nth += 1;
                received[message.to].push(id);
                (sent, text) = (sent.or(Some(id)), &message.label);
            }
            let kind = match (received[index].is_empty(), sent) {
                (false, _) => EventKind::Receive,
                (true, Some(_)) => EventKind::Send,
                (true, None) => EventKind::Local,
            };
            let at = TrueTime(u64::from(event.at) * COLUMN);
            let event =
                ForeignEvent { kind, node, at, wall: None, line: 0, text, is_suspect: false, copy: 0 };
            trace.add_event(&event, &received[index], sent);
        }
        trace
    }
}

/// Converts a time in a figure's trace to a column, which may be fractional.
pub fn column(at: TrueTime) -> f64 {
    at.0 as f64 / COLUMN as f64
}

/// Iterates over the event names `a` to `z`, `a2` to `z2` and so on, skipping those in `taken`.
pub fn free_names(taken: BTreeSet<&str>) -> impl Iterator<Item = String> {
    let round = |round: u32| {
        ('a'..='z')
            .map(move |letter| if round == 1 { letter.to_string() } else { format!("{letter}{round}") })
    };
    (1..).flat_map(round).filter(move |name| !taken.contains(name.as_str()))
}

/// Returns the name that a figure's source gives `event`, or an empty string if it has none.
pub fn name(trace: &Trace, event: EventId) -> &str {
    trace.fields(event).find(|(field, _)| *field == NAME).map_or("", |(_, name)| name)
}

/// Returns whether `trace` was built from a textbook-style diagram that has at least one named event or cut.
pub fn is_lettered(trace: &Trace) -> bool {
    let mut fields = trace.events().flat_map(|event| trace.fields(event));
    !trace.states_walls() && fields.any(|(field, _)| [NAME, INSIDE_CUT, EMPTY_CUT].contains(&field))
}

/// Returns the named cuts stored in a figure's trace.
pub fn cuts(trace: &Trace) -> Vec<Cut> {
    let mut cuts: Vec<Cut> = Vec::new();
    for event in trace.events() {
        for (field, name) in trace.fields(event).filter(|(field, _)| [INSIDE_CUT, EMPTY_CUT].contains(field))
        {
            let index = cuts.iter().position(|cut| cut.name == name).unwrap_or_else(|| {
                cuts.push(Cut { name: name.to_owned(), counts: vec![0; trace.nodes()] });
                cuts.len() - 1
            });
            if field == INSIDE_CUT {
                cuts[index].counts[trace.node(event).index()] = trace.own_count(event) as usize;
            }
        }
    }
    cuts
}

/// Returns the column at which to draw a cut across one node's timeline. `columns` holds the positions of the
/// node's events, of which the first `count` are inside the cut.
pub fn crossing(columns: &[f64], count: usize) -> f64 {
    const CLEARANCE: f64 = 0.6;
    match (columns[..count.min(columns.len())].last(), columns.get(count)) {
        (Some(inside), Some(outside)) => (inside + outside) / 2.0,
        (Some(inside), None) => inside + CLEARANCE,
        (None, outside) => outside.unwrap_or(&0.0) - CLEARANCE,
    }
}
