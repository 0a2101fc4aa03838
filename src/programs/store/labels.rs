//! Adds record keys to event labels. Must not depend on the operations being labelled.

use lightcone_engine::sim::Word;

use super::{Member, RECORDS};

/// Returns the label `what` followed by the record's key. The key is omitted for the first record, `x`.
pub fn on(what: &'static str, key: char) -> Word {
    if key == RECORDS[0] { what.into() } else { format!("{what} {key}").into() }
}

impl Member {
    /// Sets whether labels also include the key of the first record, which is useful when both records are in
    /// use.
    #[must_use]
    pub fn naming_records(self, names_records: bool) -> Self {
        Self { names_records, ..self }
    }

    pub(super) fn on(&self, what: &'static str, key: char) -> Word {
        if self.names_records { format!("{what} {key}").into() } else { on(what, key) }
    }
}
