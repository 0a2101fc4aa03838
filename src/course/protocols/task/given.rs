//! Recognises a task's given actions in a learner's run.
//!
//! The learner's changes renumber turns and messages, and the Lab keeps each action with its event or its time. A
//! given action is therefore recognised by those, and cannot be moved to a place where it does no harm. The events that
//! the learner's own commands cause never stand in for given ones.

use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Act, Action, Engine, EventKind, MessageRef, Trace};

use crate::scenes::RunSpec;

/// A run that has been simulated up to its last action, or up to the first that cannot be applied.
pub(super) struct Replay<'a> {
    actions: &'a [Action],
    engine: Engine,
    /// The time of each action that was applied.
    times: Vec<TrueTime>,
    /// The indices of the learner's actions so far.
    added: Vec<usize>,
}

impl<'a> Replay<'a> {
    pub(super) fn of(run: &'a RunSpec) -> Self {
        let (actions, mut engine, mut times) = (run.tape.actions(), run.start(), Vec::new());
        for (index, action) in actions.iter().enumerate() {
            while engine.turns() < action.after_turn && engine.step().is_ok() {}
            // Some actions are applied before the programs start.
            if engine.actions_done() <= index && engine.follow_tape() != Ok(true) {
                break;
            }
            times.push(engine.now());
        }
        Self { actions, engine, times, added: Vec::new() }
    }

    /// Notes that the action `index` is the learner's. Call this before asking about later actions.
    pub(super) fn note_added(&mut self, index: usize) {
        self.added.push(index);
    }

    /// Returns the number of actions that were applied.
    pub(super) const fn len(&self) -> usize {
        self.times.len()
    }

    pub(super) const fn act(&self, index: usize) -> &Act {
        &self.actions[index].act
    }

    /// Returns whether the command `index` has sent no message, so that its node may have put it off.
    pub(super) fn is_put_off(&self, index: usize) -> bool {
        let trace = self.engine.trace();
        let mut sends = trace.events().filter(|it| trace.kind(*it) == EventKind::Send);
        matches!(self.act(index), Act::Order { .. }) && sends.all(|it| trace.command_of(it) != Some(index))
    }

    /// Returns whether the action `index` is the action `original` of the run `given`, at the same place.
    pub(super) fn repeats(&self, index: usize, given: &Self, original: usize) -> bool {
        if index >= self.len() {
            return false;
        }
        match (self.act(index), given.act(original)) {
            (Act::Drop(own), Act::Drop(other)) | (Act::Duplicate(own), Act::Duplicate(other)) => {
                self.is_same_message(*own, given, *other)
            }
            (Act::Delay(own, by), Act::Delay(other, other_by)) => {
                by == other_by && self.is_same_message(*own, given, *other)
            }
            (Act::Deliver(own), Act::Deliver(other)) => {
                self.is_same_message(*own, given, *other) && self.is_same_place(index, given, original)
            }
            (Act::SetClock(node, reading), Act::SetClock(other, other_reading)) => {
                let offset = reading.0 - self.times[index].0 as i64;
                (node, offset) == (other, other_reading.0 - given.times[original].0 as i64)
                    && self.is_same_place(index, given, original)
            }
            (own, other) => own == other && self.is_same_place(index, given, original),
        }
    }

    fn is_same_message(&self, own: MessageRef, given: &Self, other: MessageRef) -> bool {
        let (trace, given) = (self.engine.trace(), given.engine.trace());
        let sends = sending(trace, own).zip(sending(given, other));
        own.copy == other.copy
            && sends.is_some_and(|(own, other)| self.counterparts(given, other).contains(&Some(own)))
    }

    /// Returns whether the action `index` follows the same event as the action `original` of `given`, or else has
    /// the same time.
    fn is_same_place(&self, index: usize, given: &Self, original: usize) -> bool {
        let (trace, other) = (self.engine.trace(), given.engine.trace());
        let (turn, at) = (self.actions[index].after_turn, self.times[index]);
        let mut is_reordered = false;
        for event in other.events().filter(|it| other.turn_of(*it) == given.actions[original].after_turn) {
            if is_of_action(other.kind(event)) {
                break;
            }
            for own in self.counterparts(other, event).into_iter().flatten() {
                if trace.turn_of(own) == turn || trace.at(own) == at && is_last_input(trace, own, turn) {
                    return true;
                }
                is_reordered |= trace.at(own) == at;
            }
        }
        at == given.times[original] && !is_reordered
    }

    /// Finds the events of this run that correspond to `event` of `given`: the one with the same rank among those with
    /// its label, and the same among those with the first word of its label.
    fn counterparts(&self, given: &Trace, event: EventId) -> [Option<EventId>; 2] {
        let describe = |trace: &Trace, event: EventId, is_whole: bool| {
            let ends = trace.message(event).map(|message| (trace.sender(message), trace.receiver(message)));
            let word = || trace.label_word(event).split(' ').next().unwrap_or_default().to_owned();
            (trace.node(event), trace.kind(event), ends, if is_whole { trace.label(event) } else { word() })
        };
        let own = self.engine.trace();
        let is_added = |event| own.command_of(event).is_some_and(|index| self.added.contains(&index));
        [true, false].map(|is_whole| {
            let wanted = describe(given, event, is_whole);
            let fits =
                |trace: &Trace, it| trace.node(it) == wanted.0 && describe(trace, it, is_whole) == wanted;
            let rank = given.events().take(event.index()).filter(|it| fits(given, *it)).count();
            own.events().filter(|it| fits(own, *it) && !is_added(*it)).nth(rank)
        })
    }
}

/// Returns whether `event` has happened by `turn`, and only idle turns lie between them.
fn is_last_input(trace: &Trace, event: EventId, turn: u64) -> bool {
    let own = trace.turn_of(event);
    let next = trace.events_from(event.index()).find(|it| trace.turn_of(*it) > own);
    own <= turn && next.is_none_or(|next| trace.turn_of(next) > turn || is_of_action(trace.kind(next)))
}

const fn is_of_action(kind: EventKind) -> bool {
    use EventKind::{ClockStep, Crash, Pause, Restart, Resume};
    matches!(kind, Crash | Restart | Pause | Resume | ClockStep)
}

fn sending(trace: &Trace, name: MessageRef) -> Option<EventId> {
    trace.sent(trace.message_ids().find(|it| trace.message_ref(*it, name.copy) == name)?)
}
