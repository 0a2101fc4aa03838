//! The stored evidence for a challenge: the best passing program with its score, as in
//! `run score=80/91 par=met bytes=52 text=…`.
//!
//! The stored score is used only by the learner's own page. A grader runs the program again.

use lightcone_course::challenge::Score;
use lightcone_course::lesson::{is_within, keeps_header};

use super::evidence::RUN;

const SCORE: &str = "score=";
const BYTES: &str = "bytes=";
const PAR_MET: &str = "par=met";

/// A learner's best passing program for a challenge, with its score.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Best {
    /// The program's source code.
    pub text: String,
    /// The program's score for the number of messages between nodes, multiplied by ten.
    pub tenths: u32,
    /// The program's median latency, in milliseconds.
    pub ms: u32,
    /// The program's score for message size, in bytes. `None` if the result was saved by an older release
    /// that did not record it.
    pub bytes: Option<u32>,
    is_within_par: bool,
}

impl Best {
    /// Parses a lesson step's completion record (evidence). Returns `None` unless it records a passed
    /// programming challenge.
    pub fn read(evidence: &str) -> Option<Self> {
        let mut words = evidence.split_whitespace();
        let (tenths, ms) = words.find_map(|word| word.strip_prefix(SCORE))?.split_once('/')?;
        let (tenths, ms, is_within_par) =
            (tenths.parse().ok()?, ms.parse().ok()?, words.any(|it| it == PAR_MET));
        let bytes = evidence.split_whitespace().find_map(|word| word.strip_prefix(BYTES)?.parse().ok());
        Some(Self {
            text: crate::state::stored::evidence::program(evidence)?,
            tenths,
            ms,
            bytes,
            is_within_par,
        })
    }

    /// Serialises a passing program and its score as a lesson step's completion record. Also notes whether it
    /// meets the target score `par`.
    pub(crate) fn write(text: &str, score: Score, par: Option<Score>) -> String {
        let met =
            par.filter(|par| is_within(score, *par)).map_or_else(String::new, |_| format!(" {PAR_MET}"));
        let bytes = score.bytes.map_or_else(String::new, |bytes| format!(" {BYTES}{bytes}"));
        format!(
            "{RUN} {SCORE}{}/{}{met}{bytes} {}",
            score.tenths,
            score.ms,
            crate::state::stored::evidence::of_text(text)
        )
    }

    /// Returns whether the stored result `evidence` scores better than `other`. Always `false` unless they
    /// hold different programs for the same task.
    ///
    /// A result that meets the target score (par) beats one that does not. Otherwise, the lower product of
    /// latency and messages wins. The client's request counts as one message.
    pub fn beats(evidence: &str, other: &str) -> bool {
        let cost = |it: &Self| (!it.is_within_par, (u128::from(it.tenths) + 10) * u128::from(it.ms));
        Self::read(evidence).zip(Self::read(other)).is_some_and(|(one, other)| {
            one.text != other.text && keeps_header(&one.text, &other.text) && cost(&one) < cost(&other)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn evidence(name: &str, tenths: u32, ms: u32) -> String {
        let score = |tenths, ms| Score { tenths, ms, ..Score::default() };
        Best::write(&format!("// workload: register\n// {name}\n"), score(tenths, ms), Some(score(85, 100)))
    }

    #[test]
    fn score_that_meets_the_target_outranks_scores_that_miss_the_target() {
        let ranked =
            [evidence("a", 60, 70), evidence("b", 85, 100), evidence("c", 0, 101), evidence("d", 86, 20)];
        for (index, one) in ranked.iter().enumerate() {
            for (other_place, other) in ranked.iter().enumerate() {
                assert_eq!(Best::beats(one, other), index < other_place, "{index} against {other_place}");
            }
        }
    }

    #[test]
    fn stored_best_score_is_superseded_if_the_program_is_rerun_or_the_task_changes() {
        assert!(!Best::beats(&evidence("a", 1, 1), &evidence("a", 80, 90)));
        let other_task =
            Best::write("// workload: cas\n", Score { tenths: 99, ms: 999, ..Score::default() }, None);
        assert!(!Best::beats(&evidence("a", 1, 1), &other_task));
        for damaged in ["", "solved", "run score=1/1", "run score=1 text=AA", "run score=-1/1 text=AA"] {
            assert_eq!(Best::read(damaged), None, "{damaged}");
        }
    }
}
