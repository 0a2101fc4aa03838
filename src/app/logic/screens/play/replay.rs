//! Replays the same orders without one switch change or defence. The playground attributes an outcome to a
//! switch only if the replay differs.

use lightcone_course::scenes::shop::{Flip, Kind, Ledger, Loss, Order, OrderStatus, Parcel};
use lightcone_engine::base::{Duration, TrueTime};
use lightcone_engine::sim::{Act, Engine, InFlight};

use super::find_order;

/// Minimum difference in duration between two late orders that is not treated as jitter.
const NOTICEABLE: Duration = Duration::millis(300);

/// The effect of a switch on a customer order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    Better,
    Same,
    Worse,
    /// The outcome changed, but either chance could explain the change or both outcomes are equally bad.
    Unclear,
}

/// An order's results in the actual run (index 0) and in the replay (index 1).
#[derive(Clone, Copy, Debug)]
pub(super) struct Comparison {
    pub outcomes: [OrderStatus; 2],
    pub cents: [u64; 2],
    pub effect: Effect,
    /// Whether chance could explain a difference between the two runs, because the order met different random
    /// losses or attacks in each.
    pub is_luck: bool,
}

impl Comparison {
    pub(super) fn of(both: [(&Ledger, &Order); 2]) -> Self {
        let [(_, actual), (_, replayed)] = both;
        let by = |actual: u64, replayed: u64| if actual < replayed { Effect::Better } else { Effect::Worse };
        let [took, would_take] = [actual, replayed].map(|order| order.took.map_or(0, |took| took.0));
        let effect = match (actual.outcome, replayed.outcome) {
            (one, other) if one != other && one.min(other) > OrderStatus::Late => Effect::Unclear,
            (one, other) if one != other => by(one as u64, other as u64),
            (OrderStatus::PaidTwice, _) if actual.charges != replayed.charges => {
                by(actual.charges.into(), replayed.charges.into())
            }
            (OrderStatus::Late, _) if took.abs_diff(would_take) >= NOTICEABLE.0 => by(took, would_take),
            (OrderStatus::OnTime | OrderStatus::Late, _) if actual.cents != replayed.cents => {
                by(actual.cents, replayed.cents)
            }
            _ => Effect::Same,
        };
        let is_luck = effect != Effect::Same && !has_same_luck(both);
        Self {
            outcomes: [actual.outcome, replayed.outcome],
            cents: [actual.cents, replayed.cents],
            effect: if is_luck { Effect::Unclear } else { effect },
            is_luck,
        }
    }
}

/// Returns whether an order suffers the same losses and attacks in both runs.
///
/// Random faults depend on a message's index on its link. If one run sends more or fewer messages, the faults
/// can therefore hit different orders.
fn has_same_luck(both: [(&Ledger, &Order); 2]) -> bool {
    let [tries, other_tries] = both
        .map(|(ledger, order)| ledger.parcels(order).filter(|(_, parcel)| parcel.kind == Kind::Buy).count());
    let [luck, other_luck] = both.map(|(ledger, order)| {
        let is_struck = |parcel: &Parcel| {
            parcel.attack.is_some()
                || !parcel.answers_attack && matches!(parcel.loss, Some(Loss::Lost | Loss::ByHand))
        };
        let parcels = ledger.parcels(order).map(|(_, parcel)| parcel);
        parcels
            .filter(move |parcel| usize::from(parcel.attempt) < tries.min(other_tries) && is_struck(parcel))
            .map(parcel_key)
    });
    luck.eq(other_luck)
}

/// Returns a key that identifies one of an order's messages across runs.
fn parcel_key(parcel: &Parcel) -> impl PartialEq + use<> {
    (parcel.order, parcel.attempt, parcel.kind, parcel.attack, parcel.answers_attack)
}

/// A message that the visitor dropped.
struct Dropped {
    parcel: Parcel,
    sent: TrueTime,
    at: TrueTime,
}

/// An alternative run that diverges from the visitor's, and repeats the visitor's later switch changes and
/// drops.
pub(super) struct Replay {
    engine: Engine,
    ledger: Ledger,
    flips: Vec<(TrueTime, Flip)>,
    drops: Vec<Dropped>,
}

impl Replay {
    /// Creates a replay from `engine`, which is at the point of divergence from the `actual` run. The switch
    /// changes from index `first_flip` onwards will be repeated.
    pub(super) fn new(mut engine: Engine, actual: (&Engine, &Ledger), first_flip: usize) -> Self {
        let (trace, ledger) = (actual.0.trace(), actual.1);
        let parcels = ledger.orders().iter().flat_map(|order| ledger.parcels(order));
        let drops: Vec<Dropped> = parcels
            .filter(|(_, parcel)| parcel.loss == Some(Loss::ByHand))
            .filter_map(|(message, &parcel)| {
                let (sent, at) = (trace.at(trace.sent(message)?), trace.fate(message).last()?.at);
                (at >= engine.now()).then_some(Dropped { parcel, sent, at })
            })
            .collect();
        let flips: Vec<_> = ledger.flips().iter().skip(first_flip).copied().collect();
        for at in flips.iter().map(|(at, _)| *at).chain(drops.iter().map(|dropped| dropped.at)) {
            let _ = engine.act(&Act::Idle(at));
        }
        Self { ledger: Ledger::of(&engine), engine, flips, drops }
    }

    /// Simulates until order `number` has finished, and returns it with the ledger.
    pub(super) fn order(&mut self, number: u32) -> Option<(&Ledger, &Order)> {
        while !find_order(&self.ledger, number).is_some_and(|order| order.is_settled) {
            // Take turns in batches, because updating the ledger costs more than a turn.
            let goes_on = (0..32).all(|_| self.step());
            self.ledger.sync(&self.engine);
            if !goes_on {
                break;
            }
        }
        Some((&self.ledger, find_order(&self.ledger, number)?))
    }

    fn step(&mut self) -> bool {
        let now = self.engine.now();
        let due = self.flips.partition_point(|(at, _)| *at <= now);
        let mut acts: Vec<Act> = self.flips.drain(..due).flat_map(|(_, flip)| flip.acts()).collect();
        if !self.drops.is_empty() {
            self.ledger.sync(&self.engine);
            for packet in self.engine.in_flight() {
                if let Some(index) = self.drops.iter().position(|dropped| self.is_due(dropped, &packet)) {
                    self.drops.remove(index);
                    acts.push(Act::Drop(packet.name));
                }
            }
        }
        for act in &acts {
            let _ = self.engine.act(act);
        }
        self.engine.step().is_ok()
    }

    /// Returns whether to drop `packet` now, to repeat a drop that the visitor made in the original run. The
    /// drop waits for its original time if the packet was sent at the same time in both runs and will still
    /// be in flight.
    fn is_due(&self, dropped: &Dropped, packet: &InFlight) -> bool {
        let (trace, now) = (self.engine.trace(), self.engine.now());
        let can_wait = now < dropped.at
            && trace.sent(packet.message).is_some_and(|sent| trace.at(sent) == dropped.sent)
            && (packet.held_by.is_some() || now + packet.remaining > dropped.at);
        !can_wait
            && self
                .ledger
                .parcel(packet.message)
                .is_some_and(|parcel| parcel_key(parcel) == parcel_key(&dropped.parcel))
    }
}
