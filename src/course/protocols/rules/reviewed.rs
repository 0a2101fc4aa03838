//! The reviewed run of each safeguard, which shows what goes wrong without it.
//!
//! A protocol's `safeguards.txt` has an entry for each safeguard, under its ID:
//!
//! ```text
//! [own-release]
//! why: A release can arrive late or twice. Unless the lock service checks its token, it ends a newer lease.
//! do: delay send "release" at G1 by 3 s
//! ```
//!
//! - `why`: why the rule exists, in at most 150 characters. It stays on screen during the run.
//! - `do`: settings and actions, as in a scenario. The strike and its companions are added.
//! - `stop`: the event at which the rule would have acted, written as in a `step`. Its caption is its step's
//!   sentence.
//! - `step`, `row`: key events as in a scenario, which replace that stop. Use them for a run with several
//!   stages.
//!
//! Only `why` is required. By default, the run stops at an overruling that leads to the failure, and then at
//! the violation.

use std::sync::Arc;

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{Engine, EventKind, HandlerRecord, Trace};
use lightcone_words::say;

use super::{Outcome, Path, Rules, Safeguard};
use crate::lesson::Reader;
use crate::protocols::scenarios::ScenarioSpec;
use crate::protocols::{Protocol, Scenario, ScenarioHeading, headings};
use crate::scenes::{RunSpec, Verdict};

/// The part of a reviewed run's scenario ID that precedes its safeguard's ID.
pub const SCENARIO_PREFIX: &str = "without-";

/// A run in which a property fails because one safeguard is struck out.
#[derive(Debug)]
pub struct ReviewedRun {
    /// The run and its stops.
    pub scenario: Scenario,
    /// One sentence in English that says why the rule exists. Pass it to `translate`.
    pub why: &'static str,
}

impl ReviewedRun {
    /// Reads the run of `safeguard` from `file`, and simulates it to find its stop.
    ///
    /// # Errors
    /// Fails if the file has no such run, or one of its lines is invalid.
    pub fn parse(
        file: &'static str,
        protocol: &Protocol,
        rules: &'static Rules,
        safeguard: &Safeguard,
    ) -> Result<Self, String> {
        let id = safeguard.id.as_str();
        let entry =
            headings::entry(file, id).ok_or_else(|| format!("safeguards.txt has no entry `[{id}]`"))?;
        let located = |why: &str| format!("safeguards.txt, [{id}]: {why}");
        let is_known = |key: &str| matches!(key, "why" | "do" | "stop" | "step" | "row");
        if entry.value("why").is_empty() || !entry.lines.iter().all(|line| is_known(line.1)) {
            return Err(located("write a `why` line, and otherwise only `do`, `stop`, `step` and `row`"));
        }
        let (own, name) = ([SCENARIO_PREFIX, id].concat().into(), safeguard.run_name(true).into());
        let mut spec = ScenarioSpec::new(ScenarioHeading { id: own, name }, "");
        let healthy =
            headings::entry(headings::FILE, protocol.heading.id).map_or_else(Vec::new, |it| it.lines);
        healthy.into_iter().filter(|line| line.1 == "set").for_each(|line| spec.push(line));
        for (name, value) in safeguard.strikes(&protocol.run.spec) {
            spec.push((1, "set", format!("{name} = {value}")));
        }
        entry.lines.iter().for_each(|&line| spec.push(line));
        let mut scenario =
            spec.parse(protocol).map_err(|(line, why)| located(&format!("line {line}: {why}")))?;
        if scenario.key_event_count() == 0 {
            let search = Search { rules, safeguard, run: &scenario.run };
            let (event, caption) = search.stop(protocol, entry.value("stop")).map_err(|why| located(&why))?;
            scenario.add_stop(event, say!("rules.struck-here").into(), caption.into());
        }
        Ok(Self { scenario, why: entry.value("why") })
    }
}

/// The search for the step of `run` at which the struck rule would have prevented the failure.
struct Search<'s> {
    rules: &'static Rules,
    safeguard: &'s Safeguard,
    run: &'s RunSpec,
}

impl Search<'_> {
    /// Returns the event at which to stop, and its translated sentence. `chosen` names the event, unless it is empty.
    fn stop(&self, protocol: &Protocol, chosen: &str) -> Result<(EventId, String), String> {
        let outcome = protocol.outcome(self.run);
        let (trace, turns) = (outcome.engine().trace(), outcome.engine().turns());
        let mut engine = Engine::explaining(Arc::new(self.run.setup()), self.run.tape.clone());
        while engine.turns() <= turns && engine.step().is_ok() {}
        let mut calls = engine.take_handler_records();
        calls.retain(|call| !call.events.is_empty() && call.events.end <= trace.len());
        let (event, call) = if chosen.is_empty() {
            let violation = outcome.properties.iter().find_map(|it| match it.verdict {
                Verdict::Broken(event) if it.id == self.safeguard.property => event,
                _ => None,
            });
            let call = self.decisive(&calls, trace, violation);
            let call =
                call.ok_or("the struck rule never applies; add a `stop: EVENT` line, or change the run")?;
            (EventId(call.events.start as u32), call)
        } else {
            let event = Reader::new(self.run).pick(chosen)?.find(trace).ok_or("the `stop` never occurs")?;
            let call = calls.iter().find(|call| call.events.contains(&event.index()));
            (event, call.ok_or("the `stop` belongs to no handler")?)
        };
        Ok((event, Path::sentence_of(&self.paths(call, trace)).unwrap_or_default()))
    }

    /// Returns the last call before `violation` at which the rule would have applied, or the first if progress is
    /// blocked. An omitted statement, such as a disk write, usually matters only because of a later crash.
    fn decisive<'c>(
        &self,
        calls: &'c [HandlerRecord],
        trace: &Trace,
        violation: Option<EventId>,
    ) -> Option<&'c HandlerRecord> {
        let limit = violation.map_or(trace.len(), |event| event.index() + 1);
        let applies = |call: &&HandlerRecord| call.events.start < limit && self.applies(call, trace);
        let candidates = Vec::from_iter(calls.iter().filter(applies));
        let handlers = self.rules.roles.iter().flat_map(|role| &role.handlers);
        if !handlers.flat_map(|it| &it.lines).any(|line| line.is_test_of(&self.safeguard.id))
            && let Some(crash) =
                trace.events().rfind(|it| it.index() < limit && trace.kind(*it) == EventKind::Crash)
        {
            let earlier = || candidates.iter().rev().filter(|call| call.events.start < crash.index());
            if let Some(call) =
                earlier().find(|call| call.node == trace.node(crash)).or_else(|| earlier().next())
            {
                return Some(call);
            }
        }
        if violation.is_some() { candidates.last() } else { candidates.first() }.copied()
    }

    /// Returns whether the rule would have applied in `call`. For a setting, reaching its line counts.
    fn applies(&self, call: &HandlerRecord, trace: &Trace) -> bool {
        let id = self.safeguard.id.as_str();
        self.paths(call, trace).iter().any(|path| {
            let mut reached = path.lines().into_iter().filter(|it| it.outcome != Outcome::Skipped);
            reached.any(|it| it.line.marks.iter().any(|mark| mark.safeguard == id))
                && (self.safeguard.setting().is_some() || path.overrules(id))
        })
    }

    fn paths<'c>(&self, call: &'c HandlerRecord, trace: &'c Trace) -> Vec<Path<'c>> {
        let role = self.rules.role_of(trace.name(call.node));
        role.map_or_else(Vec::new, |role| Path::all(role, call, trace, self.run))
    }
}
