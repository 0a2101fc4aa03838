//! Sharing from the Step screen: links to the unsolved puzzle and the current game, and a picture of the
//! failure for *Challenge a friend*.

use lightcone_app::puzzle::{Address, Game, Group, Puzzle};
use lightcone_app::route::Route;
use lightcone_app::shell::Screen;
use lightcone_course::lesson::syllabus::puzzle_sets;
use wasm_bindgen_futures::spawn_local;

use super::{GameHandle, fragment, free};
use crate::kit::dialog;
use crate::kit::el::{El, button, el};
use crate::kit::painter::{self, Painter};
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::shell::host::Host;
use crate::shell::share::{self, Sharing};
use crate::shell::{address, library};

const ID: &str = "challenge";

/// Builds the *Share* and *Challenge a friend* buttons, and the challenge dialog.
pub(super) fn view(host: Host, table: GameHandle) -> [El; 3] {
    let challenge = RwSignal::new(None::<(Sharing, Puzzle)>);
    let open = move |has_poster: bool| {
        let Screen::Step(shown) = untrack(|| host.screen()) else { return };
        if table.read(|game| game.spec().is_none()) {
            return host.share(
                table.read(|game| free::title(&game.board().run())),
                address::of(&Route::Step(shown)),
            );
        }
        spawn_local(async move {
            let Some((lesson, puzzle)) = find(&shown.puzzle).await else { return };
            // A challenge must not reveal the moves.
            let game = if has_poster { String::new() } else { shown.game };
            let sharing = sharing(lesson, &puzzle, Address { game, ..shown });
            if has_poster {
                challenge.try_set(Some((sharing, puzzle)));
            } else {
                host.sharing.set(Some(sharing));
            }
        });
    };
    let is_won = |game: &Game| game.spec().is_some() && game.won().is_some();
    let content = move || {
        challenge.get().map_or_else(Vec::new, |(it, puzzle)| share::sheet(ID, &it, poster(table, &puzzle)))
    };
    [
        button("link", move || open(false))
            .text(say!("share.open"))
            .has_by("hidden", move || host.is_embedded),
        button("link", move || open(true))
            .text(say!("puzzles.challenge"))
            .has_by("hidden", move || !table.get(is_won)),
        dialog::sheet(ID, move || challenge.with(Option::is_some), move || challenge.set(None), content)
            .class("wide"),
    ]
}

/// Finds a puzzle by ID. Returns the ID of its lesson and the puzzle.
async fn find(id: &str) -> Option<(&'static str, Puzzle)> {
    for set in &puzzle_sets::ALL {
        let Ok(lesson) = library::load(set.id).await else { continue };
        if let Some(puzzle) = Group::of(&lesson).puzzles.into_iter().find(|puzzle| puzzle.id == id) {
            return Some((set.id, puzzle));
        }
    }
    None
}

fn sharing(lesson: &str, puzzle: &Puzzle, shown: Address) -> Sharing {
    let framed = fragment(&puzzle.id);
    let mut links = vec![(say!("puzzles.challenge-link"), address::base() + &framed)];
    if !shown.game.is_empty() {
        links.push((say!("share.game"), address::base() + &address::of(&Route::Step(shown))));
    }
    links.extend(
        share::preview(&format!("step-{}", puzzle.id), lesson).map(|page| (say!("share.puzzle"), page)),
    );
    let title = if puzzle.spec.title.is_empty() { goal(puzzle) } else { puzzle.spec.title.clone() };
    Sharing { title, links, framed }
}

/// Returns the goal of a puzzle's first round as plain text.
fn goal(puzzle: &Puzzle) -> String {
    el("p").html(&puzzle.goal).raw().text_content().unwrap_or_default()
}

/// Builds a picture of the puzzle's failure, and a button that downloads it.
fn poster(table: GameHandle, puzzle: &Puzzle) -> Vec<El> {
    let file = format!("lightcone-{}.png", puzzle.id);
    let poster = table.read(|game| game.poster(&goal(puzzle))).unwrap_or_default();
    let picture =
        el("div").class("game-poster").attrs(&[("role", "img"), ("aria-label", &poster.description)]);
    let canvas = Painter::poster(&poster, false);
    if let Some(canvas) = &canvas {
        let _ = picture.raw().append_child(canvas);
    }
    let status = el("span").class("muted").attr("role", "status");
    let saved = status.clone();
    let save = move || {
        let saved = saved.clone();
        let failed = move || saved.raw().set_text_content(Some(say!("puzzles.no-png")));
        painter::download_png(&file, canvas.as_ref(), failed);
    };
    vec![picture, el("div").class("row").children([button("", save).text(say!("share.download")), status])]
}
