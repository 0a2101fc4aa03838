//! Tests links that contain an exercise's code, and what becomes of that code in the editor.

use std::collections::BTreeMap;

use lightcone_app::exercise::address::{link, read_link};
use lightcone_app::exercise::{CodeOrigin, Editor, Storage};
use lightcone_app::storage_keys::{Key, PASSED_CODE};
use lightcone_exercises::{Report, Task, Verdict};

const ID: &str = "lamport";

#[derive(Debug, Default, PartialEq)]
struct Browser {
    code: Option<String>,
    versions: Vec<String>,
    values: BTreeMap<String, String>,
}

impl Storage for Browser {
    fn get(&self, key: &Key) -> Option<String> {
        self.values.get(&key.name()).cloned()
    }

    fn set(&mut self, key: &Key, value: &str) {
        self.values.insert(key.name(), value.to_owned());
    }

    fn load_code(&mut self) -> Option<String> {
        self.code.clone()
    }

    fn save_code(&mut self, text: &str) {
        self.code = Some(text.to_owned());
    }

    fn keep_version(&mut self, text: &str) {
        self.versions.insert(0, text.to_owned());
    }

    fn versions(&self) -> Vec<String> {
        self.versions.clone()
    }

    fn is_scorm(&self) -> bool {
        false
    }
}

fn with_code(code: Option<&str>) -> Browser {
    Browser { code: code.map(str::to_owned), ..Browser::default() }
}

fn open_link(browser: &mut Browser) -> Editor {
    let task = Task {
        title: String::new(),
        task: String::new(),
        promised: String::new(),
        given: "given".to_owned(),
        hints: Vec::new(),
        story: String::new(),
        solution: "solution".to_owned(),
    };
    let mut editor = Editor::new(ID, Some("linked".to_owned()));
    editor.load(Ok(task), browser);
    editor
}

/// Lets the judge accept the code in the editor, and returns whether that solves the exercise.
fn counts(editor: &mut Editor, browser: &mut Browser) -> bool {
    let verdict = Verdict::Kept { runs: 1, nodes: 2 };
    let report = Report { verdict, example: None, tests: Vec::new(), remark: None };
    editor.finish_check(editor.version(), Ok(report), browser).is_some()
}

#[test]
fn edited_linked_code_is_saved_and_counts() {
    for own in [None, Some("mine")] {
        let browser = &mut with_code(own);
        let mut editor = open_link(browser);
        editor.edit("linked, f".to_owned(), browser);
        editor.edit("linked, finished".to_owned(), browser);
        assert_eq!((editor.origin(), browser.code.as_deref()), (CodeOrigin::Mine, Some("linked, finished")));
        assert_eq!(browser.versions, Vec::from_iter(own), "the learner's earlier code is kept once");
        assert!(counts(&mut editor, browser));
        assert_eq!(browser.get(&PASSED_CODE.of(ID)).as_deref(), Some("linked, finished"));

        editor.show(CodeOrigin::Linked);
        assert_eq!(editor.text(), "linked");
        editor.edit("linked, again".to_owned(), browser);
        assert_eq!(editor.previous(browser).as_deref(), Some("linked, finished"));
    }
}

#[test]
fn viewing_linked_code_stores_nothing() {
    for own in [None, Some("mine")] {
        let browser = &mut with_code(own);
        let mut editor = open_link(browser);
        assert!(!counts(&mut editor, browser));
        editor.show(CodeOrigin::Mine);
        assert_eq!(editor.text(), own.unwrap_or("given"));
        editor.show(CodeOrigin::Linked);
        assert_eq!((editor.text(), &*browser), ("linked", &with_code(own)));
    }
}

#[test]
fn buttons_beside_linked_code_lead_to_own_code_and_lose_nothing() {
    type Button = fn(&mut Editor, &mut dyn Storage);
    let buttons: [(Button, &str); 4] = [
        (Editor::adopt, "linked"),
        (Editor::undo, "mine"),
        (Editor::start_over, "given"),
        (Editor::show_solution, "solution"),
    ];
    for (press, text) in buttons {
        let browser = &mut with_code(Some("mine"));
        browser.keep_version("older");
        let mut editor = open_link(browser);
        press(&mut editor, browser);
        assert_eq!((editor.origin(), editor.text()), (CodeOrigin::Mine, text));
        assert_eq!(browser.code.as_deref(), Some(text));
        assert_eq!(browser.versions[0], if text == "mine" { "older" } else { "mine" });
        editor.show(CodeOrigin::Linked);
        assert_eq!(editor.text(), "linked");
    }
}

#[test]
fn exercise_source_round_trips_through_a_link() {
    for exercise in lightcone_judge::ALL {
        let link = link(exercise.id, exercise.solution);
        assert!(link.len() < 2_000, "{link}");
        let (found, text) = read_link(&format!("https://a.example/{link}")).expect("it can be read");
        assert_eq!((found.as_str(), text.as_deref()), (exercise.id, Some(exercise.solution)));
    }
    assert_eq!(read_link("#write=lamport"), Some(("lamport".to_owned(), None)));
    assert!(read_link("#v1:AAAA").is_none());
    assert!(read_link("#write=lamport.%%%").is_none());
}
