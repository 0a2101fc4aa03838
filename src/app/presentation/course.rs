//! Presents a whole course: its tiles, its topics and its exams.

pub mod planning;
pub mod room;
pub mod tiles;
