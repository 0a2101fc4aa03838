//! The top floor: all that shows or changes the model.

pub mod browser;
pub mod code;
pub mod dialogs;
pub mod exports;
pub mod lab;
pub mod lesson;
pub mod page;
pub mod pictures;
pub mod root;
pub mod teach;
pub mod views;
