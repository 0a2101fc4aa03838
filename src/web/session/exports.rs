//! What the module exports to scripts, beside the page.

pub mod learn;
pub mod script;
