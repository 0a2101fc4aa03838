//! Ends a run of a protocol when it has nothing more to show. The Lab and the grader both stop there.

use std::sync::Arc;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, Ended, Engine, MessageRef, Position, Recording};

use super::properties::PropertySpec;
use super::{Property, Protocol};
use crate::scenes::drawing::Plan;
use crate::scenes::{Evidence, RunSpec};

/// The way in which a run ends.
#[derive(Debug)]
pub(super) enum Ending {
    /// The run could go on, but is stopped when it has settled or at a deadline.
    Settles(Settling),
    /// The nodes run out of steps of this drawing.
    RunsOut(Arc<Plan>),
}

/// The times within which a run is watched.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Settling {
    /// The time within which the protocol must settle, from the start or from the user's last action.
    pub deadline: Duration,
    /// The time before which no run ends, because its script is still issuing commands.
    pub earliest_end: TrueTime,
    /// The minimum time for which a run continues after an action such as a crash, so that timeouts can fire.
    pub watch: Duration,
    /// The minimum time for which a run continues after a pause, if that is longer than `watch`.
    pub watch_pause: Duration,
    /// Whether nobody has said which messages are periodic. The run then settles by being idle, or by keeping its
    /// properties for the time `watch`.
    pub lingers: bool,
}

/// The number of turns of a lingering run after which its properties are checked ever more rarely.
const CLOSE_WATCH: u64 = 100;

/// A run at the point where the Lab stops it.
pub struct Outcome {
    recording: Recording,
    /// The final verdict on each property.
    pub properties: Vec<Property>,
    /// Whether the simulation stopped before the protocol had settled or missed its deadline.
    pub(super) is_cut_short: bool,
}

impl Outcome {
    /// Returns the engine in its final state.
    pub fn engine(&self) -> &Engine {
        self.recording.engine()
    }
}

/// Returns the time until `message` arrives, which on a FIFO link includes the wait for earlier ones.
pub(super) fn time_left(engine: &Engine, message: MessageRef) -> Duration {
    engine.in_flight().iter().find(|it| it.name == message).map_or(Duration::ZERO, |it| it.remaining)
}

/// Simulates all the turns of `run` up to and including the time `end`.
pub fn record_until(run: &RunSpec, end: TrueTime) -> Recording {
    rewound(record_past(run, end), end)
}

/// Simulates `run` up to and including its first turn after `end`.
pub fn record_past(run: &RunSpec, end: TrueTime) -> Recording {
    let mut recording = Recording::with_tape(Arc::new(run.setup()), run.tape.clone());
    while recording.engine().now() <= end && recording.step().is_ok() {}
    recording
}

/// Returns `recording` after its last turn up to the time `end`, and after the actions that follow that turn.
pub fn rewound(mut recording: Recording, end: TrueTime) -> Recording {
    let engine = recording.engine();
    let turn = (0..=engine.turns()).rfind(|turn| engine.trace().turn_at(*turn) <= end).unwrap_or(0);
    let actions = engine.tape().actions().partition_point(|action| action.after_turn <= turn);
    // Cannot fail, because the run has been at this position.
    let _ = recording.seek(Position { turn, actions });
    recording
}

impl Protocol {
    /// Simulates `run` to its [end](Self::end), and evaluates the properties there.
    pub fn outcome(&self, run: &RunSpec) -> Outcome {
        let end = self.end(run);
        let recording = record_until(run, end);
        let engine = recording.engine();
        let has_failed = engine.halt().is_some() || engine.ended().is_some_and(|ended| !ended.is_over());
        let is_cut_short = has_failed || end >= engine.setup().horizon;
        Outcome { properties: self.properties(run, engine, true), is_cut_short, recording }
    }

    /// Returns the time within which the protocol must settle, or `None` if its run ends by itself.
    pub const fn deadline(&self) -> Option<Duration> {
        match &self.ending {
            Ending::Settles(settling) => Some(settling.deadline),
            Ending::RunsOut(_) => None,
        }
    }

    /// Returns the time at which the protocol has settled after the last recorded action, or else its
    /// deadline. It has settled when no property is pending and only background messages are in flight.
    pub fn end(&self, run: &RunSpec) -> TrueTime {
        let settling = match &self.ending {
            Ending::Settles(settling) => settling,
            Ending::RunsOut(plan) => return super::drawing::end(plan, run),
        };
        let mut engine = Engine::with_tape(Arc::new(run.setup()), run.tape.clone(), true);
        let (earliest, deadline) = settling.replay_actions(run, &mut engine);
        let deadline = deadline.min(engine.setup().horizon);
        if settling.lingers {
            return self.lingering_end(run, engine, settling.watch, (earliest, deadline));
        }
        while engine.halt().is_none() {
            let settled = (!self.is_pending(run, &engine)).then(|| self.last_arrival(&engine).max(earliest));
            let end = settled.map_or(deadline, |settled| settled.min(deadline));
            if !engine.step().is_ok_and(|turn| turn.at <= end) {
                return end;
            }
        }
        engine.now()
    }

