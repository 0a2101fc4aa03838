//! Lessons that were dropped on the page: each is linted, and kept in the browser's storage until it is removed.

use std::cell::RefCell;

use lightcone_app::route::{Route, Teaching};
use lightcone_app::{Model, lesson_file};
use lightcone_course::lesson::syllabus::{self, List};
use lightcone_course::lesson::{Problem, Report, id_of};
use lightcone_course::scenes;
use web_sys::File;

use super::made;
use crate::kit::prelude::*;
use crate::kit::storage;
use crate::kit::words::say;
use crate::session::browser::drops;
use crate::session::dialogs::notices::Remark;
use crate::session::lesson::guided;
use crate::session::page::Page;
use crate::shell::address;

/// The stored settings that hold their texts, each behind its id.
const STORED: &str = "own-lesson-";

thread_local! {
    /// Ids and texts, in the order of the ids.
    static TEXTS: RefCell<Vec<(&'static str, String)>> = RefCell::new(stored());
}

/// A file's report, and the id of its lesson if that can be shown.
pub type Linted = (Report, Option<&'static str>);

fn stored() -> Vec<(&'static str, String)> {
    let mut all = Vec::new();
    for name in storage::names(STORED) {
        let (id, old) = (id_of(&name), format!("{STORED}{name}"));
        let Some(text) = storage::setting(&old) else { continue };
        let new = format!("{STORED}{id}");
        if old != new {
            // The name has become reserved. The text moves to its new id, unless that is taken.
            if storage::setting(&new).is_some() {
                continue;
            }
            storage::set_setting(&new, &text);
            if !untrack(storage::is_full) {
                storage::forget_setting(&old);
            }
        }
        put(&mut all, id, text);
    }
    all
}

fn put(all: &mut Vec<(&'static str, String)>, id: &'static str, text: String) {
    all.retain(|(known, _)| *known != id);
    all.insert(all.partition_point(|(known, _)| *known < id), (id, text));
}

/// Their ids, in order.
pub fn ids() -> Vec<&'static str> {
    TEXTS.with_borrow(|all| all.iter().map(|(id, _)| *id).collect())
}

/// The text of one.
pub fn text(id: &str) -> Option<String> {
    TEXTS.with_borrow(|all| all.iter().find(|(known, _)| *known == id).map(|(_, text)| text.clone()))
}

/// Lints files and keeps those that can be shown. A list, and on the page *Teach* any lesson, goes into *Make a course*.
/// Elsewhere a single lesson is opened at once.
pub async fn take(page: Page, files: Vec<File>) {
    let mut all = Vec::new();
    for file in &files {
        all.push(take_one(file).await);
    }
    let has_list = files.iter().any(|file| made::is_file_name(&file.name()));
    let is_for_maker = has_list || super::is_on_teach();
    if is_for_maker {
        let sound = all.iter().filter(|(report, _)| !has_list && !report.has_errors());
        sound.filter_map(|(_, id)| *id).for_each(made::add);
        // The course comes first, or the page would be shown with the new lessons missing.
        let course = super::course().await;
        page.change(|model| model.set_course(course));
        address::open(page, Route::Teach(Teaching::Plan));
    } else {
        super::update_course(page);
    }
    if all.iter().any(|(_, id)| *id == Some(page.read(Model::lesson_id))) {
        guided::reload(page);
    }
    page.remarks.update(|remarks| remarks.retain(|remark| !matches!(remark, Remark::Dropped(_))));
    if is_for_maker {
        if let [(report, Some(_))] = &all[..]
            && report.problems.is_empty()
        {
            page.remarks.update(|remarks| remarks.push(Remark::Dropped(format!("{}.", report.summary()))));
        }
        all.retain(|(report, _)| !report.problems.is_empty());
    } else if let [(report, Some(id))] = &all[..] {
        open(page, id);
        if report.problems.is_empty() {
            let kept = if untrack(storage::is_full) { "" } else { say!("own.kept") };
            let says = format!("{}. {kept}", report.summary());
            page.remarks.update(|remarks| remarks.push(Remark::Dropped(says)));
            all.clear();
        }
    }
    page.reports.set(all);
}

async fn take_one(file: &File) -> Linted {
    let name = file.name();
    let mut report = Report::new(&name);
    let Some(text) = drops::text(file).await else {
        report.add(Problem::error(0, say!("own.unreadable").to_owned()));
        return (report, None);
    };
    if made::is_file_name(&name) {
        let list = List::parse(&text);
        if list.entries.is_empty() {
            report.add(Problem::error(0, say!("own.empty-list").to_owned()));
        } else {
            made::store(&list.write());
        }
        list.problems.into_iter().for_each(|problem| report.add(problem));
        return (report, None);
    }
    let figures = super::figures(&text).await;
    let (report, lesson) = match super::admitting(|| lesson_file::lint_with(&name, &text, &figures)).await {
        Ok(linted) => linted,
        Err(why) => {
            report.add(Problem::error(0, why));
            return (report, None);
        }
    };
    let id = lesson.map(|lesson| lesson.id);
    if let Some(id) = id {
        storage::set_setting(&format!("{STORED}{id}"), &text);
        TEXTS.with_borrow_mut(|all| put(all, id, text));
    }
    (report, id)
}

/// Shows a lesson in the guided form.
pub fn open(page: Page, id: &str) {
    address::open(page, address::parse(&format!("#{id}")));
}

/// Forgets a lesson's text. Its progress stays, for when the file is dropped again.
pub fn remove(page: Page, id: &'static str) {
    storage::forget_setting(&format!("{STORED}{id}"));
    TEXTS.with_borrow_mut(|all| all.retain(|(known, _)| *known != id));
    page.remarks.update(|remarks| remarks.retain(|remark| !matches!(remark, Remark::Dropped(_))));
    let is_left = syllabus::find(id).is_some() || super::known(id).is_some();
    if !is_left {
        made::remove(id);
    }
    if page.read(Model::lesson_id) == id {
        page.change(
            |model| if is_left { model.reload_lesson() } else { model.open_lesson(scenes::OPENING.id) },
        );
    }
    super::update_course(page);
}
