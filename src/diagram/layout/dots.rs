//! Positions a run's [`Dots`] on their lanes, and bends arrows around the dots that they only pass.
//!
//! A dot never leaves its lane. If it would cover an earlier dot, it moves a little to the right instead.

use lightcone_analysis::dots::{Dot, Dots, INSTANT};
use lightcone_engine::base::EventId;

use super::marks::is_rare;
use super::spacing::NARROW_PITCH;
use super::{Course, PictureBuilder};
use crate::shape::{Point, distance_to_segment};
use crate::view::{Axis, Window};

/// Distance between two consecutive dots at one instant, in pixels.
pub(super) const STEP: f64 = 14.0;
/// The minimum distance between two dots if either has a symbol, such as that of a crash.
const SYMBOL_STEP: f64 = 19.0;
/// Maximum distance by which a dot moves to avoid one at an earlier time, in pixels. Without a limit, a busy
/// lane would drift away from the time axis.
const MAX_DRIFT: f64 = 28.0;
/// Maximum number of times that the visible range is extended for the dots beyond its end. Each time leaves less space
/// for the earlier dots.
const MAX_EXTENSIONS: usize = 3;
/// Minimum distance between an arrow and the centre of a dot that it passes, in pixels.
const CLEARANCE: f64 = 11.0;
/// The distances from a dot at which an arrow may bend, as multiples of [`CLEARANCE`].
const DETOURS: [f64; 3] = [1.6, 2.4, 3.2];

