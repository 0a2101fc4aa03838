//! Shows causal influence that passed between visible lanes through hidden ones.
//!
//! # What it does
//!
//! When a message arrives from a hidden lane, it draws a dashed arrow from the latest event on a visible lane
//! that influenced the message. Influence relayed by another visible lane is omitted, because that lane's
//! arrows already show it.
//!
//! # The assumption it breaks
//!
//! Two nodes that exchange no messages know nothing about each other.
//!
//! # What to look for
//!
//! A dashed arrow into an event. Show more lanes to see which nodes carried the information.
//!
//! # Sources
//!
//! Beschastnikh and others 2020, "Visualizing distributed system executions", on hidden hosts; Aho, Garey and
//! Ullman 1972, "The transitive reduction of a directed graph".

use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_words::english;

use super::Overlay;
use crate::layout::{Course, PictureBuilder};
use crate::picture::ArrowKind;

pub(super) const OVERLAY: Overlay = Overlay {
    id: "hidden",
    title: english!("overlay.hidden"),
    effect: english!("overlay.hidden-effect"),
    is_usual: false,
    doc: lightcone_engine::module_doc!("hidden.rs"),
    draw,
};

/// Number of arrows that this overlay may add beyond the layout's own limit.
const MAX_ARROWS: usize = 300;
/// Maximum number of receive events examined.
const MAX_RECEIVES: usize = 2_000;

fn draw(sheet: &mut PictureBuilder<'_>) {
    let trace = sheet.source.trace;
    let shown: Vec<NodeId> = NodeId::first(trace.nodes()).filter(|&node| sheet.y(node).is_some()).collect();
    if shown.len() == trace.nodes() {
        return;
    }
    let mut looked = 0;
    for row in sheet.rows.clone() {
        let stretches =
            sheet.source.index.visible(trace, row.node, sheet.limit(row.node), sheet.frame.window);
        for place in stretches.into_iter().flat_map(|(first, last)| first..last) {
            let event = EventId(sheet.source.index.lane(trace, row.node)[place]);
            if trace.kind(event) != EventKind::Receive {
                continue;
            }
            looked += 1;
            if looked > MAX_RECEIVES {
                return;
            }
            for cause in causes(sheet, &shown, event) {
                lay(sheet, cause, event);
                if sheet.picture.arrows.len() > crate::layout::MAX_ARROWS + MAX_ARROWS {
                    return;
                }
            }
        }
    }
}

/// Returns the events on visible lanes that influenced `event` by way of a hidden lane. `event` must receive
/// a message from that lane. Omits events that its node already knew of, and any that happened before another
/// of the results.
fn causes(sheet: &PictureBuilder<'_>, shown: &[NodeId], event: EventId) -> Vec<EventId> {
    let (trace, causality) = (sheet.source.trace, sheet.source.causality);
    let node = trace.node(event);
    let Some(sent) = trace.cause_elsewhere(event) else { return Vec::new() };
    if sheet.y(trace.node(sent)).is_some() {
        return Vec::new();
    }
    let told = causality.vector(sent);
    let known = trace.previous(event).map_or_else(|| vec![0; told.len()], |before| causality.vector(before));
    let is_news = |other: &&NodeId| **other != node && told[other.index()] > known[other.index()];
    let all: Vec<EventId> = shown
        .iter()
        .filter(is_news)
        .filter_map(|&other| causality.event_at(other, told[other.index()]))
        .collect();
    let is_last = |one: &EventId| !all.iter().any(|other| causality.before(*one, *other));
    // If the information left this node and came back, the node's own lane already shows the dependency.
    let own = causality.event_at(node, told[node.index()]);
    let is_own = |one: &EventId| own.is_some_and(|own| causality.before(*one, own));
    all.iter().copied().filter(|one| is_last(one) && !is_own(one)).collect()
}

fn lay(sheet: &mut PictureBuilder<'_>, cause: EventId, event: EventId) {
    let (Some(from), Some(to)) = (sheet.point(cause), sheet.point(event)) else { return };
    let Some(message) = sheet.source.trace.message(event).filter(|_| sheet.sees(cause)) else { return };
    let (sent, received, kind) = (Some(cause), Some(event), ArrowKind::Through);
    sheet.lay_course(Course { message, copy: 0, kind, sent, received, from, to });
}
