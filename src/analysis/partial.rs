//! Causality where not everything is visible: a log that lacks events, or a diagram that hides messages.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::Trace;

use crate::Cone;

/// Returns whether the send of `message` is missing from a log with vector clocks. The trace then starts the
/// message at the last logged event before that send, which preserves the causal order.
pub fn lacks_send(trace: &Trace, message: MessageId) -> bool {
    let Some((sent, received)) = trace.sent(message).zip(trace.first_arrival(message)) else { return false };
    let Some(clocks) = trace.stated_clocks(received).filter(|_| !trace.is_suspect(received)) else {
        return false;
    };
    let count = |event: EventId, node: NodeId| {
        let vector = trace.stated_clocks(event).map_or(&[][..], |clocks| clocks.vector);
        vector.iter().find(|(other, _)| *other == node).map_or(0, |(_, count)| *count)
    };
    let receiver = trace.node(received);
    let before = trace.previous(received).map_or(0, |previous| count(previous, receiver));
    // Otherwise another message, or a missing event of the receiver, may have brought the news of a third node.
    let is_only_news = count(received, receiver).checked_sub(before) == Some(1)
        && trace.causes_elsewhere(received).count() == 1;
    clocks.vector.iter().any(|&(node, known)| {
        (node == trace.node(sent) || node != receiver && is_only_news)
            && trace.causes(received).all(|cause| count(cause, node) < known)
    })
}

/// Returns whether `event` is the start or the end of a message for which [`lacks_send`] holds.
pub fn borders_missing_send(trace: &Trace, event: EventId) -> bool {
    trace.message(event).is_some_and(|message| lacks_send(trace, message))
}

/// Returns the causal past and future of `event`, if only the messages whose receive `is_shown` carry anything.
pub fn shown_cones(trace: &Trace, event: EventId, is_shown: &dyn Fn(EventId) -> bool) -> (Cone, Cone) {
    let lane = |event: EventId| trace.node(event).index();
    let (mut past, mut future) = (vec![1..1; trace.nodes()], vec![0..0; trace.nodes()]);
    past[lane(event)].end = trace.own_count(event) + 1;
    for earlier in (0..=event.0).rev().map(EventId) {
        if let Some(sent) = trace.cause_elsewhere(earlier)
            && trace.own_count(earlier) < past[lane(earlier)].end
            && is_shown(earlier)
        {
            past[lane(sent)].end = past[lane(sent)].end.max(trace.own_count(sent) + 1);
        }
    }
    for later in trace.events_from(event.index()) {
        let own = trace.own_count(later);
        let is_reached =
            |sent: EventId| future[lane(sent)].contains(&trace.own_count(sent)) && is_shown(later);
        if !future[lane(later)].is_empty() {
            future[lane(later)].end = own + 1;
        } else if later == event || trace.cause_elsewhere(later).is_some_and(is_reached) {
            future[lane(later)] = own..own + 1;
        }
    }
    past[lane(event)].end -= 1;
    future[lane(event)].start += 1;
    (Cone::of_lanes(past), Cone::of_lanes(future))
}
