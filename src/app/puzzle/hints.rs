//! Hints, which begin with an idea, and dead ends, which are announced a few moves later. The same search finds where round 2
//! begins.

use lightcone_course::board::{Move, Verb};
use lightcone_course::explore::solver::{Solving, Verdict};

use super::{Game, Phase, Round, Trial};

/// How many moves after the last chance a dead end is announced. At once, that would be a hint for each move.
const PATIENCE: usize = 2;

/// The result of a search from the present position.
pub(super) struct Outlook {
    pub(super) verdict: Verdict,
    pub(super) sentence: String,
    /// Whether no game within the board's own budget fails.
    pub(super) is_game_safe: bool,
    /// Whether a proof rests on a limit that the search has set itself.
    pub(super) is_limited: bool,
}

/// The search for the move that has lost a game, from its start onwards.
#[derive(Default)]
pub(super) struct DeadEnd {
    /// After so many moves a win is not ruled out.
    open: usize,
    /// Whether the next move has ruled it out.
    is_found: bool,
    /// Whether a hint was asked for in the present position. Only then is that move named.
    pub(super) is_asked: bool,
    /// The last win that was found. No position on it needs a search.
    win: Vec<Move>,
    solving: Option<Solving>,
}

impl Game {
    pub(super) fn give_hint(&mut self) {
        self.is_helped |= self.cure.is_none();
        let has_idea = self.version().is_some_and(|it| !it.idea.is_empty());
        self.is_idea_shown = has_idea && !self.ideas_given.contains(&self.cure()) && !self.is_dead_end();
        self.dead_end.is_asked = !self.is_idea_shown;
        if self.is_idea_shown {
            self.ideas_given.push(self.cure());
            (self.selected, self.tool) = (None, Verb::Deliver);
        } else {
            self.look(true);
        }
    }

    /// The first hint as HTML, from when it was asked for until the program is broken.
    pub fn idea(&self) -> Option<&str> {
        let is_given = self.ideas_given.contains(&self.cure()) && self.can_hint();
        self.version().filter(|_| is_given).map(|version| version.idea.as_str())
    }

    pub(super) fn look(&mut self, is_asked: bool) {
        self.selected = None;
        self.looking = self.solver().map(|solver| (solver.search(self.board()), is_asked));
    }

    /// Returns whether that has ended the search.
    pub(super) fn look_further(&mut self, states: usize) -> bool {
        let Some((solving, is_asked)) = &mut self.looking else { return true };
        let Some(verdict) = solving.advance(states) else { return false };
        let (sentence, is_game_safe) = (solving.sentence(&verdict), solving.is_game_safe());
        if *is_asked || verdict == Verdict::Safe || is_game_safe && self.cure.is_none() {
            self.outlook =
                Some(Outlook { verdict, sentence, is_game_safe, is_limited: solving.is_limited() });
        }
        self.looking = None;
        self.continue_hint();
        if let Some(verb) = self.hint().map(Move::verb) {
            self.tool = if matches!(verb, Verb::Ring | Verb::Script) { Verb::Deliver } else { verb };
        }
        true
    }

    /// The move that a hint marks.
    pub fn hint(&self) -> Option<Move> {
        match &self.outlook.as_ref()?.verdict {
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

    /// Whether the move after the open positions is old enough to be announced.
    fn may_announce(&self) -> bool {
        let can_be_won =
            self.spec.as_ref().is_some_and(|spec| self.cure().is_none_or(|it| !spec.cures[it].is_sound));
        let patience = if self.outlook.is_some() && self.hint().is_none() { 0 } else { PATIENCE };
        can_be_won && self.can_hint() && self.dead_end.open + patience < self.board().columns().len()
    }

    pub(super) fn seeks_dead_end(&self) -> bool {
        !self.dead_end.is_found && (self.may_announce() || self.seeks_fork())
    }

    /// Whether the replay on a patch has further moves that the player may keep.
    fn seeks_fork(&self) -> bool {
        let is_open =
            matches!(self.cure().and_then(|cure| self.trial(cure)), Some(Trial::Open | Trial::OtherOrder));
        let is_replay =
            self.phase == Phase::Replay && self.round() == Round::Patch && self.board().harm().is_none();
        is_open && is_replay && self.dead_end.open < self.duel.shared.len()
    }

    /// After that replay, how many of the moves that it shares with the player's win leave the patch open to attack.
    pub(super) fn fork(&self) -> Option<usize> {
        (!self.seeks_dead_end()).then_some(self.dead_end.open)
    }

    /// Returns whether that has ended the search.
    pub(super) fn seek_dead_end(&mut self, states: usize) -> bool {
        let mut moves = self.board().moves();
        moves.truncate(self.dead_end.open + 1);
        if self.dead_end.solving.is_none() && !self.dead_end.win.starts_with(&moves) {
            let position = self.board().after(&moves).ok();
            self.dead_end.solving = self.solver().zip(position).map(|(solver, board)| solver.search(&board));
        }
        if let Some(solving) = &mut self.dead_end.solving {
            match solving.advance(states) {
                // Only a cure is also broken by what follows the game.
                _ if solving.is_game_safe() && self.cure.is_none() => self.dead_end.is_found = true,
                None => return false,
                Some(Verdict::Safe) => self.dead_end.is_found = true,
                Some(Verdict::Breakable(way)) => self.dead_end.win = [moves, way].concat(),
                Some(Verdict::BreakableLater(_) | Verdict::Unproven(_)) => {}
            }
        }
        self.dead_end.solving = None;
        self.dead_end.open += usize::from(!self.dead_end.is_found);
        !self.seeks_dead_end()
    }

    /// Whether the player is told that no win is left.
    pub fn is_dead_end(&self) -> bool {
        self.dead_end.is_found && self.may_announce()
    }

    /// After a hint in a dead end, after how many moves the game could still be won.
    pub fn way_back(&self) -> Option<usize> {
        (self.is_dead_end() && self.dead_end.is_asked).then_some(self.dead_end.open)
    }
}
