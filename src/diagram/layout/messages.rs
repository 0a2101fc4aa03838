//! Lays out the message arrows: delivered, in flight, waiting at the receiver, or with one end hidden.
//!
//! Lost messages are drawn by a separate overlay and are never sampled. Must not depend on why a message was
//! delayed.

use lightcone_analysis::{Relation, partial};
use lightcone_engine::base::{EventId, MessageId, Sort};
use lightcone_engine::sim::{InFlight, MessageState};
use lightcone_words::say;

use super::{MAX_ARROWS, PictureBuilder};
use crate::defended;
use crate::kit::chip;
use crate::picture::{Arrow, ArrowKind};
use crate::shape::Point;
use crate::source::lost_at;
use crate::theme::Tone;
use crate::view::{Axis, Selection};
use crate::words;

/// Maximum number of messages inspected when choosing which ones to draw.
const MAX_CANDIDATES: usize = 4_096;
/// Maximum number of messages with one hidden end that are drawn as short stubs. If there are more, the stubs
/// are omitted.
const MAX_STUBS: usize = 60;
/// Maximum number of in-flight messages drawn in addition to the sample, when there are too many messages to
/// draw them all.
const MAX_FLIGHTS: usize = 100;
/// Distance between an arrow's tip and the centre of its receive marker, in pixels.
const TIP_GAP: f64 = 8.0;
/// Maximum length of the stub arrow for a message whose other end is hidden, in pixels.
const STUB: f64 = 64.0;
/// Extent of an arrow to or from outside the system, in pixels along (`x`) and across (`y`) the lanes.
const OUTSIDE: Point = Point { x: 24.0, y: 44.0 };

/// One copy of a message with its arrow's endpoints, before clipping to the picture.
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

