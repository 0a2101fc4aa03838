//! Places stamps and labels.
//!
//! Each stamp starts in a box that the spacing of the events keeps free, and moves only to another free one with fewer arrows
//! through it. So stamps never overlap. A label takes the best of its places, and is never left out.

use super::layout::{CLEARANCE, Layout};
use super::{Arrow, End};
use crate::shape::{Font, Point, Rect};
use crate::theme::Tone;

/// How many crossing lines are as bad as one overlap.
const OVERLAP: usize = 1_000;

/// A label's preferred boxes, and those that it takes only to avoid an overlap.
type Places = [Vec<Rect>; 2];

/// Words with their box.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Label {
    pub(super) text: String,
    pub(super) font: Font,
    pub(super) tone: Tone,
    pub(super) rect: Rect,
}

/// What a box should keep clear of.
struct Obstacles {
    size: (f64, f64),
    boxes: Vec<Rect>,
    lines: Vec<(Point, Point)>,
}

impl Obstacles {
    fn cost(&self, rect: Rect) -> usize {
        let is_outside =
            rect.x < 0.0 || rect.y < 0.0 || rect.right() > self.size.0 || rect.bottom() > self.size.1;
        let padded = Rect::around(rect.middle(), (rect.width + 5.0, rect.height + 5.0));
        let overlaps =
            self.boxes.iter().filter(|other| other.overlaps(padded)).count() + usize::from(is_outside);
        OVERLAP * overlaps + self.lines.iter().filter(|line| crosses(**line, padded)).count()
    }

    /// The first of the cheapest boxes, and its cost.
    fn best(&self, candidates: impl IntoIterator<Item = Rect>) -> (Rect, usize) {
        let mut best = (Rect::default(), usize::MAX);
        for rect in candidates {
            match self.cost(rect) {
                0 => return (rect, 0),
                cost if cost < best.1 => best = (rect, cost),
                _ => {}
            }
        }
        best
    }
}

/// Whether a line passes through a box: their bounds overlap, and the box has corners on both sides of the line.
fn crosses((from, to): (Point, Point), rect: Rect) -> bool {
    let (x, y, middle) = (to.x - from.x, to.y - from.y, rect.middle());
    Rect::around(from.toward(to, 0.5), (x.abs(), y.abs())).overlaps(rect)
        && 2.0 * (x * (middle.y - from.y) - y * (middle.x - from.x)).abs()
            < x.abs() * rect.height + y.abs() * rect.width
}

impl Layout {
    pub(super) fn place_labels(&mut self) {
        let events = Vec::from_iter(self.drawn_events());
        let around = |middle: Point| Rect::around(middle, (2.0 * self.radius, 2.0 * self.radius));
        let mut obstacles = Obstacles { size: self.size(), boxes: Vec::new(), lines: Vec::new() };
        obstacles.boxes.extend(events.iter().map(|&event| around(self.dot(event))));
        if self.scroll == 0.0 {
            obstacles.boxes.extend((0..self.figure.lanes.len()).map(|lane| self.head(lane)));
        }
        // A draft moves with the pointer, and would chase the stamps around.
        let is_draft = |arrow: &Arrow| arrow.is_dashed && matches!(arrow.to, End::Free(_));
        for (arrow, [tail, _, head]) in self.drawn_arrows().filter(|(arrow, _)| !is_draft(arrow)) {
            // The head counts three times, since it alone shows the direction.
            let length = (head.x - tail.x).abs().max((head.y - tail.y).abs()).max(1.0);
            let neck = head.toward(tail, (2.0 * self.radius / length).min(1.0));
            obstacles.lines.extend([(tail, head), (neck, head), (neck, head)]);
            obstacles.boxes.extend(arrow.lost_to.map(|_| around(head)));
        }
        for cut in &self.figure.cuts {
            obstacles.lines.extend(self.cut_path(cut).windows(2).map(|pair| (pair[0], pair[1])));
        }
        self.place_stamps(&events, &mut obstacles);
        let lane = |lane: usize| (self.on_lane(lane, 0.0), self.on_lane(lane, self.length));
        obstacles.lines.extend((0..self.figure.lanes.len()).map(lane));
        self.labels = self.words(&events, &mut obstacles);
    }

    /// Boxes of a size at a distance from a point: first on either side of the lane, then on it or shifted along it.
    fn boxes_near(&self, middle: Point, distance: f64, size: (f64, f64)) -> Vec<Rect> {
        let (x, y) = (distance + size.0 / 2.0, distance + size.1 / 2.0);
        let shift = (size.0 / 2.0 - 12.0).max(14.0);
        let offsets = match self.is_vertical {
            true => vec![
                (x, 0.0),
                (-x, 0.0),
                (0.0, y),
                (0.0, -y),
                (shift, y),
                (shift, -y),
                (-shift, y),
                (-shift, -y),
            ],
            false => vec![(0.0, -y), (0.0, y), (-shift, -y), (shift, -y), (-shift, y), (shift, y)],
        };
        offsets.into_iter().map(|(x, y)| Rect::around(middle.moved(x, y), size)).collect()
    }

