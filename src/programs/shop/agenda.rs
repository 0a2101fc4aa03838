//! Jobs that a node executes after a processing delay. The delays overlap, so a node is never the bottleneck.

use lightcone_engine::base::MonotonicReading;
use lightcone_engine::sim::{Context, TimerId};
use serde::Serialize;

use super::THINK;

const THINKS: &str = "thinks";

/// A queue of jobs, oldest first, each of which runs after a simulated processing delay. There is one timer
/// per purchase, identified by the purchase's order number.
#[derive(Clone, Debug, Serialize)]
pub(super) struct DelayedJobs<T>(Vec<Entry<T>>);

#[derive(Clone, Debug, Serialize)]
struct Entry<T> {
    order: u32,
    since: MonotonicReading,
    job: T,
}

impl<T> DelayedJobs<T> {
    pub(super) const fn new() -> Self {
        Self(Vec::new())
    }

    pub(super) fn push(&mut self, order: u32, job: T, cx: &mut Context<'_>) {
        if self.first_of(order).is_none() {
            cx.set_timer(TimerId::new(THINKS, order), THINK);
        }
        self.0.push(Entry { order, since: cx.monotonic(), job });
    }

    /// Removes and returns the oldest job of the purchase numbered `order`. Call this when that purchase's
    /// timer fires. The timer is restarted if the purchase has another job queued.
    pub(super) fn pop(&mut self, order: u32, cx: &mut Context<'_>) -> Option<T> {
        let entry = self.0.remove(self.first_of(order)?);
        if let Some(next) = self.first_of(order) {
            let passed = cx.monotonic().since(self.0[next].since);
            cx.set_timer(TimerId::new(THINKS, order), THINK - passed.min(THINK));
        }
        Some(entry.job)
    }

    fn first_of(&self, order: u32) -> Option<usize> {
        self.0.iter().position(|entry| entry.order == order)
    }
}
