//! The course map: the core module, the other lessons by part with durations and progress, a collapsed shelf
//! of extra lessons, and a search.
//!
//! A custom (*listed*) course shows the parts of the module that its marker names, and a tile for each other
//! lesson.

mod module;
mod search;
mod status;

use lightcone_app::hand_in::module::completed;
use lightcone_app::next::PathItem;
use lightcone_app::next::path::{self, PathPart};
use lightcone_app::route::Route;
use lightcone_app::{Model, Way, task_link, tiles, titles};
use lightcone_course::lesson::syllabus::{self, Course, ModuleMarker, PARTS, Part, Recap, Topic};
use lightcone_course::scenes::{self, RunSpec, sandbox};
use lightcone_diagram::{Theme, emblem, icon, svg};
use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::Icon;
use lightcone_words::translate;

use self::module::Results;
use self::search::Search;
use crate::kit::dom;
use crate::kit::el::{El, button, el};
use crate::kit::memo::Memo;
use crate::kit::words::say;
use crate::session::code::exercise;
use crate::session::lesson::ways;
use crate::session::page::Page;
use crate::session::teach::hand_in::module::states;
use crate::session::teach::own_lessons;
use crate::shell::next;

/// The size of a tile's picture, in pixels.
const TILE: (f64, f64) = (128.0, 92.0);

/// The size of a node icon on a lesson's tile, in pixels. A lesson with no illustration of its own shows a
/// limited number of these icons instead.
const ICON: f64 = 72.0;
const MAX_ICONS: usize = 3;

/// Builds the course map.
pub(crate) fn course(page: Page) -> El {
    let course = page.read(Model::course);
    let assigned = path::of_course(course);
    let search = Search::new(course);
    let title = el("h1").attr("tabindex", "-1").text(title(course));
    let head = el("div").class("course-head").child(title.clone()).child(el("p").text(&summary(page)));
    let results = course.is_listed.then(|| states(page));
    let parts = course.parts.iter().enumerate().filter_map(|(nth, it)| match it.id {
        Part::DROPPED if course.is_assignment() => None,
        "" => listed_part(page, nth, it, &assigned, results),
        _ => part(page, nth, it),
    });
    let parts = parts.chain(extra_lessons(page, course));
    let map = el("div")
        .has_by("hidden", move || search.has_query())
        .shows(super::path::heading(page))
        .child(super::points::of_course(page))
        .maybe((!assigned.is_empty()).then(|| module::view(page, &assigned)))
        .maybe(ways::to_all_chapters(page))
        .maybe(ways::of_map(page))
        .child(el("div").class(if course.is_listed { "parts is-listed" } else { "parts" }).children(parts))
        .maybe((!course.is_listed).then(|| extras(page)));
    let (field, results) = search.view();
    let main = el("main")
        .class("course-main")
        .child(head.child(field))
        .child(results)
        .shows_if(move || search.has_query(), move || Vec::from_iter(ways::of_search(page)))
        .child(map);
    dom::start_at(title.raw());
    main
}

/// Returns the title of the course map.
pub(crate) fn title(course: Course) -> &'static str {
    if course.title.is_empty() { say!("map.title") } else { course.title }
}

/// Returns a summary of the course's duration and, for a custom course, of the learner's progress.
fn summary(page: Page) -> String {
    let course = page.read(Model::course);
    if !course.is_listed {
        let minutes: usize = path::module().iter().map(PathPart::minutes).sum();
        return say!("map.module", minutes);
    }
    let summary = length(course);
    match course.topics().filter(|topic| lesson_progress(page, topic).is_done()).count() {
        // An assignment shows points instead, because a completed lesson may not have earned them all.
        done if done == 0 || course.is_assignment() || course.module.is_some() => summary,
        done => format!("{summary} {}", say!("map.progress", done)),
    }
}

/// Returns a sentence with the number of lessons in a custom course and their total duration.
pub(crate) fn length(course: Course) -> String {
    length_of(&course.topics().collect::<Vec<_>>(), &path::of_course(course))
}

/// Returns a sentence with the number of lessons in `topics` and their total duration, including the other
/// activities of the module's `parts`. A Lab task counts as an activity.
pub(crate) fn length_of(topics: &[&Topic], parts: &[PathPart]) -> String {
    // Add up the rounded durations, so that the total matches what the lessons show.
    let minutes: usize = topics.iter().map(|topic| syllabus::minutes([*topic])).sum();
    let others = parts.iter().flat_map(PathPart::other_activities);
    let others = Vec::from_iter(others.map(path::minutes));
    let minutes = minutes + others.iter().sum::<usize>();
    let tasks = topics.iter().filter(|topic| task_link::is_task(topic.id)).count();
    match (topics.len() - tasks, others.len() + tasks) {
        (1, 0) => say!("map.one-listed", minutes),
        (all, 0) => say!("map.listed", all, minutes),
        (0, 1) => say!("map.one-activity", minutes),
        (0, others) => say!("map.activities", others, minutes),
        (1, 1) => say!("map.one-of-each", minutes),
        (all, 1) => say!("map.one-other", all, minutes),
        (1, others) => say!("map.one-marked", others, minutes),
        (all, others) => say!("map.marked", all, others, minutes),
    }
}

