//! Explains retries and duplicates, and the steps that they repeated or that the defences protected.

use lightcone_course::scenes::drawing::StepKind;
use lightcone_course::scenes::drawing::sequence::Role;
use lightcone_diagram::defended;
use lightcone_engine::base::{EventId, MessageId, Sort};
use lightcone_engine::sim::EventKind;
use lightcone_faults::fates;
use lightcone_words::say;

use super::{Cause, Narrator, Sentence, plain};
use crate::Selection;

impl Narrator<'_> {
    /// Says why the sender repeated `arrow` in the message `retry`.
    fn retry(&self, arrow: usize, retry: MessageId) -> Cause {
        let plan = self.run.plan;
        let node = self.node(plan.send_of(arrow).lane);
        let what = self.step(plan.arrows[arrow].send);
        let Some(answer) = self.answer(arrow) else {
            let mut lines = plan.sequence().into_iter().flat_map(|sequence| &sequence.lines);
            let clause = match lines.any(|line| line.arrow == Some(arrow) && line.role == Role::Request) {
                true => say!("drawing.forwarded-again", node, what),
                false => say!("drawing.answered-again", node, what),
            };
            return Cause { clause, message: retry };
        };
        // The answer depends on every message that leads to it, not only on the request.
        let failures = self.causes(answer).into_iter().flat_map(|other| {
            let earlier = self.run.transmissions[other].iter().filter(|it| **it < retry);
            let has_arrived = plan.arrows[other].receives.iter().all(|it| {
                self.run.occurrences[*it]
                    .first()
                    .is_some_and(|event| Some(*event) < self.run.trace.sent(retry))
            });
            earlier.filter(move |_| !has_arrived).filter_map(move |message| self.failure(other, *message))
        });
        match failures.min_by_key(|it| it.message) {
            Some(cause) => {
                let clause = say!("drawing.so-retried", cause = cause.clause, node, what);
                Cause { clause, message: cause.message }
            }
            None => match self.crash_while_handling(arrow, retry) {
                Some(cause) => {
                    Cause { clause: say!("drawing.so-retried", cause, node, what), message: retry }
                }
                None => Cause { clause: say!("drawing.timed-out", node, what), message: retry },
            },
        }
    }

    /// Says that the receiver of `arrow` crashed after its first arrival and before `retry` was sent, if it did.
    fn crash_while_handling(&self, arrow: usize, retry: MessageId) -> Option<String> {
        let (trace, drawn) = (self.run.trace, &self.run.plan.arrows[arrow]);
        let between = *self.run.occurrences[*drawn.receives.first()?].first()?..trace.sent(retry)?;
        let is_crash =
            |event: EventId| (trace.node(event), trace.kind(event)) == (drawn.to, EventKind::Crash);
        let has_crashed = trace.events().any(|event| between.contains(&event) && is_crash(event));
        has_crashed.then(|| say!("drawing.crashed", node = self.node(drawn.to)))
    }

    /// Appends why duplicate detection, if it is on, has missed the second arrival of `receive`.
    pub(super) fn with_forgetting(&self, receive: usize, mut sentence: Sentence) -> Sentence {
        if self.run.deduplicates && self.run.repeated().contains(&receive) {
            sentence.text += &format!(" {}", say!("drawing.forgot", node = self.node_of(receive)));
        }
        sentence
    }

    /// Returns the index of the occurrence of the send step to which the arrival `event` of `arrow` belongs, or
    /// `None` for a replay. A retry belongs to the last occurrence before it.
    fn send_index(&self, arrow: usize, event: EventId) -> Option<usize> {
        let (trace, sent) = (self.run.trace, &self.run.transmissions[arrow]);
        let position = sent.iter().position(|it| Some(*it) == trace.message(event))?;
        Some(sent[..=position].iter().filter(|it| !trace.is_retry(**it)).count().saturating_sub(1))
    }

    /// Returns the first two of the `arrivals` of `arrow` that the sender's own repetitions do not explain. A retry
    /// whose original never arrives only replaces that original.
    fn first_duplicate(&self, arrow: usize, arrivals: &[EventId]) -> Option<(EventId, EventId)> {
        arrivals.iter().enumerate().find_map(|(nth, &second)| {
            let is_same = |first: &&EventId| {
                let sends = self.send_index(arrow, **first).zip(self.send_index(arrow, second));
                sends.is_none_or(|(one, other)| one == other)
            };
            Some((*arrivals[..nth].iter().find(is_same)?, second))
        })
    }

    /// Says why the message of `arrow` that arrived at `earlier` arrived again at `event`.
    fn duplicate(&self, arrow: usize, (earlier, event): (EventId, EventId)) -> Option<Cause> {
        let trace = self.run.trace;
        let first = trace.message(earlier)?;
        let second = trace.message(event)?;
        let what = self.message(arrow);
        // The extra message may have overtaken the original.
        let extra =
            |is_extra: &dyn Fn(MessageId) -> bool| [second, first].into_iter().find(|it| is_extra(*it));
        if let Some(message) = extra(&|it| !self.run.transmissions[arrow].contains(&it)) {
            Some(Cause { clause: say!("drawing.replayed", what), message })
        } else if first == second {
            let is_resent = [earlier, event].iter().any(|it| defended::receives_resend(trace, *it));
            let clause = if !is_resent && self.is_personal(arrow) {
                let send = self.run.plan.arrows[arrow].send;
                say!("drawing.repeated-by", node = self.node_of(send), what = self.step(send))
            } else if !is_resent {
                say!("drawing.duplicated", what)
            } else if trace.fate(second).iter().any(|it| it.effect == fates::ACKNOWLEDGEMENT_LOST) {
                say!("drawing.acknowledgement-lost", what)
            } else {
                say!("drawing.resent-early", what)
            };
            Some(Cause { clause, message: second })
        } else {
            extra(&|it| trace.is_retry(it)).map(|message| self.retry(arrow, message))
        }
    }

    /// Returns each receive that happened again, with the cause, earliest first.
    pub(super) fn duplicates(&self) -> Vec<(usize, Cause)> {
        let mut all = Vec::from_iter(self.run.steps().filter_map(|step| {
            let arrow = self.run.plan.received_by(step)?;
            let arrivals = self.first_duplicate(arrow, &self.run.occurrences[step])?;
            Some((arrivals.1, step, self.duplicate(arrow, arrivals)?))
        }));
        all.order_by_key(|(event, ..)| *event);
        all.into_iter().map(|(_, step, cause)| (step, cause)).collect()
    }

    /// Returns the receive whose duplicate has caused the occurrence of `step` with the index `nth`.
    fn origin(&self, step: usize, nth: usize) -> Option<usize> {
        let plan = self.run.plan;
        let Some(arrow) = plan.received_by(step) else { return self.origin(self.trigger(step, nth)?, nth) };
        let arrivals = self.run.occurrences[step].get(..=nth)?;
        if self.first_duplicate(arrow, arrivals).is_some() {
            return Some(step);
        }
        let send = arrivals.iter().filter_map(|it| self.send_index(arrow, *it)).max()?;
        self.origin(plan.arrows[arrow].send, send)
    }

    /// Returns the receive that has started the occurrence of a send or local `step` with the index `nth`.
    fn trigger(&self, step: usize, nth: usize) -> Option<usize> {
        if let Some(sequence) = self.run.plan.sequence() {
            return sequence.lines[sequence.lines[sequence.line_of(step)?].handles?].arrival;
        }
        let receives = self.run.plan.block(step).receives.iter();
        let (_, first) = receives.filter_map(|it| Some((*self.run.occurrences[*it].get(nth)?, *it))).min()?;
        Some(first)
    }

    /// Returns whether `step`, which has happened again, first did so because of a duplicate of `receive`.
    pub(super) fn is_repeated_by(&self, step: usize, receive: usize) -> bool {
        self.origin(step, 1) == Some(receive)
    }

    /// Says that the duplicate of `receive` has had `effect`, which tells how often `step` has happened.
    pub(super) fn as_a_result(&self, receive: usize, cause: &Cause, step: usize, effect: &str) -> Sentence {
        let text = if [receive, step].iter().all(|it| self.run.occurrences[*it].len() == 2) {
            say!("drawing.as-a-result", cause = cause.clause, effect)
        } else {
            say!("drawing.with-other-duplicates", cause = cause.clause, effect)
        };
        self.with_forgetting(receive, Sentence { text, subject: Selection::Message(cause.message) })
    }

    /// Explains each duplicate that was not detected, beginning with those that have repeated further steps.
    pub(super) fn repeated(&self) -> Vec<Sentence> {
        let (plan, repeated) = (self.run.plan, self.run.repeated());
        let origins = Vec::from_iter(repeated.iter().map(|it| self.origin(*it, 1)));
        let (mut sentences, mut minor) = (Vec::new(), Vec::new());
        for (receive, cause) in self.duplicates() {
            let own = repeated.iter().zip(&origins).filter(|(_, origin)| **origin == Some(receive));
            let affected = Vec::from_iter(own.map(|(step, _)| *step));
            let local = affected
                .iter()
                .find(|it| matches!(plan.steps[**it].kind, StepKind::Local | StepKind::Decide));
            // The count of a send leaves out its retries, and so would contradict the picture.
            let last = affected.iter().rfind(|it| !self.is_retried(**it));
            let Some(&step) = local.or(last) else { continue };
            let effect = match local {
                Some(_) => self.happened_again(step),
                None => self.did_again(step),
            };
            let list = if step == receive { &mut minor } else { &mut sentences };
            list.push(self.as_a_result(receive, &cause, step, &effect));
        }
        sentences.append(&mut minor);
        // Each arrival of a message that is drawn as duplicated is a step of its own.
        sentences.dedup();
        sentences
    }

    /// Explains why the retries of a request have not made up for the missing receive `step`, if a node on the way
    /// has discarded them as duplicates.
    pub(super) fn discarded_retry(&self, step: usize) -> Option<Sentence> {
        let (plan, causes) = (self.run.plan, self.causes(step));
        causes.iter().rev().filter(|_| self.run.deduplicates).find_map(|&request| {
            let receive = *plan.arrows[request].receives.first()?;
            let is_retry =
                |it: &&EventId| self.run.trace.message(**it).is_some_and(|it| self.run.trace.is_retry(it));
            let arrival = *self.run.occurrences[receive].iter().skip(1).find(is_retry)?;
            let mut sends = causes.iter().map(|it| plan.arrows[*it].send);
            let forward = sends.find(|it| plan.block(receive).actions.contains(it))?;
            let is_stuck = self.run.occurrences[forward].len() == 1
                && !self.is_retried(forward)
                && !self.has_happened(plan.answer(request)?);
            let send = plan.arrows[request].send;
            let text = say!(
                "drawing.retry-discarded",
                from = self.node_of(send),
                what = self.step(send),
                node = self.node_of(receive),
                forward = self.step(forward)
            );
            is_stuck.then_some(Sentence { text, subject: Selection::Event(arrival) })
        })
    }

    /// Returns whether `step` is a send whose message has been retried.
    fn is_retried(&self, step: usize) -> bool {
        let mut messages = self.run.transmissions[self.run.plan.sent_by(step)].iter().flatten();
        messages.any(|it| self.run.trace.is_retry(*it))
    }

    /// Says how often a receive or a local event has happened.
    pub(super) fn happened_again(&self, step: usize) -> String {
        say!("drawing.happened", what = self.event(step), times = self.times(step), node = self.node_of(step))
    }

    /// Says how often a node has sent or received a message.
    pub(super) fn did_again(&self, step: usize) -> String {
        say!("drawing.did", node = self.node_of(step), what = self.action(step), times = self.times(step))
    }

    /// Describes the first retry and the first detected duplicate of a run whose steps all happened once.
    pub(super) fn defences(&self) -> Vec<Sentence> {
        let retried = |arrow: usize| {
            let retry = self.run.transmissions[arrow].iter().find(|it| self.run.trace.is_retry(**it))?;
            self.answer(arrow).map(|_| (*retry, arrow))
        };
        let retry = (0..self.run.plan.arrows.len()).filter_map(retried).min();
        let retry = retry.map(|(message, arrow)| self.retry(arrow, message));
        let mut sentences =
            Vec::from_iter(retry.iter().map(|it| plain(&it.clause, Selection::Message(it.message))));
        if let Some((step, cause)) = self.duplicates().into_iter().next() {
            let node = self.node_of(step);
            let text = match retry {
                Some(_) => say!("drawing.recognised", node, what = self.step(step)),
                None => say!("drawing.but-recognised", cause = cause.clause, node),
            };
            sentences.push(Sentence { text, subject: Selection::Event(self.run.occurrences[step][1]) });
        }
        sentences
    }
}
