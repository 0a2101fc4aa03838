//! Tests practice problems based on an author's figure: their answer keys, the linter's diagnostics, and the
//! explanatory note on total order.

use std::assert_matches;

use lightcone_analysis::practice::{Answer, Kind, Problem, Size};
use lightcone_app::lesson_file;
use lightcone_app::practice::{Attempt, Feedback, authored};
use lightcone_diagram::Tone;

/// The source of a figure in which Sam receives a reply before the call that caused it.
const OVERTAKEN: &str = "lanes Pia, Quin, Sam\nPia -> Quin, Sam as call\nQuin receives call\nQuin -> Sam as reply\n\
                         Sam receives reply\nSam receives call\n";

/// Lints a lesson with one problem of the given `kind` on `figure`, and returns the report. The figure starts
/// on line 6 of the lesson.
fn lint(kind: &str, figure: &str) -> String {
    let text =
        format!("# T\n\n## A {{#a}}\n\n```figure\n{}\n```\n\n```problem\nkind: {kind}\n```\n", figure.trim());
    lesson_file::lint("t.md", &text).to_string()
}

/// Creates a practice problem from the figure in a step of a built-in lesson.
fn of_step(lesson: &str, step: &str, kind: Kind, ask: &str) -> Problem {
    let text = std::fs::read_to_string(crate::course::lesson_path(lesson)).expect("the lesson");
    let (_, rest) = text.split_once(&format!("{{#{step}}}")).expect("the step");
    let figure = rest.split("```").find_map(|block| block.strip_prefix("figure\n")).expect("its figure");
    authored::problem(kind, figure, ask).expect("a problem")
}

#[test]
fn timestamp_problem_accepts_only_the_correct_lamport_rule() {
    // Computes a receive event's timestamp from the receiver's counter and the message's timestamp.
    type Rule = fn(u32, u32) -> u32;
    let rules: [(&str, Rule); 5] = [
        ("the higher + 1", |had, brings| had.max(brings) + 1),
        ("message + 1", |_, brings| brings + 1),
        ("own + 1", |had, _| had + 1),
        ("the higher", u32::max),
        ("sum + 1", |had, brings| had + brings + 1),
    ];
    let problem = of_step("clock-sync", "lamport-stamps", Kind::Lamport, "");
    for (name, rule) in rules {
        let (mut clocks, mut stamps) = (vec![0; problem.run.lanes.len()], Vec::new());
        for (index, event) in problem.run.events.iter().enumerate() {
            let had = clocks[event.lane];
            let message = problem.run.messages.iter().find(|message| message.to == index);
            clocks[event.lane] = message.map_or(had + 1, |message| rule(had, stamps[message.from]));
            stamps.push(clocks[event.lane]);
        }
        let mut attempt = Attempt::new(problem.clone());
        attempt.set_answer(Answer::Stamps(stamps.into_iter().map(|stamp| vec![Some(stamp)]).collect()));
        attempt.check();
        assert_eq!(attempt.verdict(), Some(name == "the higher + 1"), "{name}");
    }
}

#[test]
fn feedback_highlights_past_and_future_events_in_different_colours() {
    let problem = of_step("crossed-letters", "find-concurrent", Kind::Relation, "concurrent g");
    let event = |name: &str| problem.run.events.iter().position(|it| it.name == name).expect("an event");
    for (chosen, ringed, tone, word) in [("f", "c", Tone::Future, "Amber"), ("b", "e", Tone::Past, "Blue")] {
        let mut attempt = Attempt::new(problem.clone());
        attempt.set_answer(Answer::Events(vec![event(chosen)]));
        attempt.check();
        assert_eq!(attempt.figure().events[event(ringed)].ring, Some(tone));
        assert!(attempt.mistake().is_some_and(|mistake| mistake.says.contains(word)), "{chosen}");
    }
}

#[test]
fn wrongly_chosen_event_is_marked_before_a_missing_one() {
    let problem = of_step("crossed-letters", "find-concurrent", Kind::Relation, "concurrent g");
    let event = |name: &str| problem.run.events.iter().position(|it| it.name == name).expect("an event");
    let mut attempt = Attempt::new(problem.clone());
    attempt.set_answer(Answer::Events(vec![event("b"), event("c")]));
    attempt.check();
    assert_eq!(attempt.mistake().expect("a mistake").events, [event("c")]);
    let is_red = |name| attempt.figure().events[event(name)].tone == Some(Tone::Lost);
    assert_eq!(["b", "c"].map(is_red), [false, true]);
}

#[test]
fn restored_drawing_keeps_the_names_of_the_figure() {
    let problem = of_step("crossed-letters", "draw-total-order", Kind::Construct, "one-chain");
    let mut attempt = Attempt::new(problem.clone());
    attempt.restore(problem.read_answer("3,0.0,1.1.0,1.2,2.3.2,2.4,0.5.4").expect("an answer"));
    let Answer::Run(run) = attempt.shown() else { panic!("not a drawing") };
    assert_eq!(run.lanes, ["Alice", "Bob", "Carol"]);
    assert_eq!(String::from_iter(run.events.iter().map(|event| event.name.as_str())), "abcdef");
    attempt.toggle(Feedback::Key);
    assert_matches!(attempt.shown(), Answer::Run(key) if key.lanes == run.lanes);
}

