//! What a game shows: the data of its picture, what can be tapped there, and the rules and lines that ran.

use lightcone_course::board::{self, Message, Move, Verb};
use lightcone_course::lesson::puzzle;
use lightcone_diagram::board::{BoardView, Card, Column, Deed, Origin, Row, Sent, Waiting, Withheld};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{self, NodeCard, NodeStatus, Position, Widget};
use lightcone_words::{say, translate_formatted};

use super::played::Seat;
use super::{Game, GameMsg, Light, Phase, withheld};
use crate::badge::Badge;
use crate::link::NO_HASH;
use crate::picture::cast;
use crate::{FORMAT, Link};

/// A card without a puzzle's choice shows so many rows at most.
const MAX_ROWS: usize = 5;
/// The rows that a scene's cards have together, so that five fit on a screen.
const MAX_SCENE_ROWS: usize = 16;

/// A game as the page shows it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shown {
    /// The picture.
    pub view: BoardView,
    /// The buttons on it.
    pub targets: Vec<Target>,
    /// Each column in words.
    pub columns: Vec<String>,
    /// Each card in words.
    pub cards: Vec<String>,
    /// The places of the rules that the selected or the last move ran.
    pub rules: Vec<usize>,
    /// Why they are lit.
    pub light: Light,
    /// The numbers of the lines that it ran.
    pub lines: Vec<u32>,
}

/// A button on the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// What it covers.
    pub spot: Spot,
    /// The same from move to move, while that waits.
    pub key: String,
    /// Its name.
    pub name: String,
    /// What a tap does; `None` while it can do nothing.
    pub msg: Option<GameMsg>,
    /// Whether the hint marks it.
    pub is_hinted: bool,
}

impl Target {
    /// Its badge.
    pub fn badge(&self) -> Option<Badge> {
        if let Some(GameMsg::Play(made)) = self.msg { Badge::of_move(made) } else { None }
    }
}

/// A part of the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    /// One of the waiting, by its index.
    Waiting(usize),
    /// The card of a lane.
    Card(usize),
}

impl Game {
    /// What the page shows.
    pub fn shown(&self) -> Shown {
        let (board, (seats, more)) = (self.board(), self.seats_in_sight());
        let (messages, offers, marks) = (board.waiting(), board.offers(), self.marks());
        let in_program = || board.run().program().map_or_else(Vec::new, cast::read);
        let cards = self.version().map_or_else(in_program, |version| version.cards.clone());
        let mut view = BoardView {
            title: say!("puzzle.picture").to_owned(),
            cards: self
                .played
                .now()
                .cards
                .iter()
                .map(|card| self.card(card, cards.get(card.node.index())))
                .collect(),
            columns: board
                .columns()
                .iter()
                .enumerate()
                .map(|(nth, it)| self.column(it, nth, &marks))
                .collect(),
            waiting: seats.iter().map(|seat| self.waiting(seat, &messages, &offers)).collect(),
            withheld: self.withheld(),
            is_over: board.harm().is_some()
                || self.reached_goal().is_some()
                || !(matches!(self.phase, Phase::Playing | Phase::Healthy) || self.is_running()),
            bands: self.bands(),
            stamps: self.stamps,
            selected: self.selected,
            is_fresh: self.is_fresh && !self.is_calm,
            ..BoardView::default()
        };
        self.add_outcome(&mut view);
        let of_seat = |(nth, seat): (usize, &Seat)| {
            self.target(Spot::Waiting(nth), seat.taken_by, self.with_tool(seat.taken_by), &offers)
        };
        let restarts =
            offers.iter().filter(|offer| self.tool == Verb::Restart && offer.verb() == Verb::Restart);
        let of_card = |made: &Move| {
            self.target(Spot::Card(made.node().map_or(0, NodeId::index)), *made, *made, &offers)
        };
        let told = |(own, drawn): (&board::Column, &Column)| {
            let tags = [&drawn.note, &drawn.cause].into_iter().filter(|tag| !tag.is_empty());
            tags.fold(self.told(own), |told, tag| say!("puzzle.noted", told, tag))
        };
        let spoken = |card: &Card| {
            let rows = Vec::from_iter(card.rows.iter().map(|row| [row.label.clone(), row.says()].join(" ")));
            if rows.is_empty() { card.name.clone() } else { [card.name.clone(), rows.join("; ")].join(": ") }
        };
        let (rules, light, lines) = self.lit();
        let mut shown = Shown {
            targets: seats.iter().enumerate().map(of_seat).chain(restarts.map(of_card)).collect(),
            columns: board.columns().iter().zip(&view.columns).map(told).collect(),
            cards: view.cards.iter().map(spoken).collect(),
            rules,
            light,
            lines,
            view,
        };
        more.iter().for_each(|more| more.add_to(&mut shown));
        shown
    }

