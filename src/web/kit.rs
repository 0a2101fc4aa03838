//! The lowest layer of the front end: DOM elements, storage, UI strings and worker clients. It depends on no
//! screen.

pub(crate) mod code_field;
pub(crate) mod context_menu;
pub(crate) mod decoding;
pub(crate) mod dialog;
pub mod dom;
pub(crate) mod double_tap;
pub(crate) mod drafts;
pub mod el;
pub(crate) mod entry;
pub(crate) mod frame;
pub(crate) mod icons;
pub(crate) mod interpreter;
pub(crate) mod judge;
pub mod keys;
pub(crate) mod language;
pub(crate) mod loader;
pub(crate) mod locks;
pub mod memo;
pub mod menu;
pub(crate) mod more_lanes;
pub(crate) mod packer;
pub(crate) mod painter;
pub(crate) mod panic;
pub(crate) mod parser_client;
pub mod prelude;
pub(crate) mod press;
pub(crate) mod replacing;
pub(crate) mod restores;
pub(crate) mod scorm;
pub(crate) mod split;
pub(crate) mod storage;
pub(crate) mod texts;
pub(crate) mod versions;
pub(crate) mod words;
pub(crate) mod worker_client;
