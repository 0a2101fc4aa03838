//! The space-time diagram as plain data: what is where, how it looks, and what it is called in speech.
//!
//! Must not know how it was laid out, nor how it is painted.

use lightcone_engine::base::{EventId, MessageId, NodeId};

use crate::frame::Frame;
use crate::shape::{Anchor, Font, Point, Rect};
use crate::theme::Tone;

/// A space-time diagram, for one view.
///
/// All places are as if the axis ran to the right; where it runs down, [`Frame::turned`] tells where on the screen
/// they are.
#[derive(Clone, Debug, PartialEq)]
pub struct Picture {
    /// Its measures.
    pub frame: Frame,
    /// What it is called.
    pub title: String,
    /// What it shows, in a few sentences.
    pub description: String,
    /// The lanes that are in sight, from the top.
    pub lanes: Vec<Lane>,
    /// The marks along the axis.
    pub ticks: Vec<Tick>,
    /// Areas behind everything: cones, pauses, outages, partitions, cuts.
    pub bands: Vec<Band>,
    /// Events that stand too close to be told apart, counted.
    pub blocks: Vec<Block>,
    /// A shortest chain of causes between two selected events, from point to point; none where they are
    /// concurrent.
    pub chain: Vec<Point>,
    /// Messages.
    pub arrows: Vec<Arrow>,
    /// Losses that stand too close to be told apart, counted.
    pub clusters: Vec<Cluster>,
    /// Events.
    pub dots: Vec<Dot>,
    /// Texts, none of which covers another.
    pub labels: Vec<Label>,
    /// Lines from the labels that have no room at what they name.
    pub leaders: Vec<Leader>,
    /// The events that break a claim.
    pub breaches: Vec<Breach>,
    /// The cones of the selected event.
    pub wedges: Vec<Wedge>,
    /// The former run, drawn faintly below this one.
    pub ghost: Option<Box<Self>>,
    /// What the marks mean.
    pub legend: Vec<Legend>,
    /// Where the axis is folded.
    pub folds: Vec<FoldMark>,
    /// Messages that arrived before they were sent by the clocks and that stand too close to be told apart.
    pub backward: Vec<Cluster>,
    /// Events that cannot be right and that stand too close to be told apart.
    pub suspects: Vec<Cluster>,
    /// The cut, if there is one.
    pub cut: Option<CutLine>,
    /// Where the present is.
    pub now: Vec<NowMark>,
    /// How much is shown and how much is not.
    pub counts: Counts,
}

impl Picture {
    /// The box of one of its labels, on the screen.
    pub(crate) fn box_of(&self, label: &Label) -> Rect {
        Rect::of_label(&label.text, label.font, self.frame.turned(label.at), label.anchor)
    }
}

/// A node's line through time.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The node.
    pub node: NodeId,
    /// Its name, shortened if it is long.
    pub text: String,
    /// How far down.
    pub y: f64,
    /// From where its line is drawn.
    pub from: f64,
    /// To where.
    pub to: f64,
    /// Whether it is selected, or the one whose view is shown.
    pub is_own: bool,
    /// What it is called in speech.
    pub name: String,
}

/// A mark along the axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// Where.
    pub x: f64,
    /// What it says.
    pub text: String,
}

/// What an area stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BandKind {
    /// What could have caused the selected event.
    Past,
    /// What the selected event can have caused.
    Future,
    /// The node was paused.
    Pause,
    /// The node was down.
    Outage,
    /// The node was parted from others.
    Partition,
    /// A link of the node was cut.
    Cut,
    /// Lanes that belong together.
    Group,
    /// Something that is so on the node.
    State,
    /// Something that the node believes.
    Belief,
    /// What a client called, up to the answer.
    Operation,
    /// What a client called and was never answered.
    Unanswered,
    /// An operation that has no part in what is shown.
    Aside,
    /// When an operation may have taken effect.
    Moment,
    /// A value that the record had all the time.
    Whole,
    /// A value that the record had at some moment.
    Part,
    /// Lanes that the node whose view it is cannot see.
    Unseen,
}

/// An area on a lane.
#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    /// What it stands for.
    pub kind: BandKind,
    /// Its upper left corner.
    pub at: Point,
    /// How wide.
    pub width: f64,
    /// How high.
    pub height: f64,
    /// What it is called in speech; empty for all but one of those that belong together.
    pub name: String,
}

