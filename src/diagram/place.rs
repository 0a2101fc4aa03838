//! Finds room for labels. A `Field` holds what is in a picture: solids forbid a place, and arrows make it dear.
//!
//! Callers list the places to try, and decide what becomes of a label without a clean one. All is in pixels of the screen.

mod badges;
mod leaders;

pub use self::badges::add_badges;
pub(crate) use self::badges::{BADGE, add_clear_badges, badge};
use crate::hit::{Hit, to_segment};
use crate::shape::{Anchor, Drawing, Font, Point, Rect, Shape};

/// The cost of a place at which a label misleads. Lesser costs only rank clean places.
pub(crate) const FLAW: f64 = 200.0;
/// The cost of a place that is only a little nearer to its own arrow than to another. A short leader is better.
pub(crate) const DOUBT: f64 = 150.0;
/// The cost of hiding nearly all of one's own arrow, and the length that should stay in sight.
const HIDDEN: (f64, f64) = (40.0, 22.0);
/// How far from its arrow a label may stand, and how much farther it keeps from the others.
const MAX_OFF: f64 = 10.5;
const MARGIN: f64 = 3.0;
/// The height of a row of the index: about that of a label, so that each touches one or two.
const ROW: f64 = 20.0;
/// How much room is left beside a label.
const ROOM: f64 = 2.0;

/// What a label should not cover.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Obstacle {
    /// An arrowhead.
    Head(Rect),
    /// A straight piece of an arrow, and its message.
    Arrow(Point, Point, Option<Hit>),
    /// Another line, and the cost of covering it.
    Line(Point, Point, f64),
    /// An area, the cost of covering it, and who may do so for nothing.
    Area(Rect, f64, Option<Hit>),
}

/// A label that looks for room.
#[derive(Clone, Copy, Default)]
pub(crate) struct Wish<'a> {
    pub size: (f64, f64),
    /// The message or event that it belongs to.
    pub owner: Option<Hit>,
    /// The arrows that it names. It may lie on them, and must be nearer to one of them than to any other.
    pub arrows: &'a [Hit],
    /// Whether it moves with its message, and so passes over arrows.
    pub is_passing: bool,
}

/// What is in a picture.
#[derive(Debug)]
pub(crate) struct Field {
    width: f64,
    height: f64,
    /// The solids, by how far down they are.
    rows: Vec<Vec<Rect>>,
    obstacles: Vec<Obstacle>,
}

impl Field {
    /// An empty picture of this size.
    pub(crate) fn new(width: f64, height: f64) -> Self {
        let rows = (height.clamp(0.0, 20_000.0) / ROW) as usize + 2;
        Self { width, height, rows: vec![Vec::new(); rows], obstacles: Vec::new() }
    }

    /// What a drawing holds so far: its texts and marks as solids, its arrows, and the boxes of its labels.
    pub(crate) fn of(drawing: &Drawing) -> Self {
        let mut field = Self::new(drawing.width, drawing.height);
        for figure in drawing.layers.iter().flatten() {
            let is_arrow = figure.class == "arrow" || figure.kind == "arrow";
            for (shape, _) in figure.shapes.iter().filter(|(_, style)| style.opacity > 0.5) {
                match (shape, figure.class) {
                    (&Shape::Line(from, to), "leader") => field.add(Obstacle::Line(from, to, FLAW)),
                    (&Shape::Line(from, to), _) if is_arrow => {
                        field.add(Obstacle::Arrow(from, to, figure.hit));
                    }
                    (Shape::Path { points, closed: true }, _) if is_arrow || figure.kind == "head" => {
                        field.obstacles.extend(Rect::bounding(points).map(Obstacle::Head));
                    }
                    (&Shape::Circle { at, radius }, "event" | "failure" | "badge" | "grip") => {
                        field.block(at, radius - 1.0);
                    }
                    (&Shape::Rect { at, width, height, .. }, "chip" | "label" | "callout" | "grip") => {
                        field.add(Obstacle::Area(Rect::new(at.x, at.y, width, height), FLAW, figure.hit));
                    }
                    _ => Rect::of_text(shape).into_iter().for_each(|text| field.fill(text)),
                }
            }
        }
        field
    }

