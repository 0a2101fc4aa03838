//! Runs the session again from its start with other settings.
//!
//! The new run replaces the former one when it reaches the instant that was shown; the former one stays as a ghost until
//! the next change. Acts by hand are repeated where their targets still exist.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Engine, FaultKind, MessageRef, Position, Recording, Settings, Trace};
use lightcone_faults as faults;
use lightcone_words::say;

use super::{Session, after_turn, record};
use crate::titles;

/// What was changed, for the words about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Change {
    /// What it says.
    pub says: String,
    /// The fault whose assumption or dial was changed; `None` for the scene's own dials, or for several at once.
    pub fault: Option<&'static str>,
    /// The dial, if it was one: turned several times in a row it is one change.
    pub dial: Option<String>,
}

/// A run that is being made again.
pub(crate) struct Rerun {
    run: Recording,
    spec: RunSpec,
    until: Goal,
    again: Vec<Again>,
    missing: Vec<String>,
    change: Change,
}

/// How far it is to come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Goal {
    /// Nothing has happened yet.
    Start,
    /// All that has happened at this instant.
    Instant(TrueTime),
    /// To its end, since the former run stood at its own.
    End,
}

/// Something that was done by hand, and when.
struct Again {
    act: Act,
    at: TrueTime,
    /// How many turns there had been at that instant.
    turns: u64,
}

/// What came of a rerun.
pub(crate) struct Outcome {
    /// What was changed.
    pub change: Change,
    /// Whether the run went as the former one did.
    pub is_same: bool,
    /// Whether it only turned the last change's dial further.
    pub is_same_dial: bool,
    /// A sentence for each act that could not be repeated.
    pub missing: Vec<String>,
}

impl Session {
    pub(crate) fn is_rerunning(&self) -> bool {
        self.rerun.is_some()
    }

    /// The settings of the rerun if there is one, and else those in force.
    pub(crate) fn wanted_settings(&self) -> &Settings {
        self.rerun.as_ref().map_or(&self.spec, |rerun| &rerun.spec).settings()
    }

    /// Begins to run `spec` up to the instant that is `shown`.
    pub(crate) fn begin_rerun(&mut self, mut spec: RunSpec, shown: TrueTime, change: Change) {
        let until = match self.position() {
            _ if self.is_over() || self.engine().halt().is_some() => Goal::End,
            Position { turn: 0, .. } => Goal::Start,
            _ => Goal::Instant(shown),
        };
        spec.tape = self.engine().tape().treason();
        let (run, again) = (record(&spec), self.done_by_hand(&change));
        self.rerun = Some(Rerun { run, spec, until, again, missing: Vec::new(), change });
    }

    /// Has the rerun do `act` to a message as soon as it is sent, instead of losing or delaying it as before.
    pub(crate) fn replace_acts(&mut self, name: MessageRef, act: Option<Act>) {
        let Some(rerun) = &mut self.rerun else { return };
        rerun.again.retain(|again| !matches!(again.act, Act::Drop(own) | Act::Delay(own, _) if own == name));
        rerun.again.extend(act.map(|act| Again { act, at: TrueTime::ZERO, turns: 0 }));
    }

    /// Takes at most so many turns of the rerun. Returns whether it has reached its goal.
    pub(crate) fn advance_rerun(&mut self, max_turns: u32) -> bool {
        self.rerun.as_mut().is_some_and(|rerun| !(0..max_turns).all(|_| rerun.advance()))
    }

    /// Drops the rerun and the ghost.
    pub(crate) fn cancel_rerun(&mut self) {
        self.rerun = None;
        self.ghost = None;
    }

    /// The next turn of a dial is a change of its own, with its own branch and ghost.
    pub(crate) fn release_dial(&mut self) {
        self.turned = None;
    }

    /// Replaces the run by the rerun, as far as that has come.
    pub(crate) fn finish_rerun(&mut self) -> Option<Outcome> {
        let mut rerun = self.rerun.take()?;
        rerun.finish();
        let Rerun { run, spec, missing, change, until, .. } = rerun;
        self.instant = match until {
            Goal::Instant(until) => until,
            Goal::Start | Goal::End => TrueTime::ZERO,
        };
        let is_same = is_same(run.engine().trace(), self.trace());
        let is_same_dial = change.dial.is_some() && self.turned == change.dial;
        self.turned.clone_from(&change.dial);
        self.spec = spec;
        self.spec.tape = run.engine().tape().clone();
        self.history.made_again(self.spec.settings().clone(), self.spec.tape.clone(), is_same_dial);
        let former = self.replace_run(run);
        if !is_same_dial {
            self.ghost = (!is_same).then_some(former);
        }
        Some(Outcome { change, is_same, is_same_dial, missing })
    }

