//! Parses the part of a message statement after the arrow.

use super::{LineError, Message, ParsedActionKind, Reader};

/// The maximum number of copies of a message that one receiver can get.
const MAX_COPIES: usize = 8;

impl Reader {
    /// Parses a message's receivers, delays and `as` name, and the cause and time of any loss.
    pub(super) fn message(&mut self, arrives: bool) -> Result<ParsedActionKind, LineError> {
        let mut message = self.receivers(Message::default(), arrives)?;
        if arrives && self.take_word("as") {
            message.name = Some(self.name()?);
        }
        for (_, copies) in &mut message.to {
            if copies.is_empty() && arrives && message.name.is_none() {
                copies.push(1);
            }
        }
        if arrives && self.take("-x") {
            message = self.receivers(message, false)?;
        }
        let arrives = message.reached == message.to.len();
        if self.take_word("by") {
            if arrives {
                return Err((self.column() - 2, "`by` applies only to a lost message (`-x`)".to_owned()));
            }
            message.by = self.name()?.text;
        }
        if self.take_word("after") {
            if arrives {
                let says = "`after` applies only to a lost message (`-x`); write `+3` for a message that takes \
                     three lines";
                return Err((self.column() - "after".len(), says.to_owned()));
            }
            message.after = Some(self.number()?);
        }
        Ok(ParsedActionKind::Message(message))
    }

    /// Parses a comma-separated list of receivers, each with its clock reading and delays. A word that does
    /// not follow a comma is not a receiver.
    fn receivers(&mut self, mut message: Message, arrives: bool) -> Result<Message, LineError> {
        loop {
            let name = self.name()?;
            message.reached += usize::from(arrives);
            message.receives.push(self.event_names()?);
            message.readings.push(if arrives && self.take("@") { self.reading()? } else { String::new() });
            message.to.push((name, self.times(arrives)?));
            if !self.take(",") {
                return Ok(message);
            }
        }
    }

    /// Parses the `+N` delays after a receiver's name, one for each copy of the message that arrives.
    /// `arrives` is `false` for a lost message, for which a delay is an error.
    fn times(&mut self, arrives: bool) -> Result<Vec<u32>, LineError> {
        let mut copies = Vec::new();
        while self.peek() == Some('+') {
            let column = self.column();
            self.at += 1;
            if !arrives {
                return Err((
                    column,
                    "a lost message has no travel time; leave the number out, or write `->`".to_owned(),
                ));
            }
            copies.push(self.number()?);
            if copies.len() > MAX_COPIES {
                return Err((column, format!("more than {MAX_COPIES} copies arrive; leave some out")));
            }
        }
        Ok(copies)
    }
}
