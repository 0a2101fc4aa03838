//! Warns of a block whose name is nearly one of a lesson's. Any unknown name is valid, and makes the block plain code.

use pulldown_cmark::{CodeBlockKind, Event, Tag};

use crate::lesson::file::with_plain_indents;
use crate::lesson::sanitize::marked;
use crate::lesson::{MAX_LENGTH, Problem, nearest, offer};

const BLOCKS: [&str; 16] = [
    "run",
    "beats",
    "figure",
    "problem",
    "summary",
    "write",
    "program",
    "change",
    "mend",
    "challenge",
    "puzzle",
    "cause",
    "cure",
    "goal",
    "variation",
    "cheat",
];

/// The one name that goes on, with a number. The reader reports a wrong number.
const FOR_ANSWER: &str = "change for answer";

/// Words that authors take for a block's name, each with that name.
const SYNONYMS: [(&str, &str); 3] = [("fix", "mend"), ("exercise", "write"), ("fig", "figure")];

/// Names that authors give to a problem's figure. The problem would then be generated. Elsewhere they can be plain code.
const GIVEN: [&str; 4] = ["log", "logs", "raft-logs", "history"];

/// Languages that are one letter away from a block's name.
const LANGUAGES: [&str; 7] = ["go", "chat", "bats", "ron", "rune", "curl", "cue"];

pub(super) fn misspelt(text: &str) -> Vec<Problem> {
    if text.len() > MAX_LENGTH {
        return Vec::new();
    }
    let text = with_plain_indents(text);
    let fence = |(event, at): (Event<'_>, usize)| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(name))) => Some((name.into_string(), at)),
        _ => None,
    };
    let fences = Vec::from_iter(marked(&text).into_iter().filter_map(fence));
    let warning = |(place, (name, at)): (usize, &(String, usize))| {
        let lower = name.to_ascii_lowercase();
        let is_given = GIVEN.contains(&lower.as_str())
            && fences.get(place + 1).is_some_and(|(next, _)| next == "problem");
        let meant = if is_given { "figure".to_owned() } else { meant(&lower)? };
        let why = format!("there is no block {name:?}, so this is shown as code; perhaps write `{meant}`");
        Some(Problem::warning(text[..*at].matches('\n').count() + 1, why))
    };
    fences.iter().enumerate().filter_map(warning).collect()
}

/// The right name for a wrong one in lower case. Only its first word counts, as in `run:` or `{run}`.
fn meant(name: &str) -> Option<String> {
    let word = name.split(|it: char| !it.is_alphabetic()).find(|word| !word.is_empty())?;
    if BLOCKS.contains(&name)
        || name == offer::BLOCK
        || name.starts_with(FOR_ANSWER)
        || LANGUAGES.contains(&word)
    {
        return None;
    }
    let known = nearest::plain(&BLOCKS);
    let block = match SYNONYMS.iter().find(|(synonym, _)| *synonym == word) {
        Some((_, block)) => *block,
        None => nearest::misspelt(word, &known).and(nearest::near(word, &known).first().copied())?,
    };
    let number = name.split(|it: char| !it.is_ascii_digit()).find(|digits| !digits.is_empty());
    Some(match number {
        Some(number) if block == "change" => format!("{FOR_ANSWER} {number}"),
        _ if block == "mend" && name.contains("choice") => offer::BLOCK.to_owned(),
        _ => block.to_owned(),
    })
}
