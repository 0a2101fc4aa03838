//! The geometric check of a drawing. It reads only shapes and their owners, and shares no geometry with the placer.
//!
//! Here are the rules common to all drawings. `rules` has stricter ones, and `survey` applies both to a screen.

#![allow(unused_imports, reason = "each test binary uses some of the re-exports")]

mod rules;
mod survey;

use std::fmt;

use lightcone::diagram::Hit;
use lightcone::diagram::shape::{Drawing, Figure, Point, Rect, Shape, Style};

pub use self::rules::{Rules, extent, hard_to_hit, through_events};
pub use self::survey::Survey;

/// By so many pixels two boxes may overlap, since widths of texts are estimates from above.
const SLACK: f64 = 1.0;
/// How far from its arrow a label without a leader may stand, in pixels.
const MAX_OFF: f64 = 12.0;
/// The classes of the figures that a placer puts beside something.
const LABELS: [&str; 6] = ["chip", "label", "callout", "stamp", "badge", "fuse-label"];
/// The classes of the lines that strike out an overwritten value on purpose.
const STRIKE_OUTS: [&str; 3] = ["log-overwritten", "cluster-overwritten", "verdict"];

/// What makes a picture hard to read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Flaw {
    /// A text or an opaque area lies on a text.
    Covered,
    /// A text or a label leaves the picture.
    Outside,
    /// A label hides an arrowhead, or the cross of a lost message.
    HidesHead,
    /// A label hides the dot of an event.
    HidesEvent,
    /// A label lies on an arrow that it does not name.
    OnOtherArrow,
    /// A message's label has no leader, and is far from its arrow or nearer to another.
    Astray,
    /// A line runs through a text.
    StruckThrough,
    /// What a sentence names is drawn without a label.
    Unsaid,
    /// Two leaders cross.
    LeadersCross,
    /// Two boxes or events are nearer than their [`Rules`] allow.
    Crowded,
    /// A text ends in an ellipsis.
    Cut,
    /// An arrow runs through an event that is none of its ends.
    ThroughEvent,
    /// A target is small, outside, or on another.
    HardToHit,
}

/// A flaw, and the text that has it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Found(pub Flaw, pub String);

impl fmt::Display for Found {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:?} {}", self.0, self.1)
    }
}

type Segment = (Point, Point);

pub fn figures(drawing: &Drawing) -> impl Iterator<Item = &Figure> {
    drawing.layers.iter().flatten()
}

/// The box of a text's letters, or of an opaque area.
pub fn ink((shape, style): &(Shape, Style)) -> Option<Rect> {
    match shape {
        Shape::Text { at, text, anchor, font } => {
            let below = if text.contains(['g', 'j', 'p', 'q', 'y']) { 0.21 * font.size() } else { 0.0 };
            let (width, above) = (font.width(text), 0.72 * font.size());
            let area = Rect::new(anchor.start(at.x, width), at.y - above, width, above + below);
            (!text.trim().is_empty()).then_some(area)
        }
        _ if style.fill.is_none() || style.opacity <= 0.5 => None,
        Shape::Rect { at, width, height, .. } => Some(Rect::new(at.x, at.y, *width, *height)),
        Shape::Circle { at, radius } => Some(Rect::around(*at, (2.0 * radius, 2.0 * radius))),
        Shape::Path { points, .. } => bounds(points.iter().copied()),
        Shape::Line(..) | Shape::Glow { .. } => None,
    }
}

fn bounds(points: impl Iterator<Item = Point>) -> Option<Rect> {
    let (low, high) = points.map(|at| (at, at)).reduce(|(low, high), (at, _)| {
        (Point::new(low.x.min(at.x), low.y.min(at.y)), Point::new(high.x.max(at.x), high.y.max(at.y)))
    })?;
    Some(Rect::new(low.x, low.y, high.x - low.x, high.y - low.y))
}

fn shrunk(area: Rect, by: f64) -> Rect {
    Rect::around(area.middle(), (area.width - 2.0 * by, area.height - 2.0 * by))
}

