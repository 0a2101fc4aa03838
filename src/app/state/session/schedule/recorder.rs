//! Simulates a run, and applies each intervention when it is due.
//!
//! The next turn cannot be predicted, because a queued timer may have been cancelled. The recorder therefore takes
//! the turn, and rewinds if an intervention should have preceded it. An [`Anchor::Near`] is not that exact, so it
//! needs no rewinding, and the caller can take the turns one at a time.

mod chain;

use std::ops::ControlFlow;

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, MessageId, TrueTime, WallReading};
use lightcone_engine::sim::{Act, Engine, MessageState, Position, Recording, Tape, Trace};
use lightcone_words::say;

use super::inactive::InactiveAction;
use super::nodes::names_absent_node;
use super::notice::{Obstacle, abridge};
use super::tracked::TrackedEvent;
use super::{
    Anchor, Intervention, Schedule, changes_status, just_before, latest_of, repairs, simultaneous, target_of,
    time_before, turns_at,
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
    /// The sentences about the actions that could not be applied, or that have lost their event.
    pub missing: Vec<String>,
    pub(super) inactive: Vec<InactiveAction>,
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
    /// The index of each intervention that was applied, and the length of the tape after it.
    applied: Vec<(usize, usize)>,
    /// The index of each intervention that could not be applied, and the reason.
    unapplied: Vec<(usize, Obstacle)>,
    /// The sentences for the caller of [`Self::finish`].
    missing: Vec<String>,
}

impl Schedule {
    /// Simulates `run` with these actions in place of its own. They must be tied [by event](Self::by_event).
    pub(crate) fn record(&self, run: &RunSpec) -> Recorded {
        self.record_all(run, &[], false)
    }

    /// Like [`Self::record`], but does not mention the actions that are `known` to be inactive. A crash, pause or repair
    /// that has become redundant is inactive if `keeps_redundant` is set, and is otherwise part of the user's edit.
    pub(super) fn record_all(
        &self,
        run: &RunSpec,
        known: &[InactiveAction],
        keeps_redundant: bool,
    ) -> Recorded {
        let mut start = run.clone();
        start.tape = Tape::new(self.preamble.clone()).unwrap_or_default();
        if self.interventions.is_empty() {
            return Recorded { tape: start.tape, added: None, missing: Vec::new(), inactive: Vec::new() };
        }
        let (recorder, retimed) = record(self.interventions.clone(), &start);
        let (mut missing, mut timed, mut inactive) = (Vec::new(), Vec::new(), Vec::new());
        for (index, own) in self.interventions.iter().enumerate() {
            let Some((_, obstacle)) = recorder.unapplied.iter().find(|it| it.0 == index) else {
                timed.extend(retimed.contains(&index).then(|| own.explain_time()));
                continue;
            };
            if !keeps_redundant && own.index.is_some() && changes_status(&own.act) {
                continue;
            }
            if !known.iter().any(|it| it.is(own)) || own.is_new() {
                missing.push(own.explain(obstacle));
            }
            if !own.is_new() {
                let earlier = recorder.applied.iter().filter(|it| it.0 < index);
                inactive.push(InactiveAction {
                    intervention: own.clone(),
                    follows: earlier.map(|it| it.1).max().unwrap_or(0),
                    is_suffered: matches!((&own.act, obstacle), (Act::Drop(_), Obstacle::Lost)),
                });
            }
        }
        abridge(&mut missing);
        missing.append(&mut timed);
        Recorded { tape: recorder.run.engine().tape().clone(), added: recorder.added, missing, inactive }
    }

    /// Returns a recorder at the start of `run`, which applies these actions in place of the run's own. They must be
    /// tied [by time](Self::by_time).
    pub(in crate::state::session) fn start(&self, run: &RunSpec) -> Recorder {
        let mut start = run.clone();
        start.tape = Tape::new(self.preamble.clone()).unwrap_or_default();
        Recorder::new(&start, self.interventions.iter().cloned().enumerate().collect())
    }

