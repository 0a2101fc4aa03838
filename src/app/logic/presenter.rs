//! The one result that logic asks of the presentation, which implements this trait for `Model`.

use lightcone_diagram::Drawing;

/// Draws for a beat's caption, which takes its colours from the picture at the beat's end before the beat plays.
pub(crate) trait Presenter {
    /// Draws the instrument that is shown, if any.
    fn instrument_drawing(&self, size: (f64, f64)) -> Option<Drawing>;
}
