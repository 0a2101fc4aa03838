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

impl Narrator<'_> {
    pub(super) fn quoted(&self, text: &str) -> String {
        let mut text = text.to_owned();
        let max = if self.run.plan.is_imported() { MAX_IMPORTED_LABEL } else { MAX_LABEL };
        if let Some((end, _)) = text.char_indices().nth(max) {
            text.replace_range(end.., "…");
        }
        say!("drawing.quoted", text)
    }

    /// Says how often `step` has happened.
    pub(super) fn times(&self, step: usize) -> String {
        match self.run.occurrences[step].len() {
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
        let plan = self.run.plan;
        let ends = |arrow: usize| (plan.send_of(arrow).lane, plan.arrows[arrow].to);
        let on_link = || (0..plan.arrows.len()).filter(|it| ends(*it) == ends(arrow));
        match on_link().take_while(|it| *it <= arrow).count() {
            _ if on_link().count() == 1 => say!("drawing.message").to_owned(),
            1 => say!("drawing.first-message").to_owned(),
            2 => say!("drawing.second-message").to_owned(),
            3 => say!("drawing.third-message").to_owned(),
            n => say!("drawing.nth-message", n),
        }
    }

    /// Names an arrow, with as much detail as distinguishes it from the others.
    pub(super) fn message(&self, arrow: usize) -> String {
        let plan = self.run.plan;
        let send = plan.send_of(arrow);
        let to = plan.arrows[arrow].to;
        let mut namesakes =
            (0..plan.arrows.len()).filter(|it| *it != arrow && plan.send_of(*it).label == send.label);
        let from = self.node(send.lane);
        if send.label.is_empty() && send.name.is_empty() {
            say!("drawing.senders-to", from, what = self.unnamed(arrow), to = self.node(to))
        } else if send.label.is_empty() {
            say!("drawing.from-event", from, name = send.name)
        } else if namesakes.clone().next().is_none() {
            self.quoted(&send.label)
        } else if namesakes.any(|it| plan.arrows[it].to == to) {
            say!("drawing.from", label = self.quoted(&send.label), from)
        } else {
            say!("drawing.to", label = self.quoted(&send.label), to = self.node(to))
        }
    }

    /// Names a step as the object of its own node's verb.
    pub(super) fn step(&self, index: usize) -> String {
        let plan = self.run.plan;
        let step = &plan.steps[index];
        if let Some(arrow) = plan.received_by(index) {
            let send = plan.send_of(arrow);
            if send.label.is_empty() && send.name.is_empty() {
                return say!("drawing.senders", from = self.node(send.lane), what = self.unnamed(arrow));
            }
            let is_namesake = |it: usize| {
                it != arrow && plan.arrows[it].to == step.lane && plan.send_of(it).label == send.label
            };
            let is_clear = !send.label.is_empty() && !(0..plan.arrows.len()).any(is_namesake);
            return if is_clear { self.quoted(&send.label) } else { self.message(arrow) };
        }
        match plan.sent_by(index).next() {
            _ if !step.label.is_empty() => self.quoted(&step.label),
            Some(arrow) => {
                say!("drawing.its-to", what = self.unnamed(arrow), to = self.node(plan.arrows[arrow].to))
            }
            None if step.name.is_empty() => say!("drawing.local-event").to_owned(),
            None => say!("drawing.event", name = step.name),
        }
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
