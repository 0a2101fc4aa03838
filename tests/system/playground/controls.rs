//! Tests of a protocol's session in the Lab: stepping, the action buttons, *Reset*, links and saving.

use lightcone_app::lab::{actions, effect, partition, protocol, undo};
use lightcone_app::route::Route;
use lightcone_app::{LessonMsg, Model, Msg, restore, save, screen};
use lightcone_course::protocols;
use lightcone_course::scenes::{self, Verdict};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::{Act, EventKind, NodeStatus};

pub(super) const COMMIT: &str = "two-phase-commit";

pub(super) fn opened(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    protocol::open(&mut model, id).expect("a protocol");
    model
}

pub(super) fn all() -> impl Iterator<Item = (&'static str, Model)> {
    protocols::headings().iter().map(|heading| (heading.id, opened(heading.id)))
}

pub(super) fn play_out(model: &mut Model) {
    for _ in 0..120 {
        model.dispatch(Msg::Tick { passed: Duration::millis(500), turns_most: 1_000 });
        if protocol::is_at_stop(model) {
            model.dispatch(Msg::Run);
        }
    }
    assert!(!model.is_moving() && protocol::is_at_end(model), "{}", model.title());
}

fn apply(model: &mut Model, acts: &[Act]) {
    actions::apply(model, acts);
    play_out(model);
}

pub(super) fn is_violated(model: &Model) -> bool {
    protocol::properties(model).iter().any(|it| matches!(it.verdict, Verdict::Broken(_)))
}

/// Returns two-phase commit after its coordinator has crashed with all votes on their way.
fn blocked() -> Model {
    let mut model = opened(COMMIT);
    crash_during_vote(&mut model);
    model
}

fn crash_during_vote(model: &mut Model) {
    model.dispatch(Msg::Seek(0));
    while model.trace().messages() < 6 {
        model.dispatch(Msg::Step);
    }
    actions::apply(model, &[Act::Crash(NodeId(0))]);
    assert!(!model.is_moving() && !protocol::is_at_end(model), "the user can go on stepping");
    model.dispatch(Msg::ToEnd);
}

#[test]
fn repeating_an_action_after_reset_does_not_repeat_what_followed_it() {
    let mut model = blocked();
    apply(&mut model, &[Act::Restart(NodeId(0))]);
    model.dispatch(Msg::Reset);
    crash_during_vote(&mut model);
    assert_eq!(model.trace().hash(), blocked().trace().hash());
}

#[test]
fn stepping_and_playing_stop_at_the_end_of_every_protocol() {
    for (id, mut model) in all() {
        let end = (model.position(), model.shown_now());
        assert!(screen::caption(&model).text.ends_with("All properties hold."), "{id}");
        model.dispatch(Msg::Seek(0));
        for _ in 0..end.0.turn + 3 {
            let before = model.position();
            model.dispatch(Msg::Step);
            assert!(before <= model.position() && !is_violated(&model), "{id}");
        }
        assert_eq!((model.position(), model.shown_now()), end, "{id}");
        model.dispatch(Msg::StepBack);
        assert!(!protocol::is_at_end(&model), "{id}");
        model.dispatch(Msg::Run);
        play_out(&mut model);
        assert_eq!((model.position(), model.shown_now()), end, "{id}");
    }
}

#[test]
#[ignore = "slow"]
fn every_button_acts_after_the_healthy_run_and_reset_returns_to_it() {
    for (id, mut model) in all() {
        let healthy = model.trace().hash();
        let finished = model.shown_now();
        let node = actions::shown_nodes(&model)[0];
        apply(&mut model, &[Act::Crash(node)]);
        let crash = model.trace().events().find(|event| model.trace().kind(*event) == EventKind::Crash);
        assert_eq!(crash.map(|event| model.trace().at(event)), Some(finished), "{id}");
        let repair = (format!("Restart {}", model.shown_name(node)), Act::Restart(node));
        assert_eq!(actions::named_repairs(&model), [repair], "{id}");
        apply(&mut model, &[Act::Restart(node)]);
        assert_eq!(model.engine().status(node), NodeStatus::Up, "{id}");

        let group = partition::groups(&model).remove(0);
        apply(&mut model, &[Act::Partition { group, one_way: false }]);
        let heals = actions::heals(&model);
        assert!(!heals.is_empty(), "{id}");
        apply(&mut model, &heals);
        assert_eq!(actions::heals(&model), [], "{id}");

        for index in 0..actions::commands(&model).len() {
            let button = actions::commands(&model).remove(index);
            let events = model.trace().len();
            model.dispatch(button.msg.unwrap_or_else(|| panic!("{id}: {} is disabled", button.text)));
            assert!(model.trace().len() > events, "{id}: {}", button.text);
            play_out(&mut model);
        }
        let played = model.trace().hash();
        model.dispatch(Msg::Reset);
        assert_eq!((model.trace().hash(), model.shown_now()), (healthy, finished), "{id}");
        undo::undo(&mut model);
        assert_eq!(model.trace().hash(), played, "{id}");
    }
}

