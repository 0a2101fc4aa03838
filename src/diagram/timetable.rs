//! A short run of satellites on a fixed time axis, on which a learner adds messages: the picture of the Lab's first scene.
//!
//! Lanes, arrows and cones are those of `lanes`. The whole run is laid out even while only its start is shown, so that nothing
//! moves from step to step. All times are in seconds.

mod draw;
mod labels;
mod layout;
mod morph;
mod signs;
mod stamps;

pub use self::layout::{Grip, Layout, Spot};
pub use self::morph::Parts;
pub use self::signs::Sign;
use crate::theme::Tone;

/// What the picture shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timetable {
    /// Its accessible name.
    pub title: String,
    /// The lanes' names.
    pub lanes: Vec<String>,
    /// The end of the axis.
    pub end: f64,
    /// The instant shown.
    pub now: f64,
    /// In the trace's order.
    pub events: Vec<Dot>,
    /// How many of them have happened.
    pub shown: usize,
    /// The messages.
    pub arrows: Vec<Arrow>,
    /// The message that is being dragged.
    pub draft: Option<Arrow>,
    /// Walls below a lane.
    pub walls: Vec<Stretch>,
    /// States on a lane.
    pub bands: Vec<Stretch>,
    /// Each cone's tone and events, its apex first.
    pub cones: Vec<(Tone, Vec<usize>)>,
    /// Labels of the whole picture, for its upper right corner.
    pub remarks: Vec<Label>,
    /// The event at which the debris arrives. It stays at its true place.
    pub impact: usize,
    /// Whether the satellite dodges.
    pub is_saved: bool,
    /// The words for that.
    pub outcome: String,
    /// The lane and instant at which a message would start.
    pub cursor: Option<(usize, f64)>,
}

/// An event.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// Identifies it across runs.
    pub key: String,
    /// What it is called in speech.
    pub name: String,
    /// The index of its lane.
    pub lane: usize,
    /// Its true time.
    pub at: f64,
    /// Its fill; hollow without one.
    pub tone: Option<Tone>,
    /// A letter inside it, or nothing.
    pub letter: &'static str,
    /// The tone of a ring around it.
    pub ring: Option<Tone>,
    /// Its stamp, such as `[1 3 0]`, and the tone of that.
    pub stamp: Option<(String, Tone)>,
    /// Words beside it.
    pub label: Option<Label>,
}

/// An instant on an arrow, and the index of the event there.
pub type Moment = (f64, Option<usize>);

/// A message to a neighbouring lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// Identifies it across runs.
    pub key: String,
    /// What it is called in speech.
    pub name: String,
    /// The lanes of its sender and receiver.
    pub lanes: (usize, usize),
    /// Its send.
    pub sent: Moment,
    /// Until when it waits beside its sender's lane.
    pub leaves: f64,
    /// From when it waits beside its receiver's lane, or the instant of its cross.
    pub comes: f64,
    /// Its receive, which may be beyond the axis; `None` if it is lost.
    pub received: Option<Moment>,
    /// Its colour.
    pub tone: Tone,
    /// The width of its line, in pixels.
    pub width: f64,
    /// Words beside it.
    pub labels: Vec<Label>,
}

/// A time on or below a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The index of the lane.
    pub lane: usize,
    /// Its start and end.
    pub times: (f64, f64),
    /// What it is. A wall with [`Sign::Flame`] is of bricks.
    pub label: Label,
    /// Whether it has handles.
    pub is_movable: bool,
}

/// A few words, with a sign before them.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The sign.
    pub sign: Option<Sign>,
    /// The words.
    pub text: String,
    /// Their colour.
    pub tone: Tone,
}
