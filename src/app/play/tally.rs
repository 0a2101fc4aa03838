//! The row of tiles, and the counts of outcomes. Counts never mix orders that began under different switches, and are
//! compared only with the same orders in a replay without the last flip.

use lightcone_course::scenes::shop::{Flip, Ledger, Order, Outcome, PUNCTUAL};
use lightcone_engine::base::TrueTime;
use lightcone_words::say;

use super::replay::Comparison;
use super::round::Without;
use super::{Round, find_order, labels};

/// For so many orders after a flip, one that it caught under way is mentioned.
const MENTIONED_FOR: usize = 6;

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
    /// The share without the last flip and with it, unless there is nothing to compare.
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

/// A counted order beside its replay without the last flip, once its outcome is final.
pub(super) fn compare(round: &Round, order: &Order) -> Option<Comparison> {
    let flips = round.ledger().flips().len();
    let is_final = order.outcome != Outcome::Open
        && find_order(round.preview().1, order.number).is_some_and(|later| later.outcome == order.outcome);
    let place = flips.checked_sub(1).filter(|_| is_final && order.flips_before == flips)?;
    round.compare(order.number, Without::Flip(place))
}

pub(super) fn comparisons(round: &Round) -> impl Iterator<Item = Comparison> {
    current(round.ledger()).iter().filter_map(|order| compare(round, order))
}

/// Says which orders are counted, and what they are compared with.
pub(super) fn scope(round: &Round) -> String {
    let (ledger, time) = (round.ledger(), labels::seconds(PUNCTUAL));
    let Some(&(at, flip)) = ledger.flips().last() else {
        return match overdue(ledger).count() {
            0 => say!("playground.deadline", time),
            count => say!("playground.overdue", first = 1, count),
        };
    };
    let (earlier, counted) = ledger.orders().split_at(ledger.orders().len() - current(ledger).len());
    let (first, count) = (earlier.len() + 1, overdue(ledger).count());
    if let Flip::Defence(defence, is_on) = flip {
        let name = labels::defence(defence).0;
        let legend = if is_on {
            say!("playground.replayed-without", name)
        } else {
            say!("playground.replayed-with", name)
        };
        let remark = match count {
            _ if comparisons(round).any(|order| order.is_luck) => say!("playground.luck").to_owned(),
            0 => say!("playground.late-is", time),
            _ => say!("playground.still-overdue", count),
        };
        return format!("{legend} {remark}");
    }
    let caught = earlier.iter().rfind(|order| is_harmed(order) && order.changed > at);
    match caught.filter(|_| counted.len() <= MENTIONED_FOR) {
        Some(order) => say!("playground.caught", number = order.number),
        None if count == 0 => say!("playground.scope", first, time),
        None => say!("playground.overdue", first, count),
    }
}

pub(super) fn decided(orders: &[Order]) -> impl DoubleEndedIterator<Item = &Order> {
    orders.iter().filter(|order| order.outcome != Outcome::Open)
}

/// The counted orders that are open, and were already late when the latest order began.
fn overdue(ledger: &Ledger) -> impl Iterator<Item = &Order> {
    let latest = ledger.orders().last().map_or(TrueTime::ZERO, |order| order.begun);
    current(ledger)
        .iter()
        .filter(move |order| order.outcome == Outcome::Open && order.begun + PUNCTUAL < latest)
}

fn rounded_ratio(sum: u64, count: usize) -> Option<u64> {
    (sum + count as u64 / 2).checked_div(count as u64)
}

/// The mean cost in cents, if there is one.
pub(super) fn bill(orders: &[Order]) -> Option<u64> {
    rounded_ratio(decided(orders).map(|order| order.cents).sum(), decided(orders).count())
        .filter(|&cents| cents > 0)
}

pub(super) fn counts(round: &Round) -> Vec<Count> {
    let (ledger, compared) = (round.ledger(), comparisons(round).collect::<Vec<_>>());
    let current = current(ledger);
    // Of a stuck order it is known only that it is not punctual. So it counts in that share alone.
    let stuck: Vec<Comparison> = overdue(ledger)
        .filter_map(|order| round.compare(order.number, Without::Flip(ledger.flips().len().checked_sub(1)?)))
        .collect();
    let count = |outcome: Outcome| {
        let share = |side: usize| {
            let stuck = if outcome == Outcome::OnTime { &stuck[..] } else { &[] };
            let among = compared.iter().chain(stuck).filter(|order| order.outcomes[side] == outcome).count();
            rounded_ratio(100 * among as u64, compared.len() + stuck.len()).unwrap_or(0)
        };
        let change = match (share(1), share(0)) {
            (0, 0) => String::new(),
            (before, now) => say!("playground.shares", before, now),
        };
        let value = current.iter().filter(|order| order.outcome == outcome).count();
        Count { outcome: Some(outcome), value: value.to_string(), is_zero: value == 0, change }
    };
    let mut counts = Vec::from(COUNTED.map(count));
    if ledger.switches().broken[labels::COST] {
        let [now, before] = [0, 1]
            .map(|side| rounded_ratio(compared.iter().map(|order| order.cents[side]).sum(), compared.len()));
        let cents = now.or_else(|| bill(current));
        counts.push(Count {
            outcome: None,
            value: cents.map_or_else(|| "…".to_owned(), |cents| say!("playground.cents", cents)),
            is_zero: cents.is_none(),
            change: before
                .zip(now)
                .map(|(before, now)| say!("playground.bills", before, now))
                .unwrap_or_default(),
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
