//! Tests of *Predict*: where it asks, what it hides, and its state after the run has moved or changed.

use std::collections::BTreeSet;

use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::rules::{self, Explanation, Outcome, predict};
use lightcone_app::lab::{actions, address, dots, effect, fit, pin, protocol, scenario, undo};
use lightcone_app::picture::{PictureCache, StackedPictures};
use lightcone_app::route::Route;
use lightcone_app::{CompareTarget, Comparing, LessonMsg, Model, Msg, Selection, restore, save, screen};
use lightcone_course::{protocols, scenes};
use lightcone_diagram::shape::Drawing;
use lightcone_engine::base::{Duration, EventId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, Position};

use crate::seeds::{min_count, one_in};

const COMMIT: &str = "#home/two-phase-commit";
/// The sizes of the picture beside the panel on a laptop, and below it on a phone.
const SIZES: [(f64, f64); 2] = [(700.0, 420.0), (374.0, 200.0)];
/// The number of questions after which a walk through a long run ends.
const MAX_QUESTIONS: usize = 30;

fn open(model: &mut Model, fragment: &str) {
    address::open(model, &Route::protocol_in(fragment).expect("an address")).expect(fragment);
    settle(model);
}

fn visit(fragment: &str) -> Model {
    let mut model = Model::new(scenes::OPENING);
    open(&mut model, fragment);
    model
}

fn predicting(fragment: &str) -> Model {
    let mut model = visit(fragment);
    predict::set(&mut model, true);
    model
}

fn settle(model: &mut Model) {
    while model.is_moving() {
        model.dispatch(Msg::Tick { passed: Duration::secs(1), turns_most: 1_000 });
    }
}

fn place(model: &Model) -> (Position, TrueTime, Option<String>) {
    (model.position(), model.shown_now(), predict::headline(model))
}

/// Returns the addresses of every healthy run and every scenario.
fn addresses() -> Vec<String> {
    let mut all = Vec::new();
    for heading in protocols::headings() {
        let home = format!("#home/{}", heading.id);
        all.extend(scenario::offered(&visit(&home)).iter().map(|it| format!("{home}/scenario={}", it.id)));
        all.push(home);
    }
    all
}

/// Sends `onward` until a question is open. Returns `false` if the run ends first.
fn to_question(model: &mut Model, onward: &Msg) -> bool {
    while !predict::is_asking(model) && !protocol::is_at_end(model) {
        let before = place(model);
        model.dispatch(onward.clone());
        settle(model);
        assert_ne!(place(model), before, "the run is stuck");
    }
    predict::is_asking(model)
}

/// Shows the answer to the open question, and returns the explanation of its step.
fn reveal(model: &mut Model) -> Explanation {
    let known = model.trace().len();
    predict::answer(model, None);
    let event = predict::outcome(model).expect("an answer").event;
    let step = rules::explain(model, event).expect("a rule");
    assert!(
        known <= step.events.start && step.events.end <= model.trace().len(),
        "the answer plays the step"
    );
    step
}

/// Returns the first event of each step that is asked about from here on.
fn asked(model: &mut Model, onward: &Msg) -> Vec<usize> {
    let mut found = Vec::new();
    while found.len() < MAX_QUESTIONS && to_question(model, onward) {
        found.push(reveal(model).events.start);
    }
    found
}

