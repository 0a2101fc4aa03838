//! A run that is played move by move: a column for each move, and what waits in front of its receiver's card.
//!
//! It is two drawings. The history may be longer than its room and then scrolls, while the inboxes and cards stay in sight.
//! Within this module a point's `x` runs along time and its `y` across, until it is turned.

mod bands;
mod cards;
mod clocks;
mod columns;
mod history;
mod icons;
mod inboxes;
mod labels;
mod outcome;
mod routes;
mod text;
mod whole;

use lightcone_engine::sim::{Icon, Widget};

pub use self::outcome::outcome_picture;
use crate::lanes::Lanes;
use crate::shape::{Drawing, Point, Rect};
use crate::stage::widgets;

/// Below this width, in pixels, time runs downwards.
const MIN_LYING: f64 = 620.0;
/// The least room of the history along time.
const MIN_HISTORY: f64 = 90.0;
/// The most room that an upright history asks for at its end.
const MAX_ENDING: f64 = 1600.0;

/// What the picture shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BoardView {
    /// Its accessible name.
    pub title: String,
    /// One for each lane.
    pub cards: Vec<Card>,
    /// The moves that were made.
    pub columns: Vec<Column>,
    /// The messages and timers that wait.
    pub waiting: Vec<Waiting>,
    /// The messages that have caused the harm by not arriving.
    pub withheld: Vec<Withheld>,
    /// Whether the run has ended, so that all of it is to be seen.
    pub is_over: bool,
    /// The words that are drawn large behind the last column.
    pub harm: Option<String>,
    /// The same of a good outcome. The notes are then green.
    pub good: Option<String>,
    /// The name of the picture above those words.
    pub picture: Option<&'static str>,
    /// The states that are drawn along the lanes.
    pub bands: Vec<Band>,
    /// The lanes whose cards are framed for the outcome. The words stand on the last of them.
    pub harmed: Vec<usize>,
    /// The stamps of the events.
    pub stamps: Stamps,
    /// The column whose cones are shown.
    pub selected: Option<usize>,
    /// Whether the last move has just been made, so that the page may animate what it added.
    pub is_fresh: bool,
}

/// A node.
#[derive(Clone, Debug, PartialEq)]
pub struct Card {
    /// Its name.
    pub name: String,
    /// Its icon, unless `emblem` names another.
    pub icon: Icon,
    /// An icon as a puzzle names it; may be empty.
    pub emblem: &'static str,
    /// Whether its emblem shows the harm, if it has such a form.
    pub shows_harm: bool,
    /// Whether it takes itself for the leader.
    pub is_crowned: bool,
    /// Whether it is down or paused.
    pub is_out: bool,
    /// What it holds.
    pub rows: Vec<Row>,
}

/// A row of a card.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Its label.
    pub label: String,
    /// Its value.
    pub widget: Widget,
    /// Whether the last move has changed it.
    pub is_lit: bool,
}

/// A state of a node, from one move to another.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Band {
    /// The node's lane.
    pub lane: usize,
    /// After how many moves it begins.
    pub from: usize,
    /// After how many it has ended; `None` while it lasts.
    pub to: Option<usize>,
    /// Whether another value follows it.
    pub is_replaced: bool,
    /// Whether it says that the node is down.
    pub is_down: bool,
    /// Its text.
    pub text: String,
}

/// Where a message was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    /// The sender's lane.
    pub lane: usize,
    /// How many moves had been made; 0 for the start.
    pub moves: usize,
}

/// The sending of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    /// Its event.
    pub origin: Origin,
    /// Its place among all sendings of the run. Copies share it.
    pub number: usize,
    /// For a copy, the index of the column that has made it.
    pub copied_in: Option<usize>,
}

/// A message that has caused the harm by not arriving.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Withheld {
    /// Its sending.
    pub sent: Sent,
    /// The receiver's lane.
    pub lane: usize,
    /// Its label.
    pub label: String,
}

/// What a move did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    /// A message arrived.
    Delivery(Sent),
    /// A message was lost.
    Loss(Sent),
    /// A message got a copy.
    Copy(Sent),
    /// A timer ran out.
    Timer,
    /// The node restarted.
    Restart,
    /// Something happened from outside.
    Script,
}

/// A move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The lane of its node, or of its message's receiver.
    pub lane: usize,
    /// What it did.
    pub deed: Deed,
    /// Its label.
    pub label: String,
    /// What the handler noted; may be empty.
    pub note: String,
    /// Its part in the harm; may be empty.
    pub cause: String,
}

