//! The command palette. Typing filters the commands, Enter runs the first result, and the arrow keys select
//! another.
//!
//! Must not depend on which commands exist.

use lightcone_app::screen::{self, Command};
use lightcone_app::{Msg, Selection};
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlElement, KeyboardEvent};

use crate::kit::dialog::{close_button, focused, head};
use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lab::switches;
use crate::session::page::Page;

/// Builds the content of the command palette dialog.
pub(crate) fn sheet(page: Page) -> Vec<El> {
    let typed = RwSignal::new(String::new());
    let hint = say!("palette.hint");
    let field = el("input")
        .attrs(&[
            ("aria-label", hint),
            ("placeholder", hint),
            ("autocomplete", "off"),
            ("spellcheck", "false"),
        ])
        .on("input", move |event: Event| typed.set(event_target_value(&event)));
    let found = el("div").class("found").shows(move || {
        let typed = typed.get();
        let mut lines = Vec::new();
        for (heading, commands) in page.read(|model| screen::palette(model, &typed)) {
            lines.push(el("h3").text(heading));
            lines.extend(commands.into_iter().filter_map(|command| untrack(|| line(page, command))));
        }
        if lines.is_empty() {
            lines.push(el("p").class("muted").attr("role", "status").text(say!("palette.nothing")));
        }
        lines
    });
    let body = el("div").class("sheet-body").child(focused(field)).child(found);
    vec![head("palette", say!("palette.title")), body.on("keydown", |event: KeyboardEvent| on_key(&event))]
}

fn option(name: &str, msg: &Msg) -> El {
    let button = close_button("quiet", name);
    if let Msg::Scene(id) = msg { button.attr("value", id) } else { button }
}

fn line(page: Page, command: Command) -> Option<El> {
    match command {
        Command::Dial(name) => switches::named_control(page, &name),
        Command::Send(name, msg) => Some(option(&name, &msg).on("click", move |_: Event| {
            match &msg {
                Msg::Scene(id) => page.change(|model| lightcone_app::lab::choose(model, id)),
                Msg::Assume(id, held) => page.act(|model| lightcone_app::lab::loaded::flip(model, id, *held)),
                _ => page.send(msg.clone()),
            }
            if let Msg::Select(Selection::Event(event)) = msg {
                page.reveal(event);
            }
        })),
    }
}

fn on_key(event: &KeyboardEvent) {
    let Ok(all) = document().query_selector_all("#palette>.sheet-body :is(input,select,button)") else {
        return;
    };
    let focus = document().active_element();
    let Some(here) = (0..all.length()).find(|nth| all.item(*nth).as_ref() == focus.as_deref()) else {
        return;
    };
    let (next, presses) = match event.key().as_str() {
        "ArrowDown" => (here + 1, false),
        "ArrowUp" => (here.saturating_sub(1), false),
        "Enter" if here == 0 => (1, true),
        _ => return,
    };
    event.prevent_default();
    if let Some(next) = all.item(next).and_then(|next| next.dyn_into::<HtmlElement>().ok()) {
        crate::kit::dom::focus(&next);
        if presses {
            next.click();
        }
    }
}
