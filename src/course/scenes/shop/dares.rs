//! The dares: goals without points, judged on the ledger.

use lightcone_words::translated;

use super::ledger::Ledger;
use super::order::{Attack, Kind, Loss, MarkKind, Order, Outcome};
use super::switches::{FALLACIES, Flip};

/// What an order costs without defences, in cents.
const FULL_BILL: u64 = 48;
/// So many downloads for one order are a storm, and so many calm orders in a row its end.
const STORM_COPIES: usize = 3;
const CALM_ORDERS: usize = 3;

/// Something to try.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Dare {
    /// An order is paid and not delivered.
    PayForNothing,
    /// An order is paid twice, with no attack and no loss.
    PayTwice,
    /// Ten orders in a row are served despite loss, with a repeated charge stopped.
    SurviveLoss,
    /// Retries jam the narrow link, and then orders get through at their first try.
    EndStorm,
    /// Five orders in a row are served, with a replay and a forgery stopped.
    BeatAttacker,
    /// Three orders in a row are served at half the cost.
    HalveBill,
    /// Ten orders in a row are served under all eight faults.
    SurviveAll,
}

impl Dare {
    /// All of them, the easiest first.
    pub const ALL: [Self; 7] = [
        Self::PayForNothing,
        Self::PayTwice,
        Self::SurviveLoss,
        Self::EndStorm,
        Self::BeatAttacker,
        Self::HalveBill,
        Self::SurviveAll,
    ];

    /// Its name in storage.
    pub const fn id(self) -> &'static str {
        match self {
            Self::PayForNothing => "pay-for-nothing",
            Self::PayTwice => "pay-twice",
            Self::SurviveLoss => "survive-loss",
            Self::EndStorm => "end-storm",
            Self::BeatAttacker => "beat-attacker",
            Self::HalveBill => "halve-bill",
            Self::SurviveAll => "survive-all",
        }
    }

    /// What it asks.
    pub fn text(self) -> String {
        let text = match self {
            Self::PayForNothing => translated!("shop.dare.pay-for-nothing"),
            Self::PayTwice => translated!("shop.dare.pay-twice"),
            Self::SurviveLoss => translated!("shop.dare.survive-loss"),
            Self::EndStorm => translated!("shop.dare.end-storm"),
            Self::BeatAttacker => translated!("shop.dare.beat-attacker"),
            Self::HalveBill => translated!("shop.dare.halve-bill"),
            Self::SurviveAll => translated!("shop.dare.survive-all"),
        };
        text.to_owned()
    }

    /// A nudge towards its solution.
    pub fn hint(self) -> String {
        let hint = match self {
            Self::PayForNothing => translated!("shop.dare.pay-for-nothing.hint"),
            Self::PayTwice => translated!("shop.dare.pay-twice.hint"),
            Self::SurviveLoss => translated!("shop.dare.survive-loss.hint"),
            Self::EndStorm => translated!("shop.dare.end-storm.hint"),
            Self::BeatAttacker => translated!("shop.dare.beat-attacker.hint"),
            Self::HalveBill => translated!("shop.dare.halve-bill.hint"),
            Self::SurviveAll => translated!("shop.dare.survive-all.hint"),
        };
        hint.to_owned()
    }

    /// How many steps are done, and how many there are. They are equal once it is met, and stay so.
    pub fn progress(self, ledger: &Ledger) -> (u32, u32) {
        let orders = ledger.orders();
        let under = |order: &Order, fault: &str| ran_under(ledger, order, fault);
        let stopped = |row: &[Order], kind, attack| {
            let marks = row.iter().flat_map(|order| &order.marks).filter(|mark| mark.kind == kind);
            marks.filter_map(|mark| ledger.parcel(mark.about?)).any(|parcel| parcel.attack == attack)
        };
        let (done, all) = match self {
            Self::PayForNothing | Self::PayTwice => {
                (usize::from(orders.iter().any(|order| self.is_met_by(ledger, order))), 1)
            }
            Self::SurviveLoss => streak(orders, 10, &|order| under(order, "reliable"), &|row| {
                stopped(row, MarkKind::SeenBefore, None)
            }),
            Self::EndStorm => storm(ledger),
            Self::BeatAttacker => streak(orders, 5, &|order| under(order, "secure"), &|row| {
                stopped(row, MarkKind::SeenBefore, Some(Attack::Replay))
                    && stopped(row, MarkKind::BadSignature, Some(Attack::Forgery))
            }),
            Self::HalveBill => streak(
                orders,
                3,
                &|order| under(order, "transport-cost") && order.cents <= FULL_BILL / 2,
                &|_| true,
            ),
            Self::SurviveAll => {
                streak(orders, 10, &|order| FALLACIES.iter().all(|fault| under(order, fault)), &|_| true)
            }
        };
        (done as u32, all as u32)
    }

    /// Whether this one order meets it.
    #[doc(hidden)]
    pub fn is_met_by(self, ledger: &Ledger, order: &Order) -> bool {
        let is_undisturbed =
            || ledger.parcels(order).all(|(_, parcel)| parcel.loss.is_none() && parcel.attack.is_none());
        order.is_settled
            && match self {
                Self::PayForNothing => order.charges > 0 && order.took.is_none(),
                Self::PayTwice => order.charges > 1 && is_undisturbed(),
                _ => false,
            }
    }

    /// Whether the run has met it.
    pub fn is_met(self, ledger: &Ledger) -> bool {
        let (done, all) = self.progress(ledger);
        done == all
    }
}