fn lesson_progress(page: Page, topic: &Topic) -> Way {
    page.read(|model| model.guide().progress.counted_way(topic.id))
}

fn link(page: Page, id: &'static str, class: &str, way: &Way) -> El {
    let link = next::link(page.host, PathItem::Lesson(id)).class(class);
    if way.is_passed() { link.attr("data-passed", "") } else { link }
}

/// Builds a lesson's status label: its duration, or the learner's progress once it is started. It counts the tasks in
/// `results` if they include the lesson, and otherwise the steps before the summary.
fn state(page: Page, topic: &Topic, way: Way, results: Option<Results>) -> El {
    let minutes = syllabus::minutes([topic]);
    let steps = page.read(|model| model.guide().progress.count_without_summary(topic.id));
    let tasks = results.map(|results| module::tasks_of(PathItem::Lesson(topic.id), results));
    el("small").class("state").text_by(move || {
        let tasks = tasks.map(Memo::get).unwrap_or_default();
        let (done, all) = if tasks.is_empty() { steps } else { (completed(&tasks), tasks.len()) };
        match (way.is_passed(), !way.missed.is_empty() && way.done.len() + way.missed.len() >= way.steps) {
            (true, _) => format!("✓ {}", say!("map.done")),
            (false, true) => say!("map.missed", n = way.missed.len()),
            (false, false) if way.done.is_empty() => say!("map.minutes", n = minutes),
            (false, false) => say!("map.begun", done, all),
        }
    })
}

/// Builds a lesson's tile, with its number, picture, title, subtitle and progress.
fn tile(page: Page, nth: usize, topic: &Topic, results: Option<Results>) -> El {
    let way = lesson_progress(page, topic);
    let picture = match topic.emblem() {
        Some((icon, mut widget)) => {
            if let lightcone_engine::sim::Widget::Keys(keys) = &mut widget {
                keys.iter_mut().flatten().for_each(|key| key.text = translate(&key.text).to_owned());
            }
            svg::write(&emblem(icon, &widget, TILE), Theme::Page)
        }
        None if let Some(drawing) = tiles::picture(topic.id, TILE) => svg::write(&drawing, Theme::Page),
        None => {
            nodes(page, topic.id).into_iter().map(|it| svg::write(&icon(it, ICON), Theme::Page)).collect()
        }
    };
    let tile = link(page, topic.id, "tile", &way);
    let (done, all) = page.read(|model| model.guide().progress.count_without_summary(topic.id));
    dom::set_style(tile.raw(), "--done", &(done as f64 / all.max(1) as f64).to_string());
    tile.child(el("span").class("number").text(&nth.to_string()))
        .child(el("span").class("emblem").attr("aria-hidden", "true").html(&picture))
        .child(el("b").text(titles::term(topic)))
        .child(el("small").text(&tiles::subtitle(topic)))
        .child(state(page, topic, way, results))
}

/// Returns the icons of the first nodes in a lesson's scene. A sandbox program's nodes are shown as servers.
fn nodes(page: Page, id: &str) -> Vec<Icon> {
    let named = page.read(Model::course).outline(id).and_then(|outline| scenes::find(&outline.scene));
    match scenes::find(id).or(named).filter(|scene| scene.id != sandbox::SCENE.id) {
        Some(scene) => {
            RunSpec::of(scene).start().cards(TrueTime(0)).iter().take(MAX_ICONS).map(|it| it.icon).collect()
        }
        None => vec![Icon::Server; MAX_ICONS],
    }
}

/// Builds the section for one part of a custom course, with a tile for each lesson that is not in the
/// `assigned` parts of the module. Returns `None` if there is no such lesson.
fn listed_part(
    page: Page,
    nth: usize,
    part: &Part,
    assigned: &[PathPart],
    results: Option<Results>,
) -> Option<El> {
    let course = page.read(Model::course);
    let has_tile = |topic: &&Topic| assigned.iter().flat_map(PathPart::lessons).all(|id| id != topic.id);
    let numbered = |topic: &Topic| {
        let index = course.topics().filter(has_tile).position(|it| it.id == topic.id)?;
        Some(el("li").child(tile(page, index + 1, topic, results)))
    };
    let tiles = Vec::from_iter(part.topics.iter().filter_map(numbered));
    let title = if tiles.len() == part.topics.len() { titles::part(part) } else { say!("maker.added") };
    (!tiles.is_empty()).then(|| {
        el("section")
            .attr("data-part", &(nth % PARTS.len()).to_string())
            .child(el("h2").text(title))
            .child(el("ol").class("lesson-tiles").children(tiles))
    })
}

