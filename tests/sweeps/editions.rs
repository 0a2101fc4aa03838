//! Lints the released lessons, which teachers have copied.

use std::collections::BTreeSet;

use lightcone_app::hand_in::editions::RELEASES;
use lightcone_app::lesson_file;
use lightcone_course::lesson::Report;
use lightcone_www::LESSONS;

use crate::players::learner::{kept_lessons, lesson_path};
use crate::seeds::is_extended;

/// Lints the oldest kept copy of a third of the lessons that have since changed, and in an extended run every
/// kept copy. Linting also runs each lesson step and checks its assertions. Warnings are allowed.
#[test]
fn lesson_files_from_past_releases_still_pass_the_linter() {
    let mut failed = String::new();
    let mut seen = BTreeSet::new();
    for name in RELEASES.into_iter().flat_map(kept_lessons) {
        let (_, id) = name.split_once('/').expect("a release and an id");
        let is_sampled = seen.insert(id.to_owned()) && seen.len().is_multiple_of(3);
        if !is_sampled && !is_extended() {
            continue;
        }
        let path = lesson_path(&name);
        let mut text = std::fs::read_to_string(&path).expect("a lesson");
        // This lesson shows proposers that share ballot numbers, so it needs the changelog's upgrade step.
        if name == "9f2a4489/models" {
            text =
                text.replace("models.protocol = terms", "models.protocol = terms; models.ballots = shared");
        }
        // The system tests lint the files that are still built in.
        if LESSONS.iter().all(|(_, present)| *present != text) {
            failed.extend(
                Some(lesson_file::lint(&path, &text)).filter(Report::has_errors).map(|it| it.to_string()),
            );
        }
    }
    assert!(failed.is_empty(), "\n{failed}");
}
