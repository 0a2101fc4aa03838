//! A run that is shown beside the current one, and kept at the same simulated time.
//!
//! This ensures that any difference comes from the runs themselves, and not from where they were stopped. An
//! execution from a log is complete and does not move. Must not depend on how the runs are drawn.

use std::cell::OnceCell;
use std::sync::Arc;

use lightcone_analysis::{Causality, Comparison, ComparisonTask, Stamps};
use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Action, Engine, Position, Recording, Trace};

use super::runs::MAX_IMMEDIATE_EVENTS;
use super::spec::ComparedRunSpec;
use crate::state::session::after_turn;

/// A run that is shown beside the current one for comparison.
pub struct ComparedRun {
    pub(crate) spec: Arc<ComparedRunSpec>,
    run: Recording,
    causality: Causality,
    stamps: Stamps,
    pub(super) comparison: OnceCell<Comparison>,
    /// The incremental comparison in progress, used for long runs.
    task: Option<ComparisonTask>,
    /// The event that the user selected in this compared run. Set only if the main run has no corresponding
    /// event.
    pub(crate) chosen: Option<EventId>,
    /// Whether this run has yet to catch up with the current run's time.
    pub(super) is_behind: bool,
}

impl ComparedRun {
    /// Wraps `run` at its current position. The analysis of a long trace, such as an imported log, is
    /// deferred to the incremental comparison.
    pub(super) fn new(spec: Arc<ComparedRunSpec>, run: Recording) -> Self {
        let trace = run.engine().trace();
        let nothing = Trace::of_log(trace.names().to_vec());
        let read = if trace.len() < MAX_IMMEDIATE_EVENTS { trace } else { &nothing };
        let (causality, stamps) = (Causality::of(read), Stamps::of(read));
        let comparison = OnceCell::new();
        Self { spec, run, causality, stamps, comparison, task: None, chosen: None, is_behind: false }
    }

    /// Consumes the compared run and returns its trace.
    pub(super) fn into_trace(self) -> Trace {
        self.run.into_trace()
    }

    /// Returns the run's display name, such as `branch 2`.
    pub fn name(&self) -> &str {
        &self.spec.name
    }

    /// Returns the engine that executes this run.
    pub fn engine(&self) -> &Engine {
        self.run.engine()
    }

    /// Returns this run's trace, up to the time of the current run.
    pub fn trace(&self) -> &Trace {
        self.run.engine().trace()
    }

    /// Returns this run's happened-before relation.
    pub fn causality(&self) -> &Causality {
        &self.causality
    }

    /// Formats the timestamp that the clock with ID `clock` assigns to one of this run's events.
    pub fn stamp(&self, clock: &str, event: EventId) -> String {
        let at = self.stamps.at(self.trace(), &self.causality, event);
        lightcone_engine::clocks::find(clock).map_or_else(String::new, |clock| (clock.label)(&at.as_clocks()))
    }

    /// Returns the event that the user selected in this compared run, but only if the main run has no
    /// corresponding event.
    pub fn chosen(&self) -> Option<EventId> {
        self.chosen.filter(|event| event.index() < self.trace().len())
    }

    /// Returns this run's playback position.
    pub fn position(&self) -> Position {
        self.run.position()
    }

    /// Moves this compared run towards the main run's position `(now, turn)`, advancing at most `max_turns`
    /// simulation turns. `held` is the recorded action that the main run is about to apply. This run stops
    /// before applying the same action.
    pub(crate) fn keep_up(&mut self, (now, turn): (TrueTime, u64), held: Option<&Action>, max_turns: u32) {
        self.comparison.take();
        self.task = None;
        if self.is_beyond(now, turn, held) {
            rewind(&mut self.run, now, turn);
        }
        self.is_behind = false;
        for left in (0..max_turns).rev() {
            let actions = self.run.engine().tape().actions();
            let next = actions.get(self.run.position().actions);
            let is_due = |at: TrueTime| at < now || (at == now && self.run.position().turn < turn);
            let is_done = if self.run.has_action_here() {
                next == held || self.run.follow_tape().is_err()
            } else {
                !self.run.engine().next_at().is_some_and(is_due) || self.run.step().is_err()
            };
            if is_done {
                break;
            }
            self.is_behind = left == 0;
        }
        self.causality.extend(self.run.engine().trace());
        self.stamps.extend(self.run.engine().trace());
    }

    /// Advances the analysis of this run, and then its comparison with the trace `here`, by about
    /// `max_events` events. Returns whether the comparison is complete.
    pub(crate) fn advance_comparison(&mut self, here: &Trace, max_events: usize) -> bool {
        let Self { comparison, task, run, causality, stamps, .. } = self;
        if comparison.get().is_some() {
            return true;
        }
        let there = run.engine().trace();
        if !causality.read_on(there, max_events) || !stamps.read_on(there, max_events) {
            return false;
        }
        let done = task.get_or_insert_with(|| ComparisonTask::new(here, there)).step(here, there, max_events);
        let Some(done) = done else { return false };
        *task = None;
        comparison.set(done).is_ok()
    }

    fn is_beyond(&self, now: TrueTime, turn: u64, held: Option<&Action>) -> bool {
        let (there, Position { turn: here, actions }) = (self.run.engine().now(), self.run.position());
        let done = &self.run.engine().tape().actions()[..actions];
        there > now || (there == now && here > turn) || held.is_some_and(|held| done.contains(held))
    }
}

/// Rewinds `run` to its last simulation turn whose `(time, turn number)` is at most `(now, turn)`.
pub(crate) fn rewind(run: &mut Recording, now: TrueTime, turn: u64) {
    let trace = run.engine().trace();
    let (mut low, mut high) = (0, trace.kept_turns());
    while low < high {
        let middle = low.midpoint(high) + 1;
        if (trace.turn_at(middle), middle) <= (now, turn) { low = middle } else { high = middle - 1 }
    }
    let back = run.seek(after_turn(run.engine(), low));
    debug_assert!(back.is_ok(), "the run has been there");
}
