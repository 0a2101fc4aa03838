//! Tests the importers on pathological input: regexes prone to catastrophic backtracking, very long lines,
//! deeply nested JSON, and logs that exceed a limit. Each must be parsed or rejected with a one-sentence
//! error, at a cost proportional to its size.

#[path = "../system/importers/cost.rs"]
mod cost;
#[path = "../system/importers/soundness.rs"]
mod soundness;

use lightcone_formats::report::Report;
use lightcone_formats::{Import, Options};
use lightcone_import::import;
use lightcone_import::limits::*;

use cost::{MAX_FACTOR, measured};
use soundness::{assert_valid_import, read};

use crate::seeds::one_in;

/// Imports a log and asserts that the cost is proportional to its size.
fn read_bounded(log: &str, options: &Options) -> Result<Import, String> {
    cost::bounded(log.len(), || read(log.as_bytes(), options))
}

fn parser(parser: &str) -> Options {
    Options { parser: Some(parser.to_owned()), ..Options::default() }
}

/// The length of a very long log line, in bytes.
const LARGE: usize = 1 << 20;

#[test]
fn import_cost_stays_linear_for_pathological_regexes() {
    let log = format!("{}!\n", "a".repeat(3_000_000));
    for catastrophe in [
        "(?<host>(a+)+) (?<clock>{.*})(?<event>)",
        "(?<host>(a|a)*)b(?<clock>{})(?<event>)",
        "(?<host>(a|aa)+)$(?<clock>{})(?<event>)",
        "(?<host>.*.*.*.*.*.*b)(?<clock>{})(?<event>)",
        "(?<host>(.*a){20})(?<clock>{})(?<event>)",
        "(?<host>a?)(?<clock>a?)(?<event>[^b]*b)",
    ] {
        let refused = read_bounded(&log, &parser(catastrophe)).expect_err("no event");
        assert!(refused.contains("matches no event"), "{refused}");
    }
}

#[test]
fn import_cost_stays_linear_for_very_long_lines() {
    let parts =
        ["a", " {", "{\"a\":1,", "\"", "\\", "[", "{\"a\":", "a {\"a\":1} ", "State 1: <", "/\\ x = (", "1 "];
    for part in one_in(3, 1, parts) {
        let line = part.repeat(LARGE / part.len());
        assert_valid_import(&read_bounded(&line, &Options::default()));
        let header = format!("(?<host>\\S*) (?<clock>{{.*}})x(?<event>.*)\n\n{line}");
        assert_valid_import(&read_bounded(&header, &Options::default()));
    }
    // A valid event after the long line is still found.
    let log = format!("{}\na {{\"a\":1}}\nx\n", "z".repeat(LARGE));
    let found = read_bounded(&log, &Options::default()).expect("one event");
    assert_eq!((found.executions[0].trace.len(), found.executions[0].remarks.unread.count), (1, 1));
}

#[test]
fn import_cost_stays_linear_for_deeply_nested_json() {
    let deep = 1_000_000;
    let (open, close) = ("[".repeat(deep), "]".repeat(deep));
    let objects = "{\"a\":".repeat(deep);
    for text in [
        format!("{open}{close}"),
        format!("[{{\"host\":\"a\",\"clock\":{open}{close}}}]"),
        format!("{{\"host\":\"a\",\"clock\":{{\"a\":1}},\"x\":{open}{close}}}"),
        objects.clone(),
        format!("{{\"log\":[{objects}"),
        format!("{{\"format\":1,\"scene\":\"x\",\"events\":{open}{close}}}"),
        format!("a {objects}\nx"),
        format!("{{\"host\":\"a\",\"clock\":\"{}\"}}", "\\\\".repeat(deep)),
    ] {
        assert_valid_import(&read_bounded(&text, &Options::default()));
    }
}

