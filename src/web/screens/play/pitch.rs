//! What Lightcone is, and the ways from the playground into the rest of it.

use lightcone_app::route::{Form, PlayRoute, Route};
use lightcone_app::{CLUSTER, puzzle};
use lightcone_course::lesson::syllabus;

use super::link_to;
use crate::kit::el::{El, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, language};
use crate::shell::host::Host;

/// The line above the stage. A teacher's course begins on its map.
pub(super) fn pitch(host: Host) -> El {
    let is_listed = Memo::new(move || host.course.get().is_listed);
    let way_in = move || match syllabus::core_path().next().filter(|_| !is_listed.get()) {
        Some(first) => link_to(host, &format!("#{}", first.id)).text(say!("front.first-lesson")),
        None => link_to(host, &Route::Course(None).to_fragment()).text(say!("front.learn")),
    };
    el("div")
        .class("play-pitch")
        .child(el("h1").text(say!("front.title")))
        .child(el("p").text(say!("front.pitch")))
        .child(things_to_do(host))
        .shows(move || vec![way_in()])
}

fn things_to_do(host: Host) -> El {
    let link = |to: Route, name| link_to(host, &to.to_fragment()).text(name);
    // The shop is already here, so its link leads to the first switch.
    let to_switch = |event: web_sys::Event| {
        if let Ok(Some(switch)) = document().query_selector(".play-faults .switch") {
            event.prevent_default();
            dom::focus(&switch);
        }
    };
    el("div").class("play-ways").children([
        link(Route::Play(PlayRoute::default()), say!("front.do-play")).on("click", to_switch),
        link(Route::Step(puzzle::Address::default()), say!("front.do-step")),
        link(Route::Draw(None), say!("front.do-draw")),
    ])
}

/// What stands in the place of the defences until something is broken.
pub(super) fn invitation(host: Host) -> El {
    let step = |name, says| el("li").child(el("b").text(name)).text(says);
    let ways = el("nav").attr("aria-label", say!("front.ways")).children([
        link_to(host, &format!("#{CLUSTER}")).text(say!("front.cluster")),
        link_to(host, &Route::Sandbox(Form::Guided).to_fragment()).text(say!("front.sandbox")),
    ]);
    // Only some sites have the list of lessons, and it is in English: see `src/pack/previews.rs`.
    let list = document().query_selector("link[rel=index]").ok().flatten();
    let list = list.and_then(|it| it.get_attribute("href")).filter(|_| language::folder().is_none());
    let ways = ways.maybe(list.map(|to| el("a").attr("href", &to).text(say!("front.overview"))));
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
