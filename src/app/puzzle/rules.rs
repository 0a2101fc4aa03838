//! Which rules and lines of the program are lit.

use lightcone_course::puzzle::guilty_move;

use super::{Game, Next, Phase};

/// Why rules are lit. Each reason has its own colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Light {
    /// A move has run them, or a cure whose verdict is open has changed them.
    #[default]
    Ran,
    /// The rule lets the harm happen.
    Guilty,
    /// They are those of a cure that holds.
    Cure,
}

impl Game {
    /// The indices of the lit rules, the reason, and the numbers of the lit lines: those of the selected or the last move.
    ///
    /// A harm lights the guilty rule instead, and a replay that ends without harm the rules that a cure has changed.
    pub(super) fn lit(&self) -> (Vec<usize>, Light, Vec<u32>) {
        let (board, is_at_rest) = (self.board(), self.selected.is_none() && !self.is_running());
        let light = match is_at_rest {
            true if board.harm().is_some() || self.next() == Some(Next::Harm) => Light::Guilty,
            true if self.is_defended() || self.is_victory() => Light::Cure,
            _ => Light::Ran,
        };
        let guilty = self.version().filter(|_| light != Light::Ran).and_then(|it| guilty_move(it, board));
        let column = self.selected.or(guilty).or(board.columns().len().checked_sub(1));
        let ran = column.map(|column| board.lines(column)).unwrap_or_default();
        let rules = match self.version() {
            None => Vec::new(),
            Some(version) if light == Light::Guilty => Vec::from_iter(version.guilty),
            Some(version) if is_at_rest && self.phase == Phase::Replay => {
                (0..version.rules.len()).filter(|it| version.rules[*it].is_changed).collect()
            }
            Some(version) => version.rules_that_ran(&ran),
        };
        (rules, light, ran.ran)
    }
}
