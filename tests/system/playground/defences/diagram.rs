//! Tests what the Lab's diagram shows and says while a defence resends, rejects or delays messages.

use std::assert_matches;

use lightcone_app::lab::rules::{self, panel};
use lightcone_app::lab::{defence, fit, protocol};
use lightcone_app::picture::PictureCache;
use lightcone_app::screen::{self, Inspector};
use lightcone_app::{Model, Msg, Selection};
use lightcone_course::protocols;
use lightcone_diagram::{ArrowKind, Picture, Window};
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::Outcome;
use lightcone_faults::{defences, fates};

use crate::playground::dots::{assert_matches_picture, on_laptop, opened, whole_run};
use crate::playground::drawings;
use crate::seeds::one_in;

const CHECKOUT: &str = include_str!("../drawings/checkout.txt");

/// Turns off the switch of `fault`, and chooses the defence `id`.
fn defended(mut model: Model, fault: &str, id: &str) -> Model {
    fit::flip(&mut model, fault, false);
    let menu = defences::of(fault).expect("a menu");
    let index = menu.defences.iter().position(|it| it.id == id).expect("a defence");
    defence::choose(&mut model, fault, index as i64 + 1);
    model.dispatch(Msg::ToEnd);
    assert!(defence::chosen(&model.spec(), fault).is_some(), "{fault}: {id}");
    model
}

fn first_with(model: &Model, effect: &str) -> MessageId {
    model.trace().fates().find(|it| it.effect == effect).expect(effect).message
}

fn labels(picture: &Picture, text: &str) -> usize {
    picture.labels.iter().filter(|it| it.text.ends_with(text)).count()
}

/// Checks the timestamps and the arrows of the run that `open` returns, under each defence.
fn assert_follows_under_each_defence(name: &str, open: &dyn Fn() -> Model) {
    for menu in &defences::ALL {
        for defence in menu.defences {
            let run = format!("{name}, {}, {}", menu.fault, defence.id);
            let mut model = defended(open(), menu.fault, defence.id);
            let picture = whole_run(&model, &mut PictureCache::default());
            for message in model.trace().message_ids() {
                let arrows = Vec::from_iter(picture.arrows.iter().filter(|it| it.message == message));
                let crosses = arrows.iter().filter(|it| it.kind == ArrowKind::Lost).count();
                let was_lost = model.trace().fate(message).iter().any(|it| {
                    it.outcome == Outcome::Lost && it.copy == 0 && it.effect != fates::DUPLICATE_DISCARDED
                });
                let expected = usize::from(was_lost && !arrows.is_empty());
                assert_eq!(crosses, expected, "{run}: {arrows:?}");
            }
            assert_matches_picture(&mut model, 0.5, &run);
        }
    }
}

#[test]
fn timestamps_follow_from_the_picture_and_only_first_losses_have_a_cross() {
    assert_follows_under_each_defence("snapshot", &|| opened("snapshot"));
    assert_follows_under_each_defence("checkout", &|| drawings::opened(CHECKOUT));
}

#[test]
#[ignore = "slow"]
fn timestamps_follow_from_the_picture_of_every_protocol_under_every_defence() {
    for heading in one_in(4, 0, protocols::headings()) {
        assert_follows_under_each_defence(heading.id, &|| opened(heading.id));
    }
}

#[test]
fn a_resend_starts_at_the_original_dot_and_is_no_duplicate() {
    let model = defended(opened("snapshot"), "reliable", "tcp");
    let (message, picture) = (first_with(&model, fates::LOSS), on_laptop(&model));
    let arrow = |kind| picture.arrows.iter().find(|it| (it.message, it.kind) == (message, kind)).unwrap();
    assert_eq!(arrow(ArrowKind::Lost).from, arrow(ArrowKind::Arrived).from);
    assert!(labels(&picture, "resent") > 0);
    assert_eq!(labels(&picture, "duplicate"), 0);
    let spoken = whole_run(&model, &mut PictureCache::default());
    assert!(spoken.arrows.iter().any(|it| it.message == message && it.name.contains("; resent, received")));
}

#[test]
fn a_resend_keeps_its_arrow_in_a_range_that_begins_after_the_loss() {
    let mut model = defended(opened("snapshot"), "reliable", "tcp");
    let message = first_with(&model, fates::LOSS);
    let arrival = model.trace().first_arrival(message).expect("the resend arrives");
    let at = model.trace().at(arrival).0 as f64;
    let assert_drawn = |model: &Model, cache: &mut PictureCache| {
        let mut view = model.lab_view((1096.0, 420.0));
        view.window = Some(Window::new(at - 1e6, at + 1e6));
        assert!(cache.stage(model, &view, 0.0).picture.arrows.iter().any(|it| it.received == Some(arrival)));
    };
    assert_drawn(&model, &mut PictureCache::default());
    // The index sees the loss before the resend only if it follows the run.
    let mut cache = PictureCache::default();
    model.dispatch(Msg::Seek(0));
    while !protocol::is_at_end(&model) {
        model.dispatch(Msg::Step);
        whole_run(&model, &mut cache);
    }
    assert_drawn(&model, &mut cache);
}

