//! The display settings for a run, as plain data: lanes, axis, visible range and point of view.
//!
//! These settings do not affect the simulation, so they never belong to a run. Must not depend on how a
//! diagram is drawn.

use lightcone_analysis::Frontier;
use lightcone_analysis::history::Level;
use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};
use lightcone_words::english;

use crate::look::Look;

/// How much of the run is shown from one node's point of view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sight {
    /// Only the node's own events.
    #[default]
    Saw,
    /// Everything that the node could know: the causal past of its latest event.
    CouldKnow,
}

/// The point of view from which a run is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ViewAs {
    /// An outside observer, who sees everything.
    #[default]
    Outside,
    /// One node's point of view. The `Sight` selects whether to show only its own events or everything that
    /// it could know.
    Node(NodeId, Sight),
}

/// The quantity plotted along the diagram's time axis.
///
/// An event's Lamport timestamp, as the observer computes it, equals the length of the longest causal chain
/// that ends in it. [`Axis::Causal`] and [`Axis::Lamport`] therefore give the same positions and differ only
/// in their labels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Axis {
    /// Simulator time, which only an outside observer can read.
    #[default]
    TrueTime,
    /// The length of the longest causal chain that ends in each event. Steps are evenly spaced and no times
    /// are shown.
    Causal,
    /// Lamport timestamps.
    Lamport,
    /// Each node's own wall clock. Arrows may point backwards, which demonstrates clock skew.
    Wall,
}

impl Axis {
    /// All axes with their display names.
    pub const ALL: [(Self, &'static str); 4] = [
        (Self::TrueTime, english!("axis.true-time")),
        (Self::Causal, english!("axis.causal")),
        (Self::Lamport, english!("axis.lamport")),
        (Self::Wall, english!("axis.wall")),
    ];

    /// Returns the axis's display name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::TrueTime => Self::ALL[0].1,
            Self::Causal => Self::ALL[1].1,
            Self::Lamport => Self::ALL[2].1,
            Self::Wall => Self::ALL[3].1,
        }
    }

    /// Returns whether the axis is measured in nanoseconds rather than in events.
    pub const fn is_time(self) -> bool {
        match self {
            Self::TrueTime | Self::Wall => true,
            Self::Causal | Self::Lamport => false,
        }
    }
}

/// The element that the user has selected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Selection {
    /// Nothing is selected.
    #[default]
    Nothing,
    /// An event is selected.
    Event(EventId),
    /// A message is selected, including its duplicates.
    Message(MessageId),
    /// A node is selected.
    Node(NodeId),
}

/// A range of the time axis, in the axis's unit: nanoseconds or causal steps.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd)]
pub struct Window {
    /// The start of the range.
    pub from: f64,
    /// The end of the range, which is always greater than `from`.
    pub to: f64,
}

impl Window {
    /// Creates a valid range from any two values, since they may come from a URL. The values are sorted,
    /// clamped to what can be drawn, and separated if they are too close.
    pub fn new(from: f64, to: f64) -> Self {
        // About thirty years in nanoseconds. Larger floats are too imprecise to be useful.
        const FAR: f64 = 1e18;
        let bounded = |value: f64| if value.is_nan() { 0.0 } else { value.clamp(-FAR, FAR) };
        let (from, to) = (bounded(from), bounded(to));
        let (low, high) = if from <= to { (from, to) } else { (to, from) };
        let min = 1e-6_f64.max(low.abs().max(high.abs()) * 1e-12);
        Self { from: low, to: high.max(low + min) }
    }

    /// Returns the length of the range.
    pub fn length(self) -> f64 {
        self.to - self.from
    }

    /// Returns the range shifted by `by`.
    #[must_use]
    pub fn moved(self, by: f64) -> Self {
        Self::new(self.from + by, self.to + by)
    }

    /// Returns the range scaled by `factor` around the fixed point `at`. A factor below 1 zooms in.
    #[must_use]
    pub fn zoomed(self, factor: f64, at: f64) -> Self {
        Self::new(at - (at - self.from) * factor, at + (self.to - at) * factor)
    }

    /// Returns the range shifted so that `value` lies at 90% of its length. Used to follow a run during
    /// playback.
    #[must_use]
    pub fn following(self, value: f64) -> Self {
        self.moved(value - (self.from + 0.9 * self.length()))
    }
}

/// The place of a diagram among two that share a time axis. Both have narrow margins and no cards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stack {
    /// The diagram stands alone.
    Alone,
    /// The upper diagram, which has no footer.
    Upper,
    /// The lower diagram.
    Lower,
}