fn off(area: Rect, at: Point) -> f64 {
    at.distance(Point::new(at.x.clamp(area.x, area.right()), at.y.clamp(area.y, area.bottom())))
}

/// Whether a shape with this box reaches into another box.
pub fn reaches(shape: &Shape, own: Rect, other: Rect) -> bool {
    let core = shrunk(other, SLACK);
    own.overlaps(core)
        && match shape {
            Shape::Circle { at, radius } => off(core, *at) < *radius,
            Shape::Path { points, .. } => {
                let edges = points.iter().zip(points.iter().cycle().skip(1));
                let mut outline =
                    edges.flat_map(|(a, b)| (0..8).map(|nth| a.toward(*b, f64::from(nth) / 8.0)));
                let is_around = own.x < core.x && core.right() < own.right() && own.y < core.y;
                outline.any(|at| off(core, at) == 0.0) || is_around && core.bottom() < own.bottom()
            }
            _ => true,
        }
}

/// The pieces of a line that is not faint.
fn segments((shape, style): &(Shape, Style)) -> Vec<Segment> {
    match shape {
        _ if style.stroke.is_none() || style.opacity <= 0.5 => Vec::new(),
        Shape::Line(from, to) => vec![(*from, *to)],
        Shape::Path { points, closed: false } => points.windows(2).map(|it| (it[0], it[1])).collect(),
        _ => Vec::new(),
    }
}

/// Points of a segment, a pixel apart, that lie in a box or less than `reach` pixels from it.
fn points_near((from, to): Segment, area: Rect, reach: f64) -> impl Iterator<Item = Point> {
    let around = shrunk(area, -reach - 0.01);
    let is_near = from.x.min(to.x) < around.right()
        && from.x.max(to.x) > around.x
        && from.y.min(to.y) < around.bottom()
        && from.y.max(to.y) > around.y;
    let count = if is_near { from.distance(to) as u32 + 2 } else { 0 };
    let points = (0..count).map(move |nth| from.toward(to, f64::from(nth) / f64::from(count - 1)));
    points.filter(move |at| off(area, *at) <= reach)
}

/// The shapes of an arrow, without the glow below one that is selected.
fn without_glow(figure: &Figure) -> &[(Shape, Style)] {
    match &figure.shapes[..] {
        [glow, rest @ ..] if rest.len() > 1 && glow.1.opacity < rest[0].1.opacity => rest,
        all => all,
    }
}

/// The line of an arrow.
struct Arrow<'d> {
    figure: &'d Figure,
    style: Style,
    segments: Vec<Segment>,
}

impl<'d> Arrow<'d> {
    /// A hairline is background: it has no head and no label, and is faint.
    fn of(figure: &'d Figure) -> Option<Self> {
        let is_arrow = matches!(figure.class, "arrow" | "pending") || figure.kind == "arrow";
        let line = without_glow(figure).first().filter(|_| is_arrow)?;
        Some(Self { figure, style: line.1, segments: segments(line) }).filter(|it| !it.segments.is_empty())
    }

    /// How far it is from a box, if that is less than `reach`.
    fn distance(&self, area: Rect, reach: f64) -> Option<f64> {
        let points = self.segments.iter().flat_map(|it| points_near(*it, area, reach));
        points.map(|at| off(area, at)).reduce(f64::min)
    }

    /// Whether it runs back along another, as a prompt reply does. No place is nearer to one of the two.
    fn runs_back(&self, other: &Self) -> bool {
        let ((a, b), (c, d)) = (self.segments[0], other.segments[0]);
        let cosine =
            ((b.x - a.x) * (d.x - c.x) + (b.y - a.y) * (d.y - c.y)) / (a.distance(b) * c.distance(d));
        cosine < -0.98 && other.distance(Rect::around(a.toward(b, 0.5), (0.0, 0.0)), 3.0).is_some()
    }

