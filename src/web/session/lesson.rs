//! All that is about a lesson: its file, the guided form, its panel in the Lab, its picture and its quiz.

pub mod guided;
pub mod lab;
pub mod picture;
pub mod quiz;
pub mod ways;