    /// Returns the end of a run that [lingers](Settling::lingers), given its earliest end and its deadline.
    fn lingering_end(
        &self,
        run: &RunSpec,
        mut engine: Engine,
        watch: Duration,
        (earliest, deadline): (TrueTime, TrueTime),
    ) -> TrueTime {
        let (mut settled, mut next_check) = (None, 0);
        while engine.halt().is_none() {
            let now = engine.now();
            if engine.turns() >= next_check {
                next_check = engine.turns() + engine.turns() / CLOSE_WATCH;
                settled = settled.or(Some(now)).filter(|_| self.is_settled(run, &engine));
            }
            let end = settled.map_or(deadline, |since| (since + watch).max(earliest).min(deadline));
            match engine.step() {
                Ok(turn) if turn.at <= end => {}
                // The margin leaves room for the last event's label.
                Err(Ended::Idle) if !self.is_pending(run, &engine) => {
                    return end.min(now + Duration(watch.0 / 32));
                }
                Err(Ended::Limit(_)) => return engine.now(),
                _ => return end,
            }
        }
        engine.now()
    }

    /// Returns the times within which `run` is watched. They are zero for a drawing.
    pub(super) fn times(&self, run: &RunSpec) -> Settling {
        match self.ending {
            Ending::Settles(settling) => Settling { earliest_end: settling.earliest_end(run), ..settling },
            Ending::RunsOut(_) => Settling::default(),
        }
    }

    /// Returns whether no property is pending, and only background messages are in flight. A lingering run has only its
    /// properties to tell.
    pub(super) fn is_settled(&self, run: &RunSpec, engine: &Engine) -> bool {
        let is_quiet = match self.ending {
            Ending::Settles(Settling { lingers: true, .. }) => {
                self.properties.iter().any(PropertySpec::can_be_open)
            }
            _ => self.last_arrival(engine) == engine.now(),
        };
        is_quiet && !self.is_pending(run, engine)
    }

    fn is_pending(&self, run: &RunSpec, engine: &Engine) -> bool {
        let evidence = Evidence::new(engine, run, false);
        // Liveness properties are listed last, so this order usually saves the other checks.
        self.properties.iter().rev().any(|spec| spec.is_open(&evidence))
    }

    /// Returns the time at which the messages in flight complete their current hop, ignoring background ones.
    fn last_arrival(&self, engine: &Engine) -> TrueTime {
        let trace = engine.trace();
        let awaited = engine.in_flight().into_iter().filter(|packet| {
            trace.sent(packet.message).is_some_and(|sent| !self.background.contains(&trace.label_word(sent)))
        });
        engine.now() + awaited.map(|packet| packet.remaining).max().unwrap_or(Duration::ZERO)
    }
}

impl Settling {
    /// Returns the deadline of a run with these times of its last action and of its earliest end.
    pub(super) fn deadline_after(&self, last_action: TrueTime, earliest: TrueTime) -> TrueTime {
        // The last command or late message of a lingering run comes one `watch` before its earliest end.
        let felt =
            if self.lingers { TrueTime(earliest.0.saturating_sub(self.watch.0)) } else { TrueTime::ZERO };
        (last_action.max(felt) + self.deadline).max(earliest)
    }

    /// Returns how long a lingering run may still feel `act`, which `engine` has just applied.
    pub(super) fn reach(&self, act: &Act, engine: &Engine) -> Duration {
        match act {
            Act::Delay(message, _) if self.lingers => time_left(engine, *message),
            _ => Duration::ZERO,
        }
    }

    fn earliest_end(&self, run: &RunSpec) -> TrueTime {
        if run.dials().is_empty_run() { TrueTime::ZERO } else { self.earliest_end }
    }

    /// Returns the deadline of `run` if nothing more can happen in `engine` before it. The time is truncated to three
    /// significant digits, as on the axis. A simulation that stops earlier has not missed its deadline.
    pub(super) fn missed_deadline(&self, run: &RunSpec, engine: &Engine) -> Option<TrueTime> {
        let mut replay = Engine::with_tape(Arc::new(run.setup()), run.tape.clone(), true);
        let (_, deadline) = self.replay_actions(run, &mut replay);
        let has_passed = match engine.clone().step() {
            Ok(next) => next.at > deadline,
            Err(ended) => matches!(ended, Ended::Idle | Ended::Horizon),
        };
        let unit = 10_u64.pow(deadline.0.max(1).ilog10().saturating_sub(2));
        (has_passed && deadline <= engine.setup().horizon).then_some(TrueTime(deadline.0 / unit * unit))
    }

    /// Advances `engine` until the user's last action has taken effect, and returns the run's earliest end and its
    /// deadline.
    fn replay_actions(&self, run: &RunSpec, engine: &mut Engine) -> (TrueTime, TrueTime) {
        let actions = run.tape.actions();
        let last = actions.iter().rposition(|it| !it.act.is_timing());
        let mut earliest = self.earliest_end(run);
        for action in &actions[..last.map_or(0, |last| last + 1)] {
            while engine.turns() < action.after_turn && engine.step().is_ok() {}
            let is_applied = engine.follow_tape().unwrap_or(false);
            if is_applied && !action.act.is_timing() && !matches!(action.act, Act::Order { .. }) {
                earliest = earliest.max(engine.now() + self.watch);
            }
            if is_applied && self.lingers && !action.act.is_timing() {
                earliest = earliest.max(engine.now() + self.reach(&action.act, engine) + self.watch);
            }
            if is_applied && matches!(action.act, Act::Pause(_)) {
                earliest = earliest.max(engine.now() + self.watch_pause);
            }
        }
        let deadline = self.deadline_after(engine.now(), earliest);
        // A postponed repair has no turn of its own. It belongs to the next one, however late that is.
        while engine.has_postponed_act() && engine.step().is_ok() {
            earliest = earliest.max(engine.now());
        }
        (earliest, deadline.max(earliest))
    }
}
