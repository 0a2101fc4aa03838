//! Tests that the Lab's sentences name events as the diagram shows them.

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{self, dots, effect, fit, protocol, rules};
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, Selection, screen};
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{Act, EventKind};

use super::controls::{COMMIT, opened, play_out};
use crate::players::learner::{lesson, step_index};

fn attacked(id: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
    protocol::open(&mut model, id).expect("a protocol");
    fit::flip(&mut model, "secure", false);
    model
}

/// Returns the first event of each of the dots of the node `name`.
fn dots_of(model: &Model, name: &str) -> Vec<EventId> {
    let (trace, is_drawn) = (model.trace(), dots::drawn_events(model));
    let mut events = Vec::from_iter(
        trace.events().filter(|it| trace.shown_name(trace.node(*it)) == name && is_drawn(*it)),
    );
    events.dedup_by_key(|it| trace.turn_of(*it));
    events
}

#[test]
fn notice_names_the_removed_action_and_its_dot_by_the_arrows_label() {
    let mut model = opened("raft");
    let is_ack = |it: &EventId| model.trace().label(*it) == "ack 2";
    let dot = dots_of(&model, "Vega").into_iter().rfind(is_ack).expect("an acknowledgement");
    let (vega, orion) = (model.trace().node(dot), dots_of(&model, "Orion")[1]);
    let partition = Act::Partition { group: vec![model.trace().node(orion)], one_way: false };
    edits::apply(&mut model, &Edit::Act(When::Event(dot), Act::Crash(vega)));
    play_out(&mut model);
    edits::apply(&mut model, &Edit::Act(When::Event(orion), partition));
    let said = effect::sentence(&model).unwrap_or_default();
    assert!(said.contains(" The crash of Vega at "), "{said}");
    assert!(said.ends_with("no longer happens: Vega receives “ack” from Orion."), "{said}");
}

#[test]
fn altered_message_is_named_by_what_arrived() {
    for (id, arrived) in [(COMMIT, "receives “abort, altered”"), ("lease", "receives “value 0, altered”")]
    {
        let mut model = attacked(id);
        let message = effect::named_message(&model).expect("an altered message");
        let arrival = model.trace().first_arrival(message).expect("an arrival");
        let listed = screen::event_sentence(&model, arrival);
        model.dispatch(Msg::Select(Selection::Event(arrival)));
        let caption = screen::selected_dots(&model).unwrap_or_default();
        assert!(listed.contains(arrived) && caption.contains(arrived), "{listed}; {caption}");
    }
}

#[test]
fn attackers_step_is_explained_as_such() {
    let model = attacked("request-retry");
    let step = rules::explain(&model, dots_of(&model, "attacker")[0]).expect("an explanation");
    assert!(step.sentence.starts_with("The attacker follows none of the protocol's rules."), "{step:?}");
}

#[test]
fn timer_has_a_verb() {
    let model = opened("raft");
    let timer = model.trace().events().find(|it| model.trace().kind(*it) == EventKind::Timer);
    let said = lightcone_diagram::words::what_happened(model.trace(), timer.expect("a timer"));
    assert!(said.starts_with("is woken by its timer “"), "{said}");
}

fn in_lab(id: &'static str, step: usize) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.dispatch(Msg::Guide(LessonMsg::Show(false)));
    lab::choose(&mut model, id);
    model.begin_lesson(lesson(id), Some(step));
    model
}

#[test]
fn lessons_program_names_the_failure_that_it_checks_for() {
    let mut model = in_lab("chain", step_index("chain", "lose-seven"));
    assert_eq!(screen::claims(&model)[0].says, "The run never fails with “a confirmed write is gone”.");
    model.dispatch(Msg::ToEnd);
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::millis(100), turns_most: 1_000 });
    }
    let trace = model.trace();
    let write = trace.message_ids().find(|it| {
        trace.shown_name(trace.receiver(*it)) == "Middle"
            && trace.sent(*it).is_some_and(|sent| trace.label_word(sent) == "Write")
    });
    model.dispatch(Msg::Network(NetworkMsg::Toggle(trace.message_ref(write.expect("a write"), 0))));
    let said = effect::sentence(&model).unwrap_or_default();
    assert!(said.ends_with("The run now fails: a confirmed write is gone."), "{said}");
}
