//! Tests that the sentence about a defence gives the right cost, outcome and limit.

use lightcone_app::Model;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{defence, fit};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::choosing::{opened, sentence, without};

fn defended(id: &str, fault: &str, value: i64) -> Model {
    let mut model = without(id, fault);
    defence::choose(&mut model, fault, value);
    model
}

#[test]
fn only_the_defences_own_delay_is_a_cost() {
    let said = sentence(&defended("gossip", "administrator", 1));
    assert!(said.contains("No property needed a fix. Cost: 1 request. "), "{said}");
    let said = sentence(&defended("snapshot", "reliable", 2));
    assert!(said.contains("Cost: 1 resend, 11 acks, 400 ms slower than undefended."), "{said}");
    // A blocked run has no result to compare with.
    let said = sentence(&defended("crdt", "topology", 1));
    assert!(!said.contains("slower"), "{said}");
}

#[test]
fn changed_outcome_names_the_new_decision() {
    let said = sentence(&defended("two-phase-commit", "homogeneous", 1));
    assert!(said.contains("the outcome changes: Coordinator now commits."), "{said}");
}

#[test]
fn limit_is_the_one_that_the_run_shows() {
    for (id, fault, value, limit) in [
        ("failover", "secure", 3, "A resent message came too late."),
        ("failover", "reliable", 1, "A resent message came too late."),
        ("checkout", "reliable", 1, "A resent message arrived twice."),
        ("quorum-store", "reliable", 1, "The run ended before any resend arrived."),
        ("snapshot", "secure", 1, "The tag itself resends nothing."),
        ("request-retry", "homogeneous", 1, "It cannot speed up a slow node."),
    ] {
        let said = sentence(&defended(id, fault, value));
        assert!(said.ends_with(limit), "{id}: {said}");
    }
}

#[test]
fn failure_with_another_cause_gets_no_limit() {
    let mut model = defended("crdt", "secure", 3);
    let partition = Act::Partition { group: vec![NodeId(0)], one_way: false };
    edits::apply(&mut model, &Edit::Act(When::Start, partition));
    defence::choose(&mut model, "secure", 2);
    let said = sentence(&model);
    assert!(said.contains("fails even without this fault.") && said.ends_with(" bytes."), "{said}");
}

#[test]
fn defence_keeps_its_name_when_it_is_chosen() {
    for id in ["lease", "quorum-store"] {
        for model in [without(id, "administrator"), defended(id, "administrator", 1)] {
            assert_eq!(defence::choices(&model, "administrator").options[1].1, "Ask the administrator");
        }
    }
}

#[test]
fn switch_gives_no_advice_that_the_run_does_not_support() {
    let said = sentence(&without("ntp", "transport-cost"));
    assert!(said.ends_with(" later."), "{said}");
    let mut model = opened("paxos");
    fit::flip(&mut model, "latency", true);
    assert_eq!(sentence(&model), "Messages arrive instantly.");
}
