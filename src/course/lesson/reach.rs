//! Executes a run up to a lesson step's stopping point. Must not depend on the lesson's text.

use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Engine, Trace};

use super::measure::Pick;
use super::{Fact, ShownRun, Until};
use crate::scenes::by_hand::has_act_due;
use crate::scenes::{Evidence, RunSpec, Verdict};

/// A run that has reached a lesson step's stopping point.
pub struct Reached {
    /// The engine, paused just after the turn that met the stopping condition.
    pub engine: Engine,
    /// The event that met the stopping condition, if there is a specific one.
    pub event: Option<EventId>,
    /// Whether the run has ended.
    pub is_over: bool,
}

impl Reached {
    /// Returns a view of the run so far, for checking claims and taking measurements.
    pub fn evidence<'a>(&'a self, shown: &'a ShownRun) -> Evidence<'a> {
        Evidence::new(&self.engine, &shown.spec, self.is_over)
    }
}

impl ShownRun {
    /// Executes the step's run up to its stopping point. Returns `None` if that point is never reached.
    pub fn reach(&self) -> Option<Reached> {
        self.until.reach(&self.spec)
    }

    /// Returns the events in `trace` that the step's assertions refer to.
    pub fn named(&self, trace: &Trace) -> Vec<EventId> {
        self.shows.iter().flat_map(|fact| fact.events(trace)).collect()
    }

    /// Tests the program `text` against the step's `if` assertions, each of which specifies its own test run.
    /// Returns the index of the first that fails, counting only `if` assertions, and its run.
    pub fn refuting_fact(&self, text: &str) -> Option<(usize, RunSpec)> {
        let of_other_runs = self.shows.iter().filter_map(|fact| match fact {
            Fact::If(run, fact) => Some((run, fact)),
            _ => None,
        });
        of_other_runs.enumerate().find_map(|(nth, (run, fact))| {
            let run = run.rewritten(text).ok()?;
            let ended = Until::End.reach(&run)?;
            (!fact.is_shown(&Evidence::new(&ended.engine, &run, true))).then_some((nth, run))
        })
    }

    /// Executes the run up to the point shown while the step's question is asked.
    pub fn reach_question(&self) -> Option<Reached> {
        let run = self.before.as_ref().unwrap_or(&self.spec);
        match &self.asked_at {
            Some(until) => until.reach(run),
            None => Some(Reached { engine: run.start(), event: None, is_over: false }),
        }
    }
}

impl Until {
    /// Returns the simulated time at which `reached` met this stopping condition. For `Until::Time`, this is
    /// the requested time, which may lie between two simulation steps.
    pub(super) fn instant(&self, reached: &Reached) -> TrueTime {
        if let Self::Time(time) = self { *time } else { reached.engine.now() }
    }

    /// Executes `run` up to this stopping point. Returns `None` if the point is never reached.
    pub fn reach(&self, run: &RunSpec) -> Option<Reached> {
        let mut engine = run.start();
        match self {
            Self::End => {
                while engine.step().is_ok() {}
                Some(Reached { engine, event: None, is_over: true })
            }
            Self::Time(time) => {
                let mut is_over = false;
                while !is_over && is_due(&mut engine, *time) {
                    is_over = engine.step().is_err();
                }
                // The entry that was due was a network hop or a cancelled timer, so the engine overshot.
                // Replay without the last turn.
                if !is_over && engine.now() > *time {
                    let turns = engine.turns() - 1;
                    engine = run.start();
                    while engine.turns() < turns && engine.step().is_ok() {}
                    is_due(&mut engine, *time);
                }
                Some(Reached { engine, event: None, is_over })
            }
            Self::Event(pick) => to_event(engine, pick),
            Self::Claim { claim, holds } => to_verdict(engine, run, claim, *holds),
        }
    }
}

/// Returns whether the engine has anything scheduled at or before the time `by`. First applies any recorded
/// interventions, such as link cuts, that are already due.
pub(super) fn is_due(engine: &mut Engine, by: TrueTime) -> bool {
    while has_act_due(engine) && engine.follow_tape().is_ok() {}
    engine.next_at().is_some_and(|at| at <= by)
}

fn to_event(mut engine: Engine, pick: &Pick) -> Option<Reached> {
    if pick.nth.is_none() {
        while engine.step().is_ok() {}
        let event = pick.find(engine.trace())?;
        return Some(Reached { engine, event: Some(event), is_over: true });
    }
    let (mut seen, mut found) = (0, 0);
    loop {
        let trace = engine.trace();
        let mut new = trace.events_from(seen).filter(|&event| pick.is_like(trace, event));
        let event = new.find(|_| {
            found += 1;
            Some(found) == pick.nth
        });
        seen = trace.len();
        if event.is_some() {
            return Some(Reached { engine, event, is_over: false });
        }
        if engine.step().is_err() {
            return None;
        }
    }
}

/// Runs the simulation until `claim` holds or, if `holds` is false, until it is violated. Checking a claim
/// reads the whole trace, so this checks once per batch of turns. Only the batch that decides the claim is
/// repeated turn by turn.
fn to_verdict(mut engine: Engine, run: &RunSpec, claim: &str, holds: bool) -> Option<Reached> {
    const STRIDE: usize = 64;
    // Checkpoint rarely, because cloning a long run costs as much as several strides.
    const STRIDES_PER_CHECKPOINT: usize = 16;
    let claim = run.scene.claim(claim)?;
    let decided = |engine: &Engine, is_over: bool| match claim.verdict(&Evidence::new(engine, run, is_over)) {
        Verdict::Holds if holds => Some(None),
        Verdict::Broken(event) if !holds => Some(event),
        Verdict::Holds | Verdict::Broken(_) | Verdict::Undecided => None,
    };
    // A safety claim such as "nobody pays twice" holds trivially at the start, so it counts only at the end
    // of the run.
    if holds && decided(&engine, false).is_some() {
        while engine.step().is_ok() {}
        let event = decided(&engine, true)?;
        return Some(Reached { engine, event, is_over: true });
    }
    let mut ahead = engine.clone();
    for stride in (1..=STRIDES_PER_CHECKPOINT).cycle() {
        let undecided = ahead.turns();
        let is_over = (0..STRIDE).any(|_| ahead.step().is_err());
        if let Some(event) = decided(&ahead, is_over) {
            if is_over && decided(&ahead, false).is_none() {
                // The claim is decided only by the run ending.
                return Some(Reached { engine: ahead, event, is_over });
            }
            while engine.turns() < undecided && engine.step().is_ok() {}
            break;
        }
        if is_over {
            return None;
        }
        if stride == STRIDES_PER_CHECKPOINT {
            engine = ahead.clone();
        }
    }
    loop {
        let is_over = engine.step().is_err();
        if let Some(event) = decided(&engine, is_over) {
            return Some(Reached { engine, event, is_over });
        }
        if is_over {
            return None;
        }
    }
}
