//! Boards: tables whose rows and columns are settings, and whose cells are measured on demand by running the
//! scene.
//!
//! A lesson step shows a board with the key `board`. Clicking a cell opens one of its runs.

pub use super::extras::board::{Ask, Board, Counted, Line};
use super::{Claim, entry, find as find_scene};

/// Returns the boards (tables of measured results) of the scene with this ID.
pub(crate) fn of(scene: &str) -> &'static [&'static Board] {
    entry(scene).map_or(&[], |entry| entry.boards)
}

/// Looks up a board by scene ID and board ID.
pub fn find(scene: &str, id: &str) -> Option<&'static Board> {
    of(scene).iter().copied().find(|board| board.id == id)
}

impl Ask {
    /// Returns the claim (a property checked on each run) whose passes or failures are counted in the results
    /// table `board`. Returns `None` for other kinds of measurement.
    pub fn claim(self, board: &Board) -> Option<&'static Claim> {
        match self {
            Self::Breaks(claim, _) | Self::Holds(claim, _) | Self::Counts(claim) => {
                find_scene(board.scene)?.claim(claim)
            }
            Self::Reads(_) | Self::Sums(_) | Self::RuledOut(..) | Self::Provided(..) => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_results_table_needs_more_than_a_thousand_runs() {
        for board in crate::scenes::CATALOGUE.iter().flat_map(|entry| entry.boards) {
            let claims = |(_, column): (usize, usize)| {
                board.asks(column).iter().filter_map(|ask| ask.claim(board)).count() as u64
            };
            let runs = board.runs * board.cells().map(claims).sum::<u64>();
            assert!(runs <= 1_000, "{}: {runs}", board.id);
        }
    }

    #[test]
    fn every_cell_of_every_results_table_has_valid_settings() {
        for board in crate::scenes::CATALOGUE.iter().flat_map(|entry| entry.boards) {
            for column in 0..board.columns.len() {
                for ask in board.asks(column) {
                    let is_there = match ask {
                        Ask::Reads(_) | Ask::Sums(_) => true,
                        Ask::RuledOut(row, ..) | Ask::Provided(row, _) => *row < board.rows.len(),
                        _ => ask.claim(board).is_some(),
                    };
                    assert!(is_there, "{}: {ask:?}", board.id);
                }
            }
            for (row, column) in board.cells() {
                let run = board.run(row, column);
                assert!(run.is_ok(), "{}, {row}, {column}: {run:?}", board.id);
            }
            assert!(find(board.scene, board.id).is_some_and(|found| std::ptr::eq(found, *board)));
        }
    }
}
