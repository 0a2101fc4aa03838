//! Finds the steps (handler calls and crashes) that a failure depends on, and which of their writes and
//! commands matter.
//!
//! The analysis undoes field writes, latest first, and re-runs the failed check. A write is *needed* if
//! undoing it changes the check's outcome. The same is then done for each handler that made a needed write or
//! sent a needed message, and so on backwards. This computes a dynamic slice by experiment, so it requires no
//! knowledge of the protocol or the interpreter.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_exercises::sandbox::{Bytes, Call, CallResult, Effect, EffectKind, HandlerCall, Input};

use super::super::interpreter::outcome;
use super::super::sandbox_node::MS;
use super::replay::{Fields, Replay, Step, joined};

/// The maximum number of interpreter calls that the dependency analysis may make.
const MAX_CALLS: u32 = 3_000;
/// The maximum number of interpreter steps over all calls of the dependency analysis.
const MAX_STEPS: u64 = 10_000_000;

/// The maximum number of writes to one field that are undone, one by one, to see whether a failed assertion
/// depends on them. After that, the field's initial value is tried. If the result is still the same, the
/// field is considered irrelevant.
const CHECK_UNDO_LIMIT: u32 = 40;
/// The equivalent of [`CHECK_UNDO_LIMIT`] for a handler's result.
const HANDLER_UNDO_LIMIT: u32 = 2;

/// A bit flag for explaining conflicting events, such as two contradictory replies. It marks the steps that
/// led to the latest of those events.
pub(super) const LATEST: u8 = 1;
/// The bit flag for the steps that led to any conflicting event but the latest.
pub(super) const EARLIER: u8 = 2;

/// Describes how a failure depends on one step: which of its writes and outputs matter, and what the step
/// itself depends on.
#[derive(Clone, Default)]
pub(super) struct Dependency {
    /// The distance from this step to the failure in the dependency graph. 0 is a direct dependency.
    pub(super) depth: u32,
    pub(super) fields: BTreeSet<usize>,
    /// The subset of `fields` that the failed check depends on directly.
    pub(super) key_fields: BTreeSet<usize>,
    pub(super) outputs: BTreeSet<EventId>,
    /// The step's commands that set a timer on which the failure depends.
    pub(super) timers: Vec<Effect>,
    /// Which of a failure's conflicting events depend on this step, as a combination of the flags `LATEST`
    /// and `EARLIER`. The field `heard_by` is similar, but counts only dependencies on the step's outputs.
    pub(super) sides: u8,
    pub(super) heard_by: u8,
    /// The index of the step that sent the message that this step handles.
    pub(super) sender: Option<usize>,
    /// The earlier writes that this step depends on, as `(step index, field index)`, latest first.
    pub(super) writes: Vec<(usize, usize)>,
    /// The step indices of earlier crashes that affected this handler call, by erasing state on which it
    /// depends.
    pub(super) crashes: BTreeSet<usize>,
    /// The wall-clock error that changed this step's behaviour, if any.
    pub(super) clock: Option<ClockError>,
}

#[derive(Clone, Copy)]
pub(super) enum ClockError {
    /// The most recent jump of the node's wall clock.
    Jump,
    /// The total clock offset caused by faults, in milliseconds.
    Offset(i64),
}

/// The steps that a failure depends on, keyed by step index.
#[derive(Default)]
pub(super) struct Chain(pub(super) BTreeMap<usize, Dependency>);

/// Re-runs handlers and checks with altered states, within a budget of calls and interpreter steps.
struct Experiments<'a> {
    replay: &'a Replay<'a>,
    calls: u32,
    steps: u64,
}

/// The serialised field values of each node, as modified for a trial re-run.
type States<'a> = BTreeMap<NodeId, Vec<&'a [u8]>>;

impl Dependency {
    fn add_output(&mut self, output: Option<EventId>, sides: u8) {
        self.outputs.extend(output);
        self.sides |= sides;
        self.heard_by |= sides;
    }
}

