//! Simulates a run, and applies each intervention when it is due.
//!
//! The next turn cannot be predicted, because a queued timer may have been cancelled. The recorder therefore takes
//! the turn, and rewinds if an intervention should have preceded it. An [`Anchor::Near`] is not that exact, so it
//! needs no rewinding, and the caller can take the turns one at a time.

mod chain;

use std::ops::ControlFlow;

use lightcone_course::scenes::RunSpec;
use lightcone_diagram::words::carried;
use lightcone_engine::base::{Duration, MessageId, TrueTime, WallReading};
use lightcone_engine::sim::{Act, Engine, MessageState, Position, Recording, Tape, Trace};
use lightcone_words::say;

use super::tracked::TrackedEvent;
use super::{
    Anchor, Intervention, Schedule, just_before, latest_of, repairs, simultaneous, target_of, time_before,
    turns_at,
};
use crate::state::session::{self, after_turn, message_named};

/// How much later than before an event may happen and still be recognised. This covers the longest timeout of any
/// protocol.
const MAX_SHIFT: Duration = Duration::secs(20);

/// The result of recording a schedule.
pub(crate) struct Recorded {
    pub tape: Tape,
    /// The position after the last new action, with the action as it was applied. `None` if none was applied.
    pub added: Option<(Position, Act)>,
    /// A sentence for each action that could not be applied.
    pub missing: Vec<String>,
}

/// Why a recording has to start again.
enum Retry {
    /// The event of the intervention with this index has not happened.
    NotFound(usize),
    /// The intervention with this index must be applied at an earlier time, after this many turns at that time.
    Earlier(usize, TrueTime, usize),
}

/// The point up to which a changed run is simulated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Goal {
    /// The start of the run, before any turn.
    Start,
    /// The last turn at or before this time.
    Instant(TrueTime),
    /// The end of the run.
    End,
}

/// A run to which a schedule is being applied.
pub(crate) struct Recorder {
    run: Recording,
    /// The interventions that have not been applied, with their indices in the schedule.
    pending: Vec<(usize, Intervention)>,
    /// The turn after which a further action already keeps its time.
    pinned_turn: u64,
    added: Option<(Position, Act)>,
    missing: Vec<String>,
}

impl Schedule {
    /// Simulates `run` with these actions in place of its own. They must be tied [by event](Self::by_event).
    pub(crate) fn record(&self, run: &RunSpec) -> Recorded {
        record(self.clone(), run)
    }

    /// Returns a recorder at the start of `run`, which applies these actions in place of the run's own.
    pub(in crate::state::session) fn start(&self, run: &RunSpec) -> Recorder {
        let mut start = run.clone();
        if self.is_recorded_ahead() {
            let Recorded { tape, missing, .. } = self.record(run);
            start.tape = tape;
            return Recorder { missing, ..Recorder::new(&start, &[]) };
        }
        start.tape = Tape::new(self.preamble.clone()).unwrap_or_default();
        Recorder::new(&start, &self.interventions)
    }

    /// Returns the tape of `run` with these actions. Of those that are tied by time, it has only the ones that are
    /// due by `until` and within `max_turns` turns.
    pub(crate) fn tape_for(&self, run: &RunSpec, until: TrueTime, max_turns: u64) -> Tape {
        if self.is_recorded_ahead() {
            return self.record(run).tape;
        }
        let mut recorder = self.start(run);
        while !recorder.pending.is_empty()
            && recorder.run.position().turn < max_turns
            && recorder.advance(Goal::Instant(until))
        {}
        recorder.run.engine().tape().clone()
    }

    /// Returns whether the whole tape is found before the run is played.
    fn is_recorded_ahead(&self) -> bool {
        !self.interventions.iter().any(|it| matches!(it.anchor, Anchor::Near(_)))
    }
}

