//! Compares recorded line coverage with the lines that an instrumented program reports, both when compiled
//! and when interpreted.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::panic::catch_unwind;

use lightcone_interpreter::{Program, Recorder, Value};

thread_local!(static REPORTED: RefCell<BTreeSet<u32>> = const { RefCell::new(BTreeSet::new()) });

fn report(line: u32) -> bool {
    REPORTED.with_borrow_mut(|lines| lines.insert(line));
    true
}

macro_rules! ran {
    () => {
        super::report(line!())
    };
}

#[expect(clippy::all, reason = "written as learners write")]
mod branches;

/// Asserts that recording coverage does not change a call's result, output or step count.
pub(super) fn assert_same_call(program: &Program, recorder: &Recorder, name: &str, args: &[Value]) {
    let [plain, marked] =
        [program, recorder.program()].map(|program| program.call_traced(name, &mut args.to_vec(), u32::MAX));
    assert!(plain.entered.is_empty() && !marked.entered.is_empty());
    assert_eq!(
        (plain.steps, plain.done, plain.printed),
        (marked.steps, marked.done, marked.printed),
        "{name}{args:?}"
    );
}

#[test]
fn recorded_coverage_matches_the_lines_reported_by_an_instrumented_program() {
    let lines = || (1_u32..).zip(include_str!("coverage/branches.rs").lines());
    let probes: BTreeSet<u32> =
        lines().skip(1).filter(|(_, line)| line.contains("ran!()")).map(|(number, _)| number).collect();
    let mut text: String =
        lines().map(|(number, line)| line.replace("ran!()", &format!("ran({number})")) + "\n").collect();
    text += r#"fn ran(line: u32) -> bool { print!("{line} "); true }"#;
    let (program, recorder) = (Program::read(&text).expect("valid"), Recorder::read(&text).expect("valid"));
    let functions = [
        ("conditions", branches::conditions as fn(u64, u64)),
        ("arms", branches::arms),
        ("loops", branches::loops),
        ("closures", branches::closures),
    ];
    let mut reached = BTreeSet::new();
    for (name, function) in functions {
        for (a, b) in (0..6).flat_map(|a| (0..6).map(move |b| (a, b))) {
            let has_passed = catch_unwind(|| function(a, b)).is_ok();
            let mut args = [a, b].map(|number| Value::Int(number.into()));
            assert_same_call(&program, &recorder, name, &args);
            let traced = recorder.program().call_traced(name, &mut args, u32::MAX);
            let recorded =
                &recorder.coverage(&traced.entered).ran.into_iter().collect::<BTreeSet<_>>() & &probes;
            let printed: BTreeSet<u32> =
                traced.printed.concat().split_whitespace().flat_map(str::parse).collect();
            assert_eq!((traced.done.is_ok(), &recorded), (has_passed, &REPORTED.take()), "{name}({a}, {b})");
            assert_eq!(recorded, printed, "{name}({a}, {b})");
            reached.extend(recorded);
        }
    }
    assert_eq!(reached, probes);
}

#[test]
fn coverage_reports_the_skipped_columns_of_a_partly_executed_line() {
    let text = r#"fn f(a: u8) -> u8 {
        if "ä" == "ö" { return 9; }
        // A comment.
        let b = [
            if a > 0 || a == 7 { 1 } else { 2 },
        ];
        match b[0] {
            0 => 0,
            1 if a > 5 => 3,
            _ => Some(a).unwrap_or_else(|| a + 1),
        }
    }"#;
    let recorder = Recorder::read(text).expect("valid");
    let coverage =
        recorder.coverage(&recorder.program().call_traced("f", &mut [Value::Int(1)], u32::MAX).entered);
    assert_eq!(coverage.ran, [1, 2, 4, 5, 7, 9, 10]);
    let skipped = coverage.skipped.iter().map(|(line, columns)| {
        let line = text.lines().nth(*line as usize - 1).expect("a line");
        line.chars().skip(columns.start as usize - 1).take(columns.len()).collect()
    });
    assert_eq!(skipped.collect::<Vec<String>>(), ["{ return 9; }", "a == 7", "else { 2 }", "=> 3", "a + 1"]);
}

#[test]
fn empty_match_arm_is_reported_as_not_executed_when_the_guard_is_false() {
    let recorder = Recorder::read("fn f(a: u8) { match a {\n_ if a > 5 => {}\n_ => {}\n} }").expect("valid");
    let traced = recorder.program().call_traced("f", &mut [Value::Int(1)], u32::MAX);
    assert_eq!(recorder.coverage(&traced.entered).skipped, [(2, 12..17)]);
}

#[test]
fn recording_coverage_does_not_affect_the_execution_limits() {
    let nested = format!("fn f() {{ {} f(); {} }}", "if true { ".repeat(8), "}".repeat(8));
    for text in ["fn f() { let mut a = 0; loop { if a < 9 { a += 1; } } }", "fn f() { f(); }", &nested] {
        let program = Program::read(text).expect("valid");
        assert!(program.call("f", None, &mut []).is_err());
        assert_same_call(&program, &Recorder::read(text).expect("valid"), "f", &[]);
    }
}
