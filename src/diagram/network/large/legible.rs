//! Keeps the texts of a dressed world whole. All steps off the nodes' names; another text goes while it is covered, since
//! half of 15 would read as 5. A message without its words is a dot.

use crate::draw::move_by;
use crate::network::Sheet;
use crate::shape::{Figure, Rect, Shape, Style};
use crate::stage::card;
use crate::stage::chip::filled;

/// How far a figure steps aside at most, in pixels.
const MAX_STEP: u32 = 40;
/// The radius of a message that is a dot.
const DOT: f64 = 4.5;

impl Sheet<'_> {
    /// All figures must be laid.
    pub(super) fn keep_legible(&mut self) {
        let (cards, room) = (Vec::from_iter(self.cards.iter().map(card::figure)), self.room());
        let names = Vec::from_iter(cards.iter().flat_map(texts));
        let mut above: Vec<Rect> = Vec::new();
        for figure in self.layers.above_nodes.iter_mut().rev() {
            step_off(figure, &names, room);
            let words = texts(figure).next().filter(|_| figure.class == "chip");
            if let Some(words) = words.filter(|words| above.iter().any(|it| it.overlaps(*words))) {
                let dot = Figure { hit: figure.hit, ..Figure::new("dot", figure.kind, figure.tone) };
                let disc = Shape::Circle { at: words.middle(), radius: DOT };
                self.layers.below_nodes.push(dot.with(disc, filled(figure.tone)));
                figure.shapes.clear();
            }
            clear_covered(figure, &mut above);
        }
        self.layers.above_nodes.retain(|figure| !figure.shapes.is_empty());
        above.extend(cards.iter().flat_map(boxes));
        for figure in self.layers.below_nodes.iter_mut().rev() {
            clear_covered(figure, &mut above);
        }
        // The dotted line of a fall would strike a text through.
        let written = Vec::from_iter(self.layers.below_nodes.iter().flat_map(texts).chain(names));
        self.layers.below_nodes.retain(|figure| match figure.shapes[..] {
            [(Shape::Line(from, to), _)] if figure.class == "trail" => {
                written.iter().all(|text| text.crossing(from, to).is_none())
            }
            _ => true,
        });
    }
}

/// Moves a figure the shortest way off these names that keeps it in the picture.
fn step_off(figure: &mut Figure, names: &[Rect], room: (f64, f64)) {
    let own = Vec::from_iter(boxes(figure));
    let Some(whole) = own.iter().copied().reduce(Rect::joined) else { return };
    let is_clear = |&(x, y): &(f64, f64)| {
        let middle = whole.middle().moved(x, y);
        let inside = middle.inside((whole.width, whole.height), room);
        let covers =
            |it: &Rect| names.iter().any(|name| name.overlaps(Rect { x: it.x + x, y: it.y + y, ..*it }));
        (x == 0.0 || inside.x == middle.x) && (y == 0.0 || inside.y == middle.y) && !own.iter().any(covers)
    };
    let mut steps =
        (0..=MAX_STEP).map(f64::from).flat_map(|by| [(0.0, -by), (by, 0.0), (-by, 0.0), (0.0, by)]);
    if let Some((x, y)) = steps.find(is_clear) {
        figure.shapes.iter_mut().for_each(|(shape, _)| move_by(shape, x, y));
    }
}

/// Removes a figure's texts that lie below these boxes, and a tag altogether. Then adds its own boxes.
fn clear_covered(figure: &mut Figure, above: &mut Vec<Rect>) {
    let is_covered = |(shape, _): &(Shape, Style)| {
        Rect::of_text(shape).is_some_and(|text| above.iter().any(|it| it.overlaps(text)))
    };
    if matches!(figure.class, "callout" | "label") && figure.shapes.iter().any(is_covered) {
        figure.shapes.clear();
    }
    figure.shapes.retain(|shape| !is_covered(shape));
    above.extend(boxes(figure));
}

fn texts(figure: &Figure) -> impl Iterator<Item = Rect> {
    figure.shapes.iter().filter_map(|(shape, _)| Rect::of_text(shape))
}

/// The boxes of a figure's opaque areas and texts.
pub(super) fn boxes(figure: &Figure) -> impl Iterator<Item = Rect> {
    let opaque = figure.shapes.iter().filter(|(_, style)| style.fill.is_some() && style.opacity > 0.5);
    opaque.filter_map(|(shape, _)| match *shape {
        Shape::Rect { at, width, height, .. } => Some(Rect::new(at.x, at.y, width, height)),
        Shape::Circle { at, radius } => Some(Rect::around(at, (2.0 * radius, 2.0 * radius))),
        Shape::Path { ref points, .. } => Rect::bounding(points),
        _ => Rect::of_text(shape),
    })
}
