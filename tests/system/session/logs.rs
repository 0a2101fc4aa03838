//! Tests a session that shows an imported log. The log can be inspected like a run but not modified, and
//! closing it restores the session.

use lightcone_analysis::{Causality, Comparison};
use lightcone_app::screen::{self, Inspector};
use lightcone_app::{
    CompareTarget, Comparing, Find, LogFile, Model, Msg, Selection, Sight, Until, ViewAs, ViewMsg, export,
    found, log_view, save,
};
use lightcone_course::scenes;
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::Act;
use lightcone_formats::{Options, notation};
use lightcone_import::import;

use super::settle;

/// A ShiViz log with two executions: a valid request and reply, and one with a clock error and an unparsable
/// line.
const LOG: &str = "--- good ---\na {\"a\":1}\nasks\nb {\"b\":1, \"a\":1}\nanswers\na {\"a\":2, \"b\":1}\nhears\n\
    --- bad ---\nnonsense\nc {\"c\":1}\nbegins\nc {\"c\":1}\ngoes on\nd {\"d\":1}\nelsewhere\n";

fn file(log: &str) -> LogFile {
    let options = Options { delimiter: Some("^--- (?<trace>\\S*) ---$".to_owned()), ..Options::default() };
    let read = import(log.as_bytes(), &options).unwrap_or_else(|bad| panic!("{bad}"));
    LogFile { title: "two.log".to_owned(), format: "ShiViz".to_owned(), executions: read.executions }
}

fn session() -> Model {
    let mut model = Model::new(scenes::find("crossed-letters").expect("a scene"));
    (0..4).for_each(|_| model.dispatch(Msg::Step));
    model.dispatch(Msg::Look(ViewMsg::Vertical(true)));
    model
}

#[test]
fn imported_log_can_be_searched_and_inspected_like_a_run() {
    let mut model = session();
    model.open_log(file(LOG));
    assert_eq!(
        model.status(),
        "Opened two.log, good. It has 3 events on 2 hosts, and 0 errors. The import skipped 0 lines."
    );
    assert_eq!((model.title(), model.trace().names()), ("two.log", &["a".to_owned(), "b".to_owned()][..]));
    assert_eq!(screen::header(&model).scenes.chosen, "log");
    model.dispatch(Msg::Find(Find::Text("label:hears".to_owned())));
    model.dispatch(Msg::Find(Find::Next));
    assert_eq!((found(&model).count, model.view.selection), (1, Selection::Event(EventId(2))));
    assert!(model.status().contains("Events in its causal past: 2."), "{}", model.status());
    let Inspector::Event(event) = screen::inspector(&model) else { panic!("an event is selected") };
    assert_eq!(event.name, "a · 2");
    // The log has no times, so no physical clock readings are shown.
    let clocks: Vec<String> = screen::header(&model).clocks.options.into_iter().map(|(id, _)| id).collect();
    assert_eq!((event.readings, event.stamps.len()), (vec![], clocks.len()));
    let is_offered = |id: &str| clocks.iter().any(|clock| clock == id);
    assert_eq!(["lamport", "vector", "plausible"].map(is_offered), [true; 3]);
    assert_eq!(["wall", "monotonic", "hybrid", "interval"].map(is_offered), [false; 4]);
    model.dispatch(Msg::Clock("hybrid".to_owned()));
    assert_eq!(model.view.clock, "vector");
    model.dispatch(Msg::Select(Selection::Node(NodeId(1))));
    let Inspector::Node(node) = screen::inspector(&model) else { panic!("a host is selected") };
    assert!(node.what.contains("node from an imported log"), "{}", node.what);
    model.dispatch(Msg::ViewAs(ViewAs::Node(NodeId(1), Sight::CouldKnow)));
    assert_eq!(screen::visible_count(&model), 2);
    model.dispatch(Msg::ViewAs(ViewAs::Outside));
    model.dispatch(Msg::Look(ViewMsg::CutAt(EventId(1))));
    assert!(screen::cut(&model).is_some_and(|cut| cut.is_consistent));
    assert_eq!(screen::events(&model, 0, 10).all, 3);
    // The scene starts at a time of day, but the log's times count from zero.
    assert_eq!(screen::reading(&model, 0), "0.000000 s");
}

