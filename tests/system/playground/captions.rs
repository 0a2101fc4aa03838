//! Tests that the sentences above a protocol's diagram are true of the step on screen.

use std::assert_matches;

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{dots, effect, fit, protocol, scenario};
use lightcone_app::{LessonMsg, Model, Msg, PageMsg, Panel, screen};
use lightcone_course::protocols;
use lightcone_diagram::words::carried;
use lightcone_engine::base::{Cause, Chance, Draw, EventId, NodeId, Seed};
use lightcone_engine::sim::{Act, EventKind, Outcome, SpanKind};

use super::controls::{self, COMMIT};
use crate::seeds::one_in;

fn opened(id: &str) -> Model {
    let mut model = controls::opened(id);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    model
}

fn drawn(model: &Model) -> Vec<EventId> {
    let is_drawn = dots::drawn_events(model);
    model.trace().events().filter(|event| is_drawn(*event)).collect()
}

/// Crashes, pauses or partitions a node at a random dot, or takes a random offer for a message.
fn act_at_random(model: &mut Model, random: &mut Draw) {
    model.dispatch(Msg::ToEnd);
    let events = drawn(model);
    let event = events[random.below(events.len() as u64) as usize];
    let trace = model.trace();
    let mut offers = edits::of_dot(model, event);
    if let Some(message) = trace.message(event) {
        offers.extend(edits::of_message(model, trace.message_ref(message, 0)));
    }
    let mut all = Vec::from_iter(offers.into_iter().filter_map(|it| it.edit));
    all.push(Edit::Act(
        When::Event(event),
        Act::Partition { group: vec![trace.node(event)], one_way: false },
    ));
    edits::apply(model, &all[random.below(all.len() as u64) as usize]);
}

/// Steps through the run, and asserts that every sentence of each caption is about that step.
fn assert_captions_are_current(model: &mut Model, context: &str) {
    model.dispatch(Msg::Seek(0));
    loop {
        let before = model.trace().mark();
        model.dispatch(Msg::Step);
        if protocol::is_at_end(model) || scenario::active(model).is_some() {
            return;
        }
        if protocol::is_at_stop(model) {
            continue;
        }
        let (trace, turn, caption) = (model.trace(), model.position().turn, screen::caption(model).text);
        let context = format!("{context}, step {turn}: {caption}");
        let events = Vec::from_iter(trace.events().filter(|event| trace.turn_of(*event) == turn));
        let label = |event: &EventId| trace.message(*event).map(|it| carried(model.engine(), it));
        let labels = events.iter().flat_map(|it| [label(it), Some(trace.spoken_label(*it))]).flatten();
        let first_word =
            |text: &str| text.split([' ', '…', ':', '(', ',']).next().unwrap_or_default().to_owned();
        let words = Vec::from_iter(labels.map(|label| first_word(&label)));
        let has_action = model.engine().tape().actions().iter().any(|it| it.after_turn == turn);
        // An action takes precedence over hidden events of the same turn.
        let is_drawn = dots::drawn_events(model);
        let has_subject = events.iter().any(|event| !has_action || is_drawn(*event));
        for (index, sentence) in caption.split(". ").enumerate() {
            if let Some((_, receiver)) = sentence.trim_end_matches('.').split_once(" never reaches ") {
                let mut new = trace.fates().skip(before.fates as usize);
                let is_lost = new.any(|it| {
                    it.outcome == Outcome::Lost && trace.shown_name(trace.receiver(it.message)) == receiver
                });
                assert!(is_lost, "{context}");
            } else if index == 0 && has_subject {
                let is_subject = |it: &EventId| sentence.starts_with(trace.shown_name(trace.node(*it)));
                assert!(events.iter().any(is_subject), "{context}");
                let mut quoted = sentence.split('“').skip(1).filter_map(|rest| rest.split('”').next());
                assert!(quoted.all(|label| words.contains(&first_word(label))), "{context}, not {words:?}");
            } else {
                assert!(has_action || index > 0, "{context}");
            }
        }
        if trace.spans().skip(before.spans as usize).any(|span| span.kind == SpanKind::Partition) {
            assert!(caption.contains("partition"), "{context}");
        }
        assert_eq!(effect::contradiction(model), None, "{context}");
    }
}

