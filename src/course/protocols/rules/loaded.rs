//! The built-in rules files. Outside the release page, they are always there.
//!
//! That page keeps them out of the Lab's first download. With the feature `split`, they can therefore be found only
//! after a chunk has registered them.

use std::cell::Cell;
use std::sync::OnceLock;

use super::Rules;
use crate::protocols::catalogue::RULES as FILES;

static PARSED: [OnceLock<Option<Rules>>; FILES.len()] = [const { OnceLock::new() }; FILES.len()];

type Find = fn(&str) -> Option<&'static Rules>;

thread_local! {
    static PROVIDED: Cell<Option<Find>> = const { Cell::new(None) };
}

/// Registers the rules, so that they can be found.
pub fn provide() {
    PROVIDED.set(Some(find));
}

fn find(id: &str) -> Option<&'static Rules> {
    let index = FILES.iter().position(|file| file.0 == id)?;
    PARSED[index].get_or_init(|| super::parse(FILES[index].1).ok()).as_ref()
}

/// Returns the rules of a built-in protocol, if they have loaded.
pub fn of(id: &str) -> Option<&'static Rules> {
    if cfg!(feature = "split") { PROVIDED.get()?(id) } else { find(id) }
}

/// Returns the translatable texts of all built-in rules, each with its key. The page must not call this, or it
/// would download the rules early.
pub fn catalogue() -> impl Iterator<Item = (String, &'static str)> {
    FILES.iter().flat_map(|file| super::texts::entries(file.1))
}
