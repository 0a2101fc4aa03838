//! Carries the user's actions into a run with other settings, for every change and every comparison.
//!
//! The actions always come from their *origin*, the run in which the user last edited them. A series of changes
//! therefore loses nothing, and the origin's settings give the origin's tape again.

use lightcone_course::protocols::{self, Protocol, record_past};
use lightcone_course::scenes::{Notes, RunSpec, given_disks};
use lightcone_engine::base::{Seed, map_of};
use lightcone_engine::sim::{Act, Action, Codec, Settings, Tape};
use lightcone_words::say;
use serde::{Deserialize, Serialize};

use super::inactive::{Inactive, InactiveAction};
use super::{Intervention, Recorded, Schedule, Source, nodes};
use crate::state::session::displaced;

/// The actions of a run, ready to be applied to changed versions of it.
pub(crate) struct Carrier {
    origin: RunSpec,
    /// The origin's actions, including its inactive ones.
    schedule: Schedule,
    /// Whether `schedule` still has all of them.
    is_whole: bool,
    /// The inactive work of the run that is being changed.
    before: Inactive,
    /// The names of that run's nodes.
    nodes: Vec<String>,
}

/// A changed run with the user's actions.
pub(crate) struct Carried {
    pub run: RunSpec,
    /// The sentences about the actions and disks that have fared differently than in the earlier run.
    pub notices: Vec<String>,
    /// Whether both runs suffer the same actions. Only then can the change be blamed for a different outcome.
    pub has_same_faults: bool,
}

impl Carrier {
    /// Prepares the actions of `run`. Its `source`, if that is at hand, may save a simulation.
    pub(crate) fn of(protocol: &Protocol, run: &RunSpec, source: Option<Source<'_>>) -> Self {
        let (origin, source) = origin_of(run).map_or_else(|| (run.clone(), source), |origin| (origin, None));
        let actions = origin.tape.actions();
        let mut schedule = match source {
            Some(source) => Schedule::by_event(source, actions),
            None if actions.is_empty() => Schedule { preamble: Vec::new(), interventions: Vec::new() },
            None => {
                let earlier =
                    (!origin.has_same_source(run)).then(|| protocols::of_own_work(&origin)).flatten();
                let recording = record_past(&origin, earlier.as_deref().unwrap_or(protocol).end(&origin));
                let (engine, hidden) = (recording.engine(), &protocol.run.picture.without);
                Schedule::by_event(Source { trace: engine.trace(), hidden, engine }, actions)
            }
        };
        schedule.include(&Inactive::of(&origin).actions);
        Self { origin, schedule, is_whole: true, before: Inactive::of(run), nodes: nodes::names(run) }
    }

    /// Leaves out the actions that the change replaces.
    pub(crate) fn without(self, is_replaced: impl Fn(&Act) -> bool) -> Self {
        self.retain(&|it| !is_replaced(&it.act))
    }

    /// Keeps the actions whose index on the origin's tape `is_kept`.
    pub(crate) fn only(self, is_kept: &dyn Fn(usize) -> bool) -> Self {
        self.retain(&|it| it.index.is_none_or(is_kept))
    }

    fn retain(mut self, is_kept: &dyn Fn(&Intervention) -> bool) -> Self {
        self.is_whole &= self.schedule.interventions.iter().all(is_kept);
        self.schedule.interventions.retain(is_kept);
        self
    }

    /// Returns `run` with the user's actions in place of its own. None is deleted: a node's action whose event is gone
    /// keeps its time, and an action that cannot be applied becomes inactive. The note of `run` on displaced dials stays.
    pub(crate) fn carry(&self, mut run: RunSpec) -> Carried {
        let displaced = run.notes().map(|it| it.displaced.clone()).unwrap_or_default();
        let (names, mut notices, mut after) = (nodes::names(&run), Vec::new(), Inactive::of(&self.origin));
        after.disks.clone_from(&self.before.disks);
        if names != self.nodes {
            after.disks = exchange_disks(&mut run, &self.before.disks);
            if after.disks.iter().any(|it| !self.before.disks.contains(it)) {
                notices.push(say!("inactive.disks").to_owned());
            }
        }
        let mut origin = Vec::new();
        let is_same_text = run.algorithm_text() == self.origin.algorithm_text();
        if self.is_whole
            && is_same_text
            && run.seed == self.origin.seed
            && has_same_settings(&run, &self.origin)
        {
            run.tape = self.origin.tape.clone();
            notices.extend(returned(&self.before.actions, &after.actions));
        } else {
            let mut schedule = self.schedule.clone();
            schedule.renumber(&nodes::names(&self.origin), &names, &mut after.absent);
            let recorded = schedule.record_all(&run, &self.before.actions, true);
            notices.extend(recorded.missing);
            notices.extend(returned(&self.before.actions, &recorded.inactive));
            (run.tape, after.actions) = (recorded.tape, recorded.inactive);
            if self.is_whole && !schedule.interventions.is_empty() {
                let text = self.origin.text().filter(|_| !is_same_text).map(str::to_owned);
                Codec::Compact.encode(&StoredOrigin::of(&self.origin), &mut origin);
                if let Some(text) = text {
                    Codec::Compact.encode(&text, &mut origin);
                }
            }
        }
        run.set_notes(Notes { inactive: after.encode(), origin, displaced });
        let is_within = |some: &[InactiveAction], all: &[InactiveAction]| {
            some.iter().all(|it| it.is_suffered || all.iter().any(|other| other.is(&it.intervention)))
        };
        let (before, after) = (&self.before.actions, &after.actions);
        Carried { run, notices, has_same_faults: is_within(before, after) && is_within(after, before) }
    }
}

