//! Tests `grade --gradebook` and `grade --roster`. The folder `class` has three simulated students: A finished
//! the module, B chose the top answer of each question, and C answered little more than the final test.

use super::courses::has;
use super::module::{cells, rows};
use super::{Folder, RIGHT, THRUSTER, file, lightcone};

const CLASS: &str = "tests/system/cli/grade/class";

#[test]
#[ignore = "slow"]
fn default_grades_rank_a_finished_student_above_a_guesser_and_one_who_took_only_the_test() {
    let graded = rows(&lightcone(&["grade", CLASS, "--gradebook"]).out);
    let found = graded.iter().map(|row| ["number", "name", "grade", "warnings"].map(|it| row[it].as_str()));
    assert_eq!(
        Vec::from_iter(found),
        [
            // 50 + 10 × 46/53 + 40
            ["0041001", "Student A", "98.68", ""],
            // 50 × 51/97 + 10 × 17/53
            ["0041002", "Student B, Müller", "29.50", ""],
            // 50 × 7/97 + 10 × 7/53
            ["", "Student C", "4.93", "no student number"],
        ]
    );

    let student = format!("{CLASS}/student-C.hand-in.txt");
    let row = &rows(&lightcone(&["grade", &student, "--csv"]).out)[0];
    assert_eq!(cells(row, "outcomes outcome:stamps outcome:clock first first-of questions"), "4,0,1,7,7,53");
    let report = lightcone(&["grade", &student, "--weights", "0,1,0"]).out;
    has(&report, " 13.21  Student C");
    has(&report, "Right at the first try: 7 of 53 (46 not answered)");
    has(&report, "order events with them: not met: the learner answered the question correctly, but");
    has(&report, "Each outcome has one question in the final test");
    has(&report, "lamport: the latest draft\n    | // exercise: lamport\n");
}

#[test]
#[ignore = "slow"]
fn pasted_spaces_and_edited_copies_neither_cost_an_exercise_nor_hide_a_copy() {
    let work = std::fs::read_to_string(format!("{CLASS}/student-A.hand-in.txt")).expect("a file");
    let programs =
        &work[work.find("program lamport").expect("code")..work.find("\nmodule").expect("a marker")];
    let copy =
        programs.replace("less", "lower").replace("| // exercise:", "| #![allow(dead_code)] /* mine */ //");
    let pasted =
        String::from_utf8(file("Bob", &format!("course C\n{copy}"))).expect("UTF-8").replace(' ', "\u{a0}");
    let files = [("a.txt", &file("Ada", &format!("course C\n{programs}"))[..]), ("b.txt", pasted.as_bytes())];
    let graded = rows(&Folder::new("copies", &files).grade(&["a.txt", "b.txt", "--csv"]).out);
    assert_eq!(graded[1]["programs"], "3");
    let remarks =
        Vec::from_iter(graded[1]["work:remarks"].split(". ").filter_map(|it| it.rsplit(" · ").next()));
    assert_eq!(
        remarks,
        [
            "replica: the same program as Ada",
            "lamport: the same program as Ada, which may be a coincidence in such a short program",
            "vector: the same program as Ada, which may be a coincidence in such a short program",
        ]
    );
}

