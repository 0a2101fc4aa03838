//! The block `mend choices`: lines that a learner can tap in place of typing a fix.

use super::block::Bad;
use super::program;

/// The name of the block.
pub(super) const BLOCK: &str = "mend choices";

/// A phone has room for so many lines below the picture.
const MAX_LINES: usize = 4;

/// A line that a fix offers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The line, without indentation.
    pub code: String,
    /// The step's program with this line in place of the new line of the `mend` block.
    pub program: String,
    /// Whether the lesson marks it as passing. Only the linter reads this: a tap is judged by its program.
    pub is_right: bool,
    /// Its line in the file, counted from 1.
    pub(super) line: usize,
}

/// Reads the block, which begins at `first_line`. `diff` is the step's `mend` block, which applies to the text `given`.
pub(super) fn read(block: &str, first_line: usize, given: &str, diff: &str) -> Result<Vec<Offer>, Bad> {
    let new: Vec<&str> = diff.lines().filter(|line| line.starts_with('+')).collect();
    let [new] = new[..] else {
        return Err((
            0,
            "a choice replaces one line; give the `mend` block exactly one line with `+`".to_owned(),
        ));
    };
    let indent = &new[..new.len() - new[1..].trim_start().len()];
    let mut offers: Vec<Offer> = Vec::new();
    for (place, line) in block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty()) {
        let marked = |(mark, is_right)| Some((line.strip_prefix(mark)?.trim(), is_right));
        let Some((code, is_right)) = [("[x] ", true), ("[ ] ", false)].into_iter().find_map(marked) else {
            return Err((
                place,
                "begin a line that passes with `[x] `, and any other with `[ ] `".to_owned(),
            ));
        };
        if offers.iter().any(|known| known.code == code) {
            return Err((place, "this line is offered twice; remove one".to_owned()));
        }
        let own = format!("{indent}{code}");
        let diff: Vec<&str> = diff.lines().map(|line| if line == new { &own } else { line }).collect();
        let (program, _) = program::changed(given, &diff.join("\n"))
            .map_err(|_| (place, "the program already has this line; offer another".to_owned()))?;
        offers.push(Offer { code: code.to_owned(), program, is_right, line: first_line + place });
    }
    if !(2..=MAX_LINES).contains(&offers.len()) || offers.iter().all(|offer| !offer.is_right) {
        return Err((0, format!("offer 2 to {MAX_LINES} lines, and mark at least one with `[x]`")));
    }
    Ok(offers)
}