fn heals(flip: Flip, fault: &str) -> bool {
    matches!(flip, Flip::Fault(index, false) if FALLACIES[index] == fault)
}

/// Whether a fault was in force from an order's beginning to its outcome.
fn ran_under(ledger: &Ledger, order: &Order, fault: &str) -> bool {
    let mut meanwhile = ledger.flips()[order.flips_before..].iter().take_while(|(at, _)| *at < order.changed);
    order.switches.is_broken(fault) && !meanwhile.any(|(_, flip)| heals(*flip, fault))
}

/// Progress towards `goal` orders in a row that count, are served and paid once, and together are proof against luck.
fn streak(
    orders: &[Order],
    goal: usize,
    counts: &dyn Fn(&Order) -> bool,
    is_proof: &dyn Fn(&[Order]) -> bool,
) -> (usize, usize) {
    let fails = |order: &Order| {
        !matches!(order.outcome, Outcome::Open | Outcome::OnTime | Outcome::Late) || !counts(order)
    };
    let mut done = 0;
    for unbroken in orders.split(fails) {
        if unbroken.split(|order| !order.is_settled).any(|row| row.len() >= goal && is_proof(row)) {
            return (goal, goal);
        }
        done = unbroken.iter().filter(|order| order.is_settled).count();
    }
    (done.min(goal - 1), goal)
}

/// One step for a storm, and one for each calm order after it. Widening the link in between starts it anew.
fn storm(ledger: &Ledger) -> (usize, usize) {
    let is_stormy = |order: &Order| {
        // A copy in place of one that the network lost is not surplus.
        let downloads = ledger.parcels(order).filter(|(_, parcel)| {
            parcel.kind == Kind::Goods && matches!(parcel.loss, None | Some(Loss::QueueFull))
        });
        order.switches.is_broken("bandwidth")
            && order.outcome != Outcome::OnTime
            && downloads.count() >= STORM_COPIES
    };
    let is_calm = |order: &Order| {
        ran_under(ledger, order, "bandwidth")
            && (order.outcome == Outcome::OnTime || ledger.parcels(order).all(|(_, parcel)| !parcel.is_retry))
    };
    let stays_narrow = |one: &Order, next: &Order| {
        !ledger.flips()[one.flips_before..next.flips_before].iter().any(|(_, flip)| heals(*flip, "bandwidth"))
    };
    let mut done = 0;
    for orders in ledger.orders().chunk_by(stays_narrow) {
        let began = orders.iter().position(is_stormy);
        done = began.map_or(0, |first| 1 + streak(&orders[first..], CALM_ORDERS, &is_calm, &|_| true).0);
        if done > CALM_ORDERS {
            break;
        }
    }
    (done, CALM_ORDERS + 1)
}
