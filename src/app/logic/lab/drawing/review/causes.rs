//! Decides which causes and answers a diagram's text establishes.
//!
//! A run needs a handler for every line, so the inference guesses one. A question must not present such a guess
//! as a fact, and uses only the relations in this module.

use lightcone_course::scenes::drawing::sequence::{Line, Role, Sequence};

/// The established relations between the lines of a diagram.
pub(super) struct Causes<'a> {
    sequence: &'a Sequence,
    lines: &'a [Line],
    /// For each line that is classified as a request, the earlier request that it may instead answer.
    answers: Vec<Option<usize>>,
    /// For each line, the request because of which it happens.
    causes: Vec<Option<usize>>,
}

impl<'a> Causes<'a> {
    pub(super) fn of(sequence: &'a Sequence) -> Self {
        let mut this = Self { sequence, lines: &sequence.lines, answers: Vec::new(), causes: Vec::new() };
        for index in 0..this.lines.len() {
            this.answers.push(this.find_answered(index));
            this.causes.push(this.find_cause(index));
        }
        this
    }

    /// Returns the request because of which the line `index` happens.
    pub(super) fn cause(&self, index: usize) -> Option<usize> {
        self.causes[index]
    }

    /// Returns the request that the line `index` may answer, although it is not classified as a reply.
    pub(super) fn answered(&self, index: usize) -> Option<usize> {
        self.answers[index]
    }

    /// Iterates over the line `index`, its cause, the cause of that, and so on.
    pub(super) fn chain(&self, index: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(index), |it| self.causes[*it])
    }

    /// Returns whether the line `index` is work for a machine: a request that arrives, or a message to self.
    pub(super) fn is_step(&self, index: usize) -> bool {
        let line = &self.lines[index];
        matches!(line.role, Role::Request | Role::Local)
            && !line.is_lost()
            && self.answers[index].is_none()
            && !self.sequence.is_person(line.to)
    }

    /// Returns whether the line `index` is a request that counts as a step.
    pub(super) fn is_request(&self, index: usize) -> bool {
        self.lines[index].role == Role::Request && self.is_step(index)
    }

    /// Returns whether some line may answer `request`, so that its sender could notice a loss.
    pub(super) fn may_be_answered(&self, request: usize) -> bool {
        let call = &self.lines[request];
        // An answer to a later request on the same link may cover this one too.
        let is_on_link =
            |it: usize| it >= request && (self.lines[it].from, self.lines[it].to) == (call.from, call.to);
        let is_covered = |(answer, answered): (usize, &Option<usize>)| {
            answered.is_some_and(|it| it == request || is_on_link(it) && self.is_idle(request, it))
                || answered.is_some() && self.callers(answer).any(|it| it == request)
        };
        call.reply.is_some() || call.is_forwarded || self.answers.iter().enumerate().any(is_covered)
    }

    /// Returns the reply to `request`, if it is dashed, comes from the receiver, can answer no other request and
    /// is the only message that can answer this one.
    pub(super) fn certain_reply(&self, request: usize) -> Option<usize> {
        let call = &self.lines[request];
        let index = call.reply?;
        let reply = &self.lines[index];
        let is_rival = |(other, line): (usize, &Line)| {
            other != request
                && (line.role, line.to) == (Role::Request, call.to)
                && (other > request || line.from == call.from && line.reply > Some(request))
        };
        let has_rival = self.lines[..index].iter().enumerate().any(is_rival);
        // Authors also list the possible replies one below another.
        let is_on_link =
            |it: &&Line| [(call.from, call.to), (call.to, call.from)].contains(&(it.from, it.to));
        let next = self.lines[index + 1..].iter().find(is_on_link);
        let has_second = next
            .is_some_and(|it| (it.role, it.from) == (Role::Request, call.to) && it.is_dashed && !it.is_async);
        (reply.is_dashed && !reply.is_lost() && reply.from == call.to && !has_rival && !has_second)
            .then_some(index)
    }

    /// Iterates outward over the requests in whose handlers the inference has put the line `index`.
    fn callers(&self, index: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(self.lines[index].handles, |it| self.lines[*it].handles)
    }

    /// Returns the request that led to the line `index` and came from its receiver, if any.
    fn returns_to(&self, index: usize) -> Option<usize> {
        self.callers(index).find(|it| self.lines[*it].from == self.lines[index].to)
    }

    /// Returns whether the receiver of `request` does nothing before the line `until`.
    fn is_idle(&self, request: usize, until: usize) -> bool {
        let lane = self.lines[request].to;
        self.lines[request..until].iter().all(|it| it.from != lane || it.role == Role::Note)
    }

    fn find_answered(&self, index: usize) -> Option<usize> {
        let line = Some(&self.lines[index]).filter(|it| it.role == Role::Request && it.reply.is_none())?;
        let is_awaiting = |it: &usize| {
            let call = &self.lines[*it];
            (call.role, call.from, call.reply) == (Role::Request, line.to, None)
                && self.answers[*it].is_none()
                && (call.to == line.from || self.callers(index).any(|caller| caller == *it))
        };
        // A dashed arrow to a caller can also be a second reply.
        (0..index).rfind(is_awaiting).or(self.returns_to(index).filter(|_| line.is_dashed && !line.is_async))
    }

    fn find_cause(&self, index: usize) -> Option<usize> {
        let line = &self.lines[index];
        let request = line.handles.filter(|it| self.is_step(index) && self.is_request(*it))?;
        let call = &self.lines[request];
        let is_arrival = |it: &usize| {
            let other = &self.lines[*it];
            *it != request && (other.role, other.to) == (Role::Request, line.from) && !other.is_lost()
        };
        // The line could as well serve another request on which its lane has not started.
        let is_waiting = |it: usize| {
            self.lines[it].reply.is_none()
                && self.is_idle(it, if it < request { request } else { index })
                && self.callers(it.max(request)).all(|caller| caller != it.min(request))
        };
        let has_rival = (0..index).filter(is_arrival).any(is_waiting);
        let is_detached = self.sequence.handler(request).any(|(it, own)| it <= index && own.is_assumed);
        let is_optional = line.optional.iter().any(|block| !call.optional.contains(block));
        // If the initiator acts again after the handler has begun, as in a login, that may be the cause instead.
        let initiator = self.sequence.initiator(request);
        let begin = self.sequence.handler(request).next().map_or(index, |(first, _)| first.min(index));
        let is_interrupted =
            self.lines[begin..index].iter().any(|it| (it.role, it.from) == (Role::Request, initiator));
        // A callback, such as a webhook, belongs to the exchange that its receiver has begun.
        let is_callback = line.role == Role::Request
            && self.lines[..index]
                .iter()
                .any(|it| (it.role, it.from, it.to) == (Role::Request, line.to, line.from));
        if has_rival
            || is_detached
            || is_interrupted
            || is_optional
            || is_callback
            || self.returns_to(index).is_some()
        {
            return None;
        }
        if call.reply > Some(index) {
            return Some(request);
        }
        // Outside a call and its reply, only an unbroken story ties the line to the request.
        let is_unbroken = (request..index)
            .all(|it| self.lines[it].role == Role::Note || self.sequence.initiator(it) == initiator);
        let is_only_request = call.reply.is_none() || !(0..index).any(|it| is_arrival(&it));
        (is_unbroken && is_only_request).then_some(request)
    }
}
