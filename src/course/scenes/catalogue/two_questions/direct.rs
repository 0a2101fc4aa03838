//! The Lab's quorum store, whose clients contact the replicas themselves: its size, its links and its edited disks.

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Dial, NodeSpec, Place, Program, Role, Routing, Topology};
use lightcone_programs::fenced_store::Version;
use lightcone_programs::store::{COUNTERS, GivenWrite, Held, KEEPS, Leads, Member, QuorumClient, Reads};
use lightcone_words::say;

use super::A;
use crate::scenes::dials::choices;
use crate::scenes::{DialOf, Dials, Stage};

const SIZE_IDS: [&str; 5] = ["one", "two", "three", "four", "five"];
const REPLICA_IDS: [&str; 5] = ["M1", "M2", "M3", "M4", "M5"];

pub(super) const REPLICAS: DialOf<usize> = choices!(
    "replicas",
    say!("dial.two-questions.replicas"),
    say!("dial.two-questions.replicas.effect"),
    [("3", say!("dial.two-questions.three"), 3), ("5", say!("dial.two-questions.five"), 5)],
    "3",
);

macro_rules! quorum_size {
    ($id:literal, $title:expr, $effect:expr) => {
        choices!(
            $id,
            $title,
            $effect,
            [
                ("one", say!("dial.promises.one"), 1),
                ("two", say!("dial.promises.two"), 2),
                ("three", say!("dial.two-questions.three"), 3),
                ("four", say!("dial.two-questions.four"), 4),
                ("five", say!("dial.two-questions.five"), 5)
            ],
            "two",
        )
    };
}

pub(super) const WRITES: DialOf<usize> =
    quorum_size!("writes", say!("dial.promises.writes"), say!("dial.promises.writes.effect"));
pub(super) const READS: DialOf<usize> =
    quorum_size!("reads", say!("dial.promises.reads"), say!("dial.promises.reads.effect"));

/// The parameters of a quorum store.
#[derive(Clone, Copy)]
pub(crate) struct Quorums {
    pub(crate) replicas: usize,
    pub(crate) reads: usize,
    pub(crate) writes: usize,
    pub(crate) writes_back: bool,
    pub(crate) queries_first: bool,
}

impl Quorums {
    /// Returns whether every read quorum shares a replica with every write quorum.
    pub(crate) const fn overlap(self) -> bool {
        self.reads + self.writes > self.replicas
    }

    /// Returns the settings of the nearest quorums that do or do not overlap. R is lowered first, and the smaller quorum
    /// is raised first.
    pub(crate) fn settings_with_overlap(mut self, overlap: bool) -> Vec<(String, &'static str)> {
        while self.overlap() != overlap {
            match overlap {
                true if self.reads <= self.writes => self.reads += 1,
                true => self.writes += 1,
                false if self.reads > 1 => self.reads -= 1,
                false => self.writes -= 1,
            }
        }
        let setting = |name: &str, size: usize| (name.to_owned(), SIZE_IDS[size - 1]);
        vec![setting("two-questions.reads", self.reads), setting("two-questions.writes", self.writes)]
    }
}

impl Dials<'_> {
    /// Returns the quorum store's parameters, or `None` if each client uses its nearest replica.
    pub(crate) fn quorums(self) -> Option<Quorums> {
        if !self.has_recovery() {
            return None;
        }
        let replicas = self.get(REPLICAS);
        let rules = super::rules(self, replicas);
        let (Leads::Nobody, Reads::Newest { of: reads, .. }) = (rules.leads, rules.reads) else {
            return None;
        };
        let (writes_back, queries_first) = self.abd_rules();
        Some(Quorums { replicas, reads, writes: rules.holds, writes_back, queries_first })
    }

    /// Lists the copies of x that the user has put on the replicas' disks. They count as Alice's writes.
    pub(crate) fn given_copies(self) -> Vec<(NodeId, Held)> {
        let mut copies = Vec::new();
        for (index, id) in (1..).zip(&REPLICA_IDS[..self.quorums().map_or(0, |it| it.replicas)]) {
            let [nth, value] = [("version", 999_999), ("value", 99)]
                .map(|(field, most)| self.given(id, field).unwrap_or(0).min(most) as u32);
            if nth > 0 || value > 0 {
                copies.push((NodeId(index), (Version { term: 0, nth, writer: A }, value)));
            }
        }
        copies
    }

    /// Returns the newest given copy that a write quorum has. Its write counts as complete before the start.
    pub(crate) fn complete_copy(self) -> Option<Held> {
        let (copies, quorum) = (self.given_copies(), self.quorums()?.writes);
        let is_complete = |copy: &Held| copies.iter().filter(|it| it.1 == *copy).count() >= quorum;
        copies.iter().map(|it| it.1).filter(is_complete).max()
    }
}

