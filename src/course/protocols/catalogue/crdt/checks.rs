//! The properties of the replicated counter, [`lightcone_programs::crdt`].

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, first_waiting, names, running, servers};
use crate::scenes::Evidence;

const ADDS: &str = "adds a gift";
const TOTAL: &str = "total";

/// Returns whether the update that a program recorded at `event` reached its disk. A crash can come in between.
pub(super) fn is_saved(trace: &Trace, event: EventId) -> bool {
    trace.events_from(event.index() + 1).next().is_some_and(|next| trace.kind(next) == EventKind::Write)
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

/// Returns how many updates `author` has made and saved.
fn added(run: &Evidence<'_>, author: NodeId) -> u64 {
    let own = events(run, EventKind::Local, ADDS).filter(|event| run.trace().node(*event) == author);
    own.filter(|event| is_saved(run.trace(), *event)).count() as u64
}

/// Checks that the running replicas are equal, and include every update that any replica has made.
pub(super) fn convergence(run: &Evidence<'_>) -> PropertyState {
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
        ("lagging-replicas", super::Naming(lagging_replicas)),
        ("stranded-update", super::Naming(stranded_update)),
    ],
};
