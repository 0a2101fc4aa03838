//! Hints and dead ends. The first hint gives the general idea, and later ones a move. A dead end is announced
//! a few moves after it is entered. The dead-end search also finds where round 2 begins.

use lightcone_course::board::{Move, MoveKind};
use lightcone_course::explore::solver::Verdict;

use super::{FixStatus, Game, Phase, Round};

/// Number of moves to wait before telling the player that the game can no longer be won. Telling them
/// immediately would amount to a hint on every move.
const DEAD_END_DELAY: usize = 2;

/// The hints that the player has asked for.
#[derive(Default)]
pub(super) struct Hints {
    /// The programs for which the player has received the first, general hint. Each is the index of a fix, or
    /// `None` for the original program.
    pub(super) ideas_given: Vec<Option<usize>>,
    /// Whether the last hint in the current position described the general approach instead of a specific
    /// move.
    pub(super) is_idea_shown: bool,
    /// Whether the player's last hint request was for a specific move. Only then may the game reveal which
    /// move made winning impossible.
    pub(super) is_move_asked: bool,
    /// Whether the player has asked for a hint on the original program since last restarting it.
    pub(super) is_helped: bool,
}

impl Game {
    pub(super) fn give_hint(&mut self) {
        self.hints.is_helped |= self.fix.is_none();
        let has_idea = self.version().is_some_and(|it| !it.idea.is_empty());
        self.hints.is_idea_shown =
            has_idea && !self.hints.ideas_given.contains(&self.fix()) && !self.is_dead_end();
        self.hints.is_move_asked = !self.hints.is_idea_shown;
        if self.hints.is_idea_shown {
            self.hints.ideas_given.push(self.fix());
            (self.selected, self.tool) = (None, MoveKind::Deliver);
        } else {
            self.search_position(true);
        }
    }

    /// Returns the first hint as HTML, if it has been requested and the program is not yet broken.
    pub fn idea(&self) -> Option<&str> {
        let is_given = self.hints.ideas_given.contains(&self.fix()) && self.can_hint();
        self.version().filter(|_| is_given).map(|version| version.idea.as_str())
    }

    pub(super) fn search_position(&mut self, is_asked: bool) {
        self.selected = None;
        self.searches.start_position(self.played.board(), self.fix(), is_asked);
    }

    /// Advances the search for a hint by up to `states` states. Returns whether it has finished.
    pub(super) fn advance_hint(&mut self, states: usize) -> bool {
        if !self.searches.advance_position(self.fix(), states) {
            return false;
        }
        self.continue_hint();
        if let Some(verb) = self.hint().map(Move::kind) {
            self.tool =
                if matches!(verb, MoveKind::Ring | MoveKind::Script) { MoveKind::Deliver } else { verb };
        }
        true
    }

    /// Returns the move that the current hint suggests.
    pub fn hint(&self) -> Option<Move> {
        match &self.searches.position_verdict()?.verdict {
            Verdict::Breakable(way) => way.first().copied(),
            _ => self.hinted_continuation()?.moves.first().copied(),
        }
    }

    /// Returns whether hints are supported, which requires a program that the solver can search.
    pub fn has_hints(&self) -> bool {
        self.solver().is_some()
    }

    /// Returns whether the player can ask for a hint now.
    pub fn can_hint(&self) -> bool {
        self.phase == Phase::Playing && self.has_hints() && self.board().failed_assertion().is_none()
    }

    /// Returns whether enough moves have been made since the last winnable position to announce a dead end.
    fn may_announce(&self) -> bool {
        let can_be_won =
            self.spec.as_ref().is_some_and(|spec| self.fix().is_none_or(|it| !spec.fixes[it].is_sound));
        let patience = if self.searches.position_verdict().is_some() && self.hint().is_none() {
            0
        } else {
            DEAD_END_DELAY
        };
        can_be_won
            && self.can_hint()
            && self.searches.winnable_moves() + patience < self.board().columns().len()
    }

    pub(super) fn seeks_dead_end(&self) -> bool {
        !self.searches.has_found_dead_end() && (self.may_announce() || self.seeks_fork())
    }

    /// Returns whether round 2's starting position is still being determined. The search checks, one by one,
    /// the moves replayed from the player's first win.
    fn seeks_fork(&self) -> bool {
        let is_open = matches!(
            self.fix().and_then(|fix| self.fix_status(fix)),
            Some(FixStatus::Open | FixStatus::OtherOrder)
        );
        let is_replay = self.phase == Phase::Replay
            && self.round() == Round::Patch
            && self.board().failed_assertion().is_none();
        is_open && is_replay && self.searches.winnable_moves() < self.duel.shared.len()
    }

    /// Returns how many of the player's earlier winning moves can be kept without making the patched program
    /// impossible to break. Returns `None` while the search is running.
    pub(super) fn fork(&self) -> Option<usize> {
        (!self.seeks_dead_end()).then_some(self.searches.winnable_moves())
    }

    /// Returns whether to tell the player that the game can no longer be won.
    pub fn is_dead_end(&self) -> bool {
        self.searches.has_found_dead_end() && self.may_announce()
    }

    /// Returns how many moves to keep to get back to a winnable position. Returns `None` unless the game is
    /// unwinnable and the player has asked for a hint.
    pub fn way_back(&self) -> Option<usize> {
        (self.is_dead_end() && self.hints.is_move_asked).then_some(self.searches.winnable_moves())
    }
}
