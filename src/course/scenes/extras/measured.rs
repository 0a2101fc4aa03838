//! Plots of many runs, measured in small steps so that the page stays responsive.

use lightcone_analysis::plots::Plot;

/// The number of runs aggregated into each point of a plot.
pub(in crate::scenes) const RUNS: u64 = 8;

/// A set of plots whose data is measured incrementally.
pub trait Measured {
    /// Returns the number of completed measurement steps, and the total number.
    fn progress(&self) -> (usize, usize);

    /// Performs the next measurement step, if any remain.
    fn measure_next(&mut self);

    /// Returns the plots of the data measured so far. Their number, names and order never change.
    fn plots(&self) -> Vec<Plot>;

    /// Returns whether the measurement is complete.
    fn is_done(&self) -> bool {
        let (done, all) = self.progress();
        done == all
    }
}

/// Runs a measurement to completion. Asserts that each call advances it by one step, and that a further call
/// changes nothing.
#[cfg(test)]
pub(in crate::scenes) fn measure_all<M: Measured + Clone + PartialEq + std::fmt::Debug>(plots: &mut M) {
    let (_, all) = plots.progress();
    for done in 1..=all {
        assert!(!plots.is_done());
        plots.measure_next();
        assert_eq!(plots.progress(), (done, all), "a run that could not begin");
    }
    let before = plots.clone();
    plots.measure_next();
    assert!(plots.is_done() && *plots == before, "nothing is left");
}
