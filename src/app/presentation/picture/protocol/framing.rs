//! Chooses the part of a protocol's run that fills the diagram.
//!
//! A short run is shown whole. A long one is shown a page at a time while it plays. At its end, the diagram
//! shows the messages around the key events, the user's last change and the verdict's evidence, and dims and compresses
//! the time between them.
//!
//! Space is counted in *columns*. A column is an instant at which visible messages are sent, so a broadcast
//! needs only one.

use std::ops::Range;

use lightcone_diagram::Window;
use lightcone_engine::base::{Sort, TrueTime};

/// Minimum length of the time axis in nanoseconds. A run with zero latency may take no time at all.
const MIN_LENGTH: f64 = 1e6;
/// Minimum number of consecutive columns that are dimmed. Dimming fewer would save no space.
const MIN_DIMMED: usize = 3;

/// Maximum cost of a column that a scenario keeps prominent. It allows for about three on each side of a key
/// event.
const MAX_SCENARIO_COST: usize = 12;
/// Maximum number of columns around a key event in a narrow picture.
const MAX_NARROW_COLUMNS: usize = 5;

/// The fraction of a held run's axis that is kept free for the messages in flight, in a wide and in a narrow picture.
const FREE_FRACTION: (f64, f64) = (0.22, 0.34);

/// The visible part of a run.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Framing {
    pub window: Window,
    /// The intervals within the window that are dimmed and compressed.
    pub dimmed: Vec<Range<TrueTime>>,
    /// The length of the window's end that is kept free for the messages in flight, in nanoseconds.
    pub room: f64,
}

/// The times that determine how a run is framed.
#[derive(Clone)]
pub(super) struct Outline {
    /// The times of the columns, in order.
    pub columns: Vec<TrueTime>,
    /// The time at which the named message was sent, if there is one.
    pub named: Option<TrueTime>,
    /// The time of the user's last action, if any.
    pub action: Option<TrueTime>,
    /// The key events of the active scenario, in order.
    pub keys: Vec<Decisive>,
    /// The spotlighted disk writes between the first and last key events.
    pub writes: Vec<Decisive>,
    /// The nodes' decisions, if there are only a few.
    pub decisions: Vec<Decisive>,
    pub end: TrueTime,
}

/// An event that the diagram must show together with its direct cause.
#[derive(Clone, Copy)]
pub(super) struct Decisive {
    /// The time at which the message that caused the event was sent, or else the event's own time.
    pub cause: TrueTime,
    pub at: TrueTime,
}

/// The space along the time axis.
#[derive(Clone, Copy)]
pub(super) struct Space {
    /// The number of columns that are comfortable to read.
    pub columns: usize,
    /// Whether the diagram follows the latest key event, because it has no space for all of them.
    pub is_narrow: bool,
    /// Whether time is drawn to scale, so that dimming an interval does not compress it.
    pub is_linear: bool,
}

/// A time whose neighbouring columns stay prominent.
struct Anchor {
    at: TrueTime,
    /// The cost per column of distance before and after `at`. The cheapest columns stay prominent.
    costs: (usize, usize),
}

impl Outline {
    /// Returns the outline of the same run, as if it ended at `end`.
    pub(super) fn until(&self, end: TrueTime) -> Self {
        let [named, action] = [self.named, self.action].map(|time| time.filter(|at| *at <= end));
        let mut outline = Self { named, action, end, ..self.clone() };
        outline.columns.retain(|at| *at <= end);
        outline.decisions.retain(|decision| decision.at <= end);
        outline
    }

    /// Frames the run at the time `now`. `evidence` holds the events that the verdict rests on, if one is shown.
    pub(super) fn framing(&self, now: TrueTime, space: Space, evidence: &[Decisive]) -> Framing {
        let end = self.end.max(now);
        let (capacity, max_whole) = match (self.keys.is_empty(), space.is_narrow) {
            (true, _) => (space.columns, space.columns + space.columns / 2),
            (false, true) => (space.columns.min(MAX_NARROW_COLUMNS), space.columns),
            (false, false) => (space.columns, 2 * space.columns / 3),
        };
        if self.columns.len() <= max_whole {
            return self.whole(now);
        }
        if !space.is_narrow && !self.keys.is_empty() {
            // One framing for all key events keeps the same messages prominent while the user steps through them.
            let events = [&self.keys[..], &self.writes, evidence].concat();
            let overview = self.around(&self.anchors(&events), capacity, end);
            if now >= end || overview.emphasises(now) && !space.is_linear {
                return overview;
            }
        }
        if now < end {
            return self.page(now, capacity, end);
        }
        let others =
            if space.is_narrow { &self.keys[self.keys.len().saturating_sub(1)..] } else { &self.decisions };
        let mut anchors = self.anchors(&[evidence, others].concat());
        if self.keys.is_empty() && (evidence.is_empty() || !space.is_narrow) {
            // The messages that follow an action matter more than those that follow an earlier fault.
            anchors.extend(self.action.map(|at| Anchor { at, costs: (6, 1) }));
        }
        self.around(&anchors, capacity, end)
    }

