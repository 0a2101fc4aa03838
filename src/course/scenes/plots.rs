//! The plots that a scene computes from a single run. A lesson step shows one with the key `chart`.

use lightcone_analysis::plots::Plot;
use lightcone_engine::sim::Trace;

use super::entry;

/// Returns the IDs of the plots that `scene` defines.
pub fn ids(scene: &str) -> &'static [&'static str] {
    entry(scene).map_or(&[], |entry| entry.plots.ids)
}

/// Computes the plots of `scene` from a run's trace so far.
pub fn of(scene: &str, trace: &Trace) -> Vec<Plot> {
    entry(scene).map_or_else(Vec::new, |entry| (entry.plots.make)(trace))
}

#[cfg(test)]
mod tests {
    use lightcone_engine::sim::EventKind;

    use super::*;
    use crate::scenes::{RunSpec, find};

    #[test]
    fn plot_of_the_circuit_scene_shows_a_constant_delay() {
        let mut engine = RunSpec::of(find("circuit").expect("a scene")).start();
        while engine.step().is_ok() {}
        let plots = of("circuit", engine.trace());
        assert!(plots.iter().map(|plot| plot.id).eq(ids("circuit").iter().copied()));
        let points = &plots[0].lines[0].points;
        assert!(points.len() > 100 && points.iter().all(|(_, delay)| *delay == 50_000_000), "{points:?}");
        assert!(points.windows(2).all(|two| two[0].0 < two[1].0));
    }

    #[test]
    fn plots_of_the_stopwatch_scene_show_rerouting_after_the_leap_second() {
        let mut engine = RunSpec::of(find("stopwatch").expect("a scene")).start();
        while engine.step().is_ok() {}
        let plots = of("stopwatch", engine.trace());
        let counts: Vec<_> = plots[0]
            .lines
            .iter()
            .map(|line| (line.name.as_str(), line.points.last().map(|at| at.1)))
            .collect();
        assert_eq!(counts, [("through Relay 1", Some(12)), ("through Relay 2", Some(19))]);
        let off: Vec<_> = plots[1].lines.iter().map(|line| line.points.last().map(|at| at.1)).collect();
        assert_eq!(off, [Some(1_000_000_000); 3], "a second, after the leap second");
    }

    #[test]
    fn per_second_counts_sum_to_the_totals_in_the_trace() {
        let mut engine = RunSpec::of(find("cascade").expect("a scene")).start();
        while engine.step().is_ok() {}
        // Requests served after the last whole second are not plotted yet.
        let last = engine.trace().now().0 / 1_000_000_000;
        let plots = of("cascade", engine.trace());
        let total = |line: usize| plots[0].lines[line].points.iter().map(|point| point.1).sum::<u64>();
        let labelled = |word: &str, kind: EventKind| {
            let trace = engine.trace();
            let is_it = |e: &lightcone_engine::base::EventId| {
                trace.kind(*e) == kind
                    && trace.label(*e).starts_with(word)
                    && trace.at(*e).0 < last * 1_000_000_000
            };
            trace.events().filter(is_it).count() as u64
        };
        assert_eq!(total(0), labelled("served ", EventKind::Decide));
        assert_eq!(total(1), labelled("ask ", EventKind::Send));
        assert!(total(0) > 20 && total(1) > total(0));
        assert!(of("crossed-letters", engine.trace()).is_empty());
    }
}
