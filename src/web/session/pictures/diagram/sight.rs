//! The diagram's viewport: panning, zooming and following the current time.
//!
//! Must not depend on which key or pointer triggered a change.

use lightcone_app::subject::Subject;
use lightcone_app::{Axis, Model};
use lightcone_course::scenes::RunSpec;
use lightcone_diagram::{Frame, Index, View, Window, decimal_step};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Trace;

use super::{Diagram, PaintCache, VisibleRange};
use crate::kit::prelude::*;

/// The distance that one key press pans, as a fraction of the visible range.
const PAN_STEP: f64 = 0.25;

/// The minimum length of the visible range, in axis units. It is this small because simultaneous events are
/// drawn at most one nanosecond apart.
const MIN_WINDOW: f64 = 4.0;

/// The minimum space per event on the busiest lane when the visible range is chosen automatically, in pixels.
const MIN_EVENT_SPACING: f64 = 18.0;

/// The maximum number of lanes for which the normal event spacing is used. With more lanes, events are spaced
/// further apart, because more arrows cross each lane.
const FEW_LANES: f64 = 8.0;

/// The maximum number of events that are simulated to choose the time scale.
const MAX_SCALE_EVENTS: usize = 20_000;

/// The maximum length of the visible range, as a multiple of the run's length.
const MAX_WINDOW_FACTOR: f64 = 4.0;

impl Diagram {
    /// Scales the visible range by `factor` around the focused event, or else the current time if following
    /// it, or else the centre.
    pub(super) fn zoom(self, factor: f64) {
        if self.is_scrolling() {
            return self.zoom_box(factor, None);
        }
        let Some(frame) = self.picture(|picture| picture.frame) else { return };
        let window = frame.window;
        let focused = self.tab_stop.get_untracked().filter(|_| self.is_focused.get_untracked());
        let at = match focused.and_then(|event| self.axis_position(event)) {
            Some(at) => at,
            None if self.is_following.get_untracked() => window.to,
            None => (window.from + window.to) / 2.0,
        };
        self.set_window(frame.zoomed(factor, at));
    }

    /// Scales the visible range by `factor` around the pixel position `x`.
    pub(super) fn zoom_at(self, factor: f64, x: f64) {
        if self.is_scrolling() {
            self.zoom_box(factor, Some(x));
        } else if let Some(frame) = self.picture(|picture| picture.frame) {
            self.set_window(frame.zoomed(factor, frame.value(x)));
        }
    }

    /// Drags the picture by `x` pixels along the time axis and `y` pixels across the lanes.
    pub(super) fn drag(self, x: f64, y: f64) {
        let Some(frame) = self.picture(|picture| picture.frame) else { return };
        if x != 0.0 {
            self.is_following.set(false);
            self.set_window(frame.moved(-x));
        }
        if y != 0.0 {
            self.scroll_to(&frame, self.scroll.get_untracked() - y);
        }
    }

    /// Pans the visible range one step earlier or later.
    pub(super) fn pan(self, is_later: bool) {
        let Some(frame) = self.picture(|picture| picture.frame) else { return };
        if self.is_scrolling() {
            let step = PAN_STEP * self.size.get_untracked().1;
            return self.scroll_by(0.0, if is_later { step } else { -step });
        }
        let step = PAN_STEP * (frame.right - frame.left);
        self.drag(if is_later { -step } else { step }, 0.0);
    }

    /// Zooms to fit the whole run.
    pub(super) fn fit(self) {
        if self.is_scrolling() {
            return self.zoom_box(f64::INFINITY, None);
        }
        self.visible_range.set(VisibleRange::Whole);
        self.scroll.set(0.0);
        self.is_following.set(false);
    }

    /// Toggles whether the visible range follows the current time.
    pub(super) fn flip_following(self) {
        let is_following = !self.is_following.get_untracked();
        self.is_following.set(is_following);
        match (is_following, self.visible_range.get_untracked()) {
            (true, VisibleRange::Whole) => self.visible_range.set(VisibleRange::Latest),
            (false, VisibleRange::Latest) => {
                if let Some(frame) = self.picture(|picture| picture.frame) {
                    self.visible_range.set(VisibleRange::Chosen(frame.window));
                }
            }
            (true, VisibleRange::Latest)
            | (false, VisibleRange::Whole)
            | (_, VisibleRange::Chosen(_) | VisibleRange::Held(_)) => {}
        }
    }

    /// Freezes the automatic visible range during a drag, or releases it.
    pub(super) fn hold(self, is_held: bool) {
        match (is_held, self.visible_range.get_untracked(), self.picture(|picture| picture.frame.window)) {
            (true, VisibleRange::Latest, Some(window)) => self.visible_range.set(VisibleRange::Held(window)),
            (false, VisibleRange::Held(_), _) => self.visible_range.set(VisibleRange::Latest),
            _ => {}
        }
    }

    /// Zooms to the range between two events, with a small margin at both ends.
    pub(super) fn show(self, from: EventId, to: EventId) {
        if let (Some(from), Some(to)) = (self.axis_position(from), self.axis_position(to)) {
            let room = ((to - from) * 0.2).max(MIN_WINDOW);
            self.is_following.set(false);
            self.set_window(Window::new(from - room, to + room));
        }
    }

