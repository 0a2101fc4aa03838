//! A task on a protocol: violate, block or restore one of its properties with a limited number of faults.
//!
//! The page and the grader both judge a run with [`ProtocolTask::faults`] and [`ProtocolTask::judge`]. They then
//! check why the run meets the goal, which takes changed runs, and is therefore part of the package `app`.

mod faults;
mod given;

use std::sync::Arc;

use lightcone_engine::sim::{Act, Ended, Word};

pub use self::faults::{Breach, Faults, MAX_ACTIONS, Role};
use super::properties::PropertySpec;
use super::{Outcome, Property, Protocol};
use crate::lesson::Fact;
use crate::scenes::{Evidence, RunSpec, Verdict};

/// A goal that the learner meets by adding faults to a protocol's run, or by changing its settings.
#[derive(Clone, Debug)]
pub struct ProtocolTask {
    /// The protocol, in the version that the task was set for.
    pub protocol: Arc<Protocol>,
    /// The run that the learner is given. Its actions are locked, and do not count as faults.
    pub start: RunSpec,
    /// The ID of the property.
    pub property: Word,
    /// The verdict to achieve for the property.
    pub objective: Objective,
    /// Further assertions that must hold at the end of the run.
    pub facts: Vec<Fact>,
    /// The kinds of fault that the learner may add.
    pub kinds: Vec<FaultKind>,
    /// The greatest number of faults that a solution may have.
    pub target: usize,
    /// The full names of the protocol's settings that the learner may change.
    pub unlocked: Vec<&'static str>,
    /// Whether the learner may use every command and timeout in the nodes' menus, besides the protocol's buttons.
    pub has_menus: bool,
    /// Whether a failure counts only if restoring the struck safeguards prevents it.
    pub needs_strike: bool,
    /// The author's solution, if the lesson gives one.
    pub solution: Option<RunSpec>,
    /// The hints, as HTML, in the order in which they are revealed.
    pub hints: Vec<String>,
    /// The implementation of [`Self::faults`]. A direct call would add it to every lesson's download.
    count: fn(&Self, &RunSpec) -> Faults,
}

/// The verdict that a task asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Objective {
    /// The property is violated, even if a defence prevents the harm.
    Violate,
    /// The property misses its deadline.
    Block,
    /// The property holds, and no other property fails that held in the given run.
    Restore,
}

/// A kind of action that counts as one fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// A message is lost.
    Lose,
    /// A message is delayed.
    Delay,
    /// A message is duplicated.
    Duplicate,
    /// A message is delivered early.
    Reorder,
    /// A node crashes.
    Crash,
    /// A node pauses.
    Pause,
    /// A group of nodes or a link is cut off.
    Partition,
    /// A node's clock is set.
    Clock,
}

impl FaultKind {
    /// All kinds. Task IDs depend on their order.
    pub const ALL: [Self; 8] = [
        Self::Lose,
        Self::Delay,
        Self::Duplicate,
        Self::Reorder,
        Self::Crash,
        Self::Pause,
        Self::Partition,
        Self::Clock,
    ];

    /// Returns the kind's name in a lesson's `faults` line.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Lose => "lose",
            Self::Delay => "delay",
            Self::Duplicate => "duplicate",
            Self::Reorder => "reorder",
            Self::Crash => "crash",
            Self::Pause => "pause",
            Self::Partition => "partition",
            Self::Clock => "clock",
        }
    }

    /// Returns the kind of fault that `act` is, if it is one that a task can allow.
    pub const fn of(act: &Act) -> Option<Self> {
        Some(match act {
            Act::Drop(_) => Self::Lose,
            Act::Delay(..) => Self::Delay,
            Act::Duplicate(_) => Self::Duplicate,
            Act::Deliver(_) => Self::Reorder,
            Act::Crash(_) => Self::Crash,
            Act::Pause(_) => Self::Pause,
            Act::Partition { .. } | Act::Cut { .. } => Self::Partition,
            Act::SetClock(..) => Self::Clock,
            _ => return None,
        })
    }
}

