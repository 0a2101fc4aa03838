//! Makes a protocol of an algorithm in pseudocode. Everything that a built-in protocol's folder says comes from the text.

mod lines;
mod properties;
mod rulebook;

use std::sync::Arc;

use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::late;
use lightcone_engine::sim::{Settings, Word};
use lightcone_pseudocode::Command;
pub use lightcone_pseudocode::{Algorithm, Error, PropertyKind, limits};
use lightcone_words::say;
use sha2::{Digest, Sha256};

use super::composing::{Argument, CommandOffer, Composing, TimerOffer};
use super::ending::{Ending, Settling};
use super::fault_model::FaultModel;
use super::rules::Rulebook;
use super::scenarios::ScenarioSpec;
use super::{Heading, Protocol};
use crate::lesson::ShownRun;
use crate::scenes::{RunSpec, algorithm};

/// The text with which a user's own algorithm begins.
pub const EXAMPLE: &str = include_str!("algorithm/example.algo");

/// A text that shows each part of the language once.
pub const SUMMARY: &str = include_str!("algorithm/summary.algo");

pub(super) static HEADING: Heading = Heading {
    id: algorithm::ID,
    title: say!("scene.algorithm"),
    summary: say!("algorithm.summary"),
    lesson: "sandbox",
};

/// The number of a role's variables that its cards show.
const CARD_ROWS: usize = 3;

#[derive(Clone, Copy)]
pub(super) struct Builders {
    pub of_run: fn(&RunSpec) -> Option<Arc<Protocol>>,
    pub example: fn() -> Result<Arc<Protocol>, String>,
}

late! {
    pub(super) const BUILDERS: Late<Builders> = Builders { of_run, example: || read(EXAMPLE).map_err(|why| why.to_string()) };
    pub fn provide;
}

/// Returns the protocol that a text defines, once its scenarios have been checked too.
///
/// # Errors
/// Fails with the line of the first mistake, and its remedy.
pub fn read(text: &str) -> Result<Arc<Protocol>, Error> {
    let protocol = of(Algorithm::parse(text)?);
    check_scenarios(&protocol)?;
    Ok(protocol)
}

/// Reads the scenarios of an algorithm's protocol, which simulates them.
///
/// # Errors
/// Fails with the line of the first mistake, and its remedy.
pub fn check_scenarios(protocol: &Protocol) -> Result<(), Error> {
    let lines = protocol.run.spec.algorithm().map_or(&[][..], |it| &it.header.scenario_lines);
    let error = |(line, why): (usize, String)| {
        let (message, remedy) = why.split_once("; ").unwrap_or(("this line of a scenario is wrong", &why));
        Error { line: line as u32, column: 1, message: message.to_owned(), remedy: remedy.to_owned() }
    };
    for (line, _, value) in lines.iter().filter(|it| it.1 == "scenario") {
        ScenarioSpec::read(value, "").map_err(|why| error((*line, why)))?;
    }
    protocol.scenarios.iter().try_for_each(|it| it.parsed(protocol).map(drop).map_err(error))
}

/// Returns the protocol of `algorithm`.
pub fn of(algorithm: Algorithm) -> Arc<Protocol> {
    let run = RunSpec::of(&algorithm::SCENE).with_algorithm(algorithm, None);
    of_run(&run).expect("the run has an algorithm")
}

/// Returns the hash by which a task names a [stored](algorithm::stored) text: the first half of its SHA-256.
pub fn digest(stored: &str) -> [u8; 16] {
    let whole = Sha256::digest(stored);
    std::array::from_fn(|index| whole[index])
}

fn of_run(run: &RunSpec) -> Option<Arc<Protocol>> {
    let algorithm = run.algorithm()?;
    let header = &algorithm.header;
    let patience = header.longest_timer.max(header.max_delay);
    // A node may need its longest timer, and then a few exchanges, to react.
    let watch = patience + Duration(4 * header.max_delay.0);
    let last_command = header.prepared.iter().map(|it| it.at).max().unwrap_or(Duration::ZERO);
    let earliest_end = TrueTime::ZERO + last_command + watch;
    let settling =
        Settling { deadline: header.deadline, earliest_end, watch, watch_pause: watch, lingers: true };
    let mut protocol = Protocol::new(HEADING, ShownRun::of(run.anew()), Ending::Settles(settling));
    if !header.title.is_empty() {
        protocol.title = header.title.clone().into();
    }
    protocol.summary = header.summary.clone().into();
    for role in &algorithm.roles {
        for node in role.nodes.iter().map(|node| &algorithm.nodes[node.index()]) {
            protocol.lanes.add(node, Some(&role.name), &role.shown[..role.shown.len().min(1)]);
            let rows = Vec::from_iter(role.shown.iter().take(CARD_ROWS).map(Word::to_string));
            protocol.run.picture.cards.extend((!rows.is_empty()).then(|| (node.to_string(), rows)));
        }
    }
    // A card shows what the disk holds.
    protocol.run.picture.without.push("write".to_owned());
    let jitter = Duration(header.max_delay.0 - header.delay.0);
    protocol.aim.model =
        Some(FaultModel { faults: header.faults.clone(), delay: header.delay, jitter, patience });
    protocol.properties = properties::of(algorithm);
    protocol.composing = composing(algorithm);
    for (line, key, value) in &header.scenario_lines {
        if key == "scenario" {
            protocol.scenarios.extend(ScenarioSpec::read(value, "").ok());
        } else if let Some(scenario) = protocol.scenarios.last_mut() {
            scenario.push((*line, key.clone(), value.clone()));
        }
    }
    protocol.rulebook = (Arc::new(rulebook::Book::of(algorithm)) as Arc<dyn Rulebook>).into();
    Some(Arc::new(protocol))
}

fn composing(algorithm: &Algorithm) -> Composing {
    let mut composing = Composing::default();
    for command in &algorithm.commands {
        composing
            .commands
            .extend(command.offers.iter().map(|(what, number)| offer(algorithm, command, what, *number)));
    }
    for role in &algorithm.roles {
        for node in role.nodes.iter().map(|node| &algorithm.nodes[node.index()]) {
            let timer = |timer: &Word| TimerOffer { node: node.clone(), timer: timer.clone(), label: None };
            composing.timers.extend(role.timers.iter().map(timer));
            composing.wipeable.extend(role.has_disk.then(|| node.clone()));
        }
    }
    if !algorithm.header.prepared.is_empty() {
        let mut empty = Settings::default();
        empty.dials.insert("protocol.workload".to_owned(), 1);
        composing.empty = Some(empty);
    }
    composing
}

fn offer(algorithm: &Algorithm, command: &Command, what: &str, number: Option<u64>) -> CommandOffer {
    let has_number = what.split(' ').count() <= command.arity;
    CommandOffer {
        nodes: command.nodes.iter().map(|node| algorithm.nodes[node.index()].clone()).collect(),
        label: [what, if has_number { " {n}" } else { "" }].concat().into(),
        what: what.to_owned().into(),
        argument: number.map_or(Argument::Unique, Argument::Fixed),
    }
}
