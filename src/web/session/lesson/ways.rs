//! Links from the course map, the recaps and a lesson's summary to the chapters, Practice, the puzzles and
//! the notes.

use lightcone_app::lab::menu;
use lightcone_app::next::{PathItem, path};
use lightcone_app::practice::entry_points::{self, PUZZLES};
use lightcone_app::puzzle::Address;
use lightcone_app::route::{ChapterRoute, Route};
use lightcone_app::{Model, chapter};
use lightcone_course::lesson::chapter::IDS;
use lightcone_course::lesson::syllabus::{self, challenges_after};
use lightcone_course::protocols::{self, Heading};
use lightcone_words::translate;
use wasm_bindgen_futures::spawn_local;

use crate::kit::el::{El, el};
use crate::kit::prelude::untrack;
use crate::kit::words::say;
use crate::screens::practice::{exam, link, to_kind};
use crate::session::page::Page;
use crate::shell::{address, library, next, share};

/// The id of the glossary's page under `learn/`.
const GLOSSARY: &str = "glossary";

/// The maximum number of follow-up links at the end of a lesson. Links to challenges and to an exercise count
/// towards this limit.
const MAX_LINKS: usize = 2;

/// Returns a chapter's number and title. A chapter of the module has the title of its part.
pub(crate) fn chapter_title(route: &ChapterRoute) -> String {
    let parts = path::parts();
    let title = match route.id {
        "broadcast" => say!("chapter.title-broadcast"),
        "consensus" => say!("chapter.title-consensus"),
        id => parts.iter().find(|part| part.id == id).map_or("", |part| part.title()),
    };
    say!("chapter.titled", n = route.number(), title)
}

fn chapter_link(route: ChapterRoute) -> El {
    el("a").class("to-chapter").attr("href", &Route::Chapter(route).to_fragment())
}

/// Builds a link to the chapter of `part`, labelled with its title. Returns `None` if the part has none.
pub(crate) fn titled_chapter_link(part: &str) -> Option<El> {
    let route = ChapterRoute::new(part, "")?;
    let title = chapter_title(&route);
    Some(chapter_link(route).text(&title))
}

/// Returns whether the page may link to the chapter of `part`. Its figures show solved steps, so a course to
/// which a teacher has given a title links only to the chapters of its parts of the module.
fn has_chapter(page: Page, part: &str) -> bool {
    let course = page.read(Model::course);
    course.title.is_empty() || course.module.is_some_and(|marker| marker.has_part(part))
}

/// Builds the link from a part of the course map to its chapter, if it has one.
pub(crate) fn to_chapter(page: Page, part: &str) -> Option<El> {
    let route = ChapterRoute::new(part, "").filter(|_| has_chapter(page, part))?;
    let label = say!("chapter.read", n = route.number());
    Some(chapter_link(route).text(&label))
}

/// Builds the link that offers a part's chapter beside *Next*, if the current lesson is the last activity of
/// that part.
pub(crate) fn to_chapter_of_ended_part(page: Page) -> Option<El> {
    let lesson = PathItem::Lesson(ended(page).filter(|_| !page.is_embedded)?);
    let parts = path::of_course(page.read(Model::course));
    let part = parts.iter().find(|part| part.items.last() == Some(&lesson))?;
    let route = ChapterRoute::new(part.id, "")?;
    let label = say!("chapter.offer", n = route.number());
    Some(chapter_link(route).text(&label))
}

/// Builds a row of links to the chapters of `parts`.
pub(crate) fn to_chapters(page: Page, parts: &[&str]) -> Option<El> {
    let links =
        parts.iter().filter(|part| has_chapter(page, part)).filter_map(|part| titled_chapter_link(part));
    row(say!("ways.chapters"), links.collect())
}

/// Builds the course map's row of links to all chapters.
pub(crate) fn to_all_chapters(page: Page) -> Option<El> {
    to_chapters(page, &IDS)
}

fn to_exam() -> El {
    exam::link("").text(say!("exam.title"))
}

fn row(says: &str, links: Vec<El>) -> Option<El> {
    (!links.is_empty())
        .then(|| el("p").class("lesson-links to-drills").child(el("span").text(says)).children(links))
}

/// Returns the links to the practice problem kinds and to the unsolved puzzles that build on `lessons`. Both
/// lists are empty in an embedded page or a custom course.
fn follow_up_links(page: Page, lessons: &[&str]) -> [Vec<El>; 2] {
    let lessons = if page.is_embedded || page.read(Model::course).is_listed { &[] } else { lessons };
    let kinds = entry_points::kinds().filter(|(_, drill)| drill.follows(lessons));
    let is_open = |id| !untrack(|| next::is_done(page.host, PathItem::Puzzle(id)));
    let puzzles = PUZZLES.iter().filter(|drill| drill.follows(lessons) && is_open(drill.id)).map(|drill| {
        let route = Route::Step(Address { puzzle: drill.id.to_owned(), game: String::new() });
        el("a").attr("href", &address::of(&route)).text(drill.says())
    });
    [kinds.map(|(kind, _)| to_kind(kind).text(kind.title())).collect(), puzzles.collect()]
}

