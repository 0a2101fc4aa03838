//! Describes the first dot at which the pinned run and the current run differ.
//!
//! [`Comparison`] pairs the events and finds that dot. Each run hides other events, so only a visible event can
//! differ, but its counterpart may be hidden.

use lightcone_analysis::dots::{INSTANT, is_same_instant};
use lightcone_analysis::{Comparison, Divergence, Standing};
use lightcone_diagram::words::without_margin;
use lightcone_engine::base::{EventId, MessageId, TrueTime};
use lightcone_engine::sim::{MessageState, Outcome};
use lightcone_faults::fates;
use lightcone_words::say;

use super::side::{Side, contrast};
use crate::Model;
use crate::logic::lab::protocol;

/// The indices of the two runs.
const PINNED: usize = 0;
const CURRENT: usize = 1;

/// The first difference between the pinned run and the current run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The time of the difference.
    pub at: TrueTime,
    /// The differing event in the pinned and in the current run, or `None` if a run has no dot there.
    pub events: [Option<EventId>; 2],
    /// A sentence that describes the difference.
    pub says: String,
    /// Whether the current run has taken a differing step. Otherwise, it may still take the one that it lacks.
    is_reached: bool,
}

/// The pinned and the current run, with their events paired.
struct Runs<'a> {
    sides: [Side<'a>; 2],
    comparison: Comparison,
}

impl Difference {
    /// Returns the earliest difference between `pinned` and the steps that `current` has taken, if there is one.
    /// It may lie ahead of the displayed time: see [`Self::is_due`].
    pub(super) fn first(pinned: &Model, current: &Model) -> Option<Self> {
        let sides = [Side::of(pinned, say!("pin.above"))?, Side::of(current, say!("pin.below"))?];
        let comparison = Comparison::in_time(sides[PINNED].trace, sides[CURRENT].trace);
        let runs = Runs { sides, comparison };
        let first =
            runs.comparison.first_difference(&|run, event, standing| runs.differs(run, event, standing));
        let (run, event) = runs.earlier(first)?;
        let side = &runs.sides[run];
        let at = side.trace.at(event);

        let rival = [first.right, first.left][run].filter(|it| {
            let other = &runs.sides[1 - run];
            is_same_instant(other.trace.at(*it), at)
                && other.node(*it) == side.node(event)
                && runs.counterpart(1 - run, *it).is_none()
        });
        let mut events = [None; 2];
        events[run] = Some(event);
        events[1 - run] = runs.counterpart(run, event).or(rival);
        let what = match events {
            [Some(above), Some(below)] => contrast(&runs.sides, [above, below]).unwrap_or_else(|| {
                let (node, what) = (side.node(event), side.describe(event));
                say!("pin.in-both", node, what, how = say!("pin.other-content"))
            }),
            _ => runs.absence(run, event),
        };
        // A step happens all at once, so one that has begun in both runs is complete in both.
        let has_begun = side.dots.get(event).is_some_and(|dot| runs.counterpart(run, dot.first).is_some());
        events[1 - run].take_if(|it| runs.sides[1 - run].dots.index(*it).is_none());
        let says = say!("pin.difference", at = without_margin(at), what);
        Some(Self { at, events, says, is_reached: first.right.is_some() || has_begun })
    }

    /// Returns whether the difference has occurred by the displayed time of `current`.
    pub(super) fn is_due(&self, current: &Model) -> bool {
        self.is_reached || self.at + INSTANT <= current.shown_now() || protocol::is_at_end(current)
    }
}

