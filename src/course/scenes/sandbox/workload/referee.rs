//! The monitor of a run with a workload. It halts the run at the first breach, gives the clients their turns in the siege,
//! and ends the run when they are done.

use std::sync::Arc;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, Engine, Halt, Monitor, Observed, Trace};

use super::super::monitor::MAX_STEPS;
use super::super::source::Source;
use super::super::story::{Ending, own_words};
use super::calls::{self, Call};
use super::client::{Client, Phase};
use super::owed;
use super::rules::{self, Finding, Undecided};
use super::timetable::Timetable;
use crate::scenes::RunSpec;

/// The id of the claim that the answers keep the workload's rule.
pub(crate) const RULE: &str = "rule";
/// The id of the claim that the clients get the answers that they are owed.
pub(crate) const OWED: &str = "owed";

/// To how many of the calls concerned a story leads.
const MAX_TOLD: usize = 4;

/// How many times the usual events and steps a stress run may have, and the steps that this comes to.
const STRESS_SCALE: u8 = 5;
const STRESS_STEPS: u64 = MAX_STEPS * STRESS_SCALE as u64;

/// What a submission must know of a run's end, besides whether it fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Detail {
    /// Nothing.
    Plain,
    /// It fails, since an answer is wrong.
    WrongAnswer,
    /// It fails, since an answer is missing.
    MissingAnswer,
    /// The checker could not decide its history.
    Undecided,
    /// It is a stress run, and has ended at a limit of the sandbox.
    CutShort,
}

impl Detail {
    /// Each at the place of its number.
    pub const ALL: [Self; 5] =
        [Self::Plain, Self::WrongAnswer, Self::MissingAnswer, Self::Undecided, Self::CutShort];

    /// That of a run at its end.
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

/// How a run fails.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Breach {
    /// What it breaks.
    pub kind: BreachKind,
    /// The event at which the run halts.
    pub event: EventId,
    /// What went wrong, in the clients' words.
    pub sentence: String,
    /// The calls concerned, as places in [`calls()`]; the offending one is last.
    pub calls: Vec<usize>,
}

/// What a run breaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BreachKind {
    /// An answer contradicts the workload's rule.
    Rule,
    /// An answer is overdue, or the last reads disagree.
    Owed,
    /// An assertion of the text fails, a handler panics, or a limit is exceeded.
    Program,
}

pub(super) struct Referee {
    source: Arc<Source>,
    timetable: Arc<Timetable>,
}

impl Referee {
    pub(super) fn new(source: Arc<Source>, timetable: Arc<Timetable>) -> Self {
        Self { source, timetable }
    }

    /// Checks a node's turn, or the end. A correct program may outgrow a limit in a stress run, which then ends without a
    /// failure. Such a run may end before the nodes are at rest, so `at_end` is not called.
    fn check_program(&self, run: &mut Observed<'_>) -> Option<Halt> {
        if self.timetable.load.is_none() {
            return self.source.check(run);
        }
        run.node?;
        let (halt, is_limit) = self.source.check_within(STRESS_SCALE, run)?;
        if is_limit {
            // Any limit uses up the steps, which marks the run for the rest of this instant and for `Detail`.
            (run.spent, run.is_finished) = (STRESS_STEPS + 1, true);
        }
        (!is_limit).then_some(halt)
    }

    /// Ends the run if all clients are done, or starts the next turn. The victim's client is last, after its cut has healed.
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
            match finding(&self.timetable, &calls, run.trace, event, self.timetable.owes(run.actions)) {
                Ok(Some((claim, Finding { label, sentence, .. }))) => {
                    return Some(Halt { claim, line: 0, label, sentence });
                }
                Ok(None) => run.is_finished = owed::agree_early(&self.timetable, &calls),
                // Each further answer of a long run would use up the checker's budget again.
                Err(Undecided) => run.is_finished = self.timetable.load.is_some(),
            }
        }
        self.conduct(run);
        None
    }

    fn culprit(&self, run: &Observed<'_>) -> Option<NodeId> {
        self.source.culprit(run)
    }

    /// One client's last read may show that another's lacks a post.
    fn blamed(&self, run: &Observed<'_>) -> Option<NodeId> {
        let node = run.node.filter(|node| node.index() >= self.timetable.workload.nodes)?;
        let calls = calls::of(run.trace, self.timetable.workload);
        let (_, found) =
            finding(&self.timetable, &calls, run.trace, run.trace.last_of(node)?, true).ok()??;
        Some(calls[*found.calls.last()?].client)
    }
}

/// The claim that is broken at a client's latest event.
fn finding(
    timetable: &Timetable,
    calls: &[Call],
    trace: &Trace,
    event: EventId,
    owes: bool,
) -> Result<Option<(&'static str, Finding)>, Undecided> {
    let new = calls.iter().position(|call| call.answered == Some(event));
    let checked = new.map_or(Ok(None), |new| rules::check(timetable.workload.rule, calls, new));
    if let Ok(Some(broken)) = checked {
        return Ok(Some((RULE, broken)));
    }
    match owes.then(|| owed::check(timetable, calls, trace, trace.at(event))).flatten() {
        Some(overdue) => Ok(Some((OWED, overdue))),
        None => checked.map(|_| None),
    }
}

/// The timetable of a run with a workload. A new client is asked, since a hand may have crashed those of the run.
fn timetable(run: &Engine) -> Option<Arc<Timetable>> {
    let last = (run.setup().spawn)(NodeId(run.setup().nodes.len().checked_sub(1)? as u16));
    Some(Arc::clone(&last.as_any().downcast_ref::<Client>()?.timetable))
}

/// The calls of a run so far, in the order in which they were made; none without a workload.
pub fn calls(run: &Engine) -> Vec<Call> {
    timetable(run).map_or_else(Vec::new, |timetable| calls::of(run.trace(), timetable.workload))
}

/// How a run has failed; `None` if it has not, so far.
pub fn judge(run: &Engine) -> Option<Breach> {
    let ((event, halt), trace) = (run.halt()?, run.trace());
    let kind = match halt.claim {
        RULE => BreachKind::Rule,
        OWED => BreachKind::Owed,
        _ => BreachKind::Program,
    };
    // The halt follows the event that was judged, though perhaps on another client's lane.
    let found =
        || finding(&*timetable(run)?, &calls(run), trace, EventId(event.0.checked_sub(1)?), true).ok()?;
    let calls =
        (kind != BreachKind::Program).then(found).flatten().map(|(_, it)| it.calls).unwrap_or_default();
    Some(Breach { kind, event, sentence: own_words(&halt.sentence), calls })
}

/// Whether a run owes its clients answers. One that was changed by hand is held to the workload's rule alone.
pub fn is_judged_in_full(run: &RunSpec) -> bool {
    Timetable::of(run).is_none_or(|timetable| timetable.owes(run.tape.actions()))
}

/// Where the story of a run leads that the referee has halted: to the handlers that answered the calls concerned.
pub(in crate::scenes::sandbox) fn ending(run: &Engine) -> Option<Ending> {
    let breach = judge(run).filter(|it| it.kind != BreachKind::Program)?;
    let (trace, calls) = (run.trace(), calls(run));
    let handled = |place: &usize| match calls[*place].answered {
        Some(answered) => trace.cause_elsewhere(answered),
        None if breach.calls.last() == Some(place) || breach.kind == BreachKind::Rule => {
            trace.first_arrival(trace.message(calls[*place].called)?)
        }
        None => None,
    };
    let events = breach.calls.iter().rev().take(MAX_TOLD).filter_map(handled).chain([breach.event]).collect();
    Some(Ending { events, text: breach.sentence })
}
