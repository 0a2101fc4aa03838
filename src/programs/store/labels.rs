//! Adds record keys to event labels. Must not depend on the operations being labelled.

use lightcone_engine::sim::Word;

use super::{Member, RECORDS};

/// Appends a record's key to the event label `what`, as in `write y`. The default key, `x`, is not appended.
pub fn on(what: &'static str, key: char) -> Word {
    if key == RECORDS[0] { what.into() } else { format!("{what} {key}").into() }
}

impl Member {
    /// Sets whether event labels mention the default key `x`, which is normally omitted. Useful when both
    /// records, `x` and `y`, are in use.
    #[must_use]
    pub fn naming_records(self, names_records: bool) -> Self {
        Self { names_records, ..self }
    }

    pub(super) fn on(&self, what: &'static str, key: char) -> Word {
        if self.names_records { format!("{what} {key}").into() } else { on(what, key) }
    }
}
