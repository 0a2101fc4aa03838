//! Shrinks failing runs, and picks the smallest of several counterexamples.

use std::ops::Range;

use lightcone_interpreter::{Diagnostic, DiagnosticKind, Program};

use crate::{FailedClaim, STEPS};

/// Number of further seeds tried after the first failure, in search of a smaller counterexample.
const FURTHER: usize = 60;

/// The result of replaying actions: `None` if they pass, or the actions up to the failure together with that
/// failure.
pub(crate) type Played<A, B> = Option<(Vec<A>, B)>;

/// Shrinks a failing sequence by removing chunks of actions, from half the sequence down to single actions,
/// until no more can be removed.
///
/// `play` must skip actions that have become impossible, such as the delivery of a removed message.
pub(crate) fn smaller<A: Clone, B>(
    acts: Vec<A>,
    found: B,
    play: impl Fn(&[A]) -> Result<Played<A, B>, Diagnostic>,
) -> Result<(Vec<A>, B), Diagnostic> {
    let (mut acts, mut found) = (acts, found);
    let mut part = (acts.len() / 2).max(1);
    loop {
        let before = acts.len();
        let mut end = acts.len();
        while end > 0 {
            let start = end.saturating_sub(part);
            let mut fewer = acts.clone();
            fewer.drain(start..end);
            if let Some((done, what)) = play(&fewer)?
                && done.len() < acts.len()
            {
                (acts, found) = (done, what);
            }
            end = start.min(acts.len());
        }
        if part > 1 {
            part /= 2;
        } else if acts.len() == before {
            return Ok((acts, found));
        }
    }
}

/// The result of a random search for a counterexample. `Ok` means that one was found, and holds the smallest,
/// with the caller's extra data. `Err` means that none was found, and holds the number of passing runs.
pub(crate) type RandomTestResult<T> = Result<(FailedClaim, T), u64>;

/// Executes one random run per seed and returns the smallest counterexample. After the first failure, only a
/// limited number of further seeds are tried. Slow programs also get fewer seeds.
///
/// `draw` executes the run for one seed. If the run fails, it returns the counterexample with any extra data.
pub(crate) fn smallest<T>(
    program: &Program,
    seeds: Range<u64>,
    mut draw: impl FnMut(u64) -> Result<Option<(FailedClaim, T)>, Diagnostic>,
) -> Result<RandomTestResult<T>, Diagnostic> {
    let size = |it: &FailedClaim| (it.run.steps.len(), it.run.nodes.len());
    let mut found: Option<(FailedClaim, T)> = None;
    let mut more = usize::MAX;
    let mut kept = 0;
    let max = program.spent() + STEPS;
    for seed in seeds {
        if more == 0 || program.spent() > max {
            break;
        }
        more -= 1;
        match draw(seed) {
            Ok(Some(drawn)) => {
                if found.as_ref().is_none_or(|(found, _)| size(&drawn.0) < size(found)) {
                    found = Some(drawn);
                }
                more = more.min(FURTHER);
            }
            Ok(None) => kept += 1,
            // The program may be correct, but it exceeds the interpreter's call depth.
            Err(fault) if fault.when == DiagnosticKind::Deep => {}
            Err(fault) => return Err(fault),
        }
    }
    Ok(found.ok_or(kept))
}
