//! The toolbar below a puzzle board: undo, hint, the fault tools with their remaining uses, the move count,
//! and the next action.

use std::time::Duration;

use lightcone_app::puzzle::{Game, GameMsg, Next, Phase, Round};
use lightcone_course::board::MoveKind;
use web_sys::{Element, Event, HtmlElement};

use super::GameHandle;
use crate::kit::dom;
use crate::kit::double_tap::once;
use crate::kit::el::{El, button, el};
use crate::kit::icons::{BACK, RESTART, STAR, icon};
use crate::kit::menu::{self, Item};
use crate::kit::prelude::*;
use crate::kit::words::say;

/// CSS selectors for the control to focus when the learner should choose or write a fix. The first that
/// matches is used.
const FIXES: [&str; 4] =
    [".is-empty > button", ".game-cure:not(.is-tried) button", ".game-cures button", ".duel-own"];
const FLASH: Duration = Duration::from_millis(900);

fn name(game: &Game) -> Option<String> {
    let name = match game.next()? {
        Next::Skip => say!("puzzles.skip"),
        Next::Begin => say!("puzzles.begin"),
        Next::FindOrder | Next::Fork(_) => say!("puzzles.find-order"),
        Next::Rewind(_) => say!("rounds.rewind"),
        Next::WayBack(moves) => return Some(say!("rounds.way-back", number = moves + 1)),
        Next::Cure => say!("puzzles.choose-cure"),
        Next::OtherCure => say!("puzzles.other-cure"),
        Next::Round(Round::Patch) => say!("rounds.to-patch"),
        Next::Round(_) => say!("rounds.to-fix"),
        Next::Fill => say!("rounds.fill"),
        Next::Try => say!("rounds.try"),
        Next::Change if game.is_writing() => say!("rounds.change-text"),
        Next::Change => say!("rounds.change-slot"),
        Next::Wait => say!("rounds.wait"),
        Next::Harm => say!("rounds.harm"),
        Next::PlayOn => say!("free-play.play-on"),
        Next::Price => say!("rounds.price"),
        Next::Onward => return None,
    };
    Some(name.to_owned())
}

/// Builds the button for the game's next action. It remains during playback, so that it keeps focus and a
/// second tap does nothing.
pub(super) fn primary(table: GameHandle, class: &str) -> El {
    next_action_button(table, class, to_fixes)
}

/// Builds the button that advances a puzzle to whatever comes next. If the learner must next pick a bug fix,
/// clicking it calls `choose` with the button's element.
fn next_action_button(table: GameHandle, class: &str, choose: impl Fn(&Element) + 'static) -> El {
    let (own, name) = (once(button(class, || {})), table.part(name));
    let at = own.raw().clone();
    let go_on = move |_: Event| match table.read(Game::next) {
        None | Some(Next::Wait) => {}
        Some(next) => next.msg().map_or_else(|| choose(&at), |msg| table.send(msg)),
    };
    own.on("click", go_on)
        .text_by(move || name.get().unwrap_or_default())
        .class_by("primary", move || name.with(Option::is_some))
        .has_by("hidden", move || name.with(Option::is_none))
        .flag_by("aria-disabled", move || table.get(Game::next) == Some(Next::Wait))
}

pub(super) fn view(table: GameHandle, onward: Option<El>) -> El {
    let (bar, next) = (el("div").class("game-bar"), table.part(Game::next));
    let can_play =
        table.part(|game| game.phase() == Phase::Playing && game.board().failed_assertion().is_none());
    let action = |class: &str, name: &str, path: &str, msg: GameMsg| {
        button(class, move || table.send(msg))
            .attrs(&[("aria-label", name), ("title", name)])
            .flag_by("aria-disabled", move || {
                table.get(|game| !(game.can_undo() || msg == GameMsg::Start && game.is_running()))
            })
            .has_by("hidden", move || table.get(|game| game.phase() == Phase::Healthy || game.is_defending()))
            .children([icon(path), el("span").text(name)])
    };
    let hint = button("game-hint", move || table.ask_for_hint())
        .text(say!("puzzles.hint"))
        .has_by("hidden", move || !(can_play.get() && table.get(Game::has_hints)));
    let tools = table.read(Game::budgets).into_iter().filter_map(|(verb, _)| tool(table, verb));
    let tools = tools.map(|tool| tool.has_by("hidden", move || !can_play.get()));
    let stop = button("", move || table.send(GameMsg::Stop))
        .text(say!("rounds.stop"))
        .has_by("hidden", move || !table.get(Game::is_refereeing));
    let finish = button("", move || table.send(GameMsg::Finish))
        .text(say!("rounds.finish"))
        .has_by("hidden", move || !table.get(|game| game.is_defending() && game.is_running()));
    let onward = onward.map(|onward| {
        onward
            .class_by("game-onward", || true)
            .class_by("primary", move || next.get() == Some(Next::Onward))
            .has_by("hidden", move || table.get(|game| game.won().is_none()))
    });
    let fixes = fix_menu(table);
    let offered = fixes.clone();
    let choose = move |at: &Element| match &offered {
        Some(fixes) if !table.read(Game::is_writing) => open_above(fixes, at),
        _ => to_fixes(at),
    };
    bar.child(action("game-undo", say!("puzzles.undo"), BACK, GameMsg::Undo))
        .child(action("game-again", say!("puzzles.again"), RESTART, GameMsg::Start))
        .children([hint, stop, finish])
        .children(tools)
        .child(count(table))
        .maybe(onward)
        .maybe(fixes)
        .child(next_action_button(table, "duel-next", choose))
}

