//! `lint` on a language's folder.

use std::fs;
use std::path::Path;

use super::{Answer, lightcone};
use crate::languages::{catalogue, pseudo};

/// Lints a language's folder that has these files.
fn lint(name: &str, files: &[(&str, &str)]) -> Answer {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("languages").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("lessons")).expect("a folder");
    for (file, text) in files {
        fs::write(folder.join(file), text).expect("a file");
    }
    lightcone(&["lint", folder.to_str().expect("a path in UTF-8")])
}

fn assert_says(answer: &Answer, parts: &[&str]) {
    for part in parts {
        assert!(
            answer.out.contains(part),
            "{part:?} is missing in {:?}",
            answer.out.lines().rev().take(70).collect::<Vec<_>>()
        );
    }
}

#[test]
fn a_complete_catalogue_has_no_problems_and_missing_files_are_warnings() {
    let words = pseudo(&catalogue());
    let lines: std::collections::BTreeSet<&str> = words.lines().collect();
    let answer = lint("complete", &[("words.txt", &Vec::from_iter(lines).join("\n"))]);
    assert_says(
        &answer,
        &[
            "words.txt: no problems",
            "warning: lessons/ghost.md is missing",
            "warning: glossary.md is missing",
        ],
    );
    assert_eq!(answer.status, 0);
}

#[test]
fn missing_and_unknown_texts_and_wrong_placeholders_are_listed() {
    let words = "\u{feff}top.course: Kurs\r\nlesson.step: Schritt {nr}\r\ntop.kurs: Kurs\r\ntop.course: Lehrgang\r\nKurs\r\ntop.help:\r\n";
    let answer = lint("faulty", &[("words.txt", words)]);
    assert_says(
        &answer,
        &[
            "warning: `top.lab` is missing: Lab",
            "line 2: error: `lesson.step` has {nr} and needs {n} {all}",
            "line 3: error: `top.kurs` is unknown",
            "line 4: error: `top.course` is also in line 1",
            "line 5: error: write `name: text`",
            "line 6: warning: `top.help` is empty",
        ],
    );
    assert!(!answer.out.contains("`top.course` is missing"));
    assert!(answer.out.lines().last().is_some_and(|line| line.starts_with("in all: 4 errors")));
    assert_eq!(answer.status, 1);
}

#[test]
fn a_lesson_must_keep_the_steps_answers_and_runs_of_its_original() {
    let original = fs::read_to_string("www/lessons/thruster.md").expect("a lesson");
    let changed = |from: &str, to: &str| {
        assert!(original.contains(from), "the lesson lacks {from:?}");
        lint("lessons", &[("words.txt", ""), ("lessons/thruster.md", &original.replacen(from, to, 1))])
    };
    let translated = changed("- It did not", "- Nein");
    assert_eq!((translated.status, translated.out.contains("lessons/thruster.md is missing")), (0, false));
    for (from, to, says) in [
        ("{#silence}", "{#stille}", "the steps differ from the original's"),
        ("- It did not", "- Vielleicht\n- Nein", "step silence has other answers"),
        ("set: thruster.commands = 1", "set: thruster.commands = 2", "step silence has another run"),
    ] {
        let answer = changed(from, to);
        assert_says(&answer, &[says]);
        assert_eq!(answer.status, 1);
    }
}
