//! A submission: the fixed runs by which a text with a workload is judged, and its outcome.
//!
//! It is a search under random faults whose attempts are those runs, so it has the search's jobs, schedule and threads.

mod profiles;
mod score;
mod script;
mod shrink;
mod stress;

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::{Act, Action, Disruption, Planned, Tape};
use lightcone_words::{say, translate};

pub use score::Score;

use super::Searched;
use super::jobs::{self, Done, Job};
use super::random_faults::allowed;
use super::schedule::{Budget, Schedule};
use super::threads::Threads;
use crate::explore::storm::{self, Hazard, Storm};
use crate::scenes::RunSpec;
use crate::scenes::sandbox::workload::calls::Call;
use crate::scenes::sandbox::workload::referee::{self, Breach};
use crate::scenes::sandbox::workload::timetable::{
    Kind, MOST_LAG, RUN, SCORE_RUNS, Timetable, with_literal_pins,
};
use crate::scenes::sandbox::workload::{DELAY, Owed, Workload};
use crate::scenes::sandbox::{self, CRASH_STOP};

/// How a submission ends.
#[derive(Clone, Debug)]
pub enum Outcome {
    /// No run fails.
    Passed(Pass),
    /// One does.
    Failed(Box<Failure>),
}

/// A submission without a failing run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pass {
    /// What the text costs without faults.
    pub score: Score,
    /// How many runs it has passed.
    pub runs: u64,
    /// In how many of them the checker could not decide the history.
    pub undecided: u64,
    /// How many stress runs ended early, at a limit of the sandbox.
    pub cut_short: u64,
    /// What was tried, and that it proves nothing.
    pub tried: String,
}

/// A failing run of a submission.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Failure {
    /// The run, without the faults and calls that it does not need.
    pub run: RunSpec,
    /// Which run it was made from, counted from 1.
    pub number: u64,
    /// How it fails.
    pub breach: Breach,
    /// Its calls.
    pub calls: Vec<Call>,
}

/// The runs of a submission. Each is a function of the text, the seed and its number.
pub(super) struct Runs {
    first: RunSpec,
    hazards: Vec<Hazard>,
    kinds: Vec<String>,
}

impl Runs {
    pub(super) fn new(base: &RunSpec) -> Self {
        let (mut first, source) = (base.anew(), sandbox::source(base.dials()));
        first.seed = base.seed;
        let mut hazards = allowed(&first, &source);
        hazards.retain(|it| !matches!(it, Hazard::Stragglers | Hazard::CrashStop));
        Self { first, hazards, kinds: source.kinds() }
    }

    /// Does a job of a schedule, whose attempts are counted from 0.
    pub(super) fn work(&self, job: Job) -> Done {
        match job {
            Job::Try(_) => jobs::work(job, &|attempt| self.run(attempt + 1)),
            Job::Shrink(attempt) => {
                Done::Shrunk(attempt, shrink::shrunk(shrink::QUICK, &self.run(attempt + 1)))
            }
            Job::Finish(attempt, run) => Done::Shrunk(attempt, shrink::shrunk(shrink::THOROUGH, &run)),
        }
    }

    /// The run of this number. Beyond a submission's, storms and stress runs alternate.
    pub(super) fn run(&self, number: u64) -> RunSpec {
        if number <= 1 {
            return self.first.clone();
        }
        let mut run = self
            .first
            .clone()
            .with_dials(&[(RUN, &number.to_string())])
            .unwrap_or_else(|_| self.first.clone());
        run.seed = storm::seed_of(self.first.seed, number);
        let stress = self.stress(&mut run, number);
        let Some(timetable) = Timetable::of(&run).filter(|it| it.kind == Kind::Storm) else { return run };
        let storm = Storm {
            nodes: stress::NODES.into(),
            kinds: &self.kinds,
            stretch: TrueTime::ZERO..timetable.storm,
            delay: DELAY,
            unit: DELAY,
            most_lag: MOST_LAG,
        };
        let plan = |planned| Action { after_turn: 0, act: Act::Plan(planned) };
        let mut actions: Vec<Action> = match stress {
            Some(faults) => {
                let mut plans = stress::plans(&faults, &storm, timetable.target(), run.seed);
                for fault in faults {
                    let stress::Fault::Scripted(script) = fault else { continue };
                    let scripted = script::Scripted::new(script, &timetable);
                    run = with_literal_pins(&run, &scripted.pins);
                    plans.extend(scripted.plans.into_iter().filter(|planned| self.allows(planned)));
                }
                plans.into_iter().map(plan).collect()
            }
            None => {
                run = storm.draw(&run, run.seed, &storm::acting(&self.hazards, run.seed));
                run.tape.actions().to_vec()
            }
        };
        if timetable.workload.owed == Owed::All {
            actions.retain_mut(fit_to_one_node);
            actions.dedup();
        }
        actions.extend(timetable.siege().map(plan));
        run.tape = Tape::new(actions).unwrap_or_default();
        run
    }