/// Builds the menu of a puzzle's candidate fixes, or returns `None` if it offers no such list.
fn fix_menu(table: GameHandle) -> Option<El> {
    let spec = table.read(|game| game.spec().cloned()).filter(|spec| !spec.has_slots())?;
    let own = menu::menu(say!("puzzles.which-cure"));
    let offered = spec.fixes.iter().enumerate().filter(|(_, fix)| !fix.is_hidden);
    let items = Vec::from_iter(offered.map(|(nth, fix)| {
        let name = el("span").html(&fix.sentence).raw().text_content().unwrap_or_default();
        menu::item(&own, Item::new(name, move || table.send(GameMsg::Cure(nth))))
    }));
    (!items.is_empty()).then(|| own.children(items))
}

/// Opens a menu above its button, so that a double tap cannot select an item.
fn open_above(own: &El, opener: &Element) {
    let place = opener.get_bounding_client_rect();
    menu::open(own, 0.0, 0.0);
    if let Some(own) = own.cast::<HtmlElement>() {
        let size = own.get_bounding_client_rect();
        dom::place(&own, place.right() - size.width(), place.top() - size.height() - 6.0);
    }
}

/// Moves focus to the controls for choosing or writing a fix for the puzzle's bug. Also flashes them, so that
/// the user notices even if nothing scrolls.
fn to_fixes(from: &Element) {
    let find = |selector: &str| from.closest(".game").ok()??.query_selector(selector).ok()?;
    FIXES.into_iter().find_map(find).iter().for_each(dom::focus);
    if let Some(task) = find(".game-cures, .duel-own") {
        let _ = task.set_attribute("data-flash", "");
        dom::reveal(task.clone());
        set_timeout(move || drop(task.remove_attribute("data-flash")), FLASH);
    }
}

fn left(game: &Game, kind: MoveKind) -> u8 {
    game.board().remaining_budget().count(kind).unwrap_or(0)
}

fn tool(table: GameHandle, kind: MoveKind) -> Option<El> {
    let name = match kind {
        MoveKind::Lose => say!("puzzles.lose"),
        MoveKind::Copy => say!("puzzles.copy"),
        MoveKind::Restart => say!("puzzles.restart"),
        MoveKind::Deliver | MoveKind::Ring | MoveKind::Script => return None,
    };
    let left = move || table.get(|game| left(game, kind));
    let tool = button("game-tool", move || table.send(GameMsg::Tool(kind)))
        .attr_by("aria-label", move || Some(say!("puzzles.tool", name, left = left())))
        .flag_by("aria-pressed", move || table.get(Game::tool) == kind)
        .flag_by("aria-disabled", move || !table.get(|game| game.can_use(kind)));
    Some(tool.text(name).text(" ").child(el("b").text_by(move || left().to_string())))
}

fn count(table: GameHandle) -> El {
    let parts = table.part(|game| {
        let moves = game.board().columns().len();
        let made =
            if moves == 1 { say!("puzzles.one-move").to_owned() } else { say!("puzzles.moves", moves) };
        let budgets = game.budgets().into_iter().filter_map(|(verb, left)| match verb {
            _ if game.phase() != Phase::Playing || game.board().failed_assertion().is_some() => None,
            MoveKind::Ring => Some(say!("puzzles.rings-left", left)),
            MoveKind::Deliver => Some(say!("puzzles.deliveries-left", left)),
            MoveKind::Lose | MoveKind::Copy | MoveKind::Restart | MoveKind::Script => None,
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