#[test]
fn crashed_coordinator_blocks_until_it_restarts_and_only_once_the_deadline_has_passed() {
    let mut model = blocked();
    assert!(is_violated(&model) && screen::caption(&model).is_failure);
    while model.shown_now().since_epoch() > Duration::secs(1) {
        model.dispatch(Msg::StepBack);
    }
    assert!(!is_violated(&model) && !screen::caption(&model).is_failure);
    model.dispatch(Msg::ToEnd);
    apply(&mut model, &[Act::Restart(NodeId(0))]);
    let decisions = model.trace().events().filter(|event| model.trace().kind(*event) == EventKind::Decide);
    assert_eq!(decisions.count(), 4);
}

#[test]
fn coordinator_can_crash_between_logging_its_decision_and_sending_it() {
    let decisions = |model: &Model| {
        let trace = model.trace();
        let events = trace.events().filter(|event| trace.kind(*event) == EventKind::Decide);
        Vec::from_iter(events.map(|event| trace.label_word(event).to_owned()))
    };
    let mut model = opened(COMMIT);
    model.dispatch(Msg::Seek(0));
    while decisions(&model).is_empty() {
        model.dispatch(Msg::Step);
    }
    actions::apply(&mut model, &[Act::Crash(NodeId(0))]);
    model.dispatch(Msg::ToEnd);
    assert_eq!(model.trace().messages(), 6, "only the requests and votes were sent");
    let blocked = format!("Vega, Lyra and Orion are still waiting at the {} deadline", model.shown_now());
    assert_eq!(protocol::properties(&model)[2].detail, blocked);
    apply(&mut model, &[Act::Restart(NodeId(0))]);
    assert!(!is_violated(&model) && decisions(&model).iter().all(|it| it == "goes"));
}

#[test]
fn crash_after_the_decision_says_how_to_act_earlier() {
    let is_told = |model: &Model| effect::sentence(model).is_some_and(|it| it.contains("already finished"));
    let mut model = opened(COMMIT);
    apply(&mut model, &[Act::Crash(NodeId(0))]);
    assert!(is_told(&model) && !is_told(&blocked()));
}

#[test]
fn action_keeps_its_time_when_a_setting_changes() {
    let crash_time = |model: &Model| {
        let trace = model.trace();
        trace.events().find(|event| trace.kind(*event) == EventKind::Crash).map(|event| trace.at(event))
    };
    let mut model = blocked();
    let before = crash_time(&model).expect("a crash");
    model.dispatch(Msg::Seek(0));
    model.dispatch(Msg::Assume("latency".to_owned(), true));
    assert_eq!(crash_time(&model), Some(before));
}

#[test]
fn crash_and_restart_at_one_instant_stay_in_place_when_a_setting_changes() {
    let events = |model: &Model| {
        let trace = model.trace();
        Vec::from_iter(trace.events().map(|event| (trace.at(event), trace.node(event), trace.kind(event))))
    };
    for steps in 1..=6 {
        let mut model = opened(COMMIT);
        model.dispatch(Msg::Seek(0));
        (0..steps).for_each(|_| model.dispatch(Msg::Step));
        let node = events(&model).last().expect("an event").1;
        actions::apply(&mut model, &[Act::Crash(node)]);
        actions::apply(&mut model, &[Act::Restart(node)]);
        model.dispatch(Msg::ToEnd);
        let before = events(&model);
        // The network is reliable, so this setting has no effect.
        model.dispatch(Msg::Dial("reliable.loss".to_owned(), 1_000));
        assert_eq!(events(&model), before, "after {steps} steps");
    }
}

#[test]
fn link_and_saved_session_keep_the_protocol_and_the_displayed_moment() {
    let seen = |it: &Model| (it.title().to_owned(), it.trace().hash(), it.shown_now(), is_violated(it));
    let model = blocked();
    assert_eq!(seen(&restore(&save(&model)).expect("a session")), seen(&model));

    let route = Route::protocol_in(&screen::share(&model).fragment).expect("the link names the protocol");
    let (id, run) = (&route.id, route.link().expect("a link"));
    let mut other = opened(id);
    assert!(protocol::open_link(&mut other, &run));
    assert_eq!((seen(&other), other.notices.len()), (seen(&model), 0));
    undo::undo(&mut other);
    assert!(protocol::is_unchanged(&other));
    assert!(!protocol::open_link(&mut other, &run[..20]));
    assert!(!protocol::open_link(&mut opened("raft"), &run));
}

#[test]
fn protocols_share_no_session_with_lessons_or_the_sandbox() {
    let mut model = blocked();
    let hash = model.trace().hash();
    model.dispatch(Msg::Scene("in-doubt".to_owned()));
    assert!(protocol::current(&model).is_none() && model.spec().tape.actions().is_empty());

    let own = format!("{}\n// My own program.\n", scenes::sandbox::DEFAULT);
    model.open_sandbox();
    model.run_program(&own, true);
    for id in ["crdt", "paxos"] {
        protocol::open(&mut model, id).expect("a protocol");
    }
    model.open_sandbox();
    assert_eq!(model.program(), Some(own.as_str()));

    protocol::open(&mut model, COMMIT).expect("a protocol");
    assert_eq!(model.trace().hash(), hash);
    model.dispatch(Msg::Seed("77".to_owned()));
    assert!(protocol::is_at_end(&model));
    model.dispatch(Msg::Guide(LessonMsg::Show(true)));
    assert!(protocol::current(&model).is_none());
    assert_eq!(model.lesson_id(), "in-doubt");
}
