//! What a step says once its run is decided: beside the picture, and to a screen reader.

use lightcone_course::lesson::{Choice, Step};
use lightcone_course::scenes::Evidence;
use lightcone_words::say;

use super::Phase;
use crate::Model;

impl Model {
    /// Says what the run shows, with its numbers.
    pub(super) fn tell(&mut self) {
        let evidence = Evidence::new(self.session.engine(), self.session.spec(), self.session.is_over());
        self.lesson.tell(&evidence);
    }

    /// Puts the step's heading or result into the status, which is read aloud.
    pub(super) fn say_heading(&mut self) {
        if let Some(step) = self.guide().present() {
            let html =
                if self.guide().told.result.is_empty() { &step.heading } else { &self.guide().told.result };
            let chosen = self.guide().chosen.filter(|_| self.guide().phase == Phase::Answered);
            let verdict = chosen.and_then(|nth| step.choices.get(nth)).map(|choice| verdict(step, choice));
            self.status = verdict.iter().chain([html]).map(|html| plain(html)).collect::<Vec<_>>().join(" ");
        }
    }
}

/// Whether an answer was right, and else which one is, as HTML.
pub(crate) fn verdict(step: &Step, chosen: &Choice) -> String {
    match step.choices.iter().find(|choice| choice.is_right) {
        Some(right) if !chosen.is_right => {
            let bare = right.text.strip_prefix(['"', '“']).and_then(|text| text.strip_suffix(['"', '”']));
            say!("lesson.wrong", what = bare.unwrap_or(&right.text).trim_end_matches('.'))
        }
        _ => say!("lesson.right").to_owned(),
    }
}

/// HTML as it is read aloud.
pub(crate) fn plain(html: &str) -> String {
    let mut text = String::new();
    let mut is_tag = false;
    for letter in html.chars() {
        match letter {
            '<' => is_tag = true,
            '>' if is_tag => is_tag = false,
            _ if is_tag => {}
            _ => text.push(letter),
        }
    }
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&")
}
