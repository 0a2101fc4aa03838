//! Longer election tests, in which two candidates compete or a candidate retries after receiving too few
//! votes.
//!
//! The other test runs are in `runs`.

use std::collections::VecDeque;

use lightcone_interpreter::{Diagnostic, Program};

use super::super::Mail;
use super::{Act, FailingRun, MAX_MESSAGES, World};

/// Largest cluster size in the test that partitions the nodes between two candidates.
pub(super) const MAX_PARTITIONED_NODES: usize = 7;

/// How many times each of two competing candidates times out before any message is delivered. Each number in
/// the range is one test case.
const RIVALS: std::ops::RangeInclusive<usize> = 2..=9;

/// Runs the tests with competing candidates and returns the first failure. Pass `false` for `is_well` if
/// another test has already failed, to skip the large clusters.
pub(super) fn judge(program: &Program, is_well: bool) -> Result<Option<FailingRun>, Diagnostic> {
    for nodes in 3..=4 {
        if let Some(found) = rivals(program, nodes)? {
            return Ok(Some(found));
        }
    }
    for nodes in 5..=MAX_PARTITIONED_NODES {
        for long in [check_partition, check_retry, check_bare_majority] {
            if is_well && let Some(found) = long(program, nodes)? {
                return Ok(Some(found));
            }
        }
    }
    Ok(None)
}

/// Checks that the smallest majority, such as 4 of 7 nodes, can elect a leader. This catches thresholds that
/// are too high, such as three fifths.
fn check_bare_majority(program: &Program, nodes: usize) -> Result<Option<FailingRun>, Diagnostic> {
    World::new(program, nodes)?.check_liveness(&(0..=nodes / 2).collect::<Vec<_>>(), None)
}

/// Tests two candidates that compete in a term other than the first. To reach the same term, both time out
/// equally often before any message is delivered.
fn rivals(program: &Program, nodes: usize) -> Result<Option<FailingRun>, Diagnostic> {
    let all: Vec<usize> = (0..nodes).collect();
    for times in RIVALS {
        let mut world = World::new(program, nodes)?;
        let mut acts: Vec<Act> = (0..2 * times).map(|nth| Act::Wakes(nth / times)).collect();
        // Only each candidate's most recent requests are delivered.
        for index in 0.. {
            let Some(act) = acts.get(index) else { break };
            if let Some(wrong) = world.act(*act)? {
                return Ok(Some(world.failing_run(wrong, &[], None)));
            }
            if index + 1 == 2 * times {
                for (from, to) in (0..2).flat_map(|from| (2..nodes).map(move |to| (from, to))) {
                    let last = world.mail.iter().rfind(|mail| (mail.from, mail.to) == (from, to));
                    acts.extend(last.map(|mail| Act::Arrives(from, to, mail.nth)));
                }
            }
        }
        let start = world.mail.iter().position(|mail| mail.from > 1).unwrap_or(world.mail.len());
        if let Some(wrong) = world.deliver(0, &all, start)? {
            return Ok(Some(world.failing_run(wrong, &[], None)));
        }
    }
    Ok(None)
}

/// Tests two candidates on opposite sides of a partition. Each vote for the minority's candidate is delivered
/// three times.
///
/// It takes at least seven nodes for this test to distinguish counting votes from counting distinct voters.
fn check_partition(program: &Program, nodes: usize) -> Result<Option<FailingRun>, Diagnostic> {
    let mut world = World::new(program, nodes)?;
    let fewer = (nodes - 1) / 2;
    let mut acts = VecDeque::from([Act::Wakes(0), Act::Wakes(fewer)]);
    for times in 1..=3 {
        loop {
            while let Some(act) = acts.pop_front() {
                if let Some(wrong) = world.act(act)? {
                    return Ok(Some(world.failing_run(wrong, &[], None)));
                }
            }
            let is_due = |mail: &&Mail| {
                let is_heard = (mail.from < fewer) == (mail.to < fewer);
                is_heard && mail.arrived < if mail.to == 0 { times } else { 1 }
            };
            let due = world.mail.iter().filter(is_due).map(|mail| Act::Arrives(mail.from, mail.to, mail.nth));
            acts.extend(due);
            if acts.is_empty() || world.mail.len() > MAX_MESSAGES {
                break;
            }
        }
    }
    Ok(None)
}

/// Tests a candidate that receives too few votes and starts a new term, in which the old votes must not
/// count.
fn check_retry(program: &Program, nodes: usize) -> Result<Option<FailingRun>, Diagnostic> {
    for heard in 2..=nodes / 2 {
        let mut world = World::new(program, nodes)?;
        for heard in [heard, nodes] {
            let heard: Vec<usize> = (0..heard).collect();
            let wrong = match world.act(Act::Wakes(0))? {
                None => world.deliver(0, &heard, 0)?,
                wrong => wrong,
            };
            if let Some(wrong) = wrong {
                return Ok(Some(world.failing_run(wrong, &[], None)));
            }
        }
    }
    Ok(None)
}