/// A message or timer that waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// The receiver's lane.
    pub lane: usize,
    /// Its place in that inbox, from 0. Its rectangle depends on no other.
    pub seat: usize,
    /// `None` unless it is a message.
    pub sent: Option<Sent>,
    /// Whether it is a timer.
    pub is_timer: bool,
    /// What it carries, or the timer's name.
    pub text: String,
    /// Who sent it, or what it is.
    pub remark: String,
    /// Whether the last move has added it.
    pub is_new: bool,
    /// Whether it is drawn at full strength.
    pub is_ready: bool,
}

/// The clocks whose stamps can be shown. They count one event for each move of a node, and one for a start that sends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stamps {
    /// None.
    #[default]
    Hidden,
    /// Lamport clocks.
    Lamport,
    /// Vector clocks.
    Vector,
}

/// A board that is laid out.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct BoardPicture {
    /// Whether time runs downwards.
    pub is_upright: bool,
    /// The lanes with the moves.
    pub history: Drawing,
    /// The inboxes and cards, which follow the history along time.
    pub front: Drawing,
    /// In the history, each column's mark.
    pub events: Vec<Point>,
    /// In the history, the way of the message that has just arrived.
    pub flight: Option<[Point; 2]>,
    /// In the front, each of the waiting.
    pub waiting: Vec<Rect>,
    /// In the front, each card.
    pub cards: Vec<Rect>,
}

impl Row {
    /// Its value in words.
    pub fn says(&self) -> String {
        widgets::says(&self.widget)
    }
}

impl Deed {
    /// Where its message was sent.
    pub fn origin(self) -> Option<Origin> {
        self.sent().map(|sent| sent.origin)
    }

    const fn sent(self) -> Option<Sent> {
        match self {
            Self::Delivery(sent) | Self::Loss(sent) | Self::Copy(sent) => Some(sent),
            Self::Timer | Self::Restart | Self::Script => None,
        }
    }

    /// Whether the node takes part.
    pub const fn is_event(self) -> bool {
        !matches!(self, Self::Loss(_) | Self::Copy(_))
    }
}

impl BoardView {
    /// The height that the picture needs at a width, in pixels. At the run's end that includes an upright history.
    pub fn least_height(&self, width: f64) -> f64 {
        if width >= MIN_LYING {
            return self.cards.len() as f64 * cards::least_gap(self);
        }
        let lanes = self.lanes(width, 0.0);
        let ending = if self.is_over {
            let history = history::History::easy_length(self, lanes);
            history.min(MAX_ENDING).ceil() + inboxes::Inboxes::new(self, lanes).length + 2.0
        } else {
            0.0
        };
        cards::length(self, lanes) + ending.max(2.0 * MIN_HISTORY)
    }

    /// Lays it out for a room in pixels.
    pub fn picture(&self, width: f64, height: f64) -> BoardPicture {
        let lanes = self.lanes(width, height.max(self.cards.len() as f64 * cards::least_gap(self)));
        let inboxes = inboxes::Inboxes::new(self, lanes);
        let length = inboxes.length + cards::length(self, lanes);
        let room = (if lanes.is_upright { height } else { width } - length).max(MIN_HISTORY);
        let history = history::History::new(self, lanes, room);
        let cards = cards::places(self, lanes, inboxes.length);
        let mut front = lanes.drawing(length, &self.title);
        front.layers = inboxes.layers(self);
        front.layers.extend(cards::layers(self, lanes, &cards));
        BoardPicture {
            is_upright: lanes.is_upright,
            history: history.draw(&inboxes.places),
            front,
            events: history.marks[..self.columns.len()].to_vec(),
            flight: history.flight(),
            waiting: inboxes.places,
            cards,
        }
    }

    /// The lane and the message of each stop along time: the columns, and then the ends of the withheld messages.
    fn stops(&self) -> impl Iterator<Item = (usize, Option<Sent>)> {
        let withheld = self.withheld.iter().map(|it| (it.lane, Some(it.sent)));
        self.columns.iter().map(|it| (it.lane, it.deed.sent())).chain(withheld)
    }

    /// The messages in the picture, each with its receiver's lane.
    fn messages(&self) -> impl Iterator<Item = (Sent, usize)> {
        let waiting = self.waiting.iter().map(|it| (it.lane, it.sent));
        self.stops().chain(waiting).filter_map(|(lane, sent)| Some((sent?, lane)))
    }

    fn lanes(&self, width: f64, height: f64) -> Lanes {
        let (is_upright, count) = (width < MIN_LYING, self.cards.len().max(1));
        let gap = if is_upright { width } else { height } / count as f64;
        Lanes { is_upright, count, first: gap / 2.0, gap, breadth: gap * count as f64 }
    }
}
