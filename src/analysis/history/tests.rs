//! Tests of histories with known verdicts. The submodules compare random histories with an oracle that tries
//! every ordering.

mod forced;
mod isolation;
mod long;
mod random;

use std::assert_matches;

use super::bands::Contradiction;
use super::*;

/// Parses a history such as `A w1 0-10; B r0 20-30; C wy2 5-`.
///
/// Each operation has a client, `r` or `w` followed by an optional key (default `x`) and a value, and its
/// call and reply times.
pub(super) fn history(text: &str) -> History {
    let mut history = History::default();
    for operation in text.split("; ") {
        let parts: Vec<&str> = operation.split(' ').collect();
        let [client, what, when] = parts[..] else { panic!("{operation:?}") };
        let (call, answer) = when.split_once('-').expect("from when to when");
        let (does, rest) = what.split_at(1);
        let value = rest.trim_start_matches(char::is_alphabetic);
        let key = if value.len() < rest.len() { &rest[..rest.len() - value.len()] } else { "x" };
        let value = history.value(value);
        let action = if does == "w" { Action::Write(value) } else { Action::Read(value) };
        let client = u16::from(client.as_bytes()[0] - b'A');
        history.add(client, key, action, call.parse().expect("a number"), answer.parse().ok());
    }
    history
}

/// Returns one character per consistency level: `y` if it is satisfied, `n` if violated, and `?` if
/// undecided.
fn levels(history: &History) -> String {
    let verdict = |level| match history.judge(level) {
        Verdict::Kept(_) => 'y',
        Verdict::Broken => 'n',
        Verdict::Undecided(_) => '?',
    };
    Level::OPERATIONS.map(verdict).into_iter().collect()
}

#[test]
fn example_histories_satisfy_exactly_the_listed_consistency_levels() {
    for (text, expected) in [
        ("A w1 0-10; B r0 20-30", "nyyyyyy"),
        ("A w1 0-90; B r1 10-20; C r0 30-40", "nyyyyyy"),
        ("A w1 0-90; B r0 10-20; C r1 30-40", "yyyyyyy"),
        ("A w1 0-90; B r1 10-20; B r0 30-40", "nnnnnny"),
        ("A w1 0-10; A r0 20-30", "nnnyyyn"),
        ("A wx1 0-10; B wy1 1-11; A ry0 20-30; B rx0 21-31", "nnyyyyy"),
        ("A wx1 0-9; B wy1 1-8; C rx1 2-3; D ry1 2-3; C ry0 4-5; D rx0 4-5", "nnyyyyy"),
        ("A wx1 0-1; A wy1 2-3; B ry1 4-5; B rx0 6-7", "nnnynyy"),
        ("A wx1 0-1; B rx1 2-3; B wy1 4-5; C ry1 6-7; C rx0 8-9", "nnnnyyy"),
        ("A w1 0-; B r0 10-20; B r1 90-99", "yyyyyyy"),
        ("A w1 0-; B r1 10-20; C r0 30-40", "nyyyyyy"),
        ("A w1 0-9; B w2 0-9; C r1 1-2; C r2 3-4; C r1 5-6", "nnnnnny"),
        ("A w1 0-1; B w2 2-3; C r1 4-5", "nyyyyyy"),
        ("A w1 0-1; B r5 2-3", "nnnnnnn"),
        ("A w1 0-; A r0 2-3", "yyyyyyy"),
        // From the tests of Porcupine.
        ("A w100 0-100; B r100 25-75; C r0 30-60", "yyyyyyy"),
        ("A w200 0-100; B r200 10-30; C r0 40-90", "nyyyyyy"),
    ] {
        assert_eq!(levels(&history(text)), expected, "{text}");
    }
}

#[test]
fn many_unread_writes_do_not_exhaust_the_search_budget() {
    let writes = (1..=22).map(|nth| format!("{} w{nth} 0-99", char::from(b'A' + nth)));
    let reads = "A r1 1-2; A r2 3-4; A r1 5-6".to_owned();
    let text = writes.chain([reads]).collect::<Vec<_>>().join("; ");
    assert_eq!(levels(&history(&text)), "nnnnnny");
}

#[test]
fn monotonic_writes_verdict_is_undecided_when_only_reads_are_out_of_order() {
    let told = |text: &str| {
        let verdicts = history(text).judge_all();
        let of =
            |level| verdicts.iter().find(|(other, _)| *other == level).map(|(_, verdict)| verdict.clone());
        [Level::MonotonicReads, Level::MonotonicWrites].map(|level| of(level).expect("it is judged"))
    };
    // One client writes twice. Another reads the first value, and then the initial one.
    let only_reads = told("A w1 0-9; B r1 1-2; B r0 3-4; A w2 20-21");
    assert_eq!(only_reads, [Verdict::Broken, Verdict::Undecided(Doubt::OnlyReads)]);
    // Here C sees the second write of A without the first.
    let writes_too = told("A wx1 0-1; A wy1 2-3; C ry1 4-5; C rx0 6-7");
    assert!(writes_too[0].is_kept() && writes_too[1].is_broken());
}

