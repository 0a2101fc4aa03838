//! Printed practice problems. A worksheet with personalised problems comes in several variants, each with its
//! own answer key.

use lightcone_course::lesson::Lesson;
use lightcone_course::lesson::practice::ProblemSpec;
use lightcone_diagram::{Theme, svg};
use lightcone_words::markup::escape;

use super::{Print, PrintedStep, WIDTH, without_gestures};
use crate::logic::hand_in::format::problems::Learner;
use crate::logic::hand_in::problems;
use crate::logic::lesson::kinds::problem::feedback;
use crate::logic::screens::practice;

/// The names of a worksheet's variants.
pub const NAMES: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];

/// Returns whether the lesson has personalised problems, so that its printed variants differ.
pub fn differ(lesson: &Lesson) -> bool {
    lesson.steps.iter().filter_map(|step| step.task.problem()).any(ProblemSpec::is_personal)
}

/// Prepares one variant of a problem step for printing. Returns `None` if the step is not a problem.
pub fn problem(lesson: &Lesson, index: usize, print: Print, variant: usize) -> Option<PrintedStep> {
    posed(lesson, index, print, variant, (WIDTH, Theme::Light))
}

/// Like `problem`, but with the given picture width and theme.
pub(super) fn posed(
    lesson: &Lesson,
    index: usize,
    print: Print,
    variant: usize,
    (width, theme): (f64, Theme),
) -> Option<PrintedStep> {
    let step = lesson.steps.get(index)?;
    let spec = step.task.problem()?;
    let paragraph = |text: &str| format!("<p>{}</p>", escape(text));
    // A generated problem cannot reveal an earlier answer.
    let starts_page = print == Print::Worksheet && index > 0 && !spec.is_personal();
    let (heading, text) = (step.text.heading.clone(), without_gestures(&step.text.body));
    let mut printed = PrintedStep { heading, text, starts_page, ..PrintedStep::default() };
    match problems::pose(spec, (lesson.id, &step.id), Learner::of_variant(variant)) {
        Ok(problem) => {
            printed.text += &paragraph(&problem.paper_instruction());
            printed.picture = svg::write(&practice::paper(&problem, print == Print::Key, width), theme);
            problem.rule().clone_into(&mut printed.caption);
            if print == Print::Key {
                printed.told = feedback(spec);
                let key = practice::with_remark(&problem, &problem.key_text());
                printed.told.answer = paragraph(&key) + &without_gestures(&spec.answer);
            }
        }
        Err((_, why)) => printed.text += &paragraph(&why),
    }
    Some(printed)
}
