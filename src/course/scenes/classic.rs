//! The scenes of the protocols that only the Lab runs: NTP, gossip, the CRDT and Paxos.
//!
//! Their lessons run sandbox programs instead, and have the same IDs, so these scenes are in no catalogue.

pub(super) mod paxos;

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Limits, Member, NodeSpec, Role, Topology};
use lightcone_programs::crdt::{FIRST_GIFT, Replica};
use lightcone_programs::net::{Hosted, Node};
use lightcone_programs::ntp::Ntp;
use lightcone_programs::push_gossip::Peer;
use lightcone_words::say;

use super::extras::Entry;
use super::{Dials, STEADY, Scene, Stage};

/// Maximum number of events in a run. The Lab checks the properties after every turn, so a flood must end early.
const MAX_EVENTS: usize = 10_000;

/// The error of the NTP client's clock, in nanoseconds.
const CLIENT_SKEW: i64 = -300_000_000;

pub(super) static NTP: Entry = Entry {
    cast: &[Member::new("Client", "Client"), Member::new("Server", "Server")],
    has_skewed_clocks: true,
    ..Entry::of(&scene("ntp", say!("scene.ntp"), say!("scene.ntp.effect"), ntp))
};

pub(super) static GOSSIP: Entry =
    Entry::of(&scene("gossip", say!("scene.gossip"), say!("scene.gossip.effect"), gossip));

pub(super) static CRDT: Entry = Entry {
    lesson: Some("crdts"),
    ..Entry::of(&scene("crdt", say!("scene.crdt"), say!("scene.crdt.effect"), crdt))
};

const fn scene(
    id: &'static str,
    title: &'static str,
    effect: &'static str,
    stage: fn(Dials<'_>) -> Stage,
) -> Scene {
    Scene { title, effect, breaks: &["latency"], turns: STEADY, ..Scene::new(id, stage) }
}

fn ntp(dials: Dials<'_>) -> Stage {
    let (client, server) = (NodeId(0), NodeId(1));
    let mut stage =
        mesh(dials, &["Client", "Server"], Duration::millis(100), move |_| Ntp::new(client, server));
    stage.nodes[client.index()].role = Role::Client;
    stage.nodes[client.index()].clock.offset_ns = CLIENT_SKEW;
    stage
}

fn gossip(dials: Dials<'_>) -> Stage {
    const NAMES: &[&str] = &["Vega", "Lyra", "Orion", "Draco", "Hydra", "Mira"];
    mesh(dials, NAMES, Duration::millis(400), |node| Peer::new(NAMES.len(), node == NodeId(0)))
}

fn crdt(dials: Dials<'_>) -> Stage {
    const NAMES: &[&str] = &["Ann", "Bo", "Cy"];
    let mut stage = mesh(dials, NAMES, Duration::millis(300), |_| Replica::new(NAMES));
    if !dials.is_empty_run() {
        for node in NodeId::first(NAMES.len()) {
            stage.script.give_disk(node, FIRST_GIFT, &Duration::millis(100 + 250 * u64::from(node.0)).0);
        }
    }
    stage
}

/// Builds a stage on which every pair of the nodes `names` has a link with the given delay.
fn mesh<N: Node>(
    dials: Dials<'_>,
    names: &[&str],
    delay: Duration,
    spawn: impl Fn(NodeId) -> N + Send + Sync + 'static,
) -> Stage {
    let count = names.len();
    let nodes = names.iter().map(|name| NodeSpec::new(*name, Role::Server)).collect();
    let topology = dials.routed(Topology::mesh(count, delay));
    let mut stage = Stage::new(nodes, topology, move |node| Hosted::new(spawn(node), count));
    stage.script.verbatim();
    stage.horizon = TrueTime::ZERO + Duration::secs(60);
    stage.limits = Limits { events: MAX_EVENTS, ..Limits::default() };
    stage
}
