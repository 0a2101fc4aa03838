//! Tests of *Set as task* and of the IDs that it gives.

use lightcone_app::hand_in::derived_lessons;
use lightcone_app::lab::{fit, protocol, scenario};
use lightcone_app::task_link::draft::{self, Draft};
use lightcone_app::{Model, Msg, lesson_file, protocol_task, task_link};
use lightcone_course::protocols::task::FaultKind;
use lightcone_course::scenes;

use super::Tap::{self, Command, Message, Seek};
use super::{is_solved, opened_task, perform};

/// Makes the quorum store's reads go backwards. The built-in task's solution is for the former start.
const BACKWARDS: &[Tap] = &[
    Message("Lose", ("Alice", "write", 0)),
    Message("Lose", ("Alice", "write", 2)),
    Seek(("Bob", "reads", 0)),
    Command("Bob reads"),
    Message("Lose", ("Replica 2", "has", 1)),
];

fn lab(id: &str, taps: &[Tap]) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    perform(&mut model, taps);
    model
}

fn in_scenario(id: &str, name: &str) -> Model {
    let mut model = lab(id, &[]);
    scenario::open(&mut model, name).expect("a scenario");
    model.dispatch(Msg::ToEnd);
    model
}

fn first_draft(model: &Model) -> Draft {
    draft::of_run(model).expect("a task").remove(0)
}

#[test]
fn student_solves_a_task_that_was_set_from_the_teachers_run() {
    let draft = first_draft(&lab("quorum-store", BACKWARDS));
    assert_eq!((draft.task.goal().as_str(), draft.task.target), ("Violate Linearizability", 3));
    assert_eq!(draft.task.kinds, [FaultKind::Lose]);
    let mut student = opened_task(&draft.task.id().expect("an ID"));
    assert!(!is_solved(&student));
    // The teacher's command is given.
    perform(&mut student, &[BACKWARDS[0], BACKWARDS[1], BACKWARDS[4]]);
    assert!(is_solved(&student));
}

#[test]
fn id_does_not_depend_on_the_solution() {
    let id = |nth| first_draft(&lab("request-retry", &[Message("Lose", ("Vega", "done", nth))])).task.id();
    assert_eq!(id(0).expect("an ID"), id(1).expect("an ID"));
}

#[test]
fn form_refuses_limits_that_the_teachers_run_exceeds() {
    let mut draft = first_draft(&lab("quorum-store", BACKWARDS));
    draft.task.target = 2;
    assert!(draft.check().unwrap_err().starts_with("Enter a target from 3 to 99."));
    (draft.task.target, draft.task.kinds) = (4, vec![FaultKind::Crash]);
    assert!(draft.check().unwrap_err().contains("“Lose”"));
    draft.task.kinds.insert(0, FaultKind::Lose);
    assert_eq!(draft.check(), Ok(()));
    let student = opened_task(&draft.task.id().expect("an ID"));
    let task = protocol_task::current(&student).expect("a task");
    assert_eq!((task.target, &task.kinds), (4, &draft.task.kinds));
}

#[test]
fn run_that_cannot_be_a_task_gets_a_reason() {
    let why = |model: &Model| draft::of_run(model).unwrap_err();
    assert!(why(&lab("raft", &[])).starts_with("No property fails"));
    assert!(why(&in_scenario("crdt", "partition")).starts_with("No property fails"));
    assert!(
        why(&in_scenario("snapshot", "fixed-time"))
            .contains("Conservation fails in the prepared run without any")
    );
    assert!(
        why(&in_scenario("paxos", "promises-ignored"))
            .contains("Agreement fails in the prepared run without any")
    );
    let mut switched = lab("request-retry", &[]);
    fit::flip(&mut switched, "reliable", false);
    assert!(why(&switched).contains("uses a switch"));
    fit::flip(&mut switched, "reliable", true);
    switched.dispatch(Msg::ToEnd);
    perform(&mut switched, &[Message("Lose", ("Vega", "done", 0))]);
    assert!(first_draft(&switched).task.id().is_some(), "a switch that is on again leaves no trace");
}

#[test]
fn restoring_task_carries_its_faults_but_not_the_setting_that_solves_it() {
    let draft = first_draft(&in_scenario("request-retry", "idempotency-keys"));
    assert_eq!((draft.task.goal().as_str(), draft.task.target), ("Restore At most once", 0));
    assert!(!draft.task.lesson_text("").contains("keys"));
    let mut student = opened_task(&draft.task.id().expect("an ID"));
    assert!(protocol::properties(&student)[0].is_violated() && !is_solved(&student));
    let keys = student.spec().with_dials(&[("thruster.remedy", "keys-in-one-step")]).expect("a choice");
    student.dispatch(Msg::Dial("thruster.remedy".to_owned(), keys.settings().dials["thruster.remedy"]));
    student.dispatch(Msg::ToEnd);
    assert!(is_solved(&student), "{:?}", protocol_task::attempt(&student));
}