#[test]
fn no_caption_says_that_a_message_never_arrives_while_its_sender_resends() {
    // Paxos ends before its last lost message is resent.
    for model in [drawings::opened(CHECKOUT), opened("paxos")] {
        let mut model = defended(model, "reliable", "retransmit");
        model.dispatch(Msg::Seek(0));
        let mut captions = String::new();
        while !protocol::is_at_end(&model) {
            model.dispatch(Msg::Step);
            captions += &screen::caption(&model).text;
        }
        assert!(captions.contains("resent") && !captions.contains("never"), "{captions}");
    }
}

#[test]
fn a_rejected_message_has_a_reason_and_no_dot() {
    for (id, fate, reason) in
        [("paxos", fates::BAD_TAG, "bad tag"), ("request-retry", fates::REPLAY_REJECTED, "replay")]
    {
        let mut model = defended(opened(id), "secure", "counter");
        let (message, picture) = (first_with(&model, fate), on_laptop(&model));
        let arrows = Vec::from_iter(picture.arrows.iter().filter(|it| it.message == message));
        assert_matches!(arrows[..], [it] if it.kind == ArrowKind::Lost && it.received.is_none(), "{id}");
        assert!(labels(&picture, reason) > 0, "{id}");

        panel::set_wide(&mut model, true);
        model.dispatch(Msg::Select(Selection::Message(message)));
        assert!(panel::is_shown(&model), "{id}");
        assert!(
            panel::tapped_message(&model).is_some_and(|it| it.sentence.contains("no handler runs")),
            "{id}"
        );
    }
}

#[test]
fn the_picture_and_the_sentences_say_that_a_connection_closed() {
    let mut model = defended(opened("snapshot"), "reliable", "tcp");
    model.dispatch(Msg::Dial("reliable.timeout".to_owned(), 20_000_000));
    model.dispatch(Msg::Dial("reliable.loss".to_owned(), 1_000_000));
    model.dispatch(Msg::ToEnd);
    assert!(labels(&on_laptop(&model), "connection closed") > 0);
    let note = rules::defence::of_message(&model, first_with(&model, fates::TIMED_OUT));
    assert!(note.is_some_and(|it| it.sentence.contains("gave up")));
    let sentence = lightcone_app::lab::effect::sentence(&model).unwrap_or_default();
    assert!(sentence.contains("gave up and closed"), "{sentence}");
}

#[test]
fn a_replay_in_a_drawing_is_not_called_forged() {
    let picture = on_laptop(&defended(drawings::opened(CHECKOUT), "secure", "counter"));
    assert_eq!(["replayed", "forged", "replay"].map(|text| labels(&picture, text)), [1, 0, 1]);
}

#[test]
fn a_wait_is_labelled_once() {
    for (fault, id, label) in [("topology", "discovery", "lookup"), ("homogeneous", "negotiate", "handshake")]
    {
        assert_eq!(labels(&on_laptop(&defended(opened("paxos"), fault, id)), label), 1, "{label}");
    }
    assert_eq!(labels(&on_laptop(&defended(opened("snapshot"), "reliable", "tcp")), "waits its turn"), 1);
}

#[test]
fn the_rule_panel_and_the_inspector_explain_a_resend() {
    let mut model = defended(opened("snapshot"), "reliable", "tcp");
    let message = first_with(&model, fates::LOSS);
    let (sent, arrival) = (model.trace().sent(message), model.trace().first_arrival(message));
    assert!(
        rules::defence::of_dot(&model, arrival.unwrap()).is_some_and(|it| it.sentence.contains("resent"))
    );
    assert_eq!(rules::defence::of_dot(&model, sent.unwrap()), None);
    model.dispatch(Msg::Select(Selection::Message(message)));
    let Inspector::Message(view) = screen::inspector(&model) else { panic!("a message is selected") };
    let journey = Vec::from_iter(view.journey.iter().map(|it| format!("{} {}", it.who, it.what))).join("\n");
    assert!(journey.contains("the defence: resent as copy 1"), "{journey}");
    assert!(journey.contains("this copy is lost") && !journey.contains("the message is lost"), "{journey}");
}

#[test]
fn the_menus_of_a_lost_copy_and_its_resend_offer_no_action() {
    let model = defended(opened("snapshot"), "reliable", "tcp");
    let can_act = |message, copy| {
        let offers = protocol::edits::of_message(&model, model.trace().message_ref(message, copy));
        offers.iter().any(|it| it.edit.is_some())
    };
    let (lost, waiting) = (first_with(&model, fates::LOSS), first_with(&model, fates::WAITS_ITS_TURN));
    assert_eq!([can_act(lost, 0), can_act(lost, 1), can_act(waiting, 0)], [false, false, true]);
}

#[test]
fn a_drawing_blames_a_repeated_step_on_the_resend() {
    let story = drawings::story(&defended(drawings::opened(CHECKOUT), "reliable", "retransmit"));
    assert!(story.contains("was resent") && !story.contains("duplicated"), "{story}");
}
