//! Prepared runs of a protocol, such as its classic failure, with captions for their key events.
//!
//! Two or three scenarios end each `protocol.txt`. They have these keys:
//!
//! - `scenario: ID | name` begins a scenario. The ID is for addresses.
//! - `do`: settings and actions to add to the healthy start, written as in `set`. `after EVENT then ACTION`
//!   acts directly after that event, and `duplicate SEND` duplicates a message.
//! - `step: EVENT | label | caption`: a key event. The caption says why the node acts as it does, in at
//!   most two sentences and 150 characters. List three to six in order, each from a different turn.
//! - `row`: the node and the card row that the preceding caption is about, as in `B timeout`. Small cards
//!   keep this row.
//! - `expect: PROPERTY violated` or `expect: PROPERTY blocked`: a verdict at the end. All other properties
//!   must hold.

use std::sync::OnceLock;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::{Trace, Word};

use super::{Protocol, rules, translated};
use crate::lesson::{Pick, Reader, run_with_sets};
use crate::scenes::RunSpec;

/// A scenario's metadata for menus and addresses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioHeading {
    /// The scenario's ID in addresses, such as `coordinator-crashes`.
    pub id: Word,
    /// The scenario's name in English. Pass it to `translate`.
    pub name: Word,
}

/// A scenario that is ready to run.
#[derive(Debug)]
pub struct Scenario {
    /// The scenario's ID and name.
    pub heading: ScenarioHeading,
    /// The healthy run with the scenario's settings and actions.
    pub run: RunSpec,
    /// The IDs of the properties that are violated at the end.
    pub violated: Vec<Word>,
    /// The IDs of the properties that are blocked at the end. Those in neither list hold.
    pub blocked: Vec<Word>,
    steps: Vec<Step>,
}

/// An event that a scenario explains. Its texts are translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    /// The event in the scenario's trace.
    pub event: EventId,
    /// A few words for the diagram, such as "votes yes".
    pub label: Word,
    /// One or two sentences that say why the node acts as it does.
    pub caption: Word,
    /// The node and the untranslated card row that the caption is about, if the scenario names them.
    pub row: Option<(NodeId, Word)>,
}

/// A `step` line of the protocol file.
#[derive(Debug)]
struct Step {
    event: Place,
    label: Word,
    caption: Word,
    row: Option<(NodeId, Word)>,
}

/// The way in which a key event is found.
#[derive(Debug)]
enum Place {
    Described(Pick),
    Known(EventId),
}

/// The lines of one scenario. They are parsed on first use, because parsing an action simulates the run.
#[derive(Debug)]
pub(super) struct ScenarioSpec {
    heading: ScenarioHeading,
    /// The protocol's `set` lines, followed by the scenario's own lines.
    lines: Vec<(usize, Word, Word)>,
    /// The text that precedes a line's number in an error message.
    file: &'static str,
    parsed: OnceLock<Result<Scenario, (usize, String)>>,
}

impl ScenarioSpec {
    /// Starts a scenario from the value of its `scenario` line.
    pub(super) fn read(value: &str, file: &'static str) -> Result<Self, String> {
        let [id, name] = &fields(value)[..] else { return Err("write `scenario: ID | name`".to_owned()) };
        Ok(Self::new(ScenarioHeading { id: id.clone(), name: name.clone() }, file))
    }

    pub(super) const fn new(heading: ScenarioHeading, file: &'static str) -> Self {
        Self { heading, lines: Vec::new(), file, parsed: OnceLock::new() }
    }

    pub(super) fn push(&mut self, (line, key, value): (usize, impl Into<Word>, impl Into<Word>)) {
        self.lines.push((line, key.into(), value.into()));
    }

    /// Returns the scenario, or the number of its first invalid line and the reason.
    pub(super) fn parsed(&self, protocol: &Protocol) -> Result<&Scenario, (usize, String)> {
        self.parsed.get_or_init(|| self.parse(protocol)).as_ref().map_err(Clone::clone)
    }

    pub(super) fn parse(&self, protocol: &Protocol) -> Result<Scenario, (usize, String)> {
        let mut sets = Vec::new();
        for (line, key, value) in &self.lines {
            if matches!(key.as_str(), "set" | "do") {
                sets.extend(value.split(';').map(|set| (*line, set.trim())));
            }
        }
        let run = run_with_sets(&protocol.run.spec, &sets)?;
        let reader = Reader::new(&run);
        let mut scenario = Scenario::of_run(self.heading.clone(), run);
        for (line, key, value) in &self.lines {
            let result = match key.as_str() {
                "step" => scenario.read_step(&reader, value),
                "row" => scenario.read_row(value),
                "expect" => scenario.read_expectation(protocol, value),
                _ => Ok(()),
            };
            result.map_err(|why| (*line, why))?;
        }
        Ok(scenario)
    }
}

