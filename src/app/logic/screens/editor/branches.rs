//! The chosen branches of a sequence diagram, as part of its text in a link or in storage.
//!
//! They are appended as a last line such as `# branches: 3=2 9=1`, in the form of `draw --branch`. The editor
//! removes that line, so that the user sees the original text.

use lightcone_analysis::outline::Choice;
use lightcone_engine::base::map_of;
use lightcone_formats::notation::sequence::Branches;

const PREFIX: &str = "\n# branches:";

/// Returns the text that opens a sequence diagram in Draw with the branches of `choices`. Their line numbers
/// count the first line of `text` as `first_line`.
pub fn with_choices(text: &str, first_line: u32, choices: &[Choice]) -> String {
    join(text, &relative(first_line, choices))
}

/// Returns the branches of `choices`, with line numbers that count `first_line` as 1.
pub(super) fn relative(first_line: u32, choices: &[Choice]) -> Branches {
    map_of(choices.iter().map(|it| (it.line.saturating_sub(first_line.saturating_sub(1)), it.taken)))
}

pub(super) fn join(text: &str, branches: &Branches) -> String {
    let mut joined = [text, if branches.is_empty() { "" } else { PREFIX }].concat();
    for (line, index) in branches {
        joined += &format!(" {line}={}", index.saturating_add(1));
    }
    joined
}

/// Separates the text and the branches that [`join`] has combined.
pub(super) fn split(saved: &str) -> (&str, Branches) {
    let entry = |entry: &str| {
        let (line, nth) = entry.split_once('=')?;
        Some((line.parse().ok()?, nth.parse::<usize>().ok()?.checked_sub(1)?))
    };
    let parts = saved.rsplit_once(PREFIX).and_then(|(text, entries)| {
        Some((text, map_of(entries.split_whitespace().map(entry).collect::<Option<Vec<_>>>()?)))
    });
    parts.unwrap_or((saved, Branches::new()))
}

/// Moves `branches` along with their lines when the text changes from `old` to `new`. The choice for a block
/// is dropped if its line is among several that were replaced.
pub(super) fn moved(branches: &Branches, old: &str, new: &str) -> Branches {
    let (old, new) = (Vec::from_iter(old.lines()), Vec::from_iter(new.lines()));
    let above = old.iter().zip(&new).take_while(|(one, other)| one == other).count();
    let ends = old[above..].iter().rev().zip(new[above..].iter().rev());
    let below = ends.take_while(|(one, other)| one == other).count();
    let is_one_line = old.len() == new.len() && above + below + 1 == old.len();
    let place = |line: usize| match line {
        _ if line <= above || is_one_line => Some(line),
        _ => (old.len() - below < line && line <= old.len()).then(|| line + new.len() - old.len()),
    };
    map_of(branches.iter().filter_map(|(&line, &index)| Some((place(line as usize)? as u32, index))))
}
