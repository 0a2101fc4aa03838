//! Decides how far a protocol's diagram may change its time axis to make space for timestamps.

use lightcone_diagram::{Spacing, View, Window};

use super::{Preview, decisive, violations};
use crate::Model;
use crate::logic::lab::scenario;

impl Preview {
    /// Returns the freedom of a diagram whose time scale may be stretched, and whose range is `framed` unless
    /// the user has chosen another. It never scrolls past what the caption is about.
    pub(super) fn spacing(&self, model: &Model, view: &View, framed: Window) -> Spacing {
        if view.window != Some(framed) {
            return Spacing::Stretches;
        }
        let trace = model.trace();
        let violation = violations(model).into_iter().map(|it| it.event).max();
        let keys = if scenario::caption(model).is_some() { &self.keys[..] } else { &[] };
        let key = keys.iter().map(|key| key.event).rfind(|event| event.index() < trace.len());
        let latest = [violation, key, self.dots.all().last().map(|dot| dot.first)];
        let causes = latest.into_iter().flatten().map(|event| decisive::times(trace, event).cause);
        let action = self.outline.action.filter(|_| self.keys.is_empty());
        let kept = causes.chain(self.outline.named).chain(action).map(|at| at.0 as f64);
        Spacing::Scrolls(kept.filter(|at| framed.from <= *at).reduce(f64::min).unwrap_or(framed.from))
    }
}
