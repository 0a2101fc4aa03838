//! Records all turns of a run and their positions for the debugger, independently of the session's current
//! position.

use std::collections::BTreeMap;
use std::sync::Arc;

use lightcone_course::scenes::sandbox;
use lightcone_course::scenes::sandbox::turns::{TurnKind, Turns};
use lightcone_engine::base::{Duration, EventId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, MessageState, Position, Setup, Tape};
use lightcone_exercises::SourceError;

use crate::Selection;

pub(crate) struct RecordedRun {
    pub(crate) turns: Turns,
    pub(crate) failure: Option<SourceError>,
    /// The index of the handler call (turn) that sent an incorrect reply to a test client, if any. The
    /// failure is shown there, because the check that rejects the reply has no source lines.
    pub(crate) wrong_answer: Option<usize>,
    setup: Arc<Setup>,
    tape: Tape,
    /// For each send or receive event, the event at the other end of its message.
    other_ends: Vec<Option<EventId>>,
    /// The outcome of each message, keyed by its send event.
    pub(crate) deliveries: BTreeMap<EventId, Delivery>,
    /// For each event, the earliest playback position that includes it.
    positions: Vec<Position>,
}

/// Whether a message was lost, is still in flight, or arrived after some delay.
pub(crate) enum Delivery {
    Lost,
    UnderWay,
    After(Duration),
}

impl RecordedRun {
    pub(crate) fn of(run: &Engine) -> Self {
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

    pub(crate) fn is_of(&self, run: &Engine) -> bool {
        Arc::ptr_eq(&self.setup, run.setup()) && self.tape == *run.tape()
    }

    /// Returns whether both runs have the same sequence of turns, compared by node, kind and failure.
    pub(crate) fn has_same_turns(&self, other: &Self) -> bool {
        let [own, other] = [self, other]
            .map(|run| run.turns.all().iter().map(|turn| (turn.node, turn.kind, turn.has_failed)));
        own.eq(other)
    }

    /// Returns the playback position just after the handler call with index `turn`. If the call produced no
    /// events, as can happen at start-up, this is the previous call's position.
    pub(crate) fn position(&self, turn: usize) -> Position {
        let event = self.turns.all()[..=turn].iter().rev().find_map(|turn| turn.events.last());
        event.and_then(|event| self.positions.get(event.index())).copied().unwrap_or_default()
    }

    /// Returns the selection for a turn: its first event, or its node if it has no events.
    pub(crate) fn selection(&self, turn: usize) -> Selection {
        let turn = &self.turns.all()[turn];
        turn.events.first().map_or(Selection::Node(turn.node), |&event| Selection::Event(event))
    }

    /// Returns how many debugger steps have begun once the run has produced `events` events.
    pub(crate) fn steps_begun(&self, events: usize) -> usize {
        let turns = self.turns.all().iter();
        turns.take_while(|turn| turn.events.first().is_none_or(|event| event.index() < events)).count()
    }

    /// Returns whether the debugger step with index `turn` ran on `node`. Always `false` for a failed check,
    /// which belongs to no node.
    pub(crate) fn is_at(&self, turn: usize, node: NodeId) -> bool {
        let turn = &self.turns.all()[turn];
        turn.node == node && turn.kind != TurnKind::Check
    }

    /// Returns the turn at the other end of the message that `event` sends or receives.
    pub(crate) fn other_end(&self, event: EventId) -> Option<usize> {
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
