//! Tests *Pin this run*: the names and verdicts of both runs, their shared axis, and the address.

mod difference;

use lightcone_app::lab::pin::{self, Outcome, Summary};
use lightcone_app::lab::rules::{panel, predict};
use lightcone_app::lab::{address, dots, fit, protocol, scenario};
use lightcone_app::picture::{PictureCache, StackedPictures};
use lightcone_app::route::Route;
use lightcone_app::{CompareTarget, Comparing, Model, Msg, export, restore, save};
use lightcone_course::{protocols, scenes};
use lightcone_diagram::shape::{Font, Shape};
use lightcone_diagram::{BandKind, Stage};
use lightcone_engine::base::{Duration, NodeId};
use lightcone_engine::sim::Act;

use super::drawings;

fn settle(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 1_000 });
    }
}

fn open(model: &mut Model, fragment: &str) {
    address::open(model, &Route::protocol_in(fragment).expect("an address")).expect(fragment);
    settle(model);
}

fn visit(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    open(&mut model, fragment);
    model
}

fn pin(model: &mut Model) {
    assert!(pin::is_offered(model));
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
}

/// Opens a protocol, and taps a scenario, *Pin this run* and another scenario.
fn scenarios(id: &str, pinned: &str, current: &str) -> Model {
    let mut model = visit(&format!("#home/{id}"));
    scenario::choose(&mut model, pinned).expect("a scenario");
    pin(&mut model);
    scenario::choose(&mut model, current).expect("a scenario");
    model
}

fn summary(model: &Model) -> Summary {
    StackedPictures::default().pinned(model).expect("a pinned run").summary(model)
}

fn names(model: &Model) -> [String; 2] {
    summary(model).headings.map(|it| it.name)
}

fn outcomes(model: &Model) -> [Outcome; 2] {
    summary(model).headings.map(|it| it.outcome)
}

fn stages(model: &Model, width: f64) -> [Stage; 2] {
    let view = model.lab_view((width, 220.0));
    StackedPictures::default().stage(model, &mut PictureCache::default(), &view, 220.0).expect("a pinned run")
}

#[test]
fn three_taps_compare_a_run_with_and_without_fencing() {
    let model = scenarios("lease", "paused-holder", "fencing");
    assert_eq!(names(&model), ["Paused holder", "Fencing tokens"]);
    assert_eq!(outcomes(&model), [Outcome::Violated, Outcome::Harmless]);
    assert_eq!(
        summary(&model).difference,
        "First difference at 500 ms: Kourou sends “read” to Storage above, but sends “read, token 1” to Storage below."
    );
    for stage in stages(&model, 1_094.0) {
        assert!(stage.picture.bands.iter().any(|band| band.kind == BandKind::KeyState));
        assert!(stage.picture.labels.iter().any(|label| label.text == "first difference"));
    }
}

#[test]
fn three_taps_compare_a_lost_request_and_a_lost_reply() {
    let model = scenarios("request-retry", "lost-request", "lost-reply");
    assert_eq!(names(&model), ["Lost request", "Lost reply"]);
    assert_eq!(outcomes(&model), [Outcome::Holds, Outcome::Violated]);
    assert_eq!(
        summary(&model).difference,
        "First difference at 1.1 s: Vega receives “burn 1” from Kourou below, but it is lost above."
    );
    let swapped = scenarios("request-retry", "lost-reply", "lost-request");
    assert!(summary(&swapped).difference.ends_with("above, but it is lost below."));
}

#[test]
fn three_taps_compare_a_run_with_and_without_a_defence() {
    let mut model = visit("#home/request-retry");
    fit::flip(&mut model, "secure", false);
    pin(&mut model);
    assert_eq!(names(&model), ["“The network is secure” off", "The same run"]);
    let suggestions = summary(&model).suggestions;
    suggestions.iter().find(|it| it.name == "Tag and counter").expect("a defence").apply(&mut model);
    settle(&mut model);
    assert_eq!(names(&model), ["No defence", "Defence: Tag and counter"]);
    assert_eq!(outcomes(&model), [Outcome::Violated, Outcome::Holds]);
    assert_eq!(summary(&model).suggestions, []);
}

