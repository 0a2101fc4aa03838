//! Checks the faults in each workload's runs against their description in `docs/reference/challenges.md`.

use std::collections::BTreeSet;

use lightcone_course::challenge::{self, WORKLOADS, Workload, nth_run};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, PlannedFault, PlannedFaultKind};

use super::{finish, spec, text};
use crate::seeds::is_extended;

/// Returns the basic runs and the stress runs for the correct solution of `workload`.
fn runs(workload: &Workload) -> (Vec<RunSpec>, Vec<RunSpec>) {
    let base = spec(&text(workload.name, "right"));
    let all = (1..=workload.runs()).map(|number| nth_run(&base, number));
    all.partition(|run| dial(run, "workload.storm") == 0)
}

fn dial(run: &RunSpec, name: &str) -> u64 {
    run.settings().dials.get(name).map_or(0, |value| value.unsigned_abs())
}

/// Returns the planned faults of `run` that end within its first `storm_ms` milliseconds, the period of
/// random faults.
fn plans(run: &RunSpec, storm_ms: u64) -> impl Iterator<Item = &PlannedFault> {
    run.tape.actions().iter().filter_map(move |action| match &action.act {
        Act::Plan(planned) if planned.until.since_epoch() <= Duration::millis(storm_ms) => Some(planned),
        _ => None,
    })
}

fn stress_plans(run: &RunSpec) -> impl Iterator<Item = &PlannedFault> {
    plans(run, dial(run, "workload.storm"))
}

/// Finds the table row for `workload` under `heading` in `docs/reference/challenges.md`, and returns its
/// cells except the first.
fn row(heading: &str, workload: &Workload) -> Vec<String> {
    let manual = std::fs::read_to_string("docs/reference/challenges.md").expect("the manual");
    let section = manual.split_once(heading).expect("the heading").1;
    let name = format!("`{}`", workload.name);
    let mut rows = section.lines().filter_map(|line| line.strip_prefix("| ")?.split_once(" | "));
    let (_, cells) = rows.find(|(first, _)| first.contains(&name)).expect("a row");
    cells.split('|').map(str::trim).filter(|cell| !cell.is_empty()).map(str::to_owned).collect()
}

/// Formats the longest of the given nanosecond durations as the manual does: in seconds, rounded up to a
/// tenth.
fn longest(times: impl Iterator<Item = u64>) -> String {
    times.max().map_or("none".to_owned(), |ns| format!("{} s", ns.div_ceil(100_000_000) as f64 / 10.0))
}

