//! Puts an offered fix or patch on the board and replays the player's winning moves on it.

use lightcone_course::board::Column;
use lightcone_course::puzzle::{FixVerifier, Replay};

use super::played::Played;
use super::{FixStatus, Game, Phase, Round};

impl Game {
    pub(super) fn try_fix(&mut self, fix: usize) {
        let spec = self.spec.clone().filter(|spec| fix < spec.fixes.len());
        let Some((spec, won)) = spec.zip(self.won().cloned()) else { return };
        let start = spec.board(Some(fix));
        let replay = Replay::of(&won, &start);
        let is_open = replay.end.failed_assertion().is_none() && self.searches.fix_status(fix).is_none();
        let verifier = is_open.then(|| FixVerifier::new(&spec, &spec.fixes[fix].version.text));
        self.searches.open_fix(fix, &start, verifier);
        (self.defence, self.order_fits, self.order_end) = (None, replay.fits, replay.order_end);
        let is_same = |(own, old): &(&Column, &Column)| {
            (own.made.kind(), own.node, &own.label, &own.notes)
                == (old.made.kind(), old.node, &old.label, &old.notes)
        };
        let shared = replay.end.columns().iter().zip(won.columns()).take_while(is_same);
        self.duel.shared = shared.map(|(own, _)| own.made).collect();
        (self.fix, self.played) = (Some((fix, won)), Played::of(&start));
        self.enter(Phase::Replay, replay.end.moves());
        if self.round() == Round::Patch {
            // Skip these moves, which the player has just seen.
            (0..self.duel.shared.len()).for_each(|_| self.tick());
            self.is_fresh = false;
        }
        if replay.end.columns().is_empty() {
            self.continue_fix();
        }
    }

    pub(super) fn note_harm(&mut self) {
        if let Some(fix) = self.fix().filter(|_| self.board().failed_assertion().is_some()) {
            self.searches.note_broken(fix, self.phase_before_continuation() == Phase::Replay);
        }
    }

    /// Returns the status of an offered fix, once its replay has ended.
    pub fn fix_status(&self, fix: usize) -> Option<&FixStatus> {
        self.searches.fix_status(fix).filter(|_| self.fix() != Some(fix) || !self.is_running())
    }

    /// Returns the HTML explanation of why a fix holds or fails, once that spoils nothing. Returns `None` if
    /// the lesson expects the opposite verdict.
    pub fn reason(&self, fix: usize) -> Option<&str> {
        let holds = match self.fix_status(fix)? {
            FixStatus::Holds(_) => true,
            FixStatus::SameOrder | FixStatus::OtherOrder | FixStatus::Refuted(_) => false,
            FixStatus::Open | FixStatus::Unproven(_) => return None,
        };
        let fix = &self.spec.as_ref()?.fixes[fix];
        (fix.is_sound == holds).then_some(&fix.why)
    }
}
