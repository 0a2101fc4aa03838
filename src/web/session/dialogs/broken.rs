//! A link that was refused: what is wrong with it, and that nothing of it was used.

use lightcone_app::Msg;

use crate::kit::dialog::{close_button, focused, head};
use crate::kit::el::{El, button, el};
use crate::kit::words::say;
use crate::session::page::Page;
use crate::shell::address;

/// The dialog.
pub fn sheet(page: Page, why: &str) -> Vec<El> {
    let link = address::fragment();
    // Else a reload would show the same again.
    address::forget();
    let arrived = el("details")
        .child(el("summary").text(say!("broken.the-link-as-it")))
        .child(el("p").class("quote mono").text(&link));
    let body = el("div")
        .class("sheet-body")
        .child(el("p").class("quote").text(why))
        .child(el("p").text(say!("broken.your-session-is-as")))
        .child(arrived);
    let to_start = move || {
        page.send(Msg::Close);
        page.send(Msg::Reset);
    };
    let foot = el("div")
        .class("sheet-foot")
        .child(focused(close_button("primary", say!("broken.keep-my-session"))))
        .child(button("", to_start).text(say!("broken.go-to-the-start")));
    vec![head("broken-link", say!("broken.this-link-cant-be")), body, foot]
}
