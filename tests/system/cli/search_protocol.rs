//! Tests `search` on the Lab's protocols.

use lightcone_app::lab::search;
use lightcone_course::protocols;
use lightcone_course::protocols::search::Search;
use serde_json::Value;

use super::{assert_rejected, json, lightcone as run, rows, word};

const STALE_RELEASE: [&str; 6] =
    ["search", "lease", "--dial", "without.own-release=on", "--property", "single holder"];

#[test]
fn prints_the_fault_the_run_and_a_link_that_fails_again() {
    let answer = run(&STALE_RELEASE);
    assert_eq!(answer.status, 1);
    let start = "Found a small run that violates Single holder by adding one fault. With the struck rule restored, \
                 the same actions do not break it.\n  “release” from";
    assert!(answer.out.starts_with(start), "{}", answer.out);
    let link = answer.out.lines().find_map(|line| line.strip_prefix("link ")).expect("a link");
    let replayed = json(&["run", "--link", link, "--json"]);
    let holder = rows(&replayed, "properties").iter().find(|it| word(it, "id") == "lease-one-holder");
    assert_eq!(holder.map(|it| word(it, "verdict")), Some("violated"));
}

#[test]
fn threads_find_the_same_run_as_a_search_on_one() {
    let answer = run(&[&STALE_RELEASE[..], &["--json"]].concat());
    let report: Value = serde_json::from_str(&answer.out).expect("JSON");
    let protocol = protocols::load("lease").unwrap();
    let struck = protocol.run.spec.clone().with_dials(&[("without.own-release", "on")]).unwrap();
    let mut alone = Search::new(&search::question(&protocol, struck, Some("lease-one-holder")));
    while !alone.is_over() {
        alone.advance();
    }
    assert_eq!(report["runs"]["single"], alone.tried().single);
    assert_eq!(
        report["counterexample"]["actions"],
        Value::from(search::actions(&protocol, &alone.failure().unwrap().run))
    );
}

#[test]
fn options_that_do_not_apply_are_refused() {
    assert_rejected(&["search", "paxos", "--prove"], &["do not apply to a protocol"]);
    assert_rejected(&["search", "paxos", "--property", "speed"], &["choose one of paxos-agreement"]);
    assert_rejected(&["search", "paxos", "--runs", "0"], &["at least 1 run"]);
    assert_rejected(&["search", "ghost", "--runs", "5"], &["apply only to a protocol"]);
    assert_rejected(&["search", "raft", "--runs", "5"], &["such as raft-protocol"]);
    assert_rejected(&["search", "--link", "#play"], &["not the address of a protocol"]);
}