#[test]
fn transactions_are_checked_as_atomic_units() {
    let of = |text: &str, groups: [u32; 4]| {
        let mut history = history(text);
        history.operations.iter_mut().zip(groups).for_each(|(it, group)| it.transaction = Some(group));
        assert_eq!(history.judge_all().len(), 2, "of transactions other things are asked");
        Level::TRANSACTIONS.map(|level| history.judge(level).is_kept())
    };
    // Write skew: both read and then both write. The individual operations are linearizable.
    let text = "A rx0 0-9; B ry0 0-9; A wy1 0-9; B wx1 0-9";
    assert_eq!(of(text, [0, 1, 0, 1]), [false, false]);
    assert!(history(text).judge(Level::Linearizable).is_kept());
    // A read-only transaction sees a consistent but stale snapshot.
    assert_eq!(of("A wx1 0-1; A wy1 0-1; B rx0 2-3; B ry0 2-3", [0, 0, 1, 1]), [false, true]);
    assert_eq!(of("A wx1 0-9; A wy1 0-9; B rx1 0-9; B ry0 0-9", [0, 0, 1, 1]), [false, false]);
}

#[test]
fn counterexample_contains_only_the_conflicting_operations() {
    let text = "A w1 0-1; B r1 2-3; A w2 4-5; B r2 6-7; C w3 8-9; D r3 10-11; B r2 12-13; A r3 14-15";
    let history = history(text);
    let min: Vec<String> = history.least(Level::Linearizable).iter().map(|&it| history.says(it)).collect();
    assert_eq!(min, ["write 2", "write 3", "read 2"]);
    assert_eq!(history.least(Level::ReadYourWrites), [0; 0], "it is kept");
}

#[test]
fn brief_explanation_names_the_stale_read_and_the_newer_value() {
    for (text, why) in [
        ("A w1 0-50; B r1 10-20; C r0 30-40", "C read 0 after B had read the newer 1."),
        ("A w1 0-1; B w2 2-3; C r1 4-5", "C read 1 after B had written the newer 2."),
        ("A w1 0-1; B w2 2-3; C r1 4-5; D r2 6-7", "C read 1 after B had written the newer 2."),
    ] {
        let history = history(text);
        let bands = history.bands(0).expect("each value is written once");
        let who = |client: u16| char::from(b'A' + client as u8).to_string();
        assert_eq!(history.explain_briefly(&bands, bands.contradictions[0], who).as_deref(), Some(why));
    }
}

#[test]
fn linearizability_violation_is_explained_by_conflicting_time_intervals() {
    let explained = |text: &str| {
        let history = history(text);
        let bands = history.bands(0).expect("each value is written once");
        let who = |client: u16| char::from(b'A' + client as u8).to_string();
        let first = bands.contradictions.first()?;
        Some(history.explain(&bands, *first, |instant| format!("{instant} ms"), who))
    };
    assert_eq!(
        explained("A w1 0-50; B r1 10-20; C r0 30-40").as_deref(),
        Some(
            "A single copy of the record would have to hold 0 until 30 ms (when C started to read it), and also \
             1 at some moment between 10 ms and 20 ms (when B read it). It cannot hold both values."
        )
    );
    assert_eq!(explained("A w1 0-50; B r0 10-20; C r1 30-40"), None);
    assert_eq!(
        explained("B r1 1-2; A w1 3-4").as_deref(),
        Some("B read 1 at 2 ms, before any client had started to write that value.")
    );
    assert_eq!(
        explained("A w1 0-1; B w2 2-3; C r1 4-5").as_deref(),
        Some(
            "A single copy of the record would have to hold 1 from 1 ms (when A wrote it) to 4 ms (when C \
             started to read it), and also 2 at some moment between 2 ms and 3 ms (when B wrote it). \
             It cannot hold both values."
        )
    );
    let twice = history("A w1 0-1; B w1 2-3");
    assert_eq!(twice.bands(0), None, "nobody can tell which of the two was read");
    let both = history("A w1 0-1; A w2 2-3; B r1 4-5; B r2 6-7; C r1 8-9").bands(0);
    assert_matches!(both, Some(bands) if matches!(*bands.contradictions, [Contradiction::Both(..), ..]));
}

#[test]
fn each_linearizability_violation_is_reported_with_a_time_interval() {
    // B makes two stale reads, far apart in time.
    let history = history("A w1 0-1; B r0 2-3; A w2 10-11; B r1 12-13");
    let bands = history.bands(0).expect("each value is written once");
    let spans: Vec<_> = bands.contradictions.iter().map(|it| bands.span(*it)).collect();
    assert_eq!(spans, [Some((1, 2)), Some((10, 11))]);
}

#[test]
fn initial_value_is_inferred_as_zero_when_zero_is_read_before_being_written() {
    let initial = |text: &str| {
        let history = history(text);
        history.text(history.initial().0).to_owned()
    };
    assert_eq!(initial("A r0 0-1; B w0 2-3"), "0");
    assert_eq!(initial("B w0 0-3; A r0 1-2"), "", "it may have come from the write");
    assert_eq!(initial("A w1 0-1; A r5 2-3"), "");
    let mut two = history("A r0 0-1");
    let nothing = two.value("");
    two.add(1, "other", Action::Read(nothing), 4, Some(5));
    assert_eq!(two.initial(), (Value::NOTHING, false), "all keys begin alike");
    let mut stated = history("A r5 0-1; B w0 2-3");
    assert!(stated.judge(Level::Linearizable).is_broken());
    stated.begin_with("5");
    assert!(stated.judge(Level::Linearizable).is_kept());
}
