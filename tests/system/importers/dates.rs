//! Tests dates that can only be read together with the other dates of a log.

use std::assert_matches;

use lightcone_engine::base::EventId;
use lightcone_formats::Options;
use lightcone_import::{LogFile, import_all};

/// Returns, for each form of log, the files of a run in which one message is sent and received at `times`.
fn logs([sent, received]: [&str; 2]) -> Vec<Vec<String>> {
    let forms = [
        ("", format!("{sent} a {{\"a\":1}} sends\n"), format!("{received} b {{\"a\":1,\"b\":1}} receives\n")),
        ("", format!("{sent} a sends m1 to b\n"), format!("{received} b receives m1 from a\n")),
        ("host;time;clock\n", format!("a;{sent};[1,0]\n"), format!("b;{received};[1,1]\n")),
        (
            "",
            format!("{{\"host\":\"a\",\"time\":{sent:?},\"clock\":{{\"a\":1}}}}\n"),
            format!("{{\"host\":\"b\",\"time\":{received:?},\"clock\":{{\"a\":1,\"b\":1}}}}\n"),
        ),
    ];
    let files = |(head, one, other): (&str, String, String)| {
        [vec![format!("{head}{one}{other}")], vec![format!("{head}{one}"), format!("{head}{other}")]]
    };
    forms.into_iter().flat_map(files).collect()
}

/// Returns the seconds that the message took by the hosts' clocks, and the log's warnings.
fn transit(files: &[String]) -> (i64, Vec<String>) {
    let all = Vec::from_iter(
        ["a.log", "b.log"].iter().zip(files).map(|(name, text)| LogFile { name, bytes: text.as_bytes() }),
    );
    let log = import_all(&all, &Options::default())
        .unwrap_or_else(|bad| panic!("{bad}: {files:?}"))
        .executions
        .remove(0);
    assert_eq!((log.trace.len(), log.trace.messages()), (2, 1), "{files:?}");
    let nanos = log.trace.wall(EventId(1)).0 - log.trace.wall(EventId(0)).0;
    (nanos / 1_000_000_000, log.remarks.gaps.lines.into_iter().filter_map(|(_, why)| why).collect())
}

#[test]
fn dates_give_the_true_time_between_events_in_every_form_of_log() {
    for (times, seconds) in [
        (["12/05/2024 23:59:58", "13/05/2024 00:00:01"], 3),
        (["05/12/2024 23:59:58", "05/13/2024 00:00:01"], 3),
        (["31/05/2024 23:59:58", "01/06/2024 00:00:01"], 3),
        (["11.05.2024 23:59:58", "12.05.2024 00:00:01"], 3),
        // Within one day, the order of day and month makes no difference.
        (["03/05/2024 10:00:00", "03/05/2024 10:00:03"], 3),
        (["Dec 31 23:59:58", "Jan  1 00:00:01"], 3),
        (["Feb 28 23:59:58", "Mar  1 00:00:01"], 3),
        (["Feb 29 23:59:58", "Mar  1 00:00:01"], 3),
        (["Jan 20 10:00:00", "Jan 20 10:00:03"], 3),
        (["2023-12-31 23:59:58", "Jan  1 00:00:01"], 3),
        // Real skew stays visible.
        (["13/05/2024 00:00:01", "12/05/2024 23:59:58"], -3),
        (["Jan  1 00:00:01", "Dec 31 23:59:58"], -3),
    ] {
        for files in logs(times) {
            assert_eq!(transit(&files), (seconds, vec![]), "{files:?}");
        }
    }
}

#[test]
fn ambiguous_dates_get_the_reading_with_the_shorter_log_and_a_warning() {
    for (times, reading) in [
        (["01/05/2024 23:59:58", "02/05/2024 00:00:01"], "day first, as 2024-05-01"),
        (["05/01/2024 23:59:58", "05/02/2024 00:00:01"], "month first, as 2024-05-01"),
    ] {
        for files in logs(times) {
            let (seconds, warnings) = transit(&files);
            assert_eq!(seconds, 3, "{files:?}");
            assert_matches!(&warnings[..], [one] if one.contains(reading), "{files:?}: {warnings:?}");
        }
    }
}
