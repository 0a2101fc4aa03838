//! A game in an address: `PUZZLE/MOVES`, and after a win `PUZZLE/MOVES/cure-N`, perhaps with the moves on that cure.

use lightcone_course::board::Move;
use lightcone_words::say;

use super::played::Played;
use super::{Game, Phase};

const CURE: &str = "cure-";

/// What stands behind `#step`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The puzzle's id; empty for the first that is unsolved.
    pub puzzle: String,
    /// What [`Game::write`] gave; may be empty.
    pub game: String,
}

impl Game {
    /// The player's moves and the chosen cure, as parts of an address.
    pub fn write(&self) -> String {
        let is_played = self.phase_of_order() == Phase::Playing;
        let moves = if is_played { Move::write(&self.own_moves()) } else { String::new() };
        match &self.cure {
            Some((cure, won)) => {
                let parts = [Move::write(&won.moves()), format!("{CURE}{}", cure + 1), moves];
                parts.join("/").trim_end_matches('/').to_owned()
            }
            None => moves,
        }
    }

    /// Goes on from the start with what [`Self::write`] gave.
    ///
    /// # Errors
    /// A sentence on the part that does not fit. The game then stands behind the parts before it.
    pub fn resume(&mut self, text: &str) -> Result<(), String> {
        let mut parts = text.splitn(3, '/');
        self.take(parts.next().unwrap_or_default())?;
        let Some(name) = parts.next().filter(|name| !name.is_empty()) else { return Ok(()) };
        let number = name.strip_prefix(CURE).and_then(|number| number.parse::<usize>().ok()?.checked_sub(1));
        number.into_iter().for_each(|cure| self.try_cure(cure));
        if self.cure.is_none() {
            return Err(say!("puzzle.bad-cure").to_owned());
        }
        while self.is_running() {
            self.tick();
        }
        self.is_fresh = false;
        parts.next().map_or(Ok(()), |moves| self.take(moves))
    }

    fn take(&mut self, text: &str) -> Result<(), String> {
        let moves = Move::read(text).ok_or(say!("puzzle.bad-moves"))?;
        let mut played = Played::of(&self.board().after(&[])?);
        let refused = moves.into_iter().position(|made| played.play(made).is_err());
        self.played = played;
        self.enter(Phase::Playing, Vec::new());
        self.note_harm();
        self.continue_cure();
        refused.map_or(Ok(()), |place| Err(say!("puzzle.bad-move", number = place + 1)))
    }
}
