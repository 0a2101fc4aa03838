//! Hand-ins for a task that was opened by its own link, outside any course.

use std::fs;

use lightcone_app::hand_in::HandIn;
use lightcone_app::protocol_task;
use lightcone_app::{Model, lesson_file, task_link};
use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::{Course, List};
use lightcone_course::scenes;

/// A teacher's task, and the run that solves it.
pub(super) const SET: (&str, &str) = ("task-two-phase-commit-11022g0r100b3a3zsp4r", "AQgDAAMBAA");
/// A task that a student might set instead, and the run that solves it.
const OTHER: (&str, &str) = ("task-paxos-11800h1rqh549qfe6", "AwIIAQMIAgQIAw");

/// A hand-in with some work on the module.
const MODULE_WORK: &str = include_str!("../../../examples/ada.hand-in.txt");

fn lesson(id: &str) -> Lesson {
    lesson_file::read(&format!("{id}.md"), &task_link::text(id, &[]).expect("a task")).expect("a lesson")
}

/// Adds a solution of a task to the hand-in `text`, and hands that task in.
fn with_task(text: &str, (id, acts): (&str, &str)) -> String {
    let text = text.replacen("\nend\n", &format!("\nlesson {id}\n- >solve+ run acts={acts}\nend\n"), 1);
    let mut work = HandIn::read(&text).expect("a hand-in");
    work.set_lone_task(&lesson(id));
    work.write()
}

pub(super) fn solved(name: &str, task: (&str, &str)) -> String {
    with_task(&format!("lightcone-hand-in 4\nname {name}\nnumber {}\nend\n", name.len()), task)
}

/// Runs `lightcone grade` in the folder `name`, and returns its output and its standard error. `course` has the
/// names and contents of the teacher's files.
pub(crate) fn grade(
    name: &str,
    files: &[&str],
    course: &[(&str, &str)],
    options: &[&str],
) -> (String, String) {
    let folder = format!("{}/lone-task-{name}", env!("CARGO_TARGET_TMPDIR"));
    let _ = fs::remove_dir_all(&folder);
    let (class, lessons) = (format!("{folder}/class"), format!("{folder}/course"));
    for path in [&class, &lessons] {
        fs::create_dir_all(path).expect("a folder");
    }
    for (index, text) in files.iter().enumerate() {
        fs::write(format!("{class}/{index}.hand-in.txt"), text).expect("a file");
    }
    for (file, text) in course {
        fs::write(format!("{lessons}/{file}"), text).expect("a file");
    }
    let mut arguments = [&["lightcone", "grade", &class], options].concat();
    if !course.is_empty() {
        arguments.extend(["--lessons", &lessons]);
    }
    let (mut out, mut err) = (Vec::new(), Vec::new());
    lightcone_cli::answer(&[], arguments, &mut out, &mut err);
    let [out, err] = [out, err].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    (out, err)
}

pub(super) const GRADEBOOK: &[&str] = &["--gradebook"];

#[test]
fn open_task_is_handed_in_alone_unless_the_course_lists_it() {
    let mut model = Model::new(scenes::OPENING);
    assert!(protocol_task::unlisted(&model, SET.0).is_none());
    model.open_lesson(SET.0);
    model.begin_lesson(lesson(SET.0), None);
    for (list, is_alone) in [("", true), ("title: Week 3\nthruster", true), (SET.0, false)] {
        model.set_course(Course::new(&List::parse(list), &[], &|_| None));
        assert_eq!(protocol_task::unlisted(&model, SET.0).is_some(), is_alone, "{list}");
    }
}

#[test]
fn class_is_exported_against_the_link_to_its_task() {
    let files = [solved("Bo", SET), with_task(MODULE_WORK, SET), solved("Carla", (SET.0, "AQgDAAMBAQ"))];
    let link = format!(" https://example.org/week-3/#{}/solve\n", SET.0);
    let options = ["--gradebook", "--task", &link];
    let (csv, notes) = grade("link", &files.each_ref().map(String::as_str), &[], &options);
    assert!(csv.contains("\n2,\"Bo\",100.00,,") && csv.contains("\n5,\"Carla\",0.00,,"), "{csv}{notes}");
    assert!(csv.matches(",100.00,").count() == 2 && !csv.contains("not graded"), "{csv}");
    let task = format!("out of the 1 point in the task Violate Agreement (Two-phase commit) ({})", SET.0);
    assert!(notes.contains(&task) && notes.lines().count() == 1, "{notes}");
}

