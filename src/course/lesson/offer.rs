//! The `mend choices` block, which lists lines of code that a learner can pick instead of typing a fix.

use super::program;
use super::syntax::block::BlockError;

/// The name of the fenced block that lists candidate fixes.
pub(super) const BLOCK: &str = "mend choices";

/// The maximum number of candidate lines, which is as many as fit below the picture on a phone.
const MAX_LINES: usize = 4;

/// A line of code that the learner can pick as a fix.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The line of code, without indentation.
    pub code: String,
    /// The complete program that results from picking this line. It is the reference solution with this line
    /// in place of the one that the solution adds.
    pub program: String,
    /// Whether the lesson marks this line as correct. Only the linter uses this, because a learner's pick is
    /// judged by running its program.
    pub is_right: bool,
    /// The 1-based line number in the lesson file.
    pub(super) line: usize,
}

/// Parses a `mend choices` block that starts at `first_line`. `diff` is the step's reference fix, which
/// applies to the program `given`.
pub(super) fn read(
    block: &str,
    first_line: usize,
    given: &str,
    diff: &str,
) -> Result<Vec<Offer>, BlockError> {
    let new: Vec<&str> = diff.lines().filter(|line| line.starts_with('+')).collect();
    let [new] = new[..] else {
        return Err((
            0,
            "a choice replaces one line; give the `mend` block exactly one line with `+`".to_owned(),
        ));
    };
    let indent = &new[..new.len() - new[1..].trim_start().len()];
    let mut offers: Vec<Offer> = Vec::new();
    for (index, line) in block.lines().map(str::trim).enumerate().filter(|(_, line)| !line.is_empty()) {
        let marked = |(mark, is_right)| Some((line.strip_prefix(mark)?.trim(), is_right));
        let Some((code, is_right)) = [("[x] ", true), ("[ ] ", false)].into_iter().find_map(marked) else {
            return Err((
                index,
                "begin a line that passes with `[x] `, and any other with `[ ] `".to_owned(),
            ));
        };
        if offers.iter().any(|known| known.code == code) {
            return Err((index, "this line is offered twice; remove one".to_owned()));
        }
        let own = format!("{indent}{code}");
        let diff: Vec<&str> = diff.lines().map(|line| if line == new { &own } else { line }).collect();
        let (program, _) = program::apply_diff(given, &diff.join("\n"))
            .map_err(|_| (index, "the program already has this line; offer another".to_owned()))?;
        offers.push(Offer { code: code.to_owned(), program, is_right, line: first_line + index });
    }
    if !(2..=MAX_LINES).contains(&offers.len()) || offers.iter().all(|offer| !offer.is_right) {
        return Err((0, format!("offer 2 to {MAX_LINES} lines, and mark at least one with `[x]`")));
    }
    Ok(offers)
}
