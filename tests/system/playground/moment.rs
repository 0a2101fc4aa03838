//! Tests that the headline, the cards, the menus and the rule panel describe one moment, and that the axis shows it.

use lightcone_app::lab::moment::Moment;
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::rules::{self, panel};
use lightcone_app::lab::{actions, clock, dots, partition, protocol, scenario, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::{Model, Msg, Selection, screen};
use lightcone_diagram::{Stage, Window};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, Engine, EventKind, Widget};

use super::controls::{all, opened};

const LAPTOP: (f64, f64) = (1096.0, 420.0);
/// The size of the picture beside the rule panel.
const BESIDE_PANEL: (f64, f64) = (700.0, 420.0);

fn stage(model: &Model, size: (f64, f64)) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(size), 0.0)
}

fn play(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
    }
}

fn at_first_key(protocol: &str, id: &str) -> Model {
    let mut model = opened(protocol);
    scenario::open(&mut model, id).expect("a scenario");
    play(&mut model);
    model
}

fn at_verdict(protocol: &str, id: &str) -> Model {
    let mut model = at_first_key(protocol, id);
    while !protocol::is_at_verdict(&model) {
        model.dispatch(Msg::Step);
    }
    model
}

fn first(model: &Model, kind: EventKind) -> EventId {
    model.trace().events().find(|event| model.trace().kind(*event) == kind).expect("an event of that kind")
}

fn has_label(stage: &Stage, start: &str) -> bool {
    stage.picture.labels.iter().any(|label| label.text.starts_with(start))
}

/// Returns whether each value on the cards, other than a clock or a timer, is one that its node has in `engine`.
fn shows_state_of(stage: &Stage, engine: &Engine) -> bool {
    let expected = engine.cards(engine.now());
    stage.cards.iter().all(|card| {
        let own = &expected[card.view.node.index()].rows;
        card.view.rows.iter().all(|row| match &row.widget {
            Widget::Clock(_) | Widget::Timer(_) => true,
            // A lease's picture chooses its own colours.
            Widget::Value(item) => {
                own.iter().any(|it| matches!(&it.widget, Widget::Value(other) if other.text == item.text))
            }
            widget => own.iter().any(|it| it.widget == *widget),
        })
    })
}

fn replayed_to(model: &Model, event: EventId) -> Engine {
    let mut engine = model.spec().start();
    while engine.trace().len() <= event.index() {
        if engine.follow_tape() != Ok(true) {
            engine.step().expect("the run reaches the event");
        }
    }
    engine
}

/// Checks the four views while the diagram shows `window`. The rule panel must be closed, since it hides the cards.
fn assert_one_moment(model: &Model, window: Option<Window>, place: &str) {
    let (moment, trace, headline) = (Moment::of(model), model.trace(), screen::caption(model));
    let place = format!("{place}, {moment:?}, {headline:?}");
    let explained = panel::explained(model);
    let step = explained.and_then(|event| rules::explain(model, event));
    let is_explained = |event: EventId| step.as_ref().is_some_and(|it| it.events.contains(&event.index()));
    let keys = scenario::key_events(model);
    let is_red = headline.is_failure && !protocol::is_blocked(model);
    let mut past = None;
    match moment {
        Moment::Selected(event) => {
            let is_of_key = keys.iter().any(|key| *key.caption == headline.text && is_explained(key.event));
            assert!(is_explained(event), "{place}");
            assert!(is_of_key || step.as_ref().is_some_and(|it| it.sentence == headline.text), "{place}");
            past = Some(replayed_to(model, event));
        }
        Moment::Violation(event) => {
            assert!(is_explained(event) && headline.text.contains(" is violated"), "{place}");
            past = Some(replayed_to(model, event));
        }
        Moment::Key(ref key) => assert!(is_explained(key.event) && headline.text == *key.caption, "{place}"),
        Moment::Now => {
            let (is_drawn, turn) = (dots::drawn_events(model), |event| trace.turn_of(event));
            assert_eq!(explained.map(turn), trace.events().rfind(|it| is_drawn(*it)).map(turn), "{place}");
            assert!(!(is_red && protocol::is_at_stop(model)), "{place}");
        }
        Moment::Question | Moment::Predicted(_) => unreachable!("Predict is off"),
    }
    let engine = past.as_ref().unwrap_or(model.engine());

    let mut view = model.lab_view(LAPTOP);
    view.window = window;
    let stage = PictureCache::default().stage(model, &view, 0.0);
    assert!(!stage.cards.is_empty() && shows_state_of(&stage, engine), "{place}");
    let needs_label = window.is_some() || !shows_state_of(&stage, model.engine());
    assert!(!needs_label || has_label(&stage, "State at"), "{place}");

    let (when, engine) = match moment {
        Moment::Selected(event) => (When::Event(event), engine),
        _ => (When::Now, model.engine()),
    };
    let leader = protocol::current(model).expect("a protocol").leader(engine);
    for node in NodeId::first(engine.setup().nodes.len()) {
        let alone = &partition::around(model, node, when)[0].label;
        assert_eq!(alone.contains("(leader)"), leader == Some(node), "{place}: {alone}");
    }
}

