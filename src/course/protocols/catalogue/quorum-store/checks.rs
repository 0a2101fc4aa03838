//! The availability of a store whose clients record their reads and writes.

#[path = "versions.rs"]
mod versions;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, NodeStatus, Note, Trace};
use lightcone_programs::customer::{GAVE_UP, WRITE};
use lightcone_programs::store::{KEEPS, Member, QuorumClient};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{PropertyState, absence, events, names, reachable, running, servers, waiting};
use crate::scenes::Evidence;

const QUERY: &str = "ask";

/// Iterates over the clients' operations, which do not include the writes that edited disks imply.
fn requests<'r>(run: &'r Evidence<'_>) -> impl Iterator<Item = Note<'r>> {
    let is_given = |note: &Note<'_>| {
        note.from == TrueTime::ZERO && (run.engine.setup().spawn)(note.node).as_any().is::<Member>()
    };
    run.trace().notes().filter(move |note| note.kind.is_operation() && !is_given(note))
}

/// Describes a lone write that waits for the read quorum, which a small write quorum does not avoid.
fn blocked_write(run: &Evidence<'_>, waiting: &[NodeId]) -> Option<String> {
    let &[node] = waiting else { return None };
    // Only some clients ask a quorum themselves.
    let n = run.engine.program::<QuorumClient>(node)?.awaited_query()?;
    Some(say!("property.write-queries", node = run.trace().shown_name(node), n))
}

/// Checks that every operation has been answered. One whose client has crashed leaves this undecided.
pub(super) fn answered(run: &Evidence<'_>) -> PropertyState {
    let trace = run.trace();
    let operations = || requests(run);
    if operations().next().is_none() {
        return PropertyState::Unknown(translated!("property.no-request").to_owned());
    }
    if let Some(event) = events(run, EventKind::Local, GAVE_UP).next() {
        let node = trace.node(event);
        return PropertyState::Violated(
            Some(event),
            say!("property.gave-up", node = trace.shown_name(node)),
            vec![node],
        );
    }
    let is_waiting = |node: &NodeId| {
        let crash = events(run, EventKind::Crash, "crash").rfind(|event| trace.node(*event) == *node);
        let is_open = |note: Note<'_>| note.to.is_none() && crash.is_none_or(|it| Some(it) < note.began);
        operations().filter(|note| note.node == *node).any(is_open)
    };
    // A paused client still waits for its reply.
    let clients = NodeId::first(run.engine.setup().nodes.len());
    let clients = clients.filter(|node| run.engine.status(*node) != NodeStatus::Down);
    match (waiting(run, clients.filter(is_waiting).collect()), operations().find(|note| note.to.is_none())) {
        (PropertyState::Holds, Some(open)) => {
            let node = trace.shown_name(open.node);
            // Such a client may have had some of the replies that it needed.
            let asks_replicas = (run.engine.setup().spawn)(open.node).as_any().is::<QuorumClient>();
            PropertyState::Unknown(match asks_replicas {
                true => say!("property.crashed-before-quorum", node),
                false => say!("property.client-crashed", node),
            })
        }
        (PropertyState::Holds, None) => quorums_in_reach(run),
        (PropertyState::Pending(detail, nodes), _) => {
            PropertyState::Pending(blocked_write(run, &nodes).unwrap_or(detail), nodes)
        }
        (outcome, _) => outcome,
    }
}

/// Checks that past replies still say something about availability. They do not once a client can reach neither
/// its read quorum nor its write quorum, or no client can reach both.
fn quorums_in_reach(run: &Evidence<'_>) -> PropertyState {
    let replicas = servers(run);
    let mut short = None;
    let mut is_served = false;
    for node in running(run) {
        let Some(client) = run.engine.program::<QuorumClient>(node) else { continue };
        let reached = reachable(run, node).iter().filter(|it| replicas.contains(it)).count();
        let [read, write] = client.quorums();
        if reached >= read.max(write) {
            is_served = true;
            continue;
        }
        let absent = absence::cut_off(run, node, &replicas).unwrap_or_default();
        if reached < read.min(write) {
            return PropertyState::Unknown(say!("property.no-quorum", names = names(run, &[node]), absent));
        }
        short = Some(match read > write {
            true => say!("property.no-read-quorum", n = read, absent),
            false => say!("property.no-write-quorum", n = write, absent),
        });
    }
    match short {
        Some(detail) if !is_served => PropertyState::Unknown(detail),
        _ => PropertyState::Holds,
    }
}

pub(super) fn last_reply(run: &Evidence<'_>) -> Option<EventId> {
    requests(run).filter_map(|note| note.ended).max()
}

/// Names the `kind` of quorum that a waiting client cannot reach, and its [`absence::shortfall`].
fn no_quorum(run: &Evidence<'_>) -> Option<Values> {
    let PropertyState::Pending(_, clients) = answered(run) else { return None };
    clients.into_iter().find_map(|node| {
        let [read, write] = run.engine.program::<QuorumClient>(node)?.quorums();
        let last = |label| events(run, EventKind::Send, label).rfind(|it| run.trace().node(*it) == node);
        let (kind, needed) = match last(QUERY) > last(WRITE) {
            true => (say!("property.read-quorum", n = read), read),
            false => (say!("property.write-quorum", n = write), write),
        };
        let mut values = absence::shortfall(run, node, &servers(run), needed)?;
        values.push(("kind", kind));
        Some(values)
    })
}

/// Describes the replicas that are `absent` from the client that has finished last.
fn absent_replicas(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("absent", absence::cut_off(run, run.trace().node(last_reply(run)?), &servers(run))?)])
}

/// Returns the values that the replicas' edited disks hold at the start.
pub(in crate::protocols) fn values_on_disks(trace: &Trace) -> Vec<u64> {
    let at_start = trace.events().take_while(|it| trace.turn_of(*it) == 0);
    let kept = at_start.filter(|it| trace.label_word(*it) == KEEPS);
    kept.filter_map(|it| trace.label_number(it)).map(u64::from).collect()
}

/// R and W, which leave the quorums without an overlap if their sum is at most N.
const QUORUM_SIZES: super::Combination = super::Combination {
    dial: "two-questions.reads",
    is_struck: |run| run.dials().quorums().is_some_and(|it| !it.overlap()),
    dials: |run, is_struck| {
        run.dials().quorums().map_or_else(Vec::new, |it| it.settings_with_overlap(!is_struck))
    },
};

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("answered", answered)],
    milestones: &[("answered", say!("milestone.operations"), last_reply)],
    observations: &[
        ("no-quorum", super::Naming(no_quorum)),
        ("absent-replicas", super::Naming(absent_replicas)),
        ("contradiction", super::Naming(versions::contradiction)),
        ("outranked-write", super::Naming(versions::outranked_write)),
        ("conflicting-copies", super::Naming(versions::conflicting_copies)),
        ("unversioned-copy", super::Naming(versions::unversioned_copy)),
    ],
    combinations: &[("quorum sizes", &QUORUM_SIZES)],
    ..super::Table::EMPTY
};
