//! The scene of Paxos: the proposers Ann and Bo, with three or five acceptors between them.

use std::sync::Arc;

use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Member;
use lightcone_programs::paxos::{City, GivenDisk, Members, Paxos, Proposer};
use lightcone_words::say;

use super::{mesh, scene};
use crate::scenes::dials::choices;
use crate::scenes::extras::Entry;
use crate::scenes::given_disks;
use crate::scenes::{DialOf, Dials, Scene, Stage};

const ACCEPTOR_NAMES: [&str; 5] = ["Vega", "Lyra", "Orion", "Draco", "Hydra"];

/// The highest ballot that an edited disk can hold.
const MAX_GIVEN_BALLOT: u64 = 99;

const ACCEPTORS: DialOf<u16> = choices!(
    "acceptors",
    say!("dial.paxos.acceptors"),
    say!("dial.paxos.acceptors.effect"),
    [("3", say!("dial.paxos.acceptors.3"), 3), ("5", say!("dial.paxos.acceptors.5"), 5)],
    "3",
);

static SCENE: Scene = Scene {
    dials: &[ACCEPTORS.dial],
    ..scene("paxos", say!("scene.paxos"), say!("scene.paxos.effect"), stage)
};

pub(in crate::scenes) static ENTRY: Entry = Entry {
    disks: Some(&given_disks::Disks {
        nodes: &["Vega", "Lyra", "Orion", "Draco", "Hydra"],
        count: "paxos.acceptors",
        fields: &[&given_disks::PROMISED, &given_disks::ACCEPTED, &given_disks::CITY],
    }),
    // The protocol file can name a node that only a setting adds if it is listed here.
    cast: &[Member::new("Draco", "Draco"), Member::new("Hydra", "Hydra")],
    ..Entry::of(&SCENE)
};

/// Returns the members of a prepared run with this many acceptors, whose disks are empty.
pub(crate) fn members(acceptors: u16) -> Members {
    Members {
        proposers: vec![
            Proposer { node: NodeId(0), wish: City::Rome, first_ballot: Duration::millis(100) },
            Proposer { node: NodeId(acceptors + 1), wish: City::Oslo, first_ballot: Duration::millis(600) },
        ],
        acceptors: (1..=acceptors).map(NodeId).collect(),
        ..Members::default()
    }
}

fn stage(dials: Dials<'_>) -> Stage {
    let mut members = Members { waits_for_command: dials.is_empty_run(), ..members(dials.get(ACCEPTORS)) };
    let mut names = vec!["Ann"];
    for (&node, name) in members.acceptors.iter().zip(ACCEPTOR_NAMES) {
        names.push(name);
        members.given.extend(given_disk(dials, node, name));
    }
    names.push("Bo");
    let members = Arc::new(members);
    let shared = Arc::clone(&members);
    let mut stage = mesh(dials, &names, Duration::millis(100), move |_| Paxos::new(Arc::clone(&shared)));
    members.give_disks(&mut stage.script);
    stage
}

/// Returns what the user has put on the disk of the acceptor `node`, if anything.
fn given_disk(dials: Dials<'_>, node: NodeId, name: &str) -> Option<GivenDisk> {
    let ballot = |field| match dials.given(name, field)? {
        0 => None,
        ballot => Some(ballot.min(MAX_GIVEN_BALLOT)),
    };
    let value = if dials.given(name, "value") == Some(2) { City::Oslo } else { City::Rome };
    let (promised, accepted) = (ballot("promised"), ballot("accepted").map(|ballot| (ballot, value)));
    (promised.is_some() || accepted.is_some()).then_some(GivenDisk { node, promised, accepted })
}