#[test]
fn names_give_the_setting_switch_action_or_seed_that_differs() {
    let changed = |start: &str, change: &dyn Fn(&mut Model)| {
        let mut model = visit(start);
        pin(&mut model);
        change(&mut model);
        settle(&mut model);
        names(&model)
    };
    let fence = |model: &mut Model| {
        let (owner, dial) = model.spec().find_dial("ghost.remedy").expect("a dial");
        let value = dial.parse(owner, "tokens-at-writes").expect("a choice");
        model.dispatch(Msg::Dial("ghost.remedy".to_owned(), value));
    };
    assert_eq!(
        changed("#home/lease/scenario=paused-holder", &fence),
        ["Paused holder · Fencing tokens: None", "Fencing tokens: On writes"]
    );
    assert_eq!(
        changed("#home/paxos", &|it| fit::flip(it, "reliable", false)),
        ["“The network is reliable” on", "“The network is reliable” off"]
    );
    assert_eq!(
        changed("#home/paxos", &|it| it.dispatch(Msg::Act(Act::Crash(NodeId(2))))),
        ["Healthy run", "Lyra crashes at 1 s"]
    );
    assert_eq!(changed("#home/raft", &|it| it.dispatch(Msg::Seed("77".into())))[1], "Seed 77");
}

#[test]
fn runs_with_the_same_dots_say_so() {
    let mut model = visit("#home/request-retry");
    pin(&mut model);
    // The timeout never expires in a healthy run.
    model.dispatch(Msg::Dial("thruster.timeout".to_owned(), Duration::secs(2).0 as i64));
    settle(&mut model);
    assert_eq!(summary(&model).difference, "No dot differs between the two runs.");
}

#[test]
fn current_run_stays_usable_and_reveals_no_difference_ahead() {
    let mut model = scenarios("request-retry", "lost-request", "lost-reply");
    let upper = stages(&model, 1_094.0)[0].picture.dots.len();
    model.dispatch(Msg::Seek(0));
    assert_eq!(summary(&model).difference, "No difference so far.");
    assert_eq!(outcomes(&model), [Outcome::Holds, Outcome::Open]);
    model.dispatch(Msg::Step);
    assert!(summary(&model).difference.starts_with("First difference"));
    let [above, below] = stages(&model, 1_094.0);
    assert_eq!(above.picture.dots.len(), upper);
    dots::tap(&mut model, below.picture.dots[0].event);
    panel::open(&mut model);
    assert!(panel::is_shown(&model) && panel::explained(&model).is_some());

    predict::set(&mut model, true);
    scenario::choose(&mut model, "idempotency-keys").expect("a scenario");
    settle(&mut model);
    assert!(predict::is_asking(&model) && !pin::is_on(&model));
    predict::set(&mut model, false);
    assert!(pin::is_on(&model));
}

#[test]
fn any_two_scenarios_share_one_axis_and_hide_their_routine_events() {
    for heading in protocols::headings() {
        let all = scenario::offered(&visit(&format!("#home/{}", heading.id)));
        for (pinned, current) in all.iter().zip(all.iter().cycle().skip(1)) {
            let mut model = scenarios(heading.id, &pinned.id, &current.id);
            let mut alone = visit(&format!("#home/{}/scenario={}", heading.id, pinned.id));
            alone.dispatch(Msg::ToEnd);
            let (is_drawn, case) = (dots::drawn_events(&alone), (heading.id, &pinned.id));
            assert!(summary(&model).difference.starts_with("First difference"), "{case:?}");
            for width in [374.0, 1_094.0] {
                let [above, below] = stages(&model, width).map(|stage| stage.picture);
                let axis = |it: &lightcone_diagram::Frame| (it.left, it.right, it.window, it.folds);
                assert!(axis(&above.frame) == axis(&below.frame), "{case:?} at {width}");
                assert!(!above.dots.is_empty(), "{case:?} at {width}");
                // A violating event has a mark even if it is routine.
                let is_marked = |event| alone.broken().iter().any(|mark| mark.event == event);
                let routine = above.dots.iter().find(|dot| !is_drawn(dot.event) && !is_marked(dot.event));
                assert_eq!(routine.map(|dot| &dot.name), None, "{case:?} at {width}");
                model.dispatch(Msg::StepBack);
            }
        }
    }
}

