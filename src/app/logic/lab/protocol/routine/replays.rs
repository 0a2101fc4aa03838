//! Keeps the causes of an attacker's messages in a protocol's diagram.
//!
//! Cones and timestamps count only what the diagram shows. A replay would thus be concurrent with its original if
//! the arrow on which the attacker overheard it were hidden.

use lightcone_engine::base::{EventId, MessageId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_faults::fates::POSES_AS;

/// Shows the overheard message behind each visible message of an attacker. `hidden` has a flag for each event, and
/// attackers are the nodes from index `nodes` on.
pub(super) fn show_originals(trace: &Trace, nodes: usize, hidden: &mut [bool]) {
    // The arrivals at an attacker that have not been replayed yet, oldest first.
    let mut overheard: Vec<(EventId, MessageId)> = Vec::new();
    for event in trace.events().filter(|event| trace.node(*event).index() >= nodes) {
        let Some(message) = trace.message(event) else { continue };
        if trace.kind(event) == EventKind::Receive {
            overheard.push((event, message));
            continue;
        }
        // A forgery follows no timer, and has no original.
        if trace.previous(event).is_none_or(|previous| trace.kind(previous) != EventKind::Timer) {
            continue;
        }
        // An attacker replays in the order of hearing, and poses as the original's sender. An altered copy
        // matches only by these two ends.
        let posed = trace.fate(message).iter().find(|it| it.effect == POSES_AS).map(|it| it.size);
        let has_same_ends = |it: MessageId| {
            posed == Some(trace.sender(it).0.into()) && trace.receiver(it) == trace.receiver(message)
        };
        let is_copied = |it: MessageId| has_same_ends(it) && trace.payload(it) == trace.payload(message);
        let place = overheard.iter().position(|it| is_copied(it.1));
        let Some(place) = place.or_else(|| overheard.iter().position(|it| has_same_ends(it.1))) else {
            continue;
        };
        let (arrival, original) = overheard.remove(place);
        if !hidden[event.index()] {
            for shown in trace.arrivals(original).into_iter().chain(trace.sent(original)).chain([arrival]) {
                hidden[shown.index()] = false;
            }
        }
    }
}
