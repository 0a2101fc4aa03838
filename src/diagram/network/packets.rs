//! Lays out messages in the World view: chips for those in flight, and crosses for those that were lost.

use std::collections::BTreeSet;

use lightcone_engine::base::{Duration, EventId, LinkId, MessageId, NodeId, TrueTime};
use lightcone_engine::sim::{EventKind, FateEntry, InFlight};
use lightcone_words::say;

use super::picture::Chip;
use super::{EndMark, NetworkBuilder, PacketMark};
use crate::kit::chip;
use crate::kit::label_placement::LabelPlacer;
use crate::look::is_left_out;
use crate::shape::{Anchor, Font, Hit, Point, Rect};
use crate::theme::Tone;
use crate::view::Selection;
use crate::words;

/// Maximum number of packets drawn.
pub(super) const MAX_PACKETS: usize = 400;
/// Maximum number of in-flight packets that get labels. With more, all are drawn as dots.
pub(super) const MAX_CHIPS: usize = 30;
/// Maximum width of a message's label, in pixels.
const MAX_CHIP_WIDTH: f64 = 140.0;
/// Number of simulation steps for which the marker of a lost message stays visible.
const LOSS_MARKER_STEPS: u64 = 8;
/// Maximum number of lost messages that get a text label.
pub(super) const MAX_LOSS_LABELS: usize = 3;
/// Distance between a partition wall and the marks of the messages that it blocked, in pixels.
const BEFORE_WALL: f64 = 20.0;

impl<'a> NetworkBuilder<'a> {
    pub(super) fn is_shown(&self, message: MessageId) -> bool {
        let trace = self.source.trace;
        !trace.sent(message).is_some_and(|sent| is_left_out(trace, &self.view.without, sent))
            && [trace.sender(message), trace.receiver(message)]
                .iter()
                .all(|end| !self.view.absent.contains(end))
    }

    pub(super) fn ends_of(&self, link: Option<LinkId>) -> Option<(NodeId, NodeId)> {
        self.source.topology.links.get(link?.index()).map(|link| (link.from, link.to))
    }

    pub(super) fn lay_packets(&mut self) {
        // No node can observe messages in flight.
        if !self.is_outside() {
            return;
        }
        let all: Vec<&InFlight> =
            self.source.in_flight.iter().filter(|it| self.is_shown(it.message)).collect();
        // Chips avoid only each other, so that other labels do not jump as a chip passes.
        let mut chips = LabelPlacer::new(self.view.width, self.view.height);
        for packet in all.iter().take(MAX_PACKETS) {
            self.lay_packet(packet, (all.len() <= MAX_CHIPS).then_some(&mut chips));
        }
        self.count_undrawn(all.len());
    }

    /// Adds a note with the number of packets omitted, if `packets` exceeds `MAX_PACKETS`.
    pub(super) fn count_undrawn(&mut self, packets: usize) {
        if packets > MAX_PACKETS {
            let text = match packets - MAX_PACKETS {
                1 => say!("topology.one-more-packet").to_owned(),
                count => say!("topology.more-packets", count),
            };
            let corner = Point::new(self.view.width - 10.0, self.view.height - 8.0);
            self.write(&text, Font::Small, Tone::Dim, &[(corner, Anchor::End)]);
        }
    }

    /// Lays out a packet as a label on or beside its link, or as a dot if there is no space.
    fn lay_packet(&mut self, packet: &InFlight, chips: Option<&mut LabelPlacer>) {
        let key = (packet.message, packet.name.copy);
        let (from, to) = self.ends_of(packet.link).unwrap_or((packet.name.from, packet.name.from));
        let mut at = self.plan.along(from, to, f64::from(packet.progress) / 1_000.0);
        if from == to {
            // The packet is still waiting at its sender.
            at.y += self.plan.extent(from).1 / 2.0;
        }
        let mut chip = self.chip(packet.message);
        let extent = chip.font.extent(&chip.text);
        for end in [from, to].into_iter().filter(|_| from != to) {
            at = self.off_card(end, at, extent);
        }
        let (a, b) = (self.plan.point(from), self.plan.point(to));
        let is_steep = (b.y - a.y).abs() > 2.0 * (b.x - a.x).abs();
        let beside = |nth: f64| match is_steep {
            true => Point::new(at.x + nth * (extent.0 + 6.0), at.y),
            false => Point::new(at.x, at.y + nth * (extent.1 + 3.0)),
        };
        let free = chips.and_then(|chips| {
            let mut places = [0.0, -1.0, 1.0, -2.0, 2.0].map(beside).into_iter();
            let free = places.find(|at| chips.has_room(Rect::around(*at, extent)))?;
            chips.fill(Rect::around(free, extent));
            Some(free)
        });
        if free.is_none() {
            chip.text.clear();
        }
        self.picture.extents.insert(key, chip.font.extent(&chip.text));
        self.picture.chips.insert(key, chip);
        self.picture.packets.push(self.packet_mark(key, (from, to), packet.remaining, free.unwrap_or(at)));
    }

    /// Moves a message label centred on `at` straight away from a node's card until they no longer overlap.
    /// Returns the new centre.
    fn off_card(&self, node: NodeId, at: Point, (width, height): (f64, f64)) -> Point {
        let (middle, card) = (self.plan.middle(node), self.plan.extent(node));
        let (x, y) = ((at.x - middle.x).abs(), (at.y - middle.y).abs());
        let out = (x / f64::midpoint(width, card.0)).max(y / f64::midpoint(height, card.1));
        let is_on_card = self.plan.card(node).is_some() && (0.1..1.0).contains(&out);
        if is_on_card { middle.toward(at, 1.0 / out) } else { at }
    }