fn fields(value: &str) -> Vec<Word> {
    value.split('|').map(|it| it.trim().to_owned().into()).collect()
}

impl Scenario {
    /// Returns a scenario without key events or expected verdicts.
    pub const fn of_run(heading: ScenarioHeading, run: RunSpec) -> Self {
        Self { heading, run, violated: Vec::new(), blocked: Vec::new(), steps: Vec::new() }
    }

    fn read_step(&mut self, reader: &Reader, text: &str) -> Result<(), String> {
        let Ok([event, label, caption]) = <[Word; 3]>::try_from(fields(text)) else {
            return Err("write `step: EVENT | label | caption`".to_owned());
        };
        self.steps.push(Step { event: Place::Described(reader.pick(&event)?), label, caption, row: None });
        Ok(())
    }

    /// Adds a key event of the scenario's trace.
    pub(super) fn add_stop(&mut self, event: EventId, label: Word, caption: Word) {
        self.steps.push(Step { event: Place::Known(event), label, caption, row: None });
    }

    fn read_row(&mut self, text: &str) -> Result<(), String> {
        const ADVICE: &str = "write `row: NODE ROW` after a `step`, with the ID of one of the nodes";
        let (id, row) = text.split_once(' ').ok_or(ADVICE)?;
        let node = self.run.setup().nodes.iter().position(|node| node.name == id).ok_or(ADVICE)?;
        self.steps.last_mut().ok_or(ADVICE)?.row = Some((NodeId(node as u16), row.to_owned().into()));
        Ok(())
    }

    fn read_expectation(&mut self, protocol: &Protocol, text: &str) -> Result<(), String> {
        let (id, list) = match text.split_once(' ') {
            Some((id, "violated")) => (id, &mut self.violated),
            Some((id, "blocked")) => (id, &mut self.blocked),
            _ => return Err("write `expect: PROPERTY violated` or `expect: PROPERTY blocked`".to_owned()),
        };
        let ids = Vec::from_iter(protocol.properties.iter().map(|it| it.id.as_str()));
        if !ids.contains(&id) {
            return Err(format!("there is no property {id:?}; choose one of {}", ids.join(", ")));
        }
        list.push(id.to_owned().into());
        Ok(())
    }

    /// Returns the number of key events in the whole run.
    pub fn key_event_count(&self) -> usize {
        self.steps.len()
    }

    /// Returns the key events that have occurred in `trace`, a trace of the scenario's run, in order.
    pub fn key_events(&self, trace: &Trace) -> Vec<KeyEvent> {
        let find = |step: &Step| {
            let event = match &step.event {
                Place::Described(pick) => pick.find(trace)?,
                Place::Known(event) if event.index() < trace.len() => *event,
                Place::Known(_) => return None,
            };
            Some(KeyEvent {
                event,
                label: translated(&step.label),
                caption: translated(&step.caption),
                row: step.row.clone(),
            })
        };
        self.steps.iter().filter_map(find).collect()
    }
}

impl Protocol {
    /// Lists the protocol's scenarios, without simulating them.
    pub fn scenarios(&self) -> Vec<ScenarioHeading> {
        self.scenarios.iter().map(|spec| spec.heading.clone()).collect()
    }

    /// Returns the scenario `id`. `without-ID` names the reviewed run of the safeguard `ID`.
    ///
    /// # Errors
    /// Fails if there is no such scenario, or one of its lines is invalid.
    pub fn scenario(&self, id: &str) -> Result<&Scenario, String> {
        let Some(spec) = self.scenarios.iter().find(|spec| spec.heading.id == id) else {
            if let Some(safeguard) = id.strip_prefix(rules::SCENARIO_PREFIX) {
                return self.reviewed(safeguard).map(|it| &it.scenario);
            }
            let ids = Vec::from_iter(self.scenarios.iter().map(|spec| spec.heading.id.as_str())).join(", ");
            let advice =
                if ids.is_empty() { "it has none".to_owned() } else { format!("choose one of {ids}") };
            return Err(format!("{} has no scenario {id:?}; {advice}", self.heading.id));
        };
        spec.parsed(self).map_err(|(line, why)| format!("{}line {line}: {why}", spec.file))
    }

    /// Returns the run of the scenario `id`.
    ///
    /// # Errors
    /// Fails like [`Self::scenario`].
    pub fn scenario_run(&self, id: &str) -> Result<RunSpec, String> {
        self.scenario(id).map(|scenario| scenario.run.clone())
    }
}
