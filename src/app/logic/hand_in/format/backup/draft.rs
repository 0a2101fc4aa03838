//! A stored program or figure. The format is a line with the timestamp, a line that identifies the editor,
//! and then the source.

/// The editor ID of drafts from the figure editor.
pub(super) const DRAW: &str = "draw";

#[derive(Clone, Copy)]
pub(super) struct Draft<'t> {
    /// The time of the last change, in milliseconds since the Unix epoch.
    pub at: u64,
    /// The ID of the editor that the draft belongs to: `sandbox`, `draw`, `step/PUZZLE` or `LESSON/STEP`. In
    /// a learning management system (SCORM), a step's ID also has a prefix that identifies the learner's
    /// attempt.
    pub editor: &'t str,
    pub text: &'t str,
}

impl<'t> Draft<'t> {
    /// Parses a stored draft. Returns `None` if it is malformed or its text is blank.
    pub(super) fn read(stored: &'t str) -> Option<Self> {
        let (at, rest) = stored.split_once('\n')?;
        let (editor, text) = rest.split_once('\n').filter(|(_, text)| !text.trim().is_empty())?;
        Some(Self { at: at.parse().ok()?, editor, text })
    }

    pub(super) fn write(self) -> String {
        format!("{}\n{}\n{}", self.at, self.editor, self.text)
    }

    /// Returns the ID of the lesson in which the draft was written, if any.
    pub(super) fn lesson(self) -> Option<&'t str> {
        self.editor.rsplit('/').nth(1)
    }

    /// Returns a key for detecting duplicate drafts. It ignores trailing whitespace, which hand-ins do not
    /// preserve.
    pub(super) fn content(self) -> String {
        let lines = self.text.trim_end().lines().map(str::trim_end);
        Vec::from_iter([self.editor].into_iter().chain(lines)).join("\n")
    }
}
