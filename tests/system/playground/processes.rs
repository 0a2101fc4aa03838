//! Tests lanes that run in one process.

use std::sync::Arc;

use lightcone_app::lab::drawing::answers::{self, Answer};
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{actions, drawing, partition, protocol};
use lightcone_app::{Model, Msg};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{NodeId, Seed};
use lightcone_engine::sim::{Act, EventKind, FaultKind, NodeStatus, Settings};

use super::drawings::{count, defend, lose, named};
use super::drawn_runs::finish;
use super::imports::{imported, opened};

const SHOP: &str = "sequenceDiagram\nPage->>Cart: check out\nCart->>Till: pay\nTill->>Bank: charge\n\
    Bank-->>Till: charged\nTill-->>Cart: paid\nCart-->>Page: done\n";
const TOGETHER: &str = "%% lightcone: same process: Page, Cart\n%% lightcone: same process: Till, Cart\n";
const PROCESS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];
const BANK: NodeId = NodeId(3);

fn statuses(model: &Model) -> Vec<NodeStatus> {
    NodeId::first(4).map(|node| model.engine().status(node)).collect()
}

#[test]
fn no_fault_touches_a_message_within_a_process() {
    let (_, plan) = imported(&format!("{SHOP}{TOGETHER}"));
    let mut touched = 0;
    for fault in lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy) {
        for seed in 0..8 {
            let mut run = RunSpec::of_drawing(Arc::clone(&plan));
            let mut settings = Settings::default();
            settings.assume.insert(fault.id.to_owned(), false);
            run.set(settings).unwrap();
            run.seed = Seed(seed);
            let engine = finish(&run);
            let trace = engine.trace();
            for message in trace.message_ids() {
                let is_internal =
                    [trace.sender(message), trace.receiver(message)].iter().all(|it| PROCESS.contains(it));
                let is_touched = trace.fate(message).iter().any(|it| it.fault == fault.id);
                assert!(!(is_internal && is_touched), "{}, seed {seed}: {:?}", fault.id, trace.fate(message));
                touched += usize::from(is_touched);
            }
        }
    }
    assert!(touched > 20, "{touched}");
}

#[test]
fn the_user_cannot_disturb_a_call_within_a_process_and_nobody_retries_it() {
    let mut model = opened(SHOP);
    lose(&mut model, "pay");
    answers::set(&mut model, &[], &[Answer::SameProcess(["Page", "Cart", "Till"].map(str::to_owned).into())]);
    assert_eq!(count(&model, "done"), 1);
    assert!(model.status().contains("were removed"), "{}", model.status());
    lose(&mut model, "pay");
    assert!(model.status().starts_with("Cart and Till run in one process"), "{}", model.status());
    assert!(edits::of_message(&model, named(&model, "pay")).iter().all(|it| it.edit.is_none()));
    assert!(model.engine().check(&Act::Cut { from: NodeId(0), to: NodeId(1), one_way: false }).is_err());
    assert_eq!(partition::groups(&model), [&PROCESS[..], &[BANK]]);
    defend(&mut model, "retry");
    lose(&mut model, "charged");
    assert_eq!(["check out", "pay", "charge", "done"].map(|it| count(&model, it)), [1, 1, 2, 1]);
}

#[test]
fn the_lanes_of_a_process_crash_pause_restart_and_are_cut_off_together() {
    use NodeStatus::{Down, Paused, Up};
    let at_call = |act| {
        let mut model = opened(&format!("{SHOP}{TOGETHER}"));
        let trace = model.trace();
        let call = trace.events().find(|it| trace.kind(*it) == EventKind::Send && trace.label(*it) == "pay");
        edits::apply(&mut model, &Edit::Act(When::Event(call.unwrap()), act));
        model.dispatch(Msg::ToEnd);
        model
    };
    assert_eq!(statuses(&at_call(Act::Pause(NodeId(2)))), [Paused, Paused, Paused, Up]);
    let apart = at_call(Act::Partition { group: vec![NodeId(2)], one_way: false });
    assert_eq!((count(&apart, "charge"), count(&apart, "charged")), (1, 0));
    assert_eq!(actions::heals(&apart), [Act::Join { group: PROCESS.into() }]);

    let mut model = at_call(Act::Crash(NodeId(1)));
    assert_eq!(
        (statuses(&model), Vec::from_iter(actions::named_repairs(&model).into_iter().map(|it| it.1))),
        (vec![Down, Down, Down, Up], vec![Act::Restart(NodeId(1))])
    );
    let crash = model.trace().events().rfind(|it| model.trace().kind(*it) == EventKind::Crash).unwrap();
    edits::apply(&mut model, &Edit::Act(When::Event(crash), Act::Restart(NodeId(2))));
    model.dispatch(Msg::ToEnd);
    let restart = model.trace().events().rfind(|it| model.trace().kind(*it) == EventKind::Restart).unwrap();
    assert_eq!(edits::of_dot(&model, restart)[0].label, "Crash here");
    assert_eq!((statuses(&model), count(&model, "charge")), (vec![Up; 4], 0));

    let mut linked = opened(SHOP);
    assert!(protocol::open_link(&mut linked, &model.link().write()));
    assert_eq!(linked.trace().hash(), model.trace().hash());
    let (run, text) = (model.spec(), drawing::current(&linked).unwrap().encoded());
    assert!(text.starts_with("3\n"));
    for damaged in [
        text.replacen('3', "2", 1),
        text.replace("[[0,1,2]]", "[[0,9]]"),
        text.replace("[[0,1,2]]", "[[0,1],[1,2]]"),
    ] {
        assert!(run.clone().with_linked_program(&damaged).is_err(), "{damaged}");
    }
}
