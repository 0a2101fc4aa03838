//! Tests that the user's actions are carried into a changed run, and that none is lost or moved aside.

use lightcone_app::hand_in::{Gradebook, Outcome};
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::protocol::{empty, inactive, receive};
use lightcone_app::lab::{actions, defence, effect, fit, protocol, safeguards, scenario, settings, undo};
use lightcone_app::protocol_task::{self, Standing};
use lightcone_app::{Model, Msg, lesson_file, restore, save, task_link};
use lightcone_course::protocols::{self, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Codec, EventKind, FaultKind, MessageRef, Word};

use super::addresses::{fragment, visit};
use super::controls::{COMMIT, opened};
use super::task_links::opened_task;
use crate::seeds::one_in;

/// A task to restore Linearizability, in which the loss of Bob's query to Replica 3 is locked.
const RESTORING_TASK: &str = "task-quorum-store-12g1000gz6t02g1002000g1r24014qj5c4308g1g030000bxz7jx";

/// A run of Raft without the rule `own-term`, in which two of three servers crash for good.
const LOST_MAJORITY: &str = "#home/raft/v2:qJFQ9EWMQQ6CMBBFZ0ACUQwsvQREwwW8SsVWSIZO0w5h68LElV7Iy3gUkcT4d-_l5-HKKyMIaeE8C7dMNWl7kS5v9v_l31PdUq-thJitLhdhRqKK1ElTiNiuF2e5YhezMT8864BNsQA77ZX0bAMeyqmXjsdZTrYS7Ye5kJQbKHfX9-u5PeZwwwzvmEUPTABSUoNjLwDwAQ";

struct Dice(u64);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % bound
    }

    fn pick<T>(&mut self, mut all: Vec<T>) -> Option<T> {
        (!all.is_empty()).then(|| all.swap_remove(self.below(all.len())))
    }
}

/// Returns the active actions, without those that only fix a time.
fn acts(model: &Model) -> Vec<Act> {
    let all = model.engine().tape().actions().iter().map(|it| it.act.clone());
    all.filter(|it| !it.is_timing()).collect()
}

fn nodes(model: &Model) -> impl Iterator<Item = NodeId> + use<> {
    NodeId::first(model.engine().setup().nodes.len())
}

fn node(model: &Model, name: &str) -> NodeId {
    nodes(model).find(|it| model.shown_name(*it) == name).expect(name)
}

fn whole(model: &Model) -> protocols::Outcome {
    protocol::current(model).unwrap().outcome(&model.spec())
}

fn times(open: &Protocol, run: &RunSpec, kind: EventKind) -> Vec<TrueTime> {
    let outcome = open.outcome(run);
    let trace = outcome.engine().trace();
    trace.events().filter(|it| trace.kind(*it) == kind).map(|it| trace.at(it)).collect()
}

fn edit(model: &mut Model, edit: &Edit) {
    edits::apply(model, edit);
    model.dispatch(Msg::ToEnd);
}

/// Returns the first message whose label begins with `label`.
fn message(model: &Model, label: &str) -> MessageRef {
    let trace = model.trace();
    let is_wanted = |it: &EventId| trace.kind(*it) == EventKind::Send && trace.label(*it).starts_with(label);
    trace.message_ref(trace.message(trace.events().find(is_wanted).expect(label)).unwrap(), 0)
}

/// Gives a command or delivers a message, as a step of a run that is ordered by hand.
fn act_by_hand(model: &mut Model, dice: &mut Dice) {
    let open = protocol::current(model).unwrap();
    let commands =
        Vec::from_iter(nodes(model).flat_map(|it| open.offers(model.engine(), it)).map(|it| it.act));
    let messages = Vec::from_iter(nodes(model).flat_map(|it| receive::receivable(model, it)));
    match dice.pick(messages).filter(|_| dice.below(5) > 0) {
        Some((_, name)) => receive::receive(model, name),
        None => actions::apply(model, dice.pick(commands).as_slice()),
    }
}

/// Chooses an entry in the menu of a dot or of a message.
fn act_on_diagram(model: &mut Model, dice: &mut Dice) {
    let trace = model.trace();
    let Some(event) = dice.pick(trace.events().collect()) else { return };
    let offers = match trace.message(event).filter(|_| dice.below(3) > 0) {
        Some(message) => edits::of_message(model, trace.message_ref(message, 0)),
        None => edits::of_dot(model, event),
    };
    if let Some(chosen) = dice.pick(offers.into_iter().filter_map(|it| it.edit).collect()) {
        edit(model, &chosen);
    }
}

