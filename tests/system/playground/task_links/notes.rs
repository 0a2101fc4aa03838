//! Tests the sentence that a teacher adds to a task.

use lightcone_app::hand_in::courses::{GradedCourse, course_name};
use lightcone_app::next::course_link;
use lightcone_app::task_link::note;
use lightcone_course::lesson::syllabus::List;

const ID: &str = "task-request-retry-11000j08w35f29z09";
const OTHER: &str = "task-ntp-11000r0rh43dpyv0g";

#[test]
fn stored_link_keeps_its_note_and_its_task() {
    let link = "?note-f29z09=Why+twice%3F#task-request-retry-11000j08w35f29z09";
    assert_eq!(note::link("", ID, "Why twice?"), link);
    let (query, _) = link.split_once('#').unwrap();
    assert_eq!([ID, OTHER].map(|id| note::find(query, None, id)), [Some("Why twice?".to_owned()), None]);
    assert_eq!(GradedCourse::of_task(link).unwrap().lessons, [ID]);
    assert_eq!(course_link::parse(query), None);
}

#[test]
fn any_text_survives_a_link_and_a_course_file() {
    for text in
        ["50% + <b>*A*</b> &lessons=raft&embed #1 [x] /show", "größer 🛰?", "title: see notes.md", "%20"]
    {
        let link = note::link("?lang=de", ID, text);
        let (query, fragment) = link.split_once('#').unwrap();
        assert_eq!((query.matches('&').count(), fragment), (1, ID));
        assert_eq!(note::find(query, None, ID).unwrap(), text);
        let file = format!("title: Week\n{ID}\nnote: {text}\n{OTHER}\n");
        let list = List::parse(&file);
        assert_eq!((list.write(), list.problems.len()), (file, 0));
        assert_eq!([ID, OTHER].map(|id| note::find("", Some(&list), id)), [Some(text.to_owned()), None]);
    }
}

#[test]
fn new_link_replaces_the_note_and_keeps_other_notes_only_for_a_course() {
    assert_eq!(note::link("?note-f29z09=Old&note-dpyv0g=Other", ID, ""), format!("#{ID}"));
    let course = format!("?lessons={ID},{OTHER}&note-dpyv0g=Other");
    let link = note::link(&format!("{course}&note-f29z09=Old"), ID, "New");
    assert_eq!(link, format!("{course}&note-f29z09=New#{ID}"));
    let (query, _) = link.split_once('#').unwrap();
    let list = course_link::parse(query).unwrap();
    assert_eq!([ID, OTHER].map(|id| note::find(query, Some(&list), id).unwrap()), ["New", "Other"]);
}

#[test]
fn note_is_one_short_line_without_control_characters() {
    assert_eq!(note::checked(" a\nb\u{202e} ").unwrap(), "a b\u{fffd}");
    assert_eq!(note::find("?note-f29z09=+a%0Ab%1B%FF", None, ID).unwrap(), "a b\u{fffd}\u{fffd}");
    let (longest, long) = ("é".repeat(200), "é".repeat(201));
    assert_eq!(note::checked(&longest).as_ref(), Ok(&longest));
    assert_eq!(
        note::checked(&long).unwrap_err(),
        "Your sentence has 201 characters. Shorten it to 200 or fewer."
    );
    assert_eq!(note::find(&format!("?note-f29z09={long}"), None, ID).unwrap(), format!("{longest}…"));
    for file in [format!("{ID}\nnote: {long}"), "raft\nnote: Why?".to_owned(), "\nnote: Why?".to_owned()] {
        assert_eq!(List::parse(&file).problems.len(), 1, "{file}");
    }
}

#[test]
fn grader_counts_tasks_apart_from_lessons() {
    assert_eq!(course_name("Week", &["raft", ID, OTHER]), "“Week” (lessons: 1, Lab tasks: 2)");
    assert_eq!(course_name("", &[ID, OTHER]), "a course without a title (Lab tasks: 2)");
}

#[test]
fn link_that_is_cut_off_in_its_note_is_recognised() {
    for rest in ["", "?lang=de"] {
        let link = note::link(rest, ID, "Why? 50% & more");
        for end in rest.len() + 2..=link.find('#').unwrap() {
            assert_eq!(note::before_last_note(&link[..end]), Some(rest), "{}", &link[..end]);
        }
    }
    for whole in ["", "?", "?lang=de", "?notes=1", &format!("?lessons={ID}&note-f29z09=Why")] {
        assert_eq!(note::before_last_note(whole), None, "{whole}");
    }
}
