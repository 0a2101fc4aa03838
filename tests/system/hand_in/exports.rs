//! Which grades are exported: none without the teacher's course, and none that a changed lesson makes doubtful.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::courses::Scope;
use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::roster::{Decisions, Roster};

use super::driver::{graded, graded_against};
use super::roster::NEW;
use super::students::{class, work};

const EDITION: &str = "edition five-outcomes\n";

fn with_editions(name: &str, right: usize, editions: &str) -> String {
    work(name, name, right).replace(EDITION, editions)
}

fn accepting(ids: &[&str]) -> Policy {
    Policy { accepted: ids.iter().map(|id| (*id).to_owned()).collect(), ..Policy::default() }
}

fn grades(book: &Gradebook, policy: &Policy) -> Vec<String> {
    let students = book.students(policy);
    students.iter().map(|student| student.grade.map(|grade| grade.to_string()).unwrap_or_default()).collect()
}

#[test]
fn changed_lessons_withhold_grades_until_each_is_accepted_for_the_class() {
    let edited = "edition five-outcomes 00000000\n";
    let book = class(&[
        work("Ada", "Ada", 1),
        with_editions("Bo", 2, edited),
        with_editions("Cy", 3, edited),
        with_editions("Di", 1, &format!("{EDITION}edition ours 00000000\n")),
    ]);
    assert_eq!(Vec::from_iter(book.changed_lessons().into_iter().map(|it| it.id)), ["five-outcomes", "ours"]);
    assert_eq!(grades(&book, &accepting(&[])), ["20.00", "", "", ""]);
    assert_eq!(grades(&book, &accepting(&["five-outcomes"])), ["20.00", "40.00", "60.00", ""]);
    assert_eq!(grades(&book, &accepting(&["ours"])), ["20.00", "", "", "20.00"]);

    let csv = book.students_csv(&Policy::default()).expect("a gradebook");
    assert!(csv.contains("\n\"Bo\",\"Bo\",,\"no grade, because the student had another edition"), "{csv}");
    let roster = Roster::read("First name,ID number\nAda,Ada\nBo,Bo\nCy,Cy\nDi,Di\n").expect("a roster");
    let file = roster.import_file(&book, &Policy::default(), NEW, &Decisions::default()).expect("grades");
    assert_eq!(file.csv, "First name,ID number,L\nAda,Ada,20.00\n");
    assert!(
        file.notes[2].starts_with("Di, Di gets no grade, because the student's course had"),
        "{:?}",
        file.notes
    );
}

#[test]
fn a_doubtful_file_may_be_the_students_best() {
    let book = class(&[work("Ada", "Ada", 2), with_editions("Ada", 1, "edition five-outcomes 00000000\n")]);
    assert_eq!(grades(&book, &accepting(&[])), [""]);
    assert_eq!(grades(&book, &accepting(&["five-outcomes"])), ["40.00"]);
}

#[test]
fn a_missing_lesson_cannot_be_accepted() {
    let book = graded(&[with_editions("Ada", 2, &format!("{EDITION}edition ours 00000000\n"))]);
    assert_eq!(grades(&book, &accepting(&["ours"])), [""]);
    assert_eq!(
        book.withheld_grades(&Policy::default()),
        [
            "Ada, Ada gets no grade, because the grader lacks these lessons: ours. Grade again with their files"
        ]
    );
    let assignment = book.describe_assignment().expect("a readable file");
    assert!(assignment.contains("the grader lacks 1 of its lessons"), "{assignment}");
}

#[test]
fn a_file_cannot_choose_its_maximum() {
    let lessons = ["five-outcomes", "thruster"];
    let files = [with_editions("Ada", 3, &format!("{EDITION}edition thruster\n")), work("Eve", "Eve", 3)];
    let is_refused_for = |book: &Gradebook, file: &str| {
        let roster = Roster::read("First name,ID number\nEve,Eve\n").expect("a roster");
        let errors = [
            book.students_csv(&Policy::default()).err(),
            roster.import_file(book, &Policy::default(), NEW, &Decisions::default()).err(),
        ];
        errors
            .iter()
            .all(|why| why.as_ref().is_some_and(|why| why.contains(&format!("because {file} would"))))
    };
    assert!(is_refused_for(&graded(&files), "0.txt"));
    // A draft course applies only to the files that name it.
    assert!(is_refused_for(&graded_against(&files, &lessons, Scope::Unnamed), "1.txt"));
    assert_eq!(graded_against(&files[..1], &lessons, Scope::Unnamed).check_course(), Ok(()));
    let book = graded_against(&files, &lessons, Scope::All);
    assert_eq!(book.check_course(), Ok(()));
    assert_eq!(grades(&book, &Policy::default()), ["30.00", "30.00"]);
}
