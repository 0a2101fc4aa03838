//! Checks that a task's panel, the picture beside it, the grader and the report's link agree on every run.

use lightcone_app::hand_in::Gradebook;
use lightcone_app::lab::protocol::edits;
use lightcone_app::lab::{actions, address, protocol};
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg, lesson_file, protocol_task, task_link};
use lightcone_course::protocols::task::Objective;
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::base::{Cause, Chance, Draw, EventId, NodeId, Seed};
use lightcone_engine::sim::{Act, EventKind};

use super::{is_solved, opened_task};

const BLOCK_PAXOS: &str = "task-paxos-11800h1rqh549qfe6";
const RELEASED: &str = include_str!("../../../released/data/a2413604/tasks.txt");

fn graded(id: &str, evidence: &str) -> Gradebook {
    let mut book = Gradebook::default();
    let text = format!("lightcone-hand-in 4\nname Ada\nlesson {id}\n- >solve+ {evidence}\nend\n");
    book.add("ada.txt".to_owned(), Ok(text));
    book.grade_lesson(&lesson_file::read(&format!("{id}.md"), &task_link::text(id, &[]).unwrap()).unwrap());
    book
}

fn assert_agreement(id: &str, model: &Model) {
    let evidence = protocol_task::save(model).unwrap();
    let case = format!("{id}: {evidence}: {:?}", model.spec().tape);
    let (task, shown) = (protocol_task::current(model).unwrap(), protocol::properties(model));
    let (_, outcome) = task.judge(&model.spec());
    assert_eq!(outcome.properties, shown, "{case}");
    assert_eq!(outcome.engine().trace().hash(), model.trace().hash(), "{case}");

    let book = graded(id, &evidence);
    assert_eq!(book.rows()[0].points() == 1, is_solved(model), "{case}");
    let [(_, run)] = book.rows()[0].task_runs().try_into().unwrap();
    let mut linked = Model::new(scenes::OPENING);
    address::open(&mut linked, &Route::protocol_in(&address::of_task_run(run)).unwrap()).unwrap();
    assert_eq!(protocol::properties(&linked), shown, "{case}");

    let own = shown.iter().find(|it| it.id == task.property).unwrap();
    let has_verdict = match task.objective {
        Objective::Violate => own.is_violated(),
        Objective::Block => own.is_blocked,
        Objective::Restore => own.verdict == Verdict::Holds,
    };
    assert!(has_verdict || !is_solved(model), "{case}");
    if own.is_blocked {
        assert!(model.shown_now().since_epoch() >= task.protocol.deadline().unwrap(), "{case}");
    }
    let trace = model.trace();
    let listed = model.spec().tape.actions().iter().any(|it| matches!(it.act, Act::Restart(_)));
    assert!(!listed || trace.events().any(|it| trace.kind(it) == EventKind::Restart), "{case}");
}

/// Chooses a random entry from the menu of a random event, a random command, or a value of an unlocked setting.
fn act_randomly(model: &mut Model, draw: &mut Draw) {
    let mut below = |end: usize| draw.below(end as u64) as usize;
    let task = protocol_task::current(model).unwrap();
    let unlocked =
        Vec::from_iter(task.protocol.settings.iter().filter(|it| task.unlocked.contains(&it.name)));
    if !unlocked.is_empty() && below(2) == 0 {
        let setting = unlocked[below(unlocked.len())];
        let msg = Msg::Dial(setting.name.to_owned(), setting.choices[below(setting.choices.len())].0);
        return model.dispatch(msg);
    }
    let (trace, commands) = (model.trace(), actions::commands(model));
    if !commands.is_empty() && below(6) == 0 {
        return commands[below(commands.len())].msg.clone().into_iter().for_each(|msg| model.dispatch(msg));
    }
    // Late actions and immediate repairs are the ones that compete with the end of the run.
    let (events, kind) = (trace.len(), below(3));
    let fault = trace.events().rfind(|it| matches!(trace.kind(*it), EventKind::Crash | EventKind::Pause));
    let event = match fault {
        Some(fault) if kind == 0 => fault,
        _ => EventId((events - 1 - below(if kind == 1 { events } else { events.min(6) })) as u32),
    };
    let mut offers = edits::of_dot(model, event);
    if let Some(message) = trace.message(event) {
        offers.extend(edits::of_message(model, trace.message_ref(message, 0)));
    }
    if !offers.is_empty() {
        edits::apply(model, offers[below(offers.len())].edit.as_ref().unwrap());
    }
}

fn try_random_runs(id: &str, seeds: u64) {
    for seed in 0..seeds {
        let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
        let mut draw = Chance::new(Seed(seed), id).draw("actions", cause);
        let mut model = opened_task(id);
        for _ in 0..4 {
            act_randomly(&mut model, &mut draw);
            model.dispatch(Msg::ToEnd);
            assert_agreement(id, &model);
        }
    }
}

#[test]
#[ignore = "slow"]
fn verdicts_agree_on_random_runs_of_every_task() {
    let seeds = if crate::seeds::is_extended() { 20 } else { 1 };
    let teachers = RELEASED.lines().filter_map(|line| line.split(' ').next());
    let teachers = teachers.filter(|id| task_link::is_task(id) && !task_link::BUILT_IN.contains(id));
    for id in task_link::BUILT_IN.into_iter().chain(teachers).chain([BLOCK_PAXOS]) {
        try_random_runs(id, seeds);
    }
}

#[test]
fn late_crash_with_an_immediate_restart_blocks_nothing() {
    let evidence = "run acts=AhgIBBgKBA";
    assert_eq!(graded(BLOCK_PAXOS, evidence).rows()[0].points(), 0);
    let mut model = opened_task(BLOCK_PAXOS);
    protocol_task::resume(&mut model, evidence);
    assert_eq!(model.spec().tape.actions().len(), 2);
    assert!(!is_solved(&model) && protocol::properties(&model).iter().all(|it| it.verdict == Verdict::Holds));
    assert_agreement(BLOCK_PAXOS, &model);
}

#[test]
fn pending_property_is_not_blocked_before_its_deadline() {
    let model = opened_task(BLOCK_PAXOS);
    let task = protocol_task::current(&model).unwrap();
    let mut engine = task.start.start();
    for _ in 0..5 {
        engine.step().unwrap();
    }
    let all = task.protocol.properties(&task.start, &engine, true);
    let own = all.iter().find(|it| it.id == task.property).unwrap();
    assert_eq!((own.verdict, own.is_blocked), (Verdict::Undecided, false));
}
