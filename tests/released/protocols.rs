//! Checks that links and saved sessions of the Lab's protocols and running drawings open as the same runs.
//!
//! Only the protocol and the trace hash are compared. Verdicts, captions and displayed timestamps may change.

use std::assert_matches;
use std::collections::BTreeMap;

use lightcone_app::lab::{address, drawing, pin, protocol, scenario};
use lightcone_app::route::Route;
use lightcone_app::{self as app, ComparedRunSource, Model, Msg, Panel};
use lightcone_course::scenes::drawing::sequence::Answer;
use lightcone_course::scenes::drawing::sequence::answers::addressed;
use lightcone_engine::base::Duration;
use serde_json::json;

use crate::fixture::{assert_contains, lines, lines_since, split, text};

/// Opens a link of the form `#home/ID/v2:…` as the page does.
pub fn open(link: &str) -> Model {
    let route = Route::protocol_in(link).unwrap_or_else(|| panic!("{link} leads to no protocol"));
    let mut model = Model::new(lightcone_course::scenes::OPENING);
    address::open(&mut model, &route).unwrap_or_else(|why| panic!("{}: {why:?}", route.id));
    model
}

/// Plays `model` until it has reached its position.
pub fn settle(model: &mut Model) {
    while model.is_moving() {
        model.update(Msg::Tick { passed: Duration::secs(1), turns_most: 10_000 });
    }
}

/// Asserts that, once it has reached its position, `model` shows the protocol `id` with the trace hash `hash`.
#[track_caller]
fn assert_shows(model: &mut Model, id: &str, hash: &str) {
    settle(model);
    assert!(model.notices.is_empty(), "{id}: {:?}", model.notices);
    assert_eq!(protocol::current(model).map(|open| open.heading.id), Some(id));
    assert_eq!(model.trace().hash().to_string(), hash, "{id}");
}

/// The trace hash of the only recorded link whose run has changed, because TCP now doubles its timeout.
const CHANGED_BY_TCP: &str = "f261b70f095f996d42168bf2e2e9234a6080b6dcdf92dffc390909a0923c5486";

#[test]
fn link_whose_run_over_tcp_has_changed_keeps_its_settings_and_warns() {
    let line = lines("a2413604/protocol-links.txt").into_iter().find(|it| it.contains(CHANGED_BY_TCP));
    let line = line.expect("the link");
    let [id, _, link] = split(&line);
    let mut model = open(link);
    settle(&mut model);
    assert_eq!(protocol::current(&model).map(|open| open.heading.id), Some(id));
    assert_matches!(&model.notices[..], [it] if it.text.contains("differs from the run that was shared"));
    let run = model.spec();
    let released = json!({
        "assume": { "reliable": false },
        "dials": { "reliable.defence": 2, "reliable.loss": 200_000, "reliable.timeout": 500_000_000 },
    });
    assert_contains(&json!(run.settings()), &released, id);
    assert_eq!((run.seed.0, run.tape.actions().len()), (33, 0));
}

#[test]
fn shared_links_open_as_their_protocol_or_drawing_with_the_same_trace() {
    for line in lines_since("684979f7", "protocol-links.txt") {
        let [id, hash, link] = split(&line);
        if hash != CHANGED_BY_TCP {
            assert_shows(&mut open(link), id, hash);
        }
    }
}

#[test]
fn every_part_of_a_lab_address_keeps_its_meaning() {
    for line in lines_since("6c534545", "lab-addresses.txt") {
        let [id, hash, text, released] = split(&line);
        let mut model = open(text);
        // A scenario's run may be improved, so only its name is promised.
        if !text.contains("/scenario=") {
            assert_shows(&mut model, id, hash);
        }
        let view = match model.instrument() {
            Some(_) => "picture",
            None if model.page().is_open(Panel::World) => "map",
            None => "diagram",
        };
        let shown = json!({
            "scenario": scenario::active(&model).map(|it| it.id),
            "at": model.shown_now().0,
            "view": view,
            "all": model.page().is_open(Panel::Heartbeats),
            "title": address::title(&model),
            "presented": Route::protocol_in(text).expect("a protocol").is_presented,
        });
        assert_contains(&shown, &serde_json::from_str(released).expect("JSON"), text);
    }
}

#[test]
fn released_scenario_names_still_open() {
    for text in lines_since("6c534545", "addresses.txt") {
        let Some((_, name)) = text.split_once("/scenario=") else { continue };
        let route = Route::protocol_in(&text).expect("a protocol");
        assert_eq!(address::check(&route).err(), None, "{name}");
    }
}

#[test]
fn saved_sessions_are_restored_as_their_protocol_or_drawing_with_the_same_trace() {
    for line in lines_since("684979f7", "protocol-sessions.txt") {
        let [id, hash, session] = split(&line);
        assert_shows(&mut app::restore(session).unwrap_or_else(|bad| panic!("{id}: {bad}")), id, hash);
    }
}

#[test]
fn saved_session_keeps_the_runs_of_the_protocols_that_were_visited_before() {
    let storage: BTreeMap<String, String> =
        serde_json::from_str(&text("684979f7/local-storage.txt")).expect("JSON");
    let (_, record) = storage.iter().find(|(key, _)| key.starts_with("lightcone-session-")).expect("a tab");
    let mut model = app::restore(record.lines().last().expect("a session")).expect("it is restored");
    for line in lines("684979f7/visited-protocols.txt") {
        let [id, hash] = split(&line);
        protocol::open(&mut model, id).expect("a protocol");
        assert_shows(&mut model, id, hash);
    }
}

#[test]
fn links_keep_the_plans_of_their_drawings() {
    for line in lines_since("684979f7", "plans.txt") {
        let [link, released] = split(&line);
        let model = open(link);
        let plan = serde_json::to_value(&**drawing::current(&model).expect("a drawing")).expect("JSON");
        assert_contains(&plan, &serde_json::from_str(released).expect("JSON"), "plan");
    }
}

#[test]
fn links_keep_their_pinned_runs() {
    for line in lines_since("a2413604", "pinned-runs.txt") {
        let [turns, hash, link] = split(&line);
        let model = open(link);
        assert!(pin::is_on(&model) && !pin::is_current(&model), "{link}");
        let ComparedRunSource::Scene { seed, settings, tape, .. } = &model.view.beside.rivals[0].of else {
            panic!("{link} pins no simulated run");
        };
        let mut pinned = model.spec().anew();
        pinned.set(settings.clone()).expect("valid settings");
        (pinned.seed, pinned.tape) = (*seed, tape.clone());
        let mut engine = pinned.start();
        for _ in 0..turns.parse().expect("a number") {
            engine.step().expect("a step");
        }
        assert_eq!(engine.trace().hash().to_string(), hash, "{link}");
    }
}

#[test]
fn answers_in_a_diagram_keep_their_meaning() {
    let diagram = text("a2413604/answers.mmd");
    let answers = Vec::from_iter(diagram.lines().filter_map(addressed).filter_map(Answer::parse));
    assert_matches!(
        answers[..],
        [
            Answer::Handled(_),
            Answer::CanHappen(_),
            Answer::ChangesNothing(_),
            Answer::Assumes { is_on: false, .. }
        ]
    );
    let model = open(split::<2>(&lines("a2413604/plans.txt")[0])[0]);
    let plan = drawing::current(&model).expect("a drawing");
    assert_eq!(plan.sequence().expect("an imported diagram").text, diagram);
    assert_eq!(drawing::answers::problems(plan), [""; 0]);
}
