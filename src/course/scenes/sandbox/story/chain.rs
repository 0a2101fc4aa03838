//! Finds the steps that a failure needs, and which of their writes and commands.
//!
//! It takes back the writes of fields, the latest first, and calls the failed check again. A write without which the check
//! ends otherwise is needed. The same is done for the handler that made a needed write or sent a needed message, and so on
//! back. This is a dynamic slice by experiment, so it needs no knowledge of the protocol or of the interpreter.

use std::collections::{BTreeMap, BTreeSet};

use lightcone_engine::base::{EventId, NodeId};
use lightcone_exercises::sandbox::{Bytes, Call, Effect, HandlerCall, Outcome};

use super::super::guest::MS;
use super::super::interpreter::outcome;
use super::replay::{Fields, Replay, joined};

/// How many calls the experiments may make, and how many steps of the interpreter they may take.
const MAX_CALLS: u32 = 3_000;
const MAX_STEPS: u64 = 10_000_000;

/// After so many writes of a field that made no difference, its first value is tried: if that makes none either, the
/// field counts as unread. For the check, and for a handler.
const CHECK_PATIENCE: u32 = 40;
const HANDLER_PATIENCE: u32 = 2;

/// The two sides of a contradiction, as bits: the latest of its events, and the others.
pub(super) const LATEST: u8 = 1;
pub(super) const EARLIER: u8 = 2;

/// What is needed of a step.
#[derive(Clone, Default)]
pub(super) struct Need {
    /// How many steps lie between it and the failure.
    pub(super) depth: u32,
    pub(super) fields: BTreeSet<usize>,
    /// Those of the fields that the failure itself needs.
    pub(super) key_fields: BTreeSet<usize>,
    pub(super) outputs: BTreeSet<EventId>,
    /// The sides that need anything of it, and those that need its outputs.
    pub(super) sides: u8,
    pub(super) heard_by: u8,
    /// The step whose message it handles.
    pub(super) sender: Option<usize>,
    /// The writes that it needs, as step and field, the latest first.
    pub(super) writes: Vec<(usize, usize)>,
    /// The crashes without whose losses it would have acted otherwise, by their places.
    pub(super) crashes: BTreeSet<usize>,
    /// The fault of its node's wall clock without which it would have acted otherwise.
    pub(super) clock: Option<ClockError>,
}

#[derive(Clone, Copy)]
pub(super) enum ClockError {
    /// The latest jump.
    Jump,
    /// All that faults have added, in ms.
    Offset(i64),
}

/// The needed steps, by their places.
#[derive(Default)]
pub(super) struct Chain(pub(super) BTreeMap<usize, Need>);

/// Calls of the interpreter within a budget.
struct Experiments<'a> {
    replay: &'a Replay<'a>,
    calls: u32,
    steps: u64,
}

/// The fields of some nodes, as an experiment has set them.
type States<'a> = BTreeMap<NodeId, Vec<&'a [u8]>>;

impl Need {
    fn add_output(&mut self, output: Option<EventId>, sides: u8) {
        self.outputs.extend(output);
        self.sides |= sides;
        self.heard_by |= sides;
    }
}

impl Chain {
    /// The chain that leads to the failed check, or else to the last handler, which has panicked or exceeded a bound.
    pub(super) fn to_halt(replay: &Replay<'_>) -> Self {
        let (mut chain, mut experiments) = (Self::default(), Experiments::new(replay));
        match replay.check.as_ref().and_then(|check| Some((check, check.outcome.mistake()?))) {
            Some((check, failed)) => {
                let nodes = NodeId::first(replay.trace.nodes());
                let seen =
                    nodes.zip(check.call.views()).map(|(node, view)| (node, replay.split(&view.state)));
                let seen: Vec<(NodeId, Fields)> = seen.collect();
                let is_same = |outcome: &Outcome| outcome.mistake() == Some(failed);
                let end = replay.steps.len();
                for (step, field) in
                    experiments.writes(&check.call, (&seen, false), end, CHECK_PATIENCE, &is_same)
                {
                    let need = chain.need(step, 0);
                    need.fields.insert(field);
                    need.key_fields.insert(field);
                }
            }
            None => chain.0.extend(replay.steps.len().checked_sub(1).map(|last| (last, Need::default()))),
        }
        chain.follow(&mut experiments);
        chain
    }

