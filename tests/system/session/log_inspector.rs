//! Tests that the inspector and the diagram show only what an imported log says.

use lightcone_app::screen::{self, EventView, Inspector};
use lightcone_app::{Axis, Model, Msg, Selection, log_figure};
use lightcone_course::scenes;
use lightcone_diagram::Theme;
use lightcone_engine::base::{EventId, MessageId, NodeId};

use super::logs::read;

/// A log that lacks the send of "pong".
const PARTIAL: &str = "ash {\"ash\":1} send ping\nelm {\"ash\":1,\"elm\":1} receive ping\nash {\"ash\":2,\"elm\":2} receive pong\n";

fn opened(log: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    model.open_log(read(log));
    model
}

fn inspect(model: &mut Model, selection: Selection) -> Inspector {
    model.dispatch(Msg::Select(selection));
    screen::inspector(model)
}

fn event(model: &mut Model, event: u32) -> EventView {
    let Inspector::Event(view) = inspect(model, Selection::Event(EventId(event))) else { panic!("no event") };
    *view
}

#[test]
fn a_logged_message_has_no_encoding_latency_or_invented_times() {
    let timed = "10:00:05 ash sends m1 to elm\n10:00:03 elm receives m1 from ash\n";
    for (log, times) in [(PARTIAL, ["", ""]), (timed, ["2.000000 s", "0.000000 s"])] {
        let view = event(&mut opened(log), 1);
        assert_eq!(view.line.as_deref(), Some("In the log: line 2"));
        let message = view.message.expect("a receive");
        assert_eq!((message.codec, message.length, message.time.len()), (None, 0, 0));
        assert_eq!(Vec::from_iter(message.journey.iter().map(|step| step.time.as_str())), times);
    }
}

#[test]
fn a_logged_host_has_no_invented_state_or_clock() {
    let Inspector::Node(node) = inspect(&mut opened(PARTIAL), Selection::Node(NodeId(0))) else {
        panic!("no node")
    };
    assert_eq!(node.now, []);
    assert_eq!(
        Vec::from_iter(node.beliefs.iter().map(|it| it.about.as_str())),
        ["elm", "“send ping” to elm"]
    );
}

#[test]
fn no_logged_event_is_passed_off_as_a_missing_send() {
    let after_local =
        "elm {\"elm\":1} works\nelm {\"elm\":2} thinks\nash {\"ash\":1,\"elm\":3} receive pong\n";
    let through_third = "elm {\"elm\":1} works\nelm {\"elm\":2} tells oak\nash {\"ash\":1,\"elm\":2,\"oak\":2} receive pong\n";
    for log in [PARTIAL, after_local, through_third] {
        let mut model = opened(log);
        assert!(!event(&mut model, 1).sentence.contains("to ash"), "{log}");
        let view = event(&mut model, 2);
        assert_eq!(view.sentence, "ash receives “receive pong” from an unknown sender");
        assert!(view.causes.last().unwrap().how.ends_with("The send itself is not in the log."), "{view:?}");
        let message = view.message.expect("a receive");
        assert_eq!(
            (message.name.as_str(), message.journey.len()),
            ("a message from an unknown sender to ash", 1)
        );

        let picture =
            log_figure::picture("", model.trace(), &log_figure::Form::new(900.0, Theme::Light, Axis::Causal));
        let arrow = picture.arrows.iter().find(|it| it.message == message.message).expect("an arrow");
        assert!(
            arrow.is_suspect && picture.dots.iter().all(|dot| dot.at.distance(arrow.from) > 10.0),
            "{log}"
        );
        assert_eq!(picture.labels.iter().filter(|label| label.text == "send not logged").count(), 1, "{log}");
    }
}

#[test]
fn a_receive_that_also_sends_leads_to_its_message() {
    let mut model = opened(&PARTIAL.replace("\"elm\":2", "\"elm\":1"));
    assert_eq!(Vec::from_iter(event(&mut model, 1).effects.iter().map(|it| it.event)), [EventId(2)]);
    let Inspector::Message(message) = inspect(&mut model, Selection::Message(MessageId(1))) else {
        panic!("no message")
    };
    assert_eq!((message.from.as_str(), message.journey.len()), ("elm", 2));
}

#[test]
fn an_event_without_a_time_shows_none_although_others_have_one() {
    let log = [
        r#"{"host":"ash","clock":{"ash":1},"time":"2024-03-05 10:00:01","event":"send ping"}"#,
        r#"{"host":"elm","clock":{"ash":1,"elm":1},"event":"receive ping"}"#,
        r#"{"host":"elm","clock":{"ash":1,"elm":2},"time":"2024-03-05 10:00:09","event":"works"}"#,
    ];
    let mut model = opened(&log.join("\n"));
    assert_eq!([0, 1, 2].map(|it| event(&mut model, it).readings.len()), [1, 0, 1]);
    let journey = event(&mut model, 1).message.expect("a receive").journey;
    assert_eq!(Vec::from_iter(journey.iter().map(|step| step.time.is_empty())), [false, true]);
}
