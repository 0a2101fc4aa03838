//! Tasks on a protocol that need no file: each is a lesson with one goal, whose text is generated from its ID.
//!
//! A built-in task has a readable ID. The ID of a teacher's task, `task-PROTOCOL-CODE`, holds the whole task, except for
//! the [text](texts) of an algorithm.

mod built_in;
mod code;
pub mod draft;
pub mod note;
pub mod smaller;
mod spec;
mod struck;
pub mod texts;

use lightcone_course::scenes::algorithm;
use lightcone_words::say;

pub use self::built_in::{BUILT_IN, built_in_id, missed_condition};
pub use self::spec::TaskSpec;
pub(crate) use self::struck::goal_without;

/// The start of every task's ID.
pub const PREFIX: &str = "task-";

/// The ID of a task's only step.
pub const STEP: &str = "solve";

/// Returns whether `id` names a built-in task, or is an undamaged ID of a teacher's task. Unlike [`text`], this adds
/// little to a download.
pub fn is_task(id: &str) -> bool {
    id.starts_with(PREFIX) && (BUILT_IN.contains(&id) || code::without_checksum(id).is_some())
}

/// Returns a name for the task `id` without loading it, or `None` if `id` is not a task.
pub fn name(id: &str) -> Option<&'static str> {
    is_task(id).then(|| built_in::goal(id).unwrap_or_else(|| say!("next.task")))
}

/// Returns whether `id` names a task on an algorithm, which cannot run without its text.
pub fn needs_text(id: &str) -> bool {
    is_task(id) && code::protocol_of(id) == Some(algorithm::ID)
}

/// Generates the lesson text of the task `id`. If it runs an algorithm, that must be among the `packed` [`texts`]. In the
/// page, the interpreter must have admitted the protocol's program.
///
/// # Errors
/// Fails if the ID is damaged, lacks its text or needs a newer release. The reason and the remedy have no full stop.
pub fn text(id: &str, packed: &[String]) -> Result<String, String> {
    match built_in::text(id) {
        Some(text) => Ok(text),
        None => Ok(code::read(id, packed)?.lesson_text("")),
    }
}

/// Returns the packed text of the task `id`, if it needs one and that is among `packed`.
pub fn own_text(id: &str, packed: &[String]) -> Option<String> {
    needs_text(id).then(|| code::read(id, packed).ok()?.packed_text())?
}

/// Returns whether `id` begins like the ID of a task, but is not one. It may still be the ID of a teacher's file.
pub fn is_damaged(id: &str) -> bool {
    let is_cut_in_name = |rest: &str| code::protocol_ids().any(|it| it.starts_with(rest));
    !is_task(id) && (code::protocol_of(id).is_some() || id.strip_prefix(PREFIX).is_some_and(is_cut_in_name))
}