impl<'a> PictureBuilder<'a> {
    /// Returns the dots on which timestamps and cones are based, or `None` if they count every event.
    pub(crate) fn dots(&self) -> Option<&'a Dots> {
        self.staging.dots.as_deref()
    }

    /// Returns the dots, if each is drawn as one marker. A cut may separate the events of a dot, and a strip
    /// must stay aligned with the picture above it.
    pub(super) fn drawn_dots(&self) -> Option<&'a Dots> {
        self.dots().filter(|_| self.view.cut.is_none() && !self.view.is_strip)
    }

    /// Returns whether `event` shares the marker of an earlier event of its dot.
    pub(crate) fn is_merged(&self, event: EventId) -> bool {
        self.drawn_dots().and_then(|dots| dots.get(event)).is_some_and(|dot| dot.first != event)
    }

    /// Returns the index of the dot of `event`. A hidden event, which is drawn if it violates a property, shares a
    /// dot at the same instant on its lane.
    pub(super) fn dot_under(&self, dots: &Dots, event: EventId) -> Option<usize> {
        dots.index(event).or_else(|| {
            let (trace, all) = (self.source.trace, dots.all());
            let is_own = |index: &usize| all[*index].node == trace.node(event);
            let is_near =
                |index: &usize| trace.at(all[*index].first).0.abs_diff(trace.at(event).0) < INSTANT.0;
            let next = all.partition_point(|dot| dot.first < event);
            let earlier = (0..next).rev().take_while(is_near).find(is_own);
            earlier.or_else(|| (next..all.len()).take_while(is_near).find(is_own))
        })
    }

    /// Computes the x coordinate of each dot.
    pub(super) fn place_dots(&mut self) {
        self.dot_x.clear();
        let Some(dots) = self.drawn_dots() else { return };
        self.pitch = self.stamp_pitch(dots);
        if self.space_dots(dots) {
            return;
        }
        let mut movable = self.place_on_axis(dots);
        for pass in 1..=MAX_EXTENSIONS {
            let (old, end) = (self.frame, movable.iter().map(|index| self.dot_x[*index]).fold(0.0, f64::max));
            // Pulling a long row back would put its first dots under the ticks of a much earlier time.
            if !self.staging.extends_axis || end <= old.right + MAX_DRIFT {
                break;
            }
            self.frame.window = Window::new(old.window.from, old.value(end));
            if pass < MAX_EXTENSIONS {
                movable = self.place_on_axis(dots);
            } else {
                self.dot_x.iter_mut().for_each(|x| *x = self.frame.x(old.value(*x)));
            }
        }
        self.pull_back(dots, &movable);
    }

    /// Returns whether `x` lies between the time of a dot and the distant place to which the dot has moved. A tick there
    /// would give the dot a wrong time.
    pub(super) fn is_passed_by_dot(&self, x: f64) -> bool {
        let dots = self.drawn_dots().map_or(&[][..], Dots::all);
        dots.iter().zip(&self.dot_x).any(|(dot, moved)| {
            let own = self.frame.x(self.source.index.place(self.source.trace, dot.first));
            (moved - own).abs() > 2.0 * MAX_DRIFT && (own - x).abs() > 1.0 && (own < x) == (x < *moved)
        })
    }

    /// Puts each dot at its time or after its causes. Returns the indices of those in the visible range of true time.
    fn place_on_axis(&mut self, dots: &Dots) -> Vec<usize> {
        self.dot_x.clear();
        let window = self.frame.window;
        let mut movable = Vec::new();
        for (index, dot) in dots.all().iter().enumerate() {
            let value = self.source.index.place(self.source.trace, dot.first);
            let mut x = self.frame.x(value);
            if self.frame.axis == Axis::TrueTime && (window.from..=window.to).contains(&value) {
                x = self.after_causes(dots, dot, x);
                movable.push(index);
            }
            self.dot_x.push(x);
        }
        movable
    }

    /// Moves those of the `movable` dots that have passed the end of the axis back onto it. Their causes make
    /// way for them.
    fn pull_back(&mut self, dots: &Dots, movable: &[usize]) {
        let mut limits = vec![self.frame.right; self.dot_x.len()];
        for &index in movable.iter().rev() {
            let (dot, wanted) = (&dots.all()[index], self.dot_x[index]);
            let x = wanted.min(limits[index].max(self.frame.left));
            self.dot_x[index] = x;
            for cause in dot.previous.into_iter().chain(dot.sender) {
                let gap = (wanted - self.dot_x[cause]).min(self.step(&dots.all()[cause], dot, STEP));
                if x < wanted {
                    limits[cause] = limits[cause].min(x - gap);
                }
            }
        }
    }

    /// Moves `x`, the position of `dot` on the time axis, to the right of the dot's direct causes.
    fn after_causes(&self, dots: &Dots, dot: &Dot, x: f64) -> f64 {
        let trace = self.source.trace;
        let mut moved = x;
        for index in dot.previous.into_iter().chain(dot.sender) {
            let (cause, cause_x) = (&dots.all()[index], self.dot_x[index]);
            let has_symbol = is_rare(trace.kind(cause.first)) || is_rare(trace.kind(dot.first));
            let clear = cause_x + self.step(cause, dot, if has_symbol { SYMBOL_STEP } else { STEP });
            moved = moved.max(cause_x);
            if self.is_compressed(dot.first) {
                // Hundreds of dots would otherwise push the rest of the run off the axis.
                continue;
            }
            if dot.is_simultaneous(trace, cause) {
                moved = moved.max(clear);
            } else if cause.node == dot.node {
                moved = moved.max(clear.min(x + MAX_DRIFT));
            }
        }
        moved
    }

    /// Returns the distance that `dot` keeps from `cause`: `usual` pixels, or more for their timestamps.
    fn step(&self, cause: &Dot, dot: &Dot, usual: f64) -> f64 {
        let stamps = if cause.node == dot.node { self.pitch.min(NARROW_PITCH) } else { 0.0 };
        stamps.max(usual * self.frame.mark_scale())
    }

    /// Moves `x`, the position of the current time, past any dots that were moved beyond it.
    pub(crate) fn after_dots(&self, x: f64) -> f64 {
        self.dot_x.iter().fold(x, |x, dot| x.max(dot.min(self.frame.right)))
    }

    /// Returns the point at which the arrow from `from` to `to` must bend to avoid the dots on the lanes that
    /// it crosses, if any.
    pub(super) fn detour(&self, course: &Course, from: Point, to: Point) -> Option<Point> {
        if !self.view.bends_arrows {
            return None;
        }
        let clearance = CLEARANCE * self.frame.mark_scale();
        let (top, bottom) = (course.from.y.min(course.to.y), course.from.y.max(course.to.y));
        let obstacle = |from: Point, to: Point| {
            let mut dots = self.picture.dots.iter().map(|dot| dot.at);
            dots.find(|at| top < at.y && at.y < bottom && distance_to_segment(*at, from, to) < clearance)
        };
        let (dot, along) = (obstacle(from, to)?, from.direction(to));
        let offsets = DETOURS.into_iter().flat_map(|times| [times * clearance, -times * clearance]);
        let mut bends = offsets.map(|by| dot.moved(-along.y * by, along.x * by));
        bends.find(|bend| obstacle(from, *bend).is_none() && obstacle(*bend, to).is_none())
    }
}
