//! The *Make a course* panel. It is the custom element `course-maker`, which is defined in `www/maker.js` and
//! loaded on first use.
//!
//! That script documents the element's attributes, children and events. This side stores the draft course and
//! supplies the texts.

use std::rc::Rc;

use lightcone_app::hand_in::points::Tasks;
use lightcone_app::hand_in::{HandIn, derived_lessons, module, problem_set_copies};
use lightcone_app::next::PathItem;
use lightcone_app::next::path::{self, PathPart};
use lightcone_app::storage_keys::MADE_COURSE;
use lightcone_app::{Model, task_link};
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{self, Course, ModuleMarker, Part, Topic};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::kit::el::{El, el};
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::versions::SavedText;
use crate::kit::words::{self, say};
use crate::kit::{dom, storage, texts};
use crate::session::page::Page;
use crate::session::teach::hand_in::tasks;
use crate::shell::library::{self, dropped};

/// The path of the course maker's script, relative to the page.
const SCRIPT: &str = "maker.js";

/// The keys of the UI strings that the course maker's script displays.
const WORDS: [&str; 40] = [
    "maker.title",
    "maker.title-hint",
    "maker.empty",
    "maker.needs-lesson",
    "maker.added",
    "maker.module-order",
    "maker.lessons-only",
    "maker.up",
    "maker.down",
    "maker.remove",
    "maker.missing",
    "maker.set",
    "maker.set-of",
    "maker.set-says",
    "maker.link",
    "maker.link-says",
    "maker.link-own",
    "maker.link-file",
    "maker.link-open",
    "maker.link-copied",
    "maker.link-local",
    "maker.html",
    "maker.html-says",
    "maker.html-absent",
    "maker.scorm",
    "maker.scorm-says",
    "maker.scoring",
    "maker.weighted",
    "maker.weight-tasks",
    "maker.weight-first",
    "maker.weight-exercises",
    "maker.bad-weights",
    "maker.zip",
    "maker.zip-says",
    "maker.packing",
    "maker.saved",
    "maker.failed",
    "maker.no-file",
    "maker.save-list",
    "maker.clear",
];

/// Returns the built-in lesson with this `id`. A course can repeat a problem set under a new id, and such an
/// id resolves to the original set.
fn built_in(id: &str) -> Option<&'static Topic> {
    syllabus::find(id).or_else(|| Some(problem_set_copies::origin(id)?.0))
}

/// Returns the lessons that are not built in or that replace a built-in one: first those in the site's list,
/// then those dropped on the page.
pub(super) fn own_topics(course: Course) -> Vec<&'static Topic> {
    let is_own = |part: &Part, topic: &Topic| {
        let is_replaced = syllabus::find(topic.id).is_some() && storage::site::has_file(topic.id);
        let is_hosted = is_replaced || !derived_lessons::is_built_in(topic.id);
        part.id == Part::DROPPED || is_hosted && dropped::text(topic.id).is_none()
    };
    course.parts.iter().flat_map(|part| part.topics.iter().filter(move |topic| is_own(part, topic))).collect()
}

/// Returns a sentence that names the activities of a part that are not lessons, or an empty string.
fn extras(part: &PathPart) -> String {
    let name = |item: PathItem| match item {
        PathItem::Dare(_) => say!("maker.warm-up").to_owned(),
        _ => item.title(),
    };
    let mut names = Vec::from_iter(part.other_activities().map(name));
    names.dedup();
    if names.is_empty() { String::new() } else { say!("maker.includes", names = names.join(" · ")) }
}

/// Describes every edition of the module, for the attribute `data-module`.
fn module_json() -> String {
    let row = |part: &PathPart| {
        let mut row = vec![part.id.to_owned(), part.title().to_owned(), extras(part)];
        row.extend(part.lessons().map(str::to_owned));
        row
    };
    let rows =
        |edition| Vec::from_iter(path::assigned(ModuleMarker::whole(edition), &|_| true).iter().map(row));
    serde_json::to_string(&Vec::from_iter((1..=ModuleMarker::CURRENT_EDITION).map(rows))).unwrap_or_default()
}

