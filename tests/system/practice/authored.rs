//! Problems on an author's figure: their keys, what the linter says of them, and the remark on total order.

use lightcone::analysis::practice::{Answer, Kind, Problem, Size};
use lightcone::app::lesson_file;
use lightcone_app::practice::{Attempt, Feedback, authored};

/// Sam receives the reply before the call.
const OVERTAKEN: &str = "lanes Pia, Quin, Sam\nPia -> Quin, Sam as call\nQuin receives call\nQuin -> Sam as reply\n\
                         Sam receives reply\nSam receives call\n";

/// The report on a lesson whose figure begins on line 6.
fn lint(kind: &str, figure: &str) -> String {
    let text =
        format!("# T\n\n## A {{#a}}\n\n```figure\n{}\n```\n\n```problem\nkind: {kind}\n```\n", figure.trim());
    lesson_file::lint("t.md", &text).to_string()
}

#[test]
fn the_key_on_the_order_of_delivery_follows_delivers() {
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
        assert!(
            matches!(problem.key(), Answer::Delivery { holds, .. } if holds == wanted.map(Some)),
            "{source}"
        );
        assert_eq!(lint("delivery", &source), "t.md: no problems\n");
    }
}

#[test]
fn the_linter_names_what_a_problem_refuses_or_leaves_out_as_it_is_written() {
    let overtaking = "P -> Q as first: marker\nQ -> P: note\nP -> Q: coins\nQ receives first\nQ -> P: marker";
    let twice = format!("{OVERTAKEN}Sam delivers call\nSam delivers call");
    for (kind, figure, wanted) in [
        ("snapshot", overtaking, "line 8: error: The message “coins” crosses"),
        (
            "snapshot",
            &overtaking.replace(": coins", ""),
            "line 8: error: The message P\u{a0}→\u{a0}Q crosses",
        ),
        ("snapshot", "P -> Q: marker\nQ -> P: money\nQ -> P: marker", "line 7: error: Q sends “money” after"),
        ("delivery", &twice, "line 13: error: This message is delivered twice"),
        ("relation\nask: before m1", "P -> Q: m1", "name it in the figure"),
        ("vector", "P -> Q\nP -> Q -x R", "line 7: warning: A problem shows no lost arrow"),
        ("vector", "P -> Q\n-> Q", "line 7: warning: A problem shows no arrow from or to the outside"),
        (
            "vector",
            "P -> Q\nQ: thinks",
            "line 7: warning: A problem shows only the names of events, and not “thinks”",
        ),
        ("vector", "P -> Q\nQ crashes", "and not “crash”"),
        ("lamport", "P @5 -> Q", "and not “@5”"),
        ("vector", "P -> Q as m\nQ receives m\nQ delivers m", "and not “delivers m”"),
        ("vector", "P begins lease\nP -> Q", "the stretch “lease”"),
        ("vector", "P -> Q: b", "line 6: warning: The problem letters an event “b”"),
        ("vector", "P [e1] -> Q [e2]: b\nQ does", "no problems"),
    ] {
        let report = lint(kind, figure);
        assert!(report.contains(wanted), "{wanted}: {report}");
    }
}

#[test]
fn total_order_without_causal_order_comes_with_the_reason() {
    let has_remark = |attempt: &Attempt| attempt.caption().contains("its sender too");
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
