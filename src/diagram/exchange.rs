//! A space-time diagram of a few selected messages of a run, each with a label.
//!
//! The main diagram drops labels to fit a run into the available space. This layout instead moves crowded
//! events apart until all labels fit. The time scale depends only on the available space, so that exchanges
//! can be compared. Chips look the same as in the main diagram.
//!
//! If the picture cannot scroll, a long or crowded exchange is *condensed*: its events are evenly spaced, and
//! each long wait is shortened and marked with a break. A long vertical exchange is also condensed.

mod draw;
mod layout;

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};

use crate::shape::{Drawing, Point};
use crate::theme::Tone;

/// Events closer than this are drawn at the same instant, so that a message without latency is perpendicular
/// to the lanes.
pub const SIMULTANEOUS: Duration = Duration::millis(1);

/// A set of messages and their events, to be drawn as a small space-time diagram. Events after `now` are not
/// drawn, but take up space so that the axis does not move.
#[derive(Clone, Debug, PartialEq)]
pub struct Exchange {
    /// The diagram's title.
    pub title: String,
    /// The nodes and their names, in lane order.
    pub lanes: Vec<(NodeId, String)>,
    /// Every event that a message or note refers to, in trace order.
    pub events: Vec<Event>,
    /// The messages, which are drawn as arrows.
    pub messages: Vec<Message>,
    /// The annotations beside events.
    pub notes: Vec<Note>,
    /// The time scale.
    pub axis: Axis,
    /// The time up to which the exchange is drawn.
    pub now: TrueTime,
    /// The selected event, whose causal past and future are shaded.
    pub selected: Option<EventId>,
}

/// The time axis of an exchange, measured from its first event.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The length of simulated time that the axis shows across the viewport. It determines the time scale.
    pub span: Duration,
    /// The typical time between two events. In a scrollable picture, it is drawn at least as wide as a touch
    /// target.
    pub unit: Duration,
    /// The time, label and colour of each grid line, most important first.
    pub ticks: Vec<(Duration, String, Tone)>,
}

/// An event of an exchange, drawn as a dot on its node's lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// The event's ID in the trace.
    pub id: EventId,
    /// The node on which the event occurred.
    pub node: NodeId,
    /// The true time of the event.
    pub at: TrueTime,
    /// The event's accessible name.
    pub name: String,
}

/// A message of an exchange, drawn as an arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// The send event.
    pub sent: EventId,
    /// The receiving node.
    pub to: NodeId,
    /// Whether the message was received or lost.
    pub end: End,
    /// The arrow's label. An empty label marks an eavesdropped message, which is drawn dashed.
    pub label: String,
    /// The arrow's colour.
    pub tone: Tone,
}

/// The outcome of a message: received or lost.
#[derive(Clone, Debug, PartialEq)]
pub enum End {
    /// The message arrived in the given event.
    Received(EventId),
    /// The message was lost at the given time, for the given reason.
    Lost(TrueTime, String),
}

/// An annotation beside an event.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    /// The annotated event.
    pub event: EventId,
    /// The annotation's text.
    pub text: String,
    /// The annotation's colour.
    pub tone: Tone,
    /// If the note describes a timeout, the event at which the wait began.
    pub waited_since: Option<EventId>,
}

/// The space available for the diagram.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// Whether time runs down.
    pub is_vertical: bool,
    /// Whether the picture may be longer than the viewport. If not, labels that do not fit even in the
    /// condensed layout are omitted.
    pub can_scroll: bool,
}

/// A drawn message exchange with the positions of its events and lane names.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    /// The shapes of the diagram.
    pub drawing: Drawing,
    /// The ID, position and accessible name of each event dot. Simultaneous events on one node share a dot.
    pub targets: Vec<(EventId, Point, String)>,
    /// Each lane's name and its centre point. The names are not part of the drawing, because they must not
    /// scroll.
    pub names: Vec<(String, Point)>,
}

impl Message {
    /// Returns the receive event, or `None` if the message was lost.
    pub fn received(&self) -> Option<EventId> {
        match self.end {
            End::Received(event) => Some(event),
            End::Lost(..) => None,
        }
    }
}

impl Exchange {
    /// Lays out and draws the exchange for a viewport.
    pub fn diagram(&self, viewport: Viewport) -> Diagram {
        draw::diagram(&layout::Layout::fitting(self, viewport))
    }

    /// Returns the times of all events and message losses.
    pub fn instants(&self) -> BTreeSet<TrueTime> {
        let mut instants = BTreeSet::new();
        instants.extend(self.events.iter().map(|event| event.at));
        instants.extend(self.messages.iter().map(|message| self.end_of(message)));
        instants
    }

    /// Returns the given event and its causal future, considering only this exchange's events and messages.
    pub fn future(&self, origin: EventId) -> Vec<&Event> {
        let mut future: Vec<&Event> = Vec::new();
        for event in &self.events {
            let brought = self.messages.iter().find(|message| message.received() == Some(event.id));
            let is_cause =
                |cause: &&Event| cause.node == event.node || brought.is_some_and(|by| by.sent == cause.id);
            if event.id == origin || future.iter().any(is_cause) {
                future.push(event);
            }
        }
        future
    }

    /// Returns the given event and its causal past, considering only this exchange's events and messages.
    pub fn past(&self, origin: EventId) -> Vec<&Event> {
        self.events
            .iter()
            .filter(|event| self.future(event.id).iter().any(|later| later.id == origin))
            .collect()
    }

    fn event(&self, id: EventId) -> &Event {
        self.events.iter().find(|event| event.id == id).expect("every event that is named is listed")
    }

    fn end_of(&self, message: &Message) -> TrueTime {
        match message.end {
            End::Received(event) => self.event(event).at,
            End::Lost(at, _) => at,
        }
    }
}
