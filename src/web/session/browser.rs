//! What connects the session with the browser: the address, a host page, and dropped files.

pub mod drops;
pub mod host_page;
pub mod routes;
