//! Zooms in on a scenario's key event or on the start of a prolonged run, so that the past fills most of the diagram,
//! and animates each change of the visible range.

use lightcone_diagram::{Folds, Window};
use lightcone_engine::base::TrueTime;

use crate::Model;
use crate::state::session::Revision;

/// The minimum fraction of the time axis that precedes a key event. With the lanes' names and the cards beside the
/// axis, that is still half of the picture.
const MIN_PAST: f64 = 0.8;
/// The real time that a change of the visible range takes, in milliseconds.
const GLIDE: f64 = 450.0;

/// Returns the time up to which the diagram shows a run that a fault has prolonged until `end`, or `None` for all of it.
///
/// The retries before a deadline would squeeze the first steps into a corner. The range therefore starts with the length of
/// the healthy run, and doubles whenever the displayed time leaves it.
pub(super) fn stage_end(model: &Model, end: TrueTime) -> Option<TrueTime> {
    let healthy = model.ghost()?.0.now().0.max(1);
    let length = healthy.saturating_mul(model.shown_now().0.div_ceil(healthy).next_power_of_two());
    (length < end.0 / 2).then_some(TrueTime(length))
}

/// A visible time range and its scale.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::presentation::picture) struct Shot {
    pub window: Window,
    /// The time scale, or `None` for a linear one.
    pub scale: Option<Folds>,
}

impl Shot {
    /// Ends the range early if too little of it precedes `key`. Only time that has yet to pass is cut off.
    pub(super) fn zoomed_on(self, key: TrueTime) -> Self {
        let scale = self.scale.unwrap_or_default();
        let [start, key] = [self.window.from, key.0 as f64].map(|time| scale.folded(time));
        if key <= start {
            return self;
        }
        let to = scale.unfolded(start + (key - start) / MIN_PAST).min(self.window.to);
        Self { window: Window::new(self.window.from, to), ..self }
    }

    /// Returns the shot that lies `fraction` of the way to `target`.
    fn towards(&self, target: &Self, fraction: f64) -> Self {
        if self.scale.is_none() && target.scale.is_none() {
            let between = |from: f64, to: f64| from + (to - from) * fraction;
            let (from, to) = (self.window, target.window);
            return Self {
                window: Window::new(between(from.from, to.from), between(from.to, to.to)),
                scale: None,
            };
        }
        let [from, to] = [self, target].map(|shot| (shot.scale.unwrap_or_default(), shot.window));
        let (scale, window) = Folds::between(&from, &to, fraction);
        Self { window, scale: Some(scale) }
    }
}

/// The animation from one shot of a run to the next.
#[derive(Default)]
pub(in crate::presentation::picture) struct Glide {
    /// The real time in milliseconds, or `None` if pictures are not animated.
    pub clock: Option<f64>,
    /// The latest shot that was asked for, with its run and the picture's width.
    target: Option<((Revision, f64), Shot)>,
    /// The shot at which the running animation began, and the real time at which it did.
    start: Option<(Shot, f64)>,
}

impl Glide {
    /// Returns the shot to draw on the way to `target`. Another run or another width is shown at once.
    pub(in crate::presentation::picture) fn follow(
        &mut self,
        picture: (Revision, f64),
        target: &Shot,
    ) -> Shot {
        let Some(now) = self.clock else { return *target };
        match self.target.replace((picture, *target)) {
            Some((known, _)) if known != picture => self.start = None,
            Some((_, former)) if former != *target => self.start = Some((self.shown(&former, now), now)),
            _ => {}
        }
        self.start.take_if(|(_, since)| now - *since >= GLIDE);
        self.shown(target, now)
    }

    /// Ends the animation, and forgets the last shot.
    pub(in crate::presentation::picture) fn stop(&mut self) {
        (self.target, self.start) = (None, None);
    }

    pub(in crate::presentation::picture) const fn is_running(&self) -> bool {
        self.start.is_some()
    }

    fn shown(&self, target: &Shot, now: f64) -> Shot {
        let Some((start, since)) = &self.start else { return *target };
        let left = (1.0 - (now - since) / GLIDE).clamp(0.0, 1.0);
        start.towards(target, 1.0 - left * left)
    }
}
