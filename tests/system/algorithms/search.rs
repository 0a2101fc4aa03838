//! Tests the search on algorithms: it keeps to a text's faults, passes the intact samples, and finds one-line bugs.

use lightcone_app::lab::{address, search};
use lightcone_app::route::Route;
use lightcone_course::protocols::algorithm::EXAMPLE;
use lightcone_course::protocols::record_until;
use lightcone_course::protocols::search::{Question, Search};
use lightcone_engine::base::Seed;

use super::{edited, read, samples, text};
use crate::seeds::{first_unless_extended, is_extended};

/// Each bug's name, its sample, and the words that it replaces. The quickest to find come first.
const BUGS: [[&str; 4]; 7] = [
    ["strict-accept", "paxos", "promise.\n    if b < promised", "promise.\n    if b ≤ promised"],
    ["commit-wait", "commit-wait", "w[1] < now", "w[1] ≤ now"],
    ["equal-term", "raft", "if t > term:", "if t ≥ term:"],
    ["forgotten-ballot", "paxos", "disk round", "var round"],
    ["duplicated-vote", "raft", "votes ← {self}", "votes ← [self]"],
    ["read-without-majority", "raft", " and\n        most({q for q in acked if acked[q] ≥ x.round})", ""],
    ["figure-8", "raft", "termAt(i) = term and most", "most"],
];

fn bug([name, sample, old, new]: [&str; 4]) -> String {
    let text = edited(text(sample), old, new);
    // Among three servers, one vote is already a majority.
    if name == "duplicated-vote" { edited(&text, "Server: A, B, C", "Server: A, B, C, D, E") } else { text }
}

/// Searches until the first failure has been shrunk, with the default budget divided by `share`.
fn searched(text: &str, seed: u64, share: u64) -> Search {
    let protocol = read(text);
    let question = search::question(&protocol, protocol.run.spec.clone(), None);
    let mut search = Search::new(&Question { seed: Seed(seed), budget: question.budget / share, ..question });
    while !search.has_result() {
        search.advance();
    }
    search
}

fn conclusion(text: &str) -> String {
    let search = searched(text, 1, 200);
    search::conclusion(&search, search.failure().as_ref())
}

#[test]
fn the_recorded_failure_of_each_bug_replays() {
    let recorded =
        Vec::from_iter(include_str!("failures.txt").lines().map(|line| Vec::from_iter(line.split(' '))));
    assert_eq!(recorded.len(), BUGS.len());
    for (fields, own) in recorded.into_iter().zip(BUGS) {
        let [name, property, link] = fields[..] else { panic!("{fields:?}") };
        let found = address::resolve(&Route::protocol_in(link).unwrap()).unwrap();
        let (run, protocol) = (&found.link.spec, found.protocol.unwrap());
        assert_eq!((name, run.algorithm_text()), (own[0], Some(bug(own).as_str())));
        let properties = protocol.outcome(run).properties;
        assert!(
            properties.iter().any(|it| it.id == property && (it.is_violated() || it.is_blocked)),
            "{name}"
        );
        assert_eq!(
            record_until(run, protocol.end(run)).engine().trace().hash().short(),
            found.link.hash,
            "{name}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn one_line_bugs_are_found_for_nine_of_ten_seeds() {
    for own in first_unless_extended(3, BUGS) {
        let seeds = Vec::from_iter(first_unless_extended(1, 1..=10));
        let missed = seeds.iter().filter(|seed| searched(&bug(own), **seed, 1).failure().is_none()).count();
        assert!(missed <= seeds.len() / 10, "{} is missed for {missed} seeds", own[0]);
    }
}

#[test]
#[ignore = "slow"]
fn the_intact_samples_survive_their_own_faults() {
    // The safety of the longest chain is only probable.
    for (name, text) in samples().into_iter().filter(|it| it.0 != "nakamoto") {
        let search = searched(text, 1, if is_extended() { 1 } else { 200 });
        let failure = search.failure().map(|it| search::actions(&search.question().protocol, &it.run));
        assert_eq!(failure, None, "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn a_quorum_read_without_its_write_back_is_found() {
    let text = "faults: late
role Client: Ann, Bo, Cy
  var round = 0, operation = none, replies = {:}
  on command write(v) if self = Ann and operation = none:
    round ← round + 1; operation ← beginWrite(\"x\", v); replies ← {:}; send Put(round, v) to Replica
  on command read if operation = none:
    round ← round + 1; operation ← beginRead(\"x\"); replies ← {:}; send Get(round) to Replica
  on Value(r, pair) from p if r = round: replies[p] ← pair
  when operation ≠ none and size(replies) ≥ 2:
    endOperation(operation, max(values(replies))[2]); operation ← none
role Replica: A, B, C
  var latest = (0, none)
  on Put(r, v): latest ← max(latest, (r, v)); reply Value(r, (r, v))
  on Get(r): reply Value(r, latest)
always linearizable";
    assert!(searched(text, 1, 1).failure().is_some());
}

#[test]
fn the_search_adds_only_the_faults_that_the_text_lists() {
    assert!(conclusion(EXAMPLE).ends_with("The runs had only the text’s faults: late."));
    for (faults, action) in [
        ("lose", "lost"),
        ("duplicate", "duplicated"),
        ("restart of Server", "Vega crashes"),
        ("crash 1", "crashes"),
    ] {
        let search = searched(&edited(EXAMPLE, "faults: late", &format!("faults: {faults}")), 1, 20);
        let actions = search::actions(&search.question().protocol, &search.failure().expect(faults).run);
        assert!(actions[0].contains(action), "{faults}: {actions:?}");
    }
}

#[test]
fn the_search_varies_commands_random_choices_and_simultaneous_events() {
    for text in [
        "run:\nrole Node: A\n  var n = 0\n  on command up(k in [1, 2]): n ← n + k\nalways small: A.n ≠ 3",
        "role Node: A\n  var n = 0\n  on start: n ← random(1, 9)\nalways unlucky: A.n ≠ 7",
        // The message takes at most as long as the timer.
        "role Node: A, B\n  var got = false
  on start: send Hello to others; set timer end to 40
  on Hello: got ← true
  on timer end: announce Ended(got)\nalways in time: all e in Ended: e.got",
    ] {
        let protocol = read(text);
        assert!(protocol.outcome(&protocol.run.spec).properties.iter().all(|it| !it.is_violated()), "{text}");
        assert!(searched(text, 1, 100).failure().is_some_and(|it| !it.is_blocked), "{text}");
    }
}

#[test]
fn no_property_passes_in_silence() {
    let never_commits =
        edited(text("two-phase-commit"), "decide(\"commit\")", "decide(\"abort\" if true else \"commit\")");
    assert!(conclusion(&never_commits).starts_with("A commit held in none of "));
    let bare = conclusion("role Node: A\n  var n = 0\n  on start:\n    if n > 0: n ← 2");
    assert!(
        bare.contains("The text states no property") && bare.ends_with("A statement in line 4 never ran."),
        "{bare}"
    );
}
