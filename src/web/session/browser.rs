//! Connects the session to the browser: the URL, an embedding host page, and dropped files.

pub mod drops;
pub mod host_page;
pub mod routes;