impl Chain {
    /// Finds the handler calls and crashes that caused the run to halt. The analysis works backwards from the
    /// failed invariant check. If no check failed, it starts from the last handler, which panicked or
    /// exceeded a limit.
    pub(super) fn to_halt(replay: &Replay<'_>) -> Self {
        let (mut chain, mut experiments) = (Self::default(), Experiments::new(replay));
        match replay.check.as_ref().and_then(|check| Some((check, check.outcome.mistake()?))) {
            Some((check, failed)) => {
                let nodes = NodeId::first(replay.trace.nodes());
                let seen =
                    nodes.zip(check.call.views()).map(|(node, view)| (node, replay.split(&view.state)));
                let seen: Vec<(NodeId, Fields)> = seen.collect();
                let is_same = |outcome: &CallResult| outcome.mistake() == Some(failed);
                let end = replay.steps.len();
                for (step, field) in
                    experiments.writes(&check.call, (&seen, false), end, CHECK_UNDO_LIMIT, &is_same)
                {
                    let need = chain.need(step, 0);
                    need.fields.insert(field);
                    need.key_fields.insert(field);
                }
            }
            None => {
                chain.0.extend(replay.steps.len().checked_sub(1).map(|last| (last, Dependency::default())));
            }
        }
        chain.follow(&mut experiments, false);
        chain
    }

    /// Finds the steps that `events` depend on.
    pub(super) fn to_events(replay: &Replay<'_>, events: &[EventId]) -> Self {
        let mut chain = Self::default();
        let latest = events.iter().filter_map(|it| replay.step_of(*it)).max();
        for &event in events {
            if let Some(step) = replay.step_of(event) {
                let side = if Some(step) == latest { LATEST } else { EARLIER };
                chain.need(step, 0).add_output(replay.command(event).map(|_| event), side);
            }
        }
        chain.follow(&mut Experiments::new(replay), false);
        chain
    }

    /// Adds the steps that set the chain's timers, and those that they depend on. They complete the full story, and come
    /// last in the choice of the short one.
    pub(super) fn add_timer_setters(&mut self, replay: &Replay<'_>) {
        let mut setters = Self::default();
        for &index in self.0.keys() {
            setters.need_setter(replay, index);
        }
        setters.follow(&mut Experiments::new(replay), true);
        for (index, Dependency { fields, outputs, timers, .. }) in setters.0 {
            let last = Dependency { depth: u32::MAX, fields, outputs, timers, ..Dependency::default() };
            self.0.entry(index).or_insert(last);
        }
    }

    /// Adds the step that set the timer which step `index` handles. It skips the rounds of a timer that sets itself, and
    /// a node's first start, which every reader assumes.
    fn need_setter(&mut self, replay: &Replay<'_>, index: usize) {
        let fired = &replay.steps[index];
        let Some(name) = timer_name(replay, fired) else { return };
        let sets = |effect: &&Effect| matches!(&effect.kind, EffectKind::Timer { name: own, ms: Some(_) } if own == name);
        for (place, step) in replay.steps[..index].iter().enumerate().rev() {
            if (step.node, step.face) == (fired.node, fired.face)
                && step.input.is_some()
                && timer_name(replay, step) != Some(name)
                && let Some(effect) = step.call.as_ref().and_then(|it| it.outcome.effects.iter().rfind(sets))
            {
                let timers = &mut self.need(place, 0).timers;
                if !timers.contains(effect) {
                    timers.push(effect.clone());
                }
                return;
            }
        }
    }

    fn need(&mut self, step: usize, depth: u32) -> &mut Dependency {
        let need = self.0.entry(step).or_insert_with(|| Dependency { depth, ..Dependency::default() });
        need.depth = need.depth.min(depth);
        need
    }

