//! Runs a scene up to the moment that a lesson names. Must not know what the lesson says of it.

use lightcone_engine::base::{EventId, TrueTime};
use lightcone_engine::sim::{Engine, Trace};

use super::measure::Pick;
use super::{Fact, Moment, Until};
use crate::scenes::by_hand::has_act_due;
use crate::scenes::{Evidence, RunSpec, Verdict};

/// A run that has come to a moment.
pub struct Reached {
    /// The run, which stands right behind the deciding turn.
    pub engine: Engine,
    /// The event that decides, if one does.
    pub event: Option<EventId>,
    /// Whether the run is over.
    pub is_over: bool,
}

impl Reached {
    /// The run as claims and measures see it.
    pub fn evidence<'a>(&'a self, moment: &'a Moment) -> Evidence<'a> {
        Evidence::new(&self.engine, &moment.run, self.is_over)
    }
}

impl Moment {
    /// The run at the moment that decides the step; `None` if it never comes there.
    pub fn reach(&self) -> Option<Reached> {
        self.until.reach(&self.run)
    }

    /// The events that the answer rests on, as far as a run has them.
    pub fn named(&self, trace: &Trace) -> Vec<EventId> {
        self.shows.iter().flat_map(|fact| fact.events(trace)).collect()
    }

    /// The step's run of the lesson's own mend, if the goal is to mend a program.
    #[doc(hidden)]
    pub fn own_mend(&self) -> Option<&RunSpec> {
        self.solution.as_ref().filter(|_| self.shows.iter().any(|fact| matches!(fact, Fact::Mended(_))))
    }

    /// The first fact with `if` that is false for a text: its place among those facts, and its run of the text.
    #[doc(hidden)]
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

    /// The run where it stands while the step asks.
    pub fn reach_question(&self) -> Option<Reached> {
        let run = self.before.as_ref().unwrap_or(&self.run);
        match &self.asked_at {
            Some(until) => until.reach(run),
            None => Some(Reached { engine: run.start(), event: None, is_over: false }),
        }
    }
}

impl Until {
    /// Its instant in a run that has come there. A time may lie between two turns.
    pub(super) fn instant(&self, reached: &Reached) -> TrueTime {
        if let Self::Time(time) = self { *time } else { reached.engine.now() }
    }

    /// A run of this that has just come so far; `None` if it never does.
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
                // What was due was a hop, or a timer that had been called off, and the turn behind it comes too late.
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

/// Carries out the timed acts that are due, and says whether anything else is by an instant.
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

/// A claim reads the whole run, so it is asked after many turns at a time, and after each only in the stretch in which
/// it is decided.
fn to_verdict(mut engine: Engine, run: &RunSpec, claim: &str, holds: bool) -> Option<Reached> {
    const STRIDE: usize = 64;
    // A copy of a long run costs as much as several strides.
    const COPIED_EVERY: usize = 16;
    let claim = run.scene.claim(claim)?;
    let decided = |engine: &Engine, is_over: bool| match (claim.check)(&Evidence::new(engine, run, is_over)) {
        Verdict::Holds if holds => Some(None),
        Verdict::Broken(event) if !holds => Some(event),
        Verdict::Holds | Verdict::Broken(_) | Verdict::Undecided => None,
    };
    // What holds before anything has happened, such as "nobody pays twice", has held only when the run is over.
    if holds && decided(&engine, false).is_some() {
        while engine.step().is_ok() {}
        let event = decided(&engine, true)?;
        return Some(Reached { engine, event, is_over: true });
    }
    let mut ahead = engine.clone();
    for stride in (1..=COPIED_EVERY).cycle() {
        let undecided = ahead.turns();
        let is_over = (0..STRIDE).any(|_| ahead.step().is_err());
        if let Some(event) = decided(&ahead, is_over) {
            if is_over && decided(&ahead, false).is_none() {
                // It is the end that decides it.
                return Some(Reached { engine: ahead, event, is_over });
            }
            while engine.turns() < undecided && engine.step().is_ok() {}
            break;
        }
        if is_over {
            return None;
        }
        if stride == COPIED_EVERY {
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
