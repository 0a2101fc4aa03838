//! Tests *Set as task* on runs with a struck safeguard.

use std::panic::{AssertUnwindSafe, catch_unwind};

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use lightcone_app::hand_in::Gradebook;
use lightcone_app::lab::protocol::{self, empty};
use lightcone_app::lab::{safeguards, scenario};
use lightcone_app::task_link::draft;
use lightcone_app::{Model, Msg, lesson_file, protocol_task, task_link};
use lightcone_course::lesson::Lesson;
use lightcone_course::protocols;
use lightcone_course::protocols::rules::{self, Safeguard};
use lightcone_course::scenes::{self, RunSpec};
use lightcone_engine::sim::Codec;

use super::Tap::Message;
use super::{is_solved, lesson_of, opened, opened_task, perform};
use crate::seeds::one_in;

fn lab(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

fn reviewed(protocol: &str, safeguard: &str) -> Model {
    let mut model = lab(protocol);
    safeguards::show_why(&mut model, safeguard);
    model
}

/// Returns the evidence of a hand-in that has the actions of `run`.
fn written(run: &RunSpec) -> String {
    let mut bytes = Vec::new();
    Codec::Compact.encode(&run.tape.actions(), &mut bytes);
    format!("run acts={}", URL_SAFE_NO_PAD.encode(bytes))
}

/// Returns the words of a hand-in that would strike or restore each safeguard in `run`.
fn flips(all: &[Safeguard], run: &RunSpec) -> Vec<String> {
    let flip = |it: &Safeguard| {
        let changed = if it.is_struck(run) { it.restore(run) } else { it.strike(run) }.unwrap();
        let name = dial_of(it);
        let (owner, dial) = run.find_dial(&name).unwrap();
        format!("{name}={}", dial.write(changed.all_settings().dial(owner, dial)))
    };
    all.iter().map(flip).collect()
}

fn dial_of(safeguard: &Safeguard) -> String {
    safeguard.setting().map_or_else(|| format!("without.{}", safeguard.id), str::to_owned)
}

fn points(lesson: &Lesson, evidence: &str) -> usize {
    let (id, mut book) = (lesson.id, Gradebook::default());
    let text = format!("lightcone-hand-in 4\nname Ada\nlesson {id}\n- >solve+ {evidence}\nend\n");
    book.add("ada.txt".to_owned(), Ok(text));
    book.grade_lesson(lesson);
    book.rows()[0].points()
}

/// Checks that nothing strikes or restores a rule in the open task, or shows a reviewed run.
fn assert_locked(student: &mut Model, own: &Safeguard) {
    let start = student.spec();
    for safeguard in &safeguards::all(student).to_vec() {
        safeguards::set(student, safeguard, !safeguard.is_struck(&start));
        safeguards::show_why(student, &safeguard.id);
        for value in 0..3 {
            student.dispatch(Msg::Dial(dial_of(safeguard), value));
        }
    }
    assert_eq!(
        (student.spec().settings(), student.spec().tape),
        (start.settings(), start.tape.clone()),
        "{}",
        own.id
    );
    let notice = safeguards::notice(student);
    assert!(own.is_struck(&start) && notice.is_locked && notice.why.is_none(), "{}", own.id);
    assert!(scenario::offered(student).is_empty());
}

/// Sets the reviewed run of `safeguard` as a task, and solves and grades it. Returns the refusal if there is no task.
fn set_and_solve(protocol: &str, safeguard: &Safeguard) -> Result<&'static str, String> {
    let teacher = reviewed(protocol, &safeguard.id);
    let draft::Draft { task, solution, .. } = draft::of_run(&teacher)?.remove(0);
    // A task allows no fault if the teacher's were superfluous.
    let run = if task.target == 0 { solution } else { teacher.spec() };
    let lesson = || match task.id() {
        Some(id) => lesson_of(&id),
        None => lesson_file::read(&task.file_name(), &task.lesson_text("")).unwrap(),
    };
    let (graded, mut student) = (lesson(), opened(lesson()));
    let (id, start) = (graded.id, student.spec());
    assert_eq!(start.struck(), teacher.spec().struck(), "{id}");
    let brief = protocol_task::brief(&student).unwrap();
    assert_eq!((&brief.goal, brief.heading), (&task.goal(), None));
    if safeguard.setting().is_none() {
        assert!(brief.goal.contains(&format!("“{}”", safeguard.title)), "{}", brief.goal);
        assert!(brief.text.contains("struck out"), "{}", brief.text);
    }
    assert!(!is_solved(&student), "{id}");
    assert_locked(&mut student, safeguard);

    let solution = written(&run);
    for flip in flips(safeguards::all(&student), &run) {
        let forged = format!("{solution} {flip}");
        protocol_task::resume(&mut student, &forged);
        assert!(
            student.spec().settings() == start.settings() && points(&graded, &forged) == 0,
            "{id}: {flip}"
        );
    }
    protocol_task::resume(&mut student, &solution);
    assert!(is_solved(&student), "{id}");
    assert_eq!(points(&graded, &protocol_task::save(&student).unwrap()), 1, "{id}");
    Ok(id)
}

