//! The lessons and tasks that a teacher adds to the module, and their share of the grade.

use lightcone_app::next::path;

use super::lone_tasks::{GRADEBOOK, SET, grade, solved};

/// A teacher's lesson with two questions, whose first answers are right.
const OWN: &str = "# Ours\n\n\
    ## Once? {#one}\n\n- **Yes**\n- No\n\n```run\nscene: thruster\nuntil: the end\n```\n\n\
    ## Twice? {#two}\n\n- **Yes**\n- No\n\n```run\nscene: thruster\nuntil: the end\n```\n";

/// A course with one lesson of the module. With the part's other activities, it has [`TASKS`] tasks.
const PART: &str = "title: Week 1\nmodule: 2 networks\nthruster\n";
const TASKS: usize = 7;

/// Returns a hand-in that has earned all three added points, and nothing in the module.
fn added_work() -> String {
    let (id, acts) = SET;
    format!(
        "lightcone-hand-in 4\nname Bo\nnumber 2\ncourse Week 1\nedition thruster\nedition ours\nedition {id}\n\
        lesson ours\n- one+ answer 1 first 1\n- two+ answer 1 first 1\nlesson {id}\n- solve+ run acts={acts}\n\
        module 2 networks\nend\n"
    )
}

/// Formats the grade for `n` completed tasks out of `all`, with no right first answer and no exercise assigned.
fn row(n: usize, all: usize) -> String {
    format!("\n2,\"Bo\",{:.2},", 100.0 * 50.0 / 60.0 * n as f64 / all as f64)
}

#[test]
fn each_added_point_counts_as_one_task() {
    let list = format!("{PART}ours\n{}\n", SET.0);
    let course = [("course.txt", list.as_str()), ("ours.md", OWN)];
    let (csv, notes) = grade("added", &[&added_work()], &course, GRADEBOOK);
    assert!(csv.contains(&(row(3, TASKS + 3) + ",")), "{csv}{notes}");
    assert!(notes.contains(&format!("{TASKS} from the module, and 3 from the added lessons")), "{notes}");
    let (report, _) = grade("added", &[&added_work()], &course, &[]);
    assert!(report.contains("Added to the module: 3 of 3"), "{report}");

    let (csv, notes) = grade("added", &[&solved("Bo", SET)], &course, GRADEBOOK);
    assert!(csv.contains(&(row(1, TASKS + 3) + ",")), "the task was handed in alone: {csv}{notes}");
}

#[test]
fn work_that_the_course_does_not_list_changes_no_grade() {
    let (csv, notes) = grade("unlisted", &[&added_work()], &[("course.txt", PART)], GRADEBOOK);
    assert!(csv.contains(&row(0, TASKS)), "{csv}{notes}");
    for (_, list) in path::ready_courses() {
        let parsed = lightcone_course::lesson::syllabus::List::parse(&list);
        let parts = path::assigned(parsed.module.expect("a marker"), &|_| true);
        let lessons = Vec::from_iter(parts.iter().flat_map(path::PathPart::lessons));
        assert!(parsed.entries.iter().all(|entry| lessons.contains(&entry.id)), "{list}");
    }
}

#[test]
fn changed_or_missing_addition_withholds_the_grade() {
    let edited = added_work().replace("edition ours", "edition ours 00000000");
    for (work, list) in [(edited, format!("{PART}ours\n")), (added_work(), format!("{PART}{}\n", SET.0))] {
        let (csv, notes) = grade("doubted", &[&work], &[("course.txt", &list), ("ours.md", OWN)], GRADEBOOK);
        assert!(csv.contains("\n2,\"Bo\",,\"no grade"), "{list}: {csv}{notes}");
    }
}

#[test]
#[ignore = "slow"]
fn file_cannot_add_its_own_tasks_to_the_whole_module() {
    let lessons = path::module().into_iter().flat_map(|part| Vec::from_iter(part.lessons()));
    let editions = String::from_iter(lessons.chain([SET.0]).map(|id| format!("edition {id}\n")));
    let work = format!(
        "lightcone-hand-in 4\nname Bo\ncourse All\n{editions}module 2 networks time agreement project\nend\n"
    );
    let (csv, why) = grade("self-added", &[&work], &[], GRADEBOOK);
    assert!(csv.is_empty() && why.contains("your course is needed"), "{csv}{why}");
}
