//! The result texts of an answered step, for the text panel and for screen readers.

use lightcone_course::lesson::Choice;
use lightcone_course::scenes::Evidence;
use lightcone_words::say;

use super::Phase;
use super::plain;
use crate::Model;

impl Model {
    /// Fills in the step's result texts with values from the current run.
    pub(super) fn describe_result(&mut self) {
        let evidence = Evidence::new(self.session.engine(), self.session.spec(), self.session.is_over());
        self.lesson.fill_texts(&evidence);
    }

    /// Copies the step's heading or result to the status, which screen readers announce.
    pub(super) fn announce_heading(&mut self) {
        let guide = self.guide();
        let Some(step) = guide.present() else { return };
        let said = guide.prediction().filter(|_| guide.phase == Phase::Answered);
        let verdict = said.and_then(|nth| step.text.choices.get(nth)).map(verdict).unwrap_or_default();
        let result = if guide.told.result.is_empty() { &step.text.heading } else { &guide.told.result };
        let parts = match right_answer(self).filter(|_| said.is_some()) {
            Some(right) => [verdict, guide.told.reply.clone(), right],
            None => [verdict, result.clone(), String::new()],
        };
        let parts = parts.iter().filter(|html| !html.is_empty());
        self.announce(parts.map(|html| plain(html)).collect::<Vec<_>>().join(" "));
    }
}

/// Returns an HTML sentence that states the correct answer, once the learner's answer has proved wrong.
pub fn right_answer(model: &Model) -> Option<String> {
    let guide = model.guide();
    guide.corrected.or(guide.chosen.filter(|_| guide.is_refuted()))?;
    let text = guide.present()?.text.choices.get(guide.right_choice()?)?.text.trim_end_matches('.');
    let what = ["<strong>", text, "</strong>"].concat();
    Some(match guide.is_right_run_due() {
        true => say!("lesson.right-answer-runs", what),
        false => say!("lesson.right-answer", what),
    })
}

/// Returns a short text that states whether `chosen` is correct.
pub(crate) fn verdict(chosen: &Choice) -> String {
    if chosen.is_right { say!("lesson.right") } else { say!("lesson.not-right") }.to_owned()
}
