//! The two small dialogs that ask for a duration: a message's delay and a clock's offset.
//!
//! Must not depend on the code that opens them.

use lightcone_app::lab::protocol::edits::{Edit, When};
use lightcone_app::{Msg, NetworkMsg, screen};
use lightcone_engine::base::{Duration, WallReading};
use lightcone_engine::sim::Act;
use web_sys::{Event, HtmlDialogElement, HtmlInputElement, HtmlSelectElement};

use super::{Menus, Prompt, Target, items};
use crate::kit::el::{El, button, el, follow};
use crate::kit::icons::{CLOSE, icon_button};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The maximum duration that can be entered, in seconds. It is far longer than any scene.
const MAX_SECONDS: f64 = 3_600.0;

/// The duration that a dialog offers, in milliseconds.
const DEFAULT_MILLIS: &str = "250";

/// The selectable time units, each with its length in nanoseconds.
const UNITS: [(&str, f64); 3] = [("ms", 1e6), ("s", 1e9), ("µs", 1e3)];

/// Builds the dialog that asks how long to delay a message.
pub(super) fn delay(menus: Menus) -> El {
    let title = move || {
        let name = match menus.asked.get()? {
            Prompt::Delay(name) => {
                let flight =
                    menus.page.read(screen::in_flight).into_iter().find(|flight| flight.name == name);
                flight.map_or_else(|| name.to_string(), |flight| flight.title)
            }
            Prompt::Arrival(name) => items::heading(menus, Target::Message(name)).title,
            Prompt::Clock(..) => return None,
        };
        Some(say!("ask.delay", name))
    };
    let then = move |nanos: f64| {
        let by = Duration(nanos as u64);
        match menus.asked.get_untracked() {
            Some(Prompt::Delay(name)) => menus.page.send(Msg::Act(Act::Delay(name, by))),
            Some(Prompt::Arrival(name)) => menus.page.send(Msg::Network(NetworkMsg::Delay(name, by))),
            Some(Prompt::Clock(..)) | None => {}
        }
    };
    ask(
        menus,
        DialogSpec { id: "delay", label: say!("ask.hold-it-for"), primary: say!("ask.delay-2"), min: 0.0 },
        None,
        title,
        then,
    )
}

/// Builds the dialog that asks for the offset of a node's wall clock.
pub(super) fn clock(menus: Menus) -> El {
    let asked = move || match menus.asked.get() {
        Some(Prompt::Clock(node, when)) => Some((node, when)),
        Some(Prompt::Delay(_) | Prompt::Arrival(_)) | None => None,
    };
    let title = move || {
        let (node, _) = asked()?;
        Some(say!("ask.set-the-clock-of", node = menus.page.read(|model| model.shown_name(node).to_owned())))
    };
    let has_dots = menus.page.part(|model| model.features().has_dots);
    let here = move || match asked() {
        Some((_, When::Event(_))) => say!("ask.this-event").to_owned(),
        Some((_, When::Start | When::Now)) | None => say!("ask.now").to_owned(),
    };
    let begins =
        el("select").child(el("option").text_by(here)).child(el("option").text(say!("ask.the-start")));
    let field = el("label").class("field").has_by("hidden", move || !has_dots.get());
    let field = field.child(el("span").text(say!("ask.from"))).child(begins.clone());
    let list = begins.clone();
    // Each opening is about the event that was tapped, whatever was chosen the last time.
    follow(move || {
        if asked().is_some()
            && let Some(list) = list.cast::<HtmlSelectElement>()
        {
            list.set_selected_index(0);
        }
    });
    let then = move |nanos: f64| {
        let Some((node, when)) = untrack(asked) else { return };
        if has_dots.get_untracked() {
            let is_from_start = begins.cast::<HtmlSelectElement>().is_some_and(|it| it.selected_index() == 1);
            menus.edit(&Edit::SetClock(if is_from_start { When::Start } else { when }, node, nanos as i64));
        } else {
            let now = menus.page.read(|model| model.shown_now().0 as i64);
            menus.page.send(Msg::Act(Act::SetClock(node, WallReading(now + nanos as i64))));
        }
    };
    ask(
        menus,
        DialogSpec {
            id: "set-clock",
            label: say!("ask.off-by"),
            primary: say!("ask.set"),
            min: -MAX_SECONDS,
        },
        Some(field),
        title,
        then,
    )
}

/// The element id, labels and minimum value of a duration dialog.
#[derive(Clone, Copy)]
struct DialogSpec {
    id: &'static str,
    label: &'static str,
    primary: &'static str,
    /// The minimum accepted value, in seconds.
    min: f64,
}

