//! Games that follow from a puzzle's own: the healthy run, the marks of the cause, and the winning order on a cure.

pub mod assertions;
mod guarded;
mod lint;
mod referee;
mod replay;

use lightcone_engine::base::NodeId;

pub use self::guarded::variation_in_words;
pub use self::lint::{Examined, lint_puzzles};
pub use self::referee::{Attack, CureVerdict, Referee, has_handler_failed};
pub use self::replay::Replay;
use crate::board::{Board, Column, Verb};
use crate::lesson::puzzle::{Mark, Version, run_of};

/// The run in which nothing is overtaken: the oldest message arrives, and a timer rings only when none waits.
pub fn healthy(start: &Board) -> Board {
    let mut board = start.clone();
    while let Some(next) =
        board.offers().into_iter().find(|it| matches!(it.verb(), Verb::Deliver | Verb::Ring))
        && board.play(next).is_ok()
    {}
    board
}

/// What the `cause` block prints in a game of this version: each text with the index of its column.
pub fn causes(version: &Version, game: &Board) -> Vec<(usize, String)> {
    let noted = version.noted.as_ref().map(|text| Board::new(&run_of(text), game.budget()));
    let Some(Ok(noted)) = noted.map(|start| start.after(&game.moves())) else { return Vec::new() };
    let columns = noted.columns().iter().zip(game.columns()).enumerate();
    let added = |(place, (noted, plain)): (usize, (&Column, &Column))| {
        let notes = noted.notes.iter().filter(|note| !plain.notes.contains(note));
        notes.map(|note| (place, note.clone())).collect::<Vec<_>>()
    };
    columns.flat_map(added).collect()
}

/// The index of the move that a game's failure is blamed on: the last that ran the guilty rule, unless `blame` names another.
pub fn guilty_move(version: &Version, game: &Board) -> Option<usize> {
    marked_move(version, &version.blame, game)
}

/// The index of a game's last move that fits a mark.
pub fn marked_move(version: &Version, mark: &Mark, game: &Board) -> Option<usize> {
    let columns = game.columns().iter().enumerate().rev();
    let by_node = columns.filter(|(_, it)| mark.node.is_none() || mark.node == it.node.map(NodeId::index));
    by_node.map(|(column, _)| column).find(|column| version.has_run_marked(mark, &game.lines(*column)))
}

/// The end of a [`Replay`], and whether its moves fit.
pub fn replayed(game: &Board, start: &Board) -> (Board, bool) {
    let Replay { end, fits, .. } = Replay::of(game, start);
    (end, fits)
}