#[test]
#[ignore = "slow"]
fn faults_in_stress_tests_match_the_table_in_the_manual() {
    for workload in &WORKLOADS {
        let (name, (basic, stress)) = (workload.name, runs(workload));
        let counts = format!("{} + {}", basic.len(), stress.len());
        assert_eq!(row("## The built-in challenges", workload).last(), Some(&counts), "{name}");

        let planned = || stress.iter().flat_map(stress_plans);
        let cuts =
            planned().filter(|it| matches!(it.fault, PlannedFaultKind::Isolate { one_way: false, .. }));
        let copying = stress.iter().filter(|run| dial(run, "reliable.duplicate") > 0);
        let outages = planned().filter_map(|it| match it.fault {
            PlannedFaultKind::Crash { down, .. } => down,
            _ => None,
        });
        assert_eq!(outages.map(|down| down.0.div_ceil(1_000_000)).max(), Some(4), "{name}");

        let busiest = stress.iter().filter(|run| dial(run, "workload.calls") > 100).map(|run| {
            let calls = challenge::calls(&finish(run));
            let of = |client| calls.iter().filter(|call| call.client == client).count();
            calls.iter().take(10).map(|call| of(call.client)).max().unwrap_or(0)
        });
        let mut found = vec![
            longest(cuts.map(|it| it.until.since(it.from).0)),
            longest(copying.map(|run| dial(run, "reliable.lag"))),
        ];
        let mut listed = row("### Stress runs", workload);
        // Only the last column needs the long runs to be simulated.
        if is_extended() || name == "ids" {
            found.push((busiest.max().expect("a long run") / 10 * 10).to_string());
        } else {
            listed.pop();
        }
        assert_eq!(listed, found, "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn basic_runs_have_the_faults_listed_in_the_manual() {
    for workload in &WORKLOADS {
        let (name, basic) = (workload.name, runs(workload).0);
        let storms = &basic[1..basic.len() - 5];
        let assert_in_a_third = |fault: &str, acts: &dyn Fn(&RunSpec) -> bool| {
            let percent = storms.iter().filter(|run| acts(run)).count() * 100 / storms.len();
            assert!((20..=45).contains(&percent), "{name}: {fault} in {percent} %");
        };
        let values = |name| BTreeSet::from_iter(storms.iter().map(|run| dial(run, name)));
        for rate in ["reliable.loss", "reliable.duplicate", "reliable.reorder"] {
            assert_eq!(values(rate), [0, 100_000, 300_000].into(), "{name}: {rate}");
            assert_in_a_third(rate, &|run| dial(run, rate) > 0);
        }
        assert_eq!(values("reliable.lag").last(), Some(&Duration::millis(600).0), "{name}");

        let mut kinds = BTreeSet::new();
        for (number, run) in (2..).zip(storms) {
            let storm_ms = [500, 1_500, 3_000][((number - 1) * 5 / basic.len()).min(2)];
            for PlannedFault { from, until, fault } in plans(run, storm_ms) {
                let (kind, time, max) = match *fault {
                    PlannedFaultKind::Isolate { .. } | PlannedFaultKind::Cut { .. } => {
                        ("cut", until.since(*from), 900)
                    }
                    PlannedFaultKind::Ambush { .. } => ("ambush", until.since(*from), 700),
                    PlannedFaultKind::Crash { down: Some(down), .. } => ("crash", down, 300),
                    PlannedFaultKind::Slow { least: min, most: max, .. } if min == Duration::millis(200) => {
                        ("slow", max, 400)
                    }
                    _ => panic!("{name}, run {number}: {fault:?}"),
                };
                assert!(time <= Duration::millis(max), "{name}, run {number}: {fault:?} for {time}");
                kinds.insert(kind);
            }
            let liveness_faults = run.tape.actions().len() - plans(run, storm_ms).count();
            assert_eq!(
                liveness_faults,
                usize::from(name != "once" && (number - 2) % 9 < 6),
                "{name}, run {number}"
            );
        }
        // The solutions of `once` and `ids` send no messages between nodes, so there are none to slow down.
        let expected: &[&str] = match name {
            "once" => &["crash", "cut"],
            "ids" => &["ambush", "crash", "cut"],
            _ => &["ambush", "crash", "cut", "slow"],
        };
        assert_eq!(Vec::from_iter(kinds), expected, "{name}");
    }
}

#[test]
#[ignore = "slow"]
fn stress_runs_use_only_faults_allowed_by_the_header() {
    for workload in &WORKLOADS {
        for allowed in ["none", "crashes", "partitions"] {
            let header = format!("// workload: {}", workload.name);
            let right = text(workload.name, "right");
            let base = spec(&right.replace(&header, &format!("{header}\n// faults: {allowed}")));
            for run in (1..=workload.runs()).map(|number| nth_run(&base, number)) {
                let kind = |planned: &PlannedFault| match planned.fault {
                    PlannedFaultKind::Crash { .. } => "crashes",
                    PlannedFaultKind::Isolate { .. }
                    | PlannedFaultKind::Cut { .. }
                    | PlannedFaultKind::Ambush { .. } => "partitions",
                    _ => "delay",
                };
                let has_rates = run.settings().assume.get("reliable") == Some(&false);
                assert!(
                    !has_rates && stress_plans(&run).all(|it| kind(it) == allowed),
                    "{:?}",
                    run.settings()
                );
            }
        }
    }
}
