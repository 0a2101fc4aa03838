//! The user's actions on a run, in a form that can be applied to a changed run.
//!
//! A tape counts turns, so it means something else once an earlier action or a setting changes. A schedule is
//! derived from the tape and its trace, and is recorded again for every change. [`Schedule::by_time`] and
//! [`Schedule::by_event`] choose what the actions are tied to. [`Carrier`] takes a protocol's or a drawing's actions
//! into a run with other settings.

pub(crate) mod by_hand;
mod carry;
mod inactive;
mod nodes;
mod notice;
mod recorder;
mod tracked;

use lightcone_diagram::is_left_out;
use lightcone_engine::base::{Duration, EventId, MessageId, TrueTime};
use lightcone_engine::sim::{Act, Action, Engine, EventKind, MessageRef, Tape, Trace};
use serde::{Deserialize, Serialize};

pub(crate) use self::carry::{Carried, Carrier, has_same_settings, origin_of};
pub(crate) use self::inactive::inactive_names;
pub(crate) use self::recorder::{Goal, Recorded, Recorder};
use self::tracked::TrackedEvent;
use super::message_named;

/// The actions of a run, in order.
#[derive(Clone)]
pub(crate) struct Schedule {
    /// The actions that must precede the start of the programs.
    preamble: Vec<Action>,
    pub interventions: Vec<Intervention>,
}

/// An action, and when to apply it. Links store an inactive one, and so depend on the order of these fields.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Intervention {
    pub act: Act,
    /// The time of the action in the run from which it was derived.
    pub at: TrueTime,
    /// The turn that it follows in that run.
    #[serde(skip)]
    pub turn: u64,
    /// Its index on that run's tape, or `None` for a new or inactive action.
    #[serde(skip)]
    pub index: Option<usize>,
    /// Whether it is inactive in that run.
    #[serde(skip)]
    is_inactive: bool,
    anchor: Anchor,
    /// The time at which its chain begins, if it is [ordered by hand](by_hand).
    chain_start: Option<TrueTime>,
    /// The send event of the message that `act` names, whose number may change.
    message: Option<TrackedEvent>,
    /// The action's name in a sentence. Empty if it is tied [by time](Schedule::by_time).
    name: String,
    /// The description of the dot that it is tied to, if the diagram has one.
    dot: Option<String>,
}

/// The event or time to which an action is tied. Links depend on the order of the variants.
#[derive(Clone, Serialize, Deserialize)]
enum Anchor {
    /// Between the two turns around the intervention's time, after this many turns at that time. Unlike `Time`, it
    /// adds nothing to the tape. An action on a message waits until that is sent, and precedes its arrival.
    Near(usize),
    /// At the intervention's time, after this many turns of nodes at that time.
    Time(usize),
    /// Directly after the turn of an event.
    After(TrackedEvent),
    /// Directly before the turn of an event.
    Before(TrackedEvent),
    /// Shortly before another message's arrival.
    Overtaking(TrackedEvent),
    /// Just before the arrival of the intervention's own message.
    Arrival,
}

/// A whole run, with the labels that its diagram hides by default.
#[derive(Clone, Copy)]
pub(crate) struct Source<'a> {
    pub trace: &'a Trace,
    pub hidden: &'a [String],
    /// The run's engine at the displayed position. It supplies the messages' labels.
    pub engine: &'a Engine,
}

impl Schedule {
    /// Ties the first `done` actions of `tape` to their times, and their messages to their numbers.
    ///
    /// The new tape then holds only actions that the user took, as the grader requires. It can also be recorded a
    /// turn at a time, which suits runs of any length.
    pub(super) fn by_time(trace: &Trace, tape: &Tape, done: usize) -> Self {
        let mut interventions = Vec::new();
        for (index, Action { after_turn: turn, act }) in tape.actions()[..done].iter().enumerate() {
            if !act.is_treason() {
                let at = trace.turn_at(*turn);
                let anchor = Anchor::Near(simultaneous(trace, at, *turn).count());
                let new = Intervention::new(act.clone(), *turn, at, anchor);
                interventions.push(Intervention { index: Some(index), ..new });
            }
        }
        Self { preamble: tape.treason().actions().to_vec(), interventions }
    }