/// How several events of a lane are drawn that stand too close to be told apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockForm {
    /// All of a stretch of the lane: a bar, the higher the more they are.
    Bar,
    /// Those of nearly one instant: one mark with their number.
    Pile,
}

/// Events of a lane that stand too close to be told apart.
#[derive(Clone, Debug, PartialEq)]
pub struct Block {
    /// The lane.
    pub node: NodeId,
    /// The upper left corner.
    pub at: Point,
    /// How wide.
    pub width: f64,
    /// How high: more events are higher.
    pub height: f64,
    /// How many events it stands for.
    pub events: u32,
    /// The first of them.
    pub first: EventId,
    /// The last of them.
    pub last: EventId,
    /// Its tone, if all of its events have the same relation to the selected one.
    pub tone: Tone,
    /// How it is drawn.
    pub form: BlockForm,
    /// What it is called in speech.
    pub name: String,
}

/// What became of the copy of a message that an arrow shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ArrowKind {
    /// It arrived.
    Arrived,
    /// It arrived with other bits than it set out with.
    Corrupted,
    /// It arrived though no node had sent it.
    Injected,
    /// It is under way.
    InFlight,
    /// It has reached its receiver, which is paused or busy.
    Waiting,
    /// It was lost.
    Lost,
    /// Its other end is not in this picture.
    Stub,
    /// Its other end has no lane: it comes from outside or goes there.
    Outside,
    /// It brought news of a shown lane by way of hidden ones: the arrow begins there and not at its send.
    Through,
}

/// One copy of a message.
#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    /// The message.
    pub message: MessageId,
    /// Which copy of it; 0 is the original.
    pub copy: u16,
    /// What became of it.
    pub kind: ArrowKind,
    /// Its send, where that is known.
    pub sent: Option<EventId>,
    /// Its receive, if it has one in this picture.
    pub received: Option<EventId>,
    /// Where it begins, cut off at the edge of the picture.
    pub from: Point,
    /// Where it passes on its way; a message to oneself makes a turn.
    pub via: Option<Point>,
    /// Where it ends, cut off at the edge of the picture.
    pub to: Point,
    /// Whether its end is inside, so that it gets a head or a cross.
    pub has_tip: bool,
    /// Its tone.
    pub tone: Tone,
    /// Whether it is selected.
    pub is_selected: bool,
    /// Whether the receiver's wall clock showed less than the sender's, and that is pointed out.
    pub is_backward: bool,
    /// Whether one of its ends cannot be right, so that it may not be so itself.
    pub is_suspect: bool,
    /// What it is called in speech.
    pub name: String,
}

impl Arrow {
    /// Whether it shows a message of the run between two lanes, on which a tap can act.
    #[doc(hidden)]
    pub fn is_whole(&self) -> bool {
        !matches!(self.kind, ArrowKind::Stub | ArrowKind::Outside | ArrowKind::Through | ArrowKind::Injected)
    }
}

/// Losses, or other things gone wrong, that stand too close to be told apart.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The lane: of a loss the sender's.
    pub node: NodeId,
    /// Where.
    pub at: Point,
    /// How many it stands for.
    pub losses: u32,
    /// What it is called in speech.
    pub name: String,
}

/// The kind of an event's mark. Crashes, restarts, pauses and clock steps bear a sign; all others are dots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// A send.
    Disc,
    /// A receive.
    Ring,
    /// A local event.
    Diamond,
    /// A timer.
    Hourglass,
    /// A decision.
    Star,
    /// A write to the disk.
    Square,
    /// A crash.
    Cross,
    /// A restart.
    Triangle,
    /// A pause.
    Bars,
    /// A resume.
    HollowTriangle,
    /// A step of the wall clock.
    Face,
}

/// An event.
#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    /// The event.
    pub event: EventId,
    /// Where.
    pub at: Point,
    /// Its form.
    pub mark: Mark,
    /// Its tone.
    pub tone: Tone,
    /// Whether it is selected.
    pub is_selected: bool,
    /// Whether it is the second event, compared with the selected one.
    pub is_second: bool,
    /// Whether it has the keyboard's focus.
    pub is_focused: bool,
    /// Whether something about it cannot be right.
    pub is_suspect: bool,
    /// What it is called in speech.
    pub name: String,
}

/// A text.
#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    /// The point on its base line where it is anchored.
    pub at: Point,
    /// What it says.
    pub text: String,
    /// How it is anchored.
    pub anchor: Anchor,
    /// Its letters.
    pub font: Font,
    /// Its tone.
    pub tone: Tone,
    /// What a click on it means.
    pub hit: Option<crate::Hit>,
}

