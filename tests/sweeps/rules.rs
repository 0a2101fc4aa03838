//! Tests that each protocol's rules explain every step of its runs, and say what its program did.
//!
//! The rules are read from their files, so they can be edited without a rebuild. `LIGHTCONE_PROTOCOL=ID` checks only one.

mod audit;
mod effects;
mod names;
mod questions;
pub(crate) mod runs;
mod settings;
mod statements;

use lightcone_course::protocols::{catalogue, rules};

use crate::seeds::seed_count;

/// The number of series of random runs at the extended size. Each twelve of them turn off every switch once.
const SERIES: u64 = 60;

/// Returns a file of the protocol `id`, or an empty text if it has none of that name.
fn read(id: &str, file: &str) -> &'static str {
    std::fs::read_to_string(format!("src/course/protocols/catalogue/{id}/{file}")).unwrap_or_default().leak()
}

fn assert_rules_are_true(id: &str) {
    let rules = rules::parse(read(id, "rules.txt")).unwrap_or_else(|why| panic!("{id}/rules.txt, {why}"));
    let rules = &*Box::leak(Box::new(rules));
    let audit = runs::audit(id, rules, seed_count(SERIES));
    let mut faults = Vec::from_iter(audit.faults.iter().map(|(what, run)| format!("{what}\n  in {run}")));
    faults.extend(rules.roles.iter().flat_map(names::check_text));
    faults
        .extend(audit.unreached(rules).iter().map(|it| format!("add a run to sweep.txt that reaches {it}")));
    assert!(faults.is_empty(), "{} faults in {id}/rules.txt:\n* {}", faults.len(), faults.join("\n* "));
}

#[test]
fn rules_of_every_protocol_are_true() {
    let only = std::env::var("LIGHTCONE_PROTOCOL").ok();
    assert!(
        only.as_ref().is_none_or(|id| !read(id, "rules.txt").is_empty()),
        "there is no protocol {only:?}"
    );
    // A panic names its thread, and does not hide the failures of the other protocols.
    std::thread::scope(|scope| {
        for (id, _) in catalogue::RULES {
            if only.as_ref().is_none_or(|only| only == id) {
                let thread = std::thread::Builder::new().name(id.to_owned());
                thread.spawn_scoped(scope, move || assert_rules_are_true(id)).expect("a thread");
            }
        }
    });
}