    pub(crate) fn add(&mut self, obstacle: Obstacle) {
        self.obstacles.push(obstacle);
    }

    /// Adds a solid, whether its area is free or not.
    pub(crate) fn fill(&mut self, area: Rect) {
        for row in self.rows_of(area) {
            self.rows[row].push(area);
        }
    }

    /// The same for the square around a mark.
    pub(crate) fn block(&mut self, at: Point, reach: f64) {
        self.fill(Rect::around(at, (2.0 * reach, 2.0 * reach)));
    }

    /// Takes the room for a text on its base line, if it is free and inside the picture.
    pub(crate) fn take(&mut self, text: &str, font: Font, at: Point, anchor: Anchor) -> bool {
        let area = Rect::of_label(text, font, at, anchor);
        let is_free = self.has_room(area);
        if is_free {
            self.fill(area);
        }
        is_free
    }

    /// Whether an area lies inside the picture, and clear of all solids.
    pub(crate) fn has_room(&self, area: Rect) -> bool {
        let wide = area.grown(ROOM, 0.0);
        let is_inside =
            wide.x.min(wide.y) >= 0.0 && wide.right() <= self.width && wide.bottom() <= self.height;
        is_inside && self.rows[self.rows_of(area)].iter().all(|row| !row.iter().any(|it| it.overlaps(wide)))
    }

    fn rows_of(&self, area: Rect) -> std::ops::RangeInclusive<usize> {
        let last = self.rows.len() - 1;
        let row = |y: f64| ((y / ROW).max(0.0) as usize).min(last);
        row(area.y)..=row(area.bottom())
    }

    /// The cost of what a label would cover.
    pub(crate) fn covered(&self, area: Rect, wish: &Wish<'_>) -> f64 {
        let cost = |obstacle: &Obstacle| match *obstacle {
            Obstacle::Area(own, cost, owner)
                if own.overlaps(area) && (owner.is_none() || owner != wish.owner) =>
            {
                cost
            }
            _ if wish.is_passing => 0.0,
            Obstacle::Head(head) if head.overlaps(area) => 1.5 * FLAW,
            Obstacle::Line(from, to, cost) if area.crossing(from, to).is_some() => cost,
            Obstacle::Arrow(from, to, hit) => match area.grown(0.5, 0.5).crossing(from, to) {
                None => 0.0,
                Some(_) if !wish.names(hit) => FLAW,
                Some((enters, leaves)) => {
                    let (rest, is_cut) = (1.0 - (leaves - enters), leaves - enters > 0.3);
                    if is_cut && rest * from.distance(to) < HIDDEN.1 { HIDDEN.0 } else { 0.0 }
                }
            },
            _ => 0.0,
        };
        self.obstacles.iter().map(cost).sum()
    }

    /// The cost of a label's distance from its arrows: a flaw where another is as near, and endless where it is far.
    pub(crate) fn stray(&self, area: Rect, wish: &Wish<'_>) -> f64 {
        if wish.arrows.is_empty() || wish.is_passing {
            return 0.0;
        }
        let arrows = self.obstacles.iter().filter_map(|obstacle| match *obstacle {
            Obstacle::Arrow(from, to, hit) => Some((from, to, wish.names(hit))),
            _ => None,
        });
        let Some((start, end, _)) = arrows.clone().find(|arrow| arrow.2) else { return 0.0 };
        // A prompt reply runs back along its request. Their chips differ in form, and may stand on either side.
        let runs_back = |from: Point, to: Point| {
            let (way, back) = (start.direction(end), from.direction(to));
            way.x * back.x + way.y * back.y < -0.99 && to_segment(from.toward(to, 0.5), start, end) < 2.5
        };
        let (around, [mut own, mut other]) =
            (area.grown(MAX_OFF + MARGIN, MAX_OFF + MARGIN), [f64::INFINITY; 2]);
        for (from, to, is_own) in arrows.filter(|&(from, to, _)| around.crossing(from, to).is_some()) {
            if is_own {
                own = own.min(distance(area, from, to));
            } else if !runs_back(from, to) {
                other = other.min(distance(area, from, to));
            }
        }
        match own {
            _ if own > MAX_OFF => f64::INFINITY,
            0.0 if area.width > 0.0 && other > 1.0 => 0.0,
            _ if other < own + 0.5 => FLAW,
            _ if other < own + MARGIN => DOUBT,
            _ => own / 4.0,
        }
    }

