//! Words the consequence of one fault for a finished protocol, by comparing the run with and without it.

use lightcone_course::protocols::{Cost, Property, unaffected_majority};
use lightcone_engine::base::Duration;
use lightcone_words::say;

use super::baseline;
use super::story::{Story, rounded};
use crate::Model;
use crate::state::lab::effect::Variant;
use crate::state::lab::ending::Ending;
use crate::state::titles;

/// The smallest delay of a protocol's result that is worth reporting.
const MIN_DELAY: Duration = Duration::millis(1);

/// The endings of the open protocol's run with and without one fault.
pub(super) struct Comparison {
    fault: &'static str,
    with: Ending,
    without: Ending,
}

impl Comparison {
    /// Returns `None` unless a protocol is shown at its end.
    pub(super) fn of(model: &Model, fault: &'static str) -> Option<Self> {
        let without = baseline::ending(model, Variant::Without(fault))?;
        Some(Self { fault, with: baseline::ending(model, Variant::All)?, without })
    }

    /// Returns the first property that fails with the fault, but not without it.
    pub(super) fn caused_failure(&self) -> Option<&Property> {
        self.with.new_failure(&self.without)
    }

    /// Returns the cost of the run with the fault and by how much the fault has delayed its result, if it has.
    pub(super) fn delay(&self) -> Option<(Cost, Duration)> {
        let (with, without) = self.with.cost.zip(self.without.cost)?;
        let delay = Duration(with.time.0.saturating_sub(without.time.0));
        (delay >= MIN_DELAY).then_some((with, delay))
    }

    /// Says what the fault did to the messages, and with what consequence.
    pub(super) fn sentence(&self, model: &Model, story: &Story<'_>) -> String {
        let Some(what) = story.event() else { return story.so_far(true) };
        if let Some(property) = self.caused_failure() {
            return self.blame(model, story, &what, property);
        }
        if let Some(property) = self.with.failures().next() {
            let name = property.name.clone();
            return match property.is_blocked {
                true => say!("effect.blocked-anyway", what, name),
                false => say!("effect.violated-anyway", what, name),
            };
        }
        if !self.with.is_success() {
            return story.so_far(true);
        }
        match self.without.failures().next() {
            Some(property) if property.is_blocked => say!("effect.unblocked", what, name = property.name),
            Some(_) => format!("{} {}", story.so_far(true), say!("effect.masked")),
            None => self.survival(model, story, &what),
        }
    }

    fn blame(&self, model: &Model, story: &Story<'_>, what: &str, property: &Property) -> String {
        let (name, detail) = (property.name.clone(), &property.detail);
        let needs_others = baseline::has_other_changes(model, self.fault)
            && baseline::ending(model, Variant::Only(self.fault)).is_some_and(|it| !it.shares(property));
        // A bare detail would seem to explain the headline, so any other property is named.
        let is_headline = self.with.failures().next().is_some_and(|it| it.id == property.id);
        if needs_others && !detail.is_empty() {
            say!("effect.so-together", what, detail)
        } else if is_headline && story.explains(property) {
            say!("effect.so", what, detail)
        } else if property.is_blocked {
            say!("effect.and-blocked", what, name)
        } else {
            say!("effect.and-violated", what, name)
        }
    }

    /// Describes a run in which all properties hold.
    fn survival(&self, model: &Model, story: &Story<'_>, what: &str) -> String {
        let trace = model.trace();
        if let Some(event) = self.without.other_decision(trace) {
            let node = trace.shown_name(trace.node(event));
            return say!("effect.other-outcome", what, node, decision = trace.spoken_label(event));
        }
        // None of the protocols authenticates its messages.
        if story.has_false_message() {
            return say!("effect.lucky", what);
        }
        if self.fault == lightcone_faults::ids::SECURE {
            return say!("effect.nothing-altered", what);
        }
        let Some((with, without)) = self.with.cost.zip(self.without.cost) else {
            return say!("effect.survives", what);
        };
        if self.delay().is_none()
            && let Some(missed) = story.missed()
            && let Some(majority) = unaffected_majority(model.session.spec(), model.engine(), &missed)
        {
            let names = titles::listed(&Vec::from_iter(majority.iter().map(|it| trace.shown_name(*it))));
            return say!("effect.majority", what, names);
        }
        let extra =
            with.messages.zip(without.messages).map_or(0, |(with, without)| with.saturating_sub(without));
        let messages = match extra {
            0 => None,
            1 => Some(say!("effect.extra-message").to_owned()),
            n => Some(say!("effect.extra-messages", n)),
        };
        let milestone = with.milestone;
        let detail = match (self.delay().map(|(_, delay)| rounded(delay)), messages) {
            (Some(time), Some(messages)) => say!("effect.later-with-messages", milestone, time, messages),
            (Some(time), None) => say!("effect.later", milestone, time),
            (None, Some(messages)) => return say!("effect.needs-messages", what, messages),
            (None, None) => return say!("effect.no-later", what, milestone),
        };
        if story.is_complete() {
            say!("effect.so", what, detail)
        } else {
            say!("effect.with-fault", what, detail)
        }
    }
}
