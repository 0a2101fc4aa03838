//! Operations on the source of a lesson's program: applying diffs, finding quoted lines, and checking the
//! parts that a learner must keep.
//!
//! Must not run the program.

use super::syntax::block::BlockError;
use crate::scenes::sandbox;
use crate::scenes::sandbox::code::{CHECKS, Code};

/// An inclusive range of 1-based line numbers.
pub(super) type Lines = (u32, u32);

/// Applies `diff` to `text`, and returns the result with the positions of the added lines.
pub(super) fn apply_diff(text: &str, diff: &str) -> Result<(String, Vec<Lines>), BlockError> {
    let (mut lines, mut marked): (Vec<(&str, bool)>, _) =
        (text.lines().map(|line| (line, false)).collect(), Vec::new());
    let diff: Vec<(usize, &str)> = diff.lines().enumerate().collect();
    for hunk in diff.split(|(_, line)| line.trim().is_empty()).filter(|hunk| !hunk.is_empty()) {
        let kept = hunk.iter().filter(|(_, line)| !line.starts_with('+'));
        let old: Vec<&str> = kept.map(|(_, line)| line.trim_prefix('-').trim()).collect();
        if old.is_empty() {
            let why = "the position of these lines is unknown; add the unchanged line before them";
            return Err((hunk[0].0, why.to_owned()));
        }
        let is_here = |at: &usize| {
            lines[*at..].iter().take(old.len()).map(|(line, _)| line.trim()).eq(old.iter().copied())
        };
        let mut at =
            unique_match((0..lines.len()).filter(is_here), old[0]).map_err(|why| (hunk[0].0, why))?;
        for (_, line) in hunk {
            if let Some(new) = line.strip_prefix('+') {
                lines.insert(at, (new.trim_prefix(' '), true));
            } else if line.starts_with('-') {
                lines.remove(at);
                continue;
            }
            at += 1;
        }
    }
    let mut new = String::new();
    for (number, (line, is_new)) in (1..).zip(lines) {
        new.extend([line, "\n"]);
        marked.extend(is_new.then_some((number, number)));
    }
    if new == text {
        return Err((0, "this changes nothing; begin old lines with `-` and new ones with `+`".to_owned()));
    }
    Ok((new, marked))
}

fn unique_match(mut indices: impl Iterator<Item = usize>, words: &str) -> Result<usize, String> {
    match (indices.next(), indices.next()) {
        (Some(place), None) => Ok(place),
        (None, _) => Err(format!("the program does not contain `{words}`; copy the lines from it")),
        (Some(one), Some(other)) => Err(format!(
            "`{words}` is on lines {} and {} of the program; quote more of the one that you mean",
            one + 1,
            other + 1
        )),
    }
}

/// Finds the range of lines quoted by `named`, which is either part of one line or has the form
/// `FIRST ... LAST`.
pub(super) fn quoted_lines(text: &str, named: &str) -> Result<Lines, String> {
    let (first, last) = named.split_once(" ... ").unwrap_or((named, ""));
    let with = |words| text.lines().enumerate().filter(move |(_, line)| line.contains(words)).map(|it| it.0);
    let from = unique_match(with(first), first)?;
    let to = unique_match(with(last).filter(|to| *to >= from).take(1), last)?;
    Ok((from as u32 + 1, to as u32 + 1))
}

/// Returns the 1-based number of the first line on which two texts differ.
pub(super) fn first_difference(one: &str, other: &str) -> u32 {
    one.lines().zip(other.lines()).take_while(|(one, other)| one == other).count() as u32 + 1
}

/// Returns whether the learner's program `text` preserves the locked parts of the original program, `lesson`.
/// The header is locked, as is everything from the first check function onwards. If the program has Byzantine
/// nodes (traitors), its `lie` function counts as a check function.
pub fn keeps_checks(lesson: &str, text: &str) -> bool {
    let (given, own) = (Code::of(lesson), Code::of(text));
    let has_traitors = sandbox::header(lesson).iter().flatten().any(|(key, _)| key == "traitors");
    let functions = Vec::from_iter(CHECKS.into_iter().chain(has_traitors.then_some("lie")));
    let locked = given.items_from(&functions);
    // A check inside `impl Node` cannot be locked without also locking the handlers.
    let mut heads = functions.iter().flat_map(|name| given.find(&format!("fn {name}(")));
    heads.all(|head| locked.iter().any(|item| item.contains(&head.start)))
        && locked.iter().all(|item| own.find_unchanged(&given, item).is_some())
        && super::keeps_header(lesson, text)
}

/// Returns the program with its handlers changed to return immediately.
pub(super) fn with_empty_handlers(text: &str) -> String {
    let mut text = text.to_owned();
    for handler in ["fn start(", "fn timer(", "fn message("] {
        if let Some(body) = text.find(handler).and_then(|at| Some(at + text[at..].find('{')?)) {
            text.insert_str(body + 1, " if true { return; }");
        }
    }
    text
}
