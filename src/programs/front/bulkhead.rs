//! A bulkhead, which limits each backend to an equal share of the request slots, so that a slow one cannot
//! occupy them all.
//!
//! Must not depend on what occupies the slots.
//!
//! # Sources
//! M. Nygard, *Release It!* (2nd edition 2018), chapter 5, "Bulkheads".

use serde::Serialize;

/// The maximum number of request slots that one backend may occupy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Bulkhead(usize);

impl Bulkhead {
    /// Creates a bulkhead that divides the request slots equally among the backends, rounding down.
    pub(super) fn of(indices: usize, backends: usize) -> Self {
        Self(indices / backends.max(1))
    }

    /// Returns whether a backend with `has` requests in flight may take another.
    pub(super) const fn lets_pass(self, has: usize) -> bool {
        has < self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_backend_is_limited_to_an_equal_share_of_the_request_slots() {
        let of_nine = Bulkhead::of(9, 3);
        assert_eq!([0, 2, 3, 9].map(|has| of_nine.lets_pass(has)), [true, true, false, false]);
        assert!(Bulkhead::of(8, 3).lets_pass(1) && !Bulkhead::of(8, 3).lets_pass(2), "rounded down");
    }
}
