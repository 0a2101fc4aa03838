//! A congestion window, which limits the frames in flight and adapts to losses.
//!
//! Below the threshold, the window grows by one for each acknowledged frame (slow start). From there, it
//! grows by one for each full window. Three duplicate acknowledgements halve it, and a timeout resets it to
//! one. Must not depend on the frames themselves.
//!
//! # Sources
//! V. Jacobson and M. Karels, *Congestion Avoidance and Control* (1988); RFC 5681, section 3, counted in
//! whole frames.

use serde::Serialize;

/// A congestion window, which limits the number of frames in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(super) struct Window {
    /// The window size in frames (cwnd).
    frames: u32,
    /// The slow-start threshold in frames (ssthresh).
    threshold: u32,
    /// The number of frames acknowledged since the window last grew during congestion avoidance.
    acknowledged: u32,
}

/// The minimum slow-start threshold, in frames (RFC 5681, equation 4).
const MIN_THRESHOLD: u32 = 2;

impl Window {
    /// Creates a window of two frames with the given slow-start threshold.
    pub(super) const fn new(threshold: u32) -> Self {
        Self { frames: 2, threshold, acknowledged: 0 }
    }

    /// Returns the maximum number of frames in flight.
    pub(super) const fn frames(self) -> u32 {
        self.frames
    }

    /// Returns whether the window is in slow start.
    pub(super) const fn is_below_threshold(self) -> bool {
        self.frames < self.threshold
    }

    /// Updates the window for one acknowledged frame.
    pub(super) fn grow(&mut self) {
        if self.is_below_threshold() {
            self.frames += 1;
            return;
        }
        self.acknowledged += 1;
        if self.acknowledged >= self.frames {
            self.acknowledged = 0;
            self.frames += 1;
        }
    }

    /// Sets the window and threshold to half the number of frames in flight, after duplicate acknowledgements
    /// have signalled a loss.
    pub(super) fn halve(&mut self, under_way: u32) {
        self.threshold = (under_way / 2).max(MIN_THRESHOLD);
        self.frames = self.threshold;
        self.acknowledged = 0;
    }

    /// Resets the window to one frame after a timeout. The threshold becomes half the number of frames in
    /// flight.
    pub(super) fn collapse(&mut self, under_way: u32) {
        self.halve(under_way);
        self.frames = 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn congestion_window_grows_exponentially_only_below_the_threshold() {
        let mut window = Window::new(8);
        let mut rounds = vec![window.frames()];
        for _ in 0..6 {
            (0..window.frames()).for_each(|_| window.grow());
            rounds.push(window.frames());
        }
        // Linear growth starts as soon as the window equals the threshold.
        assert_eq!(rounds, [2, 4, 8, 9, 10, 11, 12]);
    }

    #[test]
    fn timeout_shrinks_the_congestion_window_more_than_a_single_loss_does() {
        let mut window = Window::new(64);
        (0..14).for_each(|_| window.grow());
        assert_eq!(window.frames(), 16);
        window.halve(16);
        assert_eq!(window.frames(), 8);
        (0..8).for_each(|_| window.grow());
        assert_eq!(window.frames(), 9, "above the threshold now");
        window.collapse(9);
        assert_eq!(window.frames(), 1);
        (0..3).for_each(|_| window.grow());
        assert_eq!(window.frames(), 4, "fast up to half of nine");
        (0..4).for_each(|_| window.grow());
        assert_eq!(window.frames(), 5);
        window.halve(1);
        assert_eq!(window.frames(), 2, "never less");
    }
}
