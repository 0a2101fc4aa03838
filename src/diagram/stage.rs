//! The stage: a space-time diagram with a state card for each node, which moves along with the current time.
//!
//! | Module | Purpose |
//! |---|---|
//! | `card`, `widgets`, `log`, `icons` | draw a node and its state |
//! | `chip` | draws message labels and all other boxed labels |
//! | `faces` | draws the two faces of a traitor (a Byzantine node) |
//! | `backdrop` | draws the stars and the Earth |
//! | `filter` | selects what is hidden |
//! | `fit` | computes how far the picture shrinks in a small space |
//! | `hints` | labels what the pointer is over |
//! | `rows` | gives each event of a tall diagram a row |
//! | `spotlight` | selects what is highlighted |
//! | `stretch` | gives fast messages and closely spaced events more of the axis |

pub(crate) mod backdrop;
pub(crate) mod card;
pub(crate) mod emblems;
pub(crate) mod faces;
pub(crate) mod filter;
mod fit;
pub(crate) mod hints;
mod log;
pub(crate) mod rows;
pub(crate) mod spotlight;
pub(crate) mod stretch;
pub(crate) mod widgets;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use lightcone_analysis::dots::Dots;
use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, Icon, NodeCard, Trace, Widget};

pub use self::card::{CardView, PlacedCard, RowView};
use self::filter::EventFilter;
use self::spotlight::Spotlight;
use crate::fold::Folds;
use crate::hit::HIT_RADIUS;
use crate::kit::icons;
use crate::kit::label_placement::BADGE;
use crate::kit::stamp;
use crate::picture::{Arrow, Picture};
use crate::shape::{Drawing, Figure, Hit, Point, Rect};
use crate::theme::Tone;

/// Maximum number of nodes for which state cards are shown.
const MAX_CARDS: usize = 100;

/// The content of a diagram beyond the trace itself, such as the nodes' state panels (cards). The default adds
/// nothing. Display options belong to [`View`](crate::View).
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Staging<'a> {
    /// The state cards, indexed by node.
    pub cards: Vec<CardView>,
    /// Whether the cards only supply the lanes' roles, and are not drawn.
    pub hides_cards: bool,
    /// The changes of the nodes' key states up to the current time, in order.
    pub key_states: Vec<crate::KeyState>,
    /// The nodes that have a colour of their own, selected by their index. Their messages and beliefs take it.
    pub coloured_nodes: Vec<NodeId>,
    /// What the run's snapshot algorithm has recorded, if it has one.
    pub snapshot: Option<crate::Snapshot>,
    /// The running simulation, if any. Its programs supply the labels for their messages.
    pub engine: Option<&'a Engine>,
    /// A non-linear time scale from [`stretched`](crate::stretched), or `None` for a linear one.
    pub stretch: Option<Folds>,
    /// How the time axis may change to make space for the timestamps of `dots`.
    pub spacing: crate::layout::Spacing,
    /// Whether the visible range may end later, to make space for a long row of simultaneous `dots`.
    pub extends_axis: bool,
    /// The events at which to draw a flame icon. They belong to steps that increased a counter which the node's
    /// card shows as flames.
    pub flames: Vec<EventId>,
    /// The timeout indicators and markers that a lesson step adds.
    pub aids: crate::aids::LaneAids,
    /// The IDs of the elements to hide, such as nodes and rows of their state panels.
    pub absent: Vec<String>,
    /// The nodes for which lane space is allocated, including hidden nodes whose space is kept free. If
    /// empty, only the view's own lanes get space.
    pub seats: Vec<NodeId>,
    /// The number of rows for which each node's state panel (card) reserves space, even while it shows fewer.
    pub reserved_rows: usize,
    /// The nodes that the accompanying text is about. A compact picture that is too narrow for cards beside its
    /// lanes shows those of the first two below them.
    pub subjects: Vec<NodeId>,
    /// The label that says which moment the cards show. Empty if it is the current time.
    pub cards_note: String,
    /// The elements to highlight while the rest are dimmed, or `None` to dim nothing.
    pub spotlight: Option<Spotlight>,
    /// The nodes to mark when a check on the whole system fails. An empty list means all nodes. The failure's
    /// label goes on the last node in the list.
    pub victims: Vec<NodeId>,
    /// The messages that respond to a tap, each with the symbol that shows what the tap does.
    pub badges: BTreeMap<MessageId, &'static str>,
    /// The events to hide. If `None`, the view's patterns decide.
    pub filter: Option<EventFilter>,
    /// The events to hide in the ghost, if that is the complete run without faults.
    pub healthy_filter: Option<EventFilter>,
    /// The events that `filter` shows, grouped into dots. If set, cones and chains follow only these.
    pub dots: Option<Arc<Dots>>,
    /// The dots of the ghost, if that is the complete run without faults.
    pub healthy_dots: Option<Arc<Dots>>,
    /// The events that always get the given label, latest first. The first one's label stands out.
    pub key_events: Vec<(EventId, String)>,
    /// The intervals that get little of the time axis. Their dots may overlap, and their dimmed messages may be
    /// replaced by a count.
    pub compressed: Vec<Range<TrueTime>>,
    /// The time at which the run without faults ended, if it should be marked.
    pub healthy_end: Option<TrueTime>,
    /// Whether the user chooses the next arrival. The messages in flight then wait beside their receivers' lanes.
    pub is_held: bool,
    /// Whether messages that have only just been sent differ in length by their receivers, so that each can be tapped.
    pub separates_new_flights: bool,
}

