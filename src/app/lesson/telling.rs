//! What a step says once its run is decided: beside the picture, and to a screen reader.

use lightcone_course::lesson::Choice;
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
            let told = &self.guide().told;
            let html =
                if self.guide().is_refuted() && !told.reply.is_empty() { &told.reply } else { &told.result };
            let html = if html.is_empty() { &step.heading } else { html };
            let chosen = self.guide().chosen.filter(|_| self.guide().phase == Phase::Answered);
            let verdict = chosen.and_then(|nth| step.choices.get(nth)).map(verdict);
            self.status = verdict.iter().chain([html]).map(|html| plain(html)).collect::<Vec<_>>().join(" ");
        }
    }
}

/// Whether an answer was right.
pub(crate) fn verdict(chosen: &Choice) -> String {
    if chosen.is_right { say!("lesson.right") } else { say!("lesson.try-again") }.to_owned()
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
