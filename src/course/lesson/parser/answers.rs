//! Parses a step's answer choices, their feedback, and the assertions that verify them.

use pulldown_cmark::{Event, Tag, TagEnd};

use super::LessonParser;
use crate::lesson::sanitize::{Piece, inline, render};
use crate::lesson::source::{ParsedExtent, StatedFact, StepSource};
use crate::lesson::syntax::expressions::Reader;
use crate::lesson::syntax::markdown::take_block;
use crate::lesson::{Choice, Problem, Said};

impl LessonParser<'_> {
    pub(super) fn choices(
        &self,
        items: &[&[Piece<'_>]],
        at: usize,
        reader: &Reader,
        source: &mut StepSource,
    ) -> Vec<Choice> {
        let mut choices: Vec<Choice> = items.iter().map(|item| self.choice(item, reader)).collect();
        let right = choices.iter().filter(|choice| choice.is_right).count();
        if !choices.is_empty() && (choices.len() < 2 || right != 1) {
            let what =
                "a question needs two choices or more, with only the right one in bold: `- **choice**`";
            self.record_error(self.error_at(at, what));
            choices.iter_mut().for_each(|choice| choice.is_right = false);
            source.legible = source.legible.min(ParsedExtent::Run);
        }
        choices
    }

    /// Parses a list item into an answer choice and the feedback below it.
    fn choice(&self, item: &[Piece<'_>], reader: &Reader) -> Choice {
        let is_paragraph = matches!(item.first(), Some((Event::Start(Tag::Paragraph), _)));
        let mut rest = item;
        let text = if is_paragraph { take_block(&mut rest) } else { std::mem::take(&mut rest) };
        // Bold marks the correct choice in the source. Remove it, or it would give the answer away.
        let is_strong =
            |event: &Event<'_>| matches!(event, Event::Start(Tag::Strong) | Event::End(TagEnd::Strong));
        let plain: Vec<Piece<'_>> = text.iter().filter(|(event, _)| !is_strong(event)).cloned().collect();
        let is_right = plain.len() < text.len();
        Choice { text: inline(&plain), is_right, reply: self.template(rest, reader) }
    }

    pub(super) fn template(&self, pieces: &[Piece<'_>], reader: &Reader) -> Said {
        let at = pieces.first().map_or(0, |(_, at)| *at);
        let (said, mistakes) = reader.template_with_errors(&render(pieces));
        mistakes.iter().for_each(|why| self.record_error(self.error_at(at, why)));
        said
    }
}

/// Parses the assertion in a lesson's `shows` line. `nth` is the `N` of `shows N`, which ties the assertion
/// to an answer choice. It is empty for a plain `shows`.
pub(super) fn stated(
    line: usize,
    nth: &str,
    text: &str,
    reader: &Reader,
    choices: usize,
) -> Result<StatedFact, Problem> {
    let choice = nth.parse::<usize>().ok().filter(|nth| (1..=choices).contains(nth)).map(|nth| nth - 1);
    if choice.is_none() && !nth.is_empty() {
        let why =
            format!("the step has no answer {nth}; write `shows 2:` for the second of its {choices} answers");
        return Err(Problem::error(line, why));
    }
    let fact = reader.fact(text).map_err(|why| Problem::error(line, why))?;
    Ok(StatedFact { line, choice, text: text.to_owned(), fact })
}
