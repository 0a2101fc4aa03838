//! Models the queueing delay that background traffic causes on a link.
//!
//! Background frames arrive as a Poisson process and have equal transmission times, so a packet waits for the
//! unfinished work of an M/D/1 queue. Time is divided into blocks. A block's arrivals depend only on its
//! index, and the backlog at any time depends only on the current and previous blocks. The delay is therefore
//! independent of earlier queries. The backlog shrinks no faster than time passes, so packets never overtake
//! one another.
//!
//! Must not depend on packets.

use lightcone_engine::base::{Draw, Duration, TrueTime};

/// Length of the time blocks in which background traffic is simulated, as a multiple of one frame's
/// transmission time. A block is long enough for the queue to empty, unless the link is nearly saturated.
const BLOCK_FRAMES: u64 = 1_024;

/// Parameters of the background traffic on every link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Load {
    /// Mean time between frame arrivals, in nanoseconds.
    gap: u64,
    /// Transmission time of one frame, in nanoseconds.
    frame: u64,
}

/// A snapshot of one link's queue: its unfinished work at a given time, and the next frame's arrival time.
#[derive(Clone, Debug)]
pub(super) struct Backlog {
    block: u64,
    at: u64,
    work: u64,
    next: u64,
    draw: Draw,
}

impl Load {
    /// Creates background traffic that uses `share_ppm` millionths of each link, in frames of duration
    /// `frame`. Returns `None` if either is zero.
    pub(super) fn new(share_ppm: u64, frame: Duration) -> Option<Self> {
        let gap = u128::from(frame.0) * 1_000_000 / u128::from(share_ppm.max(1));
        (share_ppm > 0 && frame > Duration::ZERO)
            .then(|| Self { gap: u64::try_from(gap).unwrap_or(u64::MAX), frame: frame.0 })
    }

    /// Returns how long a packet that arrives at `now` waits behind background traffic. That traffic is
    /// generated in fixed blocks of time, and `draws` maps a block's index to its random stream. `known`
    /// caches the link's state between calls.
    pub(super) fn wait(
        &self,
        now: TrueTime,
        known: &mut Option<Backlog>,
        draws: impl Fn(u64) -> Draw,
    ) -> Duration {
        let block = now.0 / self.block();
        let is_here = |known: &Backlog| known.block == block && known.at <= now.0;
        let mut backlog = known.take().filter(is_here).unwrap_or_else(|| self.enter(block, &draws));
        self.pass(&mut backlog, now.0);
        let wait = Duration(backlog.work);
        *known = Some(backlog);
        wait
    }

    fn block(&self) -> u64 {
        self.frame.saturating_mul(BLOCK_FRAMES)
    }

    /// Estimates the state of the link's queue at the start of the time block with index `block`. Only the
    /// previous block is simulated, starting from an empty queue.
    fn enter(&self, block: u64, draws: &impl Fn(u64) -> Draw) -> Backlog {
        let begin = |block: u64, work| {
            let at = block.saturating_mul(self.block());
            let mut draw = draws(block);
            let next = at.saturating_add(draw.exponential(self.gap));
            Backlog { block, at, work, next, draw }
        };
        let Some(before) = block.checked_sub(1) else { return begin(0, 0) };
        let mut backlog = begin(before, 0);
        self.pass(&mut backlog, block.saturating_mul(self.block()));
        begin(block, backlog.work)
    }

    /// Advances `backlog` to the time `until`, adding the frames that arrive in between.
    fn pass(&self, backlog: &mut Backlog, until: u64) {
        while backlog.next <= until {
            let passed = backlog.next - backlog.at;
            backlog.work = backlog.work.saturating_sub(passed).saturating_add(self.frame);
            backlog.at = backlog.next;
            backlog.next = backlog.next.saturating_add(backlog.draw.exponential(self.gap).max(1));
        }
        backlog.work = backlog.work.saturating_sub(until - backlog.at);
        backlog.at = until;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_engine::base::{Cause, Chance, NodeId, Seed};

    const FRAME: Duration = Duration::micros(100);

    fn draws(seed: u64) -> impl Fn(u64) -> Draw {
        let chance = Chance::new(Seed(seed), "load");
        move |nth| chance.draw("load", Cause { from: NodeId(0), to: NodeId(1), nth, copy: 0, hop: 0 })
    }

    #[test]
    fn mean_wait_matches_the_pollaczek_khinchine_formula() {
        for load in [300_000, 600_000, 800_000] {
            let queue = Load::new(load, FRAME).expect("there is traffic");
            // Space the samples far enough apart to be nearly independent.
            let means: Vec<f64> = (0..20)
                .map(|seed| {
                    let (draws, mut known) = (draws(seed), None);
                    let at = |nth: u64| TrueTime(nth * 5_000_000 + 17);
                    let waits = (0..400).map(|nth| queue.wait(at(nth), &mut known, &draws).0 as f64);
                    waits.sum::<f64>() / 400.0
                })
                .collect();
            let n = means.len() as f64;
            let mean = means.iter().sum::<f64>() / n;
            let variance = means.iter().map(|m| (m - mean) * (m - mean)).sum::<f64>() / (n - 1.0);
            let load = load as f64 / 1e6;
            let expected = FRAME.0 as f64 * load / (2.0 * (1.0 - load));
            let tolerance = 5.0 * (variance / n).sqrt();
            assert!(tolerance < expected / 2.0, "±{tolerance} shows nothing");
            assert!(
                (mean - expected).abs() < tolerance,
                "at {load}: {mean} ns, expected {expected} ± {tolerance}"
            );
        }
    }

    #[test]
    fn queueing_delays_never_reorder_packets() {
        let queue = Load::new(900_000, FRAME).expect("there is traffic");
        let draws = draws(4);
        let (mut known, mut last) = (None, 0);
        for nth in 0..60_000_u64 {
            let at = nth * 7_001;
            let done = at + queue.wait(TrueTime(at), &mut known, &draws).0;
            assert!(done >= last, "at {at}");
            last = done;
            if nth % 97 == 0 {
                assert_eq!(at + queue.wait(TrueTime(at), &mut None, &draws).0, done, "asked out of the blue");
            }
        }
    }

    #[test]
    fn background_traffic_is_disabled_when_the_load_or_transmission_time_is_zero() {
        assert_eq!(Load::new(0, FRAME), None);
        assert_eq!(Load::new(500_000, Duration::ZERO), None);
    }
}
