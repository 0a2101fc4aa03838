//! Detects orders saved by the idempotency key: the customer retried after the bank had charged her, received
//! the goods, and paid only once.

use lightcone_course::scenes::shop::{Defence, Flip, Kind, Ledger, Loss, MarkKind, Order, OrderStatus};
use lightcone_engine::base::MessageId;
use lightcone_words::say;

/// The reason why the customer retried an order that had already been charged.
#[derive(Clone, Copy)]
pub(super) enum Cause {
    Lost(Kind),
    Dropped(Kind),
    Timeout,
}

/// Returns the first duplicate charge that the idempotency key blocked, if the order was served and paid
/// once. An attacker's replays do not count.
pub(super) fn stopped_charge(ledger: &Ledger, order: &Order) -> Option<MessageId> {
    let stopped = order.marks.iter().filter(|mark| mark.kind == MarkKind::SeenBefore);
    stopped
        .filter_map(|mark| mark.about)
        .find(|&id| ledger.parcel(id).is_some_and(|parcel| parcel.attack.is_none()))
        .filter(|_| matches!(order.outcome, OrderStatus::OnTime | OrderStatus::Late))
}

/// Returns why the customer retried `order`, or `None` if the caption should not credit the idempotency key
/// with preventing a double charge.
///
/// A timeout counts as a cause only if the most recent switch change enabled the key, because a slow network
/// has its own fix.
pub(super) fn cause(ledger: &Ledger, order: &Order) -> Option<Cause> {
    stopped_charge(ledger, order)?;
    let charged = ledger.parcel(order.mark(MarkKind::Charged)?.about?)?.attempt;
    let (_, last) = ledger.parcels(order).rfind(|(_, parcel)| {
        parcel.attempt == charged && parcel.attack.is_none() && !parcel.answers_attack
    })?;
    match (last.loss, ledger.flips().get(..order.flips_before)?.last()) {
        (Some(Loss::Lost), _) => Some(Cause::Lost(last.kind)),
        (Some(Loss::ByHand), _) => Some(Cause::Dropped(last.kind)),
        (_, Some((_, Flip::Defence(Defence::Key, true)))) => Some(Cause::Timeout),
        _ => None,
    }
}

impl Cause {
    pub(super) fn sentence(self, number: u32) -> String {
        match self {
            Self::Lost(kind) => say!("playground.saved.lost", number, message = kind.text()),
            Self::Dropped(kind) => say!("playground.saved.dropped", number, message = kind.text()),
            Self::Timeout => say!("playground.saved.timeout", number),
        }
    }
}
