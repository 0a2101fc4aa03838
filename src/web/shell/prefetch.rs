//! Prefetches the resources of the other screens, so that they open offline. `www/loader.js` fetches their
//! modules.

use std::cell::Cell;
use std::time::Duration;

use lightcone_course::lesson::{chapter, syllabus};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::kit::el::{el, mount};
use crate::kit::prelude::*;
use crate::kit::split::SplitPoint;
use crate::kit::{code_field, dom, frame, judge, loader, packer, parser_client, texts};

/// The delay before prefetching starts, so that it does not compete with the visitor's first click for
/// network and CPU.
const DELAY: Duration = Duration::from_secs(10);

/// The text files to prefetch in addition to the lessons, chapters and recaps.
const TEXTS: [&str; 5] = ["notation.md", "reference.md", "topics.txt", "teach.md", "guides/index.md"];

thread_local! {
    static WAS_INTERRUPTED: Cell<bool> = const { Cell::new(false) };
}

/// Schedules prefetching after a delay. If it fails, it is retried when the browser is back online.
pub(super) fn schedule() {
    if frame::is_embedded() || loader::is_prefetch_disabled() {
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

/// Prefetches all resources, and returns whether every one of them loaded.
async fn load_all() -> bool {
    let lessons = syllabus::topics().chain(syllabus::standalone_lessons());
    let lessons = lessons.map(|topic| format!("lessons/{}.md", topic.id));
    let recaps = syllabus::Recap::all().map(|recap| format!("recaps/{}.md", recap.id()));
    load_script("course-search", "search.js");
    let has_lessons = texts::prefetch(
        lessons
            .chain(recaps)
            .chain(chapter::IDS.map(chapter::path))
            .chain(["glossary.md".to_owned()])
            .collect(),
    )
    .await;
    let Some(has_judge) = loader::load_remaining().await else { return false };
    // The Lab edits algorithms without the judge.
    if has_judge || SplitPoint::Lab.is_loaded() {
        code_field::preload();
    }
    (!has_judge || load_tools().await) && has_lessons
}

/// Prefetches the workers and their texts. The workers are started now and kept, because the
/// content security policy only lets them start from the server's script.
async fn load_tools() -> bool {
    load_script("course-maker", "maker.js");
    let faults = lightcone_faults::IDS.iter().map(|id| format!("faults/{id}.md"));
    judge::preload().await
        && packer::preload().await
        && parser_client::preload().await
        && texts::prefetch(faults.collect()).await
        && texts::prefetch(texts::GALLERY.into_iter().chain(TEXTS).map(str::to_owned).collect()).await
}

/// Loads the script that defines the custom element `tag`, unless it is already defined.
fn load_script(tag: &str, script: &str) {
    if el(tag).raw().matches(":defined") != Ok(true) {
        mount(&[el("script").attr("src", &format!("{script}{}", texts::build_query()))]);
    }
}
