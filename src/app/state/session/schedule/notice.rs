//! Words the notice for an action that is removed together with its dot.
//!
//! It is worded beforehand, because only the old run knows how the diagram labelled that dot.

use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Act, EventKind};
use lightcone_words::say;

use super::Source;

impl Source<'_> {
    /// Says that `act` was removed, because `event` no longer happens. Returns `None` for an action on a message.
    pub(super) fn notice(self, act: &Act, event: EventId) -> Option<String> {
        let name = |node: &NodeId| self.trace.shown_name(*node);
        let action = match act {
            Act::Crash(node) => say!("edits.undone.crash", node = name(node)),
            Act::Restart(node) | Act::Wipe(node) => say!("edits.undone.restart", node = name(node)),
            Act::Pause(node) => say!("edits.undone.pause", node = name(node)),
            Act::Resume(node) => say!("edits.undone.resume", node = name(node)),
            Act::SetClock(node, _) => say!("edits.undone.clock", node = name(node)),
            Act::Partition { .. } | Act::Cut { .. } => say!("edits.undone.partition").to_owned(),
            Act::Join { .. } | Act::Heal { .. } => say!("edits.undone.reconnection").to_owned(),
            Act::Order { node, .. } | Act::Timeout(node) => say!("edits.undone.command", node = name(node)),
            _ => return None,
        };
        let at = without_margin(self.trace.at(event));
        Some(match self.describe(event) {
            Some(event) => say!("edits.undone", action, at, event),
            None => say!("edits.undone.unnamed", action, at),
        })
    }

    /// Describes `event` in the diagram's words, or returns `None` if the diagram has none for it.
    fn describe(self, event: EventId) -> Option<String> {
        let trace = self.trace;
        let label = self.drawn_label(event)?;
        if label.is_empty() || !self.is_shown(event) {
            return None;
        }
        let name = trace.shown_name(trace.node(event));
        match (trace.kind(event), trace.message(event)) {
            (EventKind::Send, Some(message)) => {
                Some(say!("said.sends-to", name, label, to = trace.shown_name(trace.receiver(message))))
            }
            (EventKind::Receive, Some(message)) => {
                let from = trace.shown_name(trace.sender(message));
                Some(say!("said.receives-from", name, label, copy = "", from, again = ""))
            }
            (EventKind::Local | EventKind::Decide, _) => Some(say!("edits.undone.event", name, label)),
            _ => None,
        }
    }

    /// Returns the label of `event`, which for a send or a receive event is that of its arrow. Returns `None` if that
    /// message has not been sent at the moment on screen.
    pub(super) fn drawn_label(self, event: EventId) -> Option<String> {
        match (self.trace.kind(event), self.trace.message(event)) {
            (EventKind::Send | EventKind::Receive, Some(message)) => {
                (message.index() < self.engine.trace().messages()).then(|| carried(self.engine, message))
            }
            _ => Some(self.trace.spoken_label(event)),
        }
    }
}
