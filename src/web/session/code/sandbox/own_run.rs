//! Which program the sandbox's picture shows while its text has a mistake. Lessons use the same session, and leave their runs in it.

use std::cell::{Cell, RefCell};

/// A program in which nothing happens.
const BLANK: &str = include_str!("blank.txt");

thread_local! {
    /// The last text that has run in the sandbox.
    static LAST: RefCell<Option<String>> = const { RefCell::new(None) };
    /// Whether the session's program may be a lesson's.
    static IS_FOREIGN: Cell<bool> = const { Cell::new(false) };
}

/// Notes that a lesson has had the session.
pub fn lend() {
    IS_FOREIGN.set(true);
}

/// Notes a text of the sandbox that runs.
pub fn keep(text: &str) {
    IS_FOREIGN.set(false);
    LAST.set(Some(text.to_owned()));
}

/// Whether the program on screen may be another than the learner's.
pub fn is_foreign() -> bool {
    IS_FOREIGN.get()
}

/// The text to run in place of a lesson's, if the one that is `running` may be that.
pub fn replacement(running: &str) -> Option<String> {
    let text = LAST.with_borrow(Clone::clone).unwrap_or_else(|| BLANK.to_owned());
    (is_foreign() && text != running).then_some(text)
}

/// Whether a text only stands in for a run that there never was.
pub fn is_blank(text: &str) -> bool {
    text == BLANK
}