fn record(mut schedule: Schedule, run: &RunSpec) -> Recorded {
    let mut start = run.clone();
    start.tape = Tape::new(schedule.preamble).unwrap_or_default();
    let mut missing = Vec::new();
    if schedule.interventions.is_empty() {
        return Recorded { tape: start.tape, added: None, missing };
    }
    // Every retry loosens, removes or fixes the time of one intervention, so the loop ends.
    loop {
        let mut recorder = Recorder::new(&start, &schedule.interventions);
        match recorder.apply_all() {
            ControlFlow::Continue(()) => {
                missing.extend(recorder.missing);
                missing.dedup();
                if schedule.interventions.iter().any(|it| it.chain_start.is_some()) {
                    chain::abridge(&mut missing);
                }
                return Recorded {
                    tape: recorder.run.engine().tape().clone(),
                    added: recorder.added,
                    missing,
                };
            }
            ControlFlow::Break(Retry::Earlier(index, at, turns)) => {
                let intervention = &mut schedule.interventions[index];
                (intervention.at, intervention.anchor) = (at, Anchor::Time(turns));
            }
            ControlFlow::Break(Retry::NotFound(index)) => {
                let intervention = &mut schedule.interventions[index];
                if intervention.loosen() {
                    continue;
                }
                // An action by hand was not chosen at its event, which merely came last before it.
                if intervention.chain_start.is_some() && matches!(intervention.anchor, Anchor::After(_)) {
                    intervention.anchor = Anchor::Time(0);
                } else {
                    missing.push(schedule.interventions.remove(index).explain_absence());
                }
            }
        }
    }
}

impl Recorder {
    fn new(start: &RunSpec, interventions: &[Intervention]) -> Self {
        let mut run = session::record(start);
        while run.follow_tape().unwrap_or(false) {}
        let pending = interventions.iter().cloned().enumerate().collect();
        Self { run, pending, pinned_turn: 0, added: None, missing: Vec::new() }
    }

    /// Applies the actions that are due, and takes one turn. Returns `false` instead if the run has reached `goal`.
    pub(in crate::state::session) fn advance(&mut self, goal: Goal) -> bool {
        while self.run.follow_tape().unwrap_or(false) {}
        self.apply_due();
        let is_there = match (goal, self.run.engine().next_at()) {
            // A run is marked as ended only when a further turn fails, and the next change checks that.
            (Goal::End, _) => false,
            (Goal::Start, _) | (_, None) => true,
            (Goal::Instant(until), Some(next)) => next > until,
        };
        !is_there && self.run.step().is_ok()
    }

    /// Returns the run, and a sentence for each action that could not be applied. Takes back the last turn if it
    /// passed `goal`, which happens when a queued event was cancelled.
    pub(in crate::state::session) fn finish(self, goal: Goal) -> (Recording, Vec<String>) {
        let Self { mut run, pending, mut missing, .. } = self;
        if let Goal::Instant(until) = goal
            && run.engine().now() > until
        {
            let turn = run.position().turn;
            let before = Position { turn: turn.saturating_sub(1), ..after_turn(run.engine(), turn) };
            let _ = run.seek(before);
        }
        for (_, intervention) in pending {
            if intervention.message.is_some() {
                missing.push(intervention.explain_absence());
            } else if let Err(why) = run.engine().check(&intervention.act) {
                missing.push(intervention.explain_failure(&why));
            }
        }
        (run, missing)
    }

    fn apply_due(&mut self) {
        // An action by hand lets time pass, so the others precede it.
        while let Some(place) = self.first_due(false).or_else(|| self.first_due(true)) {
            self.apply(place);
        }
    }

    fn first_due(&mut self, is_by_hand: bool) -> Option<usize> {
        (0..self.pending.len())
            .find(|place| self.pending[*place].1.chain_start.is_some() == is_by_hand && self.is_due(*place))
    }

