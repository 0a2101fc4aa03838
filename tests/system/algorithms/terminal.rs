//! Tests the commands on an `.algo` file, and the examples of the language's reference page.

use lightcone_course::protocols::algorithm::EXAMPLE;
use serde_json::Value;

use super::{edited, read};
use crate::cli::shell::{assert_rejected, json, lightcone, rows, word};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/course/protocols/algorithm/example.algo");

fn written(name: &str, text: &str) -> String {
    let path = format!("{}/{name}.algo", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).unwrap();
    path
}

#[test]
fn a_listed_rule_is_struck_searched_and_replayed_from_its_link() {
    let listed = json(&["list", FILE, "--json"]);
    let rule = rows(&listed, "rules").iter().find(|it| word(it, "title") == "holder = none").unwrap();
    let dial = format!("without.{}=on", word(rule, "id"));
    let answer = lightcone(&["search", FILE, "--dial", &dial, "--json"]);
    let report: Value = serde_json::from_str(&answer.out).unwrap();
    assert_eq!((answer.status, word(&report["counterexample"], "property")), (1, "mutual-exclusion"));
    let replayed = json(&["run", "--link", word(&report["counterexample"], "link"), "--json"]);
    assert_eq!(word(&rows(&replayed, "properties")[0], "detail"), "Ann and Bo have state = inside");
    assert_rejected(&["run", FILE, "--dial", "without.nothing-0000.skip=on"], &["no rule", "lightcone list"]);
}

#[test]
fn run_and_sweep_take_a_file() {
    assert!(lightcone(&["run", FILE]).out.starts_with("Lock server (algorithm), seed 1\n"));
    let swept = json(&["sweep", FILE, "--assume", "reliable=false", "--seeds", "0..20", "--json"]);
    let blocked =
        Vec::from_iter(rows(&swept, "claims").iter().map(|it| (word(it, "id"), it["blocked"] != 0)));
    assert_eq!(blocked, [("mutual-exclusion", false), ("run-time-error", false), ("progress", true)]);
    let picture = written("picture", "") + ".svg";
    assert_eq!(lightcone(&["run", FILE, "--svg", &picture]).status, 0);
    assert!(std::fs::read_to_string(picture).unwrap().contains("Grant"));
}

#[test]
fn each_rule_puts_safety_first_and_calls_no_rule_unnecessary() {
    let answer = lightcone(&["search", FILE, "--each-rule", "--runs", "40"]);
    let kinds = answer.out.lines().filter_map(|line| Some(line.split_once(": line ")?.0));
    let mut kinds = Vec::from_iter(kinds);
    kinds.dedup();
    assert_eq!(
        kinds,
        ["violates Mutual exclusion", "causes an error", "blocks Progress", "no failure found"],
        "{}",
        answer.out
    );
}

#[test]
fn the_diagram_has_the_fields_and_marks_the_violation() {
    let text = "role Node: A, B\n  on start if self = A: send Go(7, B) to B\n  on Go(n, p): announce Got(n)
always quiet: size(Got) = 0";
    let out = lightcone(&["search", &written("fields", text)]).out;
    for part in
        ["sends “Go 7, B” to B", "announces “Got 7” (e2, violates Quiet)", "at e2: Quiet: Got has size 1"]
    {
        assert!(out.contains(part), "{out}");
    }
}

#[test]
fn only_the_start_of_an_endless_failure_is_drawn() {
    let text =
        "role Node: A, B\n  on start: send Ping to others\n  on Ping: reply Ping\neventually rest: false";
    let out = lightcone(&["search", &written("endless", text)]).out;
    assert!(out.contains("These are the first 60 of ") && out.lines().count() < 140, "{out}");
}

#[test]
fn a_mistake_names_its_place_and_a_text_stays_text() {
    let wrong = written("wrong", &edited(EXAMPLE, "holder = none and", "holder == none and"));
    assert_rejected(&["search", &wrong], &["wrong.algo:24:15: ", "write `=` to compare"]);
    let hostile = written(
        "hostile",
        &EXAMPLE.replace("Lock server", "Lock\u{1b}[2J").replace("is inside.", "\u{1b}[31m"),
    );
    for args in [&["list", &hostile][..], &["run", &hostile], &["sweep", &hostile, "--seeds", "0..2"]] {
        let answer = lightcone(args);
        assert!(!(answer.out + &answer.err).contains('\u{1b}'), "{args:?}");
    }
}

#[test]
fn the_readme_and_the_tutorial_show_the_example_file() {
    let block = format!("```algo\n{}```", include_str!("../../../examples/payment.algo"));
    assert!(include_str!("../../../README.md").contains(&block));
    assert!(include_str!("../../../docs/guide/algorithms.md").contains(&block));
}

#[test]
fn the_examples_of_the_reference_page_run() {
    let page = include_str!("../../../docs/reference/pseudocode.md");
    let texts = Vec::from_iter(page.split("```algo\n").skip(1).map(|rest| rest.split("```").next().unwrap()));
    assert!(texts.len() >= 2 && texts[0] == EXAMPLE);
    for protocol in texts.into_iter().map(read) {
        let properties = protocol.outcome(&protocol.run.spec).properties;
        assert!(properties.iter().all(|it| !it.is_violated() && !it.is_blocked), "{properties:?}");
    }
}
