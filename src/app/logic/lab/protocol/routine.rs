//! Chooses the routine events that a protocol's diagram hides, such as idle heartbeats and disk writes.

mod replays;

use std::collections::{BTreeMap, BTreeSet};

use lightcone_diagram::{EventFilter, defended, is_left_out};
use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, Trace};

/// Maximum number of consecutive routine messages on one link that are shown because a fault struck them.
/// Without a limit, the heartbeats to a crashed node would fill the picture.
const MAX_STREAK: usize = 2;

/// Returns a filter that hides the events matching `patterns`, disk writes, and timers and eavesdropping
/// without a visible effect.
///
/// It keeps the events that `is_kept` accepts, the message `named`, messages whose arrival has a visible effect,
/// and messages that were lost, altered, sent by an attacker or replayed by it. Attackers are the nodes from index
/// `nodes` on.
pub(super) fn filter(
    trace: &Trace,
    patterns: &[String],
    nodes: usize,
    named: Option<MessageId>,
    is_kept: &dyn Fn(EventId) -> bool,
) -> EventFilter {
    let is_attack = |it: &MessageId| trace.sent(*it).is_none_or(|sent| trace.node(sent).index() >= nodes);
    let attacks = BTreeSet::from_iter(trace.message_ids().filter(is_attack));
    let mut streaks = BTreeMap::new();
    let is_routine = |message: MessageId| {
        let streak = streaks.entry((trace.sender(message), trace.receiver(message))).or_insert(0);
        *streak = if attacks.contains(&message) || is_damaged(trace, message) { *streak + 1 } else { 0 };
        named != Some(message)
            && !(1..=MAX_STREAK).contains(&*streak)
            && trace.sent(message).is_some_and(|sent| is_left_out(trace, patterns, sent))
    };
    let mut routine = Vec::from_iter(trace.message_ids().map(is_routine));
    for message in trace.events().filter(|event| is_kept(*event)).filter_map(|event| trace.message(event)) {
        routine[message.index()] = false;
    }
    let mut hidden = vec![false; trace.len()];
    // The first pass finds the routine messages with a visible effect, and the second shows all their arrivals.
    for _ in 0..2 {
        // Going backwards, this is the next visible event.
        let mut next: Option<EventId> = None;
        for event in trace.events().rev() {
            let effect = next.filter(|next| trace.turn_of(*next) == trace.turn_of(event));
            let has_effect = effect.is_some();
            if let Some(message) = trace.message(event)
                && effect.is_some_and(|effect| is_reaction(trace, event, effect))
            {
                routine[message.index()] = false;
            }
            hidden[event.index()] = match (trace.kind(event), trace.message(event)) {
                _ if is_kept(event) => false,
                (EventKind::Receive, Some(message)) if trace.node(event) != trace.receiver(message) => {
                    routine[message.index()] || !(has_effect || named == Some(message))
                }
                (EventKind::Send | EventKind::Receive, Some(message)) => routine[message.index()],
                (EventKind::Write, _) => true,
                (EventKind::Timer, _) if !has_effect || trace.node(event).index() >= nodes => true,
                _ => is_left_out(trace, patterns, event),
            };
            if !hidden[event.index()] {
                next = Some(event);
            }
        }
    }
    replays::show_originals(trace, nodes, &mut hidden);
    EventFilter::new(hidden)
}

/// Returns whether `event` is an arrival, and `later`, an event of the same turn, is its node's reaction.
fn is_reaction(trace: &Trace, event: EventId, later: EventId) -> bool {
    trace.kind(event) == EventKind::Receive
        && trace.node(later) == trace.node(event)
        && trace.kind(later).is_noticed()
        && !matches!(trace.kind(later), EventKind::Receive | EventKind::Restart)
}

fn is_damaged(trace: &Trace, message: MessageId) -> bool {
    let is_altered =
        |event: EventId| trace.received_payload(event).is_some_and(|it| it != trace.payload(message));
    trace.first_arrival(message).is_some_and(is_altered)
        || trace
            .fate(message)
            .iter()
            .any(|entry| defended::is_drawn(trace, entry) || entry.effect == lightcone_faults::fates::GARBLED)
}
