//! Raft's liveness, and the observations about its runs. The scene's claims cover its safety.

#[path = "elections.rs"]
mod elections;
#[path = "impossible.rs"]
mod impossible;
#[path = "task.rs"]
mod task;
#[path = "violations.rs"]
mod violations;

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{self, Engine, EventKind, NodeStatus, RESTART_WITHOUT_DISK};
use lightcone_programs::customer::WROTE;
use lightcone_programs::raft::{Entry, Role, Server, labels};
use lightcone_words::{say, translated};

use super::observations::Values;
use super::{
    PropertyState, absence, events, first_waiting, name_at, names, operations, reachable, running, servers,
};
use crate::scenes::{Evidence, has_elections_by_hand};

/// Checks that every write is answered, and that a leader keeps a majority up to date.
pub(super) fn progress(run: &Evidence<'_>) -> PropertyState {
    if let Some(detail) = awaited_timeout(run) {
        return PropertyState::Unknown(detail);
    }
    let has_request = run.trace().notes().any(|note| note.kind.is_operation());
    match (operations::answered(run), replication(run)) {
        (PropertyState::Holds | PropertyState::Unknown(_), pending @ PropertyState::Pending(..)) => pending,
        // In an empty run, an election may be all that the user wants to see.
        (_, PropertyState::Holds) if run.dials().is_empty_run() && !has_request => PropertyState::Holds,
        (answered, _) => answered,
    }
}

/// Describes a cluster that lacks a working leader only because the user, who starts each election, has yet to start
/// a successful one.
fn awaited_timeout(run: &Evidence<'_>) -> Option<String> {
    if !has_elections_by_hand(run.dials()) {
        return None;
    }
    let size = cluster_size(run);
    let has_majority = |node| reachable(run, node).iter().filter(|it| it.index() < size).count() > size / 2;
    if working_leader(run).is_some_and(has_majority) {
        return None;
    }
    if !elections::has_begun(run) {
        return Some(translated!("property.raft.no-timeout").to_owned());
    }
    if !NodeId::first(size).any(|node| run.engine.status(node) == NodeStatus::Up && has_majority(node)) {
        return None;
    }
    let PropertyState::Pending(detail, _) = replication(run) else { return None };
    Some(elections::standing(run).unwrap_or_else(|| say!("property.raft.awaits-timeout", detail)))
}

fn cluster_size(run: &Evidence<'_>) -> usize {
    run.engine.setup().nodes.iter().filter(|node| node.role != sim::Role::Client).count()
}

/// Returns the server with the highest term among those that believe that they lead.
fn leader<'a>(run: &Evidence<'a>) -> Option<(NodeId, &'a Server)> {
    let servers =
        NodeId::first(cluster_size(run)).filter_map(|node| Some((node, run.state::<Server>(node)?)));
    servers.filter(|it| it.1.role() == Role::Leader).max_by_key(|it| it.1.term())
}

/// Returns the servers that believe that they lead, highest term first.
pub(in crate::protocols) fn leaders(engine: &Engine) -> Vec<NodeId> {
    let mut leaders = Vec::new();
    for node in NodeId::first(engine.setup().nodes.len()) {
        if let Some(server) = engine.program::<Server>(node).filter(|it| it.role() == Role::Leader) {
            leaders.push((server.term(), node));
        }
    }
    leaders.sort_unstable();
    leaders.into_iter().rev().map(|(_, node)| node).collect()
}

/// Returns the server that leads the highest term, if it is up.
pub(in crate::protocols) fn sitting_leader(engine: &Engine) -> Option<NodeId> {
    let is_current = |server: &Server| !is_deposed(engine, server.term());
    leaders(engine).first().copied().filter(|node| engine.program(*node).is_some_and(is_current))
}

/// Returns whether any server, even one that has crashed since, has won a term after `term`. That no longer counts once
/// so many disks are lost that only a minority knows of a later term.
fn is_deposed(engine: &Engine, term: u32) -> bool {
    let (trace, nodes) = (engine.trace(), &engine.setup().nodes);
    let (mut is_won, mut has_lost_disk, mut is_later) = (false, false, vec![false; trace.nodes()]);
    for event in trace.events() {
        let is_later = &mut is_later[trace.node(event).index()];
        match trace.label_word(event) {
            labels::LEADS => is_won |= trace.label_number(event) > Some(term),
            labels::TERM => *is_later = trace.label_number(event) > Some(term),
            RESTART_WITHOUT_DISK => (has_lost_disk, *is_later) = (true, false),
            _ => {}
        }
    }
    let size = nodes.iter().filter(|node| node.role != sim::Role::Client).count();
    is_won && (!has_lost_disk || is_later.iter().filter(|it| **it).count() > size / 2)
}