#[test]
fn expected_delivery_order_follows_the_explicit_deliver_events() {
    let in_order = "P -> Q as one\nP -> Q as two\nQ receives one\nQ receives two\n";
    for (figure, deliveries, wanted) in [
        (OVERTAKEN, "", [true, false, true]),
        (OVERTAKEN, "Sam delivers call\nSam delivers reply", [true; 3]),
        (OVERTAKEN, "Sam delivers reply", [true; 3]),
        (OVERTAKEN, "Sam delivers reply\nSam delivers call", [true, false, true]),
        (in_order, "Q delivers two\nQ delivers one", [false, false, true]),
    ] {
        let source = format!("{figure}{deliveries}");
        let problem = authored::problem(Kind::Delivery, &source, "").expect("a problem");
        assert_matches!(problem.key(), Answer::Delivery { holds, .. } if holds == wanted.map(Some),
            "{source}"
        );
        assert_eq!(lint("delivery", &source), "t.md: no problems\n");
    }
}

#[test]
fn linter_reports_diagram_elements_that_an_exercise_cannot_use() {
    let overtaking = "P -> Q as first: marker\nQ -> P: note\nP -> Q: coins\nQ receives first\nQ -> P: marker";
    let twice = format!("{OVERTAKEN}Sam delivers call\nSam delivers call");
    for (kind, figure, wanted) in [
        (
            "snapshot",
            overtaking,
            "line 8: error: The message “coins” and the marker on the same channel arrive out of order",
        ),
        (
            "snapshot",
            &overtaking.replace(": coins", ""),
            "line 8: error: The message P\u{a0}→\u{a0}Q and the marker on the same channel arrive out of order",
        ),
        ("snapshot", "P -> Q: marker\nQ -> P: money\nQ -> P: marker", "line 7: error: Q sends “money” after"),
        ("delivery", &twice, "line 13: error: This message is delivered twice"),
        ("relation\nask: before m1", "P -> Q: m1", "give it a name in the diagram"),
        (
            "vector",
            "P -> Q\nP -> Q -x R",
            "line 7: warning: Students will see only the send event of a lost message",
        ),
        (
            "vector",
            "P -> Q\n-> Q",
            "line 7: warning: This message's sender or receiver has no lane in the diagram",
        ),
        (
            "vector",
            "P -> Q\nQ: thinks",
            "line 7: warning: Students will not see the label “thinks”, because a problem shows only the names of events",
        ),
        ("vector", "P -> Q\nQ crashes", "not see the label “crash”"),
        ("lamport", "P @5 -> Q", "not see the label “@5”"),
        ("vector", "P -> Q as m\nQ receives m\nQ delivers m", "not see the label “delivers m”"),
        ("vector", "P begins lease\nP -> Q", "the interval “lease”"),
        ("vector", "P -> Q: b", "line 6: warning: The problem labels an event “b”"),
        ("vector", "P [e1] -> Q [e2]: b\nQ does", "no problems"),
    ] {
        let report = lint(kind, figure);
        assert!(report.contains(wanted), "{wanted}: {report}");
    }
}

#[test]
#[ignore = "slow"]
fn feedback_adds_a_note_when_total_order_holds_but_causal_order_does_not() {
    let has_remark =
        |attempt: &Attempt| attempt.caption().contains("every message is delivered to all nodes");
    let mut remarks = 0;
    for seed in 1..=12 {
        let mut attempt = Attempt::new(Problem::generate(Kind::Delivery, Size::Medium, seed));
        let key = attempt.problem.key();
        let is_needed = matches!(key, Answer::Delivery { holds: [Some(true), Some(false), Some(true)], .. });
        assert!(!has_remark(&attempt), "it would tell the answer");
        for answer in [Answer::Delivery { holds: [Some(true); 3], pair: Vec::new() }, key] {
            attempt.set_answer(answer);
            attempt.check();
            assert_eq!(has_remark(&attempt), is_needed, "{seed}");
        }
        attempt.toggle(Feedback::Key);
        assert_eq!(has_remark(&attempt), is_needed, "{seed}");
        remarks += usize::from(is_needed);
        let rung = Attempt::new(Problem::generate(Kind::Construct, Size::Medium, seed));
        assert_eq!(has_remark(&rung), seed == 10);
    }
    assert!(remarks > 0);
}

#[test]
fn checking_a_correct_drawing_highlights_the_relevant_events() {
    for seed in 1..=10 {
        let mut attempt = Attempt::new(Problem::generate(Kind::Construct, Size::Medium, seed));
        let coloured =
            |attempt: &Attempt| attempt.figure().events.iter().filter(|it| it.tone.is_some()).count();
        attempt.set_answer(attempt.problem.key());
        assert_eq!(coloured(&attempt), 0, "{seed}");
        attempt.check();
        assert!(attempt.feedback == Feedback::Right && coloured(&attempt) > 0, "{seed}");
    }
}
