//! Tests when the rule panel is on screen, which dot it and the headline explain, and its part of the address.

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::rules::{self, panel};
use lightcone_app::lab::{address, dots, protocol, undo};
use lightcone_app::picture::PictureCache;
use lightcone_app::route::Route;
use lightcone_app::{Model, Msg, Selection, export, screen};
use lightcone_course::scenes;
use lightcone_diagram::Drawing;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{Act, EventKind};

const COMMIT: &str = "#home/two-phase-commit";

fn go_to(model: &mut Model, fragment: &str) {
    address::open(model, &Route::protocol_in(fragment).expect("an address")).expect("a valid address");
    play_out(model);
}

fn play_out(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 1_000 });
    }
}

fn on_phone(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    go_to(&mut model, fragment);
    model
}

fn on_laptop(fragment: &str) -> Model {
    let mut model = on_phone(fragment);
    panel::set_wide(&mut model, true);
    model
}

fn fragment(model: &Model) -> String {
    address::shortest(model).expect("a protocol").to_fragment()
}

/// Returns the `nth` receive event, counted from 0.
fn receive(model: &Model, nth: usize) -> EventId {
    let trace = model.trace();
    trace.events().filter(|event| trace.kind(*event) == EventKind::Receive).nth(nth).expect("a receive event")
}

fn sentence(model: &Model, event: EventId) -> String {
    rules::explain(model, event).expect("an explanation").sentence
}

/// Returns the events of the step that the panel explains.
fn explained(model: &Model) -> std::ops::Range<usize> {
    rules::explain(model, panel::explained(model).expect("a dot")).expect("an explanation").events
}

fn card_count(model: &Model, size: (f64, f64)) -> usize {
    PictureCache::default().stage(model, &model.lab_view(size), 0.0).cards.len()
}

#[test]
fn a_step_or_a_tap_opens_the_panel_on_a_laptop_until_the_user_closes_it() {
    let step: fn(&mut Model) = |model| model.dispatch(Msg::StepBack);
    let tap: fn(&mut Model) = |model| dots::tap(model, receive(model, 0));
    for gesture in [step, tap] {
        let (mut laptop, mut phone) = (on_laptop(COMMIT), on_phone(COMMIT));
        assert!(!panel::is_shown(&laptop));
        gesture(&mut laptop);
        gesture(&mut phone);
        assert_eq!((panel::is_shown(&laptop), panel::is_shown(&phone)), (true, false));

        panel::close(&mut laptop);
        gesture(&mut laptop);
        assert!(!panel::is_shown(&laptop));
        go_to(&mut laptop, "#home/paxos/healthy");
        gesture(&mut laptop);
        assert!(!panel::is_shown(&laptop));
        panel::open(&mut laptop);
        assert!(panel::is_shown(&laptop));
    }
}

#[test]
fn the_panel_replaces_the_cards_which_return_at_the_end_of_the_run() {
    for size in [(1_000.0, 400.0), (374.0, 380.0)] {
        let mut model = on_laptop(COMMIT);
        let shown = |model: &Model| (panel::is_shown(model), card_count(model, size) > 0);
        model.dispatch(Msg::StepBack);
        assert_eq!(shown(&model), (true, false));
        model.dispatch(Msg::ToEnd);
        assert_eq!(shown(&model), (false, true));
        let event = receive(&model, 0);
        dots::tap(&mut model, event);
        assert_eq!(shown(&model), (true, false));
        model.dispatch(Msg::Select(Selection::Nothing));
        assert_eq!(shown(&model), (false, true));

        panel::open(&mut model);
        assert_eq!(shown(&model), (true, false));
        model.dispatch(Msg::StepBack);
        model.dispatch(Msg::ToEnd);
        assert_eq!(shown(&model), (false, true));
    }
}

#[test]
fn the_legend_and_an_export_describe_the_cards_that_they_have() {
    let mut model = on_laptop("#home/raft/scenario=leader-crashes");
    model.dispatch(Msg::Step);
    let has_note = |drawing: Drawing| format!("{drawing:?}").contains("Dashed log entries");
    let notes = |model: &Model| {
        let on_screen = PictureCache::default().stage(model, &model.lab_view((1_000.0, 400.0)), 0.0).draw();
        (has_note(on_screen), has_note(export::picture(model, None)))
    };
    play_out(&mut model);
    assert_eq!(notes(&model), (false, true));
    panel::close(&mut model);
    assert_eq!(notes(&model), (true, true));
}

#[test]
fn the_panel_and_the_headline_explain_each_step() {
    let mut model = on_laptop(COMMIT);
    model.dispatch(Msg::Seek(0));
    let mut steps = 0;
    loop {
        model.dispatch(Msg::Step);
        if protocol::is_at_end(&model) {
            break;
        }
        let event = panel::explained(&model).expect("a dot");
        assert_eq!(model.trace().turn_of(event), model.position().turn);
        assert_eq!(screen::caption(&model).text, sentence(&model, event));
        steps += 1;
    }
    assert!(steps >= 5, "{steps} steps");
}

