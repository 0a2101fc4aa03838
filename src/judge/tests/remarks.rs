//! Tests the advice on clocks that count unconventionally, discard a result or lower an entry.

use std::assert_matches;

use super::GAP;
use crate::{ALL, Exercise, Verdict};

/// Returns the remark on a passing clock with the given function bodies, or an empty string if it has none.
fn remark(id: &str, tick: &str, merge: &str) -> String {
    let exercise = Exercise::find(id).expect("it is there");
    let report = exercise.report(&exercise.given.replacen(GAP, tick, 1).replacen(GAP, merge, 1), 0..5);
    assert_matches!(report.verdict, Verdict::Kept { .. }, "{tick} {merge}");
    report.remark.unwrap_or_default()
}

const LAMPORT_TICK: &str = "self.time += 1; self.time";
const VECTOR_TICK: &str = "self.clock[self.me] += 1; self.clock.clone()";
const MAXIMUM: &str = "for k in 0..seen.len() { self.clock[k] = self.clock[k].max(seen[k]); }";

#[test]
fn conventional_clocks_get_no_remark_however_they_are_written() {
    for exercise in &ALL[..2] {
        assert_eq!(exercise.report(exercise.solution, 0..5).remark, None);
    }
    assert_eq!(
        remark("lamport", "self.merge(0)", "self.time = (self.time + 1).max(seen + 1); self.time"),
        ""
    );
    assert_eq!(remark("vector", VECTOR_TICK, &format!("self.tick(); {MAXIMUM} self.clock.clone()")), "");
}

#[test]
fn unconventional_clocks_are_told_the_conventional_value() {
    let from_zero = remark(
        "lamport",
        "self.time += 1; self.time - 1",
        "self.time = self.time.max(seen + 1); self.tick()",
    );
    assert!(
        from_zero.contains("clock reads 0, your `tick` returns 0. The conventional value is 1."),
        "{from_zero}"
    );
    // This clock differs only if a message is older than its receiver, which never occurs in the example run.
    let late = remark(
        "lamport",
        LAMPORT_TICK,
        "self.time = if seen < self.time { self.time + 1 } else { seen }; self.tick()",
    );
    assert!(late.contains("your `merge` returns"), "{late}");
    let twice = remark("vector", VECTOR_TICK, &format!("self.tick(); {MAXIMUM} self.tick()"));
    assert!(twice.contains("your `merge` returns [") && twice.contains("conventional value is ["), "{twice}");
}

#[test]
fn wrong_clock_gets_no_remark_on_its_counting() {
    let lamport = Exercise::find("lamport").expect("it is there");
    assert_eq!(lamport.report(&lamport.given.replace(GAP, "7"), 0..5).remark, None);
}

#[test]
fn wrong_clock_is_told_which_line_discards_a_result() {
    let lamport = Exercise::find("lamport").expect("it is there");
    let text =
        lamport.given.replacen(GAP, LAMPORT_TICK, 1).replacen(GAP, "self.time.max(seen); self.tick()", 1);
    let expected = "Warning: on line 16, the result of `max` is not used; assign it with `=`.";
    assert_eq!(lamport.report(&text, 0..5).remark.as_deref(), Some(expected));
}

#[test]
fn lexicographic_merge_is_told_which_entry_falls() {
    let vector = Exercise::find("vector").expect("it is there");
    let merge = "self.clock = self.clock.clone().max(seen.to_vec()); self.tick()";
    let text = vector.given.replacen(GAP, VECTOR_TICK, 1).replacen(GAP, merge, 1);
    let Verdict::Broken(broken) = vector.judge(&text, 0..5) else { panic!("it passes") };
    let ending = "index 1 falls from 1 in the first timestamp to 0 in the second. Your `merge` returned the \
                  second timestamp.";
    assert!(broken.why.ends_with(ending), "{}", broken.why);
}