#[test]
#[ignore = "slow"]
fn four_views_agree_while_the_user_steps_taps_and_drags_through_each_scenario() {
    let mut state = 143_u64;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    for (id, healthy) in all() {
        for heading in scenario::offered(&healthy) {
            let mut model = at_first_key(id, &heading.id);
            let mut gestures = vec![Msg::Step; scenario::key_events(&model).len()];
            gestures.extend([Msg::ToEnd, Msg::StepBack]);
            for (index, gesture) in gestures.into_iter().enumerate() {
                let place = format!("{id}/{} after {index} gestures", heading.id);
                let is_drawn = dots::drawn_events(&model);
                let drawn = Vec::from_iter(model.trace().events().filter(|event| is_drawn(*event)));
                let dragged = Window::new(0.0, model.shown_now().0 as f64 * (1 + below(8)) as f64 / 10.0);
                assert_one_moment(&model, (below(2) == 0 && dragged.to > 0.0).then_some(dragged), &place);
                if below(2) == 0 {
                    // The dot stays selected during the next gesture.
                    model.dispatch(Msg::Select(Selection::Nothing));
                    dots::tap(&mut model, drawn[below(drawn.len())]);
                    assert_one_moment(&model, None, &place);
                }
                model.dispatch(gesture);
            }
        }
    }
}

#[test]
fn partition_menu_names_the_leader_at_its_dot() {
    let model = at_verdict("raft", "leader-crashes");
    let (trace, crash) = (model.trace(), first(&model, EventKind::Crash));
    let before_crash = trace.previous(crash).expect("an event of the leader");
    let leaders = |when| {
        let labels = NodeId::first(3).map(|node| partition::around(&model, node, when).remove(0).label);
        Vec::from_iter(labels.map(|label| label.contains("(leader)")))
    };
    assert_eq!(leaders(When::Event(before_crash)), [true, false, false]);
    assert_eq!(leaders(When::Now), [false, true, false]);
}

#[test]
fn rule_panel_explains_the_step_that_the_verdict_reports() {
    for (protocol, id, title) in
        [("lease", "paused-holder", "Storage receives Write"), ("lease", "fencing", "Storage receives Write")]
    {
        let model = at_verdict(protocol, id);
        let step = rules::explain(&model, panel::explained(&model).expect("a dot")).expect("an explanation");
        assert_eq!(step.title, title, "{id}");
    }
}

#[test]
fn undo_returns_to_the_verdict_and_keeps_it_once_nothing_is_left_to_undo() {
    for (protocol, id, other) in
        [("two-phase-commit", "coordinator-crashes", "abort-alone"), ("lease", "paused-holder", "fencing")]
    {
        let mut model = at_verdict(protocol, id);
        let seen = |model: &Model| (model.shown_now(), screen::caption(model).text);
        let before = seen(&model);
        scenario::choose(&mut model, other).expect("a scenario");
        undo::undo(&mut model);
        assert_eq!(seen(&model), before);
        undo::undo(&mut model);
        let healthy = seen(&model);
        assert!(!undo::is_possible(&model));
        undo::undo(&mut model);
        assert_eq!(seen(&model), healthy);
    }
}

#[test]
fn only_a_panel_that_the_user_has_opened_appears_in_present() {
    let mut model = at_first_key("paxos", "bo-adopts-rome");
    panel::set_wide(&mut model, true);
    model.dispatch(Msg::Step);
    assert!(panel::is_shown(&model));
    panel::set_presented(&mut model, true);
    model.dispatch(Msg::Step);
    assert!(!panel::is_shown(&model));
    panel::open(&mut model);
    model.dispatch(Msg::StepBack);
    assert!(panel::is_shown(&model));
}

