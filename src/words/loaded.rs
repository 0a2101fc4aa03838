//! Strings loaded at run time: the page's own strings, and any titles that a site overrides.

use std::collections::BTreeMap;
use std::sync::OnceLock;

static TEXTS: OnceLock<BTreeMap<&str, &str>> = OnceLock::new();

/// Loads a string file for the lifetime of the program. Calls after the first have no effect.
pub fn load(file: String) {
    TEXTS.get_or_init(|| crate::entries(file.leak()).collect());
}

/// Returns the translation for the key `name`, falling back to the string loaded at run time.
///
/// ```
/// lightcone_words::load("scene.thruster: Ein Befehl, zwei Zündungen".to_owned());
/// assert_eq!(lightcone_words::loaded("scene.thruster"), Some("Ein Befehl, zwei Zündungen"));
/// assert_eq!(lightcone_words::loaded("scene.ghost"), None);
/// ```
pub fn loaded(name: &str) -> Option<&'static str> {
    crate::translation::by_name(name).or_else(|| TEXTS.get()?.get(name).copied())
}