#[test]
fn import_error_identifies_the_log_line_and_the_event() {
    let mut model = session();
    model.open_log(file(LOG));
    assert_eq!(log_view(&model).map(|log| (log.error_count, log.chosen)), Some((0, 0)));
    let before = model.subject();
    model.dispatch(Msg::Execution(1));
    assert_ne!(before, model.subject());
    let log = log_view(&model).expect("a log");
    assert_eq!((log.executions.as_slice(), log.chosen), (&["good".to_owned(), "bad".to_owned()][..], 1));
    assert_eq!((log.error_count, log.unread_count), (1, 1));
    let error = &log.errors[0];
    assert_eq!((error.line, error.kind), (12, "non-monotone"));
    let event = error.event.expect("the line has an event");
    assert_eq!((model.trace().line(event), model.trace().label(event).as_str()), (Some(12), "goes on"));
    assert_eq!(log.unread[0].0, "line 9");
    model.dispatch(Msg::GoTo(event));
    assert_eq!(model.view.selection, Selection::Event(event));
    // Select the first execution, then an index that does not exist.
    model.dispatch(Msg::Execution(0));
    model.dispatch(Msg::Execution(7));
    assert_eq!((model.trace().len(), log_view(&model).map(|log| log.chosen)), (3, Some(0)));
}

#[test]
fn log_round_trips_through_json_export() {
    let mut model = session();
    let run = export::json(&model);
    model.open_log(file(LOG));
    model.dispatch(Msg::Execution(1));
    let read = import(export::json(&model).as_bytes(), &Options::default()).expect("our own");
    let again = &read.executions[0];
    assert_eq!(
        (read.format, again.name.as_str(), again.trace.hash()),
        ("lightcone", "bad", model.trace().hash())
    );
    let log = log_view(&model).expect("a log");
    assert_eq!(
        (again.remarks.errors[0].line, again.remarks.errors.len()),
        (log.errors[0].line, log.error_count)
    );
    assert_eq!(again.remarks.unread.count as usize, log.unread_count);
    // An unnamed execution takes the name of its file.
    model.open_log(file("x {\"x\":1}\nalone\n"));
    let read = import(export::json(&model).as_bytes(), &Options::default()).expect("our own");
    assert_eq!(read.executions[0].name, "two.log");
    model.dispatch(Msg::CloseLog);
    assert_eq!(export::json(&model), run, "the run is what it was");
}

#[test]
fn simulation_commands_on_a_log_are_rejected_with_a_reason() {
    let mut model = session();
    model.open_log(file(LOG));
    let (trace, view) = (model.trace().hash(), model.view.clone());
    let refused = [
        Msg::Step,
        Msg::StepBack,
        Msg::Run,
        Msg::Reset,
        Msg::ToEnd,
        Msg::Seek(0),
        Msg::Until(Until::End),
        Msg::Act(Act::Crash(NodeId(0))),
        Msg::Assume("latency".to_owned(), false),
        Msg::Seed("5".to_owned()),
    ];
    for msg in refused {
        model.announce("");
        model.dispatch(msg.clone());
        assert!(model.status().contains("cannot be run"), "{msg:?}: {}", model.status());
        assert_eq!((model.trace().hash(), &model.view), (trace, &view), "{msg:?}");
        assert!(!model.is_moving());
    }
    assert!(model.engine().check(&Act::Crash(NodeId(0))).is_err());
    assert!(screen::in_flight(&model).is_empty() && model.engine().choices().is_empty());
    assert!(screen::claims(&model).is_empty());
}

#[test]
fn closing_a_log_restores_the_previous_session() {
    let mut model = session();
    let (saved, link, position) = (save(&model), model.link().write(), model.position());
    model.dispatch(Msg::Run);
    model.dispatch(Msg::Pause);
    model.open_log(file(LOG));
    model.dispatch(Msg::Select(Selection::Event(EventId(1))));
    assert_eq!(
        (save(&model), model.link().write()),
        (saved.clone(), link.clone()),
        "what is kept is the session"
    );
    // Opening a second log replaces the first and keeps the same underlying session.
    model.open_log(file("x {\"x\":1}\nalone\n"));
    assert_eq!(model.trace().names(), ["x".to_owned()]);
    model.dispatch(Msg::CloseLog);
    assert!(model.log_format().is_none());
    assert_eq!((save(&model), model.link().write(), model.position()), (saved, link, position));
    model.dispatch(Msg::Step);
    assert_eq!(model.position().turn, position.turn + 1);
}

#[test]
fn opening_a_scene_or_link_closes_the_log() {
    let mut model = session();
    let position = model.position();
    model.open_log(file(LOG));
    model.dispatch(Msg::Scene("crossed-letters".to_owned()));
    assert_eq!(
        (model.log_format().is_some(), model.position()),
        (false, position),
        "the log lay over this one"
    );
    model.open_log(file(LOG));
    model.dispatch(Msg::Scene("calls".to_owned()));
    assert_eq!((model.log_format().is_some(), model.scene().id), (false, "calls"));
    model.dispatch(Msg::Scene("crossed-letters".to_owned()));
    assert_eq!(model.position(), position, "what was left before is still there");
    let link = model.link().write();
    model.open_log(file(LOG));
    model.dispatch(Msg::Open("#nonsense".to_owned()));
    assert!(model.log_format().is_some() && model.dialog.is_some(), "a bad link leaves what is on screen");
    model.dispatch(Msg::Open(link));
    assert_eq!((model.log_format().is_some(), model.position()), (false, position));
}

