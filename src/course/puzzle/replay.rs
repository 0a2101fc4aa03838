//! Replays a game's moves against a different program.

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;

use super::healthy;
use crate::board::{Board, Column, MAX_MOVES, Message, Move};

/// The result of replaying a game's moves against a different program and then finishing the run.
pub struct Replay {
    /// The game state at the end of the replay.
    pub end: Board,
    /// Whether every move could be played in its original order.
    pub fits: bool,
    /// The index of the replayed move that corresponds to the original game's last move. Any later moves only
    /// finish the run. `None` if the original moves could not be played in order.
    pub order_end: Option<usize>,
}

impl Replay {
    /// Replays the moves of `game` from the state `start`, which may belong to a fixed version of the
    /// program.
    ///
    /// A fix may add fields and messages. Messages are therefore matched by their link, their enum variant
    /// and the number of earlier such messages. If a move is not yet possible, the replay first plays message
    /// variants and timers that `game` never had. A move that is still impossible is deferred until it
    /// becomes possible.
    ///
    /// After the last move, the run continues without faults (see [`healthy`]). Messages that `game` left
    /// undelivered are delayed until the end, but only if the run passes both with and without that delay.
    pub fn of(game: &Board, start: &Board) -> Self {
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
                && board.play(same.map_or(column.made, |it| column.made.with_message(it.name))).is_ok()
        };
        let reach = |board: &Board, column: &Column| {
            let mut ahead = board.clone();
            while !play(&mut ahead, column) {
                let next = ahead.legal_moves().into_iter().find(|offer| is_new(&ahead, *offer))?;
                ahead.play(next).ok()?;
            }
            Some(ahead)
        };
        let (mut board, mut skipped, mut fits) = (start.clone(), Vec::new(), true);
        for column in game.columns() {
            fits &= skipped.is_empty() || board.failed_assertion().is_some();
            skipped.push(column);
            while let Some((nth, ahead)) =
                skipped.iter().enumerate().find_map(|(nth, column)| Some((nth, reach(&board, column)?)))
            {
                skipped.remove(nth);
                board = ahead;
            }
        }
        fits &= skipped.is_empty() || board.failed_assertion().is_some();
        let order_end = board.columns().len().checked_sub(1).filter(|_| fits);
        let withheld = Vec::from_iter(game.waiting().iter().map(|it| identity(game, it)));
        let mut late = board.clone();
        while let Some(next) = late.waiting().iter().find(|it| !withheld.contains(&identity(&late, it)))
            && late.play(Move::Deliver(next.name)).is_ok()
        {}
        // The program may never terminate.
        let is_finite = |end: &Board| end.columns().len() < MAX_MOVES;
        let plain = Some(healthy(&board)).filter(is_finite).unwrap_or(board);
        let late = plain
            .failed_assertion()
            .is_none()
            .then(|| healthy(&late))
            .filter(|it| is_finite(it) && it.failed_assertion().is_none());
        Self { end: late.unwrap_or(plain), fits, order_end }
    }
}

/// Returns the names of the timers that could have fired at any point in `game`.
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

/// Returns a key that identifies `message` across versions of a program, such as "the second `Ack` from A to
/// B". The `String` is the enum variant's name. The `MessageRef` counts only messages of that variant on that
/// link.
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
