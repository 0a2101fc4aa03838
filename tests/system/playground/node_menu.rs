//! Tests of the menu that a node's name, card and dots open.

use lightcone_app::lab::node_menu::{self, Choice};
use lightcone_app::lab::protocol::edits::When;
use lightcone_app::lab::{actions, protocol, undo};
use lightcone_app::{LessonMsg, Model, Msg, Selection, protocol_task, screen, task_link};
use lightcone_course::protocols::task::FaultKind;
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind, NodeStatus};

use super::controls::{COMMIT, opened};
use super::task_links::opened_task;

const FAULTS: [&str; 4] = ["Crash", "Pause", "Partition…", "Set clock…"];

fn node(model: &Model, id: &str) -> NodeId {
    NodeId::first(model.trace().nodes()).find(|node| model.name(*node) == id).expect(id)
}

fn labels(model: &Model, id: &str, when: When) -> [Vec<String>; 3] {
    let groups = node_menu::entries(model, node(model, id), when);
    groups.map(|group| group.into_iter().map(|entry| entry.label).collect())
}

fn choose(model: &mut Model, id: &str, when: When, label: &str) {
    let entries = node_menu::entries(model, node(model, id), when).concat();
    match entries.iter().find(|entry| entry.label == label).map(|entry| &entry.choice) {
        Some(Choice::Edit(edit)) => node_menu::apply(model, edit),
        _ => panic!("{label} is not among {entries:?}"),
    }
    finish(model);
}

fn finish(model: &mut Model) {
    model.dispatch(Msg::ToEnd);
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
    }
}

fn events(model: &Model, id: &str, kind: EventKind) -> Vec<EventId> {
    let (trace, node) = (model.trace(), node(model, id));
    trace.events().filter(|event| (trace.node(*event), trace.kind(*event)) == (node, kind)).collect()
}

