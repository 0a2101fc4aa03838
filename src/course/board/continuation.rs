//! A failing run that a game cannot hold: it never ends, or it outlasts the budget or [`MAX_MOVES`](super::MAX_MOVES).

use lightcone_engine::sim::Act;
use lightcone_words::{say, translated};

use super::{Board, Move, let_happen};

/// Such a run, from a position of a board.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Continuation {
    /// The player's moves.
    pub moves: Vec<Move>,
    /// The moves that follow by themselves, without the game's limits.
    pub rest: Vec<Move>,
    /// How it fails after those.
    pub close: Close,
}

/// How a run comes to its failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Close {
    /// By its last move.
    Halt,
    /// So many of its last moves repeat for ever, and `at_end` fails on them.
    Lap(usize),
    /// It neither ends nor repeats. `at_end` fails when its time is up, and for as long as the search has followed it.
    TimeUp,
    /// `at_end` is called after its last move, whatever still waits. Only a puzzle's goals ask for that.
    Check,
}

impl Close {
    /// Why a run is over although something still waits; `None` if it has halted by itself.
    pub fn sentence(self) -> Option<String> {
        match self {
            Self::Halt | Self::Check => None,
            Self::Lap(1) => Some(translated!("verdict.lap-of-one").to_owned()),
            Self::Lap(moves) => Some(say!("verdict.lap", moves)),
            Self::TimeUp => Some(translated!("verdict.time-up").to_owned()),
        }
    }
}

impl Continuation {
    /// How many moves it has in all.
    pub fn length(&self) -> usize {
        self.moves.len() + self.rest.len()
    }
}

impl Board {
    /// The game after a continuation from its present position.
    ///
    /// # Errors
    /// When one of its moves is not offered.
    pub fn continued(&self, continuation: &Continuation) -> Result<Self, String> {
        let mut board = self.clone();
        continuation.moves.iter().try_for_each(|made| board.play(*made))?;
        board.lift_limits();
        continuation.rest.iter().try_for_each(|made| board.play(*made))?;
        board.end(continuation.close);
        Ok(board)
    }

    /// Allows any number of further deliveries and timers, for the rest of a continuation.
    pub fn lift_limits(&mut self) {
        (self.left.deliveries, self.left.rings, self.max_moves) = (None, None, usize::MAX);
    }

    /// Has the engine call `at_end` after the last move of a continuation, unless that halts by itself.
    pub fn end(&mut self, close: Close) {
        if close != Close::Halt && let_happen(&Act::End, &mut self.engine).is_ok() {
            self.close = close;
        }
    }

    /// How the run has come to its harm.
    pub fn close(&self) -> Close {
        self.close
    }

    /// The index of the first column that repeats for ever.
    pub fn lap_start(&self) -> Option<usize> {
        if let Close::Lap(moves) = self.close { self.columns.len().checked_sub(moves) } else { None }
    }
}