#[test]
#[ignore = "slow"]
fn it_asks_at_key_events_at_new_branches_and_at_every_third_repetition() {
    let mut total = 0;
    for fragment in one_in(4, 0, addresses()) {
        let mut model = visit(&fragment);
        model.dispatch(Msg::ToEnd);
        let keys = Vec::from_iter(scenario::key_events(&model).iter().map(|key| key.event));
        let (trace, is_drawn) = (model.trace(), dots::drawn_events(&model));
        let start = keys.first().map_or(1, |key| trace.turn_of(*key).max(1));
        let events = trace.events().filter(|event| is_drawn(*event) && trace.turn_of(*event) >= start);
        let mut steps = Vec::from_iter(events.filter_map(|event| rules::explain(&model, event)));
        steps.retain(|step| step.choices.len() >= 2);
        steps.dedup_by_key(|step| step.events.start);
        let (mut known, mut repetitions, mut expected) = (BTreeSet::new(), 0, Vec::new());
        for step in steps {
            let is_new = known.insert((step.branch, step.lines[0].line.text.clone()));
            let is_needed = is_new || keys.iter().any(|key| step.events.contains(&key.index()));
            repetitions += usize::from(!is_needed);
            if (is_needed || repetitions % 3 == 0) && expected.len() < MAX_QUESTIONS {
                expected.push(step.events.start);
            }
        }
        for (onward, is_calm) in [(Msg::Step, false), (Msg::Run, false), (Msg::Run, true)] {
            model.dispatch(Msg::Guide(LessonMsg::Calm(is_calm)));
            open(&mut model, &format!("{fragment}/predict"));
            assert_eq!(asked(&mut model, &onward), expected, "{fragment}, {onward:?}");
        }
        total += expected.len();
    }
    assert!(total > min_count(50, 4), "{total}");
}

#[test]
fn only_an_answer_passes_a_question() {
    let mut model = predicting(COMMIT);
    let question = place(&model);
    assert_eq!(Some(screen::caption(&model).text), question.2);
    assert!(question.2.as_ref().is_some_and(|text| text.ends_with("receives Prepare. What does Vega do?")));
    for msg in [Msg::Step, Msg::Step, Msg::Run, Msg::Pause] {
        model.dispatch(msg);
        settle(&mut model);
        assert_eq!(place(&model), question);
    }
    predict::answer(&mut model, Some(8));
    assert_eq!(place(&model), question, "there is no ninth choice");

    predict::answer(&mut model, Some(0));
    let answered = (place(&model), predict::outcome(&model));
    predict::answer(&mut model, Some(1));
    assert_eq!((place(&model), predict::outcome(&model)), answered);
    assert!(answered.1.is_some() && !predict::is_asking(&model));
}

#[test]
fn a_mistake_marks_the_test_that_decided() {
    let mut model = predicting("#home/paxos");
    let choices = predict::prompt(&model).expect("a question").choices;
    let mut right = Vec::new();
    for (index, text) in choices.iter().enumerate() {
        predict::answer(&mut model, Some(index));
        let outcome = predict::outcome(&model).expect("an answer");
        let step = rules::explain(&model, outcome.event).expect("a rule");
        assert!(outcome.text.contains(text.as_str()), "{}", outcome.text);
        match outcome.marked_line.map(|line| &step.lines[line]) {
            Some(marked) => {
                assert_eq!(outcome.is_right, Some(false));
                assert!(marked.outcome != Outcome::Skipped && marked.line.test.is_some(), "{text}");
                assert!(
                    marked.test.as_ref().is_some_and(|values| outcome.text.contains(values)),
                    "{}",
                    outcome.text
                );
            }
            None => right.push((text.as_str(), outcome.is_right)),
        }
        model.dispatch(Msg::StepBack);
    }
    assert_eq!(right, [("Promises, with no value", Some(true))]);
}

#[test]
fn stepping_back_retraces_every_question_and_answer() {
    let mut instant = predicting(COMMIT);
    fit::flip(&mut instant, "latency", true);
    for mut model in [predicting(COMMIT), instant, visit("#home/raft/scenario=leader-crashes/predict")] {
        let mut path = Vec::new();
        while !protocol::is_at_end(&model) {
            path.push(place(&model));
            if predict::is_asking(&model) {
                predict::answer(&mut model, None);
            } else {
                model.dispatch(Msg::Step);
            }
        }
        assert!(path.iter().any(|it| it.2.is_some()));
        for expected in path.into_iter().rev() {
            model.dispatch(Msg::StepBack);
            assert_eq!(place(&model), expected);
        }
    }
}

