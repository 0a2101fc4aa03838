//! Lays out the event markers of a lane: one per turn, or one per event if timestamps or causal cones are
//! shown. A run with [`Dots`] always has one marker per dot.

use lightcone_analysis::Relation;
use lightcone_analysis::dots::Dots;
use lightcone_engine::base::{EventId, NodeId, Sort};
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::{PictureBuilder, VisibleLane, reach};
use crate::look::is_of_conversation;
use crate::picture::{Block, BlockForm, Dot, Mark};
use crate::shape::{Font, Point};
use crate::theme::Tone;
use crate::view::ViewAs;
use crate::words;

/// Distance in pixels below which markers are merged into one marker with a count.
const NEAR: f64 = 12.0;
/// Minimum distance between the markers of individually drawn events, in pixels.
const APART: f64 = 13.0;
/// Minimum width and height of a marker that shows a count, in pixels.
const PILE: f64 = 18.0;
/// Maximum number of markers stacked above one another, regardless of the lane spacing.
const MAX_LEVELS: usize = 4;
/// Distance between a label and the centre of an ordinary marker, in pixels.
const CLEAR: f64 = 11.0;

/// A positioned marker with the events that it represents, used to place their labels.
#[derive(Clone, Debug)]
pub(crate) struct PlacedMark {
    pub row: VisibleLane,
    pub at: Point,
    pub events: Vec<EventId>,
    /// The distance that labels keep from the marker's centre, in pixels.
    pub clear: f64,
}

/// A group of events that share one marker.
struct MarkGroup {
    events: Vec<EventId>,
    /// The x coordinate of the group's first event; `end` is that of its last.
    x: f64,
    end: f64,
    /// Whether the group may be merged into a marker with a count.
    is_mergeable: bool,
    /// Whether the group's marker shows a count.
    is_pile: bool,
}

/// Returns the marker shape for a kind of event.
const fn mark(kind: EventKind) -> Mark {
    match kind {
        EventKind::Local => Mark::Diamond,
        EventKind::Send => Mark::Disc,
        EventKind::Receive => Mark::Ring,
        EventKind::Timer => Mark::Hourglass,
        EventKind::Decide => Mark::Star,
        EventKind::Write => Mark::Square,
        EventKind::Crash => Mark::Cross,
        EventKind::Restart => Mark::Triangle,
        EventKind::Pause => Mark::Bars,
        EventKind::Resume => Mark::HollowTriangle,
        EventKind::ClockStep => Mark::Face,
    }
}

/// Returns whether events of this kind, such as crashes, are rare and important enough never to be merged
/// with others.
pub(super) const fn is_rare(kind: EventKind) -> bool {
    !kind.is_noticed() || matches!(kind, EventKind::Restart)
}

