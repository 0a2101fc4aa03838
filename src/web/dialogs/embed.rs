//! The HTML with which another page shows a screen in a frame, and follows its height.

use super::{close_button, focused, head};
use crate::address;
use crate::el::{El, el};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;

/// Never wider than its column. On a phone, where the text stands below the picture, it is higher.
const SIZE: &str =
    r#"width="760" height="460" style="max-width:100%;height:clamp(460px,1100px - 100vw,85vh);border:0""#;

/// Gives each frame of a page the height that it reports. The manual has the same lines.
const FOLLOW: &str = r#"<script>
addEventListener("message", ({ source, data }) => {
  for (const frame of document.querySelectorAll("iframe"))
    if (frame.contentWindow === source && data?.lightcone?.height) frame.style.height = data.lightcone.height + "px";
});
</script>"#;

/// A screen to be framed.
#[derive(Clone)]
pub struct Embedding {
    /// The frame's name, for screen readers.
    pub title: String,
    /// The screen's fragment, with its `#`.
    pub fragment: String,
}

/// The dialog of the screens that have no session to share.
pub(super) fn sheet(page: Page) -> Vec<El> {
    let fields = page.embedding.get_untracked().map(|it| fields(say!("embed.frame"), &it));
    let body = el("div").class("sheet-body").children(fields.into_iter().flatten());
    let foot = el("div").class("sheet-foot").child(focused(close_button("", say!("share.close"))));
    vec![head("embed", say!("embed.title")), body, foot]
}

/// The frame under a label, and the script.
pub(super) fn fields(label: &str, Embedding { title, fragment }: &Embedding) -> [El; 2] {
    let [src, title] = [&format!("{}?embed{fragment}", address::base()), title]
        .map(|text| text.replace('&', "&amp;").replace('"', "&quot;"));
    let frame = format!(r#"<iframe src="{src}" title="{title}" {SIZE} allow="clipboard-write"></iframe>"#);
    [field(label, "3", &frame), field(say!("embed.follow"), "3", FOLLOW)]
}

/// A text to be copied.
pub(super) fn field(label: &str, rows: &str, text: &str) -> El {
    let area = el("textarea").attrs(&[("readonly", ""), ("rows", rows)]).text(text);
    el("label").class("field stacked").child(el("span").text(label)).child(area)
}
