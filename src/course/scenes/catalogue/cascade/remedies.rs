//! Compares mitigations for cascading failure: goodput over time with each mitigation, and the effect of
//! hedged requests at each load.
//!
//! Every point aggregates several runs of the scene `cascade`. All points use the same seeds, so the
//! mitigations see the same requests at the same times. Must not depend on how a mitigation works.

use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_analysis::series::quantile;
use lightcone_engine::base::{Duration, Seed};
use lightcone_engine::sim::{DialChoice, Engine, Settings, Tape};
use lightcone_words::say;

use crate::scenes::RunSpec;
use crate::scenes::cascade::{self, REMEDY};
use crate::scenes::extras::measured::Measured;

/// The ID of the scene that is measured.
pub const SCENE: &str = cascade::SCENE.id;

/// The value of the dial `remedy` that selects no mitigation.
const NONE: i64 = REMEDY.dial.value_of("none");
const HEDGE: i64 = REMEDY.dial.value_of("hedged-request");

/// A load close to the system's capacity, in requests per second.
const HIGH: i64 = 10;

/// The loads to measure, in requests per second, from nearly idle to overloaded.
const LOADS: [i64; 9] = [1, 2, 3, 4, 6, 8, 10, 12, 16];

/// The length of each interval over which served requests are counted.
const INTERVAL: Duration = Duration::secs(2);
const INTERVALS: usize = 9;

/// The measurements for one mitigation at one load.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Cell {
    remedy: i64,
    load: i64,
    /// The number of runs measured so far.
    runs: u64,
    /// The number of requests served in each interval, summed over all runs.
    served: [u64; INTERVALS],
    /// The time that each request took to be served or abandoned, across all runs.
    took: Vec<Duration>,
}

/// An incremental measurement that compares mitigations for cascading failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedies {
    runs: u64,
    cells: Vec<Cell>,
}

impl Remedies {
    /// Creates an empty measurement that will use `runs` runs per data point.
    pub fn new(runs: u64) -> Self {
        let all = (0..remedies().len() as i64).map(|remedy| (remedy, HIGH));
        let hedged = LOADS.into_iter().filter(|&load| load != HIGH);
        let hedged = hedged.flat_map(|load| [(NONE, load), (HEDGE, load)]);
        let empty = |(remedy, load)| Cell { remedy, load, runs: 0, served: [0; INTERVALS], took: Vec::new() };
        Self { runs, cells: all.chain(hedged).map(empty).collect() }
    }

    fn cell(&self, remedy: i64, load: i64) -> Option<&Cell> {
        self.cells.iter().find(|cell| (cell.remedy, cell.load) == (remedy, load) && cell.runs > 0)
    }

    /// Returns a plot line of `value` against load for one mitigation. Loads without a measured value are
    /// omitted.
    fn over_loads(&self, remedy: i64, value: impl Fn(&Cell) -> Option<u64>) -> Line {
        let point = |&load: &i64| Some((load.unsigned_abs(), value(self.cell(remedy, load)?)?));
        Line {
            name: remedies()[remedy as usize].title.to_owned(),
            points: LOADS.iter().filter_map(point).collect(),
        }
    }
}

/// Returns the mitigations, indexed by their dial value.
fn remedies() -> &'static [DialChoice] {
    REMEDY.dial.choices
}

impl Measured for Remedies {
    fn progress(&self) -> (usize, usize) {
        let done = self.cells.iter().map(|cell| cell.runs).sum::<u64>();
        (done as usize, self.cells.len() * self.runs as usize)
    }

    /// Simulates and measures one more run. Successive calls rotate through the mitigations, so that partial
    /// results are already comparable. The data for the plot over time is collected first, then the data for
    /// different loads.
    fn measure_next(&mut self) {
        let (over_time, over_loads) = self.cells.split_at_mut(remedies().len());
        let open = [over_time, over_loads].into_iter().find_map(|cells| {
            let open = cells.iter_mut().filter(|cell| cell.runs < self.runs);
            open.min_by_key(|cell| cell.runs)
        });
        if let Some(cell) = open {
            cell.add(Seed(cell.runs));
        }
    }

    fn plots(&self) -> Vec<Plot> {
        let seconds = INTERVAL.0 / Duration::secs(1).0;
        let over_time = |(remedy, choice): (usize, &DialChoice)| {
            let cell = self.cell(remedy as i64, HIGH);
            let point = |(nth, &served): (usize, &u64)| {
                let runs = cell.map_or(1, |cell| cell.runs);
                (INTERVAL.0 * nth as u64 + INTERVAL.0 / 2, served * 100 / (runs * seconds))
            };
            let points = cell.map(|cell| cell.served.iter().enumerate().map(point).collect());
            Line { name: choice.title.to_owned(), points: points.unwrap_or_default() }
        };
        let both =
            |value: fn(&Cell) -> Option<u64>| [NONE, HEDGE].map(|remedy| self.over_loads(remedy, value));
        vec![
            Plot {
                id: "remedies",
                title: say!("plot.goodput"),
                says: say!("plot.goodput.says"),
                x: Axis::TIME,
                y: Axis::linear(say!("plot.served-a-second"), Quantity::Hundredths),
                form: Form::Curve,
                lines: remedies().iter().enumerate().map(over_time).collect(),
                end: INTERVAL.0 * INTERVALS as u64,
            },
            Plot {
                id: "hedged-slowest",
                title: say!("plot.slowest"),
                says: say!("plot.slowest.says"),
                x: Axis::linear(say!("plot.requests-a-second"), Quantity::Count),
                y: Axis::linear(say!("plot.time"), Quantity::Nanos),
                form: Form::Curve,
                lines: both(Cell::p99_latency).to_vec(),
                end: 0,
            },
            Plot {
                id: "hedged-goodput",
                title: say!("plot.hedged"),
                says: say!("plot.hedged.says"),
                x: Axis::linear(say!("plot.requests-a-second"), Quantity::Count),
                y: Axis::linear(say!("plot.served-a-second"), Quantity::Hundredths),
                form: Form::Curve,
                lines: both(Cell::served_a_second).to_vec(),
                end: 0,
            },
        ]
    }
}

