//! Tests the challenge judge with correct and buggy programs from `tests/challenges` and
//! `tests/sweeps/challenges`. The bugs in the second folder only show in stress runs.
//!
//! The small size tries one correct program per challenge, on a fifth of its runs except in `ids`.
//! `LIGHTCONE_ALL=1` submits every correct program in full, with ten seeds.

use lightcone_app::{Link, screen};
use lightcone_course::challenge::{self, BreachKind, SubmissionResult, WORKLOADS, Workload, nth_run};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::Seed;
use lightcone_engine::sim::Engine;

use crate::seeds::{first_unless_extended, is_extended, one_in};
use crate::size::is_all;

mod raft;
mod scripts;

const BASIC: &str = "tests/challenges";
const FURTHER: &str = "tests/sweeps/challenges";

/// Loads the test programs for `workload` from `folder`, keeping those whose file names start with `prefix`.
/// Returns each program's path and a default run specification for it.
fn programs(folder: &str, workload: &Workload, prefix: &str) -> Vec<(String, RunSpec)> {
    let mut all = Vec::new();
    for file in lightcone_pack::files::list_folder(format!("{folder}/{}", workload.name)).expect("a folder") {
        let path = file.expect("a file").path();
        if path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(prefix)) {
            let (name, text) =
                (path.display().to_string(), std::fs::read_to_string(path).expect("a program"));
            sandbox::check(&text).unwrap_or_else(|mistake| panic!("{name}: {mistake:?}"));
            all.push((name, RunSpec::of(&sandbox::SCENE).with_program(&text).expect("a valid header")));
        }
    }
    assert!(!all.is_empty(), "{folder}/{}/{prefix}", workload.name);
    all.sort_by(|(one, _), (other, _)| one.cmp(other));
    all
}

/// Applies `(old, new)` replacements to `program`, and returns a default run specification for the result.
/// Each old string must occur exactly once.
fn changed(program: &str, changes: &[(&str, &str)]) -> RunSpec {
    let text = changes.iter().fold(program.to_owned(), |text, (old, new)| {
        assert_eq!(text.matches(old).count(), 1, "{old}");
        text.replace(old, new)
    });
    sandbox::check(&text).unwrap_or_else(|mistake| panic!("{mistake:?}"));
    RunSpec::of(&sandbox::SCENE).with_program(&text).expect("a valid header")
}

fn finish(run: &RunSpec) -> Engine {
    let mut engine = run.start();
    while engine.step().is_ok() {}
    engine
}

fn stress_runs(base: &RunSpec) -> impl Iterator<Item = RunSpec> {
    let numbers = 1..=base.workload().expect("a workload").runs();
    numbers
        .map(|number| nth_run(base, number))
        .filter(|run| run.settings().dials.contains_key("workload.storm"))
}

fn correct_programs_pass(workload: &Workload) {
    let mut all = programs(BASIC, workload, "right");
    if !is_extended() && workload.name != "ids" {
        let (name, base) = &all[0];
        let runs = one_in(5, 0, 1..=workload.runs()).map(|number| nth_run(base, number));
        let breaches = Vec::from_iter(runs.filter_map(|run| challenge::judge(&finish(&run))));
        // The `cas` solution hits a sandbox limit in one stress run.
        let are_limits = breaches.iter().all(|breach| breach.kind == BreachKind::Program);
        assert!(are_limits && breaches.len() <= usize::from(workload.name == "cas"), "{name}: {breaches:?}");
        return;
    }
    if is_all() || is_extended() && !workload.has_history() {
        all.extend(programs(FURTHER, workload, "right"));
    }
    for (name, mut base) in all {
        for seed in 1..=if is_all() { 10 } else { 1 } {
            base.seed = Seed(seed);
            match challenge::submit(&base, None) {
                SubmissionResult::Passed(pass) if seed == 1 && name.starts_with(BASIC) => {
                    assert_eq!((pass.runs, pass.undecided), (workload.runs(), 0), "{name}");
                    // The `cas` solution hits a sandbox limit in one stress run.
                    assert!(pass.cut_short <= u64::from(workload.name == "cas"), "{name}: {}", pass.tried);
                }
                SubmissionResult::Passed(_) => {}
                SubmissionResult::Failed(failure) => {
                    panic!("{name}, seed {seed}, run {}: {}", failure.number, failure.breach.sentence)
                }
            }
        }
    }
}

fn wrong_programs_fail_a_stress_run(workload: &Workload) {
    let mut survivors = Vec::from_iter(one_in(3, 0, programs(FURTHER, workload, "wrong")));
    survivors.retain(|(_, base)| stress_runs(base).all(|run| finish(&run).halt().is_none()));
    assert_eq!(survivors.iter().map(|(name, _)| name).collect::<Vec<_>>(), [""; 0]);
}

macro_rules! for_each_workload {
    ($($name:ident)*) => {
        $(mod $name {
            fn workload() -> &'static super::Workload {
                super::Workload::named(stringify!($name)).expect("a workload")
            }

            #[test]
            fn correct_programs_pass() {
                super::correct_programs_pass(workload());
            }

            #[test]
            fn wrong_programs_fail_a_stress_run() {
                super::wrong_programs_fail_a_stress_run(workload());
            }
        })*
    };
}
for_each_workload!(once ids broadcast counter chat register cas);

#[test]
fn buggy_programs_are_also_rejected_with_non_default_random_seeds() {
    let (workloads, seeds) = if is_all() { (&WORKLOADS[..], 2..12) } else { (&WORKLOADS[..1], 2..3) };
    for (name, mut base) in workloads.iter().flat_map(|workload| programs(BASIC, workload, "wrong")) {
        for seed in seeds.clone() {
            base.seed = Seed(seed);
            assert_eq!(challenge::passes(&base, None), None, "{name}, seed {seed}");
        }
    }
}

#[test]
fn every_stress_run_is_subject_to_all_correctness_checks() {
    for (name, base) in WORKLOADS.iter().flat_map(|workload| programs(BASIC, workload, "right")) {
        for run in stress_runs(&base) {
            assert!(challenge::is_judged_in_full(&run), "{name}: {:?}", run.settings());
        }
    }
}

#[test]
fn link_to_a_minimised_failure_reproduces_the_same_violation() {
    let cases = [("once", "wrong-last-16"), ("broadcast", "wrong-first-20"), ("register", "wrong-old-reply")];
    for (workload, name) in first_unless_extended(1, cases) {
        let workload = Workload::named(workload).expect("a workload");
        let SubmissionResult::Failed(failure) =
            challenge::submit(&programs(FURTHER, workload, name)[0].1, None)
        else {
            panic!("{name} passes")
        };
        let linked = Link::parse(&screen::run_link(failure.run)).expect("a link").spec;
        assert_ne!(failure.breach.kind, BreachKind::Program, "{name}");
        assert_eq!(challenge::judge(&finish(&linked)), Some(failure.breach), "{name}");
        let solution = programs(BASIC, workload, "right").remove(0).1;
        let fixed = linked.rewritten(solution.program().expect("a program")).expect("a valid header");
        assert!(challenge::is_judged_in_full(&fixed) && finish(&fixed).halt().is_none(), "{name}");
    }
}
