//! What *Share* shows of the session: its link, and the other ways to pass it on.

use lightcone_app::screen;

use super::whole_lesson;
use crate::kit::el::{El, button, el};
use crate::kit::words::say;
use crate::session::browser::routes;
use crate::session::page::Page;
use crate::session::pictures::export;
use crate::shell::embed::{self, Embedding, field};
use crate::shell::share;

/// The dialog.
pub fn sheet(page: Page) -> Vec<El> {
    let mut shared = page.read(screen::share);
    if page.read(|model| model.guide().is_cluster() && model.is_by_hand()) {
        shared.fragment = routes::played(page);
    }
    share::sheet(&shared, elsewhere(page))
}

/// The link to the lesson's step, a frame for another page, and the picture as a file.
fn elsewhere(page: Page) -> Vec<El> {
    let there = routes::elsewhere(page);
    let fragment = there.find('#').map_or("", |at| &there[at..]).to_owned();
    let framed = Embedding { title: page.read(|model| model.title().to_owned()), fragment };
    let step = page
        .read(|model| model.guide().is_shown && !model.guide().is_cluster())
        .then(|| field(say!("share.step"), "1", &there));
    let picture = button("", move || export::picture(page)).text(say!("share.download"));
    step.into_iter()
        .chain(whole_lesson::address(page).map(|address| field(say!("share.lesson"), "1", &address)))
        .chain(embed::fields(say!("share.frame"), &framed))
        .chain([el("div").class("row").child(picture)])
        .collect()
}
