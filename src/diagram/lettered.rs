//! A space-time diagram with large, named events, for drawing by hand and for practice.
//!
//! Build a [`Lettered`] from a run or a trace, change its tones and stamps, and lay it out. The [`Layout`] draws it, and says
//! what is where.

mod axis;
mod cones;
mod course;
mod draw;
mod labels;
mod layout;
mod monochrome;
pub(crate) mod obstacles;
mod pointing;
mod read;
mod uncover;

use lightcone_analysis::Causality;
use lightcone_engine::base::EventId;

pub use self::axis::Axis;
pub use self::layout::{Layout, Viewport};
pub use self::monochrome::monochrome;
pub use self::pointing::{Gesture, Place, Target};
use crate::theme::Tone;

/// What a diagram shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Lettered {
    /// Its accessible name.
    pub title: String,
    /// The lanes' names.
    pub lanes: Vec<String>,
    /// Sorted by column, with the indices of the run or trace.
    pub events: Vec<Dot>,
    /// Those of a run have the indices of its messages.
    pub arrows: Vec<Arrow>,
    /// The cuts.
    pub cuts: Vec<CutLine>,
    /// Outages, pauses and named stretches.
    pub spans: Vec<Span>,
    /// The cones of the selected event.
    pub cones: Option<Cones>,
    /// Whether the lanes are drawn on: columns have ticks and a fixed width, and free ones follow the last event.
    pub has_grid: bool,
}

/// An event.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Dot {
    /// Written inside it if short, else beside it.
    pub name: String,
    /// The index of its lane.
    pub lane: usize,
    /// Its column.
    pub at: f64,
    /// Words beside it.
    pub label: String,
    /// Its fill; hollow without one.
    pub tone: Option<Tone>,
    /// The tone of a ring around it.
    pub ring: Option<Tone>,
    /// The cells of its stamp, if it shows one.
    pub stamp: Vec<Cell>,
}

/// One number of a stamp.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cell {
    /// Empty for a box to fill in.
    pub text: String,
    /// The tone of its frame and number, for a mistake or the focus.
    pub tone: Option<Tone>,
}

/// A position among the lanes. Lane 0.5 is halfway between the first two.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Position {
    /// The lane.
    pub lane: f64,
    /// The column.
    pub at: f64,
}

/// An end of an arrow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum End {
    /// The event of this index.
    Event(usize),
    /// No event: the pointer, a loss, or the outside.
    Free(Position),
}

/// A message.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// Its tail.
    pub from: End,
    /// Its head.
    pub to: End,
    /// May be empty.
    pub label: String,
    /// Its colour.
    pub tone: Tone,
    /// For markers and drafts.
    pub is_dashed: bool,
    /// Whether it is highlighted; on a grid it also shows the handles of its ends.
    pub is_selected: bool,
    /// The lane that it never reaches, if it ends in a cross.
    pub lost_to: Option<usize>,
}

/// A cut.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    /// May be empty.
    pub name: String,
    /// For each lane, how many of its first events are inside.
    pub counts: Vec<usize>,
    /// Its colour.
    pub tone: Tone,
    /// Whether it can be pointed at and dragged.
    pub has_handles: bool,
    /// The lane and column of a handle that follows the pointer.
    pub held: Option<(usize, f64)>,
}

/// A stretch of a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Span {
    /// The index of the lane.
    pub lane: usize,
    /// Its first and last column.
    pub columns: (f64, f64),
    /// Whether it goes on to the end of the lane.
    pub is_open: bool,
    /// May be empty.
    pub label: String,
    /// Its colour.
    pub tone: Tone,
}

/// An event's past and future, by the indices of events. Both include the event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cones {
    apex: usize,
    past: Vec<usize>,
    future: Vec<usize>,
}

impl Cell {
    /// A plain cell.
    pub fn new(text: impl std::fmt::Display) -> Self {
        Self { text: text.to_string(), tone: None }
    }
}

impl Arrow {
    /// A plain arrow.
    pub const fn new(from: End, to: End) -> Self {
        let label = String::new();
        Self { from, to, label, tone: Tone::Accent, is_dashed: false, is_selected: false, lost_to: None }
    }
}

impl Lettered {
    /// Gives every event its Lamport stamp.
    pub fn stamp_lamport(&mut self, causality: &Causality) {
        for (id, dot) in (0..).zip(&mut self.events) {
            dot.stamp = vec![Cell::new(causality.lamport(EventId(id)))];
        }
    }

    /// Gives every event its vector.
    pub fn stamp_vectors(&mut self, causality: &Causality) {
        for (id, dot) in (0..).zip(&mut self.events) {
            dot.stamp = causality.vector(EventId(id)).into_iter().map(Cell::new).collect();
        }
    }

    /// Shows the cones of an event, and colours events and arrows by them.
    pub fn select(&mut self, causality: &Causality, apex: usize) {
        let leads =
            |from: usize, to: usize| from == to || causality.before(EventId(from as u32), EventId(to as u32));
        let past = Vec::from_iter((0..self.events.len()).filter(|&event| leads(event, apex)));
        let future = Vec::from_iter((0..self.events.len()).filter(|&event| leads(apex, event)));
        for (events, tone) in [(&past[..], Tone::Past), (&future, Tone::Future), (&[apex], Tone::Accent)] {
            events.iter().for_each(|&event| self.events[event].tone = Some(tone));
        }
        for arrow in self.arrows.iter_mut().filter(|arrow| arrow.lost_to.is_none()) {
            arrow.tone = match (arrow.from, arrow.to) {
                (_, End::Event(receive)) if leads(receive, apex) => Tone::Past,
                (End::Event(send), _) if leads(apex, send) => Tone::Future,
                _ => Tone::Concurrent,
            };
        }
        self.cones = Some(Cones { apex, past, future });
    }

    /// The spans in which a lane is down or paused, in order.
    fn outages(&self, lane: usize) -> impl Iterator<Item = &Span> {
        self.spans.iter().filter(move |span| span.lane == lane && span.tone == Tone::Lost)
    }

    /// The columns of a lane's events.
    pub fn columns(&self, lane: usize) -> Vec<f64> {
        self.events.iter().filter(|dot| dot.lane == lane).map(|dot| dot.at).collect()
    }

    /// How many events of a lane are inside a cut that crosses it at a column.
    pub fn count_until(&self, lane: usize, at: f64) -> usize {
        self.events.iter().filter(|dot| dot.lane == lane && dot.at <= at).count()
    }

    /// Where an end of an arrow is.
    pub fn position(&self, end: End) -> Position {
        match end {
            End::Event(event) => Position { lane: self.events[event].lane as f64, at: self.events[event].at },
            End::Free(position) => position,
        }
    }
}

/// The tone of a lane, whose filling marks its name and its own entry in vectors.
pub const fn lane_tone(lane: usize) -> Tone {
    Tone::conversation(lane as u32 + 1)
}
