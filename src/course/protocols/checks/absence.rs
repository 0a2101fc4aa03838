//! Says which of the nodes that a node needs are out of its reach now, and why.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{MessageState, NodeStatus};
use lightcone_words::say;

use super::names;
use super::observations::Values;
use crate::scenes::received::is_garbled;
use crate::scenes::{Evidence, by_hand};

/// The reason for which a node does not hear from a peer. The earlier ones are the more lasting.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Absence {
    Crashed,
    Paused,
    Partitioned,
    /// The last message in one direction could not be decoded.
    Undecoded,
    /// The last message in one direction was lost.
    Lost,
}

impl Absence {
    const ALL: [Self; 5] = [Self::Crashed, Self::Paused, Self::Partitioned, Self::Undecoded, Self::Lost];

    /// Returns why `node` does not hear from `peer`, ignoring the reasons after `last`.
    fn of(run: &Evidence<'_>, node: NodeId, peer: NodeId, last: Self) -> Option<Self> {
        let (trace, is_cut) = (run.trace(), by_hand::cut_links(run.engine));
        match run.engine.status(peer) {
            NodeStatus::Down => return Some(Self::Crashed),
            NodeStatus::Paused => return Some(Self::Paused),
            NodeStatus::Up if peer == node || last < Self::Partitioned => return None,
            NodeStatus::Up if is_cut(node, peer) || is_cut(peer, node) => return Some(Self::Partitioned),
            NodeStatus::Up if last < Self::Lost => return None,
            NodeStatus::Up => {}
        }
        [(node, peer), (peer, node)].into_iter().find_map(|ends| {
            let message = trace.message_ids().rfind(|&it| {
                (trace.sender(it), trace.receiver(it)) == ends && trace.state(it) != MessageState::InFlight
            })?;
            match trace.state(message) {
                MessageState::Lost => Some(Self::Lost),
                _ => is_garbled(trace, message).then_some(Self::Undecoded),
            }
        })
    }

    fn clause(self, run: &Evidence<'_>, node: NodeId, peers: &[NodeId]) -> String {
        let (node, names) = (run.trace().shown_name(node), names(run, peers));
        match self {
            Self::Crashed => say!("absence.crashed", names),
            Self::Paused if peers.len() == 1 => say!("absence.is-paused", names),
            Self::Paused => say!("absence.are-paused", names),
            Self::Partitioned => say!("absence.partitioned", node, names),
            Self::Undecoded => say!("absence.undecoded", node, names),
            Self::Lost => say!("absence.lost", node, names),
        }
    }
}

/// Counts the `peers` that `node` misses for a reason up to `last`, and describes them. Returns `None` if it misses none.
fn describe(run: &Evidence<'_>, node: NodeId, peers: &[NodeId], last: Absence) -> Option<(usize, String)> {
    let mut found: Option<(usize, String)> = None;
    for absence in Absence::ALL {
        let mut absent = peers.to_vec();
        absent.retain(|peer| Absence::of(run, node, *peer, last) == Some(absence));
        if absent.is_empty() {
            continue;
        }
        let second = absence.clause(run, node, &absent);
        found = Some(match found {
            Some((count, first)) => (count + absent.len(), say!("absence.both", first, second)),
            None => (absent.len(), second),
        });
    }
    found
}

/// Describes those of `nodes` that are not running, as in "Lyra crashed, and Orion is paused".
pub(in crate::protocols) fn stopped(run: &Evidence<'_>, nodes: &[NodeId]) -> Option<String> {
    Some(describe(run, *nodes.first()?, nodes, Absence::Paused)?.1)
}

/// Describes the `peers` that are not running, or are partitioned from `node`.
pub(super) fn cut_off(run: &Evidence<'_>, node: NodeId, peers: &[NodeId]) -> Option<String> {
    Some(describe(run, node, peers, Absence::Partitioned)?.1)
}

/// If `node` hears from fewer than `needed` of `peers`, names it as the `asker`, with the number `needed`, the `size`
/// of the group, and a clause about those that are `absent`. A lost message counts, so use this only for a blocked run.
pub(super) fn shortfall(run: &Evidence<'_>, node: NodeId, peers: &[NodeId], needed: usize) -> Option<Values> {
    let (count, absent) = describe(run, node, peers, Absence::Lost)?;
    if peers.len() - count >= needed {
        return None;
    }
    Some(vec![
        ("asker", names(run, &[node])),
        ("needed", needed.to_string()),
        ("size", peers.len().to_string()),
        ("absent", absent),
    ])
}

/// Returns the [`shortfall`] of a `node` that needs a majority of `peers`.
pub(super) fn no_majority(run: &Evidence<'_>, node: NodeId, peers: &[NodeId]) -> Option<Values> {
    shortfall(run, node, peers, peers.len() / 2 + 1)
}
