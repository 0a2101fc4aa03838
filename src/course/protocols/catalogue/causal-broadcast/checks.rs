//! The properties of causal broadcast.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_programs::broadcast::reliable::{BroadcastId, Member, Message};
use lightcone_programs::broadcast::{POINT, POINTS, READS, TARGET};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_waiting, names, running, waiting};
use crate::scenes::received::sent_message;
use crate::scenes::{Evidence, read_before_its_cause};

pub(super) fn causal_order(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    read_before_its_cause(run, |node| !run.engine.is_agent(node)).map_or(PropertyState::Holds, |event| {
        let node = trace.node(event);
        PropertyState::Violated(
            Some(event),
            say!("property.broadcast.early", node = trace.shown_name(node)),
            vec![node],
        )
    })
}

/// Checks that no delivered message was altered on its way.
pub(super) fn integrity(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let is_altered = |delivery: &EventId| {
        trace.message(*delivery).is_some_and(|message| {
            let received = trace.first_arrival(message).and_then(|it| trace.received_payload(it));
            received.is_some_and(|payload| payload != trace.payload(message))
        })
    };
    let deliveries = events(run, EventKind::Local, READS).chain(events(run, EventKind::Local, POINTS));
    deliveries.filter(is_altered).min().map_or(PropertyState::Holds, |event| {
        let node = trace.node(event);
        PropertyState::Violated(
            Some(event),
            say!("property.broadcast.altered", node = trace.shown_name(node)),
            vec![node],
        )
    })
}

/// Checks that every running node has delivered whatever any running node has delivered.
pub(super) fn delivered(run: &Evidence<'_>) -> PropertyState {
    let delivered = |node| run.state::<Member>(node).into_iter().flat_map(Member::delivered);
    let all = Vec::from_iter(running(run).flat_map(delivered));
    if all.is_empty() {
        return PropertyState::Unknown(translated!("property.broadcast.none").to_owned());
    }
    let is_behind = |node: &NodeId| all.iter().any(|id| delivered(*node).all(|own| own != *id));
    waiting(run, running(run).filter(is_behind).collect())
}

pub(super) fn last_delivery(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Local, READS).chain(events(run, EventKind::Local, POINTS)).max()
}

/// Returns the ID of the broadcast that `event` sends or delivers.
fn broadcast_id(run: &Evidence<'_>, event: EventId) -> Option<BroadcastId> {
    let Message::Broadcast(broadcast) = sent_message(run.trace(), event)? else { return None };
    Some(broadcast.id())
}

/// Finds the first broadcast that some nodes have not delivered. Returns its send event and those nodes.
fn first_missed(run: &Evidence<'_>) -> Option<(EventId, Vec<NodeId>)> {
    let deliveries = events(run, EventKind::Local, READS).chain(events(run, EventKind::Local, POINTS));
    let delivered = Vec::from_iter(deliveries.map(|it| (run.trace().node(it), broadcast_id(run, it))));
    let sends = events(run, EventKind::Send, TARGET).chain(events(run, EventKind::Send, POINT));
    let missed = sends.filter_map(|send| {
        let id = broadcast_id(run, send)?;
        let lacks = |node: &NodeId| *node != id.0 && !delivered.contains(&(*node, Some(id)));
        Some((send, Vec::from_iter(NodeId::first(run.engine.setup().nodes.len()).filter(lacks))))
    });
    missed.filter(|it| !it.1.is_empty()).min_by_key(|it| it.0)
}

/// Names a `broadcast` and the nodes, running or not, that are `missing` it.
pub(super) fn missed(run: &Evidence<'_>) -> Option<Values> {
    let (send, nodes) = first_missed(run)?;
    Some(vec![("broadcast", run.trace().spoken_label(send)), ("missing", names(run, &nodes))])
}

/// Returns whether every node, running or not, has delivered every broadcast.
pub(super) fn is_all_delivered(run: &Evidence<'_>) -> bool {
    first_missed(run).is_none()
}

/// Returns whether a node received its last command to point before the target that caused it.
pub(super) fn has_point_overtaken_target(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let Some(point) = events(run, EventKind::Local, POINTS).next_back() else { return false };
    // The nth target causes the nth command.
    let number = |event| broadcast_id(run, event).map(|id| id.1);
    let target = events(run, EventKind::Local, READS)
        .find(|it| trace.node(*it) == trace.node(point) && number(*it) == number(point));
    let arrival = |delivery| trace.first_arrival(trace.message(delivery)?);
    arrival(point).zip(target.and_then(arrival)).is_some_and(|(point, target)| point < target)
}

/// Names the reason for which a node that is behind hears from none of those that have delivered what it lacks.
fn absent_members(run: &Evidence<'_>) -> Option<Values> {
    let node = first_waiting(&delivered(run))?;
    let delivered = |node| run.state::<Member>(node).into_iter().flat_map(Member::delivered);
    let is_ahead = |other: &NodeId| delivered(*other).any(|id| delivered(node).all(|own| own != id));
    absence::shortfall(run, node, &Vec::from_iter(running(run).filter(is_ahead)), 1)
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[
        ("broadcast-causal-order", causal_order),
        ("broadcast-integrity", integrity),
        ("broadcast-delivered", delivered),
    ],
    milestones: &[("broadcast-delivered", say!("milestone.broadcast"), last_delivery)],
    observations: &[
        ("absent-members", super::Naming(absent_members)),
        ("missed-broadcast", super::Naming(missed)),
        ("all-delivered", super::Plain(is_all_delivered)),
        ("point-overtook-target", super::Plain(has_point_overtaken_target)),
    ],
};
