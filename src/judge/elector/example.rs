//! The example run that demonstrates a learner's election: two of three nodes time out simultaneously.

use lightcone_interpreter::{Diagnostic, Program};
use lightcone_words::translated;

use super::{Act, Violation, World};
use crate::Example;

const NODES: usize = 3;

/// Maximum number of actions in the example run, even if no leader has been elected by then.
const MAX_ACTS: usize = 60;

pub(super) fn play(program: &Program) -> Result<Example, Diagnostic> {
    let mut world = World::new(program, NODES)?;
    match act(&mut world) {
        Ok(Some(wrong)) => return Ok(Err(Box::new(world.broken(wrong, None)))),
        Ok(None) => {}
        // A function is not implemented yet.
        Err(_) => {
            world
                .steps
                .last_mut()
                .into_iter()
                .for_each(|last| last.stamp = translated!("judge.stops").into());
        }
    }
    Ok(Ok(world.run()))
}

/// Drives the example election, delivering messages in the order sent. Whenever no message is in flight and
/// there is no leader, the first node times out again.
fn act(world: &mut World<'_>) -> Result<Option<Violation>, Diagnostic> {
    for nth in 0..MAX_ACTS {
        let act = match world.mail.iter().find(|mail| mail.arrived == 0) {
            _ if nth == 1 => Act::Wakes(NODES - 1),
            Some(mail) => Act::Arrives(mail.from, mail.to, mail.nth),
            None if world.leaders.is_empty() => Act::Wakes(0),
            None => break,
        };
        if let Some(wrong) = world.act(act)? {
            return Ok(Some(wrong));
        }
    }
    Ok(None)
}
