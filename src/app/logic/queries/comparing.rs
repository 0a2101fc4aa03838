//! Describes a comparison of two runs: where they diverge, which events are unique to one, and whether a node
//! could tell them apart.
//!
//! This is the text alternative to the two diagrams. Must not depend on where it is shown.

mod seen;

use lightcone_diagram::Differs;
use lightcone_diagram::words::{event_name, what_happened};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use self::seen::{EventDifference, ObservedComparison};
use super::sight::Eyes;
use crate::Model;
use crate::logic::queries::subject::Subject;

/// One of two runs being compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    /// The current run.
    Here,
    /// The run that the current run is compared with.
    There,
}

/// An event that differs between two compared runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DifferenceRow {
    /// The run in which the event occurred.
    pub side: Side,
    /// The event's ID within its own run.
    pub event: EventId,
    /// The event's name and description.
    pub what: String,
    /// A description of how the event differs from the other run.
    pub how: String,
}

/// A textual comparison of the current run with another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparisonView {
    /// The name of the other run.
    pub name: String,
    /// A description of where the runs diverge and how much they differ.
    pub says: String,
    /// A summary of the differences in a few words.
    pub brief: String,
    /// The first differing event in the current run and in the other run.
    pub first: [Option<EventId>; 2],
    /// Event counts: only in the current run, only in the other run, and in both but changed.
    ///
    /// An event counts as changed if its causal past differs. When viewing only what one node saw, its clock
    /// reading and payload are compared instead.
    pub counts: [usize; 3],
    /// The earliest differences, in time order.
    pub rows: Vec<DifferenceRow>,
    /// The number of differences not included in `rows`.
    pub more: usize,
    /// A description of the selected event, if it exists only in the other run.
    pub chosen: Option<String>,
}

/// The event differences between the current run and each compared run, as visible in the current view.
pub struct SideBySide<'a>(Vec<ObservedComparison<'a>>);

/// Compares the current run with each of the runs shown next to it.
pub fn side_by_side(model: &Model) -> SideBySide<'_> {
    SideBySide((0..model.others().len()).filter_map(|place| ObservedComparison::of(model, place)).collect())
}

impl SideBySide<'_> {
    /// Returns how an event of the current run differs from the compared runs, or `None` if it does not.
    pub fn here(&self, event: EventId) -> Option<Differs> {
        if let [only] = self.0.as_slice() {
            return only.differs(Side::Here, event, true);
        }
        let framed = |seen: &&ObservedComparison<'_>| {
            matches!(seen.unlike(Side::Here, event), Some(EventDifference::Only))
        };
        let without: Vec<&str> = self.0.iter().filter(framed).map(|seen| seen.name).collect();
        if without.is_empty() {
            return self.0.iter().find_map(|seen| seen.differs(Side::Here, event, true));
        }
        if without.len() == self.0.len() {
            return Some(Differs {
                label: Some(say!("comparing.only-here")),
                says: say!("comparing.only-in-this-run").to_owned(),
            });
        }
        Some(Differs {
            label: Some(say!("comparing.not-in-all")),
            says: say!("comparing.not-in", without = without.join(", ")),
        })
    }

    /// Returns how an event of the compared run with the given index differs from the current run.
    pub fn there(&self, index: usize, event: EventId) -> Option<Differs> {
        self.0.get(index)?.differs(Side::There, event, self.0.len() == 1)
    }

    /// Returns the first event of the current run that differs from any compared run.
    pub fn apart_here(&self) -> Option<EventId> {
        self.0.iter().filter_map(|seen| seen.first(Side::Here)).min()
    }

    /// Returns the first event at which the compared run with the given index differs from the current run.
    pub fn apart_there(&self, index: usize) -> Option<EventId> {
        self.0.get(index)?.first(Side::There)
    }
}

/// Returns whether the current view shows `event` of the compared run with the given index.
pub fn is_visible_there(model: &Model, index: usize, event: EventId) -> bool {
    ObservedComparison::of(model, index).is_some_and(|seen| seen.there.1.sees(seen.there.0, event))
}

