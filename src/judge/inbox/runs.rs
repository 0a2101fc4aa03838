//! Generates the test runs for the causal delivery exercise.
//!
//! First comes a breadth-first search with three messages on two and three nodes, allowing one duplicate.
//! Next are long runs and runs with many nodes, and finally random runs, whose failures are shrunk.

use std::collections::{BTreeSet, VecDeque};
use std::ops::Range;

use lightcone_interpreter::{Diagnostic, Program};
use lightcone_words::say;

use super::{Act, World};
use crate::chance::Chance;
use crate::shrink::{Played, smaller, smallest};
use crate::{FailedClaim, JudgeOutcome, Kind, OVERFLOW_VALUES, STEPS};

/// Bounds of the exhaustive search, as (nodes, maximum messages, maximum actions).
const EXHAUSTIVE_BOUNDS: [(usize, usize, usize); 2] = [(2, 3, 7), (3, 3, 6)];

/// Maximum number of nodes in a random run.
const NODES: usize = 4;

/// Number of messages in the single-sender test: enough to overflow a `u8` counter.
const MANY: u64 = 300;

/// Number of messages that the overflow test for stateful delivery rules checks in detail, both in order and
/// reordered, after fast-forwarding through the earlier ones.
const LAST: u64 = 8;

/// Maximum number of messages that one message overtakes in the scripted test runs.
const MISSED: usize = 40;

/// Number of nodes in the large-cluster test: one more than in any random run.
const CROWD: usize = NODES + 1;

/// The size and frequency of long random runs: each has `LONG.0` messages, and one in every `LONG.1` seeds
/// produces such a run.
const LONG: (usize, u64) = (30, 20);

pub(super) fn judge(program: &Program, seeds: Range<u64>) -> Result<JudgeOutcome, Diagnostic> {
    // Search both cluster sizes in one queue, so that the shortest counterexample overall is found first.
    let mut queue: VecDeque<World<'_>> = VecDeque::new();
    for (nodes, ..) in EXHAUSTIVE_BOUNDS {
        queue.push_back(World::new(program, nodes)?);
    }
    let mut known = BTreeSet::new();
    while let Some(world) = queue.pop_front() {
        program.within(STEPS)?;
        let (_, notes, longest) = EXHAUSTIVE_BOUNDS[world.nodes.len() - EXHAUSTIVE_BOUNDS[0].0];
        for act in next(&world, notes) {
            let mut next = world.clone();
            if let Some(wrong) = next.act(act)? {
                return Ok(JudgeOutcome::Broken(next.broken(wrong, None)));
            }
            if next.missing().is_empty()
                && let Some(wrong) = next.check_final_state()
            {
                return Ok(JudgeOutcome::Broken(next.broken(wrong, None)));
            }
            if next.acts.len() < longest && known.insert(next.key()) {
                queue.push_back(next);
            }
        }
    }
    if let Some(broken) = check_long_stream(World::new(program, 2)?, MANY, STEPS / 4)? {
        return Ok(JudgeOutcome::Broken(broken));
    }
    for notes in (4..=MISSED).step_by(3) {
        if let Some(broken) = check_early_arrival(program, notes)? {
            return Ok(JudgeOutcome::Broken(broken));
        }
    }
    for (acts, nodes) in planned() {
        if let Some((acts, broken)) = play(program, &acts, nodes, None)? {
            let (_, broken) = smaller(acts, broken, |acts| play(program, acts, nodes, None))?;
            return Ok(JudgeOutcome::Broken(broken));
        }
    }
    let far = if program.changes_self("Inbox::rule") { check_stateful_overflow } else { check_overflow };
    for notes in OVERFLOW_VALUES {
        match far(program, notes) {
            Ok(Some(broken)) => return Ok(JudgeOutcome::Broken(broken)),
            Ok(None) => {}
            // The rule may be correct, but the interpreter cannot run it to completion.
            Err(fault) if fault.when.is_limit() => break,
            Err(fault) => return Err(fault),
        }
    }
    let found = smallest(program, seeds, |seed| {
        let (acts, nodes) = random_run(seed);
        let seed = Some(seed);
        let Some((acts, broken)) = play(program, &acts, nodes, seed)? else { return Ok(None) };
        let (acts, broken) = smaller(acts, broken, |acts| play(program, acts, nodes, seed))?;
        Ok(Some((broken, (acts, nodes, seed))))
    })?;
    match found {
        Ok((broken, (acts, nodes, seed))) => {
            let (acts, broken) = in_order(acts, broken, |acts| play(program, acts, nodes, seed))?;
            // Remove unused nodes and replay, because the failure may depend on the original node indices.
            let named: BTreeSet<usize> =
                acts.iter().map(|(Act::Writes(_, node) | Act::Arrives(_, node))| *node).collect();
            let new = |node: usize| named.range(..node).count();
            let renamed: Vec<Act> = acts
                .iter()
                .map(|act| match *act {
                    Act::Writes(id, node) => Act::Writes(id, new(node)),
                    Act::Arrives(id, node) => Act::Arrives(id, new(node)),
                })
                .collect();
            let fewer = play(program, &renamed, named.len().max(2), seed)?;
            Ok(JudgeOutcome::Broken(fewer.map_or(broken, |(_, fewer)| fewer)))
        }
        Err(runs) => Ok(JudgeOutcome::Kept(runs, CROWD)),
    }
}

