//! *Challenge a friend*: the picture of a win as a PNG, and a link to the unsolved puzzle.

use lightcone_app::puzzle::{Address, Game, Group};
use lightcone_app::route::Route;
use lightcone_app::shell::Screen;
use lightcone_course::lesson::syllabus::puzzle_sets;
use wasm_bindgen_futures::spawn_local;

use super::Table;
use crate::kit::dialog;
use crate::kit::el::{El, button, el};
use crate::kit::painter::{self, Painter};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::host::Host;
use crate::shell::{address, library, share};

const ID: &str = "challenge";

/// The button, which a puzzle's win shows, and its dialog.
pub(super) fn view(host: Host, table: Table) -> [El; 2] {
    // The puzzle's id and goal, while the dialog is open.
    let shown = RwSignal::new(None::<(String, String)>);
    let open = move || {
        let Screen::Step(Address { puzzle, .. }) = untrack(|| host.screen()) else { return };
        spawn_local(async move {
            let goal = goal(&puzzle).await.unwrap_or_default();
            shown.try_set(Some((puzzle, goal)));
        });
    };
    let is_won = |game: &Game| game.spec().is_some() && game.won().is_some();
    let content = move || shown.get().map_or_else(Vec::new, |(id, goal)| content(table, id, &goal));
    [
        button("link", open).text(say!("puzzles.challenge")).has_by("hidden", move || !table.get(is_won)),
        dialog::sheet(ID, move || shown.with(Option::is_some), move || shown.set(None), content)
            .class("wide"),
    ]
}

/// A puzzle's own goal as plain text. The heading may show that of a later round.
async fn goal(id: &str) -> Option<String> {
    for set in &puzzle_sets::ALL {
        let Ok(lesson) = library::load(set.id).await else { continue };
        if let Some(puzzle) = Group::of(&lesson).puzzles.iter().find(|puzzle| puzzle.id == id) {
            return el("p").html(&puzzle.goal).raw().text_content();
        }
    }
    None
}

fn content(table: Table, puzzle: String, goal: &str) -> Vec<El> {
    let file = format!("lightcone-{puzzle}.png");
    let link = address::base() + &Route::Step(Address { puzzle, game: String::new() }).to_fragment();
    let poster = table.read(|game| game.poster(goal)).unwrap_or_default();
    let picture =
        el("div").class("game-poster").attrs(&[("role", "img"), ("aria-label", &poster.description)]);
    let canvas = Painter::poster(&poster, false);
    if let Some(canvas) = &canvas {
        let _ = picture.raw().append_child(canvas);
    }
    let field = el("textarea").attrs(&[("readonly", ""), ("rows", "2")]).text(&link);
    let name = el("span").text(say!("puzzles.challenge-link"));
    let body = el("div")
        .class("sheet-body")
        .children([picture, el("label").class("field stacked").children([name, field.clone()])])
        .maybe(address::is_file().then(|| el("p").class("muted").text(say!("share.from-a-file"))));
    let status = el("span").class("muted").attr("role", "status");
    let (copied, saved) = (status.clone(), status.clone());
    let copy = move || spawn_local(share::copy(link.clone(), field.clone(), copied.clone()));
    let save = move || {
        let saved = saved.clone();
        let failed = move || saved.raw().set_text_content(Some(say!("puzzles.no-png")));
        painter::download_png(file.clone(), canvas.clone(), failed);
    };
    let foot = el("div").class("sheet-foot").children([
        dialog::focused(button("primary", copy).text(say!("share.copy-link"))),
        button("", save).text(say!("share.download")),
        status,
    ]);
    vec![dialog::head(ID, say!("puzzles.challenge")), body, foot]
}