#[test]
fn narrow_picture_says_that_timestamps_count_the_dots_outside_it() {
    let mut model = at_first_key("raft", "leader-crashes");
    clock::choose(&mut model, "vector".to_owned());
    model.dispatch(Msg::Step);
    model.dispatch(Msg::Step);
    panel::open(&mut model);
    for width in [380.0, 430.0, 600.0, 700.0] {
        assert!(has_label(&stage(&model, (width, 420.0)), "Dots outside this view count too"), "{width}");
    }
}

#[test]
fn first_steps_of_a_run_that_misses_its_deadline_are_spread_out() {
    let mut model = opened("paxos");
    for name in ["Vega", "Lyra"] {
        let node = NodeId::first(5).find(|node| model.shown_name(*node) == name).expect(name);
        edits::apply(&mut model, &Edit::Act(When::Start, Act::Crash(node)));
    }
    model.dispatch(Msg::ToEnd);
    assert!(protocol::is_blocked(&model));
    model.dispatch(Msg::Seek(0));
    (0..8).for_each(|_| model.dispatch(Msg::Step));
    let frame = stage(&model, LAPTOP).picture.frame;
    let share = (frame.x(model.shown_now().0 as f64) - frame.left) / (frame.right - frame.left);
    assert!((0.35..=1.0).contains(&share), "{share}");
}

/// Pauses the server at its first execution, and resumes it once the client's retries have queued up.
fn resumed_after_retries() -> Model {
    let mut model = opened("request-retry");
    let event = first(&model, EventKind::Receive);
    let server = model.trace().node(event);
    edits::apply(&mut model, &Edit::Act(When::Event(event), Act::Pause(server)));
    play(&mut model);
    actions::apply(&mut model, &[Act::Resume(server)]);
    play(&mut model);
    model
}

#[test]
fn only_the_steps_that_execute_a_request_have_a_flame() {
    let model = resumed_after_retries();
    let view = model.lab_view(LAPTOP);
    let flames = lightcone_app::StagingCache::default().staging(&model, &view).flames;
    let trace = model.trace();
    for kind in [EventKind::Pause, EventKind::Resume] {
        assert!(!flames.contains(&first(&model, kind)), "{kind:?}");
    }
    assert!(trace.events().filter(|it| trace.label_word(*it) == "burned").all(|it| flames.contains(&it)));
}

#[test]
fn deduplicated_request_has_no_flame() {
    let model = at_verdict("request-retry", "idempotency-keys");
    let flames = lightcone_app::StagingCache::default().staging(&model, &model.lab_view(LAPTOP)).flames;
    let trace = model.trace();
    let is_request = |it: &EventId| trace.kind(*it) == EventKind::Receive && trace.label(*it) == "burn 1";
    let has_flame = trace.events().filter(is_request).map(|it| flames.contains(&it));
    assert_eq!(Vec::from_iter(has_flame), [true, false]);
}

#[test]
fn vertical_diagram_names_the_moment_of_its_cards() {
    let mut model = at_verdict("failover", "split-brain");
    model.view.look.is_vertical = true;
    for size in [LAPTOP, (374.0, 405.0)] {
        let stage = stage(&model, size);
        let picture = &stage.picture;
        let label = picture.labels.iter().find(|it| it.text == "State at 9 s").expect("a label");
        let at = picture.frame.turned(label.at);
        assert!(picture.frame.is_vertical && at.x < size.0 && at.y < size.1, "{at:?} in {size:?}");
        assert!(
            stage.cards.iter().all(|card| card.at.y + card.extent().1 + 8.0 <= at.y),
            "{at:?} in {size:?}"
        );
    }
}

#[test]
fn resume_stands_at_its_time_although_many_steps_follow_at_once() {
    let mut model = resumed_after_retries();
    for gesture in [Msg::Pause, Msg::ToEnd] {
        model.dispatch(gesture);
        let (picture, resume) = (stage(&model, BESIDE_PANEL).picture, first(&model, EventKind::Resume));
        let dot = picture.dots.iter().find(|dot| dot.event == resume).expect("the resume");
        let own = picture.frame.x(model.trace().at(resume).0 as f64);
        assert!((dot.at.x - own).abs() <= 28.0, "{} instead of {own}", dot.at.x);
    }
}
