//! Drawing primitives shared by the protocols of the `cluster` instrument: node discs, links, timer rings,
//! tags and buttons.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Icon, Item, NodeCard, SpanKind, Widget};
use lightcone_words::{say, translate};

use crate::instruments::pen::Pen;
use crate::instruments::{Action, Input, Instrument, Rect, Target, TextTable};
use crate::kit::icons;
use crate::network::large::Pipe;
use crate::network::{LinkState, wall, zigzag};
use crate::shape::{Anchor, Font, Point, Style};
use crate::stage::card::{self, Side, Size};
use crate::stage::{CardView, PlacedCard, emblems};
use crate::theme::{Colour, Tone};

pub(super) const GOOD: Tone = Tone::Stage(Colour::Green);
pub(super) const WAITING: Tone = Tone::Stage(Colour::Amber);
pub(super) const ON_FILL: Tone = Tone::Stage(Colour::OnFill);
const ON_LINE: Tone = Tone::Stage(Colour::OnLine);
/// The name of the icon for a Byzantine node, which shows two masks.
pub(super) const LIAR: &str = "liar";

/// Maximum timer duration that gets a countdown ring. Longer timers are only ever fired manually.
const MAX_TIMER_NANOS: u64 = 600_000_000_000;

/// The style of a tag's box.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Paint {
    Filled,
    Hollow,
    Dashed,
    Solid,
}

impl Paint {
    /// Returns the style of the box and the colour of its text.
    pub(super) fn styles(self, tone: Tone) -> (Style, Tone) {
        let hollow = Style::fill(Tone::Panel).edged(tone, 2.5);
        match self {
            Self::Filled => (Style::fill(tone.filling()).edged(tone, 2.0), ON_FILL),
            Self::Hollow => (hollow, tone),
            Self::Dashed => (hollow.dashed(&[7.0, 5.0]), Tone::Ink),
            Self::Solid => (Style::fill(tone), ON_LINE),
        }
    }
}

/// A cluster picture under construction.
pub(super) struct ClusterBuilder<'a> {
    pub input: &'a Input<'a>,
    pub pen: Pen,
    /// The centre of each node's disc, including hidden nodes.
    pub centres: Vec<Point>,
    pub radius: f64,
    /// The nodes that may lie between other nodes, so that links and messages must curve around them.
    pub obstacle_nodes: Vec<NodeId>,
    /// Whether the nodes are arranged in a ring, whose many links are drawn thin.
    pub is_ring: bool,
    /// Whether a single barrier is drawn across all cut links, instead of one per link.
    pub has_wall: bool,
    /// The links drawn so far.
    pub pipes: Vec<Pipe>,
    pub targets: Vec<Target>,
    pub rows: Vec<Vec<String>>,
}

impl<'a> ClusterBuilder<'a> {
    pub(super) fn new(input: &'a Input<'a>, centres: Vec<Point>, radius: f64) -> Self {
        Self {
            input,
            pen: Pen::new(input.view),
            centres,
            radius,
            obstacle_nodes: Vec::new(),
            is_ring: false,
            has_wall: false,
            pipes: Vec::new(),
            targets: Vec::new(),
            rows: Vec::new(),
        }
    }

