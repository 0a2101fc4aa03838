//! Finds undelivered messages that contributed to a failure: had one been delivered earlier, the same moves
//! would not have failed.

use lightcone_course::board::{Board, Column, FailureEnding, Message, Move};

/// Maximum number of moves replayed in one search, so that drawing a long game does not block the page.
const MAX_REPLAYED: usize = 600;

/// Returns the undelivered messages that contributed to the game's failure, oldest first.
pub(super) fn of(game: &Board) -> Vec<Message> {
    // An endless run fails even though every message is delivered.
    if game.failed_assertion().is_none() || game.close() != FailureEnding::Halt || game.is_quiet() {
        return Vec::new();
    }
    let direct = causes(game, false);
    if direct.is_empty() { causes(game, true) } else { direct }
}

/// Returns the undelivered messages that would have prevented the failure if delivered earlier. If
/// `with_reply` is set, looks for requests whose reply could have arrived before the sender timed out or
/// restarted.
fn causes(game: &Board, with_reply: bool) -> Vec<Message> {
    let (mut waiting, columns) = (game.waiting(), game.columns());
    let (mut before, mut causes, mut left) =
        (Board::new(&game.run(), game.budget()), Vec::new(), MAX_REPLAYED);
    before.lift_limits();
    for (nth, column) in columns.iter().enumerate() {
        let rest = &columns[nth..];
        let matters = |it: &&Message| match with_reply {
            true => column.node == Some(it.name.from) && column.message.is_none(),
            // Only the message's position relative to its receiver's moves matters.
            false => column.node == Some(it.name.to) || rest.len() == 1,
        };
        for message in waiting.iter().filter(matters) {
            if message.sent_at <= nth && !causes.contains(&message.name) && rest.len() <= left {
                left -= rest.len();
                causes.extend(avoids_harm(before.clone(), message, with_reply, rest).then_some(message.name));
            }
        }
        if before.play(column.made).is_err() {
            break;
        }
    }
    waiting.retain(|message| causes.contains(&message.name));
    waiting
}

fn avoids_harm(mut board: Board, early: &Message, with_reply: bool, rest: &[Column]) -> bool {
    let moves = board.columns().len();
    if board.play(Move::Deliver(early.name)).is_err() {
        return false;
    }
    let is_reply = |it: &Message| with_reply && it.sent_at > moves && it.name.to == early.name.from;
    if let Some(reply) = board.waiting().into_iter().find(is_reply) {
        let _ = board.play(Move::Deliver(reply.name));
    }
    for column in rest {
        // The early delivery may have made a move impossible, for example by cancelling a timer.
        let _ = counterpart(&board, column).map(|made| board.play(made));
    }
    board.failed_assertion().is_none()
}

/// Returns the move on `board` that best matches `column`, a move from a slightly different run. The
/// corresponding message may have a different number or content.
fn counterpart(board: &Board, column: &Column) -> Option<Move> {
    let Some(own) = &column.message else { return Some(column.made) };
    let on_link =
        board.waiting().into_iter().filter(|it| (it.name.from, it.name.to) == (own.name.from, own.name.to));
    let likest = on_link.min_by_key(|it| (it.kind != own.kind, it.text != own.text, it.name != own.name))?;
    Some(column.made.with_message(likest.name))
}