    /// Frames the latest columns up to the time `now` of a run that is held at its end. The first few fill the picture
    /// from its start.
    pub(super) fn held(&self, now: TrueTime, space: Space) -> Framing {
        let free = if space.is_narrow { FREE_FRACTION.1 } else { FREE_FRACTION.0 };
        let count = self.columns.len();
        let first = count.saturating_sub(space.columns).min(self.columns_before(now).saturating_sub(1));
        let from = self.start_of(first).0 as f64;
        let to = self.columns.get(first + space.columns).map_or(self.end, |at| *at).max(now).0 as f64;
        let length = if to > from { to - from } else { MIN_LENGTH };
        let used = (2.0 * (count + 1) as f64 / (space.columns + 2) as f64).min(1.0) * (1.0 - free);
        let room = length / used - length;
        Framing { window: Window::new(from, from + length + room), dimmed: Vec::new(), room }
    }

    /// Frames the whole run, of which `now` is the displayed time.
    pub(super) fn whole(&self, now: TrueTime) -> Framing {
        Framing::between(TrueTime::ZERO, self.end.max(now))
    }

    fn columns_before(&self, at: TrueTime) -> usize {
        self.columns.partition_point(|column| *column < at)
    }

    fn start_of(&self, column: usize) -> TrueTime {
        if column == 0 { TrueTime::ZERO } else { self.columns[column] }
    }

    /// Returns the page of `capacity` columns that contains `now`.
    fn page(&self, now: TrueTime, capacity: usize, end: TrueTime) -> Framing {
        let sent_by = |time: TrueTime| self.columns.partition_point(|at| *at <= time);
        let sent = sent_by(now);
        let next_key = self.keys.iter().find(|key| now <= key.at && sent_by(key.at) < sent + capacity / 2);
        // Pages overlap by half, so that the latest messages stay in view when the page turns.
        let half = (capacity / 2).max(1);
        let first = match next_key {
            Some(key) => {
                sent_by(key.at).saturating_sub(capacity - capacity / 4).min(self.columns_before(key.cause))
            }
            None => (sent / half).saturating_sub(1) * half,
        };
        let first = first.min(self.columns.len().saturating_sub(capacity)).min(sent.saturating_sub(1));
        let last = (first + capacity).max(next_key.map_or(sent, |key| sent_by(key.at)));
        Framing::between(self.start_of(first), self.columns.get(last).copied().unwrap_or(end))
    }

    /// Returns the anchors of `events`, of the named message and of the end of the run.
    fn anchors(&self, events: &[Decisive]) -> Vec<Anchor> {
        let mut anchors = vec![Anchor { at: self.end, costs: (6, 6) }];
        for event in events {
            anchors
                .extend([Anchor { at: event.cause, costs: (3, 4) }, Anchor { at: event.at, costs: (4, 4) }]);
        }
        anchors.extend(self.named.map(|at| Anchor { at, costs: (6, 3) }));
        anchors
    }

    /// Keeps the `capacity` columns nearest to `anchors` prominent, and dims those between them.
    fn around(&self, anchors: &[Anchor], capacity: usize, end: TrueTime) -> Framing {
        let cost = |column: usize| {
            let to_anchor = |anchor: &Anchor| match self.columns_before(anchor.at) {
                own if column < own => (own - column) * anchor.costs.0,
                own => (column - own) * anchor.costs.1,
            };
            anchors.iter().map(to_anchor).min().unwrap_or(0)
        };
        let mut ranked = Vec::from_iter((0..self.columns.len()).map(|column| (cost(column), column)));
        ranked.order();
        if !self.keys.is_empty() {
            ranked.truncate(ranked.partition_point(|(cost, _)| *cost <= MAX_SCENARIO_COST));
        }
        let needed = ranked.partition_point(|(cost, _)| *cost == 0);
        let mut kept = Vec::from_iter(ranked.iter().take(capacity.max(needed)).map(|(_, column)| *column));
        kept.order();
        let first = if kept[0] < MIN_DIMMED.min(capacity / 3) { 0 } else { kept[0] };
        let from = anchors.iter().map(|anchor| anchor.at).fold(self.start_of(first), TrueTime::min);
        let mut framing = Framing::between(from, end);
        for pair in kept.windows(2).filter(|pair| pair[1] - pair[0] > MIN_DIMMED) {
            framing.dimmed.push(self.columns[pair[0] + 1]..self.columns[pair[1]]);
        }
        let rest = &self.columns[kept[kept.len() - 1] + 1..];
        if rest.len() > MIN_DIMMED {
            framing.dimmed.push(rest[0]..rest[rest.len() - 1]);
        }
        framing
    }
}

impl Framing {
    fn between(from: TrueTime, to: TrueTime) -> Self {
        let [from, to] = [from, to].map(|time| time.0 as f64);
        Self { window: Window::new(from, to.max(from + MIN_LENGTH)), dimmed: Vec::new(), room: 0.0 }
    }

    /// Returns whether events at the time `at` are neither dimmed nor before the window.
    pub(super) fn emphasises(&self, at: TrueTime) -> bool {
        self.window.from <= at.0 as f64 && !self.dimmed.iter().any(|interval| interval.contains(&at))
    }
}
