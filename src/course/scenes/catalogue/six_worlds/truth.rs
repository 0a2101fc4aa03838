//! The actual state of a world when its client times out, which the client cannot know. Must not evaluate any
//! claim.

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{EventKind, MessageState, SpanKind, Trace};
use lightcone_programs::asker::{ANSWERED, REQUEST};
use lightcone_programs::worker::DONE;

/// What actually happened to a request, as seen from outside the system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Truth {
    /// Whether the client's request reached the server.
    pub(super) came: bool,
    /// Whether the request was lost in transit.
    pub(super) lost: bool,
    /// Whether the server executed the request.
    pub(super) done: bool,
    /// The fault that currently affects the server, if any: an outage, a pause or a partition. A partition
    /// leaves the second client (the witness) on the server's side.
    pub(super) trouble: Option<SpanKind>,
    /// Whether the second client (the witness) received a reply.
    pub(super) witness: bool,
}

/// Returns what had really happened to a client's request just before the event `timeout`. `observer` is that
/// client, `target` is its server, and `witness` is a second client of the same server.
pub(super) fn truth(trace: &Trace, [observer, target, witness]: [NodeId; 3], timeout: EventId) -> Truth {
    let before = || trace.events().take(timeout.index());
    let request = before().find(|&event| {
        trace.node(event) == observer
            && trace.kind(event) == EventKind::Send
            && trace.label_word(event) == REQUEST
    });
    let message = request.and_then(|sent| trace.message(sent));
    let receive = message.and_then(|message| trace.first_arrival(message)).filter(|&event| event < timeout);
    let is_next =
        |&event: &EventId| trace.previous(event) == receive && trace.kind(event) == EventKind::Write;
    let at = trace.at(timeout);
    let lasts = |span: &lightcone_engine::sim::Span| {
        // A cut link is not a fault of either endpoint.
        span.kind != SpanKind::Cut
            && span.nodes.contains(&target)
            && span.from <= at
            && span.to.is_none_or(|to| to > at)
    };
    Truth {
        came: receive.is_some(),
        lost: receive.is_none() && message.is_some_and(|it| trace.state(it) == MessageState::Lost),
        done: receive.is_some() && before().any(|event| is_next(&event)),
        trouble: trace.spans().find(lasts).map(|span| span.kind),
        witness: before().any(|event| {
            trace.node(event) == witness
                && trace.kind(event) == EventKind::Decide
                && trace.label_word(event) == ANSWERED
        }),
    }
}

/// Returns each event at which a world's server executed its client's request.
pub(super) fn executions(trace: &Trace, [observer, target, _]: [NodeId; 3]) -> impl Iterator<Item = EventId> {
    let is_done = move |&event: &EventId| {
        let cause = trace.previous(event).and_then(|before| trace.message(before));
        trace.node(event) == target
            && trace.kind(event) == EventKind::Write
            && trace.label_word(event) == DONE
            && cause.is_some_and(|message| trace.sender(message) == observer)
    };
    trace.events().filter(is_done)
}
