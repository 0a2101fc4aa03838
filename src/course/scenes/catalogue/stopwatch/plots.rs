//! The plots of one run: pulls by relay, and the error of each wall clock.

use std::collections::BTreeMap;

use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EventKind, Trace};
use lightcone_programs::stopwatch;
use lightcone_words::say;

/// Plots the cumulative number of pulls through each relay, and the error of each wall clock.
pub(super) fn plots(trace: &Trace) -> Vec<Plot> {
    let pulls = trace
        .events()
        .filter(|&event| trace.kind(event) == EventKind::Send && trace.label_word(event) == stopwatch::PULL);
    let mut ways: BTreeMap<NodeId, Vec<(u64, u64)>> = BTreeMap::new();
    for pull in pulls {
        let Some(message) = trace.message(pull) else { continue };
        let points = ways.entry(trace.receiver(message)).or_insert_with(|| vec![(0, 0)]);
        points.push((trace.at(pull).0, points.len() as u64));
    }
    let line = |(relay, points)| Line { name: say!("plot.through", relay = trace.shown_name(relay)), points };
    let clock = |node| Line { name: trace.shown_name(node).to_owned(), points: off(trace, node) };
    let pulls = Plot {
        id: "pulls",
        title: say!("plot.pulls"),
        says: say!("plot.pulls.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.pulls-axis"), Quantity::Count),
        form: Form::Steps,
        lines: ways.into_iter().map(line).collect(),
        end: trace.now().0,
    };
    let clocks = Plot {
        id: "clocks-off",
        title: say!("plot.clocks-off"),
        says: say!("plot.clocks-off.says"),
        x: Axis::TIME,
        y: Axis::linear(say!("plot.off-by"), Quantity::Nanos),
        form: Form::Steps,
        lines: NodeId::first(trace.nodes()).map(clock).collect(),
        end: trace.now().0,
    };
    vec![pulls, clocks]
}

/// Returns the absolute error of a node's wall clock at each of its event times, as `(time, error)` in
/// nanoseconds.
fn off(trace: &Trace, node: NodeId) -> Vec<(u64, u64)> {
    let mut points: Vec<(u64, u64)> = Vec::new();
    for event in trace.events().filter(|&event| trace.node(event) == node) {
        let at = trace.at(event).0;
        let off = trace.wall(event).0.abs_diff(at as i64);
        match points.last_mut() {
            Some(last) if last.0 == at => last.1 = off,
            _ => points.push((at, off)),
        }
    }
    points
}
