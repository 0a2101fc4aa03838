//! The built-in rules files, which the release page keeps out of the Lab's first download.

use std::sync::OnceLock;

use lightcone_engine::base::late::Missing;
use lightcone_engine::late;

use super::Rules;
use crate::protocols::catalogue::RULES as FILES;

static PARSED: [OnceLock<Option<Rules>>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];

late! {
    const FIND_RULES: Late<fn(&str) -> Option<&'static Rules>> = find;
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
    FIND_RULES.get()?(id).ok_or(Missing::Unknown)
}
