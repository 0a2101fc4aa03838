//! Which picture a step shows, and its drawing: [`PictureCache::lesson_drawing`].

use lightcone_diagram::Drawing;

use super::PictureCache;
use crate::{Model, Panel, aids, screen};

/// The kinds of a step's picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PictureKind {
    /// An instrument, or twins.
    Instrument,
    /// A chart.
    Chart,
    /// The world view.
    World,
    /// The space-time diagram.
    Lanes,
}

impl PictureKind {
    /// The kind that a model shows now.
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
    /// A step's picture of whatever kind in a box of so many pixels, without stars and Earth.
    #[doc(hidden)]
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
