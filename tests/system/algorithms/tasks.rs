//! Tests tasks on a teacher's own algorithm, from *Set as task* to the grade.

use lightcone_app::hand_in::HandIn;
use lightcone_app::lab::protocol::edits::{self, Edit};
use lightcone_app::lab::search::request;
use lightcone_app::lab::{algorithm, protocol, safeguards};
use lightcone_app::task_link::{self, TaskSpec, draft, texts};
use lightcone_app::{Model, Msg, lesson_file, protocol_task};
use lightcone_course::lesson::Lesson;
use lightcone_course::protocols::algorithm::EXAMPLE;
use lightcone_engine::sim::Act;

use super::lab::{open, strike};
use super::{edited, text};
use crate::hand_in::lone_tasks::grade;
use crate::playground::task_links::{is_solved, opened};

/// Applies `fault` to the first message with this `label`.
fn hit(model: &mut Model, label: &str, fault: fn(lightcone_engine::sim::MessageRef) -> Act) {
    let trace = model.trace();
    let message = trace.message_ids().find(|it| trace.label_word(trace.sent(*it).unwrap()) == label).unwrap();
    let edit = Edit::Message(fault(trace.message_ref(message, 0)));
    edits::apply(model, &edit);
    model.dispatch(Msg::ToEnd);
}

fn set(teacher: &Model) -> (TaskSpec, String, String) {
    let task = draft::of_run(teacher).unwrap().remove(0).task;
    let (id, packed) = (task.id().unwrap(), task.packed_text().unwrap());
    (task, id, packed)
}

fn lesson(id: &str, packed: &str) -> Lesson {
    let text = task_link::text(id, &[packed.to_owned()]).unwrap();
    lesson_file::read(&format!("{id}.md"), &text).unwrap_or_else(|bad| panic!("{bad}\n{text}"))
}

fn hand_in(work: &[(&str, &Model)]) -> HandIn {
    let lesson = |(id, model): &(&str, &Model)| {
        format!("lesson {id}\n- >solve+ {}\n", protocol_task::save(model).unwrap())
    };
    HandIn::read(&format!(
        "lightcone-hand-in 4\nname Ada\nnumber 7\n{}end\n",
        String::from_iter(work.iter().map(lesson))
    ))
    .unwrap()
}

#[test]
fn a_variant_is_set_solved_and_graded_only_with_its_own_text() {
    let mut teacher = open(EXAMPLE);
    let variant = edited(EXAMPLE, "# Every client that asks", "# Every <b>client</b> ``` that *asks*");
    algorithm::edit(&mut teacher, &variant).unwrap();
    hit(&mut teacher, "Grant", Act::Drop);
    let (_, id, packed) = set(&teacher);
    let read = lesson(&id, &packed);
    assert!(read.steps[0].text.body.contains("Every &lt;b&gt;client&lt;/b&gt; ``` that *asks*"));

    let mut student = opened(read.clone());
    assert_eq!(student.spec().text(), Some(format!("1\n{variant}").as_str()));
    assert!(!request::is_offered(&student) && algorithm::text(&student).is_none() && !is_solved(&student));
    algorithm::edit(&mut student, &edited(&variant, "send Release to Vega", "skip")).unwrap();
    assert!(!protocol::is_blocked(&student));
    hit(&mut student, "Request", Act::Drop);
    assert!(is_solved(&student));

    let mut work = hand_in(&[(&id, &student)]);
    work.set_lone_task(&read);
    let (file, link) = (work.write(), format!("https://example.org/#{id}{}", texts::part(&packed)));
    assert!(
        grade("algorithm", &[&file], &[], &["--task", &link, "--gradebook"]).0.contains("\"Ada\",100.00")
    );
    assert!(grade("algorithm", &[&file], &[], &[]).1.contains("the grader has no algorithm that matches"));

    let mut other = open(EXAMPLE);
    hit(&mut other, "Grant", Act::Drop);
    let (_, other_id, other_text) = set(&other);
    assert_ne!(other_id, id);
    for wrong in [&other_text, &packed[..packed.len() - 9], ""] {
        assert!(task_link::text(&id, &[wrong.to_owned()]).unwrap_err().contains("algorithm is missing"));
    }
}

