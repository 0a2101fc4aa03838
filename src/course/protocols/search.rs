//! Searches for a small run of a protocol that violates or blocks a property.
//!
//! The search adds the Lab's own actions to the user's settings, start and commands. It tries each single fault, and
//! then two random runs for each aimed one. If the protocol lists the faults that it survives, the search keeps to them,
//! and most runs are a `storm`. Every attempt depends only on the seed and on its number, so the result does not
//! depend on how many threads make the attempts.

mod attempts;
mod budget;
mod coverage;
mod judge;
mod own_run;
mod plan;
mod player;
mod shrinking;
mod storm;
mod trial;

use std::sync::Arc;

use lightcone_engine::base::Seed;
use lightcone_engine::sim::{Act, Word};
use lightcone_pseudocode::Bits;

use self::attempts::Attempts;
pub use self::budget::fitted_budget;
pub use self::coverage::Coverage;
use self::judge::{Failing, Judge};
use self::own_run::OwnRun;
pub use self::own_run::Stall;
use self::plan::fault_count;
use self::shrinking::Shrinking;
pub use self::trial::{Finding, Trial};
use super::Protocol;
use super::rules::Safeguard;
use super::task::{FaultKind, ProtocolTask};
use crate::scenes::RunSpec;

/// The share of the budget that is spent on finding a smaller run, once one with three faults or more is known.
const SMALLER_SHARE: u64 = 5;

/// The parameters of a search.
#[derive(Clone, Debug)]
pub struct Question {
    /// The protocol.
    pub protocol: Arc<Protocol>,
    /// The user's run. The search keeps its settings, commands and timeouts, and leaves out its other actions.
    pub run: RunSpec,
    /// The ID of the property to break, or `None` for any.
    pub property: Option<Word>,
    /// Whether a run that only blocks a property does not count.
    pub needs_violation: bool,
    /// The seed of the random runs.
    pub seed: Seed,
    /// The greatest number of attempts. Shrinking takes a few hundred runs more.
    pub budget: u64,
    /// The safeguards that `run` lacks, and on which a failure may be blamed.
    pub struck: Vec<Safeguard>,
    /// Returns a run with these safeguards restored, and its actions carried over as the Lab does. Returns `None`
    /// unless it suffers the same faults.
    pub restore: fn(&Protocol, &RunSpec, &[Safeguard]) -> Option<RunSpec>,
    /// A task whose rules and goal a failure must meet. The search then goes on until it beats the task's target.
    pub task: Option<Arc<ProtocolTask>>,
}

impl Question {
    /// Returns whether the engine counts each time that a struck rule would have applied. It cannot for a safeguard
    /// that is an ordinary setting.
    pub fn counts_overrulings(&self) -> bool {
        self.struck.iter().all(|it| it.setting().is_none())
    }

    /// Returns whether `run` has faults or deliveries by hand, which the attempts leave out.
    pub fn leaves_out_actions(&self) -> bool {
        let is_kept = |act: &Act| act.is_timing() || matches!(act, Act::Order { .. } | Act::Timeout(_));
        !self.run.tape.actions().iter().all(|it| is_kept(&it.act))
    }
}

/// A run that fails.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The run, which the Lab can open like any other.
    pub run: RunSpec,
    /// The ID of the property that is violated or blocked.
    pub property: Word,
    /// Whether the property is blocked, and not violated.
    pub is_blocked: bool,
    /// The number of faults, without repairs and commands.
    pub faults: usize,
    /// Whether this is the user's run with its own faults, because no attempt has failed.
    pub is_own: bool,
    /// Whether the search has added any action, if only a command.
    pub has_added_action: bool,
    /// Whether every single action was tried, and the property survived each.
    pub survives_singles: bool,
    /// Whether restoring the struck safeguards saves the property from the same actions, and violates no other.
    pub is_due_to_struck_rule: bool,
    /// Whether the same actions break the property with the struck safeguards restored too.
    pub fails_when_restored: bool,
}