#[test]
fn a_tapped_dot_is_explained_until_it_is_compared_or_the_run_moves() {
    for mut model in [on_laptop(COMMIT), on_phone(COMMIT)] {
        let verdict = screen::caption(&model).text;
        let (first, second) = (receive(&model, 0), receive(&model, 3));
        dots::tap(&mut model, first);
        assert!(explained(&model).contains(&first.index()));
        assert_eq!(screen::caption(&model).text, sentence(&model, first));

        dots::tap(&mut model, second);
        assert!(explained(&model).contains(&second.index()));
        assert_eq!(screen::caption(&model).text, verdict);
        assert!(screen::selected_dots(&model).is_some_and(|says| says.contains("happened before")));

        model.dispatch(Msg::Select(Selection::Nothing));
        dots::tap(&mut model, first);
        model.dispatch(Msg::StepBack);
        assert!(!explained(&model).contains(&first.index()));
        assert_eq!(model.view.selection == Selection::Nothing, panel::is_shown(&model));
        model.dispatch(Msg::ToEnd);
        assert_eq!(screen::caption(&model).text, verdict);
    }
}

#[test]
fn a_changed_run_shows_its_verdict_instead_of_an_earlier_selection() {
    let mut model = on_laptop(COMMIT);
    let verdict = screen::caption(&model).text;
    model.dispatch(Msg::Seed("5".to_owned()));
    let event = receive(&model, 0);
    dots::tap(&mut model, event);
    undo::undo(&mut model);
    assert_eq!((screen::caption(&model).text, panel::is_shown(&model)), (verdict, false));
}

#[test]
fn a_key_event_keeps_its_caption_and_is_the_dot_explained() {
    let mut model = on_laptop("#home/paxos/scenario=bo-adopts-rome/rule");
    let key = lightcone_app::lab::scenario::key_events(&model).swap_remove(0);
    assert!(explained(&model).contains(&key.event.index()));
    dots::tap(&mut model, key.event);
    assert_eq!(screen::caption(&model).text, *key.caption);
    model.dispatch(Msg::Select(Selection::Nothing));
    let other = receive(&model, 0);
    dots::tap(&mut model, other);
    assert_eq!(screen::caption(&model).text, sentence(&model, other));
}

#[test]
fn a_handler_is_explained_before_the_crash_that_follows_it() {
    let mut model = on_laptop(COMMIT);
    let event = receive(&model, 0);
    let (turn, node) = (model.trace().turn_of(event), model.trace().node(event));
    edits::apply(&mut model, &Edit::Act(When::Event(event), Act::Crash(node)));
    play_out(&mut model);
    model.dispatch(Msg::Seek(turn - 1));
    model.dispatch(Msg::Step);
    let crash = model.trace().events().next_back().expect("the crash");
    assert_eq!(model.trace().kind(crash), EventKind::Crash);
    assert!(explained(&model).contains(&event.index()));
    dots::tap(&mut model, crash);
    assert!(screen::caption(&model).text.starts_with("Vega crashes."));
}

#[test]
fn the_list_of_all_rules_gives_way_to_the_next_step() {
    let mut model = on_laptop(&format!("{COMMIT}/rule"));
    panel::list_all(&mut model, true);
    model.dispatch(Msg::Pause);
    assert!(panel::lists_all(&model));
    model.dispatch(Msg::StepBack);
    assert!(!panel::lists_all(&model));
}

#[test]
fn the_address_carries_the_panel_and_its_dot() {
    let assert_carried = |model: &Model| {
        let seen = |it: &Model| (panel::is_shown(it), explained(it), screen::caption(it).text, fragment(it));
        assert_eq!(seen(&on_phone(&fragment(model))), seen(model));
    };
    let mut model = on_laptop(COMMIT);
    panel::open(&mut model);
    assert_eq!(fragment(&model), format!("{COMMIT}/rule"));
    assert_carried(&model);
    model.dispatch(Msg::StepBack);
    assert!(fragment(&model).ends_with("/rule"));
    assert_carried(&model);
    let event = receive(&model, 0);
    dots::tap(&mut model, event);
    assert_carried(&model);
    model.dispatch(Msg::ToEnd);
    assert_eq!(fragment(&model), format!("{COMMIT}/healthy"));

    go_to(&mut model, "#home/raft/scenario=old-leader/rule");
    assert_eq!(fragment(&model), "#home/raft/scenario=old-leader/rule");
    go_to(&mut model, "#home/raft/scenario=old-leader");
    assert!(!panel::is_shown(&model));
}
