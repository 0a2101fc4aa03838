//! Continuations: automatic play up to a failure that the player cannot reach, because the run never ends or
//! exceeds the move budget.

use lightcone_course::board::{Continuation, FailureEnding, MAX_MOVES, Move, MoveKind};
use lightcone_course::explore::solver::Verdict;

use super::played::Played;
use super::{Game, Phase};

/// A snapshot taken when a game starts playing itself to show an eventual failure. Used to undo the automatic
/// moves.
pub(super) struct Continued {
    /// The game's phase before the automatic continuation.
    phase: Phase,
    moves: Vec<Move>,
    close: FailureEnding,
}

impl Game {
    /// Returns the game's phase, ignoring any automatic continuation.
    pub(super) fn phase_before_continuation(&self) -> Phase {
        self.continued.as_ref().map_or(self.phase, |it| it.phase)
    }

    /// Returns the moves played before any automatic continuation.
    pub(super) fn own_moves(&self) -> Vec<Move> {
        self.continued.as_ref().map_or_else(|| self.board().moves(), |it| it.moves.clone())
    }

    /// Returns a failing run to use as a hint when no failure is reachable within the move budget. Returns
    /// `None` for a puzzle's original program, whose hints must lead to an actual win.
    pub(super) fn hinted_continuation(&self) -> Option<&Continuation> {
        let Verdict::BreakableLater(run) = &self.searches.position_verdict()?.verdict else { return None };
        ((self.spec.is_none() || self.fix.is_some()) && self.fits(run)).then_some(run)
    }

    /// Starts automatic play towards the failure that a hint found, once the player has made all the moves
    /// that lead up to it.
    pub(super) fn continue_hint(&mut self) {
        if let Some(run) = self.hinted_continuation().filter(|run| run.moves.is_empty()).cloned() {
            self.begin_continuation(run);
        }
    }

    /// Starts automatic play if the current fix would fail when left to run. Does nothing until the replay of
    /// the player's win has ended or no message is left to deliver.
    pub(super) fn continue_fix(&mut self) {
        let is_over = match self.phase {
            Phase::Replay => !self.is_running(),
            Phase::Playing => {
                self.board().legal_moves().iter().all(|offer| offer.kind() != MoveKind::Deliver)
            }
            Phase::Healthy | Phase::Continuation => false,
        };
        let solver = self
            .solver()
            .filter(|_| is_over && self.fix.is_some() && self.board().failed_assertion().is_none());
        let run = solver.and_then(|solver| solver.continuation(self.board()));
        // Leave the failure to the player if it can still be reached with legal moves.
        let is_own = |run: &Continuation| {
            run.close == FailureEnding::Halt
                && self.phase == Phase::Playing
                && self.board().after(&[self.board().moves(), run.rest.clone()].concat()).is_ok()
        };
        if let Some(run) = run.filter(|run| self.fits(run) && !is_own(run)) {
            self.begin_continuation(run);
        }
    }

    /// Runs the program's `at_end` check once automatic play has made its last move.
    pub(super) fn end_continuation(&mut self) {
        if let Some(continued) = self.continued.as_ref().filter(|_| self.script.is_empty()) {
            self.played.end(continued.close);
        }
    }

    pub(super) fn undo_continuation(&mut self) {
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
