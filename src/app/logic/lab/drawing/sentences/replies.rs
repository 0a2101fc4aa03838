//! Explains why nobody retries a lost message of a drawing, and where a reply would make them.

use lightcone_course::scenes::drawing::StepKind;
use lightcone_words::say;

use super::{Narrator, Sentence};
use crate::Selection;

impl Narrator<'_> {
    /// Says why the loss of `arrow` goes unnoticed, and which change to the drawing would cause a retry.
    pub(super) fn missing_reply(&self, arrow: usize) -> String {
        let plan = self.run.plan;
        let (from, to) = (self.node(plan.send_of(arrow).lane), self.node(plan.arrows[arrow].to));
        self.reply_drawn_as_lost(arrow)
            .or_else(|| self.surplus_reply(arrow))
            .or_else(|| self.misplaced_reply(arrow))
            .unwrap_or_else(|| say!("drawing.no-reply-waits", what = self.message(arrow), from, to))
    }

    /// Explains why `request` is never retried, if the message that would answer it is drawn as lost.
    pub(super) fn reply_drawn_as_lost(&self, request: usize) -> Option<String> {
        let plan = self.run.plan;
        let (sender, arrivals) = (plan.send_of(request).lane, &plan.arrows[request].receives);
        let reply = if let Some(sequence) = plan.sequence() {
            let line = sequence.lines.iter().find(|it| it.arrow == Some(request))?;
            sequence.lines[line.reply?].arrow?
        } else {
            let is_answer = (0..request).filter_map(|it| plan.answer(it)).any(|it| arrivals.contains(&it));
            if is_answer || plan.answer(request).is_some() {
                return None;
            }
            let dependents = plan.dependents(arrivals);
            plan.arrows.iter().position(|it| it.to == sender && dependents.contains(&it.send))?
        };
        let (from, what) = (self.node(sender), self.step(plan.arrows[request].send));
        let is_lost = plan.arrows[reply].receives.is_empty();
        is_lost.then(|| say!("drawing.reply-drawn-lost", from, what, reply = self.message(reply)))
    }

    /// Explains the first request that stays unanswered by design, and so is not retried.
    pub(super) fn unretried(&self) -> Option<Sentence> {
        let arrows = &self.run.plan.arrows;
        if arrows.iter().all(|it| !it.receives.is_empty()) {
            return None;
        }
        (0..arrows.len()).find_map(|request| {
            let subject = Selection::Message(*self.run.transmissions[request].first()?);
            Some(Sentence { text: self.reply_drawn_as_lost(request)?, subject })
        })
    }

    /// Returns whether the arrow `other` joins the same lanes as `arrow`, in the opposite direction.
    fn is_opposite(&self, other: usize, arrow: usize) -> bool {
        let plan = self.run.plan;
        (plan.send_of(other).lane, plan.arrows[other].to) == (plan.arrows[arrow].to, plan.send_of(arrow).lane)
    }

    /// Explains the loss of `reply` if it follows several requests, all of which count an earlier reply as theirs.
    fn surplus_reply(&self, reply: usize) -> Option<String> {
        let plan = self.run.plan;
        let block = plan.block(plan.arrows[reply].send);
        let received = block.receives.iter().filter_map(|it| plan.received_by(*it));
        let requests = Vec::from_iter(received.filter(|it| self.is_opposite(*it, reply)));
        let first = *requests.first()?;
        let is_earlier_reply =
            |it: &usize| self.is_opposite(*it, first) && block.actions.contains(&plan.arrows[*it].send);
        let nth = (0..reply).filter(is_earlier_reply).count();
        let request = *requests.get(nth).filter(|_| nth > 0)?;
        let counted = plan.received_by(plan.answer(request)?)?;
        Some(say!(
            "drawing.surplus-reply",
            client = self.node(plan.arrows[reply].to),
            server = self.node(plan.send_of(reply).lane),
            counted = self.message(counted),
            request = self.message(request),
            what = self.message(reply)
        ))
    }

    /// Explains the loss of `request` if a message returns to its sender, but waits for a later arrival instead.
    fn misplaced_reply(&self, request: usize) -> Option<String> {
        let plan = self.run.plan;
        let (arrival, lane) = (*plan.arrows[request].receives.first()?, plan.arrows[request].to);
        let is_reply = |it: &usize| {
            let Some(&receive) = plan.arrows[*it].receives.first() else { return false };
            let is_taken = (0..plan.arrows.len())
                .any(|other| self.is_opposite(*it, other) && plan.answer(other) == Some(receive));
            self.is_opposite(*it, request) && plan.arrows[*it].send > arrival && !is_taken
        };
        let reply = (0..plan.arrows.len()).find(is_reply)?;
        let starts_block = |it: &usize| {
            let step = &plan.steps[*it];
            (step.lane, step.kind) == (lane, StepKind::Receive) && !plan.block(arrival).receives.contains(it)
        };
        let other = (arrival..plan.arrows[reply].send).find(starts_block)?;
        Some(say!(
            "drawing.misplaced-reply",
            from = self.node(plan.send_of(request).lane),
            to = self.node(lane),
            reply = self.message(reply),
            other = self.step(other),
            what = self.step(arrival)
        ))
    }
}
