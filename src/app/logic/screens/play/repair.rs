//! The repair that follows the two warm-up dares. The faults stay as the visitor set them, and each change of a
//! defence replays the order that went wrong.

use lightcone_course::scenes::shop::{Flip, Order, OrderStatus};
use lightcone_words::say;

use super::caption::Topic;
use super::{Playground, find_order};

/// The state of a repair that the visitor has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Repair {
    /// The number of the order that went wrong.
    order: u32,
    is_double_charge: bool,
    /// Whether the order is being replayed and has no outcome yet.
    is_replaying: bool,
    is_done: bool,
}

impl Repair {
    /// Returns whether a replay has served the order and charged for it once.
    pub fn is_done(self) -> bool {
        self.is_done
    }

    /// Returns the task's description, or its result once it is done.
    pub fn text(self) -> String {
        match self.is_done {
            true => say!("playground.repair-result", number = self.order),
            false => say!("playground.repair-task", number = self.order),
        }
    }

    /// Returns a hint for the task.
    pub fn hint(self) -> &'static str {
        match self.is_double_charge {
            true => say!("playground.repair-hint.twice"),
            false => say!("playground.repair-hint.nothing"),
        }
    }
}

impl Playground {
    /// Returns the repair, if the visitor has begun one.
    pub fn repair(&self) -> Option<Repair> {
        self.repair
    }

    /// Returns whether the current run has an order that the visitor broke to complete the current dare.
    pub fn can_repair(&self) -> bool {
        self.repair.is_none() && self.broken_order().is_some()
    }

    /// Pauses the shop at the order that went wrong, so that the visitor can choose a defence.
    pub fn begin_repair(&mut self) {
        let Some(order) = self.broken_order() else { return };
        let (number, is_double_charge) = (order.number, order.charges > 1);
        self.repair = Some(Repair { order: number, is_double_charge, is_replaying: false, is_done: false });
        (self.opened, self.is_playing) = (None, false);
        self.set_topic(Topic::Order(number));
    }

    fn broken_order(&self) -> Option<&Order> {
        let dare = self.dares.completed().filter(|_| !self.is_day())?;
        self.ledger().orders().iter().rfind(|order| dare.is_met_by(self.ledger(), order))
    }

    /// Replays the order under repair with the change `flip`. Returns `false` if no repair is waiting for
    /// such a change.
    pub(super) fn try_repair(&mut self, flip: Flip) -> bool {
        let Some(repair) = self.repair.filter(|it| !it.is_done && !matches!(flip, Flip::Fault(..))) else {
            return false;
        };
        if find_order(self.ledger(), repair.order).is_none() {
            return false;
        }
        self.round.replay(repair.order, flip);
        (self.opened, self.is_playing) = (None, true);
        self.repair = Some(Repair { is_replaying: true, ..repair });
        self.set_topic(Topic::Order(repair.order));
        true
    }

    /// Keeps the caption on the replayed order, and pauses when that order ends.
    pub(super) fn judge_repair(&mut self) {
        let Some(repair) = self.repair.filter(|it| !it.is_done) else { return };
        let Some(order) = find_order(self.ledger(), repair.order) else { return };
        let is_served = matches!(order.outcome, OrderStatus::OnTime | OrderStatus::Late);
        if !order.is_settled {
            if repair.is_replaying && self.is_playing {
                self.topic = Topic::Order(repair.order);
            }
        } else if is_served || repair.is_replaying {
            self.repair = Some(Repair { is_replaying: false, is_done: is_served, ..repair });
            self.is_playing = false;
            self.set_topic(Topic::Order(repair.order));
            if is_served {
                self.open(repair.order);
            }
        }
    }
}
