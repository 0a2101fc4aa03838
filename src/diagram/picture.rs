//! The space-time diagram as plain data: the position, appearance and accessible name of each element.
//!
//! Must not depend on how the diagram is laid out or painted.

mod arrow;

use lightcone_engine::base::{EventId, MessageId, NodeId};

pub use self::arrow::{Arrow, ArrowKind, Emphasis};
use crate::frame::Frame;
use crate::shape::{Anchor, Figure, Font, Hit, Point, Rect};
use crate::theme::Tone;

/// A laid-out space-time diagram.
///
/// All coordinates assume that time runs to the right. For a vertical diagram, [`Frame::turned`] converts
/// them to screen coordinates.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// The diagram's dimensions and axis scale.
    pub frame: Frame,
    /// The diagram's title.
    pub title: String,
    /// A short text summary of the diagram.
    pub description: String,
    /// The visible lanes, from top to bottom.
    pub lanes: Vec<Lane>,
    /// The nodes in the order of the entries of a vector timestamp. Empty if that is the order of their IDs.
    pub(crate) vector_order: Vec<NodeId>,
    /// The tick marks on the time axis.
    pub ticks: Vec<Tick>,
    /// The background areas, such as causal cones, pauses, outages, partitions and cut links.
    pub bands: Vec<Band>,
    /// The groups of events that are too dense to draw individually.
    pub blocks: Vec<Block>,
    /// The points of a shortest causal chain between the two selected events. Empty if they are concurrent.
    pub chain: Vec<Point>,
    /// The message arrows.
    pub arrows: Vec<Arrow>,
    /// The groups of lost messages that are too dense to draw individually.
    pub clusters: Vec<Cluster>,
    /// The event markers.
    pub dots: Vec<Dot>,
    /// The text labels, which do not overlap.
    pub labels: Vec<Label>,
    /// The lines that connect displaced labels to the elements they describe.
    pub leaders: Vec<Leader>,
    /// The markers of events that violate a checked property (claim).
    pub breaches: Vec<Breach>,
    /// The shaded areas for the causal past and future of the selected event.
    pub wedges: Vec<Wedge>,
    /// The previous run, if any, drawn faintly behind this one.
    pub ghost: Option<Box<Self>>,
    /// The entries of the legend.
    pub legend: Vec<Legend>,
    /// The collapsed intervals of the time axis.
    pub folds: Vec<FoldMark>,
    /// The groups of messages that arrived before they were sent according to the wall clocks, and are too
    /// dense to draw individually.
    pub backward: Vec<Cluster>,
    /// The events that are inconsistent with the rest of an imported log, grouped where they are too dense to
    /// draw individually.
    pub suspects: Vec<Cluster>,
    /// The line that shows a cut through the lanes, if there is one.
    pub cut: Option<CutLine>,
    /// The line along which a snapshot algorithm has recorded the nodes' states, if there is one.
    pub snapshot_cut: Option<Figure>,
    /// The markers of the current time.
    pub now: Vec<NowMark>,
    /// Statistics on what is shown and what is omitted.
    pub counts: Counts,
    /// The x coordinates of the unlabelled axis ticks.
    pub(crate) minor_ticks: Vec<f64>,
    /// The x coordinate at which the run without faults ended, if it is marked.
    pub(crate) healthy_end: Option<f64>,
    /// The bounding boxes of the wires drawn for intact links. Cut links are in `bands` instead.
    pub(crate) wires: Vec<Band>,
    /// The marks of delayed messages.
    pub(crate) waits: Vec<crate::layout::WaitMark>,
    /// The symbols that depict faults or mark an open lesson question, in screen coordinates.
    pub(crate) signs: Vec<Figure>,
    /// The timeout indicators and markers of a lesson step.
    pub(crate) aids: crate::aids::Placed,
    /// The screen positions of the flame icons.
    pub(crate) flames: Vec<Point>,
    /// The badges that show what tapping a message does, as `(message, symbol, centre on screen)`.
    pub(crate) badges: Vec<(Hit, &'static str, Point)>,
    /// See [`View::cones_closed`](crate::View::cones_closed).
    pub(crate) cones_closed: f64,
    /// See [`Spotlight::is_sparse`](crate::Spotlight::is_sparse).
    pub(crate) is_sparse: bool,
    /// See [`View::is_compact`](crate::View::is_compact).
    pub(crate) is_compact: bool,
    /// See [`View::is_ghost_unsent`](crate::View::is_ghost_unsent).
    pub(crate) is_ghost_unsent: bool,
}