    /// If the run of this number is a stress run, sets its dials and gives those of its faults that the header allows.
    fn stress(&self, run: &mut RunSpec, number: u64) -> Option<Vec<stress::Fault>> {
        let (load, faults) = run.workload()?.stress(number)?;
        let (mut faults, mut settings) = (faults.to_vec(), run.settings().clone());
        faults.retain(|fault| fault.hazard().is_none_or(|hazard| self.hazards.contains(&hazard)));
        // On a link that keeps the order, a very late message would hold up the answers that are owed.
        let may_lag = self.hazards.contains(&Hazard::Delay) && !sandbox::source(run.dials()).is_fifo;
        load.write(&mut settings);
        stress::set_rates(&faults, if may_lag { Duration(u64::MAX) } else { MOST_LAG }, &mut settings);
        run.set(settings).expect("the profiles are within the ranges of the dials");
        Some(faults)
    }

    /// Whether the header allows a script's fault.
    fn allows(&self, planned: &Planned) -> bool {
        self.hazards.contains(match planned.fault {
            Disruption::Crash { .. } => &Hazard::Crashes,
            Disruption::Stragglers { .. } => &Hazard::Delay,
            _ => &Hazard::Partitions,
        })
    }

    fn score(&self) -> Score {
        let last = self.first.workload().map_or(0, |workload| workload.basic_runs);
        Score::of(&(last.saturating_sub(SCORE_RUNS)..last).map(|nth| self.run(nth + 1)).collect::<Vec<_>>())
    }

    fn pass(&self, schedule: &Schedule) -> Pass {
        let ((runs, _), undecided, cut_short) = (schedule.runs(), schedule.undecided, schedule.cut_short);
        let has_stops = sandbox::source(self.first.dials()).faults.contains(&CRASH_STOP);
        let names = [
            (Hazard::Loss, say!("workload.tried.loss")),
            (Hazard::Delay, say!("workload.tried.delay")),
            (Hazard::Partitions, say!("workload.tried.partitions")),
            (Hazard::Crashes, say!("workload.tried.crashes")),
        ];
        let is_tried =
            |hazard: &Hazard| self.hazards.contains(hazard) || *hazard == Hazard::Crashes && has_stops;
        let faults: Vec<&str> = names.iter().filter(|it| is_tried(&it.0)).map(|it| translate(it.1)).collect();
        let tried = match faults.split_last() {
            None => say!("workload.tried.none", runs),
            Some((only, [])) => say!("workload.tried", runs, faults = only),
            Some((last, others)) => {
                say!("workload.tried", runs, faults = say!("story.and", others = others.join(", "), last))
            }
        };
        let mut sentences = vec![tried];
        sentences.extend((undecided > 0).then(|| say!("workload.undecided", n = undecided)));
        sentences.extend((cut_short > 0).then(|| say!("workload.cut-short", n = cut_short)));
        Pass { score: self.score(), runs, undecided, cut_short, tried: sentences.join(" ") }
    }
}

