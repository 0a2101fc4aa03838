//! Checks that every literal number in a sentence about a run is backed by that run.
//!
//! This covers beats, captions, feedback on answers and the heading of an answered step. Other prose also
//! states general facts, so there only counts of labelled events, such as "19 pulls", are checked. The check
//! only compares values: it cannot tell whether two equal numbers refer to the same thing.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use lightcone_app::{beats, screen};
use lightcone_diagram::shape::Shape;

use super::walk::{Sight, Stop};
use crate::players::learner::lesson_path;

/// The number words that are checked. "One" and "two" are omitted, because they usually just mean "a" and
/// "both".
const NUMERALS: [&str; 10] =
    ["three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve"];

/// The keys in a lesson file whose values configure the run or are checked against it.
const CHECKED_KEYS: [&str; 6] = ["shows", "set", "answer", "solved by", "until", "before"];

/// Returns `text` with each span from `open` to `close` replaced by a space.
fn without(text: &str, open: char, close: char) -> String {
    let mut parts = text.split(open);
    let first = parts.next().into_iter();
    let rest = parts.map(|part| part.split_once(close).map_or(part, |(_, rest)| rest));
    Vec::from_iter(first.chain(rest)).join(" ")
}

/// Returns each number in `text`, normalised to digits, with the word that follows it.
fn counts(text: &str) -> Vec<(String, &str)> {
    let words = text.split(|letter: char| !letter.is_alphanumeric() && !".,".contains(letter));
    let words = Vec::from_iter(words.map(|word| word.trim_matches(['.', ','])).filter(|it| !it.is_empty()));
    let count = |(index, word): (usize, &&str)| {
        let digits = match NUMERALS.iter().position(|it| it.eq_ignore_ascii_case(word)) {
            Some(nth) => (nth + 3).to_string(),
            None => word.replace(',', "").parse::<f64>().ok().filter(|it| it.is_finite())?.to_string(),
        };
        Some((digits, words.get(index + 1).copied().unwrap_or("")))
    };
    words.iter().enumerate().filter_map(count).collect()
}

fn numbers(text: &str) -> impl Iterator<Item = String> {
    counts(text).into_iter().map(|(number, _)| number)
}

/// The numbers that occur in the Markdown source of a lesson step.
#[derive(Default)]
struct Written {
    /// The literal numbers in the step's sentences, outside `{...}` placeholders.
    typed: BTreeSet<String>,
    /// The numbers that are known to be true of the step's run, because they occur in the step's settings or
    /// in its assertions about that run.
    checked: BTreeSet<String>,
}

impl Written {
    /// Collects the numbers in a lesson step's source. `beat` optionally gives the index of one narrated
    /// animation in the step. In that case, only the settings and the assertions up to and including that
    /// animation count as verifying a number.
    fn of(source: &str, beat: Option<usize>) -> Self {
        let (mut written, mut block, mut beats) = (Self::default(), "", 0);
        for line in source.lines() {
            if let Some(name) = line.strip_prefix("```") {
                block = name;
            } else if block.is_empty() || block == "beats" && !line.starts_with(' ') {
                beats += usize::from(block == "beats" && !line.is_empty());
                written.typed.extend(numbers(&without(line, '{', '}')));
            } else if let ("run" | "beats", Some((key, value))) = (block, line.trim().split_once(": ")) {
                let applies = match beat {
                    Some(index) if block == "beats" => beats <= index + 1,
                    Some(_) => key == "set",
                    None => true,
                };
                if key.starts_with("caption") {
                    written.typed.extend(numbers(&without(value, '{', '}')));
                    written.checked.extend(numbers(key).filter(|_| applies));
                } else if applies
                    && CHECKED_KEYS.iter().any(|it| key.starts_with(it))
                    && !value.contains(" if ")
                {
                    written.checked.extend(numbers(value));
                }
            }
        }
        written
    }
}

/// Returns the numbers that the picture shows about the run: the node count, and every number in a text other
/// than an axis label.
fn drawn(sight: &Sight<'_>) -> BTreeSet<String> {
    let (drawing, mut all) = (sight.painted(0), BTreeSet::from([sight.model.trace().nodes().to_string()]));
    for figure in drawing.layers.iter().flatten().filter(|it| !matches!(it.class, "axis" | "tick")) {
        for (shape, _) in &figure.shapes {
            if let Shape::Text { text, .. } = shape {
                all.extend(numbers(text));
            }
        }
    }
    all
}

pub fn numbers_in_sentences_are_backed_by_the_run(sight: &Sight<'_>) -> Vec<String> {
    let (at, model) = (sight.at, sight.model);
    let file = std::fs::read_to_string(lesson_path(at.lesson.topic.id)).expect("the lesson's file");
    let source = file.split("\n## ").nth(at.index + 1).expect("the step");
    let beat = beats::view(model).filter(|_| sight.stop == Stop::Beat);
    let mut written = Written::of(source, beat.as_ref().map(|beat| beat.index));
    let (sentences, prose) = if let Some(beat) = beat {
        (vec![beat.caption], String::new())
    } else {
        let step = screen::step(model).expect("a step");
        let mut sentences = vec![screen::caption(model).text];
        sentences.extend((step.heading != at.step.text.heading).then_some(step.heading));
        if let Some(outcome) = step.outcome {
            // The feedback may quote a number from the learner's wrong answer.
            written.checked.extend(numbers(&outcome.said).filter(|_| !outcome.is_right));
            sentences.push(outcome.reply);
        }
        (sentences, step.text)
    };
    let is_label =
        |noun: &str| noun.strip_suffix('s').is_some_and(|it| source.contains(&format!("\"{it}\"")));
    let (drawn, mut found) = (LazyCell::new(|| drawn(sight)), Vec::new());
    for (html, is_of_run) in sentences.iter().map(|it| (it, true)).chain([(&prose, false)]) {
        let text = without(html, '<', '>');
        for (number, noun) in counts(&text) {
            if written.typed.contains(&number) && (is_of_run || is_label(noun)) {
                at.lesson.count();
                if !written.checked.contains(&number) && !drawn.contains(&number) {
                    found.push(format!("{number} needs a measure or a `shows`: {}", text.trim()));
                }
            }
        }
    }
    found
}

#[test]
fn number_in_lesson_text_is_verified_only_by_an_assertion_about_the_same_run() {
    let source = "```beats\nFour know.\nNow 1,500 do.\n  shows: count send = 4\n```\nIn {time 7th send}.\n\
                  ```run\nshows: count send = 6\nshows: count send = 19 if seed = 2\nwindow: 8 s to 9 s\n```";
    assert_eq!(Vec::from_iter(Written::of(source, None).typed), ["1500", "4"]);
    let checked = |beat| Vec::from_iter(Written::of(source, beat).checked).join(" ");
    assert_eq!([Some(0), Some(1), None].map(checked), ["", "4", "4 6"]);
}