#[test]
#[ignore = "slow"]
fn every_reviewed_run_is_a_task_that_locks_its_rule_or_is_refused_with_a_remedy() {
    // A run is no task if it leaves students nothing to do, or uses what they do not have.
    const REMEDIES: [&str; 4] = ["Choose Empty run", "Choose settings", "Build a run", "and use only faults"];
    let mut failed = Vec::new();
    for (place, heading) in protocols::headings().iter().enumerate() {
        for safeguard in one_in(3, place, &rules::of(heading.id).unwrap().safeguards) {
            let result = catch_unwind(AssertUnwindSafe(|| set_and_solve(heading.id, safeguard)));
            match result {
                Ok(Ok(_)) => {}
                Ok(Err(why)) if REMEDIES.iter().any(|it| why.contains(it)) => {}
                _ => failed.push((heading.id, safeguard.id.clone())),
            }
        }
    }
    assert_eq!(failed, []);
}

#[test]
fn student_breaks_a_struck_rule_by_taps() {
    let id = draft::of_run(&reviewed("paxos", "majority")).unwrap()[0].task.id().unwrap();
    let mut student = opened_task(&id);
    perform(&mut student, &[Message("Lose", ("Ann", "Accept", 0))]);
    assert_eq!(points(&lesson_of(&id), &protocol_task::save(&student).unwrap()), 1);
}

#[test]
fn rule_that_fails_without_a_fault_becomes_a_task_in_an_empty_run() {
    let mut teacher = reviewed("paxos", "adopt");
    assert!(draft::of_run(&teacher).unwrap_err().contains("Choose Empty run"));
    empty::set(&mut teacher, true);
    let propose = |model: &mut Model| {
        for command in protocol::current(model).unwrap().commands(model.engine()).into_iter().take(2) {
            model.dispatch(Msg::Act(command.act.unwrap()));
            model.dispatch(Msg::ToEnd);
        }
    };
    propose(&mut teacher);
    let mut student = opened_task(&draft::of_run(&teacher).unwrap()[0].task.id().unwrap());
    assert!(student.spec().struck() == ["adopt"] && !is_solved(&student));
    propose(&mut student);
    assert!(is_solved(&student));
}

#[test]
fn restoring_task_keeps_the_strike_and_unlocks_no_setting_that_is_a_safeguard() {
    let struck = |protocol, name, id| {
        let mut model = lab(protocol);
        scenario::open(&mut model, name).unwrap();
        safeguards::flip(&mut model, id);
        model
    };
    let mut teacher = struck("paxos", "duel", "save-accepted");
    teacher.dispatch(Msg::Dial("latency.jitter".to_owned(), 300_000_000));
    teacher.dispatch(Msg::ToEnd);
    let student = opened_task(&draft::of_run(&teacher).unwrap()[0].task.id().unwrap());
    let task = protocol_task::current(&student).unwrap();
    assert!(task.start.struck() == ["save-accepted"] && task.unlocked == ["latency.jitter"]);
    // The only remedy is the setting that also strikes "Never abort alone after voting yes".
    let why = draft::of_run(&struck("two-phase-commit", "ask-a-peer", "veto")).unwrap_err();
    assert!(why.ends_with("first restore the struck rules."), "{why}");
}

/// Like released IDs, these must keep their tasks when safeguards are added.
#[test]
fn stored_ids_keep_their_struck_rules_and_companions() {
    for (id, settings) in [
        ("task-failover-21000h0g25e022nee000088yy2y", &["without.save-epoch = on"][..]),
        (
            "task-request-retry-21002118w3n0w4gee0r6shz10009nmssm",
            &["thruster.remedy = keys-in-one-step", "without.save-keys = on"],
        ),
    ] {
        let text = task_link::text(id, &[]).unwrap();
        assert_eq!(Vec::from_iter(text.lines().filter_map(|line| line.strip_prefix("set: "))), settings);
    }
}