impl Picture {
    /// Returns the number of arrows that are dimmed to thin lines.
    pub(crate) fn hairlines(&self) -> usize {
        self.arrows.iter().filter(|arrow| arrow.is_hairline()).count()
    }

    /// Returns the bounding box of `label` in screen coordinates.
    pub fn box_of(&self, label: &Label) -> Rect {
        Rect::of_label(&label.text, label.font, self.frame.turned(label.at), label.anchor)
    }

    /// Returns the screen bounding boxes of all badges, and of the labels that may reach into the rows of `area`.
    pub(crate) fn label_boxes(&self, area: Rect) -> Vec<Rect> {
        // Measuring a text is slow, and a tall picture has a thousand.
        let is_near = |label: &&Label| {
            let (y, reach) = (self.frame.turned(label.at).y, 2.0 * label.font.size());
            let reach = reach + label.font.extra_height(&label.text) / 2.0;
            area.y - reach < y && y < area.bottom() + reach
        };
        let labels = self.labels.iter().filter(is_near).map(|label| self.box_of(label));
        labels.chain(self.badges.iter().map(|badge| Rect::around(badge.2, (16.0, 16.0)))).collect()
    }
}

/// One node's timeline in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node that the lane represents.
    pub node: NodeId,
    /// The node's name, truncated if it is long.
    pub text: String,
    /// The node's role, written below its name. Empty if none is shown.
    pub role: String,
    /// The lane's y coordinate, in pixels.
    pub y: f64,
    /// The x coordinate at which the lane's line starts.
    pub from: f64,
    /// The x coordinate at which the lane's line ends.
    pub to: f64,
    /// Whether the lane's node is selected, or the diagram shows its point of view.
    pub is_own: bool,
    /// Whether the lane's node is shown as Byzantine.
    pub is_traitor: bool,
    /// The lane's accessible name, for screen readers.
    pub name: String,
}

/// A tick mark on the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// The tick's x coordinate, in pixels.
    pub x: f64,
    /// The tick's label.
    pub text: String,
}

/// The meaning of a shaded area in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BandKind {
    /// The causal past of the selected event.
    Past,
    /// The causal future of the selected event.
    Future,
    /// The node was paused.
    Pause,
    /// The node was down.
    Outage,
    /// The node was partitioned from other nodes.
    Partition,
    /// One of the node's links was cut.
    Cut,
    /// A group of lanes.
    Group,
    /// A state that the node was in.
    State,
    /// An interval in which the node's key state, such as its term, had one value.
    KeyState,
    /// An interval in which the node believed something, whether or not it was true.
    Belief,
    /// A client operation, from its call to its reply.
    Operation,
    /// A client operation that has received no reply.
    Unanswered,
    /// A client operation that is not involved in the consistency violation being shown.
    Aside,
    /// An instant at which an operation may have taken effect.
    Moment,
    /// An interval throughout which a register must have held a certain value, for the history to be
    /// linearizable.
    Whole,
    /// An interval in which a register must have held a certain value at some moment, for the history to be
    /// linearizable.
    Part,
    /// Lanes that are hidden from the node whose point of view is shown.
    Unseen,
}

/// A rectangular area on or between lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// What the band represents.
    pub kind: BandKind,
    /// The band's top-left corner.
    pub at: Point,
    /// The width in pixels.
    pub width: f64,
    /// The height in pixels.
    pub height: f64,
    /// The band's colour, if it shows a node's state or a client operation.
    pub tone: Tone,
    /// The band's accessible name. If several bands show one thing, only one has a name and the rest are
    /// empty.
    pub name: String,
}

impl Band {
    /// Creates a band without a colour of its own.
    pub(crate) const fn new(kind: BandKind, at: Point, width: f64, height: f64, name: String) -> Self {
        Self { kind, at, width, height, tone: Tone::Concurrent, name }
    }
}

