//! Released hand-ins and their points, progress by step id, and SCORM's `suspend_data`.

use std::collections::BTreeMap;

use lightcone::app::hand_in::HandIn;
use lightcone::app::{Model, Progress};

use crate::fixture::{lines, run, split, text};
use crate::lessons::BUILT_IN;

const WHOLE_COURSE: &str = "9f2a4489/whole-course.hand-in.txt";

/// The cells of a line of CSV, without their quotes.
fn cells(line: &str) -> Vec<String> {
    let (mut cells, mut is_quoted) = (vec![String::new()], false);
    for sign in line.chars() {
        match sign {
            '"' => is_quoted = !is_quoted,
            ',' if !is_quoted => cells.push(String::new()),
            _ => cells.last_mut().expect("a cell").push(sign),
        }
    }
    cells
}

/// Compares the grades with the released ones, column by column.
fn check_grades(hand_in: &str, lessons: &str) {
    let output = run(&format!("grade @9f2a4489/{hand_in}.hand-in.txt --lessons @9f2a4489/{lessons} --csv"));
    assert_eq!(output.status, 0, "{}", output.stderr);
    let [columns, row] = output.text.lines().map(cells).collect::<Vec<_>>().try_into().expect("one row");
    let now: BTreeMap<String, String> = columns.into_iter().zip(row).collect();
    let change = |line: &String| {
        let [column, released] = split(line);
        let cell = now.get(column).map_or("gone", String::as_str);
        (cell != released).then(|| format!("{column} was {released} and is {cell}"))
    };
    let changed: Vec<String> =
        lines(&format!("9f2a4489/{hand_in}.grades.txt")).iter().filter_map(change).collect();
    assert!(changed.is_empty(), "\n{}", changed.join("\n"));
}

#[test]
fn right_answers_earn_every_point_of_the_released_lessons() {
    check_grades("whole-course", "lessons");
}

#[test]
fn a_hand_in_of_the_page_keeps_its_grades_in_a_teachers_course() {
    check_grades("page", "course");
}

/// Each step of a hand-in's text: its lesson, its id and its evidence.
fn steps(hand_in: &str) -> Vec<(&str, &str, &str)> {
    let (mut lesson, mut steps) = ("", Vec::new());
    for line in hand_in.lines() {
        lesson = line.strip_prefix("lesson ").unwrap_or(lesson);
        if let Some(step) = line.strip_prefix("- ") {
            let (id, evidence) = step.split_once(' ').unwrap_or((step, ""));
            steps.push((lesson, id.trim_matches(['>', '+', '!']), evidence));
        }
    }
    steps
}

fn is_done(progress: &Progress, lesson: &str, id: &str) -> bool {
    let place = progress.steps(lesson).iter().position(|step| step == id);
    place.is_some_and(|place| progress.way(lesson).done.contains(&place))
}

#[test]
fn steps_that_still_exist_keep_their_progress_and_evidence() {
    let hand_in = text(WHOLE_COURSE);
    let mut model = Model::new(lightcone::scenes::OPENING);
    model.merge_progress(HandIn::read(&hand_in).expect("a hand-in").progress, &BUILT_IN);
    let (progress, mut kept) = (&model.guide().progress, 0);
    for (lesson, id, evidence) in steps(&hand_in) {
        if BUILT_IN.iter().any(|it| it.id == lesson && it.ids.all().iter().any(|own| own == id)) {
            assert!(is_done(progress, lesson, id), "{lesson}/{id}");
            assert_eq!(progress.evidence(lesson, id), evidence, "{lesson}/{id}");
            kept += 1;
        }
    }
    assert!(kept > 100, "only {kept} released steps are left");
}

/// The longest runs did not fit, and are only marked as solved.
#[test]
fn suspend_data_of_the_whole_course_keeps_every_step_and_point() {
    let work = HandIn::unpack(&text("9f2a4489/whole-course.suspend-data.txt")).expect("it unpacks");
    let (hand_in, mut left_out) = (text(WHOLE_COURSE), 0);
    for (lesson, id, evidence) in steps(&hand_in) {
        assert!(is_done(&work.progress, lesson, id), "{lesson}/{id}");
        assert!(evidence.is_empty() || work.progress.has_point(lesson, id), "{lesson}/{id}");
        match work.progress.evidence(lesson, id) {
            "solved" => left_out += 1,
            unpacked => assert_eq!(unpacked, evidence, "{lesson}/{id}"),
        }
    }
    assert_eq!(left_out, 20);
}
