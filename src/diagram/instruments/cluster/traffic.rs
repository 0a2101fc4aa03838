//! The messages of `cluster`, each at its share of the way along its pipe.

use lightcone_engine::base::{MessageId, NodeId};
use lightcone_engine::sim::{Item, MessageRef, NodeStatus, Outcome};
use lightcone_words::say;

use super::board::{Board, ON_FILL};
use super::detour::{self, Detour};
use crate::hit::Hit;
use crate::instruments::flight;
use crate::instruments::{Action, Input, Rect, Target};
use crate::is_left_out;
use crate::network::large::{Cargo, Packing};
use crate::shape::{Figure, Point, Style};
use crate::source::lost_at;
use crate::stage::chip;
use crate::stage::icons::arc;
use crate::theme::{Colour, Tone};

const MAX_MESSAGES: usize = 60;
/// Half the width of a chip's arrowhead, in radii.
const NOSE: f64 = 0.15;

/// The share of its way at which a message stops in front of a cut.
const BEFORE_WALL: f64 = 0.3;

/// The part of its way on which a message is drawn after a single turn.
const STEPPED: (f64, f64) = (0.15, 0.85);

/// A message on its pipe.
pub(super) struct Flight {
    pub message: MessageId,
    pub name: MessageRef,
    pub share: f64,
    pub is_lost: bool,
}

impl Flight {
    /// A message that stays in sight at its receiver.
    pub(super) const fn arrived(message: MessageId, name: MessageRef) -> Self {
        Self { message, name, share: 1.0, is_lost: false }
    }
}

/// The messages under way, and the lost ones: at a cut for as long as a flight takes, and by hand for good.
pub(super) fn flights(input: &Input<'_>) -> Vec<Flight> {
    let (trace, now) = (input.trace(), input.now());
    let sent_at = |message| {
        let sent = trace.sent(message).filter(|sent| !is_left_out(trace, &input.view.without, *sent))?;
        Some(trace.at(sent))
    };
    let packets = input.source.in_flight.iter().filter(|packet| lost_at(trace, packet, now).is_none());
    let under_way = packets.take(MAX_MESSAGES).filter_map(|packet| {
        let since = sent_at(packet.message)?;
        let share = now.since(since).0 as f64 / (trace.now() + packet.remaining).since(since).0.max(1) as f64;
        Some(Flight { message: packet.message, name: packet.name, share, is_lost: false })
    });
    let fates = trace.fates().rev().take(MAX_MESSAGES).filter(|fate| fate.outcome == Outcome::Lost);
    let lost = fates.filter_map(|fate| {
        let (name, topology) = (trace.message_ref(fate.message, fate.copy), input.source.topology?);
        let delay = topology.links[topology.link_between(name.from, name.to)?.index()].delay;
        let share = now.since(sent_at(fate.message)?).0 as f64 / delay.0.max(1) as f64;
        let is_by_hand = fate.effect == "dropped" && !has_fields(input);
        let is_lost = is_by_hand || share >= BEFORE_WALL;
        (is_by_hand || share < 1.0).then_some(Flight {
            message: fate.message,
            name,
            share: share.min(if is_by_hand { 0.5 } else { BEFORE_WALL }),
            is_lost,
        })
    });
    // At either end a message is inside its node, except after a single turn, whose caption tells of it.
    let (least, most) = if input.is_stepped { STEPPED } else { (0.0, 1.0) };
    let flights = under_way.chain(lost).map(|it| Flight { share: it.share.clamp(least, most), ..it });
    flights.filter(|flight| flight.share > 0.0 && flight.share < 1.0).collect()
}

/// Whether a message shows its fields when it is pointed at. Otherwise a tap loses it, and it stays in sight.
fn has_fields(input: &Input<'_>) -> bool {
    input.spec.option("fields").is_some()
}

