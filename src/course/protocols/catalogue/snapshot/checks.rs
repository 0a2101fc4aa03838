//! The properties of a distributed snapshot.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::ledger::{LISTENS, PAYS, SUM, WRITES_DOWN};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, events, names, running, waiting};
use crate::scenes::received::is_garbled;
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

/// Names a `message` that its `receiver` could not decode, and its `sender`.
pub(super) fn undecoded_message(run: &Evidence<'_>) -> Option<Values> {
    missing_message(run, is_garbled)
}

/// Names a `message` that arrived while its `receiver` was down, and its `sender`.
pub(super) fn message_to_crashed_node(run: &Evidence<'_>) -> Option<Values> {
    missing_message(run, |trace, message| trace.fate(message).iter().any(|it| it.effect == "node down"))
}

/// Names a message for which `has_failed` is true, and of which no retransmission was read. Only a payment can
/// make the total wrong, and only a marker or a report can keep the snapshot from completing.
fn missing_message(run: &Evidence<'_>, has_failed: fn(&Trace, MessageId) -> bool) -> Option<Values> {
    let trace = run.trace();
    let labels: &[&'static str] = if total(run).is_some() { &[PAYS] } else { &[MARKER, REPORT] };
    let sends = labels.iter().flat_map(|label| events(run, EventKind::Send, label));
    let sent = Vec::from_iter(sends.filter_map(|event| trace.message(event)));
    let content = |message| (trace.sender(message), trace.receiver(message), trace.payload(message));
    let is_read = |message| trace.first_arrival(message).is_some() && !is_garbled(trace, message);
    let is_missing = |message| sent.iter().all(|it| content(*it) != content(message) || !is_read(*it));
    let message = sent.iter().copied().find(|it| has_failed(trace, *it) && is_missing(*it))?;
    Some(vec![
        ("message", trace.spoken_label(trace.sent(message)?)),
        ("sender", names(run, &[trace.sender(message)])),
        ("receiver", names(run, &[trace.receiver(message)])),
    ])
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("snapshot-conserved", conserved), ("snapshot-complete", complete)],
    milestones: &[("snapshot-complete", say!("milestone.snapshot"), total)],
    observations: &[
        ("undecoded-message", super::Naming(undecoded_message)),
        ("message-to-crashed-node", super::Naming(message_to_crashed_node)),
    ],
};
