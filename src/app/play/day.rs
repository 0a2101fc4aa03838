//! The last dare: a fixed day on a bad network, with few defences.
//!
//! Links and stored scores refer to this day, so its seed, faults and scoring must stay.

use lightcone_course::scenes::shop::{self, Ledger, Order, Outcome, Switches};
use lightcone_words::say;

use super::{Caption, Mood, Round, labels};

/// How many orders the day has.
pub const ORDERS: usize = 20;
/// How many defences may be on.
pub const MAX_DEFENCES: usize = 3;
/// The best score of all choices. A test plays each.
pub const BEST: i32 = 26;

/// The points for an order that is paid for nothing, or twice.
const HARM: i32 = -2;
/// On this day the best choice harms nobody.
const SEED: u64 = 7;
/// Loss, latency and the attacker, by [`shop::FALLACIES`]. Together they call for four defences.
const BROKEN: [bool; 8] = [true, true, false, true, false, false, false, false];
/// What stands before a score, in an address and in storage.
const PREFIX: &str = "day:";

/// The day in progress.
#[derive(Clone, Copy, Default)]
pub(super) struct Day {
    /// The score in the link that led here.
    pub(super) to_beat: Option<i32>,
    /// Why the last flip was not made.
    pub(super) refusal: Option<&'static str>,
}

/// The scores at the end of the day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    /// Of this run.
    pub score: i32,
    /// The visitor's best.
    pub record: i32,
    /// That in the link that led here.
    pub to_beat: Option<i32>,
}

/// A score as an address and the storage hold it.
pub fn write(score: Option<i32>) -> String {
    score.map_or_else(|| PREFIX.to_owned(), |score| format!("{PREFIX}{score}"))
}

/// `None` unless the text names the day; then its score, if it has a possible one.
pub fn read(text: &str) -> Option<Option<i32>> {
    let possible = HARM * ORDERS as i32..=BEST;
    Some(text.strip_prefix(PREFIX)?.parse().ok().filter(|score| possible.contains(score)))
}

pub(super) fn round(defences: [bool; 8]) -> Round {
    let spec = shop::round(SEED, Switches { broken: BROKEN, defences, ..Switches::default() });
    Round::new(spec.with_dials(&[("shop.orders", &ORDERS.to_string())]).expect("a dial of the shop"))
}

pub(super) fn score(ledger: &Ledger) -> i32 {
    let points = |order: &Order| match order.outcome {
        Outcome::OnTime => 2,
        Outcome::Late => 1,
        Outcome::Open | Outcome::Unserved => 0,
        Outcome::NoGoods | Outcome::PaidTwice => HARM,
    };
    ledger.orders().iter().map(points).sum()
}

impl Day {
    /// The dare, if a link has brought a score that the `score` at the day's end has not met.
    pub(super) fn challenge(self, score: Option<i32>) -> Option<String> {
        Some(match self.to_beat.filter(|&friend| score < Some(BEST.min(friend + 1)))? {
            BEST => say!("playground.day.match", friend = BEST),
            friend => say!("playground.day.beat", friend),
        })
    }

    /// The sentence at a refusal, before the first order and after the last.
    pub(super) fn caption(self, round: &Round) -> Option<Caption> {
        let (text, mood) = match self.refusal {
            Some(refusal) => (refusal.to_owned(), Mood::Warning),
            None if round.ledger().orders().is_empty() => {
                let faults = (0..BROKEN.len()).filter(|&fault| BROKEN[fault]).map(labels::fault);
                let faults = Vec::from_iter(faults).join(", ");
                let friend = self.to_beat.map(|friend| say!("playground.day.friends", friend));
                let sentences =
                    friend.into_iter().chain([say!("playground.day.begins", orders = ORDERS, faults)]);
                (Vec::from_iter(sentences).join(" "), Mood::Neutral)
            }
            None if !round.is_over() => return None,
            None => self.verdict(round.ledger()),
        };
        Some(Caption { text, mood, ..Caption::default() })
    }

    fn verdict(self, ledger: &Ledger) -> (String, Mood) {
        let (score, outcomes) = (score(ledger), ledger.orders().iter().map(|order| order.outcome));
        let worst = outcomes.clone().max().unwrap_or(Outcome::Open);
        let count = outcomes.filter(|&outcome| outcome == worst).count();
        let (own, mood) = match score {
            BEST => (say!("playground.day.won", count), Mood::Good),
            _ => (say!("playground.day.over", count, outcome = labels::outcome(worst)), Mood::Neutral),
        };
        let (duel, mood) = match self.to_beat {
            None => return (own, mood),
            Some(friend) if score > friend => (say!("playground.day.beaten", friend), Mood::Good),
            Some(friend) if score == friend => (say!("playground.day.tied", friend), mood),
            Some(friend) => (say!("playground.day.not-beaten", friend), mood),
        };
        (format!("{duel} {own}"), mood)
    }
}
