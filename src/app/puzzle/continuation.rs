//! A failure that a game cannot reach by its own moves, because the run never ends or outlasts the budget. It plays by itself.

use lightcone_course::board::{Close, Continuation, MAX_MOVES, Move, Verb};
use lightcone_course::explore::solver::Verdict;

use super::played::Played;
use super::{Game, Phase};

/// Where a continuation began.
pub(super) struct Continued {
    /// Who had made the moves before it.
    phase: Phase,
    moves: Vec<Move>,
    close: Close,
}

impl Game {
    /// Who has made the moves, apart from a continuation.
    pub(super) fn phase_of_order(&self) -> Phase {
        self.continued.as_ref().map_or(self.phase, |it| it.phase)
    }

    /// Those moves.
    pub(super) fn own_moves(&self) -> Vec<Move> {
        self.continued.as_ref().map_or_else(|| self.board().moves(), |it| it.moves.clone())
    }

    /// What a hint leads to, if no game fails. In a puzzle's own program a hint leads only to a win.
    pub(super) fn hinted_continuation(&self) -> Option<&Continuation> {
        let Verdict::BreakableLater(run) = &self.searches.position_verdict()?.verdict else { return None };
        ((self.spec.is_none() || self.cure.is_some()) && self.fits(run)).then_some(run)
    }

    /// Plays the hint's continuation once the player has no move to add.
    pub(super) fn continue_hint(&mut self) {
        if let Some(run) = self.hinted_continuation().filter(|run| run.moves.is_empty()).cloned() {
            self.begin_continuation(run);
        }
    }

    /// Plays a cure on to its failure, if it has one ahead and the replay has ended or the player has nothing to deliver.
    pub(super) fn continue_cure(&mut self) {
        let is_over = match self.phase {
            Phase::Replay => !self.is_running(),
            Phase::Playing => self.board().offers().iter().all(|offer| offer.verb() != Verb::Deliver),
            Phase::Healthy | Phase::Continuation => false,
        };
        let solver =
            self.solver().filter(|_| is_over && self.cure.is_some() && self.board().harm().is_none());
        let run = solver.and_then(|solver| solver.continuation(self.board()));
        // What the player can still reach by moves of the game is left to them.
        let is_own = |run: &Continuation| {
            run.close == Close::Halt
                && self.phase == Phase::Playing
                && self.board().after(&[self.board().moves(), run.rest.clone()].concat()).is_ok()
        };
        if let Some(run) = run.filter(|run| self.fits(run) && !is_own(run)) {
            self.begin_continuation(run);
        }
    }

    /// Has `at_end` judge the run, after the last move of a continuation.
    pub(super) fn end_continuation(&mut self) {
        if let Some(continued) = self.continued.as_ref().filter(|_| self.script.is_empty()) {
            self.played.end(continued.close);
        }
    }

    pub(super) fn take_back_continuation(&mut self) {
        if let Some(before) = self.continued.take().and_then(|it| self.board().after(&it.moves).ok()) {
            self.played = Played::of(&before);
        }
    }

    fn fits(&self, run: &Continuation) -> bool {
        self.board().columns().len() + run.length() <= MAX_MOVES
    }

    fn begin_continuation(&mut self, run: Continuation) {
        self.continued = Some(Continued { phase: self.phase, moves: self.board().moves(), close: run.close });
        self.played.lift_limits();
        self.enter(Phase::Continuation, run.rest);
    }
}
