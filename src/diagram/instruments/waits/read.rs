//! Parses the settings of the `waits` instrument, and extracts the waits with their replies and timeouts from
//! the trace.

use std::collections::BTreeMap;

use lightcone_engine::base::{Duration, EventId, MessageId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{EventKind, MessageState, Span, SpanKind, Trace};

use crate::instruments::{DialState, Input, timeline};

/// The name of the trace annotation with which a program declares a timeout, in microseconds. On a send
/// event, it limits the wait for the reply. On a receive event, it limits the wait for the next message of
/// the same kind.
pub(super) const TIMEOUT_NOTE: &str = "timeout-us";

/// The parsed options of the `waits` instrument.
pub(super) struct Settings<'a> {
    by: Vec<NodeId>,
    targets: Vec<NodeId>,
    answers: Vec<&'a str>,
    /// Timeouts for individual nodes, which override `timeout`. They apply only to requests for which the
    /// program declares no timeout itself.
    own: Vec<(NodeId, Duration)>,
    pub(super) timeout: Option<Duration>,
    /// The name and state of the dial that sets the default timeout, if any.
    pub(super) dial: Option<(&'a str, DialState)>,
    /// The time within which a crash should be detected, if the lesson sets a goal.
    pub(super) goal: Option<Duration>,
    /// A duration that the vertical axis must reach, if specified.
    pub(super) top: Option<Duration>,
}

impl<'a> Settings<'a> {
    pub(super) fn read(input: &Input<'a>) -> Result<Self, String> {
        let spec = input.spec;
        spec.check_options(&["by", "of", "answer", "timeout", "goal", "top", "figures"])?;
        let option = |name| spec.option(name).map(timeline::duration).transpose();
        let dial = spec.option("timeout").and_then(|name| Some((name, (input.dial)(name)?)));
        let timeout = match &dial {
            Some((_, dial)) => Some(Duration(dial.value.unsigned_abs())),
            None => option("timeout")?,
        };
        let (mut by, mut targets) = (timeline::nodes(input, "by")?, timeline::nodes(input, "of")?);
        if by.is_empty() && targets.is_empty() {
            (by, targets) = (input.nodes(), input.nodes());
        }
        let own = timeline::by_node(input, "timeout")?;
        let own = own.into_iter().map(|(node, text)| Ok((node, timeline::duration(text)?)));
        let (own, answers) = (own.collect::<Result<_, String>>()?, timeline::list(input, "answer"));
        Ok(Self { by, targets, answers, own, timeout, dial, goal: option("goal")?, top: option("top")? })
    }

    fn is_shown(&self, by: NodeId, target: NodeId) -> bool {
        (self.by.is_empty() || self.by.contains(&by))
            && (self.targets.is_empty() || self.targets.contains(&target))
    }
}

/// The current status of a wait for a reply.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum State {
    Answered,
    /// The reply is in flight, or the request is in flight to a running node.
    UnderWay,
    /// No reply is on its way, but one may still be sent.
    Unanswered,
    /// No reply will come: the request or reply was lost, or the other node crashed.
    Endless,
}

/// A wait for a reply or for the next heartbeat.
pub(super) struct Wait {
    pub(super) by: NodeId,
    pub(super) target: NodeId,
    pub(super) from: TrueTime,
    /// The duration of the wait, up to the reply or else up to the current time.
    pub(super) length: Duration,
    pub(super) timeout: Option<Duration>,
    pub(super) state: State,
}

impl Wait {
    pub(super) fn is_overdue(&self) -> bool {
        self.timeout.is_some_and(|it| it < self.length || it == self.length && self.state != State::Answered)
    }

    pub(super) fn is_false_alarm(&self) -> bool {
        self.is_overdue() && matches!(self.state, State::Answered | State::UnderWay)
    }
}

/// The first crash of a node that another node waits for.
#[derive(Clone, Copy)]
pub(super) struct Crash {
    pub(super) node: NodeId,
    pub(super) at: TrueTime,
    /// The start of the first wait that the crash left unanswered, if any.
    pub(super) asked: Option<TrueTime>,
    /// The time at which the crash was detected, if it was. This is when the first unanswered wait timed out,
    /// but no earlier than the crash.
    pub(super) noticed: Option<TrueTime>,
}

