//! What Lightcone is, and the ways from the playground into the rest of it.

use lightcone_app::CLUSTER;
use lightcone_app::route::{Form, Route};
use lightcone_course::lesson::syllabus;

use super::link_to;
use crate::el::{El, el};
use crate::page::Page;
use crate::words::say;

/// The line above the stage. A teacher's course begins on its map.
pub(super) fn pitch(page: Page) -> El {
    let is_listed = page.part(|model| model.course().is_listed);
    let way_in = move || match syllabus::core_path().next().filter(|_| !is_listed.get()) {
        Some(first) => link_to(page, &format!("#{}", first.id)).text(say!("front.first-lesson")),
        None => link_to(page, &Route::Course(None).to_fragment()).text(say!("front.learn")),
    };
    el("div")
        .class("play-pitch")
        .child(el("h1").text(say!("front.title")))
        .child(el("p").text(say!("front.pitch")))
        .shows(move || vec![way_in()])
}

/// What stands in the place of the defences until something is broken.
pub(super) fn invitation(page: Page) -> El {
    let step = |name, says| el("li").child(el("b").text(name)).text(says);
    let ways = el("nav").attr("aria-label", say!("front.ways")).children([
        link_to(page, &format!("#{CLUSTER}")).text(say!("front.cluster")),
        link_to(page, &Route::Sandbox(Form::Guided).to_fragment()).text(say!("front.sandbox")),
    ]);
    el("div")
        .class("play-invitation")
        .child(el("ol").children([
            step(say!("front.break"), say!("front.break-says")),
            step(say!("front.defend"), say!("front.defend-says")),
            step(say!("front.explain"), say!("front.explain-says")),
        ]))
        .child(el("small").text(say!("front.tries")))
        .child(ways)
}
