//! The notices about the browser, its storage and the open link. `dialogs::notices` shows them.

use crate::kit::words::say;

/// A notice that does not come from the model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// What was stored could not be read.
    SetAside {
        /// Why, in a sentence.
        why: String,
        /// What was stored.
        text: String,
    },
    /// Another tab has the page open.
    Elsewhere,
    /// A link took the place of this session.
    Replaced(String),
    /// The run of another screen took the place of this session.
    Displaced(String),
    /// The link was open before, and has resumed where it was left.
    Left(String),
    /// Describes the run that a search has found and opened.
    Found(String),
    /// Why the language that was asked for is not shown.
    Untranslated(String),
    /// A lesson was dropped and has no problems.
    Dropped(String),
    /// The browser lacks features that the page uses.
    OldBrowser,
    /// The browser could not make a PNG of the diagram.
    NoPng,
}

impl Remark {
    /// Whether it is about the link that is open.
    pub const fn is_of_link(&self) -> bool {
        matches!(self, Self::Replaced(_) | Self::Displaced(_) | Self::Left(_) | Self::Found(_))
    }

    /// Its text.
    pub(crate) fn says(&self) -> String {
        match self {
            Self::SetAside { why, .. } => say!("notices.it-is-set-aside", why),
            Self::Elsewhere => say!("notices.lightcone-is-open-in").to_owned(),
            Self::Replaced(_) => say!("notices.the-link-has-taken").to_owned(),
            Self::Displaced(_) => say!("notices.displaced").to_owned(),
            Self::OldBrowser => say!("notices.old-browser").to_owned(),
            Self::NoPng => say!("figure.too-long").to_owned(),
            Self::Left(_) => say!("link.left").to_owned(),
            Self::Found(says) | Self::Untranslated(says) | Self::Dropped(says) => says.clone(),
        }
    }

    /// Whether it is shown as a warning.
    pub(crate) const fn warns(&self) -> bool {
        !matches!(
            self,
            Self::Elsewhere
                | Self::Dropped(_)
                | Self::Replaced(_)
                | Self::Displaced(_)
                | Self::Left(_)
                | Self::Found(_)
        )
    }
}
