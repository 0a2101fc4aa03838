//! Tests that the sentences about a drawing name the right cause and the right step, however it was opened.

use expect_test::expect;
use lightcone_app::editor::is_answered_copy;
use lightcone_app::lab::{drawing, effect, fit, pin};
use lightcone_app::{CompareTarget, Comparing, Model, Msg, NetworkMsg, restore, save, screen};
use lightcone_course::scenes;
use lightcone_engine::base::{MessageId, NodeId};

use super::drawings::{TEXTBOOK, count, defend, lose, opened, run, story};
use super::imports::{self, told};

/// Loses the message with this index in the order of sending.
fn lose_nth(model: &mut Model, index: u32) {
    let message = model.trace().message_ref(MessageId(index), 0);
    model.dispatch(Msg::Network(NetworkMsg::Toggle(message)));
}

#[test]
fn a_repeated_step_is_blamed_on_the_retry_that_led_to_it() {
    let mut model = opened(TEXTBOOK);
    lose(&mut model, "m3");
    defend(&mut model, "retry");
    let blame = |model: &Model| {
        drawing::sentences(model).into_iter().map(|it| it.text).find(|it| it.contains("“m5” twice"))
    };
    assert_eq!(
        blame(&model).unwrap(),
        "P timed out and sent “m4” again. As a result, P received “m5” twice."
    );
    assert!(story(&model).contains("R sent “m2” again. As a result, Q sent “m3” twice."));
    lose(&mut model, "m4");
    assert_eq!((count(&model, "m5"), blame(&model)), (1, None));
}

