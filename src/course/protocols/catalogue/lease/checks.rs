//! The properties of clients that share a lease.

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, NodeStatus, Note, Role};
use lightcone_programs::lease::counter::{Client, WROTE};
use lightcone_programs::lease::{HOLDS, LENT_TO, RECORD};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_overlap, mishaps, name_at, reachable, running, waiting};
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
        None => waiting_for_update(run, clients),
    }
}

/// Like [`waiting`], but says so if each of the `clients` has completed an update that no longer counts.
fn waiting_for_update(run: &Evidence<'_>, clients: Vec<NodeId>) -> PropertyState {
    let has_updated =
        |client: &NodeId| events(run, EventKind::Decide, WROTE).any(|it| run.trace().node(it) == *client);
    let is_another = clients.iter().all(has_updated);
    match waiting(run, clients) {
        PropertyState::Pending(detail, clients) if is_another => {
            PropertyState::Pending(say!("property.lease.another", detail), clients)
        }
        state => state,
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

/// A value that the storage has recorded, with the lease that its writer was last granted before sending it.
struct StoredWrite<'a> {
    record: EventId,
    sent: EventId,
    writer: NodeId,
    lease: Note<'a>,
}

impl<'a> StoredWrite<'a> {
    fn at(run: &Evidence<'a>, record: EventId) -> Option<Self> {
        let trace = run.trace();
        let sent = trace.cause_elsewhere(input_of(trace, record)?)?;
        let writer = trace.node(sent);
        let is_own = |it: &Note<'_>| it.words == LENT_TO && it.number == Some(writer.0.into());
        let lease = trace.notes().rfind(|it| is_own(it) && it.from <= trace.at(sent))?;
        Some(Self { record, sent, writer, lease })
    }

    /// Returns the end of the lease, if the value was recorded after it.
    fn missed_end(&self, run: &Evidence<'_>) -> Option<TrueTime> {
        self.lease.to.filter(|end| *end <= run.trace().at(self.record))
    }

    fn named(&self, run: &Evidence<'_>) -> Values {
        vec![("writer", run.trace().shown_name(self.writer).to_owned())]
    }
}

/// Returns the first write that did not raise the counter and the one before it, in the order of their leases.
fn conflict<'a>(run: &Evidence<'a>) -> Option<[StoredWrite<'a>; 2]> {
    let trace = run.trace();
    let records = || events(run, EventKind::Write, RECORD);
    let (before, after) =
        records().zip(records().skip(1)).find(|it| trace.label_number(it.1) <= trace.label_number(it.0))?;
    let (before, after) = (StoredWrite::at(run, before)?, StoredWrite::at(run, after)?);
    Some(if after.lease.from < before.lease.from { [after, before] } else { [before, after] })
}

/// Names a `writer` whose value was stored after its lease had ended, and the `cause` of the delay. It prefers the
/// writer of the [`conflict`], and then the last.
fn late_write(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let all = events(run, EventKind::Write, RECORD).rev().filter_map(|it| StoredWrite::at(run, it));
    conflict(run).map(|[older, _]| older).into_iter().chain(all).find_map(|write| {
        let (end, ends) = (write.missed_end(run)?, [trace.node(write.record), write.writer]);
        let is_relevant = |sent| trace.at(sent) >= write.lease.from;
        let cause = match events(run, EventKind::Timer, "lease over").find(|it| trace.at(*it) == end) {
            Some(expiry) => mishaps::silence(run, expiry, ends, &is_relevant)?,
            // The writer released its lease, because a retransmission had been stored.
            None => mishaps::about(trace, trace.message(write.sent)?, translated!("mishap.late")),
        };
        Some([write.named(run), vec![("cause", cause)]].concat())
    })
}

/// Names the `writer` of the [`conflict`], if a crash of the lock service ended its lease, and the other lease began
/// before its value was stored.
fn lease_ended_by_crash(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [older, newer]) = (run.trace(), conflict(run)?);
    let end = older.missed_end(run)?;
    events(run, EventKind::Crash, "crash")
        .find(|it| trace.node(*it) == older.lease.node && trace.at(*it) == end)?;
    (end..=trace.at(older.record)).contains(&newer.lease.from).then(|| older.named(run))
}

/// Names the `writer` of the [`conflict`], and the `sender` of a release that ended its lease but was meant for another.
fn lease_ended_by_old_release(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [older, _]) = (run.trace(), conflict(run)?);
    let end = older.missed_end(run)?;
    let is_last = |it: &EventId| trace.at(*it) == end && Some(*it) > older.lease.began;
    let sent = trace.sent(trace.message(events(run, EventKind::Receive, "release").find(is_last)?)?)?;
    let is_old = trace.node(sent) != older.writer || trace.at(sent) < older.lease.from;
    is_old.then(|| [older.named(run), vec![("sender", name_at(run, sent))]].concat())
}

/// Names the `writer` of the [`conflict`], if the storage restarted between the newer lease's write and its own.
fn late_write_after_restart(run: &Evidence<'_>) -> Option<Values> {
    let (trace, [older, newer]) = (run.trace(), conflict(run)?);
    let mut between = trace.events_from(newer.record.index()).take_while(|it| *it < older.record);
    between
        .find(|it| trace.kind(*it) == EventKind::Restart && trace.node(*it) == trace.node(older.record))?;
    Some(older.named(run))
}

/// Names the `holder` of the current lease, if it is down.
fn crashed_holder(run: &Evidence<'_>) -> Option<Values> {
    let lease = run.trace().notes().rfind(|it| it.words == LENT_TO && it.to.is_none())?;
    let holder =
        NodeId::first(run.engine.setup().nodes.len()).find(|it| lease.number == Some(it.0.into()))?;
    let is_down = run.engine.status(holder) == NodeStatus::Down;
    is_down.then(|| vec![("holder", run.trace().shown_name(holder).to_owned())])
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
        ("late-write-after-restart", super::Naming(late_write_after_restart)),
        ("lease-ended-by-crash", super::Naming(lease_ended_by_crash)),
        ("lease-ended-by-old-release", super::Naming(lease_ended_by_old_release)),
        ("crashed-holder", super::Naming(crashed_holder)),
        ("absent-service", super::Naming(absent_service)),
        ("increment-stored", super::Plain(is_increment_stored)),
        ("increment-under-lease", super::Plain(is_increment_under_lease)),
        ("lease-after-expiry", super::Plain(is_lease_after_expiry)),
    ],
    ..super::Table::EMPTY
};
