//! Determines which kind of picture a step shows, and draws it with [`PictureCache::lesson_drawing`].

use lightcone_diagram::Drawing;

use super::PictureCache;
use crate::presentation::picture::aids;
use crate::presentation::screen;
use crate::{Model, Panel};

/// The kind of picture that a lesson step shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureKind {
    /// A specialised view of one kind of state, or two runs side by side.
    Instrument,
    /// A chart.
    Chart,
    /// The world view.
    World,
    /// The space-time diagram.
    Lanes,
}

impl PictureKind {
    /// Returns the kind of picture that `model` currently shows.
    pub fn of(model: &Model) -> Self {
        if model.instrument().is_some() || aids::twins(model).is_some() {
            Self::Instrument
        } else if screen::charted(model).is_some() {
            Self::Chart
        } else if model.page().is_open(Panel::World) {
            Self::World
        } else {
            Self::Lanes
        }
    }
}

impl PictureCache {
    /// Draws the current step's picture at `size` pixels, without the backdrop of stars and Earth.
    pub fn lesson_drawing(&mut self, model: &Model, size: (f64, f64), is_vertical: bool) -> Drawing {
        let drawing = match PictureKind::of(model) {
            PictureKind::Instrument => self.instrument_with_strip(model, size),
            PictureKind::Chart => screen::charted(model)
                .map(|it| it.chart(size.0, size.1).draw_in_lesson(screen::is_chart_asked(model))),
            PictureKind::World => Some(model.world(&model.world_view(size)).draw()),
            PictureKind::Lanes => None,
        };
        drawing.unwrap_or_else(|| self.stage(model, &model.lesson_view(size, is_vertical), 0.0).draw())
    }
}
