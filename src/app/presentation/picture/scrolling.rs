//! The size of a drawing that runs downwards in the Lab. Its picture is as large as its labels need, and the page
//! scrolls it.

use lightcone_diagram::{Rows, View};

use super::PictureCache;
use crate::Model;
use crate::presentation::picture::figure::WIDTH;

/// The maximum height of a picture, in pixels. Browsers limit the size of a canvas.
pub const MAX_HEIGHT: f64 = 8_000.0;
/// The maximum distance between lanes, in pixels. It leaves space for the longest label on its arrow.
pub(super) const MAX_GAP: f64 = 420.0;

/// Returns whether the Lab's diagram shows the whole run in a box that scrolls.
pub fn scrolls(model: &Model) -> bool {
    model.view.look.is_vertical
        && model.features().follows_drawing
        && model.others().is_empty()
        && model.instrument().is_none()
}

impl PictureCache {
    /// Returns the width and height in pixels that the picture needs in a box `available` pixels wide, or `None`
    /// unless it [`scrolls`].
    pub fn scrolled_size(&mut self, model: &Model, available: f64) -> Option<(f64, f64)> {
        if !scrolls(model) {
            return None;
        }
        self.update_preview(model);
        // The healthy run has every label, so a fault never narrows the picture.
        let trace = model.ghost().map_or(self.preview.as_ref()?.trace(), |(healthy, _)| healthy);
        let width = Rows::width(trace, available);
        self.framed(model, &model.lab_view((width, MAX_HEIGHT)));
        Some((width, self.rows.as_ref()?.height.min(MAX_HEIGHT)))
    }

    /// Returns the length in pixels of the time axis for the whole run of the open protocol or drawing, if any.
    pub(super) fn needed_length(&mut self, model: &Model, view: &View) -> Option<f64> {
        self.framed(model, view);
        match &self.rows {
            Some(rows) => Some(rows.height),
            None => Some(self.preview.as_ref()?.whole_length().clamp(WIDTH, MAX_HEIGHT)),
        }
    }

    /// Freezes or releases the time scale of a picture that scrolls. It must not change under the pointer while
    /// the user drags an arrival.
    pub fn hold_scale(&mut self, is_held: bool) {
        self.is_scale_held = is_held;
    }

    pub(super) fn update_rows(&mut self, model: &Model, view: &View) {
        if !self.is_scale_held {
            let has_rows = scrolls(model) && view.look.is_vertical;
            self.rows = self.preview.as_ref().filter(|_| has_rows).map(|it| it.rows(model, view));
        }
    }
}
