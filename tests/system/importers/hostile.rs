//! What strangers may drop on the page: mutilated logs, expressions that would take for ever elsewhere, lines without an
//! end and JSON without a bottom. Whatever comes is read or refused in one sentence, at a cost in proportion to its size.

use std::sync::LazyLock;

use lightcone::analysis::Causality;
use lightcone::app::log_figure;
use lightcone::diagram::{Axis, Theme};
use lightcone::formats::report::Report;
use lightcone::formats::{ALL, Import, Options, import, mermaid, notation, shiviz_file};
use lightcone::sim::Trace;
use proptest::prelude::*;

/// A log of every format, those of ShiViz first.
static LOGS: LazyLock<Vec<&str>> = LazyLock::new(|| {
    let story = super::formats::STORY.iter().map(|(_, log)| *log).filter(|log| !log.is_empty());
    let others = [
        include_str!("../../logs/run.json"),
        include_str!("../../logs/history.edn"),
        include_str!("../../logs/maelstrom.log"),
        include_str!("../../logs/maelstrom.svg"),
        include_str!("../../logs/cassandra.txt"),
        include_str!("../../logs/seqtrace.txt"),
        include_str!("../../logs/textbook.txt"),
        include_str!("../../logs/console-rust.txt"),
        include_str!("../../logs/console-cpp.txt"),
    ];
    story.chain(others).collect()
});

/// The fuzzer begins with the same files.
#[test]
fn every_reader_has_a_log_to_mutilate() {
    for format in ALL {
        let options = super::formats::options_for(format.id);
        let is_its = |log: &&str| read(log.as_bytes(), &options).is_ok_and(|it| it.format == format.id);
        assert!(LOGS.iter().any(is_its), "{format:?}");
    }
}

/// Letters of which a change is made: those that mean something in some format.
const LETTERS: &[u8] = b"{}[]()\"\\:,.0123456789 -=<>|@&#+\n\r\tabz_\xff\xc3\0";

fn read(bytes: &[u8], options: &Options) -> Result<Import, String> {
    import(bytes, options).map_err(|bad| bad.0)
}

/// Whatever was read hangs together.
fn hold(found: &Result<Import, String>) {
    let import = match found {
        Err(sentence) => {
            assert!(!sentence.is_empty() && !sentence.contains('\n'), "{sentence:?}");
            return;
        }
        Ok(import) => import,
    };
    assert!(!import.executions.is_empty());
    for execution in &import.executions {
        hold_trace(&execution.trace);
        let report = Report::of(execution);
        let suspects = execution.trace.suspects().len();
        let sound = (report.events - suspects) as u64;
        assert_eq!(report.ordered_pairs + report.concurrent_pairs, sound * sound.saturating_sub(1) / 2);
        assert_eq!(suspects == 0, report.errors.is_empty() && execution.remarks.more_errors == 0);
        assert!(report.edges <= execution.trace.messages());
        assert!(report.errors.iter().all(|error| !error.says.contains('\n')));
        assert!(execution.remarks.unread.count as usize >= execution.remarks.unread.lines.len());
    }
}

/// Causes come first, and everything that is made of a trace can be made of it.
fn hold_trace(trace: &Trace) {
    assert!(!trace.is_empty());
    for event in trace.events() {
        assert!(trace.causes(event).all(|cause| cause < event));
        assert!(!trace.is_of_log() || trace.causes(event).all(|cause| trace.at(cause) <= trace.at(event)));
    }
    let mut file = Vec::new();
    shiviz_file::write(trace, &mut file).expect("memory");
    let again = read(&file, &Options::default()).expect("what was written can be read");
    let pairs = |trace: &Trace| Causality::of(trace).ordered_pairs();
    assert!(again.executions[0].remarks.errors.is_empty(), "{:?}", again.executions[0].remarks.errors);
    assert_eq!(pairs(&again.executions[0].trace), pairs(trace));
    mermaid::write(trace, &mut file).expect("memory");
    for axis in [Axis::Causal, Axis::TrueTime, Axis::Wall] {
        assert!(
            log_figure::svg("hostile", trace, &log_figure::Form::new(800.0, Theme::Light, axis))
                .ends_with("</svg>\n")
        );
    }
}

