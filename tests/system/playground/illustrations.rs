//! Tests that the protocols' diagrams show how their protocols work, and keep a caption's evidence in view on a phone.

use lightcone_app::lab::{actions, clock, scenario};
use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, screen};
use lightcone_diagram::shape::{Font, Rect, Shape};
use lightcone_diagram::{BandKind, Hit, Label, Picture, Stage, Tone, View, Window};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Act, Widget};

use super::controls;
use crate::players::flaws::figures;

/// The size of the Lab's picture in a window of 1366 by 657 pixels.
const LAPTOP: (f64, f64) = (1096.0, 420.0);
/// Its size in a window of 390 by 664 pixels, during a scenario.
const PHONE: (f64, f64) = (374.0, 405.0);

fn opened(id: &str) -> Model {
    let mut model = controls::opened(id);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model
}

/// Opens a scenario, and steps on from its first key event.
fn stepped(id: &str, name: &str, steps: usize) -> Model {
    let mut model = opened(id);
    scenario::open(&mut model, name).expect("a scenario");
    (0..steps).for_each(|_| model.dispatch(Msg::Step));
    model
}

fn stage(model: &Model, size: (f64, f64)) -> Stage {
    PictureCache::default().stage(model, &model.lab_view(size), 0.0)
}

fn starting_with<'p>(picture: &'p Picture, start: &str) -> Vec<&'p str> {
    picture.labels.iter().map(|label| label.text.as_str()).filter(|text| text.starts_with(start)).collect()
}

fn label<'p>(picture: &'p Picture, text: &str) -> &'p Label {
    picture.labels.iter().find(|label| label.text == text).expect(text)
}

fn bands<'p>(picture: &'p Picture, name: &str) -> Vec<&'p str> {
    let states = picture.bands.iter().filter(|band| band.kind == BandKind::KeyState);
    states.filter_map(|band| band.name.strip_prefix(name)?.strip_prefix(": ")).collect()
}

#[test]
fn holder_of_a_lease_has_one_colour() {
    let model = opened("lease");
    let stage = stage(&model, LAPTOP);
    let (picture, trace) = (&stage.picture, model.trace());
    for (name, colour) in [("Kourou", 1), ("Svalbard", 2)] {
        let is_own = |node| trace.shown_name(node) == name;
        let bands = picture.bands.iter().filter(|band| band.name.contains(name)).map(|band| band.tone);
        let arrows = picture
            .arrows
            .iter()
            .filter(|it| is_own(trace.sender(it.message)) || is_own(trace.receiver(it.message)));
        let tones = Vec::from_iter(bands.chain(arrows.map(|arrow| arrow.tone)));
        assert!(
            tones.len() > 8 && tones.iter().all(|tone| *tone == Tone::conversation(colour)),
            "{name}: {tones:?}"
        );
    }
    let rows = stage.cards.iter().flat_map(|card| &card.view.rows);
    let coloured = rows.filter_map(|row| match &row.widget {
        Widget::Value(item) => Some((item.text.as_str(), item.colour?)),
        _ => None,
    });
    assert_eq!(Vec::from_iter(coloured), [("Kourou", 1), ("3", 1)]);
}

#[test]
fn lease_expires_at_the_time_that_its_label_gave() {
    let mut model = opened("lease");
    for size in [LAPTOP, PHONE] {
        label(&stage(&model, size).picture, "Kourou's lease expires at 14.7 s");
    }
    actions::apply(&mut model, &[Act::Pause(NodeId(1))]);
    model.dispatch(Msg::ToEnd);
    let (picture, trace) = (stage(&model, LAPTOP).picture, model.trace());
    let expiry = trace.events().find(|it| trace.label_word(*it) == "lease over").expect("an expiry");
    assert_eq!(trace.at(expiry).0 / 1_000_000, 14_700);
    assert_eq!(starting_with(&picture, "lease expires").len(), 1);
    assert_eq!(starting_with(&picture, "Kourou's lease"), [""; 0]);
}

#[test]
fn healthy_quorum_read_meets_an_old_and_a_new_version() {
    let mut model = opened("quorum-store");
    let picture = stage(&model, LAPTOP).picture;
    assert_eq!(["has 0", "has 1"].map(|reply| starting_with(&picture, reply).len()), [1, 2]);
    assert_eq!(bands(&picture, "Replica 3"), ["x=0", "version 51, x=1"]);
    label(&picture, "version 51: the clock in ms, plus 1");
    assert!(screen::caption(&model).text.starts_with("Bob read x=1"));

    // With write-back, a version counts the writes.
    model.dispatch(Msg::Dial("protocol.write-back".to_owned(), 1));
    let picture = stage(&model, LAPTOP).picture;
    assert!(picture.labels.iter().all(|label| !label.text.contains("the clock")));
}

