//! Checks that the answer key of an exam's multiple-choice questions survives changes to the lesson that they
//! come from.

use lightcone_app::lesson_file;
use lightcone_app::paper::Print;
use lightcone_app::practice::room::{self, EndingEdition, QUESTIONS, RoomExam};
use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::ENDING;
use lightcone_www::EDITIONS;

use crate::fixture::{lines, split, text};
use crate::lessons::{edition, kept};

fn released_ending(edition: EndingEdition) -> Lesson {
    let path = edition.released_file().unwrap_or_else(|| {
        panic!("add the edition {edition} to src/app/presentation/course/room/edition.rs")
    });
    let (_, source) = EDITIONS.iter().find(|(known, _)| *known == path).expect("a released lesson");
    lesson_file::read(path, source).expect("a lesson")
}

#[test]
fn exam_file_without_a_lesson_version_still_produces_the_same_answer_key() {
    let exam = RoomExam::read(&text("60d23731/room.exam.txt")).expect("an exam");
    assert!(exam.omits_rules && exam.edition.is_none());
    check_key(&exam, "60d23731/room-questions.txt");
}

#[test]
fn exam_file_with_a_lesson_version_still_produces_the_same_answer_key() {
    let exam = RoomExam::read(&text("e12f675f/room.exam.txt")).expect("an exam");
    assert!(exam.edition.is_some());
    check_key(&exam, "e12f675f/room-questions.txt");
}

fn check_key(exam: &RoomExam, fixture: &str) {
    let ending = released_ending(exam.ending_edition().expect("questions"));
    let printed = lines(fixture);
    assert_eq!(printed.len(), QUESTIONS * exam.seeds.len());
    for (index, line) in printed.iter().enumerate() {
        let [position, answers] = split(line);
        let key = room::question(&ending, index % QUESTIONS, Print::Key, exam.seeds[index / QUESTIONS]);
        let marked = key.expect("a question").choices.iter().position(|choice| choice.is_marked);
        assert_eq!((marked.expect("a right answer") + 1).to_string(), position, "{answers}");
    }
}

#[test]
#[ignore = "slow"]
fn final_lesson_of_every_release_can_be_looked_up_by_version_id() {
    for release in ["60d23731", "684979f7"] {
        let named = EndingEdition::of(&edition(release, ENDING.id));
        assert_eq!(EndingEdition::of(&released_ending(named)), named, "{release}");
    }
}

#[test]
fn lesson_version_id_depends_on_the_answer_key_but_not_on_the_wording() {
    let source = kept("60d23731").remove(ENDING.id).expect("a lesson");
    let exam = RoomExam::read(&text("60d23731/room.exam.txt")).expect("an exam");
    for (old, new, is_same) in [
        ("Which fallacy", "Welcher Irrtum", true),
        ("{#clock}", "{#timer}", false),
        ("- Bandwidth is", "- Latency is zero\n- Bandwidth is", false),
        ("**The network is homogeneous**\n- Bandwidth is infinite", "One\n- **Other**", false),
        (
            "matrix: Partition: available, Partition: consistent; Else: low latency, Else: consistent\n",
            "",
            false,
        ),
    ] {
        assert!(source.contains(old), "{old}");
        let changed = lesson_file::read("five-outcomes.md", &source.replace(old, new)).expect("a lesson");
        let edition = Some(EndingEdition::of(&changed));
        assert_eq!(edition == exam.ending_edition(), is_same, "{old}");
        let file = RoomExam { edition, ..exam.clone() }.write();
        assert_eq!(RoomExam::read(&file).expect("an exam").ending_edition(), edition);
    }
}
