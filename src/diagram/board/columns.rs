//! Places the columns along time, with the texts around their marks.
//!
//! Lying, a text stays within its lane's band, and a column clears the one before it on that lane. Upright, a column has
//! its rows to itself. So no two texts meet. After a harm, lying texts may take turns on the two sides of their lane.

use super::clocks::Clocks;
use super::text::{Lines, boxed};
use super::{BoardView, Column, Deed, Lanes, Origin, Stamps};
use crate::lettered::lane_tone;
use crate::shape::{Figure, Font, Point, Rect, Style};
use crate::stage::chip;
use crate::theme::{Colour, Tone};

/// From a mark's middle to the nearest text, and between two texts, in pixels.
const REACH: f64 = 13.0;
const SPACE: f64 = 3.0;
/// The least distance of two marks on one lane, so that each can be tapped, and of two columns without labels.
const MIN_APART: f64 = 24.0;
const MIN_PITCH: f64 = 7.0;
/// The least distance of two columns before room is saved in other ways, lying and upright.
const PITCH: (u32, u32) = (30, 22);
/// An upright history that is longer has its harm on top, where it is seen without scrolling.
const MAX_ABOVE_HARM: f64 = 560.0;
const PADDING: (f64, f64) = (12.0, 6.0);
const ON_FILL: Tone = Tone::Stage(Colour::OnFill);

/// A text of a column.
#[derive(Clone)]
enum Content {
    Boxed(&'static str, Lines, Style, Tone),
    Stamp(String, usize),
}

/// The texts of an event, around time 0.
#[derive(Clone, Default)]
struct Texts(Vec<(Rect, Content)>);

/// The start and the columns along time.
pub(super) struct Columns {
    lanes: Lanes,
    /// By the number of moves made.
    pub(super) times: Vec<f64>,
    texts: Vec<(Origin, Texts)>,
    /// For each of the texts, whether they have changed sides.
    flips: Vec<bool>,
    harm: Option<(Rect, Lines)>,
    pub(super) length: f64,
}

impl Content {
    fn size(&self) -> (f64, f64) {
        match self {
            Self::Boxed(_, lines, ..) => (lines.size().0 + PADDING.0, lines.size().1 + PADDING.1),
            Self::Stamp(text, _) => Font::Cells.extent(text),
        }
    }
}

impl Texts {
    /// How far they and the mark reach back and on along time.
    fn reach(&self, lanes: Lanes) -> (f64, f64) {
        self.0.iter().fold((10.0, 10.0), |(back, on): (f64, f64), (rect, _)| match lanes.is_upright {
            true => (back.max(-rect.y), on.max(rect.bottom())),
            false => (back.max(-rect.x), on.max(rect.right())),
        })
    }

    /// Lying, how far they reach back and on, above the lane and below it.
    fn reach_by_side(&self, across: f64) -> [Option<(f64, f64)>; 2] {
        [-1.0, 1.0].map(|side: f64| {
            let is_there =
                |rect: &&Rect| (side * (rect.y - across)).max(side * (rect.bottom() - across)) > -10.0;
            let rects = self.0.iter().map(|(rect, _)| rect).filter(is_there);
            rects.map(|rect| (-rect.x, rect.right())).reduce(|a, b| (a.0.max(b.0), a.1.max(b.1)))
        })
    }

    /// Beside the mark where there is room, and else below it. `side` is the preferred one, -1 or 1.
    fn add_upright(&mut self, lanes: Lanes, lane: usize, side: f64, content: Content) {
        let (size, across) = (content.size(), lanes.across(lane));
        let beside = |side: f64| Rect::around(Point::new(across + side * (REACH + size.0 / 2.0), 0.0), size);
        let is_free = |rect: &Rect| {
            rect.x >= 0.0 && rect.right() <= lanes.breadth && self.0.iter().all(|it| !it.0.overlaps(*rect))
        };
        let sides = if matches!(content, Content::Stamp(..)) { [-side, side] } else { [side, side] };
        let is_label = matches!(content, Content::Boxed("chip", ..) | Content::Stamp(..));
        let rect =
            sides.map(beside).into_iter().find(|rect| is_label && is_free(rect)).unwrap_or_else(|| {
                let x = across.min(lanes.breadth - size.0 / 2.0 - 2.0).max(size.0 / 2.0 + 2.0);
                Rect::around(Point::new(x, self.reach(lanes).1 + SPACE + size.1 / 2.0), size)
            });
        self.0.push((rect, content));
    }

