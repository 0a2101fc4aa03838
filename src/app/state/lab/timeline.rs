//! The turns of a protocol's run up to the point where the Lab stops it.
//!
//! The simulation could go on for much longer, which leaves time for the user's actions.

use std::sync::Arc;

use lightcone_course::protocols::{Property, Protocol, record_past, rewound};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_diagram::is_left_out;
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind, NodeStatus, Position, Recording, Trace};

use crate::state::session::{after_turn, record};

/// The times of a run's turns, and which of them change the picture.
pub(crate) struct Timeline {
    run: RunSpec,
    /// The trace of the run, including the first turn after `end`.
    pub trace: Arc<Trace>,
    /// The time at which the run stops. It lies after the last turn if a node waits in vain.
    pub end: TrueTime,
    /// The last violation, or the event in which a defence made it harmless.
    pub climax: Option<Climax>,
    /// The time of each turn, indexed by its number. Turn 0 is the start.
    times: Vec<TrueTime>,
    /// The numbers of the turns with an action, or with an event that is shown by default, in order.
    visible: Vec<u64>,
}

impl Timeline {
    pub(crate) fn of(protocol: &Protocol, run: RunSpec) -> Self {
        let end = protocol.end(&run);
        let recording = record_past(&run, end);
        let whole = Arc::new(recording.engine().trace().clone());
        let mut recording = rewound(recording, end);
        let trace = recording.engine().trace();
        let last = recording.position().turn;
        let events = trace.events().filter(|event| {
            !matches!(trace.kind(*event), EventKind::Timer | EventKind::Write)
                && !is_left_out(trace, &protocol.run.picture.without, *event)
        });
        let actions = run.tape.actions().iter().filter(|action| !matches!(action.act, Act::Idle(_)));
        let mut visible: Vec<u64> =
            events.map(|event| trace.turn_of(event)).chain(actions.map(|action| action.after_turn)).collect();
        visible.retain(|turn| *turn <= last);
        visible.sort_unstable();
        visible.dedup();
        let times = (0..=last).map(|turn| trace.turn_at(turn)).collect();
        let climax = Climax::of(protocol, &run, &mut recording);
        Self { run, trace: whole, end, climax, times, visible }
    }

    /// Returns the position after `turn` and the actions taken at its time.
    pub(crate) fn after(&self, turn: u64) -> Position {
        // A trailing `Idle` only prepares an action at a later time.
        let done = self.run.tape.actions().iter().rposition(|action| {
            action.after_turn < turn || action.after_turn == turn && !matches!(action.act, Act::Idle(_))
        });
        Position { turn, actions: done.map_or(0, |index| index + 1) }
    }

    /// Returns the position after everything that happens up to and including `instant`.
    pub(crate) fn at(&self, instant: TrueTime) -> Position {
        self.after(self.times.partition_point(|time| *time <= instant).saturating_sub(1) as u64)
    }

    /// Returns the trace of the run up to `position`.
    pub(crate) fn trace_until(&self, position: Position) -> Trace {
        let mut recording = record(&self.run);
        // Cannot fail, because the run has been at this position.
        let _ = recording.seek(position);
        recording.into_trace()
    }

    pub(crate) fn last(&self) -> Position {
        self.at(self.end)
    }

    /// Returns whether anything visible happens after `instant`.
    pub(crate) fn continues_after(&self, instant: TrueTime) -> bool {
        self.visible.last().is_some_and(|turn| self.times[*turn as usize] > instant)
    }

    /// Returns the number and time of each turn at which stepping stops.
    pub(crate) fn stops(&self, includes_hidden: bool) -> Vec<(u64, TrueTime)> {
        let turns = (0..).zip(self.times.iter().copied());
        turns.filter(|(turn, _)| includes_hidden || self.visible.binary_search(turn).is_ok()).collect()
    }
}

/// The last harmful violation of a run, or else the event in which a defence prevented the harm.
#[derive(Clone, Copy)]
pub(crate) struct Climax {
    /// The turn from which the checks report every violation. Some need events that follow the violating one.
    pub(crate) turn: u64,
}

impl Climax {
    /// Finds the climax of a run whose `recording` is at its end, and leaves the recording at any position.
    pub(crate) fn of(protocol: &Protocol, run: &RunSpec, recording: &mut Recording) -> Option<Self> {
        let engine = recording.engine();
        // What matters about a paused node is what it will do when it resumes.
        let is_paused = |node| engine.status(node) == NodeStatus::Paused;
        let is_drawing = protocol.deadline().is_none();
        if is_drawing || NodeId::first(engine.setup().nodes.len()).any(is_paused) {
            return None;
        }
        let mut violated = protocol.properties(run, engine, true);
        violated.retain(|it| violating_event(it).is_some());
        let harm = violated.iter().filter(|it| it.is_harmful()).filter_map(violating_event).max();
        let defence = || violated.iter().find_map(|it| Some(protocol.report(Some(it), run, engine)?.0));
        let event = harm.or_else(defence)?;
        let (mut low, mut high) = (engine.trace().turn_of(event), engine.turns());
        // The violating turn itself is nearly always the answer, so it is tried first.
        let mut turn = low;
        while low < high {
            recording.seek(after_turn(recording.engine(), turn)).ok()?;
            let known = protocol.properties(run, recording.engine(), false);
            let is_known =
                |it: &Property| known.iter().any(|own| (own.id, own.verdict) == (it.id, it.verdict));
            if violated.iter().all(is_known) {
                high = turn;
            } else {
                low = turn + 1;
            }
            turn = low.midpoint(high);
        }
        Some(Self { turn: high })
    }
}

pub(crate) const fn violating_event(property: &Property) -> Option<EventId> {
    if let Verdict::Broken(event) = property.verdict { event } else { None }
}
