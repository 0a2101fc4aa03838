//! A seekable run, with its branches and the data derived from its trace.
//!
//! Every method that moves the recording also updates the causal order, the history and the claim verdicts.

mod card_rows;
mod change;
pub(crate) mod counterexample;
pub(crate) mod displaced;
pub(crate) mod history;
pub(crate) mod playback;
pub(crate) mod revision;
pub(crate) mod schedule;
mod selection;
pub(crate) mod until;

use std::cell::{OnceCell, Ref, RefCell};
use std::sync::Arc;

use lightcone_analysis::{Causality, Stamps};
use lightcone_course::scenes::{Finding, Notes, RunSpec};
use lightcone_engine::base::{MessageId, TrueTime};
use lightcone_engine::sim::{Act, Ended, Engine, MessageRef, Position, Recording, Settings, Tape, Trace};

use self::change::PendingRun;
pub(crate) use self::change::{Change, RerunResult};
pub use self::revision::Revision;
pub(crate) use self::selection::StableSelection;
use crate::Counterexample;
use crate::state::session::card_rows::CardRows;
use crate::state::session::history::{BranchId, History, Meeting};

/// A seekable run with its history of branches.
pub(crate) struct Session {
    /// The run's specification. Its recorded actions (tape) are not kept up to date, so use
    /// [`Session::current_spec`] if they matter.
    spec: RunSpec,
    run: Recording,
    revision: Revision,
    history: History,
    causality: Causality,
    /// The events' timestamps, computed on demand.
    stamps: RefCell<Stamps>,
    findings: OnceCell<Vec<Finding>>,
    /// The last results of checking the scene's correctness claims, from earlier in this run. Used as a
    /// fallback until they are recomputed.
    earlier_findings: Vec<Finding>,
    /// The cached result of checking whether the run is a counterexample, keyed by the run's recorded
    /// actions.
    counterexample: OnceCell<(Tape, Option<Counterexample>)>,
    /// The cached choice of state fields to display for a program's nodes, keyed by the run's recorded
    /// actions.
    card_rows: OnceCell<(Tape, CardRows)>,
    /// The run before the last settings change, which is drawn faintly for comparison.
    ghost: Option<(Trace, Causality)>,
    /// The rerun with changed settings that is in progress, if any.
    rerun: Option<PendingRun>,
    /// The time to display while the run is paused, which may lie between two turns.
    instant: TrueTime,
    /// The name of the dial that was adjusted last, if nothing else has happened since.
    last_dial: Option<String>,
    /// The undo record for the last preset, as (settings with the preset, settings before it).
    before_preset: Option<(Settings, Settings)>,
}

/// Creates a recording at the start of the run `spec`.
pub(crate) fn record(spec: &RunSpec) -> Recording {
    Recording::with_tape(Arc::new(spec.setup()), spec.tape.clone())
}

/// Returns the playback position just after engine step number `turn`, before any user actions that follow
/// that step.
pub(crate) fn after_turn(engine: &Engine, turn: u64) -> Position {
    Position { turn, actions: engine.tape().actions().partition_point(|action| action.after_turn < turn) }
}

/// Returns the most recent message that matches `name`.
pub fn message_named(trace: &Trace, name: MessageRef) -> Option<MessageId> {
    trace.message_ids().rev().find(|&message| trace.message_ref(message, name.copy) == name)
}

impl Session {
    /// Creates a session with a single branch from a recording.
    pub(crate) fn new(spec: RunSpec, run: Recording) -> Self {
        Self {
            revision: Revision::fresh(),
            history: History::new(spec.settings().clone(), spec.tape.clone()),
            causality: Causality::of(run.engine().trace()),
            stamps: RefCell::new(Stamps::unread(run.engine().trace())),
            findings: OnceCell::new(),
            earlier_findings: Vec::new(),
            counterexample: OnceCell::new(),
            card_rows: OnceCell::new(),
            ghost: None,
            rerun: None,
            instant: TrueTime::ZERO,
            last_dial: None,
            before_preset: None,
            run,
            spec,
        }
    }

    /// Creates a session at the start of a saved history's current branch, which `spec` must describe.
    pub(crate) fn with_history(spec: RunSpec, history: History) -> Self {
        let run = record(&spec);
        Self { history, ..Self::new(spec, run) }
    }

    /// Returns the run's scene, seed and settings. The recorded actions (tape) in the result may be out of
    /// date.
    pub(crate) fn spec(&self) -> &RunSpec {
        &self.spec
    }

    /// Returns the run's specification with the current tape.
    pub(crate) fn current_spec(&self) -> RunSpec {
        let mut spec = self.spec.clone();
        spec.tape = self.engine().tape().clone();
        spec
    }

    pub(crate) fn revision(&self) -> Revision {
        self.revision
    }

    pub(crate) fn engine(&self) -> &Engine {
        self.run.engine()
    }

    pub(crate) fn trace(&self) -> &Trace {
        self.engine().trace()
    }

    pub(crate) fn position(&self) -> Position {
        self.run.position()
    }

    pub(crate) fn history(&self) -> &History {
        &self.history
    }

    pub(crate) fn causality(&self) -> &Causality {
        &self.causality
    }

