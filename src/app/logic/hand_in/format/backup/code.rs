//! Decides which code an exercise's editor gets when a hand-in is restored.

use crate::state::stored::task::Program;

/// The effect of restoring a hand-in on an exercise's editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RestoredCode<'t> {
    /// The editor keeps its text, because the file adds nothing.
    Unchanged,
    /// The editor has none of the learner's work, and gets this code from the file.
    Taken(&'t str),
    /// The editor keeps the learner's work, which differs from this code in the file.
    Conflict(&'t str),
}

impl Program {
    /// Returns the text in the exercise's editor, or an empty string if the learner has never edited it.
    #[doc(hidden)]
    pub fn editor_text(&self) -> &str {
        if self.draft.is_empty() { &self.passed } else { &self.draft }
    }

    /// Returns the effect of restoring this program over `own`, the one in the browser. `starter` is the exercise's
    /// starter code, which is nobody's work: it neither blocks the file's code nor hides the file's passing version.
    #[doc(hidden)]
    pub fn restored_over(&self, own: &Self, starter: &str) -> RestoredCode<'_> {
        let is_same = |one: &str, other: &str| one.split_whitespace().eq(other.split_whitespace());
        let is_work = |text: &str| !text.trim().is_empty() && !is_same(text, starter);
        let text = if is_work(&self.draft) { &self.draft } else { &self.passed };
        if !is_work(text) || is_same(text, own.editor_text()) {
            RestoredCode::Unchanged
        } else if is_work(own.editor_text()) {
            RestoredCode::Conflict(text)
        } else {
            RestoredCode::Taken(text)
        }
    }
}