#[derive(Debug)]
enum Change {
    Switch(&'static str),
    /// A setting, with its present value and another.
    Setting(&'static str, [i64; 2]),
    Strike(Word),
}

impl Change {
    fn random(model: &Model, dice: &mut Dice) -> Self {
        let switches = lightcone_faults::ALL.iter().filter(|it| it.kind == FaultKind::Fallacy);
        let mut values = Vec::new();
        for setting in settings::offered(model) {
            let choices = settings::choices(model, &setting);
            for (other, _) in choices.options.iter().filter(|it| it.0 != choices.chosen) {
                values.push(Self::Setting(
                    setting.name,
                    [&choices.chosen, other].map(|it| it.parse().unwrap()),
                ));
            }
        }
        let rules = safeguards::all(model).iter().filter(|it| it.setting().is_none());
        let kinds = vec![
            switches.map(|it| Self::Switch(it.id)).collect(),
            values,
            rules.map(|it| Self::Strike(it.id.clone())).collect(),
        ];
        let kind = dice.pick(kinds.into_iter().filter(|it| !it.is_empty()).collect());
        dice.pick(kind.unwrap()).unwrap()
    }

    fn make(&self, model: &mut Model, is_reverse: bool) {
        match *self {
            Self::Switch(id) => fit::flip(model, id, !model.settings().assume[id]),
            Self::Setting(name, values) => {
                model.dispatch(Msg::Dial(name.to_owned(), values[usize::from(!is_reverse)]));
            }
            Self::Strike(ref id) => {
                let (safeguard, is_struck) = safeguards::find(model, id).unwrap();
                safeguards::set(model, &safeguard, !is_struck);
            }
        }
    }
}

/// Edits a run at random, and checks after each round that a change loses no action and that its reverse undoes it.
fn check_reversal(id: &str, seed: u64) {
    let (mut model, mut dice) = (opened(id), Dice(seed));
    if seed.is_multiple_of(3) && empty::is_offered(&model) {
        empty::set(&mut model, true);
        (0..10).for_each(|_| act_by_hand(&mut model, &mut dice));
    } else if seed % 3 == 1 {
        let scenarios = protocol::current(&model).unwrap().scenarios().into_iter().map(|it| it.id).collect();
        scenario::choose(&mut model, &dice.pick(scenarios).unwrap()).unwrap();
        model.dispatch(Msg::ToEnd);
    }
    for round in 0..2 {
        (0..2).for_each(|_| act_on_diagram(&mut model, &mut dice));
        let change = Change::random(&model, &mut dice);
        check_change(&mut model, &change, &format!("{id}, seed {seed}, round {round}"));
        if let Change::Switch(fault) = change
            && defence::row(&model, fault).is_some()
        {
            defence::choose(&mut model, fault, 1);
            check_change(&mut model, &change, &format!("{id}, seed {seed}, round {round}, defended"));
        }
    }
}

/// Makes `change`, and checks that its reverse undoes it, in a copy from the address and in one from the saved session.
fn check_change(model: &mut Model, change: &Change, place: &str) {
    let state = |it: &Model| (it.spec().tape, whole(it).engine().trace().hash(), inactive::names(it));
    let count = |it: &Model| acts(it).len() + inactive::names(it).len();
    let (before, actions, place) = (state(model), count(model), format!("{place}, {change:?}"));
    let dials = model.settings().dials;
    change.make(model, false);
    assert_eq!(count(model), actions, "{place}");
    for mut copy in [visit(&fragment(model)), restore(&save(model)).unwrap()] {
        assert_eq!(state(&copy), state(model), "{place}");
        change.make(&mut copy, true);
        assert_eq!(state(&copy), before, "{place}");
        assert!(dials.iter().all(|(name, value)| copy.settings().dials.get(name) == Some(value)), "{place}");
    }
}

fn set(model: &mut Model, name: &'static str, text: &str) -> i64 {
    let (owner, dial) = model.spec().find_dial(name).unwrap();
    let value = dial.parse(owner, text).unwrap();
    model.dispatch(Msg::Dial(name.to_owned(), value));
    value
}

fn value(model: &Model, name: &str) -> String {
    let (owner, dial) = model.spec().find_dial(name).unwrap();
    dial.write(model.settings().dial(owner, dial))
}

#[test]
fn restoring_a_rule_takes_back_its_companion_unless_the_user_has_built_on_it() {
    const REMEDY: &str = "thruster.remedy";
    for (id, rule) in [("request-retry", "save-keys"), ("lease", "save-fence"), ("raft", "own-term")] {
        check_change(&mut opened(id), &Change::Strike(rule.into()), id);
    }
    let restored_after = |between: &dyn Fn(&mut Model)| {
        let mut model = opened("request-retry");
        safeguards::flip(&mut model, "save-keys");
        between(&mut model);
        safeguards::flip(&mut model, "save-keys");
        (value(&model, REMEDY), protocol::is_unchanged(&model))
    };
    let kept = ("keys-in-one-step".to_owned(), false);
    assert_eq!(restored_after(&|_| {}), ("none".to_owned(), true));
    assert_eq!(restored_after(&|it| _ = set(it, REMEDY, "keys-in-one-step")), kept);
    let lose = |model: &mut Model| {
        let name = message(model, "done");
        edit(model, &Edit::Message(Act::Drop(name)));
    };
    assert_eq!(restored_after(&lose), kept);

    let mut model = opened("raft");
    for rule in ["own-term", "check-heartbeats", "own-term"] {
        safeguards::flip(&mut model, rule);
        assert_eq!(value(&model, "raft.no-op"), "off", "{rule}");
    }
    safeguards::flip(&mut model, "check-heartbeats");
    assert!(protocol::is_unchanged(&model));
}

#[test]
fn quorums_return_with_the_replicas_unless_the_user_has_set_them_since() {
    const REPLICAS: &str = "two-questions.replicas";
    const QUORUMS: [&str; 2] = ["two-questions.reads", "two-questions.writes"];
    let mut model = opened("quorum-store");
    let [three, five] = ["3", "5"].map(|it| set(&mut model, REPLICAS, it));
    for name in QUORUMS {
        set(&mut model, name, "four");
    }
    check_change(&mut model, &Change::Setting(REPLICAS, [five, three]), "quorums");
    assert_eq!(QUORUMS.map(|it| value(&model, it)), ["three", "three"]);
    set(&mut model, QUORUMS[0], "one");
    edit(&mut model, &Edit::Act(When::Start, Act::Crash(NodeId(1))));
    set(&mut model, REPLICAS, "5");
    assert_eq!(QUORUMS.map(|it| value(&model, it)), ["one", "four"]);
}

#[test]
fn defence_returns_with_its_fault_until_a_reset() {
    let mut model = opened(COMMIT);
    fit::flip(&mut model, "reliable", false);
    defence::choose(&mut model, "reliable", 2);
    check_change(&mut model, &Change::Switch("reliable"), "defence");
    model.dispatch(Msg::Reset);
    fit::flip(&mut model, "reliable", false);
    assert!(defence::chosen(&model.spec(), "reliable").is_none());
}

#[test]
fn change_and_its_reverse_give_the_same_commit() {
    (0..2).for_each(|seed| check_reversal(COMMIT, seed));
}

#[test]
#[ignore = "slow"]
fn change_and_its_reverse_give_the_same_run_of_every_protocol() {
    for (place, heading) in protocols::headings().iter().enumerate() {
        one_in(3, place, 0..3).for_each(|seed| check_reversal(heading.id, 3 * place as u64 + seed));
    }
}

/// Returns an empty run of Paxos in which both propose, Vega receives Ann's request, and Ann its promise.
fn promised() -> Model {
    let mut model = opened("paxos");
    empty::set(&mut model, true);
    for name in ["Ann", "Bo"] {
        let offers = protocol::current(&model).unwrap().offers(model.engine(), node(&model, name));
        actions::apply(&mut model, &[offers[0].act.clone()]);
    }
    for label in ["Prepare 1", "Promise 1"] {
        let name = message(&model, label);
        receive::receive(&mut model, name);
    }
    model
}

#[test]
fn delivery_that_loses_its_message_is_named_and_stays_listed() {
    let mut model = promised();
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::StepBack);
    let name = message(&model, "Prepare 2");
    receive::receive(&mut model, name);
    let says = effect::sentence(&model).unwrap();
    assert!(
        says.contains("The delivery of “Promise 1") && says.contains("Vega to Ann is inactive"),
        "{says}"
    );
    assert_eq!(inactive::names(&visit(&fragment(&model))).len(), 1);

    inactive::remove(&mut model);
    let mut reloaded = restore(&save(&model)).unwrap();
    assert!(inactive::names(&reloaded).is_empty());
    undo::undo(&mut reloaded);
    assert_eq!(inactive::names(&reloaded).len(), 1);

    edits::apply(&mut reloaded, &Edit::Restore(name));
    assert_eq!(acts(&reloaded), acts(&promised()));
    assert!(effect::sentence(&reloaded).unwrap().contains("is active again"));
}

#[test]
fn mark_of_an_action_by_hand_is_a_wait_only_when_stored() {
    let [mut mark, mut wait] = [Vec::new(), Vec::new()];
    Codec::Compact.encode(&Act::ByHand, &mut mark);
    Codec::Compact.encode(&Act::Wait(TrueTime::ZERO), &mut wait);
    assert_eq!((&mark, Codec::Compact.decode(&wait)), (&wait, Some(Act::ByHand)));
    let tape = visit(&fragment(&promised())).spec().tape;
    assert_eq!(tape.actions().iter().filter(|it| it.act == Act::ByHand).count(), 4);
}

#[test]
fn run_by_hand_outlasts_every_switch() {
    let mut model = promised();
    let tape = model.spec().tape;
    for id in ["reliable", "topology"] {
        fit::flip(&mut model, id, false);
        fit::flip(&mut model, id, true);
        assert_eq!(model.spec().tape, tape, "{id}");
    }
}

#[test]
fn loss_returns_with_its_message_after_other_edits_and_goes_with_a_reset() {
    let mut model = opened(COMMIT);
    let name = MessageRef { from: NodeId(0), to: NodeId(1), nth: 1, copy: 0 };
    edit(&mut model, &Edit::Message(Act::Drop(name)));
    edit(&mut model, &Edit::Act(When::Start, Act::Crash(name.from)));
    assert_eq!((acts(&model).len(), inactive::names(&model).len()), (1, 1));
    fit::flip(&mut model, "latency", true);
    let mut model = visit(&fragment(&model));
    let crash = model.spec().tape.actions().iter().position(|it| it.act == Act::Crash(name.from)).unwrap();
    edit(&mut model, &Edit::Remove(crash));
    assert_eq!((acts(&model), inactive::names(&model).len()), (vec![Act::Drop(name)], 0));
    undo::undo(&mut model);
    model.dispatch(Msg::Reset);
    assert!(inactive::names(&model).is_empty() && protocol::is_unchanged(&model));
}

#[test]
fn actions_follow_their_nodes_when_the_number_of_nodes_changes() {
    let mut model = opened("paxos");
    let count = settings::offered(&model).into_iter().find(|it| it.title == "Acceptors").unwrap();
    let resize = |model: &mut Model, choice: usize| {
        model.dispatch(Msg::Dial(count.name.to_owned(), count.choices[choice].0));
    };
    resize(&mut model, 1);
    for name in ["Bo", "Hydra"] {
        let crash = Act::Crash(node(&model, name));
        edit(&mut model, &Edit::Act(When::Start, crash));
    }
    resize(&mut model, 0);
    assert_eq!(acts(&model), [Act::Crash(node(&model, "Bo"))]);
    assert!(inactive::names(&model)[0].starts_with("The crash of Hydra"));
    let crash = Act::Crash(node(&model, "Vega"));
    edit(&mut model, &Edit::Act(When::Start, crash));
    resize(&mut model, 1);
    assert_eq!(acts(&model), ["Bo", "Hydra", "Vega"].map(|name| Act::Crash(node(&model, name))));
}

#[test]
fn timed_pause_keeps_its_time_although_an_event_shares_it() {
    let mut model = visit("#home/paxos/scenario=without-refuse-prepare");
    let (safeguard, _) = safeguards::find(&model, "refuse-prepare").unwrap();
    safeguards::set(&mut model, &safeguard, false);
    let (open, run) = (protocol::current(&model).unwrap(), model.spec());
    for (kind, millis) in [(EventKind::Pause, 200), (EventKind::Resume, 450)] {
        assert_eq!(times(open, &run, kind), [TrueTime::ZERO + Duration::millis(millis)]);
    }
}

#[test]
fn pause_that_moves_past_its_end_keeps_its_length() {
    let mut model = opened(COMMIT);
    let (trace, coordinator) = (model.trace(), NodeId(0));
    let decision = trace.events().find(|it| trace.kind(*it) == EventKind::Decide).unwrap();
    let vote = MessageRef { from: NodeId(1), to: coordinator, nth: 0, copy: 0 };
    edits::apply(&mut model, &Edit::Act(When::Event(decision), Act::Pause(coordinator)));
    model.dispatch(Msg::Tick { passed: Duration::millis(10), turns_most: 100 });
    edit(&mut model, &Edit::Act(When::Now, Act::Resume(coordinator)));
    let span = |model: &Model| {
        [EventKind::Pause, EventKind::Resume]
            .map(|it| times(protocol::current(model).unwrap(), &model.spec(), it)[0])
    };
    let [paused, resumed] = span(&model);
    edit(&mut model, &Edit::Message(Act::Drop(vote)));
    let [start, end] = span(&model);
    assert!(paused < resumed && resumed < start, "{paused:?} {resumed:?} {start:?}");
    assert_eq!(end.since(start), resumed.since(paused));
}

#[test]
fn strike_is_not_blamed_if_a_fault_has_no_place_in_the_restored_run() {
    let reviewed = || visit("#home/two-phase-commit/scenario=without-all-votes");
    let (safeguard, _) = safeguards::find(&reviewed(), "all-votes").unwrap();
    let is_blamed = |it: &Model| {
        !safeguards::protected(protocol::current(it).unwrap(), &it.spec(), std::slice::from_ref(&safeguard))
            .is_empty()
    };
    let mut model = reviewed();
    assert!(is_blamed(&model));
    // The intact coordinator aborts, and so never sends this decision.
    let decision = MessageRef { from: NodeId(0), to: NodeId(1), nth: 1, copy: 0 };
    edit(&mut model, &Edit::Message(Act::Duplicate(decision)));
    assert!(!is_blamed(&model));
    safeguards::set(&mut model, &safeguard, false);
    assert_eq!(inactive::names(&model).len(), 1);
}

#[test]
fn strike_is_not_blamed_for_a_lost_majority() {
    let mut model = visit(LOST_MAJORITY);
    let (safeguard, _) = safeguards::find(&model, "own-term").unwrap();
    assert!(
        safeguards::protected(
            protocol::current(&model).unwrap(),
            &model.spec(),
            std::slice::from_ref(&safeguard)
        )
        .is_empty()
    );
    let faults = acts(&model);
    safeguards::set(&mut model, &safeguard, false);
    // A crash that keeps its time may now precede one that follows its event.
    let restored = acts(&model);
    assert!(restored.len() == faults.len() && faults.iter().all(|it| restored.contains(it)), "{restored:?}");
    assert!(protocol::is_blocked(&model));
}

#[test]
fn locked_loss_stays_on_its_message_when_a_command_is_added_and_removed() {
    let mut model = opened_task(RESTORING_TASK);
    let losses = |model: &Model| {
        let outcome = whole(model);
        let (trace, tape) = (outcome.engine().trace(), model.spec().tape);
        let drops = tape.actions().iter().filter(|it| matches!(it.act, Act::Drop(_)));
        Vec::from_iter(drops.map(|it| trace.turn_at(it.after_turn)))
    };
    let given = losses(&model);
    model.dispatch(Msg::Seek(0));
    let read = actions::commands(&model).into_iter().find(|it| it.text == "Bob reads").unwrap();
    model.dispatch(read.msg.unwrap());
    model.dispatch(Msg::ToEnd);
    let attempt = protocol_task::attempt(&model).unwrap().clone();
    assert_eq!(losses(&model), given);
    assert_ne!(attempt.standing, Standing::Solved);
    let count = acts(&model).len();
    edit(&mut model, &attempt.actions.into_iter().find_map(|it| it.removal).expect("the command"));
    assert_eq!((losses(&model), acts(&model).len()), (given, count - 1));
}

#[test]
fn hand_in_whose_command_has_displaced_a_locked_loss_is_rejected() {
    let step = "- >solve+ run acts=BAAWBARyZWFkAAEDBAMAAAMDAAIAAAgWBARyZWFkAA";
    let mut book = Gradebook::default();
    book.add(
        "a.txt".to_owned(),
        Ok(format!("lightcone-hand-in 4\nname A\nlesson {RESTORING_TASK}\n{step}\nend\n")),
    );
    let text = task_link::text(RESTORING_TASK, &[]).unwrap();
    book.grade_lesson(&lesson_file::read(&format!("{RESTORING_TASK}.md"), &text).unwrap());
    assert_eq!(book.rows()[0].marks[0].outcome, Outcome::Rejected);
}