#[test]
fn file_cannot_choose_the_task_for_which_it_is_exported() {
    let file = solved("Eve", OTHER);
    let (csv, why) = grade("alone", &[&file], &[], GRADEBOOK);
    assert!(csv.is_empty() && why.contains("pass it as --task"), "{csv}{why}");
    let (csv, _) = grade("alone", &[&file], &[], &["--gradebook", "--task", SET.0]);
    assert!(csv.contains("\n3,\"Eve\",,\"no grade"), "{csv}");
    assert!(csv.contains("not the one that you assigned") && !csv.contains("course"), "{csv}");
    let (csv, why) = grade("alone", &[&file], &[], &["--gradebook", "--task", &SET.0[..SET.0.len() - 1]]);
    assert!(csv.is_empty() && why.contains("not a whole link to a task"), "{csv}{why}");
}

#[test]
fn course_that_lists_the_task_grades_it_without_a_warning() {
    for (name, list, expected) in
        [("one", SET.0.to_owned(), "100.00"), ("two", [SET.0, OTHER.0].join("\n"), "50.00")]
    {
        let (csv, _) = grade(name, &[&solved("Bo", SET)], &[("course.txt", &list)], GRADEBOOK);
        assert!(csv.contains(&format!("\n2,\"Bo\",{expected},,")), "{csv}");
    }
}

#[test]
fn own_task_earns_no_grade_beside_the_assigned_one() {
    let files = [solved("Bo", SET), solved("Carla", SET), solved("Eve", OTHER)];
    let files = files.each_ref().map(String::as_str);
    let (csv, why) = grade("mixed", &files, &[], GRADEBOOK);
    assert!(csv.is_empty() && why.contains("the link to your task is needed"), "{csv}{why}");
    let (report, _) = grade("mixed", &files, &[], &[]);
    let (_, of_eve) = report.split_once(&format!("  task {}\n", OTHER.0)).expect("the task's ID");
    assert!(of_eve.contains(&format!("same assignment; this file is for the task {}", OTHER.0)), "{report}");
    let (csv, _) = grade("mixed-course", &files, &[("course.txt", SET.0)], GRADEBOOK);
    assert!(csv.contains("\n2,\"Bo\",100.00,,") && csv.contains("\n3,\"Eve\",,\"no grade"), "{csv}");
}

#[test]
fn task_neither_changes_nor_replaces_a_module_grade() {
    let course = [("course.txt", include_str!("../../../examples/module-course/course.txt"))];
    // Without a number, this old file would be graded without first answers, unlike any file that is saved today.
    let for_module = MODULE_WORK.replacen("\nlesson ", "\nnumber 7\nlesson ", 1);
    let for_task = with_task(&for_module, SET);
    let grade_of = |text: &str| {
        let (csv, _) = grade("module", &[text], &course, GRADEBOOK);
        csv.lines().nth(1).and_then(|row| row.split(',').nth(2)?.parse::<f64>().ok()).expect("a grade")
    };
    let earned = grade_of(&for_module);
    assert!(earned > 0.0 && earned < 100.0, "{earned}");
    assert_eq!(grade_of(&for_task).to_string(), earned.to_string());

    let (report, _) = grade("both", &[&for_task, &for_module], &[], &[]);
    assert!(report.contains("1.hand-in.txt counts instead"), "{report}");
}

#[test]
fn lesson_file_saved_from_the_task_is_explained_as_a_separate_lesson() {
    let file = task_link::text(SET.0, &[]).expect("a task");
    let (csv, _) =
        grade("file", &[&solved("Bo", SET)], &[("two-phase-commit-task-xxndk5.md", &file)], GRADEBOOK);
    assert!(
        csv.contains(&format!("no grade, because the file was handed in for the task {}", SET.0)),
        "{csv}"
    );
    assert!(csv.contains("is a separate lesson"), "{csv}");
}