    /// The chain that leads to these events.
    pub(super) fn to_events(replay: &Replay<'_>, events: &[EventId]) -> Self {
        let mut chain = Self::default();
        let latest = events.iter().filter_map(|it| replay.step_of(*it)).max();
        for &event in events {
            if let Some(step) = replay.step_of(event) {
                let side = if Some(step) == latest { LATEST } else { EARLIER };
                chain.need(step, 0).add_output(replay.command(event).map(|_| event), side);
            }
        }
        chain.follow(&mut Experiments::new(replay));
        chain
    }

    fn need(&mut self, step: usize, depth: u32) -> &mut Need {
        let need = self.0.entry(step).or_insert_with(|| Need { depth, ..Need::default() });
        need.depth = need.depth.min(depth);
        need
    }

    /// Adds what each step needs, the latest first, so that all that is needed of it is known by then.
    fn follow(&mut self, experiments: &mut Experiments<'_>) {
        let (replay, mut end) = (experiments.replay, usize::MAX);
        while let Some((&place, need)) = self.0.range(..end).next_back().filter(|_| !experiments.is_spent()) {
            end = place;
            let (step, mut need) = (&replay.steps[place], need.clone());
            let Some(exchange) = &step.call else { continue };
            let sent = step.input.and_then(|input| replay.trace.cause_elsewhere(input));
            if let Some((sent, sender)) = sent.and_then(|sent| Some((sent, replay.step_of(sent)?))) {
                self.need(sender, need.depth + 1).add_output(Some(sent), need.sides);
                need.sender = Some(sender);
            }
            let commands: Vec<&Effect> = need.outputs.iter().filter_map(|it| replay.command(*it)).collect();
            let is_same = |outcome: &Outcome| {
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
                place,
                HANDLER_PATIENCE,
                &is_same,
            );
            need.clock = clock_errors(replay, place).into_iter().find_map(|(error, ms, earlier)| {
                let mut handler = exchange.call.handler()?.clone();
                handler.wall -= ms;
                let is_misled = ms != 0 && !is_same(&experiments.call(Call::Handler(handler.clone())));
                // A time that the node has stored since the jump has jumped too, so it is taken back with it.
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
            self.0.insert(place, Need { writes, ..need });
        }
    }
}

/// What faults have done to the wall clock of a step's node, each with its size in ms. A jump comes with the node's state
/// before it.
fn clock_errors(replay: &Replay<'_>, place: usize) -> Vec<(ClockError, i64, Option<Bytes>)> {
    let (trace, step) = (replay.trace, &replay.steps[place]);
    let Some((event, own)) = step.input.zip(trace.clocks(step.node).next()) else { return Vec::new() };
    // The offset that a workload gives a node's clock is only in the reading that the handler got.
    let reading = step.call.as_ref().and_then(|exchange| Some(exchange.call.handler()?.wall));
    let drawn = reading.filter(|wall| *wall != 0).map_or(0, |wall| wall - trace.wall(event).0.div_euclid(MS));
    let offset = (trace.wall(event).0 - own.wall(trace.at(event)).0) / MS + drawn;
    let jump = replay.clock_changes.iter().rev().find_map(|change| {
        let jump = change.jump.filter(|it| change.node == step.node && *it < event)?;
        let before = replay.steps[..place]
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

    fn call(&mut self, call: Call) -> Outcome {
        let outcome = outcome(&self.replay.text, call);
        self.calls += 1;
        self.steps += outcome.steps;
        outcome
    }

    /// Makes a call again with other states.
    fn call_with(&mut self, call: &Call, states: &States<'_>) -> Outcome {
        self.call(call.clone().with_states(states.values().map(|fields| Bytes::new(&fields.concat()))))
    }

    /// The writes before the step `end` that a call needs for the same outcome, as step and field. `seen` are its states,
    /// with whether they are those of a second face.
    fn writes(
        &mut self,
        call: &Call,
        (seen, is_second): (&[(NodeId, Fields)], bool),
        end: usize,
        patience: u32,
        is_same: &dyn Fn(&Outcome) -> bool,
    ) -> Vec<(usize, usize)> {
        let steps = &self.replay.steps;
        let mut states: States<'_> =
            seen.iter().map(|(node, fields)| (*node, fields.iter().map(Vec::as_slice).collect())).collect();
        // For each field how many writes were taken back; `None` once it is settled.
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
            // Sets fields to those of another state, and leaves them so if the outcome is the same.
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
                    // What a crash has erased may equal the first value, and still matter.
                    let earlier =
                        || steps[..place].iter().filter(|it| (it.node, it.face) == (node, step.face));
                    let is_unread = *count == Some(patience)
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
