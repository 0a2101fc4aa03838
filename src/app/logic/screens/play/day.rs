//! The last dare: a scored day of orders on a faulty network, with a limited number of defences.
//!
//! Links and stored scores refer to this run, so its seed, faults and scoring must not change.

use lightcone_course::scenes::shop::{self, Ledger, Order, OrderStatus, Switches};
use lightcone_words::say;

use super::{Caption, Mood, Round, labels};
use crate::state::titles;

/// Number of customer orders in the scored day.
pub const ORDERS: usize = 20;
/// Maximum number of defences that may be enabled during the scored day.
pub const MAX_DEFENCES: usize = 3;
/// The highest achievable score, verified by a test that plays every combination of defences.
pub const BEST: i32 = 26;

/// Points for an order that is paid but not delivered, or paid twice.
const PENALTY: i32 = -2;
/// The day's random seed, with which the best combination of defences harms no customer.
const SEED: u64 = 7;
/// The enabled faults, indexed like [`shop::FALLACIES`]: loss, latency and the attacker. Countering all of
/// them would take four defences.
const BROKEN: [bool; 8] = [true, true, false, true, false, false, false, false];
/// The prefix of a score in URLs and in storage.
const PREFIX: &str = "day:";

/// The state of the scored day while it is being played.
#[derive(Clone, Copy, Default)]
pub(super) struct Day {
    /// The score to beat, if the visitor came from a friend's link.
    pub(super) to_beat: Option<i32>,
    /// The reason why the last switch change was rejected, if it was.
    pub(super) refusal: Option<&'static str>,
}

/// The scores shown at the end of the scored day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ending {
    /// The score of this run.
    pub score: i32,
    /// The visitor's best score.
    pub record: i32,
    /// The score to beat, if the visitor came from a friend's link.
    pub to_beat: Option<i32>,
}

/// Formats an optional score for a URL or for storage.
pub fn write(score: Option<i32>) -> String {
    score.map_or_else(|| PREFIX.to_owned(), |score| format!("{PREFIX}{score}"))
}

/// Parses `day:SCORE`. Returns `None` if the prefix is missing, and `Some(None)` if the score is missing or
/// impossible.
pub fn read(text: &str) -> Option<Option<i32>> {
    let possible = PENALTY * ORDERS as i32..=BEST;
    Some(text.strip_prefix(PREFIX)?.parse().ok().filter(|score| possible.contains(score)))
}

pub(super) fn round(defences: [bool; 8]) -> Round {
    let spec = shop::round(SEED, Switches { broken: BROKEN, defences, ..Switches::default() });
    Round::new(spec.with_dials(&[("shop.orders", &ORDERS.to_string())]).expect("a dial of the shop"))
}

pub(super) fn score(ledger: &Ledger) -> i32 {
    let points = |order: &Order| match order.outcome {
        OrderStatus::OnTime => 2,
        OrderStatus::Late => 1,
        OrderStatus::Open | OrderStatus::Unserved => 0,
        OrderStatus::NoGoods | OrderStatus::PaidTwice => PENALTY,
    };
    ledger.orders().iter().map(points).sum()
}

impl Day {
    /// Returns the prompt to beat the score from a friend's link. Returns `None` if there is no such score,
    /// or if the visitor's final `score` is already high enough.
    pub(super) fn challenge(self, score: Option<i32>) -> Option<String> {
        Some(match self.to_beat.filter(|&friend| score < Some(BEST.min(friend + 1)))? {
            BEST => say!("playground.day.match", friend = BEST),
            friend => say!("playground.day.beat", friend),
        })
    }

    /// Returns the caption for a rejected switch change, or for the start or end of the day.
    pub(super) fn caption(self, round: &Round) -> Option<Caption> {
        let (text, mood) = match self.refusal {
            Some(refusal) => (refusal.to_owned(), Mood::Warning),
            None if round.ledger().orders().is_empty() => {
                let faults = (0..BROKEN.len()).filter(|&fault| BROKEN[fault]).map(labels::fault);
                let faults = titles::listed(&Vec::from_iter(faults));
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
        let worst = outcomes.clone().max().unwrap_or(OrderStatus::Open);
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
