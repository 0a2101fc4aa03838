//! The messages of a game.

use lightcone_course::board::{Move, Verb};

use super::{Round, Stamps};

/// What a player does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GameMsg {
    /// Makes a move, if it is offered.
    Play(Move),
    /// Takes back the last move.
    Undo,
    /// Goes to the start of the program on the board. It also ends the healthy run.
    Start,
    /// Plays the healthy run.
    Watch,
    /// Asks for the puzzle's idea, and after that for the next move of a shortest win.
    Hint,
    /// Chooses what the next tap does: deliver, lose, copy or restart.
    Tool(Verb),
    /// Shows a column's cones, rules and lines, or no longer.
    Select(usize),
    /// Turns the full inbox of a lane to a page.
    Page(usize, usize),
    /// Shows stamps.
    Stamps(Stamps),
    /// Replays the winning order on a cure.
    Cure(usize),
    /// Opens a round, once the given program is broken.
    Round(Round),
    /// Takes back all moves after so many.
    Rewind(usize),
    /// Chooses an option of a slot.
    Fill(usize, usize),
    /// Opens the player's own cure.
    Write,
    /// Has the assembled or written cure judged.
    Try,
    /// Ends that search.
    Stop,
    /// Shows the next part of its verdict.
    GoOn,
    /// Skips to the end of a run that plays by itself.
    Finish,
    /// In free play, delivers the oldest message until none waits.
    DeliverRest,
}
