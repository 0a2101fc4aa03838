//! The HTML with which another page shows a screen in a frame, and follows its height.

use crate::kit::dialog::{close_button, focused, head, sheet};
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::address;

/// Gives each frame of a page the height that it reports. The manual has the same lines.
const FOLLOW: &str = include_str!("embed/follow.txt");

/// A screen to be framed.
#[derive(Clone)]
pub struct Embedding {
    /// The frame's name, for screen readers.
    pub title: String,
    /// The screen's fragment, with its `#`.
    pub fragment: String,
}

/// The dialog of the screens that have no session to share. It is open while there is an `embedding`.
pub fn dialog(embedding: RwSignal<Option<Embedding>>) -> El {
    let content = move || {
        let fields = embedding.get_untracked().map(|it| fields(say!("embed.frame"), &it));
        let body = el("div").class("sheet-body").children(fields.into_iter().flatten());
        let foot = el("div").class("sheet-foot").child(focused(close_button("", say!("share.close"))));
        vec![head("embed", say!("embed.title")), body, foot]
    };
    sheet("embed", move || embedding.with(Option::is_some), move || embedding.set(None), content)
}

/// The frame under a label, and the script.
pub fn fields(label: &str, Embedding { title, fragment }: &Embedding) -> [El; 2] {
    let [src, title] = [&format!("{}?embed{fragment}", address::base()), title]
        .map(|text| text.replace('&', "&amp;").replace('"', "&quot;"));
    // Never wider than its column. On a phone, where the text stands below the picture, it is higher.
    let frame = format!(include_str!("embed/frame.txt"), src = src, title = title);
    [field(label, "3", frame.trim_end()), field(say!("embed.follow"), "3", FOLLOW.trim_end())]
}

/// A text to be copied.
pub fn field(label: &str, rows: &str, text: &str) -> El {
    let area = el("textarea").attrs(&[("readonly", ""), ("rows", rows)]).text(text);
    el("label").class("field stacked").child(el("span").text(label)).child(area)
}
