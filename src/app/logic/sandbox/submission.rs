//! Submits a program to its workload's test runs, in the sandbox or a challenge, and keeps a failing run on
//! screen while the program is edited.
//!
//! The test runs are executed elsewhere: see [`Model::submitted`]. A failing run becomes the session's own
//! run, so links, saved sessions and manual controls need no special case for it.

use lightcone_course::challenge::{self, Pass, SubmissionResult, Workload};
use lightcone_course::explore::searcher::schedule::Schedule;
use lightcone_course::explore::searcher::survived::stormy_run;
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Settings;

use crate::logic::queries::subject::Subject;
use crate::logic::sandbox::debugger;
use crate::state::sandbox::submission::Refuted;
use crate::{Model, Pace, Speed};

/// Returns whether `run` is a workload's first test run, which has no faults and the default schedule.
pub(crate) fn is_first(run: &RunSpec) -> bool {
    *run.settings() == Settings::default() && run.tape.actions().is_empty()
}

/// Returns the passing result of the current program, if it has one.
pub(crate) fn pass(model: &Model) -> Option<&(RunSpec, Pass)> {
    model.submission.passed.as_ref().filter(|(first, _)| model.is_for_current_program(first))
}

/// Tests a program that has already passed with the same number of additional runs. As in grading, a failure
/// in these runs does not cost the learner the point.
pub fn search_longer(model: &mut Model) {
    if let Some((first, _)) = pass(model) {
        model.submission.running = Some(first.clone());
    }
}

/// Returns the first test run of the pending submission, and the schedule of runs to execute.
pub fn pending(model: &Model) -> Option<(RunSpec, Schedule)> {
    let first = model.submitted()?;
    Some((first.clone(), pass(model).map_or_else(|| challenge::schedule(first), |(_, pass)| pass.longer())))
}

