//! Displays a beat, a short narrated part of a lesson step: its sentence above the picture, and the
//! navigation below.

use lightcone_app::beats::{self, BeatMsg};
use lightcone_app::{LessonMsg, Msg, pacing, screen};
use lightcone_course::lesson::sanitize::with_units_joined;
use lightcone_diagram::Theme;

use super::{onward, step, terms};
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{CLOSE, icon_button};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Sends `msg` to the model. If that removes the focused button, the focus moves to the heading.
pub(super) fn send(page: Page, msg: BeatMsg) {
    let is_lost = || document().active_element().is_none_or(|focused| focused.local_name() == "body");
    let had_focus = !is_lost();
    page.send(Msg::Guide(LessonMsg::Beat(msg)));
    dom::when_settled(move || {
        if had_focus && is_lost() {
            step::focus_heading();
        }
    });
}

/// Builds the heading for the current beat, a short narrated part of a lesson step. It shows the lesson's
/// topic and the beat's sentence.
pub(super) fn sentence(page: Page) -> El {
    let beat = page.part(|model| (model.lesson_id(), model.guide().step, beats::view(model)));
    let heading = step::new_heading().attrs(&[("aria-live", "polite"), ("aria-atomic", "true")]);
    let is_pending = page.part(pacing::is_outcome_pending);
    let heading = heading.class_by("is-pending", move || is_pending.get());
    let own = heading.raw().clone();
    follow(move || {
        beat.with(|_| ());
        let sentence = untrack(|| page.read(screen::beat_sentence)).unwrap_or_default();
        let (start, outcome) = pacing::split_at_outcome(&sentence.html);
        let html = [start, "<span class=\"beat-outcome\">", outcome, "</span>"].concat();
        own.set_inner_html(&page.glossary.with(|all| all.mark(&with_units_joined(&html))));
        for tone in sentence.tones {
            if let Ok(Some(mark)) = own.query_selector("mark:not(.thing)") {
                mark.set_class_name("thing");
                dom::set_style(&mark, "--thing", Theme::Page.colour(tone));
            }
        }
    });
    let term = page.part(|model| super::term(model).to_owned());
    terms::with_tooltip(el("div").class("beat")).child(el("p").text_by(move || term.get())).child(heading)
}

/// Builds an overlay for the picture. Tapping it advances the step's narration to its next sentence (beat).
pub(super) fn cover(page: Page) -> El {
    once(el("div").class("beat-cover")).on("click", move |_: web_sys::Event| send(page, BeatMsg::Next))
}

/// Builds the controls for moving through a step's narration: Back, a progress dot for each sentence (beat),
/// Skip and Next.
pub(super) fn navigation(page: Page) -> El {
    let index = page.part(|model| beats::view(model).map_or((0, 0), |view| (view.index, view.count)));
    let is_first = page.part(|model| model.guide().step == 0 && beats::previous(model).is_none());
    let name = move || Some(index.with(|(index, count)| say!("lesson.place", n = index + 1, all = count)));
    let dots =
        el("div").class("beat-dots").attr("role", "img").attr_by("aria-label", name).shows(move || {
            let (index, count) = index.get();
            (0..count).map(|nth| el("i").class(if nth <= index { "is-shown" } else { "" })).collect()
        });
    let back = once(button("beat-back", move || send(page, BeatMsg::Back))).child(onward::back_label());
    let leave = move || {
        vec![icon_button("icon", say!("lecture.leave"), say!("lecture.leave-key"), CLOSE, move || {
            page.show_session();
        })]
    };
    el("nav")
        .class("beat-ways")
        .attr("aria-label", say!("beats.name"))
        .child(back.flag_by("aria-disabled", move || is_first.get()))
        .child(dots)
        .child(once(button("link beat-skip", move || send(page, BeatMsg::Skip))).text(say!("beats.skip")))
        .child(
            once(button("primary beat-next", move || send(page, BeatMsg::Next))).child(onward::next_label()),
        )
        .shows_if(move || page.is_lecture(), leave)
}
