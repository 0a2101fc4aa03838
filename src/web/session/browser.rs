//! What connects the session with the browser: the address, a host page, and dropped files.

pub mod commands;
pub mod drops;
pub mod routes;
