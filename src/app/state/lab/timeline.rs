//! The turns of a protocol's run up to the point where the Lab stops it.
//!
//! The simulation could go on for much longer, which leaves time for the user's actions.

use std::sync::Arc;

use lightcone_course::protocols::{Property, Protocol, record_past, rewound};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, EventKind, NodeStatus, Position, Recording, Trace};

use crate::state::session::schedule::by_hand::{has_own_turn, is_marked, is_preparation};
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
    /// The last step that the user has ordered by hand, if any.
    pub hold: Option<Hold>,
    /// The arrivals that the user has chosen, which are shown even if they are routine.
    pub chosen: Vec<EventId>,
    /// The time of each turn, indexed by its number. Turn 0 is the start.
    times: Vec<TrueTime>,
    /// The numbers of the turns with an action, or with an event that is shown by default, in order.
    visible: Vec<u64>,
}

impl Timeline {
    pub(crate) fn of(protocol: &Protocol, run: RunSpec, earliest_end: TrueTime) -> Self {
        let mut end = protocol.end(&run).max(earliest_end);
        let recording = record_past(&run, end);
        let whole = Arc::new(recording.engine().trace().clone());
        let hold = Hold::of(&run, &whole);
        if let Some(hold) = hold {
            // The extra instant tells a held run from its end, which has a verdict.
            let earliest = hold.at + Duration(1);
            end = if hold.is_idle { earliest } else { end.max(earliest) };
        }
        let mut recording = rewound(recording, end);
        let trace = recording.engine().trace();
        let last = recording.position().turn;
        let events = trace.events().filter(|event| {
            !matches!(trace.kind(*event), EventKind::Timer | EventKind::Write)
                && !is_left_out(trace, &protocol.run.picture.without, *event)
        });
        let mut visible: Vec<u64> = events.map(|event| trace.turn_of(event)).collect();
        let (actions, mut chosen) = (run.tape.actions(), Vec::new());
        for (index, Action { after_turn, act }) in actions.iter().enumerate() {
            if !is_preparation(actions, index) {
                visible.push(*after_turn);
            } else if has_own_turn(act) && *after_turn < last {
                visible.push(after_turn + 1);
                chosen.extend(matches!(act, Act::Deliver(_)).then(|| trace.turn_first(after_turn + 1)));
            }
        }
        visible.retain(|turn| *turn <= last);
        visible.sort_unstable();
        visible.dedup();
        let times = (0..=last).map(|turn| trace.turn_at(turn)).collect();
        let climax = Climax::of(protocol, &run, &mut recording);
        Self { run, trace: whole, end, climax, hold, chosen, times, visible }
    }

    /// Returns the position after `turn` and the actions taken at its time.
    pub(crate) fn after(&self, turn: u64) -> Position {
        position_after(self.run.tape.actions(), turn)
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

fn position_after(actions: &[Action], turn: u64) -> Position {
    let done = (0..actions.len()).rfind(|&index| {
        let own = actions[index].after_turn;
        own < turn || own == turn && !is_preparation(actions, index)
    });
    Position { turn, actions: done.map_or(0, |index| index + 1) }
}

/// The moment up to which the user has ordered a run by hand.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Hold {
    pub position: Position,
    pub at: TrueTime,
    /// Whether the run is empty, and no node has had anything to do.
    pub is_idle: bool,
}

impl Hold {
    fn of(run: &RunSpec, trace: &Trace) -> Option<Self> {
        let actions = run.tape.actions();
        let is_unused = run.dials().is_empty_run() && !actions.iter().any(|it| has_own_turn(&it.act));
        let mut turn = match (0..actions.len()).rfind(|index| is_unused || is_marked(actions, *index)) {
            Some(index) => actions[index].after_turn + u64::from(has_own_turn(&actions[index].act)),
            None if is_unused => 0,
            None => return None,
        }
        .min(trace.turns());
        // An action at the same moment may follow an empty turn.
        let at = trace.turn_at(turn);
        let pins = |turn| actions.iter().any(|it| it.after_turn == turn && it.act == Act::Idle(at));
        while turn < trace.turns() && pins(turn) && actions.iter().any(|it| it.after_turn == turn + 1) {
            turn += 1;
        }
        let first_send = trace.message_ids().next().and_then(|message| trace.sent(message));
        let is_idle = is_unused && first_send.is_none_or(|sent| trace.turn_of(sent) > turn);
        Some(Self { position: position_after(actions, turn), at, is_idle })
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
            let is_known = |it: &Property| {
                known.iter().any(|own| (own.id.clone(), own.verdict) == (it.id.clone(), it.verdict))
            };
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
