//! Finds the function and line of a learner's program that produced an event.

use std::sync::Arc;

use lightcone_engine::base::EventId;
use lightcone_engine::sim::Engine;

use super::monitor::{ALWAYS, AT_END};
use super::turns::{Function, TurnKind, Turns};

/// The location in a learner's program that produced an event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Origin {
    /// The function's name: `start`, `timer`, `message`, `always` or `at_end`.
    pub function: String,
    /// The first and last source line of the handler. For a check, both are the line that failed.
    pub lines: (u32, u32),
    /// The source line of the send, note or failure, if the event is one of these.
    pub line: Option<u32>,
}

/// Returns the source location that produced or handled `event`, or `None` if the learner's code was not
/// involved. This replays the run up to the event.
pub fn origin(run: &Engine, event: EventId) -> Option<Origin> {
    let mut engine = Engine::with_tape(Arc::clone(run.setup()), run.tape().clone(), true);
    while engine.trace().len() <= event.index() {
        if !engine.follow_tape().ok()? && engine.step().is_err() {
            break;
        }
    }
    let failed = engine.halt().filter(|(at, _)| *at == event).map(|(_, halt)| halt);
    if let Some(halt) = failed.filter(|halt| [ALWAYS, AT_END].contains(&halt.claim)) {
        let (function, line) = (halt.claim.replace('-', "_"), halt.line);
        return Some(Origin { function, lines: (line, line), line: Some(line) });
    }
    let turns = Turns::of(&engine);
    let (all, index) = (turns.all(), turns.of_event(event)?);
    // An exceeded run limit is attributed to the node's most recent handler.
    let turn =
        all[..=index].iter().rfind(|turn| turn.node == all[index].node && turn.kind != TurnKind::Check)?;
    let Function { name, lines } = turn.function.clone()?;
    let of_output = || turns.outputs(index).iter().find(|output| output.event == Some(event))?.line;
    let line = failed.map(|halt| halt.line).or_else(of_output).filter(|line| *line > 0);
    Some(Origin { function: name, lines, line })
}
