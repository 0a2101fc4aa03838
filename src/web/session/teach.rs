//! The page for teachers: *Make a course* with the lessons by topic and chapter, a file picker, and links to
//! the manual.

pub(crate) mod assigned_puzzles;
pub(crate) mod exam;
pub(crate) mod hand_in;
pub(crate) mod lms;
mod maker;
mod manual;
mod open_report;
pub(crate) mod own_lessons;
mod paper;

use lightcone_app::hand_in::derived_lessons::round_name;
use lightcone_app::next::path;
use lightcone_app::planning::{self, Row};
use lightcone_app::route::{Form, Route, TeachRoute};
use lightcone_app::{Model, task_link, tiles, titles};
use lightcone_course::lesson::syllabus::single_puzzles::SinglePuzzle;
use lightcone_course::lesson::syllabus::{self, Course, Topic};
use lightcone_course::lesson::{FIRST_STEP, Outline, id_of};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;

use crate::kit::el::{El, button, el};
use crate::kit::replacing::{Replacement, permit};
use crate::kit::words::say;
use crate::kit::{dom, texts};
use crate::session::browser::drops;
use crate::session::page::Page;
use crate::shell::library::{self, dropped, made};

/// Returns the document title for a teacher page. Browsers suggest it as the file name when printing to PDF.
pub(crate) fn title(teaching: &TeachRoute) -> String {
    match teaching {
        TeachRoute::Plan => say!("teach.title").to_owned(),
        TeachRoute::Exams => say!("room.title").to_owned(),
        TeachRoute::Exam(_, print) => exam::name(*print).to_owned(),
        TeachRoute::Guide(..) => say!("guide.list").to_owned(),
        TeachRoute::Paper(id, print) => {
            let lesson = syllabus::find(id).map_or(id.as_str(), |topic| titles::term(topic));
            say!("paper.title", print = paper::name(*print), lesson)
        }
    }
}

/// Builds the main content of the teacher page for the given route.
pub(crate) fn shown(page: Page, teaching: TeachRoute) -> El {
    let title = el("h1").attr("tabindex", "-1");
    let main = match teaching {
        TeachRoute::Plan => plan(page, title.clone()),
        TeachRoute::Exams => exam::view(page, title.clone()),
        TeachRoute::Exam(number, print) => exam::sheets::view(number, print, title.clone()),
        TeachRoute::Guide(name, section) => manual::guide(name, section, title.clone()),
        TeachRoute::Paper(id, print) => paper::paper(page.read(Model::course), id, print, title.clone()),
    };
    dom::start_at(title.raw());
    main
}

fn plan(page: Page, title: El) -> El {
    let course = page.read(Model::course);
    let (table, pointers) = (el("div").text(say!("lesson.loading")), el("div").class("teach-pointers"));
    let own = maker::own_topics(course).into_iter().map(|topic| own_lesson(page, topic));
    let further = [say!("teach.problems"), say!("teach.puzzles"), say!("teach.tasks"), say!("ladder.title")];
    let tasks = el("ul");
    let headings = further.map(|name| el("h3").attr("tabindex", "-1").text(name));
    let jumps = el("p")
        .class("maker-jumps")
        .text(say!("teach.further"))
        .children(further.into_iter().zip(&headings).map(|(name, heading)| jump(heading).text(name)));
    let [problems_heading, puzzles_heading, tasks_heading, challenges_heading] = headings;
    let lessons = el("div")
        .class("maker-lessons")
        .child(ready_courses())
        .child(jumps)
        .children(group(say!("teach.own"), own.collect()))
        .child(el("h3").text(say!("teach.topics")))
        .child(el("p").text(say!("teach.book")))
        .child(table.clone())
        .children(group(say!("teach.ending"), vec![lesson(course, &syllabus::ENDING)]))
        .child(problems_heading)
        .child(el("p").text(say!("teach.problems-says")))
        .child(
            el("ul")
                .class("problem-sets")
                .children(syllabus::problem_sets::all().map(|topic| lesson(course, topic))),
        )
        .child(puzzles_heading)
        .child(el("p").text(say!("teach.puzzles-says")))
        .child(el("ul").children(syllabus::puzzle_sets::ALL.iter().flat_map(|set| puzzles(course, set))))
        .child(tasks_heading)
        .child(el("p").text(say!("teach.tasks-says")))
        .child(tasks.clone())
        .child(challenges_heading)
        .child(el("ul").children(syllabus::challenges().map(|topic| lesson(course, topic))));
    let maker = el("section").class("maker").child(el("h2").text(say!("maker.heading"))).child(lessons);
    let panel = maker::panel(page, file_input(page));
    let (own_maker, own_pointers) = (maker.clone(), pointers.clone());
    spawn_local(async move {
        let topics = texts::fetch("topics.txt").await;
        let table = table.html("");
        let _ = match topics {
            Ok(text) => table.child(topics_table(course, &text)),
            Err(why) => table.text(&say!("lesson.failed", why)),
        };
        let _ = tasks.children(task_rows(course).await);
        maker::start(course, panel, own_maker).await;
        let _ = match texts::fetch("teach.md").await {
            Ok(markdown) => own_pointers.html(&texts::html(&markdown).replace("h3>", "h2>")),
            Err(why) => own_pointers.text(&say!("lesson.failed", why)),
        };
    });
    let head = el("div").class("course-head").child(title.text(say!("teach.title")));
    let aside = el("div").class("teach-aside").child(chooser(page)).child(manual::list()).child(pointers);
    el("main")
        .class("course-main teach")
        .child(head.child(el("p").text(say!("teach.pitch"))))
        .child(lecture_hall())
        .child(exam::invitation())
        .child(maker)
        .child(aside)
}

