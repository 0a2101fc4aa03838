//! The row of tiles, and the counts of outcomes. Counts never mix orders that began under different switches.

use lightcone_course::scenes::shop::{Ledger, Order, Outcome, PUNCTUAL};
use lightcone_engine::base::TrueTime;
use lightcone_words::say;

use super::labels;

const COUNTED: [Outcome; 5] =
    [Outcome::OnTime, Outcome::Late, Outcome::Unserved, Outcome::NoGoods, Outcome::PaidTwice];

/// An order in the row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tile {
    /// Its number.
    pub number: u32,
    /// Its outcome so far.
    pub outcome: Outcome,
    /// What its transport has cost.
    pub cents: u64,
    /// Whether it began since the last flip, and so is counted.
    pub is_counted: bool,
    /// Whether it says "Why?": the first harmed one in sight since the last flip does.
    pub asks_why: bool,
}

/// The flips between two tiles.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlipLabel {
    /// The slot of the first order after them.
    pub slot: usize,
    /// How many slots lie before the next label.
    pub span: usize,
    /// Such as "+ Retry".
    pub text: String,
}

/// The row of orders.
#[derive(Clone, Debug, PartialEq)]
pub struct Tiles {
    /// From the first slot on.
    pub tiles: Vec<Tile>,
    /// From left to right.
    pub flips: Vec<FlipLabel>,
}

/// A large number below the tiles.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    /// What is counted; `None` for the bill.
    pub outcome: Option<Outcome>,
    /// The number.
    pub value: String,
    /// Whether the number is zero or unknown.
    pub is_zero: bool,
    /// The share before the last flip and now, unless there is nothing to compare.
    pub change: String,
}

pub(super) fn is_harmed(order: &Order) -> bool {
    !matches!(order.outcome, Outcome::Open | Outcome::OnTime)
}

fn begun_by(ledger: &Ledger, at: TrueTime) -> usize {
    ledger.orders().partition_point(|order| order.begun <= at)
}

/// The orders begun since the last flip.
pub(super) fn current(ledger: &Ledger) -> &[Order] {
    let orders = ledger.orders();
    &orders[orders.partition_point(|order| order.flips_before < ledger.flips().len())..]
}

/// The orders of the settings before, without the last one if the flip caught it under way.
fn previous(ledger: &Ledger) -> &[Order] {
    let earlier = &ledger.orders()[..ledger.orders().len() - current(ledger).len()];
    let periods = earlier.chunk_by(|one, next| one.flips_before == next.flips_before);
    let is_caught = |order: &Order| {
        order.outcome == Outcome::Open || order.changed > ledger.flips()[order.flips_before].0
    };
    periods
        .map(|period| &period[..period.len() - usize::from(period.last().is_some_and(is_caught))])
        .rfind(|period| !period.is_empty())
        .unwrap_or_default()
}

/// Says which orders are counted.
pub(super) fn scope(ledger: &Ledger) -> String {
    let (first, time) = (ledger.orders().len() - current(ledger).len() + 1, labels::seconds(PUNCTUAL));
    match overdue(ledger, current(ledger)) {
        0 if ledger.flips().is_empty() => say!("playground.deadline", time),
        0 => say!("playground.scope", first, time),
        count => say!("playground.overdue", first, count),
    }
}

pub(super) fn decided(orders: &[Order]) -> impl DoubleEndedIterator<Item = &Order> {
    orders.iter().filter(|order| order.outcome != Outcome::Open)
}

/// How many of these orders are open, and were already late when the latest order began.
fn overdue(ledger: &Ledger, orders: &[Order]) -> usize {
    let latest = ledger.orders().last().map_or(TrueTime::ZERO, |order| order.begun);
    orders.iter().filter(|order| order.outcome == Outcome::Open && order.begun + PUNCTUAL < latest).count()
}

fn rounded_ratio(sum: u64, count: usize) -> Option<u64> {
    (sum + count as u64 / 2).checked_div(count as u64)
}

/// The mean cost in cents, if there is one.
pub(super) fn bill(orders: &[Order]) -> Option<u64> {
    rounded_ratio(decided(orders).map(|order| order.cents).sum(), decided(orders).count())
        .filter(|&cents| cents > 0)
}

pub(super) fn counts(ledger: &Ledger) -> Vec<Count> {
    let (current, previous) = (current(ledger), previous(ledger));
    let count = |outcome: Outcome| {
        let among = |orders: &[Order]| orders.iter().filter(|order| order.outcome == outcome).count();
        // Orders that are stuck must not raise the share of the punctual ones.
        let share = |orders: &[Order]| {
            rounded_ratio(100 * among(orders) as u64, decided(orders).count() + overdue(ledger, orders))
        };
        let value = among(current);
        let change = match (share(previous), share(current)) {
            (None, _) | (Some(0), None | Some(0)) => String::new(),
            (Some(before), None) => say!("playground.share-before", before),
            (Some(before), Some(now)) => say!("playground.shares", before, now),
        };
        Count { outcome: Some(outcome), value: value.to_string(), is_zero: value == 0, change }
    };
    let mut counts = Vec::from(COUNTED.map(count));
    if ledger.switches().broken[labels::COST] {
        let cents = bill(current);
        counts.push(Count {
            outcome: None,
            value: cents.map_or_else(|| "…".to_owned(), |cents| say!("playground.cents", cents)),
            is_zero: cents.is_none(),
            change: bill(previous).map(|cents| say!("playground.cents-before", cents)).unwrap_or_default(),
        });
    }
    counts
}

pub(super) fn tiles(ledger: &Ledger, slots: usize, opened: Option<u32>) -> Tiles {
    let orders = ledger.orders();
    // The row moves on by several slots at once, so that a tile stays under the finger that aims at it.
    let first = (orders.len() + 1).saturating_sub(slots).next_multiple_of((slots / 3).max(1));
    let first = opened.map_or(first, |number| first.min(number as usize - 1));
    let asks = current(ledger).iter().find(|order| order.number as usize > first && is_harmed(order));
    let tile = |order: &Order| Tile {
        number: order.number,
        outcome: order.outcome,
        cents: order.cents,
        is_counted: order.flips_before == ledger.flips().len(),
        asks_why: opened.is_none() && asks.is_some_and(|asks| asks.number == order.number),
    };
    let mut flips: Vec<FlipLabel> = Vec::new();
    for group in ledger.flips().chunk_by(|one, other| begun_by(ledger, one.0) == begun_by(ledger, other.0)) {
        let Some(slot) = begun_by(ledger, group[0].0).checked_sub(first).filter(|&slot| slot < slots) else {
            continue;
        };
        let text = match group.len() {
            ..=2 => group.iter().map(|(_, flip)| labels::flip(*flip)).collect::<Vec<_>>().join(" "),
            count => say!("playground.flips", count),
        };
        if let Some(last) = flips.last_mut() {
            last.span = slot - last.slot;
        }
        flips.push(FlipLabel { slot, span: slots - slot, text });
    }
    Tiles { tiles: orders.iter().skip(first).take(slots).map(tile).collect(), flips }
}
