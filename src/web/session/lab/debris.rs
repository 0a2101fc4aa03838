//! The UI of the Lab's opening scene: its caption, picture and card, and the check marks on the fault
//! switches.

mod card;
mod harness;
mod surface;

use lightcone_app::lab::debris::{self, Answer, Caption, CaptionTarget, Inquiry};
use lightcone_app::lab::opening;
use lightcone_app::next::PathItem;
use lightcone_app::storage_keys::RESCUES;
use web_sys::MouseEvent;

pub(super) use self::card::card;
pub(super) use self::harness::HarnessDialog;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, double_tap, restores, storage};
use crate::session::page::Page;
use crate::shell::{address, next, records};

const CAPTION: &str = "debris-caption";

/// Builds the caption and the picture of the Lab's opening scene.
pub(super) fn stage(page: Page, testing: HarnessDialog) -> El {
    sync_ticks(page);
    let solved = page.part(|model| debris::solved_tasks(model).to_vec());
    follow(move || solved.get().iter().for_each(|(task, evidence)| records::store(*task, evidence)));
    el("section").class("debris").children([caption(page, testing), surface::surface(page)])
}

/// Keeps the check marks for the faults that the learner has overcome in sync with browser storage. The two
/// sets are merged, because another tab or a restored backup may have added marks.
fn sync_ticks(page: Page) {
    let ticks = page.part(|model| debris::ticks(model).to_vec());
    // Any change saves the session, so reacting to each write of another tab could go back and forth without end.
    let of_other_tabs = Memo::new(|| {
        storage::track_other_tabs();
        storage::setting(&RESCUES)
    });
    follow(move || {
        restores::track();
        of_other_tabs.with(|_| ());
        let (stored, own) = (storage::setting(&RESCUES).unwrap_or_default(), ticks.get());
        let known = Vec::from_iter(stored.split_whitespace());
        let new = Vec::from_iter(own.iter().copied().filter(|it| !known.contains(it)));
        if !new.is_empty() {
            storage::set_setting(&RESCUES, &[&known[..], &new].concat().join(" "));
        }
        if known.len() + new.len() > own.len() {
            queue_microtask(move || page.change(|model| debris::restore_ticks(model, &stored)));
        }
    });
}

fn caption(page: Page, testing: HarnessDialog) -> El {
    let caption = page.part(|model| debris::caption(model).unwrap_or_default());
    let text = move |tag, of: fn(&Caption) -> &String| {
        el(tag).text_by(move || caption.with(|it| with_no_break_spaces(of(it))))
    };
    let headline = text("p", |it| &it.headline)
        .class("debris-headline")
        .class_by("is-good", move || caption.with(|it| it.is_good == Some(true)))
        .class_by("is-bad", move || caption.with(|it| it.is_good == Some(false)));
    let retries = move || vec![address::link(page.is_embedded, "#thruster").text(say!("debris.retries"))];
    // A learner who has finished that lesson gets the button to the next item of the learning path instead of
    // this link.
    let is_new = !untrack(|| next::is_done(page.host, PathItem::Lesson("thruster")));
    let task = el("p")
        .class("debris-task")
        .child(text("span", |it| &it.remark))
        .text(" ")
        .shows_if(move || is_new && caption.with(|it| it.links_retries), retries)
        .child(text("b", |it| &it.task));
    let onward = Memo::new(move || caption.with(|it| it.onward));
    let is_asking = Memo::new(move || caption.with(|it| it.is_asking));
    let is_question = page.part(|model| Inquiry::of(model).is_some());
    el("div")
        .attrs(&[("id", CAPTION), ("tabindex", "-1")])
        .class("debris-caption")
        .class_by("is-question", move || is_question.get())
        .child(el("div").attr("role", "status").children([headline, task]))
        .shows_if(move || is_asking.get(), move || vec![answers(page)])
        .shows_if(move || onward.get().is_some(), move || vec![next_button(page, testing, onward)])
}

/// Builds the buttons that answer a question about clocks.
fn answers(page: Page) -> El {
    let choice = |answer: Answer| {
        let choose = move |click: MouseEvent| {
            if !double_tap::is_second(&click) {
                page.change(|model| debris::answer(model, answer));
                focus_caption();
            }
        };
        button("", || {}).on("click", choose).text(answer.title())
    };
    el("p").class("debris-answers").children(Answer::ALL.map(choice))
}

/// Moves the focus to the caption, so that Tab reaches the buttons that replace the one just pressed.
fn focus_caption() {
    dom::by_id(CAPTION).iter().for_each(|caption| dom::focus_in_place(caption));
}

/// Replaces each space after a digit with a no-break space, so that lines do not wrap inside a vector or
/// before a unit.
fn with_no_break_spaces(text: &str) -> String {
    let before = std::iter::once(' ').chain(text.chars());
    text.chars()
        .zip(before)
        .map(|(it, before)| if it == ' ' && before.is_ascii_digit() { '\u{a0}' } else { it })
        .collect()
}

fn next_button(page: Page, testing: HarnessDialog, onward: Memo<Option<CaptionTarget>>) -> El {
    let name = move || match onward.get() {
        Some(CaptionTarget::FirstFault) => say!("debris.first-fault"),
        Some(CaptionTarget::NextFault) | None => say!("debris.next-fault"),
        Some(CaptionTarget::Inquiry(Inquiry::FIRST)) => say!("debris.next-inquiry"),
        Some(CaptionTarget::Inquiry(_)) => say!("debris.next"),
        Some(CaptionTarget::Harness) => say!("harness.title"),
        Some(CaptionTarget::OwnRun) => say!("debris.own-run"),
    };
    let go = move || {
        let Some(to) = onward.get_untracked() else { return };
        page.change(|model| debris::follow_caption_button(model, to));
        match to {
            CaptionTarget::Harness => testing.open(),
            CaptionTarget::Inquiry(_) => focus_caption(),
            // The change removes the button, so the focus moves to the picture.
            CaptionTarget::FirstFault | CaptionTarget::NextFault | CaptionTarget::OwnRun => surface::focus(),
        }
    };
    double_tap::once(button("primary", go)).text_by(move || name().to_owned())
}

/// Builds the check mark on a fault's switch. It is hidden until the learner has overcome that fault.
pub(super) fn tick(page: Page, fault: &'static str) -> El {
    let has_tick = page.part(move |model| debris::ticks(model).contains(&fault) && opening::is_shown(model));
    el("span")
        .class("debris-tick")
        .attrs(&[("role", "img"), ("aria-label", say!("debris.ticked"))])
        .has_by("hidden", move || !has_tick.get())
}

/// Builds the *Partition* toggle button.
pub(super) fn partition(page: Page) -> El {
    let is_up = page.part(debris::has_partition);
    button("debris-partition", move || page.change(debris::toggle_partition))
        .flag_by("aria-pressed", move || is_up.get())
        .text(say!("partition.partition"))
}
