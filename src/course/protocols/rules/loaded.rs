//! The built-in rules files. Outside the release page, they are always there.
//!
//! That page keeps them out of the Lab's first download. With the feature `split`, they can therefore be found only
//! after a chunk has registered them.

use std::cell::Cell;
use std::sync::OnceLock;

use super::Rules;
use crate::protocols::catalogue::RULES as FILES;
use crate::protocols::programs;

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
    let parse = || Some(Rules { program: programs::recording(id), ..super::parse(FILES[index].1).ok()? });
    PARSED[index].get_or_init(parse).as_ref()
}

/// Returns the rules of a built-in protocol, if they have loaded.
pub fn of(id: &str) -> Option<&'static Rules> {
    if cfg!(feature = "split") { PROVIDED.get()?(id) } else { find(id) }
}

/// Returns whether `source` is the [program](Rules::program) of rules that are in use.
pub fn is_recording_program(source: &str) -> bool {
    PARSED.iter().filter_map(OnceLock::get).flatten().any(|rules| rules.program.as_deref() == Some(source))
}