/// Checks that a running leader can reach a majority of running servers, and that a majority has applied its log.
fn replication(run: &Evidence<'_>) -> PropertyState {
    let size = cluster_size(run);
    let with_state = |node| Some((node, run.state::<Server>(node)?));
    let Some((id, leader)) = leader(run) else {
        return PropertyState::Pending(translated!("property.raft.no-leader").to_owned(), Vec::new());
    };
    if is_deposed(run.engine, leader.term()) {
        let detail = say!("property.raft.deposed", node = run.trace().shown_name(id), term = leader.term());
        return PropertyState::Pending(detail, vec![id]);
    }
    if run.engine.status(id) == NodeStatus::Paused {
        return PropertyState::Pending(
            say!("property.raft.paused", node = run.trace().shown_name(id)),
            vec![id],
        );
    }
    let servers = reachable(run, id).into_iter().filter(|node| node.index() < size);
    let reached = Vec::from_iter(servers.filter_map(with_state));
    if reached.len() <= size / 2 {
        return PropertyState::Pending(
            say!("property.raft.minority", node = run.trace().shown_name(id)),
            vec![id],
        );
    }
    let is_current = |server: &Server| {
        server.term() == leader.term() && server.commit_index() as usize >= leader.log().len()
    };
    if reached.iter().filter(|it| is_current(it.1)).count() > size / 2 {
        return PropertyState::Holds;
    }
    PropertyState::Pending(say!("property.raft.behind", node = run.trace().shown_name(id)), vec![id])
}

/// Returns the run's only leader and the followers that it can reach, without those that sent or awaited one of
/// the `missed` messages. Returns `None` if they are no majority, or if a message involves no other server.
pub(in crate::protocols) fn unaffected_majority(
    run: &Evidence<'_>,
    missed: &[MessageId],
) -> Option<Vec<NodeId>> {
    let (trace, size) = (run.trace(), cluster_size(run));
    let (id, _) = leader(run).filter(|_| events(run, EventKind::Decide, labels::LEADS).count() == 1)?;
    let mut majority = reachable(run, id);
    majority.retain(|node| node.index() < size);
    for &message in missed {
        let ends = [trace.receiver(message), trace.sender(message)];
        let follower = ends.into_iter().find(|node| *node != id && node.index() < size)?;
        majority.retain(|node| *node != follower);
    }
    (majority.len() > size / 2).then_some(majority)
}

/// Returns whether the winner of the last election still leads the term that it won.
pub(super) fn is_winner_leading(run: &Evidence<'_>) -> bool {
    let trace = run.trace();
    let win = events(run, EventKind::Decide, labels::LEADS).next_back();
    win.zip(leader(run)).is_some_and(|(win, (node, server))| {
        trace.node(win) == node && trace.label_number(win) == Some(server.term())
    })
}

/// Returns the value of the last write that was acknowledged to a client.
fn last_written(run: &Evidence<'_>) -> Option<u32> {
    run.trace().label_number(events(run, EventKind::Decide, WROTE).next_back()?)
}

/// Returns whether the leader has committed the last write that was acknowledged to the client.
pub(super) fn is_write_committed(run: &Evidence<'_>) -> bool {
    let written = last_written(run);
    written.zip(leader(run)).is_some_and(|(value, (_, server))| {
        server.log().iter().take(server.commit_index() as usize).any(|entry| is_request(entry, value))
    })
}

/// Returns whether `entry` is a client's write of `value`. An entry of an initial log can have the same value.
fn is_request(entry: &Entry, value: u32) -> bool {
    entry.session.is_some() && entry.value == Some(value)
}

/// Names the `lost` value of an acknowledged write that the log of the current leader lacks.
pub(super) fn lost_write(run: &Evidence<'_>) -> Option<Values> {
    let (_, server) = leader(run)?;
    if is_deposed(run.engine, server.term()) {
        return None;
    }
    let mut written = events(run, EventKind::Decide, WROTE).filter_map(|it| run.trace().label_number(it));
    let lost = written.find(|value| server.log().iter().all(|entry| !is_request(entry, *value)))?;
    Some(vec![("lost", lost.to_string())])
}

/// Names the `former` leader, if it stepped down before the last election only because a minority of `rivals`
/// had stood for election.
pub(super) fn disruption(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let mut wins = events(run, EventKind::Decide, labels::LEADS);
    let (last, former) = (wins.next_back()?, wins.next_back()?);
    let end = events(run, EventKind::Local, labels::STEPS_DOWN)
        .find(|it| (former..last).contains(it) && trace.node(*it) == trace.node(former))?;
    let is_own_pause =
        |it: EventId| trace.kind(it) == EventKind::Pause && trace.node(it) == trace.node(former);
    let requests =
        || events(run, EventKind::Send, labels::REQUEST_VOTE).filter(|it| (former..end).contains(it));
    let has_stood = |node: &NodeId| requests().any(|it| trace.node(it) == *node);
    let rivals = Vec::from_iter(NodeId::first(cluster_size(run)).filter(has_stood));
    let was_paused = trace.events_from(former.index()).take_while(|it| *it < end).any(is_own_pause);
    if rivals.is_empty() || rivals.len() > cluster_size(run) / 2 || was_paused {
        return None;
    }
    Some(vec![("former", name_at(run, former)), ("rivals", names(run, &rivals))])
}

/// Returns the leader, unless it is paused or deposed.
fn working_leader(run: &Evidence<'_>) -> Option<NodeId> {
    let (node, server) = leader(run)?;
    (run.engine.status(node) == NodeStatus::Up && !is_deposed(run.engine, server.term())).then_some(node)
}