    fn sent(&self, message: &Message) -> Sent {
        let (trace, name) = (self.board().engine().trace(), message.name);
        let is_own =
            |id| (trace.sender(id), trace.receiver(id), trace.nth(id)) == (name.from, name.to, name.nth);
        let origin = Origin { lane: name.from.index(), moves: message.sent_at };
        let is_copying = |made: Move| matches!(made, Move::Copy(it) if (it.from, it.to, it.nth) == (name.from, name.to, name.nth));
        let mut copyings =
            self.board().columns().iter().enumerate().filter(|(_, column)| is_copying(column.made));
        let copied_in =
            (name.copy as usize).checked_sub(1).and_then(|nth| copyings.nth(nth)).map(|(column, _)| column);
        Sent { origin, number: trace.message_ids().position(is_own).unwrap_or(0), copied_in }
    }

    fn withheld(&self) -> Vec<Withheld> {
        let drawn = |message: &Message| Withheld {
            sent: self.sent(message),
            lane: message.name.to.index(),
            label: say!("puzzle.label-withheld", text = self.in_words(&message.text)),
        };
        withheld::of(self.board()).iter().map(drawn).collect()
    }

    /// A name or value of a puzzle's program, for those who read its rules. Other programs keep their own spelling.
    pub(super) fn in_words(&self, code: &str) -> String {
        let Some(spec) = &self.spec else { return code.to_owned() };
        if let Some(words) = spec.reworded(code) {
            return words;
        }
        let words = code.split([' ', '_']).enumerate().map(|(nth, word)| match word {
            "true" => say!("puzzle.true"),
            "false" => say!("puzzle.false"),
            "Empty" if nth > 0 => say!("puzzle.empty"),
            _ => word,
        });
        Vec::from_iter(words).join(" ")
    }

    /// The run on the board, for the Lab. A puzzle's program takes its cast along, and after a harm the marks of the cause.
    pub fn link(&self) -> Link {
        let (mut spec, engine) = (self.board().run(), self.board().engine());
        let (view, mut hash) = (crate::model::view_of(spec.scene), engine.trace().hash().short());
        if let Some(version) = self.version() {
            let harm = self.board().harm();
            let noted = version.noted.as_ref().filter(|_| harm.is_some());
            let large = harm.and_then(|harm| version.large(&harm.what));
            let text = cast::write(noted.unwrap_or(&version.text), &version.cards, large, engine.trace());
            if let Ok(dressed) = spec.clone().with_program(&text) {
                (spec, hash) = (dressed, NO_HASH.to_owned());
            }
        }
        let position = Position { turn: engine.turns(), actions: engine.actions_done() };
        Link { spec, position, view, format: FORMAT, hash }
    }

    /// What a tap on something that waits does with the present tool.
    fn with_tool(&self, taken_by: Move) -> Move {
        match (self.tool, taken_by.message()) {
            (Verb::Lose, Some(name)) => Move::Lose(name),
            (Verb::Copy, Some(name)) => Move::Copy(name),
            _ => taken_by,
        }
    }

    fn is_ready(&self, made: Move, offers: &[Move]) -> bool {
        offers.contains(&made) && (self.tool == Verb::Deliver || self.tool == made.verb())
    }

    fn target(&self, spot: Spot, key: Move, made: Move, offers: &[Move]) -> Target {
        let msg = match self.phase {
            Phase::Playing => self.is_ready(made, offers).then_some(GameMsg::Play(made)),
            Phase::Healthy => Some(GameMsg::Start),
            Phase::Replay | Phase::Continuation => None,
        };
        Target {
            spot,
            key: Move::write(&[key]),
            name: self.order(made),
            msg,
            is_hinted: self.hint() == Some(made),
        }
    }