    /// How far from the lane the next text on a side begins.
    fn used(&self, across: f64, side: f64) -> f64 {
        let far =
            |(rect, _): &(Rect, Content)| (side * (rect.y - across)).max(side * (rect.bottom() - across));
        self.0.iter().map(|it| far(it) + SPACE).fold(REACH, f64::max)
    }

    /// On the preferred side of the lane, else on the other, else behind all texts.
    fn add_lying(&mut self, lanes: Lanes, lane: usize, side: f64, content: Content) {
        let (size, across) = (content.size(), lanes.across(lane));
        let at = |along: f64, side: f64, from: f64| Point::new(along, across + side * (from + size.1 / 2.0));
        let free =
            [side, -side].into_iter().find(|side| self.used(across, *side) + size.1 <= lanes.gap / 2.0);
        let middle = match free {
            Some(side) => at(0.0, side, self.used(across, side)),
            None => at(self.reach(lanes).1 + SPACE + size.0 / 2.0, side, SPACE),
        };
        self.0.push((Rect::around(middle, size), content));
    }

    fn add(&mut self, lanes: Lanes, lane: usize, side: f64, content: Content) {
        match (lanes.is_upright, &content) {
            (true, _) => self.add_upright(lanes, lane, side, content),
            (false, Content::Stamp(..)) => self.add_lying(lanes, lane, -side, content),
            (false, Content::Boxed(..)) => self.add_lying(lanes, lane, side, content),
        }
    }

    fn of(column: &Column, stamp: Option<String>, lanes: Lanes) -> Self {
        // Away from the arrow that comes in.
        let side = match column.deed.origin().map(|origin| origin.lane).filter(|lane| *lane != column.lane) {
            Some(sender) if sender < column.lane => 1.0,
            Some(_) => -1.0,
            None if (2 * column.lane < lanes.count) != lanes.is_upright => -1.0,
            None => 1.0,
        };
        let (ground, ink) = match column.deed {
            Deed::Delivery(origin) => (chip::filled(lane_tone(origin.lane)), ON_FILL),
            Deed::Copy(origin) => (chip::hollow(lane_tone(origin.lane)), Tone::Ink),
            Deed::Loss(_) => (chip::hollow(Tone::Dim).dashed(&[4.0, 3.0]), Tone::Dim),
            Deed::Timer | Deed::Restart | Deed::Script => (chip::hollow(Tone::Dim), Tone::Ink),
        };
        let width = if lanes.is_upright { lanes.breadth - 2.0 * PADDING.0 } else { 300.0 };
        let mut texts = Self::default();
        let mut add = |content| texts.add(lanes, column.lane, side, content);
        add(Content::Boxed("chip", Lines::new(&column.label, Font::Bold, width, 1), ground, ink));
        stamp.into_iter().for_each(|stamp| add(Content::Stamp(stamp, column.lane)));
        let tags = [("cause", &column.cause, Tone::Lost), ("note", &column.note, Tone::Stage(Colour::Green))];
        for (class, text, tone) in tags.into_iter().filter(|(_, text, _)| !text.is_empty()) {
            let narrow = (Font::Bold.width(text) / 2.0 + 34.0).clamp(120.0, 300.0);
            let lines = Lines::new(text, Font::Bold, if lanes.is_upright { width } else { narrow }, 2);
            add(Content::Boxed(class, lines, Style::fill(tone), Tone::Stage(Colour::OnLine)));
        }
        texts
    }
}

impl Columns {
    /// As far apart as the room allows. Where even the least distance needs more, the length exceeds the room.
    pub(super) fn new(view: &BoardView, lanes: Lanes, clocks: &Clocks, room: f64) -> Self {
        let mut columns = Self::unspaced(view, lanes, clocks);
        let (least, most) = if lanes.is_upright { (PITCH.1, 50) } else { (PITCH.0, 110) };
        let mut fits = |least: u32, takes_turns: bool, lodges: bool| {
            (least..=most).rev().step_by(4).any(|pitch| {
                columns.space(view, f64::from(pitch), takes_turns);
                columns.length <= room || lodges && columns.lodge_harm(view, room)
            })
        };
        let may_save = view.harm.is_some() && !lanes.is_upright;
        let is_whole = fits(least, false, false)
            || may_save && (fits(least, true, false) || fits(MIN_PITCH as u32, true, true));
        if !is_whole && view.harm.is_some() && view.stamps == Stamps::Hidden {
            columns.condense(view, room);
        }
        columns.length = columns.length.max(room);
        columns
    }

