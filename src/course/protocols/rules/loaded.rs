//! The built-in rules files, which the release page keeps out of the Lab's first download.

use std::sync::{Arc, OnceLock};

use lightcone_engine::base::late::Missing;
use lightcone_engine::late;

use super::{Rulebook, Rules};
use crate::protocols::catalogue::RULES as FILES;

pub(in crate::protocols) const NOT_LOADED: &str = "the rules have not loaded; reload the page";

static PARSED: [OnceLock<Option<Rules>>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];

#[derive(Clone, Copy)]
struct Finders {
    rules: fn(&str) -> Option<&'static Rules>,
    rulebook: fn(&str) -> Option<Arc<dyn Rulebook>>,
}

late! {
    const FIND_RULES: Late<Finders> = Finders { rules: find, rulebook: |id| Some(Arc::new(find(id)?)) };
    pub fn provide;
}

fn find(id: &str) -> Option<&'static Rules> {
    let index = FILES.iter().position(|file| file.0 == id)?;
    PARSED[index].get_or_init(|| super::parse(FILES[index].1).ok()).as_ref()
}

/// Returns the rules of a built-in protocol.
///
/// # Errors
/// Fails if the rules have not loaded, or there is no such protocol.
pub fn of(id: &str) -> Result<&'static Rules, Missing> {
    (FIND_RULES.get()?.rules)(id).ok_or(Missing::Unknown)
}

pub(super) fn rulebook(id: &str) -> Option<Arc<dyn Rulebook>> {
    (FIND_RULES.get().ok()?.rulebook)(id)
}

pub(super) fn has_loaded() -> bool {
    FIND_RULES.get().is_ok()
}
