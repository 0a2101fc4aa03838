//! Tests that importing through the web worker protocol gives the same result as importing directly.

use std::assert_matches;

use lightcone_engine::sim::Trace;
use lightcone_formats::worker_protocol::{Answer, Ask, ask, unpack};
use lightcone_formats::{Execution, Fields, Options, notation};
use lightcone_import::import;

use super::formats::{STORY, options_for};

/// A malformed log with an unparsable line, several kinds of vector clock error, and an event that receives
/// several messages.
pub(super) const MALFORMED_LOG: &str = "junk\na {\"a\":1}\nx\nb {\"b\":1}\ny\nc {\"c\":1, \"a\":1, \"b\":1}\nboth\nc {\"c\":4, \"z\":1}\n\
    gap\na {\"a\":1}\nagain\na {\"a\":2, \"b\":9}\ntoo much\n";

fn answer(asked: &[u8], file: &[u8]) -> Vec<u8> {
    lightcone_import::worker::answer(asked, file, lightcone_import::decode)
}

fn import_via_worker(log: &str, options: &Options) -> Option<Answer> {
    unpack(&answer(
        &ask(&Ask::Log(Box::new(options.clone()), vec![(String::new(), log.len())])),
        log.as_bytes(),
    ))
}

pub(super) fn assert_same(one: &Trace, other: &Trace, what: &str) {
    assert_eq!(one.hash(), other.hash(), "{what}");
    assert_eq!((one.names(), one.suspects()), (other.names(), other.suspects()), "{what}");
    assert_eq!(one.states_walls(), other.states_walls(), "{what}");
    assert!(one.fates().eq(other.fates()) && one.spans().eq(other.spans()), "{what}");
    assert!(one.notes().eq(other.notes()), "{what}");
    assert_eq!(one.now(), other.now(), "{what}");
    for event in one.events() {
        assert_eq!(one.label(event), other.label(event), "{what}");
        assert_eq!((one.line(event), one.wall(event)), (other.line(event), other.wall(event)), "{what}");
        assert!(one.more_received(event).eq(other.more_received(event)), "{what}");
        assert!(one.fields(event).eq(other.fields(event)), "{what}");
    }
}

#[test]
fn worker_import_matches_direct_import_for_every_format() {
    let several = "--- one ---\na {\"a\":1}\nx\n--- two ---\nb {\"b\":1}\ny\n";
    let delimited = Options { delimiter: Some("^--- (?<trace>\\S*) ---$".to_owned()), ..Options::default() };
    let story =
        STORY.into_iter().filter(|(_, log)| !log.is_empty()).map(|(format, log)| (log, options_for(format)));
    let run = (include_str!("../../logs/run.json"), Options::default());
    // Tables are transferred in chunks of 1,024 rows. The events of this log fill three chunks, and its
    // messages one and a half.
    let pair = |n| format!("a {{\"a\":{n}}}\nasks {n}\nb {{\"a\":{n}, \"b\":{n}}}\nhears\n");
    let long: String = (1..=1_536).map(pair).collect();
    let plain = story.chain([run, (&long, Options::default()), (MALFORMED_LOG, Options::default())]);
    for (log, options) in plain.chain([(several, delimited)]) {
        let direct = import(log.as_bytes(), &options).unwrap_or_else(|bad| panic!("{bad}\n{log}"));
        let Some(Answer::Log(Ok(read))) = import_via_worker(log, &options) else { panic!("{log}") };
        assert_eq!(read.executions.len(), direct.executions.len());
        for (one, other) in direct.executions.iter().zip(&read.executions) {
            assert_same(&one.trace, &other.trace, log);
            let rest = |it: &Execution| (it.name.clone(), it.remarks.clone());
            assert_eq!(rest(one), rest(other));
        }
    }
}

