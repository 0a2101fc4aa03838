//! What the session tells a page that frames this one, and the commands that it takes from there.

pub mod commands;

use lightcone_app::lab::opening;
use lightcone_app::subject::Subject;
use lightcone_app::{Model, Phase};

use crate::kit::prelude::*;
use crate::session::page::Page;

/// The session's fields of a message, as JSON. Until the lesson's text has come, neither the step nor its height is known.
pub fn fields(page: Page) -> impl Fn() -> Option<String> {
    let (of_lesson, has_text) = (page.part(says), page.part(is_loaded));
    move || (has_text.get() || page.lesson_failed.with(Option::is_some)).then(|| of_lesson.get())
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
    if opening::is_shown(model) {
        return r#""screen":"lab""#.to_owned();
    }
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
