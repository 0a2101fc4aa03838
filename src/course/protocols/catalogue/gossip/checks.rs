//! The properties of the gossip protocol, [`lightcone_programs::push_gossip`].

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::{say, translated};

use super::crdt::is_saved;
use super::observations::Values;
use super::{PropertyState, absence, events, first_waiting, names, reachable, running, servers};
use crate::scenes::Evidence;

const PUBLISHES: &str = "publishes ";
const LEARNS: &str = "learns";

/// Returns the events at which news is published, each with its version.
fn publications(trace: &Trace) -> impl DoubleEndedIterator<Item = (EventId, u32)> {
    let read = move |event| Some((event, trace.label_word(event).strip_prefix(PUBLISHES)?.parse().ok()?));
    trace.events().filter_map(read).filter(move |it| is_saved(trace, it.0))
}

/// Returns the first publication of the highest version. A source that accepts old news can repeat a version.
fn latest_publication(trace: &Trace) -> Option<(EventId, u32)> {
    publications(trace).rev().max_by_key(|it| it.1)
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
    let Some((_, version)) = latest_publication(run.trace()) else {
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

/// Splits the nodes into those that have, and those that lack, the latest news, whether they are running or not.
fn informed(run: &Evidence<'_>) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let trace = run.trace();
    let (publication, version) = latest_publication(trace)?;
    let has_learned = |node| {
        events(run, EventKind::Local, LEARNS)
            .any(|it| trace.node(it) == node && trace.label_number(it) >= Some(version))
    };
    Some(servers(run).into_iter().partition(|node| *node == trace.node(publication) || has_learned(*node)))
}

/// Describes the nodes that have the latest news, if they are all `absent`.
fn stranded_news(run: &Evidence<'_>) -> Option<Values> {
    let (holders, _) = informed(run)?;
    if running(run).any(|node| holders.contains(&node)) {
        return None;
    }
    Some(vec![("absent", absence::stopped(run, &holders)?)])
}

/// Names the reason for which a node that is behind hears from none of the running nodes with the news that have
/// tried to tell it.
fn absent_informants(run: &Evidence<'_>) -> Option<Values> {
    let (trace, node) = (run.trace(), first_waiting(&delivery(run))?);
    let (holders, _) = informed(run)?;
    let has_tried =
        |from| trace.message_ids().any(|it| (trace.sender(it), trace.receiver(it)) == (from, node));
    let reached = reachable(run, node);
    let informants =
        running(run).filter(|it| holders.contains(it) && (has_tried(*it) || !reached.contains(it)));
    absence::shortfall(run, node, &Vec::from_iter(informants), 1)
}

/// Names the running nodes that have had the latest news, but have `regressed` to an older version.
fn overwritten_news(run: &Evidence<'_>) -> Option<Values> {
    let PropertyState::Pending(_, mut behind) = delivery(run) else { return None };
    let (holders, _) = informed(run)?;
    behind.retain(|node| holders.contains(node));
    (!behind.is_empty()).then(|| vec![("regressed", names(run, &behind))])
}

/// Describes the nodes that are `absent`, and lack the latest news.
fn lagging_nodes(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("absent", absence::stopped(run, &informed(run)?.1)?)])
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("gossip-integrity", integrity), ("gossip-delivery", delivery)],
    milestones: &[("gossip-delivery", say!("milestone.gossip"), last_delivery)],
    observations: &[
        ("stranded-news", super::Naming(stranded_news)),
        ("absent-informants", super::Naming(absent_informants)),
        ("overwritten-news", super::Naming(overwritten_news)),
        ("lagging-nodes", super::Naming(lagging_nodes)),
    ],
    ..super::Table::EMPTY
};
