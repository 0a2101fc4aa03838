//! The example run that demonstrates a learner's clock: four satellites and a partition that heals.

use lightcone_interpreter::Diagnostic;

use super::{Act, Clock, World};
use crate::{Example, Partition, Run, SATELLITES};

/// The actions of the example run, in which four nodes are temporarily split into two groups. Each group
/// keeps exchanging messages, but message 3, sent across the partition, is lost. Afterwards each group
/// receives a message from the other.
const ACTS: [Act; 11] = [
    Act::Sends(0, 1, 2),
    Act::Gets(0),
    Act::Sends(1, 0, 1),
    Act::Sends(2, 2, 3),
    Act::Gets(1),
    Act::Gets(2),
    Act::Sends(3, 1, 2),
    Act::Sends(4, 3, 0),
    Act::Sends(5, 1, 2),
    Act::Gets(4),
    Act::Gets(5),
];

pub(super) fn play<C: Clock>(clock: &C) -> Result<Example, Diagnostic> {
    let mut world = World::new(clock, SATELLITES.len())?;
    for act in ACTS {
        match world.act(clock, act) {
            Ok(None) => {}
            Ok(Some(wrong)) => return Ok(Err(Box::new(world.broken::<C>(wrong, None)))),
            // A function is not implemented yet.
            Err(_) => break,
        }
    }
    let partition = Some(Box::new(Partition { nodes: vec![2, 3], from: 2, to: 7 }));
    Ok(Ok(Run { nodes: SATELLITES.map(str::to_owned).into(), partition, ..world.run() }))
}
