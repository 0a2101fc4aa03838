//! Keeps the labels of an instrument's messages in place while the learner taps them to solve a goal.

use std::collections::BTreeMap;

use lightcone_diagram::instruments::{Action, Instrument, label_keys};
use lightcone_diagram::shape::Point;

use crate::logic::lesson::pacing;
use crate::{Model, message_named};

/// The positions at which an instrument's tappable labels first appeared.
#[derive(Default)]
pub(super) struct Pins {
    /// The lesson ID, step index and picture size for which the positions hold.
    place: (&'static str, usize, (f64, f64)),
    positions: BTreeMap<String, i64>,
    /// The centres of the labels' badges in the previous picture.
    pub badges: Vec<Point>,
}

impl Pins {
    /// Returns the positions of the view's drag handles, together with those of the labels.
    pub(super) fn positions(&mut self, model: &Model, size: (f64, f64)) -> BTreeMap<String, i64> {
        let place = (model.lesson_id(), model.guide().step, size);
        if self.place != place {
            *self = Self { place, ..Self::default() };
        }
        let mut all = model.page().instrument.positions.clone();
        if pacing::added_acts(model) > 0 {
            all.extend(self.positions.clone());
        }
        all
    }

    /// Records the position of each tappable label in `drawn` that has none yet.
    pub(super) fn record(&mut self, model: &Model, drawn: &Instrument) {
        for target in &drawn.targets {
            let Action::Lose(name) = target.action else { continue };
            let Some(message) = message_named(model.trace(), name) else { continue };
            let ([x, y], at) = (label_keys(model.trace(), message), target.area.middle());
            self.positions.entry(x).or_insert(at.x.round() as i64);
            self.positions.entry(y).or_insert(at.y.round() as i64);
        }
    }
}