fn pictures(model: &Model) -> [Drawing; 2] {
    SIZES.map(|size| PictureCache::default().stage(model, &model.lab_view(size), 0.0).draw())
}

/// Returns everything that the Lab shows about the run.
fn seen(model: &Model) -> impl PartialEq + std::fmt::Debug + use<> {
    let texts = (screen::caption(model), effect::sentence(model), model.status());
    let activity: u32 = screen::strip(model).bins.iter().sum();
    assert!(activity as usize <= model.trace().len(), "the slider shows later events");
    (texts, protocol::properties(model), screen::events(model, 0, usize::MAX).rows, pictures(model))
}

#[test]
#[ignore = "slow"]
fn a_question_looks_the_same_whatever_happens_after_it() {
    let mut compared = 0;
    for heading in protocols::headings() {
        let fragment = format!("#home/{}", heading.id);
        let mut healthy = predicting(&fragment);
        for skipped in 0..4 {
            if !to_question(&mut healthy, &Msg::Step) {
                break;
            }
            let (question, shown) = (place(&healthy), seen(&healthy));
            let step = reveal(&mut healthy);

            let mut crashed = visit(&fragment);
            let input = When::Event(EventId(step.events.start as u32));
            edits::apply(&mut crashed, &Edit::Act(input, Act::Crash(step.node)));
            // A scenario has other questions, and its own framing.
            if scenario::active(&crashed).is_some() {
                continue;
            }
            crashed.dispatch(Msg::ToEnd);
            predict::set(&mut crashed, true);
            for _ in 0..skipped {
                reveal(&mut crashed);
                to_question(&mut crashed, &Msg::Step);
            }
            assert_eq!(place(&crashed), question, "{fragment}");
            assert!(seen(&crashed) == shown, "{fragment}: {question:?}");
            let hidden = pictures(&crashed);
            predict::set(&mut crashed, false);
            assert!(pictures(&crashed) != hidden && crashed.ghost().is_some(), "there was something to hide");
            compared += 1;
        }
    }
    assert!(compared > 8, "{compared}");
}

#[test]
#[ignore = "slow"]
fn every_protocol_can_be_predicted_under_every_fault() {
    let mut total = 0;
    for (place, heading) in protocols::headings().iter().enumerate() {
        for fault in
            one_in(3, place, ["reliable", "bandwidth", "secure", "topology", "administrator", "homogeneous"])
        {
            let mut model = predicting(&format!("#home/{}", heading.id));
            fit::flip(&mut model, fault, false);
            assert_eq!(
                predict::is_on(&model),
                predict::is_asking(&model) != predict::lacks_questions(&model)
            );
            let mut cache = PictureCache::default();
            for _ in 0..MAX_QUESTIONS {
                if !to_question(&mut model, &Msg::Run) {
                    break;
                }
                let picture = cache.stage(&model, &model.lab_view(SIZES[0]), 0.0).draw();
                assert!(
                    picture.layers.iter().flatten().any(|it| it.class == "asked"),
                    "{}, {fault}",
                    heading.id
                );
                let step = reveal(&mut model);
                assert_eq!(step.choices.iter().filter(|it| it.is_right).count(), 1);
                let replay = rules::replay(&model).unwrap();
                let call = &replay.calls[replay.call_of(EventId(step.events.start as u32)).unwrap()];
                let role = super::struck_sentences::role_of(&replay, call.node).unwrap();
                let own = protocols::rules::Path::all(role, call, &replay.trace, &replay.run)[0].lines();
                for wrong in step.choices.iter().filter(|it| !it.is_right) {
                    let deciding = &step.lines[wrong.deciding_line];
                    let has_run = deciding.outcome == Outcome::Taken
                        && own[wrong.deciding_line].line.choice == Some(&wrong.text);
                    assert!(
                        !has_run && deciding.outcome != Outcome::Skipped,
                        "{}: {}",
                        step.title,
                        wrong.text
                    );
                }
                total += 1;
            }
        }
    }
    assert!(total > min_count(200, 3), "{total}");
}

