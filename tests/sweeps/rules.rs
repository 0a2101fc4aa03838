//! Tests that each protocol's rules explain every step of its runs, and say what its program did.

mod audit;
mod runs;

use lightcone_course::protocols::{catalogue, rules};

use crate::seeds::seed_count;

/// The number of series of random runs at the extended size. Each twelve of them turn off every switch once.
const SERIES: u64 = 60;

fn assert_rules_are_true(id: &str, file: &'static str) {
    rules::parse(file).unwrap_or_else(|why| panic!("{id}/rules.txt, {why}"));
    let rules = rules::of(id).unwrap();
    let audit = runs::audit(id, rules, seed_count(SERIES));
    let faults = Vec::from_iter(audit.faults.iter().map(|(what, run)| format!("{what}, in {run}")));
    assert!(faults.is_empty(), "{}", faults.join("\n\n"));
    let unreached = audit.unreached(rules);
    assert!(unreached.is_empty(), "add runs to {id}/sweep.txt that reach {unreached:?}");
}

#[test]
fn rules_of_every_protocol_are_true() {
    // A panic names its thread, and does not hide the failures of the other protocols.
    std::thread::scope(|scope| {
        for (id, file) in catalogue::RULES {
            let thread = std::thread::Builder::new().name(id.to_owned());
            thread.spawn_scoped(scope, move || assert_rules_are_true(id, file)).expect("a thread");
        }
    });
}