impl Crash {
    pub(super) fn noticed_after(self) -> Option<Duration> {
        self.noticed.map(|at| at.since(self.at))
    }
}

/// All waits for replies or heartbeats up to the current time, ordered by start time.
pub(super) struct Waits {
    pub(super) all: Vec<Wait>,
    /// The distinct `(waiting node, awaited node)` pairs.
    pub(super) pairs: Vec<(NodeId, NodeId)>,
    pub(super) crash: Option<Crash>,
}

impl Waits {
    pub(super) fn read(input: &Input<'_>, settings: &Settings<'_>) -> Self {
        let trace = input.trace();
        let outages: Vec<Span> = trace.spans().filter(|span| span.kind == SpanKind::Outage).collect();
        let begun = beginnings(input, settings);
        let answers = answers(trace, settings, &begun);
        let wait = |(&event, &timeout): (&EventId, &Option<Duration>)| {
            let message = trace.message(event)?;
            let (by, from) = (trace.node(event), trace.at(event));
            let (target, (state, end)) = match trace.kind(event) {
                EventKind::Send => {
                    (trace.receiver(message), request_status(trace, &outages, message, answers.get(&message)))
                }
                _ => (trace.sender(message), heartbeat_status(trace, &outages, event, message)),
            };
            Some(Wait { by, target, from, length: end.unwrap_or(input.now()).since(from), timeout, state })
        };
        let all: Vec<Wait> = begun.iter().filter_map(wait).collect();
        let mut pairs: Vec<_> = all.iter().map(|it| (it.by, it.target)).collect();
        pairs.order_by_key(|pair| *pair);
        pairs.dedup();
        let outage = outages.iter().find(|span| pairs.iter().any(|(_, target)| span.nodes.contains(target)));
        Self { crash: outage.map(|span| crash(span, &all)), all, pairs }
    }

    pub(super) fn false_alarms(&self) -> usize {
        self.all.iter().filter(|wait| wait.is_false_alarm()).count()
    }
}

/// Returns the events at which a wait begins, each with its timeout. A retry with the same number does not
/// begin a new wait.
fn beginnings(input: &Input<'_>, settings: &Settings<'_>) -> BTreeMap<EventId, Option<Duration>> {
    let trace = input.trace();
    let mut begun = BTreeMap::new();
    for sent in trace.message_ids().filter_map(|message| trace.sent(message)) {
        if input.spec.fields.iter().any(|word| word == trace.label_word(sent)) {
            let own = settings.own.iter().find(|(node, _)| *node == trace.node(sent));
            begun.insert(sent, own.map(|it| it.1).or(settings.timeout));
        }
    }
    for note in trace.notes().filter(|note| note.words == TIMEOUT_NOTE) {
        if let Some(event) = note.began {
            begun.insert(event, note.number.map(|micros| Duration::micros(micros.into())));
        }
    }
    let mut numbers = BTreeMap::new();
    begun.retain(|&event, _| {
        let Some(message) = trace.message(event) else { return false };
        let (from, to) = (trace.sender(message), trace.receiver(message));
        match trace.kind(event) {
            EventKind::Send => {
                let is_known = numbers.insert((from, to, trace.label_number(event)), message).is_some();
                settings.is_shown(from, to) && !(is_known && trace.is_retry(message))
            }
            kind => kind == EventKind::Receive && settings.is_shown(to, from),
        }
    });
    begun
}

