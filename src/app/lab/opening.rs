//! The scene on which the Lab opens, and the way back to the run that it has replaced.

use lightcone_course::scenes::debris;

use crate::Model;
pub use crate::lesson::open_debris as open;
use crate::subject::Subject;

/// Whether the Lab shows it.
pub fn is_shown(model: &Model) -> bool {
    !model.is_guided() && Subject::of(model).scene().is_some_and(|scene| scene.id == debris::ID)
}

/// The saved session of a scene that was left for another.
pub fn left<'a>(model: &'a Model, scene: &str) -> Option<&'a str> {
    model.left.get(scene).map(String::as_str)
}
