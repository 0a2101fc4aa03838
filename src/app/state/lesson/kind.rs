//! The data of each kind of step, whose behaviour is in `kinds`.

use std::sync::{Arc, Mutex};

use lightcone_course::lesson::{self, Pick, Step, Task};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::Broken;
use lightcone_engine::base::{NodeId, TrueTime};

use super::Stop;
use crate::Speed;

/// The current step's kind, with the learner's state. It dereferences to the hooks that implement the kind.
pub(crate) enum KindState {
    Text,
    Ending(Ending),
    Beats,
    Question,
    Goal(Box<Goal>),
    Mend(Box<Mend>),
    Challenge(Box<Challenge>),
    ByHand(Box<ByHand>),
    Game(Box<Game>),
    Problem,
    Puzzle,
    Search,
    Protocol,
    Figure(Figure),
}

impl KindState {
    /// Returns the initial state of `step`.
    pub(super) fn of(step: &Step) -> Self {
        let is_goal = step.task.is_goal();
        let plain = || match step.task.solution() {
            Some(solution) => Self::Goal(Box::new(Goal { solution: solution.clone() })),
            None => Self::Question,
        };
        match &step.task {
            Task::Text => step.ending.map_or(Self::Text, |ending| Self::Ending(Ending(ending.step))),
            Task::Question(_) | Task::Goal(_) => plain(),
            Task::Mend(task) => step.run.as_ref().map_or(Self::Text, |given| {
                let solution = task.goal.solution.clone();
                let goal = Goal { solution: solution.clone() };
                Self::Mend(Box::new(Mend {
                    goal,
                    given: given.spec.clone(),
                    solution,
                    judging: Mutex::default(),
                }))
            }),
            Task::Challenge(task) => Self::Challenge(Box::new(Challenge { task: task.clone() })),
            Task::ByHand(task) => {
                let (controls, plain) = (task.actions.clone(), Arc::new(plain()));
                Self::ByHand(Box::new(ByHand { controls, is_goal, plain, state: Mutex::default() }))
            }
            Task::Game(task) => {
                Self::Game(Box::new(Game { beat: task.beat.clone(), is_goal, plain: Arc::new(plain()) }))
            }
            Task::Problem(_) => Self::Problem,
            Task::Puzzle(_) => Self::Puzzle,
            Task::Protocol(_) => Self::Protocol,
            Task::Search(_) => Self::Search,
            Task::Figure(figure) => Self::Figure(Figure(Arc::clone(figure))),
        }
    }
}

pub(crate) struct Goal {
    pub(crate) solution: RunSpec,
}

pub(crate) struct Mend {
    pub(crate) goal: Goal,
    /// The run of the faulty program.
    pub(crate) given: RunSpec,
    /// The run of the lesson's reference fix.
    pub(crate) solution: RunSpec,
    pub(crate) judging: Mutex<Judging>,
}

#[derive(Default)]
pub(crate) struct Judging {
    /// The learner's source code, while a background worker searches it for a counterexample.
    pub(crate) waiting: Option<String>,
    /// The most recently searched source code, and the failing run found for it, if any.
    pub(crate) searched: Option<(String, Option<RunSpec>)>,
    /// The failing run that was displayed most recently.
    pub(crate) shown: Option<RunSpec>,
    /// The event to highlight in the run in which the learner's fix fails. Set only if that run is one of the
    /// lesson step's extra test cases (`if` facts).
    pub(crate) mark: Option<Broken>,
}

pub(crate) struct ByHand {
    pub(crate) controls: Vec<String>,
    pub(crate) is_goal: bool,
    /// The lesson step's fallback behaviour, without manual controls. Used on the Lab screen and while a
    /// counterexample is shown.
    pub(crate) plain: Arc<KindState>,
    /// The mutable state. A `Cell` would stop `Model` from being `Send`. The lock is never held across a
    /// call.
    pub(crate) state: Mutex<HandState>,
}

#[derive(Clone, Copy, Default)]
pub(crate) struct HandState {
    pub(crate) node: Option<NodeId>,
    /// The time at which playback stops, and its speed while no message is in flight.
    pub(crate) playing: Option<(TrueTime, Speed)>,
    /// The point at which the run will solve the lesson's task by itself, or `None` if the learner still has
    /// to intervene.
    pub(crate) goal: Option<Stop>,
    /// The time window shown on narrow screens. Reset to `None` when the run changes, so that both the wide
    /// and narrow windows are recomputed.
    pub(crate) narrow: Option<(TrueTime, TrueTime)>,
}

pub(crate) struct Game {
    pub(crate) beat: Pick,
    pub(crate) is_goal: bool,
    /// The lesson step's fallback behaviour, as an ordinary task or question rather than a game. Used on the
    /// Lab screen.
    pub(crate) plain: Arc<KindState>,
}

pub(crate) struct Challenge {
    pub(crate) task: lesson::Challenge,
}

/// A summary step that shows the result of the earlier step with this index.
pub(crate) struct Ending(pub(crate) usize);

pub(crate) struct Figure(pub(crate) Arc<lesson::Figure>);
