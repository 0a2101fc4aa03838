//! The end of the day: its scores, and the link for a friend.

use lightcone_app::play::day::{BEST, Ending};
use lightcone_app::play::{PlayMsg, Playground};
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlInputElement};

use super::{Play, bar, stage};
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::address;

/// Adds it to the stage, for as long as the day stands at its end.
pub(super) fn add_to(stage: El, play: Play) -> El {
    let ending = play.part(Playground::ending);
    stage.shows(move || Vec::from_iter(ending.get().map(|ending| panel(play, ending))))
}

fn panel(play: Play, Ending { score, record, to_beat }: Ending) -> El {
    let scores = [
        (Some(score), say!("playground.day.score")),
        (Some(BEST), say!("playground.day.best")),
        (Some(record), say!("playground.day.record")),
        (to_beat, say!("playground.day.to-beat")),
    ];
    let scores = scores.into_iter().filter_map(|(score, name)| {
        Some(el("li").child(el("b").text(&score?.to_string())).child(el("span").text(name)))
    });
    let link = address::whole(&play.fragment());
    let field =
        el("input").attrs(&[("readonly", ""), ("value", &link), ("aria-label", say!("playground.day.link"))]);
    let (input, note) = (field.cast::<HtmlInputElement>(), RwSignal::new(say!("playground.day.link")));
    let selected = input.clone();
    let field = field.on("focus", move |_: Event| selected.iter().for_each(HtmlInputElement::select));
    let copy = move || {
        let (link, input) = (link.clone(), input.clone());
        wasm_bindgen_futures::spawn_local(async move {
            let is_copied = dom::copy(&link).await || input.as_ref().is_some_and(copy_from);
            note.try_set(if is_copied { say!("write.copied") } else { say!("playground.day.not-copied") });
        });
    };
    let again = move || {
        play.send(PlayMsg::BeginDay(None));
        stage::focus(bar::TOGGLE);
    };
    el("div").class("play-ending").children([
        el("ul").children(scores),
        el("div").children([
            button(if record < BEST { "primary" } else { "" }, again).text(say!("playground.day.other")),
            field,
            button("", copy).text(say!("playground.day.copy")),
        ]),
        el("p").attr("aria-live", "polite").text_by(move || note.get().to_owned()),
    ])
}

/// Selects a field's text, and tries the older way to copy, which needs no permission.
fn copy_from(field: &HtmlInputElement) -> bool {
    dom::focus(field);
    field.select();
    let command = js_sys::Reflect::get(&document(), &"execCommand".into())
        .and_then(JsCast::dyn_into::<js_sys::Function>);
    command.and_then(|command| command.call1(&document(), &"copy".into())).is_ok_and(|done| done.is_truthy())
}
