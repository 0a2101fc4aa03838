//! The announcement of the latest change, for screen readers.

/// The content of the announcement. `Model::status` renders it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Status {
    /// The caption above the picture.
    #[default]
    Caption,
    /// A sentence of its own.
    Text(String),
}

impl Status {
    /// Returns the sentence, which is empty if the caption is announced.
    pub(crate) fn text(&self) -> &str {
        match self {
            Self::Caption => "",
            Self::Text(text) => text,
        }
    }

    /// Adds `sentence` to the status's own sentence, if any.
    pub(crate) fn append(&mut self, sentence: &str) {
        *self = Self::Text([self.text(), sentence].join(" ").trim_start().to_owned());
    }
}
