//! The list of actions that replace or remove something that a user made, and the safeguard of each.
//!
//! Such an action calls [`permit`] first, which keeps the previous version or asks. `tests/browser/replacing.test.mjs`
//! tries every variant.

use lightcone_app::storage_keys::Key;
use web_sys::Event;

use crate::kit::prelude::*;
use crate::kit::words::say;
use crate::kit::{drafts, versions};

/// An action that replaces or removes a user's work. A key and a text are the work that is about to be lost.
#[derive(Clone, Copy)]
pub(crate) enum Replacement<'a> {
    /// *Start over*, the solution, the passing version or *Restore my code* replaces an exercise's code.
    ExerciseCode(&'a Key, &'a str),
    /// An edit overwrites what another tab has saved.
    OtherTab(&'a Key, &'a str),
    /// A choice under *Other versions* replaces the current text.
    OtherVersion(&'a Key, &'a str),
    /// Work that never reached the learning platform replaces an exercise's code.
    UnsentCode(&'a Key, &'a str),
    /// *Clear* empties the answer to a practice problem.
    ClearAnswer(&'a Key, &'a str),
    /// An example, a link, an earlier draft or *Start over* replaces the program in an editor with `new`.
    OpenProgram { editor_id: &'a str, new: &'a str },
    /// An example, a link, a paste, a saved diagram or *Clear* replaces the diagram in Draw with `new`.
    OpenDiagram { new: &'a str },
    /// *Delete* removes the saved diagram with this name.
    DeleteDiagram(&'a str),
    /// *Clear* empties an answer in a mock exam.
    ClearExamAnswer,
    /// Retaking a mock exam erases its answers and its result.
    RetakeExam,
    /// The teacher removes the printed exam with this title.
    RemoveExam(&'a str),
    /// A dropped file replaces the teacher's lesson.
    ReplaceLesson { file: &'a str, title: &'a str },
    /// A file that is dropped on *Teach* takes the place of a built-in lesson, also in the draft course.
    ReplaceBuiltInLesson { file: &'a str, title: &'a str },
    /// The teacher removes their lesson with this title.
    RemoveLesson(&'a str),
    /// The teacher removes their Lab task with this title.
    RemoveTask(&'a str),
    /// A ready-made course or a dropped list replaces the draft course.
    ReplaceCourse,
    /// *Start again* empties the draft course.
    ClearCourse,
    /// *Keep only the lessons* removes the module's other activities from the draft course.
    KeepOnlyLessons,
    /// Other hand-ins replace a grading report in which the teacher has confirmed matches or accepted lessons.
    ReplaceReport,
    /// Leaving the page, which this `beforeunload` event announces, discards the grading report.
    LeaveReport(&'a Event),
}

/// Keeps the work as a draft or under *Other versions*, or asks the user. Returns whether the action may go ahead.
#[expect(clippy::inline_always, reason = "each screen then downloads only the safeguards of its own actions")]
#[inline(always)]
pub(crate) fn permit(action: Replacement<'_>) -> bool {
    match action {
        Replacement::ExerciseCode(key, text)
        | Replacement::OtherTab(key, text)
        | Replacement::OtherVersion(key, text)
        | Replacement::UnsentCode(key, text)
        | Replacement::ClearAnswer(key, text) => {
            versions::set_aside(key, text);
            true
        }
        Replacement::OpenProgram { editor_id, new } => {
            drafts::open(editor_id, new);
            true
        }
        Replacement::OpenDiagram { new } => {
            drafts::resume(drafts::DRAW, new);
            true
        }
        Replacement::DeleteDiagram(title) => ask(&say!("figure.delete-asks", title)),
        Replacement::ClearExamAnswer => ask(say!("exam.clear-asks")),
        Replacement::RetakeExam => ask(say!("exam.anew-asks")),
        Replacement::RemoveExam(title) => ask(&say!("room.remove-asks", title)),
        Replacement::ReplaceLesson { file, title } => ask(&say!("own.replace-asks", file, title)),
        Replacement::ReplaceBuiltInLesson { file, title } => {
            ask(&say!("own.replace-built-in-asks", file, title))
        }
        Replacement::RemoveLesson(title) => ask(&say!("own.remove-asks", title)),
        Replacement::RemoveTask(title) => ask(&say!("own.remove-task-asks", title)),
        Replacement::ReplaceCourse => ask(say!("maker.replace-asks")),
        Replacement::ClearCourse => ask(say!("maker.clear-asks")),
        Replacement::KeepOnlyLessons => ask(say!("maker.lessons-only-asks")),
        Replacement::ReplaceReport => ask(say!("gradebook.replace-asks")),
        Replacement::LeaveReport(event) => {
            // The browser asks in its own words, and leaves by itself if the user agrees.
            event.prevent_default();
            false
        }
    }
}

fn ask(question: &str) -> bool {
    window().confirm_with_message(question) == Ok(true)
}
