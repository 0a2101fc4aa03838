//! Shrinks a failing run to a small set of fault effects and interventions that still violates a claim.
//!
//! First, whole faults are disabled one by one. The remaining faults are split into individual effects: the
//! packets that they alter, and their actions on nodes and links. The shrinker tries keeping only the effects
//! in the violation's causal past. Delta debugging then removes effects and tape actions, repeating until
//! nothing changes.
//!
//! The result is an ordinary run that can be shared as a link. Its tape starts by restricting each fault to
//! its remaining effects (see [`Act::Only`]). Random numbers are derived from their cause, so those effects
//! behave as they did in the original run.
//!
//! Must not depend on what the claim says.

use std::collections::BTreeSet;
use std::sync::Arc;

use lightcone_analysis::{Causality, Relation, ddmin};
use lightcone_engine::base::{Duration, EventId, Seed, TrueTime};
use lightcone_engine::sim::{Act, Action, Engine, MessageRef, Position, Tape};
use lightcone_faults as faults;

use super::Sweep;
use crate::scenes::{Claim, Evidence, RunSpec, Verdict};

/// The shrinking budget, as the total number of events in all candidate runs. Counting events rather than
/// time gives the same result on every machine. A browser needs a few seconds for this many.
const MAX_EVENTS: u64 = 2_000_000;

/// Candidate runs that pass are cached, so that they are not run twice. Those with more than this many fault
/// effects and actions are not cached.
const MAX_CACHED_PARTS: usize = 100;

/// The cost of starting a run, expressed in events.
const RUN_START_COST: u64 = 100;

/// The result of shrinking a failing run.
#[derive(Clone, Debug)]
pub struct Shrunk {
    /// The shrunk run.
    pub spec: RunSpec,
    /// The position in the run at which the claim is violated, or the end of the run if the failure shows
    /// only there.
    pub position: Position,
    /// The event that violates the claim, if there is a specific one.
    pub violation: Option<EventId>,
    /// The number of fault effects and interventions left after shrinking.
    pub left: usize,
    /// The number of fault effects and interventions before shrinking.
    pub of: usize,
    /// The number of candidate runs executed.
    pub tries: u32,
    /// Whether the run is known to be minimal. This is `false` if the shrinking budget ran out, as it can
    /// when a claim about a rate takes a long run with many faults to violate.
    pub is_least: bool,
    /// The unused part of the shrinking budget, in events.
    budget: u64,
}

/// An element of a run that the shrinker can try to remove.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    /// A recorded intervention, identified by its index.
    Action(usize),
    /// The named fault's effects on one packet.
    Touch(&'static str, MessageRef),
    /// The named fault's n-th action on nodes or links, such as a crash.
    Deed(&'static str, u32),
}

/// Shrinks a run that fails `claim`. Returns `None` if the claim holds. If `until` is given, each run stops
/// at that time.
///
/// # Example
/// ```
/// use lightcone_engine::base::Seed;
/// use lightcone_course::explore::{Row, shrink};
///
/// let row = &Row::read("letters | Both are answered | crossed-letters both-answered | reliable.loss=400000").expect("a row")[0];
/// let mut spec = row.spec(&["reliable"]).expect("a run");
/// let place = spec.scene.claims.iter().position(|claim| claim.id == row.claim.id).expect("its claim");
/// spec.seed = (0..).map(Seed).find(|&seed| {
///     let mut sweep = lightcone_course::explore::Sweep::new(spec.clone());
///     sweep.run(seed);
///     sweep.tallies()[place].held == 0
/// }).expect("one in which a letter is lost");
/// let smallest = shrink(&spec, row.claim, None).expect("it fails");
/// assert_eq!(smallest.left, 1, "a single loss is enough");
/// ```
pub fn shrink(spec: &RunSpec, claim: &'static Claim, until: Option<Duration>) -> Option<Shrunk> {
    shrink_within(MAX_EVENTS, spec, claim, until, &[])
}

/// Like [`shrink`], but with a budget of `budget` events. The faults listed in `kept` are left unchanged.
pub(super) fn shrink_within(
    budget: u64,
    spec: &RunSpec,
    claim: &'static Claim,
    until: Option<Duration>,
    kept: &'static [&'static str],
) -> Option<Shrunk> {
    let trial = Trial { claim, until, kept, kind: None, tries: 0, budget, is_exhausted: false };
    Shrinking::new(spec, trial)?.finish()
}

/// Executes candidate runs, and checks whether they fail in the same way as the original.
struct Trial {
    claim: &'static Claim,
    until: Option<Duration>,
    /// The IDs of the faults that the shrinker must leave unchanged.
    kept: &'static [&'static str],
    /// Whether the original run violates the claim (`true`) or only leaves it undecided (`false`). `None`
    /// until that run has been executed.
    kind: Option<bool>,
    tries: u32,
    /// The remaining shrinking budget, in events.
    budget: u64,
    /// Whether a candidate was skipped because the budget was exhausted.
    is_exhausted: bool,
}