/// The display settings for a space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct View {
    /// The nodes whose lanes are shown, in order. Empty means all nodes in ID order.
    pub lanes: Vec<NodeId>,
    /// The quantity on the time axis. From a node's point of view, true time is replaced by wall-clock time.
    pub axis: Axis,
    /// The visible range of the axis, or `None` for the whole run.
    pub window: Option<Window>,
    /// Layout options for the lanes and the time axis.
    pub look: Look,
    /// The cut to draw across the lanes, if any.
    pub cut: Option<Frontier>,
    /// Whether the cut line is drawn just before the first excluded events, rather than just after the last
    /// included ones.
    pub is_cut_before: bool,
    /// Whether each lost message is coloured by its cause. Each of the eight fallacies of distributed
    /// computing has its own colour.
    pub colours_faults: bool,
    /// Whether to shorten the text for beginners. A consistency proof then takes one short sentence, and a
    /// series of decisions shares one label.
    pub is_brief: bool,
    /// Whether the learner is being asked about the cut. If so, only its line is drawn, without revealing
    /// whether it is consistent.
    pub is_cut_asked: bool,
    /// The width of the picture in pixels.
    pub width: f64,
    /// The height of the picture's visible part, in pixels.
    pub height: f64,
    /// The minimum space reserved for lane names, in pixels.
    pub margin: f64,
    /// The minimum space after the end of the axis, in pixels.
    pub end_margin: f64,
    /// The diagram's place if it shares its time axis with another.
    pub stack: Stack,
    /// The maximum spacing between lanes, in pixels.
    pub gap_most: f64,
    /// The space reserved below the lanes for page elements that overlay the picture, in pixels.
    pub below: f64,
    /// Whether to show only the messages that the visible nodes exchange with each other, and those nodes'
    /// decisions. See [`crate::is_of_conversation`].
    pub only_conversation: bool,
    /// The messages and events to hide, given by label without any trailing number, such as `beat`. See
    /// [`crate::is_left_out`].
    pub without: Vec<String>,
    /// The scroll offset in pixels, for when the lanes do not fit in `height`.
    pub scroll: f64,
    /// The current selection.
    pub selection: Selection,
    /// A second event to compare with the selected one, if any.
    pub second: Option<EventId>,
    /// The events that the accompanying text mentions. They are never merged with others, and their labels
    /// take priority.
    pub named: Vec<EventId>,
    /// The event that has keyboard focus, if any.
    pub focus: Option<EventId>,
    /// The point of view from which the run is shown.
    pub view_as: ViewAs,
    /// The playback time, which may lie between two simulation steps. `None` means the trace's current time.
    pub now: Option<TrueTime>,
    /// The IDs of the enabled overlays. See [`crate::overlays::ALL`].
    pub overlays: Vec<&'static str>,
    /// The consistency level against which client operations are checked.
    pub level: Level,
    /// Whether timestamps take priority over all other labels so that every event gets one, as on an answer
    /// sheet.
    pub stamps_first: bool,
    /// Whether to generate accessible names for all elements. Animation frames can skip them.
    pub speaks: bool,
    /// Whether each lane's name has the role from the node's card below it.
    pub shows_roles: bool,
    /// Whether to draw symbols for faults that arrows alone do not show.
    pub has_fault_signs: bool,
    /// Whether to omit the labels that say why messages were lost.
    pub hides_loss_reasons: bool,
    /// The state of the animation that reveals the selected event's causal past and future (its cones). It
    /// runs from 1 (hidden) to 0 (fully shown).
    pub cones_closed: f64,
    /// Whether the space-time diagram is drawn in compact form below another view, such as a queue or a log.
    pub is_strip: bool,
    /// Whether the time axis is labelled in seconds even if it ends before one second.
    pub is_in_seconds: bool,
    /// Whether cards move below the lanes when their rows do not fit beside them.
    pub docks_cards: bool,
    /// Whether to prepare the labels that [`Stage::point_at`](crate::Stage::point_at) shows.
    pub has_hints: bool,
    /// Whether links are drawn even while none is cut, so that cutting one does not change the layout.
    pub has_wires: bool,
    /// Whether message labels show only the message's name, without the contents that its program describes.
    pub has_plain_chips: bool,
    /// Whether the timestamps of a node's simultaneous events must appear in left-to-right order. One that
    /// does not fit in order is omitted.
    pub orders_stamps: bool,
    /// The width in pixels up to which the labels of a still figure are never shortened. Shortened labels
    /// then stay distinct. `None` in an interactive picture, where the reader can inspect the full text.
    pub label_width: Option<f64>,
    /// Whether the picture is for a file. Long names and labels then wrap instead of being shortened, and the
    /// drawing must pass through [`finish`](crate::export::finish).
    pub is_export: bool,
    /// Whether to leave as much space as possible to the arrows, with narrow cards, few fault symbols and no
    /// decoration.
    pub is_compact: bool,
    /// Whether to mark the time that messages lose to queues, slow processors and slow links.
    pub marks_waits: bool,
    /// Whether to omit past partitions that stopped no message, as a periodic fault causes many of them.
    pub hides_idle_partitions: bool,
    /// Whether arrows bend around the dots that they only pass.
    pub bends_arrows: bool,
    /// Whether message labels omit the program's own vector, which could be mistaken for a timestamp.
    pub omits_vectors: bool,
    /// Whether the ghost holds only messages that the run never sends. They then get heads and labels.
    pub is_ghost_unsent: bool,
    /// Whether the labels are the user's own words. A shortened one then ends in an ellipsis, and none covers an
    /// arrowhead.
    pub has_written_labels: bool,
    /// Whether the time scale comes from [`Rows`](crate::Rows), so that there is space for every label.
    pub has_rows: bool,
}

