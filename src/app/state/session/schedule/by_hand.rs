//! Actions that the user orders by hand. Each one follows its predecessor before anything else can happen.
//!
//! A tape has [`Act::ByHand`] in front of such an action. Consecutive ones form a chain that shares the anchor of its first
//! action, so a chain keeps its order when the run changes or loses one of them.

use lightcone_analysis::dots::INSTANT;
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, Action, Engine, EventKind, MessageRef};

use super::{Anchor, Intervention, Schedule, Source, own_events};

/// The usual time from one action of a chain to the next.
const STEP: Duration = Duration::millis(1);
/// The times that may separate two actions, longest first.
const STEPS: [Duration; 3] = [STEP, Duration(STEP.0 / 10), INSTANT];
/// The number of steps of one length that must fit before the next thing that happens by itself. With less time left,
/// a shorter step is used, so that a long chain still fits.
const RESERVE: u64 = 12;

/// Returns whether the action at `index` of `actions` was ordered by hand.
pub(crate) fn is_marked(actions: &[Action], index: usize) -> bool {
    index > 0 && actions[index - 1].act == Act::ByHand
}

/// Returns whether the action at `index` only prepares the next turn or the next action.
pub(crate) fn is_preparation(actions: &[Action], index: usize) -> bool {
    let act = &actions[index].act;
    matches!(act, Act::Idle(_) | Act::ByHand) || is_marked(actions, index) && has_own_turn(act)
}

/// Returns whether a node handles `act` in the next turn.
pub(crate) const fn has_own_turn(act: &Act) -> bool {
    matches!(act, Act::Deliver(_) | Act::Order { .. } | Act::Timeout(_))
}

/// Returns whether delivering the message `name` now would make its arrival the next event. A crash, a pause, a
/// partition or a transport that restores the order can prevent that.
pub(crate) fn can_arrive_next(engine: &Engine, name: MessageRef) -> bool {
    let mut probe = engine.clone();
    if probe.act(&Act::Deliver(name)).is_err() || probe.step().is_err() {
        return false;
    }
    let trace = probe.trace();
    trace.events_from(engine.trace().len()).next().is_some_and(|event| {
        (trace.kind(event), trace.node(event)) == (EventKind::Receive, name.to)
            && trace.message(event).is_some_and(|it| trace.message_ref(it, name.copy) == name)
            && trace.received_copy(event) == name.copy
    })
}

/// Returns the time at which the next action of a chain can be applied without anything happening first.
pub(super) fn next_time(engine: &Engine) -> TrueTime {
    let now = engine.now();
    let mut free = Duration(STEP.0 * RESERVE);
    // An arrival at a crashed or paused node has no event, and the queue may hold cancelled timers.
    for packet in engine.in_flight().iter().filter(|packet| packet.held_by.is_none()) {
        free = free.min(packet.remaining);
    }
    let mut probe = engine.clone();
    while probe.now() < now + free && probe.step().is_ok() {
        if probe.trace().len() > engine.trace().len() {
            free = free.min(probe.now().since(now));
            break;
        }
    }
    let shortest = if free > INSTANT { INSTANT } else { Duration::ZERO };
    now + STEPS.into_iter().find(|step| step.0 * RESERVE <= free.0).unwrap_or(shortest)
}

impl Schedule {
    /// Inserts `act` at `place` as ordered by hand, after `turn` and at about the time `at`.
    pub(crate) fn insert_by_hand(
        &mut self,
        source: Source<'_>,
        place: usize,
        (act, turn, at): (Act, u64, TrueTime),
    ) {
        let (trace, earlier) = (source.trace, &self.interventions[..place]);
        let last = (1..=turn).rfind(|turn| own_events(trace, *turn).next().is_some()).unwrap_or(0);
        let predecessor = earlier.iter().rfind(|it| it.chain_start.is_some());
        let follows_timed_action =
            earlier.iter().any(|it| it.turn >= last && matches!(it.anchor, Anchor::Time(_)));
        let timed = Intervention { chain_start: Some(at), ..source.at_time(act, turn, at) };
        let new = match predecessor {
            Some(it) if it.turn + u64::from(has_own_turn(&it.act)) >= last && at <= it.at + STEP => {
                Intervention { anchor: it.anchor.clone(), chain_start: it.chain_start, ..timed }
            }
            _ if follows_timed_action || at > trace.turn_at(last) + STEP => timed,
            _ => {
                let Intervention { anchor, at, .. } = source.after_turn(timed.act.clone(), last);
                Intervention { anchor, chain_start: Some(at), ..timed }
            }
        };
        self.interventions.insert(place, new);
    }
}
