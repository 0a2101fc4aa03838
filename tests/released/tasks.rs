//! Checks that the links of Lab tasks keep their runs, and that their solutions keep their points.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::lab::address;
use lightcone_app::{LessonMsg, Model, Msg, lesson_file, task_link};
use lightcone_course::lesson::Lesson;
use lightcone_course::scenes;

use crate::fixture::{files_since, lines, lines_since, releases_with, run, split, text};
use crate::protocols::{open, settle};

fn lesson(id: &str) -> Lesson {
    let text = task_link::text(id, &[]).unwrap_or_else(|why| panic!("{id}: {why}"));
    lesson_file::read(&format!("{id}.md"), &text).unwrap_or_else(|bad| panic!("{id}: {bad}"))
}

fn final_hash(mut model: Model) -> String {
    model.dispatch(Msg::ToEnd);
    settle(&mut model);
    model.trace().hash().to_string()
}

#[test]
fn task_links_open_with_the_same_goal_and_run() {
    for line in lines_since("a2413604", "tasks.txt") {
        let [id, given, _, title] = split(&line);
        let lesson = lesson(id);
        assert_eq!(lesson.title, title);
        let mut model = Model::new(scenes::OPENING);
        model.open_lesson(lesson.id);
        model.dispatch(Msg::Guide(LessonMsg::Show(true)));
        model.begin_lesson(lesson, None);
        assert_eq!(final_hash(model), given, "{id}");
    }
}

#[test]
fn solutions_of_tasks_link_to_the_runs_that_were_handed_in() {
    for release in releases_with("a2413604", "tasks.txt") {
        for line in lines(&format!("{release}/tasks.txt")) {
            let [id, _, solved, _] = split(&line);
            let mut book = Gradebook::default();
            book.add("ada.txt".to_owned(), Ok(text(&format!("{release}/tasks.hand-in.txt"))));
            book.grade_lesson(&lesson(id));
            let [(_, solution)] = book.rows()[0].task_runs().try_into().expect("one run");
            assert_eq!(final_hash(open(&address::of_task_run(solution))), solved, "{id}");
        }
    }
}

#[test]
fn solutions_of_tasks_keep_their_points() {
    for file in files_since("a2413604", "tasks.hand-in.txt") {
        let course = file.trim_suffix(".hand-in.txt");
        let graded = run(&format!("grade @{file} --lessons @{course} --gradebook"));
        assert!(graded.text.contains("\n1815,\"Ada Lovelace\",100.00,,"), "{}{}", graded.text, graded.stderr);
    }
}