#[test]
fn worker_returns_the_same_error_as_a_direct_import() {
    let fields = Fields { host: Some("node".to_owned()), ..Fields::default() };
    let options = Options { parser: Some("(?<host>a)(?=b)".to_owned()), fields, ..Options::default() };
    let Some(Answer::Log(Err(why))) = import_via_worker("a", &options) else { panic!("look-ahead") };
    assert_eq!(Err(why), import(b"a", &options).map(|_| ()).map_err(|bad| bad.0));
}

#[test]
fn parsing_a_diagram_in_the_worker_gives_the_same_result_as_parsing_directly() {
    let text = "title T\na -> b +1 +4: twice & b -> a: x\na -x b by storm: gone\nwait 3\nb pauses\nwait\nb resumes\nb crashes";
    let direct = notation::read(text).expect("a figure");
    let asked = ask(&Ask::Figure);
    let Some(Answer::Figure(Ok(figure))) = unpack(&answer(&asked, text.as_bytes())) else { panic!() };
    assert_eq!(figure.title, "T");
    assert!(direct.trace.fates().count() > 0 && direct.trace.spans().count() > 0);
    assert_same(&direct.trace, &figure.trace, text);
    let Some(Answer::Figure(Err(mistakes))) = unpack(&answer(&asked, b"lanes a\na -> c: x")) else {
        panic!()
    };
    assert_eq!((mistakes[0].line, mistakes[0].column), (2, 6));
}

#[test]
fn log_for_draw_keeps_its_events_and_causes_on_the_columns_of_a_figure() {
    let described = |trace: &Trace| {
        let place = |event| (trace.node(event), trace.own_count(event));
        let causes = |event| Vec::from_iter(trace.causes(event).map(place));
        let mut all = Vec::from_iter(trace.events().map(|it| (place(it), trace.label(it), causes(it))));
        all.sort();
        all
    };
    let sentences = "1. P1 sends message m1 to P2\n2. P2 receives m1\n3. P2 sends message m2 to P1\n";
    let stories = STORY.into_iter().filter(|(format, _)| !["json", "lightcone"].contains(format));
    for log in
        stories.map(|(_, log)| log).chain([MALFORMED_LOG, sentences, "ann: sends m1\nbob: receives m1"])
    {
        let Some(Answer::Log(Ok(read))) = unpack(&answer(&ask(&Ask::Drawing), log.as_bytes())) else {
            panic!("{log}")
        };
        let direct = import(log.as_bytes(), &Options::default()).expect(log);
        let trace = &read.executions[0].trace;
        assert_eq!(described(trace), described(&direct.executions[0].trace), "{log}");
        for event in trace.events() {
            let after = trace.causes(event).map(|cause| trace.at(cause).0 + notation::INSTANT).max();
            assert_eq!(trace.at(event).0, after.unwrap_or(0), "{log}");
        }
    }
    let typo = unpack(&answer(&ask(&Ask::Drawing), b"lanes a, b\na sends m1\nb receives m1"));
    assert_matches!(typo, Some(Answer::Figure(Err(_))));
    let crowd: String = (0..65).map(|host| format!("h{host} {{\"h{host}\":1}}\nworks\n")).collect();
    let refusal = unpack(&answer(&ask(&Ask::Drawing), crowd.as_bytes()));
    assert_matches!(refusal, Some(Answer::Log(Err(why))) if why.contains("64 hosts"));
}

#[test]
fn truncated_replies_and_invalid_requests_are_rejected() {
    let bytes = answer(
        &ask(&Ask::Log(Box::default(), vec![(String::new(), MALFORMED_LOG.len())])),
        MALFORMED_LOG.as_bytes(),
    );
    assert!(unpack(&bytes).is_some());
    assert!((0..bytes.len()).all(|length| unpack(&bytes[..length]).is_none()));
    let Some(Answer::Log(Err(why))) = unpack(&answer(b"\xff", b"")) else { panic!() };
    assert!(why.contains("reload"), "{why}");
}
