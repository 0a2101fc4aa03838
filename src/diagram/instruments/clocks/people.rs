//! Draws the lanes of two people between two clock rulers, and the messages that lead from the first event to
//! the second.

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::NodeCard;

use super::super::pen::Pen;
use super::super::{Input, Rect};
use super::marks::{self, Mark};
use super::ruler::{Ruler, Scale};
use super::settings::Settings;
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::Tone;

/// Returns the two nodes that represent people, whose timelines are drawn between the two clocks. Returns
/// `None` unless exactly two such nodes have no clock shown. Also returns `None` if another display option
/// needs that space.
pub(super) fn find<'a>(input: &'a Input<'a>, settings: &Settings) -> Option<[&'a NodeCard; 2]> {
    let has_room = ["carried", "lost", "monotonic"].iter().all(|option| input.spec.option(option).is_none());
    (has_room && settings.nodes.len() == 2).then_some(())?;
    let is_person = |card: &&NodeCard| card.icon.has_face() && !settings.nodes.contains(&card.node);
    input.cards.iter().filter(is_person).collect::<Vec<_>>().try_into().ok()
}

pub(super) fn draw(
    pen: &mut Pen,
    input: &Input<'_>,
    (scale, rulers): (&Scale, &[Ruler]),
    people: [&NodeCard; 2],
    marks: &[Mark],
) {
    let (trace, [upper, lower]) = (input.trace(), rulers) else { return };
    let (nodes, gap) =
        ([upper.node, people[0].node, people[1].node, lower.node], (lower.y(1.0) - upper.y(1.0)) / 3.0);
    let y = |place: usize| upper.y(1.0) + gap * place as f64;
    let height = |node: NodeId| nodes.iter().position(|own| *own == node).map(y);
    for (nth, card) in people.into_iter().enumerate() {
        draw_lane(pen, scale, card, y(nth + 1), gap);
    }
    pen.class("news");
    for message in trace.message_ids() {
        let Some(sent) = trace.sent(message) else { continue };
        let (at, arrival) = (trace.at(sent).0 as f64, trace.first_arrival(message));
        let is_shown = scale.contains(at) && marks.get(1).is_none_or(|second| sent < second.event);
        let ends = height(trace.sender(message)).zip(height(trace.receiver(message)));
        let Some((from, to)) = ends.filter(|_| is_shown && trace.at(sent) < input.now()) else { continue };
        let ruler = rulers.iter().position(|ruler| ruler.node == trace.receiver(message));
        let tone = ruler.map_or(Tone::Ink, |place| Tone::conversation(place as u32 + 1));
        let style = Style::line(tone, scale.wide_or_narrow(3.0, 1.6));
        let (start, end) = (Point::new(scale.x(at), from), |at| Point::new(scale.x_within(at), to));
        let Some(tip) = arrival.map(|event| end(trace.at(event).0 as f64)) else {
            marks::draw_flight(pen, input, message, (start, &end), style);
            continue;
        };
        pen.arrow(start, tip, style);
        // A message to a ruler is labelled at its event instead.
        let (text, font) = (trace.spoken_label(sent), scale.wide_or_narrow(Font::Title, Font::Small));
        let area = Rect::new(tip.x + 6.0, from.midpoint(to) - 6.0, font.width(&text), 12.0);
        if ruler.is_none() && area.right() <= scale.right && !pen.overlaps_text(area) {
            pen.text(area.middle(), &text, font, tone, Anchor::Middle);
        }
    }
}

fn draw_lane(pen: &mut Pen, scale: &Scale, card: &NodeCard, y: f64, gap: f64) {
    let (font, x) = scale.wide_or_narrow((Font::Title, 58.0), (Font::Bold, scale.left));
    let name = font.truncate(&card.name, 56.0);
    pen.class("person");
    if !scale.is_narrow {
        pen.icon(card.icon, Point::new(32.0, y), (0.8 * gap).clamp(1.0, 44.0));
    }
    let start = Point::new(scale.left.max(x + font.width(&name) + 5.0), y);
    pen.line(start, Point::new(scale.right, y), Style::line(Tone::Lane, 1.5));
    pen.text(Point::new(x, y), &name, font, Tone::Ink, Anchor::Start);
}
