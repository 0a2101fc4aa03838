//! The panel of a step that runs a protocol. It takes the place of the Lab's switches.

mod unfinished;

use lightcone_app::lab::protocol::edits::{self, Edit};
use lightcone_app::lab::settings;
use lightcone_app::protocol_task::{self, ActionRow, Standing};
use lightcone_app::{Model, screen, task_link};

use super::recap::finish::hand_in_button;
use super::{bar, onward, terms};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, scorm};
use crate::session::lab::switches;
use crate::session::page::Page;
use crate::shell::library;

/// The element ID of the heading above the faults.
const COUNT_ID: &str = "task-count";

/// Builds the goal, which is always in sight, and the panel with the step's text and the learner's faults.
pub(crate) fn panels(page: Page) -> Vec<El> {
    let Some(brief) = page.read(protocol_task::brief) else { return Vec::new() };
    dom::when_focus_is_lost(|_, _| dom::by_id("step-heading"));
    let versions = unfinished::keep(page);
    let attempt = page.part(|model| protocol_task::attempt(model).unwrap_or_default());
    let goal = el("section")
        .class("task-goal")
        .attr("aria-label", say!("protocol-task.goal"))
        .child(el("h2").attrs(&[("id", "step-heading"), ("tabindex", "-1")]).text(&brief.goal))
        .child(
            el("p")
                .attrs(&[("id", COUNT_ID), ("tabindex", "-1")])
                .text_by(move || attempt.with(|it| it.count.clone())),
        )
        .maybe(teachers_note(page))
        .child(standing(page, attempt));
    let prose = move |html: String| (!html.is_empty()).then(|| terms::prose(page, "task-text", html));
    let feedback = Memo::new(move || attempt.with(|it| it.feedback.clone()));
    let actions = Memo::new(move || attempt.with(|it| it.actions.clone()));
    let rows = move || actions.get().into_iter().map(|row| action(page, row)).collect();
    let body = el("div")
        .class("task-body")
        .shows(move || Vec::from_iter(prose(feedback.get())))
        .child(el("ul").class("task-actions").attr("aria-label", say!("protocol-task.actions")).shows(rows))
        .shows(versions)
        .maybe(brief.heading.map(|html| el("h3").html(&html)))
        .maybe(prose(brief.text))
        .child(el("p").class("task-rules").text(&brief.rules))
        .children(further_settings(page, &brief.settings))
        .maybe(hints(page, brief.hints))
        .maybe(page.is_embedded.then(|| bar::full_page_link(page)));
    let panel = el("section").class("task-panel").attr("aria-label", say!("protocol-task.title"));
    vec![goal, terms::with_tooltip(panel).child(body).shows(navigation(page))]
}

/// Builds the sentence that the teacher has added to the task, if any.
fn teachers_note(page: Page) -> Option<El> {
    let query = window().location().search().unwrap_or_default();
    let note = task_link::note::find(&query, library::loaded_list().as_deref(), page.read(Model::lesson_id))?;
    Some(el("p").class("task-note").attr("dir", "auto").text(&note))
}

/// Builds the verdict on the run and, once the point is earned, the way to hand it in.
fn standing(page: Page, attempt: Memo<protocol_task::Attempt>) -> El {
    let has_point = Memo::new(move || attempt.with(|it| it.has_point));
    let hand_in = move || match scorm::is_package() {
        true => vec![el("p").class("task-rules").text(say!("protocol-task.platform"))],
        false => Vec::from_iter(hand_in_button(page).map(|button| button.class_by("primary", || true))),
    };
    let name = move || match attempt.with(|it| it.standing) {
        Standing::Open => "open",
        Standing::Rejected => "rejected",
        Standing::Solved => "solved",
    };
    el("div")
        .class("task-standing")
        .attr_by("data-standing", move || Some(name().to_owned()))
        .child(el("p").attr("role", "status").text_by(move || attempt.with(|it| it.verdict.clone())))
        .shows_if(move || has_point.get(), hand_in)
}

fn action(page: Page, ActionRow { text, note, removal }: ActionRow) -> El {
    let remove = |edit: Edit| {
        let remove = move || {
            page.act(|model| edits::apply(model, &edit));
            // The button is gone, and the count tells the result.
            if let Some(count) = dom::by_id(COUNT_ID) {
                dom::focus_in_place(&count);
            }
        };
        // The next row moves under the pointer, so a double tap would remove it too.
        once(button("quiet", remove))
            .attrs(&[
                ("aria-label", &say!("protocol-task.remove", action = text)),
                ("title", say!("protocol-task.remove-hint")),
            ])
            .text("×")
    };
    let note = note.map(|note| el("small").text(note));
    el("li").child(el("span").text(&text).text(" ").maybe(note)).maybe(removal.map(remove))
}

/// Builds the controls for the settings that the task unlocks, but that the protocol does not show.
fn further_settings(page: Page, names: &[String]) -> Vec<El> {
    let shown = page.read(settings::offered);
    let further = names.iter().filter(|name| shown.iter().all(|it| it.name != *name));
    further.filter_map(|name| switches::named_control(page, name)).collect()
}

/// Builds the button that reveals the hints one at a time. A task shows no solution.
fn hints(page: Page, all: Vec<String>) -> Option<El> {
    let (count, given) = (all.len(), RwSignal::new(0));
    let texts = move || {
        all.iter()
            .take(given.get())
            .map(|hint| terms::prose(page, "task-text is-hint", hint.clone()))
            .collect()
    };
    let told = el("div").attr("aria-live", "polite").shows(texts);
    let revealed = told.raw().clone();
    let more = move || {
        given.update(|given| *given += 1);
        dom::reveal(revealed.clone());
    };
    let label = move || if given.get() == 0 { say!("lesson.hint") } else { say!("lesson.next-hint") };
    let more = once(button("link", more))
        .has_by("hidden", move || given.get() >= count)
        .text_by(move || label().to_owned());
    (count > 0).then(|| el("div").child(told).child(more))
}

/// Returns a view of *Back* and *Next*. It is empty for a task that stands alone.
fn navigation(page: Page) -> impl Fn() -> Vec<El> {
    let step = page.part(|model| {
        screen::step(model).filter(|step| step.steps > 1 || model.course().find(model.lesson_id()).is_some())
    });
    move || Vec::from_iter(step.get().map(|step| untrack(|| onward::short_footer(page, &step))))
}
