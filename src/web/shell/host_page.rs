//! The page in a frame of another page: which form it takes there, and what it tells the page around it.
//!
//! It tells it by `postMessage({ lightcone: … })`, with the fields that `docs/teaching.md` lists. Fields are only ever added.

mod height;
mod swipes;

use std::time::Duration;

use lightcone_app::shell::Screen;
use lightcone_app::subject::Subject;
use lightcone_app::{Model, Phase};

pub use self::swipes::keep_drag;
use crate::kit::dom;
use crate::kit::el::follow;
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::session::browser::commands;
use crate::session::page::Page;
use crate::shell::bug;

/// Up to this height a frame has room for a step and its picture alone, in pixels.
const LOW: f64 = 560.0;

/// The name of a frame that shows the whole page however low it is, as that of the SCORM launch page.
const WHOLE: &str = "lightcone-whole";

/// How often the height is measured. Any text, fold or font can change it, and none of them sends an event.
const MEASURE_EVERY: Duration = Duration::from_millis(200);

/// Whether the page shows one step with its picture and little else: asked for by `?embed`, or for want of room.
pub fn is_embedded() -> bool {
    let asked = window().location().search().unwrap_or_default();
    let is_asked =
        asked.trim_start_matches('?').split('&').any(|part| part == "embed" || part.starts_with("embed="));
    is_asked || is_framed() && frame_height() < LOW && window().name().ok().as_deref() != Some(WHOLE)
}

fn frame_height() -> f64 {
    window().inner_height().ok().and_then(|height| height.as_f64()).unwrap_or(f64::MAX)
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
    swipes::watch();
    let reporter = Reporter { said: fields(page), last: StoredValue::new((String::new(), 0.0)) };
    follow(move || {
        reporter.said.with(|_| ());
        // The text is there a moment later, and with it the height.
        dom::when_settled(move || reporter.tell_changes());
    });
    dom::listen::<web_sys::Event>(&document(), "lightcone:ready", move |_| reporter.tell_changes());
    dom::listen::<web_sys::Event>(&window(), "resize", move |_| reporter.resized());
    reporter.keep_measuring();
}

/// The fields beside `ready` and `height`, as JSON; none while there is nothing to tell of.
fn fields(page: Page) -> Memo<Option<String>> {
    let (of_lesson, has_text) = (page.part(says), page.part(is_loaded));
    Memo::new(move || match page.screen() {
        Screen::Front | Screen::Play(_) => Some(r#""screen":"play""#.to_owned()),
        Screen::Draw { .. } => Some(r#""screen":"draw""#.to_owned()),
        Screen::Step(_) => Some(r#""screen":"step""#.to_owned()),
        Screen::Practice(None) | Screen::Exam(_) => Some(r#""screen":"practice""#.to_owned()),
        Screen::Practice(Some(address)) => {
            let done = page.solved_problem.get() == Some(address);
            Some(format!(r#""screen":"practice","problem":"{}","done":{done}"#, address.path()))
        }
        // Until the lesson's text has come, neither the step nor its height is known.
        Screen::Session(_) | Screen::Course | Screen::Recap(_) | Screen::Challenges | Screen::Teach(_) => {
            (has_text.get() || page.lesson_failed.with(Option::is_some)).then(|| of_lesson.get())
        }
    })
}

#[derive(Clone, Copy)]
struct Reporter {
    said: Memo<Option<String>>,
    /// The fields and the height of the last message.
    last: StoredValue<(String, f64)>,
}

impl Reporter {
    fn tell_changes(self) {
        // A screen has its height only once it has taken the first picture's place.
        let Some(said) = self.said.get_untracked().filter(|_| dom::by_id("boot").is_none()) else { return };
        // A frame that its host has folded away has no layout to measure.
        if document().body().is_none_or(|body| body.client_width() == 0) {
            return;
        }
        let now = (said, height::wanted());
        if self.last.with_value(|last| *last != now) {
            post(&format!(r#""ready":true,"height":{},{}"#, now.1, now.0));
            self.last.set_value(now);
        }
    }

    fn resized(self) {
        // A host that began to listen late hears it again.
        self.last.update_value(|(said, _)| said.clear());
        self.tell_changes();
        // A host may count the frame's border into its height.
        let is_followed = self.last.with_value(|(_, height)| (height - frame_height()).abs() <= 4.0);
        if let Some(root) = document().document_element() {
            let _ = root.class_list().toggle_with_force("is-followed", is_followed);
        }
    }

    fn keep_measuring(self) {
        let again = move || {
            if !bug::is_dead() {
                self.tell_changes();
                self.keep_measuring();
            }
        };
        set_timeout(again, MEASURE_EVERY);
    }
}

/// Whether there is a lesson or a program to tell of and to command.
pub fn is_loaded(model: &Model) -> bool {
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
    let screen = if Subject::of(model).own_program().is_some() { "sandbox" } else { "lesson" };
    format!(
        r#""screen":"{screen}","lesson":"{scene}","step":{step},"id":"{id}","answered":{answer},"done":{done}"#
    )
}

/// Sends these fields, written as JSON, to the host page.
pub fn post(fields: &str) {
    let message = format!(r#"{{"lightcone":{{{fields}}}}}"#);
    if let (Ok(Some(host)), Ok(message)) = (window().parent(), js_sys::JSON::parse(&message)) {
        let _ = host.post_message(&message, "*");
    }
}
