//! Runs derived from a puzzle: the fault-free run, the annotations that mark the cause of a failure, and the
//! replay of winning moves against a fix.

pub mod assertions;
mod guarded;
mod lint;
mod replay;
mod verifier;

use lightcone_engine::base::NodeId;

pub use self::guarded::describe_variation;
pub use self::lint::{SearchedProgram, lint_puzzles};
pub use self::replay::Replay;
pub use self::verifier::{Attack, FixVerdict, FixVerifier, has_handler_failed};
use crate::board::{Board, Column, MoveKind};
use crate::lesson::puzzle::{Mark, Version, run_of};

/// Plays a fault-free run from `start`. Messages are delivered oldest first, and a timer fires only when no
/// message is pending.
pub fn healthy(start: &Board) -> Board {
    let mut board = start.clone();
    while let Some(next) =
        board.legal_moves().into_iter().find(|it| matches!(it.kind(), MoveKind::Deliver | MoveKind::Ring))
        && board.play(next).is_ok()
    {}
    board
}

/// Returns notes that explain the failure in `game`, as `(move index, text)` pairs. The puzzle's `cause`
/// block adds these notes to a copy of the program, on which the game is replayed.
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

/// Returns the index of the move that is blamed for the failure in `game`. By default, this is the last move
/// that ran the buggy code. The puzzle's `blame:` line can select another move.
pub fn guilty_move(version: &Version, game: &Board) -> Option<usize> {
    marked_move(version, &version.blame, game)
}

/// Returns the index of the move to which the annotation `mark` belongs. This is the last move in `game` that
/// matches the annotation's node and code.
pub fn marked_move(version: &Version, mark: &Mark, game: &Board) -> Option<usize> {
    let columns = game.columns().iter().enumerate().rev();
    let by_node = columns.filter(|(_, it)| mark.node.is_none() || mark.node == it.node.map(NodeId::index));
    by_node.map(|(column, _)| column).find(|column| version.has_run_marked(mark, &game.lines(*column)))
}

/// Replays the moves of `game` from the state `start`; see [`Replay`]. Returns the final game state, and
/// whether the moves could be played in their original order.
pub fn replayed(game: &Board, start: &Board) -> (Board, bool) {
    let Replay { end, fits, .. } = Replay::of(game, start);
    (end, fits)
}
