//! The properties of clients that share a lease.

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, NodeStatus, Note, Role};
use lightcone_programs::lease::counter::{Client, WROTE};
use lightcone_programs::lease::{HOLDS, LENT_TO, RECORD};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_overlap, mishaps, reachable, running, waiting};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

/// Checks that two clients never believe at once that they hold the lease.
pub(super) fn one_holder(run: &Evidence<'_>) -> PropertyState {
    first_overlap(run, HOLDS).map_or(PropertyState::Holds, |(earlier, later)| {
        let [other, node] = [earlier.node, later.node].map(|it| run.trace().shown_name(it));
        PropertyState::Violated(later.began, say!("property.lease.shared", node, other), vec![later.node])
    })
}

/// Checks that every running client has completed an update since the last crash, pause or partition began or
/// ended.
pub(super) fn progress(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let since = trace.spans().map(|span| span.to.unwrap_or(span.from)).max().unwrap_or(TrueTime::ZERO);
    let is_client = |node: &NodeId| !is_service(run, *node) && run.state::<Client>(*node).is_some();
    let mut clients = Vec::from_iter(running(run).filter(is_client));
    if clients.is_empty() {
        return PropertyState::Unknown(translated!("property.lease.none").to_owned());
    }
    let cut_off = clients.iter().copied().find(|client| !reaches_services(run, *client));
    for update in events(run, EventKind::Decide, WROTE).filter(|it| trace.at(*it) > since) {
        clients.retain(|client| *client != trace.node(update));
    }
    // A paused client has not crashed, so its turn is still to come.
    let is_paused = |node: &NodeId| run.engine.status(*node) == NodeStatus::Paused;
    let paused = NodeId::first(run.engine.setup().nodes.len()).filter(is_paused).find(is_client);
    if let Some(node) = paused.filter(|_| clients.is_empty()) {
        return PropertyState::Unknown(say!("property.lease.paused", node = trace.shown_name(node)));
    }
    match cut_off.filter(|_| clients.is_empty()) {
        // The client only finished an update that it had begun, which does not show that it can make another.
        Some(node) => PropertyState::Unknown(say!("property.lease.cut-off", node = trace.shown_name(node))),
        None => waiting(run, clients),
    }
}

/// Returns whether `client` can exchange messages with a running lock service and a running storage node.
fn reaches_services(run: &Evidence<'_>, client: NodeId) -> bool {
    reachable(run, client).into_iter().filter(|node| is_service(run, *node)).count() >= 2
}

fn is_service(run: &Evidence<'_>, node: NodeId) -> bool {
    run.engine.setup().nodes[node.index()].role == Role::Server
}

/// Returns the end of the second update, which is the first that has to wait for the lease.
pub(super) fn second_increment(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Decide, WROTE).nth(1)
}

/// Returns the client of the last completed increment, and the event at which the storage recorded its value.
fn last_increment(run: &Evidence<'_>) -> Option<(NodeId, EventId)> {
    let trace = run.trace();
    let done = events(run, EventKind::Decide, WROTE).next_back()?;
    let is_own = |record: &EventId| {
        let sent = input_of(trace, *record).and_then(|input| trace.cause_elsewhere(input));
        sent.is_some_and(|it| trace.node(it) == trace.node(done))
            && trace.label_number(*record) == trace.label_number(done)
    };
    Some((trace.node(done), events(run, EventKind::Write, RECORD).rfind(is_own)?))
}

/// Returns the lease that the client of the last completed increment held when the storage recorded it.
fn last_lease<'a>(run: &Evidence<'a>) -> Option<Note<'a>> {
    let (client, record) = last_increment(run)?;
    let at = run.trace().at(record);
    run.trace().notes().find(|it| {
        let is_own = it.words == LENT_TO && it.number == Some(client.0.into());
        is_own && it.from <= at && it.to.is_none_or(|to| at < to)
    })
}

pub(super) fn is_increment_stored(run: &Evidence<'_>) -> bool {
    last_increment(run).is_some()
}

pub(super) fn is_increment_under_lease(run: &Evidence<'_>) -> bool {
    last_lease(run).is_some()
}

/// Returns whether the last completed increment was made under a lease that was granted after another expired.
pub(super) fn is_lease_after_expiry(run: &Evidence<'_>) -> bool {
    let Some(lease) = last_lease(run) else { return false };
    let is_before = |it| run.trace().node(it) == lease.node && run.trace().at(it) <= lease.from;
    events(run, EventKind::Timer, "lease over").any(is_before)
}

/// Names the `cause`, if the first of two clients that believed that they held the lease was paused meanwhile.
fn stopped_holder(run: &Evidence<'_>) -> Option<Values> {
    let (earlier, later) = first_overlap(run, HOLDS)?;
    Some(vec![("cause", mishaps::stoppage(run.trace(), earlier.node, later.from, later.from)?)])
}

/// Names the last `writer` whose value was stored after its lease had ended, and the `cause` of the delay.
fn late_write(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    events(run, EventKind::Write, RECORD).rev().find_map(|record| {
        let sent = trace.cause_elsewhere(input_of(trace, record)?)?;
        let writer = trace.node(sent);
        let is_own = |it: &Note<'_>| it.words == LENT_TO && it.number == Some(writer.0.into());
        let lease = trace.notes().rfind(|it| is_own(it) && it.from <= trace.at(sent))?;
        let end = lease.to.filter(|end| *end <= trace.at(record))?;
        let is_relevant = |sent| trace.at(sent) >= lease.from;
        let cause = match events(run, EventKind::Timer, "lease over").find(|it| trace.at(*it) == end) {
            Some(expiry) => mishaps::silence(run, expiry, [trace.node(record), writer], &is_relevant)?,
            // The writer released its lease, because a retransmission had been stored.
            None => mishaps::about(trace, trace.message(sent)?, translated!("mishap.late")),
        };
        Some(vec![("writer", trace.shown_name(writer).to_owned()), ("cause", cause)])
    })
}

/// Names the reason for which a waiting client does not hear from the lock service or the storage.
fn absent_service(run: &Evidence<'_>) -> Option<Values> {
    let PropertyState::Pending(_, clients) = progress(run) else { return None };
    let services =
        Vec::from_iter(NodeId::first(run.engine.setup().nodes.len()).filter(|it| is_service(run, *it)));
    clients.into_iter().find_map(|client| absence::shortfall(run, client, &services, services.len()))
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("lease-one-holder", one_holder), ("lease-progress", progress)],
    milestones: &[("lease-progress", say!("milestone.lease"), second_increment)],
    observations: &[
        ("stopped-holder", super::Naming(stopped_holder)),
        ("late-write", super::Naming(late_write)),
        ("absent-service", super::Naming(absent_service)),
        ("increment-stored", super::Plain(is_increment_stored)),
        ("increment-under-lease", super::Plain(is_increment_under_lease)),
        ("lease-after-expiry", super::Plain(is_lease_after_expiry)),
    ],
};
