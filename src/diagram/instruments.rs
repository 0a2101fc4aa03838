//! Instruments: large views of one kind of state, drawn from the trace and from the card rows that programs
//! declare.
//!
//! Each instrument is a function from an [`Input`] to an [`Instrument`]. An instrument's module imports no
//! other instrument, and does not depend on any scene.

mod clocks;
mod cluster;
mod commits;
mod cut;
mod flight;
mod history;
pub mod loaded;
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
use lightcone_engine::base::{MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, NodeCard, Trace, Widget};
use lightcone_words::say;

pub use self::clocks::increases_leftwards;
pub use self::history::calls;
pub use self::history::given::given_history;
pub use self::logs::given::given_logs;
pub use crate::shape::{Action, DialState, Direction, Effect, Handle, Rect, Target};
use crate::shape::{Drawing, Style, move_by};
use crate::{Hit, Source, Tone, View};

/// Width in pixels below which an instrument uses its phone layout.
const NARROW: f64 = 600.0;

/// The data from which an instrument is drawn.
#[derive(Clone, Copy)]
pub struct Input<'a> {
    /// The kind of instrument and its settings.
    pub spec: &'a InstrumentSpec,
    /// The run up to the current time, including the events that violate a claim.
    pub source: &'a Source<'a>,
    /// The view settings: size, current time, visible time range and lanes, and selection.
    pub view: &'a View,
    /// The simulation engine, or `None` for an imported log.
    pub engine: Option<&'a Engine>,
    /// The current state card of each node, with every row that its program declares. Empty for an imported
    /// log.
    pub cards: &'a [NodeCard],
    /// The IDs of the nodes, card rows and parts to hide. A hidden node is not among the view's lanes.
    pub absent: &'a [String],
    /// The nodes for which the layout reserves a position; see [`Staging::seats`](crate::Staging::seats).
    pub seats: &'a [NodeId],
    /// Whether times are written in seconds; see [`View::is_in_seconds`].
    pub is_in_seconds: bool,
    /// A function that looks up a dial by its name, written `owner.dial`.
    pub dial: &'a dyn Fn(&str) -> Option<DialState>,
    /// The values of the drag handles that affect only the view, keyed by the name in their [`Effect::View`].
    pub positions: &'a BTreeMap<String, i64>,
    /// The nodes that can be tapped, each with a description of the resulting action.
    pub taps: &'a [(NodeId, String)],
    /// The element under the learner's pointer, if any.
    pub pointed: Option<Hit>,
    /// Whether the lesson is waiting for the answer to a question, which the picture must not reveal. This is
    /// `false` for a step that sets the learner a task (a goal) instead.
    pub is_asking: bool,
    /// Whether messages can currently be lost and delayed.
    pub is_network: bool,
    /// Whether the learner reached this state by stepping a single turn, which the caption then describes.
    pub is_stepped: bool,
}

/// Returns the keys of [`Input::positions`] that pin the centre of a message's label, as x and y in pixels.
pub fn label_keys(trace: &Trace, message: MessageId) -> [String; 2] {
    let sent = trace.sent(message).map_or(0, |event| trace.at(event).0);
    let (from, to) = (trace.sender(message).0, trace.receiver(message).0);
    let nth = trace.message_ref(message, 0).nth;
    ["x", "y"].map(|axis| format!("label-{from}-{to}-{nth}-{sent}-{axis}"))
}

impl Input<'_> {
    /// Returns the trace of the run.
    pub fn trace(&self) -> &Trace {
        self.source.trace
    }

    /// Returns the time that is being displayed.
    pub fn now(&self) -> TrueTime {
        self.view.present(self.trace().now())
    }

    /// Returns whether the view is narrow enough to need the phone layout.
    pub fn is_narrow(&self) -> bool {
        self.view.width < NARROW
    }

    /// Returns the visible nodes in display order.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self.view.lanes.as_slice() {
            [] => NodeId::first(self.trace().nodes()).collect(),
            lanes => lanes.iter().copied().filter(|node| node.index() < self.trace().nodes()).collect(),
        }
    }

    /// Returns the visible nodes together with the hidden nodes for which the layout reserves a position.
    pub(crate) fn positioned_nodes(&self) -> Vec<NodeId> {
        if self.seats.is_empty() { self.nodes() } else { self.seats.to_vec() }
    }

    /// Returns the value of the row with the given label on a node's card.
    pub fn row(&self, node: NodeId, label: &str) -> Option<&Widget> {
        let row = self.cards.get(node.index())?.rows.iter().find(|row| row.label.as_str() == label)?;
        Some(&row.widget)
    }
}

/// A table that serves as the text alternative to an instrument's drawing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TextTable {
    /// The column headings.
    pub head: Vec<String>,
    /// The table's rows. The first cell of each row is its heading.
    pub rows: Vec<Vec<String>>,
}

/// An instrument rendered for one instant: its drawing, interactive elements and text alternative.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Instrument {
    /// The instrument's shapes, with a title and a short description.
    pub drawing: Drawing,
    /// The draggable handles.
    pub handles: Vec<Handle>,
    /// The tappable areas.
    pub targets: Vec<Target>,
    /// The instrument's content as a text table.
    pub text_table: TextTable,
    /// The fraction of the available height given to a small space-time diagram (the strip) below this view.
    /// It is at most 0.5, and is 0 if this view draws the nodes' timelines itself.
    ///
    /// The value must not depend on this view's height, which is computed from it.
    pub strip: f64,
}

/// The picture for a practice problem about an operation history or replicated logs.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// The shapes of the picture.
    pub drawing: Drawing,
    /// The number, accessible name and area of each tappable part. The order is the same at every picture
    /// size.
    pub parts: Vec<(usize, String, Rect)>,
}

impl Sheet {
    /// Minimum width in pixels at which time runs horizontally.
    pub const WIDE: f64 = 520.0;
}

/// The highlighting of one tappable part of a [`Sheet`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartLook {
    /// Whether the part is selected in the answer.
    pub is_chosen: bool,
    /// The part's position in an ordering, counted from 1, if it has one.
    pub number: Option<usize>,
    /// The colour of the ring around the part, or `None` for no ring.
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
/// Fails if the instrument's settings do not match the run. The message tells the lesson's author how to
/// correct them.
pub fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    loaded::DRAW_INSTRUMENT.get().map_err(|_| say!("instrument.not-loaded"))?(input)
}

fn draw_by_kind(input: &Input<'_>) -> Result<Instrument, String> {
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

/// Returns whether the specialised view (instrument) `kind`, with its default settings, has anything to show
/// for `trace`. The trace may come from a simulation or an imported log.
pub fn fits(kind: InstrumentKind, trace: &Trace, cards: &[NodeCard]) -> bool {
    match kind {
        InstrumentKind::Logs => logs::fits(trace, cards),
        // These instruments appear only when a lesson requests them.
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

/// Returns the label of an instrument's button.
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

/// Combines two drawings for printing and export: a specialised view (`instrument`) on top, and a small
/// space-time diagram (`strip`) below it.
pub fn stacked(mut instrument: Drawing, mut strip: Drawing) -> Drawing {
    for (shape, _) in strip.layers.iter_mut().flatten().flat_map(|figure| &mut figure.shapes) {
        move_by(shape, 0.0, instrument.height);
    }
    instrument.height += strip.height;
    instrument.layers.append(&mut strip.layers);
    instrument
}
