//! The row of order tiles with the flips above it, and the counts.

use lightcone_app::play::{Count, FlipLabel, Playground, Tile, labels};
use lightcone_course::scenes::shop::Outcome;

use super::{Play, stage};
use crate::kit::dom;
use crate::kit::el::{El, button, el, follow};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;

/// The least width of a tile with its gap in pixels, and the least and the greatest number of slots.
const SLOT: f64 = 38.0;
const SLOTS: (usize, usize) = (6, 18);

/// An outcome's name in the style sheet, and the sign on its tile.
fn look(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Open => ("open", "…"),
        Outcome::OnTime => ("on-time", "✓"),
        Outcome::Late => ("late", labels::outcome(outcome)),
        Outcome::Unserved => ("unserved", "✕"),
        Outcome::NoGoods => ("no-goods", "€✕"),
        Outcome::PaidTwice => ("paid-twice", "€€"),
    }
}

pub(super) fn tiles(play: Play) -> El {
    let row =
        el("div").class("play-tiles").attrs(&[("role", "group"), ("aria-label", say!("playground.orders"))]);
    let size = dom::size_of(&row);
    let slots = Memo::new(move || ((size.get().0 / SLOT) as usize).clamp(SLOTS.0, SLOTS.1));
    let styled = row.clone();
    follow(move || dom::set_style(styled.raw(), "--slots", &slots.get().to_string()));
    let tiles = play.part(move |state| state.tiles(slots.get()));
    let lit = play.part(Playground::topic_order);
    let flips = Memo::new(move || tiles.get().flips);
    let tile = move |tile: RwSignal<Tile>| {
        let number = tile.get_untracked().number;
        let name = move || say!("playground.tile", number, outcome = labels::outcome(tile.get().outcome));
        let top =
            move || if tile.get().asks_why { say!("playground.why").to_owned() } else { number.to_string() };
        button("order", move || stage::open(play, number))
            .child(el("span").class("visually-hidden").text_by(name))
            .attr_by("data-outcome", move || Some(look(tile.get().outcome).0.to_owned()))
            .flag_by("aria-current", move || lit.get() == Some(number))
            .class_by("is-earlier", move || !tile.get().is_counted)
            .class_by("asks-why", move || tile.get().asks_why)
            .child(el("small").flag_by("aria-hidden", move || !tile.get().asks_why).text_by(top))
            .child(el("b").attr("aria-hidden", "true").text_by(move || match tile.get() {
                Tile { outcome: Outcome::OnTime, cents: cents @ 1.., .. } => format!("{cents}¢"),
                Tile { outcome, .. } => look(outcome).1.to_owned(),
            }))
    };
    row.each(move || tiles.get().tiles, |tile| tile.number, tile)
        .shows(move || flips.with(|flips| flips.iter().map(flip).collect()))
}

fn flip(label: &FlipLabel) -> El {
    let flip = el("span").class("play-flip").child(el("span").attr("title", &label.text).text(&label.text));
    dom::set_style(flip.raw(), "grid-column", &format!("{}/{}", label.slot + 1, label.slot + 1 + label.span));
    flip
}

pub(super) fn scope(play: Play) -> El {
    let scope = play.part(Playground::scope);
    el("p").class("play-scope").text_by(move || scope.get())
}

pub(super) fn counts(play: Play) -> El {
    let counts = play.part(Playground::counts);
    let count = |count: &Count| {
        el("li")
            .class(if count.is_zero { "is-zero" } else { "" })
            .attr("data-outcome", count.outcome.map_or("bill", |outcome| look(outcome).0))
            .child(el("b").text(&count.value))
            .child(el("span").text(count.outcome.map_or(say!("playground.per-order"), labels::outcome)))
            .child(el("small").text(&count.change))
    };
    el("ul")
        .class("play-counts")
        .attr("aria-label", say!("playground.counts"))
        .shows(move || counts.with(|counts| counts.iter().map(count).collect()))
}
