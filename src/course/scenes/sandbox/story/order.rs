//! Adds the handlers that a failure needs for their order alone. They write nothing that the check reads, so the chain lacks them.

use std::collections::BTreeSet;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_exercises::sandbox::{Call, HandlerCall};

use super::super::interpreter::outcome;
use super::chain::{Chain, Need};
use super::replay::{Replay, Step, joined};

/// How many handlers are run again at most, to find a message that came too early.
const MAX_CALLS: usize = 1_000;

/// How many handlers tell the way of a run at most, and how many of them do in the short form.
const MAX_WAY: usize = 40;
const MAX_SHORT_WAY: usize = 8;

/// Steps of a story, by their places.
#[derive(Default)]
pub(super) struct Order {
    /// Those that belong to the short form.
    pub(super) main: Vec<usize>,
    /// The one whose message came too early, and the one whose message it overtook.
    pub(super) overtaking: Option<(usize, usize)>,
}

impl Order {
    /// Adds its steps to the chain of a failed check. `is_endless` if a search has found that the run never ends.
    pub(super) fn of(replay: &Replay<'_>, chain: &mut Chain, is_endless: bool) -> Self {
        let Some(check) = replay.check.as_ref().filter(|it| it.outcome.failure.is_some()) else {
            return Self::default();
        };
        let overtaking = overtaking(replay, chain, &check.call);
        let has_handler = chain.0.keys().map(|place| &replay.steps[*place]).any(is_handler);
        let needs_way =
            matches!(check.call, Call::AtEnd(_)) && (is_endless || !has_handler && overtaking.is_none());
        let way = if needs_way { way(replay) } else { Vec::new() };
        let pair = overtaking.into_iter().flat_map(<[usize; 2]>::from);
        for place in way.iter().copied().chain(pair.clone()) {
            let step = &replay.steps[place];
            let sends = step.outputs.iter().copied().filter(|it| replay.trace.kind(*it) == EventKind::Send);
            let (fields, outputs) = (step.written().collect(), sends.collect());
            chain.0.entry(place).or_insert(Need { depth: u32::MAX, fields, outputs, ..Need::default() });
        }
        Self { main: way.into_iter().take(MAX_SHORT_WAY).chain(pair).collect(), overtaking }
    }
}

fn is_handler(step: &Step) -> bool {
    step.input.is_some() && step.call.is_some()
}

/// The first handler of each kind: the way into a lap, and the lap once.
fn way(replay: &Replay<'_>) -> Vec<usize> {
    let (trace, mut kinds) = (replay.trace, BTreeSet::new());
    let is_new = |(_, step): &(usize, &Step)| {
        let words = Vec::from_iter(step.input.iter().chain(&step.outputs).map(|it| trace.label_word(*it)));
        is_handler(step) && kinds.insert((step.node, words, Vec::from_iter(step.written())))
    };
    replay.steps.iter().enumerate().filter(is_new).map(|(place, _)| place).take(MAX_WAY).collect()
}

/// The latest two steps of a node that handle messages against the order of their sends, and with which the check passes
/// if the first comes after the second.
fn overtaking(replay: &Replay<'_>, chain: &Chain, check: &Call) -> Option<(usize, usize)> {
    let (steps, mut calls) = (&replay.steps, 0);
    let sent = |place: usize| -> Option<EventId> { replay.trace.cause_elsewhere(steps[place].input?) };
    for late in (0..steps.len()).rev().filter(|it| steps[*it].face.is_none()) {
        let Some(first_sent) = sent(late) else { continue };
        let is_own = |place: &usize| steps[*place].node == steps[late].node;
        let meanwhile = (0..late).rev().take_while(|it| steps[*it].input > Some(first_sent)).filter(is_own);
        for early in meanwhile.filter(|it| sent(*it) > Some(first_sent) && !chain.0.contains_key(it)) {
            let swapped = (early + 1..=late).chain([early]).chain(late + 1..steps.len());
            let swapped = Vec::from_iter(swapped.filter(is_own));
            calls += swapped.len();
            if calls > MAX_CALLS {
                return None;
            }
            if passes(replay, &steps[early], &swapped, check) == Some(true) {
                return Some((early, late));
            }
        }
    }
    None
}

/// Whether the check passes if a node takes these steps from its state before `first`; `None` if it crashes or fails on the way.
fn passes(replay: &Replay<'_>, first: &Step, steps: &[usize], check: &Call) -> Option<bool> {
    let mut state = joined(&first.before);
    for place in steps {
        let handler = replay.steps[*place].call.as_ref()?.call.handler()?.clone();
        state = outcome(&replay.text, Call::Handler(HandlerCall { state, ..handler })).new_state()?.clone();
    }
    let views = NodeId::first(replay.trace.nodes()).zip(check.views());
    let states =
        views.map(|(node, view)| if node == first.node { state.clone() } else { view.state.clone() });
    Some(outcome(&replay.text, check.clone().with_states(states)).failure.is_none())
}