#[test]
fn the_healthy_run_returns_after_the_last_question() {
    let mut model = predicting(COMMIT);
    fit::flip(&mut model, "reliable", false);
    assert!(model.ghost().is_none());
    asked(&mut model, &Msg::Step);
    assert!(protocol::is_at_end(&model) && model.ghost().is_some());
}

#[test]
fn a_changed_run_starts_at_its_first_question_and_undo_returns_to_the_former_one() {
    let mut model = predicting(COMMIT);
    let first = place(&model);
    reveal(&mut model);
    to_question(&mut model, &Msg::Step);
    let second = place(&model);
    fit::flip(&mut model, "reliable", false);
    assert!(predict::is_asking(&model) && model.position() < second.0);
    undo::undo(&mut model);
    assert_eq!(place(&model), second);
    for msg in [Msg::Seed("7".to_owned()), Msg::Reset] {
        model.dispatch(Msg::ToEnd);
        model.dispatch(msg);
        assert_eq!(place(&model), first);
    }
}

#[test]
fn undo_returns_to_a_question_that_precedes_the_runs_last_action() {
    let changes: [fn(&mut Model); 3] = [
        |model| fit::flip(model, "reliable", false),
        |model| fit::flip(model, "latency", true),
        |model| model.dispatch(Msg::Assume("secure".to_owned(), false)),
    ];
    for change in changes {
        let mut model = visit("#home/raft/scenario=old-leader/predict");
        assert!(to_question(&mut model, &Msg::Step));
        let first = place(&model);
        assert!(first.0.actions < model.spec().tape.actions().len());
        change(&mut model);
        settle(&mut model);
        undo::undo(&mut model);
        assert_eq!(place(&model), first);
    }
}

#[test]
fn a_pinned_run_is_hidden_until_the_last_answer() {
    let shown = |model: &Model| {
        [pin::is_offered(model), pin::is_on(model), StackedPictures::default().pinned(model).is_some()]
    };
    let mut model = visit(COMMIT);
    model.dispatch(Msg::Compare(Comparing::With(CompareTarget::Current)));
    predict::set(&mut model, true);
    assert_eq!(shown(&model), [false; 3]);
    reveal(&mut model);
    assert_eq!(shown(&model), [false; 3], "later questions remain");
    asked(&mut model, &Msg::Step);
    assert_eq!(shown(&model), [true; 3]);
}

#[test]
fn a_duplicate_promise_that_changes_nothing_is_not_asked_about() {
    let mut model = visit("#home/paxos");
    let promises = |model: &Model| {
        let replay = rules::replay(model).expect("a replay");
        let steps = (0..replay.calls.len()).filter_map(|index| replay.explain_call(index));
        Vec::from_iter(steps.filter(|step| step.title == "Ann receives Promise"))
    };
    let arrival = EventId(promises(&model)[0].events.start as u32);
    let message = model.trace().message_ref(model.trace().message(arrival).expect("a message"), 0);
    let offer = edits::of_message(&model, message).into_iter().find(|it| it.label.starts_with("Duplicate"));
    edits::apply(&mut model, &offer.and_then(|it| it.edit).expect("an offer"));
    let mut waits = promises(&model);
    waits.retain(|step| step.branch == Some(("promise".into(), "wait".into())));
    assert_eq!(Vec::from_iter(waits.iter().map(|step| step.choices.is_empty())), [false, true]);
}