/// Tests the learner's delivery rule for counter overflow. `notes` is a message count that overflows 16 or 32
/// bits.
///
/// The test skips ahead to about that count by setting the `delivered` counters directly. This is valid if
/// the rule takes `&self`: a correct rule would deliver all the skipped messages, which changes only those
/// counters.
fn check_overflow(program: &Program, notes: u64) -> Result<Option<FailedClaim>, Diagnostic> {
    let after = |nodes, notes| World::new(program, nodes).map(|world| world.begin(notes));
    let mut found = check_long_stream(after(2, notes - 3)?, notes + 2, STEPS)?;
    if found.is_none() {
        // A duplicate of the very first message arrives.
        let (mut early, mut late) = (World::new(program, 2)?, after(2, notes)?);
        early.act(Act::Writes(0, 0))?;
        late.notes = early.notes;
        late.nodes.iter_mut().for_each(|node| node.delivered = 1);
        found = late.play_and_check(&[Act::Arrives(0, 1)])?.err();
    }
    if found.is_none() {
        // A reply overtakes message number `notes`.
        let answered = [Act::Writes(0, 0), Act::Arrives(0, 1), Act::Writes(1, 1)];
        let overtaken = [Act::Arrives(1, 2), Act::Arrives(0, 2), Act::Arrives(1, 0)];
        found = after(3, notes - 1)?.play_and_check(&[answered, overtaken].concat())?.err();
    }
    Ok(found.map(|broken| FailedClaim { why: say!("judge.causal.starts-late", why = broken.why), ..broken }))
}

/// Tests a stateful delivery rule (one that takes `&mut self`) for counter overflow.
///
/// Such a rule must see every message, which is slow. The test therefore covers only 16-bit overflow, and
/// runs only if the quicker `check_overflow` has found a failure.
fn check_stateful_overflow(program: &Program, notes: u64) -> Result<Option<FailedClaim>, Diagnostic> {
    if notes > OVERFLOW_VALUES[1] || check_overflow(program, notes)?.is_none() {
        return Ok(None);
    }
    let mut world = World::new(program, 2)?;
    world.deliver(notes + 2 - LAST, 2 * STEPS);
    let end = world.before + LAST;
    check_long_stream(world, end, STEPS)
}