    /// The room in which an upright history keeps all its labels.
    pub(super) fn least_length(view: &BoardView, lanes: Lanes, clocks: &Clocks) -> f64 {
        let mut columns = Self::unspaced(view, lanes, clocks);
        columns.space(view, f64::from(PITCH.1), false);
        columns.length
    }

    fn unspaced(view: &BoardView, lanes: Lanes, clocks: &Clocks) -> Self {
        let mut texts = Vec::new();
        for at in
            (0..view.cards.len()).filter(|lane| clocks.has_start(*lane)).map(|lane| Origin { lane, moves: 0 })
        {
            let stamp = clocks.stamp(at, view.stamps).map(|stamp| Content::Stamp(stamp, at.lane));
            // The starts share a row, so upright they stand above their marks, every other one higher.
            let lift =
                |size: (f64, f64)| if size.0 > lanes.gap { (at.lane % 2) as f64 * size.1 } else { 0.0 };
            let above = |size: (f64, f64)| match lanes.is_upright {
                true => Point::new(lanes.across(at.lane), 0.0)
                    .inside(size, (lanes.breadth, size.1))
                    .moved(0.0, -30.0 - lift(size)),
                false => Point::new(0.0, lanes.across(at.lane) - 22.0),
            };
            texts.push((
                at,
                Texts(Vec::from_iter(stamp.map(|it| (Rect::around(above(it.size()), it.size()), it)))),
            ));
        }
        for (moves, column) in (1..).zip(&view.columns) {
            let at = Origin { lane: column.lane, moves };
            let stamp = clocks.stamp(at, view.stamps).filter(|_| column.deed.is_event());
            texts.push((at, Texts::of(column, stamp, lanes)));
        }
        Self { lanes, times: Vec::new(), texts, flips: Vec::new(), harm: None, length: 0.0 }
    }

    /// Moves the harm from behind the last column to a free place beside the columns, if these fit the room.
    fn lodge_harm(&mut self, view: &BoardView, room: f64) -> bool {
        let Some((own, _)) = self.harm.as_ref().filter(|(own, _)| own.x <= room) else { return false };
        let point = |at: Origin| Point::new(self.times[at.moves], self.lanes.across(at.lane));
        let mut taken = Vec::from_iter(self.placed().map(|(_, rect, _)| rect));
        for (moves, column) in (1..).zip(&view.columns) {
            let to = point(Origin { lane: column.lane, moves });
            let from = column.deed.origin().map_or(to, point);
            taken.extend(
                (0..=16).map(|nth| Rect::around(from.toward(to, f64::from(nth) / 16.0), (24.0, 24.0))),
            );
        }
        let shifts = (0..self.lanes.breadth as u32).step_by(8).flat_map(|by| [f64::from(by), -f64::from(by)]);
        let free = shifts.map(|by| Rect { x: room - own.width - 8.0, y: own.y + by, ..*own }).find(|rect| {
            rect.x >= 0.0
                && rect.y >= 0.0
                && rect.bottom() <= self.lanes.breadth
                && taken.iter().all(|other| !other.overlaps(*rect))
        });
        let Some((free, (own, _))) = free.zip(self.harm.as_mut()) else { return false };
        (*own, self.length) = (free, room);
        true
    }

    /// Brings the whole cause of a harm into sight: columns without a tag give up their labels, the oldest first.
    fn condense(&mut self, view: &BoardView, room: f64) {
        for place in 0..self.texts.len().saturating_sub(1) {
            if self.length <= room {
                return;
            }
            let texts = &mut self.texts[place].1.0;
            if texts.len() == 1 {
                texts.clear();
            }
            self.space(view, MIN_PITCH, !self.lanes.is_upright);
        }
    }

