//! The lesson files and the course list that were dropped together with hand-ins. They serve only that grading
//! report, and are never stored.

use std::cell::RefCell;

use lightcone_app::hand_in::derived_lessons;
use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::syllabus::List;

use crate::kit::words::say;

/// A teacher's files for one report.
#[derive(Clone, Default)]
pub(crate) struct Lent {
    /// The course list, if one was dropped.
    pub list: Option<List>,
    /// The id and source of each lesson.
    pub lessons: Vec<(&'static str, String)>,
}

thread_local! {
    static LENT: RefCell<Lent> = RefCell::default();
}

/// Sets the files for the next report, and returns those of the previous one.
pub(crate) fn replace(files: Lent) -> Lent {
    LENT.replace(files)
}

/// Adds the files of an `earlier` report, except where the current report has a list or a lesson of its own.
pub(crate) fn add_earlier(earlier: &Lent) {
    LENT.with_borrow_mut(|lent| {
        if lent.list.is_none() {
            lent.list.clone_from(&earlier.list);
        }
        for (id, text) in &earlier.lessons {
            if lent.lessons.iter().all(|(known, _)| known != id) {
                lent.lessons.push((id, text.clone()));
            }
        }
    });
}

/// Returns the files of the current report.
pub(crate) fn get() -> Lent {
    LENT.with_borrow(Clone::clone)
}

/// Returns the source of the lesson `id`, if it is among the current report's files.
pub(crate) fn text(id: &str) -> Option<String> {
    LENT.with_borrow(|lent| {
        lent.lessons.iter().rfind(|(known, _)| *known == id).map(|(_, text)| text.clone())
    })
}

/// Loads a lesson for grading: from the report's files, or else from the library.
///
/// # Errors
/// The same as for [`super::load`].
pub(crate) async fn load(id: &str) -> Result<Lesson, String> {
    match text(id) {
        Some(text) => super::read(&format!("{id}.md"), &text).await,
        None => match super::load(id).await {
            // Neither the site nor this browser claims to have the file, so its download was only a guess.
            Err(_) if !derived_lessons::is_built_in(id) && super::known(id).is_none() => {
                Err(say!("own.file-missing", id))
            }
            loaded => loaded,
        },
    }
}
