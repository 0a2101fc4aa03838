//! Words the notices about actions that a changed run has no place for, or that have lost their dot.
//!
//! Actions and dots are named beforehand, because only the old run knows how the diagram labelled them.

use lightcone_diagram::words::{carried, without_margin};
use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Act, EventKind};
use lightcone_words::say;

use super::{Intervention, Source};

/// The number of actions that are named. One change can affect a whole chain.
const MAX_NAMED: usize = 2;

/// The reason why an action cannot be applied.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// Its message is not sent, or not in time.
    Unsent,
    /// The network has lost its message.
    Lost,
    /// Its message has arrived.
    Arrived,
    /// Its message is in flight, but cannot be the next to arrive.
    Unreceivable,
    /// The message that it should overtake does not arrive during its flight.
    NoRival,
    /// The run lacks one of its nodes.
    NoNode,
    /// The engine refuses it with this sentence.
    Refused(String),
}

impl Intervention {
    /// Says that the action is inactive, or impossible if it is new.
    pub(super) fn explain(&self, obstacle: &Obstacle) -> String {
        let action = &self.name;
        let why = match obstacle {
            Obstacle::Unsent => say!("inactive.unsent"),
            Obstacle::Lost => say!("inactive.lost"),
            Obstacle::Arrived => say!("inactive.arrived"),
            Obstacle::Unreceivable => say!("inactive.unreceivable"),
            Obstacle::NoRival => say!("inactive.no-rival"),
            Obstacle::NoNode => say!("inactive.no-node"),
            Obstacle::Refused(why) if self.is_new() => return say!("update.that-cannot-be-done", why),
            Obstacle::Refused(_) => say!("inactive.refused"),
        };
        if self.is_new() {
            say!("inactive.impossible", action, why)
        } else {
            say!("inactive.because", action, why)
        }
    }

    /// Says that the action keeps its time, because its dot is gone.
    pub(super) fn explain_time(&self) -> String {
        match &self.dot {
            Some(event) => say!("edits.keeps-time", action = self.name, event),
            None => say!("edits.keeps-time.unnamed", action = self.name),
        }
    }
}

/// Replaces all but the first `sentences` about inactive actions by their number.
pub(super) fn abridge(sentences: &mut Vec<String>) {
    if sentences.len() > MAX_NAMED + 1 {
        let n = sentences.drain(MAX_NAMED..).count();
        sentences.push(say!("inactive.more", n));
    }
}

impl Source<'_> {
    /// Names `act`, which is applied at the time `at`.
    pub(super) fn name(self, act: &Act, at: TrueTime) -> String {
        let name = |node: &NodeId| self.node_name(*node);
        let action = match act {
            Act::Drop(_) => return say!("edits.named.loss", message = self.message_name(act)),
            Act::Delay(..) => return say!("edits.named.delay", message = self.message_name(act)),
            Act::Duplicate(_) => return say!("edits.named.duplication", message = self.message_name(act)),
            Act::Deliver(_) => return say!("edits.named.delivery", message = self.message_name(act)),
            Act::Crash(node) => say!("edits.undone.crash", node = name(node)),
            Act::Restart(node) | Act::Wipe(node) => say!("edits.undone.restart", node = name(node)),
            Act::Pause(node) => say!("edits.undone.pause", node = name(node)),
            Act::Resume(node) => say!("edits.undone.resume", node = name(node)),
            Act::SetClock(node, _) => say!("edits.undone.clock", node = name(node)),
            Act::Partition { .. } | Act::Cut { .. } => say!("edits.undone.partition").to_owned(),
            Act::Join { .. } | Act::Heal { .. } => say!("edits.undone.reconnection").to_owned(),
            Act::Order { node, .. } => say!("edits.undone.command", node = name(node)),
            Act::Timeout(node) => say!("edits.named.timeout", node = name(node)),
            _ => say!("edits.named.other").to_owned(),
        };
        say!("edits.named.at", action, at = without_margin(at))
    }

    /// Returns the display name of `node`. A link's action may name a node that the run lacks.
    fn node_name(&self, node: NodeId) -> &str {
        if node.index() < self.trace.nodes() { self.trace.shown_name(node) } else { "?" }
    }

    fn message_name(self, act: &Act) -> String {
        let trace = self.trace;
        let Some(message) = self.message_of(act) else { return say!("edits.named.message").to_owned() };
        let (from, to) = (trace.shown_name(trace.sender(message)), trace.shown_name(trace.receiver(message)));
        match trace.sent(message).map(|sent| self.drawn_label(sent)).filter(|label| !label.is_empty()) {
            Some(label) => say!("effect.message-between", label, from, to),
            None => say!("said.a-message-from-to", sender = from, receiver = to),
        }
    }

    /// Describes `event` in the diagram's words, or returns `None` if the diagram has none for it.
    pub(super) fn describe(self, event: EventId) -> Option<String> {
        let trace = self.trace;
        let label = self.drawn_label(event);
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

    /// Returns the label of `event`, which for a send or a receive event is that of its arrow. The engine knows an
    /// arrow's label only once its message has been sent at the moment on screen.
    fn drawn_label(self, event: EventId) -> String {
        match (self.trace.kind(event), self.trace.message(event)) {
            (EventKind::Send | EventKind::Receive, Some(message))
                if message.index() < self.engine.trace().messages() =>
            {
                carried(self.engine, message)
            }
            _ => self.trace.spoken_label(event),
        }
    }
}
