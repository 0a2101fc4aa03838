//! Tests the `workload` header directive, the types that a workload appends to a program, and programs that
//! try to pass without doing the work.

use std::process::Command;

use lightcone_course::challenge::{self, BreachKind, Failure, WORKLOADS};
use lightcone_course::scenes::sandbox::{self, Review};

use super::{failure, finish, spec, text};
use crate::seeds::is_extended;

/// Builds a program for `workload` whose nodes never message each other. `request` is the body of its request
/// handler.
fn alone(workload: &str, request: &str) -> String {
    format!(
        "// workload: {workload}
#[derive(Clone)]
enum Message {{}}
#[derive(Default)]
struct Node {{ disk: u64 }}
impl Node {{
    fn start(&mut self, _net: &mut Net) {{}}
    fn message(&mut self, _from: usize, _message: Message, _net: &mut Net) {{}}
    fn request(&mut self, call: Call, request: Request, net: &mut Net) {{ {request} }}
}}
"
    )
}

const COUNT: &str = "self.disk += 1; let id = Answer::Id(self.disk * 3 + net.me as u64);";

#[test]
#[ignore = "slow"]
fn program_that_never_replies_fails_the_first_run_of_every_workload() {
    for workload in &WORKLOADS {
        let failure = failure(&spec(&alone(workload.name, "")));
        assert_eq!((failure.number, failure.breach.kind), (1, BreachKind::Owed), "{}", workload.name);
        assert!(failure.breach.calls.iter().all(|it| failure.calls[*it].answered.is_none()));
    }
}

#[test]
fn reply_of_the_wrong_variant_fails_the_submission() {
    for (workload, answer, told) in [
        ("register", "Done", "calls Read and gets Done"),
        ("register", "Value(0)", "gets Value(0)"),
        ("cas", "Refused", "efused"),
        ("counter", "Total(0)", "gets Total(0)"),
        ("chat", "Posts(vec![])", "gets Posts([])"),
    ] {
        let failure = failure(&spec(&alone(workload, &format!("net.answer(call, Answer::{answer});"))));
        assert_eq!((failure.breach.kind, failure.calls.len()), (BreachKind::Rule, 1), "{workload}");
        assert!(failure.breach.sentence.contains(told), "{}", failure.breach.sentence);
    }
}

#[test]
#[ignore = "slow"]
fn duplicate_and_unsolicited_replies_are_ignored() {
    let strays = "net.answer(Call { client: 9, number: call.number }, Answer::Id(0));
        net.answer(Call { client: call.client, number: 0 }, Answer::Id(0));";
    let right =
        alone("ids", &format!("{COUNT} {strays} net.answer(call, id); net.answer(call, Answer::Id(0));"));
    assert!(challenge::passes(&spec(&right), None).is_some());
    let wrong = alone("ids", &format!("{COUNT} net.answer(call, Answer::Id(0)); net.answer(call, id);"));
    assert!(failure(&spec(&wrong)).breach.sentence.contains("gets the id 0, and later"));
}

#[test]
fn panic_or_failed_assertion_fails_the_submission() {
    let body = format!("{COUNT} net.answer(call, id);");
    let own = alone("ids", &body)
        + "fn always(nodes: &[Node]) { assert!(nodes.len() == 3 && nodes[1].disk < 2, \"two\"); }";
    for (text, told) in [(own, "line 11: two"), (alone("ids", "panic!(\"no\");"), "line 9: no")] {
        let breach = failure(&spec(&text)).breach;
        assert!(breach.kind == BreachKind::Program && breach.sentence.contains(told), "{breach:?}");
    }
}

#[test]
fn wrong_reply_is_reported_in_preference_to_a_missing_reply() {
    // Run 1 has too few calls to produce a duplicate id.
    let body = "self.disk += 1;
        if call.client == 0 && self.disk == 2 { return; }
        net.answer(call, Answer::Id(self.disk % 9 * 3 + net.me as u64));";
    let base = spec(&alone("ids", body));
    let first = (1..100).find_map(|number| challenge::judge(&finish(&challenge::nth_run(&base, number))));
    assert_eq!(first.map(|breach| breach.kind), Some(BreachKind::Owed));
    assert_eq!(failure(&base).breach.kind, BreachKind::Rule);
}

#[test]
#[ignore = "slow"]
fn reaching_a_resource_limit_in_a_stress_test_does_not_fail_the_submission() {
    let after = |calls: u64, action: &str| {
        spec(&alone("ids", &format!("{COUNT} if self.disk > {calls} {{ {action} }} net.answer(call, id);")))
    };
    let flood = "for _ in 0..300 { net.note(\"more\", 1); }";
    let pass = challenge::passes(&after(90, flood), None).expect("only long runs reach the limit");
    assert!(pass.cut_short == 4 && pass.tried.contains("In 4 of the stress tests"), "{pass:?}");
    let slow = challenge::passes(&after(90, "let mut n = 0; while n < 50_000 { n += 1; }"), None);
    assert_eq!(slow.map(|pass| pass.cut_short), Some(4));
    assert_eq!(challenge::passes(&after(5, flood), None), None);
    assert_eq!(challenge::passes(&after(90, "panic!();"), None), None);
}

