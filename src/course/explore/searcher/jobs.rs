//! The units of work of a search under random faults: trying attempts, and shrinking one that fails.
//!
//! A job's result depends on the job and on the search's attempts alone, so any thread or web worker can do it.

use std::ops::Range;

use lightcone_engine::base::Duration;
use lightcone_engine::sim::{Act, Action, Disruption, Engine, Planned, Tape};

use super::cuts;
use crate::explore::shrink::{Shrunk, shrink_within};
use crate::scenes::sandbox::workload::referee::{Detail, is_judged_in_full};
use crate::scenes::{Claim, RunSpec};

/// What shrinking a run may cost, in events and in steps of the interpreter: for a first comparison, and for the run that is shown.
const QUICK: (u64, u64) = (60_000, 30_000_000);
const THOROUGH: (u64, u64) = (2_000_000, 1_000_000_000);

/// With more stragglers than this, they stay one fault, since a run plans only so many.
const MAX_STRAGGLERS: usize = 400;

/// A unit of work.
#[derive(Clone, Debug)]
pub enum Job {
    /// Run these attempts.
    Try(Range<u64>),
    /// Shrink this failing attempt, within a small budget.
    Shrink(u64),
    /// Go on shrinking this attempt's run, until no fault can be left out.
    Finish(u64, Box<RunSpec>),
}

/// The result of a [`Job`].
#[derive(Clone, Debug)]
pub enum Done {
    /// The attempts from this one on.
    Tried(u64, Vec<Tried>),
    /// What is left of this attempt; `None` if it does not fail.
    Shrunk(u64, Option<Small>),
}

/// What an attempt cost, and how it ended.
#[derive(Clone, Copy, Debug)]
pub struct Tried {
    /// Its turns.
    pub turns: u64,
    /// Its steps of the interpreter.
    pub steps: u64,
    /// Whether the monitor halted it.
    pub fails: bool,
    /// What else matters under a workload.
    pub detail: Detail,
}

/// A failing run after shrinking.
#[derive(Clone, Debug)]
pub struct Small {
    /// The run.
    pub run: Box<RunSpec>,
    /// The claim that it breaks.
    pub claim: &'static Claim,
    /// How many faults are left.
    pub faults: usize,
    /// After how many turns it fails.
    pub turns: u64,
    /// Whether the budget sufficed to try leaving out each of them.
    pub is_least: bool,
}

/// Does a job. `attempt` gives the run of an attempt's number.
pub(crate) fn work(job: Job, attempt: &dyn Fn(u64) -> RunSpec) -> Done {
    match job {
        Job::Try(attempts) => {
            let tried = |nth| {
                let ended = finish(&attempt(nth));
                Tried {
                    turns: ended.turns(),
                    steps: ended.monitored(),
                    fails: ended.halt().is_some(),
                    detail: Detail::of(&ended),
                }
            };
            Done::Tried(attempts.start, attempts.map(tried).collect())
        }
        Job::Shrink(nth) => Done::Shrunk(nth, shrunk_within(QUICK, &attempt(nth))),
        Job::Finish(nth, run) => Done::Shrunk(nth, shrunk(&run)),
    }
}

/// Removes the faults that a run's failure does not need; `None` if it does not fail.
pub(crate) fn shrunk(run: &RunSpec) -> Option<Small> {
    shrunk_within(THOROUGH, run)
}

pub(super) fn shrunk_within((events, steps): (u64, u64), run: &RunSpec) -> Option<Small> {
    let ended = finish(run);
    let claim = run.scene.claim(ended.halt()?.1.claim)?;
    let steps_an_event = ended.monitored() / (ended.trace().len() as u64).max(1);
    let budget = events.min(steps / steps_an_event.max(1));
    // Without latency the links would lose the delays that the text gives them.
    let shrink = |run: &RunSpec| {
        shrink_within(budget, run, claim, None, &["latency"]).filter(|it| it.violation.is_some())
    };
    let mut least = shrink(&itemised(run, &ended)).or_else(|| shrink(run))?;
    // The shrinker keeps all that happens to a message, which may be both doubled and held back.
    for dial in ["reliable.duplicate", "reliable.reorder"] {
        if let Some(smaller) = without_rate(&least.spec, dial).as_ref().and_then(shrink) {
            least = smaller;
        }
    }
    // Mergers have a budget of their own. Whatever they change is shrunk again, since another fault may now be needless.
    let mut spent = 0;
    let mut fails = |run: &RunSpec| {
        // A cut that outlasts a workload's storm would make the run one that owes no answers.
        spent < budget && is_judged_in_full(run) && {
            let ended = finish(run);
            spent += ended.trace().len() as u64;
            ended.halt().is_some_and(|(_, halt)| halt.claim == claim.id)
        }
    };
    while cuts::can_merge(&least.spec)
        && let Some(merged) = cuts::merged(&least.spec, &finish(&least.spec), &mut fails)
        && let Some(smaller) = shrink(&merged).filter(|it| it.left < least.left)
    {
        least = smaller;
    }
    let Shrunk { spec, left, position, is_least, .. } = least;
    Some(Small { run: Box::new(spec), claim, faults: left, turns: position.turn, is_least })
}

/// The run at its end.
pub(super) fn finish(run: &RunSpec) -> Engine {
    let mut engine = run.start();
    while engine.step().is_ok() {}
    engine
}

/// The same run with a fault for each straggler, and without the faults that were planned for after its end.
fn itemised(run: &RunSpec, ended: &Engine) -> RunSpec {
    let trace = ended.trace();
    let stragglers: Vec<Disruption> = (trace
        .fates()
        .filter(|fate| (fate.fault, fate.effect) == ("script", "held back")))
    .map(|fate| Disruption::Late { message: trace.message_ref(fate.message, 0), by: Duration(fate.size) })
    .collect();
    let mut actions = Vec::new();
    for action in run.tape.actions() {
        match action.act {
            Act::Plan(Planned { from, .. }) if from > ended.now() => {}
            Act::Plan(Planned { from, until, fault: Disruption::Stragglers { .. } })
                if stragglers.len() <= MAX_STRAGGLERS =>
            {
                let plan = |fault: &Disruption| Act::Plan(Planned { from, until, fault: fault.clone() });
                actions.extend(
                    stragglers.iter().map(|late| Action { after_turn: action.after_turn, act: plan(late) }),
                );
            }
            _ => actions.push(action.clone()),
        }
    }
    let mut itemised = run.clone();
    itemised.tape = Tape::new(actions).unwrap_or_default();
    itemised
}

/// The run with a dial of `reliable` at zero, if that fault both doubles and holds back messages in it.
fn without_rate(run: &RunSpec, dial: &str) -> Option<RunSpec> {
    let all = run.all_settings();
    let has_both =
        !all.assume["reliable"] && all.dials["reliable.duplicate"] > 0 && all.dials["reliable.reorder"] > 0;
    has_both.then(|| run.clone().with_dials(&[(dial, "0")]).ok())?
}
