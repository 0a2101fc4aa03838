//! Draws the moves that were made: lanes, arrows, marks and cones.

use super::clocks::Clocks;
use super::columns::Columns;
use super::inboxes::thread;
use super::{BoardView, Column, Deed, Lanes, Origin, icons};
use crate::draw::burst;
use crate::lanes::{arrow, cross};
use crate::lettered::lane_tone;
use crate::shape::{Drawing, Figure, Point, Rect, Shape, Style};
use crate::theme::{Colour, Tone};

/// The radius of an event, and the length of an arrow's head, in pixels.
const RADIUS: f64 = 7.0;
const HEAD: f64 = 12.0;
/// How far short of its receiver's lane a message is lost or copied.
const SHORT: f64 = 22.0;

pub(super) struct History<'v> {
    view: &'v BoardView,
    lanes: Lanes,
    clocks: Clocks,
    columns: Columns,
    /// The event whose cones are shown.
    apex: Option<Origin>,
}

impl<'v> History<'v> {
    pub(super) fn new(view: &'v BoardView, lanes: Lanes, room: f64) -> Self {
        let clocks = Clocks::of(view);
        let columns = Columns::new(view, lanes, &clocks, room);
        let apex = view.selected.and_then(|nth| {
            let column = view.columns.get(nth).filter(|column| column.deed.is_event())?;
            Some(Origin { lane: column.lane, moves: nth + 1 })
        });
        Self { view, lanes, clocks, columns, apex }
    }

    fn point(&self, at: Origin) -> Point {
        self.lanes.on(at.lane, self.columns.times[at.moves])
    }

    pub(super) fn mark(&self, nth: usize) -> Point {
        let Column { lane, deed, .. } = self.view.columns[nth];
        let short = match deed {
            Deed::Loss(from) | Deed::Copy(from) => {
                if from.lane < lane {
                    -SHORT
                } else {
                    SHORT
                }
            }
            _ => 0.0,
        };
        self.lanes.at(self.columns.times[nth + 1], self.lanes.across(lane) + short)
    }

    pub(super) fn flight(&self) -> Option<[Point; 2]> {
        let last = self.view.columns.len().checked_sub(1).filter(|_| self.view.is_fresh)?;
        let Deed::Delivery(origin) = self.view.columns[last].deed else { return None };
        Some([self.point(origin), self.mark(last)])
    }

    fn events(&self) -> impl Iterator<Item = Origin> {
        let starts = (0..self.view.cards.len()).filter(|lane| self.clocks.has_start(*lane));
        let moves = (1..).zip(&self.view.columns).filter(|(_, column)| column.deed.is_event());
        starts
            .map(|lane| Origin { lane, moves: 0 })
            .chain(moves.map(|(moves, it)| Origin { lane: it.lane, moves }))
    }

    /// The tone of what lies between two events, while cones are shown.
    fn cone_tone(&self, from: Origin, to: Origin) -> Option<Tone> {
        self.apex.map(|apex| match (self.clocks.leads(to, apex), self.clocks.leads(apex, from)) {
            (true, true) => Tone::Accent,
            (true, false) => Tone::Past,
            (false, true) => Tone::Future,
            (false, false) => Tone::Concurrent,
        })
    }

    /// `waiting` are the places in the inboxes, at which the threads aim.
    pub(super) fn draw(&self, waiting: &[Rect]) -> Drawing {
        let (view, lanes, length) = (self.view, self.lanes, self.columns.length);
        let lane = |lane: usize| lanes.line(lane, (8.0, length));
        let fresh = |is_new: bool| if is_new && view.is_fresh { "is-new" } else { "" };
        let threads = view.waiting.iter().zip(waiting).filter_map(|(it, place)| {
            let line = Shape::Line(self.point(it.origin?), lanes.at(length, lanes.turn(place.middle()).y));
            Some(Figure::new("thread", fresh(it.is_new), Tone::Ink).with(line, thread(it.origin?.lane)))
        });
        let starts = self.events().filter(|at| at.moves == 0).map(|at| {
            let style = Style::fill(self.cone_tone(at, at).unwrap_or(Tone::Dim));
            Figure::new("event", "", Tone::Ink).with(Shape::Circle { at: self.point(at), radius: 5.0 }, style)
        });
        let texts = self.columns.figures().map(|(at, figure)| {
            let is_late = at.moves == view.columns.len() || figure.class == "cause";
            Figure { kind: fresh(is_late), ..figure }
        });
        let layers = vec![
            [Tone::Past, Tone::Future].into_iter().filter_map(|tone| self.cone(tone)).collect(),
            (0..lanes.count).map(lane).chain(threads).collect(),
            (0..view.columns.len()).filter_map(|nth| self.arrow(nth)).collect(),
            starts.chain((0..view.columns.len()).map(|nth| self.event(nth))).collect(),
            texts.chain(self.columns.harm().map(|harm| Figure { kind: fresh(true), ..harm })).collect(),
        ];
        Drawing { layers, ..lanes.drawing(length, &view.title) }
    }