impl<'a> Staging<'a> {
    /// Creates a state panel (card) for each node in `engine`, showing its first few rows. `at` is the time
    /// to display, and is no earlier than the engine's last step.
    pub fn of(engine: &'a Engine, at: TrueTime) -> Self {
        Self::picking(engine, at, &[])
    }

    /// Creates the node cards of a run, showing the rows that a lesson selects. `picks` pairs node IDs with
    /// row labels.
    pub fn picking(engine: &'a Engine, at: TrueTime, picks: &[(String, Vec<String>)]) -> Self {
        let trace = engine.trace();
        let cards = if trace.nodes() <= MAX_CARDS { engine.cards(at) } else { Vec::new() };
        let view = |card: NodeCard| {
            let picked = picks.iter().find(|(id, _)| id == trace.name(card.node));
            CardView::of(card, picked.map_or(&[], |(_, rows)| rows))
        };
        let mut cards: Vec<CardView> = cards.into_iter().map(view).collect();
        card::add_states(&mut cards, trace);
        card::align_logs(&mut cards);
        Self { cards, engine: Some(engine), ..Self::default() }
    }

    /// Hides the nodes, card rows and other parts with the given IDs.
    pub fn leave_out(&mut self, absent: &[String]) {
        for id in absent {
            let shown = lightcone_words::translate_formatted(lightcone_engine::label(id));
            for card in &mut self.cards {
                card.rows.retain(|row| row.label != *id && row.label != shown);
            }
        }
        self.absent = absent.to_vec();
    }

    /// Returns whether `node` should be marked when a check on the whole system fails.
    pub fn is_victim(&self, node: NodeId) -> bool {
        self.victims.is_empty() || self.victims.contains(&node)
    }

    /// Creates cards that show only an icon and a name, for an imported log or a hand-written figure.
    pub fn of_log(trace: &Trace) -> Self {
        let nodes = NodeId::first(if trace.nodes() <= MAX_CARDS { trace.nodes() } else { 0 });
        let card = |node| CardView::of(NodeCard::named(node, trace.shown_name(node)), &[]);
        Self { cards: nodes.map(card).collect(), ..Self::default() }
    }
}

/// A laid-out space-time diagram, together with the panels (cards) that show each node's state.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Stage {
    /// The space-time diagram.
    pub picture: Picture,
    /// The cards of the visible lanes.
    pub cards: Vec<PlacedCard>,
    /// The figures that a comparison draws behind the diagram.
    pub(crate) marks: Vec<Figure>,
    /// The positions of the labels that belong to a message or an event, which the next frame tries to keep.
    pub(crate) label_positions: Vec<crate::layout::LabelPosition>,
    pub(crate) hints: hints::Hints,
    /// The number of comparisons that placing the labels took.
    pub(crate) comparisons: usize,
}

