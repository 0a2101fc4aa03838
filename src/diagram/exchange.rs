//! A few messages of a run alone on its lanes, each with a label.
//!
//! The stage drops labels to fit a run into its room. This layout does the opposite, and moves crowded events apart until all
//! fit. The time scale depends on the room alone, so that exchanges can be compared. Where the picture cannot scroll, a long or
//! crowded exchange is condensed: its events are evenly spaced, and each wait is cut by a marked break. So is a long one
//! whose time runs down. Its chips are the stage's.

mod draw;
mod layout;

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};

use crate::shape::{Drawing, Point};
use crate::theme::Tone;

/// Events closer than this are drawn at one instant, so that a message without latency is upright.
pub const SIMULTANEOUS: Duration = Duration::millis(1);

/// The messages and their events. Those after `now` take room, so that the axis holds still, but are not drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Exchange {
    /// What it is called.
    pub title: String,
    /// The nodes with their names, in the lanes' order.
    pub lanes: Vec<(NodeId, String)>,
    /// Every event that a message or note names, in the trace's order.
    pub events: Vec<Event>,
    /// The arrows.
    pub messages: Vec<Message>,
    /// The texts beside events.
    pub notes: Vec<Note>,
    /// The time scale.
    pub axis: Axis,
    /// The instant shown.
    pub now: TrueTime,
    /// The event whose cones are drawn.
    pub selected: Option<EventId>,
}

/// A time scale, counted from the first event.
#[derive(Clone, Debug, PartialEq)]
pub struct Axis {
    /// The time that fills the room.
    pub span: Duration,
    /// The usual time between two events. Where the picture can scroll, it is at least a finger wide.
    pub unit: Duration,
    /// The grid lines with their texts, the most important first.
    pub ticks: Vec<(Duration, String, Tone)>,
}

/// A dot on a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    /// The trace's event.
    pub id: EventId,
    /// Its node.
    pub node: NodeId,
    /// Its true time.
    pub at: TrueTime,
    /// What it is called in speech.
    pub name: String,
}

/// An arrow.
#[derive(Clone, Debug, PartialEq)]
pub struct Message {
    /// Its send.
    pub sent: EventId,
    /// Its receiver.
    pub to: NodeId,
    /// What became of it.
    pub end: End,
    /// Its chip. An arrow without one is a tap on the wire, and is dashed.
    pub label: String,
    /// Its colour.
    pub tone: Tone,
}

/// What became of a message.
#[derive(Clone, Debug, PartialEq)]
pub enum End {
    /// It arrived in this event.
    Received(EventId),
    /// It was lost at this instant, for this reason.
    Lost(TrueTime, String),
}

/// A text beside an event.
#[derive(Clone, Debug, PartialEq)]
pub struct Note {
    /// The event.
    pub event: EventId,
    /// The text.
    pub text: String,
    /// Its colour.
    pub tone: Tone,
    /// For a timeout, the event that started it.
    pub waited_since: Option<EventId>,
}

/// The room for the picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    /// Width and height in pixels.
    pub size: (f64, f64),
    /// Whether time runs down.
    pub is_vertical: bool,
    /// Whether the picture may be longer than the room. Otherwise labels that do not fit even when it is condensed are left out.
    pub can_scroll: bool,
}

/// An exchange as shapes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Diagram {
    /// The shapes.
    pub drawing: Drawing,
    /// The dots, with their places and spoken names. Events of one node and instant share one.
    pub targets: Vec<(EventId, Point, String)>,
    /// The lanes' names, with the places of their middles. They are not in the drawing, since they must not scroll.
    pub names: Vec<(String, Point)>,
}

impl Message {
    /// Its receive, unless it was lost.
    pub fn received(&self) -> Option<EventId> {
        match self.end {
            End::Received(event) => Some(event),
            End::Lost(..) => None,
        }
    }
}

impl Exchange {
    /// The picture.
    pub fn diagram(&self, viewport: Viewport) -> Diagram {
        draw::diagram(&layout::Layout::fitting(self, viewport))
    }

    /// The instants of all events and losses.
    pub fn instants(&self) -> BTreeSet<TrueTime> {
        let mut instants = BTreeSet::new();
        instants.extend(self.events.iter().map(|event| event.at));
        instants.extend(self.messages.iter().map(|message| self.end_of(message)));
        instants
    }

    /// An event and all that it happened before, by the lanes and these messages alone.
    pub fn future(&self, of: EventId) -> Vec<&Event> {
        let mut future: Vec<&Event> = Vec::new();
        for event in &self.events {
            let brought = self.messages.iter().find(|message| message.received() == Some(event.id));
            let is_cause =
                |cause: &&Event| cause.node == event.node || brought.is_some_and(|by| by.sent == cause.id);
            if event.id == of || future.iter().any(is_cause) {
                future.push(event);
            }
        }
        future
    }

    /// An event and all that happened before it, likewise.
    pub fn past(&self, of: EventId) -> Vec<&Event> {
        self.events.iter().filter(|event| self.future(event.id).iter().any(|later| later.id == of)).collect()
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
