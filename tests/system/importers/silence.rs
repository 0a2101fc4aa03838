//! Tests that the importers ignore nothing silently. Input that could affect the result is either parsed or
//! reported in a warning or an actionable error.

use std::assert_matches;

use lightcone_formats::{Fields, Options, notation};
use lightcone_import::import;

use super::only;

/// Imports a log and returns the warnings about unread lines and gaps in its first execution, each formatted
/// as `line: reason`.
fn remarks(bytes: &[u8], options: &Options) -> String {
    let remarks = import(bytes, options).expect("a log").executions.remove(0).remarks;
    let all = remarks.unread.lines.into_iter().chain(remarks.gaps.lines);
    all.map(|(line, why)| format!("{line}: {}\n", why.unwrap_or_default())).collect()
}

fn refusal(log: &str, options: &Options) -> String {
    import(log.as_bytes(), options).expect_err(log).0
}

fn table([sent, received]: [&str; 2]) -> String {
    format!("id;host;time;event;parent\nk1;mill;{sent};sends;\nk2;oven;{received};gets;k1\n")
}

#[test]
fn time_format_is_inferred_from_the_whole_column() {
    const DAY: i64 = 86_400_000;
    for (times, millis) in [
        (["3,25", "4,5"], 1_250),
        (["3.25E+00", "4.5E+00"], 1_250),
        (["5.75", "7"], 1_250),
        (["05.03.2024 10:00:01", "05.03.2024 10:00:02,25"], 1_250),
        (["12/03/2024 10:00", "13/03/2024 10:00"], DAY),
    ] {
        let [sent, received] = times;
        let objects = format!(
            "{{\"host\":\"a\",\"time\":{sent:?},\"clock\":{{\"a\":1}}}}\n{{\"host\":\"b\",\"time\":{received:?},\"clock\":{{\"a\":1,\"b\":1}}}}"
        );
        let lines = format!(
            "(?<timestamp>.*)/(?<host>\\S*) (?<clock>{{.*}})(?<event>)\n\n{sent}/a {{\"a\":1}}\n{received}/b {{\"a\":1,\"b\":1}}\n"
        );
        for log in [table(times), objects, lines] {
            let read = only(&log);
            let walls: Vec<i64> =
                read.trace.events().map(|event| read.trace.wall(event).0 / 1_000_000).collect();
            assert_eq!((walls, read.remarks.gaps.count), (vec![0, millis], 0), "{log}");
        }
    }
}

#[test]
fn ambiguous_or_skipped_input_is_reported_with_a_line_number() {
    let good = table(["1", "2"]);
    let event = |host: &str| format!("[{{\"host\":\"{host}\",\"clock\":{{\"{host}\":1}}}}]");
    for (log, expected) in [
        (table(["45356.416678", "45356.41669"]), "2: the time \"45356.416678\" is ambiguous"),
        (table(["01/02/2024 10:00", "01/03/2024 10:00"]), "2: the date is ambiguous"),
        (
            table(["2023-02-28 10:00:01", "2023-02-29 10:00:01"]),
            "3: the time \"2023-02-29 10:00:01\" cannot be read",
        ),
        (table(["1.5", "soon"]), "3: the time \"soon\" cannot be read"),
        (good.clone() + "k3;oven;3;a;b;k2\n", "4: the row has more cells than the header"),
        (good.clone() + "k3;oven;3;\"open;k2\nk4;mill;4;x;k3\n", "4: a quote is never closed"),
        (good.clone() + "k3;oven;;x;\nk4;oven;1;y;\n", "4: this event has no time"),
        ("id,host,parent,host\n1,a,,x\n2,b,1,y\n".to_owned(), "1: two columns are called \"host\""),
        (format!("{{\"one\":{},\n\"two\":{}}}", event("a"), event("b")), "2: this member holds events too"),
    ] {
        let said = remarks(log.as_bytes(), &Options::default());
        assert!(said.contains(expected), "{log}\n{said}");
    }
    assert_eq!(remarks(good.as_bytes(), &Options::default()), "");
    let latin = [good.as_bytes(), b"k3;oven;3;caf\xe9;k2\n"].concat();
    assert!(remarks(&latin, &Options::default()).contains("4: bytes that are not UTF-8"));
    let fields = Fields { time: Some("tiem".to_owned()), ..Fields::default() };
    assert!(
        remarks(good.as_bytes(), &Options { fields, ..Options::default() }).contains("the field \"tiem\"")
    );
}

#[test]
fn run_with_a_newer_format_version_is_rejected() {
    let run = include_str!("../../logs/run.json");
    let newer = run.replacen("\"format\":1", &format!("\"format\":{}", lightcone_app::FORMAT + 1), 1);
    assert!(refusal(&newer, &Options::default()).contains("open it with the version that wrote it"));
}

#[test]
fn error_for_an_unsupported_file_states_the_detected_file_type() {
    let mermaid = "%% a comment\nsequenceDiagram\n    a->>b: hello\n    b-->>a: hi\n";
    assert!(refusal(mermaid, &Options::default()).contains("Mermaid"));
    let mistakes = notation::read(mermaid).expect_err("no figure");
    assert_matches!(&*mistakes, [only] if only.line == 2 && only.says.contains("Mermaid"), "{mistakes:?}");
    for signal in ["Logs", "Metrics"] {
        let log = format!(
            r#"{{"resource{signal}":[{{"resource":{{"attributes":[{{"key":"a","value":1}},{{"key":"b","value":2}}]}}}}]}}"#
        );
        let said = refusal(&log, &Options::default());
        assert!(said.contains("logs or metrics of OpenTelemetry") && !said.contains("--fields"), "{said}");
    }
}

#[test]
fn error_for_nested_events_suggests_how_to_flatten_them() {
    let log = r#"[{"id":"p","events":[{"type":"send","msg_id":"m"},{"type":"send","msg_id":"n"}]},
                  {"id":"q","events":[{"type":"receive","msg_id":"m"}]}]"#;
    let fields = Fields { host: Some("id".to_owned()), ..Fields::default() };
    let given = refusal(log, &Options { fields, ..Options::default() });
    for said in [&refusal(log, &Options::default()), &given] {
        assert!(said.contains(r#".["events"][] + {host: .["id"]}"#), "{said}");
    }
    assert!(!given.contains("=NAME"), "{given}");
    // The output of the command that the error message suggests.
    let flat = r#"{"type":"send","msg_id":"m","host":"p"}
                  {"type":"send","msg_id":"n","host":"p"}
                  {"type":"receive","msg_id":"m","host":"q"}"#;
    assert_eq!(only(flat).trace.messages(), 1);
}

#[test]
fn host_name_keeps_an_apostrophe_after_an_escaped_backslash() {
    let log = r#"(?<host>\S*) (?<clock>{.*})\n(?<event>.*)

a {"a":1}
sends
b\' {"a":1, "b\\'":1}
gets
"#;
    let read = only(log);
    assert_eq!(read.trace.names(), ["a", r"b\'"]);
    assert_eq!((read.trace.messages(), read.remarks.unread.count), (1, 0));
}
