//! Draws the end of a game: the moves that caused it, the failure or good outcome, and a poster for sharing.

use lightcone_course::board::{Board, Move};
use lightcone_course::lesson::puzzle::Version;
use lightcone_course::puzzle::{causes, guilty_move, marked_move};
use lightcone_diagram::Drawing;
use lightcone_diagram::board::BoardView;
use lightcone_engine::base::NodeId;
use lightcone_words::{say, translate};

use super::bands::value_of;
use super::{FixStatus, Game, Phase};
use crate::logic::queries::cast;

/// Node icons that can also illustrate how a game ended. Used when the puzzle specifies no illustration.
const OWN_PICTURES: [&str; 4] = ["oven", "door", "van", "photo"];
/// Maximum number of distinct undelivered messages that are listed by name.
const MAX_NAMED: usize = 2;

impl Game {
    /// Returns the red labels for the moves that caused the failure, as (move index, text).
    pub(super) fn marks(&self) -> Vec<(usize, String)> {
        let board = self.board();
        let (is_harm, last) = (board.failed_assertion().is_some(), board.columns().len().checked_sub(1));
        let blamed = self.version().and_then(|version| Some((self.blamed()?, blame(version))));
        // Omit the causes from round 1 if the fix has a blamed move of its own.
        let has_blame = self.is_defending() || self.version().is_some_and(|it| !it.blame.words.is_empty());
        let has_causes = is_harm && !(has_blame && blamed.is_some());
        let mut marks = self.version().filter(|_| has_causes).map_or_else(Vec::new, |it| causes(it, board));
        if let Some((column, words)) = blamed {
            marks.retain(|(own, _)| *own != column);
            marks.push((column, words));
        }
        if self.listed().is_none_or(|listed| listed.is_harm) {
            let mark = self.listed().map_or(say!("free.breach"), |listed| translate(listed.reached));
            marks.extend(self.breaches().into_iter().map(|(column, _)| (column, mark.to_owned())));
        }
        marks.extend(board.cycle_start().map(|first| (first, say!("puzzle.lap").to_owned())));
        marks.dedup();
        if marks.is_empty() && is_harm && (self.fix.is_some() || self.is_defending()) {
            marks.extend(last.map(|last| (last, say!("puzzle.harm-here").to_owned())));
        }
        marks
    }

    /// Returns the index of the move blamed for a predefined fix's failure. Returns `None` until that move
    /// has been played.
    fn blamed(&self) -> Option<usize> {
        let (board, version) = (self.board(), self.version()?);
        if let Some(defence) = &self.defence {
            return defence.guilty.filter(|guilty| *guilty < board.columns().len());
        }
        self.fix().and(board.failed_assertion())?;
        // An omission in a fix has no move of its own, so blame the last one.
        let last = board.columns().len().checked_sub(1).filter(|_| !version.blame.words.is_empty());
        guilty_move(version, board).or(last)
    }

    /// Returns whether the fix is verified as correct and the replay of the player's attack has ended without
    /// a failure.
    pub(super) fn is_victory(&self) -> bool {
        let holds = matches!(self.fix().and_then(|fix| self.fix_status(fix)), Some(FixStatus::Holds(_)));
        let is_replay = self.defence.as_ref().map_or(holds, |it| self.is_defended() && it.shows_replay());
        is_replay
            && self.phase == Phase::Replay
            && !self.is_running()
            && self.board().failed_assertion().is_none()
    }

    /// Adds the failure or the good outcome to `view`.
    pub(super) fn add_outcome(&self, view: &mut BoardView) {
        let board = self.board();
        if let Some(harm) = board.failed_assertion() {
            let large = self.version().and_then(|it| it.failure_headline(&harm.what));
            view.harm = Some(large.unwrap_or(say!("puzzle.broken")).to_owned());
            view.harmed = victims(board);
            if let Some(version) = self.version().filter(|it| !it.effect.words.is_empty())
                && let Some(column) = marked_move(version, &version.effect, board)
            {
                version.effect.words.clone_into(&mut view.columns[column].note);
            }
            if self.is_defending() && self.blamed().is_some() {
                view.withheld.clear();
            }
            let is_shown =
                self.is_first_harm() && (self.has_own_picture() || view.cards.iter().any(|it| it.shows_harm));
            view.picture = self.outcome_picture(view).filter(|_| is_shown);
        } else if self.is_victory() {
            // A run that never ends has no final outcome to describe.
            let good = self.version().filter(|_| board.is_quiet()).and_then(|version| self.good(version));
            view.picture = good.as_ref().and(self.outcome_picture(view));
            view.good = Some(good.unwrap_or_else(|| say!("puzzle.no-harm").to_owned()));
            view.harmed = self.won().map(victims).unwrap_or_default();
            if view.columns.iter().all(|column| column.note.is_empty())
                && let Some(column) = self.order_end.and_then(|last| view.columns.get_mut(last))
            {
                say!("puzzle.harmless-now").clone_into(&mut column.note);
            }
        } else if let Some(listed) = self.reached_goal() {
            let outcome = if listed.is_harm { &mut view.harm } else { &mut view.good };
            *outcome = Some(translate(listed.reached).to_owned());
            view.harmed =
                Vec::from_iter(self.breaches().first().map(|(column, _)| view.columns[*column].lane));
        }
    }

