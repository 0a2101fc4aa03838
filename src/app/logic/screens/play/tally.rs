//! The row of tiles that shows recent orders, and how those orders would have ended without the last switch
//! change.

use lightcone_course::scenes::shop::{Flip, Ledger, Order, OrderStatus, THINK};
use lightcone_engine::base::TrueTime;
use lightcone_words::say;

use super::replay::Comparison;
use super::round::Without;
use super::{Round, find_order, labels, saved};

/// Number of recent switch changes that are labelled in the row of orders.
const LABELLED: usize = 2;

/// A tile that represents one customer order.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tile {
    /// The order's number.
    pub number: u32,
    /// The order's outcome so far.
    pub outcome: OrderStatus,
    /// The order's transport cost, in cents.
    pub cents: u64,
    /// Whether the order began after the last switch change, and so counts in the comparison.
    pub is_counted: bool,
    /// Whether this is the focused order, pinned to the first slot after the row has scrolled past it.
    pub is_pinned: bool,
    /// Whether the idempotency key prevented a retry from charging the order twice.
    pub is_saved: bool,
}

/// A label for the switch changes made between two orders.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FlipLabel {
    /// The label's position in the row of order tiles: the index of the first tile after the labelled
    /// changes.
    pub slot: usize,
    /// The width available to this label, in order tiles. It extends to the next label or the end of the row.
    pub span: usize,
    /// The label's text, such as "+ Retry".
    pub text: String,
}

/// The view-model of the row of recent orders.
#[derive(Clone, Debug, PartialEq)]
pub struct Tiles {
    /// The order tiles, from left to right.
    pub tiles: Vec<Tile>,
    /// The labels of recent switch changes, from left to right.
    pub flips: Vec<FlipLabel>,
}

pub(super) fn is_harmed(order: &Order) -> bool {
    !matches!(order.outcome, OrderStatus::Open | OrderStatus::OnTime)
}

/// Returns the orders that began after the last switch change.
pub(super) fn orders_since_last_flip(ledger: &Ledger) -> &[Order] {
    let orders = ledger.orders();
    &orders[orders.partition_point(|order| order.flips_before < ledger.flips().len())..]
}

/// Compares `order` with a replay that omits the last switch change. Returns `None` if the order predates
/// that change or its outcome is not final.
pub(super) fn compare(round: &Round, order: &Order) -> Option<Comparison> {
    let flips = round.ledger().flips().len();
    let is_final = order.outcome != OrderStatus::Open
        && find_order(round.preview().1, order.number).is_some_and(|later| later.outcome == order.outcome);
    let place = flips.checked_sub(1).filter(|_| is_final && order.flips_before == flips)?;
    round.compare(order.number, Without::Flip(place))
}

pub(super) fn comparisons(round: &Round) -> impl Iterator<Item = Comparison> {
    orders_since_last_flip(round.ledger()).iter().filter_map(|order| compare(round, order))
}

pub(super) fn decided(orders: &[Order]) -> impl DoubleEndedIterator<Item = &Order> {
    orders.iter().filter(|order| order.outcome != OrderStatus::Open)
}

