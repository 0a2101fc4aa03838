//! View-models for the program editor: the lines that a step or event refers to, and whether the run has
//! passed.

use lightcone_course::lesson::ShownRun;
use lightcone_course::scenes::sandbox;

use crate::{Model, Selection};

/// The one-based source lines that a lesson step highlights.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepLines {
    /// The line to scroll to.
    pub first: u32,
    marked: Vec<(u32, u32)>,
    text: String,
}

impl StepLines {
    /// Returns the highlighted ranges as (first line, last line), shifted to match the edited source `text`.
    pub fn marked_in(&self, text: &str) -> Vec<(u32, u32)> {
        let same = self.text.lines().zip(text.lines()).take_while(|(one, other)| one == other).count() as u32;
        let more = text.lines().count() as i32 - self.text.lines().count() as i32;
        let moved = |line: u32, from: u32| if line > from { line.saturating_add_signed(more) } else { line };
        self.marked.iter().map(|(first, last)| (moved(*first, same + 1), moved(*last, same))).collect()
    }
}

/// Returns the source lines that the current step highlights, if any.
pub fn step_lines(model: &Model) -> Option<StepLines> {
    if model.guide().is_ending() {
        return None;
    }
    let ShownRun { spec, picture, .. } = model.pictured_run()?;
    let (text, first) = (spec.program()?, picture.first_line?);
    let is_running = |answer| {
        model.pictured_task().tried().iter().any(|(own, run)| *own == answer && run.program() == Some(text))
    };
    if let Some((_, marked)) = picture.answer_lines.iter().find(|(answer, _)| is_running(*answer)) {
        return Some(StepLines { first: marked.first()?.0, marked: marked.clone(), text: text.to_owned() });
    }
    Some(StepLines { first, marked: picture.lines.clone(), text: text.to_owned() })
}

/// Extracts the `marked` line ranges from `text`, removing common indentation and putting an ellipsis between
/// ranges.
pub fn excerpt(text: &str, marked: &[(u32, u32)]) -> String {
    let is_marked = |number: &u32| marked.iter().any(|(first, last)| (first..=last).contains(&number));
    let lines: Vec<(u32, &str)> = (1..).zip(text.lines()).filter(|(number, _)| is_marked(number)).collect();
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let part = |part: &[(u32, &str)]| {
        let common =
            part.iter().filter(|it| !it.1.trim().is_empty()).map(|it| indent(it.1)).min().unwrap_or(0);
        part.iter().map(|it| it.1.get(common..).unwrap_or_default()).collect::<Vec<_>>().join("\n")
    };
    lines.chunk_by(|one, next| one.0 + 1 == next.0).map(part).collect::<Vec<_>>().join("\n⋯\n")
}

/// Returns the line range of the handler that produced the selected event, and the line to scroll to.
pub fn handler(model: &Model) -> Option<((u32, u32), u32)> {
    let event = match model.view.selection {
        Selection::Event(event) => event,
        Selection::Message(message) if message.index() < model.trace().messages() => {
            model.trace().sent(message)?
        }
        _ => return None,
    };
    let origin = sandbox::origin(model.engine(), Some(event).filter(|it| it.index() < model.trace().len())?)?;
    Some((origin.lines, origin.line.unwrap_or(origin.lines.0)))
}

#[cfg(test)]
mod tests {
    use super::excerpt;

    #[test]
    fn code_excerpt_contains_the_selected_lines_with_common_indentation_removed() {
        let text = "fn a() {\n    if x {\n        y();\n    }\n}\n  z();";
        assert_eq!(excerpt(text, &[(6, 9), (2, 4)]), "if x {\n    y();\n}\n⋯\nz();");
        assert_eq!(excerpt(text, &[]), "");
    }
}
