//! The front page: what Lightcone is, three things to break, four ways in, and the crossed letters on a night sky.
//!
//! The letters have a model of their own, so the visitor's session stays as it is. `www/index.html` holds the same
//! elements for the time before the program runs.

use lightcone_app::route::{Form, Route, Teaching};
use lightcone_app::{CLUSTER, Model, Selection};
use lightcone_course::lesson::syllabus;
use lightcone_diagram::{Theme, icon, svg};
use lightcone_engine::sim::Icon;

use crate::el::{El, el};
use crate::memo::Memo;
use crate::menus::Menus;
use crate::page::Page;
use crate::words::say;
use crate::{dom, frames};

/// The side of a way's icon, in pixels.
const ICON: f64 = 52.0;

/// What builds the front page each time it is shown. To be called by the root: the animation loop may outlive the elements.
pub fn front(page: Page) -> impl Fn() -> El {
    let letters = page.beside(Model::of_front_page(true));
    frames::watch(letters);
    move || {
        // The picture in the HTML shows the letters' arrival, and they do not leave again under the visitor's eyes.
        let is_calm = dom::by_id("boot").is_some() || dom::matches(super::CALM);
        letters.change(|model| *model = Model::of_front_page(is_calm));
        frames::wake(letters);
        let more = el("span").class("is-wide").text(" ").text(say!("front.more"));
        let pitch = el("div")
            .class("front-pitch")
            .child(el("h1").text(say!("front.title")))
            .child(el("p").text(say!("front.pitch")).child(more));
        el("main").class("front-main").child(pitch).child(stage(letters)).child(ways(page))
    }
}

/// The letters below one sentence. Only their two rings answer the pointer and the keys.
fn stage(letters: Page) -> El {
    let is_picked = letters.part(|model| model.view.selection != Selection::Nothing);
    let picture = crate::lesson::picture::of_lesson(letters, Menus::new(letters));
    if let Ok(Some(surface)) = picture.raw().query_selector("div.space-time-picture") {
        let _ = surface.set_attribute("inert", "");
    }
    let says = el("p").class("front-says").attr("aria-live", "polite").shows(move || sentence(is_picked));
    el("div").class("guided-stage is-night").child(says).child(picture)
}

fn sentence(is_picked: Memo<bool>) -> Vec<El> {
    let (bold, rest) = match is_picked.get() {
        false => (say!("front.both"), el("span").text(say!("front.pick"))),
        true => {
            let (before, after) = say!("front.outside").split_once("{cone}").unwrap_or_default();
            let cone = el("a").attr("href", "#crossed-letters").text(say!("front.cone"));
            (say!("front.neither"), el("span").text(before).child(cone).text(after))
        }
    };
    vec![el("b").text(bold).text(" "), rest]
}

/// The places where a visitor can break something at once.
fn tries() -> El {
    let link = |to: &str, name: &str| el("a").attr("href", to).text(name);
    el("div").class("front-tries").child(el("small").text(say!("front.tries"))).children([
        link(&format!("#{CLUSTER}"), say!("front.cluster")),
        link(&Route::Switches.to_fragment(), say!("front.switches")),
        link(&Route::Sandbox(Form::Guided).to_fragment(), say!("front.sandbox")),
    ])
}

fn ways(page: Page) -> El {
    let course = page.part(Model::course);
    let way = |to: Route, picture: Icon, name: &str, says: &'static str| {
        let is_course = to == Route::Course(None);
        let length = move || match course.get() {
            listed if listed.is_listed => super::course::length(listed),
            _ => format!(
                "{says} {}",
                say!("front.learn-minutes", minutes = syllabus::minutes(syllabus::core_path()))
            ),
        };
        let picture = svg::write(&icon(picture, ICON), Theme::Page);
        el("a")
            .class("way")
            .attr("href", &to.to_fragment())
            .child(el("span").class("way-icon").attr("aria-hidden", "true").html(&picture))
            .child(el("b").text(name))
            .child(el("small").text_by(move || if is_course { length() } else { says.to_owned() }))
    };
    el("nav").class("front-ways").attr("aria-label", say!("front.ways")).children([
        way(Route::Course(None), Icon::Satellite, say!("front.learn"), say!("front.learn-says")),
        way(Route::Challenges, Icon::Astronaut, say!("ladder.title"), say!("front.challenges-says")),
        way(Route::Draw(None), Icon::Server, say!("front.draw"), say!("front.draw-says")),
        way(Route::Teach(Teaching::Plan), Icon::Woman, say!("front.teach"), say!("front.teach-says")),
        tries(),
    ])
}
