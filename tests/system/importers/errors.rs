//! Tests each kind of clock error in a short log: the line on which it is reported, and the correction that
//! is suggested.

use super::{only, report};

/// Parses the shorthand `a a1; b b1 a1`, in which each event is a host followed by its clock entries. Returns
/// each event's host and its vector clock as JSON.
pub(super) fn parse(short: &str) -> Vec<(String, String)> {
    let event = |event: &str| {
        let mut words = event.split_whitespace();
        let host = words.next().expect("a host");
        let entries: Vec<String> = words
            .map(|entry| entry.split_at(entry.find(|it: char| it.is_ascii_digit()).expect("a count")))
            .map(|(name, count)| format!("\"{name}\":{count}"))
            .collect();
        (host.to_owned(), format!("{{{}}}", entries.join(", ")))
    };
    short.split(';').map(event).collect()
}

/// Expands events in the shorthand `a a1; b b1 a1` to a ShiViz log.
fn log(short: &str) -> String {
    let events = parse(short).into_iter().zip(short.split(';'));
    events.map(|((host, clock), text)| format!("{host} {clock}\n{}\n", text.trim())).collect()
}

/// Imports a log given in shorthand and asserts its errors, each as
/// `(one-based event number, kind, part of the message)`.
fn check(short: &str, expected: &[(u32, &str, &str)]) {
    let text = log(short);
    let found = report(&text);
    let told: Vec<(u32, &str)> =
        found.errors.iter().map(|error| (error.line.div_ceil(2), error.kind)).collect();
    let wanted: Vec<(u32, &str)> = expected.iter().map(|(event, kind, _)| (*event, *kind)).collect();
    assert_eq!(told, wanted, "{short}\n{:#?}", found.errors);
    for (error, (_, _, says)) in found.errors.iter().zip(expected) {
        assert!(error.says.contains(says), "{short}: {}", error.says);
        assert_eq!(error.line % 2, 1, "the line of the clock is told");
    }
    // Every event is still imported, and the pair counts cover exactly the valid events.
    let execution = only(&text);
    assert_eq!(execution.trace.len(), short.split(';').count());
    let mut lines: Vec<u32> = found.errors.iter().map(|error| error.line).collect();
    lines.dedup();
    let suspects = execution.trace.suspects();
    assert_eq!(suspects.len(), lines.len());
    assert!(
        suspects.iter().all(|&event| execution.trace.line(event).is_some_and(|line| lines.contains(&line)))
    );
    let sound = (found.events - lines.len()) as u64;
    assert_eq!(found.ordered_pairs + found.concurrent_pairs, sound * sound.saturating_sub(1) / 2);
}

#[test]
fn valid_log_has_no_errors() {
    check("a a1; a a2; b b1 a2; b b2 a2; a a3 b2", &[]);
    // Zero entries are ignored, even for unknown hosts.
    check("a a1 b0 z0; b b1", &[]);
    // Lines out of order are sorted.
    check("b b2 a2; a a2; a a1; b b1", &[]);
    // An event may have two remote causes, and may be the cause of two remote events.
    check("a a1; b b1; c c1 a1 b1; d d1 c1 a1 b1; e e1 c1 a1 b1", &[]);
}

/// Asserts that a log given in shorthand has no errors but reports missing events, each as
/// `(one-based event number, part of the message)`.
fn missing(short: &str, expected: &[(u32, &str)]) {
    let text = log(short);
    check(short, &[]);
    let gaps = only(&text).remarks.gaps;
    let told: Vec<(u32, &str)> =
        gaps.lines.iter().map(|(line, why)| (line.div_ceil(2), why.as_deref().expect("words"))).collect();
    assert_eq!(told.len(), expected.len(), "{short}: {told:?}");
    for ((event, says), (wanted, part)) in told.into_iter().zip(expected) {
        assert!(event == *wanted && says.contains(part), "{short}: {event} {says}");
    }
}