impl Schedule {
    /// Returns `run` with these actions, which the user has edited, and the result of recording them. The run's inactive
    /// actions are tried too, and it becomes their origin.
    pub(crate) fn record_edit(mut self, mut run: RunSpec) -> (RunSpec, Recorded) {
        let (mut inactive, displaced) = (Inactive::of(&run), displaced::chosen(&run));
        self.include(&inactive.actions);
        let mut recorded = self.record_all(&run, &inactive.actions, false);
        recorded.missing.extend(returned(&inactive.actions, &recorded.inactive));
        inactive.actions.clone_from(&recorded.inactive);
        run.tape = recorded.tape.clone();
        run.set_notes(Notes { inactive: inactive.encode(), origin: Vec::new(), displaced });
        (run, recorded)
    }

    /// Returns the notes of `run` without its inactive actions.
    pub(crate) fn notes_without_inactive(run: &RunSpec) -> Notes {
        let disks = Inactive { disks: Inactive::of(run).disks, ..Inactive::default() };
        Notes { inactive: disks.encode(), origin: Vec::new(), displaced: displaced::chosen(run) }
    }
}

/// Says which of the actions that were inactive `before` are no longer so `after`, if any.
fn returned(before: &[InactiveAction], after: &[InactiveAction]) -> Option<String> {
    let mut active = before.iter().filter(|it| !after.iter().any(|other| other.is(&it.intervention)));
    let action = &active.next()?.intervention.name;
    Some(match active.count() {
        0 => say!("inactive.returned", action),
        more => say!("inactive.several-returned", n = more + 1),
    })
}

/// Gives `run` those of the `inactive` disks whose nodes it has. Returns the others, and its own whose nodes it lacks.
fn exchange_disks(run: &mut RunSpec, inactive: &[(String, i64)]) -> Vec<(String, i64)> {
    let mut all = run.settings().clone();
    for (name, value) in inactive.iter().filter(|it| given_disks::node_of(&it.0).is_some()) {
        all.dials.entry(name.clone()).or_insert(*value);
    }
    let _ = run.set(all);
    let mut disks = Vec::from_iter(run.settings().dials.clone());
    run.drop_absent_disks();
    disks.retain(|(name, _)| !run.settings().dials.contains_key(name));
    disks
}

/// Returns whether every switch and dial has the same value in both runs, whether or not that is set explicitly.
pub(crate) fn has_same_settings(run: &RunSpec, other: &RunSpec) -> bool {
    let (own, others) = (run.all_settings(), other.all_settings());
    let is_same = |name: &String| {
        run.find_dial(name).is_ok_and(|(owner, dial)| own.dial(owner, dial) == others.dial(owner, dial))
    };
    own.assume == others.assume
        && run.settings().dials.keys().chain(other.settings().dials.keys()).all(is_same)
}

/// Returns the run in which the user last edited the actions of `run`, unless that is `run` itself.
pub(crate) fn origin_of(run: &RunSpec) -> Option<RunSpec> {
    let bytes = &run.notes()?.origin;
    // The origin's algorithm follows, if it has been edited since.
    let (stored, mut origin): (StoredOrigin, _) = match Codec::Compact.decode::<(_, String)>(bytes) {
        Some((stored, text)) => (stored, run.anew().with_linked_program(&text).ok()?),
        None => (Codec::Compact.decode(bytes)?, run.anew()),
    };
    let mut settings = Settings { assume: map_of(stored.assume), ..Settings::default() };
    for (name, text) in stored.dials {
        let (owner, dial) = run.find_dial(&name).ok()?;
        let value = dial.parse(owner, &text).ok()?;
        settings.dials.insert(name, value);
    }
    origin.set(settings).and_then(|()| origin.check_limits()).ok()?;
    (origin.seed, origin.tape) = (Seed(stored.seed), Tape::new(stored.tape).ok()?);
    origin.set_notes(Notes { inactive: stored.inactive, ..Notes::default() });
    Some(origin)
}

/// An origin in a run's notes. Links depend on the order of these fields.
#[derive(Serialize, Deserialize)]
struct StoredOrigin {
    seed: u64,
    assume: Vec<(String, bool)>,
    /// The dials, with each choice by its name.
    dials: Vec<(String, String)>,
    tape: Vec<Action>,
    inactive: Vec<u8>,
}

impl StoredOrigin {
    fn of(run: &RunSpec) -> Self {
        let dial =
            |(name, value): (&String, &i64)| Some((name.clone(), run.find_dial(name).ok()?.1.write(*value)));
        Self {
            seed: run.seed.0,
            assume: Vec::from_iter(run.settings().assume.clone()),
            dials: run.settings().dials.iter().filter_map(dial).collect(),
            tape: run.tape.actions().to_vec(),
            inactive: run.inactive().to_vec(),
        }
    }
}
