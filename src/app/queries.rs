//! Facts and sentences about a model that both its logic and its presentation need.

pub(crate) mod controls;
pub(crate) mod searches;

/// The caption shown above the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Caption {
    /// The caption's text.
    pub text: String,
    /// Whether the caption reports a violated claim.
    pub is_failure: bool,
}