/// How a run's verdict compares with a task's objective.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    /// The property has the verdict that the task asks for.
    Met,
    /// The property has another verdict.
    Missed,
    /// The property has the right verdict, but the fact with this index in [`ProtocolTask::facts`] is false.
    Incomplete(usize),
    /// The simulation stopped before the protocol had had its time.
    CutShort,
    /// The property is restored, but another one now fails. This is its index in [`Protocol::property_names`].
    Harmed(usize),
    /// The property fails, but it also does with the struck safeguards restored.
    NotDueToStrike,
    /// The learner's commands meet the goal, but the task asks for a fault or a setting.
    DueToCommands,
}

impl ProtocolTask {
    /// Creates a task that allows every kind of fault, has a target of 0, and locks all settings.
    pub fn new(
        protocol: Arc<Protocol>,
        start: RunSpec,
        property: impl Into<Word>,
        objective: Objective,
    ) -> Self {
        Self {
            protocol,
            start,
            property: property.into(),
            objective,
            facts: Vec::new(),
            kinds: FaultKind::ALL.to_vec(),
            target: 0,
            unlocked: Vec::new(),
            has_menus: false,
            needs_strike: false,
            solution: None,
            hints: Vec::new(),
            count: faults::count,
        }
    }

    /// Returns the translated name of the property.
    pub fn property_name(&self) -> &str {
        self.protocol.property_name(&self.property)
    }

    /// Counts the faults of `run`, and checks that it changes nothing else that the task locks. This simulates
    /// the run up to its last action.
    pub fn faults(&self, run: &RunSpec) -> Faults {
        (self.count)(self, run)
    }

    /// Returns whether `run` keeps to the task's rules and to its target.
    pub fn allows(&self, run: &RunSpec) -> bool {
        let faults = self.faults(run);
        faults.breach.is_none() && faults.count() <= self.target
    }

    /// Ends `run` where the Lab does, and compares the verdict there with the objective.
    pub fn judge(&self, run: &RunSpec) -> (GoalState, Outcome) {
        let outcome = self.protocol.outcome(run);
        (self.compare(run, &outcome), outcome)
    }

    /// Like [`Self::judge`], but without the final state.
    pub fn goal(&self, run: &RunSpec) -> GoalState {
        self.judge(run).0
    }

    fn compare(&self, run: &RunSpec, outcome: &Outcome) -> GoalState {
        let properties = &outcome.properties;
        let Some(own) = properties.iter().find(|it| it.id == self.property) else { return GoalState::Missed };
        let has_verdict = match self.objective {
            Objective::Violate => own.is_violated(),
            Objective::Block => own.is_blocked,
            Objective::Restore => own.verdict == Verdict::Holds,
        };
        if !has_verdict && !(outcome.is_cut_short && own.verdict == Verdict::Undecided) {
            return GoalState::Missed;
        }
        // A violating event is final. Every other verdict depends on what did not happen in time.
        if outcome.is_cut_short && !matches!(own.verdict, Verdict::Broken(Some(_))) {
            return GoalState::CutShort;
        }
        let engine = outcome.engine();
        let evidence = Evidence::new(engine, run, engine.ended().is_some_and(Ended::is_over));
        if let Some(index) = self.facts.iter().position(|fact| !fact.is_shown(&evidence)) {
            return GoalState::Incomplete(index);
        }
        if self.objective == Objective::Restore {
            let before = self.protocol.outcome(&self.start).properties;
            let is_new = |now: &Property| {
                matches!(now.verdict, Verdict::Broken(_))
                    && before.iter().all(|it| it.id != now.id || it.verdict == Verdict::Holds)
            };
            let is_harmed = |spec: &PropertySpec| properties.iter().any(|it| it.id == spec.id && is_new(it));
            if let Some(harmed) = self.protocol.properties.iter().position(is_harmed) {
                return GoalState::Harmed(harmed);
            }
        }
        GoalState::Met
    }

    /// Returns whether `run` keeps to the task's rules and meets its goal, for whatever reason.
    pub fn is_solved_by(&self, run: &RunSpec) -> bool {
        self.allows(run) && self.goal(run) == GoalState::Met
    }
}
