//! The stage: the space-time diagram with a card for each node, which rides on the present.
//!
//! | module | draws |
//! |---|---|
//! | `card`, `widgets`, `log`, `icons` | a node with what it holds |
//! | `chip` | what a message carries, and all other boxed labels |
//! | `faces` | the two faces of a traitor |
//! | `backdrop` | stars and the Earth |
//! | `fit` | nothing: it says how far the picture shrinks in a small room |
//! | `spotlight` | nothing: it says what is lit |
//! | `stretch` | nothing: it gives short flights and close marks more of the axis |

pub(crate) mod backdrop;
pub(crate) mod card;
pub(crate) mod chip;
pub(crate) mod emblems;
pub(crate) mod faces;
mod fit;
pub(crate) mod icons;
mod log;
pub(crate) mod spotlight;
pub(crate) mod stretch;
pub(crate) mod widgets;

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, Face, Icon, NodeCard, Trace, Widget};

pub use self::card::{CardView, PlacedCard, RowView};
use self::spotlight::Spotlight;
use crate::fold::Folds;
use crate::hit::{Hit, REACH};
use crate::picture::{Arrow, Picture};
use crate::place::BADGE;
use crate::shape::{Drawing, Figure, Point, Rect};
use crate::theme::Tone;

/// With more nodes than this there are no cards.
const MAX_CARDS: usize = 100;

/// What the stage shows beyond the trace. The default shows nothing more.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Staging<'a> {
    /// The cards, by node.
    pub cards: Vec<CardView>,
    /// The run, whose programs say what their messages carry.
    pub engine: Option<&'a Engine>,
    /// The stretched scale of true time, from [`stretched`](crate::stretched); `None` for time to scale.
    pub stretch: Option<Folds>,
    /// Whether faults that an arrow does not show get signs.
    pub(crate) has_fault_signs: bool,
    /// Whether lost messages go without their reasons.
    pub(crate) has_bare_losses: bool,
    /// The instants at which a count of flames rose on a node's card.
    pub flames: Vec<(NodeId, TrueTime)>,
    /// A step's fuses and marks.
    #[doc(hidden)]
    pub aids: crate::aids::LaneAids,
    /// How far the cones have yet to open, from 0 to 1.
    pub cones_closed: f64,
    /// Whether the lanes are a strip below an instrument.
    #[doc(hidden)]
    pub is_strip: bool,
    /// The nodes, rows and parts that are left out, by their ids.
    #[doc(hidden)]
    pub absent: Vec<String>,
    /// The view's lanes together with those whose places are kept free; empty if there are none such.
    #[doc(hidden)]
    pub seats: Vec<NodeId>,
    /// For how many rows the cards keep room, although they may show fewer yet.
    #[doc(hidden)]
    pub reserved_rows: usize,
    /// Whether the ruler is in seconds even where it ends before the first.
    #[doc(hidden)]
    pub is_in_seconds: bool,
    /// Whether cards stand below the lanes where they have no room for their rows beside them.
    #[doc(hidden)]
    pub docks_cards: bool,
    /// What the picture is about; without it all is lit.
    #[doc(hidden)]
    pub spotlight: Option<Spotlight>,
    /// The message under the pointer or in focus. Under a spotlight it gets a label.
    #[doc(hidden)]
    pub pointed_message: Option<MessageId>,
    /// The same for an event.
    #[doc(hidden)]
    pub pointed_event: Option<EventId>,
    /// Whether links are drawn before any is cut, so that the picture keeps its measures when one is.
    #[doc(hidden)]
    pub has_wires: bool,
    /// Whether chips have only their messages' labels, without what the programs say they carry.
    #[doc(hidden)]
    pub has_plain_chips: bool,
    /// Whether a stamp is left out rather than written to the left of an earlier one of its instant.
    #[doc(hidden)]
    pub orders_stamps: bool,
    /// The nodes on which a failed check of all nodes stands, the last with its words; empty for all.
    #[doc(hidden)]
    pub victims: Vec<NodeId>,
    /// The messages on which a tap acts, each with the sign of its badge.
    #[doc(hidden)]
    pub badges: BTreeMap<MessageId, &'static str>,
}

impl<'a> Staging<'a> {
    /// The cards of a run at an instant after its last turn, with their first rows.
    pub fn of(engine: &'a Engine, at: TrueTime) -> Self {
        Self::picking(engine, at, &[])
    }

    /// The same with the rows that a lesson picks: ids of nodes, each with labels of rows.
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

    /// Leaves out these nodes, rows and parts.
    #[doc(hidden)]
    pub fn leave_out(&mut self, absent: &[String]) {
        for id in absent {
            let shown = lightcone_words::translate_formatted(lightcone_engine::label(id));
            for card in &mut self.cards {
                card.rows.retain(|row| row.label != *id && row.label != shown);
            }
        }
        self.absent = absent.to_vec();
    }

    /// Whether a failed check of all nodes stands on this one.
    #[doc(hidden)]
    pub fn is_victim(&self, node: NodeId) -> bool {
        self.victims.is_empty() || self.victims.contains(&node)
    }

    /// Cards with icon and name alone, for a log or a figure.
    pub fn of_log(trace: &Trace) -> Self {
        let nodes = NodeId::first(if trace.nodes() <= MAX_CARDS { trace.nodes() } else { 0 });
        let card = |node| CardView::of(NodeCard::named(node, trace.shown_name(node)), &[]);
        Self { cards: nodes.map(card).collect(), ..Self::default() }
    }
}