/// The counts of a search's runs so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tried {
    /// The runs with at most one added action.
    pub single: u64,
    /// Whether those include every single action that the search knows.
    pub has_all_singles: bool,
    /// The runs with several random actions.
    pub random: u64,
    /// The runs in which a struck safeguard would have applied.
    pub overruled: u64,
    /// The runs that do not count as failures, because a lasting fault that the protocol does not tolerate blocks them.
    pub stalled: u64,
    /// The runs that do not count as failures, because their violation is harmless and any property was asked for.
    pub harmless: u64,
    /// Why the user's own run does not count as a failure, although it is blocked.
    pub own_stall: Option<Stall>,
}

/// The current aim of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Any failure.
    Any,
    /// A failure without the faults of the user's run, which fails itself.
    WithoutOwnFaults,
    /// A failure that the struck safeguards cause. The one that has been found has another cause.
    Blamed,
    /// A smaller failure than the one that has been found.
    Smaller,
}

/// The result of one attempt.
#[derive(Default)]
pub struct Attempt {
    failing: Option<Failing>,
    /// The properties that did not hold, whether or not that counts as a failure.
    unmet: Vec<Word>,
    /// What the run has reached of its algorithm, if it has one.
    reached: Bits,
    is_overruled: bool,
    is_stalled: bool,
    is_harmless: bool,
}

/// Makes attempts. Each thread needs its own.
pub struct Worker {
    judge: Judge,
    attempts: Attempts,
}

impl Worker {
    /// Prepares the attempts of a search.
    pub fn new(question: &Question) -> Self {
        let judge = Judge::new(question);
        Self { attempts: Attempts::new(&judge.player, question), judge }
    }

    /// Makes the attempt with this number.
    pub fn attempt(&self, number: u64) -> Attempt {
        self.judge.attempt(&self.attempts.play(&self.judge.player, number), None)
    }
}

/// A search in progress, which advances by one run at a time.
pub struct Search {
    worker: Worker,
    /// The number of attempts after which the search ends. It falls when a failure is found.
    limit: u64,
    tried: Tried,
    /// The properties that did not hold in some run with at most one action.
    unmet_in_singles: Vec<Word>,
    reached: Bits,
    shrinking: Option<Shrinking>,
    best: Option<Failing>,
    /// How the user's own run fails, which is the result unless an attempt fails too.
    own: Option<Failing>,
}

impl Search {
    /// Starts a search.
    pub fn new(question: &Question) -> Self {
        let worker = Worker::new(question);
        let OwnRun { failing: own, stall: own_stall } = OwnRun::of(&worker.judge);
        Self {
            worker,
            own,
            limit: question.budget,
            tried: Tried { own_stall, ..Tried::default() },
            unmet_in_singles: Vec::new(),
            reached: Bits::default(),
            shrinking: None,
            best: None,
        }
    }

    /// Returns what the search is looking for.
    pub const fn question(&self) -> &Question {
        &self.worker.judge.question
    }

    /// Returns the number of attempts after which the search will end. It falls when a failure is found.
    pub const fn limit(&self) -> u64 {
        self.limit
    }

    /// Returns the number of attempts so far, which is also the number of the next one.
    pub const fn attempts(&self) -> u64 {
        self.tried.single + self.tried.random
    }

    /// Returns what the search has tried so far.
    pub const fn tried(&self) -> Tried {
        self.tried
    }

    /// Returns what the attempts so far have left untested, if the protocol is an algorithm.
    pub fn coverage(&self) -> Option<Coverage> {
        Coverage::of(&self.question().run, &self.reached)
    }

    /// Returns what the search is still looking for.
    pub fn goal(&self) -> Goal {
        match self.found() {
            Some(failing) if self.is_wanted(failing) => Goal::Smaller,
            Some(_) => Goal::Blamed,
            None if self.own.is_some() => Goal::WithoutOwnFaults,
            None => Goal::Any,
        }
    }

    fn found(&self) -> Option<&Failing> {
        self.best.as_ref().or(self.shrinking.as_ref().map(|it| &it.smallest))
    }

    /// Returns whether the search has ended.
    pub const fn is_over(&self) -> bool {
        self.shrinking.is_none() && self.attempts() >= self.limit
    }

