//! Checks short runs of the replicated stores against the published properties of each design.

use super::*;

/// Runs `spec` to its end and returns whether the claim with the given id is violated.
fn is_broken(spec: &RunSpec, claim: &str) -> bool {
    let mut engine = spec.start();
    while engine.step().is_ok() {}
    let claim = spec.scene.claim(claim).expect("a claim of the scene");
    matches!((claim.check)(&scenes::Evidence::new(&engine, spec, true)), Verdict::Broken(_))
}

fn spec(scene: &str, dials: &[(&str, &str)]) -> RunSpec {
    RunSpec::of(scenes::find(scene).expect("a scene")).with_dials(dials).expect("its dials")
}

/// Checks that each store loses either linearizability or availability in a partition. The run is the one
/// from Gilbert and Lynch's CAP proof: a write on one side, then a read on the other.
#[test]
fn partitioned_store_is_either_stale_or_unavailable() {
    for store in ["nearest", "majority", "leader", "own-reads"] {
        let dials = [("two-questions.work", "write-then-read"), ("two-questions.store", store)];
        let spec = spec("two-questions", &dials);
        assert_eq!(is_broken(&spec, "all-answered"), store == "majority", "{store}");
        assert_eq!(is_broken(&spec, "linearizable"), store != "majority", "{store}");
    }
}

/// Checks that the ABD quorum register with two writers is linearizable only if each write first queries a
/// quorum.
#[test]
fn abd_register_with_two_writers_is_not_linearizable_without_the_query_phase() {
    let broken = |query: &str| {
        let mut spec = spec(
            "promises",
            &[
                ("promises.store", "told"),
                ("promises.work", "two-writers"),
                ("promises.query", query),
                ("latency.tail", "300000"),
                ("latency.tail-least", "100000000"),
            ],
        );
        let is_lost = |seed: &u64| {
            spec.seed = Seed(*seed);
            is_broken(&spec, "linearizable")
        };
        (0..200).filter(is_lost).count()
    };
    assert_eq!(broken("first"), 0);
    assert!(broken("skip") > 0);
}
