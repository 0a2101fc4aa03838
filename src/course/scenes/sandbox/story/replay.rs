//! A run as the calls of its handlers and its crashes, each with the node's fields before and after it.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use std::sync::Arc;

use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::clocks::Oscillator;
use lightcone_engine::sim::{Engine, EventKind, Trace};
use lightcone_exercises::sandbox::{Record, Tag};

use super::super::interpreter::{Exchange, ask, recorded};

/// A state in parts, as [`Tag::Split`] gives them. Joined, any mixture of two states is a state.
pub(super) type Fields = Rc<[Vec<u8>]>;

/// A call of a handler, or a crash.
pub(super) struct Step {
    pub(super) node: NodeId,
    /// The receive, timer, restart or crash; `None` for the first start.
    pub(super) input: Option<EventId>,
    /// The events of its commands.
    pub(super) outputs: Vec<EventId>,
    /// `None` for a crash.
    pub(super) call: Option<Exchange>,
    pub(super) before: Fields,
    pub(super) after: Fields,
}

/// A fault's change of a node's clock.
pub(super) struct ClockChange {
    pub(super) node: NodeId,
    pub(super) old: Oscillator,
    pub(super) new: Oscillator,
    /// The first event and the end of the turn that brought it.
    pub(super) seen: (EventId, TrueTime),
    /// Its event, if it is a jump.
    pub(super) jump: Option<EventId>,
}

/// A changed field as text: in full, and for a label.
pub(super) struct Change {
    pub(super) field: usize,
    pub(super) text: String,
    pub(super) tag: String,
}

pub(super) struct Replay<'a> {
    pub(super) trace: &'a Trace,
    pub(super) text: String,
    /// In order.
    pub(super) steps: Vec<Step>,
    /// The last call of `always` or `at_end`.
    pub(super) check: Option<Exchange>,
    pub(super) clock_changes: Vec<ClockChange>,
    step_of: BTreeMap<EventId, usize>,
}

impl ClockChange {
    /// By how many nanoseconds it has put the wall clock forward, at an instant.
    pub(super) fn moved(&self, at: TrueTime) -> i64 {
        self.new.ahead_ns(at) - self.old.ahead_ns(at)
    }
}

impl Step {
    /// Its first event; for a start that has none, the run's.
    pub(super) fn event(&self) -> EventId {
        self.input.or(self.outputs.first().copied()).unwrap_or(EventId(0))
    }

    /// The places of the fields that it changed.
    pub(super) fn written(&self) -> impl Iterator<Item = usize> + '_ {
        (0..self.after.len())
            .filter(|&field| self.before.get(field).is_some_and(|it| *it != self.after[field]))
    }
}

impl<'a> Replay<'a> {
    /// Replays a run up to the turn of `end`.
    pub(super) fn of(run: &'a Engine, end: EventId) -> Self {
        let mut clock_changes = Vec::new();
        let transcript = recorded(&mut || clock_changes = replay(run, end));
        let (text, check, step_of) = (transcript.text, transcript.check, BTreeMap::new());
        let mut own = Self { trace: run.trace(), text, steps: Vec::new(), check, clock_changes, step_of };
        let mut calls: BTreeMap<NodeId, VecDeque<Exchange>> = BTreeMap::new();
        for call in transcript.handlers {
            let node = Record::all(&call.request).last().map_or(0, |it| it.numbers[0]);
            calls.entry(NodeId(node as u16)).or_default().push_back(call);
        }
        // Each node's latest step.
        let mut latest: BTreeMap<NodeId, usize> = BTreeMap::new();
        for (&node, start) in calls.iter_mut().filter_map(|(node, calls)| Some((node, calls.pop_front()?))) {
            let fresh = own.split(&[]);
            latest.insert(node, own.add_call(node, None, start, fresh));
        }
        let halt = run.halt().map(|(event, _)| event);
        for event in own.trace.events().take_while(|&it| it <= end && Some(it) != halt) {
            let node = own.trace.node(event);
            let Some((step, calls)) = latest.get_mut(&node).zip(calls.get_mut(&node)) else { continue };
            let before = Rc::clone(&own.steps[*step].after);
            match own.trace.kind(event) {
                EventKind::Send | EventKind::Local | EventKind::Write => own.steps[*step].outputs.push(event),
                EventKind::Receive | EventKind::Timer | EventKind::Restart => {
                    let Some(call) = calls.pop_front() else { continue };
                    *step = own.add_call(node, Some(event), call, before);
                }
                EventKind::Crash => {
                    // What is left is what the restart gets, or else what the last check has seen.
                    let restart = calls.front().and_then(|it| state_in(&it.request, 0));
                    let left = restart.or_else(|| state_in(&own.check.as_ref()?.request, node.index()));
                    let (input, after) = (Some(event), own.split(left.unwrap_or_default()));
                    *step = own.steps.len();
                    own.steps.push(Step { node, input, outputs: Vec::new(), call: None, before, after });
                }
                _ => continue,
            }
            own.step_of.insert(event, *step);
        }
        own
    }

