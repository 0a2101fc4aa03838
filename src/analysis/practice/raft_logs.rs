//! The `raft-logs` problem: find the servers that can win an election, and the entries that can no longer be
//! lost.
//!
//! A log is a list of terms, and an entry is identified by its one-based index and its term. There is no
//! leader and no message in flight, so the logs alone determine what can happen. Here, a mistake's `events`
//! are [`log_part`] numbers.

use lightcone_words::{say, translated};

use super::generate::ProblemRng;
use super::{Answer, GradeResult, Mistake, MistakeKind, Size, Task};

/// The number of servers in a generated problem.
const SERVERS: usize = 5;

/// The maximum number of servers in an author's problem, as in Figure 7 of the Raft paper.
pub const MAX_SERVERS: usize = 7;

fn majority(logs: &[Vec<u32>]) -> usize {
    logs.len() / 2 + 1
}

/// Returns a unique ID for the drawn log entry `index` of `server`. Entries are numbered from 1, and index 0
/// stands for the server itself.
pub const fn log_part(server: usize, index: usize) -> usize {
    index * MAX_SERVERS + server
}

pub(super) fn server_name(server: usize) -> String {
    format!("S{}", server + 1)
}

fn servers(logs: &[Vec<u32>], test: impl Fn(usize) -> bool) -> Vec<usize> {
    (0..logs.len()).filter(|&server| test(server)).collect()
}

fn names(lanes: &[String], servers: &[usize]) -> String {
    Vec::from_iter(servers.iter().map(|&it| lanes[it].as_str())).join(", ")
}

/// Returns the `(last term, length)` by which Raft decides which log is more up to date.
fn rank(log: &[u32]) -> (Option<&u32>, usize) {
    (log.last(), log.len())
}

fn voters(logs: &[Vec<u32>], candidate: usize) -> Vec<usize> {
    servers(logs, |voter| rank(&logs[voter]) <= rank(&logs[candidate]))
}

fn winners(logs: &[Vec<u32>]) -> Vec<usize> {
    servers(logs, |candidate| {
        logs.iter().filter(|log| rank(log) <= rank(&logs[candidate])).count() >= majority(logs)
    })
}

pub(super) fn holders(logs: &[Vec<u32>], (index, term): (usize, u32)) -> Vec<usize> {
    servers(logs, |server| logs[server].get(index.wrapping_sub(1)) == Some(&term))
}

/// Iterates over the `(index, term)` of every entry in every log, including duplicates.
fn entries(logs: &[Vec<u32>]) -> impl Iterator<Item = (usize, u32)> {
    logs.iter().flat_map(|log| (1..).zip(log.iter().copied()))
}

