//! The gradebook: grades, resubmissions, warnings, and the rosters of Canvas and Moodle.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::hand_in::module_report::Score;
use lightcone_app::hand_in::roster::{Roster, Target};
use lightcone_app::hand_in::weights::{Components, Weights};

use super::driver::graded;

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

fn lines(book: &Gradebook) -> Vec<String> {
    book.students_csv(Weights::default()).lines().skip(1).map(|line| line.replace('"', "")).collect()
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
fn only_files_of_one_student_are_merged_and_the_fullest_counts() {
    let book = graded(&[
        work("Ada Lovelace", "1815", 1),
        work("lovelace, ada", "01815", 3),
        work("Ada Lovelace", "1815", 2),
        work("Eve", "1815", 1),
        work("Bob", "", 1),
        work("bob", "", 2),
        work("Bob", "12_34", 0),
        "lightcone-hand-in 1\nname Cut".to_owned(),
    ]);
    let again = "this student handed in several files, and only the file with the most completed tasks counts. Files not counted:";
    assert_eq!(
        lines(&book),
        [
            format!(
                "01815,lovelace, ada,60.00,{again} 2.txt, 0.txt. this hand-in has the same student number as 3.txt, but a different name,'1.txt"
            ),
            "1815,Eve,20.00,this hand-in has the same student number as 1.txt, but a different name,'3.txt".to_owned(),
            format!(
                ",bob,40.00,{again} 4.txt. no student number. this hand-in has the same name as 6.txt, but not the same student number,'5.txt"
            ),
            "12_34,Bob,0.00,this hand-in has the same name as 5.txt, but not the same student number,'6.txt".to_owned(),
            ",,,the file is incomplete, because its last line, “end”, is missing, save the hand-in again,'7.txt".to_owned(),
        ]
    );
    assert_eq!(
        book.warnings()[0],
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
    assert_eq!(
        lines(&book),
        [
            // 50 × 2/16, and then also 10 × 2/5
            format!("1,Ada,6.25,{unknown}. {},'0.txt", partial(16)),
            format!("2,Bob,10.25,{},'1.txt", partial(16)),
            // 50 × 2/13 out of 60, since edition 1 has no exercises
            format!(
                "3,Cy,12.82,{unknown}. {}. the students did not all have the same assignment, this student was assigned 13 tasks,'2.txt",
                partial(13)
            ),
        ]
    );
}

#[test]
fn canvas_roster_gains_one_column_and_no_match_is_guessed() {
    let roster = [
        ("Student,ID,SIS User ID,SIS Login ID,Section,Quiz (81),Final Score", "Week 3"),
        (",,,,,Manual Posting,", ""),
        ("    Points Possible,,,,,10.00,(read only)", "100.00"),
        ("\"Lovelace, Ada King\",11,0041,ada,\"A \"\"1\"\"\",\"9,5\",EX", "60.00"),
        ("\"Smith, Robert\",12,0042,RSmith,A,,", "20.00"),
        ("\"Young, Cy\",13,0043,cy,A,7.00,", ""),
        ("\"Zed, Di\",14,0044,di,A,,", ""),
        ("\"Wu, Li\",15,0045,li,A,,", ""),
        ("\"Wu, Mei\",16,0045,mei,A,,", ""),
    ];
    let book = graded(&[
        work("Ada Lovelace", "41", 3),
        work("Bob Smith", "rsmith", 1),
        work("Cy Young", "", 1),
        work("Cy Young", "0044", 2),
        work("Eve", "0041", 1),
        work("Li Wu", "0045", 1),
        work("Fay", "13", 1),
    ]);
    let text = String::from_iter(roster.map(|(line, _)| format!("{line}\n")));
    let filled = Roster::read(&text)
        .expect("a roster")
        .fill(&book, Weights::default(), Target::New("Week 3"))
        .expect("grades");
    assert_eq!(filled.csv, String::from_iter(roster.map(|(line, cell)| format!("{line},{cell}\n"))));
    assert_eq!(filled.summary, "Students with a grade: 2 of 6");
    assert_eq!(
        filled.notes,
        [
            "check the name: the hand-in 1.txt (Bob Smith, rsmith) was matched to Smith, Robert, 0042 on the roster by student number, but the names differ",
            "the hand-in 2.txt (Cy Young), with grade 20.00, was not matched to the roster: no student number",
            "the hand-in 3.txt (Cy Young, 0044), with grade 40.00, was not matched to the roster: the hand-in has the student number of Zed, Di, 0044, but the name of another student on the roster",
            "the hand-in 4.txt (Eve, 0041), with grade 20.00, was not matched to the roster: the student number belongs to Lovelace, Ada King, 0041, who has a different name",
            "the hand-in 5.txt (Li Wu, 0045), with grade 20.00, was not matched to the roster: several students on the roster have this student number",
            "the hand-in 6.txt (Fay, 13), with grade 20.00, was not matched to the roster: the student number is not on the roster",
            "Young, Cy, 0043 gets no grade, because no hand-in was found with this number. Check the unmatched hand-in 3.txt (Cy Young, 0044), which has a similar name",
            "Zed, Di, 0044 gets no grade, because the hand-in 3.txt (Cy Young, 0044) with this number was not matched: the hand-in has the student number of Zed, Di, 0044, but the name of another student on the roster",
            "Wu, Li, 0045 gets no grade, because the hand-in 5.txt (Li Wu, 0045) with this number was not matched: several students on the roster have this student number",
            "Wu, Mei, 0045 gets no grade, because the hand-in 5.txt (Li Wu, 0045) with this number was not matched: several students on the roster have this student number",
        ]
    );
    let roster = Roster::read(&text).expect("a roster");
    for column in ["", "=1+1", "quiz", "Section", "My Final Grade", "two\nlines"] {
        assert!(roster.check_target(Target::New(column)).is_err(), "{column}");
    }
}

#[test]
fn translated_moodle_roster_is_recognised_and_damaged_ones_are_refused() {
    let text = "Vorname;Nachname;ID-Nummer;Institution;Abteilung;E-Mail-Adresse;Test (Punkte);Zuletzt geladen\n\
                Ada;Lovelace;;;;ada@uni.example;9,50;1790000000\nBob;Smith;2;;;bob@uni.example;-;1790000000\n";
    let book = graded(&[work("Ada", "Ada@uni.example", 2)]);
    let filled = Roster::read(text)
        .expect("a roster")
        .fill(&book, Weights::default(), Target::New("L"))
        .expect("grades");
    assert_eq!(
        Vec::from_iter(filled.csv.lines().skip(1)),
        [
            "Ada,Lovelace,,,,ada@uni.example,\"9,50\",1790000000,40.00",
            "Bob,Smith,2,,,bob@uni.example,-,1790000000,-"
        ]
    );
    for (text, error) in [
        ("", "it is not a Canvas or Moodle gradebook"),
        ("name,grade\nAda,1", "it is not a Canvas or Moodle gradebook"),
        (
            "Identifier,Full name,Email address,Status,Grade\nParticipant 1,Ada,a@b,,",
            "it is not a Canvas or Moodle gradebook",
        ),
        ("First name,ID number\nAda,1\n\"Bob,2\nCy,3", "the row on line 3 has a quotation mark"),
        ("First name,ID number\n\nAda,Lovelace,1", "the row on line 3 has more cells than the 2 headings"),
    ] {
        assert!(Roster::read(text).is_err_and(|why| why.starts_with(error)), "{text}");
    }
}