#[test]
fn the_slider_a_selection_and_the_switch_leave_a_consistent_state() {
    let mut model = predicting(COMMIT);
    let first = place(&model);
    model.dispatch(Msg::Select(Selection::Event(EventId(0))));
    assert_eq!(place(&model), first);
    reveal(&mut model);
    assert_eq!(model.view.selection, Selection::Nothing);
    model.dispatch(Msg::Select(Selection::Event(EventId(0))));
    assert_eq!(predict::outcome(&model), None, "the feedback is about another dot");

    model.dispatch(Msg::Seek(0));
    assert!(!predict::is_asking(&model) && predict::outcome(&model).is_none());
    to_question(&mut model, &Msg::Step);
    assert_eq!(place(&model), first);
    predict::set(&mut model, false);
    assert!(!predict::is_asking(&model));
    assert_eq!(asked(&mut model, &Msg::Step), [0; 0]);

    predict::set(&mut model, true);
    assert_eq!(place(&model), first);
    protocol::open(&mut model, "paxos").expect("a protocol");
    assert!(!predict::is_on(&model));
}

#[test]
fn an_action_at_a_question_precedes_its_step_and_a_restart_is_asked_about() {
    let mut model = predicting(COMMIT);
    let node = reveal(&mut model).node;
    model.dispatch(Msg::StepBack);
    actions::apply(&mut model, &[Act::Crash(node)]);
    let own = |model: &Model| {
        let trace = model.trace();
        Vec::from_iter(trace.events().filter(|it| trace.node(*it) == node).map(|it| trace.kind(it)))
    };
    assert!(!predict::is_asking(&model) && !own(&model).contains(&EventKind::Receive));

    model.dispatch(Msg::ToEnd);
    actions::apply(&mut model, &[Act::Restart(node)]);
    settle(&mut model);
    assert!(predict::prompt(&model).is_some_and(|it| it.is_restart));
    assert_eq!(own(&model).last(), Some(&EventKind::Crash));
    assert_eq!(reveal(&mut model).node, node);
}

#[test]
fn an_address_and_a_reload_return_to_the_open_question_but_keep_no_answer() {
    let mut model = visit("#home/paxos/predict");
    assert_eq!(place(&model), place(&predicting("#home/paxos")));
    fit::flip(&mut model, "reliable", false);
    for _ in 0..8 {
        let fragment = address::shortest(&model).expect("an address").to_fragment();
        let mut reloaded = restore(&save(&model)).expect("a session");
        open(&mut reloaded, &fragment);
        for other in [visit(&fragment), reloaded] {
            assert_eq!((other.position(), other.shown_now()), (model.position(), model.shown_now()));
            // An address does not tell a step from a question that follows it at the same instant.
            if predict::is_asking(&model) {
                assert_eq!(predict::headline(&other), predict::headline(&model));
            }
            assert!(predict::is_on(&other) && predict::outcome(&other).is_none());
        }
        if predict::is_asking(&model) {
            predict::answer(&mut model, Some(0));
        } else {
            model.dispatch(Msg::Step);
        }
    }
}

#[test]
fn a_mistake_names_the_earlier_line_that_changed_the_tested_variable() {
    let mut model = visit("#home/raft/scenario=leader-crashes/predict");
    assert!(to_question(&mut model, &Msg::Step));
    let choices = predict::prompt(&model).expect("a question").choices;
    predict::answer(&mut model, choices.iter().position(|it| it.contains("voted for another")));
    let text = predict::outcome(&model).expect("an answer").text;
    assert!(
        text.ends_with("votedFor = none. Before that, “msgTerm > term” led to “votedFor ← none”."),
        "{text}"
    );
}

#[test]
fn an_address_without_predict_opens_as_in_a_new_tab() {
    for fragment in ["#home/raft/scenario=without-own-term", "#home/raft/healthy"] {
        let (mut model, fresh) = (visit("#home/raft/scenario=leader-crashes/predict"), visit(fragment));
        model.dispatch(Msg::Guide(LessonMsg::Calm(true)));
        open(&mut model, fragment);
        assert_eq!(place(&model), place(&fresh), "{fragment}");
        assert_eq!(screen::caption(&model).text, screen::caption(&fresh).text);
    }
}