    /// Returns the tape of `run` with these actions, which must be tied by time. It has only those that are
    /// due by `until` and within `max_turns` turns.
    pub(crate) fn tape_for(&self, run: &RunSpec, until: TrueTime, max_turns: u64) -> Tape {
        let mut recorder = self.start(run);
        while !recorder.pending.is_empty()
            && recorder.run.position().turn < max_turns
            && recorder.advance(Goal::Instant(until))
        {}
        recorder.run.engine().tape().clone()
    }
}

/// Applies `interventions` to `start`. Also returns the indices of those that keep their time for want of their event.
fn record(interventions: Vec<Intervention>, start: &RunSpec) -> (Recorder, Vec<usize>) {
    let mut pending = Vec::from_iter(interventions.into_iter().enumerate());
    let absent = pending.extract_if(.., |(_, it)| names_absent_node(&it.act));
    let mut unapplied = Vec::from_iter(absent.map(|(index, _)| (index, Obstacle::NoNode)));
    let mut retimed = Vec::new();
    // Every retry loosens, leaves out or fixes the time of one intervention, so the loop ends.
    loop {
        let mut recorder = Recorder::new(start, pending.clone());
        let ControlFlow::Break(retry) = recorder.apply_all() else {
            recorder.unapplied.append(&mut unapplied);
            return (recorder, retimed);
        };
        let (Retry::Earlier(index, ..) | Retry::NotFound(index)) = retry;
        let place = pending.partition_point(|it| it.0 < index);
        let intervention = &mut pending[place].1;
        if let Retry::Earlier(_, at, turns) = retry {
            (intervention.at, intervention.anchor) = (at, Anchor::Time(turns));
        } else if !intervention.loosen() {
            let is_on_dot = matches!(intervention.anchor, Anchor::After(_) | Anchor::Before(_));
            // An action by hand was not chosen at its event, which merely came last before it.
            let is_by_hand = intervention.chain_start.is_some();
            if is_on_dot && (is_by_hand || intervention.message.is_none()) {
                intervention.anchor = Anchor::Time(0);
                retimed.extend((!is_by_hand).then_some(index));
            } else {
                let is_overtaking = matches!(intervention.anchor, Anchor::Overtaking(_));
                unapplied.push((index, if is_overtaking { Obstacle::NoRival } else { Obstacle::Unsent }));
                pending.remove(place);
            }
        }
    }
}

impl Recorder {
    fn new(start: &RunSpec, pending: Vec<(usize, Intervention)>) -> Self {
        let mut run = session::record(start);
        while run.follow_tape().unwrap_or(false) {}
        let (applied, unapplied, missing) = (Vec::new(), Vec::new(), Vec::new());
        Self { run, pending, pinned_turn: 0, added: None, applied, unapplied, missing }
    }

