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

/// Uses the run from Gilbert and Lynch's CAP proof: a write on one side of a partition, then a read on the
/// other.
#[test]
fn partitioned_store_is_either_stale_or_unavailable() {
    for store in ["nearest", "majority", "leader", "own-reads"] {
        let dials = [("two-questions.work", "write-then-read"), ("two-questions.store", store)];
        let spec = spec("two-questions", &dials);
        assert_eq!(is_broken(&spec, "all-answered"), store == "majority", "{store}");
        assert_eq!(is_broken(&spec, "linearizable"), store != "majority", "{store}");
    }
}

/// With several writers, ABD is linearizable only if a write first queries a quorum.
#[test]
fn abd_with_two_writers_needs_the_query_phase() {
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
