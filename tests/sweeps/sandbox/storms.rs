//! Tests the random-fault search: finding known bugs, minimal counterexamples, determinism across thread
//! counts, and the faults declared in a program's header.

use std::assert_matches;

use lightcone_app::{Link, screen};
use lightcone_course::explore::searcher::random_faults::TURNS;
use lightcone_course::scenes::RunSpec;
use lightcone_engine::sim::{Act, Tape};

use super::programs::{finish, known_bug_program};
use super::texts::spec;
use super::{bugs, found, search};
use crate::size::is_all;

/// Returns every variant of `run` that has exactly one injected fault removed.
fn without_each(run: &RunSpec) -> Vec<RunSpec> {
    let mut runs = Vec::new();
    for (index, action) in run.tape.actions().iter().enumerate() {
        let count =
            if let Act::Only { packets, deeds, .. } = &action.act { packets.len() + deeds.len() } else { 1 };
        for nth in 0..count {
            let (mut less, mut actions) = (run.clone(), run.tape.actions().to_vec());
            match &mut actions[index].act {
                Act::Only { packets, .. } if nth < packets.len() => _ = packets.remove(nth),
                Act::Only { packets, deeds, .. } => _ = deeds.remove(nth - packets.len()),
                _ => _ = actions.remove(index),
            }
            less.tape = Tape::new(actions).expect("the order stays");
            runs.push(less);
        }
    }
    runs
}

#[test]
fn each_known_bug_yields_a_minimal_counterexample() {
    for name in bugs() {
        let run = Link::parse(&screen::run_link(found(name).run)).expect("its link opens").spec;
        let ended = finish(&run);
        let (event, halt) = ended.halt().unwrap_or_else(|| panic!("{name}: its link does not fail"));
        assert_eq!(event.index() + 1, ended.trace().len(), "{name}");
        let smaller = without_each(&run);
        assert!(!smaller.is_empty(), "{name} needs a fault");
        for less in smaller {
            assert_ne!(
                finish(&less).halt().map(|(_, it)| it.claim),
                Some(halt.claim),
                "{name}: {:?}",
                less.tape
            );
        }
    }
}

#[test]
fn search_finds_no_failure_in_programs_whose_bugs_were_fixed() {
    let turns = if is_all() { TURNS } else { 4_000 };
    for name in ["backup", "broadcast", "chord", "figure8", "kafka", "mutex", "paxos", "redlock", "snapshot"]
    {
        let (found, states) = search(&spec(&known_bug_program(&format!("{name}-fixed"))), turns, 1);
        assert!(found.is_none() && states > 3_000, "{name}: {states} states, {found:?}");
    }
}

#[test]
fn search_result_is_independent_of_thread_count() {
    let one = found("mutex-bug");
    for threads in [2, 7] {
        let (run, states) = search(&spec(&known_bug_program("mutex-bug")), TURNS, threads);
        assert_eq!(
            (run.map(screen::run_link), states),
            (Some(screen::run_link(one.run.clone())), one.states)
        );
    }
}

#[test]
fn counterexample_for_the_raft_commit_bug_has_at_most_four_faults() {
    let run = found("figure8-bug").run;
    // Removing faults only one at a time from the first failing runs would leave nine.
    assert!(without_each(&run).len() <= 4, "{:?}", run.tape);
    assert!(without_each(&run).iter().all(|less| finish(less).halt().is_none()), "{:?}", run.tape);
    if is_all() {
        let tape = |threads| {
            search(&spec(&known_bug_program("figure8-bug")), TURNS, threads).0.expect("a counterexample").tape
        };
        assert_eq!([tape(2), tape(7)], [run.tape.clone(), run.tape]);
    }
}

#[test]
fn fifo_links_fix_programs_that_assume_ordered_delivery() {
    for name in ["mutex-bug", "snapshot-bug"] {
        let turns = 2 * found(name).states as u64 + 5_000;
        let (found, _) = search(&spec(&format!("// links: fifo\n{}", known_bug_program(name))), turns, 1);
        assert!(found.is_none(), "{name}: {found:?}");
    }
}

#[test]
fn a_bug_that_needs_a_fault_is_not_found_without_faults() {
    let calm = spec(&known_bug_program("mutex-bug").replace("faults: latency", "faults: none"));
    assert_eq!(search(&calm, TURNS, 1).0.map(|run| run.seed), None);
}

#[test]
fn search_finds_a_violation_in_each_buggy_sample_program() {
    let rare = ["kafka", "paxos", "redlock"].into_iter().filter(|_| is_all());
    for name in ["backup", "broadcast", "mutex", "snapshot"].into_iter().chain(rare) {
        let text =
            std::fs::read_to_string(format!("tests/system/sandbox/drafts/{name}.txt")).expect("a program");
        let run = search(&spec(&text), TURNS, 1).0.unwrap_or_else(|| panic!("{name}: nothing was found"));
        let claim = finish(&run).halt().map(|(_, halt)| halt.claim);
        assert_matches!(claim, Some("always" | "at-end"), "{name}: {claim:?}");
    }
}
