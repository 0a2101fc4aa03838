//! Generated problems as text, pictures and JSON.

use serde_json::{Value, json};

use super::{lightcone, refused};

#[test]
fn the_vectors_of_the_json_follow_from_its_events_and_messages() {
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

#[test]
fn only_the_key_gives_the_arrows_away() {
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
fn bad_arguments_are_refused_with_the_choices() {
    refused(&["practice", "vectors"], &["\"vectors\"", "lamport, vector"]);
    refused(&["practice", "cut", "--size", "huge"], &["--size", "small, medium, large"]);
    refused(&["practice", "cut", "--seed", "-1"], &["--seed"]);
}
