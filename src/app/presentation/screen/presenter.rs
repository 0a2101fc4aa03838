//! Supplies the results that logic asks of the presentation.

use lightcone_diagram::Drawing;

use crate::Model;
use crate::logic::presenter::Presenter;
use crate::presentation::picture::PictureCache;

impl Presenter for Model {
    fn command_text(&self, event: lightcone_engine::base::EventId) -> Option<String> {
        crate::logic::lab::rules::command(self, event)
    }

    fn instrument_drawing(&self, size: (f64, f64)) -> Option<Drawing> {
        Some(PictureCache::default().instrument(self, size)?.ok()?.drawing)
    }
}
