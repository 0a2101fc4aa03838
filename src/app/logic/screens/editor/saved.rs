//! The text under which a figure is stored: its source, and then a line each for the chosen branches, the chosen
//! diagram and the name, where these are set. The editor removes those lines when it opens the text.

use lightcone_formats::notation::sequence::Branches;

use super::{Editor, Version, branches};

const DIAGRAM: &str = "\n# chosen diagram: ";
const NAME: &str = "\n# saved as: ";

/// The properties of a saved figure that a link to it omits.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Details {
    /// The index of the displayed sequence diagram, among those in the source.
    pub diagram: usize,
    /// The name that the user has given the figure, on a single line. Empty if there is none.
    pub name: String,
}

impl Details {
    /// Appends these details to `text`, in the form that [`split_details`] reads.
    pub fn appended_to(&self, text: &str) -> String {
        let mut saved = text.to_owned();
        if self.diagram > 0 {
            saved += &format!("{DIAGRAM}{}", self.diagram.saturating_add(1));
        }
        if !self.name.is_empty() {
            saved = [&saved, NAME, &self.name].concat();
        }
        saved
    }
}

/// Separates the details from the rest of a saved figure.
pub fn split_details(saved: &str) -> (&str, Details) {
    let (rest, name) =
        saved.rsplit_once(NAME).filter(|(_, name)| !name.contains('\n')).unwrap_or((saved, ""));
    let chosen = rest
        .rsplit_once(DIAGRAM)
        .and_then(|(text, number)| Some((text, number.parse::<usize>().ok()?.checked_sub(1)?)));
    let (text, diagram) = chosen.unwrap_or((rest, 0));
    (text, Details { diagram, name: name.to_owned() })
}

impl Editor {
    /// Returns the figure in the form that [`Self::replace`] restores.
    pub fn saved(&self) -> String {
        self.details.appended_to(&branches::join(&self.source, &self.branches))
    }

    /// Returns whether the source holds a figure or a diagram without errors.
    pub fn is_readable(&self) -> bool {
        let has_valid_diagram = || self.diagrams.iter().any(|diagram| diagram.document().is_ok());
        !self.source.trim().is_empty() && (self.mistakes.is_empty() || has_valid_diagram())
    }

    /// Names the current figure. Undo does not revert this.
    pub fn set_name(&mut self, name: &str) {
        name.clone_into(&mut self.details.name);
        for version in self.undo.iter_mut().chain(&mut self.redo) {
            if version.figure_id == self.figure_id {
                name.clone_into(&mut version.details.name);
            }
        }
    }

    /// Reads the result of [`Self::saved`], or a plain source text.
    pub(super) fn read_saved(&self, saved: &str) -> Version {
        let (text, details) = split_details(saved);
        let (source, branches) = branches::split(text);
        let is_diagram = !branches.is_empty() && !(self.find_diagrams)(source, &branches).is_empty();
        let (source, branches) = if is_diagram { (source, branches) } else { (text, Branches::new()) };
        Version { source: source.to_owned(), branches, details, figure_id: self.figure_id }
    }
}
