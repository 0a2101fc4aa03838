//! Tests that the Lab's sentences name events as the diagram shows them.

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{self, dots, effect, fit, protocol, rules};
use lightcone_app::picture::PictureCache;
use lightcone_app::{LessonMsg, Model, Msg, NetworkMsg, Selection, screen};
use lightcone_course::scenes;
use lightcone_diagram::View;
use lightcone_engine::base::{Duration, EventId};
use lightcone_engine::sim::{Act, EventKind};

use super::controls::{COMMIT, all, opened, play_out};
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
fn notice_names_the_action_and_its_lost_dot_by_the_arrows_label() {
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
fn lists_and_screen_readers_say_what_a_local_event_is() {
    let names = |model: &Model| {
        let view = View { speaks: true, ..model.lab_view((1096.0, 420.0)) };
        let picture = PictureCache::default().stage(model, &view, 0.0).picture;
        let listed = model.trace().events().map(|it| screen::event_sentence(model, it));
        let drawn = picture.dots.into_iter().map(|it| it.name);
        Vec::from_iter(listed.chain(drawn).chain(picture.blocks.into_iter().map(|it| it.name)))
    };
    for (id, model) in all() {
        assert_eq!(names(&model).iter().find(|it| it.contains("local event")), None, "{id}");
    }
    let mut careless = names(&super::compiled::careless_paxos());
    careless.retain(|it| it.contains("careless"));
    assert!(careless.contains(&"Bo: becomes careless".to_owned()), "{careless:?}");
    assert!(
        careless.iter().all(|it| !it.contains("local event") && !it.contains(": careless")),
        "{careless:?}"
    );
}

#[test]
fn resend_after_a_bad_tag_is_distinguished_from_tls() {
    // In request and retry, the attacker only replays, so no tag is bad.
    for (id, has_bad_tag) in [("failover", true), ("causal-broadcast", true), ("request-retry", false)] {
        let mut model = attacked(id);
        model.dispatch(Msg::Dial("secure.defence".to_owned(), 3));
        play_out(&mut model);
        let said = effect::sentence(&model).unwrap_or_default();
        assert!(said.starts_with("Both, over TCP: "), "{said}");
        assert_eq!(said.contains("(real TLS would close the connection)"), has_bad_tag, "{said}");
    }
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
