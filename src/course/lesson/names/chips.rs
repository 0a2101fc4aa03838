//! The texts that arrows show in place of their labels. They depend on a message's payload, so a lesson cannot name them.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Engine, EventKind};
use lightcone_words::in_english;

use super::Names;

/// The text on the arrow that an event sends, if that is not its label.
pub(super) fn text(engine: &Engine, event: EventId) -> Option<String> {
    let trace = engine.trace();
    let message = trace.message(event).filter(|_| trace.kind(event) == EventKind::Send)?;
    let chip = engine.chip(message, trace.payload(message))?.text;
    (chip != trace.spoken_label(event)).then_some(chip)
}

impl Names {
    /// Advice for an author who took this text on an arrow for its label.
    pub(in crate::lesson) fn advice_for_chip(&self, engine: &Engine, chip: &str) -> Option<String> {
        let trace = engine.trace();
        let event = in_english(|| trace.events().find(|it| text(engine, *it).is_some_and(|it| it == chip)))?;
        let label = self.written(trace.label_word(event));
        Some(format!("{chip:?} is a message's content; write its label, {label:?}"))
    }
}
