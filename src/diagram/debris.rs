//! The diagram of the Lab's first scene: a short run of satellites on a fixed time axis, to which the learner
//! adds messages.
//!
//! It uses the lanes, arrows and cones of the `lanes` module. The whole run is laid out even when only its
//! start is shown, so nothing moves between steps. All times are in seconds.

mod draw;
mod labels;
mod layout;
mod morph;
mod signs;
mod stamps;

pub use self::layout::{Grip, Layout, Spot};
pub use self::morph::KeyedFigures;
pub use self::signs::Sign;
use crate::theme::Tone;

/// The contents of the diagram for the Lab's first scene, in which a satellite must be warned of debris.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DebrisDiagram {
    /// The diagram's accessible name.
    pub title: String,
    /// The lanes' names.
    pub lanes: Vec<String>,
    /// The time at which the axis ends, in seconds.
    pub end: f64,
    /// The current time, in seconds.
    pub now: f64,
    /// All events of the run, in trace order.
    pub events: Vec<Dot>,
    /// The number of entries of `events` that have happened so far.
    pub shown: usize,
    /// The message arrows.
    pub arrows: Vec<Arrow>,
    /// The new message that the user is dragging out, if any.
    pub draft: Option<Arrow>,
    /// The partitions and firewalls, each drawn below a lane.
    pub walls: Vec<Stretch>,
    /// The node states, each drawn as a band on a lane.
    pub bands: Vec<Stretch>,
    /// The shaded regions (cones) that show an event's causal past or future, as `(colour, event indices)`.
    /// The first index is that event itself.
    pub cones: Vec<(Tone, Vec<usize>)>,
    /// Labels that apply to the whole diagram, shown in its top-right corner.
    pub remarks: Vec<Label>,
    /// The index of the event at which the debris arrives. The layout never shifts it from its true time.
    /// `None` if the diagram omits the debris.
    pub impact: Option<usize>,
    /// The indices of the events whose times a caption may quote, most important first. Where dots must be moved
    /// apart, these stay at their true times if possible.
    pub anchors: Vec<usize>,
    /// Whether the satellite dodges the debris.
    pub is_saved: bool,
    /// The text that says whether the satellite was hit.
    pub outcome: String,
    /// The position of the cursor with which the user chooses where to add a message, as
    /// `(lane index, send time in seconds)`. `None` if no cursor is shown.
    pub cursor: Option<(usize, f64)>,
}

/// The marker of one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// A key that identifies the event across runs.
    pub key: String,
    /// The event's accessible name, for screen readers.
    pub name: String,
    /// The index of the event's lane.
    pub lane: usize,
    /// The event's simulator time, in seconds.
    pub at: f64,
    /// The marker's fill colour, or `None` for a hollow marker.
    pub tone: Option<Tone>,
    /// The letter shown inside the marker. May be empty.
    pub letter: &'static str,
    /// The colour of a ring around the marker, if any.
    pub ring: Option<Tone>,
    /// The event's timestamp, such as `[1 3 0]`, and the colour in which it is shown.
    pub stamp: Option<(String, Tone)>,
    /// The label beside the marker, if any.
    pub label: Option<Label>,
}

/// One end of an arrow: its time in seconds, and the index of the event there, if any.
pub type Moment = (f64, Option<usize>);

/// The arrow of a message to an adjacent lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// A key that identifies the message across runs.
    pub key: String,
    /// The message's accessible name, for screen readers.
    pub name: String,
    /// The lane indices of the sender and the receiver.
    pub lanes: (usize, usize),
    /// The time and event at which the message is sent.
    pub sent: Moment,
    /// The time at which the message stops waiting at its sender and departs, in seconds.
    pub leaves: f64,
    /// The time at which the message starts waiting at its receiver, or at which it is lost, in seconds.
    pub arrives: f64,
    /// The time and event at which the message is received, or `None` if it is lost. The time may be past the
    /// end of the axis.
    pub received: Option<Moment>,
    /// The arrow's colour.
    pub tone: Tone,
    /// The arrow's line width, in pixels.
    pub width: f64,
    /// The labels beside the arrow.
    pub labels: Vec<Label>,
}

/// A labelled time interval in the diagram. A node's state is drawn as a band on its timeline. A partition or
/// firewall is drawn as a wall between that timeline and the next.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The index of the lane.
    pub lane: usize,
    /// The start and end times, in seconds.
    pub times: (f64, f64),
    /// The interval's label. For a barrier between two nodes, the symbol [`Sign::Flame`] also makes it appear
    /// as a brick firewall instead of a partition.
    pub label: Label,
    /// Whether the interval has drag handles.
    pub is_movable: bool,
}

/// A short text, optionally preceded by a symbol.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The symbol before the text, if any.
    pub sign: Option<Sign>,
    /// The label's text.
    pub text: String,
    /// The text colour.
    pub tone: Tone,
}
