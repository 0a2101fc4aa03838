//! Tests the `fallacies` scene. Each of the eight fallacies affects the run, and the careful version of the
//! program fails only when two are combined.

use super::*;

const EIGHT: [&str; 8] = [
    "reliable",
    "latency",
    "bandwidth",
    "secure",
    "topology",
    "administrator",
    "transport-cost",
    "homogeneous",
];

/// Runs the `fallacies` scene with the faults in `broken` enabled. `care` is 1 for the careful version of the
/// program.
fn run_with_faults(broken: &[&str], care: i64) -> (RunSpec, Engine) {
    let assume = broken.iter().map(|id| ((*id).to_owned(), false)).collect();
    let dials = [("fallacies.care".to_owned(), care)].into();
    let spec = RunSpec::new("fallacies", None, Settings { assume, dials }, Tape::default());
    finish(spec.expect("assumptions of the catalogue"))
}

#[test]
fn each_of_the_eight_network_faults_changes_the_timing_of_events() {
    let (_, calm) = run_with_faults(&[], 0);
    let calm = calm.trace();
    for id in EIGHT {
        let (_, engine) = run_with_faults(&[id], 0);
        let trace = engine.trace();
        // The fault is recorded in the fate of some message, and it changes the timing of the events.
        let signs = trace.fates().filter(|entry| entry.fault == id).count();
        assert!(signs > 0, "{id} signs no message");
        let times = |trace: &Trace| trace.events().map(|event| trace.at(event)).collect::<Vec<_>>();
        assert_ne!(times(trace), times(calm), "{id}");
        let others = trace.fates().filter(|entry| entry.fault != id && EIGHT.contains(&entry.fault)).count();
        assert_eq!(others, 0, "with {id} alone nothing else is let in");
    }
}

#[test]
fn defensive_program_survives_any_single_fault_but_not_every_pair_of_faults() {
    let is_broken = |broken: &[&str]| verdicts(&run_with_faults(broken, 1)).starts_with('-');
    assert!(EIGHT.iter().all(|id| !is_broken(&[id])), "no single one does");
    let pairs = EIGHT.iter().flat_map(|a| EIGHT.iter().map(move |b| [*a, *b])).filter(|[a, b]| a < b);
    let found: Vec<[&str; 2]> = pairs.filter(|pair| is_broken(pair)).collect();
    assert!(found.contains(&["bandwidth", "latency"]), "{found:?}");
}
