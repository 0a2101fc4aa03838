//! The example run that demonstrates a learner's delivery rule: four satellites and a partition that heals.
//!
//! A correct rule has to use all of `Deliver`, `Wait` and `Discard` in this run.

use lightcone_interpreter::{Diagnostic, Program};
use lightcone_words::translated;

use super::{Act, Violation, World};
use crate::{Example, Kind, Partition, Run, SATELLITES};

/// The first actions of the example run. During a partition, a broadcast from node 0 (Vega) reaches only node
/// 1 (Lyra). After the partition, a broadcast from Lyra reaches every node.
const FIRST: [Act; 6] = [
    Act::Writes(0, 0),
    Act::Arrives(0, 1),
    Act::Writes(1, 1),
    Act::Arrives(1, 0),
    Act::Arrives(1, 2),
    Act::Arrives(1, 3),
];

pub(super) fn play(program: &Program) -> Result<Example, Diagnostic> {
    let mut world = World { names: &SATELLITES, ..World::new(program, SATELLITES.len())? };
    match act(&mut world) {
        Ok(Some(wrong)) => return Ok(Err(Box::new(world.broken(wrong, None)))),
        Ok(None) => {}
        // The rule is not implemented yet.
        Err(_) => {
            world
                .steps
                .last_mut()
                .into_iter()
                .for_each(|last| last.stamp = translated!("judge.stops").into());
        }
    }
    Ok(Ok(Run { partition: Some(Box::new(Partition { nodes: vec![2, 3], from: 0, to: 2 })), ..world.run() }))
}

fn act(world: &mut World<'_>) -> Result<Option<Violation>, Diagnostic> {
    for act in FIRST {
        if let Some(wrong) = world.act(act)? {
            return Ok(Some(wrong));
        }
    }
    // Both messages are their sender's first, so give the second a distinct label.
    world.steps[world.notes[1].step].kind =
        Kind::Sends(vec![0, 2, 3], translated!("judge.causal.reply").to_owned());
    // Vega retransmits its message to everyone.
    world.notes[0].step = world.steps.len();
    let again = Kind::Sends(vec![1, 2, 3], translated!("judge.causal.again").to_owned());
    world.step(0, again, world.notes[0].seen.to_string());
    for node in 1..SATELLITES.len() {
        if let Some(wrong) = world.act(Act::Arrives(0, node))? {
            return Ok(Some(wrong));
        }
    }
    Ok(world.check_final_state())
}
