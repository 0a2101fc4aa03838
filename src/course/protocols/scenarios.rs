//! Prepared runs of a protocol, such as its classic failure, with captions for their key events.

use std::sync::OnceLock;

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::Trace;
use lightcone_words::translate;

use super::headings::Line;
use super::parser::located;
use super::{Protocol, rules};
use crate::lesson::{Pick, Reader, run_with_sets};
use crate::scenes::RunSpec;

/// A scenario's metadata for menus and addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ScenarioHeading {
    /// The scenario's ID in addresses, such as `coordinator-crashes`.
    pub id: &'static str,
    /// The scenario's name in English. Pass it to `translate`.
    pub name: &'static str,
}

/// A scenario that is ready to run.
#[derive(Debug)]
pub struct Scenario {
    /// The scenario's ID and name.
    pub heading: ScenarioHeading,
    /// The healthy run with the scenario's settings and actions.
    pub run: RunSpec,
    /// The IDs of the properties that are violated at the end.
    pub violated: Vec<&'static str>,
    /// The IDs of the properties that are blocked at the end. Those in neither list hold.
    pub blocked: Vec<&'static str>,
    steps: Vec<Step>,
}

/// An event that a scenario explains. Its texts are translated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyEvent {
    /// The event in the scenario's trace.
    pub event: EventId,
    /// A few words for the diagram, such as "votes yes".
    pub label: &'static str,
    /// One or two sentences that say why the node acts as it does.
    pub caption: &'static str,
    /// The node and the untranslated card row that the caption is about, if the scenario names them.
    pub row: Option<(NodeId, &'static str)>,
}

/// A `step` line of the protocol file.
#[derive(Debug)]
struct Step {
    event: Place,
    label: &'static str,
    caption: &'static str,
    row: Option<(NodeId, &'static str)>,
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
    lines: Vec<Line>,
    parsed: OnceLock<Result<Scenario, String>>,
}

impl ScenarioSpec {
    /// Starts a scenario from the fields of its `scenario` line and the protocol's `set` lines.
    pub(super) fn new(fields: &[&'static str], sets: Vec<Line>) -> Result<Self, String> {
        let &[id, name] = fields else { return Err("write `scenario: ID | name`".to_owned()) };
        Ok(Self::with_lines(ScenarioHeading { id, name }, sets))
    }

    pub(super) const fn with_lines(heading: ScenarioHeading, lines: Vec<Line>) -> Self {
        Self { heading, lines, parsed: OnceLock::new() }
    }

    pub(super) fn push(&mut self, line: Line) {
        self.lines.push(line);
    }

    pub(super) fn parse(&self, protocol: &Protocol) -> Result<Scenario, String> {
        let mut sets = Vec::new();
        for &(line, key, value) in &self.lines {
            if matches!(key, "set" | "do") {
                sets.extend(value.split(';').map(|set| (line, set.trim())));
            }
        }
        let run = run_with_sets(&protocol.run.spec, &sets).map_err(|(line, why)| located(line, &why))?;
        let reader = Reader::new(&run);
        let mut scenario = Scenario::of_run(self.heading, run);
        for &(line, key, value) in &self.lines {
            let result = match key {
                "step" => scenario.read_step(&reader, value),
                "row" => scenario.read_row(value),
                "expect" => scenario.read_expectation(value),
                _ => Ok(()),
            };
            result.map_err(|why| located(line, &why))?;
        }
        Ok(scenario)
    }
}

impl Scenario {
    /// Returns a scenario without key events or expected verdicts.
    pub const fn of_run(heading: ScenarioHeading, run: RunSpec) -> Self {
        Self { heading, run, violated: Vec::new(), blocked: Vec::new(), steps: Vec::new() }
    }

    fn read_step(&mut self, reader: &Reader, text: &'static str) -> Result<(), String> {
        let [event, label, caption] = Vec::from_iter(text.split('|').map(str::trim))[..] else {
            return Err("write `step: EVENT | label | caption`".to_owned());
        };
        self.steps.push(Step { event: Place::Described(reader.pick(event)?), label, caption, row: None });
        Ok(())
    }

    /// Adds a key event of the scenario's trace.
    pub(super) fn add_stop(&mut self, event: EventId, label: &'static str, caption: &'static str) {
        self.steps.push(Step { event: Place::Known(event), label, caption, row: None });
    }

    fn read_row(&mut self, text: &'static str) -> Result<(), String> {
        const ADVICE: &str = "write `row: NODE ROW` after a `step`, with the ID of one of the nodes";
        let (id, row) = text.split_once(' ').ok_or(ADVICE)?;
        let node = self.run.setup().nodes.iter().position(|node| node.name == id).ok_or(ADVICE)?;
        self.steps.last_mut().ok_or(ADVICE)?.row = Some((NodeId(node as u16), row));
        Ok(())
    }

    fn read_expectation(&mut self, text: &'static str) -> Result<(), String> {
        match text.split_once(' ') {
            Some((property, "violated")) => self.violated.push(property),
            Some((property, "blocked")) => self.blocked.push(property),
            _ => return Err("write `expect: PROPERTY violated` or `expect: PROPERTY blocked`".to_owned()),
        }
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
                label: translate(step.label),
                caption: translate(step.caption),
                row: step.row,
            })
        };
        self.steps.iter().filter_map(find).collect()
    }
}

impl Protocol {
    /// Lists the protocol's scenarios, without simulating them.
    pub fn scenarios(&self) -> Vec<ScenarioHeading> {
        self.scenarios.iter().map(|spec| spec.heading).collect()
    }

    /// Returns the scenario `id`. `without-ID` names the reviewed run of the safeguard `ID`.
    ///
    /// # Errors
    /// Fails if there is no such scenario, or one of its lines is invalid.
    pub fn scenario(&self, id: &str) -> Result<&Scenario, String> {
        let Some(spec) = self.scenarios.iter().find(|spec| spec.heading.id == id) else {
            if let Some(safeguard) = id.strip_prefix(rules::SCENARIO_PREFIX) {
                return rules::reviewed(self.heading.id, safeguard).map(|it| &it.scenario);
            }
            let ids = Vec::from_iter(self.scenarios.iter().map(|spec| spec.heading.id)).join(", ");
            let advice =
                if ids.is_empty() { "it has none".to_owned() } else { format!("choose one of {ids}") };
            return Err(format!("{} has no scenario {id:?}; {advice}", self.heading.id));
        };
        spec.parsed.get_or_init(|| spec.parse(self)).as_ref().map_err(String::clone)
    }

    /// Returns the run of the scenario `id`.
    ///
    /// # Errors
    /// Fails like [`Self::scenario`].
    pub fn scenario_run(&self, id: &str) -> Result<RunSpec, String> {
        self.scenario(id).map(|scenario| scenario.run.clone())
    }
}
