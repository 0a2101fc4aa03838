//! Tests the quorum store with five replicas, two writers, and lost or edited disks.

use lightcone_analysis::history::{History, Level};
use lightcone_app::lab::protocol::edits::{self, Edit, When};
use lightcone_app::lab::{protocol, settings};
use lightcone_app::{Link, Model, Msg, screen};
use lightcone_course::protocols::{self, rules};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::headlines::{Ended, visit};
use crate::playground::controls::play_out;
use crate::playground::folders::read;

const FIVE: &str = "two-questions.replicas = 5; two-questions.writes = three";
const EMPTY: &str = "protocol.workload = empty";

#[track_caller]
fn check(sets: &[&str], expected: &str) {
    assert_eq!(Ended::try_new("quorum-store", &sets.join("; ")).unwrap().text(), expected);
}

#[test]
fn majorities_of_five_survive_two_crashes_but_not_three() {
    let two_down = "two-questions.reads = three; at 0 s crash M1; at 0 s crash M2";
    check(
        &[FIVE, two_down],
        "Bob read x=1, the newest value in a read quorum. Quorums remain in reach, although Replica 1 and Replica 2 crashed.",
    );
    check(
        &[FIVE, two_down, "at 1 s crash M5; at 1.1 s read at B"],
        "Bob cannot reach a read quorum (R = 3), because Replica 1, Replica 2 and Replica 5 crashed",
    );
}

#[test]
fn quorums_of_two_and_three_among_five_need_not_overlap() {
    check(
        &[FIVE, "at 0 s partition A, M1, M2, M3"],
        "Bob read x=0 after Alice's write of x=1 had completed, because quorums with R + W ≤ 5 need not overlap",
    );
}

#[test]
fn later_write_loses_to_a_fast_clock_unless_writes_query_first() {
    let writes = "at 1 s set clock A to 6000 ms; at 1.1 s write 2 at A; at 2 s write 3 at B";
    check(
        &[writes],
        "A write quorum confirmed Bob's write of x=3, but the earlier x=2 has a higher version, because Bob's clock was 5 s behind Alice's.",
    );
    check(
        &[writes, "at 3 s read at A"],
        "Alice read x=2 after Bob's later write of x=3, which got a lower version, because Bob's clock was 5 s behind Alice's",
    );
    check(
        &["protocol.write-back = on", writes, "at 3 s read at A"],
        "Alice read x=3, the newest value in a read quorum.",
    );
}

#[test]
fn concurrent_writes_are_ordered_by_version_rather_than_by_call() {
    // Alice's write is called second, but has the lower version. That alone violates nothing.
    let writes = "at 1 s set clock B to 6000 ms; at 1.1 s write 2 at B; at 1.11 s write 3 at A";
    check(&[writes, "at 2 s read at A"], "Alice read x=2, the newest value in a read quorum.");
}

#[test]
fn wiped_replica_breaks_overlapping_quorums() {
    let crash = "drop 3rd send \"write\" at A; at 200 ms crash M2";
    check(
        &[crash, "at 500 ms restart M2; at 1 s read at B"],
        "Bob read x=1, the newest value in a read quorum.",
    );
    check(
        &[crash, "at 500 ms wipe M2; at 1 s read at B"],
        "Bob read x=0 after Alice's write of x=1 had completed, because Replica 2 had lost its copy of x when it restarted without its disk",
    );
}

#[test]
fn edited_disks_count_as_earlier_writes() {
    let [first, second, third] = [1, 2, 3].map(|n| format!("start.M{n}.version = 900; start.M{n}.value = 7"));
    check(&[EMPTY, &third, "at 0 s read at B"], "Bob read x=7, the newest value in a read quorum.");
    check(&[EMPTY, &first, "at 0 s read at B"], "Bob read x=0, the newest value in a read quorum.");
    check(
        &[EMPTY, &third, "at 0 s read at B; at 1 s read at A"],
        "Bob read x=7, and then Alice read the older x=0, because the second read missed every replica with x=7, and reads do not write back",
    );
    check(
        &[EMPTY, &first, &second, "two-questions.reads = one; at 0 s read at B"],
        "Bob read x=0, although a write quorum had the newer x=7 at the start, because quorums with R + W ≤ 3 need not overlap",
    );
    check(
        &[EMPTY, &first, &second, "at 10 ms crash M2; at 300 ms wipe M2; at 0.4 s read at B"],
        "Bob read x=0, although a write quorum had the newer x=7 at the start, because Replica 2 had lost its copy of x when it restarted without its disk",
    );
    check(&[&first, &second], "Bob read x=1, the newest value in a read quorum.");
}

#[test]
fn offered_write_does_not_repeat_the_value_of_an_edited_disk() {
    let ended = Ended::try_new("quorum-store", &format!("{EMPTY}; start.M2.version = 1; start.M2.value = 1"));
    let offers = protocols::load("quorum-store").unwrap().offers(&ended.unwrap().engine, NodeId(4));
    assert_eq!(Vec::from_iter(offers.iter().map(|it| it.label.as_str())), ["Write x=2", "Read x"]);
}

