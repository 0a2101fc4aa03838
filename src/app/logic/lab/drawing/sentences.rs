//! Words the differences between a run and its drawing, each with its cause first.
//!
//! A cause is named only if the affected step waits for that message in the drawing.

mod imported;
mod losses;
mod names;
mod repetitions;
mod replies;
mod timing;

use lightcone_course::scenes::drawing::Comparison;
use lightcone_course::scenes::drawing::sequence::Flipped;
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::Engine;
use lightcone_words::say;

use crate::Selection;
use crate::logic::queries::Caption;

/// The maximum number of sentences.
const MAX_SENTENCES: usize = 3;

/// One difference from the drawing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The translated text.
    pub text: String,
    /// The message or event to show when the user taps the sentence.
    pub subject: Selection,
}

/// A clause that says what happened to a message.
struct Cause {
    clause: String,
    message: MessageId,
}

impl Cause {
    fn leading_to(self, effect: &str) -> Sentence {
        let text = say!("drawing.so", cause = self.clause, effect);
        Sentence { text, subject: Selection::Message(self.message) }
    }
}

fn plain(what: &str, subject: Selection) -> Sentence {
    Sentence { text: say!("caption.sentence", what), subject }
}

/// Describes a run so far.
pub(super) struct Narrator<'a> {
    pub run: &'a Comparison<'a>,
    pub engine: &'a Engine,
    pub flipped: Flipped,
}

impl Narrator<'_> {
    /// Returns the differences from the drawing. Only a run that `is_over` can be said to lack a step.
    pub(super) fn sentences(&self, is_over: bool, retries: bool) -> Vec<Sentence> {
        let reordered = self.reordered();
        if is_over && self.has_every_step_once() {
            // That the defences worked matters more than a change of order.
            let mut sentences = self.defences();
            if reordered.is_empty() {
                sentences.extend(self.timing(!sentences.is_empty()));
            }
            sentences.extend(reordered);
            if retries {
                sentences.extend(self.unretried());
            }
            sentences.truncate(MAX_SENTENCES);
            return sentences;
        }
        let mut kinds = match self.run.plan.sequence() {
            Some(sequence) => {
                [self.missing_in(sequence, is_over, retries), self.repeated_in(sequence), reordered]
            }
            None => [self.missing(is_over, retries), self.repeated(), reordered],
        };
        // Each kind of difference gets a sentence before any gets a second.
        while kinds.iter().map(Vec::len).sum::<usize>() > MAX_SENTENCES {
            kinds.iter_mut().max_by_key(|kind| kind.len()).and_then(Vec::pop);
        }
        kinds.concat()
    }

    /// Returns the headline of a finished run, or `None` if the verdicts of the properties say enough.
    pub(super) fn headline(&self) -> Option<Caption> {
        if self.has_every_step_once() && !self.defences().is_empty() {
            return Some(Caption { text: say!("drawing.defended").to_owned(), is_failure: false });
        }
        self.news(self.run.plan.sequence()?)
    }

    fn has_every_step_once(&self) -> bool {
        self.run.missing().is_empty() && self.run.repeated().is_empty()
    }

    /// Returns the receive for whose sake the sender retries `arrow`, if any.
    fn answer(&self, arrow: usize) -> Option<usize> {
        let Some(sequence) = self.run.plan.sequence() else { return self.run.plan.answer(arrow) };
        let line = sequence.lines.iter().find(|line| line.arrow == Some(arrow))?;
        if sequence.share_process(line.from, line.to) {
            return None;
        }
        match line.reply {
            Some(reply) => sequence.lines[reply].arrival,
            None => line.arrival.filter(|_| sequence.is_acknowledged(line, self.flipped)),
        }
    }

    /// Returns the steps that `step` directly waits for.
    fn awaited(&self, step: usize) -> Vec<usize> {
        let plan = self.run.plan;
        if let Some(arrow) = plan.received_by(step) {
            return vec![plan.arrows[arrow].send];
        }
        let Some(sequence) = plan.sequence() else { return plan.block(step).receives.clone() };
        let Some(line) = sequence.line_of(step).map(|it| &sequence.lines[it]) else { return Vec::new() };
        let waits = sequence.waits(line, self.flipped).map(|wait| wait.step);
        waits.chain(line.majorities.iter().flatten().copied()).collect()
    }

    fn has_happened(&self, step: usize) -> bool {
        !self.run.occurrences[step].is_empty()
    }

    /// Returns the arrows that `step` waits for, directly or indirectly.
    fn causes(&self, step: usize) -> Vec<usize> {
        let mut is_needed = vec![false; step + 1];
        is_needed[step] = true;
        let mut arrows = Vec::new();
        // A step waits only for earlier ones, so one backward pass is enough.
        for later in (0..=step).rev() {
            if is_needed[later] {
                arrows.extend(self.run.plan.received_by(later));
                self.awaited(later).into_iter().filter(|it| *it < later).for_each(|it| is_needed[it] = true);
            }
        }
        arrows
    }
}