    /// Pans and scrolls so that `event` is visible.
    pub(super) fn reveal(self, event: EventId) {
        if self.is_scrolling() {
            return self.reveal_in_box(event);
        }
        let (Some(frame), Some(at)) = (self.picture(|picture| picture.frame), self.axis_position(event))
        else {
            return;
        };
        self.reveal_value(at);
        let lanes = self.lanes();
        let node = self.page.read(|model| model.trace().node(event));
        if let Some(index) = lanes.iter().position(|lane| *lane == node) {
            let y = frame.top + frame.gap * index as f64 - self.scroll.get_untracked();
            if y < frame.top || y > frame.bottom {
                let middle = (frame.top + frame.bottom) / 2.0;
                self.scroll_to(&frame, self.scroll.get_untracked() + y - middle);
            }
        }
    }

    /// Pans so that the axis value `at` is visible.
    pub(super) fn reveal_value(self, at: f64) {
        let Some(frame) = self.picture(|picture| picture.frame) else { return };
        let x = frame.x(at);
        if x < frame.left || x > frame.right {
            self.is_following.set(false);
            let length = frame.window.length();
            self.set_window(Window::new(at - length / 2.0, at + length / 2.0));
        }
    }

    /// Scrolls the lanes to the offset `to`, clamped to the scrollable range.
    pub(super) fn scroll_to(self, frame: &Frame, to: f64) {
        self.scroll.set(to.clamp(0.0, (frame.content_height - frame.height).max(0.0)));
    }

    /// Returns the position of `event` on the axis, or `None` if the event is not in the trace.
    pub(super) fn axis_position(self, event: EventId) -> Option<f64> {
        self.page.read(|model| {
            let is_there = event.index() < model.trace().len();
            is_there.then(|| self.kept.with_value(|kept| kept.cache.index().place(model.trace(), event)))
        })
    }

    fn set_window(self, window: Window) {
        let whole =
            self.page.read(|model| self.kept.with_value(|kept| kept.cache.index().extent(model.trace())));
        let max = (whole.length() * MAX_WINDOW_FACTOR).max(MIN_WINDOW);
        let middle = (window.from + window.to) / 2.0;
        let half = window.length().clamp(MIN_WINDOW, max) / 2.0;
        // Always keep some part of the run visible.
        let middle = middle.clamp(whole.from - half * 0.8, whole.to + half * 0.8);
        self.visible_range.set(VisibleRange::Chosen(Window::new(middle - half, middle + half)));
    }
}

impl PaintCache {
    /// Computes the window of the axis to display. `None` means the whole run, or the part that an open
    /// protocol's picture chooses.
    pub(super) fn window(
        &self,
        model: &Model,
        view: &View,
        range: VisibleRange,
        is_following: bool,
    ) -> Option<Window> {
        let end = || match view.drawn_axis() {
            Axis::TrueTime => view.present(model.trace().now()).0 as f64,
            Axis::Causal | Axis::Lamport | Axis::Wall => self.cache.index().extent(model.trace()).to,
        };
        let is_framed = model.features().is_previewed && view.drawn_axis() == Axis::TrueTime;
        match range {
            VisibleRange::Latest if is_framed => None,
            VisibleRange::Whole if is_framed => Some(Window::new(0.0, end())),
            VisibleRange::Whole => None,
            VisibleRange::Chosen(window) if is_following => Some(window.following(end())),
            VisibleRange::Chosen(window) | VisibleRange::Held(window) => Some(window),
            VisibleRange::Latest => {
                let end = end();
                let length = match &self.scale {
                    Some((_, scale)) if view.drawn_axis() == Axis::TrueTime => Some(
                        legible_length(&scale.0, &scale.1, view)
                            .unwrap_or_else(|| (scale.0.now().0 as f64).max(end)),
                    ),
                    _ => {
                        legible_length(model.trace(), self.cache.index(), view).filter(|length| *length < end)
                    }
                };
                // The run so far fills the width until the window reaches its maximum legible length and
                // starts to slide.
                length
                    .map(|length| Window::new((end - length).max(0.0), if end > 0.0 { end } else { length }))
            }
        }
    }

    /// Chooses a readable time scale by running the scene once with its default settings.
    pub(super) fn follow_scale(&mut self, model: &Model) {
        let scene = model.scene();
        // The sandbox's default run is no guide to the scale of another program.
        if !Subject::of(model).can_run() || model.program().is_some() || model.features().is_previewed {
            self.scale = None;
        } else if self.scale.as_ref().is_none_or(|(of, _)| *of != scene.id) {
            let mut engine = RunSpec::of(scene).start();
            while engine.trace().len() < MAX_SCALE_EVENTS && engine.step().is_ok() {}
            let mut index = Index::new();
            index.follow(engine.trace(), Axis::TrueTime);
            self.scale = Some((scene.id, Box::new((engine.trace().clone(), index))));
        }
    }
}

/// Returns how much of the end of the run can be shown without crowding events, in axis units. Returns `None`
/// if the whole run fits. The length is rounded so that it does not jitter during playback.
fn legible_length(trace: &Trace, index: &Index, view: &View) -> Option<f64> {
    let lanes = view.look.lanes(trace, index, &view.lanes);
    let room = MIN_EVENT_SPACING * (lanes.len() as f64 / FEW_LANES).clamp(1.0, 4.0);
    let max = (if view.look.is_vertical { view.height } else { view.width } / room) as usize;
    let starts = lanes.into_iter().filter_map(|node| {
        let lane = index.lane(trace, node);
        let first = lane.len().checked_sub(max)?;
        Some(index.place(trace, EventId(*lane.get(first)?)))
    });
    let from = starts.reduce(f64::max)?;
    Some(decimal_step((index.extent(trace).to - from).max(MIN_WINDOW)))
}