    /// Returns a recorder that only follows the tape of `run`, and reports the sentences `missing` at its end.
    pub(in crate::state::session) fn replaying(run: &RunSpec, missing: Vec<String>) -> Self {
        Self { missing, ..Self::new(run, Vec::new()) }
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
        let mut limit = TrueTime::ZERO;
        loop {
            self.apply_due();
            // A repair may have been postponed.
            limit = self.pending.iter().map(|(_, it)| it.at + MAX_SHIFT).fold(limit, TrueTime::max);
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

    /// Returns whether the pending intervention at `place` must follow another pending one. Faults alternate with
    /// their repairs, and actions by hand keep their order.
    fn is_waiting(&self, place: usize) -> bool {
        let own = &self.pending[place].1;
        self.pending[..place].iter().any(|(_, earlier)| {
            repairs(&own.act, &earlier.act)
                || repairs(&earlier.act, &own.act)
                || own.chain_start.is_some() && earlier.chain_start.is_some()
        })
    }

    fn is_due(&mut self, place: usize) -> bool {
        let (engine, intervention) = (self.run.engine(), &mut self.pending[place].1);
        let (now, at, is_inactive) = (engine.now(), intervention.due_at(), intervention.is_inactive);
        let has_come = match &mut intervention.anchor {
            &mut Anchor::Near(turns) => {
                return intervention
                    .retargeted(engine.trace())
                    .is_some_and(|act| is_near(engine, act, at, turns));
            }
            Anchor::Time(turns) => {
                now > at || now == at && turns_at(engine.trace(), at, engine.turns()) >= *turns
            }
            // A later action extends the search, but must not wake an inactive one.
            Anchor::After(_) if is_inactive && now > at + MAX_SHIFT => false,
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
            let obstacle = match sent.and_then(|sent| trace.message(sent)) {
                Some(message) if trace.state(message) == MessageState::Lost => Obstacle::Lost,
                Some(_) => Obstacle::NoRival,
                None => Obstacle::Unsent,
            };
            self.unapplied.push((self.pending.remove(place).0, obstacle));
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
                self.unapplied.push((self.pending.remove(place).0, Obstacle::Lost));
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
            return self.apply_by_hand(index, intervention);
        }
        if matches!(intervention.anchor, Anchor::Time(_)) {
            self.pin(intervention.at);
        }
        let engine = self.run.engine();
        let Some(mut act) = intervention.retargeted(engine.trace()) else {
            return self.unapplied.push((index, Obstacle::Unsent));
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
            return self.unapplied.push((index, obstacle_to(engine, message)));
        }
        self.record_act(index, &intervention, act);
    }

    /// Applies `act` for the `intervention` with this `index`, or notes why that is impossible.
    fn record_act(&mut self, index: usize, intervention: &Intervention, act: Act) {
        if let Err(why) = self.run.act(&act) {
            return self.unapplied.push((index, Obstacle::Refused(why)));
        }
        let position = self.run.position();
        self.applied.push((index, position.actions));
        self.postpone_repair(intervention);
        if intervention.is_new() {
            if matches!(act, Act::Order { .. }) {
                for (_, other) in &mut self.pending {
                    other.tracked().for_each(|event| event.ignored = Some(position.actions - 1));
                }
            }
            self.added = Some((position, act));
        }
    }

    /// Makes `fault` last as long as it did before, if it has moved past its repair and would otherwise end at once.
    fn postpone_repair(&mut self, fault: &Intervention) {
        let Some(place) = self.pending.iter().position(|(_, it)| repairs(&it.act, &fault.act)) else {
            return;
        };
        let (at, is_by_hand) = (self.pending[place].1.at, self.pending[place].1.chain_start.is_some());
        let now = self.run.engine().now();
        let is_timed = matches!(self.pending[place].1.anchor, Anchor::Time(_));
        if at > fault.at && !is_by_hand && (is_timed && at <= now || self.is_due(place)) {
            let repair = &mut self.pending[place].1;
            (repair.at, repair.anchor) = (now + at.since(fault.at), Anchor::Time(0));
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

/// Returns why an action on `message` cannot be applied. The engine's own refusal uses internal names.
fn obstacle_to(engine: &Engine, message: MessageId) -> Obstacle {
    if engine.trace().state(message) == MessageState::Lost { Obstacle::Lost } else { Obstacle::Arrived }
}

/// Returns whether `act` would take its message out of a link's queue, and thus make it arrive earlier.
fn skips_queue(engine: &Engine, act: &Act) -> bool {
    let (Act::Delay(name, _) | Act::Duplicate(name)) = act else { return false };
    engine.in_flight().iter().any(|flight| flight.name == *name && flight.held_by.is_some())
}

impl Intervention {
    /// Returns the time for which an [`Anchor::Time`] waits.
    fn due_at(&self) -> TrueTime {
        self.chain_start.unwrap_or(self.at)
    }

    /// Adjusts `act` so that a clock that it sets at the time `now` gets the same offset from true time as before.
    const fn keep_clock_offset(&self, act: &mut Act, now: TrueTime) {
        if let Act::SetClock(_, reading) = act {
            *reading = WallReading(reading.0.saturating_add(now.0 as i64 - self.at.0 as i64));
        }
    }

    /// Describes the intervention's events more loosely. Returns `false` if that is not possible.
    fn loosen(&mut self) -> bool {
        // The user chose the very message that is delivered by hand.
        if self.chain_start.is_some() {
            return self.anchor.event().is_some_and(TrackedEvent::loosen);
        }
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
        match self.message {
            Some(sent) if !sent.label.is_empty() => say!("network.move-undone", label = sent.label),
            _ => say!("edits.undone-at", at = self.at.since_epoch()),
        }
    }
}