#[test]
fn roster_is_read_as_spreadsheets_save_it() {
    let plain = "First name,Last name,ID number,Email address,Quiz (Real)\nZoë,Müller,007,z@uni.example,-\n";
    let windows = plain.replace('\n', "\r\n");
    let utf_16 = format!("\u{feff}{}", windows.replace(',', "\t"));
    let quoted = plain.lines().map(|line| format!("\"{}\"\r", line.replace(',', "\",\"")));
    let variants: [Vec<u8>; 8] = [
        plain.replace(',', ", ").into(),
        plain.into(),
        format!("\u{feff}{windows}").into(),
        format!("sep=;\r\n{};;;;\r\n", windows.replace(',', ";")).into(),
        utf_16.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        utf_16.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        String::from_iter(quoted).into(),
        format!("Grades,,,,,\n\n{}", plain.replace('\n', ",\n")).into(),
    ];
    let folder =
        Folder::new("roster", &[THRUSTER, ("a.txt", &file("Zoe Mueller", &format!("number 7\n{RIGHT}")))]);
    let grade = |roster: &[u8], more: &[&str]| {
        std::fs::write(folder.0.join("roster.csv"), roster).expect("a file");
        folder.grade(&[&["a.txt", "--lessons", "lessons", "--roster", "roster.csv"], more].concat())
    };
    for (index, variant) in variants.iter().enumerate() {
        let answer = grade(variant, &[]);
        let wanted = plain.replace("Quiz (Real)", "Lightcone").replace("-\n", "20.00\n");
        assert_eq!((answer.status, answer.out), (0, wanted), "variant {index}: {}", answer.err);
    }
    for (roster, more, error) in [
        (&b"PK\x03\x04\xff xl/workbook.xml"[..], &[][..], "roster.csv: it is a spreadsheet workbook"),
        (b"\xd0\xcf\x11\xe0", &[], "roster.csv: it is a spreadsheet workbook"),
        (b"PK\x03\x04", &[], "roster.csv: it is a workbook or a zip archive"),
        (
            plain.as_bytes(),
            &["--column", "quiz"],
            "--column: the roster already has the column “Quiz (Real)”",
        ),
        (plain.as_bytes(), &["--weights", "50,50"], "give three whole numbers"),
    ] {
        let answer = grade(roster, more);
        assert_eq!((answer.status, answer.out.as_str()), (2, ""));
        has(&answer.err, error);
    }
}

#[test]
fn roster_that_is_not_unicode_is_refused_until_its_code_page_is_named() {
    let folder =
        Folder::new("code-page", &[THRUSTER, ("a.txt", &file("Nowak", &format!("number 7\n{RIGHT}")))]);
    let grade = |name: &[u8], more: &[&str]| {
        let roster = [b"First name;Last name;Album\r\n", name, b";Nowak;7\r\n"].concat();
        std::fs::write(folder.0.join("r.csv"), roster).expect("a file");
        let usual = ["a.txt", "--lessons", "lessons", "--roster", "r.csv", "--number-column", "album"];
        folder.grade(&[&usual, more].concat())
    };
    for bytes in [&b"\xa3ukasz"[..], b"L\0u\0"] {
        let answer = grade(bytes, &[]);
        assert_eq!((answer.status, answer.out.as_str()), (2, ""));
        has(&answer.err, "r.csv: it is not in UTF-8");
    }
    for (bytes, encoding, name) in [
        (&b"\xa3ukasz"[..], "Windows-1250", "Łukasz"),
        (b"\xa3ukasz", "cp1250", "Łukasz"),
        (b"\x91\xbe\x98\x59", "932", "太郎"),
        ("Łukasz".as_bytes(), "1250", "Łukasz"),
    ] {
        let answer = grade(bytes, &["--encoding", encoding]);
        has(&answer.out, &format!("\n{name},Nowak,7,20.00\n"));
    }
    for (encoding, error) in [("polish", "“polish” is unknown"), ("utf-8", "not valid in the code page")]
    {
        let answer = grade(b"\xa3ukasz", &["--encoding", encoding]);
        assert_eq!((answer.status, answer.out.as_str()), (2, ""));
        has(&answer.err, error);
    }
}

/// Returns the work of the simulated student B (grade 29.50) or C (grade 4.93) under another name and number.
fn renamed(student: char, name: &str, number: &str) -> Vec<u8> {
    let work = std::fs::read_to_string(format!("{CLASS}/student-{student}.hand-in.txt")).expect("a file");
    let rest = &work[work.find("\ncourse ").expect("a course")..];
    format!("lightcone-hand-in 4\nname {name}\nnumber {number}{rest}").into_bytes()
}

