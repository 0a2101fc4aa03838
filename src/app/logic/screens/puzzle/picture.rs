//! The view-model of a game: its picture, the tappable targets, and the rules and source lines that ran.

use lightcone_course::board::{self, Message, Move, MoveKind};
use lightcone_course::lesson::puzzle;
use lightcone_diagram::board::{BoardView, Card, Column, MoveEffect, Origin, Row, Sent, Waiting, Withheld};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{self, NodeCard, NodeStatus, Position, Widget};
use lightcone_words::{say, translate_formatted};

use super::played::Seat;
use super::{Game, GameMsg, HighlightReason, Phase, withheld};
use crate::logic::address::link::NO_HASH;
use crate::logic::queries::badge::Badge;
use crate::logic::queries::cast;
use crate::state::view;
use crate::{FORMAT, Link};

/// Maximum number of rows on a node's card, unless the puzzle selects the rows.
const MAX_ROWS: usize = 5;
/// Maximum total number of rows across the node state panels of a built-in scene, chosen so that five panels
/// fit on a screen.
const MAX_SCENE_ROWS: usize = 16;

/// The view-model of a game.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GameView {
    /// The data from which the board is drawn.
    pub view: BoardView,
    /// The buttons overlaid on the board.
    pub targets: Vec<Target>,
    /// A text description of each played move.
    pub columns: Vec<String>,
    /// A text description of each node's card.
    pub cards: Vec<String>,
    /// The indices of the highlighted rules, normally those that the selected or last move ran.
    pub rules: Vec<usize>,
    /// The reason why `rules` are highlighted.
    pub light: HighlightReason,
    /// The numbers of the source lines that the selected or last move ran.
    pub lines: Vec<u32>,
}

/// A button overlaid on the board.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Target {
    /// The part of the board that the button covers.
    pub spot: Spot,
    /// An identifier for the button. It stays the same from move to move while the corresponding message or
    /// timer is pending.
    pub key: String,
    /// The button's accessible name.
    pub name: String,
    /// The message that a tap sends, or `None` if the button is disabled.
    pub msg: Option<GameMsg>,
    /// Whether the current hint points to this button.
    pub is_hinted: bool,
}

impl Target {
    /// Returns the badge that shows what tapping this button does.
    pub fn badge(&self) -> Option<Badge> {
        if let Some(GameMsg::Play(made)) = self.msg { Badge::of_move(made) } else { None }
    }
}

/// A tappable part of the board.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spot {
    /// The pending message, timer or script step with this index.
    Waiting(usize),
    /// The node card of the lane with this index.
    Card(usize),
}

