//! Mermaid and PlantUML sources in the figure editor. They are converted for display, and stay unchanged
//! until the figure is edited.

use lightcone_analysis::outline::{Choice, Outline};
use lightcone_formats::notation::sequence::{self, Branches, Diagram};
use lightcone_words::say;

use super::direction::DOWNWARDS;
use super::{Editor, Stamps, View, answers, branches, marks};

/// The replacement of a Mermaid or PlantUML source with the figure notation.
pub(super) struct Conversion {
    /// The previous source, in the form of [`Editor::saved`].
    original: String,
    /// The message for the user.
    pub notice: &'static str,
}

impl Editor {
    /// Creates an editor that also parses Mermaid and PlantUML sequence diagrams. Only the Draw screen calls
    /// this, so that other screens need not load those parsers.
    pub fn with_diagrams(source: &str, stamps: Stamps) -> Self {
        Self { carry_over: marks::carried_over, ..Self::with(source, stamps, sequence::read_with) }
    }

    /// Returns the Mermaid and PlantUML sequence diagrams in the source.
    pub fn diagrams(&self) -> &[Diagram] {
        &self.diagrams
    }

    /// Returns the displayed sequence diagram and its index, if the source has any.
    pub fn chosen_diagram(&self) -> Option<(usize, &Diagram)> {
        let index = self.details.diagram.min(self.diagrams.len().checked_sub(1)?);
        Some((index, &self.diagrams[index]))
    }

    /// Displays the sequence diagram with the given index.
    pub fn choose_diagram(&mut self, index: usize) {
        self.details.diagram = index;
        self.load(self.edited(&self.source, self.branches.clone()));
    }

    /// Returns the outline of the displayed sequence diagram, if there is one without errors. A gesture may have
    /// converted it to the figure notation.
    pub fn outline(&self) -> Option<Outline> {
        match self.chosen_diagram() {
            Some((_, diagram)) => diagram.outline(),
            None => marks::outline(&self.source, &self.document.as_ref()?.figure().trace),
        }
    }

    /// Returns the blocks of the displayed sequence diagram that offer a choice of branch.
    pub fn choices(&self) -> &[Choice] {
        self.chosen_diagram().map_or(&[], |(_, diagram)| diagram.choices())
    }

    /// Draws the branch `index` of the block on `line`, as a single undo step.
    pub fn choose_branch(&mut self, line: u32, index: usize) {
        let mut branches = self.branches.clone();
        branches.insert(line, index);
        self.change(&self.source.clone(), branches);
    }

    /// Returns the text for a link. For a sequence diagram, that is its original text and its branches,
    /// without the document around it.
    pub fn shared(&self) -> String {
        let Some(Outline { text, first_line, choices, .. }) = self.outline() else {
            return self.figure_source();
        };
        let viewed = self.with_view(&text);
        branches::join(&viewed, &branches::moved(&branches::relative(first_line, &choices), &text, &viewed))
    }

    /// Shows the text of a link, and returns whether it replaced the source. If the Lab returns the displayed
    /// diagram, the document around it stays, and only its branches can change.
    pub fn open_linked(&mut self, linked: &str) -> bool {
        let (text, wanted) = branches::split(linked);
        let is_shown = |own: &str| answers::is_same_text(own, text) || answers::has_more_answers(own, text);
        if let Some(outline) = self.outline().filter(|outline| is_shown(&outline.text)) {
            if wanted != branches::relative(outline.first_line, &outline.choices) {
                let mut branches = self.branches.clone();
                branches.retain(|line, _| outline.choices.iter().all(|choice| choice.line != *line));
                let shift = outline.first_line - 1;
                branches.extend(wanted.into_iter().map(|(line, index)| (line.saturating_add(shift), index)));
                self.change(&self.source.clone(), branches);
            }
            return false;
        }
        let is_new = self.figure_source() != linked;
        if is_new {
            self.replace(linked);
        }
        is_new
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
            return self.change(&(self.carry_over)(self, source), Branches::new());
        }
        let direction = if self.is_downward() { format!("{DOWNWARDS}\n") } else { String::new() };
        let source = (self.carry_over)(self, &(direction + source));
        let mut converted = self.edited(&self.with_view(&source), Branches::new());
        converted.details.diagram = 0;
        let notice =
            if self.choices().is_empty() { say!("draw.rewritten") } else { say!("draw.rewritten-path") };
        let conversion = Conversion { original: self.saved(), notice };
        let converted = self.separate(converted);
        self.advance(converted);
        self.conversion = Some(conversion);
    }

    /// Returns the text that the last edit has converted, if any. The caller must save it, because the result lacks
    /// the other branches.
    pub fn converted_original(&self) -> Option<&str> {
        self.conversion.as_ref().map(|it| it.original.as_str())
    }

    /// Copies the display options of the current source into the converted source `translation`.
    fn with_view(&self, translation: &str) -> String {
        let Some(view) = View::read(&self.source) else { return translation.to_owned() };
        view.write(translation, (self.find_diagrams)(translation, &Branches::new()).first())
    }
}