/// Aims a crash at the only node, and says whether a fault can act among it and its clients.
fn fit_to_one_node(action: &mut Action) -> bool {
    let Act::Plan(Planned { fault, .. }) = &mut action.act else { return true };
    if let Disruption::Crash { node, sends, .. } = fault {
        (*node, *sends) = (NodeId(0), sends.map(|_| 0));
    }
    !matches!(fault, Disruption::Ambush { .. } | Disruption::Cut { from: NodeId(1..), .. })
}

/// The run of this number, counted from 1, in the submission of a run's text with its seed.
pub fn nth_run(base: &RunSpec, number: u64) -> RunSpec {
    Runs::new(base).run(number)
}

/// The schedule of a submission, whose jobs `Attempts::work` does. It needs no interpreter.
pub fn schedule(base: &RunSpec) -> Schedule {
    schedule_of(base.workload().map_or(1, Workload::runs))
}

/// The schedule of the first so many runs.
pub fn schedule_of(attempts: u64) -> Schedule {
    Schedule::new(Budget { attempts, turns: u64::MAX, steps: u64::MAX }).with_failures(1)
}

impl Pass {
    /// The schedule that goes on for as many runs again.
    pub fn longer(&self) -> Schedule {
        let mut schedule = schedule_of(self.runs.saturating_mul(2)).after(self.runs);
        (schedule.undecided, schedule.cut_short) = (self.undecided, self.cut_short);
        schedule
    }
}

/// The score that a program has if it passes.
pub fn score(base: &RunSpec) -> Score {
    Runs::new(base).score()
}

/// The outcome of a schedule, if that has ended. It replays the failing run, or the score runs.
pub fn outcome(base: &RunSpec, schedule: &Schedule) -> Option<Outcome> {
    let Searched::Counterexample { run, .. } = schedule.result()? else {
        return Some(Outcome::Passed(Runs::new(base).pass(schedule)));
    };
    let ended = jobs::finish(&run);
    let breach = referee::judge(&ended).expect("a run is a function of its spec, and this one has failed");
    let number = Timetable::of(&run).map_or(1, |it| it.number);
    Some(Outcome::Failed(Box::new(Failure { run: *run, number, breach, calls: referee::calls(&ended) })))
}

/// A submission in progress, in this process.
pub struct Submission {
    base: RunSpec,
    schedule: Schedule,
    threads: Threads<Job, Done>,
}

impl Submission {
    /// Submits a run's text with its seed. The outcome is the same on any number of threads; `None` uses all cores.
    pub fn new(base: &RunSpec, threads: Option<usize>) -> Self {
        Self::with_schedule(base, schedule(base), threads)
    }

    /// The same with other runs.
    pub fn with_schedule(base: &RunSpec, schedule: Schedule, threads: Option<usize>) -> Self {
        let runs = Runs::new(base);
        Self { base: base.clone(), schedule, threads: Threads::new(threads, move |job| runs.work(job)) }
    }

    /// How many runs are done, and how many there are.
    pub fn runs(&self) -> (u64, u64) {
        self.schedule.runs()
    }

    /// Waits for one more job; `None` if that did not end the submission.
    pub fn advance(&mut self) -> Option<Outcome> {
        while self.threads.has_room()
            && let Some(job) = self.schedule.next_job()
        {
            self.threads.start(job);
        }
        if let Some(done) = self.threads.finish_one() {
            self.schedule.record(done);
        }
        outcome(&self.base, &self.schedule)
    }

    /// Does all the jobs that are left.
    pub fn finish(mut self) -> Outcome {
        loop {
            if let Some(outcome) = self.advance() {
                return outcome;
            }
        }
    }
}

/// Does a whole [`Submission`].
pub fn submit(base: &RunSpec, threads: Option<usize>) -> Outcome {
    Submission::new(base, threads).finish()
}

/// The verdict of [`submit`], without the work of shrinking a failure.
pub fn passes(base: &RunSpec, threads: Option<usize>) -> Option<Pass> {
    let mut submission = Submission::new(base, threads);
    while !submission.schedule.has_failure() {
        if let Some(Outcome::Passed(pass)) = submission.advance() {
            return Some(pass);
        }
    }
    None
}