    /// Extends the chain with everything that its steps transitively depend on. Steps are visited from last
    /// to first, so each is analysed only once it is known which of its writes and outputs matter.
    fn follow(&mut self, experiments: &mut Experiments<'_>, follows_timers: bool) {
        let (replay, mut end) = (experiments.replay, usize::MAX);
        while let Some((&index, need)) = self.0.range(..end).next_back().filter(|_| !experiments.is_spent()) {
            end = index;
            let (step, mut need) = (&replay.steps[index], need.clone());
            let Some(exchange) = &step.call else { continue };
            let sent = step.input.and_then(|input| replay.trace.cause_elsewhere(input));
            if let Some((sent, sender)) = sent.and_then(|sent| Some((sent, replay.step_of(sent)?))) {
                self.need(sender, need.depth + 1).add_output(Some(sent), need.sides);
                need.sender = Some(sender);
            }
            if follows_timers {
                self.need_setter(replay, index);
            }
            let outputs = need.outputs.iter().filter_map(|it| replay.command(*it));
            let commands: Vec<&Effect> = outputs.chain(&need.timers).collect();
            let is_same = |outcome: &CallResult| {
                let has_fields = |state: &Bytes| {
                    let fields = replay.split(state);
                    need.fields.iter().all(|&field| fields.get(field) == step.after.get(field))
                };
                outcome.mistake() == exchange.outcome.mistake()
                    && commands.iter().all(|command| outcome.effects.contains(command))
                    && (need.fields.is_empty() || outcome.new_state().is_some_and(has_fields))
            };
            let seen = [(step.node, step.before.clone())];
            let writes = experiments.writes(
                &exchange.call,
                (&seen, step.is_second()),
                index,
                HANDLER_UNDO_LIMIT,
                &is_same,
            );
            need.clock = clock_errors(replay, index).into_iter().find_map(|(error, ms, earlier)| {
                let mut handler = exchange.call.handler()?.clone();
                handler.wall -= ms;
                let is_misled = ms != 0 && !is_same(&experiments.call(Call::Handler(handler.clone())));
                // Timestamps stored since the jump include it too, so also retry with the state from before
                // the jump.
                let Some(state) = earlier.filter(|_| is_misled) else { return is_misled.then_some(error) };
                (!is_same(&experiments.call(Call::Handler(HandlerCall { state, ..handler }))))
                    .then_some(error)
            });
            for &(writer, field) in &writes {
                let written = self.need(writer, need.depth + 1);
                written.fields.insert(field);
                written.sides |= need.sides;
                need.crashes.extend(replay.steps[writer].call.is_none().then_some(writer));
            }
            self.0.insert(index, Dependency { writes, ..need });
        }
    }
}

/// Returns the name of the timer that `step` handles, if any. A user's command has the same handler, but is no timer.
fn timer_name<'s>(replay: &Replay<'_>, step: &'s Step) -> Option<&'s str> {
    match &step.call.as_ref()?.call.handler()?.input {
        Input::Timer(name) if replay.trace.kind(step.input?) == EventKind::Timer => Some(name),
        _ => None,
    }
}

/// Returns the wall-clock errors that faults had caused on the node that ran step `index`, as
/// `(kind, size in milliseconds, earlier state)`. The earlier state is set only for a clock jump, and is the
/// node's state before the jump.
fn clock_errors(replay: &Replay<'_>, index: usize) -> Vec<(ClockError, i64, Option<Bytes>)> {
    let (trace, step) = (replay.trace, &replay.steps[index]);
    let Some((event, own)) = step.input.zip(trace.clocks(step.node).next()) else { return Vec::new() };
    // A workload's random clock offset is not in the trace; it appears only in the reading passed to the
    // handler.
    let reading = step.call.as_ref().and_then(|exchange| Some(exchange.call.handler()?.wall));
    let drawn = reading.filter(|wall| *wall != 0).map_or(0, |wall| wall - trace.wall(event).0.div_euclid(MS));
    let offset = (trace.wall(event).0 - own.wall(trace.at(event)).0) / MS + drawn;
    let jump = replay.clock_changes.iter().rev().find_map(|change| {
        let jump = change.jump.filter(|it| change.node == step.node && *it < event)?;
        let before = replay.steps[..index]
            .iter()
            .rfind(|it| (it.node, it.face) == (step.node, step.face) && it.input < Some(jump));
        Some((ClockError::Jump, change.moved(trace.at(jump)) / MS, before.map(|step| joined(&step.after))))
    });
    jump.into_iter().chain([(ClockError::Offset(offset), offset, None)]).collect()
}

