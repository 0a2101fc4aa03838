//! The gradebook: grades, resubmissions and warnings.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::courses::Scope;
use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::module_report::Score;
use lightcone_app::hand_in::weights::{Components, Weights};

use super::driver::{graded, graded_against};

/// Right answers to three of the final test's five questions.
const ANSWERS: [&str; 3] = ["fallacy+ answer 3", "clock+ answer 2", "stamps+ answer 3"];

/// Returns a hand-in with the first `right` answers, each worth 20 of 100.
pub(super) fn work(name: &str, number: &str, right: usize) -> String {
    let steps = String::from_iter(ANSWERS[..right].iter().map(|answer| format!("- {answer}\n")));
    let lesson = if right == 0 { "" } else { "lesson five-outcomes\n" };
    format!(
        "lightcone-hand-in 3\nname {name}\nnumber {number}\ncourse C\nedition five-outcomes\n{lesson}{steps}end\n"
    )
}

/// Grades `files` against the course that [`work`] names.
pub(super) fn class(files: &[String]) -> Gradebook {
    graded_against(files, &["five-outcomes"], Scope::All)
}

fn lines(book: &Gradebook) -> Vec<String> {
    let csv = book.students_csv(&Policy::default()).expect("a gradebook");
    csv.lines().skip(1).map(|line| line.replace('"', "")).collect()
}

#[test]
fn missing_components_are_omitted_and_the_rest_rescaled() {
    let grade = |weights, [tasks, first_answers, exercises]: [(usize, usize); 3]| {
        let [tasks, first_answers, exercises] =
            [tasks, first_answers, exercises].map(|(count, of)| Score { count, of });
        let weights = Weights::parse(weights).expect("weights");
        weights.grade(Components { tasks, first_answers, exercises }).map(|grade| grade.to_string())
    };
    assert_eq!(grade("50,10,40", [(1, 2), (0, 5), (3, 3)]).as_deref(), Some("65.00"));
    assert_eq!(grade("5, 1, 4", [(1, 2), (5, 5), (0, 0)]).as_deref(), Some("58.33"));
    assert_eq!(grade("50,10,40", [(2, 2), (0, 0), (0, 0)]).as_deref(), Some("100.00"));
    assert_eq!(grade("0,0,1", [(2, 2), (5, 5), (0, 0)]), None);
    for bad in ["", "0,0,0", "1,2", "1,2,3,4", "-1,2,3", "0.5,0.1,0.4", "1,2,1001", "a,b,c"] {
        assert!(Weights::parse(bad).is_err(), "{bad}");
    }
}

#[test]
fn only_students_with_the_same_name_are_called_namesakes() {
    let warned = |one, other| {
        let warnings = class(&[work(one, "1007", 1), work(other, "1008", 1)]).warnings(&Policy::default());
        warnings.concat().iter().filter(|warning| warning.contains("the same name")).count()
    };
    assert_eq!([warned("Yue Li", "Yu Li"), warned("Joe Ng", "Jo Ng")], [0, 0]);
    assert_eq!([warned("Yu Li", "li, yu"), warned("Jo Müller", "Jo Mueller")], [2, 2]);
}

#[test]
fn only_files_of_one_student_are_merged_and_the_best_counts() {
    let book = class(&[
        work("Ada Lovelace", "1815", 1),
        work("lovelace, ada", "01815", 3),
        work("Ada Lovelace", "1815", 2),
        work("Eve", "1815", 1),
        work("Bob", "", 1),
        work("bob", "", 2),
        work("Bob", "12_34", 0),
        "lightcone-hand-in 1\nname Cut".to_owned(),
    ]);
    let again = "this student handed in several files, and only the best grade counts. Files not counted:";
    assert_eq!(
        lines(&book),
        [
            format!(
                "01815,lovelace, ada,60.00,{again} 2.txt, 0.txt. this hand-in has the same student number as 3.txt, but a different name,'1.txt"
            ),
            "1815,Eve,20.00,this hand-in has the same student number as 1.txt, but a different name,'3.txt"
                .to_owned(),
            format!(
                ",bob,40.00,{again} 4.txt. no student number. this hand-in has the same name as 6.txt, but not the same student number,'5.txt"
            ),
            "12_34,Bob,0.00,this hand-in has the same name as 5.txt, but not the same student number,'6.txt"
                .to_owned(),
            ",,,the file is incomplete, because its last line, “end”, is missing, save the file again,'7.txt"
                .to_owned(),
        ]
    );
    assert_eq!(
        book.warnings(&Policy::default())[0],
        ["this file is not counted, because the same student's file 1.txt counts instead"]
    );
}

#[test]
fn unknown_first_answers_and_a_smaller_assignment_are_flagged() {
    let marked =
        |name, number, marker| work(name, number, 2).replace("end\n", &format!("module {marker}\nend\n"));
    let first_known = marked("Bob", "2", "2 project")
        .replace("answer 3", "answer 3 first 3")
        .replace("answer 2", "answer 2 first 2");
    let book = graded(&[marked("Ada", "1", "2 project"), first_known, marked("Cy", "3", "1 project")]);
    let unknown = "questions that count as incorrect because the student's first answer was not recorded: 2";
    let partial = |n| {
        format!(
            "this file holds only part of the module, so its grade is out of only {n} tasks. If you assigned more, grade it against your own course"
        )
    };
    let students = book.students(&Policy::default());
    let grades = students.iter().filter_map(|student| Some(student.grade?.to_string()));
    // 50 × 2/16; then also 10 × 2/5; and 50 × 2/13 out of 60, since edition 1 has no exercises
    assert_eq!(Vec::from_iter(grades), ["6.25", "10.25", "12.82"]);
    let other = "the students did not all have the same assignment; this student was assigned 13 tasks";
    assert_eq!(
        Vec::from_iter(students.iter().map(|student| student.warnings.join(". "))),
        [format!("{unknown}. {}", partial(16)), partial(16), format!("{unknown}. {}. {other}", partial(13))]
    );
}

#[test]
fn the_best_grade_under_the_chosen_weights_counts() {
    let marked = |right| work("Ada", "1", right).replace("end\n", "module 2 project\nend\n");
    let book = graded(&[marked(3), marked(1).replace("answer 3", "answer 3 first 3")]);
    let counted = |weights| {
        let policy = Policy { weights: Weights::parse(weights).expect("weights"), ..Policy::default() };
        let student = book.students(&policy).remove(0);
        (student.row, student.grade.expect("a grade").to_string())
    };
    assert_eq!(counted("1,0,0"), (0, "18.75".to_owned()));
    assert_eq!(counted("0,1,0"), (1, "20.00".to_owned()));
}
