//! Short scripted runs that expose common vote-counting mistakes. They are tried before the breadth-first
//! search.

use lightcone_interpreter::{Diagnostic, Program};

use super::{Act, FailingRun, World};

/// A scripted run which checks that votes do not carry over between terms. A candidate receives one vote,
/// starts the next term, and receives one more. Each vote arrives within its own term.
const IN_TIME: &[Act] = &[
    Act::Wakes(0),
    Act::Arrives(0, 1, 1),
    Act::Arrives(1, 0, 0),
    Act::Wakes(0),
    Act::Arrives(0, 2, 3),
    Act::Arrives(2, 0, 0),
];

/// The scripted test runs, as (number of nodes, actions). The last field of `Act::Arrives` is a sequence
/// number, which is odd for a vote request and even for a reply.
const PLANS: [(usize, &[Act]); 7] = [
    // One vote arrives three times.
    (
        5,
        &[
            Act::Wakes(0),
            Act::Arrives(0, 1, 1),
            Act::Arrives(1, 0, 0),
            Act::Arrives(1, 0, 0),
            Act::Arrives(1, 0, 0),
        ],
    ),
    // A vote for the first term arrives during the second, followed by a vote for the second.
    (
        4,
        &[
            Act::Wakes(0),
            Act::Arrives(0, 1, 1),
            Act::Wakes(0),
            Act::Arrives(1, 0, 0),
            Act::Arrives(0, 2, 3),
            Act::Arrives(2, 0, 0),
        ],
    ),
    // A vote arrives within its term and must not count in the next.
    (4, IN_TIME),
    // The same, for solutions that also count their own vote a second time.
    (6, IN_TIME),
    // A vote is duplicated, with another vote arriving between the two copies.
    (
        7,
        &[
            Act::Wakes(0),
            Act::Arrives(0, 1, 1),
            Act::Arrives(1, 0, 0),
            Act::Arrives(0, 2, 1),
            Act::Arrives(2, 0, 0),
            Act::Arrives(1, 0, 0),
        ],
    ),
    // The same, with the voters in the other order.
    (
        7,
        &[
            Act::Wakes(0),
            Act::Arrives(0, 2, 1),
            Act::Arrives(2, 0, 0),
            Act::Arrives(0, 1, 1),
            Act::Arrives(1, 0, 0),
            Act::Arrives(2, 0, 0),
        ],
    ),
    // A node that has started a later term is asked to vote in the previous one.
    (
        3,
        &[
            Act::Wakes(0),
            Act::Arrives(0, 1, 1),
            Act::Arrives(1, 0, 0),
            Act::Wakes(2),
            Act::Wakes(1),
            Act::Arrives(2, 1, 1),
            Act::Arrives(1, 2, 0),
        ],
    ),
];

pub(super) fn judge(program: &Program) -> Result<Option<FailingRun>, Diagnostic> {
    for (nodes, acts) in PLANS {
        let mut world = World::new(program, nodes)?;
        for act in acts {
            if world.is_possible(*act)
                && let Some(wrong) = world.act(*act)?
            {
                return Ok(Some(world.failing_run(wrong, &[], None)));
            }
        }
    }
    Ok(None)
}
