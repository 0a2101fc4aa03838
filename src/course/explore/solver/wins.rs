//! Enumerates the games up to a given length that make a program fail.

use std::collections::BTreeMap;

use super::{Solver, board_move, choices};
use crate::board::Board;
use crate::explore::orders::games::{Position, Timing};

/// A cache of whether a failure is reachable, keyed by a position's hash and the number of moves allowed.
type ReachabilityCache = BTreeMap<(u64, usize), bool>;

impl Solver {
    /// Returns up to `max` games that make the program fail within `moves` further moves.
    pub fn wins(&self, board: &Board, moves: usize, max: usize) -> Vec<Board> {
        let (mut wins, mut known) = (Vec::new(), ReachabilityCache::new());
        let mut open = Vec::from_iter(self.position(board).map(|position| (board.clone(), position, moves)));
        while let Some((board, position, left)) = open.pop().filter(|_| wins.len() < max) {
            if left == 0 || board.failed_assertion().is_some() {
                wins.extend(board.failed_assertion().map(|_| board));
                continue;
            }
            for choice in choices(&self.0, &position, Timing::Exact) {
                let next = self.0.next(&position, choice);
                if self.breaks_within(&next.clone().untimed(), left - 1, &mut known) {
                    let mut ahead = board.clone();
                    if board_move(&self.0, &position, choice, &board)
                        .is_some_and(|made| ahead.play(made).is_ok())
                    {
                        open.push((ahead, next, left - 1));
                    }
                }
            }
        }
        wins
    }

    fn breaks_within(&self, position: &Position, moves: usize, known: &mut ReachabilityCache) -> bool {
        let key = (position.digest(Timing::Any), moves);
        if let Some(breaks) = known.get(&key) {
            return *breaks;
        }
        let goes_on = |choice| self.breaks_within(&self.0.next(position, choice), moves - 1, known);
        let breaks = self.0.is_broken(position)
            || moves > 0 && choices(&self.0, position, Timing::Any).into_iter().any(goes_on);
        known.insert(key, breaks);
        breaks
    }
}
