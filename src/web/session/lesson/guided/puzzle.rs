//! A step that is a puzzle: its game in place of text and stage, the warning before a hint, and the way on.

use std::rc::Rc;
use std::sync::Arc;

use lightcone_app::hand_in::points::is_at_stake;
use lightcone_app::puzzle::{Game, GameMsg};
use lightcone_app::{Model, Phase, puzzle_step, screen};
use lightcone_course::board::{Board, Move};
use lightcone_course::lesson::puzzle::PuzzleSpec;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;

use super::{bar, onward, points, step};
use crate::kit::el::{El, button, el, follow};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{dom, interpreter, storage};
use crate::screens::puzzle::{self, Hooks, Table, game};
use crate::session::page::Page;

/// The present step. It is made anew for each puzzle, and on entering or leaving a lecture.
pub fn step(page: Page) -> El {
    let own = page.part(|model| Some((address(model), Arc::clone(puzzle_step::spec(model)?))));
    let is_lecture = crate::kit::memo::Memo::new(move || page.is_lecture());
    el("section").class("step-puzzle").attr("aria-label", say!("lesson.name")).shows(move || {
        is_lecture.get();
        own.get().map(|(_, spec)| untrack(|| loaded(page, spec))).into_iter().collect()
    })
}

fn address(model: &Model) -> String {
    [model.lesson_id(), "/", model.guide().step_id()].concat()
}

fn evidence(model: &Model) -> &str {
    model.guide().progress.evidence(model.lesson_id(), model.guide().step_id())
}

/// The game, once its programs can run.
fn loaded(page: Page, spec: Arc<PuzzleSpec>) -> El {
    let (admitted, wanted) = (RwSignal::new(None), Arc::clone(&spec));
    let admit = move || {
        let spec = Arc::clone(&wanted);
        spawn_local(async move {
            let result = puzzle::admit(&spec).await;
            // The heading is made anew.
            if admitted.try_set(Some(result)).is_none() && is_heading_focused() {
                dom::when_settled(step::focus_heading);
            }
        });
    };
    admit();
    el("div").shows(move || {
        let says = match admitted.get() {
            Some(Ok(())) => return vec![untrack(|| play(page, &spec))],
            None => el("p").class("muted").text(say!("lesson.loading")),
            Some(Err(why)) => {
                let admit = admit.clone();
                let again = move || {
                    interpreter::forget_failure();
                    admit();
                };
                let why = el("p").attr("role", "alert").text(&say!("lesson.failed", why));
                el("div").children([why, button("", again).text(say!("write.again"))])
            }
        };
        untrack(|| {
            vec![el("div").class("game").children([el("div").children([head(page, None), says]), foot(page)])]
        })
    })
}

fn is_heading_focused() -> bool {
    document().active_element().is_some_and(|at| at.id() == "step-heading")
}

fn head(page: Page, table: Option<Table>) -> El {
    let (term, goal) = page.read(|model| {
        (super::term(model).to_owned(), model.guide().present().map(|step| step.heading.clone()))
    });
    let heading = el("h1").attrs(&[("id", "step-heading"), ("tabindex", "-1")]);
    el("div").class("game-head").child(el("p").class("game-place").text(&term)).child(match table {
        Some(table) => game::goal(heading, table, goal.unwrap_or_default()),
        None => heading.html(&goal.unwrap_or_default()),
    })
}

fn play(page: Page, spec: &Arc<PuzzleSpec>) -> El {
    let (own, text) = page.read(|model| (address(model), model.guide().present().map(|it| it.text.clone())));
    // A lecture starts afresh, and leaves the learner's game alone.
    let setting = (!page.is_lecture()).then(|| format!("unfinished-{own}"));
    let game = setting.as_ref().map_or_else(|| Game::new(spec), |setting| resumed(page, spec, setting));
    let is_new = game.write().is_empty();
    let is_warning = RwSignal::new(false);
    let on_hint = move |table: Table| {
        let has_hand_in = !page.is_embedded && !page.is_lecture();
        if has_hand_in && table.read(Game::cure).is_none() && page.read(|it| is_at_stake(evidence(it))) {
            is_warning.set(true);
        } else {
            give_hint(page, table);
        }
    };
    let table = Table::new(
        game,
        Hooks { on_hint: Some(Rc::new(on_hint)), is_in_lesson: true, place: own.clone(), ..Hooks::default() },
    );
    if is_new {
        table.send(GameMsg::Watch);
    }
    let (written, mut known) = (table.part(Game::write), table.read(Game::write));
    follow(move || {
        let text = written.get();
        if let Some(setting) = setting.as_ref().filter(|_| text != known) {
            storage::set_of_tab(setting, &text);
            storage::set_setting(setting, &text);
        }
        known = text;
        is_warning.set(false);
    });
    follow_phase(page, table, own);
    let view = game::view(page.host, table, head(page, Some(table)), &text.unwrap_or_default(), None);
    let around = view.raw().clone();
    view.shows_if(move || is_warning.get(), move || vec![warning(page, table, is_warning, &around)])
        .child(foot(page))
}

