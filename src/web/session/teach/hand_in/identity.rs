//! The learner's name and student number, and the form for them.

use lightcone_app::hand_in::identity::Identity;
use lightcone_app::hand_in::{HandIn, MAX_NAME, problems};
use lightcone_app::storage_keys::{Key, NAME, STUDENT_NUMBER};
use web_sys::Event;

use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, double_tap, storage};
use crate::session::page::Page;

static SETTINGS: [&Key; 2] = [&NAME, &STUDENT_NUMBER];

fn value(index: usize) -> String {
    storage::setting(SETTINGS[index]).unwrap_or_default()
}

/// Returns the learner's stored name and student number. Either may be empty.
pub(crate) fn get() -> (String, String) {
    (value(0), value(1))
}

/// Returns the learner's stored identity.
pub(crate) fn stored() -> Identity {
    Identity { name: value(0), number: value(1) }
}

/// Replaces the learner's name and student number.
pub(super) fn store(identity: &Identity) {
    for (key, text) in SETTINGS.into_iter().zip([&identity.name, &identity.number]) {
        if storage::setting(key).unwrap_or_default() != *text {
            storage::set_setting(key, text);
        }
    }
}

/// Returns a memo of how many personalised problems were solved under a name or student number other than the
/// current one. It is not updated while a dialog is open.
pub(crate) fn foreign(page: Page) -> Memo<usize> {
    let has_dialog = page.part(|model| model.dialog.is_some());
    let count = move || {
        let mut work = HandIn::default();
        (work.name, work.student_number) = get();
        work.progress = page.read(|model| model.guide().progress.clone());
        problems::foreign(&work).len()
    };
    Memo::new_while(move || !has_dialog.get(), count)
}

/// Builds a button that restores an earlier name and student number, and then calls `then`.
pub(crate) fn restore_button(earlier: Identity, then: impl Fn() + 'static) -> El {
    let label = say!("problem-step.go-on-as", name = earlier.says());
    let back = move || {
        store(&earlier);
        then();
    };
    button("link", back).text(&label)
}

/// Builds the form for the name and student number, which are saved as they are typed. Submitting it calls
/// `then`.
pub(crate) fn form(label: &str, then: impl Fn() + 'static) -> El {
    form_with(say!("hand-in.number"), label, then)
}

/// Moves the focus to the student number in the open dialog.
pub(crate) fn focus_number() {
    if let Ok(Some(input)) = document().query_selector("dialog[open] [name=student-number]") {
        dom::focus(&input);
    }
}

/// Like [`form`], but with `number_label` above the student number.
pub(crate) fn form_with(number_label: &str, label: &str, then: impl Fn() + 'static) -> El {
    let field = |index: usize, label: &str, attributes: &[(&str, &str)]| {
        let keep = move |event: Event| storage::set_setting(SETTINGS[index], &event_target_value(&event));
        let input = el("input").attrs(&[("maxlength", &MAX_NAME.to_string()), ("value", &value(index))]);
        let input = input.attrs(attributes).on("input", keep);
        el("label").class("field stacked").child(el("span").text(label)).child(input)
    };
    let name = [("required", ""), ("autocomplete", "name"), ("pattern", ".*[\\p{L}\\p{N}].*")];
    let submit_once = |click: web_sys::MouseEvent| {
        if double_tap::is_second(&click) {
            click.prevent_default();
            // `on_submit` listens for this click on the form.
            click.stop_propagation();
        }
    };
    el("form")
        .class("row")
        .on_submit(then)
        .child(field(0, say!("hand-in.name"), &name))
        .child(field(1, number_label, &[("name", "student-number")]))
        .child(el("button").class("primary").on("click", submit_once).text(label))
}
