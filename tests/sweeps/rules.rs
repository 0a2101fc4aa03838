//! Tests that each protocol's rules explain every step of its runs, and say what its program did.

mod audit;
mod runs;

use lightcone_course::protocols::{self, rules};

use crate::seeds::seed_count;

/// The number of series of random runs at the extended size. Each twelve of them turn off every switch once.
const SERIES: u64 = 60;

fn assert_rules_are_true(id: &str) {
    let file = std::fs::read_to_string(format!("src/course/protocols/rules/{id}.txt")).unwrap();
    rules::parse(file.leak()).unwrap_or_else(|why| panic!("{id}.txt, {why}"));
    let rules = rules::of(id).unwrap();
    let audit = runs::audit(id, rules, seed_count(SERIES));
    let faults = Vec::from_iter(audit.faults.iter().map(|(what, run)| format!("{what}, in {run}")));
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
    let unreached = audit.unreached(rules);
    assert!(unreached.is_empty(), "add runs to tests/sweeps/rules/{id}.txt that reach {unreached:?}");
}

macro_rules! each_protocol {
    ($($name:ident),*) => {
        $(#[test]
        fn $name() {
            assert_rules_are_true(&stringify!($name).replace('_', "-"));
        })*

        #[test]
        fn every_protocol_has_rules_and_a_test_of_them() {
            let ids = Vec::from_iter(protocols::headings().iter().map(|it| it.id));
            assert_eq!(ids, [$(stringify!($name).replace('_', "-")),*]);
            assert!(ids.iter().all(|id| rules::of(id).is_ok()));
        }
    };
}

each_protocol!(
    request_retry,
    failover,
    ntp,
    causal_broadcast,
    gossip,
    snapshot,
    lease,
    quorum_store,
    crdt,
    two_phase_commit,
    paxos,
    raft
);
