//! Tests of a lesson step that runs a protocol, as the learner sees it.

use lightcone_app::beats::BeatMsg;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{actions, defence, fit, protocol, scenario, undo};
use lightcone_app::protocol_task::{self, Attempt, Standing};
use lightcone_app::route::Form;
use lightcone_app::shell::Screen;
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, PageMsg, Panel};
use lightcone_course::lesson::Lesson;
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, EventKind, MessageRef, Settings};

const ID: &str = "homework";

const LESSON: &str = r#"# Homework

## Quorums {#intro}

A read asks two replicas.

```run
scene: thruster
until: the end
```

## Make a read go backwards {#break}

```run
protocol: quorum-store
shows: linearizable breaks
faults: at most 3 of lose
hint: Let the write reach one replica.
```

The second read missed the only copy.

## Restore Linearizability {#repair}

```run
protocol: quorum-store
set: drop send "write" at A; drop 2nd send "write" at A; at 410 ms crash M3; at 420 ms read at B
controls: protocol.write-back
shows: linearizable holds
faults: none
```
"#;

fn begin(model: &mut Model, step: usize) {
    let lesson = Lesson::read("homework.md", LESSON, &|_| Err(Default::default())).unwrap();
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model.open_lesson(ID);
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    model.begin_lesson(lesson, Some(step));
}

fn at_step(step: usize) -> Model {
    let mut model = Model::new(scenes::OPENING);
    begin(&mut model, step);
    model
}

fn node(model: &Model, name: &str) -> NodeId {
    NodeId::first(model.trace().nodes()).find(|node| model.name(*node) == name).unwrap()
}

fn message(model: &Model, from: &str, to: &str, nth: u32) -> MessageRef {
    MessageRef { from: node(model, from), to: node(model, to), nth, copy: 0 }
}

fn lose(model: &mut Model, from: &str, to: &str, nth: u32) {
    model.dispatch(Msg::ToEnd);
    edits::apply(model, &Edit::Message(Act::Drop(message(model, from, to, nth))));
}

fn solve(model: &mut Model) {
    lose(model, "A", "M1", 0);
    lose(model, "A", "M2", 0);
    // Bob must read again before Alice resends her write.
    let (trace, bob) = (model.trace(), node(model, "B"));
    let first_read = trace.events().find(|it| (trace.node(*it), trace.kind(*it)) == (bob, EventKind::Decide));
    model.dispatch(Msg::Seek(trace.turn_of(first_read.unwrap())));
    let read = actions::commands(model).into_iter().find(|it| it.text == "Bob reads").unwrap();
    model.dispatch(read.msg.unwrap());
    lose(model, "B", "M3", 1);
}

fn attempt(model: &Model) -> Attempt {
    protocol_task::attempt(model).unwrap()
}

fn evidence<'a>(model: &'a Model, step: &str) -> &'a str {
    model.guide().progress.evidence(ID, step)
}

#[test]
fn solution_within_the_target_earns_a_point_that_later_edits_keep() {
    let mut model = at_step(1);
    assert_eq!(Screen::session(&model), Screen::Session(Form::Lab));
    assert_eq!(protocol_task::brief(&model).unwrap().goal, "Violate Linearizability");
    assert_eq!(attempt(&model).count, "Faults: 0, target 3");
    assert_eq!(attempt(&model).verdict, "This run does not violate Linearizability.");
    solve(&mut model);
    let solved = attempt(&model);
    assert_eq!((solved.standing, solved.count.as_str()), (Standing::Solved, "Faults: 3, target 3"));
    assert!(solved.has_point && solved.feedback.contains("missed the only copy"));
    assert_eq!(solved.actions[0].text, "Lose “write x=1” from Alice to Replica 1");
    assert_eq!(solved.actions.iter().filter(|it| it.note.is_some()).count(), 1, "the read is free");
    let recorded = evidence(&model, "break").to_owned();
    assert!(recorded.starts_with("run "), "{recorded}");

    edits::apply(&mut model, solved.actions[0].removal.as_ref().unwrap());
    let missed = attempt(&model);
    assert_eq!((missed.standing, missed.count.as_str()), (Standing::Open, "Faults: 2, target 3"));
    assert!(missed.has_point && missed.feedback.is_empty());
    assert_eq!(evidence(&model, "break"), recorded);
    undo::undo(&mut model);
    assert_eq!(attempt(&model), solved);
    model.dispatch(Msg::Reset);
    assert!(attempt(&model).actions.is_empty() && model.guide().progress.has_point(ID, "break"));
}

