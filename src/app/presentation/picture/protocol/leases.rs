//! Shows who holds a protocol's lease, and when it expires.

use lightcone_diagram::words::rough;
use lightcone_diagram::{Spotlight, Staging};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, NoteKind, Trace, Widget};
use lightcone_words::say;

/// Gives each of `holders` one colour: on its messages, band and card, and on the values that it writes. The lock's
/// own band already has that colour, because it is numbered by the holder's index.
pub(super) fn colour(trace: &Trace, holders: &[&str], staging: &mut Staging<'_>) {
    let nodes =
        Vec::from_iter(NodeId::first(trace.nodes()).filter(|node| holders.contains(&trace.name(*node))));
    let colour = |node: NodeId| nodes.contains(&node).then_some(u32::from(node.0));
    for state in &mut staging.key_states {
        let mut events = state.events.clone().map(|index| EventId(index as u32));
        let cause = events.find_map(|event| trace.cause_elsewhere(event));
        state.colour = colour(state.node).or_else(|| colour(trace.node(cause?)));
    }
    for card in &mut staging.cards {
        for row in &mut card.rows {
            if let Widget::Value(item) = &mut row.widget
                && item.colour.is_some()
            {
                let named = nodes.iter().find(|node| trace.shown_name(**node) == item.text);
                item.colour = colour(named.copied().unwrap_or(card.node));
            }
        }
    }
    staging.coloured_nodes = nodes;
}

/// Labels the expiries among the events `shown`, and says when the current lease is due to expire.
pub(super) fn label_expiry(engine: &Engine, lock: &str, shown: &[EventId], light: &mut Spotlight) {
    let trace = engine.trace();
    let is_own = |node: NodeId| trace.name(node) == lock;
    let leases = Vec::from_iter(trace.notes().filter(|it| it.kind == NoteKind::Stretch && is_own(it.node)));
    let mut events = shown.iter().copied().filter(|event| is_own(trace.node(*event)));
    for event in events.clone().filter(|event| trace.kind(*event) == EventKind::Timer) {
        if leases.iter().any(|lease| lease.to == Some(trace.at(event))) {
            light.tags.entry(event).or_insert_with(|| say!("lease.expires").to_owned());
        }
    }
    if let Some(lease) = leases.last()
        && let (None, Some(holder)) = (lease.to, lease.number)
        && let Some((.., left)) = engine.timers(lease.node).next()
        && let Some(event) = events.find(|it| trace.at(*it) >= lease.from && trace.message(*it).is_some())
    {
        let (node, at) = (trace.shown_name(NodeId(holder as u16)), rough(Duration((engine.now() + left).0)));
        light.tags.entry(event).or_insert_with(|| say!("lease.expires-at", node, at));
    }
}
