//! Compares the handler calls of one step in the two stacked runs: their tests, their statements and the state after them.

use lightcone_course::protocols::rules::{Outcome, TracedLine};
use lightcone_engine::base::EventId;
use lightcone_engine::sim::HandlerRecord;
use lightcone_words::say;

use crate::logic::lab::rules::Replay;

/// A handler call in one of the two runs.
pub(super) struct Call<'a> {
    replay: &'a Replay,
    index: usize,
    record: &'a HandlerRecord,
    /// The word that refers to the run in a sentence.
    run: &'static str,
}

impl<'a> Call<'a> {
    /// Returns the call that `event` belongs to, if it has one and its node follows the rules.
    pub(super) fn of(replay: &'a Replay, event: EventId, run: &'static str) -> Option<Self> {
        let index = replay.call_of(event)?;
        let record = &replay.calls[index];
        replay.rules.role(replay.trace.name(record.node)).map(|_| Self { replay, index, record, run })
    }

    /// Returns the lines that the rule panel shows.
    fn lines(&self) -> Option<Vec<TracedLine>> {
        Some(self.replay.explain_call(self.index)?.lines)
    }
}

/// Says how the pinned run's call differs from the current run's, if it does.
pub(super) fn contrast(calls: &[Call<'_>; 2]) -> Option<String> {
    // The lines of two texts need not correspond.
    let is_edited = calls[0].replay.run.algorithm_text() != calls[1].replay.run.algorithm_text();
    if is_edited { contrast_state(calls) } else { contrast_lines(calls).or_else(|| contrast_state(calls)) }
}

/// Describes the first line of pseudocode at which the calls differ, if any. A handler also records values that its
/// path never tests, and these do not count.
fn contrast_lines(calls: &[Call<'_>; 2]) -> Option<String> {
    // Calls with equal records took the same path, and no struck rule would have changed it.
    let [one, other] = calls.each_ref().map(|it| it.record.rules.iter().map(|rule| (&rule.id, &rule.values)));
    if !calls[0].record.rules.is_empty() && one.eq(other) {
        return None;
    }
    let (pinned, current) = (calls[0].lines()?, calls[1].lines()?);
    let (above, below) = (&pinned.first()?.line, &current.first()?.line);
    if above.text != below.text {
        return Some(say!("pin.other-statement", above = above.head, below = below.head));
    }
    let runs = calls.each_ref().map(|it| it.run);
    for (one, other) in pinned.iter().zip(&current) {
        if let Some(how) = contrast_tests([one, other], runs) {
            return Some(how);
        }
        if let Some(how) = contrast_statements([one, other], runs) {
            // The effect of a statement is easier to read, but that of a `save` shows only after a crash.
            return contrast_state(calls).or(Some(how));
        }
    }
    None
}

/// Compares the outcomes of one line. A strike can change the words of its test, so each run is quoted from its own.
fn contrast_tests(lines: [&TracedLine; 2], runs: [&str; 2]) -> Option<String> {
    let tests = lines.map(|it| it.line.test.as_deref().unwrap_or_default());
    let (passed, failed) = match lines.map(|it| it.outcome) {
        [Outcome::Taken, Outcome::Failed] => (0, 1),
        [Outcome::Failed, Outcome::Taken] => (1, 0),
        [one, other] if one != other => return Some(say!("pin.other-rule").to_owned()),
        _ => {
            let (test, above, below) = (tests[0], lines[0].test.as_ref()?, lines[1].test.as_ref()?);
            return (test == tests[1] && above != below)
                .then(|| say!("pin.other-findings", test, above, below));
        }
    };
    let (test, run, other) = (tests[passed], runs[passed], runs[failed]);
    Some(if lines[failed].line.is_never_taken {
        say!("pin.omitted-test", test, run, other)
    } else if test == tests[failed] {
        say!("pin.other-result", test, run)
    } else {
        say!("pin.other-test", test, run, rival = tests[failed], other)
    })
}

/// Compares the statements of a line that has the same outcome in both runs, if it ran.
fn contrast_statements(lines: [&TracedLine; 2], runs: [&str; 2]) -> Option<String> {
    let statements = |run: usize| lines[run].line.action.split("; ");
    let own = |run: usize| {
        statements(run).find(|it| !it.is_empty() && statements(1 - run).all(|other| other != *it))
    };
    match (own(0), own(1)) {
        _ if lines[0].outcome != Outcome::Taken => None,
        (Some(above), Some(below)) => Some(say!("pin.other-statement", above, below)),
        (Some(statement), None) => Some(say!("pin.only-statement", statement, run = runs[0])),
        (None, Some(statement)) => Some(say!("pin.only-statement", statement, run = runs[1])),
        (None, None) => None,
    }
}

/// Names the first of the role's variables whose values differ after the calls, if any.
fn contrast_state(calls: &[Call<'_>; 2]) -> Option<String> {
    // A crash discards what an unfinished handler has computed.
    if calls[0].record.memory == calls[1].record.memory || calls.iter().any(|it| it.record.is_cut_short) {
        return None;
    }
    let [pinned, current] = calls.each_ref().map(|it| it.replay.rules.state_after(it.replay, it.index));
    pinned.iter().find_map(|(name, above)| {
        let (_, below) = current.iter().find(|it| it.0 == *name)?;
        (above != below).then(|| say!("pin.other-state", name, above, below))
    })
}