/// A thin line from a text to what it names.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Leader {
    /// Its end at the text.
    pub from: Point,
    /// Its other end.
    pub to: Point,
    /// The text's tone.
    pub tone: Tone,
}

/// An event that breaks a claim.
#[derive(Clone, Debug, PartialEq)]
pub struct Breach {
    /// The event.
    pub event: EventId,
    /// Where.
    pub at: Point,
    /// The event that it contradicts, and itself; empty without such an event.
    pub bracket: Vec<Point>,
    /// Its colour.
    pub tone: Tone,
    /// What it is called in speech.
    pub name: String,
}

/// The area between the lanes that a cone covers.
#[derive(Clone, Debug, PartialEq)]
pub struct Wedge {
    /// [`BandKind::Past`] or [`BandKind::Future`].
    pub kind: BandKind,
    /// Its corners.
    pub corners: Vec<Point>,
}

/// Something whose meaning a legend tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// The mark of an event.
    Event(Mark),
    /// The mark of several.
    Pile,
    /// The line of a message, or of a copy of it.
    Message(ArrowKind, u16),
    /// An area on a lane.
    Band(BandKind),
    /// The dashed line of a reply.
    Reply,
}

/// An entry of the legend.
#[derive(Clone, Debug, PartialEq)]
pub struct Legend {
    /// What it is about.
    pub sign: Sign,
    /// What that means.
    pub says: &'static str,
    /// Where it begins, on the base line of its word. Other than elsewhere, this is a place of the screen.
    pub at: Point,
}

/// Where the present is: one line across, or one for each lane by its own clock.
#[derive(Clone, Debug, PartialEq)]
pub struct NowMark {
    /// Where.
    pub x: f64,
    /// Where the line begins.
    pub top: f64,
    /// Where it ends.
    pub bottom: f64,
}

/// Where the axis is folded.
#[derive(Clone, Debug, PartialEq)]
pub struct FoldMark {
    /// From where.
    pub from: f64,
    /// To where.
    pub to: f64,
    /// How much is folded: `26 s`.
    pub text: String,
    /// What it is called in speech.
    pub name: String,
}

/// A cut through the lanes.
#[derive(Clone, Debug, PartialEq)]
pub struct CutLine {
    /// Where it crosses each lane in sight, from the top.
    pub handles: Vec<Handle>,
    /// Messages that break it, as far as they are drawn.
    pub breaking: Vec<Breaking>,
    /// How many messages break it; none if it is consistent.
    pub breaches: usize,
    /// What it is called in speech.
    pub name: String,
}

/// Where a cut crosses a lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Handle {
    /// The lane.
    pub node: NodeId,
    /// Where.
    pub at: Point,
    /// How many of the lane's events are inside.
    pub inside: u32,
}

/// A message that breaks a cut.
#[derive(Clone, Debug, PartialEq)]
pub struct Breaking {
    /// The message.
    pub message: MessageId,
    /// Its send, outside.
    pub from: Point,
    /// The receive, inside.
    pub to: Point,
    /// What it is called in speech.
    pub name: String,
}

/// How much of what is in the window is shown, and how.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Events on the lanes in sight, within the window: those drawn one by one and those in blocks.
    pub events: usize,
    /// Those of them that stand in blocks.
    pub in_blocks: usize,
    /// Words of events and messages that found no room.
    pub unsaid: usize,
    /// Events of them whose stamp found no room; 0 while stamps are off.
    pub unstamped: usize,
    /// Messages with something to show in the window, on lanes in sight.
    pub messages: usize,
    /// Whether that number is a guess from a sample: of very many messages, where some lanes are out of sight.
    pub is_about: bool,
    /// Of how many messages one is drawn; 1 when all are.
    pub one_of: usize,
    /// Losses in the window, each drawn or counted in a cluster.
    pub losses: usize,
    /// Messages received in the window that by the clocks arrived before they were sent, drawn or counted; 0
    /// while the overlay for them is off.
    pub backward: usize,
    /// Events in the window that cannot be right, drawn or counted; 0 while the overlay for them is off.
    pub suspects: usize,
    /// Events in the past of the selected one, in the whole run.
    pub past: usize,
    /// Events in its future.
    pub future: usize,
    /// Events that are concurrent with it.
    pub concurrent: usize,
}
