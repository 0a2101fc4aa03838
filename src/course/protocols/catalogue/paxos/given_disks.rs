//! Tests the acceptors' edited disks against the invariants of Paxos. Each test names what breaks one.
//!
//! A state that passes them all may still be unreachable.

use super::choices::{Vote, Votes};
use super::{Values, members};
use crate::scenes::Evidence;

/// Returns the votes that are on the disks at the start.
fn given(votes: &[Vote]) -> &[Vote] {
    &votes[..votes.partition_point(|it| it.event.is_none())]
}

/// Names an `acceptor` whose promise is below the `ballot` that it has accepted.
pub(super) fn accepted_above_promise(run: &Evidence<'_>) -> Option<Values> {
    members(run).given.iter().find_map(|disk| {
        let (ballot, _) = disk.accepted?;
        let acceptor = run.trace().shown_name(disk.node).to_owned();
        (disk.promised < Some(ballot)).then(|| vec![("acceptor", acceptor), ("ballot", ballot.to_string())])
    })
}

/// Names a `ballot` in which different values have been accepted.
pub(super) fn two_values_in_ballot(run: &Evidence<'_>) -> Option<Values> {
    let votes = Votes::of(run);
    let all = given(&votes.all);
    let vote =
        all.iter().find(|one| all.iter().any(|it| it.ballot == one.ballot && it.value != one.value))?;
    Some(vec![("ballot", vote.ballot.to_string())])
}

/// Names an accepted `ballot` that lacks the promises of a majority, and the number `needed`.
pub(super) fn accepted_without_promises(run: &Evidence<'_>) -> Option<Values> {
    let (members, votes) = (members(run), Votes::of(run));
    let promises = |ballot| members.given.iter().filter(|it| it.promised >= Some(ballot)).count();
    let vote = given(&votes.all).iter().find(|it| promises(it.ballot) < members.majority())?;
    Some(vec![("ballot", vote.ballot.to_string()), ("needed", members.majority().to_string())])
}

/// Names the `value` chosen in `ballot`, and an `acceptor` that has accepted `other_value` in the higher `other_ballot`.
pub(super) fn chosen_value_replaced(run: &Evidence<'_>) -> Option<Values> {
    let votes = Votes::of(run);
    let chosen = given(&votes.choices).first()?;
    let other = given(&votes.all).iter().find(|it| it.ballot > chosen.ballot && it.value != chosen.value)?;
    Some(vec![
        ("value", chosen.value.to_string()),
        ("ballot", chosen.ballot.to_string()),
        ("acceptor", run.trace().shown_name(other.node).to_owned()),
        ("other_value", other.value.to_string()),
        ("other_ballot", other.ballot.to_string()),
    ])
}
