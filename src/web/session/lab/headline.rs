//! The Lab's headline and the text under it. Their height is fixed, so that the picture does not move when they
//! change.

use lightcone_app::lab::protocol::{self, inactive};
use lightcone_app::lab::{address, disks, drawing, effect, scenario};
use lightcone_app::{Model, protocol_task, screen};
use lightcone_course::scenes;
use lightcone_words::translate;

use super::claims::go_to_event;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::page::Page;

/// Returns a view of the headline, which `caption` builds, and of the text under it. In a protocol or a drawing
/// they share one box, so that a long headline can use the space that a short text leaves.
pub(crate) fn headline(page: Page, caption: impl Fn() -> El + 'static) -> impl Fn() -> Vec<El> {
    let open = page.part(|model| protocol::current(model).map(|it| (it.heading.id, it.summary.clone())));
    let shared =
        move |caption, text| vec![title(page), el("div").class("stage-headline").children([caption, text])];
    move || {
        let open = open.get();
        untrack(|| match open {
            None => vec![caption(), details(page, None)],
            Some((scenes::drawing::ID, _)) => shared(caption(), differences(page)),
            Some((_, summary)) => shared(caption(), details(page, Some(translate(&summary).to_owned()))),
        })
    }
}

/// Builds the title or question that the user or the address has given to the run, the note on its edited disks,
/// and its struck safeguards. They are the same at every step, so they can take the height that they need.
fn title(page: Page) -> El {
    let title = page.part(|model| address::title(model).to_owned());
    let revision = page.part(Model::revision);
    // Testing the disks starts an engine, which is too slow for every frame.
    let note = Memo::new(move || revision.with(|_| untrack(|| page.read(disks::note))));
    let is_empty = move || title.with(String::is_empty) && note.with(Option::is_none);
    let heading = el("h2")
        .has_by("hidden", is_empty)
        .child(el("span").text_by(move || title.get()))
        .child(el("small").text_by(move || note.get().unwrap_or_default()));
    el("div").class("stage-title").children([
        heading,
        super::safeguards::notice(page),
        super::search::notice(page),
        inactive_actions(page),
    ])
}

/// Builds the list of the actions that the run has no place for, and the button that removes them.
fn inactive_actions(page: Page) -> El {
    let revision = page.part(Model::revision);
    let names = Memo::new(move || revision.with(|_| untrack(|| page.read(inactive::names).join(" · "))));
    let remove = move || {
        super::search::leave_focus();
        page.change(inactive::remove);
    };
    let content = move || match names.get() {
        actions if actions.is_empty() => Vec::new(),
        actions => vec![
            el("p").attr("tabindex", "0").text(&say!("lab.inactive", actions)),
            button("to-why", remove)
                .attr("title", say!("lab.remove-inactive-hint"))
                .text(say!("lab.remove-inactive")),
        ],
    };
    el("div").class("stage-inactive").shows(content)
}

/// Builds the text that describes the selected dots, or else the effect of the user's last change. If there is
/// nothing to report, it gives the protocol's `summary` and suggests something to try.
fn details(page: Page, summary: Option<String>) -> El {
    let selection = selection_sentence(page);
    let effect = page.spoken_part(effect::sentence);
    let says = Memo::new(move || selection.get().or_else(|| effect.get()));
    // This explains a switch, so it counts as a hint, which *Present* hides along with the switches.
    let contradiction =
        page.spoken_part(|model| effect::contradiction(model).filter(|_| !model.features().is_task));
    let instruction = page.part(protocol_task::instruction);
    let has_scenarios = page.part(|model| !scenario::offered(model).is_empty());
    let hint = move || if has_scenarios.get() { say!("lab.protocol-hint") } else { say!("lab.hint") };
    let text = move || match (says.get().or_else(|| contradiction.get()), &summary) {
        (Some(says), _) => vec![el("span").text(&says)],
        (None, Some(summary)) => {
            vec![
                el("span").class("purpose").text(summary).text(" "),
                el("span").text(instruction.get().unwrap_or_else(hint)),
            ]
        }
        (None, None) => vec![el("span").text(say!("lab.hint"))],
    };
    let has_event = page.spoken_part(|model| effect::named_message(model).is_some());
    // The button covers the sentence.
    let show = button("to-effect", move || go_to_event(page, effect::show_event))
        .attrs(&[("aria-label", say!("lab.show-event")), ("title", say!("lab.show-event"))])
        .has_by("hidden", move || !has_event.get() || selection.with(Option::is_some));
    el("p")
        .class("stage-effect")
        .attr("aria-live", "polite")
        .class_by("is-hint", move || says.with(Option::is_none))
        .shows(text)
        .child(show)
}

/// Builds a drawing's text: the selected dots or the user's last change, and the tappable differences from the
/// drawing. Without any of these, it says what to try.
fn differences(page: Page) -> El {
    let selection = selection_sentence(page);
    let change = page.spoken_part(effect::change_to_drawing);
    let sentences = page.spoken_part(drawing::sentences);
    let is_imported = page.part(|model| drawing::current(model).is_some_and(|plan| plan.is_imported()));
    let opening = move || match selection.get().or_else(|| change.get()) {
        Some(text) => {
            vec![el("p").class_by("is-selection", move || selection.with(Option::is_some)).text(&text)]
        }
        None if sentences.with(Vec::is_empty) => {
            let rule = if is_imported.get() { say!("drawing.imported-rule") } else { say!("drawing.rule") };
            vec![el("p").class("is-rule").text(rule), el("p").text(say!("drawing.hint"))]
        }
        None => Vec::new(),
    };
    let sentence = move |(index, it): (usize, drawing::Sentence)| {
        button("", move || go_to_event(page, |model| drawing::show_sentence(model, index)))
            .attr("title", say!("lab.show-event"))
            .text(&it.text)
    };
    el("div")
        .class("drawing-differences")
        .attr("aria-live", "polite")
        .shows(opening)
        .shows(move || sentences.get().into_iter().enumerate().map(sentence).collect())
}

/// Returns a memo of the sentence about the selected dots. A comparison lasts until the run changes, but the
/// description of a single dot also gives way to the news of the next step.
fn selection_sentence(page: Page) -> Memo<Option<String>> {
    let state = page.part(|model| ((model.revision(), model.position()), model.view.selection));
    let is_fresh = RwSignal::new(true);
    let mut before = state.get_untracked();
    follow(move || {
        let now = state.get();
        is_fresh.set(now.0 == std::mem::replace(&mut before, now).0);
    });
    page.spoken_part(move |model| {
        page.has_heartbeats.track();
        page.is_world.track();
        let is_wanted = is_fresh.get() || model.view.second.is_some();
        is_wanted.then(|| screen::selected_dots(model)).flatten()
    })
}
