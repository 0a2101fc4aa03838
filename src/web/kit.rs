//! The lowest floor: elements, the DOM, storage, texts and the clients of the workers. It knows no screen.

pub mod code_field;
pub mod context_menu;
pub mod dialog;
pub mod dom;
pub mod drafts;
pub mod el;
pub mod entry;
pub mod frame;
pub mod icons;
pub mod interpreter;
pub mod judge;
pub mod keys;
pub mod language;
pub mod locks;
pub mod memo;
pub mod menu;
pub mod painter;
pub mod panic;
pub mod prelude;
pub mod press;
pub mod reading;
pub mod scorm;
pub mod storage;
pub mod texts;
pub mod words;
pub mod worker_client;
