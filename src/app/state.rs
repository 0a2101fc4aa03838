//! The lowest floor: [`Model`](crate::Model), its parts and the messages that change it.
//!
//! Each part keeps its own invariants, and knows nothing of the floors above.

pub(crate) mod comparing;
pub(crate) mod imported_log;
pub(crate) mod lab;
pub(crate) mod lesson;
pub(crate) mod model;
pub(crate) mod msg;
pub(crate) mod page;
pub(crate) mod sandbox;
pub(crate) mod session;
pub(crate) mod status;
pub(crate) mod stored;
pub mod titles;
pub(crate) mod view;