#[test]
fn partial_log_reports_gaps_but_no_errors() {
    missing("a a1; a a3; a a4", &[(2, "from 1 (line 1) to 3")]);
    missing("a a2; a a3", &[(1, "has the count 2: its earlier events")]);
    missing("a a1; a a3; b b1 a2", &[(2, "from 1 (line 1) to 3")]);
    missing("a a1; a a2 z1; a a3 z4; b b1 a2 z2", &[(2, "\"z\", which has no event")]);
    // One host's last events are missing, and another host is missing entirely.
    missing("a a1 z1; b b1 a5", &[(1, "\"z\""), (2, "no event of that host beyond 1")]);
    let found = report(&log("a a2; b b3 a2; a a5; b b7 a2"));
    assert_eq!((found.ordered_pairs, found.concurrent_pairs), (4, 2));
}

#[test]
fn clock_without_an_entry_for_its_own_host_is_an_error() {
    check("a a1; a b1; b b1", &[(2, "gap", "leaves out its own host; it should say \"a\":2")]);
}

#[test]
fn single_wrong_entry_is_reported_once_on_its_own_line() {
    check("b b1; c c1; c c2; c c3; c c2 b1; c c5 b1", &[(5, "non-monotone", "should say \"c\":4")]);
    check("a a1; a a2; a a9; a a4; a a5", &[(3, "gap", "should say \"a\":3")]);
    check("a a1; a a2; a a4; a a4", &[(3, "gap", "should say \"a\":3")]);
    // The entry for another host is too high, as the next event shows.
    check("b b1; a a1 b1; a a2 b7; a a3 b1", &[(3, "non-monotone", "should say \"b\":1")]);
    check("b b1 a2; b b2; a a1 b2; b b3", &[(1, "non-monotone", "should say \"a\":0")]);
    // An entry decreases, and does not match the clock of its cause either.
    check(
        "b b1; b b2; b b3; a a1 b2; a a2 b3; c c1 a2 b3; c c2 a1 b3; c c3 a2 b3",
        &[(7, "non-monotone", "")],
    );
}

#[test]
fn repeated_or_decreasing_clock_counter_is_an_error() {
    check("a a1; a a1", &[(2, "non-monotone", "\"a\":2")]);
    check("b b1; b b2; a a1 b2; a a2 b1", &[(4, "non-monotone", "\"b\" falls from 2 (line 5) to 1")]);
    check("b b1; b b2; a a1 b2; a a2; a a3", &[(4, "non-monotone", "\"b\":2 or more")]);
    // Reported only once, although the last event repeats the low value.
    check("b b1; b b2; a a1 b2; a a2 b2; a a3 b1; a a4 b1", &[(5, "non-monotone", "falls")]);
    // When one value conflicts with two others, the single one is blamed.
    check("b b1; b b2; a a1 b2; a a2 b1; a a3 b1", &[(3, "non-monotone", "or else line 7 is wrong")]);
}

#[test]
fn receiver_clock_lower_than_the_sender_clock_is_a_transitivity_error() {
    check(
        "a a1; b b1 a1; c c1 b1",
        &[(3, "intransitive", "\"b\":1 (line 3), whose clock is higher for other hosts")],
    );
    check("a a1; b b1 a1; c c1 b1", &[(3, "intransitive", "\"a\":1 or more")]);
    check("a a1; a a2; b b1 a2; c c1 b1 a1", &[(4, "intransitive", "says \"a\":1")]);
    // Later consequences of a reported error are not reported again.
    check("a a1; b b1 a1; c c1 b1; c c2 b1; d d1 c2 b1", &[(3, "intransitive", "")]);
}

#[test]
fn causal_cycles_are_reported() {
    check("a a1 b1; b b1 a1", &[(1, "cycle", "or else line 3 is wrong")]);
    // No single wrong entry explains these cycles.
    check(
        "a a1 b2; a a2 b2; b b1 a2; b b2 a2",
        &[(1, "cycle", "\"b\":2 (line 7)"), (3, "cycle", "\"a\":2 (line 3)")],
    );
    check("a a1 b1 c1; b b1 a1 c1; c c1 a1 b1", &[(1, "cycle", ""), (2, "cycle", ""), (3, "cycle", "")]);
    // A cycle in which no two events refer to each other directly.
    check("a a1 b1; b b1 c1; c c1 a1", &[(1, "cycle", ""), (2, "cycle", ""), (3, "cycle", "")]);
    // A message from the future: a's first event has seen b's third, which has seen a's second.
    check(
        "a a1 b3; a a2 b3; b b1; b b2 a2; b b3 a2; c c1",
        &[(1, "cycle", "\"b\":3"), (4, "cycle", "\"a\":2")],
    );
}