/// A space-time diagram with its cards.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Stage {
    /// The diagram.
    pub picture: Picture,
    /// The cards of the lanes in sight.
    pub cards: Vec<PlacedCard>,
    pub(crate) details: Details,
}

/// What is drawn beyond the fields of a [`Picture`], which users build and which therefore gets no new ones.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Details {
    /// The messages that answer a request.
    pub replies: BTreeSet<MessageId>,
    /// The replies that refuse.
    pub refusals: BTreeSet<MessageId>,
    /// The messages outside the spotlight.
    pub hairlines: BTreeSet<MessageId>,
    /// The lit messages, where others are dimmed.
    pub glowing: BTreeSet<MessageId>,
    /// The events outside the spotlight.
    pub dimmed: BTreeSet<EventId>,
    /// See [`Spotlight::is_sparse`].
    pub is_sparse: bool,
    /// The receives by which an attacker overheard a message.
    pub overheard: BTreeSet<EventId>,
    /// The nodes that are traitors.
    pub traitors: Vec<NodeId>,
    /// The face that sent each lit message of a traitor.
    pub faces: BTreeMap<MessageId, Face>,
    /// The signs of faults and of an open question, on the screen.
    pub signs: Vec<Figure>,
    /// What an open question is about, in sentences.
    pub asked: Vec<String>,
    /// The tones of bands, by their index.
    pub band_tones: BTreeMap<usize, Tone>,
    /// The ruler's marks without a text.
    pub minor_ticks: Vec<f64>,
    /// The boxes of the wires that are whole. Those that are cut are bands of the picture.
    pub wires: Vec<crate::Band>,
    /// The fuses and marks.
    pub aids: crate::aids::Placed,
    /// Where flames stand, on the screen.
    pub flames: Vec<Point>,
    /// See [`Staging::cones_closed`].
    pub cones_closed: f64,
    /// The arrows that labels name, by the labels' indices.
    pub owners: BTreeMap<usize, Hit>,
    /// Each badge's message and sign, and its middle on the screen.
    pub badges: Vec<(Hit, &'static str, Point)>,
    /// Where the labels with an owner stand.
    pub seats: Vec<crate::layout::Seat>,
    /// How many labels found no clean place and are drawn all the same.
    pub misplaced: usize,
}

impl Stage {
    /// The stage as shapes, without its backdrop.
    pub fn draw(&self) -> Drawing {
        let cards = self.cards.iter().map(card::figure);
        crate::draw::drawing(&self.picture, &self.details, cards.collect())
    }

    /// Stars and the Earth, to stand behind the stage where its nodes are satellites and stations.
    pub fn backdrop(&self) -> Option<Drawing> {
        backdrop::behind_lanes(self)
    }

    /// What is at a point of the screen: a card stands for its node.
    pub fn hit(&self, at: Point) -> Option<Hit> {
        let card = self.cards.iter().find(|card| card.contains(at));
        card.map(|card| Hit::Node(card.view.node)).or_else(|| self.hit_on_lanes(at))
    }

    /// The same without the cards. A badge stands for its message.
    #[doc(hidden)]
    pub fn hit_on_lanes(&self, at: Point) -> Option<Hit> {
        let badge = self.details.badges.iter().find(|badge| badge.2.distance(at) <= BADGE / 2.0 + 1.0);
        badge.map(|badge| badge.0).or_else(|| self.picture.hit(at))
    }

    /// Where on the screen a message's button belongs: on its chip and its badge, or else on its arrow.
    #[doc(hidden)]
    pub fn button_of(&self, arrow: &Arrow) -> Rect {
        let (picture, hit) = (&self.picture, Hit::Message(arrow.message, arrow.copy));
        let chip = picture.labels.iter().find(|label| label.hit == Some(hit)).map(|it| picture.box_of(it));
        let badge = self.details.badges.iter().find(|badge| badge.0 == hit);
        let badge = badge.map(|badge| Rect::around(badge.2, (BADGE, BADGE)));
        let area = chip.into_iter().chain(badge).reduce(Rect::joined).unwrap_or_else(|| {
            // An arrow's middle may lie on a mark of a lane that it crosses.
            let places =
                [0.5, 0.25, 0.75, 0.36, 0.64].map(|it| picture.frame.turned(arrow.from.toward(arrow.to, it)));
            Rect::around(
                places.into_iter().find(|at| picture.hit(*at) == Some(hit)).unwrap_or(places[0]),
                (0.0, 0.0),
            )
        });
        Rect::around(area.middle(), (area.width.max(2.0 * REACH), area.height.max(2.0 * REACH)))
    }
}

/// An icon alone, in a square of so many pixels.
pub fn icon(icon: Icon, size: f64) -> Drawing {
    let figure = icons::figure(icon, Point::new(size / 2.0, size / 2.0), size / icons::SIZE);
    Drawing { width: size, height: size, layers: vec![vec![figure]], ..Drawing::default() }
}

/// An icon above a widget, for the tile of a lesson.
pub fn emblem(icon: Icon, widget: &Widget, (width, height): (f64, f64)) -> Drawing {
    let icon = icons::figure(icon, Point::new(width / 2.0, 0.32 * height), 0.9);
    let drawn = widgets::draw(widget, width - 12.0);
    let left = (width - drawn.width) / 2.0;
    let widget =
        Figure { shapes: drawn.at(Point::new(left, 0.78 * height)), ..Figure::new("widget", "", Tone::Ink) };
    Drawing { width, height, layers: vec![vec![icon], vec![widget]], ..Drawing::default() }
}
