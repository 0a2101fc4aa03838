//! Lesson lists created by teachers: the draft in *Make a course*, which is stored in the format of
//! `course.txt`, and lists given in a URL.

use lightcone_app::next::course_link;
use lightcone_app::storage_keys::{MADE_COURSE, OWN_TASK};
use lightcone_app::task_link;
use lightcone_course::lesson::syllabus::List;
use lightcone_engine::base::Sort;

use crate::kit::prelude::*;
use crate::kit::storage;

/// Loads the draft course from storage.
pub(crate) fn draft() -> List {
    List::parse(&storage::setting(&MADE_COURSE).unwrap_or_default())
}

/// Replaces the draft course with `text`, which is in the format of `course.txt`.
pub(crate) fn store(text: &str) {
    keep_tasks();
    storage::set_setting(&MADE_COURSE, text);
    keep_tasks();
}

/// Stores the teacher's own Lab tasks in the draft separately, because a task exists only as its ID.
fn keep_tasks() {
    for entry in draft().entries {
        if task_link::is_task(entry.id) && !task_link::BUILT_IN.contains(&entry.id) {
            storage::set_setting(&OWN_TASK.of(entry.id), ["yes\n", &entry.note].concat().trim_end());
        }
    }
}

/// Returns the sorted IDs of the teacher's own Lab tasks that are or were in the draft.
pub(crate) fn tasks() -> Vec<String> {
    // Releases up to 0.12 stored them only in the draft.
    keep_tasks();
    let mut ids = storage::names(&OWN_TASK);
    ids.order();
    ids
}

/// Returns the note with which the task `id` was last in the draft, or an empty string.
pub(crate) fn task_note(id: &str) -> String {
    let stored = storage::setting(&OWN_TASK.of(id)).unwrap_or_default();
    stored.split_once('\n').unwrap_or_default().1.to_owned()
}

/// Like [`add`], for a Lab task. The `note` replaces any earlier one. `packed` is the text of its algorithm, if it has one.
pub(crate) fn add_task(id: &str, note: &str, packed: &str) {
    add(id);
    let mut list = draft();
    if let Some(entry) = list.entries.iter_mut().find(|entry| entry.id == id) {
        note.clone_into(&mut entry.note);
        packed.clone_into(&mut entry.text);
    }
    store(&list.write());
}

/// Removes a task from [`tasks`]. It must have left the draft.
pub(crate) fn forget_task(id: &str) {
    storage::forget_setting(&OWN_TASK.of(id));
}

/// Appends a lesson to the draft course, unless it is already included.
pub(crate) fn add(id: &str) {
    store(&List::parse(&(draft().write() + id)).write());
}

/// Removes a lesson from the draft course.
pub(crate) fn remove(id: &str) {
    let mut list = draft();
    list.entries.retain(|entry| entry.id != id);
    store(&list.write());
}

/// Returns whether `name` is `course.txt`, allowing for an extra `.txt` from Notepad or the number that
/// browsers add to repeated downloads.
pub(crate) fn is_file_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    let between = name.strip_circumfix("course", ".txt");
    between.is_some_and(|it| it == ".txt" || it.bytes().all(|byte| b" ()0123456789".contains(&byte)))
}

/// Returns the lesson list in the query of the page's URL, if there is one.
pub(crate) fn of_link() -> Option<List> {
    course_link::parse(&window().location().search().ok()?)
}
