//! The monitor of a run with a workload. It halts the run at the first violation, gives each client its turn
//! in the final liveness test, and ends the run when all clients are done.

use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::late;
use lightcone_engine::sim::{Act, Engine, Halt, Monitor, Observed, Trace};

use super::super::monitor::MAX_STEPS;
use super::super::source::Source;
use super::super::story::{Ending, strip_assert_boilerplate};
use super::calls::{self, Call};
use super::client::{Client, Phase};
use super::rules::{self, Finding, Undecided};
use super::workload_plan::WorkloadPlan;
use super::{Rule, liveness};
use crate::scenes::RunSpec;

/// The ID of the safety claim: all replies satisfy the workload's rule.
pub(crate) const RULE: &str = "rule";
/// The ID of the liveness claim: the clients receive all required replies.
pub(crate) const LIVENESS_CLAIM: &str = "owed";

/// The maximum number of calls that the explanation of a violation traces back.
const MAX_EXPLAINED_CALLS: usize = 4;

/// The factor by which a stress run's event and step limits exceed the normal ones.
const STRESS_SCALE: u8 = 5;
const STRESS_STEPS: u64 = MAX_STEPS * STRESS_SCALE as u64;

/// Details of how a test run ended, beyond pass or fail. Used to report on a learner's submitted program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunDetail {
    /// There is nothing further to report.
    Plain,
    /// The run failed because a reply was wrong.
    WrongAnswer,
    /// The run failed because a reply was missing.
    MissingAnswer,
    /// The linearizability checker could not reach a verdict on the run's history.
    Undecided,
    /// A stress run stopped early because it reached one of the sandbox's limits.
    CutShort,
}

impl RunDetail {
    /// All variants, indexed by their discriminant.
    pub const ALL: [Self; 5] =
        [Self::Plain, Self::WrongAnswer, Self::MissingAnswer, Self::Undecided, Self::CutShort];

    /// Classifies how a finished run ended.
    pub fn of(run: &Engine) -> Self {
        let Some(timetable) = timetable(run) else { return Self::Plain };
        let is_missing = |place: &usize| {
            let call = &calls(run)[*place];
            call.answered.is_none() || call.gave_up.is_some()
        };
        match judge(run) {
            Some(Breach { kind: BreachKind::Program, .. }) => Self::Plain,
            Some(Breach { kind: BreachKind::Owed, calls, .. }) if calls.last().is_some_and(is_missing) => {
                Self::MissingAnswer
            }
            Some(_) => Self::WrongAnswer,
            None if timetable.workload.has_history() && !rules::is_linearizable(&calls(run)) => {
                Self::Undecided
            }
            None if run.monitored() > STRESS_STEPS => Self::CutShort,
            None => Self::Plain,
        }
    }
}

/// A description of the violation that made a run fail.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Breach {
    /// The kind of requirement that was violated.
    pub kind: BreachKind,
    /// The event at which the run halts.
    pub event: EventId,
    /// A description of the failure from the clients' point of view.
    pub sentence: String,
    /// The calls involved, as indices into [`calls()`]. The offending call is last.
    pub calls: Vec<usize>,
}

/// The kind of requirement that a failing run violates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BreachKind {
    /// A reply violates the workload's safety rule.
    Rule,
    /// A liveness violation: a reply is overdue, or the final reads disagree.
    Owed,
    /// One of the program's assertions fails, a handler panics, or a limit is exceeded.
    Program,
}

pub(super) struct Referee {
    source: Arc<Source>,
    timetable: Arc<WorkloadPlan>,
}

impl Referee {
    pub(super) fn new(source: Arc<Source>, timetable: Arc<WorkloadPlan>) -> Self {
        Self { source, timetable }
    }

