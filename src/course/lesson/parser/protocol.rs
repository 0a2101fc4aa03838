//! Parses a step whose `run` block sets a task on a protocol.
//!
//! The release page keeps this code out of the downloads of other lessons and of the puzzles.

use std::sync::Arc;

use lightcone_engine::late;
use pulldown_cmark::{Event, HeadingLevel, Tag};

use super::practice::EXCLUDED;
use super::{InheritedState, LessonParser};
use crate::lesson::sanitize::{Piece, render};
use crate::lesson::source::StepSource;
use crate::lesson::syntax::block::lines_and_mistakes;
use crate::lesson::syntax::expressions::Reader;
use crate::lesson::syntax::markdown::{is_fenced, take_block, take_fenced, text_of};
use crate::lesson::syntax::protocol;
use crate::lesson::{Problem, Said, ShownRun, Step, StepText, Task};
use crate::protocols::algorithm::{self, Error};

type Parse =
    fn(&LessonParser<'_>, &[Piece<'_>], &mut InheritedState, &mut StepSource) -> Result<Step, Problem>;

late! {
    const TASK_PARSER: Late<Parse> = parse;
    pub fn provide_protocol_tasks;
}

/// Returns whether a lesson or a block has a line that only a task on a protocol can have.
pub fn has_protocol_task(text: &str) -> bool {
    text.lines().map(str::trim_start).any(|line| line.starts_with("protocol:") || line.starts_with("faults:"))
}

/// Returns the index of the `run` block that names a protocol, if `section` has one.
pub(super) fn block_of(section: &[Piece<'_>]) -> Option<usize> {
    (0..section.len()).find(|index| {
        is_fenced("run", &section[*index]) && has_protocol_task(&text_of(take_block(&mut &section[*index..])))
    })
}

impl LessonParser<'_> {
    pub(super) fn protocol_step(
        &self,
        heading: String,
        section: &[Piece<'_>],
        inherited: &mut InheritedState,
        source: &mut StepSource,
    ) -> Result<Step, Problem> {
        let why = "a task on a protocol cannot be shown here; open the lesson in the full page";
        let parser = TASK_PARSER.get().map_err(|_| Problem::error(source.heading, why.to_owned()))?;
        let mut step = parser(self, section, inherited, source)?;
        step.text.heading = heading;
        Ok(step)
    }
}

/// Parses everything but the step's heading.
fn parse(
    parser: &LessonParser<'_>,
    section: &[Piece<'_>],
    inherited: &mut InheritedState,
    source: &mut StepSource,
) -> Result<Step, Problem> {
    let (text, section) = take_fenced("algo", section);
    let section = &section[..];
    if let Some((at, text)) = &text {
        let wrong = |it: Error| (it.line as usize - 1, format!("{}; {}", it.message, it.remedy));
        let read = algorithm::read(&[text, "\n"].concat());
        inherited.algorithm = Some(read.map_err(|why| parser.in_block(*at, wrong(why)))?);
    }
    let (before, mut after) = section.split_at(block_of(section).unwrap_or(0));
    let at = after.first().map_or(0, |(_, at)| *at);
    let block = text_of(take_block(&mut after));
    for piece in before.iter().chain(after) {
        if let Some(name) = EXCLUDED.iter().find(|name| is_fenced(name, piece)) {
            let why =
                format!("a task on a protocol cannot have this `{name}` block; split it into two steps");
            return Err(parser.error_at(piece.1, &why));
        }
    }
    let (lines, keyless) = lines_and_mistakes(&block);
    if let Some((place, _)) = keyless.first() {
        let why = "this line has no key; write `key: value`, as in `faults: at most 2 of lose`";
        return Err(parser.in_block(at, (*place, why.to_owned())));
    }
    let task = match protocol::read(&lines, inherited.algorithm.as_ref()) {
        Ok(task) => task,
        Err(mut bad) => {
            let last = bad.pop().unwrap_or_default();
            bad.into_iter().for_each(|mistake| parser.record_error(parser.in_block(at, mistake)));
            return Err(parser.in_block(at, last));
        }
    };
    if let Some((at, _)) = text.filter(|_| task.start.algorithm_text().is_none()) {
        return Err(parser.error_at(at, "the task does not run this block; write `protocol: algorithm`"));
    }
    source.keys.extend(lines.iter().map(|(place, key, _)| (parser.line(at) + 1 + place, (*key).to_owned())));
    source.answer = after.first().map_or(source.heading, |(_, at)| parser.line(*at));

    (inherited.reader, inherited.ending, inherited.figure) = (Reader::new(&task.start), None, None);
    let mut result = Said::default();
    if let Some((Event::Start(Tag::Heading { level: HeadingLevel::H3, .. }), _)) = after.first() {
        let heading = take_block(&mut after);
        result = parser.template(&heading[1..heading.len() - 1], &inherited.reader);
    }
    let answer = parser.template(after, &inherited.reader);
    let text = StepText { body: render(before), result, answer, ..StepText::default() };

    let mut shown = ShownRun { spec: task.start.clone(), ..task.protocol.run.clone() };
    shown.controls.settings.retain(|name| task.unlocked.contains(&name.as_str()));
    Ok(Step { run: Some(shown), ..Step::new(text, Task::Protocol(Arc::new(task))) })
}
