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

const KOUROU: NodeId = NodeId(0);
const SVALBARD: NodeId = NodeId(1);
const VEGA: NodeId = NodeId(2);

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
    if let Some((send, node)) = reused_number(run) {
        let [origin, name] = [run.trace().node(send), node].map(|it| run.trace().shown_name(it));
        let detail = say!("property.broadcast.reused", origin, node = name);
        return PropertyState::Violated(Some(send), detail, vec![node]);
    }
    let delivered = |node| run.state::<Member>(node).into_iter().flat_map(Member::delivered);
    let all = Vec::from_iter(running(run).flat_map(delivered));
    if all.is_empty() {
        return PropertyState::Unknown(translated!("property.broadcast.none").to_owned());
    }
    let is_behind = |node: &NodeId| all.iter().any(|id| delivered(*node).all(|own| own != *id));
    waiting(run, running(run).filter(is_behind).collect())
}

/// Finds a new target with the ID of another target, and a node that had delivered that other one. Only an origin that
/// does not save its log can reuse an ID.
fn reused_number(run: &Evidence<'_>) -> Option<(EventId, NodeId)> {
    let trace = run.trace();
    if run.engine.overruled() == 0 {
        return None;
    }
    events(run, EventKind::Local, READS).find_map(|delivery| {
        let (id, node) = (broadcast_id(run, delivery)?, trace.node(delivery));
        let sent = trace.sent(trace.message(delivery)?)?;
        let target = trace.label_number(sent);
        let is_namesake = |send: &EventId| {
            *send > sent && trace.label_number(*send) != target && broadcast_id(run, *send) == Some(id)
        };
        let mut sends = events(run, EventKind::Send, TARGET).filter(|it| trace.node(*it) == id.0);
        let send = sends.find(is_namesake)?;
        let has_forgotten = trace
            .events_from(delivery.index())
            .any(|it| trace.node(it) == node && trace.kind(it) == EventKind::Crash);
        (!has_forgotten).then_some((send, node))
    })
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

/// Returns the event at which the origin of the broadcast `id` first sent it.
fn first_send(run: &Evidence<'_>, id: BroadcastId) -> Option<EventId> {
    let mut sends = events(run, EventKind::Send, TARGET).chain(events(run, EventKind::Send, POINT));
    sends.find(|it| broadcast_id(run, *it) == Some(id))
}

/// Returns whether Vega received its last command to point before the target that caused it.
pub(super) fn has_point_overtaken_target(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let arrival = |delivery| trace.first_arrival(trace.message(delivery)?);
    let reads = |node| events(run, EventKind::Local, READS).filter(move |it| trace.node(*it) == node);
    let has_overtaken = |point| {
        let answer = first_send(run, broadcast_id(run, point)?)?;
        let cause = broadcast_id(run, reads(SVALBARD).rfind(|it| *it < answer)?);
        let target = reads(VEGA).find(|it| broadcast_id(run, *it) == cause)?;
        Some(arrival(point)? < arrival(target)?)
    };
    let point = events(run, EventKind::Local, POINTS).next_back();
    point.is_some_and(|it| trace.node(it) == VEGA && has_overtaken(it) == Some(true))
}

/// Returns whether `send` repeats a broadcast for lack of an acknowledgement. A node that has restarted also repeats
/// those whose acknowledgements it has forgotten.
fn is_overdue_resend(run: &Evidence<'_>, send: EventId) -> bool {
    let trace = run.trace();
    let mut earlier = std::iter::successors(Some(send), |it| trace.previous(*it));
    trace.message(send).is_some_and(|it| trace.is_retry(it))
        && earlier.all(|it| trace.kind(it) != EventKind::Restart)
}

fn is_target_resent(run: &Evidence<'_>) -> bool {
    events(run, EventKind::Send, TARGET).any(|it| is_overdue_resend(run, it))
}

fn is_forwarded_by_svalbard(run: &Evidence<'_>) -> bool {
    events(run, EventKind::Send, TARGET).any(|it| {
        let is_foreign = broadcast_id(run, it).is_some_and(|id| id.0 != SVALBARD);
        run.trace().node(it) == SVALBARD && is_foreign && is_overdue_resend(run, it)
    })
}

/// Names two broadcasts that `one` node delivered as `first` and `second`, and an `other` in the opposite order. While
/// causal order holds, they must be concurrent.
fn differing_orders(run: &Evidence<'_>) -> Option<Values> {
    let order = |node| Vec::from_iter(run.state::<Member>(node).into_iter().flat_map(Member::delivered));
    let label = |id| Some(run.trace().spoken_label(first_send(run, id)?));
    for (one, other) in [(KOUROU, SVALBARD), (KOUROU, VEGA), (SVALBARD, VEGA)] {
        let (mut own, mut theirs) = (order(one), order(other));
        own.retain(|id| theirs.contains(id));
        theirs.retain(|id| own.contains(id));
        if let Some((first, second)) = own.into_iter().zip(theirs).find(|(own, theirs)| own != theirs) {
            let (one, other) = (names(run, &[one]), names(run, &[other]));
            return Some(vec![
                ("one", one),
                ("other", other),
                ("first", label(first)?),
                ("second", label(second)?),
            ]);
        }
    }
    None
}

/// Names the reason for which a node that is behind hears from none of those that have delivered what it lacks.
fn absent_members(run: &Evidence<'_>) -> Option<Values> {
    let node = first_waiting(&delivered(run))?;
    let delivered = |node| run.state::<Member>(node).into_iter().flat_map(Member::delivered);
    let is_ahead = |other: &NodeId| delivered(*other).any(|id| delivered(node).all(|own| own != id));
    absence::shortfall(run, node, &Vec::from_iter(running(run).filter(is_ahead)), 1)
}

/// Names a `broadcast` that a waiting `member` lacks, and last received before it restarted.
fn forgotten_broadcast(run: &Evidence<'_>) -> Option<Values> {
    let (trace, node) = (run.trace(), first_waiting(&delivered(run))?);
    let own = |kind| trace.events().filter(move |it| trace.node(*it) == node && trace.kind(*it) == kind);
    let restart = own(EventKind::Restart).next_back()?;
    let delivered = |node| run.state::<Member>(node).into_iter().flat_map(Member::delivered);
    let id = running(run).flat_map(delivered).find(|id| {
        let arrival = own(EventKind::Receive).rfind(|it| broadcast_id(run, *it) == Some(*id));
        arrival.is_some_and(|it| it < restart) && delivered(node).all(|it| it != *id)
    })?;
    Some(vec![("member", names(run, &[node])), ("broadcast", trace.spoken_label(first_send(run, id)?))])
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
        ("forgotten-broadcast", super::Naming(forgotten_broadcast)),
        ("missed-broadcast", super::Naming(missed)),
        ("differing-orders", super::Naming(differing_orders)),
        ("resent-target", super::Plain(is_target_resent)),
        ("forwarded-by-svalbard", super::Plain(is_forwarded_by_svalbard)),
        ("all-delivered", super::Plain(is_all_delivered)),
        ("point-overtook-target", super::Plain(has_point_overtaken_target)),
    ],
    ..super::Table::EMPTY
};
