//! The properties of a distributed snapshot.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::ledger::{LISTENS, PAYS, SUM, UNDER_WAY, WRITES_DOWN};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, names, running, waiting};
use crate::scenes::{Evidence, TOTAL_STOCK};

const INITIATOR: NodeId = NodeId(0);
const MARKER: &str = "marker";
const REPORT: &str = "report";

/// Returns the event at which the initiator adds up the snapshot.
pub(super) fn total(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Decide, SUM).next()
}

/// Checks that the snapshot's total includes every node, and equals the stock with which the nodes started.
pub(super) fn conserved(run: &Evidence<'_>) -> PropertyState {
    let Some(event) = total(run) else {
        return PropertyState::Unknown(translated!("property.snapshot.incomplete").to_owned());
    };
    match run.trace().label_number(event).unwrap_or(0) {
        // A duplicated report can take the place of an equal one.
        TOTAL_STOCK if let Some(omitted) = omitted_node(run, event) => {
            let detail = say!("property.snapshot.omits", node = names(run, &[omitted]));
            PropertyState::Violated(Some(event), detail, vec![omitted])
        }
        TOTAL_STOCK => PropertyState::Holds,
        total => {
            let detail = say!("property.snapshot.wrong", total, expected = TOTAL_STOCK);
            PropertyState::Violated(Some(event), detail, vec![run.trace().node(event)])
        }
    }
}

/// Returns a node whose part of the snapshot the initiator lacked when it computed `sum`.
fn omitted_node(run: &Evidence<'_>, sum: EventId) -> Option<NodeId> {
    let trace = run.trace();
    let has_reported = |node| {
        if node == INITIATOR {
            let mut waits = trace.notes().filter(|it| it.node == node && it.words == LISTENS);
            return waits.all(|it| it.to.is_some_and(|to| to <= trace.at(sum)));
        }
        let reports = events(run, EventKind::Send, REPORT).filter(|it| trace.node(*it) == node);
        reports.filter_map(|it| trace.first_arrival(trace.message(it)?)).any(|arrival| arrival < sum)
    };
    NodeId::first(run.engine.setup().nodes.len()).find(|node| !has_reported(*node))
}

pub(super) fn complete(run: &Evidence<'_>) -> PropertyState {
    if total(run).is_some() {
        return PropertyState::Holds;
    }
    if events(run, EventKind::Local, WRITES_DOWN).next().is_none() {
        return PropertyState::Unknown(translated!("property.snapshot.none").to_owned());
    }
    let awaits_marker = |node: &NodeId| {
        run.trace().notes().any(|it| it.node == *node && it.words == LISTENS && it.to.is_none())
    };
    match waiting(run, running(run).filter(awaits_marker).collect()) {
        PropertyState::Holds => {
            PropertyState::Pending(translated!("property.snapshot.incomplete").to_owned(), vec![INITIATOR])
        }
        pending => pending,
    }
}

/// Returns the messages with the given label, without their retransmissions.
fn originals<'a>(run: &Evidence<'a>, label: &'static str) -> impl Iterator<Item = MessageId> + use<'a> {
    let trace = run.trace();
    events(run, EventKind::Send, label).filter_map(|it| trace.message(it)).filter(|it| !trace.is_retry(*it))
}

/// Returns whether the nodes use reliable FIFO channels, which acknowledge each message and discard duplicates.
fn has_channels(run: &Evidence<'_>) -> bool {
    events(run, EventKind::Send, "ack").next().is_some()
}

/// Returns the first readable arrival of `message` or of a retransmission.
fn reading(trace: &Trace, message: MessageId) -> Option<EventId> {
    let content = |message| (trace.sender(message), trace.receiver(message), trace.payload(message));
    let is_copy = |it| it == message || trace.is_retry(it) && content(it) == content(message);
    let read = trace.message_ids().filter(|it| is_copy(*it) && mishaps::is_read(trace, *it, None));
    read.filter_map(|it| trace.first_arrival(it)).min()
}

/// Returns whether `event` precedes the moment at which its node recorded its stock.
fn is_before_record(run: &Evidence<'_>, event: EventId) -> bool {
    let trace = run.trace();
    !events(run, EventKind::Local, WRITES_DOWN).any(|it| it < event && trace.node(it) == trace.node(event))
}

/// Returns whether the snapshot includes the payment that arrives at `event`, in a stock or in a channel.
fn is_counted(run: &Evidence<'_>, event: EventId) -> bool {
    let trace = run.trace();
    is_before_record(run, event)
        || events(run, EventKind::Local, UNDER_WAY).any(|it| trace.turn_of(it) == trace.turn_of(event))
}

/// Names the `cause` of a wrong total: a report that was added twice, or a payment that was not counted exactly once.
fn miscount(run: &Evidence<'_>) -> Option<Values> {
    let (trace, sum) = (run.trace(), total(run)?);
    let found = |message, clause| Some(vec![("cause", mishaps::about(trace, message, clause))]);
    let has_markers = originals(run, MARKER).next().is_some();
    let is_repeated = |message, is_added: &dyn Fn(EventId) -> bool| {
        !has_channels(run)
            && trace.arrivals(message).into_iter().filter(|it| *it < sum && is_added(*it)).count() > 1
    };
    if let Some(report) = originals(run, REPORT).find(|it| is_repeated(*it, &|_| true)) {
        return found(report, translated!("mishap.duplicated"));
    }
    let is_excess = trace.label_number(sum)? > TOTAL_STOCK;
    originals(run, PAYS).find_map(|payment| {
        let (has_left, arrival) = (is_before_record(run, trace.sent(payment)?), reading(trace, payment));
        let clause = match (is_excess, has_left, arrival.is_some_and(|it| is_counted(run, it))) {
            (true, ..) if is_repeated(payment, &|it| is_counted(run, it)) => translated!("mishap.duplicated"),
            (true, false, true) if has_markers => translated!("cause.snapshot.overtook"),
            (true, false, true) => translated!("cause.snapshot.twice"),
            (false, true, false) => match mishaps::loss(trace, payment, trace.at(sum)) {
                Some(loss) if arrival.is_none() => return Some(vec![("cause", loss)]),
                _ if has_markers => translated!("cause.snapshot.overtaken"),
                _ => translated!("cause.snapshot.in-transit"),
            },
            _ => return None,
        };
        found(payment, clause)
    })
}

/// Names the `cause` of an incomplete snapshot: a message that never arrived, or else the nodes that are not running.
fn stall(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    // In a FIFO channel, a marker waits for the payments before it.
    let needed: &[_] = if has_channels(run) { &[MARKER, REPORT, PAYS] } else { &[MARKER, REPORT] };
    let mut unread =
        needed.iter().flat_map(|label| originals(run, label)).filter(|it| reading(trace, *it).is_none());
    let cause = unread.find_map(|message| mishaps::loss(trace, message, run.engine.now()));
    let all = Vec::from_iter(NodeId::first(run.engine.setup().nodes.len()));
    Some(vec![("cause", cause.or_else(|| absence::stopped(run, &all))?)])
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("snapshot-conserved", conserved), ("snapshot-complete", complete)],
    milestones: &[("snapshot-complete", say!("milestone.snapshot"), total)],
    observations: &[("miscount", super::Naming(miscount)), ("stall", super::Naming(stall))],
};
