//! The top of the course map: the course's parts of the module with their incidents, the learning outcomes
//! and, in the built-in course, *Going further*.

use lightcone_app::hand_in::module::{ModuleTask, completed};
use lightcone_app::next::PathItem;
use lightcone_app::next::path::{self, PathPart};
use lightcone_app::route::{Form, Route};
use lightcone_app::{Model, screen, tiles, titles};
use lightcone_course::lesson::syllabus::{self, ModuleMarker};
use lightcone_diagram::{Theme, svg};

use super::{TILE, link, status};
use crate::kit::dom;
use crate::kit::el::{El, el};
use crate::kit::memo::Memo;
use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::session::lesson::guided::points::has_teacher;
use crate::session::lesson::ways;
use crate::session::page::Page;
use crate::session::teach::hand_in::module::{States, states};
use crate::shell::next;

/// The states of the learner's tasks, or the reason why they are unknown. `None` while lessons are loading.
pub(super) type Results = RwSignal<Option<Result<States, String>>>;

/// Builds the top of the course map, with a section for each of the module's `parts`.
pub(super) fn view(page: Page, parts: &[PathPart]) -> El {
    let results = states(page);
    let further = path::parts().pop().filter(|_| !page.read(Model::course).is_listed).map(|part| {
        let title = el("h2").text(part.title()).text(" ").child(el("small").text(say!("map.further-says")));
        let rows = part.items.iter().map(|item| row(page, *item, tasks_of(*item, results)));
        el("section").class("further").child(title).child(el("ol").children(rows))
    });
    // With a teacher, the points panel reports the same failure.
    let reports_failure = !has_teacher(page);
    let failure = move || {
        results.with(|results| match results {
            Some(Err(why)) if reports_failure => vec![el("p").text(&say!("map.uncounted", why))],
            _ => Vec::new(),
        })
    };
    let parts = el("div").class("module").children(parts.iter().map(|it| part(page, it, results)));
    let rule = has_teacher(page).then(|| el("p").class("module-note").text(say!("map.task-rule")));
    el("div").shows(failure).maybe(rule).child(parts).maybe(outcomes(page)).maybe(further)
}

/// Returns the tasks of `item`. There are none until the results are known.
pub(super) fn tasks_of(item: PathItem, results: Results) -> Memo<Vec<ModuleTask>> {
    Memo::new(move || {
        results.with(|results| match results {
            Some(Ok(states)) => states.tasks(item),
            _ => Vec::new(),
        })
    })
}

/// Returns the name and one-line description of the incident that a course part is built around. For the
/// project part, they describe the project instead.
fn story(part: &PathPart) -> [&'static str; 2] {
    match part.id {
        "networks" => [say!("incident.networks"), say!("incident.networks-says")],
        "time" => [say!("incident.time"), say!("incident.time-says")],
        "agreement" => [say!("incident.agreement"), say!("incident.agreement-says")],
        _ => [say!("incident.project"), say!("incident.project-says")],
    }
}

/// Builds the card that opens a part's incident, or the Lab for the project. Returns `None` if the course
/// omits the incident's lesson.
fn incident_card(page: Page, part: &PathPart) -> Option<El> {
    let to = match part.incident {
        Some((lesson, step)) => el("a").attr("href", &Route::step(lesson, step, Form::Guided).to_fragment()),
        None if part.id == ModuleMarker::PROJECT => next::link(page.host, PathItem::Lab),
        None => return None,
    };
    let picture = tiles::picture(&["part-", part.id].concat(), TILE).map(|it| svg::write(&it, Theme::Page));
    let picture = el("span").attr("aria-hidden", "true").html(&picture.unwrap_or_default());
    let [name, says] = story(part);
    Some(to.class("incident").child(picture).child(el("b").text(name)).child(el("small").text(says)))
}

fn part(page: Page, part: &PathPart, results: Results) -> El {
    // A part has the same number and colour in every course, as its chapter does.
    let nth = ModuleMarker::PARTS.iter().position(|id| *id == part.id).unwrap_or(0);
    let number = (part.id != ModuleMarker::PROJECT).then(|| el("i").text(&(nth + 1).to_string()));
    let by_item = Vec::from_iter(part.items.iter().map(|item| tasks_of(*item, results)));
    let rows =
        el("ol").children(part.items.iter().zip(&by_item).map(|(item, tasks)| row(page, *item, *tasks)));
    let tasks = Memo::new(move || Vec::from_iter(by_item.iter().copied().flat_map(Memo::get)));
    let (title, minutes) = (part.title(), part.minutes());
    let length = move || match tasks.with(|tasks| (completed(tasks), tasks.len())) {
        (0, _) => say!("map.minutes", n = minutes),
        (done, all) => say!("map.begun", done, all),
    };
    let summary =
        el("summary").attr_by("aria-label", move || Some([title, &length()].join(", "))).text_by(length);
    let notes = move || {
        let notes = status::explanations(&tasks.get());
        Vec::from_iter(notes.into_iter().map(|says| el("p").class("module-note").text(says)))
    };
    let list = el("details").child(summary).maybe(ways::to_chapter(page, part.id)).child(rows).shows(notes);
    // A phone has no room for several lists, so only the part with the next activity starts open.
    let is_folded = dom::matches(super::super::PHONE)
        && path::of_course(page.read(Model::course)).len() > 1
        && !part.items.contains(&untrack(|| next::after(page.host, None)).item);
    let details = list.clone();
    let toggle = move |_: web_sys::Event| {
        if dom::matches(super::super::PHONE) {
            let _ = details.raw().toggle_attribute("open");
        }
    };
    el("section")
        .attr("data-part", &nth.to_string())
        .child(el("h2").maybe(number).text(" ").text(title).on("click", toggle))
        .maybe(incident_card(page, part))
        .child(if is_folded { list } else { list.attr("open", "") })
}

/// Builds the row of an activity, with the learner's result in its `tasks`.
fn row(page: Page, item: PathItem, tasks: Memo<Vec<ModuleTask>>) -> El {
    let find = |id: &str| page.read(Model::course).find(id).or_else(|| syllabus::find(id));
    let (class, title) = match item {
        PathItem::Lesson(id) if let Some(topic) = find(id) => {
            ("topic is-core", titles::term(topic).to_owned())
        }
        PathItem::Dare(dare) => ("topic is-played", say!("map.dare", n = dare as usize + 1)),
        _ => ("topic is-played", item.title()),
    };
    let label = move || status::label(item, &tasks.get(), next::is_done(page.host, item));
    let link = next::link(page.host, item)
        .class(class)
        .has_by("data-passed", move || status::is_complete(&tasks.get()))
        .child(el("span").class("number"))
        .child(el("b").text(&title))
        .child(el("small").class("state").text_by(label));
    el("li").child(link)
}

/// Builds the list of the course's learning outcomes, if it has any.
fn outcomes(page: Page) -> Option<El> {
    let outcomes = Some(page.read(screen::abilities)).filter(|all| !all.is_empty())?.into_iter();
    let items =
        outcomes.map(|(says, scene, way)| el("li").child(link(page, scene.id, "outcome", &way).text(says)));
    let title = el("h2").text(say!("map.abilities"));
    Some(el("section").class("outcomes").child(title).child(el("ol").children(items)))
}
