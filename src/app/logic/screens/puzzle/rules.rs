//! Chooses which of a puzzle's rules and source lines to highlight.

use lightcone_course::puzzle::guilty_move;

use super::{Game, Next, Phase};

/// The reason why a puzzle's rules are highlighted, which determines the colour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum HighlightReason {
    /// A neutral highlight, for rules that a move executed or that an unverified fix changed.
    #[default]
    Ran,
    /// The rule is to blame for the failure.
    Guilty,
    /// The rules belong to a fix that holds.
    Cure,
}

impl Game {
    /// Returns what to highlight, as (indices of the puzzle's rules, reason, source line numbers).
    ///
    /// Normally this is whatever the selected or last move executed. After a failure, the faulty rule is
    /// highlighted instead. After a fix withstands the replayed attack, the rules that it changed are
    /// highlighted.
    pub(super) fn highlights(&self) -> (Vec<usize>, HighlightReason, Vec<u32>) {
        let (board, is_at_rest) = (self.board(), self.selected.is_none() && !self.is_running());
        let light = match is_at_rest {
            true if board.failed_assertion().is_some() || self.next() == Some(Next::Harm) => {
                HighlightReason::Guilty
            }
            true if self.is_defended() || self.is_victory() => HighlightReason::Cure,
            _ => HighlightReason::Ran,
        };
        let guilty =
            self.version().filter(|_| light != HighlightReason::Ran).and_then(|it| guilty_move(it, board));
        let column = self.selected.or(guilty).or(board.columns().len().checked_sub(1));
        let ran = column.map(|column| board.lines(column)).unwrap_or_default();
        let rules = match self.version() {
            None => Vec::new(),
            Some(version) if light == HighlightReason::Guilty => Vec::from_iter(version.guilty),
            Some(version) if is_at_rest && self.phase == Phase::Replay => {
                (0..version.rules.len()).filter(|it| version.rules[*it].is_changed).collect()
            }
            Some(version) => version.rules_that_ran(&ran),
        };
        (rules, light, ran.ran)
    }
}
