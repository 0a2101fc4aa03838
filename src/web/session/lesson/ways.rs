//! The links into Practice and the puzzles, for the map, the recaps and a lesson's summary.

use lightcone_app::Model;
use lightcone_app::next::Thing;
use lightcone_app::practice::ways::{self, PUZZLES};
use lightcone_app::puzzle::Address;
use lightcone_app::route::Route;
use lightcone_course::lesson::syllabus::challenges_after;

use crate::kit::el::{El, el};
use crate::kit::prelude::untrack;
use crate::kit::words::say;
use crate::screens::practice::{exam, link, to_kind};
use crate::session::page::Page;
use crate::shell::next;

/// How many links a summary has beside its button, with those to challenges and to an exercise.
const MAX_LINKS: usize = 2;

fn to_exam() -> El {
    exam::link("").text(say!("exam.title"))
}

fn row(says: &str, links: Vec<El>) -> Option<El> {
    (!links.is_empty())
        .then(|| el("p").class("lesson-links to-drills").child(el("span").text(says)).children(links))
}

/// The links to the kinds and to the unsolved puzzles that follow some lessons. A frame and a listed course have none.
fn after(page: Page, lessons: &[&str]) -> [Vec<El>; 2] {
    let lessons = if page.is_embedded || page.read(Model::course).is_listed { &[] } else { lessons };
    let kinds = ways::kinds().filter(|(_, drill)| drill.follows(lessons));
    let is_open = |id| !untrack(|| next::is_done(page.host, Thing::Puzzle(id)));
    let puzzles = PUZZLES.iter().filter(|drill| drill.follows(lessons) && is_open(drill.id)).map(|drill| {
        let route = Route::Step(Address { puzzle: drill.id.to_owned(), game: String::new() });
        el("a").attr("href", &route.to_fragment()).text(drill.says())
    });
    [kinds.map(|(kind, _)| to_kind(kind).text(kind.title())).collect(), puzzles.collect()]
}

fn rows([kinds, puzzles]: [Vec<El>; 2]) -> Vec<El> {
    [row(say!("ways.problems"), kinds), row(say!("ways.puzzles"), puzzles)].into_iter().flatten().collect()
}

fn after_step(page: Page) -> [Vec<El>; 2] {
    let ended = page
        .read(|model| (model.guide().step + 1 == model.guide().ids().all().len()).then(|| model.lesson_id()));
    let [mut kinds, mut puzzles] = after(page, ended.as_slice());
    let has_exercise = page.read(|model| model.guide().present().is_some_and(|step| step.exercise.is_some()));
    let taken = usize::from(has_exercise) + ended.map_or(0, |id| challenges_after(id).len());
    let room = MAX_LINKS.saturating_sub(taken);
    kinds.truncate(room.saturating_sub(usize::from(room > 1 && !puzzles.is_empty())));
    puzzles.truncate(room - kinds.len());
    [kinds, puzzles]
}

/// The rows of a lesson's last step; none in another step.
pub fn of_step(page: Page) -> Vec<El> {
    rows(after_step(page))
}

/// How many links those have.
pub fn count_of_step(page: Page) -> usize {
    after_step(page).iter().map(Vec::len).sum()
}

/// The rows of a recap of these lessons.
pub fn of_recap(page: Page, lessons: &[&str]) -> Vec<El> {
    let [mut kinds, puzzles] = after(page, lessons);
    kinds.extend((!kinds.is_empty()).then(to_exam));
    rows([kinds, puzzles])
}

/// The row of the whole map.
pub fn of_map() -> Option<El> {
    row(say!("ways.before-exam"), vec![link(None).text(say!("ways.all")), to_exam()])
}

/// What the map's search finds in Practice, as items of a list.
pub fn found(query: &str) -> Vec<El> {
    let item = |link: El, title: &str, second: &str| {
        let lines = [el("span").class("number"), el("b").text(title), el("small").text(second)];
        el("li").child(link.class("topic").children(lines))
    };
    let exam = ways::finds_exam(query).then(|| item(exam::link(""), say!("exam.title"), say!("exam.pitch")));
    let kinds =
        ways::search(query).into_iter().map(|(kind, terms)| item(to_kind(kind), kind.title(), &terms));
    exam.into_iter().chain(kinds).collect()
}
