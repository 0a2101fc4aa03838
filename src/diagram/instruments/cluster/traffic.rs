//! The messages of `cluster`, each at its share of the way along its pipe.

use lightcone_engine::base::MessageId;
use lightcone_engine::sim::{Item, MessageRef, Outcome};
use lightcone_words::say;

use super::board::{Board, ON_FILL, Paint};
use crate::instruments::{Action, Input, Rect, Target};
use crate::is_left_out;
use crate::shape::{Point, Style};
use crate::source::lost_at;
use crate::stage::icons::arc;
use crate::theme::{Colour, Tone};

const MAX_MESSAGES: usize = 60;

/// How a protocol shows a message.
pub(super) enum Look {
    Chip(String, Paint, Tone),
    Heart,
}

/// A message on its pipe.
pub(super) struct Flight {
    message: MessageId,
    pub name: MessageRef,
    share: f64,
    is_lost: bool,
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
        let is_by_hand = fate.effect == "dropped";
        let is_lost = is_by_hand || share >= 0.5;
        (is_by_hand || share < 1.0).then_some(Flight {
            message: fate.message,
            name,
            share: share.min(0.5),
            is_lost,
        })
    });
    // At either end a message is inside its node.
    under_way.chain(lost).filter(|flight| flight.share > 0.0 && flight.share < 1.0).collect()
}

/// Draws them. `look` gets a message's label without its number, and its chip.
pub(super) fn draw(board: &mut Board<'_>, flights: &[Flight], look: fn(&str, Item) -> Look) {
    let (input, cards) = (board.input, board.cards());
    let trace = input.trace();
    board.pen.class("cluster-message");
    for &Flight { message, name, share, is_lost } in flights {
        let is_shown = [name.from, name.to].iter().all(|node| cards.iter().any(|card| card.node == *node));
        let Some(sent) = trace.sent(message).filter(|_| is_shown) else { continue };
        let (from, to) = (board.seats[name.from.index()], board.seats[name.to.index()]);
        let (way, rim) = (from.direction(to), (board.radius / from.distance(to)).min(0.5));
        let meets_other =
            flights.iter().any(|other| (other.name.to, other.name.from) == (name.from, name.to));
        let aside = if meets_other { 0.35 * board.radius } else { 0.0 };
        let at = from.toward(to, rim + (1.0 - 2.0 * rim) * share).moved(-aside * way.y, aside * way.x);
        let chip = input.engine.and_then(|engine| engine.chip(message, trace.payload(message)));
        let chip = chip.unwrap_or_else(|| Item::new(trace.spoken_label(sent)));
        let Look::Chip(what, paint, tone) = look(trace.label_word(sent), chip) else {
            if !is_lost && board.shows("hearts") {
                heart(board, at);
            }
            continue;
        };
        let (paint, tone) = if is_lost { (Paint::Dashed, Tone::Lost) } else { (paint, tone) };
        let area = board.tag(at, &what, board.font(), paint, tone);
        if is_lost {
            board.cross(at, 0.2);
        } else {
            nose(board, area, way, tone);
        }
        if input.is_network && input.taps.is_empty() {
            let (from, to) = (trace.shown_name(name.from), trace.shown_name(name.to));
            let spoken = say!("logs.message", what, from, to);
            let spoken = if is_lost { say!("votes.lost", vote = spoken) } else { spoken };
            board.targets.push(Target { action: Action::Lose(name), name: spoken, area });
        }
    }
}

/// An arrowhead ahead of a chip, which tells its direction in a still picture.
fn nose(board: &mut Board<'_>, chip: Rect, way: Point, tone: Tone) {
    let size = 0.15 * board.radius;
    let edge = (chip.width / way.x.abs().max(0.01)).min(chip.height / way.y.abs().max(0.01)) / 2.0;
    let corner = |(ahead, aside): (f64, f64)| {
        let (ahead, aside) = (edge + ahead * size, aside * size);
        chip.middle().moved(ahead * way.x - aside * way.y, ahead * way.y + aside * way.x)
    };
    board.pen.path([(0.7, -1.0), (2.2, 0.0), (0.7, 1.0)].map(corner).into(), Style::fill(tone));
}

fn heart(board: &mut Board<'_>, at: Point) {
    let size = 0.18 * board.radius;
    let lobes = [arc((-1.0, -0.7), (1.0, 1.0), 0.78, 2.0), arc((1.0, -0.7), (1.0, 1.0), 1.0, 2.22)];
    let outline = lobes.into_iter().flatten().chain([(0.0, 1.8)]).map(|(x, y)| at.moved(size * x, size * y));
    board.pen.path(outline.collect(), Style::fill(Tone::Stage(Colour::Pink)).edged(ON_FILL, 1.5));
}