    /// What was done by hand up to here, but for what the change replaces.
    fn done_by_hand(&self, change: &Change) -> Vec<Again> {
        let trace = self.trace();
        let done = &self.engine().tape().actions()[..self.position().actions];
        let is_replaced = |act: &Act| match act {
            Act::Assume { fault, .. } => change.fault == Some(fault) && change.dial.is_none(),
            Act::Turn { fault, dial, .. } => change.dial.as_deref() == Some(&format!("{fault}.{dial}")),
            _ => act.is_treason(),
        };
        let again = |action: &lightcone_engine::sim::Action| {
            let at = trace.turn_at(action.after_turn);
            let earlier = (0..action.after_turn).rev().take_while(|turn| trace.turn_at(*turn) == at);
            let turns = if action.after_turn == 0 { 0 } else { 1 + earlier.filter(|turn| *turn > 0).count() };
            Again { act: action.act.clone(), at, turns: turns as u64 }
        };
        done.iter().filter(|action| !is_replaced(&action.act)).map(again).collect()
    }

    /// Why a change makes no difference, if the run has begun.
    pub(crate) fn why_same(&self, change: &Change) -> Option<String> {
        let entry = change.fault.and_then(faults::find);
        let is_held =
            entry.and_then(|entry| self.engine().fault(entry.id)).is_some_and(|(is_held, _)| is_held);
        if let Some(entry) = entry.filter(|_| is_held && change.dial.is_some()) {
            return Some(say!("whole.it-has-no-effect", assumption = titles::fault(entry)));
        }
        if self.trace().is_empty() {
            return None;
        }
        let Some(entry) = entry else {
            return Some(say!("whole.up-to-here-that").to_owned());
        };
        let messages = self.trace().messages();
        Some(match (is_held, entry.kind) {
            (true, _) => say!("whole.up-to-here-that-2").to_owned(),
            (false, FaultKind::Fallacy) if messages == 0 => say!("whole.up-to-here-that-3").to_owned(),
            (false, FaultKind::Fallacy) => say!("whole.up-to-here-that-4", messages),
            (false, FaultKind::Hazard) => say!("whole.up-to-here-that-5").to_owned(),
        })
    }
}

/// Whether two runs went alike. Most that did not are told apart without hashing them.
fn is_same(one: &Trace, other: &Trace) -> bool {
    (one.len(), one.messages()) == (other.len(), other.messages())
        && one.events().all(|event| (one.at(event), one.kind(event)) == (other.at(event), other.kind(event)))
        && one.hash() == other.hash()
}

impl Rerun {
    /// Takes a turn, after what was done by hand before it. Says whether there is more to do.
    fn advance(&mut self) -> bool {
        self.do_again();
        let next = self.run.engine().next_at();
        let is_there = match (self.until, next) {
            // Only the attempt at a further turn ends the run, and the next change asks whether it has ended.
            (Goal::End, _) => false,
            (Goal::Start, _) | (_, None) => true,
            (Goal::Instant(until), Some(next)) => next > until,
        };
        !is_there && self.run.step().is_ok()
    }

    /// Does by hand what was done here, or before something that can't be stopped any more.
    fn do_again(&mut self) {
        if self.again.is_empty() {
            return;
        }
        for again in std::mem::take(&mut self.again) {
            if !again.is_due(self.run.engine()) {
                self.again.push(again);
            } else if let Err(why) = self.run.act(&again.act) {
                self.missing.push(say!("whole.what-you-did-at", at = again.at.since_epoch(), why));
            }
        }
    }

    /// The run has come to where it should. A turn may have led beyond: what was due before it had been called off.
    fn finish(&mut self) {
        if let Goal::Instant(until) = self.until
            && self.run.engine().now() > until
        {
            let turn = self.run.position().turn;
            let before = Position { turn: turn.saturating_sub(1), ..after_turn(self.run.engine(), turn) };
            let _ = self.run.seek(before);
        }
        for again in std::mem::take(&mut self.again) {
            let Err(why) = self.run.engine().check(&again.act) else { continue };
            self.missing.push(say!("whole.what-you-did-at", at = again.at.since_epoch(), why));
        }
    }
}

impl Again {
    /// Whether it is to be done now: at the same instant, after as many turns; and with a message before it arrives.
    fn is_due(&self, engine: &Engine) -> bool {
        let (now, next) = (engine.now(), engine.next_at());
        let here = (0..=engine.turns()).rev().take_while(|turn| engine.trace().turn_at(*turn) == self.at);
        let has_come = now > self.at
            || next.is_none_or(|next| next > self.at)
            || now == self.at && here.filter(|turn| *turn > 0).count() as u64 >= self.turns;
        // An empty turn is added at once, since the next step may pass its instant.
        let Some(name) = self.message() else { return has_come || matches!(self.act, Act::Idle(_)) };
        if engine.check(&self.act).is_err() {
            // It may still be sent.
            return false;
        }
        let arrives_next = || {
            let flights = engine.in_flight();
            let flight = flights.iter().find(|flight| flight.name == name);
            flight
                .zip(next)
                .is_some_and(|(flight, next)| flight.is_last_hop && flight.remaining <= next.since(now))
        };
        has_come || arrives_next()
    }

    /// The message that it was done to.
    const fn message(&self) -> Option<MessageRef> {
        match &self.act {
            Act::Deliver(name)
            | Act::Drop(name)
            | Act::Duplicate(name)
            | Act::Delay(name, _)
            | Act::Choose(name) => Some(*name),
            _ => None,
        }
    }
}
