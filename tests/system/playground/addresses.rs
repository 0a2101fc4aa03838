//! Tests that a protocol's address carries its run, step, view and title to another browser.

mod undoing;

use lightcone_app::instrument::InstrumentMsg;
use lightcone_app::lab::address::{self, OpenError};
use lightcone_app::lab::{fit, protocol, scenario, undo};
use lightcone_app::route::{ProtocolRoute, ProtocolRun, Route};
use lightcone_app::{Model, Msg, PageMsg, Panel, Selection, restore, save, screen};
use lightcone_course::{protocols, scenes};
use lightcone_engine::base::{Duration, EventId};

pub(super) fn open(model: &mut Model, fragment: &str) -> Result<(), OpenError> {
    let opened = address::open(model, &Route::protocol_in(fragment).expect("a protocol's address"));
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 1_000 });
    }
    opened
}

pub(super) fn visit(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    open(&mut model, fragment).unwrap_or_else(|why| panic!("{fragment}: {why:?}"));
    model
}

pub(super) fn fragment(model: &Model) -> String {
    address::shortest(model).expect("a protocol").to_fragment()
}

/// Asserts that the address of `model` shows the same in a new browser and after a reload, and stays the same.
#[track_caller]
pub(super) fn assert_carried(model: &Model) {
    let seen = |it: &Model| {
        let panels = [Panel::World, Panel::Heartbeats].map(|panel| it.page().is_open(panel));
        let picture = (it.view.clone(), it.instrument().cloned(), panels, address::title(it).to_owned());
        (
            it.trace().hash(),
            it.shown_now(),
            protocol::properties(it),
            picture,
            it.notices.clone(),
            fragment(it),
        )
    };
    let address = fragment(model);
    assert_eq!(seen(&visit(&address)), seen(model));
    let mut reloaded = restore(&save(model)).expect("a session");
    open(&mut reloaded, &address).expect("its own address");
    assert_eq!(seen(&reloaded), seen(model));
    assert_eq!(undo::is_possible(&reloaded), undo::is_possible(model), "{address}");
}

#[test]
fn each_protocol_has_a_short_address_until_it_is_changed() {
    for heading in protocols::headings() {
        let short = format!("#home/{}/healthy", heading.id);
        let mut model = visit(&format!("#home/{}", heading.id));
        assert_eq!(fragment(&model), short);
        fit::flip(&mut model, "reliable", false);
        model.dispatch(Msg::ToEnd);
        assert_carried(&model);
        model.dispatch(Msg::Reset);
        assert_eq!(fragment(&model), short);
    }
}

#[test]
fn every_step_of_a_scenario_has_an_address_that_gives_away_no_later_verdict() {
    let start = "#home/two-phase-commit/scenario=coordinator-crashes";
    let mut model = visit(start);
    assert_eq!(fragment(&model), start);
    while !protocol::is_at_end(&model) {
        assert_carried(&model);
        assert!(!protocol::is_blocked(&model));
        model.dispatch(Msg::Step);
    }
    assert_carried(&model);
    let visitor = visit(&fragment(&model));
    assert!(protocol::is_blocked(&visitor) && scenario::active(&visitor).is_some());
}

#[test]
fn address_carries_the_view_the_title_and_a_time_between_two_steps() {
    let mut model = visit("#home/raft");
    address::set_title(&mut model, " Who leads? ");
    model.dispatch(Msg::Page(PageMsg::Open(Panel::Heartbeats)));
    model.dispatch(Msg::Page(PageMsg::Open(Panel::World)));
    assert_eq!(fragment(&model), "#home/raft/view=map/all/title=Who%20leads%3F");
    assert_carried(&model);

    let picture = model.offered_instruments()[0].kind;
    model.dispatch(Msg::Instrument(InstrumentMsg::Show(Some(picture))));
    model.dispatch(Msg::Select(Selection::Event(EventId(3))));
    assert_carried(&model);

    for msg in [Msg::Run, Msg::Tick { passed: Duration::millis(1_234), turns_most: 1_000 }, Msg::Pause] {
        model.dispatch(msg);
    }
    assert!(fragment(&model).contains("/at="));
    assert_carried(&model);

    open(&mut model, "#home/ntp").expect("a protocol");
    assert_eq!(fragment(&model), "#home/ntp/healthy");
}

#[test]
fn only_a_bare_address_keeps_the_readers_own_run() {
    let mut model = visit("#home/two-phase-commit");
    fit::flip(&mut model, "reliable", false);
    let own = model.spec().tape;
    let settings = model.settings();
    open(&mut model, "#home/two-phase-commit").expect("a protocol");
    assert_eq!(model.settings(), settings);
    open(&mut model, "#home/two-phase-commit/title=Why").expect("a protocol");
    assert!(protocol::is_unchanged(&model));
    undo::undo(&mut model);
    assert_eq!((model.settings(), model.spec().tape), (settings, own));
}

#[test]
fn address_of_a_drawing_carries_its_faults_and_step() {
    let mut model = super::drawings::opened(include_str!("drawings/checkout.txt"));
    assert_carried(&model);
    fit::flip(&mut model, "reliable", false);
    model.dispatch(Msg::ToEnd);
    model.dispatch(Msg::StepBack);
    address::set_title(&mut model, "<b>What next?</b>");
    assert_carried(&model);
    assert_eq!(screen::share(&model).fragment, fragment(&model));
}

#[test]
fn invalid_address_changes_no_run() {
    let mut model = visit("#home/two-phase-commit/scenario=coordinator-crashes");
    let before = fragment(&model);
    for part in ["scenario=nothing", "view=table", "at=5", "v2:AAAA", "v9:AAAA"] {
        assert!(open(&mut model, &format!("#home/two-phase-commit/{part}")).is_err(), "{part}");
        assert_eq!(fragment(&model), before);
    }
    let lease = address::with_link(&visit("#home/lease")).expect("a protocol").to_fragment();
    for other in ["#home/raft/scenario=nothing", "#home/raft/v2:AAAA", &lease[..lease.len() - 9]] {
        assert!(open(&mut model, other).is_err(), "{other}");
        assert_eq!(fragment(&model), before, "{other}");
    }
}

#[test]
fn a_time_beyond_the_next_step_is_clamped() {
    let mut model = visit("#home/two-phase-commit");
    model.dispatch(Msg::Seek(2));
    let link = address::with_link(&model).expect("a protocol").link().expect("a link");
    let visitor = visit(&format!("#home/two-phase-commit/{}/at={}", &link[1..], u64::MAX));
    assert_eq!(Some(visitor.shown_now()), model.engine().next_at());
}

#[test]
fn an_address_is_too_long_exactly_if_its_link_would_be_refused() {
    for length in [65_535, 65_536] {
        let route =
            ProtocolRoute { run: Some(ProtocolRun::Link("A".repeat(length))), ..ProtocolRoute::bare("raft") };
        let refusal = lightcone_app::Link::parse(&route.link().expect("a link"));
        assert_eq!(address::is_too_long(&route), matches!(refusal, Err(lightcone_app::BadLink::TooLong(_))));
    }
}
