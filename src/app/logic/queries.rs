//! Facts and sentences about a model that both its logic and its presentation need.

pub(crate) mod agencies;
mod assertions;
pub mod badge;
pub(crate) mod cast;
pub(crate) mod comparing;
pub(crate) mod controls;
pub(crate) mod cut;
pub(crate) mod exceptions;
pub(crate) mod quiz;
pub(crate) mod searches;
pub(crate) mod second;
pub(crate) mod sight;
pub(crate) mod stamps;
pub mod subject;
pub(crate) mod words;

pub(crate) use self::comparing::{compared, comparison};
pub(crate) use self::controls::{assumptions, claims, header, overridden_dial};
pub(crate) use self::searches::{run_link, search_board, story};
pub(crate) use self::sight::is_visible;
pub(crate) use self::words::{done, event_name, last_turn, selected, whose_view};

/// The caption shown above the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Caption {
    /// The caption's text.
    pub text: String,
    /// Whether the caption reports a violated claim.
    pub is_failure: bool,
}
