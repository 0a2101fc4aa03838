//! The learner's name and student number, and the form for them.

use std::cell::RefCell;

use lightcone_app::hand_in::MAX_NAME;
use web_sys::Event;

use super::{NAME, NUMBER};
use crate::el::{El, el};
use crate::prelude::*;
use crate::storage;
use crate::words::say;

const SETTINGS: [&str; 2] = [NAME, NUMBER];

thread_local! {
    /// What was typed, where a full storage has not kept it.
    static UNSTORED: RefCell<[Option<String>; 2]> = RefCell::default();
}

fn value(place: usize) -> String {
    UNSTORED
        .with_borrow(|all| all[place].clone())
        .or_else(|| storage::setting(SETTINGS[place]))
        .unwrap_or_default()
}

/// The name and the number; either may be empty.
pub fn get() -> (String, String) {
    (value(0), value(1))
}

/// The two fields, which keep what is typed, and a button.
pub fn form(label: &str, then: impl Fn() + 'static) -> El {
    let field = |place: usize, label: &str, attributes: &[(&str, &str)]| {
        let keep = move |event: Event| {
            let typed = event_target_value(&event);
            storage::set_setting(SETTINGS[place], &typed);
            let is_stored = storage::setting(SETTINGS[place]).as_ref() == Some(&typed);
            UNSTORED.with_borrow_mut(|all| all[place] = (!is_stored).then_some(typed));
        };
        let input = el("input").attrs(&[("maxlength", &MAX_NAME.to_string()), ("value", &value(place))]);
        let input = input.attrs(attributes).on("input", keep);
        el("label").class("field stacked").child(el("span").text(label)).child(input)
    };
    let name = [("required", ""), ("autocomplete", "name"), ("pattern", ".*[\\p{L}\\p{N}].*")];
    el("form")
        .class("row")
        .on("submit", move |event: Event| {
            event.prevent_default();
            then();
        })
        .child(field(0, say!("hand-in.name"), &name))
        .child(field(1, say!("hand-in.number"), &[]))
        .child(el("button").class("primary").text(label))
}