#[test]
fn unlocked_task_does_not_offer_the_number_of_acceptors() {
    let mut model = in_scenario("paxos", "duel");
    model.dispatch(Msg::Dial("latency.jitter".to_owned(), 300_000_000));
    model.dispatch(Msg::ToEnd);
    let text = first_draft(&model).task.lesson_text("");
    assert!(text.contains("\ncontrols: latency.jitter\n"), "{text}");
}

#[test]
fn task_has_the_same_text_in_its_id_and_in_its_file() {
    let scenarios = [
        ("lease", "fencing", &["Violate Single holder", "Restore Serializability"][..]),
        ("quorum-store", "reads-go-backwards", &["Violate Linearizability"]),
        ("two-phase-commit", "ask-a-peer", &["Restore Termination"]),
        ("gossip", "source-dies-at-once", &["Block Eventual delivery"]),
    ];
    for (protocol, name, goals) in scenarios {
        let drafts = draft::of_run(&in_scenario(protocol, name)).expect("tasks");
        assert_eq!(Vec::from_iter(drafts.iter().map(|it| it.task.goal())), goals);
        for Draft { task, .. } in drafts {
            assert_eq!(task_link::text(&task.id().expect("an ID"), &[]), Ok(task.lesson_text("")));
        }
    }
}

#[test]
fn task_with_too_many_given_faults_for_an_id_is_still_a_file_with_the_teachers_question() {
    let mut model = in_scenario("request-retry", "idempotency-keys");
    for nth in 0..20 {
        perform(&mut model, &[Command("Send a request"), Message("Duplicate", ("Kourou", "burn", nth + 1))]);
    }
    let task = first_draft(&model).task;
    assert_eq!(task.id(), None);
    let lesson =
        lesson_file::read(&task.file_name(), &task.lesson_text("Fix *it* <b> {#x}")).expect("a lesson");
    assert_eq!(lesson.steps[0].id, task_link::STEP);
    assert_eq!(lesson.steps[0].text.heading, "Fix *it* &lt;b&gt; (#x)");
}

#[test]
fn hand_in_that_names_too_many_tasks_is_refused_unless_the_course_lists_them() {
    let mut task = first_draft(&in_scenario("lease", "fencing")).task;
    let ids = Vec::from_iter((1..=51).map(|target| {
        task.target = target;
        task.id().expect("an ID")
    }));
    let folder = format!("{}/too-many-tasks", env!("CARGO_TARGET_TMPDIR"));
    let (file, course) = (format!("{folder}/ada.hand-in.txt"), format!("{folder}/course"));
    std::fs::create_dir_all(&course).expect("a folder");
    std::fs::write(format!("{course}/course.txt"), &ids[0]).expect("a file");
    let editions = String::from_iter(ids.iter().map(|id| format!("edition {id} 0\n")));
    std::fs::write(&file, format!("lightcone-hand-in 4\nname Ada\ncourse Week\n{editions}end\n"))
        .expect("a file");
    for (options, is_refused) in [(&[][..], true), (&["--lessons", &course], false)] {
        let (mut out, mut err) = (Vec::new(), Vec::new());
        lightcone_cli::answer(&[], [&["lightcone", "grade", &file], options].concat(), &mut out, &mut err);
        let text = String::from_utf8([out, err].concat()).expect("UTF-8");
        assert_eq!(text.contains("names more than 50 Lab tasks"), is_refused, "{text}");
    }
}

#[test]
fn mistyped_or_truncated_id_is_reported_and_never_opens_another_task() {
    let id = first_draft(&in_scenario("lease", "fencing")).task.id().expect("an ID");
    assert!(derived_lessons::is_built_in(&id));
    for place in "task-lease".len()..id.len() {
        let other = if id.as_bytes()[place] == b'7' { "8" } else { "7" };
        for damaged in [id[..place].to_owned(), [&id[..place], other, &id[place + 1..]].concat()] {
            assert!(task_link::is_damaged(&damaged) && !derived_lessons::is_built_in(&damaged), "{damaged}");
            assert!(task_link::text(&damaged, &[]).unwrap_err().contains("mistyped or cut off"), "{damaged}");
        }
    }
    assert!(!task_link::is_damaged("task-1") && !task_link::is_task("task-ü"));
}
