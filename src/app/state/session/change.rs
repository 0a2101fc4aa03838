//! Replaces the session's run after a change to its settings or actions.
//!
//! The new run is simulated from the start, and replaces the old one when it reaches the displayed time. The old one
//! remains as a faint *ghost* until the next change.

use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, FaultKind, Position, Settings, Trace};
use lightcone_faults as faults;
use lightcone_words::say;

use super::Session;
use super::schedule::{Goal, Recorder, Schedule};
use crate::state::titles;

/// A description of the change that caused a rerun.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Change {
    /// The status message that describes the change.
    pub says: String,
    /// The ID of the fault whose switch or dial was changed. `None` for a scene dial, or for several changes
    /// at once.
    pub fault: Option<&'static str>,
    /// The name of the changed dial, if any. Consecutive adjustments of one dial share a branch of the history.
    pub dial: Option<String>,
}

impl Change {
    /// Returns `schedule` without the actions that this change replaces.
    pub(crate) fn prune(&self, mut schedule: Schedule) -> Schedule {
        schedule.interventions.retain(|it| !self.supersedes(&it.act));
        schedule
    }

    /// Returns whether this change replaces `act`, a recorded change to the same switch or dial.
    pub(crate) fn supersedes(&self, act: &Act) -> bool {
        match act {
            Act::Assume { fault, .. } => self.fault == Some(fault) && self.dial.is_none(),
            Act::Turn { fault, dial, .. } => self.dial.as_deref() == Some(&format!("{fault}.{dial}")),
            _ => false,
        }
    }
}

/// A run that is being recomputed after a change.
pub(super) struct PendingRun {
    recorder: Recorder,
    spec: RunSpec,
    until: Goal,
    change: Change,
}

/// The result of a finished rerun.
pub(crate) struct RerunResult {
    /// The change that caused the rerun.
    pub change: Change,
    /// Whether the new run is identical to the previous one.
    pub is_same: bool,
    /// An explanation for each user action that could not be repeated in the new run.
    pub missing: Vec<String>,
}

impl Session {
    pub(crate) fn is_rerunning(&self) -> bool {
        self.rerun.is_some()
    }

    /// Returns the settings of the pending rerun, or else the current settings.
    pub(crate) fn wanted_settings(&self) -> &Settings {
        self.rerun.as_ref().map_or(&self.spec, |rerun| &rerun.spec).settings()
    }

    /// Returns the actions that have happened so far, each tied to its time.
    pub(crate) fn timed_schedule(&self) -> Schedule {
        Schedule::by_time(self.trace(), self.engine().tape(), self.position().actions)
    }

    /// Starts a rerun of `spec` with the actions of `schedule`, up to the displayed time `shown`.
    pub(crate) fn begin_rerun(
        &mut self,
        spec: RunSpec,
        schedule: &Schedule,
        shown: TrueTime,
        change: Change,
    ) {
        self.rerun =
            Some(PendingRun { recorder: schedule.start(&spec), spec, until: self.goal(shown), change });
    }

    /// Like [`Self::begin_rerun`], for a run that already has its actions. `notices` are the sentences about those.
    pub(crate) fn begin_replay(
        &mut self,
        spec: RunSpec,
        notices: Vec<String>,
        shown: TrueTime,
        change: Change,
    ) {
        let recorder = Recorder::replaying(&spec, notices);
        self.rerun = Some(PendingRun { recorder, spec, until: self.goal(shown), change });
    }

    fn goal(&self, shown: TrueTime) -> Goal {
        match self.position() {
            _ if self.is_over() || self.engine().halt().is_some() => Goal::End,
            Position { turn: 0, .. } => Goal::Start,
            _ => Goal::Instant(shown),
        }
    }

    /// Advances the rerun by at most `max_turns` turns. Returns whether it has reached its stopping point.
    pub(crate) fn advance_rerun(&mut self, max_turns: u32) -> bool {
        self.rerun.as_mut().is_some_and(|rerun| !(0..max_turns).all(|_| rerun.recorder.advance(rerun.until)))
    }

    /// Discards the pending rerun and the faint copy of the previous run.
    pub(crate) fn cancel_rerun(&mut self) {
        self.rerun = None;
        self.ghost = None;
    }

    /// Ends a series of adjustments to one setting. The next adjustment then starts a new history
    /// branch, and is drawn in comparison with the current run.
    pub(crate) fn end_setting_adjustment(&mut self) {
        self.last_dial = None;
    }

    /// Returns whether the pending rerun adjusts the same dial as the previous change.
    pub(crate) fn adjusts_same_dial(&self) -> bool {
        self.last_dial.is_some() && self.rerun.as_ref().is_some_and(|it| it.change.dial == self.last_dial)
    }

    /// Replaces the current run with the pending rerun, however far that has progressed.
    pub(crate) fn finish_rerun(&mut self) -> Option<RerunResult> {
        let is_same_dial = self.adjusts_same_dial();
        let PendingRun { recorder, spec, until, change } = self.rerun.take()?;
        let (run, missing) = recorder.finish(until);
        self.instant = match until {
            Goal::Instant(until) => until,
            Goal::Start | Goal::End => TrueTime::ZERO,
        };
        let is_same = is_same(run.engine().trace(), self.trace());
        self.last_dial.clone_from(&change.dial);
        self.spec = spec;
        self.spec.tape = run.engine().tape().clone();
        self.history.made_again(self.spec.settings().clone(), self.spec.tape.clone(), is_same_dial);
        let former = self.replace_run(run);
        if !is_same_dial {
            self.ghost = (!is_same).then_some(former);
        }
        Some(RerunResult { change, is_same, missing })
    }

    /// Explains why `change` made no difference to the run. May return `None` if the run has not begun.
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
            (false, FaultKind::Fallacy) if messages == 1 => say!("whole.only-message-unaffected").to_owned(),
            (false, FaultKind::Fallacy) => say!("whole.up-to-here-that-4", messages),
            (false, FaultKind::Hazard) => say!("whole.up-to-here-that-5").to_owned(),
        })
    }
}

/// Returns whether two traces are identical. Cheap checks come first, so most differing traces are not
/// hashed.
fn is_same(one: &Trace, other: &Trace) -> bool {
    (one.len(), one.messages()) == (other.len(), other.messages())
        && one.events().all(|event| (one.at(event), one.kind(event)) == (other.at(event), other.kind(event)))
        && one.hash() == other.hash()
}
