//! The foot of a step's text: the drawer of assumptions, a bar for each step, and Next.

use lightcone_app::screen::{self, Next, StepView};
use lightcone_app::{LessonMsg, Msg, PageMsg, Panel};

use crate::el::{El, button, el};
use crate::page::Page;
use crate::prelude::*;
use crate::words::say;
use crate::{address, dom};

const FALLACIES: usize = 8;

/// The foot.
pub fn onward(page: Page, step: &StepView) -> El {
    let to = page.read(screen::next);
    // A step that shows the eight switches itself needs no drawer for them.
    let has_switches = page.read(|model| screen::flips(model).len() >= FALLACIES);
    let has_drawer = page.is_guided.get_untracked() && !page.is_embedded && !has_switches;
    let has_drawer = has_drawer && page.read(|model| model.guide().figure().is_none());
    let assumptions = has_drawer.then(|| {
        let open = move || page.arrange(PageMsg::Open(Panel::Assumptions));
        button("link to-assumptions", open).attr("aria-haspopup", "dialog").text(say!("assume.open"))
    });
    let ahead = match &to {
        Next::Step(..) => None,
        Next::Lesson(_, term) => Some(say!("lesson.next-is", what = term)),
        Next::Recap(recap) => Some(say!("lesson.next-is", what = super::recap::title(*recap))),
        Next::All => Some(say!("lesson.next-is", what = say!("map.title"))),
    };
    el("div")
        .class("onward")
        .maybe(assumptions)
        .maybe(ahead.map(|ahead| el("p").class("ahead").text(&ahead)))
        .child(steps(page, step))
        .child(next(page, step, to))
}

/// "Next →", of which the arrow is not read aloud.
pub fn next_label() -> El {
    el("span").text(say!("lesson.next")).child(el("span").attr("aria-hidden", "true").text(" →"))
}

/// Next always leads on, and is the main button once the step is done.
fn next(page: Page, step: &StepView, to: Next) -> El {
    let go = move || {
        match &to {
            Next::Step(step, _) => page.send(Msg::Guide(LessonMsg::Step(*step))),
            Next::Lesson(id, _) => page.change(|model| model.open_lesson(id)),
            Next::Recap(recap) => return address::show_recap(page, *recap),
            Next::All => return address::show(page, Some(Panel::Map)),
        }
        // A user of keys or of a screen reader goes on reading at the new question.
        dom::when_settled(super::step::focus_heading);
    };
    let class = match (&step.next, &step.exercise) {
        (None, _) => "skips",
        (Some(_), Some(_)) => "next",
        (Some(_), None) => "primary next",
    };
    button(class, go).child(next_label())
}

/// A bar for each step. In the Lab each leads to its step; in the guided form they are too narrow to be targets.
fn steps(page: Page, view: &StepView) -> El {
    let name = |step: usize| say!("lesson.step", n = step + 1, all = view.steps);
    let is_guided = page.is_guided.get_untracked();
    let mark = |step: usize| {
        let go = move || page.send(Msg::Guide(LessonMsg::Step(step)));
        let mark = if is_guided { el("i") } else { button("", go).attr("aria-label", &name(step)) };
        let mark = mark.class(if view.done[step] { "is-done" } else { "" });
        if step == view.step { mark.attr("aria-current", "step") } else { mark }
    };
    let role = if is_guided { "img" } else { "navigation" };
    el("div")
        .class("steps")
        .attrs(&[("role", role), ("aria-label", &name(view.step))])
        .children((0..view.steps).map(mark))
}