    /// The first of the cheapest free places for a label's middle, with its cost.
    pub(crate) fn best(&self, wish: &Wish<'_>, middles: &[Point]) -> Option<(Point, f64)> {
        let (mut best, mut least) = (None, f64::INFINITY);
        for &middle in middles {
            let area = Rect::around(middle, wish.size);
            let mut cost = if self.has_room(area) { self.covered(area, wish) } else { f64::INFINITY };
            if cost < least {
                cost += self.stray(area, wish);
            }
            if cost < least {
                (best, least) = (Some((middle, cost)), cost);
            }
            if least == 0.0 {
                break;
            }
        }
        best
    }
}

impl Wish<'_> {
    fn names(&self, arrow: Option<Hit>) -> bool {
        arrow.is_some_and(|hit| self.arrows.contains(&hit))
    }
}

fn distance(area: Rect, from: Point, to: Point) -> f64 {
    if area.crossing(from, to).is_some() {
        return 0.0;
    }
    let corners = [area.x, area.right()]
        .map(|x| [area.y, area.bottom()].map(|y| to_segment(Point::new(x, y), from, to)));
    let ends = [from, to].map(|end| end.distance(area.nearest(end)));
    corners.into_iter().flatten().chain(ends).fold(f64::INFINITY, f64::min)
}

/// Middles for a label of a size along an arrow: with a corner on it, then just beside it, then behind its tail.
pub(crate) fn beside_arrow(from: Point, to: Point, (width, height): (f64, f64)) -> Vec<Point> {
    let way = from.direction(to);
    let clear = (way.y.abs() * width + way.x.abs() * height) / 2.0;
    let mut places = Vec::new();
    for off in [clear - 6.0, clear + 2.5, clear + 8.0] {
        for share in [0.5, 0.35, 0.65, 0.2, 0.8, 0.05] {
            places.extend([off, -off].map(|off| from.toward(to, share).moved(way.y * off, -way.x * off)));
        }
    }
    let (x, y) = ((width / 2.0 + 9.0).copysign(-way.x), (height / 2.0 + 7.0).copysign(-way.y));
    places.extend([(0.0, y), (x, 0.0), (0.7 * x, y), (-0.5 * x, y)].map(|(x, y)| from.moved(x, y)));
    places
}

#[cfg(test)]
mod tests {
    use lightcone_engine::base::MessageId;

    use super::*;

    #[test]
    fn a_chip_keeps_off_a_crossing_and_a_head_and_stays_near_its_arrow() {
        let [own, other] = [0, 1].map(|nth| Hit::Message(MessageId(nth), 0));
        let mut field = Field::new(400.0, 200.0);
        field.add(Obstacle::Arrow(Point::new(100.0, 0.0), Point::new(300.0, 200.0), Some(own)));
        field.add(Obstacle::Arrow(Point::new(300.0, 0.0), Point::new(100.0, 200.0), Some(other)));
        field.add(Obstacle::Head(Rect::around(Point::new(280.0, 180.0), (12.0, 12.0))));
        let wish = Wish { size: (40.0, 20.0), arrows: &[own], ..Wish::default() };
        let [crossing, head, far, clean] =
            [(200.0, 100.0), (275.0, 175.0), (350.0, 60.0), (140.0, 40.0)].map(|(x, y)| Point::new(x, y));
        assert_eq!(field.best(&wish, &[crossing, head, far, clean]), Some((clean, 0.0)));
        assert!(field.best(&wish, &[crossing, head]).is_some_and(|(_, cost)| cost >= FLAW));
        field.block(clean, 5.0);
        assert_eq!(field.best(&wish, &[far, clean]), None);
    }
}
