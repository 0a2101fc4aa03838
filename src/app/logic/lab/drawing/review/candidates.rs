//! Proposes questions from the structure of a diagram, and scores them. Only a replay confirms one.
//!
//! The words of labels and lane names affect only the scores.

use lightcone_course::scenes::drawing::Plan;
use lightcone_course::scenes::drawing::sequence::{
    Flipped, Keywords, Line, Role, Sequence, Stakes, SwitchKind,
};
use lightcone_engine::base::NodeId;

use super::causes::Causes;
use super::{Kind, races};

/// The weight of a step that moves money or goods.
const COSTLY: i32 = 30;

/// The fault and the consequence that a question asks about. Every number is the index of a line.
#[derive(Clone, Copy)]
pub(super) enum Shape {
    /// `request` comes again, because `reply` is lost or as a duplicate, and repeats `step`.
    Repetition { request: usize, reply: Option<usize>, step: usize },
    /// `request` is lost, and `step` never happens.
    Loss { request: usize, step: usize },
    /// A lane crashes after `first`, and never sends `second`.
    Crash { first: usize, second: usize },
    /// `second` overtakes `first`. If their order `is_assumed`, the run drops that assumption.
    Race { first: usize, second: usize, is_assumed: bool },
    /// A late copy of `request` repeats `stale` after `fresh`.
    LateCopy { request: usize, stale: usize, fresh: usize },
}

impl Shape {
    pub(super) const fn kind(self) -> Kind {
        match self {
            Self::Repetition { .. } => Kind::HappensTwice,
            Self::Loss { .. } => Kind::Vanishes,
            Self::Crash { .. } => Kind::StopsHalfway,
            Self::Race { .. } | Self::LateCopy { .. } => Kind::EitherOrder,
        }
    }

    /// Returns the two lines that identify the question. They may be equal.
    pub(super) const fn pair(self) -> [usize; 2] {
        match self {
            Self::Repetition { request, step, .. } | Self::Loss { request, step } => [request, step],
            Self::Crash { first, second } | Self::Race { first, second, .. } => [first, second],
            Self::LateCopy { stale, fresh, .. } => [stale, fresh],
        }
    }

    /// Returns all the lines that the question and its text name.
    pub(super) fn lines(self) -> Vec<usize> {
        let third = match self {
            Self::Repetition { reply, .. } => reply,
            Self::LateCopy { request, .. } => Some(request),
            _ => None,
        };
        self.pair().into_iter().chain(third).collect()
    }

    /// Returns the line without whose effect the question has no point.
    pub(super) const fn step(self) -> usize {
        match self {
            Self::Repetition { step, .. } | Self::Loss { step, .. } => step,
            _ => self.pair()[0],
        }
    }

    /// Returns the message that suffers the fault, or that a crash prevents.
    pub(super) const fn message(self) -> usize {
        match self {
            Self::Repetition { request, .. }
            | Self::Loss { request, .. }
            | Self::LateCopy { request, .. } => request,
            Self::Crash { second, .. } => second,
            Self::Race { first, .. } => first,
        }
    }

    /// Returns whether both shapes have the same fault, and so differ only in the step that they name.
    pub(super) fn has_run_of(self, other: Self, sequence: &Sequence) -> bool {
        match (self, other) {
            (Self::Repetition { .. }, Self::Repetition { .. }) => self.message() == other.message(),
            // The lines of a broadcast share their send step.
            (Self::Crash { second: one, .. }, Self::Crash { second: two, .. }) => {
                sequence.lines[one].step == sequence.lines[two].step
            }
            // No two candidates of the other shapes have the same fault.
            _ => false,
        }
    }

    /// Returns the name under which an answer to the question is stored.
    pub(super) fn key(self, sequence: &Sequence, plan: &Plan) -> String {
        let mut steps = Vec::from(self.pair().map(|it| sequence.key(it, plan)));
        steps.dedup();
        format!("{} {}", self.kind().heading().id, steps.join(" / "))
    }

    /// Returns a number that is equal for questions of one kind that have the same cause.
    pub(super) fn premise(self, sequence: &Sequence) -> usize {
        match self {
            Self::Crash { .. } => self.lanes(sequence)[0].index(),
            Self::Race { .. } | Self::LateCopy { .. } => self.lanes(sequence)[1].index(),
            _ => self.message(),
        }
    }

