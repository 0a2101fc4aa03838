//! Tests checks, handlers and unit tests that a run would not normally call. Each must be run, rejected or
//! warned about, and never silently reported as passing.

use std::assert_matches;

use lightcone_app::{Model, Msg, screen};
use lightcone_course::scenes::Verdict;
use lightcone_course::scenes::sandbox::{self, Review};
use serde_json::{Value, json};

use super::{SHIPPED, finish, spec};

/// Builds a program in which each node increments `count` to 1 when its timer fires. `methods` is inserted on
/// line 8, and `rest` on line 10.
fn text(methods: &str, rest: &str) -> String {
    format!(
        "// faults:
        #[derive(Clone)] enum Message {{ Ping }}
        #[derive(Default)] struct Node {{ count: u64 }}
        impl Node {{
            fn start(&mut self, net: &mut Net) {{ net.timer(\"count\", 10); }}
            fn timer(&mut self, name: &str, net: &mut Net) {{ self.count += 1; }}
            fn message(&mut self, from: usize, message: Message, net: &mut Net) {{}}
            {methods}
        }}
        {rest}"
    )
}

const PASSING_CHECK: &str = "fn always(nodes: &[Node]) { assert!(nodes[0].count < 2); }";
const FAILING_CHECK_BODY: &str = "{ assert!(nodes[0].count == 0); }";
const FAILING_TEST: &str = "#[test] fn fresh() { assert_eq!(Node::default().count, 1); }";

/// Runs a CLI command on the program `text`, and returns the exit status, stdout and stderr.
pub(super) fn command(name: &str, args: &[&str], text: &str) -> (u8, String, String) {
    let path = format!("{}/{name}.rs", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, text).expect("it can be written");
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let args = [&["lightcone"], args, &["--program", &path]].concat();
    let status = lightcone_cli::answer(&[], args, &mut out, &mut err);
    let [out, err] = [out, err].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    (status, out, err)
}

#[test]
fn invariant_defined_as_an_associated_function_is_checked() {
    for (signature, claim) in [
        ("always(nodes: &[Node])", "always"),
        ("always(nodes: &[Self], skews: &[i64])", "always"),
        ("at_end(nodes: &[Node])", "at-end"),
    ] {
        let engine = finish(&spec(&text(&format!("fn {signature} {FAILING_CHECK_BODY}"), "")));
        assert_eq!(engine.halt().map(|(_, halt)| (halt.claim, halt.line)), Some((claim, 8)), "{signature}");
    }
}

#[test]
fn check_or_handler_that_would_never_be_called_is_rejected() {
    let renamed = |name: &str| text("", PASSING_CHECK).replace("fn timer", &format!("fn {name}"));
    let without_timer = text("", "fn timer(node: &mut Node, name: &str, net: &mut Net) {}")
        .replace("fn timer(&mut self, name: &str, net: &mut Net) { self.count += 1; }", "");
    let cases = [
        (renamed("on_timer"), 6),
        (renamed("Timer"), 6),
        (renamed("timeout"), 6),
        (renamed("wake"), 6),
        (without_timer, 10),
        (text("fn on_restart(&mut self, net: &mut Net) {}", PASSING_CHECK), 8),
        (text("fn handle_message(&mut self, net: &mut Net) {}", PASSING_CHECK), 8),
        (text("fn always(&self) { assert!(self.count == 0); }", ""), 8),
        (text("fn invariant(&self) { assert!(self.count == 0); }", PASSING_CHECK), 8),
        (text(&format!("fn always(nodes: &[Node]) {FAILING_CHECK_BODY}"), PASSING_CHECK), 8),
        (text("", "fn atEnd(nodes: &[Node]) -> bool { false }"), 10),
        (text("", &format!("fn safety(nodes: &Vec<Node>) {FAILING_CHECK_BODY}")), 10),
        (text("", &format!("fn safety(\nnodes: &[Node]) {FAILING_CHECK_BODY} // safety first")), 10),
        (text("fn sane(&self) { panic!() }", "fn safety(nodes: &[Node]) { nodes[0].sane(); }"), 10),
        (
            text(
                "",
                &format!("fn always(nodes: &[Node]) {{ fn inner(nodes: &[Node]) {FAILING_CHECK_BODY} }}"),
            ),
            10,
        ),
    ];
    for (text, line) in cases {
        let mistake = sandbox::check(&text).expect_err(&text);
        assert!(mistake.line == line && mistake.what.contains("is never called"), "{mistake:?}\n{text}");
    }
}

#[test]
fn functions_that_the_program_calls_are_not_rejected_as_unused() {
    let handler = "fn on_timer(&mut self, name: &str, net: &mut Net) {}";
    let sane = "fn always(&self) { assert!(self.count < 2); }";
    for text in [
        text(handler, PASSING_CHECK).replace("self.count += 1;", "self.on_timer(name, net);"),
        text(sane, "").replace("self.count += 1;", "self.always();"),
        text(sane, "fn always(nodes: &[Node]) { nodes.iter().for_each(Node::always); }"),
        text(
            "",
            "fn sane(node: &Node) { assert!(node.count < 2); } fn always(nodes: &[Node]) { nodes.iter().for_each(sane); }",
        ),
        text("fn unused(&self) -> u64 { 1 }", PASSING_CHECK),
    ] {
        let review = Review::of(&spec(&text));
        assert_eq!(
            (sandbox::check(&text), review.warnings, review.lacks_assertion),
            (Ok(()), vec![], false),
            "{text}"
        );
    }
}

#[test]
fn program_with_uncalled_helpers_or_ineffective_checks_runs_with_a_warning() {
    let safety = format!("fn safety(nodes: &[Node]) {FAILING_CHECK_BODY}");
    let cases = [
        (
            text(&safety, "#[test] fn t() { Node::safety(&[Node::default()]); }"),
            8,
            "the function `safety` is never called",
        ),
        (
            text(&safety, &format!("{PASSING_CHECK} // Node::safety(nodes);")),
            8,
            "the function `safety` is never called",
        ),
        (text("", "fn main() { assert!(false); }"), 10, "the function `main` is never called"),
        (
            text("", "fn is_safe(nodes: &[Node]) -> bool { false }"),
            10,
            "the function `is_safe` is never called",
        ),
        (text("fn ask(&self, net: &mut Net) {}", PASSING_CHECK), 8, "the function `ask` is never called"),
        (text("", "fn at_end(nodes: &[Node]) { nodes[0].count == 7; }"), 10, "`at_end` has no assertion"),
        (text("", &format!("#[test] {PASSING_CHECK}")), 10, "the test `always` was not run"),
        (text("", PASSING_CHECK).replace("fn timer", "// fn timer"), 5, "sets a timer that nothing handles"),
    ];
    for (text, line, words) in cases {
        assert_eq!((sandbox::check(&text), finish(&spec(&text)).halt().is_some()), (Ok(()), false), "{text}");
        let warnings = Review::of(&spec(&text)).warnings;
        assert_matches!(&warnings[..], [it] if it.line == line && it.what.contains(words),
            "{warnings:?}\n{text}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn built_in_programs_have_an_assertion_and_no_warnings_or_failing_tests() {
    for (name, text) in SHIPPED.iter() {
        let review = Review::of(&spec(text));
        assert_eq!(
            (review.warnings, review.failed_tests, review.lacks_assertion),
            (vec![], vec![], false),
            "{name}"
        );
    }
}

#[test]
fn page_reports_success_only_for_checks_that_ran() {
    let shown = |text: &str| {
        let mut model = Model::new(&sandbox::SCENE);
        model.run_program(text, true);
        model.dispatch(Msg::Seek(u64::MAX));
        let holds: Vec<bool> =
            screen::claims(&model).iter().map(|row| row.verdict == Verdict::Holds).collect();
        (screen::has_held(&model), holds)
    };
    assert_eq!(shown(&text("", PASSING_CHECK)), (true, vec![true, false, true]));
    assert_eq!(shown(&text("", "")), (false, vec![false, false, true]));
    assert!(!shown(&text("", &[PASSING_CHECK, FAILING_TEST].concat())).0);
}

#[test]
fn cli_commands_warn_if_the_program_has_no_assertion() {
    for args in [&["run"][..], &["search"], &["sweep", "--seeds", "0..2"]] {
        let (status, out, err) = command("no-assertion", args, &text("", ""));
        assert!(
            status == 0 && err.contains("no-assertion.rs: warning: the program has no assertion"),
            "{err}"
        );
        let says_so = out.contains("It checked nothing else") || out.matches("not checked").count() == 2;
        assert!(
            says_so && !out.contains("No counterexample") && !out.contains("holds: No assertion"),
            "{out}"
        );
    }
}

#[test]
fn json_does_not_say_that_a_missing_check_holds() {
    let field = |args: &[&str], check: &str, field: &str| {
        let (_, out, _) = command("no-assertion-json", args, &text("", check));
        let report: Value = serde_json::from_str(&out).expect("it is JSON");
        Value::from_iter(report["claims"].as_array().expect("a list").iter().map(|it| it[field].clone()))
    };
    let (run, sweep) = (["run", "--json"], ["sweep", "--seeds", "0..2", "--json"]);
    assert_eq!(field(&run, "", "holds"), json!([null, null, true]));
    assert_eq!(field(&run, PASSING_CHECK, "holds"), json!([true, null, true]));
    assert_eq!(field(&sweep, PASSING_CHECK, "held"), json!([2, 0, 2]));
    assert_eq!(field(&sweep, PASSING_CHECK, "undecided"), json!([0, 2, 0]));
    assert_eq!(field(&sweep, "", "kept_ppm"), json!([null, null, 1_000_000]));
}

#[test]
fn cli_commands_fail_if_the_program_has_a_failing_test() {
    let failing = text("", &[PASSING_CHECK, FAILING_TEST].concat());
    for args in [&["run"][..], &["search"], &["sweep", "--seeds", "0..2"]] {
        let (status, _, err) = command("tested", args, &failing);
        assert!(status == 1 && err.contains("tested.rs:10: the test `fresh` fails: assertion"), "{err}");
        let (status, _, err) = command("tested", args, &failing.replace("count, 1", "count, 0"));
        assert_eq!((status, &*err), (0, ""));
    }
}