#[test]
#[ignore = "slow"]
fn mistyped_and_missing_numbers_give_no_grade_but_a_fuller_name_does() {
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section,Lightcone module (12),Current Score\n    \
        Points Possible,,,,,20.00,(read only)\n\"Straße, Noé\",1,004756,s1,A,,\n\"Miller, Robert\",2,4717,s2,A,,\n\
        \"Test, Kim\",3,4718,s3,A,,\n\"Garcia Lopez, Maria\",4,1009,s4,A,,\n";
    let files: [(&str, &[u8]); 6] = [
        ("canvas.csv", roster.as_bytes()),
        ("first.txt", &renamed('C', "Noé Straße", "004756")),
        ("final.txt", &renamed('B', "Noé Straße", "")),
        ("mistyped.txt", &renamed('B', "Bob Miller", "4718")),
        ("short.txt", &renamed('C', "Maria Garcia", "1009")),
        ("full.txt", &renamed('B', "Maria Garcia Lopez", "1009")),
    ];
    let folder = Folder::new("mix-ups", &files);
    let added = folder.grade(&["*.txt", "--roster", "canvas.csv"]);
    let grades = Vec::from_iter(added.out.lines().filter_map(|line| line.rsplit(',').next()));
    assert_eq!(grades, ["Lightcone", "100.00", "29.50"]);
    for reason in [
        "Straße, Noé, 004756 gets no grade, because the hand-in final.txt (Noé Straße) may be this student's later work, but was not matched: no student number",
        "Miller, Robert, 4717 gets no grade, because no hand-in was found with this number. Check the unmatched hand-in mistyped.txt",
        "Test, Kim, 4718 gets no grade, because the hand-in mistyped.txt (Bob Miller, 4718) with this number was not matched: the student number belongs to Test, Kim, 4718, who has a different name",
        "mistyped.txt: this learner handed in the same work as",
        "The grades are out of the 97 module tasks in “Distributed systems fundamentals”",
    ] {
        has(&added.err, reason);
    }
    let filled = folder.grade(&["*.txt", "--roster", "canvas.csv", "--fill", "Lightcone module"]);
    assert_eq!(
        filled.out,
        "Student,ID,SIS User ID,SIS Login ID,Section,Lightcone module (12)\n    Points Possible,,,,,20.00\n\
        \"Garcia Lopez, Maria\",4,1009,s4,A,5.90\n"
    );
}

#[test]
fn late_batch_for_moodle_needs_the_maximum_and_a_confirmed_name() {
    let export =
        "First name,Last name,ID number,Assignment: Week 3 (Real)\nRobert,Miller,1,-\nKim,Lee,2,18.00\n";
    let worksheet = "Identifier,Full name,ID number,Grade,Maximum grade,Last modified (grade)\n\
        Participant 5,Robert Miller,1,,50.00,-\n";
    let files: [(&str, &[u8]); 4] = [
        THRUSTER,
        ("export.csv", export.as_bytes()),
        ("worksheet.csv", worksheet.as_bytes()),
        ("late/bob.txt", &file("Bob Miller", &format!("number 1\n{RIGHT}"))),
    ];
    let folder = Folder::new("late", &files);
    let grade = |more: &str| {
        folder.grade(&Vec::from_iter("late --lessons lessons --roster".split(' ').chain(more.split(','))))
    };
    let heading = "First name,Last name,ID number,Assignment: Week 3 (Real)\n";
    let unconfirmed = grade("export.csv,--fill,Week 3,--maximum,20");
    assert_eq!((unconfirmed.status, unconfirmed.out.as_str()), (0, heading));
    has(&unconfirmed.err, "belongs to Robert Miller, 1, pass --confirm with the file's name: late/bob.txt");
    let rejected = grade("export.csv,--fill,Week 3,--maximum,20,--reject,bob.txt");
    assert_eq!((rejected.out.as_str(), rejected.err.contains("--confirm")), (heading, false));
    has(&rejected.err, "you have rejected the match");
    let confirmed = grade("export.csv,--fill,Week 3,--maximum,20,--confirm,bob.txt");
    assert_eq!(confirmed.out, format!("{heading}Robert,Miller,1,4.00\n"));
    has(
        &grade("worksheet.csv,--confirm,late/bob.txt").out,
        "\nParticipant 5,Robert Miller,1,10.00,50.00,-\n",
    );
    for (more, error) in [
        ("export.csv,--fill,Week 3", "give its maximum grade (--maximum"),
        ("export.csv,--column,Week 3", "choose to fill its empty cells"),
        ("export.csv,--confirm,ob.txt", "--confirm: no hand-in is called ob.txt"),
        ("export.csv,--confirm,bob.txt,--reject,late/bob.txt", "--reject: late/bob.txt is also confirmed"),
        ("worksheet.csv,--column,L", "only one column for grades"),
    ] {
        let answer = grade(more);
        assert_eq!((answer.status, answer.out.as_str()), (2, ""));
        has(&answer.err, error);
    }
}

