//! Matching hand-ins to the rosters of Canvas and Moodle.

use lightcone_app::hand_in::doubts::Policy;
use lightcone_app::hand_in::roster::{Decision, Decisions, ImportFile, Roster, Target};
use lightcone_app::hand_in::without_options;

use super::students::{class, work};

pub(super) const NEW: Target<'_> = Target::New("L");

/// A hand-in's name and number, and its right answers, each worth 20 of 100.
pub(super) type File<'a> = (&'a str, &'a str, usize);

pub(super) fn fill(roster: &Roster, files: &[File<'_>], target: Target<'_>) -> Result<ImportFile, String> {
    fill_deciding(roster, files, target, &Decisions::default())
}

fn fill_deciding(
    roster: &Roster,
    files: &[File<'_>],
    target: Target<'_>,
    decisions: &Decisions,
) -> Result<ImportFile, String> {
    let files = Vec::from_iter(files.iter().map(|(name, number, right)| work(name, number, *right)));
    roster.import_file(&class(&files), &Policy::default(), target, decisions)
}

/// Grades `files` for a Canvas class whose students are numbered from 1. Returns their grades, and the notes.
fn grade_class(names: &[&str], files: &[File<'_>]) -> (Vec<String>, String) {
    grade_confirming(names, files, &[])
}

fn grade_confirming(names: &[&str], files: &[File<'_>], confirmed: &[usize]) -> (Vec<String>, String) {
    grade_deciding(names, files, &decided(confirmed, Decision::Confirmed))
}

fn decided(files: &[usize], decision: Decision) -> Decisions {
    let mut decisions = Decisions::default();
    decisions.decide(files, decision);
    decisions
}

fn grade_deciding(names: &[&str], files: &[File<'_>], decisions: &Decisions) -> (Vec<String>, String) {
    let rows = String::from_iter((1..).zip(names).map(|(number, name)| format!("\"{name}\",0,{number},A\n")));
    let roster = Roster::read(&format!("Student,ID,SIS User ID,Section\n{rows}")).expect("a roster");
    let file = fill_deciding(&roster, files, NEW, decisions).expect("grades");
    let grade = |number| {
        let row = file.csv.lines().find_map(|line| line.split_once(&format!(",0,{number},A,")));
        row.map_or_else(String::new, |(_, grade)| grade.to_owned())
    };
    let claims = file.doubtful.iter().map(|doubtful| format!("confirm: {}", doubtful.claim));
    ((1..=names.len()).map(grade).collect(), Vec::from_iter(claims.chain(file.notes.clone())).join("\n"))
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
fn a_nickname_or_another_script_is_graded_only_once_it_is_confirmed() {
    for (listed, typed) in [
        ("Miller, Robert", "Bob Miller"),
        ("Li, Ming", "李明"),
        ("Петров, Иван", "Ivan Petrov"),
        ("Петров, Иван", "И. Петров"),
        ("山田, 太郎", "やまだ たろう"),
    ] {
        let (grades, notes) = grade_class(&[listed], &[(typed, "1", 1)]);
        assert!(grades == [""] && notes.starts_with("confirm: "), "{typed}: {notes}");
        assert_eq!(grade_confirming(&[listed], &[(typed, "1", 1)], &[0]).0, ["20.00"], "{typed}");
    }
}

#[test]
fn mistyped_numbers_grade_nobody_and_each_match_is_confirmed_alone() {
    let class = ["Miller, Kim", "Miller, Robert", "Nguyen, Minh", "Jones, Sarah", "Petrov, Ivan"];
    let files = [("Bob Miller", "1", 1), ("Linh Nguyen", "3", 2), ("Иван Петров", "4", 3), ("Eve", "5", 1)];
    let (grades, notes) = grade_class(&class, &files);
    assert_eq!(grades, [""; 5]);
    assert!(
        notes.starts_with("confirm: the hand-in 0.txt (Bob Miller, 1) belongs to Miller, Kim, 1\n"),
        "{notes}"
    );
    assert_eq!(notes.matches("confirm: ").count(), 3);
    // A contradicting name cannot be confirmed.
    assert_eq!(grade_confirming(&class, &files, &[1, 3]).0, ["", "", "40.00", "", ""]);

    let rivals = [("李明", "5", 1), ("王伟", "5", 2), ("李明", "5", 0)];
    assert_eq!(grade_confirming(&class, &rivals, &[2]).0[4], "20.00");
    let resubmitted = [("Robert Miller", "2", 1), ("Bob Miller", "2", 2)];
    assert_eq!(grade_confirming(&class, &resubmitted, &[1]).0[1], "40.00");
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
        (&[("Bob Lee", "4", 1), ("Bob J. K. Lee", "4", 2)], ["", "", "", ""], "confirm: the hand-in 1.txt"),
        (&[("Sam Lee", "4", 1)], ["", "", "", ""], "the name of another student"),
        (&[("Maria Lee Lopez", "4", 1)], ["", "", "", ""], "the name of another student"),
        // An unmatched file blocks the grade only if it is better.
        (&[("Maria Garcia", "1", 2), ("Maria Garcia", "", 1)], ["40.00", "", "", ""], "no student number"),
        (&[("Maria Garcia", "1", 1), ("Maria Lopez", "", 2)], ["", "", "", ""], "later work"),
        (&[("Robert Lee", "4", 1), ("Robert Lee", "44", 2)], ["", "", "", ""], "later work"),
        (&[("Robert Lee", "4", 1), ("Bob Lee", "4", 2)], ["", "", "", ""], "later work"),
        (
            &[("Sam Lee", "2", 1), ("Sam Lee", "3", 3), ("Sam Lee", "", 2)],
            ["", "", "60.00", ""],
            "later work",
        ),
        (&[("李明", "4", 1), ("王伟", "4", 2)], ["", "", "", ""], "you have not confirmed"),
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
    assert!(grades == ["", ""] && notes.contains("confirm: "), "{grades:?}\n{notes}");
}

#[test]
fn a_loose_match_is_doubtful_if_another_student_matches_more_closely() {
    for (class, typed) in [
        (["Li, Yue", "Li, Yu"], "Yue Li"),
        (["Li, Yu", "Li, Yue"], "li yu"),
        (["Lí, Yuè", "Li, Yu"], "Yue Li"),
        (["Lê, An", "Le, An"], "An Lê"),
        (["Smith, John", "Smith, John A."], "John Smith"),
        (["Thomas, James", "James, Thomas"], "James Thomas"),
    ] {
        let (grades, notes) = grade_class(&class, &[(typed, "2", 1)]);
        assert!(grades == ["", ""] && notes.starts_with("confirm: "), "{typed}: {grades:?}\n{notes}");
        assert_eq!(grade_confirming(&class, &[(typed, "2", 1)], &[0]).0, ["", "20.00"], "{typed}");
        assert_eq!(grade_class(&class, &[(typed, "1", 1)]).0, ["20.00", ""], "{typed}");

        // The mistyped file is not taken for an earlier hand-in by the number's owner.
        let (grades, notes) = grade_class(&class, &[(typed, "2", 1), (class[1], "2", 2)]);
        assert!(
            grades == ["", "40.00"] && notes.starts_with("confirm: the hand-in 0.txt"),
            "{typed}: {notes}"
        );
    }
    let rows =
        |names: [&str; 2]| class(&names.map(|name| work(name, "8", 1))).students(&Policy::default()).len();
    assert_eq!([rows(["Yue Li", "Yu Li"]), rows(["Jo Müller", "Jo Mueller"])], [2, 1]);
}

#[test]
fn rejected_match_no_longer_withholds_the_grade_of_the_numbers_owner() {
    let (names, files) = (["Li, Yue", "Li, Yu"], [("Yue Li", "2", 3), ("Yu Li", "2", 1)]);
    assert_eq!(grade_class(&names, &files).0, ["", ""]);
    let mut decisions = decided(&[0], Decision::Confirmed);
    decisions.decide(&[0], Decision::Rejected);
    let (grades, notes) = grade_deciding(&names, &files, &decisions);
    assert_eq!(grades, ["", "20.00"]);
    for note in [
        "Li, Yue, 1 gets no grade, because no hand-in was found with this number. Check the unmatched hand-in 0.txt",
        "0.txt (Yue Li, 2), with grade 60.00, was not matched to the roster: you have rejected the match",
    ] {
        assert!(notes.contains(note), "{notes}");
    }
    // The rejected file may still be the later work of the student whose name it has.
    assert_eq!(
        grade_deciding(&names, &[files[0], files[1], ("Yue Li", "1", 1)], &decisions).0,
        ["", "20.00"]
    );
    assert!(!grade_deciding(&names, &files[..1], &decisions).1.contains("Li, Yu, 2 gets no grade"));
}

#[test]
fn decisions_follow_their_files_into_a_joined_batch() {
    let (earlier, late) = (class(&[work("Ada", "1", 1), work("Bob", "2", 1)]), class(&[work("Cy", "3", 1)]));
    let mut decisions = decided(&[0], Decision::Confirmed);
    decisions.carry_over(&decided(&[1], Decision::Rejected), &earlier, &late.joined_with(&earlier));
    assert_eq!(
        [0, 1, 2].map(|file| decisions.on(&[file])),
        [Some(Decision::Confirmed), None, Some(Decision::Rejected)]
    );
}

#[test]
fn messages_for_the_page_name_no_option_of_the_command_line() {
    let words = include_str!("../../../src/app/words.txt").lines();
    let shared = Vec::from_iter(words.filter(|line| line.contains("on the command line")));
    assert!(shared.len() > 5);
    for message in shared.into_iter().map(without_options) {
        assert!(!message.contains("--") && !message.contains("command line"), "{message}");
    }
    assert_eq!(without_options("a (b), or c (--d on the command line). E"), "a (b), or c. E");
    assert_eq!(without_options("Drop it, or pass it as --task on the command line."), "Drop it.");
    assert_eq!(without_options("x (a) on the command line.txt"), "x (a) on the command line.txt");
}

#[test]
fn numbers_match_in_any_script_and_as_a_spreadsheet_writes_them() {
    let is_graded = |listed: &str, typed: &str| {
        let roster = Roster::read(&format!("First name,ID number\nAda,\"{listed}\"\n")).expect("a roster");
        fill(&roster, &[("Ada", typed, 1)], NEW).expect("grades").count == 1
    };
    for form in [
        "１００１",
        "١٠٠١",
        "۱۰۰۱",
        "१००१",
        "๑๐๐๑",
        "一〇〇一",
        "Ｓ１００１",
        "1001.0",
        "1001,00",
        "1001.000",
        "1,001",
        "1,001.00",
        "1.001E+03",
        "1,001e+3",
        "100.1E+01",
    ] {
        assert!(is_graded(form, "1001") && is_graded("01001", form), "{form}");
    }
    assert!(is_graded("12.000", "12000") && is_graded("21E3", "21e3"));
    for (listed, typed) in
        [("1001.5", "1001"), ("21E3", "21000"), ("1.23457E+11", "123456789012"), ("1E+999", "1")]
    {
        assert!(!is_graded(listed, typed), "{listed}");
    }
    assert_eq!(grade_confirming(&["Li, Ming"], &[("李明", "１", 1)], &[0]).0, ["20.00"]);
}

#[test]
fn every_unmatched_file_and_student_is_explained() {
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section\n\"Lovelace, Ada King\",11,0041,ada,A\n\
        \"Young, Cy\",13,0043,cy,A\n\"Zed, Di\",14,0044,di,A\n\"Wu, Li\",15,0045,li,A\n\"Wu, Mei\",16,0045,mei,A\n\
        \"Roe, Jo\",17,0046,jo,A\n";
    let files = [
        ("Ada Lovelace", "41", 3),
        ("Cy Young", "", 1),
        ("Cy Young", "0044", 2),
        ("Eve", "0041", 1),
        ("Li Wu", "0045", 1),
        ("Fay", "13", 1),
    ];
    let file = fill(&Roster::read(roster).expect("a roster"), &files, NEW).expect("grades");
    assert_eq!((file.count, file.missing), (1, vec!["Roe, Jo, 0046".to_owned()]));
    assert_eq!(
        file.notes,
        [
            "Young, Cy, 0043 gets no grade, because no hand-in was found with this number. Check the unmatched hand-in 2.txt (Cy Young, 0044), which has a similar name",
            "Zed, Di, 0044 gets no grade, because the hand-in 2.txt (Cy Young, 0044) with this number was not matched: the hand-in has the student number of Zed, Di, 0044, but the name of another student on the roster",
            "Wu, Li, 0045 gets no grade, because the hand-in 4.txt (Li Wu, 0045) with this number was not matched: several students on the roster have this student number",
            "Wu, Mei, 0045 gets no grade, because the hand-in 4.txt (Li Wu, 0045) with this number was not matched: several students on the roster have this student number",
            "the hand-in 1.txt (Cy Young), with grade 20.00, was not matched to the roster: no student number",
            "the hand-in 2.txt (Cy Young, 0044), with grade 40.00, was not matched to the roster: the hand-in has the student number of Zed, Di, 0044, but the name of another student on the roster",
            "the hand-in 3.txt (Eve, 0041), with grade 20.00, was not matched to the roster: the student number belongs to Lovelace, Ada King, 0041, who has a different name",
            "the hand-in 4.txt (Li Wu, 0045), with grade 20.00, was not matched to the roster: several students on the roster have this student number",
            "the hand-in 5.txt (Fay, 13), with grade 20.00, was not matched to the roster: the student number is not on the roster",
        ]
    );
}

#[test]
fn student_numbers_are_found_in_the_named_column() {
    let files = [("Noé Straße", "4756", 1)];
    for (other, problem) in
        [("ID number", "is in the column “Student number”"), ("City", "none of the usual")]
    {
        let text = format!("First name,Last name,{other},Student number\nNoé,Straße,x,004756\n");
        let mut roster = Roster::read(&text).expect("a roster");
        let said = fill(&roster, &files, NEW).map_or_else(|why| why, |filled| filled.notes.concat());
        assert!(said.contains(problem), "{said}");
        assert!(roster.set_number_column("Matrikel").is_err());
        roster.set_number_column("student number").expect("a column");
        assert!(fill(&roster, &files, NEW).expect("grades").csv.ends_with(",20.00\n"));
    }
}

#[test]
fn csv_files_of_the_page_name_no_option_of_the_command_line() {
    let mut book = lightcone_app::hand_in::Gradebook::default();
    let why = "it is damaged (--encoding on the command line)";
    book.add("ada.txt".to_owned(), Err(why.to_owned()));
    for is_in_page in [false, true] {
        book.is_in_page = is_in_page;
        for csv in [book.csv(), book.module_csv()] {
            assert!(csv.contains("it is damaged") && csv.contains("--encoding") != is_in_page, "{csv}");
        }
    }
}