#[test]
fn crdt_merge_shows_both_vectors_and_no_total_twice() {
    let picture = stage(&opened("crdt"), LAPTOP).picture;
    assert_eq!(
        bands(&picture, "Bo"),
        ["[0, 0, 0]", "[0, 1, 0]", "[1, 1, 0]", "[1, 1, 1]"].map(|it| format!("counts {it}"))
    );
    assert_eq!(starting_with(&picture, "max"), ["max([1, 1, 0], [1, 0, 1]) = [1, 1, 1]"]);
    assert_eq!(starting_with(&picture, "total 2").len(), 2);
    let duplicate = stage(&stepped("crdt", "duplicate", 2), LAPTOP).picture;
    assert_eq!(starting_with(&duplicate, "max"), ["max([1, 1, 0], [1, 0, 0]) = [1, 1, 0]"]);
}

#[test]
fn phone_explains_the_version_and_works_out_the_merge() {
    for (id, start, remark) in [
        ("quorum-store", "version 51:", "version 51: the clock in ms, plus 1"),
        ("crdt", "max", "max([1,1,0], [1,0,1]) = [1,1,1]"),
    ] {
        let picture = stage(&opened(id), PHONE).picture;
        let found = starting_with(&picture, start).concat().replace('\n', " ");
        assert_eq!(found, remark, "{:?}", starting_with(&picture, ""));
    }
}

#[test]
fn raft_has_numbered_logs_and_labels_routine_events_once() {
    let stage = stage(&opened("raft"), LAPTOP);
    assert_eq!(["ack", "heartbeat"].map(|word| starting_with(&stage.picture, word).len()), [1, 1]);
    assert!(starting_with(&stage.picture, "applies index").len() <= 1);
    let drawing = stage.draw();
    let card =
        figures(&drawing).find(|it| it.class == "node-card" && it.name.starts_with("Lyra")).expect("a card");
    let texts = Vec::from_iter(card.shapes.iter().filter_map(|(shape, _)| match shape {
        Shape::Text { text, font, .. } => Some((text.as_str(), *font)),
        _ => None,
    }));
    assert!(texts.ends_with(&[("1", Font::Cells), ("2", Font::Small), ("x=1", Font::Bold)]), "{texts:?}");
}

#[test]
fn on_a_phone_the_message_that_a_caption_is_about_is_labelled_at_its_arrow() {
    for (steps, key, message) in
        [(0, "never hears back", "Accept 1 Rome"), (2, "reports Rome", "Promise 2 (1, Rome)")]
    {
        let picture = stage(&stepped("paxos", "bo-adopts-rome", steps), PHONE).picture;
        let chip = label(&picture, message);
        let arrow = picture
            .arrows
            .iter()
            .find(|it| chip.hit == Some(Hit::Message(it.message, it.copy)))
            .expect(message);
        let distance = (picture.box_of(chip).middle().y - arrow.to.y).abs();
        assert!(distance < picture.frame.gap, "{message}: {distance}");
        assert!(!picture.box_of(label(&picture, key)).overlaps(Rect::around(arrow.to, (4.0, 4.0))), "{key}");
    }
}

#[test]
fn on_a_phone_a_verdict_shows_the_card_of_the_node_that_it_is_about() {
    for (model, name) in [(stepped("paxos", "bo-adopts-rome", 4), "Bo"), (opened("raft"), "Vega")] {
        assert_eq!(Vec::from_iter(stage(&model, PHONE).cards.into_iter().map(|card| card.view.name)), [name]);
    }
}

#[test]
fn entries_of_a_vector_follow_the_order_of_the_lanes() {
    for mut model in [opened("ntp"), stepped("raft", "old-leader", 0)] {
        clock::choose(&mut model, "vector".to_owned());
        let view = View { window: Some(Window::new(0.0, 5e8)), ..model.lab_view((3_000.0, 600.0)) };
        let (picture, trace) = (PictureCache::default().stage(&model, &view, 0.0).picture, model.trace());
        assert_ne!(picture.lanes[0].node, NodeId(0));
        // The run's first dot counts only itself.
        let first = picture.dots.iter().map(|dot| dot.event).min().expect("a dot");
        let entries = picture.lanes.iter().map(|lane| if lane.node == trace.node(first) { "1" } else { "0" });
        let expected = format!("[{}]", Vec::from_iter(entries).join(" "));
        assert_eq!(label(&picture, &expected).hit, Some(Hit::Event(first)));
        assert_eq!(screen::stamp(&model, first), expected);
    }
}
