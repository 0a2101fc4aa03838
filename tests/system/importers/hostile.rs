//! Tests the importers on untrusted input: mutated logs, impossible clocks and arbitrary regexes. Each must
//! be parsed or rejected with a one-sentence error. Large logs are tested in `tests/sweeps/importers.rs`.

use std::sync::LazyLock;

use lightcone_analysis::Causality;
use lightcone_app::log_figure;
use lightcone_diagram::Axis;
use lightcone_formats::report::Report;
use lightcone_formats::{Options, notation};
use lightcone_import::{ALL, import};
use proptest::prelude::*;

use super::soundness::{assert_valid_import, assert_valid_trace, read};
use crate::seeds::{proptest_config, seed_count};

/// Sample logs in every format, starting with the ShiViz ones.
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

/// Checks that `LOGS` has a sample of every log format. The samples are mutated by these tests, and are also
/// the fuzzer's seed corpus.
#[test]
#[ignore = "slow"]
fn every_format_has_a_sample_log_to_mutate() {
    for format in ALL {
        let options = super::formats::options_for(format.id);
        let is_its = |log: &&str| read(log.as_bytes(), &options).is_ok_and(|it| it.format == format.id);
        assert!(LOGS.iter().any(is_its), "{format:?}");
    }
}

/// The bytes that random edits insert, chosen because they are significant in some log format.
const LETTERS: &[u8] = b"{}[]()\"\\:,.0123456789 -=<>|@&#+\n\r\tabz_\xff\xc3\0";

#[test]
fn xray_segment_with_an_out_of_range_timestamp_is_still_imported() {
    let log = include_str!("../../logs/xray.json").replace("1700000000.0009", "17000000000009");
    let found = read(log.as_bytes(), &Options::default());
    assert!(found.is_ok());
    assert_valid_import(&found);
}

#[test]
fn line_with_a_clock_of_zeros_is_reported_as_unread_if_no_clock_counts_its_own_host() {
    let log = "h0 {\"h0\":0,\"h1\":1,\"h2\":0}\nx\nh2 {\"h0\":0,\"h1\":0,\"h2\":0}\nx\n";
    let found = read(log.as_bytes(), &Options::default()).expect("a log");
    let execution = &found.executions[0];
    assert_eq!((execution.trace.len(), execution.remarks.unread.count), (1, 2));
}

