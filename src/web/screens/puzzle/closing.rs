//! The summary after the main sequence of puzzles: the bugs found and fixed, each with its picture, its
//! standard name and its lesson.

use lightcone_app::puzzle::ladder::{END, Ladder};
use lightcone_app::puzzle::{Puzzle, Round};
use lightcone_app::titles;
use lightcone_diagram::board::outcome_picture;
use lightcone_diagram::{Theme, svg};

use super::ladder::{marks, puzzle_link};
use super::{fragment, heading};
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::words::say;
use crate::shell::host::Host;
use crate::shell::{address, next};

/// Side length in pixels of the thumbnail beside each bug in the final summary of the puzzles.
const PICTURE: f64 = 64.0;

fn is_found(puzzle: &Puzzle) -> bool {
    marks(puzzle).has(Round::Break)
}

fn is_fixed(puzzle: &Puzzle) -> bool {
    is_found(puzzle) && marks(puzzle).has(Round::Fix)
}

pub(super) fn view(host: Host, ladder: &Ladder) -> El {
    let count = |is_counted: fn(&Puzzle) -> bool| ladder.main().filter(|it| is_counted(it)).count();
    let (all, found, fixed) = (count(|_| true), count(is_found), count(is_fixed));
    let title = if fixed == all {
        say!("puzzle-ladder.all-fixed", all)
    } else {
        say!("puzzle-ladder.tally", found, all, fixed)
    };
    let open = ladder.main().find(|it| !is_found(it)).cloned();
    let moral = if open.is_none() { say!("puzzle-ladder.moral") } else { say!("puzzle-ladder.names-later") };
    let left = Vec::from_iter(ladder.side().filter(|it| !is_found(it)));
    let more = (open.is_none() && !left.is_empty())
        .then(|| el("p").text(&say!("puzzle-ladder.side-left", count = left.len())));
    let open = open.or(left.first().map(|it| (*it).clone()));
    let shared = title.clone();
    let share = button("", move || host.share(&shared, fragment(END))).text(say!("share.open"));
    let onward = move || match open.clone() {
        Some(Puzzle { id, spec, .. }) => once(button("primary to-next", move || address::go(&fragment(&id))))
            .text(&say!("lesson.next-is", what = spec.title))
            .child(el("span").attr("aria-hidden", "true").text(" →")),
        None => next::after(host, None).button(host),
    };
    let head = el("div")
        .class("game-head")
        .child(heading(&title))
        .maybe((fixed == all).then(|| el("p").class("game-story").text(say!("puzzle-ladder.epilogue"))));
    let side = Vec::from_iter(ladder.side().filter(|it| is_found(it)).map(bug));
    let side = (!side.is_empty())
        .then(|| [el("h2").text(say!("puzzle-ladder.side-levels")), el("ul").children(side)]);
    el("div")
        .class("puzzles-end")
        .child(
            el("header")
                .child(head.child(el("p").text(moral)).maybe(more))
                .maybe((!host.is_embedded).then_some(share))
                .shows(move || vec![onward()]),
        )
        .child(el("ol").children(ladder.main().map(bug)))
        .children(side.into_iter().flatten())
}

fn bug(puzzle: &Puzzle) -> El {
    let item = el("li").child(puzzle_link(puzzle));
    if !is_found(puzzle) {
        return item.child(el("b").text(say!("puzzle-ladder.not-found")));
    }
    let lesson = puzzle.lesson().map(|(topic, path)| {
        el("a")
            .attr("href", &format!("#{path}"))
            .text(&say!("puzzle-ladder.lesson", title = titles::term(topic)))
    });
    let picture = puzzle.spec.picture.map(|name| {
        let drawing = svg::write(&outcome_picture(name, is_fixed(puzzle), PICTURE), Theme::Page);
        el("div")
            .class("puzzles-outcome")
            .attr("aria-hidden", "true")
            .prop_by("innerHTML", move || drawing.clone())
    });
    item.maybe(picture)
        .class(if is_fixed(puzzle) { "is-found is-fixed" } else { "is-found" })
        .child(el("b").html(&puzzle.spec.result))
        .maybe((!is_fixed(puzzle)).then(|| el("span").text(say!("puzzle-ladder.not-fixed"))))
        .maybe(lesson)
}