fn shared(one: &[u32], other: &[u32]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// Returns the entries that all possible winners of the next election have. See [`is_settled`] for later
/// elections.
fn safe(logs: &[Vec<u32>]) -> Vec<(usize, u32)> {
    let winners = winners(logs);
    let first = &logs[winners[0]];
    (1..)
        .zip(first.iter().copied())
        .take(winners.iter().map(|&it| shared(first, &logs[it])).min().unwrap_or(0))
        .collect()
}

/// Returns whether `entry`, an `(index, term)` that survives the next election, also survives all later ones.
///
/// It might not, because an interrupted log repair can lower a follower's last term. That follower may then
/// vote for a server that lacks the entry.
fn is_settled(logs: &[Vec<u32>], entry: (usize, u32)) -> bool {
    let holders = holders(logs, entry);
    let best_without = servers(logs, |it| !holders.contains(&it)).into_iter().map(|it| rank(&logs[it])).max();
    holders.iter().flat_map(|&one| holders.iter().map(move |&other| (&logs[one], &logs[other]))).all(
        |(leader, follower)| {
            let fork = shared(leader, follower);
            fork == leader.len().min(follower.len()) || Some(rank(&leader[..=fork])) > best_without
        },
    )
}

/// Creates a task from the given Raft logs, each a list of terms. Fails if an entry that survives the next
/// election could still be lost in a later one.
pub(super) fn task(logs: Vec<Vec<u32>>) -> Result<Task, String> {
    match safe(&logs).pop().filter(|&last| !is_settled(&logs, last)) {
        Some((index, term)) => Err(say!("practice.given.unsettled", index, term)),
        None => Ok(Task::RaftLogs(logs)),
    }
}

/// Simulates a few Raft terms, and returns the logs if they make a good problem: comparing lengths alone must
/// give the wrong winners.
///
/// `has_figure_8` selects whether an entry stored on a majority can still be lost, as in Figure 8 of Ongaro
/// and Ousterhout's paper.
pub(super) fn generate(size: Size, has_figure_8: bool, dice: &mut ProblemRng) -> Option<Vec<Vec<u32>>> {
    let (terms, length) = match size {
        Size::Small => (3, 4),
        Size::Medium => (4, 6),
        Size::Large => (5, 7),
    };
    let mut logs = vec![Vec::new(); SERVERS];
    for term in 1..=terms {
        let leader = dice.take(&mut winners(&logs));
        logs[leader].extend(vec![term; [1, 1, 2, 2, 3][dice.below(5)]]);
        let own = logs[leader].clone();
        if own.len() > length {
            return None;
        }
        for log in &mut logs {
            // A follower receives a prefix of the leader's log, and drops its own entries only from the first
            // conflict on.
            let sent = if term == 1 || dice.below(3) == 0 { 1 + dice.below(own.len()) } else { 0 };
            if shared(log, &own) < sent {
                *log = own[..sent].to_vec();
            }
        }
    }
    let (winners, safe) = (winners(&logs), safe(&logs));
    let by_length =
        servers(&logs, |it| logs.iter().filter(|log| log.len() <= logs[it].len()).count() >= majority(&logs));
    let is_figure_8 =
        |entry: (usize, u32)| !safe.contains(&entry) && holders(&logs, entry).len() >= majority(&logs);
    let last = *safe.last()?;
    let is_good = winners != by_length
        && winners.len() < SERVERS
        && (1..=terms).all(|term| logs.iter().any(|log| log.contains(&term)))
        && (size == Size::Small || holders(&logs, last).len() < SERVERS)
        && entries(&logs).any(is_figure_8) == has_figure_8
        && is_settled(&logs, last);
    is_good.then_some(logs)
}

pub(super) fn key(logs: &[Vec<u32>]) -> Answer {
    let winners = winners(logs);
    Answer::Logs {
        can_win: (0..logs.len()).map(|server| winners.contains(&server)).collect(),
        safe: safe(logs),
    }
}

pub(super) fn key_text(lanes: &[String], logs: &[Vec<u32>]) -> String {
    let winners = winners(logs);
    let (index, server) = (safe(logs).len(), &lanes[winners[0]]);
    if index == 0 {
        return say!("practice.raft-logs.key-none", winners = names(lanes, &winners));
    }
    say!("practice.raft-logs.key", winners = names(lanes, &winners), index, server)
}

pub(super) fn mark(
    lanes: &[String],
    logs: &[Vec<u32>],
    can_win: &[bool],
    chosen: &[(usize, u32)],
) -> GradeResult {
    if !can_win.contains(&true) {
        return Mistake::unfinished(translated!("practice.raft-logs.no-winner"));
    }
    let (winners, safe) = (winners(logs), safe(logs));
    if let Some(server) = (0..logs.len()).find(|server| can_win[*server] != winners.contains(server)) {
        return Err(why_elected(lanes, logs, server));
    }
    if chosen.is_empty() && !safe.is_empty() {
        return Mistake::unfinished(translated!("practice.raft-logs.no-entry"));
    }
    let wrong = entries(logs).filter(|entry| chosen.contains(entry) != safe.contains(entry));
    let Some(entry @ (index, term)) = wrong.min() else { return Ok(()) };
    let holders = holders(logs, entry);
    let (slip, says, evidence) = match winners.iter().find(|winner| !holders.contains(winner)) {
        None => (
            MistakeKind::Other,
            say!("practice.raft-logs.safe", index, term, winners = names(lanes, &winners)),
            winners,
        ),
        Some(&winner) => {
            let (server, voters) = (&lanes[winner], names(lanes, &voters(logs, winner)));
            let why = say!("practice.raft-logs.overwrites", server, voters);
            match holders.len() {
                copies if copies >= majority(logs) => (
                    MistakeKind::CountedCopies,
                    say!("practice.raft-logs.majority", index, term, why),
                    vec![winner],
                ),
                _ => {
                    (MistakeKind::Other, say!("practice.raft-logs.minority", index, term, why), vec![winner])
                }
            }
        }
    };
    let parts = |servers: Vec<usize>, index| {
        Vec::from_iter(servers.into_iter().map(|server| log_part(server, index)))
    };
    Err(Mistake::new(slip, says, &parts(holders, index), &parts(evidence, 0)))
}

/// Explains why `candidate` can or cannot win an election, citing the last entries of the deciding voters.
fn why_elected(lanes: &[String], logs: &[Vec<u32>], candidate: usize) -> Box<Mistake> {
    let (server, voters, length) = (&lanes[candidate], voters(logs, candidate), logs[candidate].len());
    let can_win = voters.len() >= majority(logs);
    let deciders = servers(logs, |it| voters.contains(&it) == can_win);
    let says = match can_win {
        true => say!("practice.raft-logs.can-win", server, voters = names(lanes, &deciders)),
        false => say!("practice.raft-logs.cannot-win", server, others = names(lanes, &deciders)),
    };
    let (slip, why) = match deciders.iter().any(|&it| (logs[it].len() > length) == can_win) {
        true => (MistakeKind::LongerLog, translated!("practice.raft-logs.term-first")),
        false if can_win => (MistakeKind::Other, translated!("practice.raft-logs.three-votes")),
        false => (MistakeKind::Other, translated!("practice.raft-logs.two-votes")),
    };
    let lasts = Vec::from_iter(deciders.iter().map(|&it| log_part(it, logs[it].len())));
    Mistake::new(slip, [&says, why].join(" "), &[log_part(candidate, 0), log_part(candidate, length)], &lasts)
}
