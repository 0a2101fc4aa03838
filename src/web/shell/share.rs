//! The link to what is on screen, its length, and the hash that tells whether the other end sees the same.

use lightcone_app::screen::Share;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;

use crate::kit::dialog::{close_button, focused, head};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::words::say;
use crate::shell::address;

/// From how many characters on some chats cut a link.
const LONG: usize = 2_000;

/// The content of the dialog `share`, with a screen's own fields at its end.
pub fn sheet(share: &Share, own: Vec<El>) -> Vec<El> {
    let link = address::whole(&share.fragment);
    let text = el("textarea").attrs(&[("readonly", ""), ("rows", "4")]).text(&link);
    let copied = el("span").class("muted").attr("role", "status");
    let fact = |name: &str, value: El| [el("dt").text(name), value];
    let hash = el("dd").class("mono").attrs(&[("id", "trace-hash"), ("title", &share.hash)]);
    let facts = el("dl")
        .class("facts")
        .children(fact(say!("share.length"), el("dd").text(&length(link.len()))))
        .children(fact(say!("share.trace-hash"), hash.text(&grouped(&share.hash))))
        .children(fact(say!("share.scene"), el("dd").text(&share.what)));
    let body = el("div")
        .class("sheet-body")
        .child(el("p").text(say!("share.whoever-opens-this-link")))
        .child(
            el("label").class("field stacked").child(el("span").text(say!("share.link"))).child(text.clone()),
        )
        .children(address::is_file().then(|| el("p").class("muted").text(say!("share.from-a-file"))))
        .child(facts)
        .children(own);
    let says = copied.clone();
    let copy = move || spawn_local(copy(link.clone(), text.clone(), says.clone()));
    let foot = el("div")
        .class("sheet-foot")
        .child(focused(button("primary", copy).text(say!("share.copy-link"))))
        .child(close_button("", say!("share.close")))
        .child(copied);
    vec![head("share", say!("share.share-this-exact-state")), body, foot]
}

/// Copies the link and says whether that worked.
pub async fn copy(link: String, text: El, says: El) {
    let says = |words| says.raw().set_text_content(Some(words));
    says("");
    if dom::copy(&link).await {
        says(say!("share.copied"));
    } else {
        if let Some(text) = text.raw().dyn_ref::<HtmlTextAreaElement>() {
            text.select();
        }
        says(say!("share.the-browser-would-not"));
    }
}

fn length(characters: usize) -> String {
    let number = if characters < 1_000 {
        characters.to_string()
    } else {
        format!("{},{:03}", characters / 1_000, characters % 1_000)
    };
    let says = if characters > LONG {
        say!("share.some-chats-cut-links")
    } else {
        say!("share.short-enough-for-any")
    };
    say!("share.characters", number, says)
}

/// The first sixteen digits in groups of four: enough to compare aloud.
fn grouped(hash: &str) -> String {
    let digits: Vec<char> = hash.chars().take(16).collect();
    let groups: Vec<String> = digits.chunks(4).map(|group| group.iter().collect()).collect();
    groups.join(" ")
}
