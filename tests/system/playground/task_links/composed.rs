//! Tests *Set as task* on runs that the teacher has composed.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::lab::protocol::{self, edits, empty, receive};
use lightcone_app::task_link::draft;
use lightcone_app::{Model, Msg, lesson_file, protocol_task, task_link};
use lightcone_course::scenes;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::Tap::{self, Message};
use super::{is_solved, opened_task, perform};

/// A task in format 2. Like a released ID, it must always give [`STORED_LINES`].
const STORED: &str = "task-raft-21800h10dyc1cghzge8xnrc10ktt2b043fkpdw88hvf50g000q000vzw34z";
const STORED_LINES: &str = "protocol: raft version 1
set: seed = 7
set: protocol.workload = empty
set: raft.nodes = 5
set: start.S1.log = 1 1 2 3
set: start.S2.vote = S4
recorded: AQAXAA
shows: raft-progress is blocked
faults: at most 3 of crash";

/// Keeps Alice's write from the replica that is nearest to Bob.
const STALE: &[Tap] = &[Message("Lose", ("Alice", "write", 2))];

fn lab(id: &str, dials: &[(&str, &str)]) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    for &(name, value) in dials {
        let value = model.spec().with_dials(&[(name, value)]).expect("a setting").settings().dials[name];
        model.dispatch(Msg::Dial(name.to_owned(), value));
    }
    model.dispatch(Msg::ToEnd);
    model
}

fn node(model: &Model, id: &str) -> NodeId {
    NodeId::first(model.trace().nodes()).find(|it| model.name(*it) == id).expect("a node")
}

fn act(model: &mut Model, id: &str, act: impl Fn(NodeId) -> Act) {
    model.dispatch(Msg::Act(act(node(model, id))));
    model.dispatch(Msg::ToEnd);
}

fn order(what: &'static str, number: u64) -> impl Fn(NodeId) -> Act {
    move |node| Act::Order { node, what: what.to_owned(), number }
}

/// Returns an empty quorum store with R = 1, in which Alice has written.
fn written() -> Model {
    let mut model = lab("quorum-store", &[("protocol.workload", "empty"), ("two-questions.reads", "one")]);
    act(&mut model, "A", order("write", 5));
    model
}

fn given_rows(student: &Model) -> Vec<String> {
    let rows = protocol_task::attempt(student).expect("a task").actions.into_iter();
    rows.filter(|it| it.removal.is_none()).map(|it| it.text).collect()
}

fn points(id: &str, student: &Model) -> usize {
    let (mut book, evidence) = (Gradebook::default(), protocol_task::save(student).unwrap());
    book.add(
        "ada.txt".to_owned(),
        Ok(format!("lightcone-hand-in 4\nname Ada\nlesson {id}\n- >solve+ {evidence}\nend\n")),
    );
    book.grade_lesson(&lesson_file::read(&format!("{id}.md"), &task_link::text(id, &[]).unwrap()).unwrap());
    book.rows()[0].points()
}

#[test]
fn teachers_commands_are_given_and_locked_and_the_faults_are_the_solution() {
    let mut teacher = written();
    act(&mut teacher, "B", order("read", 0));
    perform(&mut teacher, STALE);
    let has_read =
        teacher.spec().tape.actions().iter().any(|it| it.act == order("read", 0)(node(&teacher, "B")));
    assert!(has_read, "{}", teacher.status());
    let task = draft::of_run(&teacher).unwrap().remove(0).task;
    let id = task.id().expect("an ID");
    assert!(id.starts_with("task-quorum-store-3") && task.target == 1, "{id}");
    assert_eq!(task_link::text(&id, &[]), Ok(task.lesson_text("")));

    let mut student = opened_task(&id);
    assert!(student.spec().dials().is_empty_run() && !is_solved(&student));
    let start = student.spec().tape;
    let command = start.actions().iter().position(|it| matches!(it.act, Act::Order { .. })).unwrap();
    edits::apply(&mut student, &edits::Edit::Remove(command));
    assert_eq!((student.spec().tape, given_rows(&student).len(), points(&id, &student)), (start, 2, 0));
    perform(&mut student, STALE);
    assert!(is_solved(&student), "{:?}", protocol_task::attempt(&student));
    assert_eq!(points(&id, &student), 1);
}

