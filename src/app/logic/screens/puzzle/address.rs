//! Encodes a puzzle game in a URL as `PUZZLE/MOVES`. After a win, `/cure-N` may follow, and then the moves
//! played against that fix.
//!
//! Round 3 appends `/fix` or `/own`, which become `/fix-N` or `/own.TEXT` once the player's fix has been
//! judged.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_course::board::Move;
use lightcone_words::say;

use super::played::Played;
use super::{Game, Phase, Round};
use crate::logic::address::link::text::{packed, unpacked};

const OFFERED_FIX: &str = "cure-";
const FIX: &str = "fix";
const OWN: &str = "own";

/// The part of a URL fragment after `#step`, which identifies a puzzle and a game.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The puzzle's ID. An empty ID selects the first unsolved puzzle.
    pub puzzle: String,
    /// The game, as serialised by [`Game::write`]. May be empty.
    pub game: String,
}

impl Game {
    /// Serialises the player's moves and chosen fix as URL path segments.
    pub fn write(&self) -> String {
        let is_played = self.phase_before_continuation() == Phase::Playing;
        let moves = if is_played { Move::write(&self.own_moves()) } else { String::new() };
        let parts = match (&self.fix, &self.defence) {
            (Some((fix, won)), _) => {
                vec![Move::write(&won.moves()), format!("{OFFERED_FIX}{}", fix + 1), moves]
            }
            (None, Some(defence)) => {
                let patch =
                    self.spec.as_ref().and_then(|spec| spec.patch()).zip(self.duel.patch_win.as_ref());
                let patch =
                    patch.map(|(fix, won)| format!("{OFFERED_FIX}{}/{}", fix + 1, Move::write(&won.moves())));
                let fix = match (defence.is_writing, defence.verdict.is_some()) {
                    (true, true) if let Some(text) = self.own() => {
                        format!("{OWN}.{}", URL_SAFE_NO_PAD.encode(packed(text)))
                    }
                    (true, _) => OWN.to_owned(),
                    (false, true) if let Some(fix) = self.assembled() => format!("{FIX}-{}", fix + 1),
                    (false, _) => FIX.to_owned(),
                };
                [Move::write(&defence.won.moves())].into_iter().chain(patch).chain([fix]).collect()
            }
            (None, None) => vec![moves],
        };
        parts.join("/").trim_end_matches('/').to_owned()
    }

    /// Restores a game from the output of [`Self::write`]. The game must be at its start.
    ///
    /// # Errors
    /// Returns a message about the first invalid part. The parts before it remain applied.
    pub fn resume(&mut self, text: &str) -> Result<(), String> {
        self.duel.is_resumed = true;
        match text.rsplit_once('/').filter(|(_, last)| last.starts_with(FIX) || last.starts_with(OWN)) {
            Some((wins, fix)) => {
                self.resume_moves(wins)?;
                self.resume_defence(fix).ok_or_else(|| say!("puzzle.bad-cure").to_owned())
            }
            None => self.resume_moves(text),
        }
    }

    fn resume_defence(&mut self, fix: &str) -> Option<()> {
        let is_own = fix.starts_with(OWN);
        self.won().and(self.spec.as_ref()).filter(|spec| !is_own || spec.has_guards())?;
        self.draft(is_own);
        match fix.split_once(['.', '-']) {
            None => return [FIX, OWN].contains(&fix).then_some(()),
            Some((OWN, text)) => self.set_own(&unpacked(&URL_SAFE_NO_PAD.decode(text).ok()?)?),
            Some((FIX, number)) => self.fill_with(number.parse::<usize>().ok()?.checked_sub(1)?)?,
            Some(_) => return None,
        }
        self.try_defence();
        Some(())
    }

    /// Selects the options from which the given fix is assembled. Returns `None` if no options produce it.
    pub(super) fn fill_with(&mut self, fix: usize) -> Option<()> {
        let fix = self.spec.as_ref()?.fixes.get(fix).filter(|fix| !fix.choice.is_empty())?;
        self.duel.choice = fix.choice.iter().copied().map(Some).collect();
        Some(())
    }

    fn resume_moves(&mut self, text: &str) -> Result<(), String> {
        let mut parts = text.splitn(3, '/');
        self.take(parts.next().unwrap_or_default())?;
        let Some(name) = parts.next().filter(|name| !name.is_empty()) else { return Ok(()) };
        let number =
            name.strip_prefix(OFFERED_FIX).and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        number.into_iter().for_each(|fix| self.try_fix(fix));
        if self.fix.is_none() {
            return Err(say!("puzzle.bad-cure").to_owned());
        }
        if let Some(fix) = number.filter(|_| self.round() == Round::Fix) {
            self.fill_with(fix);
        }
        self.finish();
        parts.next().map_or(Ok(()), |moves| self.take(moves))
    }

    fn take(&mut self, text: &str) -> Result<(), String> {
        let moves = Move::read(text).ok_or(say!("puzzle.bad-moves"))?;
        let mut played = Played::of(&self.board().after(&[])?);
        let refused = moves.into_iter().position(|made| played.play(made).is_err());
        self.played = played;
        self.enter(Phase::Playing, Vec::new());
        self.note_harm();
        self.continue_fix();
        self.record_round_wins();
        refused.map_or(Ok(()), |index| Err(say!("puzzle.bad-move", number = index + 1)))
    }
}
