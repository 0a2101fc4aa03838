//! The properties of the replicated counter, [`lightcone_programs::crdt`].

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Codec, EventKind, MessageState, RESTART_WITHOUT_DISK, Trace, Widget};
use lightcone_programs::crdt::Message;
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_waiting, name_at, names, running, servers};
use crate::scenes::Evidence;
use crate::scenes::received::sent_message;

const ADDS: &str = "adds a gift";
const TOTAL: &str = "total";

/// Returns whether the update that a program recorded at `event` reached its disk, or else another node. A crash
/// can come in between.
pub(super) fn is_saved(trace: &Trace, event: EventId) -> bool {
    let next = trace.events_from(event.index() + 1).next();
    next.is_some_and(|it| matches!(trace.kind(it), EventKind::Write | EventKind::Send))
}

/// Checks that no merge has ever given a total above the number of updates made until then.
pub(super) fn validity(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let updates = Vec::from_iter(events(run, EventKind::Local, ADDS));
    for event in events(run, EventKind::Local, TOTAL) {
        let total = trace.label_number(event).unwrap_or(0) as usize;
        let added = updates.partition_point(|update| *update < event);
        if total > added {
            let node = trace.node(event);
            let detail = say!("property.crdt.excess", node = trace.shown_name(node), total, added);
            return PropertyState::Violated(Some(event), detail, vec![node]);
        }
    }
    PropertyState::Holds
}

/// Returns how many updates by `author` a running `replica` has merged.
fn merged(run: &Evidence<'_>, replica: NodeId, author: NodeId) -> u64 {
    run.memory(replica).and_then(|state| state["disk"]["counts"][author.index()].as_u64()).unwrap_or(0)
}

/// Returns the updates that `author` has made and saved.
fn updates<'a>(run: &Evidence<'a>, author: NodeId) -> impl Iterator<Item = EventId> + use<'a> {
    let trace = run.trace();
    events(run, EventKind::Local, ADDS).filter(move |it| trace.node(*it) == author && is_saved(trace, *it))
}

fn added(run: &Evidence<'_>, author: NodeId) -> u64 {
    updates(run, author).count() as u64
}

/// Returns the entry of `author` in the state that the event `send` sends.
fn sent_count(trace: &Trace, send: EventId, author: NodeId) -> Option<u64> {
    let Message::State(counts) = Codec::Compact.decode(&sent_message::<Vec<u8>>(trace, send)?)?;
    counts.get(author.index()).copied()
}

/// Returns the highest entry of `author` on any disk, or in any message that can still be merged.
fn surviving(run: &Evidence<'_>, author: NodeId) -> u64 {
    let (trace, packets, mut most) = (run.trace(), run.engine.in_flight(), 0);
    // Unlike its memory, the card of a crashed replica still shows its counts.
    for row in servers(run).into_iter().flat_map(|node| run.engine.card_of(node).rows) {
        if let Widget::Vector { cells, .. } = row.widget {
            most = most.max(cells.get(author.index()).copied().unwrap_or(0));
        }
    }
    for message in trace.message_ids() {
        let is_unread = trace.state(message) == MessageState::InFlight;
        if is_unread || packets.iter().any(|it| it.message == message) {
            most = most.max(trace.sent(message).and_then(|it| sent_count(trace, it, author)).unwrap_or(0));
        }
    }
    most
}

/// Returns the restarts at which a replica found no counts, because its disk was erased or it never saves them.
fn wipes<'a>(run: &Evidence<'a>) -> impl DoubleEndedIterator<Item = EventId> + use<'a> {
    let (trace, is_volatile) = (run.trace(), run.spec.has_dial_at("without.save-counts", 1));
    trace.events().filter(move |it| {
        trace.kind(*it) == EventKind::Restart
            && (is_volatile || trace.label_word(*it) == RESTART_WITHOUT_DISK)
    })
}

/// Returns the last wipe of a replica whose updates can never all be counted again. No other replica can lose one,
/// because its own disk has them all.
fn fatal_wipe(run: &Evidence<'_>) -> Option<EventId> {
    wipes(run).rfind(|wipe| {
        let author = run.trace().node(*wipe);
        surviving(run, author) < added(run, author)
    })
}

/// Returns the first update by `author` that did not raise its entry above that of all its earlier ones.
fn reuse(run: &Evidence<'_>, author: NodeId) -> Option<EventId> {
    let trace = run.trace();
    // An update is followed by its write, if any, and then by the sends of the new state.
    let count = |update: EventId| sent_count(trace, trace.events_from(update.index() + 2).next()?, author);
    let mut numbered = updates(run, author).zip(1_u64..);
    Some(numbered.find(|(update, nth)| count(*update).is_some_and(|count| count < *nth))?.0)
}