/// The game as it was left. A recorded win takes the place of any game that is not won.
fn resumed(page: Page, spec: &Arc<PuzzleSpec>, setting: &str) -> Game {
    let after = |text: &str| {
        let mut game = Game::new(spec);
        // The puzzle may have changed. The game then stands behind the moves that still fit.
        let _ = game.resume(text);
        game
    };
    let stored = after(&storage::of_tab(setting).or_else(|| storage::setting(setting)).unwrap_or_default());
    match (stored.won().is_some(), page.read(puzzle_step::recorded)) {
        // The progress was erased, and with it the mark of any hint.
        (true, _) if page.read(|model| evidence(model).is_empty()) => after(""),
        (false, Some(moves)) => after(&Move::write(&moves)),
        _ => stored,
    }
}

/// A win ends the step, and a step that a lecture has ended shows a win.
fn follow_phase(page: Page, table: Table, own: String) {
    // `None` once the next step has come.
    let is_answered =
        page.part(move |model| (address(model) == own).then(|| model.guide().phase == Phase::Answered));
    let won = table.part(|game| game.won().map(Board::moves));
    let mut was_answered = false;
    follow(move || {
        let (Some(is_answered), won) = (is_answered.get(), won.get()) else { return };
        let is_ended = !std::mem::replace(&mut was_answered, is_answered) && is_answered;
        untrack(|| match won {
            Some(moves) if !is_answered => page.change(|model| puzzle_step::submit(model, &moves)),
            None if is_ended => {
                let moves = table.read(|game| puzzle_step::solution(game.spec()?)).unwrap_or_default();
                table.send(GameMsg::Start);
                moves.into_iter().for_each(|made| table.send(GameMsg::Play(made)));
            }
            _ => {}
        });
    });
}

/// A hint on a cure is free.
fn give_hint(page: Page, table: Table) {
    if table.read(Game::cure).is_none() {
        page.change(puzzle_step::note_hint);
    }
    table.send(GameMsg::Hint);
}

fn warning(page: Page, table: Table, is_shown: RwSignal<bool>, around: &Element) -> El {
    let choice = |class: &str, name: &str, wants_hint: bool| {
        let around = around.clone();
        let choose = move || {
            if wants_hint {
                give_hint(page, table);
            }
            if let Ok(Some(hint)) = around.query_selector(".game-hint") {
                dom::focus_in_place(&hint);
            }
            is_shown.set(false);
        };
        button(class, choose).text(name)
    };
    let keep = choice("primary", say!("puzzle-step.keep-trying"), false);
    let first = keep.raw().clone();
    dom::when_settled(move || dom::focus(&first));
    el("div")
        .class("hint-warning")
        .attrs(&[("role", "group"), ("aria-labelledby", "hint-costs")])
        .child(el("p").attr("id", "hint-costs").text(say!("puzzle-step.hint-costs")))
        .children([keep, choice("", say!("puzzle-step.show-hint"), true)])
}

/// Why the step gives no point, the lesson's points, and the way on.
fn foot(page: Page) -> El {
    if page.is_lecture() {
        return el("div").class("puzzle-foot guided-bar").children(bar::lecture(page));
    }
    let view = page.part(screen::step);
    let uncounted = page.part(move |model| model.why_uncounted().filter(|_| !page.is_embedded));
    el("div")
        .class("puzzle-foot")
        .shows(move || uncounted.get().iter().map(|why| el("p").class("muted small").text(why)).collect())
        .shows(points::at_end(page))
        .shows(move || view.get().iter().map(|step| onward::onward(page, step)).collect())
        .maybe(page.is_embedded.then(|| bar::elsewhere(page)))
}
