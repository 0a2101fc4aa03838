//! Tests the assertions of the sandbox's versions of the Lab's protocols.

use lightcone_course::explore::searcher::random_faults::RandomFaults;
use lightcone_course::explore::searcher::{Searched, Searcher};
use lightcone_course::lesson::Outline;
use lightcone_course::scenes::sandbox;

use super::{finish, spec};
use crate::seeds::is_extended;

/// For each example, a piece of its code, a mistake to put in its place, and the message of the assertion that fails.
const MISTAKES: [[&str; 3]; 4] = [
    ["(t3 - t4)) / 2", "(t3 - t4))", "off by over half the round trip"],
    ["version > self.disk.news.unwrap_or(0)", "version > 1", "only some have the news"],
    ["self.disk.counts[who].max(theirs[who])", "self.disk.counts[who] + theirs[who]", "a gift counts twice"],
    ["self.highest.max(accepted)", "self.highest.min(accepted)", "two values were chosen"],
];

fn examples() -> Vec<String> {
    Outline::of(include_str!("../../../www/examples/lab.md")).programs
}

#[test]
fn assertion_of_each_example_catches_a_mistake() {
    assert_eq!(examples().len(), MISTAKES.len());
    for (text, [right, wrong, message]) in examples().iter().zip(MISTAKES) {
        let failure = sandbox::failure(&finish(&spec(&text.replace(right, wrong))));
        assert_eq!(failure.map(|it| it.1.what).as_deref(), Some(message));
    }
}

#[test]
#[ignore = "slow"]
fn assertions_of_the_examples_hold_under_faults() {
    for text in examples() {
        let searched = RandomFaults::new(&spec(&text), if is_extended() { 20_000 } else { 5_000 }, Some(1))
            .advance(usize::MAX);
        assert!(matches!(searched, Some(Searched::NoneFound(_))), "{searched:?}");
    }
}