impl Cell {
    /// Runs the scene with `seed` and adds the results to this cell.
    fn add(&mut self, seed: Seed) {
        let dials = [("remedy", self.remedy), ("load", self.load)];
        let dials = dials.map(|(dial, value)| (format!("{SCENE}.{dial}"), value)).into();
        // This cannot fail: a test checks that the dials exist and that their values are in range.
        let spec =
            RunSpec::new(SCENE, Some(seed), Settings { dials, ..Settings::default() }, Tape::default());
        let Ok(spec) = spec else { return };
        let mut engine: Engine = spec.start();
        while engine.step().is_ok() {}
        for (nth, served) in self.served.iter_mut().enumerate() {
            let from = Duration(INTERVAL.0 * nth as u64);
            *served += cascade::served(engine.trace(), from, from + INTERVAL) as u64;
        }
        self.took.extend(cascade::until_settled(engine.trace()));
        self.runs += 1;
    }

    fn p99_latency(&self) -> Option<u64> {
        quantile(&self.took, 990_000).map(|slowest| slowest.0)
    }

    /// Returns the mean goodput over all intervals, in hundredths of a request per second.
    fn served_a_second(&self) -> Option<u64> {
        let seconds = INTERVAL.0 * INTERVALS as u64 / Duration::secs(1).0;
        Some(self.served.iter().sum::<u64>() * 100 / (self.runs.max(1) * seconds))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::extras::measured::measure_all;
    use lightcone_engine::sim::EventKind;

    #[test]
    fn goodput_plots_match_counts_from_the_trace() {
        let mut all = Remedies::new(1);
        measure_all(&mut all);
        let plots = all.plots();
        assert_eq!(plots.iter().map(|plot| plot.lines.len()).collect::<Vec<_>>(), [7, 2, 2]);
        // Count independently, from the labels of the clients' events.
        let at_high = Settings { dials: [(format!("{SCENE}.load"), HIGH)].into(), ..Settings::default() };
        let spec = RunSpec::new(SCENE, Some(Seed(0)), at_high, Tape::default()).expect("a scene");
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let trace = engine.trace();
        let until = INTERVAL.0 * INTERVALS as u64;
        let is_served = |event: &lightcone_engine::base::EventId| {
            trace.kind(*event) == EventKind::Decide
                && trace.label(*event).starts_with("served ")
                && trace.at(*event).0 < until
        };
        let served = trace.events().filter(is_served).count() as u64;
        let drawn: u64 = plots[0].lines[0].points.iter().map(|point| point.1).sum();
        assert_eq!(drawn, served * 50, "hundredths a second, in stretches of two");
        let at_ten = plots[2].lines[0].points.iter().find(|point| point.0 == 10).expect("a load");
        assert_eq!(at_ten.1, served * 100 / 18);
    }

    #[test]
    fn hedged_requests_help_at_low_load_but_hurt_at_high_load() {
        let mut all = Remedies::new(6);
        while !all.is_done() {
            all.measure_next();
        }
        let [time, slowest, goodput] = &all.plots()[..] else { panic!("three plots") };
        let at = |plot: &Plot, line: usize, load: u64| {
            plot.lines[line].points.iter().find(|point| point.0 == load).map(|point| point.1)
        };
        let low = [0, 1].map(|line| at(slowest, line, 3).expect("it is measured"));
        assert!(low[1] * 2 < low[0], "{low:?}");
        let high = [0, 1].map(|line| at(goodput, line, 10).expect("it is measured"));
        assert!(high[1] < high[0], "{high:?}");
        let given_up = [0, 1].map(|line| at(slowest, line, 10).expect("it is measured"));
        assert_eq!(
            given_up, [6_000_000_000; 2],
            "at ten a second the slowest of a hundred is given up in any case"
        );
        // After W2 recovers, every mitigation except hedging serves more requests than the baseline.
        let late = |line: usize| time.lines[line].points.iter().filter(|p| p.0 > 12_000_000_000).map(|p| p.1);
        let none: u64 = late(0).sum();
        for (line, name) in remedies().iter().enumerate().skip(1).filter(|(line, _)| *line as i64 != HEDGE) {
            assert!(late(line).sum::<u64>() > none, "{}", name.id);
        }
    }
}
