//! The floor of the screens that own their state, and the switch between all screens. They see a [`Host`], and no model.
//!
//! A screen's signals are made with its elements, and end with them. What has to outlast a visit is made once, in [`view`].

pub mod draw;
pub mod play;
pub mod practice;
pub mod puzzle;

use lightcone_app::shell::{Screen, Section};

use self::draw::Drawing;
use self::play::Play;
use crate::kit::el::{El, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::restores;
use crate::kit::words::say;
use crate::shell::header::header;
use crate::shell::host::Host;
use crate::shell::notices;

/// The element that holds the present screen. To be called once.
///
/// `of_session` builds the session's screens, and `with_notices` adds the session's notices to the playground's frame. The
/// other screens have none, since one that came late would move their lanes under the pointer.
pub fn view(
    host: Host,
    of_session: impl Fn(Screen) -> Vec<El> + 'static,
    with_notices: impl Fn(El) -> El + 'static,
) -> El {
    let (playground, drawing) = (Play::new(host), Drawing::new(host));
    let framed = move |section| {
        frame(host, section).class(if host.is_embedded { "guided is-framed" } else { "guided" })
    };
    let build = move |screen: Screen| match screen {
        Screen::Front | Screen::Play(_) => {
            vec![play::view(playground, with_notices(frame(host, Section::Play)))]
        }
        Screen::Draw { .. } => vec![framed(Section::Draw).child(draw::view(drawing))],
        Screen::Step(_) => vec![framed(Section::Step).child(puzzle::view(host))],
        Screen::Practice(address) => vec![framed(Section::Practice).child(practice::view(host, address))],
        Screen::Exam(path) => vec![framed(Section::Practice).children(practice::exam::view(host, &path))],
        Screen::Session(_) | Screen::Course | Screen::Recap(_) | Screen::Challenges | Screen::Teach(_) => {
            of_session(screen)
        }
    };
    let built = RwSignal::new(untrack(|| host.screen()));
    follow(move || {
        let screen = host.screen();
        if !built.with_untracked(|built| built.shares_view_with(&screen)) {
            built.set(screen);
        }
    });
    el("div").class("forms").shows(move || {
        let screen = built.get();
        if matches!(screen, Screen::Practice(_) | Screen::Exam(_) | Screen::Step(_)) {
            restores::track();
        }
        untrack(|| build(screen))
    })
}

/// The element of a screen, with the header. An embedded screen has no way to the rest of the site.
fn frame(host: Host, section: Section) -> El {
    let header =
        (!host.is_embedded).then(|| header(host, Memo::new(move || section), None, Box::new(Vec::new)));
    el("div").maybe(header).shows(notices::unstored(host, true))
}

/// Keeps the window's title up to date. `of_session` names the session's screens.
pub fn follow_title(host: Host, of_session: impl Fn(&Screen) -> String + 'static) {
    let title = Memo::new(move || {
        match host.screen() {
            Screen::Front | Screen::Play(_) => say!("front.title").trim_end_matches('.'),
            Screen::Draw { .. } => say!("figure.title"),
            Screen::Step(_) => say!("top.step"),
            Screen::Practice(address) => {
                address.map_or(say!("practise.title"), |address| address.kind.title())
            }
            Screen::Exam(_) => say!("exam.title"),
            screen @ (Screen::Session(_)
            | Screen::Course
            | Screen::Recap(_)
            | Screen::Challenges
            | Screen::Teach(_)) => return of_session(&screen),
        }
        .to_owned()
    });
    follow(move || {
        // A guide writes its own title, which must not outlast it.
        host.screen();
        document().set_title(&format!("{} – Lightcone", title.get()));
    });
}