    /// Runs the program's own checks after a node's turn or at the end of the run.
    ///
    /// A correct program may outgrow a limit in a stress run, so that ends the run without a failure.
    /// A handler that does not return always fails. A stress run may also end before the nodes have settled,
    /// so it never calls `at_end`.
    fn check_program(&self, run: &mut Observed<'_>) -> Option<Halt> {
        if self.timetable.load.is_none() {
            return self.source.check(run);
        }
        run.node?;
        let (halt, is_limit) = self.source.check_within(STRESS_SCALE, run)?;
        if is_limit {
            // Record any limit as an exhausted step budget. This marks the run for the remaining checks at
            // this instant, and for `RunDetail`.
            (run.spent, run.is_finished) = (STRESS_STEPS + 1, true);
        }
        (!is_limit).then_some(halt)
    }

    /// Advances the final liveness test, in which the clients make calls one client at a time. Starts the
    /// next waiting client, or ends the run if all are done. If a node is partitioned, its client goes last,
    /// and the partition is healed first.
    fn conduct(&self, run: &mut Observed<'_>) {
        let victim = self.timetable.victim.map(|(node, _)| node);
        let mut next: Option<(NodeId, NodeId)> = None;
        for id in self.timetable.workload.client_ids() {
            let Some(client) = run.program::<Client>(id) else { continue };
            match client.phase {
                Phase::Waiting if next.is_none_or(|(_, home)| Some(home) == victim) => {
                    next = Some((id, client.home()));
                }
                Phase::Waiting | Phase::Done => {}
                Phase::Calling | Phase::Turn { .. } | Phase::LastRead => return,
            }
        }
        let Some((node, home)) = next else { return run.is_finished = true };
        if Some(home) == victim {
            run.acts.push(Act::Join { group: vec![home] });
        }
        run.acts.push(Act::Order { node, what: "turn".to_owned(), number: 0 });
    }
}

impl Monitor for Referee {
    fn check(&self, run: &mut Observed<'_>) -> Option<Halt> {
        if run.spent > STRESS_STEPS {
            return None;
        }
        let Some(node) = run.node.filter(|node| node.index() >= self.timetable.workload.nodes) else {
            return self.check_program(run);
        };
        if run.program::<Client>(node).is_some_and(|client| client.has_news)
            && let Some(event) = run.trace.last_of(node)
        {
            let calls = calls::of(run.trace, self.timetable.workload);
            match finding(
                &self.timetable,
                &calls,
                run.trace,
                event,
                self.timetable.requires_liveness(run.actions),
            ) {
                Ok(Some((claim, Finding { label, sentence, .. }))) => {
                    return Some(Halt { claim, line: 0, label, sentence });
                }
                Ok(None) => run.is_finished = liveness::agree_early(&self.timetable, &calls),
                // End a stress run here, or each further reply would exhaust the checker's budget again.
                Err(Undecided) => run.is_finished = self.timetable.load.is_some(),
            }
        }
        self.conduct(run);
        None
    }

    fn culprit(&self, run: &Observed<'_>) -> Option<NodeId> {
        self.source.culprit(run)
    }

    /// Returns the client that received the incorrect reply. This need not be the client whose event exposed
    /// the error: one client's final read can reveal that another client's read missed a posted message.
    fn blamed(&self, run: &Observed<'_>) -> Option<NodeId> {
        let node = run.node.filter(|node| node.index() >= self.timetable.workload.nodes)?;
        let calls = calls::of(run.trace, self.timetable.workload);
        let (_, found) =
            finding(&self.timetable, &calls, run.trace, run.trace.last_of(node)?, true).ok()??;
        Some(calls[*found.calls.last()?].client)
    }
}

type CheckRule = fn(Rule, &[Call], usize) -> Result<Option<Finding>, Undecided>;

late! {
    /// Includes the checker of linearizability, which the built-in puzzles need not download.
    const CHECK_RULE: Late<CheckRule> = rules::check;
    pub fn provide_workload_rules;
}

