//! Puts an offered fix or patch on the board and replays the player's winning moves on it.

use lightcone_course::board::Column;
use lightcone_course::puzzle::{FixVerifier, Replay};

use super::played::Played;
use super::{FixStatus, Game, Phase, Round};

impl Game {
    pub(super) fn try_cure(&mut self, cure: usize) {
        let spec = self.spec.clone().filter(|spec| cure < spec.cures.len());
        let Some((spec, won)) = spec.zip(self.won().cloned()) else { return };
        let start = spec.board(Some(cure));
        let replay = Replay::of(&won, &start);
        let is_open = replay.end.harm().is_none() && self.searches.cure_status(cure).is_none();
        let referee = is_open.then(|| FixVerifier::new(&spec, &spec.cures[cure].version.text));
        self.searches.open_cure(cure, &start, referee);
        (self.defence, self.order_fits, self.order_end) = (None, replay.fits, replay.order_end);
        let is_same = |(own, old): &(&Column, &Column)| {
            (own.made.verb(), own.node, &own.label, &own.notes)
                == (old.made.verb(), old.node, &old.label, &old.notes)
        };
        let shared = replay.end.columns().iter().zip(won.columns()).take_while(is_same);
        self.duel.shared = shared.map(|(own, _)| own.made).collect();
        (self.cure, self.played) = (Some((cure, won)), Played::of(&start));
        self.enter(Phase::Replay, replay.end.moves());
        if self.round() == Round::Patch {
            // Skip these moves, which the player has just seen.
            (0..self.duel.shared.len()).for_each(|_| self.tick());
            self.is_fresh = false;
        }
        if replay.end.columns().is_empty() {
            self.continue_cure();
        }
    }

    pub(super) fn note_harm(&mut self) {
        if let Some(cure) = self.cure().filter(|_| self.board().harm().is_some()) {
            self.searches.note_broken(cure, self.phase_of_order() == Phase::Replay);
        }
    }

    /// Returns the status of an offered fix, once its replay has ended.
    pub fn cure_status(&self, cure: usize) -> Option<&FixStatus> {
        self.searches.cure_status(cure).filter(|_| self.cure() != Some(cure) || !self.is_running())
    }

    /// Returns the HTML explanation of why a fix holds or fails, once that spoils nothing. Returns `None` if
    /// the lesson expects the opposite verdict.
    pub fn reason(&self, cure: usize) -> Option<&str> {
        let holds = match self.cure_status(cure)? {
            FixStatus::Holds(_) => true,
            FixStatus::SameOrder | FixStatus::OtherOrder | FixStatus::Refuted(_) => false,
            FixStatus::Open | FixStatus::Unproven(_) => return None,
        };
        let cure = &self.spec.as_ref()?.cures[cure];
        (cure.is_sound == holds).then_some(&cure.why)
    }
}
