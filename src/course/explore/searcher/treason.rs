//! Samples the Byzantine nodes (traitors) of a search attempt. A traitor runs two program instances
//! (*faces*), and each honest node is assigned the ones that it talks to.
//!
//! Only the differences from the default run are planned, one node at a time, so that shrinking leads back to
//! that run. Grades depend on this sampling through [`super::mend`], so it must never change.

use lightcone_engine::base::{Duration, NodeId, TrueTime};
use lightcone_engine::sim::PlannedFaultKind;

use crate::explore::storm::{pick, stream};
use crate::scenes::RunSpec;
use crate::scenes::sandbox::{self, ByzantineConfig, Source};

/// A Byzantine node is simulated by two instances of the program. Each entry says which of them a peer talks
/// to, and one entry is drawn at random. The first, the second, both and neither are weighted 2:2:1:1.
const FACES: [[bool; 2]; 6] =
    [[true, false], [true, false], [false, true], [false, true], [true, true], [false, false]];

/// The maximum number of times per run that a Byzantine node changes which of its two program instances each
/// peer talks to.
const MAX_CHANGES: u64 = 2;

/// Adds random Byzantine behaviour to `run`, determined by its seed. Does nothing if the program declares no
/// traitors.
pub(super) fn draw(run: &mut RunSpec, source: &Source) {
    let Some(traitors) = &source.traitors else { return };
    let (mut draw, mut plans) = (stream(run.seed, "treason", 0), Vec::new());
    let sides = |plans: &[(TrueTime, PlannedFaultKind)]| -> ByzantineConfig {
        source.sides(&mut plans.iter().map(|(_, plan)| plan)).expect("the text has traitors")
    };
    for nth in (0..traitors.nodes.len() as u16).filter(|_| !traitors.are_named) {
        let node = NodeId(draw.below(source.nodes.len() as u64) as u16);
        if !sides(&plans).is_traitor(node) {
            plans.push((TrueTime::ZERO, PlannedFaultKind::Traitor { nth, node }));
        }
    }
    let (mut from, calm) =
        (TrueTime::ZERO, TrueTime::ZERO + source.calm.unwrap_or(source.ends).min(source.ends));
    for _ in 0..=draw.below(MAX_CHANGES + 1) {
        let before = sides(&plans);
        for node in NodeId::first(source.nodes.len()).filter(|node| !before.is_traitor(*node)) {
            let faces @ [first, second] = pick(&mut draw, &FACES);
            if faces != before.faces(node) {
                plans.push((from, PlannedFaultKind::Faces { node, first, second }));
            }
        }
        // Favour early changes, because a protocol makes most of its decisions early.
        let room = calm.since(from).0 / pick(&mut draw, &[1, 4]) / Duration::millis(1).0;
        from = from + Duration::millis(draw.between(1, room.max(1)));
    }
    run.tape = sandbox::with_treason(plans, &run.tape);
}