#[test]
fn goal_that_is_met_with_too_many_faults_counts_only_once_one_is_removed() {
    let mut model = at_step(1);
    lose(&mut model, "M3", "A", 0);
    solve(&mut model);
    let over = attempt(&model);
    assert_eq!((over.standing, over.has_point, evidence(&model, "break")), (Standing::Rejected, false, ""));
    assert!(over.verdict.contains("too many faults"), "{}", over.verdict);
    let spare = over.actions.iter().find(|it| it.text.ends_with("to Alice")).unwrap();
    edits::apply(&mut model, spare.removal.as_ref().unwrap());
    assert_eq!(attempt(&model).standing, Standing::Solved);
}

#[test]
fn verdict_waits_for_playback() {
    let mut model = at_step(1);
    solve(&mut model);
    model.dispatch(Msg::Seek(0));
    assert!(attempt(&model).verdict.contains("By its end"), "nothing is violated yet");
    model.dispatch(Msg::Run);
    assert_eq!(attempt(&model).standing, Standing::Open);
    model.dispatch(Msg::ToEnd);
    assert_eq!(attempt(&model).standing, Standing::Solved);
}

#[test]
fn nothing_changes_what_the_task_locks() {
    let mut model = at_step(1);
    lose(&mut model, "A", "M1", 0);
    let (run, replica, write) = (model.spec(), node(&model, "M1"), message(&model, "A", "M2", 0));
    let check = |model: &Model, what: &str| {
        let now = model.spec();
        assert_eq!((now.seed, now.settings(), &now.tape), (run.seed, run.settings(), &run.tape), "{what}");
        assert!(model.features().is_task && model.others().is_empty(), "{what}");
    };
    let mut unreliable = Settings::default();
    unreliable.assume.insert("reliable".to_owned(), false);
    for msg in [
        Msg::Dial("two-questions.reads".to_owned(), 0),
        Msg::Assume("reliable".to_owned(), false),
        Msg::Preset("Storm".to_owned(), unreliable.clone()),
        Msg::Order(unreliable, Default::default()),
        Msg::Seed("7".to_owned()),
        Msg::Act(Act::Crash(replica)),
        Msg::Act(Act::Timeout(node(&model, "A"))),
        Msg::Act(Act::Duplicate(write)),
        Msg::Act(Act::Assume { fault: "reliable".to_owned(), held: false }),
        Msg::Network(NetworkMsg::Delay(write, Duration::millis(300))),
        Msg::DeliverNow(write),
        Msg::Guide(LessonMsg::Commit),
        Msg::Guide(LessonMsg::Show(true)),
        Msg::Guide(LessonMsg::Step(1)),
    ] {
        model.dispatch_from_host(msg.clone());
        check(&model, &format!("{msg:?}"));
    }
    fit::flip(&mut model, "reliable", false);
    defence::choose(&mut model, "reliable", 1);
    edits::apply(&mut model, &Edit::SetClock(When::Start, replica, 1_000_000));
    assert!(scenario::open(&mut model, "reads-go-backwards").is_err());
    check(&model, "the Lab's own functions");
    model.dispatch(Msg::Page(PageMsg::Open(Panel::Palette)));
    assert!(!model.page().is_open(Panel::Palette) && scenario::offered(&model).is_empty());

    model.dispatch(Msg::ToEnd);
    let labels = Vec::from_iter(edits::of_message(&model, write).into_iter().map(|it| it.label));
    assert_eq!(labels, ["Lose"]);
    let dot = model.trace().events().find(|it| model.trace().kind(*it) == EventKind::Receive).unwrap();
    assert_eq!(edits::of_dot(&model, dot), []);
    undo::undo(&mut model);
    assert!(attempt(&model).actions.is_empty(), "a refused change is no undo step");
}

