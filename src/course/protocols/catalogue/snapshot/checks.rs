//! The properties of a distributed snapshot.

use std::cell::RefCell;

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{Act, Engine, EventKind, ScriptStep, Trace};
use lightcone_programs::ledger::{
    FifoStation, LISTENS, PAYS, Packet, SUM, UNDER_WAY, WRITES_DOWN, split_payment,
};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, mishaps, names, running, waiting};
use crate::scenes::received::{input_of, sent_message};
use crate::scenes::{Evidence, TOTAL_STOCK};

const COLLECTOR: NodeId = NodeId(0);
const MARKER: &str = "marker";
const REPORT: &str = "report";

/// Returns the event at which the collector adds up the snapshot.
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
        TOTAL_STOCK if opposite_errors(run, event).is_some() => {
            let detail = translated!("property.snapshot.cancels").to_owned();
            PropertyState::Violated(Some(event), detail, vec![run.trace().node(event)])
        }
        TOTAL_STOCK => PropertyState::Holds,
        total => {
            let detail = say!("property.snapshot.wrong", total, expected = TOTAL_STOCK);
            PropertyState::Violated(Some(event), detail, vec![run.trace().node(event)])
        }
    }
}

/// Returns a node whose part of the snapshot the collector lacked when it computed `sum`.
fn omitted_node(run: &Evidence<'_>, sum: EventId) -> Option<NodeId> {
    let trace = run.trace();
    let has_reported = |node| {
        if node == COLLECTOR {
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
            PropertyState::Pending(translated!("property.snapshot.incomplete").to_owned(), vec![COLLECTOR])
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

/// Returns an event of the turn in which the receiver of `payment` added it to its stock. A FIFO channel may buffer it
/// first, and acknowledges it only then.
fn crediting(run: &Evidence<'_>, payment: MessageId) -> Option<EventId> {
    let trace = run.trace();
    if !has_channels(run) {
        return reading(trace, payment);
    }
    let Packet::Data(number, _) = sent_message(trace, trace.sent(payment)?)? else { return None };
    events(run, EventKind::Send, "ack").find(|&ack| {
        trace.node(ack) == trace.receiver(payment)
            && trace.message(ack).is_some_and(|it| trace.receiver(it) == trace.sender(payment))
            && matches!(sent_message(trace, ack), Some(Packet::Ack(count)) if count > number)
    })
}

fn has_markers(run: &Evidence<'_>) -> bool {
    originals(run, MARKER).next().is_some()
}

/// Returns whether `message` arrived more than once before `sum`, at events that `is_added` accepts.
fn is_repeated(
    run: &Evidence<'_>,
    message: MessageId,
    sum: EventId,
    is_added: &dyn Fn(EventId) -> bool,
) -> bool {
    let arrivals = run.trace().arrivals(message);
    !has_channels(run) && arrivals.into_iter().filter(|it| *it < sum && is_added(*it)).count() > 1
}

/// Returns whether the receiver of `payment` handled its sender's marker first.
fn is_overtaken(run: &Evidence<'_>, payment: MessageId) -> bool {
    let trace = run.trace();
    let link = |message| (trace.sender(message), trace.receiver(message));
    let mut markers = originals(run, MARKER).filter(|it| link(*it) == link(payment));
    let marker = markers.find_map(|it| crediting(run, it));
    marker.is_some_and(|marker| crediting(run, payment).is_none_or(|it| marker < it))
}

/// Describes a payment that the total at `sum` includes too often if `is_excess`, or else one that it omits.
fn miscounted_payment(run: &Evidence<'_>, sum: EventId, is_excess: bool) -> Option<String> {
    let (trace, has_markers) = (run.trace(), has_markers(run));
    let is_overruled = run.engine.overruled() > 0;
    if has_markers && has_channels(run) && !is_overruled {
        return None;
    }
    originals(run, PAYS).find_map(|payment| {
        let (has_left, arrival) = (is_before_record(run, trace.sent(payment)?), crediting(run, payment));
        let clause = match (is_excess, has_left, arrival.is_some_and(|it| is_counted(run, it))) {
            (true, ..) if is_repeated(run, payment, sum, &|it| is_counted(run, it)) => {
                translated!("mishap.duplicated")
            }
            (true, false, true) if has_markers => translated!("cause.snapshot.overtook"),
            (true, false, true) => translated!("cause.snapshot.twice"),
            (false, true, false) => match mishaps::loss(trace, payment, trace.at(sum)) {
                Some(loss) if arrival.is_none() => return Some(loss),
                _ if is_overruled && !is_overtaken(run, payment) => translated!("cause.snapshot.in-transit"),
                _ if has_markers => translated!("cause.snapshot.overtaken"),
                _ => translated!("cause.snapshot.in-transit"),
            },
            _ => return None,
        };
        Some(mishaps::about(trace, payment, clause))
    })
}

/// Describes two miscounted payments, one of which raises the total at `sum` while the other lowers it.
fn opposite_errors(run: &Evidence<'_>, sum: EventId) -> Option<String> {
    let (excess, deficit) = (miscounted_payment(run, sum, true)?, miscounted_payment(run, sum, false)?);
    Some(say!("cause.snapshot.cancels", excess, deficit))
}

/// Describes a crash between a send and the write that ends its handler.
fn torn_step(run: &Evidence<'_>) -> Option<String> {
    let trace = run.trace();
    let last_events =
        trace.events().filter(|it| trace.kind(*it) == EventKind::Crash).filter_map(|it| trace.previous(it));
    let sends = last_events.filter(|it| trace.kind(*it) == EventKind::Send && trace.label_word(*it) != "ack");
    let message = sends.filter_map(|it| trace.message(it)).find(|it| !trace.is_retry(*it))?;
    Some(mishaps::about(trace, message, translated!("cause.snapshot.torn")))
}

/// Names the `cause` of a wrong total: a report that was added twice, or a payment that was not counted exactly once.
fn miscount(run: &Evidence<'_>) -> Option<Values> {
    let (trace, sum) = (run.trace(), total(run)?);
    let found = trace.label_number(sum)?;
    let cause = match originals(run, REPORT).find(|it| is_repeated(run, *it, sum, &|_| true)) {
        Some(report) => Some(mishaps::about(trace, report, translated!("mishap.duplicated"))),
        None if found == TOTAL_STOCK => opposite_errors(run, sum),
        None => miscounted_payment(run, sum, found > TOTAL_STOCK),
    };
    Some(vec![("cause", cause.or_else(|| torn_step(run))?)])
}

/// Names the `initiators`, if several nodes recorded their stock on a command instead of on a marker.
fn several_initiators(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let is_told =
        |it: &EventId| input_of(trace, *it).is_none_or(|input| trace.turn_of(input) != trace.turn_of(*it));
    let mut nodes =
        Vec::from_iter(events(run, EventKind::Local, WRITES_DOWN).filter(is_told).map(|it| trace.node(it)));
    nodes.dedup();
    if nodes.len() < 2 || !has_markers(run) {
        return None;
    }
    Some(vec![("initiators", names(run, &nodes))])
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
    Some(vec![("cause", cause.or_else(|| absence::stopped(run, &all)).or_else(|| untold(run, all))?)])
}

/// Describes those of `nodes` that nobody has told to record their stock, in an empty run without markers.
fn untold(run: &Evidence<'_>, mut nodes: Vec<NodeId>) -> Option<String> {
    nodes.retain(|node| events(run, EventKind::Local, WRITES_DOWN).all(|it| run.trace().node(it) != *node));
    if nodes.is_empty() || has_markers(run) || !run.dials().is_empty_run() {
        return None;
    }
    Some(say!("cause.snapshot.untold", names = names(run, &nodes)))
}

/// Lists the channel and the sequence number of each message that the FIFO channels of `node` are holding back.
pub fn buffered(engine: &Engine, node: NodeId) -> Vec<(usize, u32)> {
    engine.program::<FifoStation>(node).map(FifoStation::buffered).unwrap_or_default()
}

/// Returns the amounts that neither the script nor one of the `other` actions has, with the round ones first.
pub(in crate::protocols) fn unused_amounts(engine: &Engine, other: &[&Act]) -> Vec<u64> {
    let mut amounts = vec![20, 10, 30, 15, 25, 5];
    amounts.extend((1..50).filter(|it| it % 5 != 0));
    for act in other {
        if let Act::Order { number, .. } = act {
            amounts.retain(|it| it != number);
        }
    }
    let amounts = RefCell::new(amounts);
    engine.setup().script.clone().retain(|step| {
        if let ScriptStep::Order(_, order) = step {
            amounts.borrow_mut().retain(|it| *it != u64::from(split_payment(order.number).1));
        }
        true
    });
    amounts.into_inner()
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("snapshot-conserved", conserved), ("snapshot-complete", complete)],
    milestones: &[("snapshot-complete", say!("milestone.snapshot"), total)],
    observations: &[
        ("miscount", super::Naming(miscount)),
        ("stall", super::Naming(stall)),
        ("several-initiators", super::Naming(several_initiators)),
    ],
    ..super::Table::EMPTY
};
