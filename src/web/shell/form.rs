//! The form in which the session was used last: guided, or the Lab.

use crate::kit::storage;

/// The stored setting that holds it.
const FORM: &str = "form";

/// Whether a visitor without a session finds the guided form.
pub fn wants_guided() -> bool {
    storage::setting(FORM).as_deref() != Some("lab")
}

/// Whether a form was ever stored.
pub fn is_stored() -> bool {
    storage::setting(FORM).is_some()
}

/// Stores the form that the next visit opens.
pub fn store(is_guided: bool) {
    storage::set_setting(FORM, if is_guided { "guided" } else { "lab" });
}
