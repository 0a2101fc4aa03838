//! Tests the `claims` command, which counts verdicts over a batch of runs.

use serde_json::Value;

use super::shell::{assert_has_fields, json, lightcone, number, rows, scenes, word};
use crate::seeds::one_in;

/// Runs a `claims` command, checks that its counts, verdicts and exit status are consistent, and returns its
/// JSON report.
fn counted(args: &[&str], runs: i64) -> Value {
    let answer = lightcone(args);
    let report: Value = serde_json::from_str(&answer.out).expect("it is JSON");
    assert_eq!((word(&report, "scene"), number(&report, "runs")), (args[1], runs));
    assert!(!rows(&report, "claims").is_empty(), "{args:?}: it claims something");
    let mut failed = 0;
    for claim in rows(&report, "claims") {
        assert_has_fields(claim, "says scope held broken undecided first_broken_seed");
        let [held, broken, undecided] = ["held", "broken", "undecided"].map(|field| number(claim, field));
        assert_eq!(held + broken + undecided, runs, "{claim}");
        assert_eq!(claim["first_broken_seed"].is_null(), broken == 0);
        if word(claim, "scope") != "rate" {
            let holds = if broken > 0 { Some(false) } else { (undecided == 0).then_some(true) };
            assert_eq!(claim["holds"], serde_json::json!(holds), "{claim}");
        }
        // A rate claim is not evaluated on a single run, so it does not count as a failure there.
        let is_judged = word(claim, "scope") != "rate" || runs > 1;
        assert!(is_judged || claim["holds"].is_null(), "{claim}");
        failed += usize::from(is_judged && claim["holds"] != true);
    }
    assert_eq!(
        (answer.status, answer.err.lines().count()),
        (i32::from(failed > 0), failed),
        "{}",
        answer.err
    );
    report
}

#[test]
fn claims_command_reports_the_same_verdicts_as_the_run_command() {
    for scene in one_in(4, 0, scenes()) {
        let report = counted(&["claims", &scene], 1);
        let run = json(&["run", &scene, "--json"]);
        for (claim, in_run) in rows(&report, "claims").iter().zip(rows(&run, "claims")) {
            assert_eq!(claim["says"], in_run["says"]);
            let counts = ["held", "broken", "undecided"].map(|field| number(claim, field));
            let of_run = match in_run["holds"].as_bool() {
                Some(true) => [1, 0, 0],
                Some(false) => [0, 1, 0],
                None => [0, 0, 1],
            };
            assert_eq!(counts, of_run, "{claim}");
            if word(claim, "scope") != "rate" {
                assert_eq!(claim["holds"], in_run["holds"], "{claim}");
            }
            if claim["holds"] == false {
                assert_eq!(claim["first_broken_seed"], run["seed"]);
            }
        }
    }
}

#[test]
fn seed_range_excludes_the_upper_bound() {
    let report = counted(&["claims", "crossed-letters", "--seeds", "3..9"], 6);
    assert_eq!(report["seeds"], serde_json::json!(["3", "9"]));
    // `first_broken_seed` must be the lowest seed that violates the claim when run on its own.
    let args = |seeds| ["claims", "last-write-wins", "--seeds", seeds];
    let whole = counted(&args("0..6"), 6);
    let alone: Vec<Value> =
        ["0..1", "1..2", "2..3", "3..4", "4..5", "5..6"].map(|seeds| counted(&args(seeds), 1)).into();
    for (index, claim) in rows(&whole, "claims").iter().enumerate() {
        let first =
            alone.iter().find_map(|report| rows(report, "claims")[index]["first_broken_seed"].as_str());
        assert_eq!(claim["first_broken_seed"], serde_json::json!(first));
        let broken: i64 = alone.iter().map(|report| number(&rows(report, "claims")[index], "broken")).sum();
        assert_eq!(number(claim, "broken"), broken);
    }
    assert!(rows(&whole, "claims").iter().any(|claim| number(claim, "broken") > 0));
}
