//! Which rules and lines of the program are lit.

use lightcone_course::puzzle::guilty_move;

use super::{Game, Phase};

impl Game {
    /// The indices of the lit rules, and the numbers of the lit lines: those of the selected or the last move.
    ///
    /// A harm lights the guilty rule instead, and a replay that ends without harm the rules that a cure has changed.
    pub(super) fn lit(&self) -> (Vec<usize>, Vec<u32>) {
        let (board, is_at_rest) = (self.board(), self.selected.is_none() && !self.is_running());
        let (is_harm, last) = (is_at_rest && board.harm().is_some(), board.columns().len().checked_sub(1));
        let guilty = self
            .version()
            .filter(|_| is_harm || is_at_rest && self.is_defended())
            .and_then(|version| guilty_move(version, board));
        let ran = self.selected.or(guilty).or(last).map(|column| board.lines(column)).unwrap_or_default();
        let has_survived =
            is_at_rest && self.phase == Phase::Replay && self.next() != Some(super::Next::Harm);
        let given_rules = self.spec.as_ref().map_or(0, |spec| spec.given.rules.len());
        let rules = match self.version() {
            None => Vec::new(),
            // A cure's rule that never ran, such as one on links, leaves the guilt where it was.
            Some(version)
                if is_harm && guilty.is_none() && version.guilty.is_some_and(|it| it >= given_rules) =>
            {
                self.spec.iter().filter_map(|spec| spec.given.guilty).collect()
            }
            Some(version) if is_harm => Vec::from_iter(version.guilty),
            Some(version) if has_survived => {
                (0..version.rules.len()).filter(|it| version.rules[*it].is_changed).collect()
            }
            Some(version) => version.rules_that_ran(&ran),
        };
        (rules, ran.ran)
    }
}
