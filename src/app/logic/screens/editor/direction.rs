//! Whether a figure runs downwards on any screen, as a sequence diagram does.

use lightcone_diagram::Rows;

use super::Editor;

/// The comment that keeps an imported diagram's direction after an edit has converted its text.
pub(super) const DOWNWARDS: &str = "# downwards";

/// Returns whether a figure's source has the comment that makes it run downwards.
pub(crate) fn is_marked_downwards(source: &str) -> bool {
    source.lines().any(|line| line == DOWNWARDS)
}

impl Editor {
    /// Returns the width in pixels of a figure that runs downwards on any screen, in a box `available` pixels
    /// wide. Returns `None` for a figure whose direction depends on the screen.
    pub fn downward_width(&self, available: f64) -> Option<f64> {
        self.is_downward().then(|| Rows::width(&self.shown.figure.trace, available))
    }

    pub(super) fn is_downward(&self) -> bool {
        self.chosen_diagram().is_some_and(|(_, it)| it.is_imported()) || is_marked_downwards(&self.source)
    }
}