/// The way to draw a group of events that are too dense to show individually.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockForm {
    /// A bar for all events in an interval of the lane. More events make it taller.
    Bar,
    /// A single marker with a count, for events at nearly the same instant.
    Pile,
}

/// A group of events on one lane that are too dense to draw individually.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// The node on whose lane the block lies.
    pub node: NodeId,
    /// The block's top-left corner.
    pub at: Point,
    /// The width in pixels.
    pub width: f64,
    /// The height in pixels, which grows with the number of events.
    pub height: f64,
    /// The number of events in the block.
    pub events: u32,
    /// The first event in the block.
    pub first: EventId,
    /// The last event in the block.
    pub last: EventId,
    /// The block's colour. It shows the causal relation to the selected event if all the block's events share
    /// one.
    pub tone: Tone,
    /// Whether the block is drawn as a bar or a single marker.
    pub form: BlockForm,
    /// The block's accessible name, for screen readers.
    pub name: String,
}

/// A counted group of losses or other anomalies that are too dense to draw individually.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The node on whose lane the cluster is drawn. For lost messages, this is the sender.
    pub node: NodeId,
    /// The cluster's position in pixels.
    pub at: Point,
    /// The number of losses or other anomalies in the cluster.
    pub losses: u32,
    /// The cluster's accessible name, for screen readers.
    pub name: String,
}

/// The kind of an event's marker. Crashes, restarts, pauses and clock steps have a symbol; all other events
/// are drawn as dots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// The marker of a send event.
    Disc,
    /// The marker of a receive event.
    Ring,
    /// The marker of a local event.
    Diamond,
    /// The marker of an expired timer.
    Hourglass,
    /// The marker of a decision.
    Star,
    /// The marker of a disk write.
    Square,
    /// The marker of a crash.
    Cross,
    /// The marker of a restart.
    Triangle,
    /// The marker of a pause.
    Bars,
    /// The marker of a node resuming after a pause.
    HollowTriangle,
    /// The marker of a jump in the wall clock.
    Face,
}

/// The marker of one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// The event that the marker represents.
    pub event: EventId,
    /// The marker's position in pixels.
    pub at: Point,
    /// The marker's shape.
    pub mark: Mark,
    /// The marker's colour.
    pub tone: Tone,
    /// Whether the event is selected.
    pub is_selected: bool,
    /// Whether the event is the second selection, which is compared with the first.
    pub is_second: bool,
    /// Whether the event has keyboard focus.
    pub is_focused: bool,
    /// Whether the event is inconsistent with the rest of its imported log.
    pub is_suspect: bool,
    /// Whether the event is a small grey dot, because other elements are highlighted.
    pub is_dimmed: bool,
    /// The event's accessible name, for screen readers.
    pub name: String,
}

/// A positioned text label.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The anchor point on the text's baseline.
    pub at: Point,
    /// The label's text.
    pub text: String,
    /// The text's horizontal alignment relative to `at`.
    pub anchor: Anchor,
    /// The label's font.
    pub font: Font,
    /// The label's colour.
    pub tone: Tone,
    /// The element that a click on the label refers to, if any.
    pub hit: Option<Hit>,
    /// The arrow that the label describes, if any.
    pub owner: Option<Hit>,
}

/// A thin line from a label to the element that it describes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Leader {
    /// The endpoint at the label.
    pub from: Point,
    /// The endpoint at the labelled element.
    pub to: Point,
    /// The line's colour, which matches its label.
    pub tone: Tone,
}

/// The marker of an event that violates a checked property (claim).
#[derive(Clone, Debug, PartialEq)]
pub struct Breach {
    /// The violating event.
    pub event: EventId,
    /// The marker's position in pixels.
    pub at: Point,
    /// The positions of two conflicting events: the one that the violating event contradicts, then the
    /// violating event itself. Empty if no other event is involved.
    pub bracket: Vec<Point>,
    /// The marker's colour.
    pub tone: Tone,
    /// The marker's accessible name, for screen readers.
    pub name: String,
}

/// The polygon that shades an event's causal past or future between the lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct Wedge {
    /// Which cone this is: [`BandKind::Past`] or [`BandKind::Future`].
    pub kind: BandKind,
    /// The polygon's vertices.
    pub corners: Vec<Point>,
}