#[test]
fn impossible_disks_name_their_rule() {
    let protocol = protocols::load("quorum-store").unwrap();
    let rule = |dials: &[(&str, &str)]| {
        protocol.impossible_start(&protocol.run.spec.clone().with_dials(dials).unwrap())
    };
    let with_second = |version| {
        rule(&[
            ("start.M1.version", "4"),
            ("start.M1.value", "7"),
            ("start.M2.version", version),
            ("start.M2.value", "8"),
            ("start.M5.value", "9"),
        ])
    };
    assert_eq!(with_second("5"), None);
    assert_eq!(
        with_second("4").unwrap(),
        "Version 4 has two different values, but each version belongs to a single write."
    );
    assert_eq!(
        with_second("0").unwrap(),
        "Replica 2 has x=8 with version 0, but only the initial x=0 has that version."
    );
}

#[test]
fn quorums_cannot_exceed_the_number_of_replicas() {
    let shown = |model: &Model| {
        let all = settings::offered(model);
        let choices =
            settings::choices(model, all.iter().find(|it| it.name == "two-questions.reads").unwrap());
        (choices.options.len(), model.settings().dials["two-questions.reads"] + 1, model.trace().nodes())
    };
    let mut model = visit("#home/quorum-store");
    assert_eq!(shown(&model), (3, 2, 5));
    model.dispatch(Msg::Dial("two-questions.replicas".to_owned(), 1));
    model.dispatch(Msg::Dial("two-questions.reads".to_owned(), 4));
    play_out(&mut model);
    assert_eq!(shown(&model), (5, 5, 7));
    model.dispatch(Msg::Dial("two-questions.replicas".to_owned(), 0));
    play_out(&mut model);
    assert_eq!(shown(&model), (3, 3, 5));
}

#[test]
fn quorum_above_the_number_of_replicas_is_refused() {
    let why = "two-questions.reads cannot be four, because a quorum cannot exceed the number of replicas; choose at most three";
    let entry = |set: &str| {
        let text = read("quorum-store", "protocol.txt").replace("\nuntil:", &format!("\nset: {set}\nuntil:"));
        protocols::parse(text.leak(), "quorum-store", None).map(drop)
    };
    assert!(entry("two-questions.reads = four").unwrap_err().ends_with(why));
    assert_eq!(entry("two-questions.reads = four; two-questions.replicas = 5"), Ok(()));
    let mut link = visit("#home/quorum-store").link_unhashed();
    link.spec = link.spec.with_dials(&[("two-questions.reads", "four")]).unwrap();
    let refusal = Link::parse(&link.write()).map(drop).unwrap_err().to_string();
    assert!(refusal.contains(why), "{refusal}");
}

#[test]
fn overlap_is_struck_whenever_the_quorums_are_too_small() {
    let overlap = rules::of("quorum-store").unwrap().safeguard("overlap").unwrap();
    let start = visit("#home/quorum-store").spec();
    let size = |run: &RunSpec, name: &str| run.all_settings().dials[&format!("two-questions.{name}")] + 1;
    for (replicas, choice) in [(3, 0), (5, 1)] {
        for (reads, writes) in (1..=replicas).flat_map(|r| (1..=replicas).map(move |w| (r, w))) {
            let (mut run, mut settings) = (start.clone(), start.settings().clone());
            for (name, value) in [("replicas", choice), ("reads", reads - 1), ("writes", writes - 1)] {
                settings.dials.insert(format!("two-questions.{name}"), value);
            }
            run.set(settings).unwrap();
            assert_eq!(overlap.is_struck(&run), reads + writes <= replicas);
            let sum = |run: RunSpec| size(&run, "reads") + size(&run, "writes");
            assert_eq!(sum(overlap.strike(&run).unwrap()), replicas.min(reads + writes));
            assert_eq!(sum(overlap.restore(&run).unwrap()), (replicas + 1).max(reads + writes));
        }
    }
}

#[test]
fn history_of_the_trace_includes_the_writes_of_edited_disks() {
    let is_linearizable = |sets: &[&str]| {
        let ended =
            Ended::try_new("quorum-store", &format!("{EMPTY}; {}; at 0 s read at B", sets.join("; ")));
        History::of(ended.unwrap().engine.trace()).judge(Level::Linearizable).is_kept()
    };
    let [first, second, third] = [1, 2, 3].map(|n| format!("start.M{n}.version = 900; start.M{n}.value = 7"));
    assert!(is_linearizable(&[&first]) && is_linearizable(&[&third]) && is_linearizable(&[&first, &second]));
    assert!(!is_linearizable(&[&first, &second, "two-questions.reads = one"]));
}

#[test]
fn headline_claims_no_quorum_that_a_struck_rule_has_spoilt() {
    let repeated = "without.count-once = on; duplicate send \"kept\" at M1";
    check(&[EMPTY, "at 0 s write 1 at A", repeated], "Alice wrote x=1.");
    check(
        &["without.newest = on; protocol.replica-delay = 0 ms; drop 2nd send \"write\" at A"],
        "Bob read x=0 after Alice's write of x=1 had completed",
    );
}

#[test]
fn clock_set_in_the_lab_loses_a_write() {
    let (mut model, [alice, bob]) = (visit("#home/quorum-store"), [NodeId(0), NodeId(4)]);
    edits::apply(&mut model, &Edit::SetClock(When::Start, bob, -5_000_000_000));
    for (node, what, number) in [(bob, "write", 2), (alice, "read", 0)] {
        play_out(&mut model);
        model.dispatch(Msg::Act(Act::Order { node, what: what.to_owned(), number }));
    }
    play_out(&mut model);
    assert!(protocol::properties(&model)[0].is_violated());
    let headline = screen::caption(&model).text;
    assert!(headline.contains("because Bob's clock was 5 s behind Alice's"), "{headline}");
}