#[test]
fn a_segment_with_an_impossible_time_is_read() {
    let log = include_str!("../../logs/xray.json").replace("1700000000.0009", "17000000000009");
    let found = read(log.as_bytes(), &Options::default());
    assert!(found.is_ok());
    hold(&found);
}

#[test]
fn a_lost_message_of_the_first_node_to_itself_is_drawn_as_text() {
    let run =
        include_str!("../../logs/run.json").replace(r#""id":2,"from":0,"to":1"#, r#""id":2,"from":0,"to":0"#);
    let found = read(run.as_bytes(), &Options::default()).expect("a run");
    let trace = &found.executions[0].trace;
    assert!(trace.message_ids().any(|message| trace.sender(message) == trace.receiver(message)));
    assert!(!log_figure::text(trace, Axis::TrueTime).is_empty());
}

/// A change to a text: where, how much is taken out, and what is put in.
type Edit = (usize, usize, Vec<u8>);

fn edits() -> impl Strategy<Value = Vec<Edit>> {
    let letters = prop::collection::vec(prop::sample::select(LETTERS), 0..6);
    prop::collection::vec((0..10_000_usize, 0..12_usize, letters), 1..6)
}

fn changed(text: &str, edits: &[Edit]) -> Vec<u8> {
    let mut bytes = text.as_bytes().to_vec();
    for (at, length, letters) in edits {
        let at = at % (bytes.len() + 1);
        let end = (at + length).min(bytes.len());
        bytes.splice(at..end, letters.iter().copied());
    }
    bytes
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn mutilated_logs_are_read_or_refused(log in 0..LOGS.len(), edits in edits()) {
        hold(&read(&changed(LOGS[log], &edits), &Options::default()));
    }

    #[test]
    fn lines_in_any_order_are_the_same_log(log in 0..2_usize, order in Just((0..6).collect::<Vec<usize>>()).prop_shuffle()) {
        let lines: Vec<&str> = LOGS[log].lines().collect();
        let shuffled: Vec<&str> = order.iter().flat_map(|&event| &lines[2 * event..2 * event + 2]).copied().collect();
        let found = read(shuffled.join("\n").as_bytes(), &Options::default()).expect("a log");
        let report = Report::of(&found.executions[0]);
        prop_assert_eq!((report.edges, report.ordered_pairs, report.errors.len()), (2, 8, 0));
    }

    #[test]
    fn clocks_that_nothing_could_have_shown_are_told(
        clocks in prop::collection::vec((0..4_usize, prop::collection::vec(0..6_u32, 4)), 1..14)
    ) {
        let entry = |(host, count): (usize, &u32)| format!("\"h{host}\":{count}");
        let line = |(host, counts): &(usize, Vec<u32>)| {
            let entries: Vec<String> = counts.iter().enumerate().map(entry).collect();
            format!("h{host} {{{}}}\nx\n", entries.join(","))
        };
        let log: String = clocks.iter().map(line).collect();
        let found = read(log.as_bytes(), &Options::default());
        hold(&found);
        // Clocks most of which do not count their own hosts are no log.
        let Ok(found) = found else {
            prop_assert!(clocks.iter().filter(|(host, counts)| counts[*host] == 0).count() * 2 > clocks.len());
            return Ok(());
        };
        // What is told to be whole and sound is: every clock is what the arrows say.
        let execution = &found.executions[0];
        if execution.remarks.errors.is_empty() && execution.remarks.gaps.count == 0 {
            let stated: u32 = clocks.iter().flat_map(|(_, counts)| counts).sum();
            let pairs = Causality::of(&execution.trace).ordered_pairs();
            prop_assert_eq!(pairs, u64::from(stated) - clocks.len() as u64);
        }
    }

    #[test]
    fn any_expression_is_used_or_refused(
        expression in "[(){}\\[\\]?<>:=!*+|.^$\\\\dwsnSab0-9,-]{0,24}",
        delimiter in "[(){}\\[\\]?<>*+|.^$\\\\ab\\n=-]{0,12}",
    ) {
        let parser = format!("(?<host>\\w+){expression}(?<clock>{{.*}})\\s(?<event>.*)");
        for parser in [parser, expression] {
            let options = Options { parser: Some(parser), delimiter: Some(delimiter.clone()), ..Options::default() };
            hold(&read(LOGS[0].as_bytes(), &options));
        }
    }

    #[test]
    fn mutilated_figures_are_drawn_or_refused(edits in edits()) {
        let text = "lanes a, b, c\na -> b +2: x & b -x a by c: y\nwait 2\nc crashes\na -> b, a: z # w\nc restarts\n";
        let text = String::from_utf8_lossy(&changed(text, &edits)).into_owned();
        match notation::read(&text) {
            Ok(figure) => hold_trace(&figure.trace),
            Err(mistakes) => {
                prop_assert!(!mistakes.is_empty() && mistakes.iter().all(|it| it.line > 0 && it.column > 0));
            }
        }
    }
}

/// Reads a log that is large or nasty, at a cost in proportion to its size.
fn read_bounded(log: &str, options: &Options) -> Result<Import, String> {
    super::cost::bounded(log.len(), || read(log.as_bytes(), options))
}

fn parser(parser: &str) -> Options {
    Options { parser: Some(parser.to_owned()), ..Options::default() }
}

/// Bytes of a long line.
const LARGE: usize = 1 << 20;

#[test]
fn expressions_that_would_take_for_ever_take_a_moment() {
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
fn a_line_without_an_end_takes_a_moment() {
    for part in
        ["a", " {", "{\"a\":1,", "\"", "\\", "[", "{\"a\":", "a {\"a\":1} ", "State 1: <", "/\\ x = (", "1 "]
    {
        let line = part.repeat(LARGE / part.len());
        hold(&read_bounded(&line, &Options::default()));
        let header = format!("(?<host>\\S*) (?<clock>{{.*}})x(?<event>.*)\n\n{line}");
        hold(&read_bounded(&header, &Options::default()));
    }
    // One good event behind it is still found.
    let log = format!("{}\na {{\"a\":1}}\nx\n", "z".repeat(LARGE));
    let found = read_bounded(&log, &Options::default()).expect("one event");
    assert_eq!((found.executions[0].trace.len(), found.executions[0].remarks.unread.count), (1, 1));
}

#[test]
fn json_without_a_bottom_takes_a_moment() {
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
        hold(&read_bounded(&text, &Options::default()));
    }
}

#[test]
fn more_hosts_than_can_be_shown_are_refused() {
    let hosts: String = (0..3_000).map(|host| format!("h{host} {{\"h{host}\":1}}\nx\n")).collect();
    assert!(read_bounded(&hosts, &Options::default()).is_err_and(|bad| bad.contains("2048 hosts")));
    let entries: Vec<String> = (0..3_000).map(|host| format!("\"h{host}\":1")).collect();
    let clock = format!("a {{{}}}\nx\n", entries.join(","));
    assert!(read_bounded(&clock, &Options::default()).is_err_and(|bad| bad.contains("2048 hosts")));
}

#[test]
fn events_that_hear_of_everything_at_once_take_a_moment() {
    // Each of many events hears of hundreds that know nothing of each other, of all again and again.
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
fn errors_without_end_are_counted() {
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
fn the_fuzzer_starts_from_a_log_of_every_format() {
    let logs = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/logs")).expect("logs");
    let texts = logs.map(|log| std::fs::read(log.expect("a log").path()).expect("its text"));
    let read: Vec<_> =
        texts.filter_map(|text| Some(import(&text, &Options::default()).ok()?.format)).collect();
    let missing: Vec<_> = ALL.iter().filter(|format| !read.contains(&format.id)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn a_table_a_style_sheet_and_json_that_is_cut_off_are_refused() {
    for (text, says) in [
        ("conv1 shape [1, 64, 112]\nconv2 shape [1, 128, 56]\nconv3 shape [1, 256, 28]\n", "no event"),
        ("a {order: 1}\nb {order: 2}\np {opacity: 1}\n", "no event was found"),
        ("{\"resourceSpans\":[{\n\"scopeSpans\":[{\"spans\":[{\"na\n", "a string is cut off"),
    ] {
        let bad = import(text.as_bytes(), &Options::default()).expect_err(says).0;
        assert!(bad.contains(says), "{bad}");
    }
}
