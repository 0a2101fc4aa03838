//! The recap of a part of the course, or the ending of the core path: a Markdown file, and the way on.

use lightcone_app::route::Route;
use lightcone_app::titles;
use lightcone_course::lesson::syllabus::Recap;
use wasm_bindgen_futures::spawn_local;

use crate::el::{El, el};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;
use crate::{dom, notices, texts};

/// The page.
pub fn recap(page: Page, recap: Recap) -> El {
    let title = el("h1").attr("tabindex", "-1").text(&title(recap));
    let text = el("div").class("prose").text(say!("lesson.loading"));
    let own = text.raw().clone();
    spawn_local(async move {
        match texts::fetch(&format!("recaps/{}.md", recap.id())).await {
            Ok(markdown) => own.set_inner_html(&texts::html(&markdown).replace("h3>", "h2>")),
            Err(why) => own.set_text_content(Some(&say!("lesson.failed", why))),
        }
    });
    let (to, what) = match recap.following() {
        Some(topic) => (format!("#{}", topic.id), titles::term(topic)),
        None => (Route::Course(None).to_fragment(), say!("map.title")),
    };
    let onward = el("a").class("to-next").attr("href", &to).text(&say!("lesson.next-is", what));
    let main = el("main").class("course-main recap").child(title.clone()).child(text).child(onward);
    dom::when_settled(move || {
        title.focus();
        window().scroll_to_with_x_and_y(0.0, 0.0);
    });
    el("div").class("guided course").child(super::top::top(page)).shows(notices::notices(page)).child(main)
}

/// Its title.
pub fn title(recap: Recap) -> String {
    recap
        .part()
        .map_or_else(|| say!("recap.ending").to_owned(), |part| say!("recap.of", part = titles::part(part)))
}
