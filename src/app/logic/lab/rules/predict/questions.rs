//! Chooses the steps of a run that *Predict* asks about.

use std::collections::BTreeSet;

use lightcone_analysis::dots::Dot;
use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Act, Action, EventKind, Position, Trace};

use crate::Model;
use crate::logic::lab::protocol::{self, projection};
use crate::logic::lab::{rules, scenario};
use crate::state::lab::predict::Question;

/// One in this many repetitions of a branch is asked about. If none were, a learner could answer by elimination.
const REPETITIONS: usize = 3;

/// Lists the questions of the open protocol's whole run, in order.
pub(in crate::logic::lab) fn list(model: &Model) -> Vec<Question> {
    let Some((replay, last_turn)) = rules::replay(model).zip(protocol::turns(model)) else {
        return Vec::new();
    };
    let trace = &replay.trace;
    let keys = Vec::from_iter(scenario::key_events(model).iter().map(|key| key.event));
    // A scenario begins at its first key event.
    let turns = keys.first().map_or(0, |key| trace.turn_of(*key))..=last_turn;
    let dots = projection::dots(trace, &projection::filter(model, trace, None, &keys));
    let lanes = model.view.drawn_lanes();

    let mut questions: Vec<Question> = Vec::new();
    let (mut known, mut repetitions) = (BTreeSet::new(), 0);
    for dot in dots.all() {
        let turn = trace.turn_of(dot.first);
        let is_visible = turns.contains(&turn) && (lanes.is_empty() || lanes.contains(&dot.node));
        // An answer plays the rest of its turn.
        if !is_visible || questions.last().is_some_and(|last| last.turn == turn) {
            continue;
        }
        let Some(step) = rules::of_event(&replay, dot.first).filter(|it| it.choices.len() >= 2) else {
            continue;
        };
        let input = EventId(step.events.start as u32);
        let Some(before) = position_before(model, trace, dot, input) else { continue };
        let is_key = keys.iter().any(|key| step.events.contains(&key.index()));
        let is_new = known.insert((replay.rules.role(trace.name(dot.node)), step.branch));
        if !is_key && !is_new {
            repetitions += 1;
            if repetitions % REPETITIONS != 0 {
                continue;
            }
        }
        let (sent, at) = (trace.cause_elsewhere(input), trace.at(dot.first));
        questions.push(Question { node: dot.node, event: dot.first, sent, turn, at, before });
    }
    questions
}

/// Returns the last position before the step of `dot`, whose first event is `input`. Returns `None` if the step
/// shares its turn with an earlier one, so that the run cannot stop between them.
fn position_before(model: &Model, trace: &Trace, dot: &Dot, input: EventId) -> Option<Position> {
    let turn = trace.turn_of(input);
    // The user's restart is no turn of its own.
    let is_restart = |it: &Action| {
        it.after_turn == turn && [Act::Restart(dot.node), Act::Wipe(dot.node)].contains(&it.act)
    };
    if trace.kind(input) == EventKind::Restart
        && let Some(actions) = model.engine().tape().actions().iter().position(is_restart)
    {
        return Some(Position { turn, actions });
    }
    if turn == 0 || trace.turn_first(turn) != input {
        return None;
    }
    protocol::position_after(model, turn - 1)
}
