//! The top floor: view-models, pictures and files that are made from the state.
//!
//! It only reads the page's model. To draw another run, such as a worksheet's, it builds a model of its own.

pub(crate) mod course;
pub mod export;
pub(crate) mod lab;
pub(crate) mod lesson;
pub mod picture;
pub mod screen;
pub mod split_points;
