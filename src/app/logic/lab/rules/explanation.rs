//! Explains the step that an event belongs to, whether or not a handler ran in it.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::{Explanation, Replay};

/// Explains the step that `event` belongs to. Returns `None` if the run has no such event.
pub fn of_event(replay: &Replay, event: EventId) -> Option<Explanation> {
    if event.index() >= replay.trace.len() {
        return None;
    }
    replay
        .call_of(event)
        .and_then(|index| replay.explain_call(index))
        .or_else(|| without_handler(replay, event))
}

fn without_handler(replay: &Replay, event: EventId) -> Option<Explanation> {
    let (trace, id) = (&replay.trace, replay.trace.node(event));
    let node = trace.shown_name(id);
    let is_garbled = |message| trace.fate(message).iter().any(|entry| entry.effect == "garbled");
    let (title, sentence) = match trace.kind(event) {
        EventKind::Crash => (say!("rules.crash", node), say!("rules.crash.says", node)),
        EventKind::Pause => (say!("rules.pause", node), say!("rules.pause.says", node)),
        EventKind::Resume => (say!("rules.resume", node), say!("rules.resume.says", node)),
        EventKind::ClockStep => (say!("rules.clock", node), say!("rules.clock.says", node)),
        _ if replay.rules.role(trace.name(id)).is_none() => {
            (say!("rules.attacker", node), say!("rules.attacker.says", node))
        }
        EventKind::Receive if trace.message(event).is_some_and(is_garbled) => {
            (say!("rules.garbled", node), say!("rules.garbled.says", node))
        }
        _ => return None,
    };
    let events = event.index()..event.index() + 1;
    let (fields, lines, state, branch, given, choices) = Default::default();
    Some(Explanation { node: id, events, title, fields, lines, state, sentence, branch, given, choices })
}