    /// Whether it leaves with another in one direction, as an overheard copy does. No place lies on only one of the two.
    fn runs_along(&self, other: &Self) -> bool {
        let ends = |it: &Self| (it.segments[0].0, it.segments[it.segments.len() - 1].1);
        let ((a, b), (c, d)) = (ends(self), ends(other));
        let along = (b.x - a.x) * (d.x - c.x) + (b.y - a.y) * (d.y - c.y);
        a.distance(c) < 1.0 && along > 0.995 * a.distance(b) * c.distance(d)
    }

    /// The copies of a broadcast have one label and one colour, and leave one place: their marks may be stacked.
    fn is_broadcast_with(&self, other: &Self) -> bool {
        let before = |it: &Self, end: &str| it.figure.name.split(end).next().map(str::to_owned);
        let (one, two) = (self.segments[0].0, other.segments[0].0);
        let is_stacked = (one.x - two.x).abs().min((one.y - two.y).abs()) < 1.0
            && one.distance(two) < 40.0
            && before(self, ";") != before(other, ";");
        let is_alike =
            self.style.stroke == other.style.stroke && before(self, " from ") == before(other, " from ");
        is_alike && (one.distance(two) < 1.0 || is_stacked)
    }
}

/// The middle of a figure's arrowhead, of the bar of a refusal, or of the cross of a loss.
fn head(figure: &Figure) -> Option<Point> {
    let is_head = figure.class == "head" || figure.kind == "head";
    let is_loss = matches!((figure.class, figure.kind), ("tip", "lost") | ("loss" | "failure", _));
    let (shape, style) = match figure.class {
        "arrow" if figure.kind != "breaks-cut" => without_glow(figure).get(1)?,
        _ => figure.shapes.first().filter(|_| is_head || is_loss)?,
    };
    match shape {
        _ if style.opacity <= 0.5 => None,
        Shape::Path { points, .. } if points.len() == 3 => {
            Some(points[0].toward(points[1].toward(points[2], 0.5), 0.5))
        }
        Shape::Line(from, to) if !is_loss => Some(from.toward(*to, 0.5)),
        Shape::Circle { at, .. } => Some(*at),
        _ => None,
    }
}

/// The box around a figure's texts and opaque areas.
pub fn box_of(figure: &Figure) -> Option<Rect> {
    bounds(figure.shapes.iter().filter_map(ink).flat_map(corners))
}

fn corners(area: Rect) -> [Point; 2] {
    [Point::new(area.x, area.y), Point::new(area.right(), area.bottom())]
}

pub fn words(figure: &Figure) -> String {
    let texts = figure.shapes.iter().filter_map(|(shape, _)| match shape {
        Shape::Text { text, .. } => Some(text.as_str()),
        _ => None,
    });
    Vec::from_iter(texts).join(" ")
}

/// A text or an opaque area.
struct Ink<'d> {
    /// Its place in the order of painting.
    order: usize,
    figure: &'d Figure,
    shape: &'d Shape,
    area: Rect,
}

/// A drawing, sorted by what its shapes are.
struct Reading<'d> {
    drawing: &'d Drawing,
    inks: Vec<Ink<'d>>,
    lines: Vec<(usize, &'d Figure, Segment)>,
    arrows: Vec<Arrow<'d>>,
    /// Whether the figures of the class `arrow` name their messages.
    has_owners: bool,
    found: Vec<Found>,
}

/// All flaws of a drawing, each once.
pub fn flaws(drawing: &Drawing) -> Vec<Found> {
    read(drawing, true)
}

