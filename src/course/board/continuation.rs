//! Failing runs that do not fit into a game, because they never end or exceed the move budget or
//! [`MAX_MOVES`](super::MAX_MOVES).

use lightcone_engine::sim::Act;
use lightcone_words::{say, translated};

use super::{Board, Move, choose_and_step};

/// A sequence of moves that leads from a game position to a failure. It may exceed the game's move limits.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Continuation {
    /// The player's moves, which stay within the game's limits.
    pub moves: Vec<Move>,
    /// The moves that follow automatically after the player's, ignoring the game's limits.
    pub rest: Vec<Move>,
    /// The way in which the run fails after its last move.
    pub close: FailureEnding,
}

/// The way in which a failing run ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FailureEnding {
    /// The last move itself causes the failure.
    Halt,
    /// The run repeats a cycle of moves forever, and the program's `at_end` check fails during that cycle.
    /// Holds the cycle's length.
    Lap(usize),
    /// The run reaches its time limit without ending or repeating. The program's `at_end` check fails at that
    /// point, and at every later point that the search examined.
    TimeUp,
    /// The run is stopped after the last move and the program's `at_end` check is called, even if messages or
    /// timers are pending. Used only to check puzzle goals.
    Check,
}

impl FailureEnding {
    /// Returns a sentence that explains a run ending in a cycle or at its time limit, or `None` for other
    /// endings.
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
    /// Returns the total number of moves, both the player's and the automatic ones.
    pub fn length(&self) -> usize {
        self.moves.len() + self.rest.len()
    }
}

impl Board {
    /// Returns a copy of the board on which `continuation` has been played from the current position.
    ///
    /// # Errors
    /// Fails if a move is not legal.
    pub fn continued(&self, continuation: &Continuation) -> Result<Self, String> {
        let mut board = self.clone();
        continuation.moves.iter().try_for_each(|made| board.play(*made))?;
        board.lift_limits();
        continuation.rest.iter().try_for_each(|made| board.play(*made))?;
        board.end(continuation.close);
        Ok(board)
    }

    /// Removes the limits on deliveries, timers and the total number of moves, so that a run can be played to
    /// its end.
    pub fn lift_limits(&mut self) {
        (self.left.deliveries, self.left.rings, self.max_moves) = (None, None, usize::MAX);
    }

    /// Ends the run by calling the program's `at_end` check. Does nothing for `FailureEnding::Halt`, where
    /// the last move has already failed.
    pub fn end(&mut self, close: FailureEnding) {
        if close != FailureEnding::Halt && choose_and_step(&Act::End, &mut self.engine).is_ok() {
            self.close = close;
        }
    }

    /// Returns the way in which the run reached its failure.
    pub fn close(&self) -> FailureEnding {
        self.close
    }

    /// Returns the index of the first move of the run's endless cycle, or `None` if the run does not end in
    /// one.
    pub fn cycle_start(&self) -> Option<usize> {
        if let FailureEnding::Lap(moves) = self.close { self.columns.len().checked_sub(moves) } else { None }
    }
}
