//! Finds the time at which a run of a protocol has nothing more to show.

use std::sync::Arc;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, Engine};

use super::Protocol;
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
#[derive(Debug, Default)]
pub(super) struct Settling {
    /// The time within which the protocol must settle, from the start or from the user's last action.
    pub deadline: Duration,
    /// The time before which no run ends, because its script is still issuing commands.
    pub earliest_end: TrueTime,
    /// The minimum time for which a run continues after an action such as a crash, so that timeouts can fire.
    pub watch: Duration,
    /// The minimum time for which a run continues after a pause, if that is longer than `watch`.
    pub watch_pause: Duration,
}

impl Protocol {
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
        while engine.halt().is_none() {
            let settled = (!self.is_pending(run, &engine)).then(|| self.last_arrival(&engine).max(earliest));
            let end = settled.map_or(deadline, |settled| settled.min(deadline));
            if !engine.step().is_ok_and(|turn| turn.at <= end) {
                return end;
            }
        }
        engine.now()
    }

    fn is_pending(&self, run: &RunSpec, engine: &Engine) -> bool {
        let evidence = Evidence::new(engine, run, false);
        // Liveness properties are listed last, so this order usually saves the other checks.
        self.properties.iter().rev().any(|spec| spec.outcome(&evidence).is_open())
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
    /// Returns the time of the deadline as the axis shows it, truncated to three significant digits.
    pub(super) fn shown_deadline(&self, run: &RunSpec) -> TrueTime {
        let mut engine = Engine::with_tape(Arc::new(run.setup()), run.tape.clone(), true);
        let (_, TrueTime(nanos)) = self.replay_actions(run, &mut engine);
        let unit = 10_u64.pow(nanos.max(1).ilog10().saturating_sub(2));
        TrueTime(nanos / unit * unit)
    }

    /// Advances `engine` to the user's last action, and returns the earliest and the latest end of the run.
    fn replay_actions(&self, run: &RunSpec, engine: &mut Engine) -> (TrueTime, TrueTime) {
        let actions = run.tape.actions();
        let last = actions.iter().rposition(|it| !matches!(it.act, Act::Idle(_) | Act::Wait(_)));
        let mut earliest = self.earliest_end;
        for action in &actions[..last.map_or(0, |last| last + 1)] {
            while engine.turns() < action.after_turn && engine.step().is_ok() {}
            let is_applied = engine.follow_tape().unwrap_or(false);
            if is_applied && !matches!(action.act, Act::Idle(_) | Act::Wait(_) | Act::Order { .. }) {
                earliest = earliest.max(engine.now() + self.watch);
            }
            if is_applied && matches!(action.act, Act::Pause(_)) {
                earliest = earliest.max(engine.now() + self.watch_pause);
            }
        }
        (earliest, (engine.now() + self.deadline).max(earliest).min(engine.setup().horizon))
    }
}
