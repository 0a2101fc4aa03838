//! Backpressure: clients are given a limit on concurrent requests, so that excess requests wait at the
//! client.
//!
//! Must not depend on who the clients are.
//!
//! # Sources
//! M. Nygard, *Release It!* (2nd edition 2018), chapter 5, "Create Back Pressure".

/// The limit on a client group's concurrent requests while the front end has spare capacity.
const MAX_ROOM: u32 = 8;

/// Returns the limit on a client group's concurrent requests, given the numbers of queued requests and free
/// slots.
pub(super) const fn concurrency_limit(waiting: usize, free: usize) -> u32 {
    match (waiting, free) {
        (0, 1..) => MAX_ROOM,
        (0, 0) => 2,
        // Never zero, or the clients would not learn that capacity is available again.
        _ => 1,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn concurrency_limit_falls_as_load_rises() {
        assert_eq!(
            [
                concurrency_limit(0, 3),
                concurrency_limit(0, 0),
                concurrency_limit(1, 0),
                concurrency_limit(50, 0)
            ],
            [8, 2, 1, 1]
        );
    }
}