impl PictureBuilder<'_> {
    /// Lays out the messages.
    pub(super) fn lay_messages(&mut self) {
        let (index, trace) = (self.source.index, self.source.trace);
        let mut window = self.frame.window;
        if self.frame.axis == Axis::TrueTime {
            // Anything recorded after the current time is not part of this picture.
            window.to = window.to.min(trace.now().0 as f64);
        }
        let all = index.count_messages(trace, window);
        let coarse = all.div_ceil(MAX_CANDIDATES).next_power_of_two();
        let (mut whole, mut half) = (Vec::new(), Vec::new());
        let is_left_out = |message: MessageId| trace.sent(message).is_some_and(|sent| self.is_hidden(sent));
        for message in index.messages(trace, window, coarse).filter(|message| !is_left_out(*message)) {
            match self.ends_in_sight(message) {
                Some(true) => whole.push(message),
                Some(false) => half.push(message),
                None => {}
            }
        }
        let fine = whole.len().div_ceil(MAX_ARROWS).next_power_of_two();
        let looked_at = whole.len() + half.len();
        // If every lane is visible, so is every message, and the count is exact despite sampling.
        let is_every = self.is_outside() && self.rows.len() == trace.nodes();
        let counts = &mut self.picture.counts;
        (counts.messages, counts.is_about) = match coarse {
            1 => (looked_at, false),
            _ if is_every => (all, false),
            _ => (looked_at * coarse, true),
        };
        counts.one_of = coarse * fine;
        // Sample pseudo-randomly, to avoid aliasing with periodic messages.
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
        self.omit_compressed(&mut drawn);
        for &message in &drawn {
            self.lay_message(message);
        }
    }

    /// Returns `Some(true)` if both ends of a message have a lane, `Some(false)` if only one has, and `None`
    /// if no part of the message is visible.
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

    /// Returns the messages to draw even though they are not in `drawn`, the sample taken when there are too
    /// many to draw. These are the selected, highlighted and in-flight messages.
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
        // Include in-flight messages, because the user can act on them.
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
        let is_filtered = |event| self.staging.filter.as_ref().is_some_and(|filter| filter.hides(event));
        for received in arrivals.filter(|&event| self.sees(event) && !is_filtered(event)).collect::<Vec<_>>()
        {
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
            // All messages to a hidden lane look the same, whatever their outcome.
            if !has_end {
                self.lay_leaving(message, sent);
            }
            return;
        }
        let under_way = self.source.copies_in_flight(message);
        let mut is_flying = false;
        for packet in under_way {
            // A resend of a message that the receiver already has gets an arrow only if it reaches the program.
            let is_needless = defended::resend_number(trace, message, packet.name.copy).is_some()
                && defended::acknowledged_copy(trace, message).is_some();
            if !is_needless {
                is_flying = true;
                self.lay_in_flight(sent, packet);
            }
        }
        if first.is_none() && !is_flying && trace.state(message) == MessageState::InFlight {
            self.lay_waiting(message, sent);
        }
    }

    /// Lays out the arrow that ends at the event `received`, even if messages are being sampled.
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
        // An imported log may omit the send event, but in a simulated run a missing send means a forged
        // message.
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
            (Some(from), Some(to))
                if let Some(known) = sent.filter(|_| partial::lacks_send(trace, message)) =>
            {
                self.lay_course(course(kind, Point::new(self.missing_send_x(known, to.x), from.y), to));
            }
            (Some(from), Some(to)) => self.lay_course(course(kind, from, to)),
            (None, Some(to)) if trace.is_with_outside(received) => {
                self.lay_course(course(ArrowKind::Outside, self.outside(received, to, -1.0), to));
            }
            (None, Some(to)) => {
                let away = self.stub_end(trace.sender(message), to, -STUB);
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

    /// Returns the position of a send that a log lacks: after the event `known`, and before both the next event on
    /// that lane and the arrival at `arrival_x`.
    fn missing_send_x(&self, known: EventId, arrival_x: f64) -> f64 {
        let (trace, x) = (self.source.trace, self.x(known));
        let next = self.source.causality.event_at(trace.node(known), trace.own_count(known) + 1);
        x.midpoint(next.map_or(arrival_x, |next| self.x(next).min(arrival_x)).max(x))
    }

    /// Lays out a short outgoing arrow for a message whose destination is not shown.
    fn lay_leaving(&mut self, message: MessageId, sent: EventId) {
        let Some(from) = self.point(sent) else { return };
        let (to, kind) = match self.source.trace.is_with_outside(sent) {
            true => (self.outside(sent, from, 1.0), ArrowKind::Outside),
            false => (self.stub_end(self.source.trace.receiver(message), from, STUB), ArrowKind::Stub),
        };
        self.lay_course(Course { message, copy: 0, kind, sent: Some(sent), received: None, from, to });
    }

    /// Returns the loose end of a stub, the short arrow for a message whose other end is not shown. The stub
    /// extends towards the lane of `other`, or to where that lane would be.
    fn stub_end(&self, other: lightcone_engine::base::NodeId, from: Point, by: f64) -> Point {
        let is_above = match self.y(other) {
            Some(y) => y < from.y,
            None => (other.index() as f64) < self.rows.iter().filter(|row| row.y < from.y).count() as f64,
        };
        // In a node's point of view, stubs are all that can be seen, so make them longer.
        let down = (self.frame.gap * 0.4).min(if self.is_outside() { STUB / 3.0 } else { STUB });
        Point::new(from.x + by / STUB * down * 0.35, from.y + if is_above { -down } else { down })
    }

    /// Returns the loose end of an arrow that enters or leaves the system at `event`. A negative `side` puts
    /// it before the event, and a positive one after. It is above the lane, except for the last lane, where
    /// it is below.
    fn outside(&self, event: EventId, at: Point, side: f64) -> Point {
        let node = self.source.trace.node(event);
        let is_last = self.rows.len() > 1 && self.rows.last().is_some_and(|row| row.node == node);
        let across = OUTSIDE.y.min(self.frame.gap * 0.45);
        // Avoid the lane names at the top of a vertical diagram, and the legend at the bottom of a horizontal
        // one.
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
        // The remaining hops are unknown here, but before the last hop there is at least one more.
        let ahead = if packet.is_last_hop { 1.0 } else { 0.7 };
        let (x, gone) = match self.frame.axis {
            Axis::TrueTime => {
                let (x, end) = (self.frame.x(now.0 as f64), self.frame.x(trace.at(sent).0 as f64 + whole));
                let start = self.departure_x(sent, packet.message, packet.name.copy);
                (x, (x - start) / (end - start).max(0.001))
            }
            Axis::Causal | Axis::Lamport | Axis::Wall => {
                (from.x + 24.0, now.since(trace.at(sent)).0 as f64 / whole.max(1.0))
            }
        };
        // Use a minimum length, so that the chip is clear of the send event from the start.
        let is_new = self.staging.separates_new_flights && now == trace.at(sent);
        let min = if is_new { 0.3 } else { (26.0 / (y - from.y).abs()).min(0.3) };
        let (kind, share) = match (lost, packet.held_by) {
            (Some(_), _) => (ArrowKind::Lost, 1.0 - min),
            (_, Some(_)) => (ArrowKind::InFlight, min),
            _ => (ArrowKind::InFlight, (gone * ahead).clamp(min, 0.94)),
        };
        let to = match kind {
            ArrowKind::InFlight if self.staging.is_held => {
                self.held_tip(packet, Point::new(x.max(from.x), from.y), y)
            }
            _ => Point::new(x.max(from.x), from.y + (y - from.y) * share),
        };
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
        let copy = defended::acknowledged_copy(trace, message).unwrap_or(0);
        self.lay_course(Course { message, copy, kind, sent: Some(sent), received: None, from, to });
    }

    /// Clips an arrow to the picture, and adds it if any part is visible.
    pub(crate) fn lay_course(&mut self, course: Course) {
        let is_complete = course.sent.is_some() && course.received.is_some();
        let is_to_itself = is_complete && course.from.y == course.to.y;
        let via = is_to_itself.then(|| {
            Point::new((course.from.x + course.to.x) / 2.0, course.from.y - (self.frame.gap * 0.4).min(18.0))
        });
        let bar = self.waiting_bar(&course);
        let (mut from, mut to) = (bar.map_or(course.from, |bar| bar.departure), course.to);
        if let (true, Some(first), Some(last)) = (self.view.is_strip, self.rows.first(), self.rows.last()) {
            // A strip has almost no margin for arrows that leave its outer lanes.
            let (top, bottom) = (first.y.min(8.0), last.y.max(self.frame.height - 8.0));
            (from.y, to.y) = (from.y.min(bottom).max(top), to.y.min(bottom).max(top));
        }
        let length = from.distance(to);
        if via.is_none() && length > 0.0 {
            let (start, end) = match course.kind {
                ArrowKind::Arrived | ArrowKind::Corrupted | ArrowKind::Injected => (0.0, TIP_GAP),
                ArrowKind::Through => (0.0, TIP_GAP),
                ArrowKind::Stub | ArrowKind::Outside if course.received.is_some() => (0.0, TIP_GAP),
                ArrowKind::Stub
                | ArrowKind::Outside
                | ArrowKind::InFlight
                | ArrowKind::Waiting
                | ArrowKind::Lost => (0.0, 0.0),
            };
            to = to.toward(from, (end / length).min(0.45));
            from = from.toward(to, (start / length).min(0.45));
        }
        // An arrow to or from outside may extend past the lanes' ends, provided that its event is visible.
        let event = if course.received.is_some() { course.to } else { course.from };
        let is_whole = course.kind == ArrowKind::Outside && self.clip(event, event).is_some();
        let cut = if is_whole { Some((from, to, true)) } else { self.clip(from, to) };
        let Some((from, to, has_tip)) = cut else { return };
        let trace = self.source.trace;
        let is_selected = self.view.selection == Selection::Message(course.message);
        let tone = self.tone_of(&course);
        let name = self.message_name(course.message, &self.describe_outcome(&course));
        debug_assert!(course.message.index() < trace.messages());
        let marks = self.picture.waits.len();
        self.mark_waiting(&course, bar, (from, to));
        // The marks for a delay lie along the straight line.
        let bend = self.detour(&course, from, to).filter(|_| self.picture.waits.len() == marks);
        let to = match bend {
            Some(bend) if has_tip && is_complete => {
                course.to.toward(bend, TIP_GAP / course.to.distance(bend))
            }
            _ => to,
        };
        self.picture.arrows.push(Arrow {
            message: course.message,
            copy: course.copy,
            kind: course.kind,
            sent: course.sent,
            received: course.received,
            from,
            via: via.or(bend),
            to,
            has_tip,
            tone,
            is_selected,
            is_backward: false,
            is_suspect: false,
            is_reply: trace.is_reply(course.message),
            // The user's own words are not interpreted, and a bar would make the message look blocked.
            is_refusal: !self.view.has_written_labels && chip::is_refusal(trace, course.message),
            is_overheard: course
                .received
                .is_some_and(|event| trace.node(event) != trace.receiver(course.message)),
            is_undeliverable: false,
            emphasis: self.emphasis(course.message, matches!(tone, Tone::Past | Tone::Future)),
            face: None,
            name,
        });
    }

    /// Returns an arrow's colour. A forged or corrupted message is red. While an event is selected, other
    /// messages are coloured as its past, its future or concurrent with it. With no selection, they have
    /// their own colours.
    fn tone_of(&self, course: &Course) -> Tone {
        let of = |event: Option<EventId>| event.and_then(|event| self.relation(event));
        match (of(course.sent), of(course.received)) {
            _ if matches!(course.kind, ArrowKind::Injected | ArrowKind::Corrupted) => Tone::Lost,
            (_, Some(Relation::Before | Relation::Same)) => Tone::Past,
            (Some(Relation::After | Relation::Same), _) => Tone::Future,
            _ if self.reach().is_some() => Tone::Concurrent,
            _ => self.conversation_tone(course.message),
        }
    }

    /// Returns a message's own colour, which related messages share. It is derived from the message's
    /// content, or else from the number in its label, or else from the node that made the request.
    pub(crate) fn conversation_tone(&self, message: MessageId) -> Tone {
        let is_attack = self.staging.engine.is_some_and(|engine| words::is_from_attacker(engine, message));
        let tone = if self.view.has_written_labels { chip::tone_of_content } else { chip::tone };
        let trace = self.source.trace;
        let tone = tone(trace, message, self.items.get(&message), is_attack);
        let ends = [trace.sender(message), trace.receiver(message)];
        match self.staging.coloured_nodes.iter().find(|node| ends.contains(node)) {
            // Attacks and rejections keep their colours.
            Some(node) if matches!(tone, Tone::Stage(_)) => Tone::conversation(node.0.into()),
            _ => tone,
        }
    }

    /// Describes the outcome of a message copy, such as received or lost.
    fn describe_outcome(&self, course: &Course) -> String {
        let trace = self.source.trace;
        let copy = match defended::resend_label(trace, course.message, course.copy) {
            Some(label) => format!("{label}, "),
            None if course.copy > 0 => format!("{} ", say!("arrow.of-copy", copy = course.copy)),
            None => String::new(),
        };
        let at = |event: EventId| match self.is_outside() {
            _ if !trace.has_time(event) => String::new(),
            true => format!(" {}", say!("arrow.at", time = words::moment(trace, trace.at(event)))),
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
            (ArrowKind::Waiting, _) if defended::waits_its_turn(trace, course.message) => {
                say!("arrow.waits-its-turn").to_owned()
            }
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

    /// Clips a line segment to the picture (Liang and Barsky 1984). Returns the visible segment and whether
    /// it includes the original end point.
    fn clip(&self, from: Point, to: Point) -> Option<(Point, Point, bool)> {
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