    /// Returns the lanes that must all share a process for the question to have no point. The first two are
    /// [`Self::lanes`].
    pub(super) fn involved(self, sequence: &Sequence) -> Vec<NodeId> {
        let mut others = Vec::new();
        match self {
            // Work that has left the process survives its crash.
            Self::Crash { first, .. } => {
                let causes = Causes::of(sequence);
                let is_done = |it: &usize| causes.is_step(*it) && causes.chain(*it).any(|it| it == first);
                others.extend((first..sequence.lines.len()).filter(is_done).map(|it| sequence.lines[it].to));
            }
            // A message from elsewhere can come first without any delay.
            Self::Race { second, .. } => others.push(sequence.lines[second].from),
            _ => {}
        }
        let mut lanes = Vec::from(self.lanes(sequence));
        for lane in others {
            if !lanes.contains(&lane) {
                lanes.push(lane);
            }
        }
        lanes
    }

    /// Returns the sender and the receiver of [`Self::message`].
    pub(super) fn lanes(self, sequence: &Sequence) -> [NodeId; 2] {
        let line = &sequence.lines[self.message()];
        [line.from, line.to]
    }
}

/// A question that has not been confirmed.
#[derive(Clone, Copy)]
pub(super) struct Candidate {
    pub shape: Shape,
    /// The question's importance: a base for its kind, the weight of its step, and small adjustments.
    pub score: i32,
}

/// Returns the first of the `candidates` with the highest score.
pub(super) fn best(candidates: impl Iterator<Item = Candidate>) -> Option<Candidate> {
    candidates.reduce(|best, other| if other.score > best.score { other } else { best })
}

/// Returns `points` if `condition` holds, and otherwise 0.
pub(super) const fn when(condition: bool, points: i32) -> i32 {
    if condition { points } else { 0 }
}

/// A diagram with the facts that all kinds of question need.
pub(super) struct Search<'a> {
    plan: &'a Plan,
    pub sequence: &'a Sequence,
    pub flipped: Flipped,
    pub causes: Causes<'a>,
    /// For each line, a guess from 0 to about 35 at how much it changes.
    pub weights: Vec<i32>,
    /// For each line, the steps that it leads to, including itself.
    work: Vec<Vec<usize>>,
    /// For each line, whether its label suggests a duplicate check.
    is_check: Vec<bool>,
    /// For each line, whether the names of its lanes suggest that it crosses no network.
    is_internal: Vec<bool>,
}

pub(super) fn of(plan: &Plan, sequence: &Sequence, flipped: Flipped) -> Vec<Candidate> {
    let search = Search::new(plan, sequence, flipped);
    let mut candidates = Vec::new();
    for index in 0..sequence.lines.len() {
        if search.causes.is_request(index) {
            candidates.extend(search.repetitions(index));
            candidates.extend(search.loss(index));
            candidates.extend(search.crash(index));
            candidates.extend(races::late_copy(&search, index));
        }
        candidates.extend(races::race(&search, index));
    }
    for candidate in &mut candidates {
        let shape = candidate.shape;
        let [sender, _] = shape.lanes(sequence);
        let is_by_person = sequence.may_be_person(sender);
        // People often repeat a request. Their other slips say less about a design.
        let unlikeliness = if shape.kind() == Kind::HappensTwice { 3 } else { 40 };
        candidate.score -= when(search.is_internal[shape.message()], 10) + when(is_by_person, unlikeliness);
    }
    candidates
}

impl<'a> Search<'a> {
    fn new(plan: &'a Plan, sequence: &'a Sequence, flipped: Flipped) -> Self {
        let (lines, causes) = (&sequence.lines, Causes::of(sequence));
        let lanes_with = |list: Keywords| Vec::from_iter(plan.lanes.iter().map(|it| list.occur_in(it)));
        let (is_store, is_object) = (lanes_with(Keywords::Store), lanes_with(Keywords::Object));
        let is_named_as_person = lanes_with(Keywords::Person);
        let (mut weights, mut work) = (vec![0; lines.len()], vec![Vec::new(); lines.len()]);
        for (index, line) in lines.iter().enumerate().filter(|(index, _)| causes.is_step(*index)) {
            causes.chain(index).for_each(|cause| work[cause].push(index));
            weights[index] = match Stakes::of(&line.label) {
                Stakes::Read => continue,
                _ if is_named_as_person[line.to.index()] && sequence.may_be_person(line.to) => continue,
                // A message to self is more often a computation than a write.
                Stakes::Unknown => 9 - when(line.role == Role::Local || line.label.is_empty(), 3),
                Stakes::Idempotent => 13,
                Stakes::Write => 20,
                Stakes::Valuable => 27,
                Stakes::Costly => COSTLY,
            } + when(is_store[line.to.index()], 2);
        }
        let is_check =
            |line: &Line| line.role != Role::Note && Keywords::DuplicateCheck.occur_in(&line.label);
        Self {
            is_check: lines.iter().map(is_check).collect(),
            is_internal: lines.iter().map(|it| is_object[it.to.index()]).collect(),
            plan,
            sequence,
            flipped,
            causes,
            weights,
            work,
        }
    }