#[test]
fn given_faults_are_locked_and_an_unlocked_setting_restores_the_property() {
    let mut model = at_step(2);
    let given = attempt(&model);
    assert_eq!(given.actions.len(), 4);
    assert!(given.actions.iter().all(|it| it.removal.is_none()) && given.standing == Standing::Open);
    assert_eq!(protocol_task::brief(&model).unwrap().heading, None);
    let lost = message(&model, "A", "M1", 0);
    edits::apply(&mut model, &Edit::Remove(0));
    model.dispatch(Msg::ToEnd);
    model.dispatch(Msg::Network(NetworkMsg::Toggle(lost)));
    assert!(model.status().contains("locked actions"), "{}", model.status());
    model.dispatch(Msg::Act(Act::Restart(node(&model, "M3"))));
    assert_eq!(attempt(&model), given);
    assert!(actions::named_repairs(&model).is_empty() && edits::of_message(&model, lost).is_empty());
    assert!(!undo::is_possible(&model));

    model.dispatch(Msg::Dial("protocol.write-back".to_owned(), 1));
    assert_eq!(attempt(&model).standing, Standing::Solved);
    model.dispatch(Msg::Reset);
    assert_eq!(attempt(&model).actions, given.actions);
    assert!(model.guide().progress.has_point(ID, "repair") && !model.guide().progress.has_point(ID, "break"));
}

#[test]
fn back_and_next_switch_between_the_lesson_and_its_tasks() {
    let mut model = at_step(0);
    model.dispatch(Msg::Guide(LessonMsg::Visit(1)));
    solve(&mut model);
    model.dispatch(Msg::Guide(LessonMsg::Visit(2)));
    assert_eq!(protocol_task::brief(&model).unwrap().goal, "Restore Linearizability");
    model.dispatch(Msg::Guide(LessonMsg::Beat(BeatMsg::Back)));
    assert_eq!(attempt(&model).standing, Standing::Solved, "the recorded solution is shown again");
    model.dispatch(Msg::Guide(LessonMsg::Beat(BeatMsg::Back)));
    assert_eq!(Screen::session(&model), Screen::Session(Form::Guided));
    assert_eq!((model.lesson_id(), model.guide().step, model.scene().id), (ID, 0, "thruster"));
    assert!(protocol::current(&model).is_none());
}

#[test]
fn unfinished_work_is_resumed_and_never_mixes_with_the_free_session() {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, "quorum-store").unwrap();
    scenario::open(&mut model, "stale-read").unwrap();
    begin(&mut model, 1);
    assert!(attempt(&model).actions.is_empty());
    lose(&mut model, "A", "M1", 0);
    let (work, before) = (protocol_task::save(&model).unwrap(), attempt(&model));

    let mut reloaded = lightcone_app::restore(&lightcone_app::save(&model)).unwrap();
    assert!(protocol::current(&reloaded).is_none());
    begin(&mut reloaded, 1);
    for damaged in ["run two-questions.reads=one", "run acts=!", "answer 1"] {
        protocol_task::resume(&mut reloaded, damaged);
        assert!(protocol::is_unchanged(&reloaded), "{damaged}");
    }
    protocol_task::resume(&mut reloaded, &work);
    assert_eq!(attempt(&reloaded), before);

    for model in [&mut model, &mut reloaded] {
        protocol::open(model, "quorum-store").unwrap();
        assert!(!model.features().is_task && !model.is_guided());
        assert_eq!(scenario::active(model).unwrap().id, "stale-read");
    }
}