#[test]
fn address_and_saved_session_keep_the_pinned_run_until_it_is_unpinned() {
    let mut model = scenarios("raft", "leader-crashes", "two-of-five-crash");
    let route = address::shortest(&model).expect("an address");
    let shared = visit(&route.to_fragment());
    assert_eq!(summary(&shared), summary(&model));
    assert!(shared.others().is_empty() && dots::are_shown(&shared));
    assert_eq!(summary(&restore(&save(&model)).expect("a session")), summary(&model));
    // The command line reports on the current run.
    assert_eq!(address::resolve(&route).expect("a run").link.spec.tape, model.spec().tape);
    let title = export::picture(&model, None).title;
    assert!(names(&model).iter().all(|name| title.contains(name)), "{title}");

    pin(&mut model);
    assert_eq!((model.view.beside.rivals.len(), pin::is_current(&model)), (1, true));
    model.dispatch(Msg::Compare(Comparing::Stop));
    assert!(!pin::is_on(&visit(&address::shortest(&model).expect("an address").to_fragment())));

    let mut shared = shared;
    open(&mut shared, "#home/raft/scenario=old-leader");
    assert!(!pin::is_on(&shared) && !protocol::is_at_end(&shared));
}

#[test]
fn another_comparison_replaces_the_pinned_run_and_is_replaced_by_it() {
    let mut model = visit("#home/gossip");
    let view = model.view.clone();
    pin(&mut model);
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Written("7".to_owned()))));
    assert_eq!((pin::is_on(&model), model.others().len()), (false, 1));
    pin(&mut model);
    assert_eq!((pin::is_on(&model), model.others().len(), model.view.axis), (true, 0, view.axis));
    model.dispatch(Msg::Compare(Comparing::Stop));
    assert_eq!(model.view, view);
}

#[test]
fn drawing_can_be_pinned() {
    let mut model = drawings::opened("lanes A,B\nA -> B: order\nB -> A: receipt\n");
    pin(&mut model);
    drawings::lose(&mut model, "receipt");
    settle(&mut model);
    assert_eq!(names(&model), ["As drawn", "“receipt” to A lost"]);
    let lost = "A receives “receipt” from B above, but it is lost below.";
    assert!(summary(&model).difference.ends_with(lost));
    assert_eq!(stages(&model, 1_094.0).map(|stage| stage.picture.dots.len()), [4, 3]);
}

#[test]
fn saved_comparison_has_large_headings_the_first_difference_and_the_name_of_its_protocol() {
    let font_of = |model: &Model, wanted: &str| {
        let picture = export::picture(model, None);
        picture.layers.iter().flatten().flat_map(|it| &it.shapes).find_map(|(shape, _)| match shape {
            Shape::Text { text, font, .. } if text == wanted => Some(*font),
            _ => None,
        })
    };
    let mut model = scenarios("raft", "leader-crashes", "two-of-five-crash");
    let Summary { headings, difference, .. } = summary(&model);
    for it in headings {
        assert_eq!(font_of(&model, &format!("{} — {}", it.name, it.verdict)), Some(Font::Medium));
    }
    assert!(font_of(&model, &difference).is_some(), "{difference}");
    pin(&mut model);
    assert_eq!(font_of(&model, &summary(&model).difference), None, "a file asks for no change");

    assert_eq!(export::file_stem(&visit("#home/lease")), "lease");
    let scene = Model::new(scenes::OPENING);
    assert_eq!(export::file_stem(&scene), scene.scene().id);
}