fn check_random_actions(id: &str, scenario: Option<&str>, seed: u64) {
    let cause = Cause { from: NodeId(0), to: NodeId(0), nth: 0, copy: 0, hop: 0 };
    let mut random = Chance::new(Seed(seed), id).draw(scenario.unwrap_or_default(), cause);
    let mut model = opened(id);
    if let Some(scenario) = scenario {
        scenario::open(&mut model, scenario).expect("a scenario");
    }
    for actions in 0..=3 {
        assert_captions_are_current(
            &mut model,
            &format!("{id}, {scenario:?}, seed {seed}, {actions} actions"),
        );
        act_at_random(&mut model, &mut random);
    }
}

#[test]
fn each_caption_is_about_its_own_step() {
    check_random_actions("raft", None, 0);
    check_random_actions(COMMIT, None, 1);
}

#[test]
#[ignore = "slow"]
fn each_caption_is_about_its_own_step_in_every_scenario_after_random_actions() {
    for (place, heading) in protocols::headings().iter().enumerate() {
        let scenarios = protocols::load(heading.id).expect("a protocol").scenarios();
        for scenario in one_in(4, place, scenarios.iter().map(|it| Some(it.id.as_str())).chain([None])) {
            check_random_actions(heading.id, scenario, 2);
        }
    }
}

#[test]
fn loss_heads_only_its_own_step_among_simultaneous_ones() {
    let mut model = opened(COMMIT);
    let trace = model.trace();
    let vote = trace.message_ids().find(|it| trace.sender(*it) == NodeId(1)).expect("a vote");
    let name = trace.message_ref(vote, 0);
    edits::apply(&mut model, &Edit::Message(Act::Drop(name)));
    fit::flip(&mut model, "latency", true);
    model.dispatch(Msg::Seek(0));
    let mut captions = Vec::new();
    while !protocol::is_at_end(&model) {
        captions.push(screen::caption(&model).text);
        model.dispatch(Msg::Step);
    }
    captions.retain(|caption| caption.contains("never reaches"));
    assert_matches!(&captions[..], [only] if only.starts_with("Vega"), "{captions:?}");
}

#[test]
fn slider_on_a_hidden_event_says_that_it_is_hidden() {
    let mut model = opened("raft");
    let shown = Vec::from_iter(drawn(&model).into_iter().map(|event| model.trace().turn_of(event)));
    let trace = model.trace();
    let is_hidden =
        |event: &EventId| trace.turn_of(*event) > shown[0] && !shown.contains(&trace.turn_of(*event));
    let event = trace.events().find(is_hidden).expect("a heartbeat");
    let (turn, node) = (trace.turn_of(event), trace.shown_name(trace.node(event)).to_owned());
    model.dispatch(Msg::Seek(turn));
    let caption = screen::caption(&model).text;
    assert!(caption.starts_with(&node) && caption.ends_with("The diagram hides this event."), "{caption}");
}

#[test]
fn flipping_a_switch_ends_the_comparison_that_would_hide_its_sentence() {
    let mut model = opened("raft");
    for event in drawn(&model).into_iter().step_by(4).take(2) {
        dots::tap(&mut model, event);
    }
    assert!(screen::selected_dots(&model).is_some_and(|says| says.contains("happened before")));
    fit::flip(&mut model, "reliable", false);
    assert_eq!(model.view.second, None);
}

#[test]
fn sentence_says_how_many_of_its_messages_the_diagram_hides() {
    let mut billed = opened("raft");
    fit::flip(&mut billed, "transport-cost", false);
    let bill = |model: &Model| effect::sentence(model).expect("a sentence");
    let without_heartbeats = bill(&billed);
    billed.dispatch(Msg::Page(PageMsg::Open(Panel::Heartbeats)));
    assert_eq!(without_heartbeats, bill(&billed).replacen(" cost", " (2 hidden) cost", 1));

    for (id, fault) in [("raft", "bandwidth"), ("causal-broadcast", "administrator")] {
        let mut model = opened(id);
        fit::flip(&mut model, fault, false);
        let says = effect::sentence(&model).expect("a sentence");
        let number_before = |words: &str| says.split_once(words)?.0.rsplit([' ', '(']).next()?.parse().ok();
        let hidden: usize = number_before(" hidden").unwrap_or_else(|| panic!("{says}"));
        let others = number_before(" other messages").unwrap_or(hidden);
        let is_send = |event: &&EventId| model.trace().kind(**event) == EventKind::Send;
        assert!(others - hidden < drawn(&model).iter().filter(is_send).count(), "{says}");

        model.dispatch(Msg::Page(PageMsg::Open(Panel::Heartbeats)));
        let says = effect::sentence(&model).expect("a sentence");
        assert!(says.contains(&format!(" {others} other messages were")), "{says}");
    }
}