impl PictureBuilder<'_> {
    /// Lays out the event markers of a lane, each at its exact position on the axis.
    pub(super) fn lay_marks(&mut self, row: VisibleLane, events: Vec<EventId>) {
        let events = self.shown_in_order(events);
        // Each event has its own timestamp, and may be in a different cone or on a different side of a cut
        // from the rest of its turn.
        let has_each = self.reach().is_some()
            || self.view.shows("stamps")
            || self.view.cut.is_some()
            || self.source.trace.is_of_log();
        let trace = self.source.trace;
        let is_dimmed = |event: EventId| self.is_dimmed(event) && !is_rare(trace.kind(event));
        let (dimmed, units) = if let Some(dots) = self.drawn_dots() {
            self.grouped_by_dot(row, events, dots, &is_dimmed)
        } else {
            let (dimmed, lit): (Vec<_>, Vec<_>) = events.into_iter().partition(|&event| is_dimmed(event));
            (dimmed, if has_each { self.stacked(row, &lit) } else { self.grouped_by_instant(row, &lit) })
        };
        for event in dimmed {
            self.lay_event(event, row.y, Tone::Concurrent, true);
        }
        for (lift, unit) in units {
            if lift != 0.0 {
                self.lifts.extend(unit.events.iter().map(|&event| (event, lift)));
            }
            let at = Point::new(if unit.is_pile { unit.x.midpoint(unit.end) } else { unit.x }, row.y + lift);
            let tone = self.tone_of_unit(&unit.events);
            if unit.is_pile {
                self.lay_pile(row.node, &unit.events, at, tone);
            } else {
                unit.events.iter().for_each(|&event| self.lay_event(event, at.y, tone, false));
            }
            let is_large = unit.is_pile || !unit.is_mergeable;
            self.spots.push(PlacedMark {
                row,
                at,
                events: unit.events,
                clear: if is_large { CLEAR + 4.0 } else { CLEAR },
            });
        }
    }

    /// Filters `events` to those that the view shows, and sorts them from left to right.
    fn shown_in_order(&self, mut events: Vec<EventId>) -> Vec<EventId> {
        let trace = self.source.trace;
        // A process does not notice that it was paused, crashed, or had its clock set.
        let is_noticed = |event| trace.kind(event).is_noticed() || self.view.view_as == ViewAs::Outside;
        events.retain(|&event| is_noticed(event) && (self.is_pointed_at(event) || !self.is_hidden(event)));
        if self.view.only_conversation {
            let nodes: Vec<NodeId> = self.rows.iter().map(|row| row.node).collect();
            events.retain(|&event| {
                self.is_pointed_at(event)
                    || self.view.named.contains(&event)
                    || is_of_conversation(trace, &nodes, event)
            });
        }
        // A clock that was turned back puts later events to the left of earlier ones.
        let place = |event: EventId| self.source.index.place(trace, event);
        events.order_by(|&a, &b| place(a).total_cmp(&place(b)));
        events
    }

    fn is_pointed_at(&self, event: EventId) -> bool {
        self.source
            .broken
            .iter()
            .any(|broken| broken.event == event && !self.view.without.contains(&broken.says))
    }

    /// Creates a marker group for events that are at the same position.
    fn unit(&self, row: VisibleLane, events: &[EventId]) -> MarkGroup {
        let (trace, chosen) = (self.source.trace, self.chosen(row.node).collect::<Vec<_>>());
        let is_plain = |&event: &EventId| {
            let is_ringed =
                self.source.broken.iter().any(|it| it.event == event || it.against == Some(event));
            !is_rare(trace.kind(event))
                && !is_ringed
                && !chosen.contains(&(trace.own_count(event) as usize - 1))
        };
        let x = self.x(events[0]);
        MarkGroup {
            events: events.to_vec(),
            x,
            end: x,
            is_mergeable: events.iter().all(is_plain),
            is_pile: false,
        }
    }

    /// Puts the events of each dot under one marker on the lane. Returns the events of the dots that are
    /// dimmed as a whole, and the other groups.
    fn grouped_by_dot(
        &self,
        row: VisibleLane,
        mut events: Vec<EventId>,
        dots: &Dots,
        is_dimmed: &dyn Fn(EventId) -> bool,
    ) -> (Vec<EventId>, Vec<(f64, MarkGroup)>) {
        let (mut dimmed, mut units) = (Vec::new(), Vec::new());
        events.order();
        for dot in events.chunk_by(|&a, &b| dots.index(a).is_some() && dots.index(a) == dots.index(b)) {
            if dot.iter().all(|&event| is_dimmed(event)) {
                dimmed.extend_from_slice(dot);
            } else {
                units.push((0.0, self.unit(row, dot)));
            }
        }
        (dimmed, units)
    }

    /// Groups simultaneous events under one marker, and returns each group with its offset from the lane.
    /// Markers that are too close to tell apart are also merged and show a count, except in lessons.
    fn grouped_by_instant(&self, row: VisibleLane, events: &[EventId]) -> Vec<(f64, MarkGroup)> {
        let scale = self.frame.mark_scale();
        let mut units: Vec<(f64, MarkGroup)> = Vec::new();
        let (rare, events): (Vec<EventId>, Vec<EventId>) =
            events.iter().partition(|&&event| is_rare(self.source.trace.kind(event)));
        let mut rest = &events[..];
        while let Some(&first) = rest.first() {
            let x = self.x(first);
            let (instant, after) =
                rest.split_at(rest.iter().take_while(|&&event| self.x(event) - x < 1.0).count().max(1));
            let unit = self.unit(row, instant);
            let joins = |last: &MarkGroup| {
                let is_near = if last.is_pile { x - last.x < 1.3 * PILE } else { x - last.x < NEAR * scale };
                last.is_mergeable && unit.is_mergeable && is_near && !self.is_sparse()
            };
            match units.last_mut() {
                Some((_, last)) if joins(last) => {
                    last.events.extend(unit.events);
                    (last.end, last.is_pile) = (x, true);
                }
                _ => units.push((0.0, unit)),
            }
            rest = after;
        }
        // A marker with a symbol is larger, and moves off the lane if it would cover another.
        for event in rare {
            let unit = self.unit(row, &[event]);
            let reach = 10.0 * scale + PILE / 2.0;
            let is_free = |lift: &f64| {
                units
                    .iter()
                    .all(|(own, other)| own != lift || unit.x < other.x - reach || other.end + reach < unit.x)
            };
            let lift = (0..).map(|level| row.outward * reach * f64::from(level)).find(is_free).unwrap_or(0.0);
            units.push((lift, unit));
        }
        units
    }

    /// Gives each event its own marker, and returns each marker with its offset from the lane.
    ///
    /// Markers that would overlap are stacked, in the direction away from the other lanes. When a stack is
    /// full, the remaining events share its top marker, which shows their count.
    fn stacked(&self, row: VisibleLane, events: &[EventId]) -> Vec<(f64, MarkGroup)> {
        let apart = APART * self.frame.mark_scale();
        let levels = ((0.45 * self.frame.gap / apart) as usize + 1).clamp(2, MAX_LEVELS);
        let width = |unit: &MarkGroup| if unit.is_pile { PILE } else { apart };
        // The last marker group on each level of the stack.
        let mut last: Vec<usize> = Vec::new();
        let mut placed: Vec<(usize, MarkGroup)> = Vec::new();
        for unit in self.singles(row, events, levels) {
            let is_clear = |other: &MarkGroup| unit.x - other.x >= width(&unit).midpoint(width(other));
            let takes = |level: usize, other: &MarkGroup| {
                level + 1 >= levels && unit.is_mergeable && other.is_mergeable
            };
            let fits =
                |&(level, &at): &(usize, &usize)| is_clear(&placed[at].1) || takes(level, &placed[at].1);
            match last.iter().enumerate().find(fits).map(|(level, &at)| (level, at)) {
                Some((_, at)) if !is_clear(&placed[at].1) => {
                    placed[at].1.events.extend(unit.events);
                    placed[at].1.is_pile = true;
                }
                Some((level, _)) => {
                    last[level] = placed.len();
                    placed.push((level, unit));
                }
                None => {
                    last.push(placed.len());
                    placed.push((last.len() - 1, unit));
                }
            }
        }
        let lift = |level: usize, unit: &MarkGroup| {
            level as f64 * apart + if level > 0 { (width(unit) - apart) / 2.0 } else { 0.0 }
        };
        placed.into_iter().map(|(level, unit)| (row.outward * lift(level, &unit), unit)).collect()
    }

    /// Creates one marker group per event, except that more than `levels` simultaneous events of one kind
    /// share a group.
    fn singles(&self, row: VisibleLane, events: &[EventId], levels: usize) -> Vec<MarkGroup> {
        let trace = self.source.trace;
        let mut units: Vec<MarkGroup> = events.chunks(1).map(|event| self.unit(row, event)).collect();
        let is_alike = |a: &MarkGroup, b: &MarkGroup| {
            (a.x, a.is_mergeable, trace.kind(a.events[0])) == (b.x, b.is_mergeable, trace.kind(b.events[0]))
        };
        let mut all = Vec::new();
        for alike in units.chunk_by_mut(is_alike) {
            // Put events whose arrows point to the stacking side on top, so that no arrow runs through
            // another marker.
            alike.order_by_key(|unit| self.leads_outward(row, unit.events[0]));
            let is_pile = alike[0].is_mergeable && alike.len() > levels;
            for some in alike.chunks(if is_pile { alike.len() } else { 1 }) {
                all.push(MarkGroup {
                    events: some.iter().map(|unit| unit.events[0]).collect(),
                    is_pile,
                    ..some[0]
                });
            }
        }
        all
    }

    /// Returns whether the arrow of an event's message lies on the outward side of the lane. That is the side
    /// on which overlapping markers are stacked.
    fn leads_outward(&self, row: VisibleLane, event: EventId) -> bool {
        let trace = self.source.trace;
        let other = trace.message(event).map(|message| match trace.kind(event) {
            EventKind::Receive => trace.sender(message),
            _ => trace.receiver(message),
        });
        other.and_then(|other| self.y(other)).is_some_and(|y| (y - row.y) * row.outward > 0.0)
    }

    /// Returns the colour of a marker that stands for several events. While an event is selected, the colour
    /// shows their causal relation to it, if they all have the same one. Otherwise it is the colour of their
    /// first message.
    fn tone_of_unit(&self, events: &[EventId]) -> Tone {
        let relation = self.relation(events[0]);
        if relation.is_some() {
            let is_one = events.iter().all(|&event| self.relation(event) == relation);
            return if is_one { reach::tone(relation) } else { Tone::Concurrent };
        }
        let message = events.iter().find_map(|&event| self.source.trace.message(event));
        message.map_or(Tone::Concurrent, |message| self.conversation_tone(message))
    }

    /// Describes `event` for screen readers. In the Lab, a local event's label says what the node does.
    fn describe_event(&self, event: EventId) -> String {
        let trace = self.source.trace;
        let name = words::dot_name(trace, self.dots(), self.view.hidden_by_lesson(), event);
        let label = trace.spoken_label(event);
        let opening = if self.dots().is_some() && trace.kind(event) == EventKind::Local && !label.is_empty() {
            let command = self.staging.spotlight.as_ref().and_then(|light| light.commands.get(&event));
            format!("{name}: {}", command.unwrap_or(&label))
        } else {
            format!("{name} {}", words::what_happened(trace, event))
        };
        words::with_details(self.source, self.view, opening, event, self.relation(event))
    }

    fn lay_pile(&mut self, node: NodeId, events: &[EventId], at: Point, tone: Tone) {
        let (trace, count) = (self.source.trace, events.len());
        let (width, height) = (PILE.max(Font::Small.width(&count.to_string()) + 7.0), PILE);
        let name = self.accessible_name(|| {
            let names = events.iter().map(|&event| self.describe_event(event));
            say!(
                "block.pile",
                name = trace.shown_name(node),
                count,
                events = names.collect::<Vec<_>>().join(". ")
            )
        });
        self.block(at, width / 2.0);
        self.picture.counts.events += count;
        self.picture.counts.in_blocks += count;
        self.picture.blocks.push(Block {
            node,
            at: Point::new(at.x - width / 2.0, at.y - height / 2.0),
            width,
            height,
            events: count as u32,
            first: events[0],
            last: events[count - 1],
            tone,
            form: BlockForm::Pile,
            name,
        });
    }

    fn lay_event(&mut self, event: EventId, y: f64, tone: Tone, is_dimmed: bool) {
        let (kind, relation) = (self.source.trace.kind(event), self.relation(event));
        let is_failure = matches!(kind, EventKind::Crash | EventKind::Pause)
            && relation.is_none_or(|it| it == Relation::Concurrent);
        let at = Point::new(self.x(event), y);
        let name = self.accessible_name(|| self.describe_event(event));
        self.picture.counts.events += 1;
        if !is_dimmed {
            self.block(at, self.frame.mark_scale() * if is_rare(kind) { 9.0 } else { 5.5 });
        }
        self.picture.dots.push(Dot {
            event,
            at,
            mark: mark(kind),
            tone: if is_failure { Tone::Lost } else { tone },
            is_selected: relation == Some(Relation::Same),
            is_second: self.view.second == Some(event),
            is_focused: self.view.focus == Some(event),
            is_suspect: false,
            is_dimmed,
            name,
        });
    }
}
