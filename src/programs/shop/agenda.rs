//! Work that a node does after thinking. Jobs overlap, so that a node is never the bottleneck.

use lightcone_engine::base::MonotonicReading;
use lightcone_engine::sim::{Context, TimerId};
use serde::Serialize;

use super::THINK;

const THINKS: &str = "thinks";

/// The jobs that wait, oldest first. Those of one order share a timer, which bears the order's number.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Agenda<T>(Vec<Entry<T>>);

#[derive(Clone, Debug, Serialize)]
struct Entry<T> {
    order: u32,
    since: MonotonicReading,
    job: T,
}

impl<T> Agenda<T> {
    pub(super) const fn new() -> Self {
        Self(Vec::new())
    }

    pub(super) fn push(&mut self, order: u32, job: T, cx: &mut Context<'_>) {
        if self.first_of(order).is_none() {
            cx.set_timer(TimerId::new(THINKS, order), THINK);
        }
        self.0.push(Entry { order, since: cx.monotonic(), job });
    }

    /// The job for which an order's timer has run out.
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
