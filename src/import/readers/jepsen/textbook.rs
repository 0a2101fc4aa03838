//! A history as textbooks write it: a line for each process, as in `P1: W(x)1 R(x)2`.
//!
//! # What it does
//! Reads `W(x)1`, `w(x,1)`, `write(x=1)` and `R(x) -> 1`. `NIL` or `⊥` is the value of a key that nobody has written. A process
//! may have several lines.
//!
//! # What to look for
//! Only the order within each process is known: how far right an operation stands means nothing. So every level can be judged
//! except linearizability, which needs times.
//!
//! # Sources
//! The notation is the usual one of courses on consistency models.

use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Execution, Options, Unread, untimed};

use super::caveats::Caveats;
use super::edn::Edn;
use super::step::{Function, Kind, Step};
use super::{Size, events, operations, pairing};
use crate::text::{Part, Text};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "textbook",
    title: "History from a textbook",
    doc: lightcone_engine::module_doc!("textbook.rs"),
    recognise,
    read,
};

/// How many lines decide whether a text is such a history.
const MAX_PROBED: usize = 100;

const NOTHING: [&str; 5] = ["nil", "null", "none", "⊥", "∅"];

/// The lines that hold more than a comment or a rule between two processes.
fn lines<'t>(text: &'t Text<'_>) -> impl Iterator<Item = (u32, &'t str)> + Clone {
    let bare = |(number, line): (u32, &'t str)| (number, line.split('#').next().unwrap_or(line).trim());
    Part::whole(text).lines().map(bare).filter(|(_, line)| !line.chars().all(|sign| "-_=─".contains(sign)))
}

/// Every line begins like a process, and one is read to its end. So a typo is reported, and a log with clocks is not taken.
fn recognise(text: &Text<'_>) -> bool {
    let mut probed = lines(text).take(MAX_PROBED).map(|(_, line)| process(line));
    let is_whole = |mut rest: &str| {
        while operation(&mut rest).is_some() {
            if rest.is_empty() {
                return true;
            }
        }
        false
    };
    probed.clone().all(|line| line.is_some_and(|(_, rest)| rest.is_empty() || function(rest).is_some()))
        && probed.any(|line| line.is_some_and(|(_, rest)| is_whole(rest)))
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let (mut placed, mut counts, mut size) = (Vec::new(), BTreeMap::new(), Size::default());
    for (number, line) in lines(text) {
        let bad = |found: &str, what: &str| {
            BadLog(format!(
                "line {number}: \"{found:.20}\" is no {what}; write a line such as `P1: W(x)1 R(x)2`"
            ))
        };
        let (name, mut rest) = process(line).ok_or_else(|| bad(line, "process"))?;
        while !rest.is_empty() {
            let (function, key, value) =
                operation(&mut rest).ok_or_else(|| bad(rest, "read or write with a key and a value"))?;
            let (count, is_read) = (counts.entry(name).or_insert(0_usize), function == Function::Read);
            *count += 1;
            for kind in [Kind::Invoke, Kind::Ok] {
                let step = Step {
                    process: name.to_owned(),
                    does: if is_read { "read" } else { "write" }.into(),
                    function: Some(function),
                    key: Edn::Text(key.into()),
                    value: if is_read && kind == Kind::Invoke { Edn::Nil } else { value_of(value) },
                    has_value: true,
                    ..Step::new(number, kind)
                };
                size.add(&step)?;
                placed.push((*count, step));
            }
        }
    }
    // The processes run side by side, so that the order of their lines decides nothing.
    placed.sort_by_cached_key(|(count, step)| (*count, step.kind == Kind::Ok));
    let steps: Vec<Step> = placed.into_iter().map(|(_, step)| step).collect();
    let (mut trace, mut caveats) = (events(&steps)?, Caveats::default());
    let calls = pairing::pair(&steps, &mut Unread::default(), &mut caveats);
    operations::add_notes(&mut trace, &steps, &calls, &mut caveats);
    let mut read = Execution::drawn(trace);
    read.remarks.gaps.add(steps.first().map_or(1, |step| step.line), Some(untimed::REMARK.to_owned()));
    caveats.into_gaps(&mut read.remarks.gaps);
    Ok(vec![Source::Run(Box::new(read))])
}

/// A line's process, and its operations.
fn process(line: &str) -> Option<(&str, &str)> {
    let (name, rest) = line.split_once(':')?;
    (!name.is_empty() && name.split_whitespace().all(is_word)).then(|| (name.trim(), rest.trim()))
}

fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() || "_-.'⊥∅".contains(sign)
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.chars().all(is_in_word)
}

/// Reads `W(`, `r2(` or `write (`, and returns what follows.
fn function(text: &str) -> Option<(Function, &str)> {
    let (name, rest) = text.split_once('(')?;
    let name = name.trim_end().trim_end_matches(|sign: char| sign.is_numeric() || sign == '_');
    let function = Function::named(&name.to_ascii_lowercase())?;
    matches!(function, Function::Read | Function::Write).then_some((function, rest))
}

/// Takes the first operation, as function, key and value.
fn operation<'t>(text: &mut &'t str) -> Option<(Function, &'t str, &'t str)> {
    let (function, rest) = function(text)?;
    let (inside, mut rest) = rest.split_once(')')?;
    let (key, value) = inside.split_once([',', '=']).unwrap_or_else(|| {
        let behind = rest.trim_start();
        let signs = ["->", "=>", "→", "=", ":"];
        let behind = signs.iter().find_map(|sign| behind.strip_prefix(sign)).unwrap_or(behind).trim_start();
        rest = behind.trim_start_matches(is_in_word);
        (inside, behind[..behind.len() - rest.len()].trim_end_matches('.'))
    });
    let (key, value) = (key.trim(), value.trim());
    let rest = rest.trim_start_matches(|sign: char| sign.is_whitespace() || ",;.".contains(sign));
    // In `W(x) R(x)1`, the `R` is no value.
    (is_word(key) && is_word(value) && !rest.starts_with('(')).then(|| {
        *text = rest;
        (function, key, value)
    })
}

fn value_of(text: &str) -> Edn {
    if NOTHING.iter().any(|word| word.eq_ignore_ascii_case(text)) {
        return Edn::Nil;
    }
    text.parse().map_or_else(|_| Edn::Text(text.into()), Edn::Int)
}
