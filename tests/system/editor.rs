//! The editor of figures: its notation, its edits of the source, its gestures and its picture.

mod figures;
mod gestures;
mod misreadings;
mod notation;
mod picture;
mod rewriting;
mod sequences;

use figures::{Dice, document, guide};
