//! The `history` instrument for a workload: a bar for each client call, above the lanes of the nodes.
//!
//! Highlighted ("marked") calls are drawn large and the others are faded. Among the messages, only those
//! affected by faults or belonging to marked calls are highlighted.

mod bar;
mod paint;
mod scale;
mod traffic;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, Trace};
use lightcone_words::say;

use crate::instruments::{Instrument, TextTable};
use crate::view::View;
use crate::words::rough;

/// A request that a workload's client made to a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The client that made the call.
    pub client: NodeId,
    /// The node that the call was sent to.
    pub node: NodeId,
    /// The event in which the call was made.
    pub called: EventId,
    /// The event in which the reply arrived, or `None` if it never did.
    pub answered: Option<EventId>,
    /// The time at which the client stopped waiting for a reply, if it did.
    pub gave_up: Option<TrueTime>,
    /// The name of the operation, such as `read`.
    pub verb: String,
    /// The call's argument or result, such as `7`. Highlighted calls with the same value get the same colour.
    pub value: String,
}

/// Evidence that a register's history is not linearizable: a write would have to take effect both before one
/// call returned and after a later call began.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// The indices of the two conflicting calls.
    pub calls: [usize; 2],
    /// A description of the constraint that each of the two calls imposes.
    pub demands: [String; 2],
}

/// All client calls of a run, with the verdict to display.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Calls {
    /// The number of server nodes. The nodes after these are the clients.
    pub servers: usize,
    /// The calls, in the order in which they were made.
    pub all: Vec<Call>,
    /// The indices of the calls to highlight. The verdict in `note` is attached to the last one.
    pub marked: Vec<usize>,
    /// Whether the run fails.
    pub is_failure: bool,
    /// A short verdict, such as `7 is missing`. May be empty.
    pub note: String,
    /// Two conflicting calls that make a register's history non-linearizable, if there are any.
    pub gap: Option<Gap>,
}

impl Calls {
    /// Returns the start and end times of a call's bar. An unanswered call ends when its client gave up, or
    /// else at the end of the trace.
    fn interval(&self, trace: &Trace, index: usize) -> (TrueTime, TrueTime) {
        let call = &self.all[index];
        let end = call.answered.map(|event| trace.at(event)).or(call.gave_up);
        (trace.at(call.called), end.unwrap_or(trace.now()))
    }
}

impl Call {
    fn label(&self) -> String {
        format!("{} {}", self.verb, self.value).trim_end().to_owned()
    }
}

/// Draws the calls of a finished run. Everything after the view's current time is faded.
pub fn draw(engine: &Engine, calls: &Calls, view: &View) -> Instrument {
    let trace = engine.trace();
    let traffic = traffic::Traffic::of(engine, calls);
    let row = |(place, call): (usize, &Call)| {
        let at = |event| rough(trace.at(event).since_epoch());
        let answered = call.answered.map_or_else(|| say!("calls.never").to_owned(), at);
        let result =
            if calls.is_failure && calls.marked.contains(&place) { say!("calls.at-fault") } else { "" };
        vec![
            trace.shown_name(call.client).to_owned(),
            call.label(),
            at(call.called),
            answered,
            result.to_owned(),
        ]
    };
    let head = [
        say!("register.client"),
        say!("register.operation"),
        say!("calls.called"),
        say!("calls.answered"),
        say!("register.result"),
    ];
    let mut description = say!("calls.description", count = calls.all.len());
    let faults = traffic.faults(trace);
    if !faults.is_empty() {
        description = say!("calls.faults", description, faults = faults.join("; "));
    }
    let (pen, targets) = paint::paint(engine, calls, &traffic, view);
    Instrument {
        drawing: pen.finish(say!("instrument.history"), description),
        targets,
        text_table: TextTable {
            head: head.map(str::to_owned).to_vec(),
            rows: calls.all.iter().enumerate().map(row).collect(),
        },
        ..Instrument::default()
    }
}
