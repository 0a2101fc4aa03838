//! Says why a message was not read in time, or why a node's timeout expired.

use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, Outcome, SpanKind, Trace, defence_fates};
use lightcone_faults::fates::{CUT, PARTITION};
use lightcone_words::{fill, say, translated};

use crate::scenes::Evidence;
use crate::scenes::received::{input_of, is_garbled};

/// Returns whether the receiver has decoded `message` before `event`, or at all if that is `None`.
pub(super) fn is_read(trace: &Trace, message: MessageId, event: Option<EventId>) -> bool {
    let is_in_time = |arrival| event.is_none_or(|event| arrival < event);
    trace.first_arrival(message).is_some_and(is_in_time) && !is_garbled(trace, message)
}

/// Fills the placeholders `sender`, `receiver` and `message` of a translated `clause`.
pub(super) fn about(trace: &Trace, message: MessageId, clause: &str) -> String {
    let label = trace.sent(message).map(|it| trace.spoken_label(it)).unwrap_or_default();
    let [sender, receiver] = [trace.sender(message), trace.receiver(message)].map(|it| trace.shown_name(it));
    fill(clause, &[("sender", sender), ("receiver", receiver), ("message", &label)])
}

/// Describes how an unread `message` was lost up to the time `until`. Returns `None` if it was still on its way.
pub(super) fn loss(trace: &Trace, message: MessageId, until: TrueTime) -> Option<String> {
    let mut clause = None;
    for fate in trace.fate(message).iter().filter(|it| it.at <= until) {
        clause = Some(match (fate.effect, fate.fault) {
            (defence_fates::TIMED_OUT | defence_fates::CLOSED, _) => {
                return Some(about(trace, message, translated!("mishap.closed")));
            }
            ("garbled", _) => translated!("mishap.undecoded"),
            _ if fate.outcome != Outcome::Lost => continue,
            ("node down", _) => translated!("mishap.down"),
            (_, PARTITION | CUT) => translated!("mishap.partition"),
            _ => translated!("mishap.lost"),
        });
    }
    Some(about(trace, message, clause?))
}

/// Describes a pause or an outage of `node` that overlaps the time from `from` to `to`.
pub(super) fn stoppage(trace: &Trace, node: NodeId, from: TrueTime, to: TrueTime) -> Option<String> {
    trace.spans().find_map(|span| {
        let is_own = span.nodes == [node] && span.from <= to && span.to.is_none_or(|end| from <= end);
        match span.kind {
            SpanKind::Pause if is_own => Some(say!("mishap.was-paused", node = trace.shown_name(node))),
            SpanKind::Outage if is_own => Some(say!("mishap.was-down", node = trace.shown_name(node))),
            _ => None,
        }
    })
}

/// Returns whether the user fired the timer that is, or has caused, `event`.
pub(super) fn is_forced(run: &Evidence<'_>, event: EventId) -> bool {
    let (trace, node) = (run.trace(), run.trace().node(event));
    let Some(timeout) = input_of(trace, event) else { return false };
    // An earlier action has fired an earlier timer, or was cancelled by a crash.
    let mut earlier = std::iter::successors(trace.previous(timeout), |it| trace.previous(*it));
    let last = earlier.find(|it| matches!(trace.kind(*it), EventKind::Timer | EventKind::Crash));
    let turns = last.map_or(0, |it| trace.turn_of(it))..trace.turn_of(timeout);
    let mut actions = run.engine.tape().actions().iter();
    actions.any(|it| it.act == Act::Timeout(node) && turns.contains(&it.after_turn))
}

/// Explains why `node` had not heard from `peer` by `event`. `is_relevant` selects the send events of the
/// messages that it awaited, and of its requests for them.
pub(super) fn silence(
    run: &Evidence<'_>,
    event: EventId,
    [node, peer]: [NodeId; 2],
    is_relevant: &dyn Fn(EventId) -> bool,
) -> Option<String> {
    let (trace, now) = (run.trace(), run.trace().at(event));
    // For replies and for requests, the first message that is unread and has not been superseded.
    let (mut unread, mut since) = ([None; 2], TrueTime::ZERO);
    for message in trace.message_ids() {
        let ends = [trace.sender(message), trace.receiver(message)];
        let Some(direction) = [[peer, node], [node, peer]].iter().position(|it| *it == ends) else {
            continue;
        };
        let Some(sent) = trace.sent(message).filter(|it| *it < event && is_relevant(*it)) else { continue };
        let is_read = is_read(trace, message, Some(event));
        unread[direction] = if is_read { None } else { unread[direction].or(Some(message)) };
        if is_read || since == TrueTime::ZERO {
            since = trace.at(sent);
        }
    }
    let mut unread = unread.into_iter().flatten();
    let is_early = trace.kind(event) == EventKind::Timer && is_forced(run, event);
    stoppage(trace, peer, now, now)
        .or_else(|| unread.clone().find_map(|message| loss(trace, message, now)))
        .or_else(|| stoppage(trace, peer, since, now))
        .or_else(|| stoppage(trace, node, since, now))
        .or_else(|| is_early.then(|| translated!("mishap.forced").to_owned()))
        .or_else(|| Some(about(trace, unread.next()?, translated!("mishap.late"))))
}
