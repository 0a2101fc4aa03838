//! The bounds and invariants of the conversation search, which explores whole message exchanges in a Raft
//! cluster.
//!
//! The bounds are the same for every bug, so correct Raft is searched as thoroughly as is needed to find the
//! bugs.

use lightcone_engine::sim::{BadSetting, IsolatedNode};
use lightcone_programs::raft::{Role, Server, labels};
use lightcone_words::say;

use super::audit::{
    ELECTION_SAFETY, LEADER_COMPLETENESS, LOG_MATCHING, STATE_MACHINE_SAFETY, mismatch, shared_prefix,
};
use super::{BUG, ENTRIES, NO_OP, SCENE};
use crate::scenes::extras::conversations::{Bounds, ConversationPlan};
use crate::scenes::{RunSpec, struck};

pub(super) static PLAN: ConversationPlan = ConversationPlan {
    run,
    stages: &[Bounds { restarts: 1, ..SHALLOW }, Bounds { delays: 1, ..SHALLOW }, DEEP],
    max_states: 1_500_000,
    within: say!("orders.raft"),
    invariants,
};

/// The search bounds for short runs. Restarts and delayed messages multiply the number of states, so they are
/// tried only within these bounds.
const SHALLOW: Bounds = Bounds { may_time_out: |node| may_time_out(node, 2), orders: 1, ..DEEP };

/// The search bounds for long runs. They allow the four terms and two writes needed for Figure 8 of the Raft
/// paper.
const DEEP: Bounds = Bounds {
    may_time_out: |node| may_time_out(node, 4),
    order: labels::WRITE,
    takes_order: |node| server(node).is_some_and(|server| server.role() == Role::Leader),
    orders: 2,
    restarts: 0,
    delays: 0,
    is_symmetric: true,
};

/// Returns the server on `node`, or `None` if the node is down.
fn server(node: &IsolatedNode) -> Option<&Server> {
    node.program().expect("`run` keeps no setting that adds another program")
}

/// Returns whether a server's timer may fire. A leader may always send a heartbeat; other servers may start
/// elections up to term `max_term`.
fn may_time_out(node: &IsolatedNode, max_term: u32) -> bool {
    server(node).is_some_and(|server| server.role() == Role::Leader || server.term() < max_term)
}

/// Derives a three-server run for the search from the learner's run, `learners`. It keeps only the struck
/// safeguards, no-op entries, and the number of entries per message. Pre-vote and check-quorum stay off,
/// because they depend on timing.
fn run(learners: &RunSpec) -> Result<RunSpec, BadSetting> {
    let mut settings = learners.settings().clone();
    settings.assume.clear();
    let is_kept = |name: &str| {
        [BUG.dial.id, NO_OP.dial.id, ENTRIES.dial.id].iter().any(|id| name.strip_prefix("raft.") == Some(id))
    };
    settings.dials.retain(|name, _| is_kept(name) || struck::safeguard_of(name).is_some());
    let mut run = RunSpec::of(&SCENE);
    run.set(settings)?;
    run.with_dials(&[("raft.nodes", "3"), ("raft.elections", "random")])
}

/// Checks the four Raft safety properties that depend only on the servers' current states, and returns the ID
/// of a violated one. Leader Append-Only is omitted because it needs the history.
fn invariants(nodes: &[&IsolatedNode]) -> Option<&'static str> {
    let servers = || nodes.iter().filter_map(|node| server(node)).enumerate();
    let mut pairs = servers()
        .flat_map(|one| servers().filter(move |other| other.0 != one.0).map(move |other| (one.1, other.1)));
    pairs.find_map(|(one, other)| {
        let (leads, shared) = (one.role() == Role::Leader, shared_prefix(one.log(), other.log()));
        let committed = |server: &Server| server.log().len().min(server.commit_index() as usize);
        if leads && other.role() == Role::Leader && one.term() == other.term() {
            Some(ELECTION_SAFETY)
        } else if committed(one).min(committed(other)) > shared {
            Some(STATE_MACHINE_SAFETY)
        } else if leads && one.term() >= other.term() && committed(other) > shared {
            Some(LEADER_COMPLETENESS)
        } else {
            mismatch(one.log(), other.log()).map(|_| LOG_MATCHING)
        }
    })
}
