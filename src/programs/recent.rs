//! A short history of recent values, for display on a node's card.

/// The maximum number of entries stored.
const MAX_ENTRIES: usize = 6;

/// A bounded list of the most recent entries, oldest first.
#[derive(Clone, Debug)]
pub(crate) struct Recent<T>(Vec<T>);

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T> Recent<T> {
    /// Appends an entry, and drops the oldest one if the list is full.
    pub(crate) fn push(&mut self, entry: T) {
        if self.0.len() == MAX_ENTRIES {
            self.0.remove(0);
        }
        self.0.push(entry);
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> {
        self.0.iter()
    }
}