    /// Ties each action that directly follows a node's turn to that turn's event. One that follows [`Act::Idle`] or
    /// [`Act::Wait`] keeps its time.
    ///
    /// Recording may simulate the whole run several times, so this suits only short runs, such as a protocol's.
    pub(crate) fn by_event(source: Source<'_>, actions: &[Action]) -> Self {
        let mut schedule = Self { preamble: Vec::new(), interventions: Vec::new() };
        // The turn and time of the latest action that fixes a time.
        let mut pin = None;
        // The times of the idle turns that no action has followed yet. A node may have a turn at such a time too.
        let mut awaited = Vec::new();
        for (index, Action { after_turn, act }) in actions.iter().enumerate() {
            let turn = (*after_turn).min(source.trace.turns());
            let at = source.trace.turn_at(turn);
            match act {
                Act::ByHand => {}
                Act::Wait(until) => pin = Some((turn, at.max(*until))),
                Act::Idle(until) if *until <= at => pin = Some((turn, at)),
                Act::Idle(until) => awaited.push(*until),
                Act::Only { .. } | Act::Plan(_) if turn == 0 || act.is_treason() => {
                    schedule.preamble.push(Action { after_turn: 0, act: act.clone() });
                }
                _ if by_hand::is_marked(actions, index) => {
                    awaited.retain(|until| *until > at);
                    let place = schedule.interventions.len();
                    schedule.insert_by_hand(source, place, (act.clone(), turn, at));
                    schedule.interventions[place].index = Some(index);
                }
                _ => {
                    if !matches!(act, Act::Drop(_) | Act::Delay(..) | Act::Duplicate(_))
                        && awaited.contains(&at)
                    {
                        awaited.retain(|until| *until > at);
                        pin = pin.filter(|(pinned, _)| *pinned == turn).or(Some((turn, at)));
                    }
                    let pinned_at = pin.filter(|(pinned, _)| *pinned == turn).map(|(_, at)| at);
                    let intervention = source.recognise(act.clone(), turn, pinned_at);
                    schedule.interventions.push(Intervention { index: Some(index), ..intervention });
                }
            }
        }
        schedule
    }

    /// Inserts `new` after the actions of its turn and of all earlier ones.
    pub(crate) fn insert(&mut self, new: Intervention) {
        let index = self.interventions.partition_point(|it| it.turn <= new.turn);
        self.interventions.insert(index, new);
    }

    /// Prepares the removal of the action with the index `command` from the run of `trace`. The actions on the messages
    /// that it has caused go with it, and the other actions that follow its events keep their times.
    pub(crate) fn detach_from(&mut self, trace: &Trace, command: usize) {
        self.interventions.retain_mut(|it| {
            if !it.anchor.event().is_none_or(|event| event.outlasts(trace, command)) {
                it.anchor = Anchor::Time(0);
            }
            it.message.as_mut().is_none_or(|sent| sent.outlasts(trace, command))
        });
    }

    /// Removes the losses and delays of the message `name`.
    pub(crate) fn restore(&mut self, name: MessageRef) {
        self.interventions.retain(|it| !matches!(it.act, Act::Drop(own) | Act::Delay(own, _) if own == name));
    }

    /// Removes the early delivery of the message `name`, which would undo a new delay.
    pub(crate) fn forget_delivery(&mut self, name: MessageRef) {
        self.interventions.retain(|it| it.act != Act::Deliver(name));
    }

    /// Adds `act`, which loses, delays or duplicates a message of `source` as it is sent.
    pub(crate) fn add_to_message(&mut self, source: Source<'_>, act: Act) {
        if let Some(new) = source.on_sending(act) {
            self.insert(new);
        }
    }

    /// Adds `act`, which applies as soon as a message with its target's number is sent.
    pub(crate) fn add_by_number(&mut self, act: Act) {
        self.interventions.push(Intervention::new(act, 0, TrueTime::ZERO, Anchor::Near(0)));
    }

    /// Makes the losses and delays follow their messages in `trace`, even if those are renumbered. A lesson's own
    /// actions, listed in `scripted`, keep their numbers. `shifts_times` says whether the change is to a delay
    /// rather than a loss.
    pub(crate) fn track_messages(&mut self, trace: &Trace, scripted: &[Action], shifts_times: bool) {
        for intervention in &mut self.interventions {
            if let Act::Drop(name) | Act::Delay(name, _) = intervention.act
                && scripted.iter().all(|action| action.act != intervention.act)
            {
                intervention.message = TrackedEvent::of_message(trace, name, shifts_times);
            }
        }
    }
}

impl Intervention {
    const fn new(act: Act, turn: u64, at: TrueTime, anchor: Anchor) -> Self {
        Self {
            act,
            at,
            turn,
            index: None,
            is_inactive: false,
            anchor,
            chain_start: None,
            message: None,
            name: String::new(),
            dot: None,
        }
    }

