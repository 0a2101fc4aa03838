//! The files that import grades into Canvas and Moodle, which must change nothing but the new grades.

use lightcone_app::hand_in::roster::{Roster, Target};

use super::roster::{File, NEW, fill};

const HOMEWORK: Target<'_> = Target::Existing { name: "homework", maximum: None };
const GRADE: Target<'_> = Target::Existing { name: "Grade", maximum: None };

fn import(roster: &str, files: &[File<'_>], target: Target<'_>) -> Result<String, String> {
    Ok(fill(&Roster::read(roster)?, files, target)?.csv)
}

#[track_caller]
fn assert_refused(result: Result<String, String>, error: &str) {
    let why = result.expect_err(error);
    assert!(why.contains(error), "{why}");
}

/// Returns a Canvas roster with one assignment, in which the student `S1`, `S2`… has the corresponding cell.
fn canvas(points: &str, cells: &[&str]) -> String {
    let rows = String::from_iter((1..).zip(cells).map(|(n, cell)| format!("S{n},0,{n},A,{cell}\n")));
    format!("Student,ID,SIS User ID,Section,Homework (12)\n    Points Possible,,,,{points}\n{rows}")
}

#[test]
fn canvas_file_has_only_the_identity_columns_and_the_target() {
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section,Notes,Homework (12),Midterm (13),Current Score\n\
        ,,,,,,Manual Posting,,\n    Points Possible,,,,,,20.00,50.00,(read only)\n\
        \"Lee, Ada\",1,1001,al,\"A \"\"1\"\"\",late,,,\n\"Wu, Bo\",2,1002,bw,A,,,41.00,82.00\n";
    let file = |heading, points, grade| {
        Ok(format!(
            "Student,ID,SIS User ID,SIS Login ID,Section,{heading}\n    Points Possible,,,,,{points}\n\
            \"Lee, Ada\",1,1001,al,\"A \"\"1\"\"\",{grade}\n"
        ))
    };
    let files = [("Ada Lee", "1001", 2)];
    assert_eq!(import(roster, &files, HOMEWORK), file("Homework (12)", "20.00", "8.00"));
    assert_eq!(import(roster, &files, NEW), file("L", "100.00", "40.00"));
    for column in ["", "=1+1", "midterm", "Notes", "My Final Grade", "two\nlines"] {
        assert!(import(roster, &files, Target::New(column)).is_err(), "{column}");
    }
    let split = "LastName,FirstName,ID,SIS Login ID,Section,Quiz (1)\nLee,Ada,1,1001,A,3\n";
    assert_eq!(
        import(split, &files, NEW).as_deref(),
        Ok(
            "LastName,FirstName,ID,SIS Login ID,Section,L\n    Points Possible,,,,,100.00\nLee,Ada,1,1001,A,40.00\n"
        )
    );
}

#[test]
fn students_with_an_entry_are_omitted() {
    let roster =
        Roster::read(&canvas("15.00", &["", " ", "0", "EX", "N/A", "3", "9.50", ""])).expect("a roster");
    let files =
        [("S1", "1", 3), ("S2", "2", 0), ("S3", "3", 1), ("S4", "4", 1), ("S5", "5", 1), ("S6", "6", 1)];
    let file = fill(&roster, &files, HOMEWORK).expect("grades");
    assert_eq!(file.csv, canvas("15.00", &["9.00", "0.00"]));
    assert_eq!(
        file.summary,
        "New grades in “Homework (12)” (maximum 15.00): 2. Existing entries kept: 5. Students still without a grade: 1"
    );
    assert_eq!(
        file.notes,
        [
            "S3, 3 keeps the existing entry “0”; the hand-in would give 3.00",
            "S4, 4 keeps the existing entry “EX”; the hand-in would give 3.00",
            "S5, 5 keeps the existing entry “N/A”; the hand-in would give 3.00",
        ]
    );
    assert_eq!(file.missing, ["S8, 8"]);
}

#[test]
fn grades_are_scaled_to_the_points_in_the_rosters_notation() {
    let filled = |points| import(&canvas(points, &[""]), &[("S1", "1", 1)], HOMEWORK);
    for (points, cell) in [
        ("20", "4.00"),
        ("0.33", "0.07"),
        ("20.000", "4.00"),
        ("\"12,5\"", "\"2,50\""),
        ("\"1,000.00\"", "200.00"),
        ("\"1.000,00\"", "\"200,00\""),
        ("\"1\u{a0}000,00\"", "\"200,00\""),
    ] {
        assert_eq!(filled(points), Ok(canvas(points, &[cell])));
    }
    for (points, error) in [
        ("0.00", "is worth 0 points"),
        ("", "gives no maximum points"),
        ("-5", "has “-5” as"),
        ("NaN", "has “NaN” as"),
        ("\"1,000\"", "has “1,000” as"),
        ("\"1,000,000\"", "has “1,000,000” as"),
        ("1E+99", "has “1E+99” as"),
    ] {
        assert_refused(filled(points), error);
    }
    assert_eq!(filled("2.000E+01"), Ok(canvas("20.00", &["4.00"])));
}

#[test]
fn a_column_that_is_not_one_assignment_cannot_be_filled() {
    let roster =
        "Student,ID,SIS User ID,Section,Quiz (1),Quiz (2),Final Score\nPoints Possible,,,,5,10,(read only)\n";
    for (name, maximum, error) in [
        ("Final Score", None, "has “(read only)” as"),
        ("Section", None, "gives no maximum points"),
        ("Qiz", None, "choose one of “Student”"),
        ("Quiz", None, "one of “Quiz (1)”, “Quiz (2)”"),
        ("Quiz (2)", Some("20"), "is out of 10"),
    ] {
        assert_refused(import(roster, &[], Target::Existing { name, maximum }), error);
    }
    assert!(import(roster, &[], Target::Existing { name: "quiz (2)", maximum: Some("10.0") }).is_ok());
}

const MOODLE: &str = "First name,Last name,ID number,Institution,Department,Email address,Assignment: Week 3 (Real),\
    Assignment: Week 3 (Feedback),Course total (Real),Last downloaded from this course\n\
    Ada,Lee,1001,,,a@example.org,-,,-,1799000000\nBo,Wu,1002,,,b@example.org,18.00,,18.00,1799000000\n\
    Cy,Roe,,,,c@example.org,-,,-,1799000000\n";

#[test]
fn moodle_file_omits_other_students_and_is_scaled_to_the_given_maximum() {
    let files = [("Ada Lee", "1001", 2), ("Bo Wu", "1002", 1)];
    let week = |name, maximum| import(MOODLE, &files, Target::Existing { name, maximum });
    let file = |grade| {
        Ok(format!(
            "First name,Last name,ID number,Email address,Assignment: Week 3 (Real),Last downloaded from this course\n\
            Ada,Lee,1001,a@example.org,{grade},1799000000\n"
        ))
    };
    assert_eq!(week("Assignment: Week 3", Some("20")), file("8.00"));
    assert_eq!(week("week 3", Some("12,5")), file("5.00"));
    for (name, maximum, error) in [
        ("Week 3", None, "give its maximum grade"),
        ("Week 3", Some("0"), "must be a positive number"),
        ("Week 3", Some("-20"), "must be a positive number"),
        ("Course total", Some("20"), "is not a grade item"),
        ("Assignment: Week 3 (Feedback)", Some("20"), "is not a grade item"),
        ("Department", Some("20"), "is not a grade item"),
    ] {
        assert_refused(week(name, maximum), error);
    }
}

#[test]
fn moodle_file_has_no_identifier_that_a_student_lacks() {
    let files = [("Ada Lee", "1001", 2), ("Cy Roe", "c@example.org", 1)];
    assert_eq!(
        import(MOODLE, &files, NEW).as_deref(),
        Ok("First name,Last name,Email address,Last downloaded from this course,L\n\
            Ada,Lee,a@example.org,1799000000,40.00\nCy,Roe,c@example.org,1799000000,20.00\n")
    );
    assert_refused(
        import(&MOODLE.replace("a@example.org", ""), &files, NEW),
        "no column identifies every student",
    );
}

#[test]
fn worksheet_keeps_its_grades_feedback_and_locks() {
    let worksheet = "Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed,\
        Last modified (submission),Last modified (grade),Feedback comments\n\
        Participant 11,Ada Lee,1001,Submitted,,20.00,Yes,\"Monday, 4 January 2027, 9:00 AM\",-,\"Two\nlines\"\n\
        Participant 12,Bo Wu,1002,Graded,18.00,20.00,Yes,-,\"Monday, 4 January 2027, 11:00 AM\",\n\
        Participant 13,Cy Roe,1003,Submitted,,20.00,No,-,-,\n";
    let files = [("Ada Lee", "1001", 2), ("Bo Wu", "1002", 1), ("Cy Roe", "1003", 1)];
    let file = fill(&Roster::read(worksheet).expect("a roster"), &files, GRADE).expect("grades");
    assert_eq!(
        file.csv,
        "Identifier,Full name,ID number,Grade,Maximum grade,Last modified (grade)\n\
        Participant 11,Ada Lee,1001,8.00,20.00,-\n"
    );
    assert!(file.notes[0].starts_with("Cy Roe, 1003 gets no grade, because Moodle"), "{:?}", file.notes);
    assert_refused(import(worksheet, &files, NEW), "only one column");
    assert_refused(import(&worksheet.replace("Maximum grade", "Scale"), &files, GRADE), "no “Maximum grade”");
}

#[test]
fn worksheet_may_have_any_number_of_decimals() {
    for (maximum, grade) in [
        ("20", "4.00"),
        ("20.000", "4.00"),
        ("5.000", "1.00"),
        ("\"20,000\"", "\"4,00\""),
        ("20.000000000000000000000", "4.00"),
        ("2.000E+01", "4.00"),
        ("5E-01", "0.10"),
        ("２０", "4.00"),
        ("0.125", "0.025"),
        ("33.33333333", "6.66667"),
    ] {
        let sheet = |grade: &str| {
            format!(
                "Identifier,Full name,ID number,Grade,Maximum grade,Last modified (grade)\nP 1,Ada,1,{grade},{maximum},-\n"
            )
        };
        assert_eq!(import(&sheet(""), &[("Ada", "1", 1)], GRADE), Ok(sheet(grade)));
    }
}

#[test]
fn only_the_points_of_a_moodle_item_can_be_filled() {
    let export = |headings: &str| format!("First name,ID number,{headings}\nAda,1\n");
    for (headings, points) in [
        ("Quiz (Real),Quiz (Percentage),Quiz (Letter),Quiz (Feedback)", "Quiz (Real)"),
        ("Quiz (Punkte),Quiz (Prozent),Quiz (Note)", "Quiz (Punkte)"),
    ] {
        assert_eq!(Roster::read(&export(headings)).expect("a roster").assignments(), [points]);
        let target = Target::Existing { name: "Quiz", maximum: Some("10") };
        let filled = format!("First name,ID number,{points}\nAda,1,2.00\n");
        assert_eq!(import(&export(headings), &[("Ada", "1", 1)], target), Ok(filled));
    }
    for name in ["Quiz (Percentage)", "Quiz (Letter)"] {
        let target = Target::Existing { name, maximum: Some("10") };
        assert_refused(import(&export(name), &[], target), "does not hold points");
    }
}

#[test]
fn translated_moodle_files_are_recognised() {
    let files = [("Ada", "Ada@uni.example", 2)];
    let export = "Vorname;Nachname;ID-Nummer;Institution;Abteilung;E-Mail-Adresse;Test (Punkte);Zuletzt geladen\n\
        Ada;Lovelace;1;;;ada@uni.example;-;1790000000\nBob;Smith;2;;;bob@uni.example;9,50;1790000000\n";
    assert_eq!(
        import(export, &files, Target::Existing { name: "Test", maximum: Some("10") }).as_deref(),
        Ok("Vorname,Nachname,ID-Nummer,E-Mail-Adresse,Test (Punkte),Zuletzt geladen\n\
            Ada,Lovelace,1,ada@uni.example,4.00,1790000000\n")
    );
    let worksheet = "ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung,Bewertung kann geändert werden,\
        Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung),Feedback als Kommentar\n\
        Teilnehmer/in7,Ada Lovelace,ada@uni.example,Keine Abgabe,,\"10,00\",Ja,-,-,\n";
    assert_eq!(
        import(worksheet, &files, Target::Existing { name: "Bewertung", maximum: None }).as_deref(),
        Ok("ID,Vollständiger Name,E-Mail-Adresse,Bewertung,Bestwertung,Zuletzt geändert (Bewertung)\n\
            Teilnehmer/in7,Ada Lovelace,ada@uni.example,\"4,00\",\"10,00\",-\n")
    );
}

#[test]
fn damaged_rosters_are_refused() {
    for (text, error) in [
        ("", "it is not a Canvas or Moodle gradebook"),
        ("name,grade\nAda,1", "it is not a Canvas or Moodle gradebook"),
        ("Identifier,Full name,Grade\nParticipant 1,Ada,", "it is not a Canvas or Moodle gradebook"),
        ("First name,ID number\nAda,1\n\"Bob,2\nCy,3", "the row on line 3 has a quotation mark"),
        (
            "First name,ID number\r\n\r\nAda,Lovelace,1",
            "the row on line 3 has more cells than the 2 headings",
        ),
    ] {
        assert_refused(import(text, &[], NEW), error);
    }
}
