//! A text with a workload, in the sandbox or in a challenge: its submission, and the failing run that stays while it is edited.
//!
//! The runs of a submission are done elsewhere: see [`Model::submitted`]. The failing run is the session's own run, so links,
//! stored sessions and hand controls need no case for it.

mod picture;
mod screen;

use lightcone_course::challenge::{self, Outcome, Pass, Workload};
use lightcone_course::explore::searcher::schedule::Schedule;
use lightcone_course::explore::searcher::survived::stormy_run;
use lightcone_course::scenes::{RunSpec, sandbox};
use lightcone_engine::base::{NodeId, TrueTime};
use lightcone_engine::sim::Settings;

pub use self::picture::picture;
pub(crate) use self::screen::caption;
pub use self::screen::{Figure, Standing, SubmissionView, view};
use crate::subject::Subject;
use crate::{Model, Pace, Speed};

/// A call that is the same for every text: its client, and how many calls that has made before.
type CallName = (NodeId, usize);

/// The submission's part of the model.
#[derive(Default)]
pub(crate) struct Submission {
    /// The run 1 of the text that waits for its result.
    running: Option<RunSpec>,
    /// The run 1 of the last text that has passed. It stays during a longer search.
    passed: Option<(RunSpec, Pass)>,
    refuted: Option<Refuted>,
}

/// A run in which a text has failed.
struct Refuted {
    /// With the text that failed first.
    run: RunSpec,
    /// Which run of a submission it was shrunk from; a link does not tell.
    number: Option<u64>,
    /// The calls at fault, as of the last text that failed.
    calls: Vec<CallName>,
}

/// Whether a run has neither faults nor a schedule of its own.
fn is_first(run: &RunSpec) -> bool {
    *run.settings() == Settings::default() && run.tape.actions().is_empty()
}

/// The pass of the program on screen.
fn pass(model: &Model) -> Option<&(RunSpec, Pass)> {
    model.submission.passed.as_ref().filter(|(first, _)| model.is_of_text(first))
}

/// Submits a program that has passed to as many runs again. Its point stays whatever they find, as it does for a grader.
#[doc(hidden)]
pub fn search_longer(model: &mut Model) {
    if let Some((first, _)) = pass(model) {
        model.submission.running = Some(first.clone());
    }
}

/// Run 1 of the program that waits for its result, and the runs that it waits for.
#[doc(hidden)]
pub fn pending(model: &Model) -> Option<(RunSpec, Schedule)> {
    let first = model.submitted()?;
    Some((first.clone(), pass(model).map_or_else(|| challenge::schedule(first), |(_, pass)| pass.longer())))
}