    const fn is_new(&self) -> bool {
        self.index.is_none() && !self.is_inactive
    }

    fn tracked(&mut self) -> impl Iterator<Item = &mut TrackedEvent> {
        self.message.iter_mut().chain(self.anchor.event())
    }
}

impl Anchor {
    const fn event(&mut self) -> Option<&mut TrackedEvent> {
        match self {
            Self::After(event) | Self::Before(event) | Self::Overtaking(event) => Some(event),
            Self::Near(_) | Self::Time(_) | Self::Arrival => None,
        }
    }
}

impl Source<'_> {
    /// Returns a new intervention that applies `act` at the time `at`, after `turn`.
    pub(crate) fn at_time(self, act: Act, turn: u64, at: TrueTime) -> Intervention {
        let (message, name) = (self.track_message(&act), self.name(&act, at));
        let anchor = Anchor::Time(turns_at(self.trace, at, turn));
        Intervention { message, name, ..Intervention::new(act, turn, at, anchor) }
    }

    /// Returns a new intervention that applies `act` directly after `turn`.
    pub(crate) fn after_turn(self, act: Act, turn: u64) -> Intervention {
        let timed = self.at_time(act, turn, self.trace.turn_at(turn));
        match self.track_turn(turn) {
            Some((event, tracked)) => {
                Intervention { anchor: Anchor::After(tracked), dot: self.describe(event), ..timed }
            }
            None => timed,
        }
    }

    /// Returns a new intervention that applies `act` directly before `turn`.
    pub(crate) fn before_turn(self, act: Act, turn: u64) -> Intervention {
        let previous = turn.saturating_sub(1);
        match self.track_turn(turn) {
            Some((event, tracked)) => {
                let timed = self.at_time(act, previous, self.trace.turn_at(previous));
                Intervention { anchor: Anchor::Before(tracked), dot: self.describe(event), ..timed }
            }
            None => self.after_turn(act, turn),
        }
    }

    /// Returns a new intervention that delivers the message `name` shortly before the arrival `rival`.
    pub(crate) fn overtaking(self, name: MessageRef, rival: EventId) -> Intervention {
        let previous = self.trace.turn_of(rival).saturating_sub(1);
        let timed = self.at_time(Act::Deliver(name), previous, self.trace.at(rival));
        Intervention { anchor: Anchor::Overtaking(TrackedEvent::of(self.trace, rival)), ..timed }
    }

    fn on_sending(self, act: Act) -> Option<Intervention> {
        let sent = self.trace.sent(self.message_of(&act)?)?;
        let timed = self.at_time(act, self.trace.turn_of(sent), self.trace.at(sent));
        Some(Intervention { anchor: Anchor::After(TrackedEvent::of(self.trace, sent)), ..timed })
    }

    /// Finds out what a recorded action is tied to. `pinned_at` is the time that an earlier action has fixed.
    fn recognise(self, act: Act, turn: u64, pinned_at: Option<TrueTime>) -> Intervention {
        let at = pinned_at.unwrap_or_else(|| self.trace.turn_at(turn));
        let tied = match act {
            Act::Drop(_) | Act::Delay(..) | Act::Duplicate(_) => self.on_sending(act.clone()),
            Act::Deliver(name) => self.overtaken_by(name, at).map(|rival| self.overtaking(name, rival)),
            Act::SetClock(node, _) if turn > 0 => {
                let next = own_events(self.trace, turn + 1).find(|event| self.trace.node(*event) == node);
                let is_next = next.is_some_and(|event| just_before(self.trace.at(event)) <= at);
                is_next.then(|| self.before_turn(act.clone(), turn + 1))
            }
            _ => None,
        };
        match tied {
            Some(tied) => Intervention { turn, ..tied },
            None if pinned_at.is_some() => self.at_time(act, turn, at),
            None => self.after_turn(act, turn),
        }
    }

    /// Returns the arrival that the message `name` was meant to overtake, if that explains its delivery at `at`.
    fn overtaken_by(self, name: MessageRef, at: TrueTime) -> Option<EventId> {
        let (trace, message) = (self.trace, message_named(self.trace, name)?);
        let arrival = trace.first_arrival(message)?;
        let rival = self.arrivals_after(arrival).find(|event| trace.node(*event) == name.to)?;
        let since = latest_of(trace, trace.sent(message)?, trace.previous(arrival));
        (time_before(trace.at(rival), since) == at).then_some(rival)
    }

    /// Returns the visible arrivals that follow `event`.
    pub(crate) fn arrivals_after(self, event: EventId) -> impl Iterator<Item = EventId> {
        let later = self.trace.events_from(event.index() + 1);
        later.filter(move |event| self.trace.kind(*event) == EventKind::Receive && self.is_shown(*event))
    }

    /// Tracks the event that says most about `turn`. Returns `None` if no node handled an input in it.
    fn track_turn(self, turn: u64) -> Option<(EventId, TrackedEvent)> {
        const BY_RANK: [EventKind; 4] =
            [EventKind::Decide, EventKind::Local, EventKind::Send, EventKind::Receive];
        let rank = |event: &EventId| {
            let by_kind = BY_RANK.iter().position(|kind| *kind == self.trace.kind(*event));
            (!self.is_shown(*event), by_kind.unwrap_or(BY_RANK.len()))
        };
        let trigger = own_events(self.trace, turn).next()?;
        let event = own_events(self.trace, turn).min_by_key(rank)?;
        Some((event, TrackedEvent::of(self.trace, event).or_cause(self.trace, trigger)))
    }

    fn track_message(self, act: &Act) -> Option<TrackedEvent> {
        Some(TrackedEvent::of(self.trace, self.trace.sent(self.message_of(act)?)?))
    }

    fn message_of(self, act: &Act) -> Option<MessageId> {
        message_named(self.trace, *target_of(&mut act.clone())?)
    }

    fn is_shown(self, event: EventId) -> bool {
        !is_left_out(self.trace, self.hidden, event)
    }
}