/// Tests a long stream of messages from one node to another. At each position, also tests swapping two
/// messages and duplicating one.
fn check_long_stream(
    mut world: World<'_>,
    notes: u64,
    steps: u64,
) -> Result<Option<FailedClaim>, Diagnostic> {
    let program = world.program;
    let mut last = world.clone();
    let max = program.spent() + steps;
    let (first, second) = (Act::Arrives(0, 1), Act::Arrives(1, 1));
    while world.before < notes && program.spent() < max {
        let mut next = match world.clone().play_and_check(&[Act::Writes(0, 0), first])? {
            Ok(next) => next,
            Err(broken) => return Ok(Some(broken)),
        };
        next.collapse_history();
        // Both messages are already known to be delivered when they arrive in order.
        let swapped = [Act::Writes(0, 0), Act::Writes(1, 0), second, first, second];
        let last = std::mem::replace(&mut last, std::mem::replace(&mut world, next));
        if let Err(broken) = last.play_and_check(&swapped)? {
            return Ok(Some(broken));
        }
    }
    Ok(None)
}

/// Tests a run in which the last of `notes` messages arrives first.
fn check_early_arrival(program: &Program, notes: usize) -> Result<Option<FailedClaim>, Diagnostic> {
    let mut world = World::new(program, 2)?;
    for id in 0..notes {
        world.act(Act::Writes(id, 0))?;
    }
    // Display all earlier sends as one event.
    let last = world.steps.pop();
    world.steps.truncate(1);
    world.steps[0].kind = Kind::Sends(vec![1], say!("judge.causal.notes", last = notes - 1));
    world.steps[0].stamp = format!("[{} 0]", notes - 1);
    world.steps.extend(last);
    for note in &mut world.notes {
        note.step = usize::from(note.id + 1 == notes);
    }
    let mut wrong = world.act(Act::Arrives(notes - 1, 1))?;
    for id in 0..notes - 1 {
        if wrong.is_some() {
            break;
        }
        world.steps.truncate(3);
        wrong = world.act(Act::Arrives(id, 1))?;
    }
    Ok(wrong.or_else(|| world.check_final_state()).map(|wrong| world.broken(wrong, None)))
}

/// Returns scripted test runs that random testing would rarely produce, as (actions, number of nodes). One
/// uses a larger cluster. In the others, a message arrives after many earlier ones were missed or delivered.
fn planned() -> [(Vec<Act>, usize); 3] {
    let mut missed: Vec<Act> = (0..MISSED).flat_map(|id| [Act::Writes(id, 0), Act::Arrives(id, 1)]).collect();
    missed.extend([Act::Writes(MISSED, 1), Act::Arrives(MISSED, 2), Act::Arrives(MISSED - 1, 2)]);
    let mut read: Vec<Act> = (0..MISSED).flat_map(|id| [Act::Writes(id, 0), Act::Arrives(id, 2)]).collect();
    read.extend([
        Act::Writes(MISSED, 1),
        Act::Arrives(MISSED, 0),
        Act::Writes(MISSED + 1, 0),
        Act::Arrives(MISSED + 1, 2),
    ]);
    let last = CROWD - 1;
    let crowd = [Act::Writes(0, last), Act::Arrives(0, 0), Act::Writes(1, 0), Act::Arrives(1, 1)];
    [(crowd.to_vec(), CROWD), (missed, 3), (read, 3)]
}

