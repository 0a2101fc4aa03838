//! The bar below a board: undo, hint, the tools with their budgets, the count of moves, and what comes next.

use lightcone_app::puzzle::{Game, GameMsg, Phase, Trial};
use lightcone_course::board::Verb;
use web_sys::Element;

use super::Table;
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::icons::{ANEW, BACK, STAR, icon};
use crate::kit::words::say;

/// The one button that leads on.
#[derive(Clone, Copy, PartialEq)]
enum Next {
    Skip,
    Begin,
    FindOrder,
    Cure,
    OtherCure,
    Onward,
}

fn next(game: &Game) -> Option<Next> {
    let cures = game.spec()?.cures.len();
    let is_cured = cures == 0
        || (0..cures).any(|cure| matches!(game.trial(cure), Some(Trial::Holds(_) | Trial::Unproven(_))));
    let is_over = game.board().harm().is_some();
    match (game.phase(), game.cure().map(|cure| game.trial(cure))) {
        (Phase::Healthy, _) => Some(if game.is_running() { Next::Skip } else { Next::Begin }),
        (Phase::Replay | Phase::Continuation, Some(None)) => None,
        (Phase::Replay, Some(Some(Trial::Open))) => Some(Next::FindOrder),
        (Phase::Playing, _) if !is_over => None,
        _ if is_cured => Some(Next::Onward),
        (_, None) => Some(Next::Cure),
        (_, Some(_)) => Some(Next::OtherCure),
    }
}

pub(super) fn view(table: Table, onward: Option<El>) -> El {
    let (bar, next) = (el("div").class("game-bar"), table.part(next));
    let can_play = table.part(|game| game.phase() == Phase::Playing && game.board().harm().is_none());
    let action = |class: &str, name: &str, path: &str, msg: GameMsg| {
        button(class, move || table.send(msg))
            .attrs(&[("aria-label", name), ("title", name)])
            .flag_by("aria-disabled", move || {
                table.get(|game| !(game.can_undo() || msg == GameMsg::Start && game.is_running()))
            })
            .has_by("hidden", move || table.get(Game::phase) == Phase::Healthy)
            .children([icon(path), el("span").text(name)])
    };
    let hint = button("game-hint", move || table.ask_for_hint())
        .text(say!("puzzles.hint"))
        .has_by("hidden", move || !(can_play.get() && table.get(Game::has_hints)));
    let tools = table.read(Game::budgets).into_iter().filter_map(|(verb, _)| tool(table, verb));
    let tools = tools.map(|tool| tool.has_by("hidden", move || !can_play.get()));
    let own = bar.raw().clone();
    let go_on = move || match next.get_untracked() {
        Some(Next::Cure | Next::OtherCure) => to_cures(&own),
        _ => table.send(GameMsg::Start),
    };
    let name = move || match next.get()? {
        Next::Skip => Some(say!("puzzles.skip")),
        Next::Begin => Some(say!("puzzles.begin")),
        Next::FindOrder => Some(say!("puzzles.find-order")),
        Next::Cure => Some(say!("puzzles.choose-cure")),
        Next::OtherCure => Some(say!("puzzles.other-cure")),
        Next::Onward => None,
    };
    let primary = button("", go_on)
        .text_by(move || name().unwrap_or_default().to_owned())
        .class_by("primary", move || name().is_some())
        .has_by("hidden", move || name().is_none());
    let onward = onward.map(|onward| {
        onward
            .class_by("game-onward", || true)
            .class_by("primary", move || next.get() == Some(Next::Onward))
            .has_by("hidden", move || next.get().is_none() || table.get(|game| game.won().is_none()))
    });
    bar.child(action("game-undo", say!("puzzles.undo"), BACK, GameMsg::Undo))
        .child(action("game-again", say!("puzzles.again"), ANEW, GameMsg::Start))
        .child(hint)
        .children(tools)
        .child(count(table))
        .maybe(onward)
        .child(primary)
}

/// Moves the focus to the first cure that was not tried.
fn to_cures(bar: &Element) {
    let find = |selector: &str| bar.closest(".game").ok()??.query_selector(selector).ok()?;
    if let Some(cure) = find(".game-cure:not(.is-tried) button").or_else(|| find(".game-cure button")) {
        dom::focus(&cure);
        find(".game-cures").into_iter().for_each(dom::reveal);
    }
}

fn left(game: &Game, verb: Verb) -> u8 {
    game.board().left().count(verb).unwrap_or(0)
}

fn tool(table: Table, verb: Verb) -> Option<El> {
    let name = match verb {
        Verb::Lose => say!("puzzles.lose"),
        Verb::Copy => say!("puzzles.copy"),
        Verb::Restart => say!("puzzles.restart"),
        Verb::Deliver | Verb::Ring | Verb::Script => return None,
    };
    let left = move || table.get(|game| left(game, verb));
    let tool = button("game-tool", move || table.send(GameMsg::Tool(verb)))
        .attr_by("aria-label", move || Some(say!("puzzles.tool", name, left = left())))
        .flag_by("aria-pressed", move || table.get(Game::tool) == verb)
        .flag_by("aria-disabled", move || !table.get(|game| game.can_use(verb)));
    Some(tool.text(name).text(" ").child(el("b").text_by(move || left().to_string())))
}

fn count(table: Table) -> El {
    let parts = table.part(|game| {
        let moves = game.board().columns().len();
        let made =
            if moves == 1 { say!("puzzles.one-move").to_owned() } else { say!("puzzles.moves", moves) };
        let budgets = game.budgets().into_iter().filter_map(|(verb, left)| match verb {
            _ if game.phase() != Phase::Playing || game.board().harm().is_some() => None,
            Verb::Ring => Some(say!("puzzles.rings-left", left)),
            Verb::Deliver => Some(say!("puzzles.deliveries-left", left)),
            Verb::Lose | Verb::Copy | Verb::Restart | Verb::Script => None,
        });
        let made = game.par().map_or(made.clone(), |par| say!("puzzles.against-par", made, par));
        (made, game.has_star(), Vec::from_iter(budgets))
    });
    el("p").class("game-count").shows(move || {
        let (made, has_star, budgets) = parts.get();
        let star = has_star.then(|| {
            el("span")
                .attrs(&[("role", "img"), ("aria-label", say!("puzzles.star"))])
                .child(icon(STAR).class("game-star"))
        });
        let budgets = budgets.into_iter().map(|budget| el("span").text(&budget));
        budgets.chain([el("b").text(&made).maybe(star)]).collect()
    })
}
