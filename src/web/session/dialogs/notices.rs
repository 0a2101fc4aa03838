//! The session's notices: those of the model, and those that only the page can know, about the browser it is in.

use lightcone_app::Msg;
use lightcone_app::route::Form;
use lightcone_app::shell::Screen;

use crate::kit::dom;
use crate::kit::el::{El, button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::browser::routes;
use crate::session::page::{Page, saving};
use crate::shell::notices::notice;

/// What the page itself has to tell.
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
    /// The link was open before, and stands where it was left.
    Left(String),
    /// What the run is that was looked for and opened.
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

    fn says(&self) -> String {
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

    const fn warns(&self) -> bool {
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

    /// A button that does something about it, if anything can be done.
    fn way_out(&self, page: Page) -> Option<El> {
        match self.clone() {
            Self::SetAside { text, .. } => {
                let save = move || dom::download("lightcone-session.txt", "text/plain", &text);
                Some(button("", save).text(say!("notices.download-it")))
            }
            Self::Elsewhere
            | Self::Found(_)
            | Self::Untranslated(_)
            | Self::Dropped(_)
            | Self::OldBrowser
            | Self::NoPng => None,
            Self::Left(link) => Some(button("", move || routes::begin(page, &link)).text(say!("link.begin"))),
            Self::Replaced(text) | Self::Displaced(text) => {
                Some(button("", move || saving::bring_back(page, &text)).text(say!("notices.bring-it-back")))
            }
        }
    }
}

/// All notices, oldest first. They are children of the page's frame, which gives them their place.
pub fn notices(page: Page) -> impl Fn() -> Vec<El> {
    let of_model =
        page.slow_part(|model| model.notices.iter().map(|notice| notice.text.clone()).collect::<Vec<_>>());
    move || {
        let remark = |(place, remark): (usize, Remark)| {
            let dismiss = move || {
                page.remarks.update(|all| {
                    if place < all.len() {
                        all.remove(place);
                    }
                });
            };
            notice(&remark.says(), remark.warns(), remark.way_out(page), dismiss)
        };
        let note = |(place, says): (usize, String)| {
            notice(&says, true, None, move || page.send(Msg::Dismiss(place)))
        };
        // In a frame of another page nobody keeps a session, and there is no room to speak of it.
        let remarks = if page.is_embedded { Vec::new() } else { page.remarks.get() };
        let is_shown = |(_, remark): &(usize, Remark)| match remark {
            Remark::Displaced(_) => page.screen() == Screen::Session(Form::Lab),
            _ => !remark.is_of_link() || page.screen().is_session(),
        };
        let remarks = remarks.into_iter().enumerate().filter(is_shown).map(remark);
        remarks.chain(of_model.get().into_iter().enumerate().map(note)).collect()
    }
}
