//! The properties of a primary and its standby.

use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{EventKind, MessageState, NodeStatus, Note};
use lightcone_programs::pair::{IN_CHARGE, TAKES_OVER};
use lightcone_programs::standby::CONFLICT;
use lightcone_programs::standby::epochs::{REJECTED, STORED};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_overlap, first_waiting, mishaps, name_at, running};
use crate::scenes::Evidence;
use crate::scenes::received::input_of;

const FILE: NodeId = NodeId(0);

/// The time for which a stored write shows that the file is available. A primary writes once per second.
const MAX_WRITE_AGE: Duration = Duration::secs(3);

/// Checks that no server takes over from a primary that is still running.
pub(super) fn one_primary(run: &Evidence<'_>) -> PropertyState {
    first_overlap(run, IN_CHARGE).map_or(PropertyState::Holds, |(earlier, later)| {
        let [other, node] = [earlier.node, later.node].map(|it| run.trace().shown_name(it));
        PropertyState::Violated(later.began, say!("property.failover.split", node, other), vec![later.node])
    })
}

/// Checks that there is a running primary whose latest write was stored recently.
pub(super) fn available(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let primaries = Vec::from_iter(trace.notes().filter(|note| note.words == IN_CHARGE && note.to.is_none()));
    if primaries.iter().any(|primary| is_writing(run, primary)) {
        return PropertyState::Holds;
    }
    let Some(latest) = primaries.last() else {
        return PropertyState::Pending(translated!("property.failover.none").to_owned(), Vec::new());
    };
    if run.engine.status(FILE) == NodeStatus::Down {
        return PropertyState::Pending(translated!("property.failover.file-down").to_owned(), vec![FILE]);
    }
    let node = trace.shown_name(latest.node);
    let detail = match run.engine.status(latest.node) {
        NodeStatus::Paused => say!("property.failover.paused", node),
        NodeStatus::Up | NodeStatus::Down => say!("property.failover.cut-off", node),
    };
    PropertyState::Pending(detail, vec![latest.node])
}

fn is_writing(run: &Evidence<'_>, primary: &Note<'_>) -> bool {
    let trace = run.trace();
    let writes = events(run, EventKind::Send, "write")
        .filter(|it| trace.node(*it) == primary.node && trace.at(*it) >= primary.from);
    let latest =
        writes.filter_map(|it| trace.message(it)).rfind(|it| trace.state(*it) != MessageState::InFlight);
    let Some(arrival) = latest.and_then(|it| trace.first_arrival(it)) else { return false };
    [primary.node, trace.node(arrival)].iter().all(|node| run.engine.status(*node) == NodeStatus::Up)
        && run.engine.now().since(trace.at(arrival)) <= MAX_WRITE_AGE
        && [STORED, CONFLICT]
            .into_iter()
            .flat_map(|label| events(run, EventKind::Local, label))
            .any(|it| trace.turn_of(it) == trace.turn_of(arrival))
}

/// Returns whether the file has rejected a write from a server after the other had taken over.
pub(super) fn is_stale_write_rejected(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    events(run, EventKind::Send, REJECTED).any(|rejection| {
        let writer = trace.message(rejection).map(|message| trace.receiver(message));
        let takeover = events(run, EventKind::Decide, TAKES_OVER).rfind(|it| *it < rejection);
        takeover.is_some_and(|it| Some(trace.node(it)) != writer)
    })
}

/// Names the `standby` that became a second primary as soon as its own pause ended, and the `primary`.
pub(super) fn takeover_on_resuming(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let (earlier, later) = first_overlap(run, IN_CHARGE)?;
    let timeout = input_of(trace, later.began?)?;
    let is_just_before =
        |resume| resume < timeout && trace.node(resume) == later.node && trace.at(resume) == later.from;
    let has_resumed =
        trace.events().any(|event| trace.kind(event) == EventKind::Resume && is_just_before(event));
    if !has_resumed || trace.kind(timeout) != EventKind::Timer || mishaps::is_forced(run, later.began?) {
        return None;
    }
    Some(vec![("standby", name_at(run, timeout)), ("primary", trace.shown_name(earlier.node).to_owned())])
}