    /// Returns the weight of the heaviest step that the line `index` leads to.
    pub(super) fn total_weight(&self, index: usize) -> i32 {
        self.work[index].iter().map(|it| self.weights[*it]).max().unwrap_or(0)
    }

    /// Returns the weight of `step` as the thing to name. A step that only passes work on says less.
    fn named_weight(&self, step: usize) -> i32 {
        let is_passed_on =
            self.work[step].iter().any(|it| *it != step && self.weights[*it] >= self.weights[step]);
        self.weights[step] - when(is_passed_on, 5)
    }

    /// Proposes to repeat `request`. The question may name the request itself, a message to self in its handler, or
    /// the heaviest step beyond. Only one of these is asked, but a diagram may hold an answer to any of them.
    fn repetitions(&self, request: usize) -> Vec<Candidate> {
        let lines = &self.sequence.lines;
        let reply = self.causes.certain_reply(request);
        let root = self.causes.chain(request).last().unwrap_or(request);
        let candidate = |&step: &usize| {
            let is_checked = (root..=step).any(|it| self.is_check[it]);
            // A retry at the edge of the system repeats the most, and is the easiest to overlook.
            let score = 40
                + self.named_weight(step)
                + when(request == root && step != request, 4)
                + when(self.weights[step] >= COSTLY, 10)
                - when(is_checked, 14)
                - when(lines[request].is_dashed && !lines[request].is_async, 4);
            Candidate { shape: Shape::Repetition { request, reply, step }, score }
        };
        let is_own = |it: &&usize| {
            **it == request || lines[**it].role == Role::Local && self.causes.cause(**it) == Some(request)
        };
        let work = self.work[request].iter();
        let beyond = best(work.clone().filter(|it| !is_own(it)).map(candidate));
        beyond.into_iter().chain(work.filter(is_own).map(candidate)).collect()
    }

    /// Proposes to lose `request`, if nothing answers it and its sender is not taken to wait for it.
    fn loss(&self, request: usize) -> Option<Candidate> {
        let call = &self.sequence.lines[request];
        let is_awaited = call.acknowledgement.is_some_and(|it| self.sequence.is_on(it, self.flipped));
        if is_awaited || self.causes.may_be_answered(request) || self.sequence.is_person(call.from) {
            return None;
        }
        // Only the author turns off a switch of this kind.
        let is_corrected =
            call.acknowledgement.is_some_and(|it| self.sequence.switches[it].kind == SwitchKind::Calls);
        // Most other calls have an answer that the author has left out.
        let base = 18 + when(call.is_one_way, 18) + when(is_corrected, 30);
        best(self.work[request].iter().map(|&step| Candidate {
            shape: Shape::Loss { request, step },
            score: base + self.named_weight(step),
        }))
    }

    /// Proposes a crash before the request `second`, after the heaviest earlier step of its handler.
    fn crash(&self, second: usize) -> Option<Candidate> {
        let lines = &self.sequence.lines;
        let two = &lines[second];
        if two.is_parallel || self.sequence.is_person(two.from) {
            return None;
        }
        let own = Vec::from_iter((0..=second).filter(|it| lines[*it].shares_handler(two)));
        // An assumed wait starts a new piece of work.
        let start = own.iter().rposition(|it| lines[*it].is_assumed).unwrap_or(0);
        let own = &own[start..];
        let is_suggested = |list: Keywords| own.iter().any(|it| list.occur_in(&lines[*it].label));
        // The first lane is usually a client, which does no harm if it stops between two requests.
        let is_client =
            two.handles.is_none() && lines.iter().find(|it| it.role != Role::Note)?.from == two.from;
        let base = 30
            - when(is_client, 8)
            - when(is_suggested(Keywords::Transaction), 14)
            - when(Keywords::Broker.occur_in(&self.plan.lanes[two.from.index()]), 14);
        // Once a lane has replied, its next request continues the same work only if it has an established cause.
        let is_reply = |it: &Line| (it.role, it.from) == (Role::Reply, two.from);
        let last_reply =
            lines[..second].iter().rposition(is_reply).filter(|_| self.causes.cause(second).is_none());
        let is_earlier_step =
            |it: &usize| lines[*it].step < two.step && Some(*it) > last_reply && self.causes.is_step(*it);
        // After an asynchronous answer, the lane goes on with the work of its request.
        let resumed = two.handles.and_then(|it| self.causes.answered(it)).filter(|_| start == 0);
        best(own.iter().rev().copied().chain(resumed).filter(is_earlier_step).map(|first| {
            let (done, undone) = (self.total_weight(first), self.total_weight(second));
            let score = base + done.min(undone) + done / 4
                - when(lines[first].to == two.to, 4)
                - when(lines[first].role == Role::Local, 4);
            Candidate { shape: Shape::Crash { first, second }, score }
        }))
    }
}
