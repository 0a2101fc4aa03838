//! Messages between lanes: arrived, under way, waiting at the door, and those whose other end is not shown.
//!
//! Losses are drawn by an overlay of their own and never thinned out. Must not know why anything was delayed.

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, MessageId, Sort};
use lightcone_engine::sim::{InFlight, MessageState};
use lightcone_words::say;

use super::{MAX_ARROWS, Sheet};
use crate::look::is_left_out;
use crate::picture::{Arrow, ArrowKind};
use crate::shape::Point;
use crate::source::lost_at;
use crate::stage::chip;
use crate::theme::Tone;
use crate::view::{Axis, Selection};
use crate::words;

/// So many messages are looked at to choose those that are drawn.
const MAX_CANDIDATES: usize = 4_096;
/// Messages with one end out of the picture are drawn if they are not more than this.
const MAX_STUBS: usize = 60;
/// So many messages under way are drawn even if they were not chosen.
const MAX_FLIGHTS: usize = 100;
/// How far an arrow's ends keep from the marks of its events, in pixels.
const KEEP: f64 = 8.0;
/// How long the rest of an arrow is whose other end is not shown, in pixels.
const STUB: f64 = 64.0;
/// How far an arrow from or to somewhere without a lane reaches along the lanes and across them, in pixels.
const OUTSIDE: Point = Point { x: 24.0, y: 44.0 };

/// A copy of a message and its ends before they are cut to the picture.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Course {
    pub(crate) message: MessageId,
    pub(crate) copy: u16,
    pub(crate) kind: ArrowKind,
    pub(crate) sent: Option<EventId>,
    pub(crate) received: Option<EventId>,
    pub(crate) from: Point,
    pub(crate) to: Point,
}

