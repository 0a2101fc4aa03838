//! Checks that released catalogue IDs and dial ranges remain valid.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::fixture::{lines_since, run, split};

fn rows(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().expect("a string")
}

#[test]
fn every_released_id_is_still_in_the_catalogue() {
    let catalogue = run("list --json").json();
    let mut listed = BTreeSet::new();
    for (list, entries) in catalogue.as_object().expect("an object") {
        for entry in rows(entries) {
            let Some(id) = entry["id"].as_str() else { continue };
            listed.insert(format!("{list} {id}"));
            listed.extend(
                rows(&entry["claims"]).iter().map(|claim| format!("claims {id}.{}", text(&claim["id"]))),
            );
        }
    }
    // No command, link or lesson can run a program that no scene uses.
    listed.extend(["programs channel", "programs voter"].map(str::to_owned));
    let gone: Vec<String> =
        lines_since("a87a7fd8", "ids.txt").into_iter().filter(|id| !listed.contains(id)).collect();
    assert!(gone.is_empty(), "these ids are gone: {gone:?}");
}

/// Checks that every released parameter (dial) stays compatible. Links and saved sessions omit values that
/// equal the default, so a default may change only if `src/app/logic/address/link/former_defaults.rs` restores it.
#[test]
fn parameter_definitions_stay_backward_compatible_with_past_releases() {
    let catalogue = run("list --json").json();
    let owners = rows(&catalogue["scenes"]).iter().chain(rows(&catalogue["faults"]));
    let dials: BTreeMap<&str, &Value> =
        owners.flat_map(|owner| rows(&owner["dials"])).map(|dial| (text(&dial["name"]), dial)).collect();
    for line in lines_since("a87a7fd8", "dials.txt") {
        let [name, unit, min, max, default] = split(&line);
        let dial = dials.get(name).unwrap_or_else(|| panic!("{name} is gone"));
        let now = |field: &str| dial[field].as_i64().expect("a number");
        let [min, max, default] = [min, max, default].map(|it| it.parse::<i64>().expect("a number"));
        assert_eq!(text(&dial["unit"]), unit, "{name}");
        assert!(now("default") == default || name == "models.ballots", "the default of {name} has changed");
        assert!(now("least") <= min && max <= now("most"), "the range of {name} has shrunk");
    }
}