fn rows([kinds, puzzles]: [Vec<El>; 2]) -> Vec<El> {
    [row(say!("ways.problems"), kinds), row(say!("ways.puzzles"), puzzles)].into_iter().flatten().collect()
}

/// Returns the current lesson's id if its last step is showing.
fn ended(page: Page) -> Option<&'static str> {
    page.read(|model| (model.guide().step + 1 == model.guide().steps().len()).then(|| model.lesson_id()))
}

fn after_step(page: Page) -> [Vec<El>; 2] {
    let ended = ended(page);
    let [mut kinds, mut puzzles] = follow_up_links(page, ended.as_slice());
    let has_exercise = page.read(|model| {
        model.guide().present().is_some_and(|step| {
            step.exercise.is_some() || step.task.problem().is_some() || step.task.puzzle().is_some()
        })
    });
    let taken = usize::from(has_exercise) + ended.map_or(0, |id| challenges_after(id).len());
    let room = MAX_LINKS.saturating_sub(taken);
    kinds.truncate(room.saturating_sub(usize::from(room > 1 && !puzzles.is_empty())));
    puzzles.truncate(room - kinds.len());
    [kinds, puzzles]
}

/// Builds the rows of follow-up links for a lesson's last step. Other steps have none.
pub(crate) fn of_step(page: Page) -> Vec<El> {
    to_protocols(page).into_iter().chain(rows(after_step(page))).chain(to_notes(page)).collect()
}

/// Builds the links from a lesson's last step to its protocols in the Lab.
fn to_protocols(page: Page) -> Option<El> {
    let lesson = ended(page).filter(|_| !page.is_embedded)?;
    let link =
        |heading: &Heading| el("a").attr("href", &menu::address(heading.id)).text(translate(heading.title));
    let links = protocols::headings().iter().filter(|heading| heading.lesson == lesson).map(link);
    row(say!("ways.protocols"), links.collect())
}

/// Returns the number of practice and puzzle links that the current step shows.
pub(crate) fn count_of_step(page: Page) -> usize {
    after_step(page).iter().map(Vec::len).sum()
}

/// Builds the rows of practice and puzzle links for a recap of `lessons`.
pub(crate) fn of_recap(page: Page, lessons: &[&str]) -> Vec<El> {
    let [mut kinds, puzzles] = follow_up_links(page, lessons);
    kinds.extend((!kinds.is_empty()).then(to_exam));
    rows([kinds, puzzles])
}

/// Builds the course map's row of links for exam revision. A custom course omits the links to practice
/// problems.
pub(crate) fn of_map(page: Page) -> Option<El> {
    let course = page.read(Model::course);
    let mut links =
        if course.is_listed { Vec::new() } else { vec![link(None).text(say!("ways.all")), to_exam()] };
    links.extend(to_pages(page));
    row(say!("ways.before-exam"), links)
}

/// Builds the links below the search results, for a learner who was looking for the notes or the glossary.
pub(crate) fn of_search(page: Page) -> Option<El> {
    row(say!("ways.before-exam"), to_pages(page))
}

fn to_pages(page: Page) -> Vec<El> {
    let notes = share::list_of_notes(page.read(Model::course));
    let pages = [(notes, say!("ways.notes")), (glossary(page), say!("ways.glossary"))];
    pages.into_iter().filter_map(|(to, name)| Some(el("a").attr("href", &to?).text(name))).collect()
}

fn glossary(page: Page) -> Option<String> {
    share::notes(page.read(Model::course), GLOSSARY)
}

/// Builds the links to the chapter, the notes and the glossary, for a lesson's last step. Challenges, problem
/// sets and puzzle sets get no links, because their last step is a task.
fn to_notes(page: Page) -> Option<El> {
    let id = ended(page).filter(|id| !page.is_embedded && syllabus::topics().any(|topic| topic.id == *id))?;
    let notes = share::notes(page.read(Model::course), id)
        .map(|to| el("a").attr("href", &to).text(say!("ways.notes")));
    let glossary = glossary(page).map(|to| el("a").attr("href", &to).text(say!("ways.glossary")));
    // Start hidden, because a linked step opens before the course is known.
    let row = el("p").class("to-notes").attr("hidden", "");
    let own = row.clone();
    spawn_local(async move {
        let list = library::list().await;
        let chapter = chapter::of_lesson(id)
            .filter(|route| list.title.is_empty() || list.module.is_some_and(|it| it.has_part(route.id)))
            .map(|route| chapter_link(route).text(say!("ways.chapter")));
        let pages = [notes, glossary].into_iter().flatten().filter(|_| list.title.is_empty());
        let links = Vec::from_iter(chapter.into_iter().chain(pages));
        if !links.is_empty() {
            let _ = own.children(links).raw().remove_attribute("hidden");
        }
    });
    Some(row)
}