#[test]
fn commands_depend_on_the_role_and_each_is_one_undo_step() {
    let mut model = opened("quorum-store");
    assert_eq!(labels(&model, "B", When::Now), [&["Write x=2", "Read x"][..], &[], &FAULTS]);
    assert_eq!(labels(&model, "M1", When::Now), [&[][..], &["Edit disk…"], &FAULTS]);
    let finished = events(&model, "B", EventKind::Decide).len();
    choose(&mut model, "B", When::Now, "Write x=2");
    assert_eq!(events(&model, "B", EventKind::Decide).len(), finished + 1);
    assert_eq!(labels(&model, "A", When::Now)[0][0], "Write x=3");
    undo::undo(&mut model);
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn command_at_a_dot_directly_follows_its_event() {
    let mut model = opened("quorum-store");
    let wrote = events(&model, "A", EventKind::Decide)[0];
    let (at, sends) = (model.trace().at(wrote), events(&model, "A", EventKind::Send).len());
    choose(&mut model, "A", When::Event(wrote), "Read x");
    assert_eq!(model.trace().at(events(&model, "A", EventKind::Send)[sends]), at);
}

#[test]
fn repairs_replace_faults_and_a_crashed_node_takes_no_command() {
    let mut model = opened("quorum-store");
    choose(&mut model, "A", When::Now, "Pause");
    assert_eq!(labels(&model, "A", When::Now)[2][..2], ["Crash", "Resume"]);
    choose(&mut model, "A", When::Now, "Crash");
    choose(&mut model, "M1", When::Now, "Crash");
    assert_eq!(labels(&model, "A", When::Now).concat(), ["Restart", "Partition…", "Set clock…"]);
    assert_eq!(labels(&model, "M1", When::Now)[2][..2], ["Restart", "Restart without disk"]);
    let crash = events(&model, "A", EventKind::Crash)[0];
    assert!(labels(&model, "A", When::Event(crash))[0].is_empty());

    let (alice, replica) = (node(&model, "A"), node(&model, "M1"));
    actions::apply(&mut model, &[Act::Partition { group: vec![replica], one_way: false }]);
    choose(&mut model, "B", When::Now, "Reconnect Replica 1");
    let repairs = Vec::from_iter(actions::named_repairs(&model).into_iter().map(|(_, act)| act));
    assert!(repairs.len() == 2 && repairs.contains(&Act::Restart(alice)), "{repairs:?}");
}

#[test]
fn restart_without_disk_ends_the_crash_and_can_be_removed_from_its_dot() {
    let mut model = opened("quorum-store");
    choose(&mut model, "M1", When::Now, "Crash");
    let crash = events(&model, "M1", EventKind::Crash)[0];
    choose(&mut model, "M1", When::Event(crash), "Restart Replica 1 without disk here");
    let restart = events(&model, "M1", EventKind::Restart)[0];
    assert_eq!(labels(&model, "M1", When::Event(restart))[2][..2], ["Crash here", "Pause here"]);

    model.dispatch(Msg::Select(Selection::Event(restart)));
    let shown = format!("{:?}", screen::inspector(&model));
    assert!(shown.contains("restarts with an empty disk"), "{shown}");

    choose(&mut model, "M1", When::Event(restart), "Remove the restart");
    assert_eq!(model.engine().status(node(&model, "M1")), NodeStatus::Down);
}

#[test]
fn more_than_two_messages_fold_into_one_entry() {
    let mut model = opened(COMMIT);
    let votes = events(&model, "C", EventKind::Receive);
    let turns = Vec::from_iter(votes.iter().map(|vote| model.trace().turn_of(*vote)));
    model.dispatch(Msg::Seek(turns[0] - 1));
    assert_eq!(labels(&model, "C", When::Now)[1], ["Receive…"]);
    assert_eq!(node_menu::messages(&model, node(&model, "C")).len(), 3);
    model.dispatch(Msg::Seek(turns[0]));
    assert_eq!(labels(&model, "C", When::Now)[1].len(), 2);
    assert_eq!(labels(&model, "C", When::Event(votes[0]))[1].len(), 2);
    let earlier = events(&model, "C", EventKind::Send)[0];
    assert!(labels(&model, "C", When::Event(earlier))[1].is_empty(), "the votes were not sent yet");
}

#[test]
fn task_offers_only_its_own_commands_and_faults() {
    let id = |protocol| task_link::built_in_id(protocol).expect("a task");
    let mut model = opened_task(id("quorum-store"));
    model.dispatch(Msg::Seek(3));
    assert_eq!(labels(&model, "B", When::Now).concat(), ["Bob reads"]);
    assert_eq!(node_menu::nodes(&model), [node(&model, "A"), node(&model, "B")]);

    let mut model = opened_task(id("raft"));
    assert_eq!(protocol_task::current(&model).unwrap().kinds, [FaultKind::Crash]);
    assert_eq!(labels(&model, "S2", When::Now).concat(), ["Crash"]);
    choose(&mut model, "S2", When::Now, "Crash");
    assert_eq!(labels(&model, "S2", When::Now).concat(), ["Restart"]);
    let crash = events(&model, "S2", EventKind::Crash)[0];
    assert_eq!(labels(&model, "S2", When::Event(crash)).concat(), ["Restart Lyra here", "Remove the crash"]);
}

#[test]
fn simulation_that_has_ended_can_be_crashed_and_repaired() {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    finish(&mut model);
    let (first, id) = (NodeId(0), model.name(NodeId(0)).to_owned());
    assert_eq!(labels(&model, &id, When::Now).concat(), FAULTS);
    assert_ne!(events(&model, &id, EventKind::Send), []);
    choose(&mut model, &id, When::Now, "Crash");
    assert_eq!(events(&model, &id, EventKind::Send), []);
    choose(&mut model, &id, When::Now, "Restart");
    assert_eq!(model.engine().status(first), NodeStatus::Up);
}