    fn good(&self, version: &Version) -> Option<String> {
        let value = |node: &str, row: &str| {
            let value = value_of(self.played.now().cards.iter().find(|card| card.name == node)?, row)?;
            Some(if value.is_empty() { say!("puzzle.nothing").to_owned() } else { value })
        };
        version.success_headline(&value).filter(|good| !good.is_empty())
    }

    fn has_own_picture(&self) -> bool {
        self.spec().is_some_and(|spec| spec.picture.is_some())
    }

    fn outcome_picture(&self, view: &BoardView) -> Option<&'static str> {
        let of_cards = view.cards.iter().map(|card| card.emblem).find(|it| OWN_PICTURES.contains(it));
        self.spec().and_then(|spec| spec.picture).or(of_cards)
    }

    /// Returns whether the game ended in the puzzle's main failure, the first that it declares. Only that
    /// failure has an illustration, although a fix may fail in other ways.
    fn is_first_harm(&self) -> bool {
        let first = self.spec().and_then(|spec| spec.given.harms.first()).map(|(_, large)| large.as_str());
        self.board()
            .failed_assertion()
            .is_some_and(|harm| first == self.version().and_then(|it| it.failure_headline(&harm.what)))
    }

    /// Returns whether the puzzle's main failure has occurred and its message mentions `node`.
    pub(super) fn shows_harm(&self, node: NodeId) -> bool {
        let (harm, trace) = (self.board().failed_assertion(), self.board().engine().trace());
        self.is_first_harm() && harm.is_some_and(|harm| cast::named_in(&harm.what, trace).contains(&node))
    }

    /// Describes the messages that are still undelivered after a failure.
    pub fn undelivered(&self) -> Option<String> {
        let waiting =
            self.board().failed_assertion().map(|_| self.board().waiting()).filter(|it| !it.is_empty())?;
        let mut labels = Vec::<String>::new();
        for label in waiting.iter().map(|it| say!("puzzle.quoted", text = self.in_words(&it.text))) {
            labels.extend((!labels.contains(&label)).then_some(label));
        }
        Some(match labels.len() {
            ..=MAX_NAMED => say!("puzzle.not-delivered", labels = labels.join(", ")),
            _ => say!("puzzle.many-not-delivered", count = waiting.len()),
        })
    }

    /// Draws a shareable poster with the puzzle's goal and failure. It reveals neither moves nor node states.
    pub fn poster(&self, goal: &str) -> Option<Drawing> {
        let (mut game, won) = (Self::new(self.spec()?), self.won()?);
        let mut view = game.shown().view;
        game.resume(&Move::write(&won.moves())).ok()?;
        let end = game.shown().view;
        (view.harm, view.harmed, view.picture, view.is_over) = (end.harm, end.harmed, end.picture, true);
        (view.waiting, view.bands) = (Vec::new(), Vec::new());
        view.cards.iter_mut().for_each(|card| card.rows.clear());
        Some(view.poster(
            goal,
            &won.failed_assertion()?.what,
            &say!("puzzle.poster", moves = won.columns().len()),
        ))
    }
}

fn blame(version: &Version) -> String {
    let words = version.blame.words.as_str();
    if words.is_empty() { say!("duel.guilty-move") } else { words }.to_owned()
}

/// Returns the indices of the nodes that the failure message mentions, in order. Falls back to the node of
/// the last move.
fn victims(board: &Board) -> Vec<usize> {
    let sentence = board.failed_assertion().map(|harm| harm.what).unwrap_or_default();
    let mut named = cast::named_in(&sentence, board.engine().trace());
    if named.is_empty() {
        named.extend(board.columns().last().and_then(|column| column.node));
    }
    named.into_iter().map(NodeId::index).collect()
}
