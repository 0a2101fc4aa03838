//! A source that is Mermaid or PlantUML. It is shown in translation, and stays as it is written until the figure is edited.

use lightcone_formats::notation::sequence::{self, Diagram};
use lightcone_words::say;

use super::{Editor, Stamps, View};

impl Editor {
    /// An editor that also reads sequence diagrams. Only Draw makes one, so that no other screen loads their readers.
    pub fn with_diagrams(source: &str, stamps: Stamps) -> Self {
        Self::with(source, stamps, sequence::read)
    }

    /// The sequence diagrams of the source.
    pub fn diagrams(&self) -> &[Diagram] {
        &self.diagrams
    }

    /// The one that is shown, and its place among them.
    pub fn chosen_diagram(&self) -> Option<(usize, &Diagram)> {
        let place = self.chosen.min(self.diagrams.len().checked_sub(1)?);
        Some((place, &self.diagrams[place]))
    }

    /// Shows another of them.
    pub fn choose_diagram(&mut self, place: usize) {
        self.chosen = place;
        self.load(&self.source.clone());
    }

    /// The source in the figure notation.
    pub fn figure_source(&self) -> String {
        match self.document.as_ref().filter(|_| !self.diagrams.is_empty()) {
            Some(document) => self.with_view(document.source()),
            None => self.source.clone(),
        }
    }

    /// Replaces a diagram by its translation.
    pub fn rewrite_as_figure(&mut self) {
        self.rewrite(&self.figure_source());
    }

    /// Takes the source of an edited figure.
    pub(super) fn rewrite(&mut self, source: &str) {
        if self.diagrams.is_empty() {
            return self.replace(source);
        }
        self.replace(&self.with_view(source));
        self.remark = Some(say!("draw.rewritten"));
    }

    /// A translation with the view that the diagram's source chooses.
    fn with_view(&self, translation: &str) -> String {
        View::read(&self.source).map_or_else(|| translation.to_owned(), |view| view.write(translation))
    }
}
