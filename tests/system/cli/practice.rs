//! Tests the text, SVG and JSON output of the `practice` command.

use serde_json::{Value, json};

use super::{assert_rejected, lightcone};

#[test]
fn vector_clock_answers_can_be_recomputed_from_the_json_output() {
    let printed = lightcone(&["practice", "vector", "--seed", "4711", "--size", "large", "--json"]).out;
    let problem: Value = serde_json::from_str(&printed).expect("it is JSON");
    let list = |name: &str| problem[name].as_array().expect("a list").iter();
    let stamp = |name: &Value| &problem["answer"][name.as_str().expect("a name")];
    assert_eq!(["lanes", "events", "messages"].map(|name| list(name).len()), [4, 15, 6]);
    for (own, lane) in list("lanes").enumerate() {
        let mut clock = [0; 4];
        for event in list("events").filter(|event| event["lane"] == *lane) {
            for message in list("messages").filter(|message| message["to"] == event["name"]) {
                clock = [0, 1, 2, 3]
                    .map(|entry| clock[entry].max(stamp(&message["from"])[entry].as_u64().expect("a count")));
            }
            clock[own] += 1;
            assert_eq!(*stamp(&event["name"]), json!(clock), "{event}");
        }
    }
}

fn json_of(kind: &str, seed: u64) -> Value {
    serde_json::from_str(&lightcone(&["practice", kind, "--seed", &seed.to_string(), "--json"]).out)
        .expect("it is JSON")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

#[test]
fn answers_to_raft_and_consistency_problems_can_be_recomputed_from_the_json_output() {
    for seed in 1..=6 {
        let problem = json_of("raft-logs", seed);
        let rank = |log: &Value| (list(log).last().and_then(Value::as_u64), list(log).len());
        let ranks = Vec::from_iter(list(&problem["given"]["logs"]).iter().map(rank));
        let can_win = (0..5).filter(|&server| ranks.iter().filter(|it| **it <= ranks[server]).count() > 2);
        assert_eq!(problem["answer"]["can_win"], Value::from_iter(can_win));

        let problem = json_of("history", seed);
        let (all, answer) = (list(&problem["given"]["operations"]), &problem["answer"]);
        let at = |place: &Value| &all[place.as_u64().expect("an index") as usize];
        if answer["sequential"] == false {
            assert!(answer["linearizable"] == false && at(&answer["read"])["kind"] == "read", "{answer}");
            continue;
        }
        let (mut held, mut latest_start, mut keeps_time) = (&json!(0), None, true);
        for operation in list(&answer["order"]).iter().map(at) {
            held = if operation["kind"] == "write" { &operation["value"] } else { held };
            assert!(operation["value"] == *held && list(&problem["lanes"]).contains(&operation["process"]));
            keeps_time &= operation["end"].as_u64() > latest_start;
            latest_start = latest_start.max(operation["start"].as_u64());
        }
        assert_eq!(answer["linearizable"], keeps_time);
    }
}

#[test]
fn sender_gets_its_own_message_in_broadcast_problems_but_not_in_holdback_problems() {
    for (kind, sends, copies) in [("broadcast", 3, 3), ("holdback", 4, 2)] {
        let problem = json_of(kind, 1);
        assert_eq!(["events", "messages"].map(|name| list(&problem[name]).len()), [12, sends * copies]);
    }
}

#[test]
fn solution_is_drawn_only_when_the_answer_key_is_requested() {
    let file = format!("{}/practice.svg", env!("CARGO_TARGET_TMPDIR"));
    for (more, arrows) in [(&[][..], 0), (&["--key"], 4)] {
        let answer = lightcone(&[&["practice", "arrows", "--svg", &file], more].concat());
        let svg = std::fs::read_to_string(&file).expect("it was written");
        assert_eq!(
            (answer.status, answer.out.matches('→').count(), svg.matches("class=\"arrow").count()),
            (0, arrows, arrows)
        );
    }
}

#[test]
fn invalid_arguments_are_rejected_with_a_list_of_valid_values() {
    assert_rejected(&["practice", "vectors"], &["\"vectors\"", "lamport, vector"]);
    assert_rejected(&["practice", "cut", "--size", "huge"], &["--size", "small, medium, large"]);
    assert_rejected(&["practice", "cut", "--seed", "-1"], &["--seed"]);
}
