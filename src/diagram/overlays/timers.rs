//! Labels the timers that expired.
//!
//! # What it does
//!
//! Shows each timer's purpose beside its marker, where more important labels leave space.
//!
//! # The assumption it breaks
//!
//! A timeout says something about other nodes. In fact, it only says that time has passed.
//!
//! # What to look for
//!
//! A timer that expires while the reply is still in flight.
//!
//! # Sources
//!
//! The scene's own programs.

use lightcone_words::english;

use super::{Overlay, words};
use crate::layout::PictureBuilder;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "timers",
    title: english!("overlay.timers"),
    effect: english!("overlay.timers-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("timers.rs"),
    draw,
};

fn draw(sheet: &mut PictureBuilder<'_>) {
    words::draw_tags(sheet, words::Rank::Timer);
}