impl Stage {
    /// Converts the diagram and its cards to shapes, excluding the backdrop.
    pub fn draw(&self) -> Drawing {
        let has_vectors = self.picture.has_vectors();
        let cards = self.cards.iter().map(|card| {
            let mut figure = card::figure(card);
            if has_vectors {
                stamp::colour_name(&mut figure, &card.view.name, self.picture.vector_entry(card.view.node));
            }
            figure
        });
        let mut drawing = crate::draw::drawing(&self.picture, cards.collect());
        if !self.marks.is_empty() {
            drawing.layers.insert(0, self.marks.clone());
        }
        drawing
    }

    /// Draws the stars and the Earth that go behind satellites and ground stations. Returns `None` if the
    /// scene has no backdrop.
    pub fn backdrop(&self) -> Option<Drawing> {
        if self.picture.is_compact { None } else { backdrop::behind_lanes(self) }
    }

    /// Returns the element at the screen position `at`, if any. A hit on a card returns its node.
    pub fn hit(&self, at: Point) -> Option<Hit> {
        let card = self.cards.iter().find(|card| card.contains(at));
        card.map(|card| Hit::Node(card.view.node)).or_else(|| self.hit_on_lanes(at))
    }

    /// Returns the element at the screen position `at`, ignoring cards. A hit on a badge returns its message.
    pub fn hit_on_lanes(&self, at: Point) -> Option<Hit> {
        let badge = self.picture.badges.iter().find(|badge| badge.2.distance(at) <= BADGE / 2.0 + 1.0);
        badge.map(|badge| badge.0).or_else(|| self.picture.hit(at))
    }

    /// Returns the screen area in which the message of `arrow` can be tapped. It covers the message's label
    /// and badge, or part of the arrow if there are neither.
    pub fn button_of(&self, arrow: &Arrow) -> Rect {
        let (picture, hit) = (&self.picture, Hit::Message(arrow.message, arrow.copy));
        let chip = picture.labels.iter().find(|label| label.hit == Some(hit)).map(|it| picture.box_of(it));
        let badge = self.picture.badges.iter().find(|badge| badge.0 == hit);
        let badge = badge.map(|badge| Rect::around(badge.2, (BADGE, BADGE)));
        let area = chip.into_iter().chain(badge).reduce(Rect::joined).unwrap_or_else(|| {
            // The middle of an arrow may coincide with an event on a lane that it crosses.
            let places =
                [0.5, 0.25, 0.75, 0.36, 0.64].map(|it| picture.frame.turned(arrow.from.toward(arrow.to, it)));
            Rect::around(
                places.into_iter().find(|at| picture.hit(*at) == Some(hit)).unwrap_or(places[0]),
                (0.0, 0.0),
            )
        });
        Rect::around(area.middle(), (area.width.max(2.0 * HIT_RADIUS), area.height.max(2.0 * HIT_RADIUS)))
    }
}

/// Draws a single icon in a square of `size` pixels.
pub fn icon(icon: Icon, size: f64) -> Drawing {
    let figure = icons::figure(icon, Point::new(size / 2.0, size / 2.0), size / icons::SIZE);
    Drawing { width: size, height: size, layers: vec![vec![figure]], ..Drawing::default() }
}

/// Draws the thumbnail picture for a lesson: a node icon above a sample of node state (`widget`).
pub fn emblem(icon: Icon, widget: &Widget, (width, height): (f64, f64)) -> Drawing {
    let icon = icons::figure(icon, Point::new(width / 2.0, 0.32 * height), 0.9);
    let drawn = widgets::draw(widget, width - 12.0);
    let left = (width - drawn.width) / 2.0;
    let widget =
        Figure { shapes: drawn.at(Point::new(left, 0.78 * height)), ..Figure::new("widget", "", Tone::Ink) };
    Drawing { width, height, layers: vec![vec![icon], vec![widget]], ..Drawing::default() }
}
