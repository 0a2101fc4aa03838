//! Shows the place of *Predict*'s next question in a protocol's diagram.

use lightcone_diagram::{Spotlight, Window};

use super::Preview;
use crate::Model;
use crate::logic::lab::rules::predict;

impl Preview {
    /// Puts a question mark on the lane that the open question is about, and labels the message that arrives there.
    pub(super) fn mark_question(&self, model: &Model, light: &mut Spotlight) {
        light.has_question_room = self.options.filter.question.is_some();
        let Some(question) = predict::asked(model) else { return };
        light.asked_nodes.push(question.node);
        let message = question.sent.and_then(|sent| self.trace.message(sent));
        light.messages.extend(message);
        // The first named message is emphasised.
        light.named_messages.splice(..0, message);
    }

    /// Returns the flight of the message that the next question is about. The previewed run ends before its arrival,
    /// and so would give it no space.
    pub(super) fn asked_flight(&self) -> Option<Window> {
        let question = self.options.filter.question?;
        let sent = self.trace.at(question.sent?);
        (sent < question.at).then(|| Window::new(sent.0 as f64, question.at.0 as f64))
    }
}