#[test]
fn misspelt_hosts_are_reported_as_unknown() {
    check("gate gate1; web web1 gaet1", &[(2, "unknown-host", "you may mean \"gate\"")]);
    // The error is reported where the name first appears.
    check(
        "gate gate1; web web1; web web2 gaet1; web web3 gaet1; c c1 web3 gaet1",
        &[(3, "unknown-host", "")],
    );
}

#[test]
fn clock_that_counts_more_events_than_a_host_logged_is_an_error() {
    check("a a1; b b1 a5", &[(2, "too-much", "\"a\":1 or less")]);
    check("a a1; b b1 a5; b b2 a5; c c1 a5 b2", &[(2, "too-much", "5 events of \"a\", which has only 1")]);
}

#[test]
fn multiple_errors_on_the_same_line_are_all_reported() {
    check(
        "gate gate1; gate gate1 gaet1; web web1 gate7",
        &[(2, "non-monotone", ""), (2, "unknown-host", ""), (3, "too-much", "")],
    );
}

#[test]
fn invalid_events_are_excluded_when_counting_ordered_and_concurrent_pairs() {
    // c1 is invalid and excluded. a1 → b1 is ordered, and d1 is concurrent with both.
    let found = report(&log("a a1; b b1 a1; c c1 b1; d d1"));
    assert_eq!((found.ordered_pairs, found.concurrent_pairs, found.edges, found.events), (1, 2, 2, 4));
    assert_eq!(found.longest_chain, 3);
}

#[test]
fn clock_entry_that_contradicts_several_other_clocks_is_reported_once() {
    check("a a1; b b1 a1; b b2 a9; a a2 b2; c c1", &[(3, "too-much", "with \"a\":1 here")]);
    check("a a2; a a2; a a3", &[(1, "non-monotone", "with \"a\":1 here")]);
    // The previous event is correct, because its cause confirms the value.
    check("b b1; b b2; c c1 b2; a a1; a a2 b2 c1; a a3 b1 c1", &[(6, "non-monotone", "with \"b\":2 here")]);
}

#[test]
fn truncated_host_log_is_reported_as_a_gap_instead_of_an_error() {
    missing("a a1; b b1 a2", &[(2, "no event of that host beyond 1")]);
    missing("a a1; b b1 a50; b b2 a60", &[(2, "counts 50"), (3, "counts 60")]);
    check("a a1; a a2; b b1 a2; b b2 a2; b b3 a5", &[(5, "too-much", "which has only 2")]);
    // Here no lines can be missing: c has seen b's event, so it would have seen them too.
    check("a a1; b b1 a2; c c1 b1 a1", &[(2, "non-monotone", "with \"a\":")]);
}

#[test]
fn swapped_lines_are_not_errors() {
    check("a a1; a a5; a a3; a a4; a a2; a a6", &[]);
}

#[test]
fn single_wrong_lamport_timestamp_produces_exactly_one_error() {
    let events = ["a,local,", "a,send,m", "b,local,", "b,recv,m", "c,recv,m", "a,local,", "b,local,"];
    let with = |clocks: [u32; 7]| {
        let rows = events.iter().zip(clocks).map(|(event, clock)| format!("{event},{clock}\n"));
        report(&format!("node,type,msg_id,lamport\n{}", rows.collect::<String>()))
    };
    for (clocks, line, says) in [
        ([1, 20, 1, 3, 3, 3, 4], 3, "less than 3"),
        ([1, 2, 1, 1, 3, 3, 4], 5, "3 or more"),
        ([1, 2, 4, 3, 3, 3, 4], 4, "less than 3"),
    ] {
        let found = with(clocks);
        let [error] = found.errors.as_slice() else { panic!("{:?}", found.errors) };
        assert!(error.line == line && error.says.contains(says), "{error:?}");
        assert_eq!(found.longest_chain, 4);
    }
}