impl Trial {
    /// Creates an engine for `spec` that skips any recorded intervention that is no longer possible.
    fn start(&self, spec: &RunSpec) -> Engine {
        let mut setup = spec.setup();
        if let Some(until) = self.until {
            setup.horizon = setup.horizon.min(TrueTime::ZERO + until);
        }
        Engine::with_tape(Arc::new(setup), spec.tape.clone(), true)
    }

    /// Executes `spec`. If it fails in the same way as the original, returns the final engine and the
    /// violating event.
    fn failing(&mut self, spec: &RunSpec) -> Option<(Engine, Option<EventId>)> {
        self.tries += 1;
        let mut engine = self.start(spec);
        let ended = loop {
            if let Err(ended) = engine.step() {
                break ended;
            }
        };
        self.budget = self.budget.saturating_sub(RUN_START_COST + engine.trace().len() as u64);
        if !ended.is_over() {
            return None;
        }
        let verdict = self.verdict(&engine, spec, true);
        let (is_broken, violation) = match verdict {
            Verdict::Holds => return None,
            Verdict::Undecided => (false, None),
            Verdict::Broken(violation) => (true, violation),
        };
        let kind = *self.kind.get_or_insert(is_broken);
        (kind == is_broken).then_some((engine, violation))
    }

    /// Returns whether `spec` fails in the same way as the original. Returns `false` without running it if
    /// the budget is exhausted.
    fn fails(&mut self, spec: &RunSpec) -> bool {
        if self.budget == 0 {
            self.is_exhausted = true;
            return false;
        }
        self.failing(spec).is_some()
    }

    fn verdict(&self, engine: &Engine, spec: &RunSpec, is_over: bool) -> Verdict {
        self.claim.verdict(&Evidence::new(engine, spec, is_over))
    }
}

/// The state of a run that is being shrunk.
struct Shrinking {
    /// The run without its recorded interventions.
    spec: RunSpec,
    /// The recorded interventions, without the leading `Act::Only` entries that restrict faults.
    actions: Vec<Action>,
    /// The fault effects and interventions that have not been removed.
    parts: Vec<Part>,
    /// The IDs of the faults whose effects, such as each dropped packet, can be removed individually. Such a
    /// fault has only the effects listed in `parts`.
    split: Vec<&'static str>,
    /// The number of fault effects and interventions before shrinking.
    of: usize,
    trial: Trial,
}

impl Shrinking {
    fn new(spec: &RunSpec, mut trial: Trial) -> Option<Self> {
        trial.failing(spec)?;
        let is_only = |action: &&Action| action.after_turn == 0 && matches!(action.act, Act::Only { .. });
        let (before, actions) =
            spec.tape.actions().split_at(spec.tape.actions().iter().take_while(is_only).count());
        let mut bare = spec.clone();
        bare.tape = Tape::default();
        let mut shrinking = Self {
            spec: bare,
            actions: actions.to_vec(),
            parts: (0..actions.len()).map(Part::Action).collect(),
            split: Vec::new(),
            of: 0,
            trial,
        };
        if before.is_empty() {
            shrinking.hold_assumptions();
        }
        shrinking.split_faults(before);
        shrinking.of = shrinking.parts.len();
        Some(shrinking)
    }

    /// Disables each fault that the failure does not need.
    fn hold_assumptions(&mut self) {
        let (all, kept) = (self.spec.all_settings(), self.trial.kept);
        for entry in faults::ALL.iter().filter(|entry| !all.assume[entry.id] && !kept.contains(&entry.id)) {
            let mut settings = self.spec.settings().clone();
            settings.assume.insert(entry.id.to_owned(), true);
            let before = self.spec.clone();
            // Disabling a fault from the catalogue is always a valid setting.
            if self.spec.set(settings).is_err() || !self.still_fails() {
                self.spec = before;
            }
        }
    }

