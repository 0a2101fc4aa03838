//! The runs with which a task that is set from the teacher's run can begin.

use lightcone_course::protocols::Protocol;
use lightcone_course::protocols::rules::Safeguard;
use lightcone_course::scenes::{RunSpec, given_disks};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::Act;

use super::{code, differences, struck};
use crate::Model;
use crate::logic::lab::{protocol, safeguards};
use crate::state::session::schedule::{Schedule, Source};

/// The number of the run's last actions that are tried as the solution of a restoring task. Each takes a simulation.
const MAX_UNDONE: usize = 4;

/// Returns the runs from which a student could break a property, best first: `run` with only the teacher's workload,
/// and `run` without any action. In the latter, the student must find the commands too.
pub(super) fn unbroken(model: &Model, run: &RunSpec) -> Vec<RunSpec> {
    let mut bare = run.clone();
    bare.tape = run.tape.prefix(0);
    let recorded = protocol::with_source(model, |source| workload(source, run).record(run));
    match recorded {
        Some(recorded) if recorded.missing.is_empty() && recorded.tape != bare.tape => {
            let mut given = run.clone();
            given.tape = recorded.tape;
            vec![given, bare]
        }
        _ => vec![bare],
    }
}

/// Returns the commands, timeouts and wipes of `run`, each tied to its time, since its event may depend on a fault.
///
/// The earlier crashes and restarts of their nodes are included. A student could not add those, because a task refuses
/// a crash that leaves a node down at the time of a given action.
fn workload(source: Source<'_>, run: &RunSpec) -> Schedule {
    let mut schedule = Schedule::by_event(source, run.tape.actions());
    let mut nodes: Vec<NodeId> = Vec::new();
    for intervention in std::mem::take(&mut schedule.interventions).into_iter().rev() {
        match intervention.act {
            Act::Order { node, .. } | Act::Timeout(node) | Act::Wipe(node) => nodes.push(node),
            Act::Crash(node) | Act::Restart(node) if nodes.contains(&node) => {}
            _ => continue,
        }
        schedule.interventions.push(source.at_time(intervention.act, intervention.turn, intervention.at));
    }
    schedule.interventions.reverse();
    schedule
}

/// Returns the runs from which the teacher may have arrived at `run`, each with whether that took a change of settings:
/// `run` with the protocol's usual settings, and `run` without its last actions.
pub(super) fn earlier(model: &Model, open: &Protocol, run: &RunSpec) -> Vec<(RunSpec, bool)> {
    let (actions, mut runs) = (run.tape.actions(), Vec::new());
    let mut usual = with_usual_settings(open, run);
    if differences(&usual, run).iter().any(|it| code::choices(open).contains(it)) {
        let recorded =
            protocol::with_source(model, |source| Schedule::by_event(source, actions).record(&usual));
        usual.tape = recorded.map(|it| it.tape).unwrap_or_default();
        runs.push((usual, true));
    }
    let ends = (0..actions.len()).rev().filter(|it| !actions[*it].act.is_timing());
    for length in ends.map(|index| index + 1).chain([0]).skip(1).take(MAX_UNDONE) {
        let mut start = run.clone();
        start.tape = run.tape.prefix(length);
        runs.push((start, false));
    }
    runs
}

/// Returns the healthy run with the seed and the start of `run`: its nodes, their disks, whether it is empty, and
/// its struck rules. A strike by one of the protocol's listed settings alone is not kept, since students may change those.
fn with_usual_settings(open: &Protocol, run: &RunSpec) -> RunSpec {
    let mut usual = open.run.spec.clone();
    usual.seed = run.seed;
    let mut rules = safeguards::struck_in(open, run);
    let is_listed = |dial: &str| open.settings.iter().any(|it| it.name == dial);
    rules.retain(|it| !it.setting().is_some_and(is_listed));
    for (name, value) in &run.settings().dials {
        let (mut changed, mut settings) = (usual.clone(), usual.settings().clone());
        settings.dials.insert(name.clone(), *value);
        let is_strike = |it: &Safeguard| {
            it.setting() == Some(name.as_str()) || run.struck_by(name, *value) == Some(&it.id)
        };
        let is_start = given_disks::node_of(name).is_some()
            || rules.iter().any(is_strike)
            || struck::is_companion(&rules, name)
            || open.empty_settings().is_some_and(|empty| empty.dials.contains_key(name));
        if changed.set(settings).is_ok()
            && (is_start || changed.setup().nodes.len() != usual.setup().nodes.len())
        {
            usual = changed;
        }
    }
    usual
}
