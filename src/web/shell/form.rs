//! Remembers whether the session was last used in the guided form or in the Lab.

use crate::kit::storage;

/// The storage key for the preferred form of the page: guided or Lab.
const FORM: &str = "form";

/// Returns whether the stored preference is the guided form, which is the default.
pub fn wants_guided() -> bool {
    storage::setting(FORM).as_deref() != Some("lab")
}

/// Returns whether a preference for the guided form or the Lab has ever been stored.
pub fn is_stored() -> bool {
    storage::setting(FORM).is_some()
}

/// Stores whether the next visit opens the guided form or the Lab.
pub fn store(is_guided: bool) {
    storage::set_setting(FORM, if is_guided { "guided" } else { "lab" });
}