#[test]
fn changed_lesson_gives_no_grade_until_it_is_accepted() {
    let work = file("Ada", &format!("number 1\ncourse C\nedition thruster 00000000\n{RIGHT}"));
    let folder = Folder::new("accept", &[THRUSTER, ("a.txt", &work)]);
    let grade =
        |more: &[&str]| folder.grade(&[&["a.txt", "--lessons", "lessons", "--gradebook"], more].concat());
    let withheld = grade(&[]);
    assert_eq!(rows(&withheld.out)[0]["grade"], "");
    has(&withheld.err, "Ada, 1 gets no grade, because the student had another edition");
    assert_eq!(rows(&grade(&["--accept-lesson", "thruster"]).out)[0]["grade"], "20.00");
}

#[test]
#[ignore = "slow"]
fn file_with_the_exercises_counts_although_another_has_more_tasks() {
    let work = std::fs::read_to_string(format!("{CLASS}/student-A.hand-in.txt")).expect("a file");
    let programs =
        &work[work.find("program lamport").expect("code")..work.find("module 2").expect("a marker")];
    let fewer_tasks =
        String::from_iter(work.split_inclusive('\n').filter(|line| !line.starts_with("record lab/")));
    let without_code = work.replace(programs, "");
    let folder =
        Folder::new("best", &[("a.txt", without_code.as_bytes()), ("b.txt", fewer_tasks.as_bytes())]);
    let row = &rows(&folder.grade(&["a.txt", "b.txt", "--gradebook"]).out)[0];
    // 50 × 89/97 + 10 × 46/53 + 40
    assert_eq!([row["file"].as_str(), &row["grade"]], ["b.txt", "94.56"]);
}

#[test]
#[ignore = "slow"]
fn file_with_part_of_the_module_is_not_exported_unless_the_course_is_given() {
    let work = String::from_utf8(renamed('C', "Zed", "1")).expect("UTF-8");
    let marker = "module 2 networks time agreement project\n";
    let course = std::fs::read("examples/module-course/course.txt").expect("a course");
    let folder =
        Folder::new("partial", &[("lessons/course.txt", &course), ("r.csv", b"First name,ID number\n")]);
    let grade = |work: &str, more: &[&str]| {
        std::fs::write(folder.0.join("a.txt"), work).expect("a file");
        folder.grade(&[&["a.txt"], more].concat())
    };
    let shrunk = work.replace(marker, "module 2 networks\n");
    for output in [&["--csv"][..], &[]] {
        let answer = grade(&shrunk, output);
        has(&(answer.err + &answer.out), "this file holds only part of the module");
    }
    has(&grade(&work.replace(marker, ""), &[]).out, "but holds only lessons");
    for (edited, output) in [
        (shrunk.clone(), &["--roster", "r.csv"][..]),
        (work.replace("edition ghost", "edition x"), &["--gradebook"]),
        (work.replace(marker, ""), &["--gradebook"]),
        (work.replace("module 2 ", "module 1 "), &["--gradebook"]),
    ] {
        let answer = grade(&edited, output);
        assert_eq!((answer.status, answer.out.as_str()), (2, ""));
        has(&answer.err, "your course is needed, because a.txt would");
    }
    let pinned = grade(&shrunk, &["--gradebook", "--lessons", "lessons"]);
    has(&pinned.out, ",4.93,");
    assert!(pinned.err.ends_with("97 module tasks in “Distributed systems fundamentals” (lessons: 16).\n"));
    assert!(!pinned.out.contains("only part"), "{}", pinned.out);
}

#[test]
fn file_for_another_course_gives_no_grade_and_does_not_block_the_right_one() {
    let other = file("Ada", "number 1\ncourse Week 2\nedition herd");
    let right = file("Ada", &format!("number 1\ncourse Week 3\nedition thruster\n{RIGHT}"));
    let files = [
        ("week-3/course.txt", &b"title: Week 3\nthruster\n"[..]),
        ("other.txt", &other),
        ("right.txt", &right),
    ];
    let folder = Folder::new("another-course", &files);
    let graded = |files: &[&str]| {
        rows(&folder.grade(&[files, &["--lessons", "week-3", "--gradebook"]].concat()).out).remove(0)
    };
    let alone = graded(&["other.txt"]);
    assert_eq!(alone["grade"], "");
    has(&alone["warnings"], "no grade, because the file was handed in for another course");
    assert_eq!(graded(&["other.txt", "right.txt"])["grade"], "20.00");
}
