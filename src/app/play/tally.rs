//! The row of tiles, and how the orders in it would have ended without the last flip.

use lightcone_course::scenes::shop::{Flip, Ledger, Order, Outcome, THINK};
use lightcone_engine::base::TrueTime;
use lightcone_words::say;

use super::replay::Comparison;
use super::round::Without;
use super::{Round, find_order, labels, saved};

/// So many of the last flips have a label.
const LABELLED: usize = 2;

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
    /// Whether it is the order in focus, kept in the first slot after the row has moved on.
    pub is_pinned: bool,
    /// Whether the key stopped a retry from charging it again.
    pub is_saved: bool,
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

pub(super) fn is_harmed(order: &Order) -> bool {
    !matches!(order.outcome, Outcome::Open | Outcome::OnTime)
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

pub(super) fn decided(orders: &[Order]) -> impl DoubleEndedIterator<Item = &Order> {
    orders.iter().filter(|order| order.outcome != Outcome::Open)
}

/// If the last flip was a defence's: how the counted tiles that have an outcome end in a replay without that flip.
/// Unless it `tells_same`, only a difference is told.
pub(super) fn replayed(round: &Round, row: &Tiles, tells_same: bool) -> Option<String> {
    let flips = round.ledger().flips();
    let &(_, Flip::Defence(defence, is_on)) = flips.last()? else { return None };
    let these = row.tiles.iter().filter(|tile| tile.is_counted && tile.outcome != Outcome::Open);
    let compared: Vec<Comparison> = these
        .map(|tile| round.compare(tile.number, Without::Flip(flips.len() - 1)))
        .collect::<Option<_>>()?;
    // "These" needs two.
    let all = Some(compared.len()).filter(|&all| all > 1)?;
    let count =
        |outcome, side: usize| compared.iter().filter(|order| order.outcomes[side] == outcome).count();
    let outcomes = [Outcome::PaidTwice, Outcome::NoGoods, Outcome::Unserved, Outcome::Late];
    let [bill, other_bill] = [0, 1].map(|side| compared.iter().map(|order| order.cents[side]).sum::<u64>());
    let result = match outcomes.into_iter().find(|&outcome| count(outcome, 0) != count(outcome, 1)) {
        Some(worst) => {
            let outcome = match worst {
                Outcome::NoGoods => say!("playground.replayed.no-goods"),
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
        None if tells_same => say!("playground.replayed.same", all),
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

/// How many orders stand before a flip's label. A fault's label also goes before an order under way that it has harmed.
fn orders_before(orders: &[Order], at: TrueTime, flip: Flip) -> usize {
    let begun = orders.partition_point(|order| order.begun <= at);
    let is_victim =
        |order: &Order| is_harmed(order) && order.changed > at && !order.switches.broken.contains(&true);
    match flip {
        Flip::Fault(_, true) => orders[..begun].iter().position(is_victim).unwrap_or(begun),
        _ => begun,
    }
}

/// `drawn` is the instant of the world's picture. A tile stays open while that shows its goods on their way.
pub(super) fn tiles(ledger: &Ledger, slots: usize, focus: Option<&Order>, drawn: Option<TrueTime>) -> Tiles {
    let orders = ledger.orders();
    // The row moves on by several slots at once, so that a tile stays under the finger that aims at it.
    let first = (orders.len() + 1).saturating_sub(slots).next_multiple_of((slots / 3).max(1));
    let pinned = focus.filter(|order| order.number as usize <= first);
    let tile = |order: &Order| Tile {
        number: order.number,
        outcome: match order.outcome {
            Outcome::OnTime | Outcome::Late if drawn.is_some_and(|now| now < order.changed + THINK) => {
                Outcome::Open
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
