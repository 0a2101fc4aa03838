//! The instrument `roles`.

use lightcone_engine::sim::{NodeCard, Trace};

use super::{Input, Instrument};

pub(super) fn fits(_: &Trace, _: &[NodeCard]) -> bool {
    false
}

pub(super) fn draw(_: &Input<'_>) -> Result<Instrument, String> {
    Err("`roles` cannot be drawn yet; choose `lanes`".to_owned())
}