/// Builds the introduction to lecture mode, with links to an example and to the guide on embedding.
fn lecture_hall() -> El {
    let link = |to: Route, name| el("a").attr("href", &to.to_fragment()).text(name);
    let example = link(Route::step("thruster", "retry", Form::Lecture), say!("teach.try-lecture"));
    let guide = Route::Teach(TeachRoute::Guide("embedding".to_owned(), String::new()));
    el("section")
        .class("teach-hall")
        .child(el("h2").text(say!("teach.hall")))
        .child(el("p").text(say!("teach.hall-says")))
        .child(el("p").children([example, link(guide, say!("teach.embed"))]))
}

/// Builds the buttons that load a ready-made course as the teacher's draft: the whole core course, or one of
/// its parts. The course maker's JavaScript handles their clicks.
fn ready_courses() -> El {
    let offer = |(title, list): (String, String)| el("button").attr("data-course", &list).text(&title);
    el("div")
        .class("maker-ready")
        .child(el("h3").text(say!("teach.ready")))
        .child(el("p").text(say!("teach.ready-says")))
        .children(path::ready_courses().into_iter().map(offer))
}

/// Builds a button that scrolls the lesson list, rather than the page, to `heading`.
fn jump(heading: &El) -> El {
    let heading = heading.cast::<HtmlElement>();
    button("link", move || {
        let Some(heading) = &heading else { return };
        heading.parent_element().inspect(|list| list.set_scroll_top(heading.offset_top()));
        dom::focus_in_place(heading);
    })
}

/// Builds a heading followed by a list of `rows`, or nothing if there are no rows.
fn group(heading: &str, rows: Vec<El>) -> Vec<El> {
    if rows.is_empty() { rows } else { vec![el("h3").text(heading), el("ul").children(rows)] }
}

/// Builds a list row for a puzzle set, followed by one for each of its puzzles.
fn puzzles(course: Course, set: &Topic) -> Vec<El> {
    let row = |single: SinglePuzzle| {
        let level = |level: SinglePuzzle| {
            let minutes = say!("map.minutes", n = syllabus::minutes([&level.topic("")]));
            el("option")
                .attrs(&[("value", level.id()), ("data-minutes", &minutes)])
                .text(round_name(level.last))
        };
        let title = tiles::puzzle_title(single);
        let levels = el("select")
            .attr("aria-label", &say!("teach.how-far", lesson = title))
            .children(single.levels().map(level));
        lesson_with(course, &single.topic(title), (single.levels().count() > 1).then_some(levels))
            .class("single-puzzle")
    };
    let singles = SinglePuzzle::all().filter(|single| single.set == set).map(row);
    [lesson(course, set).class("puzzle-set")].into_iter().chain(singles).collect()
}

/// Builds a list row for each of the teacher's own tasks, for each in `course`, and for each built-in task.
async fn task_rows(course: Course) -> Vec<El> {
    let own = Vec::from_iter(made::tasks().iter().map(|id| id_of(id)));
    let mut ids = own.clone();
    ids.extend(course.topics().map(|topic| topic.id));
    ids.retain(|id| task_link::is_task(id) && !task_link::BUILT_IN.contains(id));
    ids.extend(task_link::BUILT_IN);
    let mut rows = Vec::new();
    for (_, id) in ids.iter().enumerate().filter(|(place, id)| !ids[..*place].contains(id)) {
        let Ok(text) = library::text(id).await else { continue };
        let title = &*Outline::of(&text).title.leak();
        let row = checkbox_row(&Topic::of_task(id, title), None).attr("data-note", &made::task_note(id));
        let row = row.attr("data-text", &library::task_texts::find(id).await.unwrap_or_default());
        let remove = own.contains(id).then(|| remove_task(id, title, &row));
        rows.push(row.maybe(remove));
    }
    rows
}

