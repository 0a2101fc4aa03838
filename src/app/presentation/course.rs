//! What is shown of a course as a whole: its tiles, its topics and its exams.

pub mod planning;
pub mod room;
pub mod tiles;