impl<'a> Experiments<'a> {
    fn new(replay: &'a Replay<'a>) -> Self {
        Self { replay, calls: 0, steps: 0 }
    }

    fn is_spent(&self) -> bool {
        self.calls >= MAX_CALLS || self.steps >= MAX_STEPS
    }

    fn call(&mut self, call: Call) -> CallResult {
        let outcome = outcome(&self.replay.text, call);
        self.calls += 1;
        self.steps += outcome.steps;
        outcome
    }

    /// Repeats `call` with the node states replaced by `states`.
    fn call_with(&mut self, call: &Call, states: &States<'_>) -> CallResult {
        self.call(call.clone().with_states(states.values().map(|fields| Bytes::new(&fields.concat()))))
    }

    /// Finds the field writes before step `end` that determine the outcome of `call`, by undoing writes and
    /// repeating the call. Returns them as `(step index, field index)`.
    ///
    /// `seen` holds the node states that the call received. `is_second` is true if they belong to a Byzantine
    /// node's second program copy.
    fn writes(
        &mut self,
        call: &Call,
        (seen, is_second): (&[(NodeId, Fields)], bool),
        end: usize,
        max_misses: u32,
        is_same: &dyn Fn(&CallResult) -> bool,
    ) -> Vec<(usize, usize)> {
        let steps = &self.replay.steps;
        let mut states: States<'_> =
            seen.iter().map(|(node, fields)| (*node, fields.iter().map(Vec::as_slice).collect())).collect();
        // The number of writes undone for each field, or `None` once the field needs no more trials.
        let mut undone: BTreeMap<(NodeId, usize), Option<u32>> = BTreeMap::new();
        let mut needed = Vec::new();
        for (place, step) in
            steps[..end].iter().enumerate().rev().filter(|(_, it)| it.is_second() == is_second)
        {
            let node = step.node;
            let is_open = |field: &usize| undone.get(&(node, *field)) != Some(&None);
            let fields: Vec<usize> = step.written().filter(is_open).collect();
            if self.is_spent() {
                break;
            }
            if fields.is_empty() || !states.contains_key(&node) {
                continue;
            }
            // Copies `fields` from another state, and keeps the change if the outcome stays the same.
            let mut tries = |fields: &[usize], other: &'a Fields| {
                let mut tried = states.clone();
                for (field, value) in tried.entry(node).or_default().iter_mut().enumerate() {
                    *value =
                        other.get(field).filter(|_| fields.contains(&field)).map_or(*value, Vec::as_slice);
                }
                let is_same = is_same(&self.call_with(call, &tried));
                if is_same {
                    states = tried;
                }
                is_same
            };
            let are_all_idle = tries(&fields, &step.before);
            for &field in &fields {
                let count = undone.entry((node, field)).or_insert(Some(0));
                if are_all_idle || fields.len() > 1 && tries(&[field], &step.before) {
                    *count = count.map(|count| count + 1);
                    // A value reset by a crash may equal the initial value and still matter.
                    let earlier =
                        || steps[..place].iter().filter(|it| (it.node, it.face) == (node, step.face));
                    let is_unread = *count == Some(max_misses)
                        && !earlier().any(|it| it.call.is_none())
                        && earlier().next().is_some_and(|start| tries(&[field], &start.before));
                    *count = count.filter(|_| !is_unread);
                } else {
                    *count = None;
                    needed.push((place, field));
                }
            }
        }
        needed
    }
}
