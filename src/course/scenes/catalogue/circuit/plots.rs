//! The plot of the frames' delays in one run.

use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use super::delays::delays;

/// Plots each frame's delay against its delivery time. Of simultaneous deliveries, only the longest delay is
/// shown.
pub(super) fn plots(trace: &Trace) -> Vec<Plot> {
    let mut points: Vec<(u64, u64)> = Vec::new();
    for (event, took) in delays(trace) {
        let at = trace.at(event).0;
        match points.last_mut() {
            Some((last, longest)) if *last == at => *longest = took.0.max(*longest),
            _ => points.push((at, took.0)),
        }
    }
    vec![Plot {
        id: "delays",
        title: say!("plot.delays"),
        says: say!("plot.delays.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.delay"), Quantity::Nanos),
        form: Form::Steps,
        lines: vec![Line { name: say!("plot.frames").to_owned(), points }],
        end: trace.now().0,
    }]
}
