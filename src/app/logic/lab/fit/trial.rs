//! Runs a simulation off screen, with one fault enabled or disabled.

use lightcone_course::protocols::{Aim, Protocol};
use lightcone_course::scenes::RunSpec;
use lightcone_engine::base::{Duration, MessageId};
use lightcone_engine::sim::{Tape, Trace};

use crate::logic::lab::protocol::record_until;
use crate::state::lab::ending::Ending;
use crate::state::page::Dials;

/// The number of messages in a run's *opening*, which is about one screenful.
pub(crate) const OPENING: usize = 24;
/// Maximum number of turns in a trial of the opening.
pub(crate) const MAX_TURNS: u64 = 300;
/// Maximum number of events in such a trial, because one turn of a user's program can have many.
const MAX_EVENTS: usize = 3_000;

/// The inputs shared by all trial runs of one fault.
pub(crate) struct Bench<'a> {
    pub fault: &'a str,
    pub protocol: Option<&'a Protocol>,
    /// Returns the user's actions as they fall in the given run, and whether the same ones are active. A tape counts
    /// turns, which a fault shifts.
    pub tape_for: &'a dyn Fn(&RunSpec) -> (Tape, bool),
}

/// A finished trial run.
pub(crate) struct Trial {
    pub trace: Trace,
    /// How the run ended, or `None` if it is not a protocol's.
    pub ending: Option<Ending>,
    /// Whether it suffers the same actions as the user's run.
    pub has_same_faults: bool,
}

impl Bench<'_> {
    /// Simulates `run` with the assumption on (`held`) or off, and with `dials` added. A protocol runs to its
    /// end, and anything else through its opening. Returns `None` if a dial is invalid.
    pub(crate) fn run(&self, run: &RunSpec, held: bool, dials: &Dials) -> Option<Trial> {
        let mut settings = run.settings().clone();
        settings.assume.insert(self.fault.to_owned(), held);
        settings.dials.extend(dials.clone());
        let mut run = run.clone();
        run.set(settings).ok()?;
        let has_same_faults;
        (run.tape, has_same_faults) = (self.tape_for)(&run);
        let Some(protocol) = self.protocol else {
            let mut engine = run.start();
            while engine.turns() < MAX_TURNS && engine.trace().len() < MAX_EVENTS && engine.step().is_ok() {}
            return Some(Trial { trace: engine.trace().clone(), ending: None, has_same_faults });
        };
        let end = protocol.end(&run);
        let recording = record_until(&run, end);
        let ending = Ending::of(protocol, &run, recording.engine(), end);
        Some(Trial { trace: recording.into_trace(), ending: Some(ending), has_same_faults })
    }

    /// Returns where to aim the fault, or `None` if the run is not a protocol's or a drawing's.
    pub(crate) fn aim(&self) -> Option<&Aim> {
        self.protocol.map(|it| &it.aim)
    }

    /// Returns the labels that the diagram leaves out.
    pub(crate) fn hidden(&self) -> &[String] {
        self.protocol.map_or(&[], |it| &it.run.picture.without)
    }
}

/// Iterates over the messages of a run's opening.
pub(crate) fn opening(trace: &Trace) -> impl Iterator<Item = MessageId> + Clone {
    trace.message_ids().take(OPENING)
}

/// Returns the time from the opening's first send to its last send or arrival.
pub(crate) fn span(trace: &Trace) -> Duration {
    let events = opening(trace).flat_map(|it| [trace.sent(it), trace.first_arrival(it)]).flatten();
    let times = events.map(|event| trace.at(event));
    times.clone().max().zip(times.min()).map_or(Duration::ZERO, |(last, first)| last.since(first))
}
