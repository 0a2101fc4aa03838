//! Mermaid and PlantUML sources in the figure editor. They are converted for display, and stay unchanged
//! until the figure is edited.

use lightcone_formats::notation::sequence::{self, Diagram};
use lightcone_words::say;

use super::direction::DOWNWARDS;
use super::{Editor, Stamps, View};

impl Editor {
    /// Creates an editor that also parses Mermaid and PlantUML sequence diagrams. Only the Draw screen calls
    /// this, so that other screens need not load those parsers.
    pub fn with_diagrams(source: &str, stamps: Stamps) -> Self {
        Self::with(source, stamps, sequence::read)
    }

    /// Returns the Mermaid and PlantUML sequence diagrams in the source.
    pub fn diagrams(&self) -> &[Diagram] {
        &self.diagrams
    }

    /// Returns the displayed sequence diagram and its index, if the source has any.
    pub fn chosen_diagram(&self) -> Option<(usize, &Diagram)> {
        let index = self.chosen.min(self.diagrams.len().checked_sub(1)?);
        Some((index, &self.diagrams[index]))
    }

    /// Displays the sequence diagram with the given index.
    pub fn choose_diagram(&mut self, index: usize) {
        self.chosen = index;
        self.load(&self.source.clone());
    }

    /// Returns the source in Lightcone's figure notation, converting it from Mermaid or PlantUML if
    /// necessary.
    pub fn figure_source(&self) -> String {
        match self.document.as_ref().filter(|_| !self.diagrams.is_empty()) {
            Some(document) => self.with_view(document.source()),
            None => self.source.clone(),
        }
    }

    /// Replaces a Mermaid or PlantUML source with the equivalent figure notation.
    pub fn rewrite_as_figure(&mut self) {
        self.rewrite(&self.figure_source());
    }

    /// Replaces the source after a graphical edit, and notifies the user if this converted it from Mermaid or
    /// PlantUML.
    pub(super) fn rewrite(&mut self, source: &str) {
        if self.diagrams.is_empty() {
            return self.replace(source);
        }
        let direction = if self.is_downward() { format!("{DOWNWARDS}\n") } else { String::new() };
        self.replace(&self.with_view(&(direction + source)));
        self.remark = Some(say!("draw.rewritten"));
    }

    /// Copies the display options of the current source into the converted source `translation`.
    fn with_view(&self, translation: &str) -> String {
        View::read(&self.source).map_or_else(|| translation.to_owned(), |view| view.write(translation))
    }
}