#[test]
fn log_with_too_many_hosts_is_rejected() {
    let hosts: String = (0..3_000).map(|host| format!("h{host} {{\"h{host}\":1}}\nx\n")).collect();
    assert!(read_bounded(&hosts, &Options::default()).is_err_and(|bad| bad.contains("2048 hosts")));
    let entries: Vec<String> = (0..3_000).map(|host| format!("\"h{host}\":1")).collect();
    let clock = format!("a {{{}}}\nx\n", entries.join(","));
    assert!(read_bounded(&clock, &Options::default()).is_err_and(|bad| bad.contains("2048 hosts")));
}

#[test]
fn import_cost_stays_linear_when_events_have_many_direct_causes() {
    // Each listener event directly depends on new, concurrent events from hundreds of hosts.
    let hosts = 300;
    let mut log: String = (0..hosts)
        .flat_map(|host| (1..=6).map(move |own| format!("h{host} {{\"h{host}\":{own}}}\nx\n")))
        .collect();
    for listener in 0..20 {
        for own in 1..=6 {
            let heard: Vec<String> = (0..hosts).map(|host| format!("\"h{host}\":{own}")).collect();
            log += &format!("l{listener} {{\"l{listener}\":{own},{}}}\nx\n", heard.join(","));
        }
    }
    let found = read_bounded(&log, &Options::default()).expect("it is a log");
    let report = Report::of(&found.executions[0]);
    assert_eq!((report.errors.len(), report.edges), (0, hosts * 6 * 20));
}

#[test]
fn import_errors_beyond_the_limit_are_counted_but_not_stored() {
    let many = 30_000;
    let log: String = (0..=many).map(|_| "a {\"a\":1}\nx\n").collect();
    let found = read_bounded(&log, &Options::default()).expect("it is a log");
    let execution = &found.executions[0];
    assert_eq!(execution.remarks.errors.len() + execution.remarks.more_errors as usize, many);
    assert!(execution.remarks.errors.len() <= 10_000);
    let junk = "?\n".repeat(many);
    let found = read_bounded(&format!("{junk}a {{\"a\":1}}\nx\n"), &Options::default()).expect("one event");
    let unread = &found.executions[0].remarks.unread;
    assert_eq!((unread.count as usize, unread.lines.len()), (many, 1_000));
}

#[test]
fn linear_cost_check_fails_for_a_deliberately_quadratic_parser() {
    let log: String = (1..=400).map(|nth| format!("a {{\"a\":{nth}}}\nx\n")).collect();
    let quadratic = || {
        log.match_indices("x\n").for_each(|(at, end)| {
            drop(read(&log.as_bytes()[..at + end.len()], &Options::default()).expect("a log"));
        });
    };
    let ((), factor) = measured(log.len(), quadratic);
    assert!(factor > MAX_FACTOR, "{factor}");
}

#[test]
fn error_for_an_oversized_log_states_the_exceeded_limit() {
    let runs = |count: usize| {
        (0..count)
            .map(|run| format!("{{\"host\":\"a\",\"clock\":{{\"a\":1}},\"run\":{run}}}\n"))
            .collect::<String>()
    };
    let cells = ",x".repeat(MAX_COLUMNS);
    for (log, limit) in [
        ("x\n".repeat(MAX_LINES + 1), MAX_LINES),
        ("x".repeat(MAX_LINE_BYTES + 1), MAX_LINE_BYTES),
        (format!("[{}{{}}]", "{},".repeat(MAX_EVENTS)), MAX_EVENTS),
        ("{}\n".repeat(MAX_EVENTS + 1), MAX_EVENTS),
        (runs(MAX_EXECUTIONS + 1), MAX_EXECUTIONS),
        (format!("host,parent{cells}\na,1{cells}\n"), MAX_COLUMNS),
        (
            "a sends m1 to b\nb receives m1 from a\n".to_owned() + &"\n".repeat(MAX_WORDED_LINES),
            MAX_WORDED_LINES,
        ),
    ] {
        let said = import(log.as_bytes(), &Options::default()).map(drop).expect_err("too large").0;
        assert!(said.contains(&format!("more than {limit} ")), "{limit}: {said}");
    }
    let max = import(runs(MAX_EXECUTIONS).as_bytes(), &Options::default()).expect("just inside");
    assert_eq!(max.executions.len(), MAX_EXECUTIONS);
}
