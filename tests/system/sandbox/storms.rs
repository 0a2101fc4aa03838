//! The search under storms: publicly known bugs, the least counterexample, any number of threads, and the header's faults.
//!
//! The searches that take many seconds run only with `LIGHTCONE_ALL=1`.

use lightcone::app::{Link, screen};
use lightcone::explore::searcher::random_faults::{Attempts, RandomFaults, TURNS};
use lightcone::explore::searcher::{Searched, Searcher};
use lightcone::scenes::{RunSpec, sandbox};
use lightcone::sim::{Act, EventKind, Tape};

use super::{finish, spec};

fn is_full_size() -> bool {
    std::env::var("LIGHTCONE_ALL").is_ok_and(|all| all == "1")
}

fn text(name: &str) -> String {
    std::fs::read_to_string(format!("tests/system/sandbox/bugs/{name}.txt")).expect("a program")
}

/// The counterexample, and the turns that the search took.
fn search(text: &str, turns: u64, threads: usize) -> (Option<RunSpec>, usize) {
    assert_eq!(sandbox::check(text), Ok(()));
    let mut search = RandomFaults::new(&spec(text), turns, Some(threads));
    match search.advance(usize::MAX).expect("it ends") {
        Searched::Counterexample { run, .. } => (Some(*run), search.states()),
        _ => (None, search.states()),
    }
}

/// The run without each of its faults in turn.
fn without_each(run: &RunSpec) -> Vec<RunSpec> {
    let mut runs = Vec::new();
    for (place, action) in run.tape.actions().iter().enumerate() {
        let count =
            if let Act::Only { packets, deeds, .. } = &action.act { packets.len() + deeds.len() } else { 1 };
        for nth in 0..count {
            let (mut less, mut actions) = (run.clone(), run.tape.actions().to_vec());
            match &mut actions[place].act {
                Act::Only { packets, .. } if nth < packets.len() => _ = packets.remove(nth),
                Act::Only { packets, deeds, .. } => _ = deeds.remove(nth - packets.len()),
                _ => _ = actions.remove(place),
            }
            less.tape = Tape::new(actions).expect("the order stays");
            runs.push(less);
        }
    }
    runs
}

#[test]
fn each_bug_is_found_in_a_run_that_needs_all_its_faults_and_ends_at_the_failure() {
    let slow = ["figure8-bug", "paxos-bug", "kafka-bug", "redlock-bug", "redlock-clock-bug", "phi-bug"];
    let quick =
        ["backup-bug", "broadcast-bug", "chord-bug", "mutex-bug", "snapshot-bug", "causal-bug", "commit-bug"];
    for name in quick.into_iter().chain(slow.into_iter().filter(|_| is_full_size())) {
        let found = search(&text(name), TURNS, 2).0.unwrap_or_else(|| panic!("{name}: nothing was found"));
        let run = Link::parse(&screen::run_link(found)).expect("its link opens").spec;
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
fn no_mended_program_fails() {
    let turns = if is_full_size() { TURNS } else { 4_000 };
    for name in ["backup", "broadcast", "chord", "figure8", "kafka", "mutex", "paxos", "redlock", "snapshot"]
    {
        let (found, states) = search(&text(&format!("{name}-fixed")), turns, 2);
        assert!(found.is_none() && states > 3_000, "{name}: {states} states, {found:?}");
    }
}

#[test]
fn any_number_of_threads_finds_the_same_run_after_the_same_turns() {
    let result = |threads| {
        let (run, states) = search(&text("mutex-bug"), TURNS, threads);
        (screen::run_link(run.expect("a counterexample")), states)
    };
    assert_eq!([result(2), result(7)], [result(1), result(1)]);
}

#[test]
fn links_that_keep_order_mend_the_programs_that_assume_it() {
    for name in ["mutex-bug", "snapshot-bug"] {
        let (found, states) = search(&text(name), TURNS, 2);
        assert!(found.is_some(), "{name}");
        let (found, _) = search(&format!("// links: fifo\n{}", text(name)), 2 * states as u64 + 5_000, 2);
        assert!(found.is_none(), "{name}: {found:?}");
    }
}

#[test]
fn crash_stop_restarts_nobody_and_spares_one_and_a_check_sees_who_is_up() {
    let program = |parameters: &str| {
        format!(
            "// faults: crash-stop\n// calm: 1 s\n// skew: 0, 5, 10
#[derive(Clone)] enum Message {{ Ping }}
#[derive(Default)] struct Node {{ started: bool }}
impl Node {{
    fn start(&mut self, net: &mut Net) {{ self.started = true; net.send_others(Message::Ping); }}
    fn message(&mut self, from: usize, message: Message, net: &mut Net) {{}}
}}
fn at_end(nodes: &[Node], {parameters}) {{
    assert!(up.contains(&true));
    for i in 0..3 {{ assert!(up[i] == nodes[i].started && ahead[i] == 5 * i as i64); }}
}}"
        )
    };
    for parameters in ["up: &[bool], ahead: &[i64]", "ahead: &[i64],\n    up: &[bool],"] {
        let attempts = Attempts::new(&spec(&program(parameters)));
        let mut crashes = std::collections::BTreeSet::new();
        for nth in 0..40 {
            let ended = finish(&attempts.run(nth));
            let count =
                |kind| ended.trace().events().filter(|event| ended.trace().kind(*event) == kind).count();
            assert_eq!((ended.halt(), count(EventKind::Restart)), (None, 0));
            crashes.insert(count(EventKind::Crash));
        }
        assert_eq!(crashes, [0, 1, 2].into());
    }
    let misnamed = program("up: &[bool], ahead: &[i64]").replace("up", "alive");
    assert!(sandbox::check(&misnamed).is_err_and(|mistake| mistake.help.contains("`up: &[bool]`")));
    assert_eq!(
        search(&text("mutex-bug").replace("faults: latency", "faults: none"), TURNS, 2).0.map(|run| run.seed),
        None
    );
}
