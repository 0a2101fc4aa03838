//! The front page's introduction to Lightcone, and its links to the other screens.

use lightcone_app::puzzle;
use lightcone_app::route::{ProtocolRoute, Route, TeachRoute};

use super::link_to;
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::host::Host;
use crate::shell::{address, share};

pub(super) fn pitch(host: Host) -> El {
    let to_course = link_to(host, &Route::Course(None).to_fragment());
    let to_raft = link_to(host, &Route::Protocol(ProtocolRoute::bare("raft")).to_fragment());
    el("div")
        .class("play-pitch")
        .child(el("h1").text(say!("front.title")))
        .child(el("p").text(say!("front.pitch")))
        .child(link_to(host, &Route::Draw(None).to_fragment()).class("to-draw").text(say!("front.to-draw")))
        .child(to_raft.class("to-protocols").text(say!("front.to-protocols")))
        .child(to_course.class("to-course").text(say!("front.to-course")))
}

/// Builds the front page's links to Puzzles, Practice and Teach. They appear below the playground.
pub(super) fn navigation(host: Host) -> El {
    let link = move |to: Route, name| link_to(host, &address::of(&to)).text(name);
    let way = |to, name, says| el("div").child(el("h2").child(link(to, name))).child(el("p").text(says));
    let to_notes = move || {
        let list = share::list_of_notes(host.course.get());
        Vec::from_iter(list.map(|to| el("a").attr("href", &to).text(say!("front.overview"))))
    };
    el("nav").class("play-ways").attr("aria-label", say!("front.ways")).children([
        way(Route::Step(puzzle::Address::default()), say!("front.do-step"), say!("front.step-says")),
        way(Route::Practice(None), say!("front.do-exercises"), say!("front.exercises-says")),
        way(Route::Teach(TeachRoute::Plan), say!("front.for-teachers"), say!("front.teachers-says"))
            .child(el("p").shows(to_notes)),
    ])
}
