//! The picture, captions and cards of *Constellation Clock Sync*.

pub(crate) mod caption;
pub(crate) mod card;
mod excerpt;
pub(crate) mod picture;