/// Returns whether the program `text` may have a workload whose rules have not loaded. It must then not run yet.
pub fn awaits_workload_rules(text: &str) -> bool {
    CHECK_RULE.get().is_err() && text.contains("workload")
}

/// Checks safety, and liveness if `owes` is true, at a client's latest `event`. Returns the violated claim's
/// ID and the details.
fn finding(
    timetable: &WorkloadPlan,
    calls: &[Call],
    trace: &Trace,
    event: EventId,
    owes: bool,
) -> Result<Option<(&'static str, Finding)>, Undecided> {
    let new = calls.iter().position(|call| call.answered == Some(event));
    let checked = match (new, CHECK_RULE.get()) {
        (None, _) => Ok(None),
        (Some(new), Ok(check)) => check(timetable.workload.rule, calls, new),
        (Some(_), Err(_)) => Err(Undecided),
    };
    if let Ok(Some(broken)) = checked {
        return Ok(Some((RULE, broken)));
    }
    match owes.then(|| liveness::check(timetable, calls, trace, trace.at(event))).flatten() {
        Some(overdue) => Ok(Some((LIVENESS_CLAIM, overdue))),
        None => checked.map(|_| None),
    }
}

/// Returns the workload plan of `run`, or `None` if it has no workload. Every client holds the plan. This
/// spawns a fresh client to read it, because the user may have crashed the running ones.
fn timetable(run: &Engine) -> Option<Arc<WorkloadPlan>> {
    let last = (run.setup().spawn)(NodeId(run.setup().nodes.len().checked_sub(1)? as u16));
    Some(Arc::clone(&last.as_any().downcast_ref::<Client>()?.timetable))
}

/// Returns the clients' calls so far, in the order in which they were made. The list is empty without a
/// workload.
pub fn calls(run: &Engine) -> Vec<Call> {
    timetable(run).map_or_else(Vec::new, |timetable| calls::of(run.trace(), timetable.workload))
}

/// Returns the violation that halted the run, or `None` if it has not failed so far.
pub fn judge(run: &Engine) -> Option<Breach> {
    let ((event, halt), trace) = (run.halt()?, run.trace());
    let kind = match halt.claim {
        RULE => BreachKind::Rule,
        LIVENESS_CLAIM => BreachKind::Owed,
        _ => BreachKind::Program,
    };
    // The halt immediately follows the event that was checked, though it may be recorded at another client.
    let found =
        || finding(&*timetable(run)?, &calls(run), trace, EventId(event.0.checked_sub(1)?), true).ok()?;
    let calls =
        (kind != BreachKind::Program).then(found).flatten().map(|(_, it)| it.calls).unwrap_or_default();
    Some(Breach { kind, event, sentence: strip_assert_boilerplate(&halt.sentence), calls })
}

/// Returns whether liveness is checked as well as safety. A run that the user has modified is checked only
/// for safety.
pub fn is_judged_in_full(run: &RunSpec) -> bool {
    WorkloadPlan::of(run).is_none_or(|timetable| timetable.requires_liveness(run.tape.actions()))
}

/// Returns the failure to explain if `run` violated its workload's requirements. The result lists the events
/// at which nodes handled the client calls involved. The explanation traces their causes.
pub(in crate::scenes::sandbox) fn ending(run: &Engine) -> Option<Ending> {
    let breach = judge(run).filter(|it| it.kind != BreachKind::Program)?;
    let (trace, calls) = (run.trace(), calls(run));
    let handled = |index: &usize| match calls[*index].answered {
        Some(answered) => trace.cause_elsewhere(answered),
        None if breach.calls.last() == Some(index) || breach.kind == BreachKind::Rule => {
            trace.first_arrival(trace.message(calls[*index].called)?)
        }
        None => None,
    };
    let events = breach
        .calls
        .iter()
        .rev()
        .take(MAX_EXPLAINED_CALLS)
        .filter_map(handled)
        .chain([breach.event])
        .collect();
    Some(Ending { events, text: breach.sentence })
}
