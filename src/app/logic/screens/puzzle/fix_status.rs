//! The status shown for an offered fix or patch, which combines the search's verdict with the player's own
//! games.

use lightcone_course::board::MAX_MOVES;
use lightcone_course::puzzle::{FixVerdict, FixVerifier};
use lightcone_words::say;

/// Whether an offered fix holds, or else how it fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FixStatus {
    /// The player's winning moves also break the fix.
    SameOrder,
    /// A different sequence of moves breaks the fix, and the player has yet to find it.
    Open,
    /// The player has found a different sequence of moves that breaks the fix.
    OtherOrder,
    /// No sequence of moves within the search's bounds breaks the fix.
    Holds(Proof),
    /// The search was inconclusive, for the given reason.
    Unproven(String),
    /// The fix fails in a way that the player cannot reproduce, described by the given text.
    Refuted(String),
}

/// The verdict text for a fix that holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The opening sentence of the verdict. If the search added a limit of its own, this sentence says so.
    pub lead: String,
    /// A description of the bounds of the search.
    pub bounds: String,
    /// Whether the search had to add a limit of its own.
    pub is_limited: bool,
}

impl Proof {
    /// Splits the text `verdict` into an opening sentence and a description of the search bounds.
    ///
    /// If `is_limited`, the first sentence of `verdict` names an extra search limit and is used as the
    /// opening. Otherwise the opening is `plain_lead`.
    pub(super) fn of(is_limited: bool, verdict: &str, plain_lead: &str) -> Self {
        let (lead, bounds) = match verdict.find(". ") {
            _ if !is_limited => (plain_lead, verdict),
            Some(end) => verdict.split_at(end + 1),
            None => (verdict, ""),
        };
        Self { lead: lead.to_owned(), bounds: bounds.trim_start().to_owned(), is_limited }
    }

    pub(super) fn of_fix(verifier: &FixVerifier, verdict: &str) -> Self {
        Self::of(verifier.is_limited(), verdict, say!("puzzle.holds"))
    }
}

impl FixStatus {
    pub(super) fn of(verifier: &FixVerifier, verdict: FixVerdict) -> Self {
        match verdict {
            FixVerdict::Holds(bounds) => Self::Holds(Proof::of_fix(verifier, &bounds)),
            // Searches after the first use other checks or inputs than the board, so the player cannot
            // reproduce this.
            FixVerdict::Broken(attack) if verifier.passed() > 0 => {
                let harm = attack.end.failed_assertion().map(|harm| harm.what).unwrap_or_default();
                Self::Refuted([attack.setting, harm].join(" ").trim().to_owned())
            }
            FixVerdict::Broken(attack) if attack.run.length() > MAX_MOVES => {
                Self::Refuted(say!("puzzle.long-run", moves = attack.run.length()))
            }
            FixVerdict::Broken(_) => Self::Open,
            FixVerdict::Missed(why) => Self::Refuted(why),
            FixVerdict::Undecided(why) => Self::Unproven(why),
            FixVerdict::Refused(mistake) => Self::Unproven(mistake.what),
        }
    }
}
