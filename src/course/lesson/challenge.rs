//! A challenge as a goal of a lesson: its first text, its seed and its par. `crate::challenge` judges the texts.

use super::quantity::{length_of, scaled};
use super::{Fact, Moment};
use crate::challenge::{Score, Workload};
use crate::scenes::{RunSpec, sandbox};

/// What a step with a `challenge` block asks for.
#[derive(Clone, Debug)]
pub struct Challenge {
    /// The first run of the first text. Its seed is that of every submission.
    pub given: RunSpec,
    /// The workload that the first text names.
    pub workload: &'static Workload,
    /// The score to beat. It decides nothing.
    pub par: Option<Score>,
}

impl Challenge {
    /// The run by which a text is submitted; `None` if its header is not that of the first text.
    pub fn run_of(&self, text: &str) -> Option<RunSpec> {
        self.given.clone().with_program(text).ok().filter(|_| keeps_header(self.first_text(), text))
    }

    /// The text with which a learner begins.
    pub fn first_text(&self) -> &str {
        self.given.program().unwrap_or_default()
    }

    /// Whether its header chooses the faults, in place of all that the workload has.
    pub fn names_faults(&self) -> bool {
        sandbox::header(self.first_text()).is_some_and(|lines| lines.iter().any(|(key, _)| key == "faults"))
    }
}

impl Moment {
    /// The step's challenge, if it has one.
    #[doc(hidden)]
    pub fn challenge(&self) -> Option<&Challenge> {
        self.shows.iter().find_map(|fact| match fact {
            Fact::Challenge(challenge) => Some(&**challenge),
            _ => None,
        })
    }
}

/// Whether two texts set up their runs alike. Another workload, or fewer faults, would make a challenge easier.
pub fn keeps_header(given: &str, text: &str) -> bool {
    sandbox::header(given) == sandbox::header(text)
}

/// Whether no figure of a score is above par.
pub fn is_within(score: Score, par: Score) -> bool {
    score.tenths <= par.tenths
        && score.ms <= par.ms
        && score.bytes.zip(par.bytes).is_none_or(|(own, par)| own <= par)
}

/// The messages of a score, as in `8.5`.
pub fn messages_of(score: Score) -> String {
    format!("{}.{}", score.tenths / 10, score.tenths % 10)
}

/// Reads `8.5 messages, 100 ms`, which `, 60 bytes` may follow.
pub(super) fn par(workload: &Workload, text: &str) -> Option<Score> {
    let (messages, time) = text.split_once(',')?;
    let (time, bytes) = match time.split_once(',') {
        Some((time, size)) => {
            (time, Some(size.trim().trim_end_matches('s').strip_suffix("byte")?.trim().parse().ok()?))
        }
        None => (time, None),
    };
    let (number, unit) = messages.trim().split_once(char::is_whitespace)?;
    let tenths = u32::try_from(scaled(number, 10)?).ok().filter(|_| unit.trim().starts_with("message"))?;
    let nanos = length_of(time.trim())?.0;
    let ms = u32::try_from(nanos / 1_000_000).ok().filter(|_| nanos % 1_000_000 == 0)?;
    Some(Score { tenths, ms, bytes, is_per_change: workload.is_per_change() })
}
