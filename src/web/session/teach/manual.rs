//! The manual inside the page: the list of guides on *Teach*, and the view of one guide. The build generates
//! their files, including heading ids and links.

use lightcone_app::route::{Route, TeachRoute};
use lightcone_course::lesson::sanitize;
use pulldown_cmark::{Event, HeadingLevel, Options, Tag, TagEnd};
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, texts};
use crate::shell::address;

/// Builds the list of the manual's guides.
pub(super) fn list() -> El {
    let links = el("div");
    spawn_local(fill(links.clone(), "guides/index.md"));
    el("section").class("teach-guides").child(el("h2").text(say!("guide.list"))).child(links)
}

/// Builds the page for the guide `name`, scrolled to `section` unless that is empty.
pub(super) fn guide(name: String, section: String, title: El) -> El {
    let (text, contents) = (el("div").class("prose").text(say!("guide.loading")), el("ul"));
    let back = el("a").attr("href", &Route::Teach(TeachRoute::Plan).to_fragment()).text(say!("front.teach"));
    let nav = el("nav")
        .attr("aria-label", say!("guide.contents"))
        .child(back)
        .child(all_pages())
        .child(contents.clone());
    let article = el("article").child(title.clone()).child(text.clone());
    let main = el("main").class("guide").child(nav).child(article);
    spawn_local(async move {
        let markdown = match texts::fetch(&format!("guides/{name}.md")).await {
            Ok(markdown) => markdown,
            Err(why) => {
                let _ = (title.text(say!("guide.list")), text.html("").text(&say!("lesson.failed", why)));
                return;
            }
        };
        if !section.is_empty()
            && !markdown.contains(&format!("{{#{section}}}"))
            && let Some(moved) = moved_to(&name, &section).await
            && text.raw().is_connected()
        {
            let _ = window().location().replace(&address::full_url(&moved));
            return;
        }
        let (first, rest) = markdown.split_once('\n').unwrap_or_default();
        let heading = first.trim_start_matches("# ");
        document().set_title(&format!("{heading} – Lightcone"));
        let _ = title.text(heading);
        append(&text.html(""), &name, rest, &contents);
        dom::when_settled(move || {
            if let Some(heading) = dom::by_id(&id_of(&name, &section)) {
                let _ = heading.set_attribute("tabindex", "-1");
                dom::focus(&heading);
                dom::scroll_to_top(&heading);
            }
        });
    });
    main
}

/// Builds the folded list of all pages of the manual, which loads when it is first opened.
fn all_pages() -> El {
    let links = el("div");
    let details = el("details").class("guide-pages").child(el("summary").text(say!("guide.all-pages")));
    details.child(links.clone()).on("toggle", move |_: web_sys::Event| {
        spawn_local(fill(links.clone(), "guides/pages.md"));
    })
}

/// Shows the Markdown file at `path` in `target`, or else the reason why it did not load.
async fn fill(target: El, path: &'static str) {
    let _ = match texts::fetch(path).await {
        Ok(markdown) => target.html(&texts::html(&markdown)),
        Err(why) => target.html("").text(&say!("lesson.failed", why)),
    };
}

/// Appends a guide's text and pictures to `target`, and links to its sections to `contents`. The sanitiser
/// removes images, so the text between two pictures is rendered separately.
fn append(target: &El, name: &str, markdown: &str, contents: &El) {
    let append_text =
        |text: &str| _ = target.raw().insert_adjacent_html("beforeend", &html(name, text, contents));
    let mut text = String::new();
    for line in markdown.split_inclusive('\n') {
        if let Some(image) = picture(line) {
            append_text(&std::mem::take(&mut text));
            let _ = target.clone().child(image);
        } else {
            text += line;
        }
    }
    append_text(&text);
}

/// Builds the image that `line` describes, if any. The CSS reserves the image's space while it loads.
fn picture(line: &str) -> Option<El> {
    let (description, name) = line.trim_end().strip_circumfix("![", ".webp)")?.split_once("](pictures/")?;
    let image = el("img").class("guide-picture").attr("alt", description);
    let (own, place) = (image.clone(), format!("guides/pictures/{name}.webp.txt"));
    spawn_local(async move {
        if let Some(Ok(base64)) = texts::fetch_optional(&place).await {
            let _ = own.attr("src", &format!("data:image/webp;base64,{base64}"));
        }
    });
    Some(image)
}

/// Returns the current URL fragment of a guide section that has been moved or renamed.
async fn moved_to(name: &str, section: &str) -> Option<String> {
    let (moved, former) =
        (texts::fetch_optional("guides/moved.txt").await?.ok()?, format!("{name}/{section} "));
    moved.lines().find_map(|line| line.strip_prefix(&former)).map(|place| format!("#teach/guide/{place}"))
}

/// Returns a heading's element id. It equals the section's URL fragment, so the browser scrolls there even if
/// the URL does not change.
fn id_of(name: &str, section: &str) -> String {
    format!("teach/guide/{name}/{section}")
}

/// Renders a guide as HTML, and adds links to its sections to `contents`. The Markdown is sanitised because
/// it may come from a translator.
fn html(name: &str, markdown: &str, contents: &El) -> String {
    let mut pieces =
        sanitize::marked_with(markdown, Options::ENABLE_TABLES | Options::ENABLE_HEADING_ATTRIBUTES);
    let mut link = None;
    for (event, _) in &mut pieces {
        match event {
            Event::Start(Tag::Heading { level, id, classes, attrs }) => {
                classes.clear();
                attrs.clear();
                *id = id.as_ref().map(|section| id_of(name, section).into());
                link = id
                    .as_ref()
                    .filter(|_| *level == HeadingLevel::H2)
                    .map(|id| el("a").attr("href", &format!("#{id}")));
            }
            Event::Text(text) | Event::Code(text) => link = link.map(|link| link.text(text)),
            Event::End(TagEnd::Heading(_)) => {
                let _ = contents.clone().maybe(link.take().map(|link| el("li").child(link)));
            }
            _ => {}
        }
    }
    // Elements that scroll horizontally must be reachable by keyboard.
    sanitize::render(&pieces)
        .replace("<pre>", "<pre tabindex=\"0\">")
        .replace("<table>", "<table tabindex=\"0\">")
}
