//! Words a question, the description of its run, and the run's outcome.

use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::{Role, Sequence};
use lightcone_engine::base::NodeId;
use lightcone_words::say;

use super::candidates::Shape;
use crate::state::titles;

/// The names of a diagram's lines and lanes.
pub(super) struct Wording<'a> {
    pub plan: &'a Plan,
    pub sequence: &'a Sequence,
}

impl Wording<'_> {
    pub(super) fn lane(&self, lane: NodeId) -> &str {
        &self.plan.lanes[lane.index()]
    }

    fn sender(&self, line: usize) -> &str {
        self.lane(self.sequence.lines[line].from)
    }

    fn receiver(&self, line: usize) -> &str {
        self.lane(self.sequence.lines[line].to)
    }

    /// Names a line with as much detail as distinguishes it from the others.
    pub(super) fn name(&self, index: usize) -> String {
        let (lines, what) = (&self.sequence.lines, self.sequence.quoted(index, self.plan));
        let line = &lines[index];
        // A long label is quoted only in part, so two different ones can read alike.
        let is_namesake = |it: &usize| {
            let other = &lines[*it];
            *it != index
                && other.role != Role::Note
                && other.label.bytes().zip(line.label.bytes()).take(8).all(|(one, two)| one == two)
                && self.sequence.quoted(*it, self.plan) == what
        };
        let namesakes = Vec::from_iter((0..lines.len()).filter(is_namesake).map(|it| &lines[it]));
        if namesakes.is_empty() {
            what
        } else if namesakes.iter().any(|it| (it.from, it.to) == (line.from, line.to)) {
            say!("review.on-line", what, n = line.number)
        } else if line.from == line.to {
            say!("review.by", what, node = self.sender(index))
        } else if namesakes.iter().all(|it| it.to != line.to) {
            say!("drawing.to", label = what, to = self.receiver(index))
        } else if namesakes.iter().all(|it| it.from != line.from) {
            say!("drawing.from", label = what, from = self.sender(index))
        } else {
            say!("review.hop", what, from = self.sender(index), to = self.receiver(index))
        }
    }

    /// Names a line in a sentence that already names its receiver.
    fn received(&self, index: usize) -> String {
        let (name, label) = (self.name(index), self.sequence.quoted(index, self.plan));
        let addressed = say!("drawing.to", label = label.as_str(), to = self.receiver(index));
        if name == addressed { label } else { name }
    }

    fn is_person(&self, lane: NodeId) -> bool {
        self.sequence.may_be_person(lane)
    }

    /// Returns whether the fault of `shape` may involve a person. A name is only a hint, so the sentences for that
    /// case hold for a program too.
    fn is_personal(&self, shape: Shape) -> bool {
        let [sender, receiver] = shape.lanes(self.sequence);
        self.is_person(sender) || self.is_person(receiver) && !matches!(shape, Shape::Crash { .. })
    }

    /// Returns the assumption that the fault of `shape` breaks.
    pub(super) fn assumption(&self, shape: Shape) -> &'static str {
        match (shape, self.is_personal(shape)) {
            (Shape::Race { .. }, false) => say!("review.relies.latency"),
            (Shape::Crash { .. }, false) => say!("review.relies.crash"),
            (_, false) => say!("review.relies.reliable"),
            (_, true) => say!("review.relies.person"),
        }
    }

    pub(super) fn title(&self, shape: Shape) -> String {
        let [what, other] = shape.pair().map(|it| self.name(it));
        let is_itself = shape.pair()[0] == shape.pair()[1];
        let (from, node) = (self.sender(shape.message()), self.receiver(shape.message()));
        match (shape, self.is_personal(shape)) {
            (Shape::Repetition { .. }, false) if is_itself => say!("review.ask.twice-itself", what, node),
            (Shape::Repetition { .. }, true) if is_itself => {
                say!("review.ask.repeats-itself", from, what, node)
            }
            (Shape::Repetition { .. }, false) => say!("review.ask.twice", what, other),
            (Shape::Repetition { .. }, true) => say!("review.ask.repeats", from, what, other),
            (Shape::Loss { .. }, false) if is_itself => say!("review.ask.vanishes-itself", what, node),
            (Shape::Loss { .. }, true) if is_itself => say!("review.ask.misses-itself", node, what),
            (Shape::Loss { .. }, false) => say!("review.ask.vanishes", what, other),
            (Shape::Loss { .. }, true) => say!("review.ask.misses", node, what, other),
            (Shape::Crash { .. }, false) => say!("review.ask.halfway", node = from, what, other),
            (Shape::Crash { .. }, true) => say!("review.ask.stops", node = from, what, other),
            (Shape::Race { is_assumed: false, .. }, _) => say!("review.ask.race", what, other, node),
            (Shape::Race { .. }, _) => say!("review.ask.race-unless", what, other, node),
            (Shape::LateCopy { request, .. }, false) => {
                say!("review.ask.stale", request = self.name(request), what, other)
            }
            (Shape::LateCopy { request, .. }, true) => {
                say!("review.ask.repeats-late", from, request = self.name(request), what, other)
            }
        }
    }

    /// Says what the run does, and what it assumes about the system. The `retriers` add retries of their own.
    pub(super) fn text(&self, shape: Shape, retriers: &[NodeId]) -> String {
        let (mut fault, defence) = (self.fault(shape), self.missing_defence(shape));
        if !retriers.is_empty() {
            let nodes = titles::listed(&Vec::from_iter(retriers.iter().map(|it| self.lane(*it))));
            fault = say!("review.run.other-retries", fault, nodes);
        }
        if shape.lanes(self.sequence).into_iter().any(|it| self.is_person(it)) {
            return say!("review.run.assumes", fault, defence);
        }
        let (from, to) = (self.sender(shape.message()), self.receiver(shape.message()));
        match shape {
            Shape::Crash { .. } => {
                let lanes = shape.involved(self.sequence);
                let apart = lanes.iter().find(|it| !self.sequence.share_process(lanes[0], **it));
                let to = apart.map_or(to, |it| self.lane(*it));
                say!("review.run.assumes-apart", fault, from, to, defence)
            }
            _ => say!("review.run.assumes-network", fault, from, to, defence),
        }
    }

    /// Returns the sentence that says what the run of `shape` does.
    fn fault(&self, shape: Shape) -> String {
        let (what, node) = (self.name(shape.message()), self.sender(shape.message()));
        match (shape, self.is_personal(shape)) {
            (Shape::Repetition { reply: Some(reply), .. }, false) => {
                say!("review.run.retry", reply = self.name(reply), node, what)
            }
            (Shape::Repetition { reply: Some(reply), .. }, true) => {
                say!("review.run.tries-again", reply = self.received(reply), node, what)
            }
            (Shape::Repetition { .. }, true) if self.sequence.is_person(shape.lanes(self.sequence)[0]) => {
                say!("review.run.clicks-twice", node, what)
            }
            (Shape::Repetition { .. } | Shape::LateCopy { .. }, false) => say!("review.run.copy", what),
            (Shape::Repetition { .. } | Shape::LateCopy { .. }, true) => {
                say!("review.run.repeats", node, what)
            }
            (Shape::Loss { .. }, false) => say!("review.run.loss", what),
            (Shape::Loss { request, .. }, true) => {
                say!("review.run.misses", node = self.receiver(request), what)
            }
            (Shape::Crash { .. }, false) => say!("review.run.crash", node, what),
            (Shape::Crash { .. }, true) => say!("review.run.stops", node, what),
            (Shape::Race { is_assumed: false, .. }, _) => say!("review.run.race", what),
            (Shape::Race { .. }, _) => say!("review.run.race-unless", what),
        }
    }

    /// Returns the clause that says which defence the run of `shape` lacks.
    fn missing_defence(&self, shape: Shape) -> String {
        match shape {
            Shape::Repetition { .. } | Shape::LateCopy { .. } => say!("review.lacks.twice").to_owned(),
            Shape::Loss { .. } => say!("review.lacks.vanishes").to_owned(),
            Shape::Crash { .. } => say!("review.lacks.halfway").to_owned(),
            Shape::Race { second, .. } => say!("review.lacks.order", other = self.name(second)),
        }
    }

    /// Describes the run's outcome. `times` is how often the question's step happened.
    pub(super) fn outcome(&self, shape: Shape, times: usize) -> String {
        let [first, second] = shape.pair();
        let (what, other, node) = (self.name(first), self.name(second), self.receiver(second));
        let times =
            if times == 2 { say!("drawing.twice").to_owned() } else { say!("drawing.times", n = times) };
        match shape {
            Shape::Repetition { .. } if first == second => say!("review.end.twice-itself", node, what, times),
            Shape::Repetition { .. } => say!("review.end.twice", other, times, node),
            Shape::Loss { .. } if first == second => say!("review.end.vanishes-itself", node, what),
            Shape::Loss { .. } => say!("review.end.vanishes", other, node),
            Shape::Crash { .. } => say!("review.end.halfway", what, node = self.sender(second), other),
            Shape::Race { .. } => say!("review.end.race", other, node, what),
            Shape::LateCopy { .. } => say!("review.end.stale", what, other),
        }
    }

    /// Says what follows if the `lanes` share a process.
    pub(super) fn one_process(&self, lanes: &[NodeId]) -> String {
        let mut names = Vec::from_iter(lanes.iter().map(|it| self.lane(*it)));
        let other = names.pop().unwrap_or_default();
        say!("review.no-run", one = names.join(", "), other)
    }

    /// Says why a question about `lanes`, of which at least the first two share a process, has no run.
    pub(super) fn no_run(&self, lanes: &[NodeId]) -> String {
        if super::in_one_process(lanes, self.sequence) {
            return self.one_process(lanes);
        }
        say!("review.no-delay", one = self.lane(lanes[0]), other = self.lane(lanes[1]))
    }
}
