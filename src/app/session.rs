//! A run that can be wound back and forth, with its branches and what is derived from its trace.
//!
//! Every method that moves the recording also updates the causality, the history and the findings.

mod rerun;
mod selection;

use std::cell::{OnceCell, Ref, RefCell};
use std::sync::Arc;

use lightcone_analysis::{Causality, Stamps};
use lightcone_course::scenes::{Finding, RunSpec};
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::{Act, Ended, Engine, Position, Recording, Settings, Tape, Trace};

pub(crate) use self::rerun::{Change, Outcome, Rerun};
pub(crate) use self::selection::StableSelection;
use crate::Counterexample;
use crate::card_rows::{self, CardRows};
use crate::history::{BranchId, History, Meeting};

/// A run with its history.
pub(crate) struct Session {
    /// Its tape is the one that the recording began with; see [`Session::current_spec`].
    spec: RunSpec,
    run: Recording,
    history: History,
    causality: Causality,
    /// Read on demand.
    stamps: RefCell<Stamps>,
    findings: OnceCell<Vec<Finding>>,
    /// The findings of an earlier turn of this run.
    earlier_findings: Vec<Finding>,
    /// What the run is a counterexample of, with the tape for which that was worked out.
    counterexample: OnceCell<(Tape, Option<Counterexample>)>,
    /// The rows of a program's cards, with the tape for which they were picked.
    card_rows: OnceCell<(Tape, CardRows)>,
    /// The run before the last change of settings.
    ghost: Option<(Trace, Causality)>,
    /// The run that is being made with other settings.
    rerun: Option<Rerun>,
    /// The instant that is shown between two turns while the run stands still.
    instant: TrueTime,
    /// The dial that was turned last, if nothing else has happened since.
    turned: Option<String>,
    /// The settings with the preset that was set at the start, and those before it.
    before_preset: Option<(Settings, Settings)>,
}

/// The recording of a spec, at its start.
pub(crate) fn record(spec: &RunSpec) -> Recording {
    Recording::with_tape(Arc::new(spec.setup()), spec.tape.clone())
}

/// The position just after a turn, before the actions that follow it.
pub(crate) fn after_turn(engine: &Engine, turn: u64) -> Position {
    Position { turn, actions: engine.tape().actions().partition_point(|action| action.after_turn < turn) }
}

impl Session {
    /// A session with one branch, around a recording.
    pub(crate) fn new(spec: RunSpec, run: Recording) -> Self {
        Self {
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
            turned: None,
            before_preset: None,
            run,
            spec,
        }
    }

    /// A session at the start of a stored history's current branch, which `spec` describes.
    pub(crate) fn with_history(spec: RunSpec, history: History) -> Self {
        let run = record(&spec);
        Self { history, ..Self::new(spec, run) }
    }

    /// The scene, seed and settings.
    pub(crate) fn spec(&self) -> &RunSpec {
        &self.spec
    }

    /// The spec with everything that is on the tape now.
    pub(crate) fn current_spec(&self) -> RunSpec {
        let mut spec = self.spec.clone();
        spec.tape = self.engine().tape().clone();
        spec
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

    /// The stamps of all events.
    pub(crate) fn stamps(&self) -> Ref<'_, Stamps> {
        self.stamps.borrow_mut().extend(self.trace());
        self.stamps.borrow()
    }