    fn waiting(&self, seat: &Seat, messages: &[Message], offers: &[Move]) -> Waiting {
        let message = messages.iter().find(|it| Some(it.name) == seat.taken_by.message());
        let (text, remark) = match (message, seat.taken_by) {
            (Some(message), _) => {
                (message.text.clone(), say!("puzzle.from", node = self.name(message.name.from)))
            }
            (None, Move::Ring(node)) => {
                (self.board().timer(node).unwrap_or_default(), say!("puzzle.timer").to_owned())
            }
            (None, _) => (
                self.board().cue().map(|cue| cue.label).unwrap_or_default(),
                say!("puzzle.script").to_owned(),
            ),
        };
        Waiting {
            lane: seat.lane,
            seat: seat.place,
            sent: message.map(|it| self.sent(it)),
            is_timer: seat.taken_by.verb() == Verb::Ring,
            text: self.in_words(&text),
            remark,
            is_new: seat.is_new,
            is_ready: self.is_ready(self.with_tool(seat.taken_by), offers),
        }
    }

    fn card(&self, card: &NodeCard, own: Option<&puzzle::Card>) -> Card {
        let rows: Vec<&sim::Row> = match own.and_then(|own| own.rows.as_ref()) {
            Some(labels) => {
                labels.iter().filter_map(|label| card.rows.iter().find(|row| row.label == **label)).collect()
            }
            None if card.is_verbatim => card.rows.iter().take(MAX_ROWS).collect(),
            None => {
                card.rows.iter().take(MAX_ROWS.min(MAX_SCENE_ROWS / self.played.now().cards.len())).collect()
            }
        };
        let before = self.played.before().and_then(|position| position.cards.get(card.node.index()));
        let row = |row: &&sim::Row| Row {
            label: match card.is_verbatim {
                true => self.in_words(row.label.as_str()),
                false => translate_formatted(lightcone_engine::label(&row.label)).into_owned(),
            },
            widget: {
                let mut widget = row.widget.clone();
                match &mut widget {
                    Widget::Value(value) => value.text = self.in_words(&value.text),
                    Widget::Keys(keys) => {
                        keys.iter_mut().flatten().for_each(|it| it.text = self.in_words(&it.text));
                    }
                    Widget::Queue(items) => items.iter_mut().for_each(|it| it.text = self.in_words(&it.text)),
                    _ => {}
                }
                widget
            },
            // These change with time alone.
            is_lit: !matches!(row.widget, Widget::Timer(_) | Widget::Clock(_))
                && before.is_some_and(|before| !before.rows.contains(row)),
        };
        let leads = |row: &&sim::Row| matches!(&row.widget, Widget::Value(it) if it.text.eq_ignore_ascii_case("leader"));
        Card {
            name: card.name.clone(),
            icon: card.icon,
            emblem: own.and_then(|own| own.icon).unwrap_or_default(),
            shows_harm: self.shows_harm(card.node),
            is_crowned: rows.iter().any(leads),
            is_out: card.status != NodeStatus::Up
                || self.defence.as_ref().is_some_and(|it| it.down.contains(&card.node.index())),
            rows: rows.iter().map(row).collect(),
        }
    }

    fn column(&self, own: &board::Column, nth: usize, marks: &[(usize, String)]) -> Column {
        let text = &self.in_words(&own.label);
        let (deed, label) = match (own.made, own.message.as_ref().map(|it| self.sent(it))) {
            (Move::Lose(_), Some(sent)) => (Deed::Loss(sent), say!("puzzle.label-lost", text)),
            (Move::Copy(_), Some(sent)) => (Deed::Copy(sent), say!("puzzle.label-copied", text)),
            (_, Some(sent)) => (Deed::Delivery(sent), text.clone()),
            (Move::Ring(_), None) => (Deed::Timer, text.clone()),
            (Move::Restart(_), None) => (Deed::Restart, say!("puzzle.label-restart").to_owned()),
            (_, None) => (Deed::Script, text.clone()),
        };
        let cause =
            Vec::from_iter(marks.iter().filter(|(column, _)| *column == nth).map(|(_, mark)| mark.as_str()));
        Column {
            lane: own.node.map_or(0, NodeId::index),
            deed,
            label,
            note: Vec::from_iter(own.notes.iter().map(String::as_str).filter(|it| !cause.contains(it)))
                .join("; "),
            cause: cause.join("; "),
        }
    }
}
