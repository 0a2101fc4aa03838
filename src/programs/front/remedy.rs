//! Selects a front end's mitigation. Each mitigation influences just one of the front end's decisions.
//!
//! The sibling modules implement the mitigations. Must not depend on requests or messages.

use serde::Serialize;

use super::Plan;
use super::breaker::Breaker;
pub(super) use super::breaker::Transition;
use super::bulkhead::Bulkhead;
use super::rate_limit::RateLimit;
use super::{backpressure, shedding};
use lightcone_engine::base::{Duration, MonotonicReading};

/// A front end's protection against cascading failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Remedy {
    /// No protection against cascading failure.
    None,
    /// A circuit breaker: after several consecutive failures, a backend gets no requests for a while, and
    /// then one trial request.
    Breaker,
    /// Each backend is limited to an equal share of the request slots.
    Bulkhead,
    /// Clients are given a limit on their concurrent requests.
    Backpressure,
    /// Non-critical requests are rejected first when the queue grows.
    Shedding,
    /// Incoming requests are rate-limited.
    Limit {
        /// The number of requests admitted per second.
        rate: u32,
    },
    /// A slow request is also sent to a second backend.
    Hedge {
        /// The delay before the request is sent to the second backend.
        after: Duration,
    },
}

/// The run-time state of a front end's overload protection.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Guards {
    remedy: Remedy,
    /// One circuit breaker per backend.
    breakers: Vec<Breaker>,
    share: Bulkhead,
    bucket: RateLimit,
}

impl Guards {
    pub(super) fn new(remedy: Remedy, plan: &Plan) -> Self {
        let backends = plan.backends.len();
        Self {
            remedy,
            breakers: vec![Breaker::NEW; backends],
            share: Bulkhead::of(plan.places, backends),
            bucket: RateLimit::new(),
        }
    }

    /// Decides whether to admit a request while `waiting` others are queued.
    pub(super) fn admits(&mut self, now: MonotonicReading, waiting: usize, is_critical: bool) -> bool {
        match self.remedy {
            Remedy::Shedding => shedding::lets_in(waiting, is_critical),
            Remedy::Limit { rate } => self.bucket.lets_in(now, rate),
            _ => true,
        }
    }

    /// Returns whether the circuit breaker or bulkhead, if enabled, allows another request to `backend`.
    /// `has` is that backend's current number of requests in flight.
    pub(super) fn can_accept(&self, backend: usize, has: usize, now: MonotonicReading) -> bool {
        match self.remedy {
            Remedy::Breaker => self.breakers[backend].lets_pass(now),
            Remedy::Bulkhead => self.share.lets_pass(has),
            _ => true,
        }
    }

    /// Records that a request was sent to `backend`.
    pub(super) fn record_dispatch(&mut self, backend: usize) {
        self.breakers[backend].pass();
    }

    /// Reports a request's success (`is_good`) or failure to the circuit breaker of `backend`. Returns the
    /// transition if the breaker left or entered its closed state. Always returns `None` if breakers are
    /// disabled.
    pub(super) fn record_outcome(
        &mut self,
        backend: usize,
        is_good: bool,
        now: MonotonicReading,
    ) -> Option<Transition> {
        let sign = self.breakers[backend].record_outcome(is_good, now);
        sign.filter(|_| self.remedy == Remedy::Breaker)
    }

    /// Returns the indices of the backends whose circuit breaker is not closed, or `None` if breakers are
    /// disabled.
    pub(super) fn open_breakers(&self) -> Option<impl Iterator<Item = usize>> {
        let is_open = |&index: &usize| !matches!(self.breakers[index], Breaker::Closed { .. });
        (self.remedy == Remedy::Breaker).then(|| (0..self.breakers.len()).filter(is_open))
    }

    /// Returns the delay before a request is sent to a second backend, or `None` if hedging is disabled.
    pub(super) fn hedges_after(&self) -> Option<Duration> {
        match self.remedy {
            Remedy::Hedge { after } => Some(after),
            _ => None,
        }
    }

    /// Computes a new limit on the clients' concurrent requests from the numbers of `waiting` requests and
    /// `free` slots. Returns `None` if backpressure is disabled, or if the limit equals `reported`, the one
    /// last sent.
    pub(super) fn room(&self, waiting: usize, free: usize, reported: u32) -> Option<u32> {
        let room = backpressure::concurrency_limit(waiting, free);
        (self.remedy == Remedy::Backpressure && room != reported).then_some(room)
    }
}