/// Builds the button that removes a teacher's own task from the draft and from the list, in which it has `row`.
fn remove_task(id: &'static str, title: &'static str, row: &El) -> El {
    let row = row.raw().clone();
    let remove = move || {
        if !permit(Replacement::RemoveTask(title)) {
            return;
        }
        // The course maker follows the checkbox.
        if let Ok(Some(tick)) = row.query_selector("input:checked") {
            tick.unchecked_ref::<HtmlElement>().click();
        }
        made::forget_task(id);
        row.remove();
    };
    button("link", remove).attr("aria-label", &say!("own.remove-this", title)).text(say!("own.remove"))
}

/// Builds the row for a lesson that is not built in, with a remove button if its file was dropped on the
/// page.
fn own_lesson(page: Page, topic: &'static Topic) -> El {
    let remove = dropped::text(topic.id).map(|_| {
        let remove = button("link", move || own_lessons::remove(page, topic.id)).text(say!("own.remove"));
        remove.attr("aria-label", &say!("own.remove-this", title = topic.term))
    });
    lesson(page.read(Model::course), topic).maybe(remove)
}

fn topics_table(course: Course, text: &str) -> El {
    let headings = [say!("teach.topic"), say!("teach.lessons")];
    let head = el("tr").children(headings.map(|name| el("th").attr("scope", "col").text(name)));
    let body = el("tbody").children(planning::rows(text).map(|topic| row(course, &topic)));
    el("table").child(el("thead").child(head)).child(body)
}

fn row(course: Course, row: &Row<'_>) -> El {
    let first = (!row.first_edition.is_empty()).then(|| say!("teach.first-edition", n = row.first_edition));
    let minutes = say!("map.minutes", n = row.minutes());
    let notes = [row.chapter, &first.unwrap_or_default(), &minutes].map(|note| el("small").text(note));
    el("tr")
        .child(el("th").attr("scope", "row").child(el("b").text(row.topic)).children(notes))
        .child(el("td").child(el("ul").children(row.lessons.iter().map(|topic| lesson(course, topic)))))
}

/// Builds a lesson's row: a checkbox, and links to the lesson, lecture mode, the worksheet and the answer
/// key.
fn lesson(course: Course, topic: &Topic) -> El {
    lesson_with(course, topic, None)
}

/// Builds a lesson's row, with an optional `choice` control between its checkbox and its links.
fn lesson_with(course: Course, topic: &Topic, choice: Option<El>) -> El {
    let print =
        |print| link(topic, paper::name(print), &Route::Teach(TeachRoute::Paper(topic.id.to_owned(), print)));
    checkbox_row(topic, choice)
        .child(link(topic, say!("teach.lecture"), &Route::step(topic.id, FIRST_STEP, Form::Lecture)))
        .children(paper::prints(course, topic.id).iter().copied().map(print))
}

/// Builds a row with a lesson's checkbox, an optional `choice` control, and a link to the lesson.
fn checkbox_row(topic: &Topic, choice: Option<El>) -> El {
    let (id, title) = (topic.id, titles::term(topic));
    let minutes = say!("map.minutes", n = syllabus::minutes([topic]));
    let tick = el("input").attrs(&[("type", "checkbox"), ("value", id), ("data-term", title)]);
    let name = el("span").text(title).text(" ").child(el("small").text(&minutes));
    el("li")
        .class(if topic.is_core { "is-core" } else { "" })
        .child(el("label").child(tick).child(name))
        .maybe(choice)
        .child(link(topic, say!("teach.open"), &Route::step(id, FIRST_STEP, Form::Guided)))
}

/// Builds a link in a lesson's row.
fn link(topic: &Topic, what: &str, to: &Route) -> El {
    let label = say!("teach.link", what, lesson = titles::term(topic));
    el("a").attrs(&[("href", &to.to_fragment()), ("aria-label", &label)]).text(what)
}

fn chooser(page: Page) -> El {
    el("section")
        .child(el("h2").text(say!("teach.files")))
        .child(el("p").text(say!("teach.files-says")))
        .child(file_input(page).attr("aria-label", say!("teach.choose")))
        .child(crate::session::dialogs::hand_in::folder_chooser(page))
}

/// Builds a file picker whose files are handled as if they had been dropped on the page.
fn file_input(page: Page) -> El {
    crate::shell::drops::file_input(move |files| drops::open(page, files)).attr("multiple", "")
}