    fn place_stamps(&mut self, events: &[usize], obstacles: &mut Obstacles) {
        let dots = &self.figure.events;
        let stamped = || events.iter().copied().filter(|&event| !dots[event].stamp.is_empty());
        let candidates = |event: usize| {
            let size = (dots[event].stamp.len() as f64 * self.cell.0, self.cell.1);
            let distance = self.radius + if self.is_vertical { 3.0 } else { CLEARANCE };
            let mut boxes = self.boxes_near(self.dot(event), distance, size);
            if self.is_stacked {
                // Beside its lane, a stamp this wide would seem to belong to the next.
                boxes = boxes[2..4].to_vec();
            } else if self.is_vertical {
                // Stamps stand to the right, so one to the left would seem to belong to an event beside it.
                let is_beside = |&other: &usize| {
                    dots[other].lane + 1 == dots[event].lane
                        && (self.dot(other).y - self.dot(event).y).abs() < self.cell.1
                };
                if events.iter().any(is_beside) {
                    boxes.remove(1);
                }
            } else if dots[event].lane + 1 == self.figure.lanes.len() {
                boxes.swap(0, 1);
            }
            boxes
        };
        let (first, mut previous) = (obstacles.boxes.len(), vec![Rect::default(); self.figure.lanes.len()]);
        for event in stamped() {
            let (boxes, previous) = (candidates(event), &mut previous[dots[event].lane]);
            let is_taken = Rect { width: previous.width + CLEARANCE, ..*previous }.overlaps(boxes[0]);
            *previous = boxes[usize::from(is_taken)];
            obstacles.boxes.push(*previous);
        }
        let mut stamps = vec![None; dots.len()];
        for (index, event) in (first..).zip(stamped()) {
            let reserved = std::mem::take(&mut obstacles.boxes[index]);
            let (best, cost) = obstacles.best(candidates(event));
            obstacles.boxes[index] = if cost < OVERLAP { best } else { reserved };
            stamps[event] = Some(obstacles.boxes[index]);
        }
        self.stamps = stamps;
    }

    fn words(&self, events: &[usize], obstacles: &mut Obstacles) -> Vec<Label> {
        let mut labels = Vec::new();
        let mut place = |text: &str, font: Font, tone: Tone, places: &dyn Fn((f64, f64)) -> Places| {
            if text.is_empty() {
                return;
            }
            let (text, room) = (font.cut(text, self.size().0 - 20.0), self.size());
            let size = font.extent(&text);
            let inside = |rect: Rect| Rect::around(rect.middle().inside(size, room), size);
            let [preferred, spare] = places(size).map(|boxes| obstacles.best(boxes.into_iter().map(inside)));
            let (rect, _) = if spare.1 / OVERLAP < preferred.1 / OVERLAP { spare } else { preferred };
            obstacles.boxes.push(rect);
            labels.push(Label { text, font, tone, rect });
        };
        let near = |middle: Point, size: (f64, f64)| {
            let distances = [4.0, 12.0 + self.cell.1, 38.0 + self.cell.1];
            [
                distances.map(|distance| self.boxes_near(middle, self.radius + distance, size)).concat(),
                Vec::new(),
            ]
        };
        let along = |from: Point, to: Point, size: (f64, f64)| {
            let shares = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.14, 0.86];
            let on_line = shares.map(|share| Rect::around(from.toward(to, share), size));
            let beside = [0.0, 15.0, 30.0].map(|away| self.boxes_near(from.toward(to, 0.5), away, size));
            // Beside its arrow, a label may be taken for another's.
            [on_line.to_vec(), beside.concat()]
        };
        for cut in &self.figure.cuts {
            let path = self.cut_path(cut);
            let ends = [path.first(), path.last()].into_iter().flatten();
            place(&cut.name, Font::Badge, cut.tone, &|size| {
                [ends.clone().map(|end| Rect::around(*end, size)).collect(), Vec::new()]
            });
        }
        for &event in events {
            let dot = &self.figure.events[event];
            let name = if self.name_font(event).is_some() { "" } else { &dot.name };
            place(format!("{name} {}", dot.label).trim(), Font::Tag, Tone::Ink, &|size| {
                near(self.dot(event), size)
            });
        }
        for (arrow, [tail, middle, head]) in self.drawn_arrows() {
            let bend = tail.toward(head, 0.5);
            let [tail, head] = [tail, head].map(|end| end.moved(middle.x - bend.x, middle.y - bend.y));
            place(&arrow.label, Font::Reply, arrow.tone, &|size| along(tail, head, size));
        }
        for span in &self.figure.spans {
            let middle = self.on_lane(span.lane, self.axis.pixel((span.columns.0 + span.columns.1) / 2.0));
            place(&span.label, Font::Tag, span.tone, &|size| near(middle, size));
        }
        labels
    }

    /// The boxes of all stamps and labels.
    pub fn boxes(&self) -> impl Iterator<Item = Rect> {
        self.stamps.iter().flatten().copied().chain(self.labels.iter().map(|label| label.rect))
    }
}
