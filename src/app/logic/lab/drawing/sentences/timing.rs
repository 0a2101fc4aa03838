//! Explains the steps that happened in another order, or at other times.

use lightcone_course::scenes::drawing::Swap;
use lightcone_diagram::defended;
use lightcone_diagram::words::rough;
use lightcone_engine::base::{Duration, EventId};
use lightcone_words::say;

use super::{Cause, Narrator, Sentence, plain};
use crate::Selection;

/// The shortest delay that is reported.
const MIN_DELAY: Duration = Duration::millis(1);

impl Narrator<'_> {
    /// Returns how much longer `arrow` took than drawn, from its first transmission to its first arrival.
    fn delay(&self, arrow: usize) -> Option<Duration> {
        let plan = self.run.plan;
        let trace = self.run.trace;
        let receive = *plan.arrows[arrow].receives.first()?;
        let sent = trace.at(trace.sent(*self.run.transmissions[arrow].first()?)?);
        let drawn = plan.time(receive).since(plan.time(plan.arrows[arrow].send));
        Some(trace.at(*self.run.occurrences[receive].first()?).since(sent + drawn))
            .filter(|it| *it >= MIN_DELAY)
    }

    /// Names the most delayed arrow that holds up the late step but not the early one.
    fn lateness(&self, swap: Swap) -> Option<(usize, Cause)> {
        let shared = self.causes(swap.early);
        let own = self.causes(swap.late).into_iter().filter(|it| !shared.contains(it));
        let (time, arrow) = own.filter_map(|it| Some((self.delay(it)?, it))).max()?;
        let message = self.run.transmissions[arrow][0];
        let what = self.message(arrow);
        let trace = self.run.trace;
        // A resend can also overtake a delayed original, and is then not the cause of the delay.
        let needed_resend =
            trace.first_arrival(message).is_some_and(|it| defended::receives_resend(trace, it))
                && trace.fate(message).iter().any(|it| it.copy == 0 && defended::is_drawn(trace, it));
        let clause = if needed_resend {
            say!("drawing.resent", what)
        } else {
            say!("drawing.delayed", what, time = rough(time))
        };
        Some((arrow, self.failure(arrow, message).unwrap_or(Cause { clause, message })))
    }

    /// Says which two steps have changed places.
    pub(super) fn swapped(&self, swap: Swap) -> String {
        let steps = &self.run.plan.steps;
        let (node, first) = (self.node_of(swap.late), self.action(swap.early));
        match steps[swap.early].kind == steps[swap.late].kind {
            true => say!("drawing.before", node, first, second = self.step(swap.late)),
            false => say!("drawing.before-it", node, first, second = self.action(swap.late)),
        }
    }

    pub(super) fn reordered(&self) -> Vec<Sentence> {
        let mut named = Vec::new();
        let sentence = |swap: Swap| {
            let effect = self.swapped(swap);
            match self.lateness(swap).filter(|(_, cause)| !named.contains(&cause.message)) {
                Some((arrow, cause)) => {
                    named.push(cause.message);
                    self.with_assumptions_between(arrow, swap.late, cause.leading_to(&effect))
                }
                None => plain(&effect, Selection::Event(swap.event)),
            }
        };
        self.run.swaps().into_iter().map(sentence).collect()
    }

    /// Compares the times of a run whose steps all happened once and in order with the drawn ones. A run that
    /// `is_defended` has been described already, so only its delay is news.
    pub(super) fn timing(&self, is_defended: bool) -> Option<Sentence> {
        let (plan, trace) = (self.run.plan, self.run.trace);
        let firsts = || self.run.steps().map(|it| (self.run.occurrences[it][0], it));
        let shift = |(event, step): (EventId, usize)| trace.at(event).0.abs_diff(plan.time(step).0);
        let (last, _) = firsts().max()?;
        let drawn_end = self.run.steps().next_back().map_or(trace.at(last), |step| plan.time(step));
        let later = Some(trace.at(last).since(drawn_end)).filter(|it| *it >= MIN_DELAY).map(rough);
        let moved = firsts().find(|it| shift(*it) >= MIN_DELAY.0).map(|(event, _)| event);
        let text = match (later, moved) {
            (Some(time), _) if is_defended => say!("drawing.cost", time),
            (None, _) if is_defended => return None,
            (Some(time), _) => say!("drawing.only-later", time),
            (None, Some(_)) => say!("drawing.only-timing").to_owned(),
            (None, None) => say!("drawing.as-drawn").to_owned(),
        };
        Some(Sentence { text, subject: Selection::Event(moved.unwrap_or(last)) })
    }
}
