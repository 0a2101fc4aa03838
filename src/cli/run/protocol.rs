//! Reports the run of a protocol as the Lab does: up to the same step, and with the same verdicts.

use std::io::{self, Write};
use std::sync::Arc;

use lightcone_app::Link;
use lightcone_app::lab::{address, disks, safeguards};
use lightcone_app::route::{ProtocolRoute, ProtocolRun};
use lightcone_course::protocols::{Property, Protocol};
use lightcone_course::scenes::{RunSpec, Verdict};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::Engine;
use lightcone_words::controls::{Escaping, printable};
use serde_json::{Value, json};

use super::{CAN_CONTINUE, Until, write_totals};
use crate::say;

/// The protocol or drawing that is being run.
#[derive(Debug)]
pub(super) struct ProtocolReport {
    pub(super) protocol: Arc<Protocol>,
    /// The turn after which the Lab stops the run.
    last_turn: u64,
    /// The title or question in the address. Empty if there is none.
    title: String,
}

impl ProtocolReport {
    pub(super) fn new(protocol: Arc<Protocol>, run: &RunSpec, title: String) -> Self {
        Self { last_turn: address::last_position(&protocol, run).turn, protocol, title }
    }

    /// Returns the condition that stops the run at `until` or where the Lab does, whichever comes first.
    pub(super) fn limit(&self, until: Until, err: &mut dyn Write) -> Until {
        if until != Until::End && until.turns() > self.last_turn {
            say(err, &format!("the run stops after {} steps, as it does in the Lab", self.last_turn));
        }
        Until::Turns(until.turns().min(self.last_turn))
    }

    /// Returns the protocol's standard name.
    pub(super) fn name(&self) -> &str {
        &self.protocol.title
    }

    fn is_over(&self, engine: &Engine) -> bool {
        engine.turns() >= self.last_turn
    }

    fn properties(&self, run: &RunSpec, engine: &Engine) -> Vec<Property> {
        self.protocol.properties(run, engine, self.is_over(engine))
    }

    /// Prints the summary of the run. `link` leads to the engine's position.
    pub(super) fn write_summary(&self, link: &Link, engine: &Engine, out: &mut dyn Write) -> io::Result<()> {
        let heading = self.protocol.heading;
        writeln!(
            out,
            "{} ({}), seed {}",
            printable(self.name()),
            crate::protocols::name(&heading),
            link.spec.seed.0
        )?;
        if !self.title.is_empty() {
            writeln!(out, "title: {}", self.title)?;
        }
        let why = if self.is_over(engine) { "The Lab stops the run here." } else { CAN_CONTINUE };
        write_totals(&link.spec, engine, why, out)?;
        if let Some(note) = disks::note_on(&self.protocol, &link.spec, false) {
            writeln!(out, "{note}")?;
        }
        let (struck, properties) =
            (safeguards::struck_in(&self.protocol, &link.spec), self.properties(&link.spec, engine));
        for safeguard in &struck {
            writeln!(out, "struck out: {} ({})", printable(&safeguard.title), safeguard.id)?;
        }
        let mut blame = None;
        if properties.iter().any(|it| it.is_harmful() || it.is_blocked) {
            let protected = safeguards::protected(&self.protocol, &link.spec, &struck);
            blame = safeguards::blame(&properties, &struck, &protected);
        }
        for property in &properties {
            let place = event(property).map(|event| format!(" at {event}")).unwrap_or_default();
            let text = match property.detail.as_str() {
                "" => printable(&property.says).to_string(),
                // The detail may contain the names in a user's drawing.
                detail => format!("{}.", printable(detail)),
            };
            writeln!(out, "{}{place}: {}: {text}", verdict(property), property.name)?;
            if let Some((blamed, sentence)) = blame
                && blamed.id == property.id
            {
                writeln!(out, "{sentence}")?;
            }
        }
        let run = Some(ProtocolRun::Link(link.write().trim_start_matches('#').to_owned()));
        let route = ProtocolRoute { run, title: self.title.clone(), ..ProtocolRoute::bare(heading.id) };
        writeln!(out, "link {}", route.to_fragment())
    }

    /// Writes `object`, the run as one line of JSON, with the additional fields `protocol`, `properties` and `disks_note`.
    pub(super) fn write_json(
        &self,
        object: &[u8],
        run: &RunSpec,
        engine: &Engine,
        out: &mut dyn Write,
    ) -> io::Result<()> {
        let row = |it: &Property| {
            json!({
                "id": it.id,
                "name": it.name,
                "says": it.says,
                "verdict": verdict(it),
                "detail": it.detail,
                "event": event(it),
            })
        };
        let id = Value::from(self.protocol.heading.id);
        let properties: Value = self.properties(run, engine).iter().map(row).collect();
        out.write_all(object.trim_suffix(b"}\n"))?;
        let note = disks::note_on(&self.protocol, run, false).map(Value::from);
        let note = note.map(|note| format!(",\"disks_note\":{note}")).unwrap_or_default();
        writeln!(Escaping(out), ",\"protocol\":{id},\"properties\":{properties}{note}}}")
    }
}

const fn verdict(property: &Property) -> &'static str {
    match property.verdict {
        Verdict::Holds => "holds",
        Verdict::Broken(_) if property.is_blocked => "blocked",
        Verdict::Broken(_) => "violated",
        Verdict::Undecided => "undecided",
    }
}

/// Returns the event that violates `property`, if there is one.
const fn event(property: &Property) -> Option<EventId> {
    match property.verdict {
        Verdict::Broken(event) => event,
        Verdict::Holds | Verdict::Undecided => None,
    }
}
