//! Instruments: large views of one kind of state, drawn from the trace and from the rows that programs declare.
//!
//! Each is a function from an [`Input`] to an [`Instrument`], in a folder that imports no other instrument. None knows a scene.

mod clocks;
mod cluster;
mod commits;
mod cut;
mod flight;
mod history;
mod logs;
mod map;
mod pen;
mod queue;
mod roles;
mod rounds;
mod slider;
mod stamps;
mod timeline;
mod votes;
mod waits;

use std::collections::BTreeMap;

pub use lightcone_analysis::instrument::{InstrumentKind, InstrumentSpec};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::{Engine, NodeCard, Trace, Widget};
use lightcone_words::say;

pub use self::history::calls;
pub use self::history::given::given_history;
pub use self::logs::given::given_logs;
use crate::draw::move_by;
pub use crate::shape::{Action, DialState, Direction, Effect, Handle, Rect, Target};
use crate::shape::{Drawing, Style};
use crate::{Hit, Source, Tone, View};

/// Below this width an instrument has its layout for phones, in pixels.
const NARROW: f64 = 600.0;

/// What an instrument is drawn from.
#[derive(Clone, Copy)]
pub struct Input<'a> {
    /// The instrument and its settings.
    pub spec: &'a InstrumentSpec,
    /// The run up to the present, with the events that break a claim.
    pub source: &'a Source<'a>,
    /// The size, the present, the step's window and lanes, and the selection.
    pub view: &'a View,
    /// The engine; `None` for an opened log.
    pub engine: Option<&'a Engine>,
    /// Every row that the programs declare at the present, by node; empty for an opened log.
    pub cards: &'a [NodeCard],
    /// The nodes, rows and parts that are left out, by their ids. Such a node is not among the view's lanes.
    pub absent: &'a [String],
    /// See [`Staging::seats`](crate::Staging::seats).
    pub seats: &'a [NodeId],
    /// See [`Staging::is_in_seconds`](crate::Staging::is_in_seconds).
    pub is_in_seconds: bool,
    /// A dial by its name, `owner.dial`.
    pub dial: &'a dyn Fn(&str) -> Option<DialState>,
    /// The values of the handles that change only the view, by the names of their [`Effect::View`].
    pub positions: &'a BTreeMap<String, i64>,
    /// The nodes on which a tap acts, each with what it does.
    pub taps: &'a [(NodeId, String)],
    /// What the learner points at.
    pub pointed: Option<Hit>,
    /// Whether a question is open, whose answer the picture must not give away. A goal is no question.
    pub is_asking: bool,
    /// Whether messages can be lost and delayed now.
    pub is_network: bool,
    /// Whether the learner has come here by a single turn, which the caption tells.
    pub is_stepped: bool,
}

impl Input<'_> {
    /// The trace.
    pub fn trace(&self) -> &Trace {
        self.source.trace
    }

    /// The instant that is shown.
    pub fn now(&self) -> TrueTime {
        self.view.present(self.trace().now())
    }

    /// Whether the layout is that for phones.
    pub fn is_narrow(&self) -> bool {
        self.view.width < NARROW
    }

    /// The nodes that are shown, in order.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self.view.lanes.as_slice() {
            [] => NodeId::first(self.trace().nodes()).collect(),
            lanes => lanes.iter().copied().filter(|node| node.index() < self.trace().nodes()).collect(),
        }
    }

    /// The same together with those whose places are kept free.
    pub(crate) fn seated(&self) -> Vec<NodeId> {
        if self.seats.is_empty() { self.nodes() } else { self.seats.to_vec() }
    }

    /// The row of this label on a node's card.
    pub fn row(&self, node: NodeId, label: &str) -> Option<&Widget> {
        let row = self.cards.get(node.index())?.rows.iter().find(|row| row.label.as_str() == label)?;
        Some(&row.widget)
    }
}

/// An instrument's text twin: what it shows, as a table.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Twin {
    /// The headings of the columns.
    pub head: Vec<String>,
    /// The rows. The first cell names its row.
    pub rows: Vec<Vec<String>>,
}

/// An instrument at one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Instrument {
    /// Its shapes, with a title and a description in a sentence or two.
    pub drawing: Drawing,
    /// What can be dragged.
    pub handles: Vec<Handle>,
    /// What can be tapped.
    pub targets: Vec<Target>,
    /// The same as text.
    pub twin: Twin,
    /// The share of the stage's height for the strip of lanes below it, at most a half; 0 if it carries the lanes itself.
    /// It must not depend on the height, which follows from it.
    pub strip: f64,
}

