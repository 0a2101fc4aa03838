//! The dialog *Share* of every screen: links and a frame for another page, each with a button that copies it.

use lightcone_course::lesson::syllabus::Course;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlTextAreaElement;

use crate::kit::dialog::{self, focused, head};
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, language};
use crate::shell::address;
use crate::shell::library::dropped;

/// Gives each frame of a page the height that it reports. The manual has the same lines.
const FOLLOW: &str = include_str!("share/follow.txt");

/// What a screen shares.
#[derive(Clone)]
pub struct Sharing {
    /// Its name, for the dialog's heading and the frame.
    pub title: String,
    /// Whole addresses with their labels, the main one first.
    pub links: Vec<(&'static str, String)>,
    /// The frame's fragment, with its `#`.
    pub framed: String,
}

/// The dialog of the screens that add nothing to it. It is open while there is a `sharing`.
pub fn dialog(sharing: RwSignal<Option<Sharing>>) -> El {
    const ID: &str = "share-screen";
    let content = move || sharing.get().map_or_else(Vec::new, |it| sheet(ID, &it, Vec::new()));
    dialog::sheet(ID, move || sharing.with(Option::is_some), move || sharing.set(None), content)
}

/// The content of the dialog `id`. A screen's `own` elements follow the main link.
pub fn sheet(id: &str, Sharing { title, links, framed }: &Sharing, own: Vec<El>) -> Vec<El> {
    let [src, name] = [&format!("{}?embed{framed}", address::base()), title]
        .map(|text| text.replace('&', "&amp;").replace('"', "&quot;"));
    // Never wider than its column. On a phone, where the text stands below the picture, it is higher.
    let frame = format!(include_str!("share/frame.txt"), src = src, title = name);
    let mut links = links.iter().enumerate().map(|(nth, (label, link))| {
        field(nth, label, link, if nth == 0 { say!("share.copy-link") } else { say!("share.copy") })
    });
    let count = links.len();
    let body = el("div")
        .class("sheet-body sharing")
        .maybe(links.next())
        .maybe(address::is_file().then(|| el("p").class("muted").text(say!("share.from-a-file"))))
        .children(own)
        .children(links)
        .children([
            el("h3").text(say!("embed.title")),
            field(count, say!("embed.frame"), frame.trim_end(), say!("share.copy-frame")),
            field(count + 1, say!("embed.follow"), FOLLOW.trim_end(), say!("share.copy-script")),
        ]);
    vec![head(id, &say!("share.title", title)), body]
}

/// The address of `learn/ID/`, if the site has that page and no dropped file replaces its lesson. The pages are in English.
///
/// The site's build lists them: see `src/pack/previews.rs`.
pub fn preview(id: &str, lesson: &str) -> Option<String> {
    let listed = document().query_selector("meta[name=lightcone-learn]").ok()??.get_attribute("content")?;
    let is_there = listed.split(' ').any(|it| it == id) && dropped::text(lesson).is_none();
    let base = address::base();
    let (folder, _) = base.rsplit_once('/').filter(|_| is_there && language::folder().is_none())?;
    Some(format!("{folder}/learn/{id}/"))
}

/// The same for a page that gives answers away, which a course with a title does not offer.
pub fn notes(course: Course, id: &str) -> Option<String> {
    preview(id, id).filter(|_| course.title.is_empty())
}

/// The address of the list of these pages, on the same terms.
pub fn list_of_notes(course: Course) -> Option<String> {
    let list = document().query_selector("link[rel=index]").ok()??.get_attribute("href");
    list.filter(|_| course.title.is_empty() && language::folder().is_none())
}

/// A text under its label, and the button that copies it. The first button has the focus.
fn field(nth: usize, label: &str, text: &str, action: &str) -> El {
    let id = format!("share-label-{nth}");
    let area = el("textarea").attrs(&[("readonly", ""), ("rows", "2"), ("aria-labelledby", &id)]).text(text);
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

/// Copies a field's text, and says whether that worked.
async fn copy(field: El, status: El) {
    let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
    if let Ok(Some(earlier)) = document().query_selector(".share-field [role=status]:not(:empty)") {
        earlier.set_text_content(None);
    }
    let is_copied = dom::copy(&field.value()).await || copy_selected(&field);
    let says = if is_copied { say!("share.copied") } else { say!("share.the-browser-would-not") };
    status.raw().set_text_content(Some(says));
}

/// Selects a field's text, and tries the older way to copy, which needs no permission.
fn copy_selected(field: &HtmlTextAreaElement) -> bool {
    dom::focus(field);
    field.select();
    let command = js_sys::Reflect::get(&document(), &"execCommand".into())
        .and_then(JsCast::dyn_into::<js_sys::Function>);
    command.and_then(|command| command.call1(&document(), &"copy".into())).is_ok_and(|done| done.is_truthy())
}