impl Model {
    /// Returns the current program's workload, if the program can be edited and submitted.
    pub fn workload(&self) -> Option<&'static Workload> {
        let is_edited = match Subject::of(self) {
            Subject::Scene { .. } => self.text_to_mend().is_some(),
            Subject::Sandbox { .. } => true,
            Subject::Log { .. } => false,
        };
        self.session.spec().workload().filter(|_| is_edited)
    }

    /// Returns the first test run for the program `text`. Its seed comes from the lesson step or, by default,
    /// from the test workload.
    fn first_run(&self, text: &str) -> Option<RunSpec> {
        if let Some(given) = self.step_kind().run_to_mend() {
            return given.clone().with_program(text).ok();
        }
        let mut run = RunSpec::of(&sandbox::SCENE).with_program(text).ok()?;
        run.seed = run.workload().map_or(run.seed, |workload| workload.seed);
        Some(run)
    }

    /// Returns the last failed test if the current run has the same seed, settings and actions. The program
    /// may have been edited since.
    pub(crate) fn refuted(&self) -> Option<&Refuted> {
        let (spec, tape) = (self.session.spec(), self.engine().tape());
        self.submission.refuted.as_ref().filter(|Refuted { run, .. }| {
            (run.seed, run.settings(), &run.tape) == (spec.seed, spec.settings(), tape)
        })
    }

    /// Runs the program `text` if either it or the previous program declares a test workload. Returns `false`
    /// if neither does. The displayed test run is reused unless the workload has changed or `is_fresh` is
    /// set.
    pub(crate) fn run_workload(&mut self, text: &str, is_fresh: bool) -> bool {
        let (shown, Some(first)) = (self.spec(), self.first_run(text)) else { return false };
        let [was, is] = [&shown, &first].map(|run| run.workload().map(|it| it.name));
        if was.is_none() && is.is_none() {
            return false;
        }
        if shown.program() != Some(text) {
            self.submission.running = None;
        }
        let run = match is_fresh || was != is {
            true => {
                self.submission.refuted = None;
                self.view.lanes.clear();
                self.show_instrument(None);
                Ok(first)
            }
            false => {
                if self.refuted().is_none() && !is_first(&shown) {
                    // The run came from a link or a saved session.
                    self.show_whole_run();
                    self.note_failure(None);
                }
                shown.rewritten(text)
            }
        };
        if let Ok(run) = run {
            self.play_to_end(&run);
        }
        true
    }

    fn play_to_end(&mut self, run: &RunSpec) {
        self.pace = Pace::Still;
        self.session.cancel_rerun();
        self.session.rest_at(TrueTime::ZERO);
        self.load(run);
        self.session.set_ghost(None);
        self.show_challenge();
        self.step_kind().updated(self);
        self.sync_compared_runs();
    }

    /// Seeks to the end of the current run, and places each client's lane next to its server's.
    pub(crate) fn show_challenge(&mut self) {
        self.show_whole_run();
        let Some(&Workload { nodes, clients, .. }) = self.session.spec().workload() else { return };
        // Fit the speed to the actual end, since the time limit is far beyond it.
        self.speed = Speed::fitting(self.engine().now().since_epoch());
        let pair = |nth: usize| [(nth < clients).then_some(nodes + nth), (nth < nodes).then_some(nth)];
        self.view.lanes =
            (0..nodes.max(clients)).flat_map(pair).flatten().map(|it| NodeId(it as u16)).collect();
        if let Some(refuted) = self.refuted() {
            self.note_failure(refuted.number);
        }
    }

    /// Records the current run as a failed test, together with the client calls responsible. Does nothing if
    /// the run has not failed. `number` is the test run's number, if known.
    fn note_failure(&mut self, number: Option<u64>) {
        let Some(breach) = challenge::judge(self.engine()) else { return };
        let all = challenge::calls(self.engine());
        let name = |&index: &usize| {
            let client = all[index].client;
            (client, all[..index].iter().filter(|it| it.client == client).count())
        };
        let run = self.refuted().map_or_else(|| self.spec(), |it| it.run.clone());
        self.submission.refuted =
            Some(Refuted { run, number, calls: breach.calls.iter().map(name).collect() });
    }

    /// Shows the first test run of the current program.
    pub fn show_first_run(&mut self) {
        if let Some(first) = self.program().and_then(|text| self.first_run(text)) {
            self.submission.refuted = None;
            self.play_to_end(&first);
        }
    }

    /// Submits the current program, if the step accepts it.
    pub fn submit(&mut self) {
        let text = self.program().filter(|text| self.workload().is_some() && self.step_kind().accepts(text));
        if let Some(first) = text.and_then(|text| self.first_run(text)) {
            (self.submission.running, self.submission.passed) = (Some(first), None);
        }
    }

    /// Cancels the pending submission.
    pub fn stop_submission(&mut self) {
        self.submission.running = None;
    }

    /// Returns the first test run of the pending submission. Pass the submission's result to
    /// [`Model::judge_submission`].
    pub fn submitted(&self) -> Option<&RunSpec> {
        self.submission.running.as_ref().filter(|run| self.is_for_current_program(run))
    }

    /// Returns whether the test run `first` has the current program and the seed that the current task uses.
    fn is_for_current_program(&self, first: &RunSpec) -> bool {
        let seed = |workload: &Workload| self.step_kind().run_to_mend().map_or(workload.seed, |run| run.seed);
        first.program() == self.program() && self.workload().map(seed) == Some(first.seed)
    }

    /// Applies the result of a submission. Ignored unless the program `text` is still pending.
    pub fn judge_submission(&mut self, text: &str, outcome: SubmissionResult) {
        let Some(first) = self.submitted().filter(|run| run.program() == Some(text)).cloned() else { return };
        (self.submission.running, self.submission.refuted) = (None, None);
        // The debugger's event belongs to the run that is about to be replaced.
        if debugger::is_open(self) {
            debugger::close(self);
        }
        match outcome {
            SubmissionResult::Failed(failure) => {
                self.submission.passed = None;
                self.show_instrument(None);
                self.play_to_end(&failure.run);
                self.note_failure(Some(failure.number));
                self.announce(failure.breach.sentence);
            }
            SubmissionResult::Passed(pass) => {
                self.play_to_end(&first);
                self.step_kind().passed(self, text, pass.score);
                // Switch runs only now, since the step's answer may quote values from the first run.
                if let Some(survived) = stormy_run(&first, pass.runs) {
                    self.play_to_end(&survived);
                }
                self.submission.passed = Some((first, pass));
            }
        }
    }
}
