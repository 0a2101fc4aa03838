//! The code that draws the instruments. In the release page, any chunk that called it directly would contain them all.

use lightcone_engine::late;

use super::{Input, Instrument, draw_by_kind};

late! {
    pub(super) const DRAW_INSTRUMENT: Late<fn(&Input<'_>) -> Result<Instrument, String>> = draw_by_kind;
    pub fn provide;
}
