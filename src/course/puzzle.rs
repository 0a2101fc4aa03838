//! Games that follow from a puzzle's own: the healthy run, the marks of the cause, and the winning order on a cure.

pub mod assertions;
mod guarded;
mod lint;
mod referee;

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;

pub use self::guarded::variation_in_words;
pub use self::lint::{Examined, lint_puzzles};
pub use self::referee::{Attack, Referee, Ruling, has_handler_failed};
use crate::board::{Board, Column, MAX_MOVES, Message, Move, Verb};
use crate::lesson::puzzle::{Version, run_of};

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

/// The index of a game's last move that ran the guilty rule.
pub fn guilty_move(version: &Version, game: &Board) -> Option<usize> {
    let rule = version.guilty?;
    (0..game.columns().len())
        .rev()
        .find(|column| version.rules_that_ran(&game.lines(*column)).contains(&rule))
}

/// The order of a game on another program, played to its end, and whether each move could be made in its turn.
///
/// A message is known by its link, its variant and how many such were sent before, since a cure may add fields and messages.
/// Where a move has to wait for variants or timers that the game never had, those come first. A move that still cannot be
/// made follows once it can. After the order, the run goes on as a [`healthy`] one.
pub fn replayed(game: &Board, start: &Board) -> (Board, bool) {
    let (trace, timers) = (game.engine().trace(), timers(game));
    let is_new = |board: &Board, offer: Move| match offer {
        Move::Deliver(name) => board.waiting().iter().filter(|it| it.name == name).any(|message| {
            let mut sends = trace.message_ids().filter_map(|id| trace.sent(id));
            sends.all(|sent| trace.label_word(sent) != message.kind)
        }),
        Move::Ring(node) => board.timer(node).is_some_and(|name| !timers.contains(&name)),
        _ => false,
    };
    let play = |board: &mut Board, column: &Column| {
        let wanted = column.message.as_ref().map(|message| identity(game, message));
        let same = board.waiting().into_iter().find(|it| Some(identity(board, it)) == wanted);
        wanted.is_some() == same.is_some()
            && board.play(same.map_or(column.made, |it| column.made.on(it.name))).is_ok()
    };
    let reach = |board: &Board, column: &Column| {
        let mut ahead = board.clone();
        while !play(&mut ahead, column) {
            let next = ahead.offers().into_iter().find(|offer| is_new(&ahead, *offer))?;
            ahead.play(next).ok()?;
        }
        Some(ahead)
    };
    let (mut board, mut skipped, mut fits) = (start.clone(), Vec::new(), true);
    for column in game.columns() {
        fits &= skipped.is_empty() || board.harm().is_some();
        skipped.push(column);
        while let Some((nth, ahead)) =
            skipped.iter().enumerate().find_map(|(nth, column)| Some((nth, reach(&board, column)?)))
        {
            skipped.remove(nth);
            board = ahead;
        }
    }
    fits &= skipped.is_empty() || board.harm().is_some();
    let ended = healthy(&board);
    // A program may run for ever.
    (if ended.columns().len() < MAX_MOVES { ended } else { board }, fits)
}

/// The names of the timers that could have rung in a game.
fn timers(game: &Board) -> BTreeSet<String> {
    let (mut board, mut moves) = (Board::new(&game.run(), game.budget()), game.moves().into_iter());
    let mut names = BTreeSet::new();
    loop {
        names.extend(NodeId::first(board.engine().setup().nodes.len()).filter_map(|node| board.timer(node)));
        if moves.next().is_none_or(|made| board.play(made).is_err()) {
            return names;
        }
    }
}

/// A message's name with the count of its variant on its link in place of its number, and that variant.
fn identity(board: &Board, message: &Message) -> (lightcone_engine::sim::MessageRef, String) {
    let (trace, mut name) = (board.engine().trace(), message.name);
    let earlier = trace.message_ids().filter(|id| {
        (trace.sender(*id), trace.receiver(*id)) == (name.from, name.to)
            && trace.nth(*id) < name.nth
            && trace.sent(*id).is_some_and(|sent| trace.label_word(sent) == message.kind)
    });
    name.nth = earlier.count() as u32;
    (name, message.kind.clone())
}