#[test]
fn each_retry_of_nested_calls_is_blamed_only_for_its_own_repetition() {
    let mut model = imports::opened(
        "sequenceDiagram\nA->>B: order\nB->>C: charge\nC->>C: debit\nC-->>B: paid\nB-->>A: done",
    );
    lose(&mut model, "paid");
    defend(&mut model, "retry");
    expect![[r#"
        “debit” happened 3 times at C.
          “paid” was lost, so B sent “charge” again. There were other duplicates too. As a result, “debit” happened 3 times at C. A timed out and sent “order” again. As a result, B handled “order” twice.
    "#]].assert_eq(&told(&mut model));
}

#[test]
fn steps_with_equal_labels_are_told_apart() {
    let writes = "P -> Q: write x\nQ -> P: ack\nP -> Q: write y\nQ -> P: ack\nP -> R: done";
    let mut stories = String::new();
    for (source, lost, retries) in [
        (writes, 2, false),
        (writes, 3, true),
        ("P -> Q: a\nQ -> P: ack\nR -> Q: b\nQ -> R: ack", 2, false),
        ("P -> Q: a\nQ: save\nQ -> P: ok\nP -> Q: b\nQ: save\nQ -> P: fine", 2, false),
        ("P -> Q: a\nQ: save\nQ -> P: ok\nP -> Q: b\nQ: save\nQ -> P: fine", 3, true),
        ("P -> Q: m\nP -> R: m\nR -> Q: m", 0, false),
        (
            "P -> Q: a label that differs only at the end 1\nP -> Q: a label that differs only at the end 2",
            1,
            false,
        ),
    ] {
        let mut model = opened(source);
        if retries {
            defend(&mut model, "retry");
        }
        lose_nth(&mut model, lost);
        stories += &format!("{}\n", story(&model));
    }
    expect![[r#"
        “write y” was lost, so Q never sent its second “ack”.
        Q's second “ack” was lost, so P sent “write y” again. As a result, Q sent its second “ack” twice.
        “b” was lost, so Q never sent “ack” to R.
        “b” was lost, so Q never reached its second “save” or sent “fine”.
        “fine” was lost, so P sent “b” again. As a result, Q's second “save” happened twice at Q.
        P's “m” to Q was lost, so Q never received it.
        P's second “a label that differs only at…” was lost, so Q never received it.
    "#]]
    .assert_eq(&stories);
}

#[test]
fn a_reply_that_is_drawn_as_lost_is_named_as_the_reason_for_no_retry() {
    let reason = "P does not retry “request”, because “reply” is drawn as lost, so nothing waits for it. \
        Draw that reply as delivered, and lose it here instead.";
    for mut model in [
        opened("P -> Q: request\nQ -x P: reply"),
        imports::opened("sequenceDiagram\nP->>Q: request\nQ--xP: reply"),
    ] {
        defend(&mut model, "retry");
        assert!(story(&model).ends_with(reason), "{}", story(&model));
        lose(&mut model, "request");
        assert!(story(&model).ends_with(reason), "{}", story(&model));
    }
    let mut advised = opened("P -> Q: request\nQ -> P: reply");
    defend(&mut advised, "retry");
    lose(&mut advised, "reply");
    assert_eq!(count(&advised, "request"), 2);
}

#[test]
fn the_caption_of_a_step_keeps_the_brackets_in_labels_and_names() {
    for label in ["{uuid}", "PUT /{tenant}/x", "get(id)", "a[0] = 1", "get {} 1", "item {n} 2", "{what} {to}"]
    {
        let mut model =
            imports::opened(&format!("sequenceDiagram\nparticipant B as db{{1}}\nA->>B: {label}"));
        model.dispatch(Msg::Seek(0));
        let mut captions = String::new();
        for _ in 0..2 {
            model.dispatch(Msg::Step);
            captions += &screen::caption(&model).text;
        }
        assert!(captions.contains(&format!("A sends “{label}” to db{{1}}")), "{captions}");
    }
}

#[test]
fn a_link_and_a_reload_keep_the_line_with_the_setting_of_the_fault() {
    for fault in ["reliable", "latency", "bandwidth"] {
        let mut model = opened(TEXTBOOK);
        fit::flip(&mut model, fault, false);
        let setting = effect::change_to_drawing(&model);
        let mut visitor = Model::new(scenes::OPENING);
        visitor.dispatch(Msg::Open(model.link().write()));
        for other in [visitor, restore(&save(&model)).unwrap()] {
            assert_eq!(effect::change_to_drawing(&other), setting, "{fault}");
        }
    }
}

#[test]
fn running_a_drawing_again_keeps_the_pin_or_says_why_not() {
    let mut model = opened("A -> B: order\nB -> A: receipt");
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
    lose(&mut model, "receipt");
    run(&mut model, "A -> B: order\nB -> A: invoice");
    let summary = pin::PinnedRun::of(&model, None).expect("a pinned run").summary(&model);
    assert!(summary.difference.contains("“invoice”"), "{}", summary.difference);
    run(&mut model, "A -> B: order");
    assert!(!pin::is_on(&model));
    assert_eq!(
        effect::change_to_drawing(&model).unwrap(),
        "The pinned run was removed, because the drawing now has other events."
    );
}

const NESTED: &str = "lanes Client, Shop, Bank\nClient -> Shop: order\nShop -> Bank: charge\nBank: check\n\
    Bank: debit\nBank -> Shop: paid\nShop -> Client: done";

#[test]
fn a_retry_that_replaces_a_lost_message_is_not_blamed_for_a_repetition() {
    let mermaid = "sequenceDiagram\nClient->>Shop: order\nShop->>Bank: charge\nBank->>Bank: check\n\
        Bank->>Bank: debit\nBank-->>Shop: paid\nShop-->>Client: done";
    for mut model in [opened(NESTED), imports::opened(mermaid)] {
        lose(&mut model, "charge");
        defend(&mut model, "retry");
        let story = story(&model);
        assert_eq!(count(&model, "check"), 2);
        assert!(story.starts_with("Client timed out and sent “order” again. As a result, “"), "{story}");
        assert!(story.contains("happened twice at Bank") && !story.contains("“charge” again"), "{story}");
    }
}

#[test]
fn a_retry_that_a_forwarding_node_discards_is_explained() {
    for (lost, is_repaired) in [("forward", false), ("ok", false), ("put", true)] {
        let mut model = opened("Client -> Head: put\nHead -> Tail: forward\nTail -> Client: ok");
        lose(&mut model, lost);
        defend(&mut model, "retry");
        assert!(!story(&model).contains("discarded"), "{}", story(&model));
        defend(&mut model, "deduplicate");
        let reason = "Client sent “put” again, but Head discarded it as a duplicate, and so never sent “forward” again.";
        assert_eq!(story(&model).contains(reason), !is_repaired, "{}", story(&model));
    }
    // The advice works.
    let mut model =
        opened("Client -> Head: put\nHead -> Tail: forward\nTail -> Head: ack\nHead -> Client: ok");
    lose(&mut model, "forward");
    defend(&mut model, "retry");
    defend(&mut model, "deduplicate");
    assert_eq!(screen::caption(&model).text, "The defences worked: every event happened exactly once.");
}

#[test]
fn a_count_includes_every_arrival_of_a_message_that_is_drawn_as_duplicated() {
    let mut model = opened("P -> Q +1 +3: req\nQ: work\nQ -> P: reply");
    lose(&mut model, "reply");
    defend(&mut model, "retry");
    let told = told(&mut model);
    assert_eq!(told.matches("Q received “req” 4 times").count(), 1, "{told}");
    assert!(!told.contains("“req” twice"), "{told}");
}

#[test]
fn reordering_the_lanes_keeps_a_lost_arrow() {
    let mut model = opened(NESTED);
    lose(&mut model, "paid");
    let before = story(&model);
    for order in ["Bank, Client, Shop", "Shop, Bank, Client", "Client, Shop, Bank"] {
        run(&mut model, &NESTED.replace("Client, Shop, Bank", order));
        let mut visitor = Model::new(scenes::OPENING);
        visitor.dispatch(Msg::Open(model.link().write()));
        for model in [&model, &visitor, &restore(&save(&model)).unwrap()] {
            let mut lanes = model.view.drawn_lanes();
            lanes.extend(NodeId::first(if lanes.is_empty() { 3 } else { 0 }));
            let names = Vec::from_iter(lanes.into_iter().map(|lane| model.trace().name(lane)));
            assert_eq!((names.join(", ").as_str(), &story(model)), (order, &before));
        }
    }
}

#[test]
fn a_saved_diagram_is_recognised_as_the_pasted_text_with_answers() {
    let pasted = "sequenceDiagram\nShop->>Cart: add\n";
    let saved = format!("{pasted}%% lightcone: same process: Shop, Cart\n");
    assert!(is_answered_copy(&saved, pasted));
    assert!(!is_answered_copy(pasted, &saved) && !is_answered_copy(&saved, &pasted.replace("add", "remove")));
}
