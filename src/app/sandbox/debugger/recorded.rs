//! The turns of a whole run, with the position of each, wherever the session stands in that run.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_course::scenes::sandbox;
use lightcone_course::scenes::sandbox::turns::{TurnKind, Turns};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, MessageState, Position, Setup, Tape};
use lightcone_exercises::Mistake;

use crate::Selection;

pub(super) struct RecordedRun {
    pub(super) turns: Turns,
    pub(super) failure: Option<Mistake>,
    /// A workload's verdict has no lines. This is the turn that sent the answer on which it was given, if there is one.
    pub(super) wrong_answer: Option<usize>,
    setup: Arc<Setup>,
    tape: Tape,
    /// For each event that sends or receives a message, the event at its other end.
    other_ends: Vec<Option<EventId>>,
    /// What becomes of the message of each send.
    pub(super) deliveries: BTreeMap<EventId, Delivery>,
    /// For each event, the first position at which it has happened.
    positions: Vec<Position>,
}

/// The fate of a message.
pub(super) enum Delivery {
    Lost,
    UnderWay,
    After(Duration),
}

impl RecordedRun {
    pub(super) fn of(run: &Engine) -> Self {
        let mut ended = Engine::with_tape(Arc::clone(run.setup()), run.tape().clone(), true);
        let mut positions = vec![Position::default(); ended.trace().len()];
        let mut goes_on = true;
        while goes_on {
            goes_on = ended.follow_tape().is_ok_and(|has_acted| has_acted || ended.step().is_ok());
            let position = Position { turn: ended.turns(), actions: ended.actions_done() };
            positions.resize(ended.trace().len(), position);
        }
        let trace = ended.trace();
        let other_end = |event| match trace.kind(event) {
            EventKind::Send => trace.first_arrival(trace.message(event)?),
            _ => trace.sent(trace.message(event)?),
        };
        let delivery = |message| {
            let sent = trace.sent(message)?;
            match trace.first_arrival(message) {
                Some(arrival) => Some((sent, Delivery::After(trace.at(arrival).since(trace.at(sent))))),
                None if trace.state(message) == MessageState::Lost => Some((sent, Delivery::Lost)),
                None => Some((sent, Delivery::UnderWay)),
            }
        };
        let turns = Turns::of(&ended);
        Self {
            wrong_answer: wrong_answer(&ended, &turns),
            deliveries: trace.message_ids().filter_map(delivery).collect(),
            turns,
            failure: sandbox::failure(&ended).map(|(_, mistake)| mistake),
            setup: Arc::clone(run.setup()),
            tape: run.tape().clone(),
            other_ends: trace.events().map(other_end).collect(),
            positions,
        }
    }

    pub(super) fn is_of(&self, run: &Engine) -> bool {
        Arc::ptr_eq(&self.setup, run.setup()) && self.tape == *run.tape()
    }

    /// Whether the same nodes take the same kinds of turns in both, with the same verdict.
    pub(super) fn has_course_of(&self, other: &Self) -> bool {
        let [own, other] = [self, other]
            .map(|run| run.turns.all().iter().map(|turn| (turn.node, turn.kind, turn.has_failed)));
        own.eq(other)
    }

    /// The position just after a turn. A start without events has that of the turn before it.
    pub(super) fn position(&self, turn: usize) -> Position {
        let event = self.turns.all()[..=turn].iter().rev().find_map(|turn| turn.events.last());
        event.and_then(|event| self.positions.get(event.index())).copied().unwrap_or_default()
    }

    /// A turn's first event, or its node if it has none.
    pub(super) fn selection(&self, turn: usize) -> Selection {
        let turn = &self.turns.all()[turn];
        turn.events.first().map_or(Selection::Node(turn.node), |&event| Selection::Event(event))
    }

    /// How many turns begin within the run's first `events`.
    pub(super) fn turns_within(&self, events: usize) -> usize {
        let turns = self.turns.all().iter();
        turns.take_while(|turn| turn.events.first().is_none_or(|event| event.index() < events)).count()
    }

    /// Whether a node took this turn. A check belongs to no node.
    pub(super) fn is_at(&self, turn: usize, node: NodeId) -> bool {
        let turn = &self.turns.all()[turn];
        turn.node == node && turn.kind != TurnKind::Check
    }

    /// The turn at the other end of the message that an event sends or receives.
    pub(super) fn other_end(&self, event: EventId) -> Option<usize> {
        self.turns.of_event((*self.other_ends.get(event.index())?)?)
    }
}

fn wrong_answer(ended: &Engine, turns: &Turns) -> Option<usize> {
    let verdict = turns.all().last().filter(|turn| turn.has_failed && turn.function.is_none())?;
    let (trace, (halt, _)) = (ended.trace(), ended.halt()?);
    let mut latest = trace.events().rev().take_while(|&event| trace.at(event) == trace.at(halt));
    let arrival =
        latest.find(|&event| (trace.node(event), trace.kind(event)) == (verdict.node, EventKind::Receive))?;
    turns.of_event(trace.sent(trace.message(arrival)?)?)
}