    /// Replaces each random fault with the list of its effects, such as the packets it dropped, provided that
    /// the run still fails. This runs even if the budget is spent, because effects cannot otherwise be
    /// counted or removed.
    fn split_faults(&mut self, held_back: &[Action]) {
        // A run that has been shrunk before already lists each fault's remaining effects.
        for action in held_back {
            let Act::Only { fault, packets, deeds: actions } = &action.act else { continue };
            let Some(id) = faults::find(fault).map(|entry| entry.id) else { continue };
            self.parts.retain(|part| !matches!(part, Part::Touch(by, _) | Part::Deed(by, _) if *by == id));
            self.parts.extend(packets.iter().map(|packet| Part::Touch(id, *packet)));
            self.parts.extend(actions.iter().map(|nth| Part::Deed(id, *nth)));
            if !self.split.contains(&id) {
                self.split.push(id);
            }
        }
        // Run again, because disabling some faults may have changed the effects of the others.
        let Some((engine, _)) = self.trial.failing(&self.run(&self.parts)) else { return };
        let trace = engine.trace();
        for entry in faults::ALL {
            if self.split.contains(&entry.id) {
                continue;
            }
            // A duplication is recorded on the duplicate, but the packet that the fault acted on is the
            // original.
            let touches: BTreeSet<MessageRef> = (trace.fates().filter(|fate| fate.fault == entry.id))
                .flat_map(|fate| [0, fate.copy].map(|copy| trace.message_ref(fate.message, copy)))
                .collect();
            let actions = engine.deeds(entry.id);
            let is_in = !self.spec.all_settings().assume[entry.id];
            if touches.is_empty() && actions == 0 && !is_in || self.trial.kept.contains(&entry.id) {
                continue;
            }
            let count = self.parts.len();
            self.split.push(entry.id);
            self.parts.extend(touches.into_iter().map(|packet| Part::Touch(entry.id, packet)));
            self.parts.extend((0..actions).map(|nth| Part::Deed(entry.id, nth)));
            let run = self.run(&self.parts);
            if self.trial.failing(&run).is_none() {
                self.split.pop();
                self.parts.truncate(count);
            }
        }
    }

    fn finish(mut self) -> Option<Shrunk> {
        self.keep_causal_past();
        // The sets of parts known not to fail, valid until the settings change.
        let mut holding = BTreeSet::new();
        loop {
            let (before, held) = (self.parts.len(), self.spec.settings().clone());
            let parts = std::mem::take(&mut self.parts);
            let Self { spec, actions, split, trial, .. } = &mut self;
            let fails = |some: &[Part]| {
                if holding.contains(some) {
                    return false;
                }
                let fails = trial.fails(&run_of(spec, actions, split, some));
                if !fails && some.len() <= MAX_CACHED_PARTS {
                    holding.insert(some.to_vec());
                }
                fails
            };
            self.parts = ddmin(&parts, fails);
            self.hold_assumptions();
            if *self.spec.settings() != held {
                holding.clear();
            } else if self.parts.len() == before {
                return self.into_result();
            }
        }
    }

    /// Removes the effects on messages outside the violation's causal past, if the run still fails without
    /// them.
    fn keep_causal_past(&mut self) {
        let run = self.run(&self.parts);
        let Some((engine, Some(violation))) = self.trial.failing(&run) else { return };
        let trace = engine.trace();
        let causality = Causality::of(trace);
        let is_past =
            |event: EventId| event == violation || causality.relation(event, violation) == Relation::Before;
        let heard: BTreeSet<MessageRef> = (trace.message_ids())
            .filter(|&message| trace.sent(message).is_some_and(is_past))
            .map(|message| trace.message_ref(message, 0))
            .collect();
        let is_kept = |part: &&Part| match part {
            Part::Action(_) | Part::Deed(..) => true,
            Part::Touch(_, packet) => heard.contains(&MessageRef { copy: 0, ..*packet }),
        };
        let past: Vec<Part> = self.parts.iter().filter(is_kept).cloned().collect();
        if past.len() < self.parts.len() && self.trial.fails(&self.run(&past)) {
            self.parts = past;
        }
    }

    /// Replays the shrunk run to locate the violation, and builds the result.
    fn into_result(self) -> Option<Shrunk> {
        let Self { parts, of, trial, .. } = &self;
        let spec = self.run(parts);
        let mut engine = trial.start(&spec);
        while engine.step().is_ok() {}
        let violation = match trial.verdict(&engine, &spec, true) {
            Verdict::Holds => return None,
            Verdict::Undecided => None,
            Verdict::Broken(violation) => violation,
        };
        let end = Position { turn: engine.turns(), actions: engine.actions_done() };
        let position = violation.map(|event| engine.trace().turn_of(event)).and_then(|turn| {
            let mut engine = trial.start(&spec);
            while engine.turns() < turn && engine.step().is_ok() {}
            let is_broken = matches!(trial.verdict(&engine, &spec, false), Verdict::Broken(_));
            is_broken.then(|| Position { turn: engine.turns(), actions: engine.actions_done() })
        });
        let (left, tries) = (parts.len(), trial.tries);
        let (position, is_least, budget) = (position.unwrap_or(end), !trial.is_exhausted, trial.budget);
        Some(Shrunk { spec, position, violation, left, of: *of, tries, is_least, budget })
    }

    fn still_fails(&mut self) -> bool {
        let run = self.run(&self.parts);
        self.trial.fails(&run)
    }