/// Summarises in a sentence or two how the compared runs differ from the current one.
pub fn compared(model: &Model) -> String {
    let views: Vec<ComparisonView> =
        (0..model.others().len()).filter_map(|place| comparison(model, place)).collect();
    match views.as_slice() {
        [] => String::new(),
        [only] => only.says.clone(),
        several => {
            let names: Vec<&str> = several.iter().map(|view| view.name.as_str()).collect();
            let same = several.iter().filter(|view| view.counts == [0; 3]).count();
            let so_far = match same {
                0 => say!("comparing.each-differs-from-this").to_owned(),
                all if all == several.len() => say!("comparing.none-differs-from-this").to_owned(),
                1 => say!("comparing.one-of-them-is").to_owned(),
                some => say!("comparing.of-them-are-the", some),
            };
            say!("comparing.this-run-beside", names = names.join(", "), so_far)
        }
    }
}

/// Compares the current run with the compared run at the given index. Returns `None` if there is no such run.
pub fn comparison(model: &Model, index: usize) -> Option<ComparisonView> {
    let (other, seen) = (model.others().get(index)?, ObservedComparison::of(model, index)?);
    let (rows, counts) = seen.rows();
    let first = [seen.first(Side::Here), seen.first(Side::There)];
    let more = counts.iter().sum::<usize>() - rows.len();
    Some(ComparisonView {
        name: other.name().to_owned(),
        says: says(model, &seen, first, counts),
        brief: brief(model, &seen, counts),
        first,
        counts,
        rows,
        more,
        chosen: other.chosen().map(|event| {
            say!(
                "comparing.only-in",
                event = event_name(other.trace(), event),
                what = what_happened(other.trace(), event),
                name = seen.name
            )
        }),
    })
}

fn says(
    model: &Model,
    seen: &ObservedComparison<'_>,
    first: [Option<EventId>; 2],
    [here, there, otherwise]: [usize; 3],
) -> String {
    if let Some(node) = seen.indistinguishable_to() {
        let (name, events) = (model.shown_name(node), seen.common_events());
        return match events {
            1 => say!("comparing.cannot-tell-one-event", name, other = seen.name),
            _ => say!("comparing.cannot-tell-this-run", name, other = seen.name, events),
        };
    }
    let [left, right] = first;
    if left.is_none() && right.is_none() {
        return match seen.here.0.len() {
            1 => say!("comparing.same-one-event", name = seen.name),
            events => say!("comparing.this-run-and-are", name = seen.name, events),
        };
    }
    let turns =
        [left.map(|event| seen.here.0.turn_of(event)), right.map(|event| seen.there.0.turn_of(event))];
    let turn = turns.into_iter().flatten().min().unwrap_or(0).saturating_sub(1);
    let goes_on = |(trace, _): &(&Trace, Eyes), event: Option<EventId>| {
        event.map_or_else(
            || say!("comparing.nothing-else-happens").to_owned(),
            |event| format!("{} {}", event_name(trace, event), what_happened(trace, event)),
        )
    };
    let upto = match seen.own() {
        Some(node) if seen.common_events() == 0 => {
            say!("comparing.saw-nothing-alike-at", node = model.shown_name(node))
        }
        Some(node) => {
            say!("comparing.saw-the-same-events", node = model.shown_name(node), told = seen.common_events())
        }
        None if !Subject::of(model).can_run() => say!("comparing.equal-at-first").to_owned(),
        None if turn == 0 => say!("comparing.apart-from-the-start").to_owned(),
        None => say!("comparing.equal-up-to-turn", turn),
    };
    let otherwise = match seen.own() {
        Some(_) => say!("comparing.at-another-reading-or", otherwise),
        None => say!("comparing.with-another-past", otherwise),
    };
    say!(
        "comparing.then-here-and-in",
        upto,
        left = goes_on(&seen.here, left),
        name = seen.name,
        right = goes_on(&seen.there, right),
        here,
        there,
        otherwise
    )
}

fn brief(model: &Model, seen: &ObservedComparison<'_>, [here, there, otherwise]: [usize; 3]) -> String {
    match seen.indistinguishable_to() {
        Some(node) => say!("comparing.cannot-tell-it-from", node = model.shown_name(node)),
        None if [here, there, otherwise] == [0; 3] => say!("comparing.the-same-so-far").to_owned(),
        None => say!("comparing.missing-more-changed", here, there, otherwise),
    }
}
