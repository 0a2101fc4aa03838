//! The `broadcast` problem: a variant of `delivery` in which every message goes to all processes, including
//! its sender.

use lightcone_words::{say, translated};

use super::figure::Figure;
use super::{GradeResult, MistakeKind, Order, Task, delivery};
use crate::lettered::Run;

/// Finds the first send that is not a proper broadcast, as
/// `(send event, node with the wrong number of copies)`. A proper broadcast reaches its sender `own_copies`
/// times, and every other node exactly once.
pub(super) fn first_irregular_send(figure: &Figure, own_copies: usize) -> Option<(usize, usize)> {
    let messages = &figure.run.messages;
    let is_stray = |&(send, lane): &(usize, usize)| {
        let copies = messages.iter().filter(|it| it.from == send && figure.lane(it.to) == lane).count();
        copies != if lane == figure.lane(send) { own_copies } else { 1 }
    };
    messages.iter().flat_map(|message| figure.lanes().map(|lane| (message.from, lane))).find(is_stray)
}

pub(super) fn task(figure: &Figure) -> Result<Task, String> {
    match first_irregular_send(figure, 1) {
        Some((send, lane)) => Err(say!(
            "practice.figure.no-broadcast",
            sender = figure.lane_name(send),
            lane = figure.run.lanes[lane]
        )),
        None => delivery::task(figure).map(|_| Task::Broadcast),
    }
}

pub(super) fn mark(figure: &Figure, holds: [Option<bool>; 3], pair: &[usize]) -> GradeResult {
    let Err(mut mistake) = delivery::mark(figure, holds, pair) else { return Ok(()) };
    let mut messages = figure.run.messages.clone();
    messages.retain(|message| figure.lane(message.from) != figure.lane(message.to));
    let without_own = Run { messages, ..figure.run.clone() };
    let mut verdicts = Order::ALL.into_iter().zip(holds);
    if mistake.kind != MistakeKind::Unfinished
        && let Some((order, Some(true))) =
            verdicts.find(|(order, holds)| Some(order.violations(figure).is_empty()) != *holds)
        && order.violations(&Figure::of(&without_own)).is_empty()
    {
        mistake.kind = MistakeKind::OwnCopy;
        mistake.says = [&mistake.says, translated!("practice.broadcast.own-copy")].join(" ");
    }
    Err(mistake)
}