    fn run(&self, parts: &[Part]) -> RunSpec {
        run_of(&self.spec, &self.actions, &self.split, parts)
    }
}

/// Builds the run that contains only the fault effects and interventions in `parts`.
fn run_of(spec: &RunSpec, actions: &[Action], apart: &[&'static str], parts: &[Part]) -> RunSpec {
    let all = spec.all_settings();
    let is_needed = |fault: &&&str| {
        // A disabled fault needs no restriction, unless an intervention enables it.
        !all.assume[**fault] || actions.iter().any(|action| matches!(action.act, Act::Assume { .. }))
    };
    let only = |fault: &&str| {
        let touch = |part: &Part| match part {
            Part::Touch(by, packet) if by == fault => Some(*packet),
            _ => None,
        };
        let deed = |part: &Part| match part {
            Part::Deed(by, nth) if by == fault => Some(*nth),
            _ => None,
        };
        let (packets, deeds) =
            (parts.iter().filter_map(touch).collect(), parts.iter().filter_map(deed).collect());
        Action { after_turn: 0, act: Act::Only { fault: (*fault).to_owned(), packets, deeds } }
    };
    let kept = parts.iter().filter_map(|part| match part {
        Part::Action(place) => actions.get(*place).cloned(),
        Part::Touch(..) | Part::Deed(..) => None,
    });
    let tape = apart.iter().filter(is_needed).map(only).chain(kept).collect();
    let mut run = spec.clone();
    run.tape = Tape::new(tape).unwrap_or_default();
    run
}

/// The maximum number of failing seeds to shrink when looking for the smallest run.
const MAX_SEEDS_SHRUNK: usize = 3;

/// The number of seeds after the first failing one that are checked for further failures.
const EXTRA_SEEDS: usize = 50;

/// Shrinks the first few failing runs among `seeds`, and returns the smallest result. Returns `None` if no
/// run fails.
pub fn smallest(
    spec: &RunSpec,
    claim: &'static Claim,
    until: Option<Duration>,
    seeds: impl IntoIterator<Item = Seed>,
) -> Option<Shrunk> {
    let mut sweep = Sweep::of_claim(spec.clone(), claim, until);
    let mut fails = |seed: &Seed| sweep.run(*seed).iter().any(|finding| finding.verdict != Verdict::Holds);
    let mut seeds = seeds.into_iter();
    let first = seeds.find(&mut fails)?;
    let near = seeds.take(EXTRA_SEEDS).filter(fails);
    let mut budget = MAX_EVENTS;
    let shrunk = std::iter::once(first).chain(near).take(MAX_SEEDS_SHRUNK).filter_map(|seed| {
        if budget == 0 {
            return None;
        }
        let mut spec = spec.clone();
        spec.seed = seed;
        let shrunk = shrink_within(budget, &spec, claim, until, &[])?;
        budget = shrunk.budget;
        Some(shrunk)
    });
    shrunk.min_by_key(|shrunk| (shrunk.left, shrunk.position.turn))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explore::Row;

    #[test]
    fn shrinking_still_returns_a_failing_run_when_the_budget_runs_out() {
        let row =
            Row::read("letters | Both are answered | crossed-letters both-answered | reliable.loss=400000")
                .expect("a row")
                .remove(0);
        let mut spec = row.spec(&["reliable", "latency", "crashes"]).expect("a run");
        let (mut trials, mut cut_short) = (0, 0);
        for seed in (0..40).map(Seed) {
            spec.seed = seed;
            let Some(whole) = shrink(&spec, row.claim, None) else { continue };
            assert!(whole.is_least, "{seed:?}: two million events are enough for it");
            let spent = MAX_EVENTS - whole.budget;
            // The exact budget of the full shrink suffices to try everything, and a smaller one does not.
            for budget in [1, spent / 3, spent * 2 / 3, spent] {
                let shrunk = shrink_within(budget, &spec, row.claim, None, &[])
                    .expect("the first run is always tried");
                trials += 1;
                cut_short += u32::from(!shrunk.is_least);
                let what = format!("{seed:?} with {budget} of {spent}");
                assert_eq!(shrunk.is_least, budget == spent, "{what}");
                assert!(shrunk.tries <= whole.tries, "{what}");
                assert!(shrunk.of >= shrunk.left && shrunk.left >= whole.left, "{what}");
                let mut again = Trial {
                    claim: row.claim,
                    until: None,
                    kept: &[],
                    kind: None,
                    tries: 0,
                    budget: 0,
                    is_exhausted: false,
                };
                assert!(again.failing(&shrunk.spec).is_some(), "{what}");
            }
        }
        assert!(trials > 40 && cut_short * 4 == trials * 3, "{cut_short} of {trials}");
    }
}
