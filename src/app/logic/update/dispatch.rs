//! The entry point for messages, which the page and the tests share.

use crate::logic::lab::kind;
use crate::logic::lesson::open_question;
use crate::{Model, Msg};

impl Model {
    /// Applies a message exactly as the page does.
    ///
    /// The kind of run that is open sees the message first. Any message that it does not handle
    /// goes to [`Model::update`]. While a lesson shows an unanswered question, no message plays past it.
    pub fn dispatch(&mut self, msg: Msg) {
        if let Some(msg) = open_question::intercept(self, msg) {
            self.dispatch_from_host(msg);
        }
        open_question::check(self);
    }

    /// Applies a command from an embedding page, which may change the run of an unanswered question.
    pub fn dispatch_from_host(&mut self, msg: Msg) {
        if let Some(msg) = kind::intercept(self, msg) {
            self.update(msg);
        }
    }
}
