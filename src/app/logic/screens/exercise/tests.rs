//! Drives the exercise editor with storage in memory and scripted replies from the judge.

use std::collections::BTreeMap;

use super::*;
use crate::logic::storage::keys::CODE;

const ID: &str = "lamport";

#[derive(Default)]
struct Memory {
    values: BTreeMap<String, String>,
    versions: Vec<String>,
    is_scorm: bool,
}

impl Storage for Memory {
    fn get(&self, key: &Key) -> Option<String> {
        self.values.get(&key.name()).cloned()
    }

    fn set(&mut self, key: &Key, value: &str) {
        self.values.insert(key.name(), value.to_owned());
    }

    fn load_code(&mut self) -> Option<String> {
        self.get(&CODE.of(ID))
    }

    fn save_code(&mut self, text: &str) {
        self.set(&CODE.of(ID), text);
    }

    fn keep_version(&mut self, text: &str) {
        self.versions.insert(0, text.to_owned());
    }

    fn versions(&self) -> Vec<String> {
        self.versions.clone()
    }

    fn is_scorm(&self) -> bool {
        self.is_scorm
    }
}

fn task() -> Task {
    Task {
        title: String::new(),
        task: String::new(),
        promised: String::new(),
        given: "given".to_owned(),
        hints: Vec::new(),
        story: String::new(),
        solution: "solution".to_owned(),
    }
}

fn open(linked: Option<&str>, storage: &mut Memory) -> Editor {
    let mut editor = Editor::new(ID, linked.map(str::to_owned));
    editor.load(Ok(task()), storage);
    editor
}

fn passing() -> Report {
    Report { verdict: Verdict::Kept { runs: 1, nodes: 2 }, example: None, tests: Vec::new(), remark: None }
}

/// Types `text`, and lets the judge accept it.
fn pass(editor: &mut Editor, text: &str, storage: &mut Memory) -> Option<&'static str> {
    editor.edit(text.to_owned(), storage);
    editor.finish_check(editor.version(), Ok(passing()), storage)
}

#[test]
fn edited_code_and_its_backup_survive_reopening() {
    let storage = &mut Memory::default();
    let mut editor = open(None, storage);
    assert_eq!(editor.text(), "given");
    editor.edit("mine".to_owned(), storage);
    let mut editor = open(None, storage);
    assert_eq!(editor.text(), "mine");
    editor.start_over(storage);
    // Neither the starter code nor the solution displaces the backup.
    editor.show_solution(storage);
    editor.start_over(storage);
    let mut editor = open(None, storage);
    assert_eq!(editor.text(), "given");
    editor.undo(storage);
    assert_eq!(editor.text(), "mine");
    assert_eq!(open(None, storage).previous(storage), None);
}

#[test]
fn no_sequence_of_buttons_loses_an_attempt() {
    let buttons: [fn(&mut Editor, &mut dyn Storage); 4] =
        [Editor::start_over, Editor::show_solution, Editor::restore_passing_version, Editor::undo];
    for sequence in 0..4_usize.pow(4) {
        let storage = &mut Memory::default();
        pass(&mut open(None, storage), "passing", storage);
        let attempts = ["first", "second", "third", "fourth"];
        for (index, attempt) in attempts.into_iter().enumerate() {
            let mut editor = open(None, storage);
            editor.edit(attempt.to_owned(), storage);
            buttons[sequence / 4_usize.pow(index as u32) % 4](&mut editor, storage);
            if editor.text() == attempt {
                // The button was not offered, so keep the next attempt from typing over this one.
                editor.start_over(storage);
            }
            assert_eq!(editor.previous(storage).as_deref(), Some(attempt), "sequence {sequence}");
        }
        assert!(
            attempts.iter().all(|it| storage.versions.contains(&(*it).to_owned())),
            "sequence {sequence}"
        );
    }
}

#[test]
fn the_replaced_code_of_an_earlier_release_becomes_a_version_once() {
    let storage = &mut Memory::default();
    storage.set(&CODE_BEFORE.of(ID), "old");
    open(None, storage);
    assert_eq!(open(None, storage).previous(storage).as_deref(), Some("old"));
    assert_eq!(storage.versions, ["old"]);
}

#[test]
fn switching_from_a_link_before_the_task_has_loaded_keeps_the_saved_code() {
    let storage = &mut Memory::default();
    storage.save_code("mine");
    let mut editor = Editor::new(ID, Some("theirs".to_owned()));
    editor.load(Err("offline".to_owned()), storage);
    assert_eq!(*editor.status(), Status::Failed("offline".to_owned()));
    editor.show(CodeOrigin::Mine);
    editor.load(Ok(task()), storage);
    assert_eq!((editor.text(), storage.load_code().unwrap().as_str()), ("theirs", "mine"));
}

#[test]
fn a_report_on_earlier_code_is_discarded() {
    let storage = &mut Memory::default();
    let mut editor = open(None, storage);
    let first = editor.version();
    assert_eq!(editor.begin_check(first).unwrap().text.as_deref(), Some("given"));
    editor.edit("wrong".to_owned(), storage);
    assert!(editor.begin_check(first).is_none());
    assert_eq!(editor.finish_check(first, Ok(passing()), storage), None);
    assert_eq!((editor.status(), editor.is_stale()), (&Status::Judging, true));
}

#[test]
fn own_passing_code_earns_credit_and_can_be_restored() {
    let storage = &mut Memory::default();
    let mut editor = open(None, storage);
    assert!(editor.is_at_stake(storage));
    assert_eq!(pass(&mut editor, "solution", storage), Some(ID));
    assert!(storage.get(&IS_SOLVED.of(ID)).is_some() && !editor.is_at_stake(storage));
    editor.edit("broken".to_owned(), storage);
    assert_eq!(editor.passing_version(storage), None, "the edit may pass too");
    editor.finish_check(editor.version(), Err("timed out".to_owned()), storage);
    editor.restore_passing_version(storage);
    assert_eq!(editor.text(), "solution");
    editor.undo(storage);
    assert_eq!(editor.text(), "broken");
}

#[test]
fn revealing_the_solution_forfeits_credit_that_was_not_yet_earned() {
    let storage = &mut Memory::default();
    let mut editor = open(None, storage);
    editor.show_solution(storage);
    assert_eq!(pass(&mut editor, "solution", storage), None);
    assert_eq!(pass(&mut editor, "reworded", storage), Some(ID));
    assert_eq!(storage.get(&PASSED_CODE.of(ID)), None);
    storage.set(&RECORD.of(&exercise_key(ID)), "passed");
    assert!(editor.is_forfeited(storage));
    storage.is_scorm = true;
    assert!(!editor.is_forfeited(storage), "a resumed attempt has only its record");
}
