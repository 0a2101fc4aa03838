//! The results that logic asks of the presentation, which implements this trait for `Model`.

use lightcone_diagram::Drawing;
use lightcone_engine::base::EventId;

/// The parts of the presentation that logic stores or quotes.
pub(crate) trait Presenter {
    /// Says what a node does on the command that `event` records, as its caption does.
    fn command_text(&self, event: EventId) -> Option<String>;

    /// Draws the instrument that is shown, if any, so that a sentence can take its colours.
    fn instrument_drawing(&self, size: (f64, f64)) -> Option<Drawing>;
}