fn read(drawing: &Drawing, has_owners: bool) -> Vec<Found> {
    let (inks, lines, arrows, found) = Default::default();
    let mut reading = Reading { drawing, inks, lines, arrows, has_owners, found };
    let shapes = figures(drawing).flat_map(|figure| figure.shapes.iter().map(move |shape| (figure, shape)));
    for (order, (figure, shape)) in shapes.enumerate() {
        reading.inks.extend(ink(shape).map(|area| Ink { order, figure, shape: &shape.0, area }));
        reading.lines.extend(segments(shape).into_iter().map(|segment| (order, figure, segment)));
    }
    (0..reading.inks.len()).for_each(|place| reading.check_text(place));
    reading.check_leaders();
    let all = Vec::from_iter(figures(drawing));
    for (place, label) in all.iter().enumerate().filter(|(_, figure)| !words(figure).is_empty()) {
        reading.check_below(label, &all[..place]);
    }
    // Twins are two runs, whose messages have the same numbers.
    let panels = all.iter().filter(|it| it.class == "twin").filter_map(|it| box_of(it));
    let border = panels.skip(1).map(|panel| panel.y).fold(f64::INFINITY, f64::min);
    for is_lower in [false, true] {
        let arrows = all.iter().filter_map(|figure| Arrow::of(figure));
        reading.arrows = arrows.filter(|it| (it.segments[0].0.y > border) == is_lower).collect();
        let is_here = |label: &&&Figure| box_of(label).is_some_and(|it| (it.middle().y > border) == is_lower);
        for label in
            all.iter().filter(|it| LABELS.contains(&it.class) && !words(it).is_empty()).filter(is_here)
        {
            reading.check_label(label);
        }
    }
    reading.found.sort();
    reading.found.dedup();
    reading.found
}

