//! Tests programs that declare a workload: the verdicts on the solutions in `tests/challenges`, and the
//! guarantees about a submission's runs.
//!
//! Complete passing submissions and other seeds are tested in `tests/sweeps/challenges.rs`.

mod manual;
mod runs;
mod texts;

use std::fmt::Write as _;

use lightcone_app::{Link, screen};
use lightcone_course::challenge::{self, BreachKind, Failure, SubmissionResult};
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::sim::Engine;

use crate::judged;
use crate::seeds::{first_unless_extended, is_extended};

fn text(workload: &str, name: &str) -> String {
    std::fs::read_to_string(format!("tests/challenges/{workload}/{name}.txt")).expect("a solution")
}

/// Returns the sorted names of the deliberately incorrect solutions for `workload`.
fn wrong_solutions(workload: &str) -> Vec<String> {
    let files = lightcone_pack::files::list_folder(format!("tests/challenges/{workload}")).expect("a folder");
    let names = files.map(|file| file.expect("a file").file_name().to_string_lossy().replace(".txt", ""));
    let mut names: Vec<String> = names.filter(|name| name.starts_with("wrong-")).collect();
    names.sort();
    names
}

fn spec(text: &str) -> RunSpec {
    sandbox::check(text).unwrap_or_else(|mistake| panic!("{mistake:?}"));
    RunSpec::of(&sandbox::SCENE).with_program(text).expect("its header makes sense")
}

fn finish(run: &RunSpec) -> Engine {
    let mut engine = run.start();
    while engine.step().is_ok() {}
    engine
}

fn failure(base: &RunSpec) -> Failure {
    match judged::outcome(base) {
        SubmissionResult::Failed(failure) => *failure,
        SubmissionResult::Passed(pass) => panic!("{pass:?}: {}", base.program().unwrap_or_default()),
    }
}

/// The incorrect solutions that pass over a hundred runs before they fail. The small size tries only the run
/// that the golden file records for each.
const FAILING_LATE: [&str; 3] =
    ["wrong-expires-after-30-s", "wrong-fast-read-compares-values", "wrong-sum-as-digest"];

/// Submits each incorrect solution of the workload `name` and compares the results with a golden file. Each
/// failing run must replay from its link, and the correct solution must pass that run.
fn verdicts(name: &str) {
    let right = text(name, "right");
    let mut told = format!("right: {}\n", challenge::score(&spec(&right)).with_bytes());
    let golden = format!("{}/tests/golden/workloads/{name}.txt", env!("CARGO_MANIFEST_DIR"));
    let is_complete = is_extended() || std::env::var_os("UPDATE_EXPECT").is_some();
    for mistake in wrong_solutions(name) {
        if !is_complete && FAILING_LATE.contains(&mistake.as_str()) {
            let (recorded, start) =
                (std::fs::read_to_string(&golden).expect("a file"), format!("{mistake}: run "));
            let entry = recorded.split("\n\n").find_map(|it| it.strip_prefix(&start)).expect("an entry");
            let number = entry.split_once(',').and_then(|it| it.0.parse().ok()).expect("a run's number");
            let run = challenge::nth_run(&spec(&text(name, &mistake)), number);
            assert!(
                challenge::judge(&finish(&run)).is_some_and(|it| it.kind != BreachKind::Program),
                "{mistake}"
            );
            writeln!(told, "\n{start}{}", entry.trim_end_matches('\n')).expect("a string");
            continue;
        }
        let Failure { run, number, breach, calls, .. } = failure(&spec(&text(name, &mistake)));
        let ended = finish(&Link::parse(&screen::run_link(run.clone())).expect("a link").spec);
        assert_eq!(challenge::judge(&ended).as_ref(), Some(&breach), "{mistake}");
        assert_ne!(breach.kind, BreachKind::Program, "{mistake}: {}", breach.sentence);
        assert!(breach.sentence.chars().count() <= 125, "{}", breach.sentence);
        let mended = run.rewritten(&right).expect("a text");
        assert!(challenge::is_judged_in_full(&mended) && mended.tape == run.tape, "{mistake}");
        assert_eq!(challenge::judge(&finish(&mended)), None, "the right text in the run of {mistake}");
        let offender = calls[*breach.calls.last().expect("a call")].client;
        assert_eq!(ended.trace().node(breach.event), offender, "the lane that {mistake} is marked on");
        let label = &ended.halt().expect("it fails").1.label;
        let concerned: Vec<String> = breach.calls.iter().map(|it| calls[*it].label()).collect();
        let (count, concerned) = (calls.len(), concerned.join(" | "));
        writeln!(told, "\n{mistake}: run {number}, {count} calls, {label}\n  {concerned}").expect("a string");
        sandbox::story(&ended, None).short().for_each(|it| told += &format!("  - {}\n", it.text));
    }
    expect_test::expect_file![golden].assert_eq(&told);
}

macro_rules! verdicts {
    ($($name:ident)*) => {
        mod each_wrong_program_fails {
            $(#[test]
            #[ignore = "slow"]
            fn $name() {
                super::verdicts(stringify!($name));
            })*
        }
    };
}
verdicts!(once ids broadcast counter chat register cas);

#[test]
#[ignore = "slow"]
fn submission_has_the_same_outcome_on_any_number_of_threads() {
    for (workload, name) in first_unless_extended(
        2,
        [
            ("ids", "right"),
            ("once", "wrong-ignores-repeats"),
            ("register", "wrong-no-disk"),
            ("counter", "wrong-no-relay"),
        ],
    ) {
        let base = spec(&text(workload, name));
        let [one, several] =
            [judged::outcome(&base), challenge::submit(&base, Some(5))].map(|outcome| match outcome {
                SubmissionResult::Passed(pass) => format!("{pass:?}"),
                SubmissionResult::Failed(failure) => screen::run_link(failure.run),
            });
        assert_eq!(one, several, "{workload}/{name}");
    }
}
