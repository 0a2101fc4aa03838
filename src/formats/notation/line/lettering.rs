//! Parses event names and `cut` lines.

use super::{Line, LineError, Reader, Word};

impl Reader {
    /// Parses an optional event name in brackets. Empty brackets give `None`.
    pub(super) fn event_name(&mut self) -> Result<Option<Word>, LineError> {
        if !self.take("[") || self.take("]") {
            return Ok(None);
        }
        match self.name() {
            Ok(name) if self.take("]") => Ok(Some(name)),
            _ => Err((
                self.column(),
                "an event's name goes in brackets, as in `P [a]` or `P [\"a b\"]`".to_owned(),
            )),
        }
    }

    /// Parses the bracketed event names after a receiver, one for each copy of the message.
    pub(super) fn event_names(&mut self) -> Result<Vec<Option<Word>>, LineError> {
        let mut names = Vec::new();
        while self.peek() == Some('[') {
            names.push(self.event_name()?);
        }
        Ok(names)
    }

    /// Reparses the line from `start` as a cut. Returns `None` if it does not begin with the word `cut`.
    pub(super) fn cut(&mut self, start: usize) -> Option<Result<Line, LineError>> {
        self.at = start;
        let advice = "a cut needs a name and, for each lane, the number of events inside it, as in `cut C: P 2, Q \
             1`";
        self.take_word("cut").then(|| self.counts().ok_or_else(|| (self.column(), advice.to_owned())))
    }

    fn counts(&mut self) -> Option<Line> {
        let (name, mut counts) = (self.name().ok().filter(|_| self.take(":"))?, Vec::new());
        while counts.is_empty() || !self.is_at_end() {
            counts.push((self.name().ok()?, self.name().ok()?.text.parse().ok()?));
            self.take(",");
        }
        Some(Line::Cut(name, counts))
    }
}