    /// Returns the timestamps of all events, computing any that are missing.
    pub(crate) fn stamps(&self) -> Ref<'_, Stamps> {
        self.stamps.borrow_mut().extend(self.trace());
        self.stamps.borrow()
    }

    /// Returns the cached timestamps without computing any missing ones. This suffices for clocks whose
    /// values can be read without a pass over the trace.
    pub(crate) fn stamps_so_far(&self) -> Ref<'_, Stamps> {
        self.stamps.borrow()
    }

    /// Returns the verdicts on the scene's claims at the current position.
    pub(crate) fn findings(&self) -> &[Finding] {
        self.findings.get_or_init(|| self.spec.findings(self.engine(), self.is_over()))
    }

    /// Returns the most recently computed claim verdicts, possibly from an earlier turn, without recomputing
    /// them.
    pub(crate) fn recent_findings(&self) -> &[Finding] {
        self.findings.get().unwrap_or(&self.earlier_findings)
    }

    pub(crate) fn counterexample(&self) -> Option<&Counterexample> {
        let recognise = || (self.engine().tape().clone(), Counterexample::of(&self.current_spec()));
        self.counterexample.get_or_init(recognise).1.as_ref()
    }

    /// Returns which state fields to display for each node of a program. Used when the run has no narration
    /// to guide the choice.
    pub(crate) fn card_rows(&self) -> &CardRows {
        let pick = || (self.engine().tape().clone(), card_rows::of(&self.current_spec(), self.engine(), &[]));
        &self.card_rows.get_or_init(pick).1
    }

    /// Marks the run as having come from a counterexample search. This cannot always be inferred from its
    /// recorded actions.
    pub(crate) fn mark_as_search_result(&mut self) {
        let found = Counterexample::of_found(&self.current_spec());
        self.counterexample = OnceCell::from((self.engine().tape().clone(), found));
    }

    /// Records which sentence of the counterexample's narration is selected.
    pub(crate) fn choose_sentence(&mut self, index: usize) {
        if let Some((_, Some(found))) = self.counterexample.get_mut() {
            found.chosen = Some(index);
        }
    }

    /// Returns whether the run has reached its end.
    pub(crate) fn is_over(&self) -> bool {
        self.engine().ended().is_some_and(Ended::is_over)
    }

    /// Returns whether a recorded action is due to be replayed before the engine's next step.
    pub(crate) fn has_action_here(&self) -> bool {
        self.run.has_action_here()
    }

    pub(crate) fn ghost(&self) -> Option<&(Trace, Causality)> {
        self.ghost.as_ref()
    }

    /// Sets or clears the run that is drawn faintly behind this one.
    pub(crate) fn set_ghost(&mut self, trace: Option<&Trace>) {
        self.ghost = trace.map(|trace| (trace.clone(), Causality::of(trace)));
    }

    /// Returns the time to display while the run is paused.
    pub(crate) fn resting_instant(&self) -> TrueTime {
        self.instant.max(self.engine().now())
    }

    /// Sets the time to display while paused. If `instant` is earlier than the engine's current time, the
    /// engine's time is displayed instead.
    pub(crate) fn rest_at(&mut self, instant: TrueTime) {
        self.instant = instant;
    }

    /// Calls `by` to step or seek within the current branch of the history, then updates the data derived
    /// from the trace.
    pub(crate) fn wind<T>(&mut self, by: impl FnOnce(&mut Recording) -> T) -> T {
        let before = self.position();
        let findings = self.findings.take().unwrap_or_else(|| std::mem::take(&mut self.earlier_findings));
        let done = by(&mut self.run);
        self.update_derived();
        if before <= self.position() {
            self.earlier_findings = findings;
        }
        done
    }

    fn update_derived(&mut self) {
        self.findings.take();
        self.earlier_findings.clear();
        if self.counterexample.get().is_some_and(|(tape, _)| tape != self.engine().tape()) {
            self.counterexample.take();
        }
        // Choosing the rows replays the run, so recompute them only once an act has led to a failure.
        if self.engine().halt().is_some()
            && self.card_rows.get().is_some_and(|(tape, _)| tape != self.engine().tape())
        {
            self.card_rows.take();
        }
        self.causality.extend(self.run.engine().trace());
        self.history.reached(self.run.position());
    }

    /// Replaces the recording. Returns the previous trace and its causal order.
    fn replace_run(&mut self, run: Recording) -> (Trace, Causality) {
        let causality = std::mem::replace(&mut self.causality, Causality::of(run.engine().trace()));
        self.stamps = RefCell::new(Stamps::unread(run.engine().trace()));
        let former = std::mem::replace(&mut self.run, run);
        self.revision = Revision::fresh();
        self.counterexample.take();
        self.card_rows.take();
        self.update_derived();
        (former.into_trace(), causality)
    }

    /// Replaces the run with a finished trace, such as one from an imported log. Returns the previous trace.
    pub(crate) fn replace_trace(&mut self, trace: Trace) -> Trace {
        self.replace_run(Recording::of_record(trace)).0
    }

    /// Applies an act that the engine has validated, and records it on the current branch or a new one.
    pub(crate) fn act(&mut self, act: &Act) -> Result<(), String> {
        let kept =
            Position { turn: self.trace().kept_turns(), actions: self.engine().tape().actions().len() };
        self.spec.set_notes(Notes::default());
        self.revision = Revision::fresh();
        match self.history.act(self.position(), kept, act) {
            Some(branch) => {
                let tape = self.history.branch(branch).map(|branch| branch.tape.clone()).unwrap_or_default();
                self.run.follow(tape);
                self.run.follow_tape().map_err(|ended| ended.to_string())?;
            }
            None => self.run.act(act)?,
        }
        self.update_derived();
        Ok(())
    }

    /// Moves to a branch without the recorded actions that lie ahead. Repeating an action otherwise rejoins the
    /// branch on which it was first taken, along with everything that the user did next.
    pub(crate) fn drop_later_actions(&mut self) {
        let here = self.position();
        let mut spec = self.current_spec();
        if here.actions < spec.tape.actions().len() {
            spec.tape = spec.tape.prefix(here.actions);
            self.load(&spec);
            // Cannot fail, because the run has been at this position.
            let _ = self.wind(|run| run.seek(here));
        }
    }

    /// Restarts the recording from the beginning of the current branch.
    fn replay(&mut self) {
        self.spec.tape = self.history.current_branch().tape.clone();
        self.replace_run(record(&self.spec));
    }

    /// Starts a new branch with different settings.
    pub(crate) fn start_anew(&mut self, settings: Settings) -> Result<(), String> {
        self.spec.set(settings.clone()).map_err(|bad| bad.0)?;
        self.history.start_anew(settings);
        self.replay();
        Ok(())
    }

    /// Returns whether the run has non-default settings or any recorded actions.
    pub(crate) fn is_modified(&self) -> bool {
        *self.spec.settings() != Settings::default() || !self.engine().tape().actions().is_empty()
    }

    /// Starts a branch with the scene's default settings and an empty tape.
    pub(crate) fn reset(&mut self) {
        self.history.made_again(Settings::default(), Tape::default(), false);
        let _ = self.spec.set(Settings::default());
        self.replay();
    }

    /// Switches to a branch, reusing as much of the recording as possible. Returns whether it succeeded.
    pub(crate) fn switch_branch(&mut self, id: BranchId) -> bool {
        let Some(branch) = self.history.go(id).cloned() else { return false };
        if *self.spec.settings() == branch.settings {
            self.spec.tape = branch.tape.clone();
            self.revision = Revision::fresh();
            self.wind(|run| run.take_up(branch.tape));
        } else if self.spec.set(branch.settings).is_ok() {
            self.replay();
        } else {
            return false;
        }
        true
    }

    /// Returns whether the current run has the same seed, program, settings and actions as `spec`. Caches compare
    /// the [`Revision`] instead.
    pub(crate) fn is_run_of(&self, spec: &RunSpec) -> bool {
        self.has_inputs_of(spec)
            && self.spec.settings() == spec.settings()
            && *self.engine().tape() == spec.tape
            && self.spec.inactive() == spec.inactive()
    }

    /// Replaces the run's notes, which leaves its simulation as it is.
    pub(crate) fn set_notes(&mut self, notes: Notes) {
        self.spec.tape = self.engine().tape().clone();
        self.spec.set_notes(notes);
        self.revision = Revision::fresh();
    }

    /// Returns whether `spec` has this session's seed and source, which all its branches share.
    fn has_inputs_of(&self, spec: &RunSpec) -> bool {
        (self.spec.seed, self.spec.program(), self.spec.drawing(), self.spec.algorithm_text())
            == (spec.seed, spec.program(), spec.drawing(), spec.algorithm_text())
    }

    /// Loads another run of the scene, positioned at its start. The history is kept if the seed and program
    /// are unchanged.
    pub(crate) fn load(&mut self, spec: &RunSpec) {
        if self.has_inputs_of(spec) {
            self.history.made_again(spec.settings().clone(), spec.tape.clone(), false);
        } else {
            self.history = History::new(spec.settings().clone(), spec.tape.clone());
        }
        self.spec = spec.clone();
        self.replay();
    }

    /// Records a digest of the current simulation state in the history. If another branch of the history
    /// reached the same state, returns where.
    pub(crate) fn note_stop(&mut self) -> Option<Meeting> {
        self.history.stopped(self.position(), self.engine().state_digest())
    }

    /// Remembers the settings from before a preset, if it changed them, so that stepping back can restore
    /// them.
    pub(crate) fn note_preset(&mut self, before: Settings) {
        if *self.spec.settings() != before {
            self.before_preset = Some((self.spec.settings().clone(), before));
        }
    }

    /// Returns whether the settings are unchanged since a preset was applied.
    pub(crate) fn can_undo_preset(&self) -> bool {
        self.before_preset.as_ref().is_some_and(|(set, _)| set == self.spec.settings())
    }

    /// Removes and returns the settings that were in effect before the preset.
    pub(crate) fn take_settings_before_preset(&mut self) -> Option<Settings> {
        self.before_preset.take().map(|(_, before)| before)
    }
}