#[test]
fn restoring_task_keeps_the_empty_start() {
    let mut teacher = lab("request-retry", &[("protocol.workload", "empty")]);
    let command = protocol::current(&teacher).unwrap().commands(teacher.engine()).remove(0).act;
    teacher.dispatch(Msg::Act(command.expect("a request")));
    teacher.dispatch(Msg::ToEnd);
    perform(&mut teacher, &[Message("Lose", ("Vega", "done", 0))]);
    let keys = teacher.spec().with_dials(&[("thruster.remedy", "keys-in-one-step")]).expect("a choice");
    let remedy = Msg::Dial("thruster.remedy".to_owned(), keys.settings().dials["thruster.remedy"]);
    teacher.dispatch(remedy.clone());
    let mut student = opened_task(&draft::of_run(&teacher).unwrap()[0].task.id().expect("an ID"));
    assert!(student.spec().dials().is_empty_run() && !is_solved(&student));
    student.dispatch(remedy);
    assert!(is_solved(&student));
}

#[test]
fn wipe_is_given_with_its_crash_unless_it_is_the_whole_cause() {
    let wiped = |replicas: &[&str]| {
        let mut teacher = written();
        for id in replicas {
            act(&mut teacher, id, Act::Crash);
            act(&mut teacher, id, Act::Wipe);
        }
        act(&mut teacher, "B", order("read", 0));
        teacher
    };
    let why = draft::of_run(&wiped(&["M1", "M2", "M3"])).unwrap_err();
    assert!(why.contains("fails without any further fault"), "{why}");

    let mut teacher = wiped(&["M1"]);
    let solution = &[Message("Lose", ("Replica 2", "has", 0)), Message("Lose", ("Replica 3", "has", 0))];
    perform(&mut teacher, solution);
    let draft = draft::of_run(&teacher).unwrap().remove(0);
    assert!(draft.summary().contains("its crash is given too") && draft.task.target == 2);
    let id = draft.task.id().expect("an ID");
    let mut student = opened_task(&id);
    assert_eq!(given_rows(&student).len(), 4);
    perform(&mut student, solution);
    assert_eq!(points(&id, &student), 1);
}

#[test]
fn run_with_a_delivery_by_hand_is_refused_with_the_remedy() {
    let mut teacher = written();
    act(&mut teacher, "B", order("read", 0));
    perform(&mut teacher, STALE);
    teacher.dispatch(Msg::Act(order("read", 0)(node(&teacher, "B"))));
    let (_, query) = receive::receivable(&teacher, node(&teacher, "M1")).remove(0);
    receive::receive(&mut teacher, query);
    let why = draft::of_run(&teacher).unwrap_err();
    assert!(why.starts_with("This run uses Receive"), "{why}");
}

#[test]
fn five_logs_and_a_timeout_fit_in_an_id() {
    let logs = ["1114455666", "111445566", "1114", "111445566677", "11122233333"];
    let names =
        Vec::from_iter((1..=5).map(|nth| [format!("start.S{nth}.log"), format!("start.S{nth}.term")]));
    let mut dials = vec![("raft.nodes", "5"), ("start.S2.vote", "S4")];
    for ([log, term], terms) in names.iter().zip(logs) {
        dials.extend([(log.as_str(), terms), (term.as_str(), "7")]);
    }
    let mut teacher = lab("raft", &dials);
    empty::set(&mut teacher, true);
    teacher.dispatch(Msg::Act(Act::Timeout(NodeId(0))));
    let crash_majority = |model: &mut Model| {
        for id in [2, 3, 4] {
            edits::apply(model, &edits::Edit::Act(edits::When::Start, Act::Crash(NodeId(id))));
        }
        model.dispatch(Msg::ToEnd);
    };
    crash_majority(&mut teacher);
    let task = draft::of_run(&teacher).unwrap().remove(0).task;
    let id = task.id().expect("an ID");
    let mut student = opened_task(&id);
    assert_eq!((student.settings(), task.target), (teacher.settings(), 3));
    assert_eq!(given_rows(&student).len(), 1);
    crash_majority(&mut student);
    assert_eq!(points(&id, &student), 1);
}

#[test]
fn stored_id_with_any_settings_keeps_its_task() {
    let text = task_link::text(STORED, &[]).unwrap();
    assert!(text.contains(&format!("```run\n{STORED_LINES}\n```")), "{text}");
}