impl Runs<'_> {
    fn counterpart(&self, run: usize, event: EventId) -> Option<EventId> {
        let standing = if run == PINNED { self.comparison.left(event) } else { self.comparison.right(event) };
        standing.counterpart()
    }

    /// Returns whether `event` is visible, and lacks a counterpart whose step is the same.
    fn differs(&self, run: usize, event: EventId, standing: Standing) -> bool {
        if self.sides[run].dots.index(event).is_none() {
            return false;
        }
        let Some(twin) = standing.counterpart() else { return true };
        contrast(&self.sides, if run == PINNED { [event, twin] } else { [twin, event] }).is_some()
    }

    /// Returns the earlier of the two runs' first differing events, with its run.
    fn earlier(&self, first: Divergence) -> Option<(usize, EventId)> {
        let (above, below) = match (first.left, first.right) {
            (Some(above), Some(below)) => (above, below),
            (Some(above), None) => return Some((PINNED, above)),
            (None, below) => return Some((CURRENT, below?)),
        };
        let times = (self.sides[PINNED].trace.at(above), self.sides[CURRENT].trace.at(below));
        // Within one instant, the counterpart shows the order, so that a cause is named before its effect.
        let is_above = match (self.counterpart(PINNED, above), self.counterpart(CURRENT, below)) {
            _ if !is_same_instant(times.0, times.1) => times.0 < times.1,
            (_, Some(twin)) => above < twin,
            (Some(twin), None) => twin < below,
            (None, None) => times.0 < times.1,
        };
        Some(if is_above { (PINNED, above) } else { (CURRENT, below) })
    }

    /// Says what the other run has instead of `event`, which has no counterpart: the same event at another
    /// time, a lost message, or nothing.
    fn absence(&self, run: usize, event: EventId) -> String {
        let (side, other) = (&self.sides[run], &self.sides[1 - run]);
        let (node, what, at) = (side.node(event), side.describe(event), side.trace.at(event));
        let message = self.same_message(run, event);

        let is_alike = |there: &EventId| {
            other.trace.kind(*there) == side.trace.kind(event)
                && other.node(*there) == node
                && other.describe(*there) == what
        };
        let trace = other.trace;
        let at_other_times = || trace.events().filter(|it| !is_same_instant(trace.at(*it), at));
        let arrivals = side.received(event).map(|it| side.trace.arrivals(it)).unwrap_or_default();
        let earlier_copies = arrivals.iter().position(|it| *it == event).unwrap_or(0);
        let moved = at_other_times().find(|there| match message {
            // A retry can have the same label, so a late arrival must be that of the same message.
            Some(message) => {
                other.received(*there) == Some(message)
                    && other.trace.arrivals(message).get(earlier_copies) == Some(there)
            }
            None => {
                other.trace.at(*there) > at && self.counterpart(1 - run, *there).is_none() && is_alike(there)
            }
        });
        if let Some(there) = moved {
            let (then, instead) = (other.trace.at(there), other.describe(there));
            let (run, other) = (side.name, other.name);
            // It can be earlier only if the other run hides it.
            return if then < at {
                say!("pin.earlier", node, what, run, by = at.since(then), other)
            } else if instead == what {
                say!("pin.later", node, what, run, by = then.since(at), other)
            } else {
                say!("pin.other-later", node, what, run, instead, by = then.since(at), other)
            };
        }
        let (state, is_over) = (message.map(|it| other.trace.state(it)), protocol::is_at_end(other.model));
        let has_ended = is_over && protocol::end(other.model).is_some_and(|end| end + INSTANT <= at);
        let fate = message.map(|it| other.trace.fate(it)).unwrap_or_default();
        let loss = fate.iter().rfind(|it| it.outcome == Outcome::Lost).map(|it| it.effect);
        let happens_at_another_time = at_other_times().any(|it| is_alike(&it));
        let (run, other) = (side.name, other.name);
        match state {
            Some(MessageState::Lost) => match loss {
                Some(fates::BAD_TAG) => say!("pin.bad-tag", node, what, run, other),
                Some(fates::REPLAY_REJECTED) => say!("pin.replay-rejected", node, what, run, other),
                _ => say!("pin.lost-there", node, what, run, other),
            },
            _ if has_ended => say!("pin.after-end", node, what, run, other),
            Some(MessageState::InFlight) => say!("pin.in-flight", node, what, run, other),
            Some(MessageState::Arrived) if earlier_copies > 0 => say!("pin.again", node, what, run, other),
            _ if happens_at_another_time => say!("pin.only-then", node, what, run, other),
            _ if is_over => say!("pin.only", node, what, run, other),
            _ => say!("pin.only-so-far", node, what, run, other),
        }
    }

    /// Returns the other run's version of the message that `event` receives, unless an attacker intercepts it.
    fn same_message(&self, run: usize, event: EventId) -> Option<MessageId> {
        let (trace, message) = (self.sides[run].trace, self.sides[run].received(event)?);
        if trace.receiver(message) != trace.node(event) {
            return None;
        }
        self.sides[1 - run].trace.message(self.counterpart(run, trace.sent(message)?)?)
    }
}
