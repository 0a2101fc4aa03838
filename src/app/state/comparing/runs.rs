//! Starts the runs shown beside the current one, keeps them at its time, and compares them with it.

use std::sync::Arc;

use lightcone_analysis::Comparison;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Recording, Trace};

use super::run::ComparedRun;
use super::spec::{ComparedRunSource, ComparedRunSpec};
use crate::state::imported_log::ImportedLog;
use crate::state::session::{Session, record};

/// The maximum number of simulation turns executed at a time while the compared runs catch up with the main
/// run. It is divided equally among them.
const MAX_TURNS: u32 = 2_048;

/// If the runs have fewer events than this in total, they are compared immediately, which takes a few
/// milliseconds.
pub(super) const MAX_IMMEDIATE_EVENTS: usize = 20_000;

/// The number of events of long runs compared per tick, which takes about two milliseconds.
const SLICE: usize = 1 << 12;

/// The runs being compared with the current one, in display order.
#[derive(Default)]
pub(crate) struct ComparedRuns {
    runs: Vec<ComparedRun>,
}

impl ComparedRuns {
    pub(crate) fn all(&self) -> &[ComparedRun] {
        &self.runs
    }

    /// Returns the comparison of the current trace `here` with the run at the given index, or `None` while an
    /// incremental comparison is unfinished.
    pub(crate) fn comparison(&self, index: usize, here: &Trace) -> Option<&Comparison> {
        let run = self.runs.get(index)?;
        if run.comparison.get().is_none() && !self.are_short(here) {
            return None;
        }
        Some(run.comparison.get_or_init(|| Comparison::of(here, run.trace())))
    }

    /// Returns whether the runs are short enough to be compared immediately.
    pub(crate) fn are_short(&self, here: &Trace) -> bool {
        here.len() + self.runs.iter().map(|run| run.trace().len()).sum::<usize>() < MAX_IMMEDIATE_EVENTS
    }

    /// Returns whether an incremental comparison of long runs is still unfinished.
    pub(crate) fn is_pending(&self, here: &Trace) -> bool {
        self.runs.iter().any(|run| run.comparison.get().is_none()) && !self.are_short(here)
    }

    /// Does a bounded amount of work on the first unfinished comparison with the main trace `here`. Returns
    /// whether that comparison is now complete.
    pub(crate) fn compare_slice(&mut self, here: &Trace) -> bool {
        let pending = self.runs.iter_mut().find(|run| run.comparison.get().is_none());
        pending.is_none_or(|run| run.advance_comparison(here, SLICE))
    }

    /// Replaces the compared runs with those in `specs`, reusing any that already exist. A spec that cannot
    /// be run is removed from `specs`. Returns whether anything changed.
    pub(crate) fn set(
        &mut self,
        specs: &mut Vec<Arc<ComparedRunSpec>>,
        session: &Session,
        mut log: Option<&mut ImportedLog>,
    ) -> bool {
        let is_held = |(run, spec): (&ComparedRun, &Arc<ComparedRunSpec>)| Arc::ptr_eq(&run.spec, spec);
        if specs.len() == self.runs.len() && self.runs.iter().zip(specs.iter()).all(is_held) {
            return false;
        }
        let mut wanted = Vec::new();
        for spec in std::mem::take(specs) {
            let index = self.runs.iter().position(|run| run.spec == spec);
            wanted.push((index.map(|index| self.runs.remove(index)), spec));
        }
        self.clear(log.as_deref_mut());
        for (run, spec) in wanted {
            let started =
                || Some(ComparedRun::new(Arc::clone(&spec), start(&spec, session, log.as_deref_mut())?));
            let Some(mut run) = run.or_else(started) else { continue };
            run.spec = Arc::clone(&spec);
            self.runs.push(run);
            specs.push(spec);
        }
        true
    }

    /// Removes all compared runs. Traces that were taken from the imported `log` are put back.
    pub(crate) fn clear(&mut self, log: Option<&mut ImportedLog>) {
        let runs = std::mem::take(&mut self.runs);
        let Some(log) = log else { return };
        for run in runs {
            if let ComparedRunSource::Execution(place) = run.spec.of {
                log.restore_trace(place, run.into_trace());
            }
        }
    }

    /// Selects an event that occurs only in the run with the given index.
    pub(crate) fn select(&mut self, index: usize, event: EventId) {
        for (nth, run) in self.runs.iter_mut().enumerate() {
            run.chosen = (nth == index).then_some(event);
        }
    }

    pub(crate) fn deselect(&mut self) {
        self.runs.iter_mut().for_each(|run| run.chosen = None);
    }

    /// Moves all compared runs towards the session's current time.
    pub(crate) fn keep_up(&mut self, session: &Session) {
        if self.runs.is_empty() {
            return;
        }
        let (engine, position) = (session.engine(), session.position());
        let held = engine.tape().actions().get(position.actions).filter(|_| session.has_action_here());
        let now = engine.now();
        // At the current instant, stop at the same turn as the session, or take all turns if the session has.
        let is_over = held.is_none() && engine.next_at().is_none_or(|next| next > now);
        let turn = if is_over { u64::MAX } else { position.turn };
        let max_turns = MAX_TURNS / self.runs.len() as u32;
        self.runs.iter_mut().for_each(|run| run.keep_up((now, turn), held, max_turns));
    }

    /// Returns whether any compared run has yet to reach the session's current time.
    pub(crate) fn is_behind(&self) -> bool {
        self.runs.iter().any(|run| run.is_behind)
    }
}

/// Creates the initial recording for `spec`, or returns `None` if the scene or log has no such run.
fn start(spec: &ComparedRunSpec, session: &Session, log: Option<&mut ImportedLog>) -> Option<Recording> {
    match &spec.of {
        ComparedRunSource::Scene { .. } => Some(record(&spec.of.run(session.spec())?)),
        ComparedRunSource::Execution(place) => {
            Some(Recording::of_record(log?.lend(*place, session.trace())?))
        }
    }
}