#[test]
fn a_struck_line_stays_struck_in_a_task() {
    let mut teacher = open(text("two-phase-commit"));
    strike(&mut teacher, "send Ask to Ann");
    hit(&mut teacher, "Decision", Act::Drop);
    let (task, id, packed) = set(&teacher);
    assert_eq!(task.goal(), "Block Termination without “send Ask to Ann”");
    let mut student = opened(lesson(&id, &packed));
    assert!(safeguards::notice(&student).is_locked && safeguards::notice(&student).struck.len() == 1);
    hit(&mut student, "Decision", Act::Drop);
    assert!(is_solved(&student));
}

#[test]
fn a_course_with_three_tasks_of_rafts_size_reaches_the_gradebook_and_scorm() {
    let (mut course, mut work) = ("title: Week 9\n".to_owned(), Vec::new());
    for variant in 1..=3 {
        let property = format!("always single vote {variant}: size(Voted) ≤ 2\n");
        let counted = edited(
            text("raft"),
            "  on Vote(t) from p if",
            "  on Vote(t) if self in votes and state = \"leader\": announce Voted; announce Voted\n  on Vote(t) from p if",
        );
        let mut teacher = open(&(counted + &property));
        hit(&mut teacher, "Vote", Act::Duplicate);
        let (_, id, packed) = set(&teacher);
        let mut student = opened(lesson(&id, &packed));
        // The last task stays unsolved.
        hit(&mut student, "Vote", if variant < 3 { Act::Duplicate } else { Act::Drop });
        course += &format!("{id}\ntext: {packed}\n");
        work.push((id, student));
    }
    // The browser's test of SCORM packages uses this course too.
    expect_test::expect_file!["../../golden/algorithm-course.txt"].assert_eq(&course);
    let work = hand_in(&Vec::from_iter(work.iter().map(|(id, model)| (id.as_str(), model))));
    let record = work.clone().pack(4_096).unwrap();
    assert!(record.len() < 500 && !HandIn::is_partly_packed(&record), "{record}");
    let file = HandIn::unpack(&record).unwrap().write();
    let (out, err) = grade("algorithms", &[&file], &[("course.txt", &course)], &[]);
    assert!(out.contains("points 2 of 3"), "{out}{err}");
    let (out, err) = grade("algorithms", &[&work.write()], &[("course.txt", &course)], &["--gradebook"]);
    assert!(out.contains("\"Ada\",66.67"), "{out}{err}");
    let cut = course.rsplit_once("text: ").unwrap().0;
    assert!(grade("algorithms", &[&file], &[("course.txt", cut)], &[]).1.contains("algorithm is missing"));
}

#[test]
fn a_lesson_holds_an_algorithm_for_its_later_steps() {
    let step = |id: &str, block: &str| {
        format!(
            "## Block it {{#{id}}}\n\n{block}```run\nprotocol: algorithm\nshows: Progress is blocked\nfaults: at most 1 of lose\nsolved by: lose send \"Grant\"\n```\n\n"
        )
    };
    let block = format!("```algo\n{EXAMPLE}```\n\n");
    let lint = |steps: &[String]| lesson_file::lint("own.md", &format!("# Own\n\n{}", steps.concat()));
    let report = lint(&[step("one", &block), step("two", "")]);
    assert!(report.problems.is_empty(), "{report}");
    assert!(lint(&[step("one", "")]).to_string().contains("put its text in an `algo` block"));
    let report = lint(&[step("one", &block.replace("holder = none and", "holder == none and"))]).to_string();
    assert!(report.contains("line 29: error: ") && report.contains("write `=` to compare"), "{report}");
}
