//! Keeps the results of work that was done with an earlier release.

pub mod added_lessons;
pub mod earlier_editions;
pub mod faulty_question;
