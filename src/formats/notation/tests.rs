//! Tests of the events and errors that figure sources produce.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::MessageState;

use super::*;

/// Asserts that the figure source `text` produces the `expected` listing. The listing has one line per event,
/// with its time, process, kind and label, and then one line per lost message. Times are in twelfths of a
/// time step.
fn check(text: &str, expected: &str) {
    let figure = read(text).unwrap_or_else(|mistakes| panic!("{text}\n{mistakes:?}"));
    let trace = &figure.trace;
    let mut shown = Vec::new();
    for event in trace.events() {
        let from = trace
            .cause_elsewhere(event)
            .map_or(String::new(), |sent| format!(" from {}", trace.name(trace.node(sent))));
        let (name, kind) = (trace.name(trace.node(event)), trace.kind(event).name());
        let label = trace.label(event);
        let label = if label.is_empty() { label } else { format!(" {label}") };
        shown.push(format!("{} {name} {kind}{from}{label}", trace.at(event).0 / 1_000_000));
        assert!(
            trace.causes(event).all(|cause| cause < event && trace.at(cause) < trace.at(event)),
            "{text}"
        );
    }
    for message in trace.message_ids().filter(|&message| trace.state(message) == MessageState::Lost) {
        let fate = trace.fate(message);
        shown.push(
            format!("to {} lost {}", trace.name(trace.receiver(message)), fate[0].fault)
                .trim_end()
                .to_owned(),
        );
    }
    assert_eq!(shown.join("\n"), expected.trim(), "{text}");
}

fn mistake(text: &str, line: u32, column: u32, says: &str) {
    let found = read(text).map_or_else(|mistakes| mistakes, |_| panic!("{text} is understood"));
    assert_eq!((found[0].line, found[0].column), (line, column), "{text}: {found:?}");
    assert!(found[0].says.contains(says), "{text}: {}", found[0].says);
}

#[test]
fn message_arrives_before_the_next_statement_by_default() {
    check(
        "a -> b: ask\nb -> a: answer",
        "0 a send ask\n8 b receive from a ask\n12 b send answer\n20 a receive from b answer",
    );
}

#[test]
fn statements_on_one_line_are_simultaneous() {
    check("a -> b: x & b -> a: y", "0 a send x\n0 b send y\n8 b receive from a x\n8 a receive from b y");
    // Arrivals on one lane are spaced out for their arrowheads, but still precede the next line.
    check(
        "a -> d: x & b -> d: y & c -> d: z\nd: sees",
        "0 a send x\n0 b send y\n0 c send z\n4 d receive from a x\n7 d receive from b y\n10 d receive from c z\n12 d local sees",
    );
    // Simultaneous events on one lane are moved apart.
    check("a: x & a: y", "0 a local x\n1 a local y");
    for arrow in ["→", "-->", "->>", "=>"] {
        check(&format!("a {arrow} b: x"), "0 a send x\n8 b receive from a x");
    }
    check("Lanes: a, b\na: AT&T", "0 a local AT&T");
}

#[test]
fn messages_can_be_delayed_duplicated_or_lost() {
    check(
        "a -> b +3: slow\na -> b: quick",
        "0 a send slow\n12 a send quick\n20 b receive from a quick\n32 b receive from a slow",
    );
    check("a -> b +1 +2: twice", "0 a send twice\n8 b receive from a twice\n20 b receive from a twice");
    check("a -x b: gone & b -x a by storm: too", "0 a send gone\n0 b send too\nto b lost\nto a lost storm");
    check("a -> b, c: all", "0 a send all\n8 b receive from a all\n8 c receive from a all");
    // Two messages that would arrive at the same point.
    check("a -> c: x & b -> c: y", "0 a send x\n0 b send y\n7 c receive from a x\n10 c receive from b y");
    check("a -> a: self", "0 a send self\n8 a receive from a self");
}

#[test]
fn broadcast_can_have_a_different_delay_for_each_receiver() {
    check(
        "a -> b, c +3: come\nb -> c: no",
        "0 a send come\n8 b receive from a come\n12 b send no\n20 c receive from b no\n32 c receive from a come",
    );
}

#[test]
fn slower_message_arrives_last_when_two_are_due_at_the_same_time() {
    check(
        "a -> b +2: slow\na -> b: fast",
        "0 a send slow\n12 a send fast\n19 b receive from a fast\n22 b receive from a slow",
    );
}

