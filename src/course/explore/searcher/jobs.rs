//! The units of work of a random-fault search: running attempts, and shrinking a failing one.
//!
//! A job's result depends only on the job and on the search's attempts, so any thread or web worker can
//! execute it.

use std::ops::Range;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, Action, Engine, PlannedFault, PlannedFaultKind, Tape};

use super::cuts;
use crate::explore::shrink::{Shrunk, shrink_within};
use crate::scenes::sandbox::Coverage;
use crate::scenes::sandbox::workload::referee::{RunDetail, is_judged_in_full};
use crate::scenes::{Claim, RunSpec};

/// The budget for roughly shrinking each failing run, as (events, interpreter steps).
const QUICK: (u64, u64) = (60_000, 30_000_000);
/// The budget for shrinking the best result further, as (events, interpreter steps).
const THOROUGH: (u64, u64) = (2_000_000, 1_000_000_000);

/// The maximum number of delayed messages that shrinking turns into separately removable faults. If there are
/// more, they remain one fault, because a run can hold only a limited number.
const MAX_STRAGGLERS: usize = 400;

/// A unit of work in a random-fault search.
#[derive(Clone, Debug)]
pub enum Job {
    /// Run the attempts with these numbers.
    Try(Range<u64>),
    /// Shrink the failing attempt with this number, within a small budget.
    Shrink(u64),
    /// Continue shrinking this attempt's run with a large budget, until no fault can be removed.
    Finish(u64, Box<RunSpec>),
}

/// The result of a [`Job`].
#[derive(Clone, Debug)]
pub enum JobResult {
    /// The results of consecutive attempts, starting at the given attempt number.
    Tried(u64, Vec<AttemptResult>),
    /// An attempt's number and its shrunk run, which is `None` if the attempt does not fail.
    Shrunk(u64, Option<ShrunkRun>),
}

/// The cost and outcome of one run under random faults.
#[derive(Clone, Copy, Debug)]
pub struct AttemptResult {
    /// The number of engine turns that the run took.
    pub turns: u64,
    /// The number of interpreter steps that the run took.
    pub steps: u64,
    /// Whether a failed check halted the run.
    pub fails: bool,
    /// Further classification of the outcome, for runs with a client workload.
    pub detail: RunDetail,
    /// The handlers that ran.
    pub coverage: Coverage,
}

/// A failing run after shrinking.
#[derive(Clone, Debug)]
pub struct ShrunkRun {
    /// The shrunk run.
    pub run: Box<RunSpec>,
    /// The claim that the run violates.
    pub claim: &'static Claim,
    /// The number of faults left after shrinking.
    pub faults: usize,
    /// The number of engine turns until the failure.
    pub turns: u64,
    /// Whether the run is known to be minimal, because the budget sufficed to try removing each fault.
    pub is_minimal: bool,
}

/// Executes a job. `attempt` maps an attempt number to its run.
pub(crate) fn work(job: Job, attempt: &dyn Fn(u64) -> RunSpec) -> JobResult {
    match job {
        Job::Try(attempts) => {
            let tried = |nth| {
                let (run, mut coverage) = (attempt(nth), Coverage::default());
                let ended = coverage.record(|| run_to_end(&run));
                AttemptResult {
                    coverage,
                    turns: ended.turns(),
                    steps: ended.monitored(),
                    fails: ended.halt().is_some(),
                    detail: RunDetail::of(&ended),
                }
            };
            JobResult::Tried(attempts.start, attempts.map(tried).collect())
        }
        Job::Shrink(nth) => JobResult::Shrunk(nth, shrunk_within(QUICK, &attempt(nth))),
        Job::Finish(nth, run) => JobResult::Shrunk(nth, shrunk(&run)),
    }
}

/// Removes the faults that a run's failure does not need. Returns `None` if the run does not fail.
pub(crate) fn shrunk(run: &RunSpec) -> Option<ShrunkRun> {
    shrunk_within(THOROUGH, run)
}