/// Maps each request to its reply: the message that the receiver sent back while handling it, or else a later
/// reply with the same number.
fn answers(
    trace: &Trace,
    settings: &Settings<'_>,
    begun: &BTreeMap<EventId, Option<Duration>>,
) -> BTreeMap<MessageId, MessageId> {
    let (mut answers, mut numbers) = (BTreeMap::new(), BTreeMap::new());
    for (message, sent) in trace.message_ids().filter_map(|it| Some((it, trace.sent(it)?))) {
        let (from, to, number) = (trace.sender(message), trace.receiver(message), trace.label_number(sent));
        if begun.contains_key(&sent) {
            numbers.insert((from, to, number), message);
        }
        let is_named = settings.answers.is_empty() || settings.answers.contains(&trace.label_word(sent));
        if !is_named || !settings.is_shown(to, from) {
            continue;
        }
        let turn = std::iter::successors(Some(sent), |&event| trace.previous(event));
        let mut turn = turn.take_while(|&event| trace.turn_of(event) == trace.turn_of(sent));
        let received = turn.find(|&event| trace.kind(event) == EventKind::Receive);
        let request = received.and_then(|event| trace.message(event)).filter(|&it| trace.sender(it) == to);
        let earlier = || numbers.get(&(to, from, number)).copied().filter(|_| trace.is_reply(message));
        if let Some(request) = request.or_else(earlier) {
            answers.entry(request).or_insert(message);
        }
    }
    answers
}

fn request_status(
    trace: &Trace,
    outages: &[Span],
    request: MessageId,
    answer: Option<&MessageId>,
) -> (State, Option<TrueTime>) {
    let last = answer.copied().unwrap_or(request);
    let arrived = trace.first_arrival(last).map(|event| trace.at(event));
    let mut outages = outages.iter().filter(|span| span.nodes.contains(&trace.receiver(request)));
    let state = match (trace.state(last), answer) {
        (MessageState::Arrived, Some(_)) => return (State::Answered, arrived),
        (MessageState::Lost, _) => State::Endless,
        (MessageState::InFlight, None) if outages.any(|span| span.to.is_none()) => State::Unanswered,
        (MessageState::InFlight, _) => State::UnderWay,
        (MessageState::Arrived, None) if outages.any(|span| Some(span.from) >= arrived) => State::Endless,
        (MessageState::Arrived, None) => State::Unanswered,
    };
    (state, None)
}

/// Returns the status and end time of the wait from one heartbeat's arrival to the next.
fn heartbeat_status(
    trace: &Trace,
    outages: &[Span],
    event: EventId,
    beat: MessageId,
) -> (State, Option<TrueTime>) {
    let (from, to, word) = (trace.sender(beat), trace.receiver(beat), trace.label_word(event));
    let is_beat = |other: EventId, kind| {
        let is_along = |it| (trace.sender(it), trace.receiver(it)) == (from, to);
        trace.kind(other) == kind
            && trace.message(other).is_some_and(is_along)
            && trace.label_word(other) == word
    };
    let is_under_way = |it| {
        trace.sent(it).is_some_and(|sent| is_beat(sent, EventKind::Send))
            && trace.state(it) == MessageState::InFlight
    };
    match trace.events_from(event.index() + 1).find(|&later| is_beat(later, EventKind::Receive)) {
        Some(next) => (State::Answered, Some(trace.at(next))),
        None if trace.message_ids().any(is_under_way) => (State::UnderWay, None),
        None if outages.iter().any(|it| it.to.is_none() && it.nodes.contains(&from)) => {
            (State::Endless, None)
        }
        None => (State::Unanswered, None),
    }
}

fn crash(outage: &Span, all: &[Wait]) -> Crash {
    let is_own =
        |wait: &&Wait| outage.nodes.contains(&wait.target) && outage.to.is_none_or(|to| wait.from < to);
    let own: Vec<&Wait> = all.iter().filter(is_own).collect();
    // A reply clears the suspicion raised by earlier waits.
    let first = own.iter().rposition(|wait| wait.state == State::Answered).map_or(0, |last| last + 1);
    let open = || own[first..].iter().filter(|wait| wait.state != State::UnderWay);
    let due = open().filter(|wait| wait.is_overdue()).filter_map(|wait| Some(wait.from + wait.timeout?));
    Crash {
        node: outage.nodes[0],
        at: outage.from,
        asked: open().next().map(|wait| wait.from),
        noticed: due.min().map(|at| at.max(outage.from)),
    }
}