impl Model {
    /// The workload of the text on screen, where that text can be edited and submitted.
    #[doc(hidden)]
    pub fn workload(&self) -> Option<&'static Workload> {
        let is_edited = match Subject::of(self) {
            Subject::Scene { .. } => self.text_to_mend().is_some(),
            Subject::Sandbox { .. } => true,
            Subject::Log { .. } => false,
        };
        self.session.spec().workload().filter(|_| is_edited)
    }

    /// Run 1 of a text, with the seed of the step or else of its workload.
    fn first_run(&self, text: &str) -> Option<RunSpec> {
        if let Some(given) = self.step_kind().run_to_mend() {
            return given.clone().with_program(text).ok();
        }
        let mut run = RunSpec::of(&sandbox::SCENE).with_program(text).ok()?;
        run.seed = run.workload().map_or(run.seed, |workload| workload.seed);
        Some(run)
    }

    /// The failure of which the run on screen is a repetition, perhaps with another text.
    fn refuted(&self) -> Option<&Refuted> {
        let (spec, tape) = (self.session.spec(), self.engine().tape());
        self.submission.refuted.as_ref().filter(|Refuted { run, .. }| {
            (run.seed, run.settings(), &run.tape) == (spec.seed, spec.settings(), tape)
        })
    }

    /// Runs a text if it or the text before has a workload, and says whether it did. The run stays while the workload does.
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
                    // A link or a stored session has brought it.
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
        self.set_beside();
    }

    /// Goes to the end of the run on screen, and puts each client's lane beside its node's.
    pub(crate) fn show_challenge(&mut self) {
        self.show_whole_run();
        let Some(&Workload { nodes, clients, .. }) = self.session.spec().workload() else { return };
        // The horizon is far beyond the end.
        self.speed = Speed::fitting(self.engine().now().since_epoch());
        let pair = |nth: usize| [(nth < clients).then_some(nodes + nth), (nth < nodes).then_some(nth)];
        self.view.lanes =
            (0..nodes.max(clients)).flat_map(pair).flatten().map(|it| NodeId(it as u16)).collect();
        if let Some(refuted) = self.refuted() {
            self.note_failure(refuted.number);
        }
    }

    /// Keeps the calls at fault, if the run on screen has failed.
    fn note_failure(&mut self, number: Option<u64>) {
        let Some(breach) = challenge::judge(self.engine()) else { return };
        let all = challenge::calls(self.engine());
        let name = |&place: &usize| {
            let client = all[place].client;
            (client, all[..place].iter().filter(|it| it.client == client).count())
        };
        let run = self.refuted().map_or_else(|| self.spec(), |it| it.run.clone());
        self.submission.refuted =
            Some(Refuted { run, number, calls: breach.calls.iter().map(name).collect() });
    }

    /// Puts run 1 of the text on screen.
    #[doc(hidden)]
    pub fn show_first_run(&mut self) {
        if let Some(first) = self.program().and_then(|text| self.first_run(text)) {
            self.submission.refuted = None;
            self.play_to_end(&first);
        }
    }

    /// Submits the text on screen, if the step accepts it.
    #[doc(hidden)]
    pub fn submit(&mut self) {
        let text = self.program().filter(|text| self.workload().is_some() && self.step_kind().accepts(text));
        if let Some(first) = text.and_then(|text| self.first_run(text)) {
            (self.submission.running, self.submission.passed) = (Some(first), None);
        }
    }

    /// Gives up waiting for the result.
    #[doc(hidden)]
    pub fn stop_submission(&mut self) {
        self.submission.running = None;
    }

    /// Run 1 of the text that waits for its result, which [`Model::judge_submission`] takes.
    #[doc(hidden)]
    pub fn submitted(&self) -> Option<&RunSpec> {
        self.submission.running.as_ref().filter(|run| self.is_of_text(run))
    }

    /// Whether a run 1 is that of the text on screen, and of the present step.
    fn is_of_text(&self, first: &RunSpec) -> bool {
        let seed = |workload: &Workload| self.step_kind().run_to_mend().map_or(workload.seed, |run| run.seed);
        first.program() == self.program() && self.workload().map(seed) == Some(first.seed)
    }

    /// Takes the result of a submission. It is dropped unless that text still waits for it.
    #[doc(hidden)]
    pub fn judge_submission(&mut self, text: &str, outcome: Outcome) {
        let Some(first) = self.submitted().filter(|run| run.program() == Some(text)).cloned() else { return };
        (self.submission.running, self.submission.refuted) = (None, None);
        // Its event is one of the run that the result replaces.
        if crate::debugger::is_open(self) {
            crate::debugger::close(self);
        }
        match outcome {
            Outcome::Failed(failure) => {
                self.submission.passed = None;
                self.show_instrument(None);
                self.play_to_end(&failure.run);
                self.note_failure(Some(failure.number));
                self.status = failure.breach.sentence;
            }
            Outcome::Passed(pass) => {
                self.play_to_end(&first);
                self.step_kind().passed(self, text, pass.score);
                // Only now, since a step's answer may quote figures of run 1.
                if let Some(survived) = stormy_run(&first, pass.runs) {
                    self.play_to_end(&survived);
                }
                self.submission.passed = Some((first, pass));
            }
        }
    }
}
