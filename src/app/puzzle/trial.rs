//! A listed cure or a patch: the winning order replayed on it, and the referee's verdict.

use lightcone_course::board::{Column, MAX_MOVES};
use lightcone_course::puzzle::{Referee, Replay, Ruling};
use lightcone_words::say;

use super::played::Played;
use super::{Game, Phase, Round};

/// What has come of a cure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trial {
    /// The winning order breaks it too.
    SameOrder,
    /// Another order breaks it, which the player has yet to find.
    Open,
    /// The player has found one.
    OtherOrder,
    /// No order breaks it.
    Holds(Proof),
    /// The search proves nothing, for this reason.
    Unproven(String),
    /// It fails in a way that the player cannot play, as this sentence says.
    Refuted(String),
}

/// The verdict on a cure that holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// Its first sentence, which names any limit that the search has set itself.
    pub lead: String,
    /// What was searched.
    pub bounds: String,
}

impl Proof {
    /// From a verdict's sentences. If it `is_limited`, their first names the limit.
    pub(super) fn of(is_limited: bool, verdict: &str, plain_lead: &str) -> Self {
        let (lead, bounds) = match verdict.find(". ") {
            _ if !is_limited => (plain_lead, verdict),
            Some(end) => verdict.split_at(end + 1),
            None => (verdict, ""),
        };
        Self { lead: lead.to_owned(), bounds: bounds.trim_start().to_owned() }
    }

    pub(super) fn of_cure(referee: &Referee, verdict: &str) -> Self {
        Self::of(referee.own_limit().is_some(), verdict, say!("puzzle.holds"))
    }
}

impl Trial {
    fn of(referee: &Referee, ruling: Ruling) -> Self {
        match ruling {
            Ruling::Holds(bounds) => Self::Holds(Proof::of_cure(referee, &bounds)),
            // A later search has other checks or inputs than the board.
            Ruling::Broken(attack) if referee.passed() > 0 => {
                let harm = attack.end.harm().map(|harm| harm.what).unwrap_or_default();
                Self::Refuted([attack.setting, harm].join(" ").trim().to_owned())
            }
            Ruling::Broken(attack) if attack.run.length() > MAX_MOVES => {
                Self::Refuted(say!("puzzle.long-run", moves = attack.run.length()))
            }
            Ruling::Broken(_) => Self::Open,
            Ruling::Missed(why) => Self::Refuted(why),
            Ruling::Undecided(why) => Self::Unproven(why),
            Ruling::Refused(mistake) => Self::Unproven(mistake.what),
        }
    }
}

impl Game {
    pub(super) fn try_cure(&mut self, cure: usize) {
        let spec = self.spec.clone().filter(|spec| cure < spec.cures.len());
        let Some((spec, won)) = spec.zip(self.won().cloned()) else { return };
        let start = spec.board(Some(cure));
        let replay = Replay::of(&won, &start);
        let is_open = replay.end.harm().is_none() && self.trials[cure].is_none();
        self.judging = is_open.then(|| Referee::new(&spec, &spec.cures[cure].version.text));
        (self.defence, self.order_fits, self.order_end) = (None, replay.fits, replay.order_end);
        let is_same = |(own, old): &(&Column, &Column)| {
            (own.made.verb(), own.node, &own.label, &own.notes)
                == (old.made.verb(), old.node, &old.label, &old.notes)
        };
        let shared = replay.end.columns().iter().zip(won.columns()).take_while(is_same);
        self.duel.shared = shared.map(|(own, _)| own.made).collect();
        self.solvers[cure + 1] = self.solvers[cure + 1].take().or_else(|| super::Solver::new(&start).ok());
        (self.cure, self.played) = (Some((cure, won)), Played::of(&start));
        self.enter(Phase::Replay, replay.end.moves());
        if self.round() == Round::Patch {
            // The player has just seen these moves.
            (0..self.duel.shared.len()).for_each(|_| self.tick());
            self.is_fresh = false;
        }
        if replay.end.columns().is_empty() {
            self.continue_cure();
        }
    }

    /// Returns whether that has ended the search.
    pub(super) fn judge(&mut self, states: usize) -> bool {
        let Some((referee, (cure, _))) = self.judging.as_mut().zip(self.cure.as_ref()) else { return true };
        let Some(ruling) = referee.advance(states) else { return false };
        self.trials[*cure].get_or_insert(Trial::of(referee, ruling));
        self.judging = None;
        true
    }

    pub(super) fn note_harm(&mut self) {
        if let Some(cure) = self.cure().filter(|_| self.board().harm().is_some()) {
            match (self.phase_of_order(), &mut self.trials[cure]) {
                (Phase::Replay, trial) => *trial = Some(Trial::SameOrder),
                (_, Some(Trial::SameOrder)) => {}
                (_, trial) => *trial = Some(Trial::OtherOrder),
            }
        }
    }

    /// What has come of a cure. Nothing is told before its replay has ended.
    pub fn trial(&self, cure: usize) -> Option<&Trial> {
        self.trials.get(cure)?.as_ref().filter(|_| self.cure() != Some(cure) || !self.is_running())
    }

    /// Why a cure holds or fails, as HTML, once that gives nothing away. `None` if its lesson claims the opposite.
    pub fn reason(&self, cure: usize) -> Option<&str> {
        let holds = match self.trial(cure)? {
            Trial::Holds(_) => true,
            Trial::SameOrder | Trial::OtherOrder | Trial::Refuted(_) => false,
            Trial::Open | Trial::Unproven(_) => return None,
        };
        let cure = &self.spec.as_ref()?.cures[cure];
        (cure.is_sound == holds).then_some(&cure.why)
    }
}
