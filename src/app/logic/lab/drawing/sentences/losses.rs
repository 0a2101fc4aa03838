//! Explains the steps that never happened.

use lightcone_diagram::defended;
use lightcone_engine::base::MessageId;
use lightcone_engine::sim::{EventKind, MessageState, NodeStatus};
use lightcone_faults::{fates, ids};
use lightcone_words::say;

use super::{Cause, Narrator, Sentence, plain};
use crate::Selection;
use crate::logic::lab::effect::owner;

impl Narrator<'_> {
    /// Says why a transmission of `arrow` was not received. Returns `None` if it was, or may still be.
    pub(super) fn failure(&self, arrow: usize, message: MessageId) -> Option<Cause> {
        let trace = self.run.trace;
        let receives = self.run.plan.arrows[arrow].receives.iter().flat_map(|it| &self.run.occurrences[*it]);
        let expected = self.run.plan.arrows[arrow].receives.len();
        let received = receives.filter(|event| trace.message(**event) == Some(message)).count();
        if received >= expected {
            return None;
        }
        let what = self.message(arrow);
        let what = if received > 0 { say!("drawing.copy-of", what) } else { what };
        let fate = trace.fate(message);
        let is_resent = defended::resends(trace, message) > 0;
        // The first loss is not the cause if a resend is under way, or has made up for it.
        let is_made_up = is_resent && trace.state(message) != MessageState::Lost && received == 0;
        let loss = fate.iter().find(|it| !is_made_up && defended::is_drawn(trace, it));
        let clause = match loss.map(|it| (it.fault, it.effect)) {
            Some((_, fates::BAD_TAG)) => say!("drawing.rejected", what),
            Some((_, fates::TOO_LATE)) => say!("drawing.too-late", what),
            Some((_, fates::CLOSED)) => say!("drawing.closed", what),
            Some((fates::CRASH, _)) => {
                say!("drawing.found-down", what, to = self.node(trace.receiver(message)))
            }
            Some((fates::PARTITION | fates::CUT, _)) => say!("drawing.cut-off", what),
            Some((ids::ADMINISTRATOR, _)) => match owner::rule(self.engine, message) {
                Some(rule) => say!("drawing.blocked-by", what, agency = rule.owner),
                None => say!("drawing.blocked", what),
            },
            Some((ids::TOPOLOGY, fates::STALE_ADDRESS)) => say!("drawing.misaddressed", what),
            Some((ids::BANDWIDTH, _)) => say!("drawing.overflowed", what),
            Some(_) if self.is_personal(arrow) => {
                let what = self.step(self.run.plan.arrows[arrow].receives[0]);
                say!("drawing.missed", node = self.node(trace.receiver(message)), what)
            }
            Some(_) => say!("drawing.lost", what),
            None if trace.arrivals(message).len() > received => say!("drawing.unreadable", what),
            None if fate.iter().any(|it| it.effect == fates::DUPLICATE_DISCARDED) && received > 0 => {
                say!("drawing.discarded", what)
            }
            None => return None,
        };
        let has_failed_again = is_resent && trace.state(message) == MessageState::Lost;
        let clause = if has_failed_again { say!("drawing.resends-failed", cause = clause) } else { clause };
        Some(Cause { clause, message })
    }

    /// Says why the missing step `receive` has not happened, if it is a receive whose last message has failed.
    pub(super) fn loss(&self, receive: usize) -> Option<Cause> {
        let arrow = self.run.plan.received_by(receive)?;
        let attempts = &self.run.transmissions[arrow];
        let mut cause = self.failure(arrow, *attempts.last()?)?;
        if attempts.len() > 1 && !self.run.plan.arrows[arrow].receives.iter().any(|it| self.has_happened(*it))
        {
            cause.clause = say!("drawing.all-failed", what = self.message(arrow), n = attempts.len());
        }
        Some(cause)
    }

    /// Explains the missing steps that do not merely follow from other missing steps.
    pub(super) fn missing(&self, is_over: bool, retries: bool) -> Vec<Sentence> {
        let plan = self.run.plan;
        let mut sentences = Vec::new();
        let mut explained = Vec::new();
        for step in self.run.missing() {
            let block = plan.block(step);
            let node = self.node_of(step);
            let omissions = self.omissions(&block.actions).filter(|_| is_over && !explained.contains(&block));
            let Some(arrow) = plan.received_by(step) else {
                if let Some(what) =
                    omissions.filter(|_| block.receives.iter().all(|it| self.has_happened(*it)))
                {
                    sentences.extend(self.stopped(step, &say!("drawing.it-never", what)));
                    explained.push(block);
                }
                continue;
            };
            if self.run.transmissions[arrow].is_empty() {
                continue;
            }
            let Some(cause) = self.loss(step) else {
                let effect = say!("drawing.it-never", what = self.action(step));
                sentences.extend(self.stopped(step, &effect).filter(|_| is_over));
                continue;
            };
            let subject = Selection::Message(cause.message);
            sentences.push(match omissions {
                Some(what) => cause.leading_to(&say!("drawing.never", node, what)),
                None if is_over && block.actions.is_empty() => {
                    cause.leading_to(&say!("drawing.never-got-it", node))
                }
                None => plain(&cause.clause, subject),
            });
            explained.push(block);
            if is_over && retries && !plan.is_loss_noticed(arrow) {
                sentences.push(Sentence { text: self.missing_reply(arrow), subject });
            } else if let Some(sentence) =
                self.discarded_retry(step).filter(|it| is_over && !sentences.contains(it))
            {
                sentences.push(sentence);
            }
        }
        sentences
    }

    /// Blames `effect` on the pause or last crash of the step's node, if there is one.
    pub(super) fn stopped(&self, step: usize, effect: &str) -> Option<Sentence> {
        let trace = self.run.trace;
        let lane = self.run.plan.steps[step].lane;
        let node = self.node(lane);
        let (kind, cause) = match self.engine.status(lane) {
            NodeStatus::Paused => (EventKind::Pause, say!("drawing.paused", node)),
            _ if self.is_person(lane) => (EventKind::Crash, say!("drawing.stopped", node)),
            NodeStatus::Up | NodeStatus::Down => (EventKind::Crash, say!("drawing.crashed", node)),
        };
        let event = trace.events().rfind(|it| trace.node(*it) == lane && trace.kind(*it) == kind)?;
        Some(Sentence { text: say!("drawing.so", cause, effect), subject: Selection::Event(event) })
    }
}
