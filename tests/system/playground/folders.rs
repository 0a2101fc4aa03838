//! Reads the test data in the protocols' folders, and tests that the lists agree with the folders.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use lightcone_app::task_link;
use lightcone_course::protocols::{self, catalogue};
use lightcone_words::{entries, install_translation};

const FOLDER: &str = "src/course/protocols/catalogue";

/// Reads a file in the folder of the protocol `id`. A missing file counts as empty.
pub(super) fn read(id: &str, name: &str) -> &'static str {
    fs::read_to_string(format!("{FOLDER}/{id}/{name}")).unwrap_or_default().leak()
}

/// Returns the fields of each line with this key in the `tests.txt` of the protocol `id`.
pub(super) fn cases(id: &str, key: &str) -> Vec<Vec<&'static str>> {
    let lines = entries(read(id, "tests.txt")).filter(|line| line.0 == key);
    lines.map(|line| line.1.split(" | ").collect()).collect()
}

/// Returns the [`cases`] of all protocols, each with its protocol's ID.
pub(super) fn all_cases(key: &str) -> impl Iterator<Item = (&'static str, Vec<&'static str>)> {
    ids().flat_map(move |id| cases(id, key).into_iter().map(move |fields| (id, fields)))
}

fn ids() -> impl Iterator<Item = &'static str> {
    protocols::headings().iter().map(|it| it.id)
}

#[test]
fn every_folder_and_task_is_listed_and_every_case_is_read() {
    let paths = fs::read_dir(FOLDER).expect("a folder").map(|it| it.expect("an entry").path());
    let folders = Vec::from_iter(paths.filter(|it| it.is_dir()));
    let names = BTreeSet::from_iter(folders.iter().filter_map(|it| it.file_name()?.to_str()));
    assert_eq!(names, ids().collect(), "list each folder in catalogue.rs");
    for id in ids() {
        assert!(read(id, "protocol.txt").starts_with(&format!("[{id}]\n")), "begin with [{id}]");
        for task in read(id, "task.txt").lines().filter_map(|line| line.strip_circumfix('[', ']')) {
            assert!(task_link::BUILT_IN.contains(&task), "list {task} in catalogue.rs");
        }
        for (key, _) in entries(read(id, "tests.txt")) {
            assert!(
                ["safe with", "violate", "block", "found", "solution"].contains(&key),
                "{id}/tests.txt: {key}"
            );
        }
    }
}

#[test]
fn error_gives_the_line_within_the_protocols_own_file() {
    let text = catalogue::ENTRIES.replace("[raft]\n", "[raft]\n\nwatch: soon\n");
    let error = protocols::parse(text.leak(), "raft", None).unwrap_err();
    assert!(error.starts_with("protocol.txt, line 3: "), "{error}");
}

#[test]
fn texts_that_screens_download_early_are_only_the_goals_and_the_missed_conditions() {
    for (index, (_, file)) in catalogue::TASKS.into_iter().enumerate() {
        let missed = Vec::from_iter(file.lines().filter(|line| line.starts_with("missed ")));
        assert_eq!(Vec::from_iter(catalogue::TASK_MISSES[index].lines()), missed);
        assert!(entries(file).any(|line| line == ("goal", catalogue::TASK_GOALS[index])), "{file}");
    }
}

#[test]
fn released_keys_translate_a_task_and_an_entry() {
    let german = "built-in-task.paxos: Ziel\nbuilt-in-task.paxos.text: Aufgabe\nbuilt-in-task.paxos.hint: Tipp\n\
        built-in-task.paxos.why: Grund\nbuilt-in-task.paxos.not-learned: Nie\nstage.Paxos: Synode";
    let translated = std::thread::spawn(move || {
        install_translation(&crate::languages::catalogue(), german);
        (task_link::text("task-paxos-oslo", &[]), task_link::missed_condition("task-paxos-oslo", 1))
    });
    let (text, missed) = translated.join().expect("no panic");
    let text = text.expect("a task");
    assert!(
        ["Ziel", "Aufgabe", "hint: Tipp", "Grund", "Synode"].iter().all(|it| text.contains(it)),
        "{text}"
    );
    assert_eq!(missed, Some("Nie"));
}

/// Asserts that the table under `header` on a page of the manual has these rows. `UPDATE_EXPECT=1` writes them.
fn assert_table(page: &str, header: &str, rows: &str) {
    let path = std::env::current_dir().expect("a folder").join(page);
    let text = fs::read_to_string(&path).expect("a page");
    let (before, rest) = text.split_once(header).expect("the table's header");
    let (_, after) = rest.split_once("\n\n").expect("the table's end");
    expect_test::expect_file![path].assert_eq(&format!("{before}{header}\n|---|---|---|\n{rows}\n{after}"));
}

#[test]
fn manual_lists_every_protocol_with_its_scenarios() {
    let mut rows = String::new();
    for id in ids() {
        let protocol = protocols::load(id).expect("a protocol");
        let scenarios =
            Vec::from_iter(protocol.scenarios().iter().map(|it| format!("`{}`", it.id))).join(", ");
        writeln!(rows, "| {} | `#home/{id}` | {scenarios} |", protocol.heading.title).expect("a string");
    }
    assert_table("docs/reference/lab.md", "| Protocol | Address | [Scenarios](#scenarios) |", &rows);
}

#[test]
fn manual_lists_every_task_with_its_target() {
    let mut rows = String::new();
    for (id, goal) in task_link::BUILT_IN.into_iter().zip(catalogue::TASK_GOALS) {
        let model = super::task_links::opened_task(id);
        let target = lightcone_app::protocol_task::current(&model).expect("a task").target;
        writeln!(rows, "| `{id}` | {goal} | {target} |").expect("a string");
    }
    assert_table("docs/reference/course-file.md", "| Id | Goal | Target |", &rows);
}