/// Returns whether the server began `takeover` as it restarted, which means that it found no epoch on its disk.
fn is_on_restart(run: &Evidence<'_>, takeover: EventId) -> bool {
    input_of(run.trace(), takeover).is_some_and(|it| run.trace().kind(it) == EventKind::Restart)
}

fn is_split_by_restart(run: &Evidence<'_>) -> bool {
    first_overlap(run, IN_CHARGE).and_then(|(_, later)| later.began).is_some_and(|it| is_on_restart(run, it))
}

fn is_last_takeover_on_restart(run: &Evidence<'_>) -> bool {
    events(run, EventKind::Decide, TAKES_OVER).next_back().is_some_and(|it| is_on_restart(run, it))
}

fn is_last_takeover_forced(run: &Evidence<'_>) -> bool {
    events(run, EventKind::Decide, TAKES_OVER).next_back().is_some_and(|it| mishaps::is_forced(run, it))
}

/// Names the `standby` that became a second primary, and the `cause` of its timeout.
fn false_alarm(run: &Evidence<'_>) -> Option<Values> {
    let (trace, (earlier, later)) = (run.trace(), first_overlap(run, IN_CHARGE)?);
    let takeover = later.began?;
    let timeout = input_of(trace, takeover).filter(|it| trace.kind(*it) == EventKind::Timer)?;
    let [standby, primary] = [later.node, earlier.node].map(|it| trace.shown_name(it));
    let is_heartbeat = |sent| trace.label_word(sent) == "beat" && trace.node(sent) == earlier.node;
    let epoch = |node| {
        let saved =
            events(run, EventKind::Write, "epoch").rfind(|it| *it < timeout && trace.node(*it) == node);
        saved.and_then(|it| trace.label_number(it))
    };
    let is_of_tenure = |sent| Some(sent) > earlier.began && sent < timeout && is_heartbeat(sent);
    let was_stopped = mishaps::stoppage(trace, earlier.node, earlier.from, later.from).is_some();
    let cause = if mishaps::is_forced(run, takeover) {
        translated!("mishap.forced").to_owned()
    } else if !was_stopped && !events(run, EventKind::Send, "beat").any(is_of_tenure) {
        say!("cause.failover.no-heartbeat", primary)
    } else if let Some(silence) = mishaps::silence(run, takeover, [later.node, earlier.node], &is_heartbeat) {
        silence
    } else if epoch(later.node) > epoch(earlier.node) {
        say!("cause.failover.old-epoch", standby, primary)
    } else {
        return None;
    };
    Some(vec![("standby", standby.to_owned()), ("cause", cause)])
}

/// Describes the servers, if they are all `absent`.
fn stopped_servers(run: &Evidence<'_>) -> Option<Values> {
    if running(run).any(|node| node != FILE) {
        return None;
    }
    let servers = Vec::from_iter(NodeId::first(run.engine.setup().nodes.len()).filter(|node| *node != FILE));
    Some(vec![("absent", absence::stopped(run, &servers)?)])
}

/// Names the reason for which a running primary does not reach the file, unless the file is down.
fn absent_file(run: &Evidence<'_>) -> Option<Values> {
    let primary = first_waiting(&available(run)).filter(|it| run.engine.status(*it) == NodeStatus::Up)?;
    absence::shortfall(run, primary, &[FILE], 1)
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("failover-one-primary", one_primary), ("failover-available", available)],
    observations: &[
        ("false-alarm", super::Naming(false_alarm)),
        ("forced-takeover", super::Plain(is_last_takeover_forced)),
        ("split-by-restart", super::Plain(is_split_by_restart)),
        ("takeover-on-restart", super::Plain(is_last_takeover_on_restart)),
        ("stopped-servers", super::Naming(stopped_servers)),
        ("absent-file", super::Naming(absent_file)),
        ("stale-write-rejected", super::Plain(is_stale_write_rejected)),
        ("takeover-on-resuming", super::Naming(takeover_on_resuming)),
    ],
    ..super::Table::EMPTY
};