    /// Returns the cards of the visible nodes.
    pub(super) fn cards(&self) -> Vec<&'a NodeCard> {
        let nodes = self.input.nodes();
        self.input.cards.iter().take(self.centres.len()).filter(|card| nodes.contains(&card.node)).collect()
    }

    pub(super) fn shows(&self, part: &str) -> bool {
        !self.input.absent.iter().any(|word| word == part)
    }

    /// Returns the value of a node's card row, if it is a single non-empty value.
    pub(super) fn value(&self, node: NodeId, label: &str) -> Option<&'a Item> {
        match self.input.row(node, label)? {
            Widget::Value(item) if !item.text.is_empty() => Some(item),
            _ => None,
        }
    }

    /// Returns the vote count and total of a node's tally row, or `(0, 0)` if there is no such row.
    pub(super) fn tally(&self, node: NodeId, label: &str) -> (usize, usize) {
        match self.input.row(node, label) {
            Some(Widget::Tally { votes, total, .. }) => (votes.len(), *total),
            _ => (0, 0),
        }
    }

    /// Returns the point `x` disc radii right of and `y` radii below a node's centre.
    pub(super) fn beside(&self, node: NodeId, x: f64, y: f64) -> Point {
        self.centres[node.index()].moved(x * self.radius, y * self.radius)
    }

    /// Returns the font for node names and message labels.
    pub(super) fn font(&self) -> Font {
        Font::bold(6.0 + 0.29 * self.radius)
    }

    /// Returns the smaller font used for annotations.
    pub(super) fn small_font(&self) -> Font {
        Font::bold(8.5 + 0.16 * self.radius)
    }

    pub(super) fn inside(&self, at: Point, (width, height): (f64, f64)) -> Point {
        at.inside((width + 4.0, height + 4.0), (self.input.view.width, self.input.view.height))
    }

    pub(super) fn text(&mut self, at: Point, text: &str, font: Font, tone: Tone) {
        self.pen.text(self.inside(at, font.extent(text)), text, font, tone, Anchor::Middle);
    }

    /// Draws boxed text near `at`, avoiding other text, and returns the box.
    pub(super) fn tag(&mut self, at: Point, text: &str, font: Font, paint: Paint, tone: Tone) -> Rect {
        let size = (font.width(text) + 0.9 * font.size(), 1.65 * font.size());
        let area = self.pen.nudged(Rect::around(self.inside(at, size), size));
        let (style, ink) = paint.styles(tone);
        self.pen.rect(area, if paint == Paint::Hollow { size.1 } else { 0.35 * font.size() }, style);
        self.text(area.middle(), text, font, ink);
        area
    }

    /// Returns whether the link between two nodes is cut in either direction.
    pub(super) fn is_cut(&self, one: NodeId, other: NodeId) -> bool {
        self.blocks(one, other) || self.blocks(other, one)
    }

    /// Returns whether a cut or partition blocks messages from `from` to `to`.
    pub(super) fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        self.input.trace().spans().filter(|span| span.to.is_none()).any(|span| {
            let leaves = |from, to| match span.kind {
                SpanKind::Cut => span.nodes == [from, to],
                SpanKind::Partition => span.nodes.contains(&from) && !span.nodes.contains(&to),
                SpanKind::Pause | SpanKind::Outage => false,
            };
            leaves(from, to) || !span.one_way && leaves(to, from)
        })
    }

    /// Returns the geometry of the link from one node to another.
    pub(super) fn pipe_between(&self, from: NodeId, to: NodeId) -> Pipe {
        let hubs = (self.centres[from.index()], self.centres[to.index()]);
        // At the maximum width, the pipes would run underneath the logs.
        let pipes = if self.is_ring { usize::MAX } else { self.centres.len().max(4) };
        let pipe = Pipe::straight((from, to), hubs, self.radius, pipes);
        let others = self.obstacle_nodes.iter().filter(|node| ![from, to].contains(node));
        let pipe = others.fold(pipe, |pipe, node| pipe.around(self.centres[node.index()], 1.6 * self.radius));
        Pipe { bow: self.arch(&pipe).unwrap_or(pipe.bow), ..pipe }
    }

    /// Returns how high the link `pipe` must arch over the nodes between its ends, with the sign giving the
    /// side. Returns `None` unless all nodes are in a straight line. Arches leave space for a message label,
    /// and alternate sides as they get longer.
    fn arch(&self, pipe: &Pipe) -> Option<f64> {
        let ((from, to), seats) =
            (pipe.hubs, || self.obstacle_nodes.iter().map(|node| self.centres[node.index()]));
        let is_line = seats().all(|at| at.x == from.x) || seats().all(|at| at.y == from.y);
        if pipe.bow == 0.0 || self.obstacle_nodes.len() < 3 || !is_line {
            return None;
        }
        let passed = seats().filter(|at| at.distance(from).max(at.distance(to)) < from.distance(to)).count();
        let side = if passed % 2 == 1 { 1.0 } else { -1.0 };
        let top = pipe.point(0.5, side * (1.8 + passed as f64) * self.radius - pipe.bow);
        let height = self.inside(top, (self.radius, self.radius)).distance(from.toward(to, 0.5));
        (height > pipe.bow.abs()).then_some(side * height)
    }

    /// Draws a link as intact, even if it is cut.
    pub(super) fn open_pipe(&mut self, one: &NodeCard, other: &NodeCard) {
        let pipe = self.pipe_between(one.node, other.node);
        self.pen.figure(pipe.figure(LinkState::Open, 0.0));
        self.pipes.push(pipe);
    }

    /// Draws a link, with a barrier across it if it is cut.
    pub(super) fn pipe(&mut self, one: &NodeCard, other: &NodeCard) {
        let pipe = self.pipe_between(one.node, other.node);
        self.pipes.push(pipe.clone());
        let (state, sign) = match (self.blocks(one.node, other.node), self.blocks(other.node, one.node)) {
            (false, false) => return self.pen.figure(pipe.figure(LinkState::Open, 0.0)),
            (true, true) => (LinkState::Cut, '–'),
            (is_forth, _) => (LinkState::OneWay, if is_forth { '→' } else { '←' }),
        };
        // One barrier across the ring is enough, and the missing links show the two sides.
        if !self.has_wall || matches!(state, LinkState::OneWay) {
            self.pen.figure(pipe.figure(state, 0.0));
        }
        if !self.has_wall {
            let reach = (0.6 * self.radius).max(23.0);
            self.pen.figure(wall(&zigzag(pipe.point(0.5, -reach), pipe.point(0.5, reach))));
        }
        self.rows.push(vec![format!("{} {sign} {}", one.name, other.name), say!("logs.cut-off").to_owned()]);
    }

    /// Draws a node's disc, with a ring that shows the remainder of its timeout. A person looks sad if `mood`
    /// is negative and happy if it is positive.
    pub(super) fn disc(&mut self, card: &NodeCard, icon: Icon, mood: i8) {
        self.named_disc(card, "", icon, mood);
    }

    /// Draws a node's disc with the icon called `name`, falling back to `icon` if the lesson names none.
    pub(super) fn named_disc(&mut self, card: &NodeCard, name: &str, icon: Icon, mood: i8) {
        let (at, radius) = (self.centres[card.node.index()], self.radius);
        let mut view = CardView::of(NodeCard::named(card.node, &card.name), &[]);
        (view.icon, view.status, view.mood) = (emblems::icon(name).unwrap_or(icon), card.status, mood);
        view.emblem = emblems::names().find(|own| *own == name).unwrap_or_default();
        view.is_traitor = name == LIAR || card.second_face.is_some() && self.shows("masks");
        // Without rows, the card's width only limits the length of the name.
        let size = Size { width: 4.0 * radius, ..Size::round(radius, Side::Below, 0.0, 0) };
        let corner = at.moved(-size.width / 2.0, -size.height / 2.0);
        self.pen.figure(card::figure(&PlacedCard::new(view, corner, size)));
        self.pen.class("cluster-node");
        let Some(&Widget::Timer(Some((left, length)))) = self.input.row(card.node, "timeout") else { return };
        if length.0 < MAX_TIMER_NANOS && self.shows("timer") {
            let share = (left.0 as f64 / length.0.max(1) as f64).min(1.0);
            // On a small disc, the name extends past the rim.
            let ring = (1.13 * radius).max(radius + 5.5);
            // The ring is open at the top, where a tag would hide its end.
            let point = |share: f64, nth: u32| {
                let (sin, cos) =
                    libm::sincos(std::f64::consts::TAU * (0.11 + 0.78 * share * f64::from(nth) / 60.0));
                at.moved(ring * sin, -ring * cos)
            };
            let style = Style::line(Tone::Stage(Colour::Orange), 0.15 * radius);
            self.pen.path((0..=60).map(|nth| point(1.0, nth)).collect(), style.faint(0.2));
            self.pen.class("cluster-timer");
            self.pen.path((0..=60).map(|nth| point(share, nth)).collect(), style);
            self.pen.class("cluster-node");
        }
    }

    /// Draws an arrow from one node's disc to another's, along the longest part of the line between them
    /// that is clear of the text drawn so far.
    pub(super) fn arrow(&mut self, from: NodeId, to: NodeId, tone: Tone) {
        let (from, to) = (self.centres[from.index()], self.centres[to.index()]);
        let rim = 1.15 * self.radius / from.distance(to).max(1.0);
        let (from, to) = (from.toward(to, rim), to.toward(from, rim));
        let texts = Vec::from_iter(self.pen.text_boxes());
        let is_covered = |at: &Point| texts.iter().any(|text| text.overlaps(Rect::around(*at, (20.0, 14.0))));
        let points = Vec::from_iter((0..=40).map(|nth| from.toward(to, f64::from(nth) / 40.0)));
        if let Some(&[from, .., to]) = points.split(is_covered).max_by_key(|part| part.len()) {
            self.pen.arrow(from, to, Style::line(tone, 0.15 * self.radius));
        }
    }

    /// Draws a leader's crown.
    pub(super) fn crown(&mut self, at: Point) {
        let style = Style::fill(Tone::Stage(Colour::Gold)).edged(ON_FILL, self.radius / 22.0).round();
        self.pen.class("cluster-crown");
        self.pen.shape(icons::crown(at, self.radius / 19.0).0, style);
    }

    /// Draws a row of vote markers over a node's icon. `votes` is `(in favour, total)`, and `against` counts
    /// the opposing votes.
    pub(super) fn ballots(&mut self, node: NodeId, votes: (usize, usize), against: usize) {
        self.ballots_at(self.beside(node, 0.0, 0.1), votes, against);
    }

    /// Draws a row of vote markers centred on `at`.
    pub(super) fn ballots_at(&mut self, at: Point, (count, total): (usize, usize), against: usize) {
        let pitch = self.radius * (1.6 / total as f64).min(0.44);
        let plate = Rect::around(at, (pitch * (total as f64 + 0.2), 1.2 * pitch));
        self.pen.rect(plate, pitch, Style::fill(Tone::Panel).edged(Tone::Lane, 1.0));
        for nth in 0..total {
            let (paint, tone) = if nth < count { (Paint::Filled, GOOD) } else { (Paint::Hollow, Tone::Lane) };
            let at = at.moved(pitch * (nth as f64 - (total - 1) as f64 / 2.0), 0.0);
            if nth + against < total {
                self.pen.circle(at, 0.4 * pitch, paint.styles(tone).0.edged(tone, 1.5));
            } else {
                self.pen.cross(at, 0.28 * pitch, Style::line(Tone::Ink, 0.18 * pitch).round());
            }
        }
    }

    /// Makes a node tappable, and adds its `states` to the table for screen readers. If tapping the node
    /// triggers an action, also draws a button with the action's name. `button` is that button's distance
    /// below the node, in node radii.
    pub(super) fn describe(&mut self, card: &NodeCard, states: &[String], button: f64) {
        let button = self.button(card.node, button);
        self.describe_with(card, states, button);
    }

    /// Draws a node's button `distance` radii below it, if it has one. Returns the button's box and label.
    pub(super) fn button(&mut self, node: NodeId, distance: f64) -> Option<(Rect, &'a str)> {
        let (_, verb) = self.input.taps.iter().find(|(own, _)| *own == node)?;
        self.pen.class("grip");
        let at = self.beside(node, 0.0, distance);
        Some((self.tag(at, verb, self.small_font(), Paint::Solid, Tone::Accent), verb))
    }

    /// Like [`Self::describe`], for a node whose button is already drawn.
    pub(super) fn describe_with(&mut self, card: &NodeCard, states: &[String], button: Option<(Rect, &str)>) {
        let state = states.join(", ");
        let mut name = format!("{}: {state}", card.name);
        let mut area = Rect::around(self.centres[card.node.index()], (2.0 * self.radius, 2.0 * self.radius));
        if let Some((grip, verb)) = button {
            let top = area.y.min(grip.y);
            area = Rect::new(area.x, top, area.width, area.bottom().max(grip.bottom()) - top);
            name = format!("{verb}: {}, {state}", card.name);
        }
        self.targets.push(Target { action: Action::Node(card.node), name, area });
        self.rows.push(vec![card.name.clone(), state]);
    }

    /// Draws the lesson step's annotations above their nodes.
    pub(super) fn draw_annotations(&mut self) {
        let (input, cards) = (self.input, self.cards());
        self.pen.class("cluster-remark");
        for mark in input.source.broken.iter().filter(|mark| !mark.is_failure()) {
            let node = (mark.event.index() < input.trace().len()).then(|| input.trace().node(mark.event));
            if let Some(card) = cards.iter().find(|card| Some(card.node) == node) {
                let text = self.small_font().truncate(translate(&mark.says), input.view.width - 30.0);
                // In a custom layout, use the position of the node's own tag if it is free.
                let low = self.beside(card.node, 0.0, -1.25);
                let is_plain = input.spec.option("seats").is_some() && input.spec.option("crown").is_none();
                let is_free =
                    is_plain && !self.pen.overlaps_text(Rect::around(low, self.small_font().extent(&text)));
                let at = if is_free { low } else { self.beside(card.node, 0.0, -1.7) };
                self.tag(at, &text, self.small_font(), Paint::Solid, Tone::Ink);
            }
        }
    }

    /// Draws the first violated claim of each node below that node.
    pub(super) fn draw_violations(&mut self) {
        let (input, trace) = (self.input, self.input.trace());
        self.pen.class("cluster-breach");
        for card in self.cards() {
            let mut marks =
                input.source.broken.iter().filter(|it| it.is_failure() && it.event.index() < trace.len());
            let Some(mark) = marks.find(|it| trace.node(it.event) == card.node) else { continue };
            let text = self.small_font().truncate(translate(&mark.says), input.view.width - 30.0);
            self.tag(self.beside(card.node, 0.0, 1.3), &text, self.small_font(), Paint::Solid, Tone::Lost);
            self.rows.push(vec![card.name.clone(), text]);
        }
    }

    pub(super) fn finish(self) -> Instrument {
        let head = vec![say!("votes.node").to_owned(), say!("logs.state").to_owned()];
        Instrument {
            drawing: self.pen.finish(say!("instrument.cluster"), say!("protocol.description").to_owned()),
            targets: self.targets,
            text_table: TextTable { head, rows: self.rows },
            ..Instrument::default()
        }
    }
}
