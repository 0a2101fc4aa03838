//! The properties of the gossip protocol, [`lightcone_programs::push_gossip`].

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::{say, translated};

use super::crdt::is_saved;
use super::{PropertyState, events, names, running};
use crate::scenes::Evidence;

const PUBLISHES: &str = "publishes ";
const LEARNS: &str = "learns";

/// Returns the events at which news is published, each with its version.
fn publications(trace: &Trace) -> impl DoubleEndedIterator<Item = (EventId, u32)> {
    let read = move |event| Some((event, trace.label_word(event).strip_prefix(PUBLISHES)?.parse().ok()?));
    trace.events().filter_map(read).filter(move |it| is_saved(trace, it.0))
}

/// Checks that every version that a node has learned was published before.
pub(super) fn integrity(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let published = Vec::from_iter(publications(trace));
    let is_invented = |&event: &EventId| {
        !published
            .iter()
            .any(|&(earlier, version)| earlier < event && Some(version) == trace.label_number(event))
    };
    events(run, EventKind::Local, LEARNS).find(is_invented).map_or(PropertyState::Holds, |event| {
        let node = trace.node(event);
        let version = trace.label_number(event).unwrap_or(0);
        let detail = say!("property.gossip.invented", node = trace.shown_name(node), version);
        PropertyState::Violated(Some(event), detail, vec![node])
    })
}

/// Checks that no running node is behind the latest published version.
pub(super) fn delivery(run: &Evidence<'_>) -> PropertyState {
    let Some((_, version)) = publications(run.trace()).next_back() else {
        return PropertyState::Unknown(translated!("property.gossip.unpublished").to_owned());
    };
    if running(run).next().is_none() {
        return PropertyState::Unknown(translated!("property.all-down").to_owned());
    }
    let known = |node: NodeId| run.memory(node).and_then(|state| state["disk"]["news"].as_u64());
    let behind = Vec::from_iter(running(run).filter(|node| known(*node) < Some(u64::from(version))));
    if behind.is_empty() {
        if running(run).any(|node| known(node) > Some(u64::from(version))) {
            return PropertyState::Unknown(translated!("property.gossip.replaced").to_owned());
        }
        return PropertyState::Holds;
    }
    PropertyState::Pending(say!("property.gossip.behind", names = names(run, &behind)), behind)
}

pub(super) fn last_delivery(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Local, LEARNS).next_back()
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("gossip-integrity", integrity), ("gossip-delivery", delivery)],
    milestones: &[("gossip-delivery", say!("milestone.gossip"), last_delivery)],
    observations: &[],
};