/// The picture of a problem on a history or on logs.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// Its shapes.
    pub drawing: Drawing,
    /// The number, the name in speech and the area of each part that can be tapped, in the same order at every size.
    pub parts: Vec<(usize, String, Rect)>,
}

impl Sheet {
    /// The least width in which time runs to the right, in pixels.
    pub const WIDE: f64 = 520.0;
}

/// How a part of a [`Sheet`] is marked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartLook {
    /// Whether it is part of the answer.
    pub is_chosen: bool,
    /// Its place in an order, from 1.
    pub number: Option<usize>,
    /// The tone of a ring around it.
    pub ring: Option<Tone>,
}

impl PartLook {
    fn draw_ring(self, pen: &mut pen::Pen, part: Rect, distance: f64) {
        let ring = Rect::around(part.middle(), (part.width + 2.0 * distance, part.height + 2.0 * distance));
        pen.class("ring");
        self.ring.into_iter().for_each(|tone| pen.rect(ring, 8.0 + distance, Style::line(tone, 3.5)));
    }
}

/// Draws an instrument.
///
/// # Errors
/// When its settings do not fit the run, with the way out for the lesson's author.
pub fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    match input.spec.kind {
        InstrumentKind::Logs => logs::draw(input),
        InstrumentKind::Votes => votes::draw(input),
        InstrumentKind::Cluster => cluster::draw(input),
        InstrumentKind::Rounds => rounds::draw(input),
        InstrumentKind::Stamps => stamps::draw(input),
        InstrumentKind::Map => map::draw(input),
        InstrumentKind::Clocks => clocks::draw(input),
        InstrumentKind::Queue => queue::draw(input),
        InstrumentKind::Roles => roles::draw(input),
        InstrumentKind::Waits => waits::draw(input),
        InstrumentKind::History => history::draw(input),
        InstrumentKind::Cut => cut::draw(input),
    }
}

/// Whether an instrument without settings has something to show of a run or log.
pub fn fits(kind: InstrumentKind, trace: &Trace, cards: &[NodeCard]) -> bool {
    match kind {
        InstrumentKind::Logs => logs::fits(trace, cards),
        // Only a lesson asks for these.
        InstrumentKind::Votes
        | InstrumentKind::Cluster
        | InstrumentKind::Rounds
        | InstrumentKind::Stamps
        | InstrumentKind::Map => false,
        InstrumentKind::Clocks => clocks::fits(trace, cards),
        InstrumentKind::Queue => queue::fits(trace, cards),
        InstrumentKind::Roles => roles::fits(trace, cards),
        InstrumentKind::Waits => waits::fits(trace, cards),
        InstrumentKind::History => history::fits(trace, cards),
        InstrumentKind::Cut => cut::fits(trace, cards),
    }
}

/// An instrument's name on its button.
pub fn title(kind: InstrumentKind) -> &'static str {
    match kind {
        InstrumentKind::Logs => say!("instrument.logs"),
        InstrumentKind::Votes => say!("instrument.votes"),
        InstrumentKind::Cluster => say!("instrument.cluster"),
        InstrumentKind::Rounds => say!("instrument.rounds"),
        InstrumentKind::Stamps => say!("instrument.stamps"),
        InstrumentKind::Map => say!("instrument.map"),
        InstrumentKind::Clocks => say!("instrument.clocks"),
        InstrumentKind::Queue => say!("instrument.queue"),
        InstrumentKind::Roles => say!("instrument.roles"),
        InstrumentKind::Waits => say!("instrument.waits"),
        InstrumentKind::History => say!("instrument.history"),
        InstrumentKind::Cut => say!("instrument.cut"),
    }
}

/// An instrument with the strip of lanes below it, as one drawing for paper and files.
pub fn stacked(mut instrument: Drawing, mut strip: Drawing) -> Drawing {
    for (shape, _) in strip.layers.iter_mut().flatten().flat_map(|figure| &mut figure.shapes) {
        move_by(shape, 0.0, instrument.height);
    }
    instrument.height += strip.height;
    instrument.layers.append(&mut strip.layers);
    instrument
}
