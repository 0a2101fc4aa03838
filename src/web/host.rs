//! The page in a frame of another page: which form it takes there, and what it tells the page around it.
//!
//! It tells it by `postMessage({ lightcone: … })`: `ready` when the page stands, `height` in pixels that would show all of
//! the step, `lesson` and `id` as in the address, the step's number as `step`, `answered` with the choice and
//! whether it was right, or null, and `done` once all steps are. Fields are only ever added. Must not know how a step looks.

mod commands;

use lightcone_app::subject::Subject;
use lightcone_app::{Model, Phase};

use crate::dom;
use crate::el::follow;
use crate::page::Page;
use crate::prelude::*;

/// Up to this height a frame has room for a step and its picture alone, in pixels.
const LOW: f64 = 560.0;

/// The name of a frame that shows the whole page however low it is, as that of the SCORM launch page.
const WHOLE: &str = "lightcone-whole";

/// The least height of a picture, in pixels.
const PICTURE: f64 = 260.0;

/// What the transport, the way on and the margins take, in pixels.
const AROUND: f64 = 130.0;

/// Whether the page shows one step with its picture and little else: asked for by `?embed`, or for want of room.
pub fn is_embedded() -> bool {
    let asked = window().location().search().unwrap_or_default();
    let is_asked =
        asked.trim_start_matches('?').split('&').any(|part| part == "embed" || part.starts_with("embed="));
    let height = window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX);
    is_asked || is_framed() && height < LOW && window().name().ok().as_deref() != Some(WHOLE)
}

/// Whether the page stands in a frame.
pub fn is_framed() -> bool {
    window().parent().ok().flatten().is_some_and(|parent| parent != window())
}

/// Tells the page around this one where the learner is, now and whenever that changes.
pub fn watch(page: Page) {
    if !is_framed() {
        return;
    }
    commands::watch(page);
    let said = page.part(says);
    let has_text = page.part(is_loaded);
    // Until the lesson's text has come, neither the step nor its height is known.
    let is_ready = move || has_text.get() || page.lesson_failed.with(Option::is_some);
    follow(move || {
        let said = said.get();
        if !is_ready() {
            return;
        }
        // The text is there a moment later, and with it the height.
        dom::when_settled(move || tell(&said));
    });
    let again = move |_: web_sys::Event| {
        if untrack(is_ready) {
            tell(&said.get_untracked());
        }
    };
    dom::listen(&window(), "resize", again);
    dom::listen(&document(), "lightcone:ready", again);
}

/// Whether there is a lesson or a program to tell of and to command.
fn is_loaded(model: &Model) -> bool {
    match Subject::of(model) {
        Subject::Scene { .. } => model.has_lesson(),
        Subject::Sandbox { .. } => true,
        Subject::Log { .. } => false,
    }
}

/// The fields that come from the lesson, as JSON.
fn says(model: &Model) -> String {
    let (guide, scene) = (model.guide(), model.lesson_id());
    let answer = guide.chosen.filter(|_| guide.phase == Phase::Answered).and_then(|nth| {
        let choice = guide.present()?.choices.get(nth)?;
        Some(format!(r#"{{"choice":{nth},"right":{}}}"#, choice.is_right))
    });
    let answer = answer.unwrap_or_else(|| "null".to_owned());
    // An id holds only letters, digits and hyphens.
    let (step, id) = (guide.ids().number(guide.step), guide.step_id());
    let done = guide.progress.credited_way(scene).is_done();
    format!(r#""lesson":"{scene}","step":{step},"id":"{id}","answered":{answer},"done":{done}"#)
}

fn tell(said: &str) {
    // The step has its height only once it has taken the first picture's place.
    if dom::by_id("boot").is_some() {
        return;
    }
    let height_of = |selector| {
        let found = document().query_selector(selector).ok().flatten();
        found.map_or(0.0, |found| found.get_bounding_client_rect().height())
    };
    let text = height_of(".say > .step");
    let width = window().inner_width().ok().and_then(|width| width.as_f64()).unwrap_or(0.0);
    let picture = (width * 0.5).max(PICTURE);
    let height = match width {
        // On a phone the text has no box: it stands above and below the stage, which has half of the frame.
        _ if text <= 0.0 => (height_of(".guided-main") - height_of(".pic")).max(picture) * 2.0 + AROUND,
        // Text and picture stand beside one another where there is room.
        640.0.. => AROUND + text.max(picture),
        _ => AROUND + text + picture,
    };
    post(&format!(r#""ready":true,"height":{},{said}"#, height.round()));
}

/// Sends these fields, written as JSON, to the host page.
fn post(fields: &str) {
    let message = format!(r#"{{"lightcone":{{{fields}}}}}"#);
    if let (Ok(Some(host)), Ok(message)) = (window().parent(), js_sys::JSON::parse(&message)) {
        let _ = host.post_message(&message, "*");
    }
}