    fn arrow(&self, nth: usize) -> Option<Figure> {
        let Column { lane, deed, .. } = self.view.columns[nth];
        let origin = deed.origin()?;
        let (tail, end, own) = (self.point(origin), self.mark(nth), lane_tone(origin.lane));
        let figure = Figure::new("arrow", "", Tone::Ink);
        if !deed.is_event() {
            return Some(figure.with(Shape::Line(tail, end), Style::line(own, 2.0).dashed(&[7.0, 5.0])));
        }
        let tone = self.cone_tone(origin, Origin { lane, moves: nth + 1 }).unwrap_or(own);
        let strength = if tone == Tone::Concurrent { 0.4 } else { 1.0 };
        // A message to its own sender bends away from the lane.
        let bend = self.lanes.at(0.0, if origin.lane == lane { 20.0 } else { 0.0 });
        let middle = tail.toward(end, 0.5).moved(bend.x, bend.y);
        let shapes = arrow([tail, middle, end], RADIUS + 1.0, HEAD, Style::line(tone, 2.5).faint(strength));
        Some(Figure { shapes: shapes.into(), ..figure })
    }

    fn event(&self, nth: usize) -> Figure {
        let (column, at) = (&self.view.columns[nth], self.mark(nth));
        let own = Origin { lane: column.lane, moves: nth + 1 };
        let is_harm = self.view.harm.is_some() && nth + 1 == self.view.columns.len();
        let plain = if is_harm || !column.cause.is_empty() { Tone::Lost } else { Tone::Dim };
        let tone = self.cone_tone(own, own).unwrap_or(plain);
        let mut figure = Figure::new("event", "", Tone::Ink);
        match column.deed {
            Deed::Loss(_) => figure.shapes.extend(cross(at, 7.0, Style::line(Tone::Lost, 4.0))),
            Deed::Copy(origin) => {
                let (tone, corner) = (lane_tone(origin.lane), |by: f64| at.moved(by - 7.0, by - 5.0));
                let sheet = |by: f64| Shape::Rect { at: corner(by), width: 14.0, height: 11.0, round: 2.0 };
                figure
                    .shapes
                    .extend([-3.0, 2.0].map(|by| (sheet(by), Style::fill(tone.filling()).edged(tone, 1.5))));
            }
            Deed::Timer => figure.shapes.extend(icons::clock(at, 9.0, tone)),
            Deed::Restart => figure
                .shapes
                .push((burst(at, 12.0), Style::fill(Tone::Stage(Colour::Orange)).edged(tone, 1.5))),
            Deed::Delivery(_) | Deed::Script => {
                figure.shapes.push((Shape::Circle { at, radius: RADIUS }, Style::fill(tone)));
            }
        }
        if is_harm || !column.cause.is_empty() || self.view.selected == Some(nth) {
            let ring = if self.view.selected == Some(nth) { Tone::Accent } else { Tone::Lost };
            figure.shapes.push((Shape::Circle { at, radius: RADIUS + 4.5 }, Style::line(ring, 2.0)));
        }
        figure
    }

    fn cone(&self, tone: Tone) -> Option<Figure> {
        let apex = self.apex?;
        let inside = self.events().filter(|at| *at == apex || self.cone_tone(*at, *at) == Some(tone));
        let events = Vec::from_iter(inside.map(|at| (at.lane, self.columns.times[at.moves])));
        self.lanes.cone(tone, (0.0, self.columns.length), self.point(apex), &events)
    }
}
