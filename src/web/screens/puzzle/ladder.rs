//! The puzzles in their groups, and which of them this browser has solved.

use lightcone_app::puzzle::{Group, Puzzle};
use lightcone_course::board::Move;

use super::{FREE, fragment};
use crate::kit::el::{El, button, el};
use crate::kit::icons::{STAR, TICK, icon};
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::words::say;

/// Each puzzle has a setting of its own, so that two tabs lose nothing of each other.
fn setting(id: &str) -> String {
    format!("puzzle-{id}")
}

/// What follows the stored number of moves if a hint has helped.
const HELPED: &str = "+hint";

/// The best win of a puzzle: whether a hint has helped, and its number of moves.
pub(super) fn best(id: &str) -> Option<(bool, usize)> {
    let stored = storage::setting(&setting(id))?;
    Some((stored.ends_with(HELPED), stored.trim_end_matches(HELPED).parse().ok()?))
}

pub(super) fn record(id: &str, is_helped: bool, moves: &[Move]) {
    if best(id).is_none_or(|best| (is_helped, moves.len()) <= best) {
        storage::set_setting(&setting(id), &(moves.len().to_string() + if is_helped { HELPED } else { "" }));
        storage::set_setting(&setting(&format!("{id}/moves")), &Move::write(moves));
    }
}

/// The moves of the best win, as in an address.
pub(super) fn best_moves(id: &str) -> Option<String> {
    storage::setting(&setting(&format!("{id}/moves")))
}

fn is_cured(id: &str) -> bool {
    storage::setting(&setting(&format!("{id}/cured"))).is_some()
}

/// Notes that the cure that holds was found, if the puzzle is solved. Returns whether that is new.
pub(super) fn record_cure(id: &str) -> bool {
    let is_new = best(id).is_some() && !is_cured(id);
    if is_new {
        storage::set_setting(&setting(&format!("{id}/cured")), "1");
    }
    is_new
}

/// A puzzle's number with its title, and the id of the one after it.
pub(super) fn place(groups: &[Group], id: &str) -> (String, Option<String>) {
    let all = Vec::from_iter(groups.iter().flat_map(|group| &group.puzzles));
    let Some(nth) = all.iter().position(|puzzle| puzzle.id == id) else { return Default::default() };
    let place = say!("puzzles.place", number = nth + 1, all = all.len(), title = all[nth].spec.title);
    (place, all.get(nth + 1).map(|next| next.id.clone()))
}

/// A strip of numbers. On a phone it is a list that opens from a button.
pub(super) fn view(groups: &[Group], current: &str) -> El {
    let is_open = RwSignal::new(false);
    let mut numbers = 1..;
    let group = |group: &Group| {
        let rungs =
            group.puzzles.iter().zip(&mut numbers).map(|(puzzle, number)| rung(puzzle, number, current));
        el("div").children([
            el("span").text(&group.title),
            el("ol").attr("aria-label", &group.title).children(rungs),
        ])
    };
    let list = el("div").class("puzzles-groups").children(groups.iter().map(group));
    let free = el("a").class("puzzles-free").attr("href", &fragment(FREE)).text(say!("free-play.title"));
    let list = list.child(free.attr("aria-current", if current == FREE { "true" } else { "false" }));
    let here = if current == FREE { say!("puzzles.all").to_owned() } else { place(groups, current).0 };
    let opener = button("puzzles-opener", move || is_open.update(|is_open| *is_open = !*is_open));
    el("nav")
        .class("puzzles-ladder")
        .attr("aria-label", say!("puzzles.all"))
        .class_by("is-open", move || is_open.get())
        .child(opener.flag_by("aria-expanded", move || is_open.get()).text(&here))
        .child(list.on("click", move |_: web_sys::Event| is_open.set(false)))
}

fn rung(puzzle: &Puzzle, number: usize, current: &str) -> El {
    let (title, best) = (&puzzle.spec.title, best(&puzzle.id));
    let has_star = best.zip(puzzle.spec.par).is_some_and(|(best, par)| best <= (false, par));
    let name = match (best, has_star) {
        (None, _) => say!("puzzles.rung", number, title),
        (Some(_), false) => say!("puzzles.rung-solved", number, title),
        (Some(_), true) => say!("puzzles.rung-star", number, title),
    };
    let (name, class) = match best {
        Some(_) if is_cured(&puzzle.id) => (say!("puzzles.rung-cured", name), "is-solved is-cured"),
        Some(_) => (name, "is-solved"),
        None => (name, ""),
    };
    let link = el("a")
        .class(class)
        .attrs(&[("href", &fragment(&puzzle.id)), ("aria-label", &name), ("title", &name)])
        .attr("aria-current", if puzzle.id == current { "true" } else { "false" })
        .children([el("b").text(&number.to_string()), el("span").text(title)])
        .maybe(best.map(|_| if has_star { icon(STAR).class("game-star") } else { icon(TICK) }));
    el("li").child(link)
}
