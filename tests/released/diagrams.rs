//! Checks that Mermaid and PlantUML sequence diagrams are still read as the same runs.

use crate::fixture::{assert_contains, lines_since, run, split};

#[test]
fn sequence_diagrams_from_past_releases_still_import_as_the_same_events() {
    for line in lines_since("60d23731", "diagrams.txt") {
        let [file, number, released] = split(&line);
        let drawn = run(&format!("draw {file} --execution {number} --run OUT")).json();
        assert_contains(&drawn, &serde_json::from_str(released).expect("JSON"), file);
    }
}
