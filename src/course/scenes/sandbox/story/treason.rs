//! Describes which nodes are traitors (Byzantine), and which of their two faces (program instances) each
//! honest node talks to.

use lightcone_engine::base::{EventId, NodeId, Sort, TrueTime};
use lightcone_engine::sim::{Act, Engine, PlannedFault, Trace};
use lightcone_words::say;

use super::super::source::Source;
use super::super::traitors::{ByzantineConfig, describe_faces};
use super::faults::event_at;
use super::{Sentence, names};

/// Describes the Byzantine configuration at the start, and each change to it up to the event `end`. Returns
/// nothing if the program has no Byzantine nodes.
pub(super) fn describe(run: &Engine, text: &str, end: EventId) -> Vec<Sentence> {
    let (trace, mut plans) = (run.trace(), Vec::<&PlannedFault>::new());
    for action in run.tape().actions() {
        if let Act::Plan(plan) = &action.act {
            plans.extend(plan.fault.is_treason().then_some(plan));
        }
    }
    let Ok(source) = Source::read(text) else { return Vec::new() };
    let mut instants: Vec<TrueTime> = plans.iter().map(|plan| plan.from).chain([TrueTime::ZERO]).collect();
    instants.order();
    let (mut sentences, mut before) = (Vec::new(), None::<ByzantineConfig>);
    for at in instants {
        let mut in_force = plans.iter().filter(|it| (it.from..it.until).contains(&at)).map(|it| &it.fault);
        let Some((sides, event)) = source.sides(&mut in_force).zip(event_at(trace, at)) else { break };
        let nodes = || NodeId::first(source.nodes.len());
        let is_new = |node: &NodeId| before.is_none_or(|it| it.faces(*node) != sides.faces(*node));
        let changed: Vec<NodeId> = nodes().filter(|it| !sides.is_traitor(*it)).filter(is_new).collect();
        let (who, traitors) = (talks(trace, &sides, &changed), || nodes().filter(|it| sides.is_traitor(*it)));
        let text = match before.replace(sides) {
            None if traitors().count() > 1 => say!("story.traitors", nodes = names(trace, traitors()), who),
            None => say!("story.traitor", node = names(trace, traitors()), who),
            Some(_) if changed.is_empty() || event > end => continue,
            Some(_) => say!("story.talks-now", who),
        };
        sentences.push(Sentence { has_fault: true, events: Vec::new(), ..Sentence::new(event, text) });
    }
    sentences
}

/// Describes which of a Byzantine node's two program copies (faces) each of the honest `nodes` communicates
/// with. An example is `N2 talks with the first face; N1 and N3 talk with the second face`.
fn talks(trace: &Trace, sides: &ByzantineConfig, nodes: &[NodeId]) -> String {
    let mut clauses = Vec::new();
    for faces in [[true, false], [false, true], [true, true], [false, false]] {
        let own = || nodes.iter().copied().filter(|node| sides.faces(*node) == faces);
        let (nodes, faces) = (names(trace, own()), describe_faces(faces));
        match own().count() {
            0 => {}
            1 => clauses.push(say!("story.talks", node = nodes, faces)),
            _ => clauses.push(say!("story.talk", nodes, faces)),
        }
    }
    clauses.join("; ")
}