    fn apply_all(&mut self) -> ControlFlow<Retry> {
        let limit = self.pending.iter().map(|(_, it)| it.at).max().unwrap_or(TrueTime::ZERO) + MAX_SHIFT;
        loop {
            self.apply_due();
            let Some((first, _)) = self.pending.first() else { return ControlFlow::Continue(()) };
            let (first, before) = (*first, self.run.position());
            let has_stepped = self.run.step().is_ok();
            if let Some(place) = self.overdue(has_stepped) {
                self.rewind(before);
                self.apply(place);
            } else if let Some(place) = self.preceding() {
                let at = just_before(self.run.engine().now());
                self.rewind(before);
                if self.run.engine().now() < at {
                    self.pin(at);
                }
                self.apply(place);
            } else if !has_stepped || self.run.engine().now() > limit {
                return ControlFlow::Break(Retry::NotFound(first));
            } else {
                self.check_overtaking()?;
                self.check_arrivals()?;
            }
        }
    }

    /// Returns whether the pending intervention at `place` is a repair whose fault has not happened yet, or an action
    /// by hand whose predecessor has not.
    fn is_waiting(&self, place: usize) -> bool {
        let own = &self.pending[place].1;
        self.pending[..place].iter().any(|(_, earlier)| {
            repairs(&own.act, &earlier.act) || own.chain_start.is_some() && earlier.chain_start.is_some()
        })
    }

    fn is_due(&mut self, place: usize) -> bool {
        let (engine, intervention) = (self.run.engine(), &mut self.pending[place].1);
        let (now, at) = (engine.now(), intervention.due_at());
        let has_come = match &mut intervention.anchor {
            &mut Anchor::Near(turns) => {
                return intervention
                    .retargeted(engine.trace())
                    .is_some_and(|act| is_near(engine, act, at, turns));
            }
            Anchor::Time(turns) => {
                now > at || now == at && turns_at(engine.trace(), at, engine.turns()) >= *turns
            }
            Anchor::After(event) => event.find(engine.trace()).is_some(),
            Anchor::Before(_) | Anchor::Overtaking(_) | Anchor::Arrival => false,
        };
        has_come && !self.is_waiting(place)
    }

    /// Returns the earliest timed intervention that the last step has passed. After a failed step, all are passed.
    fn overdue(&self, has_stepped: bool) -> Option<usize> {
        let now = self.run.engine().now();
        let is_overdue = |place: &usize| {
            let intervention = &self.pending[*place].1;
            let is_passed = !has_stepped || now > intervention.due_at();
            matches!(intervention.anchor, Anchor::Time(_)) && is_passed && !self.is_waiting(*place)
        };
        (0..self.pending.len()).filter(is_overdue).min_by_key(|place| self.pending[*place].1.due_at())
    }

    /// Returns an intervention that must precede an event of the last turn.
    fn preceding(&mut self) -> Option<usize> {
        let trace = self.run.engine().trace();
        self.pending.iter_mut().position(|(_, intervention)| match &mut intervention.anchor {
            Anchor::Before(event) => event.find(trace).is_some(),
            Anchor::Near(_)
            | Anchor::Time(_)
            | Anchor::After(_)
            | Anchor::Overtaking(_)
            | Anchor::Arrival => false,
        })
    }

    /// Asks for a retry if a message has arrived that another one should have overtaken.
    fn check_overtaking(&mut self) -> ControlFlow<Retry> {
        let engine = self.run.engine();
        let trace = engine.trace();
        for place in (0..self.pending.len()).rev() {
            let (index, intervention) = &mut self.pending[place];
            let Anchor::Overtaking(rival) = &mut intervention.anchor else { continue };
            let Some(rival) = rival.find(trace) else { continue };
            let sent = intervention.message.as_mut().and_then(|message| message.find(trace));
            let is_in_flight = intervention.retargeted(trace).is_some_and(|act| engine.check(&act).is_ok());
            if let Some(sent) = sent.filter(|sent| is_in_flight && *sent < rival) {
                let at = time_before(trace.at(rival), latest_of(trace, sent, trace.previous(rival)));
                let turns = turns_at(trace, at, engine.turns().saturating_sub(1));
                return ControlFlow::Break(Retry::Earlier(*index, at, turns));
            }
            let has_arrived = sent.and_then(|sent| trace.first_arrival(trace.message(sent)?)).is_some();
            let (_, intervention) = self.pending.remove(place);
            if !has_arrived {
                self.missing.push(intervention.explain_absence());
            }
        }
        ControlFlow::Continue(())
    }