    fn space(&mut self, view: &BoardView, pitch: f64, takes_turns: bool) {
        let lanes = self.lanes;
        let starts = self.texts.iter().filter(|(at, _)| at.moves == 0);
        self.times = vec![starts.map(|(_, texts)| texts.reach(lanes).0).fold(10.0, f64::max) + 10.0];
        // Where the texts on each side of each band end, and where the last mark of each lane is.
        let (mut ends, mut marks) = (vec![[SPACE; 2]; lanes.count], vec![0.0; lanes.count]);
        self.flips.clear();
        for (at, texts) in &self.texts {
            let ends = &mut ends[if lanes.is_upright { 0 } else { at.lane }];
            let mut reach = match takes_turns {
                true => texts.reach_by_side(lanes.across(at.lane)),
                false if texts.0.is_empty() => [Some((MIN_PITCH / 2.0, MIN_PITCH / 2.0)); 2],
                false => [Some(texts.reach(lanes)); 2],
            };
            let mut is_flipped = false;
            if at.moves > 0 {
                let soonest = (self.times[at.moves - 1] + pitch).max(marks[at.lane] + MIN_APART);
                let time = |reach: [Option<(f64, f64)>; 2]| {
                    reach
                        .iter()
                        .zip(*ends)
                        .filter_map(|(it, end)| Some(end + (*it)?.0))
                        .fold(soonest, f64::max)
                };
                is_flipped = time([reach[1], reach[0]]) < time(reach);
                if is_flipped {
                    reach.reverse();
                }
                self.times.push(time(reach));
            }
            self.flips.push(is_flipped);
            marks[at.lane] = self.times[at.moves];
            for (end, reach) in ends.iter_mut().zip(reach) {
                *end = reach.map_or(*end, |(_, on)| marks[at.lane] + on + SPACE);
            }
        }
        let end = ends.into_iter().flatten().chain(marks).fold(0.0, f64::max);
        self.harm = view.harm.as_ref().map(|harm| {
            let across = lanes.across(view.harmed.last().copied().unwrap_or(0));
            let lines = match lanes.is_upright {
                true => Lines::fitted(
                    harm,
                    lanes.breadth - 44.0,
                    &[(Font::Huge, 1), (Font::Larger, 1), (Font::Medium, 4)],
                ),
                false => Lines::fitted(
                    harm,
                    180.0,
                    &[(Font::Giant, 1), (Font::Huge, 2), (Font::Larger, 3), (Font::Title, 6)],
                ),
            };
            let size = (lines.size().0 + 32.0, lines.size().1 + if lanes.is_upright { 14.0 } else { 26.0 });
            let own = lanes.turn(Point::new(size.0, size.1));
            let across = across.min(lanes.breadth - own.y / 2.0 - 4.0).max(own.y / 2.0 + 4.0);
            (Rect::around(lanes.at(end + 10.0 + own.x / 2.0, across), size), lines)
        });
        self.length = match &self.harm {
            Some((rect, _)) => lanes.turn(Point::new(rect.right(), rect.bottom())).x + 8.0,
            None => end + 0.5 * pitch,
        };
        if let Some((rect, _)) = self.harm.as_mut().filter(|_| lanes.is_upright && end > MAX_ABOVE_HARM) {
            rect.y = 10.0;
            self.times.iter_mut().for_each(|time| *time += rect.bottom());
        }
    }

    fn placed(&self) -> impl Iterator<Item = (Origin, Rect, &Content)> {
        self.texts.iter().zip(&self.flips).flat_map(move |((at, texts), is_flipped)| {
            let shift = self.lanes.at(self.times[at.moves], 0.0);
            texts.0.iter().map(move |(rect, content)| {
                let y = if *is_flipped { 2.0 * self.lanes.across(at.lane) - rect.bottom() } else { rect.y };
                (*at, Rect { x: rect.x + shift.x, y: y + shift.y, ..*rect }, content)
            })
        })
    }

    /// The texts, each with its event.
    pub(super) fn figures(&self) -> impl Iterator<Item = (Origin, Figure)> {
        self.placed().map(|(at, rect, content)| {
            let figure = match content {
                Content::Stamp(text, lane) => chip::stamp(text, lane_tone(*lane), rect.middle(), Some(*lane)),
                Content::Boxed(class, lines, ground, ink) => {
                    let mut figure = Figure::new(class, "", Tone::Ink).with(boxed(rect, 7.0), *ground);
                    figure.shapes.extend(lines.shapes(rect.middle(), *ink));
                    figure
                }
            };
            (at, figure)
        })
    }

    pub(super) fn harm(&self) -> Option<Figure> {
        let (rect, lines) = self.harm.as_ref()?;
        let mut figure = Figure::new("harm", "", Tone::Ink).with(boxed(*rect, 14.0), Style::fill(Tone::Lost));
        figure.shapes.extend(lines.shapes(rect.middle(), Tone::Stage(Colour::OnLine)));
        Some(figure)
    }
}
