//! Whether the page stands in a frame of another page, and which form it takes there.

use crate::kit::prelude::*;

/// Up to this height a frame has room for a step and its picture alone, in pixels.
const LOW: f64 = 560.0;

/// The name of a frame that shows the whole page however low it is, as that of the SCORM launch page.
const WHOLE: &str = "lightcone-whole";

/// Whether the page shows one step with its picture and little else: asked for by `?embed`, or for want of room.
pub fn is_embedded() -> bool {
    asks_to_embed() || is_framed() && height() < LOW && window().name().ok().as_deref() != Some(WHOLE)
}

/// Whether the address has `?embed`.
pub fn asks_to_embed() -> bool {
    let query = window().location().search().unwrap_or_default();
    query.trim_start_matches('?').split('&').any(|part| part == "embed" || part.starts_with("embed="))
}

/// The height of the page's window, in pixels.
pub fn height() -> f64 {
    window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX)
}

/// Whether the page stands in a frame.
pub fn is_framed() -> bool {
    window().parent().ok().flatten().is_some_and(|parent| parent != window())
}