    /// Asks for a retry if a message has arrived that should first have been delayed or duplicated.
    fn check_arrivals(&mut self) -> ControlFlow<Retry> {
        let trace = self.run.engine().trace();
        for place in (0..self.pending.len()).rev() {
            let (index, intervention) = &mut self.pending[place];
            let sent =
                intervention.message.as_mut().filter(|_| matches!(intervention.anchor, Anchor::Arrival));
            let Some(message) = sent.and_then(|sent| trace.message(sent.find(trace)?)) else { continue };
            if let Some(arrival) = trace.first_arrival(message) {
                return ControlFlow::Break(Retry::Earlier(*index, just_before(trace.at(arrival)), 0));
            }
            if trace.state(message) == MessageState::Lost {
                self.missing.push(explain_refusal(self.run.engine(), message));
                self.pending.remove(place);
            }
        }
        ControlFlow::Continue(())
    }

    fn rewind(&mut self, position: Position) {
        // Cannot fail, because the run has been at this position.
        let _ = self.run.seek(position);
        let length = self.run.engine().trace().len();
        for (_, intervention) in &mut self.pending {
            intervention.tracked().for_each(|event| event.rewind(length));
        }
    }

    fn apply(&mut self, place: usize) {
        let (index, mut intervention) = self.pending.remove(place);
        if intervention.chain_start.is_some() {
            return self.apply_by_hand(intervention);
        }
        if matches!(intervention.anchor, Anchor::Time(_)) {
            self.pin(intervention.at);
        }
        let engine = self.run.engine();
        let Some(mut act) = intervention.retargeted(engine.trace()) else {
            return self.missing.push(intervention.explain_absence());
        };
        if matches!(intervention.anchor, Anchor::Near(_)) {
            return self
                .missing
                .extend(self.run.act(&act).err().map(|why| intervention.explain_failure(&why)));
        }
        if matches!(intervention.anchor, Anchor::After(_)) && skips_queue(engine, &act) {
            intervention.anchor = Anchor::Arrival;
            return self.pending.insert(place, (index, intervention));
        }
        intervention.keep_clock_offset(&mut act, engine.now());
        let message = target_of(&mut act).and_then(|name| message_named(engine.trace(), *name));
        if let Some(message) = message.filter(|_| engine.check(&act).is_err()) {
            return self.missing.push(explain_refusal(engine, message));
        }
        self.record_act(&intervention, act);
    }

    /// Applies `act` for `intervention`, or notes why that is impossible.
    fn record_act(&mut self, intervention: &Intervention, act: Act) {
        match self.run.act(&act) {
            Ok(()) if intervention.index.is_none() => self.added = Some((self.run.position(), act)),
            Ok(()) => {}
            Err(_) if intervention.index.is_some() && changes_status(&act) => {}
            Err(why) if intervention.index.is_none() => {
                self.missing.push(say!("update.that-cannot-be-done", why));
            }
            Err(why) => self.missing.push(intervention.explain_failure(&why)),
        }
    }

    /// Advances to the time `at`, and records that the next action keeps its time.
    fn pin(&mut self, at: TrueTime) {
        let engine = self.run.engine();
        let (now, turn) = (engine.now(), engine.turns());
        if now >= at && turn == self.pinned_turn {
            return;
        }
        let at = at.max(now);
        // An idle turn would follow the other turns at this time. The action then precedes them without one.
        let has_more_now = engine.next_at().is_some_and(|next| next <= at);
        if self.run.act(&Act::Idle(at)).is_ok() && (now < at || !has_more_now) {
            let _ = self.run.step();
        }
        self.pinned_turn = self.run.engine().turns();
    }
}

