//! The instrument `history` for a workload: a bar for each call, above the lanes of the nodes.
//!
//! The marked calls are large and the others recede. Between the nodes only the faults and the way of the marked calls are lit.

mod bar;
mod paint;
mod scale;
mod traffic;

use lightcone_engine::base::{EventId, NodeId, TrueTime};
use lightcone_engine::sim::{Engine, Trace};
use lightcone_words::say;

use crate::instruments::{Instrument, Twin};
use crate::view::View;
use crate::words::rough;

/// A client's call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// Who made it.
    pub client: NodeId,
    /// The node that it went to.
    pub node: NodeId,
    /// The event at which it was made.
    pub called: EventId,
    /// The event at which its answer arrived.
    pub answered: Option<EventId>,
    /// When its client stopped waiting.
    pub gave_up: Option<TrueTime>,
    /// What it does: `read`.
    pub verb: String,
    /// What it carries or is told: `7`. Marked calls with the same value have the same colour.
    pub value: String,
}

/// Why no order explains a register: a write must take effect by the answer to one call, and after another was made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// The places of the two calls.
    pub calls: [usize; 2],
    /// What each of them demands.
    pub demands: [String; 2],
}

/// The calls of a whole run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Calls {
    /// How many nodes serve them. The clients are the nodes after those.
    pub servers: usize,
    /// In the order in which they were made.
    pub all: Vec<Call>,
    /// The places of the calls that are large. The last one gets the `note`.
    pub marked: Vec<usize>,
    /// Whether the run fails.
    pub is_failure: bool,
    /// The verdict in a few words: `7 is missing`. May be empty.
    pub note: String,
    /// The gap, where a register has one.
    pub gap: Option<Gap>,
}

impl Calls {
    /// From when to when a call's bar reaches. Without an answer it ends where its client gave up.
    fn stretch(&self, trace: &Trace, place: usize) -> (TrueTime, TrueTime) {
        let call = &self.all[place];
        let end = call.answered.map(|event| trace.at(event)).or(call.gave_up);
        (trace.at(call.called), end.unwrap_or(trace.now()))
    }
}

impl Call {
    fn label(&self) -> String {
        format!("{} {}", self.verb, self.value).trim_end().to_owned()
    }
}

/// Draws the calls of a run that has ended. What comes after the view's present is veiled.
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
        twin: Twin {
            head: head.map(str::to_owned).to_vec(),
            rows: calls.all.iter().enumerate().map(row).collect(),
        },
        ..Instrument::default()
    }
}
