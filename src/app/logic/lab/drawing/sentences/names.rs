//! Names the nodes, messages and steps of a drawing in sentences.

use lightcone_course::scenes::drawing::StepKind;
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use super::Narrator;

/// The maximum number of characters quoted from the label of a hand drawing.
const MAX_LABEL: usize = 28;
/// The maximum number of characters quoted from an imported label. These often differ only near their ends.
const MAX_IMPORTED_LABEL: usize = 48;

/// Joins alternatives, as in "a or b".
fn either(mut items: Vec<String>) -> Option<String> {
    items.dedup();
    Some(match &items[..] {
        [] => return None,
        [only] => only.clone(),
        [first, second] => say!("drawing.or", first, second),
        [first, rest @ ..] => say!("drawing.or-others", first, n = rest.len()),
    })
}

/// Returns the position of `item` among `alike`, counted from 1, unless it is the only one.
fn position(item: usize, alike: &[usize]) -> Option<usize> {
    let index = alike.iter().position(|it| *it == item)?;
    (alike.len() > 1).then_some(index + 1)
}

impl Narrator<'_> {
    /// Returns the part of `label` that a sentence quotes.
    fn shown<'t>(&self, label: &'t str) -> &'t str {
        let max = if self.run.plan.is_imported() { MAX_IMPORTED_LABEL } else { MAX_LABEL };
        label.char_indices().nth(max).map_or(label, |(end, _)| &label[..end])
    }

    /// Quotes `label`, with its `position` among equal labels if it has one.
    fn quoted(&self, label: &str, position: Option<usize>) -> String {
        let shown = self.shown(label);
        let what = say!("drawing.quoted", text = [shown, if shown == label { "" } else { "…" }].concat());
        match position {
            None => what,
            Some(1) => say!("drawing.first", what),
            Some(2) => say!("drawing.second", what),
            Some(3) => say!("drawing.third", what),
            Some(n) => say!("drawing.nth", what, n),
        }
    }

    /// Returns the sender and the receiver of `arrow`.
    fn ends(&self, arrow: usize) -> (NodeId, NodeId) {
        (self.run.plan.send_of(arrow).lane, self.run.plan.arrows[arrow].to)
    }

    /// Returns the arrows whose labels read like that of `arrow`: those on its link, including itself, and the others.
    fn namesakes(&self, arrow: usize) -> (Vec<usize>, Vec<usize>) {
        let label = |arrow: usize| self.shown(&self.run.plan.send_of(arrow).label);
        let alike = (0..self.run.plan.arrows.len()).filter(|it| label(*it) == label(arrow));
        alike.partition(|it| self.ends(*it) == self.ends(arrow))
    }

    /// Returns the position of the local event `step` among those with its lane and label, unless it is the only one.
    fn local_position(&self, step: usize) -> Option<usize> {
        let steps = &self.run.plan.steps;
        let identity = |it: usize| (steps[it].lane, steps[it].kind, self.shown(&steps[it].label));
        position(step, &Vec::from_iter((0..steps.len()).filter(|it| identity(*it) == identity(step))))
    }

    /// Says how often `step` has happened. For a receive, that includes the other drawn arrivals of its message.
    pub(super) fn times(&self, step: usize) -> String {
        let plan = self.run.plan;
        let steps =
            plan.received_by(step).map_or(std::slice::from_ref(&step), |it| &plan.arrows[it].receives);
        match steps.iter().map(|it| self.run.occurrences[*it].len()).sum::<usize>() {
            2 => say!("drawing.twice").to_owned(),
            n => say!("drawing.times", n),
        }
    }

    pub(super) fn node(&self, node: NodeId) -> &str {
        self.run.trace.shown_name(node)
    }

    /// Returns whether `node` may be a person, who neither crashes nor sits behind a network.
    pub(super) fn is_person(&self, node: NodeId) -> bool {
        self.run.plan.sequence().is_some_and(|it| it.may_be_person(node))
    }

    /// Returns whether `arrow` may come from a person or go to one.
    pub(super) fn is_personal(&self, arrow: usize) -> bool {
        self.is_person(self.run.plan.send_of(arrow).lane) || self.is_person(self.run.plan.arrows[arrow].to)
    }

    pub(super) fn node_of(&self, step: usize) -> &str {
        self.node(self.run.plan.steps[step].lane)
    }

    /// Returns the noun for an arrow without a label, with its place among the messages on its link if there are
    /// several.
    fn unnamed(&self, arrow: usize) -> String {
        let on_link = (0..self.run.plan.arrows.len()).filter(|it| self.ends(*it) == self.ends(arrow));
        match position(arrow, &Vec::from_iter(on_link)) {
            None => say!("drawing.message").to_owned(),
            Some(1) => say!("drawing.first-message").to_owned(),
            Some(2) => say!("drawing.second-message").to_owned(),
            Some(3) => say!("drawing.third-message").to_owned(),
            Some(n) => say!("drawing.nth-message", n),
        }
    }

    /// Names an arrow, with as much detail as distinguishes it from the others.
    pub(super) fn message(&self, arrow: usize) -> String {
        let send = self.run.plan.send_of(arrow);
        let (sender, receiver) = self.ends(arrow);
        let (from, to) = (self.node(sender), self.node(receiver));
        if send.label.is_empty() && send.name.is_empty() {
            return say!("drawing.senders-to", from, what = self.unnamed(arrow), to);
        }
        if send.label.is_empty() {
            return say!("drawing.from-event", from, name = send.name);
        }
        let (on_link, others) = self.namesakes(arrow);
        let what = self.quoted(&send.label, position(arrow, &on_link));
        let shares_sender = others.iter().any(|it| self.ends(*it).0 == sender);
        let shares_receiver = others.iter().any(|it| self.ends(*it).1 == receiver);
        match (on_link.len() > 1, shares_sender, shares_receiver) {
            (true, true, _) | (false, true, true) => say!("drawing.senders-to", from, what, to),
            (true, false, _) => say!("drawing.senders", from, what),
            (false, false, true) => say!("drawing.from", label = what, from),
            (false, ..) if others.is_empty() => what,
            (false, ..) => say!("drawing.to", label = what, to),
        }
    }

    /// Names `arrow` as the object of its receiver's verb.
    fn received(&self, arrow: usize) -> String {
        let send = self.run.plan.send_of(arrow);
        let from = self.node(send.lane);
        if send.label.is_empty() && send.name.is_empty() {
            return say!("drawing.senders", from, what = self.unnamed(arrow));
        }
        if send.label.is_empty() {
            return self.message(arrow);
        }
        let (on_link, others) = self.namesakes(arrow);
        let what = self.quoted(&send.label, position(arrow, &on_link));
        if on_link.len() > 1 {
            say!("drawing.senders", from, what)
        } else if others.iter().any(|it| self.ends(*it).1 == self.ends(arrow).1) {
            say!("drawing.from", label = what, from)
        } else {
            what
        }
    }

    /// Names the step that sends `arrow` as the object of its sender's verb.
    fn sent(&self, arrow: usize) -> String {
        let plan = self.run.plan;
        let (send, to) = (plan.send_of(arrow), self.node(plan.arrows[arrow].to));
        if send.label.is_empty() {
            return say!("drawing.its-to", what = self.unnamed(arrow), to);
        }
        let (on_link, others) = self.namesakes(arrow);
        let what = self.quoted(&send.label, position(arrow, &on_link));
        // The other arrows of a broadcast belong to the same step.
        let is_other_step =
            |it: &usize| self.ends(*it).0 == send.lane && plan.arrows[*it].send != plan.arrows[arrow].send;
        match (on_link.len() > 1, others.iter().any(is_other_step)) {
            (true, true) => say!("drawing.its-to", what, to),
            (true, false) => say!("drawing.its", what),
            (false, true) => say!("drawing.to", label = what, to),
            (false, false) => what,
        }
    }

    /// Names a step as the object of its own node's verb.
    pub(super) fn step(&self, index: usize) -> String {
        let plan = self.run.plan;
        let step = &plan.steps[index];
        if let Some(arrow) = plan.received_by(index) {
            return self.received(arrow);
        }
        if let Some(arrow) = plan.sent_by(index).next() {
            return self.sent(arrow);
        }
        match self.local_position(index) {
            _ if step.label.is_empty() && step.name.is_empty() => say!("drawing.local-event").to_owned(),
            _ if step.label.is_empty() => say!("drawing.event", name = step.name),
            None => self.quoted(&step.label, None),
            position => say!("drawing.its", what = self.quoted(&step.label, position)),
        }
    }

    /// Names a receive or a local event as the subject of a clause, where "its" would have no antecedent.
    pub(super) fn event(&self, index: usize) -> String {
        let (label, position) = (&self.run.plan.steps[index].label, self.local_position(index));
        if label.is_empty() || position.is_none() {
            return self.step(index);
        }
        say!("drawing.senders", from = self.node_of(index), what = self.quoted(label, position))
    }

    /// Says what a step does, as in `sent “paid”`.
    pub(super) fn action(&self, step: usize) -> String {
        let what = self.step(step);
        match self.run.plan.steps[step].kind {
            StepKind::Send => say!("drawing.sent", what),
            StepKind::Receive => say!("drawing.received", what),
            _ => say!("drawing.reached", what),
        }
    }

    /// Lists the steps that a node has not taken, as in `never sent “a” or “b”`.
    pub(super) fn omissions(&self, steps: &[usize]) -> Option<String> {
        let named = |is_send: bool| {
            let steps =
                steps.iter().filter(|it| (self.run.plan.steps[**it].kind == StepKind::Send) == is_send);
            either(steps.filter(|it| !self.has_happened(**it)).map(|it| self.step(*it)).collect())
        };
        let reached = named(false).map(|what| say!("drawing.reached", what));
        let sent = named(true).map(|what| say!("drawing.sent", what));
        either(reached.into_iter().chain(sent).collect())
    }
}
