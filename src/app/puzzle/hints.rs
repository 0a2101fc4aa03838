//! Hints, which begin with an idea, and dead ends, which are announced a few moves later. The same search finds where round 2
//! begins.

use lightcone_course::board::{Move, Verb};
use lightcone_course::explore::solver::Verdict;

use super::{CureStatus, Game, Phase, Round};

/// How many moves after the last chance a dead end is announced. At once, that would be a hint for each move.
const PATIENCE: usize = 2;

/// The hints that the player has asked for.
#[derive(Default)]
pub(super) struct Hints {
    /// The programs whose idea a hint has given: the given one, or cures.
    pub(super) ideas_given: Vec<Option<usize>>,
    /// Whether the last hint in the present position was the idea.
    pub(super) is_idea_shown: bool,
    /// Whether it asked for a move instead. Only then is the move that led into a dead end named.
    pub(super) is_move_asked: bool,
    /// Whether a hint on the given program was asked for since its start.
    pub(super) is_helped: bool,
}

impl Game {
    pub(super) fn give_hint(&mut self) {
        self.hints.is_helped |= self.cure.is_none();
        let has_idea = self.version().is_some_and(|it| !it.idea.is_empty());
        self.hints.is_idea_shown =
            has_idea && !self.hints.ideas_given.contains(&self.cure()) && !self.is_dead_end();
        self.hints.is_move_asked = !self.hints.is_idea_shown;
        if self.hints.is_idea_shown {
            self.hints.ideas_given.push(self.cure());
            (self.selected, self.tool) = (None, Verb::Deliver);
        } else {
            self.search_position(true);
        }
    }

    /// The first hint as HTML, from when it was asked for until the program is broken.
    pub fn idea(&self) -> Option<&str> {
        let is_given = self.hints.ideas_given.contains(&self.cure()) && self.can_hint();
        self.version().filter(|_| is_given).map(|version| version.idea.as_str())
    }

    pub(super) fn search_position(&mut self, is_asked: bool) {
        self.selected = None;
        self.searches.start_position(self.played.board(), self.cure(), is_asked);
    }

    /// Returns whether that has ended the search.
    pub(super) fn advance_hint(&mut self, states: usize) -> bool {
        if !self.searches.advance_position(self.cure(), states) {
            return false;
        }
        self.continue_hint();
        if let Some(verb) = self.hint().map(Move::verb) {
            self.tool = if matches!(verb, Verb::Ring | Verb::Script) { Verb::Deliver } else { verb };
        }
        true
    }

    /// The move that a hint marks.
    pub fn hint(&self) -> Option<Move> {
        match &self.searches.position_verdict()?.verdict {
            Verdict::Breakable(way) => way.first().copied(),
            _ => self.hinted_continuation()?.moves.first().copied(),
        }
    }

    /// Whether the program can be searched.
    pub fn has_hints(&self) -> bool {
        self.solver().is_some()
    }

    /// Whether a hint can be asked for now.
    pub fn can_hint(&self) -> bool {
        self.phase == Phase::Playing && self.has_hints() && self.board().harm().is_none()
    }

    /// Whether enough moves have followed the last open position to announce a dead end.
    fn may_announce(&self) -> bool {
        let can_be_won =
            self.spec.as_ref().is_some_and(|spec| self.cure().is_none_or(|it| !spec.cures[it].is_sound));
        let patience =
            if self.searches.position_verdict().is_some() && self.hint().is_none() { 0 } else { PATIENCE };
        can_be_won && self.can_hint() && self.searches.open_moves() + patience < self.board().columns().len()
    }

    pub(super) fn seeks_dead_end(&self) -> bool {
        !self.searches.has_found_dead_end() && (self.may_announce() || self.seeks_fork())
    }

    /// Whether the replay on a patch has further moves that the player may keep.
    fn seeks_fork(&self) -> bool {
        let is_open = matches!(
            self.cure().and_then(|cure| self.cure_status(cure)),
            Some(CureStatus::Open | CureStatus::OtherOrder)
        );
        let is_replay =
            self.phase == Phase::Replay && self.round() == Round::Patch && self.board().harm().is_none();
        is_open && is_replay && self.searches.open_moves() < self.duel.shared.len()
    }

    /// After that replay, how many of the moves that it shares with the player's win leave the patch open to attack.
    pub(super) fn fork(&self) -> Option<usize> {
        (!self.seeks_dead_end()).then_some(self.searches.open_moves())
    }

    /// Whether the player is told that no win is left.
    pub fn is_dead_end(&self) -> bool {
        self.searches.has_found_dead_end() && self.may_announce()
    }

    /// After a hint in a dead end, after how many moves the game could still be won.
    pub fn way_back(&self) -> Option<usize> {
        (self.is_dead_end() && self.hints.is_move_asked).then_some(self.searches.open_moves())
    }
}
