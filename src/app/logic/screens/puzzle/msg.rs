//! The messages that `Game::update` handles.

use lightcone_course::board::{Move, MoveKind};

use super::{Round, Stamps};

/// A player's action in a game.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GameMsg {
    /// Plays a move, if it is available.
    Play(Move),
    /// Undoes the last move.
    Undo,
    /// Restarts the program on the board. This also ends the fault-free demonstration.
    Start,
    /// Plays the fault-free demonstration run.
    Watch,
    /// Asks for a hint: first the puzzle's general idea, then the next move of a shortest win.
    Hint,
    /// Chooses what the next tap does: deliver, lose, copy or restart.
    Tool(MoveKind),
    /// Selects or deselects the played move with this index. Selecting a move highlights its causal past and
    /// future, and the rules and source lines that it executed.
    Select(usize),
    /// Shows another page of an overflowing inbox, given as (lane, page).
    Page(usize, usize),
    /// Chooses which timestamps are shown.
    Stamps(Stamps),
    /// Replays the winning moves on the fix with this index.
    Cure(usize),
    /// Opens a round. Requires that the original program has been broken.
    Round(Round),
    /// Keeps this many moves and undoes the rest.
    Rewind(usize),
    /// Chooses an option for a slot of the fix, given as (slot, option).
    Fill(usize, usize),
    /// Opens the editor for the player's own fix.
    Write,
    /// Starts verifying the assembled or written fix.
    Try,
    /// Cancels the verification of the fix.
    Stop,
    /// Shows the next part of the fix's verdict, or continues free play after its goal.
    GoOn,
    /// Skips to the end of an automatic run.
    Finish,
    /// In free play, repeatedly delivers the oldest pending message until none is left.
    DeliverRest,
}