/// Returns whether `repair` ends what `fault` began.
pub(crate) fn repairs(repair: &Act, fault: &Act) -> bool {
    match (repair, fault) {
        (Act::Restart(node) | Act::Wipe(node), Act::Crash(own)) | (Act::Resume(node), Act::Pause(own)) => {
            node == own
        }
        (Act::Join { group }, Act::Partition { group: own, .. }) => group == own,
        (Act::Heal { from, to }, Act::Cut { from: own_from, to: own_to, .. }) => {
            (from, to) == (own_from, own_to)
        }
        _ => false,
    }
}

/// Returns whether `act` crashes, pauses or repairs. Such an action fails only if it has become redundant.
const fn changes_status(act: &Act) -> bool {
    use Act::{Crash, Heal, Join, Pause, Restart, Resume};
    matches!(act, Crash(_) | Restart(_) | Pause(_) | Resume(_) | Join { .. } | Heal { .. })
}

/// Returns the message that `act` names, if any.
pub(crate) const fn target_of(act: &mut Act) -> Option<&mut MessageRef> {
    match act {
        Act::Deliver(name)
        | Act::Drop(name)
        | Act::Duplicate(name)
        | Act::Delay(name, _)
        | Act::Choose(name) => Some(name),
        _ => None,
    }
}

/// Returns the events of the input that `turn` handled. The events of actions that follow it are left out.
fn own_events(trace: &Trace, turn: u64) -> impl Iterator<Item = EventId> {
    use EventKind::{ClockStep, Crash, Pause, Restart, Resume};
    let first =
        if (1..=trace.turns()).contains(&turn) { trace.turn_first(turn).index() } else { trace.len() };
    trace.events_from(first).take_while(move |event| {
        trace.turn_of(*event) == turn
            && !matches!(trace.kind(*event), Crash | Restart | Pause | Resume | ClockStep)
    })
}

/// Counts the turns up to and including `last` in which a node handled an input at the time `at`.
fn turns_at(trace: &Trace, at: TrueTime, last: u64) -> usize {
    simultaneous(trace, at, last).filter(|turn| own_events(trace, *turn).next().is_some()).count()
}

/// Returns the turns at the time `at`, going back from `last`.
fn simultaneous(trace: &Trace, at: TrueTime, last: u64) -> impl Iterator<Item = u64> {
    (1..=last).rev().take_while(move |turn| trace.turn_at(*turn) == at)
}

fn latest_of(trace: &Trace, event: EventId, other: Option<EventId>) -> TrueTime {
    trace.at(event).max(other.map_or(TrueTime::ZERO, |other| trace.at(other)))
}

/// Returns the time at which to act just before `at`. The engine needs this margin to deliver a packet that an
/// action takes from a queue.
fn just_before(at: TrueTime) -> TrueTime {
    TrueTime(at.0.saturating_sub(Duration::MICROSECOND.0))
}

/// Returns a time between `since` and `arrival` that the diagram can tell from both.
fn time_before(arrival: TrueTime, since: TrueTime) -> TrueTime {
    let gap = arrival.since(since).0;
    since + Duration(gap - gap / 4)
}
