//! The built-in tasks, one for each protocol. They are outside the module.

use lightcone_course::protocols;
use lightcone_words::{say, translate};

use super::{PREFIX, code, spec};

const RUN_BLOCKS: &str = include_str!("built_in.txt");

/// The IDs of the built-in tasks, in the order of the Lab's gallery.
pub const BUILT_IN: [&str; 12] = [
    "task-request-retry-three-times",
    "task-failover-false-alarm",
    "task-ntp-fool-the-filter",
    "task-causal-broadcast-held-for-ever",
    "task-gossip-dies-out",
    "task-snapshot-counted-twice",
    "task-lease-stale-write",
    "task-quorum-store-backwards",
    "task-crdt-lost-gift",
    "task-two-phase-commit-in-doubt",
    "task-paxos-oslo",
    "task-raft-forgotten-log",
];

/// Returns the ID of the built-in task of the protocol `protocol`, if it has one.
pub fn built_in_id(protocol: &str) -> Option<&'static str> {
    let is_own = |id: &&str| id[PREFIX.len()..].strip_prefix(protocol).is_some_and(|it| it.starts_with('-'));
    BUILT_IN.into_iter().find(is_own)
}

/// Returns the lesson text of the built-in task `id`, if there is one.
pub(super) fn text(id: &str) -> Option<String> {
    let (_, rest) = RUN_BLOCKS.split_once(&format!("\n[{id}]\n"))?;
    let lines = rest.split("\n\n").next()?.trim_end();
    let heading = protocols::heading(code::protocol_of(id)?)?;
    let (goal, [text, hint, explanation]) = (goal(id)?, texts(heading.id)?);
    let title = say!("set-task.lesson-title", protocol = translate(heading.title), goal);
    Some(format!("{}\n{explanation}\n", spec::lesson(&title, goal, text, &format!("{lines}\nhint: {hint}"))))
}

/// Says how a run misses a further condition of the task `id`, or returns `None` unless the task is built in. `fact`
/// is the index among the task's `shows` lines after the first.
pub fn missed_condition(id: &str, fact: usize) -> Option<&'static str> {
    if !BUILT_IN.contains(&id) {
        return None;
    }
    Some(match (code::protocol_of(id)?, fact) {
        ("request-retry", 0) => say!("built-in-task.request-retry.too-few"),
        ("causal-broadcast", 0) => say!("built-in-task.causal-broadcast.not-received"),
        ("causal-broadcast", 1) => say!("built-in-task.causal-broadcast.delivered"),
        ("causal-broadcast", 2) => say!("built-in-task.causal-broadcast.crashed"),
        ("gossip", 0) => say!("built-in-task.gossip.too-few"),
        ("gossip", 1) => say!("built-in-task.gossip.published"),
        ("two-phase-commit", 0) => say!("built-in-task.two-phase-commit.no-commit"),
        ("paxos", 0) => say!("built-in-task.paxos.not-accepted"),
        ("paxos", 1) => say!("built-in-task.paxos.not-learned"),
        _ => return None,
    })
}

/// Returns the heading of the built-in task `id`, if there is one.
pub(super) fn goal(id: &str) -> Option<&'static str> {
    let goals: [_; BUILT_IN.len()] = [
        say!("built-in-task.request-retry"),
        say!("built-in-task.failover"),
        say!("built-in-task.ntp"),
        say!("built-in-task.causal-broadcast"),
        say!("built-in-task.gossip"),
        say!("built-in-task.snapshot"),
        say!("built-in-task.lease"),
        say!("built-in-task.quorum-store"),
        say!("built-in-task.crdt"),
        say!("built-in-task.two-phase-commit"),
        say!("built-in-task.paxos"),
        say!("built-in-task.raft"),
    ];
    Some(goals[BUILT_IN.iter().position(|it| *it == id)?])
}

/// Returns the text, the hint and the explanation of a protocol's task.
fn texts(protocol: &str) -> Option<[&'static str; 3]> {
    Some(match protocol {
        "request-retry" => [
            say!("built-in-task.request-retry.text"),
            say!("built-in-task.request-retry.hint"),
            say!("built-in-task.request-retry.why"),
        ],
        "failover" => [
            say!("built-in-task.failover.text"),
            say!("built-in-task.failover.hint"),
            say!("built-in-task.failover.why"),
        ],
        "ntp" => {
            [say!("built-in-task.ntp.text"), say!("built-in-task.ntp.hint"), say!("built-in-task.ntp.why")]
        }
        "causal-broadcast" => [
            say!("built-in-task.causal-broadcast.text"),
            say!("built-in-task.causal-broadcast.hint"),
            say!("built-in-task.causal-broadcast.why"),
        ],
        "gossip" => [
            say!("built-in-task.gossip.text"),
            say!("built-in-task.gossip.hint"),
            say!("built-in-task.gossip.why"),
        ],
        "snapshot" => [
            say!("built-in-task.snapshot.text"),
            say!("built-in-task.snapshot.hint"),
            say!("built-in-task.snapshot.why"),
        ],
        "lease" => [
            say!("built-in-task.lease.text"),
            say!("built-in-task.lease.hint"),
            say!("built-in-task.lease.why"),
        ],
        "quorum-store" => [
            say!("built-in-task.quorum-store.text"),
            say!("built-in-task.quorum-store.hint"),
            say!("built-in-task.quorum-store.why"),
        ],
        "crdt" => {
            [say!("built-in-task.crdt.text"), say!("built-in-task.crdt.hint"), say!("built-in-task.crdt.why")]
        }
        "two-phase-commit" => [
            say!("built-in-task.two-phase-commit.text"),
            say!("built-in-task.two-phase-commit.hint"),
            say!("built-in-task.two-phase-commit.why"),
        ],
        "paxos" => [
            say!("built-in-task.paxos.text"),
            say!("built-in-task.paxos.hint"),
            say!("built-in-task.paxos.why"),
        ],
        "raft" => {
            [say!("built-in-task.raft.text"), say!("built-in-task.raft.hint"), say!("built-in-task.raft.why")]
        }
        _ => return None,
    })
}
