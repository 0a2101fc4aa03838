//! Tests the Raft servers against external test vectors: Figures 7 and 8 of the Raft paper, and the tests of
//! etcd's Raft library.
//!
//! A log is written as the terms of its entries: `"114"` has three entries, with terms 1, 1 and 4.

mod cluster;
mod etcd;

use lightcone_programs::raft::{Config, Message, Role};

use self::cluster::{Cluster, append};

/// The logs in Figure 7 of the Raft paper: the leader's, then those of followers (a) to (f).
const FIGURE_7: [&str; 7] =
    ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];

fn figure_7() -> Cluster {
    Cluster::new(Config::new(7), 7, &FIGURE_7)
}

#[test]
fn only_followers_with_more_up_to_date_logs_refuse_their_votes() {
    let mut cluster = figure_7();
    cluster.elect(0, &[1, 2, 3, 4, 5, 6]);
    let granted = Message::Vote { term: 8, is_granted: true, is_pre_vote: false };
    let votes: Vec<bool> = (1..7).map(|voter| cluster.sent_by(voter).contains(&granted)).collect();
    assert_eq!(votes, [true, true, false, false, true, true]);
    assert_eq!((cluster.server(0).role(), cluster.server(0).term()), (Role::Leader, 8));
}

#[test]
fn leader_backtracks_to_the_log_prefix_shared_with_each_follower() {
    let mut cluster = figure_7();
    cluster.elect(0, &[1, 2, 3, 4, 5, 6]);
    cluster.settle(&[0, 1, 2, 3, 4, 5, 6]);
    let rejected = |follower| -> Vec<u32> {
        let index = |it| match it {
            Message::Appended { is_success: false, index, .. } => Some(index),
            _ => None,
        };
        cluster.sent_by(follower).into_iter().filter_map(index).collect()
    };
    assert_eq!((1..7).map(|it| rejected(it).len()).collect::<Vec<_>>(), [1, 6, 0, 0, 5, 7]);
    let shared = |follower| rejected(follower).last().map_or(10, |index| index - 1);
    assert_eq!((1..7).map(shared).collect::<Vec<_>>(), [9, 4, 10, 10, 5, 3]);

    // (c) and (d) keep their tails until an entry conflicts with them.
    let mut logs = [FIGURE_7[0]; 7];
    logs[3..5].copy_from_slice(&FIGURE_7[3..5]);
    assert_eq!(cluster.logs(), logs);
    cluster.write(0);
    cluster.settle(&[0, 1, 2, 3, 4, 5, 6]);
    assert_eq!(cluster.logs(), ["11144556668"; 7]);
    assert_eq!(cluster.server(0).commit_index(), 11);
}

#[test]
fn candidate_wins_only_if_its_log_is_as_up_to_date_as_a_majority() {
    let wins = |candidate| {
        let mut cluster = figure_7();
        cluster.elect(candidate, &[1, 2, 3, 4, 5, 6]);
        cluster.server(candidate).role() == Role::Leader
    };
    assert_eq!((1..7).map(wins).collect::<Vec<_>>(), [true, false, true, true, false, false]);
}

/// Builds the cluster in state (c) of the Raft paper's Figure 8: S1 is the leader of term 4, and three
/// servers hold its entry from term 2. Servers S1 to S5 have indices 0 to 4.
fn figure_8(struck: &[&str]) -> Cluster {
    let mut cluster = Cluster::without(struck, Config::new(5), 1, &["1"; 5]);
    // (a) S1 leads term 2 and replicates an entry to S2 only.
    cluster.elect(0, &[1, 2, 3, 4]);
    cluster.write(0);
    cluster.settle(&[0, 1]);
    // (b) S1 crashes. S5 wins term 3 and appends an entry that it does not replicate.
    cluster.restart(0);
    cluster.elect(4, &[2, 3]);
    cluster.write(4);
    cluster.settle(&[]);
    assert_eq!(cluster.logs(), ["12", "12", "1", "1", "13"]);
    // (c) S5 crashes. S3 has already voted in term 3, so S1 needs two elections to win.
    cluster.restart(4);
    cluster.elect(0, &[1, 2]);
    cluster.elect(0, &[1, 2]);
    cluster.settle(&[0, 1, 2]);
    assert_eq!((cluster.server(0).role(), cluster.server(0).term()), (Role::Leader, 4));
    assert_eq!(cluster.logs(), ["12", "12", "12", "1", "13"]);
    cluster
}

/// Tries to replace the leader S1 with S5, as in Figure 8 of the Raft paper. S1 crashes and restarts, and S5
/// then runs for election in terms 4 and 5.
fn replace_s1(cluster: &mut Cluster) {
    cluster.restart(0);
    cluster.elect(4, &[1, 2, 3]);
    cluster.elect(4, &[1, 2, 3]);
    cluster.settle(&[0, 1, 2, 3, 4]);
}

#[test]
fn entry_from_an_old_term_can_be_overwritten_even_if_a_majority_stores_it() {
    let mut cluster = figure_8(&[]);
    assert_eq!(cluster.server(0).commit_index(), 0);
    replace_s1(&mut cluster);
    assert_eq!(cluster.logs(), ["13"; 5]);
}

#[test]
fn committing_an_entry_of_the_current_term_also_commits_older_entries() {
    let mut cluster = figure_8(&[]);
    cluster.write(0);
    cluster.settle(&[0, 1, 2]);
    assert_eq!(cluster.server(0).commit_index(), 3);
    replace_s1(&mut cluster);
    assert_eq!(cluster.server(4).role(), Role::Candidate);
    assert_eq!(cluster.logs(), ["124", "124", "124", "1", "13"]);
}

#[test]
fn committing_old_term_entries_by_counting_replicas_loses_a_committed_entry() {
    let mut cluster = figure_8(&["own-term"]);
    assert_eq!(cluster.server(0).commit_index(), 2);
    replace_s1(&mut cluster);
    assert_eq!(cluster.logs(), ["13"; 5]);
}

#[test]
fn follower_commits_only_up_to_the_last_new_entry() {
    // The leader's log is 122, all of it committed. The follower's entries 2 and 3 are stale.
    let mut cluster = Cluster::new(Config::new(3), 2, &["111"; 3]);
    cluster.receive(1, 0, &append(2, (1, 1), "", 3));
    assert_eq!(cluster.server(0).commit_index(), 1);
    cluster.receive(1, 0, &append(2, (1, 1), "22", 3));
    assert_eq!((cluster.logs()[0].as_str(), cluster.server(0).commit_index()), ("122", 3));
}

#[test]
fn votes_and_acks_from_an_earlier_term_are_ignored() {
    let mut cluster = Cluster::new(Config::new(3), 2, &[""; 3]);
    cluster.elect(0, &[]);
    let vote = |term| Message::Vote { term, is_granted: true, is_pre_vote: false };
    cluster.receive(1, 0, &vote(2));
    assert_eq!(cluster.server(0).role(), Role::Candidate);
    cluster.receive(1, 0, &vote(3));
    assert_eq!(cluster.server(0).role(), Role::Leader);

    cluster.write(0);
    let ack = |term| Message::Appended { term, is_success: true, index: 1, round: 0 };
    cluster.receive(1, 0, &ack(2));
    assert_eq!(cluster.server(0).commit_index(), 0);
    cluster.receive(1, 0, &ack(3));
    assert_eq!(cluster.server(0).commit_index(), 1);
}