/// Draws those between nodes on show, unless the receiver is down.
///
/// `look` gets a message's label without the number, and its chip. A cargo without a text is a heartbeat, or the reply to one.
pub(super) fn draw(board: &mut Board<'_>, flights: &[Flight], look: impl Fn(&str, &Item) -> Cargo) {
    let (input, cards) = (board.input, board.cards());
    let (trace, font) = (input.trace(), if input.is_narrow() { board.small() } else { board.font() });
    let status = |node| cards.iter().find(|card| card.node == node).map(|card| card.status);
    board.pen.class("cluster-message");
    let mut fixed: Vec<Rect> = board.pen.written().collect();
    // Lost and arrived ones lie still, and so the others can go round them.
    let (lost, flying): (Vec<_>, Vec<_>) = flights.iter().partition(|it| it.is_lost || it.share == 1.0);
    let (mut pointed, aside) = (None, if board.is_ring { 4.5 } else { 2.0 });
    for &Flight { message, name, share, is_lost } in lost.into_iter().chain(flying) {
        // On seated nodes a tap on a lost message is the way back from a miss.
        let stays = is_lost && input.spec.option("seats").is_some();
        let is_shown =
            status(name.from).and(status(name.to)).is_some_and(|it| stays || it != NodeStatus::Down);
        let Some(sent) = trace.sent(message).filter(|_| is_shown) else { continue };
        let chip = input.engine.and_then(|engine| engine.chip(message, trace.payload(message)));
        let cargo =
            look(trace.label_word(sent), &chip.unwrap_or_else(|| Item::new(trace.spoken_label(sent))));
        if cargo.text.is_empty() && (is_lost || !board.shows("hearts")) {
            continue;
        }
        let meets_other =
            flights.iter().any(|other| (other.name.to, other.name.from) == (name.from, name.to));
        let lane = match meets_other {
            true if name.from < name.to => -aside,
            true => aside,
            false => 0.0,
        };
        let (pipe, extent) = (board.way(name.from, name.to), cargo.extent(font));
        let way = pipe.hubs.0.direction(pipe.hubs.1);
        // One that has arrived stands clear of its receiver's disc, and of the tag above that.
        let tag = if way.y > 0.7 { 0.65 } else { 0.0 };
        let back = (1.1 + tag) * board.radius + (way.x.abs() * extent.0 + way.y.abs() * extent.1) / 2.0;
        let docked = (share == 1.0).then(|| pipe.hubs.1.moved(-back * way.x, -back * way.y));
        let beside = |share, aside: f64| {
            let at = docked.unwrap_or_else(|| pipe.spot(name.from, share, extent, lane));
            let at = at.moved(-way.y * aside, way.x * aside);
            at.inside((extent.0 + 4.0, extent.1 + 4.0), (input.view.width, input.view.height))
        };
        // Raft's seats leave the pipes free.
        let detour = board.amid.first().map_or(Detour::none(), |_| {
            let others = cards.iter().map(|card| card.node).filter(|it| ![name.from, name.to].contains(it));
            let disc = |node: NodeId| detour::disc(board.beside(node, 0.0, 0.0), board.radius);
            let obstacles: Vec<Rect> = others.flat_map(disc).chain(fixed.iter().copied()).collect();
            // A batch has a second chip behind its first.
            let more = if cargo.packing == Packing::Batch { 0.6 * font.size() } else { 0.0 };
            let reach = reach(
                (extent.0 + more, extent.1 + more),
                (is_lost || share == 1.0).then(|| 0.65 * font.size()),
                way,
                NOSE * board.radius,
            );
            let area = |share, aside| {
                let at = beside(share, aside);
                Rect { x: at.x + reach.x, y: at.y + reach.y, ..reach }
            };
            Detour::plan(area, board.radius / 18.0, &obstacles)
        });
        let spot = |share| beside(share, detour.aside(share));
        let (at, hit) = (spot(share), Some(Hit::Message(message, name.copy)));
        let area = Rect::around(at, extent);
        if is_lost {
            fixed.push(area);
            let figure = Cargo::plain(&cargo.text, Packing::Reply, Tone::Lost).lost(at, font);
            board.pen.figure(Figure { hit, ..figure });
        } else if share == 1.0 {
            fixed.push(area);
            board.pen.figure(Figure { hit, ..cargo.figure(at, font, -1.0) });
            tick(board, Point::new(area.right(), area.y), 0.42 * font.size());
            continue;
        } else {
            // Only in a still picture, where no detour can jump.
            fixed.extend(input.view.speaks.then_some(area));
            board.pen.figure(cargo.trail(share, font, spot));
            match (cargo.text.is_empty(), cargo.packing) {
                (true, Packing::Reply) => board.pen.circle(at, 0.13 * board.radius, chip::hollow(cargo.tone)),
                (true, _) => heart(board, at),
                _ => {
                    board.pen.figure(Figure { hit, ..cargo.figure(at, font, -1.0) });
                    nose(board, area, way, cargo.tone);
                }
            }
        }
        if has_fields(input) {
            let Some(flight) = flight::Flight::read(input, message).filter(|_| !is_lost) else { continue };
            let target = flight.target(input, name, area);
            if board.targets.iter().all(|other| other.action != target.action) {
                board.targets.push(target);
                if flight.is_pointed(input, name) {
                    pointed = Some((board.targets.len(), flight, name, area));
                }
            }
        } else if input.is_network && input.taps.is_empty() && !cargo.text.is_empty() {
            let (from, to) = (trace.shown_name(name.from), trace.shown_name(name.to));
            let spoken = say!("logs.message", what = cargo.text, from, to);
            let spoken = if is_lost { say!("votes.lost", vote = spoken) } else { spoken };
            board.targets.push(Target { action: Action::Lose(name), name: spoken, area });
        }
    }
    if let Some((place, flight, name, area)) = pointed
        && let Some(button) = flight.fields(&mut board.pen, input, name, area)
    {
        board.targets.insert(place, button);
    }
}