/// Names the `author` of a lost update.
fn erased_update(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("author", name_at(run, fatal_wipe(run)?))])
}

/// Names the `author` of a lost update, if it has given two updates the same count.
fn reused_count(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("author", name_at(run, reuse(run, run.trace().node(fatal_wipe(run)?))?))])
}

/// Names the `author` of an update that is lost although no replica has been wiped.
fn overwritten_update(run: &Evidence<'_>) -> Option<Values> {
    let author = servers(run).into_iter().find(|it| surviving(run, *it) < added(run, *it))?;
    wipes(run).next().is_none().then(|| vec![("author", names(run, &[author]))])
}

/// Checks that the running replicas are equal, and include every update that any replica has made.
pub(super) fn convergence(run: &Evidence<'_>) -> PropertyState {
    if let Some(wipe) = fatal_wipe(run) {
        let author = run.trace().node(wipe);
        let detail = translated!("property.crdt.lost").to_owned();
        return PropertyState::Violated(reuse(run, author).or(Some(wipe)), detail, vec![author]);
    }
    if run.dials().is_empty_run() && events(run, EventKind::Local, ADDS).next().is_none() {
        return PropertyState::Unknown(translated!("property.crdt.none").to_owned());
    }
    if running(run).next().is_none() {
        return PropertyState::Unknown(translated!("property.all-down").to_owned());
    }
    let most = |author| running(run).map(|it| merged(run, it, author)).fold(added(run, author), u64::max);
    let all = Vec::from_iter(NodeId::first(run.engine.setup().nodes.len()).map(|it| (it, most(it))));
    let is_behind = |replica: &NodeId| all.iter().any(|&(author, most)| merged(run, *replica, author) < most);
    let behind = Vec::from_iter(running(run).filter(is_behind));
    if behind.is_empty() {
        return PropertyState::Holds;
    }
    PropertyState::Pending(say!("property.crdt.behind", names = names(run, &behind)), behind)
}

/// If the running replicas are equal, names the stopped `author` of an update that they all lack.
pub(super) fn stranded_update(run: &Evidence<'_>) -> Option<Values> {
    // After a wipe, a running replica may have had the update, and its author may be running.
    if wipes(run).next().is_some() {
        return None;
    }
    let first = running(run).next()?;
    let nodes = || NodeId::first(run.engine.setup().nodes.len());
    if running(run).any(|it| nodes().any(|author| merged(run, it, author) != merged(run, first, author))) {
        return None;
    }
    let author = nodes().find(|author| merged(run, first, *author) < added(run, *author))?;
    Some(vec![("author", names(run, &[author]))])
}

/// Returns the last merge that changed a replica.
pub(super) fn last_merge(run: &Evidence<'_>) -> Option<EventId> {
    events(run, EventKind::Local, TOTAL).next_back()
}

/// Names the reason for which a replica that is behind does not hear from those with an update that it lacks.
fn absent_updates(run: &Evidence<'_>) -> Option<Values> {
    let replica = first_waiting(&convergence(run))?;
    let all = servers(run);
    let mut ahead = all.clone();
    ahead.retain(|other| {
        let is_newer = |author: &NodeId| merged(run, *other, *author) > merged(run, replica, *author);
        all.iter().any(is_newer) || added(run, *other) > merged(run, replica, *other)
    });
    absence::shortfall(run, replica, &ahead, 1)
}

/// Names the `total` of the running replicas, and describes those that are `absent` with a lower one.
fn lagging_replicas(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    // A crashed replica has no memory to read.
    let total = |node| {
        trace.events().filter(|it| trace.node(*it) == node).fold(0, |total, it| match trace.label_word(it) {
            TOTAL => trace.label_number(it).unwrap_or(total),
            ADDS if is_saved(trace, it) => total + 1,
            RESTART_WITHOUT_DISK => 0,
            _ => total,
        })
    };
    let agreed = total(running(run).next()?);
    let mut lagging = servers(run);
    lagging.retain(|node| total(*node) < agreed);
    Some(vec![("total", agreed.to_string()), ("absent", absence::stopped(run, &lagging)?)])
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("crdt-validity", validity), ("crdt-convergence", convergence)],
    milestones: &[("crdt-convergence", say!("milestone.crdt"), last_merge)],
    observations: &[
        ("absent-updates", super::Naming(absent_updates)),
        ("erased-update", super::Naming(erased_update)),
        ("overwritten-update", super::Naming(overwritten_update)),
        ("reused-count", super::Naming(reused_count)),
        ("lagging-replicas", super::Naming(lagging_replicas)),
        ("stranded-update", super::Naming(stranded_update)),
    ],
    ..super::Table::EMPTY
};
