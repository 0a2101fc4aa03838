//! The card of the dare in sight, and the menu of all dares.

use lightcone_app::play::{DareCard, Dares, PlayMsg, Playground};
use web_sys::MouseEvent;

use super::Play;
use crate::kit::el::{El, button, el};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;

pub(super) fn card(play: Play) -> El {
    let card = play.part(|state| state.dares().card(state.ledger()));
    let hinted = RwSignal::new(None);
    // A hint goes with its dare, and when that is met.
    let state = move || card.with(|card| (card.number, card.is_met));
    let has_hint = move || hinted.get() == Some(state());
    let challenge = play.part(Playground::challenge);
    let heading = move || match card.get() {
        card if card.are_all_met => say!("playground.dares-met").to_owned(),
        card if card.is_met => say!("playground.dare-met", number = card.number),
        card => say!("playground.dare", number = card.number, count = Dares::COUNT),
    };
    let progress = move || match card.with(|card| (card.is_met, card.progress)) {
        (false, (done @ 1.., of)) => format!("{done}/{of}"),
        _ => String::new(),
    };
    let score = play.part(Playground::running_score);
    let text = move || match score.get() {
        _ if has_hint() => card.with(DareCard::hint),
        Some(score) => say!("playground.day.running", score),
        None => challenge.get().unwrap_or_else(|| card.with(DareCard::text)),
    };
    let hint = button("link", move || hinted.set(untrack(|| (!has_hint()).then(state))))
        .flag_by("aria-pressed", has_hint)
        .text(say!("playground.hint"));
    let next = button("link", move || play.send(PlayMsg::NextDare)).text(say!("playground.next-dare"));
    // One button leads through the day, so that it keeps the focus.
    let onward = play.part(|state| match (state.is_day(), state.ending()) {
        (false, _) => (PlayMsg::BeginDay(None), say!("playground.day.start")),
        (true, None) => (PlayMsg::EndDay, say!("playground.day.skip")),
        (true, Some(_)) => (PlayMsg::BeginDay(None), say!("playground.day.again")),
    });
    let onward = button("primary", || {})
        // The second click of a double click would meet the button's next action.
        .on("click", move |click: MouseEvent| {
            if click.detail() < 2 {
                play.send(onward.get_untracked().0);
            }
        })
        .has_by("hidden", move || card.with(|card| card.dare.is_some()))
        .text_by(move || onward.get().1.to_owned());
    let opener = button("link", || {}).text_by(heading);
    let [opener, list] = menu::renewed_menu(opener, say!("playground.dares"), Box::new(move || items(play)));
    el("section").class("play-dare").class_by("is-met", move || card.get().is_met).children([
        el("h2").attr("aria-live", "polite").child(opener),
        list,
        el("b").text_by(progress),
        hint,
        next,
        el("div").children([
            el("p").attr("aria-live", "polite").class_by("is-hint", has_hint).text_by(text),
            onward,
        ]),
    ])
}

fn items(play: Play) -> Vec<Item> {
    let item = |(place, (text, is_met)): (usize, (String, bool))| {
        let name = format!("{}. {text}{}", place + 1, if is_met { " ✓" } else { "" });
        Item::new(name, move || play.send(PlayMsg::ShowDare(place)))
    };
    play.read(|state| state.dares().list()).into_iter().enumerate().map(item).collect()
}
