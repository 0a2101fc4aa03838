//! The program of a lesson as text: diffs, marked lines, and the part that a learner must keep.
//!
//! Must not run it.

use super::block::Bad;
use crate::scenes::sandbox;
use crate::scenes::sandbox::code::{CHECKS, Code};

/// The first and the last of some lines, counted from 1.
pub(super) type Lines = (u32, u32);

/// A text with a diff applied, and the lines that are new.
pub(super) fn changed(text: &str, diff: &str) -> Result<(String, Vec<Lines>), Bad> {
    let (mut lines, mut marked): (Vec<(&str, bool)>, _) =
        (text.lines().map(|line| (line, false)).collect(), Vec::new());
    let diff: Vec<(usize, &str)> = diff.lines().enumerate().collect();
    for hunk in diff.split(|(_, line)| line.trim().is_empty()).filter(|hunk| !hunk.is_empty()) {
        let kept = hunk.iter().filter(|(_, line)| !line.starts_with('+'));
        let old: Vec<&str> = kept.map(|(_, line)| line.strip_prefix('-').unwrap_or(line).trim()).collect();
        if old.is_empty() {
            let why = "the position of these lines is unknown; add the unchanged line before them";
            return Err((hunk[0].0, why.to_owned()));
        }
        let is_here = |at: &usize| {
            lines[*at..].iter().take(old.len()).map(|(line, _)| line.trim()).eq(old.iter().copied())
        };
        let mut at = only((0..lines.len()).filter(is_here), old[0]).map_err(|why| (hunk[0].0, why))?;
        for (_, line) in hunk {
            if let Some(new) = line.strip_prefix('+') {
                lines.insert(at, (new.strip_prefix(' ').unwrap_or(new), true));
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

fn only(mut places: impl Iterator<Item = usize>, words: &str) -> Result<usize, String> {
    match (places.next(), places.next()) {
        (Some(place), None) => Ok(place),
        (None, _) => Err(format!("the program does not contain `{words}`; copy the lines from it")),
        (Some(one), Some(other)) => Err(format!(
            "`{words}` is on lines {} and {} of the program; quote more of the one that you mean",
            one + 1,
            other + 1
        )),
    }
}

/// The lines that `PART OF A LINE` or `FIRST ... LAST` names.
pub(super) fn marked(text: &str, named: &str) -> Result<Lines, String> {
    let (first, last) = named.split_once(" ... ").unwrap_or((named, ""));
    let with = |words| text.lines().enumerate().filter(move |(_, line)| line.contains(words)).map(|it| it.0);
    let from = only(with(first), first)?;
    let to = only(with(last).filter(|to| *to >= from).take(1), last)?;
    Ok((from as u32 + 1, to as u32 + 1))
}

/// The first line on which two texts differ.
pub(super) fn first_difference(one: &str, other: &str) -> u32 {
    one.lines().zip(other.lines()).take_while(|(one, other)| one == other).count() as u32 + 1
}

/// Whether `text` has the header of the lesson's program, and all that follows its first check or its traitor's `lie`.
pub fn keeps_checks(lesson: &str, text: &str) -> bool {
    let (given, own) = (Code::of(lesson), Code::of(text));
    let has_traitors = sandbox::header(lesson).iter().flatten().any(|(key, _)| key == "traitors");
    let functions = Vec::from_iter(CHECKS.into_iter().chain(has_traitors.then_some("lie")));
    let locked = given.items_from(&functions);
    // A check inside `impl Node` cannot be locked without the handlers.
    let mut heads = functions.iter().flat_map(|name| given.find(&format!("fn {name}(")));
    heads.all(|head| locked.iter().any(|item| item.contains(&head.start)))
        && locked.iter().all(|item| own.kept(&given, item).is_some())
        && super::keeps_header(lesson, text)
}

/// The program with handlers that do nothing.
pub(super) fn idle(text: &str) -> String {
    let mut text = text.to_owned();
    for handler in ["fn start(", "fn timer(", "fn message("] {
        if let Some(body) = text.find(handler).and_then(|at| Some(at + text[at..].find('{')?)) {
            text.insert_str(body + 1, " if true { return; }");
        }
    }
    text
}