impl Game {
    /// Builds the game's view-model.
    pub fn shown(&self) -> GameView {
        let (board, (seats, more)) = (self.board(), self.visible_seats());
        let (messages, offers, marks) = (board.waiting(), board.legal_moves(), self.marks());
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
            is_over: board.failed_assertion().is_some()
                || self.reached_goal().is_some()
                || !(matches!(self.phase, Phase::Playing | Phase::Healthy) || self.is_running()),
            bands: self.bands(),
            stamps: self.stamps,
            selected: self.selected,
            is_fresh: self.is_fresh && !self.reduces_motion,
            ..BoardView::default()
        };
        self.add_outcome(&mut view);
        let of_seat = |(nth, seat): (usize, &Seat)| {
            self.target(Spot::Waiting(nth), seat.taken_by, self.with_tool(seat.taken_by), &offers)
        };
        let restarts =
            offers.iter().filter(|offer| self.tool == MoveKind::Restart && offer.kind() == MoveKind::Restart);
        let of_card = |made: &Move| {
            self.target(Spot::Card(made.node().map_or(0, NodeId::index)), *made, *made, &offers)
        };
        let told = |(own, drawn): (&board::Column, &Column)| {
            let tags = [&drawn.note, &drawn.cause].into_iter().filter(|tag| !tag.is_empty());
            tags.fold(self.describe_move(own), |told, tag| say!("puzzle.noted", told, tag))
        };
        let spoken = |card: &Card| {
            let rows = Vec::from_iter(card.rows.iter().map(|row| [row.label.clone(), row.says()].join(" ")));
            if rows.is_empty() { card.name.clone() } else { [card.name.clone(), rows.join("; ")].join(": ") }
        };
        let (rules, light, lines) = self.highlights();
        let mut shown = GameView {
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

    /// Converts an identifier or value from a puzzle's program to the plain words used in the puzzle's
    /// description. Outside puzzles, returns `code` unchanged.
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

    /// Returns a link that opens the current game in the Lab. For a puzzle, the link preserves how the nodes
    /// are displayed, and the labels on the causes of any failure.
    pub fn link(&self) -> Link {
        let (mut spec, engine) = (self.board().run(), self.board().engine());
        let (view, mut hash) = (view::view_of(spec.scene), engine.trace().hash().short());
        if let Some(version) = self.version() {
            let harm = self.board().failed_assertion();
            let noted = version.noted.as_ref().filter(|_| harm.is_some());
            let large = harm.and_then(|harm| version.failure_headline(&harm.what));
            let text = cast::write(noted.unwrap_or(&version.text), &version.cards, large, engine.trace());
            if let Ok(dressed) = spec.clone().with_program(&text) {
                (spec, hash) = (dressed, NO_HASH.to_owned());
            }
        }
        let position = Position { turn: engine.turns(), actions: engine.actions_done() };
        Link { spec, position, view, format: FORMAT, hash }
    }

    /// Returns the move that tapping an inbox item makes. This is its default move, `taken_by`, unless the
    /// item is a message and the lose or copy tool is selected.
    fn with_tool(&self, taken_by: Move) -> Move {
        match (self.tool, taken_by.message()) {
            (MoveKind::Lose, Some(name)) => Move::Lose(name),
            (MoveKind::Copy, Some(name)) => Move::Copy(name),
            _ => taken_by,
        }
    }

    fn is_ready(&self, made: Move, offers: &[Move]) -> bool {
        offers.contains(&made) && (self.tool == MoveKind::Deliver || self.tool == made.kind())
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
            name: self.move_label(made),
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
            slot: seat.index,
            sent: message.map(|it| self.sent(it)),
            is_timer: seat.taken_by.kind() == MoveKind::Ring,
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
            // Timers and clocks change merely because time passes.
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
            is_inactive: card.status != NodeStatus::Up
                || self.defence.as_ref().is_some_and(|it| it.down.contains(&card.node.index())),
            rows: rows.iter().map(row).collect(),
        }
    }

    fn column(&self, own: &board::Column, nth: usize, marks: &[(usize, String)]) -> Column {
        let text = &self.in_words(&own.label);
        let (effect, label) = match (own.made, own.message.as_ref().map(|it| self.sent(it))) {
            (Move::Lose(_), Some(sent)) => (MoveEffect::Loss(sent), say!("puzzle.label-lost", text)),
            (Move::Copy(_), Some(sent)) => (MoveEffect::Copy(sent), say!("puzzle.label-copied", text)),
            (_, Some(sent)) => (MoveEffect::Delivery(sent), text.clone()),
            (Move::Ring(_), None) => (MoveEffect::Timer, text.clone()),
            (Move::Restart(_), None) => (MoveEffect::Restart, say!("puzzle.label-restart").to_owned()),
            (_, None) => (MoveEffect::Script, text.clone()),
        };
        let cause =
            Vec::from_iter(marks.iter().filter(|(column, _)| *column == nth).map(|(_, mark)| mark.as_str()));
        Column {
            lane: own.node.map_or(0, NodeId::index),
            effect,
            label,
            note: Vec::from_iter(own.notes.iter().map(String::as_str).filter(|it| !cause.contains(it)))
                .join("; "),
            cause: cause.join("; "),
        }
    }
}