fn is_leader_deposed(run: &Evidence<'_>) -> bool {
    leader(run).is_some_and(|(_, server)| is_deposed(run.engine, server.term()))
}

/// Returns whether a majority has left the term of every server but one that believes that it leads.
fn are_rivals_deposed(run: &Evidence<'_>) -> bool {
    let servers = NodeId::first(cluster_size(run)).filter_map(|node| run.state::<Server>(node));
    servers.filter(|it| it.role() == Role::Leader && !is_deposed(run.engine, it.term())).count() <= 1
}

/// Names the follower that was `wiped` by the last restart, if it has the leader's whole log again.
fn refilled(run: &Evidence<'_>) -> Option<Values> {
    let trace = run.trace();
    let restart = trace.events().rfind(|it| trace.kind(*it) == EventKind::Restart)?;
    let ((id, leader), node) = (leader(run)?, trace.node(restart));
    if trace.label_word(restart) != RESTART_WITHOUT_DISK || node == id || leader.log().is_empty() {
        return None;
    }
    (run.state::<Server>(node)?.log() == leader.log()).then(|| vec![("wiped", name_at(run, restart))])
}

fn leader_without_majority(run: &Evidence<'_>) -> Option<Values> {
    absence::no_majority(run, working_leader(run)?, &servers(run))
}

/// If no running server can reach a majority, names those that the best-connected one misses.
fn no_majority_anywhere(run: &Evidence<'_>) -> Option<Values> {
    let servers = servers(run);
    let mut best = (0, *servers.first()?);
    for node in running(run).filter(|node| servers.contains(node)) {
        absence::no_majority(run, node, &servers)?;
        let reached = reachable(run, node).iter().filter(|it| servers.contains(it)).count();
        if reached > best.0 {
            best = (reached, node);
        }
    }
    absence::no_majority(run, best.1, &servers)
}

fn client_without_leader(run: &Evidence<'_>) -> Option<Values> {
    absence::shortfall(run, first_waiting(&operations::answered(run))?, &[working_leader(run)?], 1)
}

/// Describes the servers that are `absent` from the leader.
fn absent_followers(run: &Evidence<'_>) -> Option<Values> {
    Some(vec![("absent", absence::cut_off(run, working_leader(run)?, &servers(run))?)])
}

/// Returns whether the leader's log holds the last acknowledged write more than once.
fn is_write_repeated(run: &Evidence<'_>) -> bool {
    let written = last_written(run);
    let Some((_, server)) = leader(run) else { return false };
    let request = server.log().iter().rfind(|it| it.value == written).and_then(|it| it.session);
    request.is_some() && server.log().iter().filter(|it| it.session == request).count() > 1
}

pub(super) const TABLE: super::Table = super::Table {
    properties: &[("raft-progress", progress)],
    milestones: &[("raft-progress", say!("milestone.raft"), operations::last_reply)],
    observations: &[
        ("leader-without-majority", super::Naming(leader_without_majority)),
        ("no-majority-anywhere", super::Naming(no_majority_anywhere)),
        ("client-without-leader", super::Naming(client_without_leader)),
        ("absent-followers", super::Naming(absent_followers)),
        ("leader-deposed", super::Plain(is_leader_deposed)),
        ("write-repeated", super::Plain(is_write_repeated)),
        ("winner-leads", super::Plain(is_winner_leading)),
        ("write-committed", super::Plain(is_write_committed)),
        ("lost-write", super::Naming(lost_write)),
        ("disruption", super::Naming(disruption)),
        ("rivals-deposed", super::Plain(are_rivals_deposed)),
        ("log-refilled", super::Naming(refilled)),
        ("votes-won", super::Naming(elections::victory)),
        ("votes-lacking", super::Naming(elections::defeat)),
        ("vote-wiped", super::Naming(violations::wiped_vote)),
        ("vote-unsaved", super::Naming(violations::unsaved_vote)),
        ("entries-conflict", super::Naming(violations::conflict)),
        ("servers-wiped", super::Naming(violations::wiped_servers)),
        ("term-reused", super::Naming(violations::reused_term)),
        ("raft-overruled", super::Plain(violations::is_overruled)),
        ("term-won-twice", super::Naming(violations::two_leaders)),
        ("timeouts-coincide", super::Naming(elections::simultaneous)),
        ("logs-impossible", super::Plain(impossible::has_broken_logs)),
        ("log-term-falls", super::Naming(impossible::falling_term)),
        ("log-term-ahead", super::Naming(impossible::entry_ahead)),
        ("logs-mismatch", super::Naming(impossible::mismatched_logs)),
        ("log-term-begins-twice", super::Naming(impossible::two_beginnings)),
        ("log-term-without-majority", super::Naming(impossible::term_without_majority)),
        ("leader-unelectable", super::Naming(impossible::unelectable_leader)),
        ("vote-ahead", super::Naming(impossible::vote_ahead)),
    ],
    misses: &[("task-raft-forgotten-log", task::explain_miss)],
    ..super::Table::EMPTY
};
