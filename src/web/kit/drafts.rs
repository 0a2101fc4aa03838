//! The programs and figures that a user has written, in the browser's storage. None is ever removed.
//!
//! A tab remembers the text in each of its editors, and the draft that holds it. The first key after another text was opened
//! begins a new draft, and so does a key after another tab has changed the draft.

use lightcone_engine::base::Sort;

use crate::kit::menu::Item;
use crate::kit::storage;

/// The place of the sandbox's programs.
pub const SANDBOX: &str = "sandbox";

/// The place of Draw's figures.
pub const DRAW: &str = "draw";

/// How the names of a place's drafts begin among the settings.
fn prefix(place: &str) -> &'static str {
    if place == DRAW { "figure-" } else { "program-" }
}

/// A stored text.
pub struct Draft {
    id: String,
    /// When it was changed last, in milliseconds since 1970.
    pub at: f64,
    /// The editor that it was typed in: `sandbox`, `draw`, or a lesson's step.
    pub place: String,
    /// The text.
    pub text: String,
}

impl Draft {
    fn of(place: &str, id: &str) -> Option<Self> {
        let stored = storage::setting(&[prefix(place), id].concat())?;
        let mut parts = stored.splitn(3, '\n');
        let (at, place, text) = (parts.next()?.parse().ok()?, parts.next()?, parts.next()?);
        Some(Self { id: id.to_owned(), at, place: place.to_owned(), text: text.to_owned() })
    }
}

/// All figures or all programs, whichever a place holds, newest first.
fn all(place: &str) -> Vec<Draft> {
    let dated = |id: String| Some((format!("{:015}", Draft::of(place, &id)?.at as u64), id));
    let mut ids: Vec<(String, String)> =
        storage::names(prefix(place)).into_iter().filter_map(dated).collect();
    ids.order();
    ids.iter().rev().filter_map(|(_, id)| Draft::of(place, id)).collect()
}

/// The same as the items of a menu, each with its `name` and time. Equal texts are listed once.
pub fn items(place: &str, name: fn(&Draft) -> String, open: impl Fn(String) + Copy + 'static) -> Vec<Item> {
    let all = all(place);
    let is_first = |(nth, draft): &(usize, &Draft)| all[..*nth].iter().all(|newer| newer.text != draft.text);
    let item = |(_, draft): (usize, &Draft)| {
        let when =
            js_sys::Date::new(&draft.at.into()).to_locale_string("en-GB", &wasm_bindgen::JsValue::UNDEFINED);
        let text = draft.text.clone();
        Item::new(format!("{} · {}", name(draft), String::from(when)), move || open(text.clone()))
    };
    all.iter().enumerate().filter(is_first).map(item).collect()
}

/// The text with which an editor begins: what this tab had in it, or else the last that was typed there.
pub fn last(place: &str) -> Option<String> {
    if let Some((_, text)) = of_tab(place) {
        return Some(text);
    }
    let draft = newest(place)?;
    set_of_tab(place, &draft.id, &draft.text);
    Some(draft.text)
}

/// Notes that an editor shows a text that was not typed.
pub fn open(place: &str, text: &str) {
    if of_tab(place).is_none_or(|(_, shown)| shown != text) {
        set_of_tab(place, "", text);
    }
}

/// Stores what was typed.
pub fn keep(place: &str, text: &str) {
    let now = js_sys::Date::now() as u64;
    let own =
        of_tab(place).filter(|(id, before)| Draft::of(place, id).is_some_and(|draft| draft.text == *before));
    let id = own.map_or_else(|| now.to_string(), |(id, _)| id);
    storage::set_setting(&[prefix(place), &id].concat(), &format!("{now}\n{}\n{text}", of_attempt(place)));
    set_of_tab(place, &id, text);
}

/// What was typed last in an editor, in any tab.
pub fn newest(place: &str) -> Option<Draft> {
    all(place).into_iter().find(|draft| draft.place == of_attempt(place))
}

/// Adds a text that was typed elsewhere at some time. The editor opens it next if it is the newest; returns whether it is.
pub fn adopt(place: &str, at: u64, text: &str) -> bool {
    let (own, at) = (of_attempt(place), at.min(js_sys::Date::now() as u64));
    let there: Vec<Draft> = all(place).into_iter().filter(|draft| draft.place == own).collect();
    // A hand-in does not keep the blanks at the end of a line.
    if there.iter().any(|draft| draft.text.split_whitespace().eq(text.split_whitespace())) {
        return false;
    }
    let id = (0..u32::MAX)
        .map(|nth| format!("{at}-{nth}"))
        .find(|id| Draft::of(place, id).is_none())
        .unwrap_or_default();
    storage::set_setting(&[prefix(place), &id].concat(), &format!("{at}\n{own}\n{text}"));
    let is_newest = there.first().is_none_or(|newest| (newest.at as u64) < at);
    if is_newest {
        set_of_tab(place, &id, text);
    }
    is_newest
}

/// The place as a draft names it. In the SCORM package, another attempt's mend must not solve a step by itself.
fn of_attempt(place: &str) -> String {
    if [SANDBOX, DRAW].contains(&place) {
        place.to_owned()
    } else {
        crate::kit::scorm::attempt_scope() + place
    }
}

/// The id of an editor's draft, which may be empty, and its text.
fn of_tab(place: &str) -> Option<(String, String)> {
    let stored = storage::of_tab(&format!("editor-{place}"))?;
    stored.split_once('\n').map(|(id, text)| (id.to_owned(), text.to_owned()))
}

fn set_of_tab(place: &str, id: &str, text: &str) {
    storage::set_of_tab(&format!("editor-{place}"), &format!("{id}\n{text}"));
}
