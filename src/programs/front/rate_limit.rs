//! A rate limiter, which admits a fixed number of requests per second, plus a small burst after an idle
//! period.
//!
//! Must not depend on the content of a request.
//!
//! # Sources
//! The token bucket: J. Turner, *New Directions in Communications* (1986), and RFC 2697.

use lightcone_engine::base::{MonotonicReading, TokenBucket};
use serde::Serialize;

/// The number of requests admitted at once after an idle period.
const BURST: u32 = 3;

/// A token bucket that limits the rate of incoming requests.
#[derive(Clone, Debug, Serialize)]
pub(super) struct RateLimit(TokenBucket);

impl RateLimit {
    /// Creates a rate limiter with a full token bucket.
    pub(super) fn new() -> Self {
        Self(TokenBucket::full(BURST))
    }

    /// Tries to admit a request under a limit of `rate` requests per second, and returns whether it
    /// succeeded.
    pub(super) fn lets_in(&mut self, now: MonotonicReading, rate: u32) -> bool {
        self.0.take(now.0, rate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rate_limiter_enforces_the_rate_after_an_initial_burst_of_three_requests() {
        let mut limit = RateLimit::new();
        let came: Vec<u64> = (0..200)
            .map(|tick| tick * 10_000_000)
            .filter(|&at| limit.lets_in(MonotonicReading(at), 10))
            .collect();
        assert_eq!(came[..4], [0, 10_000_000, 20_000_000, 100_000_000], "the bucket, then one each 100 ms");
        assert_eq!(came.len(), 3 + 19, "two seconds of ten");
    }
}
