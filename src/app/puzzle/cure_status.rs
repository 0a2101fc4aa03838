//! What the player is told of a listed cure or a patch. It combines the referee's verdict with the player's own runs.

use lightcone_course::board::MAX_MOVES;
use lightcone_course::puzzle::{CureVerdict, Referee};
use lightcone_words::say;

/// Whether a listed cure holds, and else which run breaks it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CureStatus {
    /// The winning order breaks it too.
    SameOrder,
    /// Another order breaks it, which the player has yet to find.
    Open,
    /// The player has found one.
    OtherOrder,
    /// No order breaks it.
    Holds(Proof),
    /// The search proves nothing, for this reason.
    Unproven(String),
    /// It fails in a way that the player cannot play, as this sentence says.
    Refuted(String),
}

/// The verdict on a cure that holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// Its first sentence, which names any limit that the search has set itself.
    pub lead: String,
    /// What was searched.
    pub bounds: String,
}

impl Proof {
    /// From a verdict's sentences. If it `is_limited`, their first names the limit.
    pub(super) fn of(is_limited: bool, verdict: &str, plain_lead: &str) -> Self {
        let (lead, bounds) = match verdict.find(". ") {
            _ if !is_limited => (plain_lead, verdict),
            Some(end) => verdict.split_at(end + 1),
            None => (verdict, ""),
        };
        Self { lead: lead.to_owned(), bounds: bounds.trim_start().to_owned() }
    }

    pub(super) fn of_cure(referee: &Referee, verdict: &str) -> Self {
        Self::of(referee.own_limit().is_some(), verdict, say!("puzzle.holds"))
    }
}

impl CureStatus {
    pub(super) fn of(referee: &Referee, verdict: CureVerdict) -> Self {
        match verdict {
            CureVerdict::Holds(bounds) => Self::Holds(Proof::of_cure(referee, &bounds)),
            // A later search has other checks or inputs than the board.
            CureVerdict::Broken(attack) if referee.passed() > 0 => {
                let harm = attack.end.harm().map(|harm| harm.what).unwrap_or_default();
                Self::Refuted([attack.setting, harm].join(" ").trim().to_owned())
            }
            CureVerdict::Broken(attack) if attack.run.length() > MAX_MOVES => {
                Self::Refuted(say!("puzzle.long-run", moves = attack.run.length()))
            }
            CureVerdict::Broken(_) => Self::Open,
            CureVerdict::Missed(why) => Self::Refuted(why),
            CureVerdict::Undecided(why) => Self::Unproven(why),
            CureVerdict::Refused(mistake) => Self::Unproven(mistake.what),
        }
    }
}
