//! Tests the explanations and the example run of the replica exercise.

use super::{GAP, load_solutions};
use crate::replica::REPLICA;
use crate::{FailedClaim, Verdict};

fn failure(text: &str) -> FailedClaim {
    match REPLICA.judge(text, 0..5) {
        Verdict::Broken(broken) => *broken,
        other => panic!("{other:?}"),
    }
}

#[test]
fn failure_names_the_write_and_marks_its_origin() {
    let samples = load_solutions(&REPLICA, "wrong");
    for (title, why, marked) in [
        ("latest arrival wins a conflict", "S2 loses write B: it holds A, but should hold A and B.", [1, 2]),
        ("keeps everything", "S1 keeps the stale write A: it holds A and B, but should hold B.", [0, 1]),
        ("ignores Equal", "S2 stores write A more than once: it holds A and A, but should hold A.", [0, 2]),
        ("treats equal values as duplicates", "S1 loses write B: it holds A, but should hold B.", [0, 1]),
        ("merges timestamps", "never received: it holds B and 10 [1 1], but should hold A and B.", [0, 2]),
    ] {
        let broken = failure(&samples.iter().find(|it| it.title.ends_with(title)).expect(title).text);
        assert!(broken.why.contains(why), "{title}: {}", broken.why);
        for (index, step) in broken.run.steps.iter().enumerate() {
            assert_eq!(step.is_marked, marked.contains(&index), "{title}, event {index}");
        }
    }
}

#[test]
fn wrong_compare_shows_the_lost_write_before_receive_is_written() {
    let lexicographic = "if a < b { Order::Before } else if a > b { Order::After } else { Order::Equal }";
    let why = failure(&REPLICA.given.replacen(GAP, lexicographic, 1)).why;
    assert!(
        why.starts_with("`compare([1 0], [0 1])` returns `After`, but should return `Concurrent`"),
        "{why}"
    );
    let ending = "S2 loses write B: it holds A, but should hold A and B. This would happen even with a \
                  correct `receive`.";
    assert!(why.ends_with(ending), "{why}");
}

#[test]
fn correct_compare_is_acknowledged_while_receive_is_unfinished() {
    let text = REPLICA.solution.replace("self.versions.push(new)", GAP);
    let Verdict::Unwritten(gap) = REPLICA.judge(&text, 0..5) else { panic!("it is finished") };
    assert!(gap.help.starts_with("`compare` has passed"), "{gap:?}");
}

#[test]
#[ignore = "slow"]
fn example_run_keeps_both_writes_until_a_later_one_replaces_them() {
    let run = REPLICA.report(REPLICA.solution, 0..5).example.expect("it passes");
    let held: Vec<&str> = run.steps.iter().map(|step| step.stamp.trim_prefix("holds ")).collect();
    assert_eq!(held, ["A", "A", "B", "B", "", "B and A", "", "A and B", "C", "C", "C", "C"]);
}

#[test]
fn output_is_shown_for_unfinished_and_for_panicking_code() {
    assert_eq!(REPLICA.report(REPLICA.given, 0..5).example, None);
    let unfinished = REPLICA.given.replacen(GAP, &format!("println!(\"{{a:?}}\"); {GAP}"), 1);
    let run = REPLICA.report(&unfinished, 0..5).example.expect("something is printed");
    assert_eq!(run.steps.last().expect("it has events").printed, ["[0, 1, 0, 0]"]);

    let push = "self.versions.push(new)";
    let broken = failure(&REPLICA.solution.replace(push, "println!(\"here\"); self.versions[0] = new"));
    let line = REPLICA.solution.lines().position(|line| line.contains(push));
    assert_eq!(broken.fault.map(|fault| fault.line as usize - 1), line);
    assert_eq!(broken.run.steps[0].printed, ["here"]);
}

#[test]
fn additional_field_in_version_is_rejected_with_advice() {
    let text = REPLICA.solution.replace("value: u64,", "value: u64, is_old: bool,");
    let Verdict::Refused(error) = REPLICA.judge(&text, 0..5) else { panic!("it is accepted") };
    assert!(error.help.ends_with("keep any extra data in `Replica`"), "{error:?}");
}
