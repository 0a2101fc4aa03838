//! The Lab's state: the open protocol or drawing, the last change, and the undo stack.

pub(crate) mod continued;
pub(crate) mod debris;
pub(crate) mod drawing;
pub(crate) mod edit;
pub(crate) mod effect;
pub(crate) mod ending;
pub(crate) mod predict;
pub(crate) mod protocol;
pub(crate) mod search;
pub(crate) mod task;
pub(crate) mod timeline;
pub(crate) mod undo;