    fn add_call(&mut self, node: NodeId, input: Option<EventId>, call: Exchange, before: Fields) -> usize {
        let state = state_in(&call.reply, 0).filter(|it| Some(*it) != state_in(&call.request, 0));
        let after = state.map_or_else(|| Rc::clone(&before), |state| self.split(state));
        self.steps.push(Step { node, input, outputs: Vec::new(), call: Some(call), before, after });
        self.steps.len() - 1
    }

    /// The place of the step that an event belongs to.
    pub(super) fn step_of(&self, event: EventId) -> Option<usize> {
        self.step_of.get(&event).copied()
    }

    pub(super) fn split(&self, state: &[u8]) -> Fields {
        let reply = ask(&self.text, &[state_record(state), Record::of(Tag::Split)]);
        Record::all(&reply).iter().filter(|it| it.tag == Tag::Split).map(|it| it.bytes.to_vec()).collect()
    }

    /// How two states differ.
    pub(super) fn changes(&self, before: &Fields, after: &Fields) -> Vec<Change> {
        let (before, after) = (before.concat(), after.concat());
        let reply = ask(&self.text, &[state_record(&before), state_record(&after), Record::of(Tag::Compare)]);
        let change = |it: &Record<'_>| Change {
            field: it.numbers[0] as usize,
            text: it.text.to_owned(),
            tag: String::from_utf8_lossy(it.bytes).into_owned(),
        };
        Record::all(&reply).iter().filter(|it| it.tag == Tag::Compare).map(change).collect()
    }

    /// The record of the command that made an event.
    pub(super) fn command(&self, event: EventId) -> Option<Record<'_>> {
        let step = &self.steps[self.step_of(event)?];
        self.commands(step).into_iter().nth(step.outputs.iter().position(|it| *it == event)?)
    }

    /// The commands of a step that make events, including those that a crash has cut off.
    pub(super) fn commands<'s>(&self, step: &'s Step) -> Vec<Record<'s>> {
        let mut all = step.call.as_ref().map_or_else(Vec::new, |call| Record::all(&call.reply));
        all.retain(|it| match it.tag {
            Tag::Send => (it.numbers[2] as usize) < self.trace.nodes(),
            tag => matches!(tag, Tag::Disk | Tag::Note | Tag::Printed),
        });
        all
    }

    /// The message of a send or a receive with its fields, as it was at that event; its label if it cannot be read.
    pub(super) fn quote(&self, event: EventId) -> String {
        let received = || Record::all(&self.steps[self.step_of(event)?].call.as_ref()?.request).pop();
        let record = if self.trace.kind(event) == EventKind::Send { self.command(event) } else { received() };
        let bytes = record.map_or(&[][..], |it| it.bytes);
        let reply = ask(&self.text, &[Record { bytes, ..Record::of(Tag::Quote) }]);
        let quote = Record::all(&reply).into_iter().find(|it| it.tag == Tag::Quote);
        quote.map_or_else(|| self.trace.spoken_label(event), |it| it.text.to_owned())
    }
}

/// A length of time in whole milliseconds, the unit of a learner's clocks; less than one in microseconds.
pub(super) fn rounded(nanos: u64) -> Duration {
    let unit = if nanos < 1_000_000 { 1_000 } else { 1_000_000 };
    Duration((nanos + unit / 2) / unit * unit)
}

fn state_record(bytes: &[u8]) -> Record<'_> {
    Record { bytes, ..Record::of(Tag::State) }
}

/// The `nth` state among some records.
pub(super) fn state_in(records: &[u8], nth: usize) -> Option<&[u8]> {
    Record::all(records).into_iter().filter(|it| it.tag == Tag::State).nth(nth).map(|it| it.bytes)
}

/// Runs again until `end` has happened, and returns the changes of the clocks: a trace does not say when they were made.
fn replay(run: &Engine, end: EventId) -> Vec<ClockChange> {
    let mut engine = Engine::with_tape(Arc::clone(run.setup()), run.tape().clone(), true);
    let (mut changes, mut first) = (Vec::new(), EventId(0));
    let mut known = vec![0; run.setup().nodes.len()];
    loop {
        let trace = engine.trace();
        for (node, known) in NodeId::first(known.len()).zip(&mut known) {
            for (&old, &new) in trace.clocks(node).zip(trace.clocks(node).skip(1)).skip(*known) {
                let change = ClockChange { node, old, new, seen: (first, engine.now()), jump: None };
                let jump = trace.events_from(first.index()).find(|&it| {
                    (trace.kind(it), trace.node(it)) == (EventKind::ClockStep, node)
                        && trace.wall(it) == new.wall(trace.at(it))
                        && change.moved(trace.at(it)) != 0
                        && changes.iter().all(|other: &ClockChange| other.jump != Some(it))
                });
                changes.push(ClockChange { jump, ..change });
                *known += 1;
            }
        }
        first = EventId(trace.len() as u32);
        if first > end || !matches!(engine.follow_tape(), Ok(true)) && engine.step().is_err() {
            return changes;
        }
    }
}
