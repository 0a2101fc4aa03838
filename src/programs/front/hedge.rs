//! Hedged requests: a slow request is also sent to a second backend, and the first reply wins.
//!
//! Hedging reduces tail latency under light load, but adds work under overload. Must not depend on the
//! content of a request.
//!
//! # Sources
//! J. Dean and L. A. Barroso, *The Tail at Scale* (2013), "Hedged requests".

use lightcone_engine::sim::Context;

use super::Front;
use crate::backend::Task;

/// The label of a hedged request, which is a second copy sent to another backend.
pub const HEDGE: &str = "hedge";

impl Front {
    /// Sends a copy of the slow request `ticket` to a second backend, if one is available.
    pub(super) fn hedge(&mut self, ticket: u32, cx: &mut Context<'_>) {
        let first = self.under_way.iter().find(|it| it.ticket == ticket).map(|it| it.backend);
        let Some(first) = first else { return };
        if let Some(second) = self.choose(Some(first), cx) {
            cx.send_nth(self.plan.backends[second], HEDGE, ticket, &Task::Work { ticket });
            self.under_way
                .iter_mut()
                .filter(|it| it.ticket == ticket)
                .for_each(|it| it.second = Some(second));
        }
    }
}