#[test]
fn text_diagram_renders_when_a_message_from_a_node_to_itself_is_lost() {
    let run =
        include_str!("../../logs/run.json").replace(r#""id":2,"from":0,"to":1"#, r#""id":2,"from":0,"to":0"#);
    let found = read(run.as_bytes(), &Options::default()).expect("a run");
    let trace = &found.executions[0].trace;
    assert!(trace.message_ids().any(|message| trace.sender(message) == trace.receiver(message)));
    assert!(!log_figure::text(trace, Axis::TrueTime).is_empty());
}

/// A text mutation: `(position, number of bytes to remove, bytes to insert)`.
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
    #![proptest_config(ProptestConfig { cases: seed_count(400) as u32, ..proptest_config() })]

    #[test]
    #[ignore = "slow"]
    fn mutated_logs_parse_or_fail_cleanly(log in 0..LOGS.len(), edits in edits()) {
        assert_valid_import(&read(&changed(LOGS[log], &edits), &Options::default()));
    }

    #[test]
    #[ignore = "slow"]
    fn event_order_in_the_file_does_not_affect_the_result(log in 0..2_usize, order in Just((0..6).collect::<Vec<usize>>()).prop_shuffle()) {
        let lines: Vec<&str> = LOGS[log].lines().collect();
        let shuffled: Vec<&str> = order.iter().flat_map(|&event| &lines[2 * event..2 * event + 2]).copied().collect();
        let found = read(shuffled.join("\n").as_bytes(), &Options::default()).expect("a log");
        let report = Report::of(&found.executions[0]);
        prop_assert_eq!((report.edges, report.ordered_pairs, report.errors.len()), (2, 8, 0));
    }

    #[test]
    #[ignore = "slow"]
    fn inconsistent_random_clocks_are_always_reported(
        clocks in prop::collection::vec((0..4_usize, prop::collection::vec(0..6_u32, 4)), 1..14)
    ) {
        let entry = |(host, count): (usize, &u32)| format!("\"h{host}\":{count}");
        let line = |(host, counts): &(usize, Vec<u32>)| {
            let entries: Vec<String> = counts.iter().enumerate().map(entry).collect();
            format!("h{host} {{{}}}\nx\n", entries.join(","))
        };
        let log: String = clocks.iter().map(line).collect();
        let found = read(log.as_bytes(), &Options::default());
        assert_valid_import(&found);
        // A log may be rejected only if most of its clocks have no entry for their own host.
        let Ok(found) = found else {
            prop_assert!(clocks.iter().filter(|(host, counts)| counts[*host] == 0).count() * 2 > clocks.len());
            return Ok(());
        };
        // If no error, gap or unread line is reported, the clocks must agree with the imported causal graph.
        let execution = &found.executions[0];
        let remarks = &execution.remarks;
        if remarks.errors.is_empty() && remarks.gaps.count == 0 && remarks.unread.count == 0 {
            let stated: u32 = clocks.iter().flat_map(|(_, counts)| counts).sum();
            let pairs = Causality::of(&execution.trace).ordered_pairs();
            prop_assert_eq!(pairs, u64::from(stated) - clocks.len() as u64);
        }
    }

    #[test]
    fn importing_with_a_random_regex_never_panics(
        expression in "[(){}\\[\\]?<>:=!*+|.^$\\\\dwsnSab0-9,-]{0,24}",
        delimiter in "[(){}\\[\\]?<>*+|.^$\\\\ab\\n=-]{0,12}",
    ) {
        let parser = format!("(?<host>\\w+){expression}(?<clock>{{.*}})\\s(?<event>.*)");
        for parser in [parser, expression] {
            let options = Options { parser: Some(parser), delimiter: Some(delimiter.clone()), ..Options::default() };
            assert_valid_import(&read(LOGS[0].as_bytes(), &options));
        }
    }

    #[test]
    fn mutated_figures_parse_or_fail_cleanly(edits in edits()) {
        let text = "lanes a, b, c\na -> b +2: x & b -x a by c: y\nwait 2\nc crashes\na -> b, a: z # w\nc restarts\n";
        let text = String::from_utf8_lossy(&changed(text, &edits)).into_owned();
        match notation::read(&text) {
            Ok(figure) => assert_valid_trace(&figure.trace),
            Err(mistakes) => {
                prop_assert!(!mistakes.is_empty() && mistakes.iter().all(|it| it.line > 0 && it.column > 0));
            }
        }
    }
}

#[test]
fn fuzzer_seed_corpus_contains_a_log_in_every_format() {
    let logs =
        lightcone_pack::files::list_folder(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/logs")).expect("logs");
    let texts = logs.map(|log| std::fs::read(log.expect("a log").path()).expect("its text"));
    let read: Vec<_> =
        texts.filter_map(|text| Some(import(&text, &Options::default()).ok()?.format)).collect();
    let missing: Vec<_> = ALL.iter().filter(|format| !read.contains(&format.id)).collect();
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn text_that_only_resembles_a_log_is_rejected() {
    for (text, says) in [
        ("conv1 shape [1, 64, 112]\nconv2 shape [1, 128, 56]\nconv3 shape [1, 256, 28]\n", "no event"),
        ("a {order: 1}\nb {order: 2}\np {opacity: 1}\n", "no event was found"),
        ("{\"resourceSpans\":[{\n\"scopeSpans\":[{\"spans\":[{\"na\n", "a string is cut off"),
    ] {
        let bad = import(text.as_bytes(), &Options::default()).expect_err(says).0;
        assert!(bad.contains(says), "{bad}");
    }
}