impl Reading<'_> {
    fn is_inside(&self, area: Rect) -> bool {
        area.x.min(area.y) >= 0.0
            && area.right() <= self.drawing.width
            && area.bottom() <= self.drawing.height
    }

    fn check_text(&mut self, place: usize) {
        let Ink { order, figure, shape: Shape::Text { text, font, .. }, area } = self.inks[place] else {
            return;
        };
        let slack = if LABELS.contains(&figure.class) { 0.0 } else { SLACK };
        if !self.is_inside(shrunk(area, slack)) {
            self.found.push(Found(Flaw::Outside, format!("“{text}”")));
        }
        let covers = |other: &&Ink<'_>| {
            let are_labels = slack == 0.0 && LABELS.contains(&other.figure.class);
            let is_other = !std::ptr::eq(other.figure, figure);
            reaches(other.shape, other.area, if are_labels && is_other { shrunk(area, -SLACK) } else { area })
        };
        if let Some(cover) = self.inks[place + 1..].iter().find(covers) {
            self.found.push(Found(Flaw::Covered, format!("“{text}” by {}", cover.figure.class)));
        }
        // A halo, or a box between a line and the text, hides the line.
        let is_seen = |line: usize, at: Point| {
            let mut between = self.inks[..place].iter().rev().take_while(|it| it.order > line);
            line > order || !font.has_halo() && !between.any(|it| off(it.area, at) == 0.0)
        };
        let strikes = |&&(line, owner, segment): &&(usize, &Figure, Segment)| {
            !std::ptr::eq(owner, figure)
                && !STRIKE_OUTS.contains(&owner.class)
                && points_near(segment, shrunk(area, SLACK), 0.0).any(|at| is_seen(line, at))
        };
        if let Some((_, owner, _)) = self.lines.iter().find(strikes) {
            self.found.push(Found(Flaw::StruckThrough, format!("“{text}” by {}", owner.class)));
        }
    }

    fn check_leaders(&mut self) {
        let leaders = Vec::from_iter(self.lines.iter().filter(|it| it.1.class == "leader").map(|it| it.2));
        // Two may share their foot, or end on one dot.
        let parts = |(a, b): Segment, (c, d): Segment| {
            let side = |at: Point| ((b.x - a.x) * (at.y - a.y) - (b.y - a.y) * (at.x - a.x)) / a.distance(b);
            side(c) * side(d) < 0.0 && side(c).abs().min(side(d).abs()) > 3.0
        };
        if leaders.iter().any(|one| leaders.iter().any(|other| parts(*one, *other) && parts(*other, *one))) {
            self.found.push(Found(Flaw::LeadersCross, "two leaders".to_owned()));
        }
    }

    /// Whether a figure with a text hides a head or a dot of those painted before it.
    fn check_below(&mut self, label: &Figure, below: &[&Figure]) {
        let inks = Vec::from_iter(label.shapes.iter().filter_map(ink));
        let hides = |at: Point| inks.iter().any(|area| off(*area, at) == 0.0);
        if below.iter().filter_map(|figure| head(figure)).any(hides) {
            self.found.push(Found(Flaw::HidesHead, format!("“{}”", words(label))));
        }
        let events = below.iter().filter(|figure| figure.class == "event" && LABELS.contains(&label.class));
        if events.filter_map(|event| event.shapes.iter().find_map(ink)).any(|dot| hides(dot.middle())) {
            self.found.push(Found(Flaw::HidesEvent, format!("“{}”", words(label))));
        }
    }

    fn check_label(&mut self, label: &Figure) {
        let Some(area) = box_of(label) else { return };
        let is_own = |arrow: &&Arrow<'_>| label.hit.is_some() && arrow.figure.hit == label.hit;
        let own = Vec::from_iter(self.arrows.iter().filter(is_own));
        let is_sibling = |arrow: &&Arrow<'_>| {
            is_own(arrow) || label.class != "badge" && own.iter().any(|it| it.is_broadcast_with(arrow))
        };
        let (named, others): (Vec<_>, Vec<_>) = self.arrows.iter().partition(is_sibling);
        let mut crossing = others.iter().filter(|arrow| arrow.distance(shrunk(area, SLACK), 0.0).is_some());
        let is_on_other = match crossing.next() {
            // An arrow without an owner may be the label's own, but two of them cannot.
            Some(first)
                if (first.figure.kind == "arrow" || !self.has_owners) && first.figure.hit.is_none() =>
            {
                crossing.any(|other| {
                    !first.is_broadcast_with(other) && (self.has_owners || !first.runs_along(other))
                })
            }
            first => first.is_some(),
        };
        let nearest = |all: &[&Arrow<'_>], area: Rect| {
            all.iter().filter_map(|arrow| arrow.distance(area, MAX_OFF)).fold(f64::INFINITY, f64::min)
        };
        let rivals =
            Vec::from_iter(others.iter().copied().filter(|it| !own.iter().any(|own| it.runs_back(own))));
        let is_near = |area: Rect| nearest(&named, area) < nearest(&rivals, area);
        // A chip and the badge on its rim are read as one.
        let is_pair = |other: &&Figure| {
            other.hit == label.hit
                && matches!([label.class, other.class], ["chip", "badge"] | ["badge", "chip"])
        };
        let pair = figures(self.drawing).filter(is_pair).filter_map(box_of).filter(|it| it.overlaps(area));
        let whole = bounds(pair.chain([area]).flat_map(corners)).unwrap_or(area);
        let is_tied = || {
            let mut leaders = self.lines.iter().filter(|(_, figure, _)| figure.class == "leader");
            leaders.any(|(.., (from, to))| off(whole, *from) == 0.0 && is_near(Rect::around(*to, (0.0, 0.0))))
        };
        let is_astray = !own.is_empty() && !is_on_other && !is_near(whole) && !is_tied();
        let all = [
            (is_on_other, Flaw::OnOtherArrow),
            (is_astray, Flaw::Astray),
            (!self.is_inside(shrunk(area, SLACK)), Flaw::Outside),
        ];
        let found = all.into_iter().filter(|it| it.0);
        self.found.extend(found.map(|(_, flaw)| Found(flaw, format!("“{}”", words(label)))));
    }
}

/// Those of these messages and events, each with its words, that are drawn and have no label.
pub fn unsaid(drawing: &Drawing, named: &[(Hit, String)]) -> Vec<Found> {
    let is_unsaid = |(hit, text): &&(Hit, String)| {
        let own = || figures(drawing).filter(|figure| figure.hit == Some(*hit));
        let has_label = own().any(|it| matches!(it.class, "chip" | "callout" | "heart"))
            || figures(drawing).any(|figure| words(figure).contains(text.as_str()));
        own().any(|it| matches!(it.class, "arrow" | "event") || it.kind == "arrow") && !has_label
    };
    named.iter().filter(is_unsaid).map(|(_, text)| Found(Flaw::Unsaid, format!("“{text}”"))).collect()
}