/// The box round a chip at the origin, with its cross or tick of this radius or else its arrowhead, and a margin.
fn reach((width, height): (f64, f64), cross: Option<f64>, way: Point, nose: f64) -> Rect {
    let (x, y) = (width / 2.0, height / 2.0);
    let ahead = (x / way.x.abs().max(0.01)).min(y / way.y.abs().max(0.01)) + 2.2 * nose;
    let far = cross.map_or(Point::new(ahead * way.x, ahead * way.y), |it| Point::new(x + it, -y - it));
    let (left, top) = (far.x.min(-x) - 2.0, far.y.min(-y) - 2.0);
    Rect::new(left, top, far.x.max(x) + 2.0 - left, far.y.max(y) + 2.0 - top)
}

/// An arrowhead ahead of a chip, which tells its direction in a still picture.
fn nose(board: &mut Board<'_>, chip: Rect, way: Point, tone: Tone) {
    let size = NOSE * board.radius;
    let edge = (chip.width / way.x.abs().max(0.01)).min(chip.height / way.y.abs().max(0.01)) / 2.0;
    let corner = |(ahead, aside): (f64, f64)| {
        let (ahead, aside) = (edge + ahead * size, aside * size);
        chip.middle().moved(ahead * way.x - aside * way.y, ahead * way.y + aside * way.x)
    };
    board.pen.path([(0.7, -1.0), (2.2, 0.0), (0.7, 1.0)].map(corner).into(), Style::fill(tone));
}

/// The sign of a message that has arrived.
fn tick(board: &mut Board<'_>, at: Point, radius: f64) {
    let points = [(-0.5, 0.0), (-0.1, 0.4), (0.5, -0.35)].map(|(x, y)| at.moved(radius * x, radius * y));
    board.pen.circle(at, radius, Style::fill(Tone::Ink));
    board.pen.path(points.into(), Style::line(Tone::Panel, 0.25 * radius).round());
}

fn heart(board: &mut Board<'_>, at: Point) {
    let size = 0.18 * board.radius;
    let lobes = [arc((-1.0, -0.7), (1.0, 1.0), 0.78, 2.0), arc((1.0, -0.7), (1.0, 1.0), 1.0, 2.22)];
    let outline = lobes.into_iter().flatten().chain([(0.0, 1.8)]).map(|(x, y)| at.moved(size * x, size * y));
    board.pen.path(outline.collect(), Style::fill(Tone::Stage(Colour::Pink)).edged(ON_FILL, 1.5));
}