/// Tries to shorten a counterexample by making its messages arrive in the order sent. Also tries letting just
/// one message arrive early. This helps because buffering an out-of-order message takes an extra event.
fn in_order(
    mut acts: Vec<Act>,
    mut broken: FailedClaim,
    play: impl Fn(&[Act]) -> Result<Played<Act, FailedClaim>, Diagnostic>,
) -> Result<(Vec<Act>, FailedClaim), Diagnostic> {
    let arrivals: Vec<Act> = acts.iter().copied().filter(|act| matches!(act, Act::Arrives(..))).collect();
    for ahead in std::iter::once(None).chain(arrivals.into_iter().map(Some)) {
        let mut ordered: Vec<Act> = acts.iter().copied().filter(|act| Some(*act) != ahead).collect();
        for index in 0..ordered.len() {
            let Act::Arrives(_, node) = ordered[index] else { continue };
            let earliest = (index..ordered.len())
                .filter(|it| matches!(ordered[*it], Act::Arrives(_, to) if to == node))
                .min_by_key(|it| if let Act::Arrives(id, _) = ordered[*it] { id } else { usize::MAX });
            ordered.swap(index, earliest.unwrap_or(index));
        }
        if let Some(Act::Arrives(id, node)) = ahead {
            let written = ordered.iter().position(|act| matches!(act, Act::Writes(it, _) if *it == id));
            ordered.insert(written.map_or(0, |written| written + 1), Act::Arrives(id, node));
        }
        if let Some((done, simpler)) = play(&ordered)?
            && simpler.run.steps.len() < broken.run.steps.len()
        {
            (acts, broken) = (done, simpler);
        }
    }
    smaller(acts, broken, play)
}

/// Returns the possible next actions in the exhaustive search, allowing at most one duplicate arrival per
/// run.
fn next(world: &World<'_>, notes: usize) -> Vec<Act> {
    let begun = world.notes.iter().map(|note| note.author + 1).max().unwrap_or(0);
    let mut acts = Vec::new();
    if world.notes.len() < notes {
        acts.extend(
            (0..world.nodes.len().min(begun + 1)).map(|author| Act::Writes(world.notes.len(), author)),
        );
    }
    acts.extend(world.missing());
    if !world.has_duplicate {
        for (index, note) in world.notes.iter().enumerate() {
            let again = (0..world.nodes.len()).filter(|node| world.nodes[*node].arrived >> index & 1 == 1);
            acts.extend(again.map(|node| Act::Arrives(note.id, node)));
        }
    }
    acts
}

/// Generates a random run with delayed, reordered and duplicated messages. Returns its actions and number of
/// nodes.
fn random_run(seed: u64) -> (Vec<Act>, usize) {
    let mut chance = Chance::new(seed);
    let nodes = 2 + chance.below(NODES - 1);
    // A rule may be correct only for the first few messages.
    let is_long = seed.is_multiple_of(LONG.1);
    let notes = if is_long { LONG.0 } else { 2 + chance.below(7) };
    let (mut acts, mut mail) = (Vec::new(), Vec::new());
    for id in 0..notes {
        // In a long run, one node sends most of the messages, so that its counter grows large.
        let author = if is_long && chance.percent(50) { 0 } else { chance.below(nodes) };
        acts.push(Act::Writes(id, author));
        mail.extend((0..nodes).filter(|node| *node != author).map(|node| Act::Arrives(id, node)));
        for _ in 0..chance.below(nodes + 1).min(mail.len()) {
            let next = mail.swap_remove(chance.below(mail.len()));
            acts.push(next);
            // Simulate a lost acknowledgement, which causes a retransmission.
            if chance.percent(15) {
                mail.push(next);
            }
        }
    }
    while !mail.is_empty() {
        acts.push(mail.swap_remove(chance.below(mail.len())));
    }
    (acts, nodes)
}

/// Replays those of `acts` that are possible, lets all remaining messages arrive, and checks the final state.
fn play(
    program: &Program,
    acts: &[Act],
    nodes: usize,
    seed: Option<u64>,
) -> Result<Played<Act, FailedClaim>, Diagnostic> {
    let mut world = World::new(program, nodes)?;
    let mut acts = acts.to_vec();
    let mut index = 0;
    loop {
        if index == acts.len() {
            acts.extend(world.missing());
            if index == acts.len() {
                break;
            }
        }
        let act = acts[index];
        index += 1;
        if world.is_possible(act)
            && let Some(wrong) = world.act(act)?
        {
            return Ok(Some((world.acts.clone(), world.broken(wrong, seed))));
        }
    }
    Ok(world.check_final_state().map(|wrong| (world.acts.clone(), world.clone().broken(wrong, seed))))
}