/// Describes how the finished orders in `row` would have ended without the last switch change.
///
/// Returns `None` unless that change toggled a defence. If the change made no difference, this is reported
/// only when `has_same_result` is set.
pub(super) fn replayed(round: &Round, row: &Tiles, has_same_result: bool) -> Option<String> {
    let flips = round.ledger().flips();
    let &(_, Flip::Defence(defence, is_on)) = flips.last()? else { return None };
    let these = row.tiles.iter().filter(|tile| tile.is_counted && tile.outcome != OrderStatus::Open);
    let compared: Vec<Comparison> = these
        .map(|tile| round.compare(tile.number, Without::Flip(flips.len() - 1)))
        .collect::<Option<_>>()?;
    // The sentence says "these", which needs at least two orders.
    let all = Some(compared.len()).filter(|&all| all > 1)?;
    let count =
        |outcome, side: usize| compared.iter().filter(|order| order.outcomes[side] == outcome).count();
    let outcomes = [OrderStatus::PaidTwice, OrderStatus::NoGoods, OrderStatus::Unserved, OrderStatus::Late];
    let [bill, other_bill] = [0, 1].map(|side| compared.iter().map(|order| order.cents[side]).sum::<u64>());
    let result = match outcomes.into_iter().find(|&outcome| count(outcome, 0) != count(outcome, 1)) {
        Some(worst) => {
            let outcome = match worst {
                OrderStatus::NoGoods => say!("playground.replayed.no-goods"),
                _ => labels::outcome(worst),
            };
            match count(worst, 1) {
                0 => say!("playground.replayed.none", all, outcome),
                count => say!("playground.replayed.some", count, all, outcome),
            }
        }
        None if bill != other_bill => {
            say!("playground.replayed.bill", all, cents = (other_bill + all as u64 / 2) / all as u64)
        }
        None if has_same_result => say!("playground.replayed.same", all),
        None => return None,
    };
    let name = labels::defence(defence).0;
    let sentence = match is_on {
        true => say!("playground.replayed.without", name, result),
        false => say!("playground.replayed.with", name, result),
    };
    Some(match compared.iter().any(|order| order.is_luck) {
        true => format!("{sentence} {}", say!("playground.luck")),
        false => sentence,
    })
}

/// Returns where to label a switch change in the row of orders, as the number of orders before the label. If
/// a newly enabled fault harmed an order already in progress, the label goes before that order.
fn orders_before(orders: &[Order], at: TrueTime, flip: Flip) -> usize {
    let begun = orders.partition_point(|order| order.begun <= at);
    let is_victim =
        |order: &Order| is_harmed(order) && order.changed > at && !order.switches.broken.contains(&true);
    match flip {
        Flip::Fault(_, true) => orders[..begun].iter().position(is_victim).unwrap_or(begun),
        _ => begun,
    }
}

/// Builds the row of tiles that shows one customer order per tile. `drawn` is the time shown in the
/// animation, so that no tile shows an outcome before its goods are seen to arrive.
pub(super) fn tiles(ledger: &Ledger, slots: usize, focus: Option<&Order>, drawn: Option<TrueTime>) -> Tiles {
    let orders = ledger.orders();
    // Scroll by several slots at once, so that a tile rarely moves just as it is tapped.
    let first = (orders.len() + 1).saturating_sub(slots).next_multiple_of((slots / 3).max(1));
    let pinned = focus.filter(|order| order.number as usize <= first);
    let tile = |order: &Order| Tile {
        number: order.number,
        outcome: match order.outcome {
            OrderStatus::OnTime | OrderStatus::Late
                if drawn.is_some_and(|now| now < order.changed + THINK) =>
            {
                OrderStatus::Open
            }
            outcome => outcome,
        },
        cents: order.cents,
        is_counted: order.flips_before == ledger.flips().len(),
        is_pinned: order.number as usize <= first,
        is_saved: saved::stopped_charge(ledger, order).is_some(),
    };
    let taken = usize::from(pinned.is_some());
    let mut flips: Vec<FlipLabel> = Vec::new();
    for &(at, flip) in &ledger.flips()[ledger.flips().len().saturating_sub(LABELLED)..] {
        let before = orders_before(orders, at, flip);
        let Some(slot) = before.checked_sub(first).filter(|slot| (taken..slots).contains(slot)) else {
            continue;
        };
        let slot = flips.last().map_or(slot, |last| slot.max(last.slot));
        let text = labels::flip(flip);
        match flips.last_mut() {
            Some(last) if last.slot == slot => last.text += &format!(" {text}"),
            last => {
                last.into_iter().for_each(|last| last.span = slot - last.slot);
                flips.push(FlipLabel { slot, span: slots - slot, text });
            }
        }
    }
    let shown = pinned.into_iter().chain(orders.iter().skip(first + taken));
    Tiles { tiles: shown.take(slots).map(tile).collect(), flips }
}