impl Sheet<'_> {
    /// Lays out the messages.
    pub(super) fn lay_messages(&mut self) {
        let (index, trace) = (self.source.index, self.source.trace);
        let mut window = self.frame.window;
        if self.frame.axis == Axis::TrueTime {
            // What was recorded behind the present is no part of this picture.
            window.to = window.to.min(trace.now().0 as f64);
        }
        let all = index.count_messages(trace, window);
        let coarse = all.div_ceil(MAX_CANDIDATES).next_power_of_two();
        let (mut whole, mut half) = (Vec::new(), Vec::new());
        let is_left_out = |message: MessageId| {
            trace.sent(message).is_some_and(|sent| is_left_out(trace, &self.view.without, sent))
        };
        for message in index.messages(trace, window, coarse).filter(|message| !is_left_out(*message)) {
            match self.ends_in_sight(message) {
                Some(true) => whole.push(message),
                Some(false) => half.push(message),
                None => {}
            }
        }
        let fine = whole.len().div_ceil(MAX_ARROWS).next_power_of_two();
        let looked_at = whole.len() + half.len();
        // Where every lane is in sight every message is, looked at or not.
        let is_every = self.is_outside() && self.rows.len() == trace.nodes();
        let counts = &mut self.picture.counts;
        (counts.messages, counts.is_about) = match coarse {
            1 => (looked_at, false),
            _ if is_every => (all, false),
            _ => (looked_at * coarse, true),
        };
        counts.one_of = coarse * fine;
        // Scattered, so that a rhythm in the messages is not seen always or never.
        let is_picked = |message: &MessageId| {
            let scattered = message.0.wrapping_mul(0x9e37_79b9);
            fine == 1 || scattered >> (32 - fine.trailing_zeros()) == 0
        };
        let (mut drawn, rest): (Vec<_>, Vec<_>) = whole.into_iter().partition(is_picked);
        if half.len() <= MAX_STUBS && coarse == 1 && !self.view.only_conversation {
            drawn.append(&mut half);
        }
        if self.picture.counts.one_of > 1 {
            drawn.extend(self.chosen_messages(&rest, &drawn));
        }
        for &message in &drawn {
            self.lay_message(message);
        }
    }

    /// Whether both ends of a message have a lane here or only one; `None` where nothing of it can be seen.
    fn ends_in_sight(&self, message: MessageId) -> Option<bool> {
        let trace = self.source.trace;
        let knows = |event: Option<EventId>| event.is_some_and(|event| self.sees(event));
        if !self.is_outside() && !knows(trace.sent(message)) && !knows(trace.first_arrival(message)) {
            return None;
        }
        let (low, high) = (0.0, self.frame.height);
        match (self.y(trace.sender(message)), self.y(trace.receiver(message))) {
            (Some(a), Some(b)) => (a.min(b) <= high && a.max(b) >= low).then_some(true),
            (Some(y), None) | (None, Some(y)) => (low..=high).contains(&y).then_some(false),
            (None, None) => None,
        }
    }

    /// What is selected or lit is drawn, however many there are.
    fn chosen_messages(&self, rest: &[MessageId], drawn: &[MessageId]) -> Vec<MessageId> {
        let trace = self.source.trace;
        let of = |event: Option<EventId>| {
            event.filter(|event| event.index() < trace.len()).and_then(|event| trace.message(event))
        };
        let selected = match self.view.selection {
            Selection::Message(message) => Some(message).filter(|message| message.index() < trace.messages()),
            Selection::Event(event) => of(Some(event)),
            Selection::Nothing | Selection::Node(_) => None,
        };
        let mut chosen: Vec<MessageId> =
            [selected, of(self.view.second), of(self.view.focus)].into_iter().flatten().collect();
        chosen.extend(
            self.ranks.keys().filter(|message| self.ends_in_sight(**message).is_some()).take(MAX_FLIGHTS),
        );
        chosen.order();
        chosen.dedup();
        chosen.retain(|message| !drawn.contains(message));
        // What is under way is what can be acted upon.
        let is_under_way = |message: &&MessageId| {
            !self.source.copies_in_flight(**message).is_empty() && !chosen.contains(*message)
        };
        let under_way: Vec<MessageId> = rest.iter().filter(is_under_way).copied().take(MAX_FLIGHTS).collect();
        chosen.extend(under_way);
        chosen
    }

    fn lay_message(&mut self, message: MessageId) {
        let trace = self.source.trace;
        let sent = trace.sent(message).filter(|&event| event.index() < trace.len() && self.sees(event));
        let first = trace.first_arrival(message);
        let arrivals = first.into_iter().chain(self.source.index.received_again(trace, message));
        let mut has_end = false;
        for received in arrivals.filter(|&event| self.sees(event)).collect::<Vec<_>>() {
            has_end = true;
            self.lay_arrival(message, sent, received);
        }
        if !self.is_outside() {
            if let Some(sent) = sent.filter(|_| !has_end) {
                self.lay_leaving(message, sent);
            }
            return;
        }
        let Some(sent) = sent else { return };
        if self.y(trace.receiver(message)).is_none() || trace.is_with_outside(sent) {
            // To a hidden lane all messages look alike, whatever became of them.
            if !has_end {
                self.lay_leaving(message, sent);
            }
            return;
        }
        let under_way = self.source.copies_in_flight(message);
        for packet in under_way {
            self.lay_in_flight(sent, packet);
        }
        if first.is_none() && under_way.is_empty() && trace.state(message) == MessageState::InFlight {
            self.lay_waiting(message, sent);
        }
    }

    /// The arrow that ends in a receive, however many messages there are.
    pub(crate) fn lay_arrival_at(&mut self, received: EventId) {
        let trace = self.source.trace;
        if let Some(message) = trace.message(received) {
            let sent = trace.sent(message).filter(|&event| self.sees(event));
            self.lay_arrival(message, sent, received);
        }
    }

    fn lay_arrival(&mut self, message: MessageId, sent: Option<EventId>, received: EventId) {
        let trace = self.source.trace;
        let copy = trace.received_copy(received);
        let to = self.point(received);
        let from = sent.and_then(|event| self.point(event));
        // A log need not hold whoever sent it; in a run somebody must have.
        let is_forged = trace.sent(message).is_none() && !trace.is_of_log();
        let is_corrupted =
            trace.received_payload(received).is_some_and(|bytes| bytes != trace.payload(message));
        let kind = match (is_forged, is_corrupted) {
            (true, _) => ArrowKind::Injected,
            (_, true) => ArrowKind::Corrupted,
            (false, false) => ArrowKind::Arrived,
        };
        let course =
            |kind, from, to| Course { message, copy, kind, sent, received: Some(received), from, to };
        match (from, to) {
            (Some(from), Some(to)) => self.lay_course(course(kind, from, to)),
            (None, Some(to)) if trace.is_with_outside(received) => {
                self.lay_course(course(ArrowKind::Outside, self.outside(received, to, -1.0), to));
            }
            (None, Some(to)) => {
                let away = self.away(trace.sender(message), to, -STUB);
                let kind = if is_forged { kind } else { ArrowKind::Stub };
                self.lay_course(course(kind, away, to));
            }
            (Some(_), None) => {
                if let Some(sent) = sent {
                    self.lay_leaving(message, sent);
                }
            }
            (None, None) => {}
        }
    }

    /// An arrow that only sets out.
    fn lay_leaving(&mut self, message: MessageId, sent: EventId) {
        let Some(from) = self.point(sent) else { return };
        let (to, kind) = match self.source.trace.is_with_outside(sent) {
            true => (self.outside(sent, from, 1.0), ArrowKind::Outside),
            false => (self.away(self.source.trace.receiver(message), from, STUB), ArrowKind::Stub),
        };
        self.lay_course(Course { message, copy: 0, kind, sent: Some(sent), received: None, from, to });
    }

    /// A point off a lane, on the side on which another node's lane is or would be.
    fn away(&self, other: lightcone_engine::base::NodeId, from: Point, by: f64) -> Point {
        let is_above = match self.y(other) {
            Some(y) => y < from.y,
            None => (other.index() as f64) < self.rows.iter().filter(|row| row.y < from.y).count() as f64,
        };
        // Through a node's eyes they are all that there is to see.
        let down = (self.frame.gap * 0.4).min(if self.is_outside() { STUB / 3.0 } else { STUB });
        Point::new(from.x + by / STUB * down * 0.35, from.y + if is_above { -down } else { down })
    }

    /// Where an arrow begins or ends that no lane sent or receives: before or behind its event, and below the last lane
    /// or above one of the others.
    fn outside(&self, event: EventId, at: Point, side: f64) -> Point {
        let node = self.source.trace.node(event);
        let is_last = self.rows.len() > 1 && self.rows.last().is_some_and(|row| row.node == node);
        let across = OUTSIDE.y.min(self.frame.gap * 0.45);
        // The names of lanes stand before them where time runs down, and the legend below them where it runs to the right.
        let (along, below) =
            if self.frame.is_vertical { (8.0, across) } else { (OUTSIDE.x, across.min(38.0)) };
        Point::new(at.x + side * along, at.y + if is_last { below } else { -across })
    }

    fn lay_in_flight(&mut self, sent: EventId, packet: &InFlight) {
        let trace = self.source.trace;
        let (Some(from), Some(y)) = (self.point(sent), self.y(trace.receiver(packet.message))) else {
            return;
        };
        let lost = lost_at(trace, packet, self.view.present(trace.now()));
        let now = lost.unwrap_or_else(|| self.view.present(trace.now()));
        let whole = trace.now().since(trace.at(sent)).0 as f64 + packet.remaining.0 as f64;
        // Hops that are still to come are not known here, but there is one at least.
        let ahead = if packet.is_last_hop { 1.0 } else { 0.7 };
        let (x, gone) = match self.frame.axis {
            Axis::TrueTime => {
                let (x, end) = (self.frame.x(now.0 as f64), self.frame.x(trace.at(sent).0 as f64 + whole));
                (x, (x - from.x) / (end - from.x).max(0.001))
            }
            Axis::Causal | Axis::Lamport | Axis::Wall => {
                (from.x + 24.0, now.since(trace.at(sent)).0 as f64 / whole.max(1.0))
            }
        };
        // Its chip stands clear of the send from the start.
        let least = (26.0 / (y - from.y).abs()).min(0.3);
        let (kind, share) = match (lost, packet.held_by) {
            (Some(_), _) => (ArrowKind::Lost, 1.0 - least),
            (_, Some(_)) => (ArrowKind::InFlight, least),
            _ => (ArrowKind::InFlight, (gone * ahead).clamp(least, 0.94)),
        };
        let to = Point::new(x.max(from.x), from.y + (y - from.y) * share);
        let (message, copy) = (packet.message, packet.name.copy);
        self.lay_course(Course { message, copy, kind, sent: Some(sent), received: None, from, to });
    }

    fn lay_waiting(&mut self, message: MessageId, sent: EventId) {
        let trace = self.source.trace;
        let (Some(from), Some(y)) = (self.point(sent), self.y(trace.receiver(message))) else { return };
        let x = match self.frame.axis {
            Axis::TrueTime => self.frame.x(self.view.present(trace.now()).0 as f64),
            Axis::Causal | Axis::Lamport | Axis::Wall => from.x + 24.0,
        };
        let before = if y > from.y { y - 9.0 } else { y + 9.0 };
        let (to, kind) = (Point::new(x.max(from.x), before), ArrowKind::Waiting);
        self.lay_course(Course { message, copy: 0, kind, sent: Some(sent), received: None, from, to });
    }

    /// Cuts an arrow to the picture and adds it, if anything is left.
    pub(crate) fn lay_course(&mut self, course: Course) {
        let is_complete = course.sent.is_some() && course.received.is_some();
        let is_to_itself = is_complete && course.from.y == course.to.y;
        let via = is_to_itself.then(|| {
            Point::new((course.from.x + course.to.x) / 2.0, course.from.y - (self.frame.gap * 0.4).min(18.0))
        });
        let (mut from, mut to) = (course.from, course.to);
        if let (true, Some(first), Some(last)) = (self.staging.is_strip, self.rows.first(), self.rows.last())
        {
            // A strip has hardly any margin for what leaves its outer lanes.
            let (top, bottom) = (first.y.min(8.0), last.y.max(self.frame.height - 8.0));
            (from.y, to.y) = (from.y.min(bottom).max(top), to.y.min(bottom).max(top));
        }
        let length = from.distance(to);
        if via.is_none() && length > 0.0 {
            let (start, end) = match course.kind {
                ArrowKind::Arrived | ArrowKind::Corrupted | ArrowKind::Injected => (0.0, KEEP),
                ArrowKind::Through => (0.0, KEEP),
                ArrowKind::Stub | ArrowKind::Outside if course.received.is_some() => (0.0, KEEP),
                ArrowKind::Stub
                | ArrowKind::Outside
                | ArrowKind::InFlight
                | ArrowKind::Waiting
                | ArrowKind::Lost => (0.0, 0.0),
            };
            to = to.toward(from, (end / length).min(0.45));
            from = from.toward(to, (start / length).min(0.45));
        }
        // What comes from beyond the lanes may begin beyond their ends, as long as its event is in sight.
        let event = if course.received.is_some() { course.to } else { course.from };
        let is_whole = course.kind == ArrowKind::Outside && self.cut(event, event).is_some();
        let cut = if is_whole { Some((from, to, true)) } else { self.cut(from, to) };
        let Some((from, to, has_tip)) = cut else { return };
        let trace = self.source.trace;
        let is_selected = self.view.selection == Selection::Message(course.message);
        let tone = self.tone_of(&course);
        if trace.is_reply(course.message) {
            self.details.replies.insert(course.message);
        }
        if chip::is_refusal(trace, course.message) {
            self.details.refusals.insert(course.message);
        }
        if self.is_hairline(course.message, matches!(tone, Tone::Past | Tone::Future)) {
            self.details.hairlines.insert(course.message);
        } else if self.ranks.contains_key(&course.message)
            && self.staging.spotlight.as_ref().is_some_and(|it| it.dims)
        {
            self.details.glowing.insert(course.message);
        }
        self.details
            .overheard
            .extend(course.received.filter(|&event| trace.node(event) != trace.receiver(course.message)));
        let name = self.message_name(course.message, &self.became(&course));
        debug_assert!(course.message.index() < trace.messages());
        self.picture.arrows.push(Arrow {
            message: course.message,
            copy: course.copy,
            kind: course.kind,
            sent: course.sent,
            received: course.received,
            from,
            via,
            to,
            has_tip,
            tone,
            is_selected,
            is_backward: false,
            is_suspect: false,
            name,
        });
    }

    /// Red for what was tampered with; else that of the cone in which it lies, or without cones that of its conversation.
    fn tone_of(&self, course: &Course) -> Tone {
        let of = |event: Option<EventId>| event.and_then(|event| self.relation(event));
        match (of(course.sent), of(course.received)) {
            _ if matches!(course.kind, ArrowKind::Injected | ArrowKind::Corrupted) => Tone::Lost,
            (_, Some(Relation::Before | Relation::Same)) => Tone::Past,
            (Some(Relation::After | Relation::Same), _) => Tone::Future,
            _ if self.reach().is_some() => Tone::Concurrent,
            _ => self.conversation(course.message),
        }
    }

    /// The tone of a message: by what it carries, by its label's number, or else by the node that asked.
    pub(crate) fn conversation(&self, message: MessageId) -> Tone {
        let is_attack = self.staging.engine.is_some_and(|engine| words::is_of_attacker(engine, message));
        chip::tone(self.source.trace, message, self.items.get(&message), is_attack)
    }

    /// What became of a copy, in words.
    fn became(&self, course: &Course) -> String {
        let trace = self.source.trace;
        let copy = if course.copy > 0 {
            format!("{} ", say!("arrow.of-copy", copy = course.copy))
        } else {
            String::new()
        };
        let at = |event: EventId| match self.is_outside() {
            _ if trace.is_timeless() => String::new(),
            true => format!(" {}", say!("arrow.at", time = words::exact(trace.at(event)))),
            false => format!(" {}", say!("arrow.at", time = words::wall(trace.wall(event)))),
        };
        let mut copies = self.source.copies_in_flight(course.message).iter();
        let is_queued = copies.any(|packet| packet.name.copy == course.copy && packet.held_by.is_some());
        let rest = match (course.kind, course.received) {
            (ArrowKind::Arrived, Some(event)) => say!("arrow.received", at = at(event)),
            (ArrowKind::Corrupted, Some(event)) => say!("arrow.corrupted", at = at(event)),
            (ArrowKind::Injected, Some(event)) => {
                say!("arrow.injected", at = at(event))
            }
            (ArrowKind::Through, Some(event)) => {
                let from = course.sent.map_or_else(String::new, |sent| words::event_name(trace, sent));
                say!("arrow.through", at = at(event), from)
            }
            (ArrowKind::InFlight, _) if is_queued => say!("arrow.queued").to_owned(),
            (ArrowKind::InFlight, _) => say!("arrow.in-flight").to_owned(),
            (ArrowKind::Waiting, _) => say!("arrow.waiting").to_owned(),
            (ArrowKind::Lost, _) => say!("arrow.lost").to_owned(),
            (ArrowKind::Outside, Some(event)) => say!("arrow.received", at = at(event)),
            (ArrowKind::Outside, None) => say!("arrow.sent").to_owned(),
            (ArrowKind::Stub, Some(event)) => say!("arrow.send-hidden", at = at(event)),
            (_, None) if self.is_outside() => say!("arrow.receiver-hidden").to_owned(),
            (_, None) => say!("arrow.fate-unknown").to_owned(),
        };
        format!("{copy}{rest}")
    }

    /// The part of a line that is inside the picture, and whether its end is (Liang and Barsky 1984).
    fn cut(&self, from: Point, to: Point) -> Option<(Point, Point, bool)> {
        let frame = &self.frame;
        let (low, high) = (
            Point::new(frame.left - 10.0, (frame.ruler() - 12.0).max(5.0)),
            Point::new(frame.right + 14.0, frame.height - 4.0),
        );
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let (mut start, mut end) = (0.0_f64, 1.0_f64);
        for (step, room) in
            [(-dx, from.x - low.x), (dx, high.x - from.x), (-dy, from.y - low.y), (dy, high.y - from.y)]
        {
            if step == 0.0 && room < 0.0 {
                return None;
            }
            if step < 0.0 {
                start = start.max(room / step);
            } else if step > 0.0 {
                end = end.min(room / step);
            }
        }
        (start <= end).then(|| (from.toward(to, start), from.toward(to, end), end >= 1.0))
    }
}