fn row(page: Page, topic: &Topic) -> El {
    let way = lesson_progress(page, topic);
    let link = link(page, topic.id, if topic.is_core { "topic is-core" } else { "topic" }, &way)
        .child(el("span").class("number"))
        .child(el("b").text(titles::term(topic)))
        .child(el("small").text(&tiles::subtitle(topic)))
        .child(state(page, topic, way, None));
    el("li").child(link)
}

/// Builds the collapsed list of extra lessons on the course map. Returns `None` if the course has
/// none.
fn extra_lessons(page: Page, course: Course) -> Option<El> {
    let rows: Vec<El> =
        course.topics().filter(|topic| topic.is_shelved()).map(|topic| row(page, topic)).collect();
    let says = el("small").text(say!("map.shelf-says"));
    let title = el("summary").child(el("b").text(say!("map.shelf"))).text(" ").child(says);
    (!rows.is_empty()).then(|| el("details").class("shelf").child(title).child(el("ul").children(rows)))
}

/// Builds the course map's section for one part of the course. It omits the lessons that are listed
/// elsewhere, on the main learning path or among the extra lessons. Returns `None` if none remain.
fn part(page: Page, nth: usize, part: &Part) -> Option<El> {
    let with_remove = |topic: &Topic| {
        let id = topic.id;
        let remove = (part.id == Part::DROPPED).then(|| {
            let remove = button("link", move || own_lessons::remove(page, id)).text(say!("own.remove"));
            remove.attr("aria-label", &say!("own.remove-this", title = topic.term))
        });
        row(page, topic).maybe(remove)
    };
    let is_above = |topic: &Topic| part.id != Part::DROPPED && topic.is_on_path();
    let shown = part.topics.iter().filter(|topic| !topic.is_shelved() && !is_above(topic));
    let rows: Vec<El> = shown.map(with_remove).collect();
    // Only the built-in parts have a recap.
    let recap = Recap::all().find(|recap| recap.id() == part.id);
    let title = el("h2").text(match part.id {
        "networks" => say!("map.more-networks"),
        "time" => say!("map.more-time"),
        "agreement" => say!("map.more-agreement"),
        _ => titles::part(part),
    });
    let section = el("section").attr("data-part", &(nth % PARTS.len()).to_string()).child(title);
    let section = if part.id == Part::DROPPED { section.class("is-dropped") } else { section };
    let recap = recap.map(|recap| {
        el("a")
            .class("to-recap")
            .attr("href", &Route::Course(Some(recap)).to_fragment())
            .text(&PathItem::Recap(recap).title())
    });
    (!rows.is_empty()).then(|| section.child(el("ul").children(rows)).maybe(recap))
}

/// Builds the course map's links to activities outside the lessons: the cluster for free experimentation, and
/// the Rust exercises that are not in the project.
fn extras(page: Page) -> El {
    let exercise = |(id, title): (&'static str, &'static str)| {
        let open = move |event: web_sys::MouseEvent| {
            if !event.ctrl_key() && !event.meta_key() && !event.shift_key() {
                event.prevent_default();
                exercise::open(page, id);
            }
        };
        let link = el("a")
            .class("topic")
            .attr("href", &Route::Exercise(id.to_owned(), None).to_fragment())
            .on("click", open);
        let name = el("b").text_by(move || exercise::marked(page, id, title));
        el("li").child(link.child(el("span").class("number")).child(name))
    };
    let section = |title: &str| el("section").child(el("h2").text(title));
    let cluster = el("a")
        .class("topic")
        .attr("href", &format!("#{}", lightcone_app::CLUSTER))
        .child(el("span").class("number"))
        .child(el("b").text(say!("cluster.title")))
        .child(el("small").text(say!("cluster.effect")));
    let optional = lightcone_exercises::TITLES
        .into_iter()
        .filter(|(id, _)| !ModuleMarker::whole(ModuleMarker::CURRENT_EDITION).has_exercise(id));
    let exercises = el("ul").children(optional.map(exercise));
    el("div")
        .class("course-extras")
        .child(section(say!("map.free")).child(el("ul").child(el("li").child(cluster))))
        .child(section(say!("write.open")).child(el("p").text(say!("map.exercises"))).child(exercises))
}
