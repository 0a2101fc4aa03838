//! Runs the `lightcone` binary on every scene, with many seeds and on large files.

mod claims;
mod project;
#[path = "../system/cli/shell.rs"]
mod shell;

use serde_json::Value;

use shell::{assert_rejected, json, lightcone, number, rows, scenes};

use crate::seeds::one_in;

fn file(name: &str, text: &str) -> String {
    let path = format!("{}/commands-{name}", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).expect("it can be written");
    path
}

#[test]
fn every_scene_round_trips_through_shiviz_format() {
    for scene in one_in(4, 1, scenes()) {
        let out = file(&format!("{scene}.shiviz"), "");
        let args = ["run", &scene, "--turns", "300", "--shiviz", &out];
        let answer = lightcone(&args);
        assert_eq!((answer.status, answer.out.as_str()), (0, ""), "{scene}");
        // A run that ends before turn 300 prints a notice, so read only stdout.
        let run = lightcone(&["run", &scene, "--turns", "300", "--json"]).out;
        let run: Value = serde_json::from_str(&run).expect("it is JSON");
        let report = json(&["import", &out, "--json"]);
        assert_eq!(number(&report, "events"), rows(&run, "events").len() as i64, "{scene}");
        // An event's number of causal predecessors is the sum of its vector clock, minus one for the event
        // itself.
        let past = |event: &Value| -> i64 {
            event["vector"].as_object().expect("a vector").values().filter_map(Value::as_i64).sum::<i64>() - 1
        };
        assert_eq!(
            number(&report, "ordered_pairs"),
            rows(&run, "events").iter().map(past).sum::<i64>(),
            "{scene}"
        );
        let highest = rows(&run, "events").iter().map(|event| number(event, "lamport")).max();
        assert_eq!(Some(number(&report, "longest_chain")), highest, "{scene}");
    }
}

#[test]
fn svg_export_is_self_contained_and_reproducible() {
    let folder = std::env::temp_dir().join(format!("lightcone-figures-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("the folder for temporary files can be written to");
    for scene in one_in(4, 2, scenes()) {
        let file = folder.join(format!("{scene}.svg"));
        let path = file.to_str().expect("the path is text");
        let answer = lightcone(&["run", &scene, "--svg", path]);
        assert_eq!((answer.status, answer.out.as_str(), answer.err.as_str()), (0, "", ""));
        let svg = std::fs::read_to_string(&file).expect("it was written");
        assert!(svg.starts_with("<svg ") && svg.ends_with("</svg>\n"));
        assert!(svg.contains("role=\"graphics-document document\""), "it says what it is");
        assert!(!svg.contains("<script") && !svg.contains("href="), "it needs nothing else");
        let entry =
            lightcone_course::scenes::CATALOGUE.iter().find(|it| it.scene.id == scene).expect("it is listed");
        let shown =
            |lane| entry.cast.iter().find(|member| member.id == lane).map_or(lane, |member| member.name);
        for &lane in entry.scene.lanes {
            assert!(svg.contains(&format!(">{}<", shown(lane))), "{scene}: the lane of {lane} is named");
        }
        assert_eq!(lightcone(&["run", &scene, "--svg", path]).status, 0, "it may be written again");
        assert_eq!(std::fs::read_to_string(&file).expect("it was written"), svg, "and is the same again");
    }
    std::fs::remove_dir_all(&folder).expect("nobody else uses it");
}

#[test]
fn sweep_command_counts_the_same_failures_as_running_each_seed_separately() {
    let late = ["--program", "examples/lock.txt", "--dial", "latency.jitter=400000000"];
    let sweep = json(&[&["sweep", "--seeds", "0..60", "--json"], &late[..]].concat());
    let broken = number(&rows(&sweep, "claims")[0], "broken");
    let answers: Vec<_> =
        (0..60).map(|seed| lightcone(&[&["run", "--seed", &seed.to_string()], &late[..]].concat())).collect();
    let failed: Vec<_> = answers.iter().filter(|answer| answer.status == 1).collect();
    assert!(broken > 0 && broken == failed.len() as i64, "{broken} and {}", failed.len());
    assert!(failed[0].err.ends_with("lock.txt:47: 2 nodes hold the lock\n"), "{}", failed[0].err);
}

#[test]
fn error_for_an_oversized_history_states_the_exceeded_limit() {
    let long = format!("0 :invoke :write \"{}\"\n", "x".repeat(1 << 20)).repeat(65);
    let wide = format!("0 :invoke :write [{}]\n", "1 ".repeat(900_000)).repeat(6);
    for (history, limit) in [
        ("0 :invoke :read\n".repeat(1_000_001), "line 1000001: there are more than 1000000 calls"),
        (long, "more than 67108864 bytes"),
        (wide, "more than 5000000 elements"),
    ] {
        assert_rejected(&["check", &file("beyond.edn", &history)], &[limit]);
    }
}
