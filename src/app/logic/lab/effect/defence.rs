//! Says what a defence did, cured and cost, by comparing the defended, the undefended and the fault-free run.

mod limit;

use std::collections::BTreeSet;

use lightcone_course::protocols::Property;
use lightcone_engine::base::Duration;
use lightcone_engine::sim::{FateEntry, Trace};
use lightcone_faults::defences::Defence;
use lightcone_faults::fates;
use lightcone_words::{say, translate};

use super::baseline;
use super::story::rounded;
use crate::Model;
use crate::logic::lab::defence;
use crate::state::lab::effect::Variant;
use crate::state::lab::ending::Ending;

/// The greatest length of the sentence in characters, above which it omits the defence's limit.
const MAX_LENGTH: usize = 200;
/// The smallest difference in time that is worth reporting.
const MIN_DELAY: Duration = Duration::millis(1);

/// Words a number with its singular or plural string, or gives `None` for zero.
macro_rules! counted {
    ($n:expr, $one:literal, $many:literal) => {
        match $n {
            0 => None,
            1 => Some(say!($one).to_owned()),
            n => Some(say!($many, n = n)),
        }
    };
}

/// Describes the defence against `fault` up to the moment on screen, or returns `None` if there is none.
pub(super) fn sentence(model: &Model, fault: &'static str) -> Option<String> {
    let chosen = defence::chosen(model.session.spec(), fault)?;
    let work = Work { trace: model.trace(), fault, defence: chosen };
    let name = translate(chosen.title);
    let ending = |variant| baseline::ending(model, variant);
    let (Some(defended), Some(undefended), Some(free)) =
        (ending(Variant::All), ending(Variant::Undefended(fault)), ending(Variant::Without(fault)))
    else {
        return Some(match work.action() {
            Some(action) => say!("defence.so-far", name, action),
            None => say!("defence.nothing-yet", name),
        });
    };
    let (outcome, failure) = outcome(work.trace, &defended, &undefended, &free);
    let mut parts = vec![
        work.action()
            .map_or_else(|| say!("defence.nothing", name), |action| say!("defence.action", name, action)),
        outcome,
    ];
    // Both runs have the fault, so its own delay is not billed to the defence.
    let delay = later(&defended, &undefended).map(|time| say!("defence.cost.delay", time = rounded(time)));
    let costs = Vec::from_iter(work.costs().into_iter().chain(delay));
    if !costs.is_empty() {
        parts.push(say!("defence.cost", costs = costs.join(", ")));
    }
    // After a failure, a limit reads as its reason.
    let limit = match failure {
        Some(failure) if free.shares(failure) => None,
        Some(failure) => work.reason(failure).map(str::to_owned),
        None => Some(work.limit()),
    };
    let text = parts.join(" ");
    Some(match limit {
        Some(limit) if text.chars().count() + limit.chars().count() < MAX_LENGTH => format!("{text} {limit}"),
        _ => text,
    })
}

/// Compares the properties. Harm that the defence has added comes first, and a cure needs a failure without it.
/// Also returns the failure that the sentence names, if any.
fn outcome<'a>(
    trace: &Trace,
    defended: &'a Ending,
    undefended: &Ending,
    free: &Ending,
) -> (String, Option<&'a Property>) {
    // A property that was violated and is now only blocked has not got worse.
    let is_new = |it: &Property| undefended.failures().all(|other| other.id != it.id);
    let is_worse = |it: &&Property| is_new(it) || !it.is_blocked && !undefended.shares(it);
    let cured = undefended.failures().find(|it| defended.holds(&it.id)).map(|it| &it.name);
    if let Some(worse) = defended.failures().find(is_worse) {
        let name = &worse.name;
        let text = match (cured, worse.is_blocked) {
            (Some(cured), true) => say!("defence.cured-but-blocked", cured, name),
            (Some(cured), false) => say!("defence.cured-but-violated", cured, name),
            (None, true) => say!("defence.worse-blocked", name),
            (None, false) => say!("defence.worse-violated", name),
        };
        return (text, Some(worse));
    }
    let failure = defended.failures().next();
    let text = match (cured, failure) {
        (Some(cured), Some(left)) => say!("defence.cured-but-fails", cured, name = left.name),
        (Some(cured), None) => say!("defence.cured", cured),
        (None, Some(left)) if !undefended.shares(left) => say!("defence.only-blocked", name = left.name),
        (None, Some(left)) if free.shares(left) => say!("defence.other-cause", name = left.name),
        (None, Some(left)) => say!("defence.still-fails", name = left.name),
        (None, None) if undefended.failures().next().is_some() => say!("defence.undecided").to_owned(),
        (None, None) => without_failure(trace, defended, undefended),
    };
    (text, failure)
}