/// Builds a dialog that is open while `title` returns a value, and passes the entered duration to `then` in
/// nanoseconds.
fn ask(
    menus: Menus,
    words: DialogSpec,
    extra_field: Option<El>,
    title: impl Fn() -> Option<String> + Copy + Send + Sync + 'static,
    then: impl Fn(f64) + 'static,
) -> El {
    let title = Memo::new(title);
    let wrong = RwSignal::new(None::<String>);
    let is_wrong = move || wrong.with(Option::is_some);
    let close = move || menus.asked.set(None);
    let (title_id, error_id) = (format!("{}-title", words.id), format!("{}-error", words.id));
    let described_by = error_id.clone();
    let value = el("input")
        .attrs(&[
            ("type", "text"),
            ("inputmode", "decimal"),
            ("autocomplete", "off"),
            ("size", "6"),
            ("value", DEFAULT_MILLIS),
        ])
        .attr_by("aria-invalid", move || is_wrong().then(|| "true".to_owned()))
        .attr_by("aria-describedby", move || is_wrong().then(|| described_by.clone()));
    let unit = el("select")
        .attr("aria-label", say!("ask.unit"))
        .children(UNITS.map(|(name, _)| el("option").text(name)));
    let units = unit.clone();
    let (written, chosen) = (value.clone(), unit.clone());
    let submit = move || {
        let text = written.cast::<HtmlInputElement>().map(|value| value.value()).unwrap_or_default();
        let unit = chosen.cast::<HtmlSelectElement>().map(|unit| unit.value()).unwrap_or_default();
        match nanos(&text, &unit, words.min) {
            Ok(nanos) => {
                // Call `then` first, because closing the dialog clears its target.
                then(nanos);
                close();
            }
            Err(why) => {
                wrong.set(Some(why));
                written.focus();
            }
        }
    };
    let head = el("div")
        .class("sheet-head")
        .child(el("h2").attr("id", &title_id).text_by(move || title.get().unwrap_or_default()))
        .child(icon_button("icon quiet", say!("ask.close"), say!("ask.close-key"), CLOSE, close));
    let error = el("p").class("field-error").attr("id", &error_id).has_by("hidden", move || !is_wrong());
    let field = el("label").class("field").child(el("span").text(words.label)).child(value.clone());
    let body = el("div")
        .class("sheet-body")
        .child(el("div").class("row").child(field).child(unit).maybe(extra_field))
        .child(error.text_by(move || wrong.get().unwrap_or_default()));
    let foot = el("div")
        .class("sheet-foot")
        .child(el("button").class("primary").text(words.primary))
        .child(button("", close).text(say!("ask.cancel")));
    let form = el("form").on_submit(submit).child(head).child(body).child(foot);
    let dialog = el("dialog")
        .attrs(&[("id", words.id), ("aria-labelledby", &title_id)])
        .on("close", move |_: Event| close())
        .child(form);
    let shown = dialog.clone();
    follow(move || {
        let (is_open, Some(dialog)) = (title.with(Option::is_some), shown.cast::<HtmlDialogElement>()) else {
            return;
        };
        if is_open && !dialog.open() {
            wrong.set(None);
            crate::kit::dom::show_modal(&dialog);
            if let Some(value) = value.cast::<HtmlInputElement>() {
                if let Some(millis) = untrack(|| current_millis(menus)) {
                    value.set_value(&millis);
                    units.cast::<HtmlSelectElement>().inspect(|units| units.set_selected_index(0));
                }
                crate::kit::dom::focus(&value);
                value.select();
            }
        } else if !is_open && dialog.open() {
            dialog.close();
        }
    });
    dialog
}

/// Returns the delay in milliseconds that the open dialog replaces, or the default for a message without one. Returns
/// `None` if the dialog replaces no delay.
fn current_millis(menus: Menus) -> Option<String> {
    let Prompt::Arrival(name) = menus.asked.get()? else { return None };
    Some(match menus.page.read(|model| model.delay_of(name)) {
        Duration::ZERO => DEFAULT_MILLIS.to_owned(),
        Duration(nanos) => (nanos as f64 / 1e6).to_string(),
    })
}

/// Parses `text` as a duration in `unit` and returns it in nanoseconds, or returns an error message.
fn nanos(text: &str, unit: &str, min: f64) -> Result<f64, String> {
    let scale = UNITS.iter().find(|(name, _)| *name == unit).map_or(1e9, |(_, scale)| *scale);
    let range = if min < 0.0 { say!("ask.signed-range") } else { say!("ask.range") };
    let written = text.trim().replace(',', ".").replace('−', "-");
    let Ok(number) = written.parse::<f64>() else {
        return Err(say!("ask.is-no-number-write", text = text.trim(), range));
    };
    let nanos = (number * scale).round();
    if (min * 1e9..=MAX_SECONDS * 1e9).contains(&nanos) {
        Ok(nanos)
    } else {
        Err(say!("ask.is-too-far-write", text = text.trim(), unit, range))
    }
}