#[test]
fn log_round_trips_through_shiviz_export() {
    let mut model = session();
    model.open_log(file(LOG));
    let text = export::shiviz(&model);
    let back = import(text.as_bytes(), &Options::default()).unwrap_or_else(|bad| panic!("{bad}"));
    let (one, other) = (model.trace(), &back.executions[0].trace);
    assert_eq!((one.names(), one.len(), one.messages()), (other.names(), other.len(), other.messages()));
    let same = |event| one.causes(event).eq(other.causes(event)) && one.label(event) == other.label(event);
    assert!(one.events().all(same));
    assert!(export::mermaid(&model).is_some_and(|text| text.contains("sequenceDiagram")));
}

#[test]
fn log_can_be_searched_for_a_drawn_message_pattern() {
    let mut model = session();
    model.open_log(file(LOG));
    let shape = |text: &str| notation::read(text).unwrap_or_else(|mistakes| panic!("{}", mistakes[0])).trace;
    model.find_drawn(&shape("x -> y: asks\ny -> x"));
    assert_eq!(found(&model).says, "1 event matches.");
    model.dispatch(Msg::Find(Find::Next));
    assert_eq!(model.view.selection, Selection::Event(EventId(0)));
    assert!(
        model
            .status()
            .starts_with("Match 1 of 1. These events match the search pattern: a · 1, b · 1, a · 2. "),
        "{}",
        model.status()
    );
    // Switching executions updates the matches, and a text query replaces the drawn pattern.
    model.dispatch(Msg::Execution(1));
    assert_eq!(found(&model).says, "No event matches.");
    model.dispatch(Msg::Find(Find::Text("label:begins".to_owned())));
    assert_eq!(found(&model).says, "1 event matches.");
    model.find_drawn(&shape(&"a -> b\n".repeat(20)));
    assert!(found(&model).problem.is_some_and(|why| why.contains("16")), "{}", model.status());
}

/// A log with two executions of one protocol. In the second, host `b` gives a different reply and host `c` is
/// never notified.
const TWICE: &str = "--- good ---\na {\"a\":1}\nasks\nb {\"b\":1, \"a\":1}\nanswers yes\na {\"a\":2, \"b\":1}\nhears\n\
    c {\"c\":1, \"a\":2, \"b\":1}\nis told\n\
    --- bad ---\na {\"a\":1}\nasks\nb {\"b\":1, \"a\":1}\nanswers no\na {\"a\":2, \"b\":1}\nhears\n";

#[test]
fn two_executions_of_a_log_can_be_compared() {
    let mut model = session();
    model.open_log(file(TWICE));
    let axis = model.view.axis;
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Execution(1))));
    let view = screen::comparison(&model, 0).expect("they stand side by side");
    assert_eq!((view.name.as_str(), model.status().as_str()), ("bad", view.says.as_str()));
    // Only the first execution has b's "answers yes" and c's event. Only the second has b's "answers no". The
    // "hears" event is in both, with different causal pasts.
    assert_eq!(view.counts, [2, 1, 1], "{}", view.says);
    assert_eq!(view.first, [Some(EventId(1)), Some(EventId(1))]);
    assert!(
        view.says.starts_with("The runs are the same at first. What happens next in this run: b · 1"),
        "{}",
        view.says
    );
    assert_eq!(model.others()[0].trace().len(), 3);
    model.dispatch(Msg::Compare(Comparing::Select(0, EventId(1))));
    assert!(model.status().ends_with("only in bad."), "{}", model.status());
    // The events of b and c differ between the executions, but those of a are identical.
    model.dispatch(Msg::ViewAs(ViewAs::Node(NodeId(0), Sight::Saw)));
    assert!(
        screen::comparison(&model, 0).expect("still").says.contains("cannot distinguish this run from bad")
    );
    model.dispatch(Msg::ViewAs(ViewAs::Outside));
    model.dispatch(Msg::Look(ViewMsg::Undo));
    model.dispatch(Msg::Look(ViewMsg::Undo));
    model.dispatch(Msg::Look(ViewMsg::Undo));
    assert!(model.others().is_empty() && model.view.axis == axis, "taken back");
    model.dispatch(Msg::Look(ViewMsg::Redo));
    assert_eq!(model.others().len(), 1);
    for (against, why) in [
        (CompareTarget::Execution(7), "is not in this log"),
        (CompareTarget::Written("8".to_owned()), "Choose another execution from the same log"),
        (CompareTarget::Seeds, "Choose another execution from the same log"),
    ] {
        model.dispatch(Msg::Compare(Comparing::With(against)));
        assert!(model.status().contains(why), "{}", model.status());
    }
    // Switching executions ends the comparison. Comparing in the other direction also uses the whole of the
    // other execution.
    model.dispatch(Msg::Execution(1));
    assert!(model.others().is_empty() && model.trace().len() == 3);
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Execution(0))));
    assert_eq!(screen::comparison(&model, 0).expect("the other way round").counts, [1, 2, 1]);
    assert!(!save(&model).is_empty());
    model.dispatch(Msg::CloseLog);
    assert!(model.others().is_empty(), "the session has none");
}