/// Compares two runs in which no property fails. `trace` is that of the defended one.
fn without_failure(trace: &Trace, defended: &Ending, undefended: &Ending) -> String {
    if let Some(event) = undefended.other_decision(trace) {
        let node = trace.shown_name(trace.node(event));
        return say!("defence.other-outcome", node, decision = trace.spoken_label(event));
    }
    match defended.cost.zip(later(undefended, defended)) {
        Some((cost, time)) => say!("defence.sooner", milestone = cost.milestone, time = rounded(time)),
        None => say!("defence.needless").to_owned(),
    }
}

/// Returns by how much the protocol's result comes later in `run` than in `other`, if it does. The result of `other`
/// may be wrong, but must be complete.
fn later(run: &Ending, other: &Ending) -> Option<Duration> {
    if !run.is_success() || !other.is_complete() {
        return None;
    }
    let (own, other) = run.cost.zip(other.cost)?;
    Some(Duration(own.time.0.saturating_sub(other.time.0))).filter(|delay| *delay >= MIN_DELAY)
}

/// A trace, read for the actions and costs of one defence.
struct Work<'a> {
    trace: &'a Trace,
    fault: &'static str,
    defence: &'static Defence,
}

impl Work<'_> {
    fn entries(&self, effect: &'static str) -> impl Iterator<Item = FateEntry<'_>> {
        self.trace.fates().filter(move |it| it.fault == self.fault && it.effect == effect)
    }

    fn times(&self, effect: &'static str) -> usize {
        self.entries(effect).count()
    }

    fn messages(&self, effect: &'static str) -> usize {
        BTreeSet::from_iter(self.entries(effect).map(|it| it.message)).len()
    }

    fn bytes(&self, effect: &'static str) -> u64 {
        self.entries(effect).map(|it| it.size).sum()
    }

    /// Says what the defence did against the fault, or returns `None` if it did nothing.
    fn action(&self) -> Option<String> {
        let clause = |effect: &&'static str| match *effect {
            fates::RESENT => counted!(self.messages(effect), "defence.resent-one", "defence.resent"),
            fates::TIMED_OUT => counted!(self.times(effect), "defence.closed-one", "defence.closed"),
            fates::OVERTOOK => counted!(self.messages(effect), "defence.overtook-one", "defence.overtook"),
            fates::BAD_TAG => counted!(self.times(effect), "defence.bad-tag", "defence.bad-tags"),
            fates::REPLAY_REJECTED => counted!(self.times(effect), "defence.replay", "defence.replays"),
            fates::RULE_LIFTED if self.times(effect) == 0 && self.times(fates::ASKED) > 0 => {
                Some(say!("defence.asked-in-vain").to_owned())
            }
            fates::RULE_LIFTED => counted!(self.messages(effect), "defence.lifted-one", "defence.lifted"),
            fates::HANDSHAKE_STARTED => counted!(self.times(effect), "defence.agreed-once", "defence.agreed"),
            fates::NEW_ADDRESS => self.entries(effect).next().map(|found| {
                say!("defence.found", node = self.trace.shown_name(self.trace.receiver(found.message)))
            }),
            _ => None,
        };
        let clauses = Vec::from_iter(self.defence.action.iter().filter_map(clause));
        if clauses.is_empty() {
            return None;
        }
        let action = clauses.join(", ");
        // The simulated connection survives a bad tag, and a reader could take it for TLS.
        if self.defence.id == "tcp" && self.times(fates::BAD_TAG) > 0 {
            return Some(say!("defence.unlike-tls", action));
        }
        Some(action)
    }

    fn costs(&self) -> Vec<String> {
        let cost = |effect: &&'static str| match *effect {
            fates::RESENT => counted!(self.times(effect), "defence.cost.resend", "defence.cost.resends"),
            fates::ACKNOWLEDGEMENT => counted!(self.times(effect), "defence.cost.ack", "defence.cost.acks"),
            fates::TAG => counted!(self.bytes(effect), "defence.cost.byte", "defence.cost.bytes"),
            fates::OVERTOOK => {
                counted!(self.bytes(effect), "defence.cost.overtaken-one", "defence.cost.overtaken")
            }
            fates::LOOKUP_STARTED => {
                counted!(self.times(effect), "defence.cost.lookup", "defence.cost.lookups")
            }
            fates::HANDSHAKE_STARTED => {
                counted!(self.times(effect), "defence.cost.handshake", "defence.cost.handshakes")
            }
            fates::ASKED => counted!(self.times(effect), "defence.cost.request", "defence.cost.requests"),
            _ => None,
        };
        self.defence.cost.iter().filter_map(cost).collect()
    }
}
