//! Tests persistent state: links to an exact state, saved sessions, and the state of previously visited
//! scenes.

use std::assert_matches;

use super::*;

#[test]
fn shared_link_restores_the_exact_run_and_view() {
    let mut model = crossing();
    model.dispatch(Msg::Act(Act::Drop(screen::in_flight(&model)[1].name)));
    steps(&mut model, 2);
    model.dispatch(Msg::Select(Selection::Event(lightcone_engine::base::EventId(1))));
    model.dispatch(Msg::ViewAs(ViewAs::Node(BOB, Sight::CouldKnow)));
    let share = screen::share(&model);
    assert!(share.fragment.len() < 2_000, "{} characters", share.fragment.len());
    let opened =
        Model::open(Link::parse(&format!("https://example.org/course/{}", share.fragment)).expect("a link"));
    assert_eq!((hash(&opened), opened.position()), (hash(&model), model.position()));
    assert_eq!(opened.view, model.view);
    assert!(opened.notices.is_empty(), "{:?}", opened.notices);
    // A different hash means that the scene has changed since the link was made. The current version of the
    // run is shown with a notice.
    let old =
        Model::open(Link { hash: "12345678".to_owned(), ..Link::parse(&share.fragment).expect("a link") });
    assert_eq!(hash(&old), hash(&model));
    assert!(format!("{:?}", old.notices).contains("differs"), "{:?}", old.notices);
}

#[test]
fn invalid_link_opens_a_dialog_and_leaves_the_session_unchanged() {
    let mut model = crossing();
    let before = hash(&model);
    let good = screen::share(&model).fragment;
    for bad in [
        "#v1:",
        "#v9:AAAA",
        "nonsense",
        &good[..good.len() - 3],
        &format!("{good}A"),
        &"#v1:A".repeat(20_000),
    ] {
        model.dispatch(Msg::Close);
        model.dispatch(Msg::Open(bad.to_owned()));
        assert_matches!(&model.dialog, Some(Dialog::BadLink(why)) if why.len() > 20, "{bad:.40}");
        assert_eq!(hash(&model), before);
    }
}

#[test]
fn saved_session_restores_its_position_and_branches() {
    let mut model = crossing();
    let names: Vec<_> = screen::in_flight(&model).into_iter().map(|flight| flight.name).collect();
    model.dispatch(Msg::Act(Act::Drop(names[0])));
    model.dispatch(Msg::StepBack);
    model.dispatch(Msg::Act(Act::Drop(names[1])));
    model.dispatch(Msg::Step);
    let kept = app::save(&model);
    let restored = app::restore(&kept).expect("what was kept");
    assert_eq!((hash(&restored), restored.position()), (hash(&model), model.position()));
    assert_eq!(restored.history().branches().len(), 2);
    assert_eq!(app::save(&restored), kept);
    for bad in ["", "lightcone-session-1:", "lightcone-session-1:!!", &kept[..kept.len() / 2]] {
        assert!(app::restore(bad).is_err(), "{bad:.40}");
    }
}

#[test]
fn returning_to_a_scene_restores_its_state() {
    let mut model = crossing();
    let before = hash(&model);
    let other = scenes::ALL.iter().find(|scene| scene.id != "crossed-letters").expect("a second scene");
    model.dispatch(Msg::Scene(other.id.to_owned()));
    assert_eq!(model.scene().id, other.id);
    model.dispatch(Msg::Scene("crossed-letters".to_owned()));
    assert_eq!(hash(&model), before);
}

#[test]
fn link_to_a_step_past_the_end_of_the_run_opens_the_last_step_with_a_notice() {
    let mut model = letters();
    steps(&mut model, 3);
    let mut link = model.link();
    link.position.turn += 1_000;
    let opened = Model::open(Link::parse(&link.write()).expect("a link"));
    assert!(
        opened.notices.iter().any(|notice| notice.text.contains("ends before the step")),
        "{:?}",
        opened.notices
    );
    steps(&mut model, 1_000);
    assert_eq!(hash(&opened), hash(&model), "it stands at the end");
}

#[test]
#[ignore = "slow"]
fn link_that_is_too_expensive_to_replay_pauses_with_a_notice() {
    let mut spec = scenes::RunSpec::of(scenes::find("telemetry").expect("a scene"));
    let mut settings = lightcone_engine::sim::Settings::default();
    for fault in ["reliable", "secure"] {
        settings.assume.insert(fault.to_owned(), false);
    }
    for (dial, value) in
        [("reliable.duplicate", 1_000_000), ("secure.replay", 1_000_000), ("secure.again", 1_000_000)]
    {
        settings.dials.insert(dial.to_owned(), value);
    }
    spec.set(settings).expect("they can be set");
    let link = Link {
        spec,
        position: Position { turn: 1_684_324, actions: 0 },
        ..Model::new(scenes::OPENING).link()
    };
    let mut model = Model::opening(link);
    assert!(model.is_moving(), "it is on its way");
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::ZERO, turns_most: 2_000 });
    }
    assert!(
        model.notices.iter().any(|notice| notice.text.contains("loading paused at step")),
        "{:?}",
        model.notices
    );
    assert!(model.trace().len() < 150_000, "{} events", model.trace().len());
}
