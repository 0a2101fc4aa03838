//! Lints and opens the lesson files and course lists that are dropped on the page, and keeps the session's
//! course up to date.

use lightcone_app::hand_in::courses::Scope;
use lightcone_app::route::{Route, TeachRoute};
use lightcone_app::{Model, lesson_file, site, titles};
use lightcone_course::lesson::syllabus::{self, Course, List};
use lightcone_course::lesson::{Outline, Problem, Report};
use lightcone_course::scenes;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

use super::open_report;
use crate::kit::interpreter::admitting;
use crate::kit::prelude::*;
use crate::kit::replacing::{Replacement, permit};
use crate::kit::storage;
use crate::kit::words::say;
use crate::session::browser::drops;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::session::page::browser_notice::BrowserNotice;
use crate::shell::library::dropped;
use crate::shell::library::lent::{self, Lent};
use crate::shell::library::{self, made};
use crate::shell::{address, navigation};

/// A dropped lesson file or course list.
pub(crate) struct OwnFile {
    name: String,
    report: Report,
    content: Content,
}

enum Content {
    Unusable,
    List(List),
    /// A lesson's id and source.
    Lesson(&'static str, String),
}

/// Reads and lints lesson files and course lists.
pub(crate) async fn read(files: &[File]) -> Vec<OwnFile> {
    let mut all = Vec::new();
    for file in files {
        let (report, content) = lint(file).await;
        all.push(OwnFile { name: file.name(), report, content });
    }
    all
}

async fn lint(file: &File) -> (Report, Content) {
    let name = file.name();
    let mut report = Report::new(&name);
    let text = match drops::text(file).await {
        Ok(text) => text,
        Err(why) => {
            report.add(Problem::error(0, why));
            return (report, Content::Unusable);
        }
    };
    if made::is_file_name(&name) {
        let mut list = List::parse(&text);
        let is_empty = list.entries.is_empty();
        if is_empty {
            report.add(Problem::error(0, say!("own.empty-list").to_owned()));
        }
        list.problems.drain(..).for_each(|problem| report.add(problem));
        return (report, if is_empty { Content::Unusable } else { Content::List(list) });
    }
    let figures = library::figures(&text).await;
    match admitting(|| lesson_file::lint_with(&name, &text, &figures)).await {
        Ok((report, Some(lesson))) => (report, Content::Lesson(lesson.id, text.clone())),
        Ok((report, None)) => (report, Content::Unusable),
        Err(why) => {
            report.add(Problem::error(0, why));
            (report, Content::Unusable)
        }
    }
}

/// Returns the usable `files` for the grading report of the hand-ins that were dropped with them.
pub(crate) fn for_report(files: &[OwnFile]) -> Lent {
    let mut lent = Lent::default();
    for file in files {
        match &file.content {
            Content::Unusable => {}
            Content::List(list) => lent.list = Some(list.clone()),
            Content::Lesson(id, text) => lent.lessons.push((*id, text.clone())),
        }
    }
    lent
}

/// Shows why any of `files` could not be used for grading.
pub(crate) fn show_unusable(page: Page, files: Vec<OwnFile>) {
    let is_unusable =
        |file: &OwnFile| !matches!(file.content, Content::Lesson(..)) && file.report.has_errors();
    page.reports.set(files.into_iter().filter(is_unusable).map(|file| (file.report, None)).collect());
}

/// Stores the usable `files`. A course list goes into the *Make a course* panel, as does any lesson dropped on the
/// *Teach* page. The teacher is asked before their own work is replaced. A single lesson dropped elsewhere is
/// opened immediately. Files that are dropped on a grading report serve only that report.
pub(crate) async fn take(page: Page, files: Vec<OwnFile>) {
    if open_report::add(page, for_report(&files)) {
        return show_unusable(page, files);
    }
    let has_list = files.iter().any(|file| made::is_file_name(&file.name));
    let is_for_maker = has_list || is_on_teach();
    let (mut all, mut notices) = (Vec::new(), Vec::new());
    for OwnFile { name, report, content } in files {
        match content {
            Content::Unusable => all.push((report, None)),
            Content::List(list) if may_replace_draft(&list) => {
                made::store(&list.write());
                all.push((report, None));
            }
            Content::List(_) => notices.push(say!("own.draft-kept", file = name)),
            Content::Lesson(id, text) => {
                if let Some(title) = replaced_title(id, &text).await {
                    let is_built_in =
                        site::is_built_in(id) && !storage::site::owns(id) && dropped::latest(id).is_none();
                    let action = match is_built_in {
                        true => Replacement::ReplaceBuiltInLesson { file: &name, title: &title },
                        false => Replacement::ReplaceLesson { file: &name, title: &title },
                    };
                    if (is_for_maker || !is_built_in) && !permit(action) {
                        notices.push(say!("own.not-added", file = name, title));
                        continue;
                    }
                    if is_built_in {
                        notices.push(say!("own.replaces", file = name, title));
                    }
                }
                dropped::keep(id, text);
                reload(page, id);
                all.push((report, Some(id)));
            }
        }
    }
    if is_for_maker {
        let sound = all.iter().filter(|(report, _)| !has_list && !report.has_errors());
        sound.filter_map(|(_, id)| *id).for_each(made::add);
        // Update the course first, or the page would be shown without the new lessons.
        let course = library::course().await;
        page.change(|model| model.set_course(course));
        navigation::open(page.host, Route::Teach(TeachRoute::Plan));
        if let [(report, Some(_))] = &all[..]
            && report.problems.is_empty()
        {
            notices.insert(0, format!("{}.", report.summary()));
        }
        all.retain(|(report, _)| !report.problems.is_empty());
    } else {
        update_course(page);
        if let [(report, Some(id))] = &all[..] {
            open(page, id);
            if report.problems.is_empty() {
                let kept = if untrack(storage::is_full) { "" } else { say!("own.kept") };
                notices.insert(0, format!("{}. {kept}", report.summary()));
                all.clear();
            }
        }
    }
    page.remarks.update(|remarks| {
        remarks.retain(|remark| !matches!(remark, BrowserNotice::Dropped(_)));
        if !notices.is_empty() {
            remarks.push(BrowserNotice::Dropped(notices.join(" ")));
        }
    });
    page.reports.set(all);
}

/// Returns whether `list` may become the draft course. Asks the teacher if that would discard their work.
fn may_replace_draft(list: &List) -> bool {
    let draft = made::draft();
    let is_blank = draft.entries.is_empty() && draft.title.is_empty();
    is_blank || draft.write() == list.write() || permit(Replacement::ReplaceCourse)
}

/// Returns the title of the lesson that a file with this `id` and `text` would replace. Returns `None` if there is
/// no such lesson, or it has the same source.
async fn replaced_title(id: &str, text: &str) -> Option<String> {
    if let Some(stored) = dropped::latest(id) {
        return (stored != text).then(|| Outline::of(&stored).title);
    }
    if !site::is_built_in(id) && library::known(id).is_none() {
        return None;
    }
    let title = match library::text(id).await {
        Ok(current) if current == text => return None,
        Ok(current) => Outline::of(&current).title,
        // A listed lesson whose file is missing.
        Err(_) if !site::is_built_in(id) => return None,
        Err(_) => id.to_owned(),
    };
    // The lists name a built-in lesson by its subject.
    Some(match syllabus::find(id) {
        Some(topic) if !storage::site::owns(id) => titles::term(topic).to_owned(),
        _ => title,
    })
}

/// Updates the session after the source of the lesson `id` has changed.
fn reload(page: Page, id: &str) {
    // A built-in lesson and the file that replaces it have separate progress.
    if site::is_built_in(id) {
        page.change(|model| model.remember(guided::stored_progress()));
    }
    if page.read(Model::lesson_id) == id {
        guided::reload(page);
    }
}

/// Opens the lesson `id` in the step-by-step view.
pub(crate) fn open(page: Page, id: &str) {
    navigation::open(page.host, address::parse(&format!("#{id}")));
}

/// Removes a dropped lesson if the teacher agrees. Its progress is kept, in case the file is dropped again.
pub(crate) fn remove(page: Page, id: &'static str) {
    let title = Outline::of(&dropped::text(id).unwrap_or_default()).title;
    if !permit(Replacement::RemoveLesson(&title)) {
        return;
    }
    dropped::forget(id);
    page.remarks.update(|remarks| remarks.retain(|remark| !matches!(remark, BrowserNotice::Dropped(_))));
    let is_left = site::is_built_in(id) || library::known(id).is_some();
    if !is_left {
        made::remove(id);
    }
    if is_left {
        reload(page, id);
    } else if page.read(Model::lesson_id) == id {
        page.change(|model| model.open_lesson(scenes::OPENING.id));
    }
    update_course(page);
}

/// Returns the course to grade against, and a scope that says which hand-ins it applies to. A course list that was
/// dropped with the hand-ins takes precedence. Otherwise the *Teach* page uses the course that the teacher is
/// drafting, unless the site is itself a published assignment.
pub(crate) async fn graded() -> (Course, Scope) {
    let Lent { list, lessons } = lent::get();
    if let Some(list) = list {
        return (library::course_of(&list, &[], lent::text).await, Scope::All);
    }
    let (mut own, lent_ids) = (dropped::ids(), Vec::from_iter(lessons.iter().map(|(id, _)| *id)));
    own.retain(|id| !lent_ids.contains(id));
    own.extend(&lent_ids);
    let course = library::course_of(&*library::list().await, &own, lent::text).await;
    let draft = List::parse(&(made::draft().write() + &lent_ids.join("\n")));
    let is_made = is_on_teach() && !course.is_assignment() && !draft.entries.is_empty();
    match (is_made, course.is_listed) {
        // The draft may already be for a later assignment.
        (true, _) => (library::course_of(&draft, &[], lent::text).await, Scope::Unnamed),
        (false, true) => (course, Scope::All),
        (false, false) => (course, Scope::BuiltIn),
    }
}

fn is_on_teach() -> bool {
    address::parse(&address::fragment()) == Route::Teach(TeachRoute::Plan)
}

/// Loads the current course into the model, and shows a notice for each line of the course list that was
/// skipped.
pub(crate) fn update_course(page: Page) {
    spawn_local(async move {
        let (course, list) = (library::course().await, library::list().await);
        if course != page.read(Model::course) || !list.problems.is_empty() {
            page.change(|model| {
                model.set_course(course);
                for problem in &list.problems {
                    // A course list that comes from a link has no line numbers.
                    model.notice(match problem.line {
                        0 => format!("{}.", problem.text),
                        _ => format!("{}, {problem}.", List::FILE),
                    });
                }
            });
        }
    });
}
