//! Builds the run with one fault, and checks that it has the consequence that a question asks about.

use std::sync::Arc;

use lightcone_course::scenes::RunSpec;
use lightcone_course::scenes::drawing::sequence::{Flipped, Line, Sequence, SwitchKind};
use lightcone_course::scenes::drawing::{self, Comparison, Plan, compare_trace};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Act, Action, Engine, EventKind, MessageRef, Settings, Tape};

use super::candidates::Shape;
use crate::Selection;

/// The time by which a delayed message misses the step that it should have preceded.
const MARGIN: Duration = Duration::millis(80);

/// A run that has the expected consequence.
pub(super) struct Confirmed {
    pub spec: RunSpec,
    /// The message that suffers the fault, or the crash.
    pub subject: Selection,
    /// The event that shows the consequence, or else the fault.
    pub event: EventId,
    /// How often the question's step has happened.
    pub times: usize,
    /// The lanes whose further retries make that more than twice.
    pub retriers: Vec<NodeId>,
}

/// Simulates the runs of one diagram.
pub(super) struct Replays {
    plan: Arc<Plan>,
    pub flipped: Flipped,
    /// The finished runs without faults. Turns depend on the settings, so each setting needs its own.
    healthy: Vec<(Settings, Engine)>,
}

impl Replays {
    pub(super) fn new(plan: &Arc<Plan>, flipped: Flipped) -> Self {
        Self { plan: Arc::clone(plan), flipped, healthy: Vec::new() }
    }

    /// Returns the run of `shape`, unless it lacks the consequence.
    pub(super) fn confirm(&mut self, shape: Shape) -> Option<Confirmed> {
        let sequence = self.plan.sequence()?;
        let settings = settings(shape, sequence, self.flipped);
        let mut spec = RunSpec::of_drawing(Arc::clone(&self.plan));
        spec.set(settings.clone()).ok()?;
        if self.healthy.iter().all(|it| it.0 != settings) {
            self.healthy.push((settings.clone(), finished(&spec)));
        }
        let (_, healthy) = self.healthy.iter().find(|it| it.0 == settings)?;
        spec.tape = Tape::new(actions(shape, sequence, &compare_trace(&spec, healthy.trace()))?).ok()?;

        let engine = finished(&spec);
        let run = compare_trace(&spec, engine.trace());
        let (trace, line) = (run.trace, target(shape, sequence));
        let (subject, fault) = if let Shape::Crash { .. } = shape {
            let is_crash = |it: &EventId| (trace.node(*it), trace.kind(*it)) == (line.from, EventKind::Crash);
            let crash = trace.events().rfind(is_crash)?;
            (Selection::Event(crash), crash)
        } else {
            let message = *run.transmissions[line.arrow?].first()?;
            (Selection::Message(message), trace.sent(message)?)
        };
        let event = consequence(shape, sequence, &run, fault)?;
        let times = run.occurrences[sequence.lines[shape.step()].end()].len();
        let retriers = if times > 2 { retriers(&run, &sequence.lines[shape.message()]) } else { Vec::new() };
        Some(Confirmed { spec, subject, event, times, retriers })
    }
}

/// Returns the senders of all retries in `run` but the first one of `request`.
fn retriers(run: &Comparison<'_>, request: &Line) -> Vec<NodeId> {
    let mut lanes = Vec::new();
    for (arrow, messages) in run.transmissions.iter().enumerate() {
        let retries = messages.iter().filter(|it| run.trace.is_retry(**it)).count();
        let lane = run.plan.send_of(arrow).lane;
        if retries > usize::from(request.arrow == Some(arrow)) && !lanes.contains(&lane) {
            lanes.push(lane);
        }
    }
    lanes
}

fn finished(run: &RunSpec) -> Engine {
    let mut engine = run.start();
    while engine.step().is_ok() {}
    engine
}

/// Returns the message on which the fault acts.
fn target(shape: Shape, sequence: &Sequence) -> &Line {
    match shape {
        Shape::Repetition { reply: Some(reply), .. } => &sequence.lines[reply],
        _ => &sequence.lines[shape.message()],
    }
}

fn settings(shape: Shape, sequence: &Sequence, mut flipped: Flipped) -> Settings {
    let mut settings = Settings::default();
    match shape {
        Shape::Repetition { reply: Some(_), .. } => {
            settings.dials.insert(drawing::RETRY_DIAL.to_owned(), 1);
        }
        Shape::Race { first, second, is_assumed: true } => {
            for (index, switch) in sequence.switches.iter().enumerate() {
                let is_between = (first + 1..=second).contains(&switch.line);
                if switch.kind == SwitchKind::Order && is_between && sequence.is_on(index, flipped) {
                    flipped = flipped.toggled(index);
                }
            }
        }
        _ => {}
    }
    if flipped != Flipped::default() {
        settings.dials.insert(drawing::FLIPPED_DIAL.to_owned(), flipped.0.into());
    }
    settings
}

/// Returns the actions that cause the fault in the `healthy` run.
fn actions(shape: Shape, sequence: &Sequence, healthy: &Comparison<'_>) -> Option<Vec<Action>> {
    let (plan, trace, line) = (healthy.plan, healthy.trace, target(shape, sequence));
    let message = *healthy.transmissions[line.arrow?].first()?;
    let (name, sent) = (trace.message_ref(message, 0), trace.sent(message)?);
    let past = |other: usize| plan.time(sequence.lines[other].end()).since(plan.time(line.end())) + MARGIN;
    let (event, acts) = match shape {
        Shape::Loss { .. } | Shape::Repetition { reply: Some(_), .. } => (sent, vec![Act::Drop(name)]),
        Shape::Repetition { .. } => (sent, vec![Act::Duplicate(name)]),
        Shape::LateCopy { fresh, .. } => {
            (sent, vec![Act::Duplicate(name), Act::Delay(MessageRef { copy: 1, ..name }, past(fresh))])
        }
        Shape::Race { second, .. } => (sent, vec![Act::Delay(name, past(second))]),
        Shape::Crash { .. } => (trace.previous(sent)?, vec![Act::Crash(line.from)]),
    };
    Some(acts.into_iter().map(|act| Action { after_turn: trace.turn_of(event), act }).collect())
}

/// Returns the event that shows the consequence of `shape`, or `None` if `run` lacks the consequence. An omission
/// has no event, so the event of the `fault` stands for it.
fn consequence(shape: Shape, sequence: &Sequence, run: &Comparison<'_>, fault: EventId) -> Option<EventId> {
    let events = |line: usize| &run.occurrences[sequence.lines[line].end()];
    match shape {
        Shape::Repetition { step, .. } => events(step).get(1).copied(),
        Shape::Loss { step, .. } => events(step).is_empty().then_some(fault),
        Shape::Crash { first, second } => {
            let is_unsent = run.occurrences[sequence.lines[second].step].is_empty();
            (is_unsent && !events(first).is_empty()).then_some(fault)
        }
        Shape::Race { first: late, second: early, .. }
        | Shape::LateCopy { stale: late, fresh: early, .. } => {
            let (early, late) = (*events(early).first()?, *events(late).last()?);
            (early < late).then_some(late)
        }
    }
}
