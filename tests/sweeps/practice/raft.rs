//! A brute-force model of Raft with five servers. It decides whether a set of logs is reachable, and which
//! entries survive in every future.

use std::collections::BTreeSet;

/// A Raft log, packed with one hexadecimal digit per entry. For example, `0x113` has entries of terms 1, 1
/// and 3. A single entry is represented by the log prefix that ends with it.
pub type Log = u64;
pub type Logs = [Log; 5];

pub fn log(terms: &[u32]) -> Log {
    terms.iter().fold(0, |log, &term| log << 4 | Log::from(term))
}

fn length(log: Log) -> u32 {
    log.bit_width().div_ceil(4)
}

fn prefix(log: Log, entries: u32) -> Log {
    log >> (4 * length(log).saturating_sub(entries))
}

/// Returns the set of all entries in `logs`.
pub fn entries(logs: &[Log]) -> BTreeSet<Log> {
    logs.iter().flat_map(|&log| (1..=length(log)).map(move |entries| prefix(log, entries))).collect()
}

pub fn has(log: Log, entry: Log) -> bool {
    prefix(log, length(entry)) == entry
}

pub fn index_and_term(entry: Log) -> (usize, u32) {
    (length(entry) as usize, entry as u32 & 15)
}

/// Returns whether a candidate with this log would win a majority of the votes.
pub fn wins(logs: &Logs, candidate: Log) -> bool {
    let grants = |&&voter: &&Log| {
        candidate & 15 > voter & 15 || candidate & 15 == voter & 15 && length(candidate) >= length(voter)
    };
    logs.iter().filter(grants).count() >= 3
}

/// Returns a follower's log after the leader has replicated its own log up to `entry`.
fn replicate(follower: Log, entry: Log) -> Log {
    if has(follower, entry) { follower } else { entry }
}

/// Returns whether a legal Raft execution, with one leader per term, can produce the logs `goal`.
pub fn is_reachable(goal: &Logs) -> bool {
    fn search(logs: Logs, leaders: &[Log], goal: &Logs, seen: &mut BTreeSet<(usize, Logs)>) -> bool {
        let Some((&own, later)) = leaders.split_first() else { return logs == *goal };
        // The leader's log at the time of its election.
        let base = (0..length(own)).map(|entries| prefix(own, entries)).rfind(|it| it & 15 != own & 15);
        let Some(base) = base.filter(|&base| wins(&logs, base) && seen.insert((leaders.len(), logs))) else {
            return false;
        };
        // A server must receive its final log now, unless a later leader can supply it.
        let is_viable = |log: Log, goal: Log| log == goal || later.iter().any(|&leader| has(leader, goal));
        (0..5).filter(|&leader| logs[leader] == base).any(|leader| {
            let mut states = vec![logs];
            for server in 0..5 {
                let sent = if server == leader { length(own) } else { 0 }..=length(own);
                let mut options =
                    BTreeSet::from_iter(sent.map(|sent| replicate(logs[server], prefix(own, sent))));
                options.retain(|&log| is_viable(log, goal[server]));
                let with = |state: &Logs, log: Log| {
                    std::array::from_fn(|it| if it == server { log } else { state[it] })
                };
                states =
                    states.iter().flat_map(|state| options.iter().map(|&log| with(state, log))).collect();
            }
            states.into_iter().any(|state| search(state, later, goal, seen))
        })
    }
    let all = entries(goal);
    let leaders = Vec::from_iter((1..16).filter_map(|term| all.iter().copied().rfind(|it| it & 15 == term)));
    search([0; 5], &leaders, goal, &mut BTreeSet::new())
}

/// Returns the Raft log entries that can never be overwritten, by exploring every possible future of `logs`.
///
/// In each state, any electable server may send one more entry to any follower, or append an entry itself (at
/// most `appends` times in total). It may also end the run by appending an entry and replicating its whole
/// log to everyone.
pub fn never_lost(logs: &Logs, appends: u64) -> BTreeSet<Log> {
    const FIRST_NEW_TERM: u64 = 8;
    let (mut kept, mut seen, mut open) = (entries(logs), BTreeSet::new(), vec![(*logs, 0)]);
    while let Some((logs, appended)) = open.pop() {
        for (leader, &own) in logs.iter().enumerate().filter(|(_, own)| wins(&logs, **own)) {
            kept.retain(|&entry| has(own, entry));
            for (server, &log) in logs.iter().enumerate() {
                let mut next = (logs, appended);
                if server == leader && appended < appends {
                    (next.0[server], next.1) = (own << 4 | (FIRST_NEW_TERM + appended), appended + 1);
                } else if let Some(entry) =
                    (1..=length(own)).map(|sent| prefix(own, sent)).find(|&it| !has(log, it))
                {
                    next.0[server] = entry;
                }
                next.0.sort_unstable();
                if seen.insert(next) {
                    open.push(next);
                }
            }
        }
    }
    kept
}

#[test]
fn oracle_identifies_the_durable_entries_in_figure_8_of_the_raft_paper() {
    let (counted, committed) = ([0x124, 0x12, 0x12, 0x1, 0x13], [0x124, 0x124, 0x124, 0x1, 0x13]);
    assert!(is_reachable(&counted) && is_reachable(&committed));
    assert_eq!(never_lost(&counted, 1), [0x1].into());
    assert_eq!(never_lost(&committed, 1), [0x1, 0x12, 0x124].into());
    // Every currently electable server has the first entry, but after a partial repair the last server can
    // win without it.
    assert_eq!(never_lost(&[0x125, 0x14, 0x14, 0x3, 0x3], 0), [].into());
    // Two leaders in one term, a leader that lacks a committed entry, and decreasing terms.
    for logs in [[0x12, 0x112, 0x1, 0x1, 0x1], [0x11, 0x11, 0x11, 0x11, 0x12], [0x21, 0x2, 0x2, 0x1, 0x1]] {
        assert!(!is_reachable(&logs), "{logs:x?}");
    }
}