    /// Returns whether the search has ended, or has shrunk a first failure.
    pub const fn has_result(&self) -> bool {
        self.is_over() || self.best.is_some() && self.shrinking.is_none()
    }

    /// Returns whether the search is shrinking a failure, and so takes no attempts.
    pub const fn is_shrinking(&self) -> bool {
        self.shrinking.is_some()
    }

    /// Simulates the next run.
    pub fn advance(&mut self) {
        if let Some(mut shrinking) = self.shrinking.take() {
            if shrinking.advance(&self.worker.judge, &self.worker.attempts) {
                self.shrinking = Some(shrinking);
            } else {
                self.keep(shrinking.smallest);
            }
        } else if !self.is_over() {
            let attempt = self.worker.attempt(self.attempts());
            self.take(attempt);
        }
    }

    /// Takes the result of the next attempt, which another thread may have made.
    pub fn take(&mut self, attempt: Attempt) {
        let singles = self.worker.attempts.single_count();
        self.reached.merge(&attempt.reached);
        if self.tried.single < singles {
            self.tried.single += 1;
            self.unmet_in_singles.extend(attempt.unmet);
        } else {
            self.tried.random += 1;
        }
        self.tried.has_all_singles = self.tried.single == singles && !self.worker.attempts.is_truncated;
        self.tried.overruled += u64::from(attempt.is_overruled);
        self.tried.stalled += u64::from(attempt.is_stalled);
        self.tried.harmless += u64::from(attempt.is_harmless);
        let Some(failing) = attempt.failing else { return };
        // A failure that the struck rule did not cause is kept only in case there is no other.
        if self.is_wanted(&failing) || self.best.is_none() {
            self.shrinking = Some(Shrinking::new(failing, self.question().seed, self.attempts()));
        }
    }

    fn is_wanted(&self, failing: &Failing) -> bool {
        failing.is_due_to_struck_rule || self.question().struck.is_empty()
    }

    fn keep(&mut self, failing: Failing) {
        let rank = |it: &Failing| (!it.is_due_to_struck_rule, fault_count(&it.plan), it.plan.len());
        // A run that fails without any action is reported at once, whatever has caused that.
        if failing.plan.is_empty() {
            self.limit = self.attempts();
        } else if self.is_wanted(&failing) {
            let (question, faults) = (self.question(), fault_count(&failing.plan));
            let more = match &question.task {
                Some(task) if faults >= task.target => question.budget,
                // An algorithm's failure often needs many small faults, so a smaller one is worth less of a wait.
                None if faults > 2 && question.protocol.aim.model.is_some() => {
                    self.attempts().min(question.budget / SMALLER_SHARE)
                }
                None if faults > 2 => question.budget / SMALLER_SHARE,
                // Single faults come first, so fewer than two are unlikely.
                _ => 0,
            };
            self.limit = self.limit.min(self.attempts().saturating_add(more));
        }
        if self.best.as_ref().is_none_or(|best| rank(&failing) < rank(best)) {
            self.best = Some(failing);
        }
    }

    /// Returns the smallest failing run so far.
    pub fn failure(&self) -> Option<Failure> {
        let (best, is_own) = (self.found().or(self.own.as_ref())?, self.found().is_none());
        let judge = &self.worker.judge;
        let (run, faults) = if is_own {
            let run = &judge.question.run;
            (run.clone(), run.tape.actions().iter().filter_map(|it| FaultKind::of(&it.act)).count())
        } else {
            (judge.player.lab_run(&judge.player.replay(&best.plan)), fault_count(&best.plan))
        };
        let restored = judge.restored_properties(&run).unwrap_or_default();
        Some(Failure {
            run,
            property: best.property.clone(),
            is_blocked: best.is_blocked,
            faults,
            is_own,
            has_added_action: best.plan.iter().any(|it| !matches!(it.1, plan::What::Seed(_))),
            survives_singles: self.tried.has_all_singles && !self.unmet_in_singles.contains(&best.property),
            is_due_to_struck_rule: best.is_due_to_struck_rule,
            fails_when_restored: restored.iter().any(|it| it.id == best.property && judge::is_broken(it)),
        })
    }
}