#[test]
fn named_message_arrives_at_the_matching_receives_statement() {
    check(
        "a -> b as m: slow\na -> b: fast\nb: works\nb receives m\nb delivers m",
        "0 a send slow\n12 a send fast\n20 b receive from a fast\n24 b local works\n36 b receive from a slow\n\
         48 b local delivers slow",
    );
    mistake("a -> b as m: x", 1, 1, "no line says when \"m\" arrives");
    mistake("a: x\nb receives m", 2, 1, "no message \"m\" is on its way to \"b\"");
    mistake("a -> b as m\nb delivers m", 2, 1, "has not received \"m\" yet");
}

#[test]
fn message_may_omit_the_sender_or_the_receiver() {
    check("-> b: ask\nb ->: answer", "0 b receive ask\n12 b send answer");
}

#[test]
fn clock_readings_and_named_intervals_are_parsed_into_the_trace() {
    let figure = read("a @10:05: looks\na begins lease\nwait 2\na ends lease\na @17 -> b: x").expect("fine");
    let readings: Vec<Vec<(&str, &str)>> =
        figure.trace.events().map(|event| figure.trace.fields(event).collect()).collect();
    assert_eq!(readings, [vec![("clock", "10:05")], vec![("clock", "17")], vec![]]);
    let notes: Vec<(String, u64, Option<u64>)> = figure
        .trace
        .notes()
        .map(|note| (note.says(&figure.trace), note.from.0, note.to.map(|to| to.0)))
        .collect();
    assert_eq!(notes, [("lease".to_owned(), 12_000_000, Some(48_000_000))]);
    mistake("a ends lease", 1, 1, "has not begun");
    mistake("a begins lease\na begins lease", 2, 1, "end it first");
    mistake("a @ : x", 1, 4, "a clock reading");
}

#[test]
fn keywords_such_as_crashes_produce_the_corresponding_events() {
    check(
        "a: thinks\nwait 2\na decides: enough\na writes\na timer: t\na crashes\na restarts\na pauses\na resumes",
        "0 a local thinks\n36 a decide enough\n48 a write\n60 a timer t\n72 a crash\n84 a restart\n96 a pause\n108 a resume",
    );
    let figure = read("a crashes\nb: x\na restarts\nb pauses").expect("fine");
    let spans: Vec<(&str, u64, Option<u64>)> =
        figure.trace.spans().map(|span| (span.kind.name(), span.from.0, span.to.map(|to| to.0))).collect();
    assert_eq!(spans, [("outage", 0, Some(24_000_000)), ("pause", 36_000_000, None)]);
}

#[test]
fn special_characters_inside_quotes_are_parsed_as_plain_text() {
    let text = "# a figure\ntitle Two & two # no more\nlanes \"ground station\", b-1 c\n\n\"ground station\"->b-1:\"a & b # c\" # said\n\
                b-1->c: #1 & c: b#2";
    let figure = read(text).expect("fine");
    assert_eq!(
        (figure.title.as_str(), figure.trace.names()),
        ("Two & two", ["ground station", "b-1", "c"].map(str::to_owned).as_slice())
    );
    let labels: Vec<String> = figure.trace.events().map(|event| figure.trace.label(event)).collect();
    assert_eq!(labels, ["a & b # c", "a & b # c", "#1", "b#2", "#1"]);
    assert_eq!(figure.trace.line(lightcone_engine::base::EventId(0)), Some(5));
    // Keywords may be used as lane names.
    let figure = read("wait -> title: x\nlanes: y").expect("fine");
    assert_eq!(figure.trace.names(), ["wait", "title", "lanes"]);
    assert_eq!(figure.trace.node(lightcone_engine::base::EventId(0)), NodeId(0));
}

#[test]
fn errors_report_their_line_and_column() {
    mistake("", 1, 1, "nothing happens");
    mistake("lanes a, b\na -> c: x", 2, 6, "there is no lane \"c\"; choose one of a, b");
    mistake("a -> b: x\nlanes a, b", 2, 1, "before anything happens");
    mistake("lanes a, a", 1, 10, "listed twice");
    mistake("a -x: x", 1, 5, "name is missing");
    mistake("a > b", 1, 3, "a lane must be followed by");
    mistake("a sings: x", 1, 3, "crashes");
    mistake("a -> b, b: x", 1, 9, "named twice");
    mistake("a -> b +0: x", 1, 9, "from 1 to 1000");
    mistake("a -> b +x: x", 1, 9, "from 1 to 1000");
    mistake("a -x b +2: x", 1, 8, "has no travel time");
    mistake("a -> b by c: x", 1, 8, "`by` applies only to a lost message");
    mistake("a -> b x", 1, 8, "after a `:`");
    mistake("a: \"x", 1, 4, "not closed");
    mistake("wait long", 1, 6, "from 1 to 1000");
    mistake("a -> b +1 +1 +1 +1 +1 +1 +1 +1 +1: x", 1, 32, "copies");
    mistake("a crashes\na: x", 2, 1, "\"a\" is down");
    mistake("b crashes\na -> b: x", 2, 1, "when this arrives, \"b\" is down");
    mistake("a: x\n  a restarts", 2, 3, "not down");
    mistake("a resumes", 1, 1, "not paused");
    mistake(&"a: x\n".repeat(5_001), 5_001, 1, "5000 lines");
    assert_eq!(read(&"a\n".repeat(100)).map_err(|mistakes| mistakes.len()).err(), Some(MAX_MISTAKES));
    let lanes: Vec<String> = (0..65).map(|nth| format!("l{nth}: x")).collect();
    mistake(&lanes.join("\n"), 65, 1, "64 lanes");
}