#[test]
#[ignore = "slow"]
fn handler_that_never_returns_in_a_stress_test_fails_the_submission() {
    for (action, told) in [
        ("loop {}", "still running"),
        ("while self.disk > 0 { self.disk += 1; }", "still running"),
        ("self.request(call, request, net); return;", "recurses"),
    ] {
        let body = format!("{COUNT} if self.disk > 90 {{ {action} }} net.answer(call, id);");
        let base = spec(&alone("ids", &body));
        let (run, breach) = if is_extended() {
            let Failure { run, breach, .. } = failure(&base);
            (run, breach)
        } else {
            // Shrinking would execute the endless handler thousands of times.
            assert_eq!(challenge::passes(&base, None), None, "{action}");
            let mut runs =
                (1..=base.workload().expect("a workload").runs()).map(|it| challenge::nth_run(&base, it));
            runs.find_map(|run| challenge::judge(&finish(&run)).map(|breach| (run, breach)))
                .expect("a failure")
        };
        assert!(run.settings().dials.contains_key("workload.storm"), "only stress tests are this long");
        assert!(breach.kind == BreachKind::Program && breach.sentence.contains(told), "{breach:?}");
    }
}

#[test]
fn invalid_workload_header_is_rejected_with_a_line_number() {
    let right = text("register", "right");
    let with = |line: &str| right.replace("// workload: register", &format!("// workload: register\n{line}"));
    for (text, line, told) in [
        (right.replace(": register", ": registr"), 2, "once, ids, broadcast"),
        (with("// workload: cas"), 3, "only one “// workload:” line"),
        (with("// nodes: 5"), 3, "delete this line"),
        (with("// calm: 1 s"), 3, "delete this line"),
        (with("// faults: pauses"), 3, "loss, delay, crashes"),
        (
            right.replace("fn request(", "fn _request("),
            12,
            "fn request(&mut self, call: Call, request: Request",
        ),
    ] {
        let mistake = sandbox::check(&text).expect_err(told);
        assert!(mistake.line == line && mistake.help.contains(told), "{mistake:?}");
    }
    let clash = sandbox::check(&format!("{right}\nstruct Answer;")).expect_err("the name is taken");
    assert!(format!("{clash:?}").contains("Answer"), "{clash:?}");
    assert_eq!(Review::of(&spec(&right)), Review::of(&spec(&with("// faults: crashes"))));
    assert!(!Review::of(&spec(&right)).lacks_assertion);
}

#[test]
fn comment_that_names_an_unknown_workload_is_ignored_in_an_ordinary_program() {
    let run = spec(&format!("// workload: heavy\n{}\nstruct Call;", sandbox::DEFAULT));
    assert!(run.workload().is_none());
    assert_eq!(finish(&run).trace().hash(), finish(&spec(sandbox::DEFAULT)).trace().hash());
}

#[test]
#[ignore = "slow"]
fn header_directive_can_exclude_crashes_from_the_injected_faults() {
    let text = text("ids", "wrong-counter-in-memory").replace(": ids", ": ids\n// faults: reliable");
    let tried = challenge::passes(&spec(&text), None).expect("nothing crashes").tried;
    assert!(
        tried.contains("partitions") && !tried.contains("crash") && tried.contains("This is not a proof"),
        "{tried}"
    );
}

#[test]
#[ignore = "slow"]
fn downloaded_solutions_compile_and_give_the_same_trace() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("workloads");
    std::fs::create_dir_all(&folder).expect("a folder for the test");
    let mut main = "#![allow(dead_code)]\nfn main() {}\n".to_owned();
    for workload in &WORKLOADS {
        let (name, text) = (workload.name, text(workload.name, "right"));
        let download = sandbox::standalone(&text);
        assert_eq!(sandbox::standalone(&download), download);
        assert_eq!(finish(&spec(&download)).trace().hash(), finish(&spec(&text)).trace().hash());
        assert!(
            workload.types().lines().count() == 3 && workload.types().lines().all(|it| download.contains(it))
        );
        std::fs::write(folder.join(format!("{name}.rs")), download).expect("it can be written");
        main += &format!("mod {name};\n");
    }
    std::fs::write(folder.join("main.rs"), main).expect("it can be written");
    let flags = ["main.rs", "--edition", "2024", "--emit", "metadata"];
    let done = Command::new("rustc").current_dir(folder).args(flags).output().expect("rustc starts");
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
}