#[test]
#[ignore = "slow"]
fn comparison_of_long_executions_is_computed_incrementally() {
    // Each execution has two hosts with 10,000 events each. If `asleep` is given, that event of b is "sleeps"
    // instead of "works".
    let long = |name: &str, asleep: Option<u32>| {
        let line = |nth: u32| {
            let what = if asleep == Some(nth) { "sleeps" } else { "works" };
            format!("a {{\"a\":{nth}}}\nworks\nb {{\"b\":{nth}}}\n{what}\n")
        };
        format!("--- {name} ---\n{}", (1..=10_000).map(line).collect::<String>())
    };
    let log = long("one", None) + &long("two", Some(5_000)) + &long("three", Some(6_000));
    let mut model = session();
    model.open_log(file(&log));
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Execution(1))));
    let says = "Comparing this run with two. There are many events, so this may take a moment.";
    assert_eq!((model.status().as_str(), model.is_moving()), (says, true));
    assert!(model.comparison(0).is_none() && screen::comparison(&model, 0).is_none());
    assert!(model.other_view(0).is_none());
    let mut ticks = 0;
    while model.is_moving() {
        assert_eq!(model.status(), says, "after {ticks} ticks");
        tick(&mut model);
        ticks += 1;
    }
    assert!(ticks > 10, "{ticks}");
    let compared = screen::comparison(&model, 0).expect("they are compared");
    assert_eq!((&model.status(), compared.counts), (&compared.says, [1, 1, 10_000 - 5_000]));
    let other = model.others()[0].trace();
    let direct = Comparison::of(model.trace(), other);
    assert_eq!((direct.counts(), compared.rows.len(), compared.more), (compared.counts, 200, 5_002 - 200));
    assert!(
        model
            .trace()
            .events()
            .all(|event| { direct.left(event) == model.comparison(0).expect("two").left(event) })
    );
    let [here, there] = compared.first.map(|event| event.expect("they go apart"));
    assert_eq!((model.trace().label(here), other.label(there)), ("works".to_owned(), "sleeps".to_owned()));
    assert_eq!(model.others()[0].causality().ordered_pairs(), Causality::of(other).ordered_pairs());
    assert_eq!(model.others()[0].stamp("lamport", EventId(19_999)), "10000");
    // A status message set during the comparison is not overwritten when the comparison finishes.
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Execution(2))));
    assert!(model.status().starts_with("Comparing this run with two, three."), "{}", model.status());
    tick(&mut model);
    model.dispatch(Msg::Select(Selection::Event(EventId(3))));
    let selected = model.status();
    settle(&mut model);
    assert_eq!(model.status(), selected);
    assert_eq!(screen::comparison(&model, 1).map(|view| view.counts), Some([1, 1, 4_000]));
    // The displayed and compared executions can swap roles.
    model.dispatch(Msg::Execution(1));
    assert_eq!((model.trace().label(there), model.others().len()), ("sleeps".to_owned(), 0));
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Execution(0))));
    settle(&mut model);
    assert_eq!(screen::comparison(&model, 0).map(|view| view.counts), Some([1, 1, 5_000]));
    model.dispatch(Msg::Compare(Comparing::Stop));
    assert!(!model.is_moving());
    model.dispatch(Msg::Execution(0));
    assert_eq!(model.trace().label(here), "works");
}

fn tick(model: &mut Model) {
    model.dispatch(Msg::Tick { passed: Duration::millis(16), turns_most: 64 });
}

pub(super) fn read(log: &str) -> LogFile {
    let read = import(log.as_bytes(), &Options::default()).unwrap_or_else(|bad| panic!("{bad}"));
    LogFile { title: "one.log".to_owned(), format: "JSON".to_owned(), executions: read.executions }
}

#[test]
fn clock_skew_in_a_log_is_reported_but_is_not_an_error() {
    let log = "{\"node\":\"a\",\"time\":\"10:00:05\",\"event\":\"send\",\"message\":\"m\"}\n\
               {\"node\":\"b\",\"time\":\"10:00:03\",\"event\":\"receive\",\"message\":\"m\"}\n";
    let mut model = session();
    model.open_log(read(log));
    assert_eq!(log_view(&model).map(|log| (log.error_count, log.early)), Some((0, 1)));
    model.open_log(read(&log.replace("10:00:03", "10:00:06")));
    assert_eq!(log_view(&model).map(|log| log.early), Some(0));
}
