//! The scene on which the Lab opens, and access to the session that it replaced.

use lightcone_course::scenes::debris;

use crate::Model;
use crate::logic::lab::menu;
pub use crate::logic::lesson::open_debris as open;
use crate::logic::queries::subject::Subject;

/// Returns whether the Lab is showing its opening scene, `debris`.
pub fn is_shown(model: &Model) -> bool {
    !model.is_guided() && Subject::of(model).scene().is_some_and(|scene| scene.id == debris::ID)
}

/// Returns whether the Lab is showing its opening scene or a protocol. These have addresses of their own, and
/// keep the Lab's layout in an embedded page.
pub fn is_playground(model: &Model) -> bool {
    is_shown(model) || model.features().has_address
}

/// Returns the key under which the current session is saved when the user opens another.
pub fn session_key(model: &Model) -> String {
    model.session().session_key()
}

/// Returns whether the Lab is showing a protocol, or is showing its opening scene and is not about to open a
/// lesson. The scene works without its lesson, whose programs need the interpreter.
pub fn needs_no_lesson(model: &Model) -> bool {
    model.features().is_standalone
        || is_shown(model) && model.lesson_id() == debris::SCENE.lesson_id() && !menu::is_loading(model)
}

/// Returns the session that was saved when the user switched away from `scene`.
pub fn saved_session<'a>(model: &'a Model, scene: &str) -> Option<&'a str> {
    model.saved_sessions.get(scene).map(String::as_str)
}
