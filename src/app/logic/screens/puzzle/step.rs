//! Support for puzzles as lesson steps: the graded round, its evidence and its solution.

use std::sync::Arc;

use lightcone_course::board::Move;
use lightcone_course::lesson::puzzle::{PuzzleSpec, StepRound};

use super::{Game, GameMsg, Round};
use crate::logic::hand_in::{fixes, puzzles};
use crate::logic::lesson::kinds::puzzle::{solution, sound_fix};

impl Round {
    /// Returns the round that earns the point in a puzzle step.
    pub fn of_step(spec: &PuzzleSpec) -> Self {
        match spec.round {
            None | Some(StepRound::Break) => Self::Break,
            Some(StepRound::Patch) => Self::Patch,
            Some(StepRound::Fix | StepRound::Write) => Self::Fix,
        }
    }
}

impl Game {
    /// Creates a game at the start of the puzzle round that a lesson step asks for. `wins` holds the winning
    /// moves of each earlier round, which are replayed to get there.
    pub fn of_step(spec: &Arc<PuzzleSpec>, wins: &[Vec<Move>], reduces_motion: bool) -> Self {
        let mut game = Self::new(spec);
        game.set_calm(reduces_motion);
        for (round, moves) in [Round::Break, Round::Patch].into_iter().zip(wins) {
            game.open_round(round);
            game.play_from_start(moves);
        }
        match spec.round {
            Some(StepRound::Write) => game.draft(true),
            _ => game.open_round(Round::of_step(spec)),
        }
        game
    }

    /// Serialises the player's winning moves or fix as evidence for grading. Returns `None` unless the graded
    /// round is currently won.
    pub fn evidence(&self) -> Option<String> {
        self.evidence_in(self.spec.as_ref()?.round.unwrap_or(StepRound::Break))
    }

    /// Returns the later round that the player has just won, and its evidence. A win from a URL does not count.
    pub fn later_win(&self) -> Option<(StepRound, String)> {
        let round = match self.round() {
            Round::Patch if self.has_broken_patch() => StepRound::Patch,
            Round::Fix if self.is_fixed() && self.is_writing() => StepRound::Write,
            Round::Fix if self.is_fixed() => StepRound::Fix,
            Round::Break | Round::Patch | Round::Fix => return None,
        };
        Some((round, self.evidence_in(round)?))
    }

    fn evidence_in(&self, round: StepRound) -> Option<String> {
        match round {
            StepRound::Break => Some(puzzles::evidence_of(&self.won()?.moves())),
            StepRound::Patch => (self.round() == Round::Patch && self.board().failed_assertion().is_some())
                .then(|| puzzles::evidence_of(&self.own_moves())),
            StepRound::Fix => {
                self.assembled().filter(|_| self.is_defended() && !self.is_writing()).map(fixes::of_slots)
            }
            StepRound::Write => {
                self.own().filter(|_| self.is_defended() && self.is_writing()).map(fixes::of_text)
            }
        }
    }

    /// Restores a game from a solution that was saved for grading. Saved moves are replayed, and a saved fix
    /// is verified again.
    pub fn restore(&mut self, evidence: &str) {
        let Some(spec) = self.spec.clone() else { return };
        if let Some(text) = fixes::program(&spec, evidence) {
            match fixes::assembled(&spec, evidence) {
                Some(fix) => _ = self.fill_with(fix),
                None => self.set_own(&text),
            }
            self.update(GameMsg::Try);
        } else if let Some(moves) = puzzles::moves(evidence) {
            self.play_from_start(&moves);
        }
    }

    /// Shows a solution of the step's round.
    pub fn solve(&mut self) {
        let evidence = self.spec.as_ref().and_then(|spec| match spec.round {
            Some(StepRound::Fix) => sound_fix(spec).map(fixes::of_slots),
            Some(StepRound::Write) => Some(fixes::of_text(&spec.fixes[sound_fix(spec)?].version.text)),
            _ => Some(puzzles::evidence_of(&solution(spec)?)),
        });
        self.restore(&evidence.unwrap_or_default());
    }

    /// Returns whether the current round is the graded one, so that taking a hint would affect the grade.
    pub fn is_hint_counted(&self) -> bool {
        self.spec.as_ref().is_some_and(|spec| self.round() == Round::of_step(spec))
    }

    pub(crate) fn play_from_start(&mut self, moves: &[Move]) {
        self.update(GameMsg::Start);
        for made in moves {
            self.update(GameMsg::Play(*made));
        }
        self.finish();
    }
}