pub(super) fn shrunk_within((events, steps): (u64, u64), run: &RunSpec) -> Option<ShrunkRun> {
    let ended = run_to_end(run);
    let claim = run.scene.claim(ended.halt()?.1.claim)?;
    let steps_an_event = ended.monitored() / (ended.trace().len() as u64).max(1);
    let budget = events.min(steps / steps_an_event.max(1));
    // Keep the latency fault, or the links would lose the delays that the program's header specifies.
    let shrink = |run: &RunSpec| {
        shrink_within(budget, run, claim, None, &["latency"]).filter(|it| it.violation.is_some())
    };
    let mut min = shrink(&with_separate_faults(run, &ended)).or_else(|| shrink(run))?;
    // The shrinker treats all effects on one message as a unit, so try disabling duplication and reordering
    // separately.
    for dial in ["reliable.duplicate", "reliable.reorder"] {
        if let Some(smaller) = without_rate(&min.spec, dial).as_ref().and_then(shrink) {
            min = smaller;
        }
    }
    // Merging partitions has its own budget. Shrink again after a merge, because another fault may have
    // become unnecessary.
    let mut spent = 0;
    let mut fails = |run: &RunSpec| {
        // A partition that outlasts the workload's fault period would exempt the run from the liveness check.
        spent < budget && is_judged_in_full(run) && {
            let ended = run_to_end(run);
            spent += ended.trace().len() as u64;
            ended.halt().is_some_and(|(_, halt)| halt.claim == claim.id)
        }
    };
    while cuts::can_merge(&min.spec)
        && let Some(merged) = cuts::merged(&min.spec, &run_to_end(&min.spec), &mut fails)
        && let Some(smaller) = shrink(&merged).filter(|it| it.left < min.left)
    {
        min = smaller;
    }
    let Shrunk { spec, left, position, is_least: is_minimal, .. } = min;
    Some(ShrunkRun { run: Box::new(spec), claim, faults: left, turns: position.turn, is_minimal })
}

/// Executes `run` to its end, and returns the engine.
pub(super) fn run_to_end(run: &RunSpec) -> Engine {
    let mut engine = run.start();
    while engine.step().is_ok() {}
    engine
}

/// Prepares `run` for shrinking. Each randomly delayed message becomes a fault that can be removed
/// separately, and faults planned for after the run's end are dropped.
fn with_separate_faults(run: &RunSpec, ended: &Engine) -> RunSpec {
    let trace = ended.trace();
    let stragglers: Vec<PlannedFaultKind> =
        (trace.fates().filter(|fate| (fate.fault, fate.effect) == ("script", "held back")))
            .map(|fate| PlannedFaultKind::Late {
                message: trace.message_ref(fate.message, 0),
                by: Duration(fate.size),
            })
            .collect();
    let mut actions = Vec::new();
    for action in run.tape.actions() {
        match action.act {
            Act::Plan(PlannedFault { from, .. }) if from > ended.now() => {}
            Act::Plan(PlannedFault { from, until, fault: PlannedFaultKind::Stragglers { .. } })
                if stragglers.len() <= MAX_STRAGGLERS =>
            {
                let plan =
                    |fault: &PlannedFaultKind| Act::Plan(PlannedFault { from, until, fault: fault.clone() });
                actions.extend(
                    stragglers.iter().map(|late| Action { after_turn: action.after_turn, act: plan(late) }),
                );
            }
            _ => actions.push(action.clone()),
        }
    }
    let mut prepared = run.clone();
    prepared.tape = Tape::new(actions).unwrap_or_default();
    prepared
}

/// Returns a copy of `run` with the fault rate named `dial` set to zero. Returns `None` unless `run` has both
/// duplication and reordering enabled.
fn without_rate(run: &RunSpec, dial: &str) -> Option<RunSpec> {
    let all = run.all_settings();
    let has_both =
        !all.assume["reliable"] && all.dials["reliable.duplicate"] > 0 && all.dials["reliable.reorder"] > 0;
    has_both.then(|| run.clone().with_dials(&[(dial, "0")]).ok())?
}