/// The IDs of the overlays that are enabled by default. A test in `overlays` checks this list.
const DEFAULT_OVERLAYS: [&str; 15] = [
    "cones",
    "chain",
    "cut",
    "verdicts",
    "lost",
    "spans",
    "operations",
    "bands",
    "states",
    "suspects",
    "now",
    "words",
    "letters",
    "timers",
    "legend",
];

impl View {
    /// Creates a view of the whole run for an outside observer, with a true-time axis and the default
    /// overlays.
    pub fn new(width: f64, height: f64) -> Self {
        Self {
            lanes: Vec::new(),
            axis: Axis::TrueTime,
            window: None,
            look: Look::default(),
            cut: None,
            is_cut_before: false,
            colours_faults: false,
            is_brief: false,
            is_cut_asked: false,
            width,
            height,
            margin: 0.0,
            end_margin: 0.0,
            stack: Stack::Alone,
            gap_most: 110.0,
            below: 0.0,
            only_conversation: false,
            without: Vec::new(),
            scroll: 0.0,
            selection: Selection::Nothing,
            second: None,
            named: Vec::new(),
            focus: None,
            view_as: ViewAs::Outside,
            now: None,
            overlays: DEFAULT_OVERLAYS.to_vec(),
            level: Level::Linearizable,
            stamps_first: false,
            speaks: true,
            shows_roles: false,
            has_fault_signs: false,
            hides_loss_reasons: false,
            cones_closed: 0.0,
            is_strip: false,
            is_in_seconds: false,
            docks_cards: false,
            has_hints: false,
            has_wires: false,
            has_plain_chips: false,
            orders_stamps: false,
            label_width: None,
            is_export: false,
            is_compact: false,
            marks_waits: false,
            hides_idle_partitions: false,
            bends_arrows: false,
            omits_vectors: false,
            is_ghost_unsent: false,
            has_written_labels: false,
            has_rows: false,
        }
    }

    /// Returns the labels of the events that a lesson hides. Its names, counts and causal paths leave those out.
    pub(crate) fn hidden_by_lesson(&self) -> &[String] {
        if self.is_brief { &self.without } else { &[] }
    }

    /// Returns the effective axis. A node cannot read true time, so its point of view uses wall clocks
    /// instead.
    pub fn drawn_axis(&self) -> Axis {
        match (self.view_as, self.axis) {
            (ViewAs::Node(..), Axis::TrueTime) => Axis::Wall,
            (_, axis) => axis,
        }
    }

    /// Returns the selected event, or `None` if the selection is not an event.
    pub fn selected_event(&self) -> Option<EventId> {
        match self.selection {
            Selection::Event(event) => Some(event),
            Selection::Nothing | Selection::Message(_) | Selection::Node(_) => None,
        }
    }

    /// Returns the time to display as current: the playback time, but no earlier than the trace's time `now`.
    pub fn present(&self, now: TrueTime) -> TrueTime {
        self.now.map_or(now, |shown| shown.max(now))
    }

    /// Returns whether the overlay with the given ID is enabled.
    pub fn shows(&self, overlay: &str) -> bool {
        self.overlays.contains(&overlay)
    }
}

impl ViewAs {
    /// Parses a drop-down value of the form `saw:ID` or `could:ID`. Any other text gives `Outside`.
    pub fn from_value(value: &str) -> Self {
        let node = |text: &str| text.parse().ok().map(NodeId);
        match value.split_once(':') {
            Some(("saw", id)) => node(id).map_or(Self::Outside, |node| Self::Node(node, Sight::Saw)),
            Some(("could", id)) => node(id).map_or(Self::Outside, |node| Self::Node(node, Sight::CouldKnow)),
            _ => Self::Outside,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zooming_keeps_the_anchor_point_fixed() {
        let window = Window::new(100.0, 300.0);
        let closer = window.zoomed(0.5, 150.0);
        assert_eq!((closer.from, closer.to), (125.0, 225.0));
        assert_eq!(closer.zoomed(2.0, 150.0), window);
    }

    #[test]
    fn visible_time_range_is_never_empty_or_reversed() {
        assert_eq!(Window::new(5.0, 2.0), Window::new(2.0, 5.0));
        assert!(Window::new(3.0, 3.0).length() > 0.0);
    }

    #[test]
    fn view_from_a_single_node_uses_wall_clock_time_on_the_axis() {
        let mut view = View::new(100.0, 100.0);
        view.view_as = ViewAs::Node(NodeId(0), Sight::Saw);
        assert_eq!(view.drawn_axis(), Axis::Wall);
    }
}