    pub(super) fn packet_mark(
        &self,
        (message, copy): (MessageId, u16),
        (from, to): (NodeId, NodeId),
        remaining: Duration,
        at: Point,
    ) -> PacketMark {
        let trace = self.source.trace;
        let copied = words::which_copy(trace, message, copy);
        let name = say!(
            "topology.packet-name",
            message = words::message(trace, message),
            copied,
            from = trace.shown_name(from),
            to = trace.shown_name(to),
            left = words::rough(remaining)
        );
        let is_selected = self.view.selection == Selection::Message(message);
        PacketMark { hit: Hit::Message(message, copy), at, is_copy: copy > 0, is_selected, name }
    }

    pub(super) fn chip(&self, message: MessageId) -> Chip {
        let (trace, engine) = (self.source.trace, self.staging.engine);
        let sent = trace.sent(message);
        let item = engine.and_then(|engine| engine.chip(message, trace.payload(message)));
        let is_attack = engine.is_some_and(|engine| words::is_from_attacker(engine, message));
        let tone = chip::tone(trace, message, item.as_ref(), is_attack);
        let text = item.map(|item| item.text).or_else(|| sent.map(|sent| trace.spoken_label(sent)));
        let font = if trace.is_reply(message) { Font::Reply } else { Font::Chip };
        Chip { text: font.truncate(&text.unwrap_or_default(), MAX_CHIP_WIDTH), font, tone }
    }

    /// Marks the messages that have just arrived, and the latest loss on each link with its reason.
    pub(super) fn lay_ends(&mut self) {
        if !self.is_outside() {
            return;
        }
        self.lay_arrivals();
        for (index, (entry, way)) in self.last_losses().into_iter().enumerate() {
            self.lay_loss(&entry, way, index < MAX_LOSS_LABELS);
        }
    }

    pub(super) fn lay_arrivals(&mut self) {
        let trace = self.source.trace;
        let is_now = |event: &EventId| trace.at(*event) == self.at;
        let received = trace.events().rev().take_while(is_now).take(MAX_PACKETS);
        let arrived = received.filter(|event| trace.kind(*event) == EventKind::Receive).filter_map(|event| {
            Some(EndMark {
                message: trace.message(event)?,
                at: self.plan.point(trace.node(event)),
                is_lost: false,
            })
        });
        self.picture.ends = arrived.collect();
    }

    /// Returns the most recent message loss on each link, with the link's endpoints, newest first. Only the
    /// last `LOSS_MARKER_STEPS` simulation steps are searched, unless the run is short.
    pub(super) fn last_losses(&self) -> Vec<(FateEntry<'a>, (NodeId, NodeId))> {
        let trace = self.source.trace;
        let first =
            trace.turns().checked_sub(LOSS_MARKER_STEPS).filter(|turn| *turn > 0 && !self.keeps_evidence());
        let since = first.map_or(TrueTime::ZERO, |turn| trace.turn_at(turn));
        let recent = trace.fates().rev().take_while(|entry| entry.at >= since).take(MAX_PACKETS);
        let (mut marked, mut losses) = (BTreeSet::new(), Vec::new());
        for entry in recent.filter(|entry| crate::defended::is_drawn(trace, entry)) {
            let way = self
                .ends_of(entry.link)
                .unwrap_or((trace.sender(entry.message), trace.receiver(entry.message)));
            if self.is_shown(entry.message) && marked.insert(way) {
                losses.push((entry, way));
            }
        }
        losses
    }

    fn lay_loss(&mut self, entry: &FateEntry<'_>, (from, to): (NodeId, NodeId), has_label: bool) {
        let (a, b) = (self.plan.point(from), self.plan.point(to));
        let at = match self.walls.iter().find_map(|wall| wall.crossing(a, b)) {
            Some(share) => a.toward(b, share - BEFORE_WALL / a.distance(b)),
            None if entry.fault == "crash" => self.plan.along(from, to, 1.0),
            None => self.plan.along(from, to, 0.42),
        };
        let (why, chip) = (words::loss(self.source.faults, entry), self.chip(entry.message));
        self.field.block(at, 10.0);
        if has_label {
            let places = [
                (15.0, 4.5, Anchor::Start),
                (-15.0, 4.5, Anchor::End),
                (0.0, 28.0, Anchor::Middle),
                (0.0, -18.0, Anchor::Middle),
            ];
            let places = places.map(|(x, y, anchor)| (Point::new(at.x + x, at.y + y), anchor));
            let short = say!("topology.chip-lost", chip = chip.text);
            // If every label would cover a link, the cross alone is enough.
            for text in [format!("“{}” {why}", chip.text), short, say!("arrow.lost").to_owned()] {
                if self.write(&text, Font::Tag, Tone::Lost, &self.clear_positions(&text, Font::Tag, &places))
                {
                    break;
                }
            }
        }
        let name = format!("{}; {why}", words::message(self.source.trace, entry.message));
        self.picture.losses.insert(entry.message, (entry.copy, name));
        self.picture.ends.push(EndMark { message: entry.message, at, is_lost: true });
    }
}