#[test]
fn event_is_shifted_to_avoid_overlapping_a_message_arrow() {
    check(
        "lanes a, b, c\na -> c as m: far\nb: near\nc receives m\nb: later",
        "0 a send far\n15 b local near\n24 c receive from a far\n36 b local later",
    );
}

#[test]
fn message_can_specify_a_clock_reading_for_each_receiver() {
    let figure =
        read("P1 @6 -> P2 @16, P3 @20 +2: m1\nP2 @24 -> P1 as m'\nP1 @30 receives m'").expect("a figure");
    let trace = &figure.trace;
    let shown = trace.events().map(|event| {
        let reading = trace.fields(event).map(|(_, text)| text).collect::<String>();
        format!("{} {reading} {}", trace.name(trace.node(event)), trace.label(event))
    });
    assert_eq!(shown.collect::<Vec<_>>(), ["P1 6 m1", "P2 16 m1", "P2 24 m'", "P3 20 m1", "P1 30 m'"]);
}

#[test]
fn pinned_keyword_stops_events_from_being_moved_to_avoid_arrows() {
    let lines = "lanes a, b, c\na -> c as m\nb does\nc receives m";
    check(lines, "0 a send m\n15 b local\n24 c receive from a m");
    for pinned in ["pinned", "Pinned # by hand"] {
        check(&format!("{pinned}\n{lines}"), "0 a send m\n12 b local\n24 c receive from a m");
    }
    // A lane may still be named `pinned`.
    check("pinned does: it\npinned: too", "0 pinned local it\n12 pinned local too");
}

#[test]
fn the_after_keyword_specifies_when_a_message_is_lost() {
    let trace = read("wait\na -x b by rain after 3: gone\nb does").expect("a figure").trace;
    let loss = trace.fate(trace.message_ids().next().expect("a message"))[0];
    assert_eq!((loss.at.0, loss.fault), (4 * INSTANT, "rain"));
    assert_eq!(trace.events().map(|event| trace.at(event).0 / INSTANT).collect::<Vec<_>>(), [1, 2]);
    let late = read("a -x b after 9\nb -x a\na does").expect("a figure").trace;
    let times: Vec<u64> = (0..2).map(|place| late.fate_entry(place).at.0 / INSTANT).collect();
    assert_eq!((times, late.now().0 / INSTANT), (vec![1, 9], 9));
    mistake("a -> b after 3", 1, 8, "write `+3`");
    mistake("a -x b after 0", 1, 14, "from 1 to 1000");
}

#[test]
fn applying_the_fix_suggested_by_a_parse_error_gives_valid_input() {
    for (wrong, advice, mended) in [
        ("P begins hard work", "`a begins \"hard work\"`", "P begins \"hard work\""),
        ("P begins: work", "without a `:`", "P begins work"),
        ("P begins", "the name of an interval", "P begins work"),
        ("P -> Q as m\nQ receives: m", "without a `:`", "P -> Q as m\nQ receives m"),
        ("P -> Q as m\nQ receives m now", "after a `:`", "P -> Q as m\nQ receives m: now"),
        ("P does work", "after a `:`", "P does: work"),
        ("P: \"hard\" work", "one pair of quotes", "P: \"hard work\""),
        ("title \"hard\" work\nP: x", "one pair of quotes", "title \"hard work\"\nP: x"),
        ("lanes P; Q", "commas", "lanes P, Q"),
        ("P: x\nwait 2 lines", "only a number", "P: x\nwait 2"),
        ("P ends \"a b\"", "`P begins \"a b\"`", "P begins \"a b\"\nP ends \"a b\""),
        ("P -> \"Q 1\" as m", "`\"Q 1\" receives m`", "P -> \"Q 1\" as m\n\"Q 1\" receives m"),
    ] {
        let says = read(wrong).expect_err(wrong).remove(0).says;
        assert!(says.contains(advice), "{wrong}: {says}");
        assert!(read(mended).is_ok(), "{mended}");
    }
}