/// Returns the greatest valid value of `dial`: no quorum is larger than the store.
pub(super) fn most(dials: Dials<'_>, dial: &Dial) -> i64 {
    if [WRITES.dial.id, READS.dial.id].contains(&dial.id) {
        dials.quorums().map_or(3, |it| it.replicas) as i64 - 1
    } else {
        dial.most
    }
}

/// Returns the write that the edited disk of `replica` adds to the history. Only the first replica with a copy adds its
/// write, and a copy that a complete write has superseded adds none.
fn given_write(copies: &[(NodeId, Held)], complete: Option<Held>, replica: NodeId) -> Option<GivenWrite> {
    let &(_, copy) = copies.iter().find(|it| it.0 == replica)?;
    if Some(copy) < complete || copies.iter().any(|it| it.0 < replica && it.1 == copy) {
        return None;
    }
    Some(if Some(copy) == complete { GivenWrite::Complete } else { GivenWrite::InProgress })
}

/// Replaces the nodes and links of the lesson's `stage`. Alice comes first, then the replicas, and then Bob.
pub(super) fn adapt(dials: Dials<'_>, quorums: Quorums, stage: &mut Stage) {
    let Quorums { replicas: count, reads, writes, writes_back, queries_first } = quorums;
    let replicas = Vec::from_iter(NodeId::first(count + 1).skip(1));
    let bob = NodeId(count as u16 + 1);
    stage.nodes.splice(1..4, REPLICA_IDS[..count].iter().map(|id| NodeSpec::new(*id, Role::Server)));
    stage.topology = topology(&replicas, bob, dials.replica_delay());
    let (copies, complete) = (dials.given_copies(), dials.complete_copy());
    for (replica, copy) in &copies {
        stage.script.give_disk(*replica, KEEPS, copy);
    }
    // Without this, an early write would take a lower version from the clock than the given ones.
    if let Some(version) = copies.iter().map(|(_, copy)| copy.0.nth).max() {
        for client in [A, bob] {
            stage.script.give_disk(client, COUNTERS, &(0_u32, version));
        }
    }
    let (rules, is_short, queries) =
        (super::rules(dials, count), dials.get(super::WORK), dials.get(super::QUERY));
    stage.spawn = Arc::new(move |node: NodeId| -> Box<dyn Program> {
        if replicas.contains(&node) {
            let member = Member::new(node, &replicas, rules, super::pace(node, is_short)).querying(queries);
            Box::new(member.with_given_write(given_write(&copies, complete, node)))
        } else {
            Box::new(
                QuorumClient::new(replicas.clone(), reads, writes).with_rules(writes_back, queries_first),
            )
        }
    });
}

/// Links each client to all replicas. The two clients are nearest to different ones. `extra` slows the link
/// from Alice to the replica that is nearest to Bob.
fn topology(replicas: &[NodeId], bob: NodeId, extra: Duration) -> Topology {
    let places: &[(f64, f64)] = match replicas.len() {
        3 => &[(0.08, 0.5), (0.4, 0.12), (0.5, 0.5), (0.6, 0.88), (0.92, 0.5)],
        _ => &[(0.08, 0.5), (0.4, 0.08), (0.45, 0.29), (0.5, 0.5), (0.55, 0.71), (0.6, 0.92), (0.92, 0.5)],
    };
    let mut topology = Topology::unlinked(places.iter().map(|&(x, y)| Place::at(x, y)).collect());
    for &replica in replicas {
        topology.join(A, replica, Duration::millis(20 + 10 * u64::from(replica.0)));
        topology.join(bob, replica, Duration::millis(20 + 10 * u64::from(bob.0 - replica.0)));
    }
    for link in topology.links.iter_mut().filter(|link| link.from == A && link.to.0 + 1 == bob.0) {
        link.delay = link.delay + extra;
    }
    topology.routing = Routing::DirectOnly;
    topology
}
