//! Loads what the other screens need, so that they open without a network. `www/loader.js` fetches their modules.

use std::cell::Cell;
use std::time::Duration;

use lightcone_course::lesson::syllabus;
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::kit::el::{el, mount};
use crate::kit::prelude::*;
use crate::kit::{code_field, dom, frame, judge, loader, reading, texts};

/// Until then the first click has the network and the processor to itself.
const DELAY: Duration = Duration::from_secs(10);

/// The texts that screens show beside lessons and recaps.
const TEXTS: [&str; 5] = ["notation.md", "reference.md", "topics.txt", "teach.md", "guides/index.md"];

thread_local! {
    static WAS_INTERRUPTED: Cell<bool> = const { Cell::new(false) };
}

/// Begins after a delay, and after a failure goes on when the network returns.
pub fn schedule() {
    if frame::is_embedded() || loader::is_thrifty() {
        return;
    }
    let begin = || spawn_local(async { WAS_INTERRUPTED.set(!load_all().await) });
    set_timeout(begin, DELAY);
    dom::listen(&window(), "online", move |_: Event| {
        if WAS_INTERRUPTED.take() {
            begin();
        }
    });
}

/// Returns whether everything came.
async fn load_all() -> bool {
    let lessons = syllabus::topics().chain(syllabus::beside_course());
    let lessons = lessons.map(|topic| format!("lessons/{}.md", topic.id));
    let recaps = syllabus::Recap::all().map(|recap| format!("recaps/{}.md", recap.id()));
    load_script("course-search", "search.js");
    let has_lessons =
        texts::prefetch(lessons.chain(recaps).chain(["glossary.md".to_owned()]).collect()).await;
    let Some(has_judge) = loader::rest().await else { return false };
    (!has_judge || load_tools().await) && has_lessons
}

/// The content policy lets a worker start only from the server's script, so the workers are started now and kept.
async fn load_tools() -> bool {
    code_field::preload();
    load_script("course-maker", "maker.js");
    judge::preload().await
        && reading::preload().await
        && texts::prefetch(texts::GALLERY.into_iter().chain(TEXTS).map(str::to_owned).collect()).await
}

/// Loads the script that defines an element, unless it has come.
fn load_script(tag: &str, script: &str) {
    if el(tag).raw().matches(":defined") != Ok(true) {
        mount(&[el("script").attr("src", &format!("{script}{}", texts::build()))]);
    }
}
