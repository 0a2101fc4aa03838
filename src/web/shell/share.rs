//! The *Share* dialog used by every screen: links and an iframe snippet, each with a copy button.

use lightcone_course::lesson::syllabus::Course;
use lightcone_words::markup::escape;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;

use crate::kit::dialog::{self, focused, head};
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, language};
use crate::shell::address;
use crate::shell::library::dropped;

/// A script for host pages that resizes each iframe to the height that it reports. The manual contains the
/// same script.
const RESIZE_SCRIPT: &str = include_str!("share/follow.txt");

/// The content that a screen offers in the *Share* dialog.
#[derive(Clone, PartialEq)]
pub(crate) struct Sharing {
    /// The title for the dialog's heading and for the iframe.
    pub title: String,
    /// The links to share, as pairs of label and full URL. The main link comes first.
    pub links: Vec<(&'static str, String)>,
    /// The URL fragment for the iframe snippet, including `#`.
    pub framed: String,
}

/// Builds the *Share* dialog for screens that add no content of their own. It is open while `sharing` is
/// `Some`.
pub(crate) fn dialog(sharing: RwSignal<Option<Sharing>>) -> El {
    const ID: &str = "share-screen";
    let content = move || sharing.get().map_or_else(Vec::new, |it| sheet(ID, &it, Vec::new()));
    dialog::sheet(ID, move || sharing.with(Option::is_some), move || sharing.set(None), content)
}

/// Builds the content of the *Share* dialog with the given element `id`. A screen's `own` elements follow the
/// main link.
pub(crate) fn sheet(id: &str, sharing: &Sharing, own: Vec<El>) -> Vec<El> {
    let sharing = sharing.clone();
    live_sheet(id, untrack(|| Memo::new(move || sharing.clone())), None, own)
}

/// Like [`sheet`], with a control `above` the links that changes their URLs, but not their number.
pub(crate) fn live_sheet(id: &str, sharing: Memo<Sharing>, above: Option<El>, own: Vec<El>) -> Vec<El> {
    let Sharing { title, links, .. } = sharing.get_untracked();
    let frame = move || sharing.with(frame_html);
    let mut links = links.iter().enumerate().map(|(nth, (label, _))| {
        let url =
            move || sharing.with(|it| it.links.get(nth).map(|(_, url)| url.clone()).unwrap_or_default());
        field(nth, label, url, if nth == 0 { say!("share.copy-link") } else { say!("share.copy") })
    });
    let count = links.len();
    let body = el("div")
        .class("sheet-body sharing")
        .maybe(above)
        .maybe(links.next())
        .maybe(address::is_file().then(|| el("p").class("muted").text(say!("share.from-a-file"))))
        .children(own)
        .children(links)
        .children([
            el("h3").text(say!("embed.title")),
            field(count, say!("embed.frame"), frame, say!("share.copy-frame")),
            field(
                count + 1,
                say!("embed.follow"),
                || RESIZE_SCRIPT.trim_end().to_owned(),
                say!("share.copy-script"),
            ),
        ]);
    vec![head(id, &say!("share.title", title)), body]
}

/// Returns the HTML of the iframe. It is never wider than its column, and is taller on a phone, where the text
/// is below the picture.
fn frame_html(Sharing { title, framed, .. }: &Sharing) -> String {
    let [src, name] = [&format!("{}?embed{framed}", address::base()), title].map(|text| escape(text));
    format!(include_str!("share/frame.txt"), src = src, title = name).trim_end().to_owned()
}

/// Returns the URL of the page `learn/ID/`, if the site has it and no dropped file replaces its lesson. These
/// pages exist only in English, so other languages get `None`.
///
/// The site's build lists them: see `src/pack/previews.rs`.
pub(crate) fn preview(id: &str, lesson: &str) -> Option<String> {
    let listed = document().query_selector("meta[name=lightcone-learn]").ok()??.get_attribute("content")?;
    let is_there = listed.split(' ').any(|it| it == id) && dropped::text(lesson).is_none();
    let base = address::base();
    let (folder, _) = base.rsplit_once('/').filter(|_| is_there && language::folder().is_none())?;
    Some(format!("{folder}/learn/{id}/"))
}

/// Returns the URL of the notes page `id`, if available. Notes give away answers, so this returns `None` for
/// a course to which a teacher has given a title.
pub(crate) fn notes(course: Course, id: &str) -> Option<String> {
    preview(id, id).filter(|_| course.title.is_empty())
}

/// Returns the URL of the page that lists all lesson notes. Returns `None` if a teacher has given the course
/// a title, or if the app is not in English.
pub(crate) fn list_of_notes(course: Course) -> Option<String> {
    let list = document().query_selector("link[rel=index]").ok()??.get_attribute("href");
    list.filter(|_| course.title.is_empty() && language::folder().is_none())
}

/// Builds a labelled read-only text field with a copy button. The button of the first field gets the focus.
pub(crate) fn field(nth: usize, label: &str, text: impl Fn() -> String + 'static, action: &str) -> El {
    let id = format!("share-label-{nth}");
    let area =
        el("textarea").attrs(&[("readonly", ""), ("rows", "2"), ("aria-labelledby", &id)]).text_by(text);
    let status = el("span").attr("role", "status");
    let (source, says) = (area.clone(), status.clone());
    let press = move || spawn_local(copy(source.clone(), says.clone()));
    let press = if nth == 0 { focused(button("primary", press)) } else { button("", press) };
    el("div").class("share-field").children([
        el("p").children([el("span").attr("id", &id).text(label), status]),
        area,
        press.attr("aria-describedby", &id).text(action),
    ])
}

/// Copies the text of `field` to the clipboard, and shows in `status` whether that worked.
async fn copy(field: El, status: El) {
    let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
    if let Ok(Some(earlier)) = document().query_selector(".share-field [role=status]:not(:empty)") {
        earlier.set_text_content(None);
    }
    let is_copied = dom::copy(&field.value()).await || copy_selected(&field);
    let says = if is_copied { say!("share.copied") } else { say!("share.the-browser-would-not") };
    status.raw().set_text_content(Some(says));
}

/// Selects the field's text and tries to copy it with the legacy `execCommand`, which needs no permission.
fn copy_selected(field: &HtmlTextAreaElement) -> bool {
    dom::focus(field);
    field.select();
    let command = js_sys::Reflect::get(&document(), &"execCommand".into())
        .and_then(JsCast::dyn_into::<js_sys::Function>);
    command.and_then(|command| command.call1(&document(), &"copy".into())).is_ok_and(|done| done.is_truthy())
}