/// Returns whether `act` is due, if it is tied to the time `at` and follows `turns` turns at that time.
fn is_near(engine: &Engine, mut act: Act, at: TrueTime, turns: usize) -> bool {
    let (now, next) = (engine.now(), engine.next_at());
    let has_come = now > at
        || next.is_none_or(|next| next > at)
        || now == at && simultaneous(engine.trace(), at, engine.turns()).count() >= turns;
    let Some(&mut name) = target_of(&mut act) else {
        // An idle turn is queued at once, since the next turn may pass its time.
        return has_come || matches!(act, Act::Idle(_));
    };
    let arrives_next = || {
        let flights = engine.in_flight();
        let flight = flights.iter().find(|flight| flight.name == name);
        flight
            .zip(next)
            .is_some_and(|(flight, next)| flight.is_last_hop && flight.remaining <= next.since(now))
    };
    // If the check fails, the message may still be sent later.
    engine.check(&act).is_ok() && (has_come || arrives_next())
}

/// Says why an action on `message` cannot be applied. The engine's own refusal uses internal names.
fn explain_refusal(engine: &Engine, message: MessageId) -> String {
    let label = carried(engine, message);
    match engine.trace().state(message) {
        _ if label.is_empty() => say!("edits.unlabelled-gone").to_owned(),
        MessageState::Lost => say!("edits.already-lost", label),
        MessageState::InFlight | MessageState::Arrived => say!("edits.not-in-flight", label),
    }
}

/// Returns whether `act` would take its message out of a link's queue, and thus make it arrive earlier.
fn skips_queue(engine: &Engine, act: &Act) -> bool {
    let (Act::Delay(name, _) | Act::Duplicate(name)) = act else { return false };
    engine.in_flight().iter().any(|flight| flight.name == *name && flight.held_by.is_some())
}

/// Returns whether `act` crashes, pauses or repairs. Such an action fails only if it has become redundant.
const fn changes_status(act: &Act) -> bool {
    use Act::{Crash, Heal, Join, Pause, Restart, Resume};
    matches!(act, Crash(_) | Restart(_) | Pause(_) | Resume(_) | Join { .. } | Heal { .. })
}

impl Intervention {
    /// Returns the time for which an [`Anchor::Time`] waits.
    fn due_at(&self) -> TrueTime {
        self.chain_start.unwrap_or(self.at)
    }

    /// Adjusts `act` so that a clock that it sets at the time `now` gets the same offset from true time as before.
    const fn keep_clock_offset(&self, act: &mut Act, now: TrueTime) {
        if let Act::SetClock(_, reading) = act {
            *reading = WallReading(reading.0 + now.0 as i64 - self.at.0 as i64);
        }
    }

    fn tracked(&mut self) -> impl Iterator<Item = &mut TrackedEvent> {
        let anchor = match &mut self.anchor {
            Anchor::After(event) | Anchor::Before(event) | Anchor::Overtaking(event) => Some(event),
            Anchor::Near(_) | Anchor::Time(_) | Anchor::Arrival => None,
        };
        self.message.iter_mut().chain(anchor)
    }

    /// Describes the intervention's events more loosely. Returns `false` if that is not possible.
    fn loosen(&mut self) -> bool {
        self.tracked().map(TrackedEvent::loosen).filter(|is_looser| *is_looser).count() > 0
    }

    /// Returns the action with the name that its message has in `trace`, or `None` if that has not been sent.
    fn retargeted(&mut self, trace: &Trace) -> Option<Act> {
        let mut act = self.act.clone();
        if let (Some(name), Some(sent)) = (target_of(&mut act), &mut self.message) {
            *name = trace.message_ref(trace.message(sent.find(trace)?)?, name.copy);
        }
        Some(act)
    }

    fn explain_failure(&self, why: &str) -> String {
        say!("whole.what-you-did-at", at = self.at.since_epoch(), why)
    }

    fn explain_absence(self) -> String {
        match (self.notice, self.message) {
            (Some(notice), _) => notice,
            (None, Some(sent)) if !sent.label.is_empty() => say!("network.move-undone", label = sent.label),
            (None, _) => say!("edits.undone-at", at = self.at.since_epoch()),
        }
    }
}