/// A symbol that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// The marker of a single event.
    Event(Mark),
    /// The marker of several nearly simultaneous events.
    Pile,
    /// The line of a message with the given outcome and copy number.
    Message(ArrowKind, u16),
    /// A shaded area on a lane.
    Band(BandKind),
    /// The dashed line of a reply.
    Reply,
}

/// An entry of the legend.
#[derive(Clone, Debug, PartialEq)]
pub struct Legend {
    /// The symbol being explained.
    pub sign: Sign,
    /// The text that explains the symbol.
    pub says: &'static str,
    /// The entry's left end, on its text baseline. Unlike other positions in the picture, this is in screen
    /// coordinates.
    pub at: Point,
}

/// A line that marks the current time. It crosses all lanes, or just one if each lane follows its own clock.
#[derive(Clone, Debug, PartialEq)]
pub struct NowMark {
    /// The line's x coordinate, in pixels.
    pub x: f64,
    /// The y coordinate of the line's top end.
    pub top: f64,
    /// The y coordinate of the line's bottom end.
    pub bottom: f64,
}

/// The marker of a collapsed interval of the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldMark {
    /// The x coordinate at which the collapsed interval starts.
    pub from: f64,
    /// The x coordinate at which the collapsed interval ends.
    pub to: f64,
    /// The length of the collapsed interval, such as `26 s`.
    pub text: String,
    /// The marker's accessible name, for screen readers.
    pub name: String,
}

/// The line that shows a cut, which divides each lane's events into included and excluded ones.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    /// The points at which the cut crosses the visible lanes, from top to bottom.
    pub handles: Vec<Handle>,
    /// The drawn messages that make the cut inconsistent. There may be more that are not drawn.
    pub breaking: Vec<Breaking>,
    /// The number of messages that make the cut inconsistent; 0 for a consistent cut.
    pub breaches: usize,
    /// The cut's accessible name, for screen readers.
    pub name: String,
}

/// The drag handle at which a cut crosses a lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Handle {
    /// The node on whose lane the handle lies.
    pub node: NodeId,
    /// The handle's position in pixels.
    pub at: Point,
    /// The number of the lane's events that the cut includes.
    pub inside: u32,
}

/// A message that makes a cut inconsistent, with its position in the diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Breaking {
    /// The message that is received inside the cut but sent outside it.
    pub message: MessageId,
    /// The position of the send event, which is outside the cut.
    pub from: Point,
    /// The position of the receive event, which is inside the cut.
    pub to: Point,
    /// The message's accessible name, for screen readers.
    pub name: String,
}

/// Counts of the elements in the visible range, and of those that were merged or omitted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of events on visible lanes in the visible range, whether drawn individually or in blocks.
    pub events: usize,
    /// The number of visible events that are merged into blocks.
    pub in_blocks: usize,
    /// The number of event and message labels omitted for lack of space.
    pub unsaid: usize,
    /// The number of those labels that name a node's state, which may last too briefly for any scale.
    pub unsaid_states: usize,
    /// The number of labels that are drawn although no clear position was found for them.
    pub misplaced: usize,
    /// The number of visible events whose timestamp did not fit; 0 if timestamps are off.
    pub unstamped: usize,
    /// The number of messages on visible lanes that lie at least partly in the visible range.
    pub messages: usize,
    /// Whether `messages` is estimated from a sample. This happens when there are very many messages and some
    /// lanes are not visible.
    pub is_about: bool,
    /// The sampling ratio: one message in this many is drawn, so 1 means all.
    pub one_of: usize,
    /// The number of lost messages in the visible range, whether drawn individually or in clusters.
    pub losses: usize,
    /// The number of messages received in the visible range that, by the wall clocks, arrived before they
    /// were sent. It includes clustered ones, and is 0 if the `wall-order` overlay is off.
    pub backward: usize,
    /// The number of inconsistent log events in the visible range, including clustered ones; 0 if the
    /// `suspects` overlay is off.
    pub suspects: usize,
    /// The number of events in the selected event's causal past, over the whole run.
    pub past: usize,
    /// The number of events in the selected event's causal future.
    pub future: usize,
    /// The number of events concurrent with the selected event.
    pub concurrent: usize,
}
