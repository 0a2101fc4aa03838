//! Printed program listings. A new program is printed in full, and later steps print only the relevant lines.

use lightcone_course::lesson::{Lesson, Task};

use super::Print;
use crate::logic::lesson::hides_program;

/// Number of context lines printed before and after a highlighted line.
const CONTEXT: usize = 3;

/// A program is reprinted in full if more than this many lines differ from the previous step's.
const MAX_CHANGED: usize = 20;

/// A line of a printed program listing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PrintedLine {
    /// The line number, starting at 1.
    pub number: usize,
    /// The line's text, including its indentation.
    pub text: String,
    /// Whether the line is highlighted because the step refers to it.
    pub is_marked: bool,
}

/// Returns the program to print for a step. A worksheet omits one that the screen does not show, because its source
/// contains the facts that the question hides.
fn program(lesson: &Lesson, index: usize, print: Print) -> Option<&str> {
    let step = lesson.steps.get(index)?;
    let shown = step.run.as_ref()?;
    let is_hidden =
        hides_program(&shown.picture, &shown.picture.absent) && !matches!(step.task, Task::Mend(_));
    if is_hidden && print == Print::Worksheet {
        return None;
    }
    shown.spec.program()
}

/// Returns a step's full listing and its excerpt. The full listing is empty unless the step introduces the
/// program. The excerpt has the highlighted and changed lines, with context.
pub(super) fn of_step(lesson: &Lesson, index: usize, print: Print) -> (Vec<PrintedLine>, Vec<PrintedLine>) {
    let Some(text) = program(lesson, index, print) else { return Default::default() };
    let ranges =
        lesson.steps.get(index).and_then(|step| step.run.as_ref()).map_or(&[][..], |it| &it.picture.lines);
    let is_marked = |number| ranges.iter().any(|it| (it.0..=it.1).contains(&(number as u32)));
    let before = (0..index).rev().find_map(|index| program(lesson, index, print));
    match before.map(|before| changed(before, text)).filter(|it| it.len() <= MAX_CHANGED) {
        Some(changed) => (Vec::new(), excerpt(text, &is_marked, &changed)),
        None => (numbered(text, &|_| false), excerpt(text, &is_marked, &[])),
    }
}

/// Returns an excerpt of the fixed program that highlights the lines that differ from `given`.
pub(super) fn of_mend(given: &str, mended: &str) -> Vec<PrintedLine> {
    let changed = changed(given, mended);
    excerpt(mended, &|number| changed.contains(&number), &[])
}

/// Returns the numbers of the lines in `text` that are new or directly follow a deletion.
fn changed(before: &str, text: &str) -> Vec<usize> {
    let (old, new): (Vec<_>, Vec<_>) = (before.lines().collect(), text.lines().collect());
    let (mut changed, mut from, mut to) = (Vec::new(), 0, 0);
    while to < new.len() {
        if old.get(from) == Some(&new[to]) {
            (from, to) = (from + 1, to + 1);
            continue;
        }
        // Resynchronise at the nearest two matching lines. One line is not enough, since braces match
        // everywhere.
        let agree = |&(deleted, added): &(usize, usize)| {
            (0..2).all(|nth| old.get(from + deleted + nth) == new.get(to + added + nth))
        };
        let mut skips = (1..=old.len() + new.len()).flat_map(|sum| (0..=sum).map(move |it| (it, sum - it)));
        let (deleted, added) = skips.find(agree).unwrap_or((0, new.len() - to));
        changed.extend((to + 1..=to + added.max(1)).filter(|number| *number <= new.len()));
        (from, to) = (from + deleted, to + added);
    }
    changed
}

fn numbered(text: &str, is_marked: &dyn Fn(usize) -> bool) -> Vec<PrintedLine> {
    let one = |(text, number): (&str, usize)| PrintedLine {
        number,
        text: text.to_owned(),
        is_marked: is_marked(number),
    };
    text.lines().zip(1..).map(one).collect()
}

/// Returns the highlighted lines and the lines listed in `also`, with surrounding context.
fn excerpt(text: &str, is_marked: &dyn Fn(usize) -> bool, also: &[usize]) -> Vec<PrintedLine> {
    let mut lines = numbered(text, is_marked);
    let is_wanted = |number| is_marked(number) || also.contains(&number);
    lines.retain(|line| (line.number.saturating_sub(CONTEXT)..=line.number + CONTEXT).any(is_wanted));
    lines
}

#[cfg(test)]
mod tests {
    use super::changed;

    #[test]
    fn diff_returns_the_numbers_of_the_changed_lines() {
        let lines = |letters: &str| letters.chars().flat_map(|it| [it, '\n']).collect::<String>();
        for (text, wanted) in [
            ("abcdefg", &[][..]),
            ("aXcdeYg", &[2, 6]),
            ("abXYcdefg", &[3, 4]),
            ("abefg", &[3]),
            ("abcdefgX", &[8]),
            ("XY", &[1, 2]),
        ] {
            assert_eq!(changed(&lines("abcdefg"), &lines(text)), wanted, "{text}");
        }
    }
}
