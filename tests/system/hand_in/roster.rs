//! Matching hand-ins to the rosters of Canvas and Moodle, and filling their columns.

use lightcone_app::hand_in::roster::{FilledRoster, Roster, Target};
use lightcone_app::hand_in::weights::Weights;

use super::driver::graded;
use super::students::work;

const NEW: Target<'_> = Target::New("L");
const HOMEWORK: Target<'_> = Target::Existing("homework");

/// A hand-in's name and number, and its right answers, each worth 20 of 100.
type File<'a> = (&'a str, &'a str, usize);

fn fill(roster: &Roster, files: &[File<'_>], target: Target<'_>) -> Result<FilledRoster, String> {
    let files = Vec::from_iter(files.iter().map(|(name, number, right)| work(name, number, *right)));
    roster.fill(&graded(&files), Weights::default(), target)
}

/// Grades `files` for a Canvas class whose students are numbered from 1. Returns their grades, and the notes.
fn grade_class(names: &[&str], files: &[File<'_>]) -> (Vec<String>, String) {
    let rows = String::from_iter((1..).zip(names).map(|(number, name)| format!("\"{name}\",0,{number},A\n")));
    let roster = Roster::read(&format!("Student,ID,SIS User ID,Section\n{rows}")).expect("a roster");
    let filled = fill(&roster, files, NEW).expect("grades");
    let grades = filled.csv.lines().skip(1).filter_map(|line| Some(line.rsplit_once(',')?.1.to_owned()));
    (grades.collect(), filled.notes.join("\n"))
}

#[test]
fn a_name_that_is_written_differently_confirms_the_number() {
    for (listed, typed) in [
        ("Straße, Noé", "NOE STRASSE"),
        ("Nguyễn, Thị Hương", "Huong Nguyen"),
        ("Yılmaz, İpek", "Ipek Yilmaz"),
        ("Smith-Jones, Anne-Marie", "Anne Marie Jones"),
        ("O’Neil, Sean", "sean oneil"),
        ("Tolkien, John Ronald Reuel", "J. R. R. Tolkien"),
        ("Wang, Xiao Ming", "Xiaoming Wang"),
        ("李, 明", "李明"),
        ("민수 김", "김민수"),
        ("ΠΑΠΑΣ, ΓΙΩΡΓΟΣ", "Γιώργος Παπάς"),
        ("Ковалёв, Пётр", "Петр Ковалев"),
        ("शर्मा, प्रिया", "प्रिया शर्मा"),
    ] {
        assert_eq!(
            grade_class(&[listed], &[(typed, "1", 1)]),
            (vec!["20.00".to_owned()], String::new()),
            "{typed}"
        );
    }
}

#[test]
fn a_nickname_or_another_script_is_graded_and_listed() {
    for (listed, typed) in [
        ("Miller, Robert", "Bob Miller"),
        ("Li, Ming", "李明"),
        ("Петров, Иван", "Ivan Petrov"),
        ("Петров, Иван", "И. Петров"),
        ("山田, 太郎", "やまだ たろう"),
    ] {
        let (grades, notes) = grade_class(&[listed], &[(typed, "1", 1)]);
        assert!(grades == ["20.00"] && notes.starts_with("check the name"), "{typed}: {notes}");
    }
}

#[test]
fn a_contradicting_name_gets_no_grade() {
    for (listed, typed) in [
        ("Test, Kim", "Bob Miller"),
        ("Test, Kim K.", "Bob K. Miller"),
        ("Test, Kim", "B. M."),
        ("Test, Kim", "李明 Ming Li"),
        ("van Berg, Piet", "Jan van Dijk"),
        ("Johnson, Anna", "Ann John"),
        ("Сидоров, И.", "И. Петров"),
        ("李, 明", "李华"),
        ("김, 민수", "박지훈"),
        ("حسن, علي", "سارة يوسف"),
    ] {
        let (grades, notes) = grade_class(&[listed], &[(typed, "1", 1)]);
        assert!(grades == [""] && notes.contains("who has a different name"), "{typed}: {notes}");
    }
}

#[test]
fn namesakes_and_resubmissions_never_get_a_doubtful_grade() {
    let class = ["Garcia Lopez, Maria", "Lee, Sam", "Lee, Sam", "Lee, Robert"];
    let cases: [(&[File<'_>], [&str; 4], &str); 11] = [
        (&[("Sam Lee", "3", 1), ("Sam Lee", "2", 2)], ["", "40.00", "20.00", ""], ""),
        (&[("Maria Garcia", "1", 3), ("Maria Lopez", "01", 1)], ["60.00", "", "", ""], "counts: 0.txt"),
        (&[("Bob Lee", "4", 1), ("Bob J. K. Lee", "4", 2)], ["", "", "", "40.00"], "check the name"),
        (&[("Sam Lee", "4", 1)], ["", "", "", ""], "the name of another student"),
        (&[("Maria Lee Lopez", "4", 1)], ["", "", "", ""], "the name of another student"),
        // An unmatched file blocks the grade only if it has more work.
        (&[("Maria Garcia", "1", 2), ("Maria Garcia", "", 1)], ["40.00", "", "", ""], "no student number"),
        (&[("Maria Garcia", "1", 1), ("Maria Lopez", "", 2)], ["", "", "", ""], "later work"),
        (&[("Robert Lee", "4", 1), ("Robert Lee", "44", 2)], ["", "", "", ""], "later work"),
        (&[("Robert Lee", "4", 1), ("Bob Lee", "4", 2)], ["", "", "", ""], "later work"),
        (
            &[("Sam Lee", "2", 1), ("Sam Lee", "3", 3), ("Sam Lee", "", 2)],
            ["", "", "60.00", ""],
            "later work",
        ),
        (&[("李明", "4", 1), ("王伟", "4", 2)], ["", "", "", ""], "another hand-in"),
    ];
    for (files, wanted, note) in cases {
        let (grades, notes) = grade_class(&class, files);
        assert!(grades == wanted && notes.contains(note), "{files:?}: {grades:?}\n{notes}");
    }
}

#[test]
fn a_short_name_is_not_confirmed_if_it_is_or_fits_a_classmates() {
    let files = [("Maria Garcia", "2", 3), ("Maria Garcia Lopez", "2", 1)];
    let (grades, notes) = grade_class(&["Garcia, Maria", "Garcia Lopez, Maria"], &files);
    assert!(grades == ["", "20.00"] && notes.contains("the name of another student"), "{grades:?}\n{notes}");
    let (grades, notes) =
        grade_class(&["Garcia Lopez, Maria", "Garcia Ruiz, Maria"], &[("Maria Garcia", "1", 1)]);
    assert!(grades == ["20.00", ""] && notes.contains("check the name"), "{grades:?}\n{notes}");
}

/// Returns a Canvas roster with one assignment, in which the student `S1`, `S2`… has the corresponding cell.
fn canvas(points: &str, cells: &[&str]) -> String {
    let rows = String::from_iter((1..).zip(cells).map(|(n, cell)| format!("S{n},0,{n},A,{cell},7\n")));
    format!(
        "Student,ID,SIS User ID,Section,Homework (12),Final Score\n    Points Possible,,,,{points},(read only)\n{rows}"
    )
}

#[test]
fn only_the_empty_cells_of_an_assignment_are_filled() {
    let roster =
        Roster::read(&canvas("15.00", &["", " ", "0", "EX", "N/A", "3", "9.50", ""])).expect("a roster");
    let files =
        [("S1", "1", 3), ("S2", "2", 0), ("S3", "3", 1), ("S4", "4", 1), ("S5", "5", 1), ("S6", "6", 1)];
    let filled = fill(&roster, &files, HOMEWORK).expect("grades");
    assert_eq!(filled.csv, canvas("15.00", &["9.00", "0.00", "0", "EX", "N/A", "3", "9.50", ""]));
    assert_eq!(
        filled.summary,
        "Grades added to “Homework (12)”, out of 15.00 points: 2. Existing entries kept: 5. Cells still empty: 1"
    );
    assert_eq!(
        filled.notes,
        [
            "S3, 3 keeps the existing entry “0”; the hand-in would give 3.00",
            "S4, 4 keeps the existing entry “EX”; the hand-in would give 3.00",
            "S5, 5 keeps the existing entry “N/A”; the hand-in would give 3.00",
            "S8, 8 is on the roster, but has no matching hand-in",
        ]
    );
}

#[test]
fn grades_are_scaled_to_the_points_in_the_rosters_notation() {
    let filled = |points| {
        let roster = Roster::read(&canvas(points, &[""])).expect("a roster");
        fill(&roster, &[("S1", "1", 1)], HOMEWORK).map(|filled| filled.csv)
    };
    for (points, cell) in [
        ("20", "4.00"),
        ("0.33", "0.07"),
        ("\"12,5\"", "\"2,50\""),
        ("\"1,000.00\"", "200.00"),
        ("\"1.000,00\"", "\"200,00\""),
        ("\"1\u{a0}000,00\"", "\"200,00\""),
    ] {
        assert_eq!(filled(points), Ok(canvas(points, &[cell])));
    }
    for (points, error) in [
        ("0.00", "is worth 0 points"),
        ("", "has no “Points Possible”"),
        ("-5", "has “-5” as"),
        ("NaN", "has “NaN” as"),
        ("\"1,000\"", "has “1,000” as"),
    ] {
        assert!(filled(points).is_err_and(|why| why.contains(error)), "{points}");
    }
}

#[test]
fn a_column_that_is_not_one_assignment_cannot_be_filled() {
    let twice = "Student,ID,SIS User ID,Section,Quiz (1),Quiz (2)\nPoints Possible,,,,5,10\n";
    for (text, name, error) in [
        (canvas("20", &[]).as_str(), "Final Score", "has “(read only)” as"),
        (&canvas("20", &[]), "Section", "has no “Points Possible”"),
        (&canvas("20", &[]), "Homwork", "choose one of “Student”"),
        ("Student,ID,SIS User ID,Section,Quiz (1)\n", "Quiz", "has no “Points Possible”"),
        (twice, "Quiz", "one of “Quiz (1)”, “Quiz (2)”"),
        ("First name,ID number,Quiz (Real)\n", "Quiz", "a Moodle export"),
    ] {
        let result = Roster::read(text).expect("a roster").check_target(Target::Existing(name));
        assert!(result.is_err_and(|why| why.contains(error)), "{name}");
    }
    assert_eq!(Roster::read(twice).expect("a roster").check_target(Target::Existing("quiz (2)")), Ok(()));
}

#[test]
fn student_numbers_are_found_in_the_named_column() {
    let files = [("Noé Straße", "4756", 1)];
    for (other, problem) in
        [("ID number", "is in the column “Student number”"), ("City", "none of the usual")]
    {
        let text = format!("First name,Last name,{other},Student number\nNoé,Straße,,004756\n");
        let mut roster = Roster::read(&text).expect("a roster");
        let said = fill(&roster, &files, NEW).map_or_else(|why| why, |filled| filled.notes.concat());
        assert!(said.contains(problem), "{said}");
        assert!(roster.set_number_column("Matrikel").is_err());
        roster.set_number_column("student number").expect("a column");
        assert!(fill(&roster, &files, NEW).expect("grades").csv.ends_with("004756,20.00\n"));
    }
}