    /// The stamps without reading further events, for clocks that need no reading.
    pub(crate) fn stamps_so_far(&self) -> Ref<'_, Stamps> {
        self.stamps.borrow()
    }

    /// What the run says of the scene's claims.
    pub(crate) fn findings(&self) -> &[Finding] {
        self.findings.get_or_init(|| self.spec.findings(self.engine(), self.is_over()))
    }

    /// The findings that were last worked out on the way here, at no cost.
    pub(crate) fn recent_findings(&self) -> &[Finding] {
        self.findings.get().unwrap_or(&self.earlier_findings)
    }

    pub(crate) fn counterexample(&self) -> Option<&Counterexample> {
        let recognise = || (self.engine().tape().clone(), Counterexample::of(&self.current_spec()));
        self.counterexample.get_or_init(recognise).1.as_ref()
    }

    /// The rows of a program's cards in a run without a story.
    pub(crate) fn card_rows(&self) -> &CardRows {
        let pick = || (self.engine().tape().clone(), card_rows::of(&self.current_spec(), self.engine(), &[]));
        &self.card_rows.get_or_init(pick).1
    }

    /// Takes the run as the result of a search, which its tape may not show.
    pub(crate) fn take_as_found(&mut self) {
        let found = Counterexample::of_found(&self.current_spec());
        self.counterexample = OnceCell::from((self.engine().tape().clone(), found));
    }

    /// Notes which sentence of the counterexample's story was gone to.
    pub(crate) fn choose_sentence(&mut self, place: usize) {
        if let Some((_, Some(found))) = self.counterexample.get_mut() {
            found.chosen = Some(place);
        }
    }

    /// Whether the run stands at its end.
    pub(crate) fn is_over(&self) -> bool {
        self.engine().ended().is_some_and(Ended::is_over)
    }

    /// Whether the tape's next action comes before the next turn.
    pub(crate) fn has_action_here(&self) -> bool {
        self.run.has_action_here()
    }

    pub(crate) fn ghost(&self) -> Option<&(Trace, Causality)> {
        self.ghost.as_ref()
    }

    /// Shows another run behind this one, or none.
    pub(crate) fn set_ghost(&mut self, trace: Option<&Trace>) {
        self.ghost = trace.map(|trace| (trace.clone(), Causality::of(trace)));
    }

    /// The instant that is shown while the run stands still.
    pub(crate) fn resting_instant(&self) -> TrueTime {
        self.instant.max(self.engine().now())
    }

    /// Shows an instant between two turns. One before the last turn shows that turn's.
    pub(crate) fn rest_at(&mut self, instant: TrueTime) {
        self.instant = instant;
    }

    /// Moves the recording along its branch, then updates what is derived from it.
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
        // Picking replays the run, so an act changes the rows only once it has led to a failure.
        if self.engine().halt().is_some()
            && self.card_rows.get().is_some_and(|(tape, _)| tape != self.engine().tape())
        {
            self.card_rows.take();
        }
        self.causality.extend(self.run.engine().trace());
        self.history.reached(self.run.position());
    }

    /// Replaces the recording. Returns the former one with its causality.
    fn replace_run(&mut self, run: Recording) -> (Trace, Causality) {
        let causality = std::mem::replace(&mut self.causality, Causality::of(run.engine().trace()));
        self.stamps = RefCell::new(Stamps::unread(run.engine().trace()));
        let former = std::mem::replace(&mut self.run, run);
        self.counterexample.take();
        self.card_rows.take();
        self.update_derived();
        (former.into_trace(), causality)
    }

    /// Shows a finished trace, such as an execution of a log. Returns the former trace.
    pub(crate) fn replace_trace(&mut self, trace: Trace) -> Trace {
        self.replace_run(Recording::of_record(trace)).0
    }

    /// Carries out an act that the engine has checked, and puts it on the tape of this or a new branch.
    pub(crate) fn act(&mut self, act: &Act) -> Result<(), String> {
        let kept =
            Position { turn: self.trace().kept_turns(), actions: self.engine().tape().actions().len() };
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

    /// Records the current branch anew, and stands at its start.
    fn replay(&mut self) {
        self.spec.tape = self.history.current_branch().tape.clone();
        self.replace_run(record(&self.spec));
    }

    /// Starts a new branch with other settings.
    pub(crate) fn start_anew(&mut self, settings: Settings) -> Result<(), String> {
        self.spec.set(settings.clone()).map_err(|bad| bad.0)?;
        self.history.start_anew(settings);
        self.replay();
        Ok(())
    }

    /// Whether a setting was changed or something was done by hand.
    pub(crate) fn is_modified(&self) -> bool {
        *self.spec.settings() != Settings::default() || !self.engine().tape().actions().is_empty()
    }

    /// Starts a branch with the scene's own settings and an empty tape.
    pub(crate) fn reset(&mut self) {
        self.history.made_again(Settings::default(), Tape::default(), false);
        let _ = self.spec.set(Settings::default());
        self.replay();
    }

    /// Switches to a branch, and keeps as much of the recording as agrees with it. Returns whether it could.
    pub(crate) fn switch_branch(&mut self, id: BranchId) -> bool {
        let Some(branch) = self.history.go(id).cloned() else { return false };
        if *self.spec.settings() == branch.settings {
            self.spec.tape = branch.tape.clone();
            self.wind(|run| run.take_up(branch.tape));
        } else if self.spec.set(branch.settings).is_ok() {
            self.replay();
        } else {
            return false;
        }
        true
    }

    /// Whether this is the run of a spec.
    pub(crate) fn is_run_of(&self, spec: &RunSpec) -> bool {
        (self.spec.seed, self.spec.program()) == (spec.seed, spec.program())
            && self.spec.settings() == spec.settings()
            && *self.engine().tape() == spec.tape
    }

    /// Stands at the start of another run of the scene. The history is kept if seed and program are the same.
    pub(crate) fn load(&mut self, spec: &RunSpec) {
        if (self.spec.seed, self.spec.program()) == (spec.seed, spec.program()) {
            self.history.made_again(spec.settings().clone(), spec.tape.clone(), false);
        } else {
            self.history = History::new(spec.settings().clone(), spec.tape.clone());
        }
        self.spec = spec.clone();
        self.replay();
    }

    /// Notes the state at this position. Returns where another branch had the same state, if one had.
    pub(crate) fn note_stop(&mut self) -> Option<Meeting> {
        self.history.stopped(self.position(), self.engine().state_digest())
    }

    /// Notes the settings before a preset, if it changed them, so that a step back restores them.
    pub(crate) fn note_preset(&mut self, before: Settings) {
        if *self.spec.settings() != before {
            self.before_preset = Some((self.spec.settings().clone(), before));
        }
    }

    /// Whether the settings are still those that a preset made.
    pub(crate) fn can_undo_preset(&self) -> bool {
        self.before_preset.as_ref().is_some_and(|(set, _)| set == self.spec.settings())
    }

    /// Takes the settings before the preset.
    pub(crate) fn take_settings_before_preset(&mut self) -> Option<Settings> {
        self.before_preset.take().map(|(_, before)| before)
    }
}
