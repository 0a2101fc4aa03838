//! Describes a cut: whether it is consistent, which message makes it inconsistent, and which messages are in
//! flight across it.
//!
//! Must not depend on how a cut is drawn.

use lightcone_analysis::Frontier;
use lightcone_diagram::words;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_words::say;

use crate::Model;
use crate::state::view::ViewAs;

/// Maximum number of in-flight messages to list.
const MAX_NAMED: usize = 12;

/// The view-model of a cut through the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutView {
    /// Whether the cut is consistent.
    pub is_consistent: bool,
    /// A description of the cut in one or two sentences.
    pub says: String,
    /// The cut's position on each node's lane.
    pub lanes: Vec<CutLane>,
    /// Descriptions of the first few messages that were sent before the cut but not received before it.
    pub under_way: Vec<String>,
    /// The total number of messages that were sent before the cut but not received before it.
    pub under_way_count: usize,
}

/// The position of a cut on one node's lane.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CutLane {
    /// The node.
    pub node: NodeId,
    /// The node's display name.
    pub name: String,
    /// The number of the node's events that are inside the cut.
    pub inside: u32,
    /// The total number of the node's events.
    pub events: u32,
    /// The node's last event inside the cut, if any.
    pub last: Option<EventId>,
    /// A description of the node's last event inside the cut.
    pub says: String,
}

/// Returns the view-model of the cut (global snapshot) drawn on the diagram, if any. Returns `None` when the
/// run is viewed from one node's perspective, since no node can observe a cut.
pub fn cut(model: &Model) -> Option<CutView> {
    let (trace, causality) = (model.trace(), model.causality());
    let cut = model.view.cut.as_ref().filter(|_| model.view.view_as == ViewAs::Outside)?;
    let cut = Frontier::new(causality, cut.counts());
    let lane = |node: NodeId| {
        let last = cut.last(causality, node);
        CutLane {
            node,
            name: trace.shown_name(node).to_owned(),
            inside: cut.count(node),
            events: causality.lane_len(node),
            last,
            says: last.map_or_else(
                || say!("cut.nothing-yet").to_owned(),
                |event| words::what_happened(trace, event),
            ),
        }
    };
    let mut under_way = Vec::new();
    let mut under_way_count = 0;
    for transit in cut.in_flight(trace) {
        under_way_count += 1;
        if under_way.len() < MAX_NAMED {
            let fate = if transit.is_lost { say!("cut.which-is-lost-in") } else { "" };
            under_way.push(format!("{}{fate}", words::message(trace, transit.message)));
        }
    }
    let breach = cut.breach(trace, causality);
    let inside = cut.events();
    let events = if inside == 1 { say!("word.event") } else { say!("word.events") };
    let messages = if under_way_count == 1 { say!("word.message") } else { say!("word.messages") };
    let says = match breach {
        None => {
            say!("cut.a-consistent-cut-inside", inside, events, under_way_count, messages)
        }
        Some(breach) => say!("cut.not-a-consistent-cut", message = words::message(trace, breach.message)),
    };
    Some(CutView {
        is_consistent: breach.is_none(),
        says,
        lanes: NodeId::first(trace.nodes()).map(lane).collect(),
        under_way,
        under_way_count,
    })
}
