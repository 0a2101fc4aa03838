//! The wall clock: the time of day according to the node's own clock, which may be wrong.
//!
//! # What it does
//! Each event is timestamped with the node's time-of-day clock. That clock starts with some error, runs
//! slightly fast or slow (20 parts per million is about 1.7 seconds a day), and is occasionally corrected,
//! either at once or gradually. Last-writer-wins stores order events by these readings, and so does anyone
//! who merges log files.
//!
//! # What it can't tell
//! Which event happened first. **If the sender's clock is ahead of the receiver's by more than the message's
//! delay, the message appears to arrive before it was sent.** A backward step can even reverse two events on
//! the same node. The readings themselves reveal neither problem. The wall clock is also unsuitable for
//! measuring durations: use a monotonic clock for that.
//!
//! # What to look for
//! Increase the skew until it exceeds the delay, and count the arrows whose head has a smaller reading than
//! their tail. Set a clock back manually while a timeout is running. Then lower the latency: the same skew
//! causes more anomalies on a faster network.
//!
//! # Sources
//! Justin Sheehy, "There Is No Now", ACM Queue 13(3), 2015. RFC 5905 (NTP version 4) on steps and slews.
//! POSIX, `clock_gettime`, `CLOCK_REALTIME`.

use lightcone_words::say;

use super::{ClockEntry, Guarantee, Reads, Seconds};

/// The catalogue entry of the wall clock.
pub(super) const ENTRY: ClockEntry = ClockEntry {
    id: "wall",
    title: say!("clock.wall"),
    line: say!("clock.wall.line"),
    doc: crate::module_doc!("wall.rs"),
    guarantee: Guarantee::Nothing,
    reads: Reads::Wall,
    rule: None,
    label: |stamps| Seconds(stamps.wall.0).to_string(),
    order: |one, other| one.wall.cmp(&other.wall).into(),
};

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use proptest::prelude::*;

    use crate::base::{Duration, TrueTime};
    use crate::clocks::{ClockSpec, Oscillator};

    fn clocks() -> impl Strategy<Value = Oscillator> {
        (-2_000_000_000_i64..2_000_000_000, -100_000_i64..100_000).prop_map(|(offset_ns, drift_ppb)| {
            Oscillator::new(ClockSpec { offset_ns, drift_ppb, ..ClockSpec::default() })
        })
    }

    proptest! {
        #[test]
        fn message_appears_to_arrive_before_being_sent_when_skew_exceeds_delay(
            sender in clocks(), receiver in clocks(), sent in 0..1_u64 << 45, delay in 1..3_000_000_000_u64,
        ) {
            let sent = TrueTime(sent);
            let arrived = sent + Duration(delay);
            let skew = sender.ahead_ns(sent) - receiver.ahead_ns(arrived);
            prop_assert_eq!(receiver.wall(arrived) < sender.wall(sent), skew > delay as i64);
        }
    }
}
