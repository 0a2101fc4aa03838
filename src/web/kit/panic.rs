//! Whether the module has panicked. It may then be in any state, so every listener and timer asks [`is_dead`] first.

use std::cell::Cell;

thread_local! {
    static DEAD: Cell<bool> = const { Cell::new(false) };
}

/// Whether the module has stopped for good.
pub fn is_dead() -> bool {
    DEAD.get()
}

/// Stops the module for good. Returns whether it had stopped before.
pub fn set_dead() -> bool {
    DEAD.replace(true)
}