/// Builds the course maker panel, with `chooser` for the teacher's own files. It becomes active once
/// [`start`] has added it to the page.
pub(super) fn panel(page: Page, chooser: El) -> El {
    let course = page.read(Model::course);
    let saved = SavedText::new(MADE_COURSE.clone());
    let first = syllabus::List::parse(&saved.load().unwrap_or_default());
    let (own, draft) = (own_topics(course), RwSignal::new(first));
    let own_points = RwSignal::new(Vec::<(&str, usize)>::new());
    for id in own.iter().map(|topic| topic.id) {
        spawn_local(async move {
            let points = tasks::load(id).await.map(|tasks| (id, tasks.max_points()));
            // The panel may be gone by now.
            let _ = own_points.try_update(|all| all.extend(points));
        });
    }
    let summary = move || {
        let find = |id| own.iter().copied().find(|topic| topic.id == id).or_else(|| built_in(id));
        let ids = draft.with(|list| Vec::from_iter(list.entries.iter().map(|entry| entry.id)));
        let generated = |id: &&'static str| match SinglePuzzle::find(id) {
            Some(single) => Some(single.topic("")),
            None => task_link::is_task(id).then(|| Topic::of_task(id, "")),
        };
        let singles = Vec::from_iter(ids.iter().filter_map(generated));
        let single = |id: &str| singles.iter().find(|topic| topic.id == id);
        let topics: Vec<&Topic> = ids.into_iter().filter_map(|id| find(id).or_else(|| single(id))).collect();
        if topics.is_empty() {
            return String::new();
        }
        let points = |topic: &&Topic| {
            let own =
                own_points.with(|all| all.iter().find(|(id, _)| *id == topic.id).map(|(_, points)| *points));
            own.or_else(|| Tasks::built_in_points(topic.id))
                .or_else(|| Some(SinglePuzzle::find(topic.id)?.rounds().len()))
                .or_else(|| task_link::is_task(topic.id).then_some(1))
        };
        let marker = draft.with(|list| list.module);
        let parts = marker.map_or_else(Vec::new, |marker| {
            path::assigned(marker, &|id| topics.iter().any(|it| it.id == id))
        });
        let mut sentences = vec![crate::session::lesson::guided::course::length_of(&topics, &parts)];
        let is_in_module = |topic: &&Topic| parts.iter().flat_map(PathPart::lessons).any(|id| id == topic.id);
        let (in_module, added): (Vec<&Topic>, Vec<&Topic>) = topics.iter().copied().partition(is_in_module);
        let total = |topics: &[&Topic]| topics.iter().map(points).sum::<Option<usize>>();
        if parts.is_empty() {
            sentences.extend(total(&added).map(|n| say!("maker.points", n)));
        } else {
            let others = parts.iter().flat_map(PathPart::other_activities);
            let others: usize =
                others.map(|item| module::tasks(item, &HandIn::default(), &[], false).len()).sum();
            sentences.extend(total(&in_module).map(|n| say!("maker.tasks", n = n + others)));
            let has_project = marker.is_some_and(|it| it.exercises().next().is_some());
            sentences.extend(has_project.then(|| say!("maker.with-project").to_owned()));
            sentences.extend(total(&added).filter(|n| *n > 0).map(|n| say!("maker.added-points", n)));
        }
        sentences.extend((!course.is_assignment()).then(|| say!("maker.graded").to_owned()));
        sentences.join(" ")
    };
    let panel = el("course-maker")
        .attr("data-words", &WORDS.map(|name| [name, words::text(name)].join(": ")).join("\n"))
        .attr("data-module", &module_json())
        .attr("data-list", &draft.with_untracked(syllabus::List::write));
    let element = panel.raw().clone();
    let store = move |_: Event| {
        let text = element.get_attribute("data-list").unwrap_or_default();
        saved.save(&text);
        draft.set(syllabus::List::parse(&text));
    };
    let element = panel.raw().clone();
    let show = move |text: String| {
        draft.set(syllabus::List::parse(&text));
        let _ = element.set_attribute("data-list", &text);
        let _ = Event::new("replaced").and_then(|event| element.dispatch_event(&event));
    };
    let guard = |action: Replacement<'static>| {
        move |event: Event| {
            if !permit(action) {
                event.prevent_default();
            }
        }
    };
    panel
        .on("listed", store)
        .on("replace-course", guard(Replacement::ReplaceCourse))
        .on("clear-course", guard(Replacement::ClearCourse))
        .on("keep-only-lessons", guard(Replacement::KeepOnlyLessons))
        .shows(saved.view(Rc::new(show)))
        .child(el("label").class("maker-own").child(el("span").text(say!("maker.own"))).child(chooser))
        .child(el("p").class("maker-length").text_by(summary))
}

/// Loads the course's custom lessons into `panel`, and appends it to `section`, which holds the lessons'
/// checkboxes.
pub(super) async fn start(course: Course, mut panel: El, section: El) {
    for topic in own_topics(course) {
        let text = library::text(topic.id).await.ok();
        panel = panel
            .maybe(text.map(|text| el("data").attrs(&[("value", topic.id), ("hidden", "")]).text(&text)));
    }
    if panel.raw().matches(":defined") != Ok(true) {
        let script = el("script").attr("src", &format!("{SCRIPT}{}", texts::build_query()));
        let element = panel.raw().clone();
        dom::listen(script.raw(), "error", move |_: Event| {
            element.set_text_content(Some(say!("maker.absent")));
        });
        panel = panel.child(script);
    }
    let _ = section.child(panel);
}
