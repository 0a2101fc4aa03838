//! The browser's storage: its keys, the saved sessions, and the separation of work by site.

pub mod keys;
pub(crate) mod saved;
pub mod site;
