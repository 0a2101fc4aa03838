//! Compares the delay and loss of frames over a reserved circuit and over a shared link.
//!
//! Every point aggregates several runs of the scene `circuit`. All points use the same seeds, so the
//! strategies see the same traffic. Must not depend on how a link is shared.

use lightcone_analysis::plots::{Axis, Form, Line, Plot, Quantity};
use lightcone_engine::base::{Duration, Seed, Sort};
use lightcone_words::say;

use crate::scenes::extras::measured::Measured;
use crate::scenes::{RunSpec, circuit};

/// The ID of the scene that is measured.
pub const SCENE: &str = circuit::SCENE.id;

/// A link-sharing strategy: its display name, and the dial settings that select it.
type Strategy = (&'static str, [(&'static str, &'static str); 3]);

static STRATEGIES: [Strategy; 4] = [
    (
        say!("plot.circuit"),
        [("circuit.sharing", "circuit"), ("circuit.room", "8"), ("circuit.sender", "datagrams")],
    ),
    (
        say!("plot.small-buffer"),
        [("circuit.sharing", "packets"), ("circuit.room", "8"), ("circuit.sender", "datagrams")],
    ),
    (
        say!("plot.large-buffer"),
        [("circuit.sharing", "packets"), ("circuit.room", "1000"), ("circuit.sender", "datagrams")],
    ),
    (
        say!("plot.stream"),
        [("circuit.sharing", "packets"), ("circuit.room", "8"), ("circuit.sender", "stream")],
    ),
];

/// The loads to measure, as percentages of the link's capacity.
const LOADS: [i64; 8] = [40, 60, 80, 90, 95, 100, 110, 130];
/// The load at which the delay distribution is plotted, as a percentage of the link's capacity.
const BUSY: i64 = 90;
/// The percentiles shown in the plot of the delay distribution.
const PERCENTILES: [usize; 11] = [1, 5, 10, 25, 50, 75, 90, 95, 98, 99, 100];

/// The measurements for one link-sharing strategy at one load.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Cell {
    way: usize,
    load: i64,
    /// The number of runs measured so far.
    runs: u64,
    /// The sorted delays of sender A's delivered frames, across all runs.
    took: Vec<Duration>,
    /// The number of frames that sender A created, including lost ones.
    made: usize,
}

/// An incremental measurement that compares link-sharing strategies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedLine {
    runs: u64,
    cells: Vec<Cell>,
}

impl SharedLine {
    /// Creates an empty measurement that will use `runs` runs per data point.
    pub fn new(runs: u64) -> Self {
        let of_load = |load| {
            (0..STRATEGIES.len()).map(move |way| Cell { way, load, runs: 0, took: Vec::new(), made: 0 })
        };
        let others = LOADS.into_iter().filter(|&load| load != BUSY);
        Self { runs, cells: std::iter::once(BUSY).chain(others).flat_map(of_load).collect() }
    }

    /// Returns one plot line for each strategy for sharing the link. The callback `points` converts one
    /// strategy's measurements, sorted by load, into `(x, y)` points.
    fn lines(&self, points: impl Fn(&[&Cell]) -> Vec<(u64, u64)>) -> Vec<Line> {
        let line = |(way, (name, _)): (usize, &Strategy)| {
            let mut cells: Vec<&Cell> =
                self.cells.iter().filter(|cell| cell.way == way && cell.made > 0).collect();
            cells.order_by_key(|cell| cell.load);
            Line { name: (*name).to_owned(), points: points(&cells) }
        };
        STRATEGIES.iter().enumerate().map(line).collect()
    }

    /// Returns one plot line per sharing strategy, showing `value` against load.
    fn over_loads(&self, value: impl Fn(&Cell) -> u64) -> Vec<Line> {
        self.lines(|cells| cells.iter().map(|cell| (cell.load.unsigned_abs(), value(cell))).collect())
    }
}

impl Measured for SharedLine {
    fn progress(&self) -> (usize, usize) {
        let done = self.cells.iter().map(|cell| cell.runs).sum::<u64>();
        (done as usize, self.cells.len() * self.runs as usize)
    }

    /// Measures one more run. The sharing strategies take turns, so that they progress together.
    fn measure_next(&mut self) {
        let (busy, others) = self.cells.split_at_mut(STRATEGIES.len());
        let open = [busy, others].into_iter().find_map(|cells| {
            let open = cells.iter_mut().filter(|cell| cell.runs < self.runs);
            open.min_by_key(|cell| cell.runs)
        });
        if let Some(cell) = open {
            cell.add(Seed(cell.runs));
        }
    }

    fn plots(&self) -> Vec<Plot> {
        let load = Axis::linear(say!("plot.load"), Quantity::Count);
        let distribution = |cells: &[&Cell]| {
            let cell = cells.iter().find(|cell| cell.load == BUSY);
            cell.map(|cell| cell.distribution()).unwrap_or_default()
        };
        vec![
            Plot {
                id: "delay-distribution",
                title: say!("plot.shared-line"),
                says: say!("plot.shared-line.says"),
                x: Axis::linear(say!("plot.delay"), Quantity::Nanos),
                y: Axis::linear(say!("plot.of-a-hundred"), Quantity::Count),
                form: Form::Curve,
                lines: self.lines(distribution),
                end: 0,
            },
            Plot {
                id: "delay-by-load",
                title: say!("plot.delay-by-load"),
                says: say!("plot.delay-by-load.says"),
                x: load,
                y: Axis::linear(say!("plot.mean-delay"), Quantity::Nanos),
                form: Form::Curve,
                lines: self.over_loads(Cell::mean),
                end: 0,
            },
            Plot {
                id: "loss-by-load",
                title: say!("plot.lost-by-load"),
                says: say!("plot.lost-by-load.says"),
                x: load,
                y: Axis::linear(say!("plot.lost-of-a-hundred"), Quantity::Hundredths),
                form: Form::Curve,
                lines: self.over_loads(Cell::lost),
                end: 0,
            },
        ]
    }
}

impl Cell {
    /// Runs the scene with `seed` and adds the results to this cell.
    fn add(&mut self, seed: Seed) {
        let load = self.load.to_string();
        let [sharing, room, sender] = STRATEGIES[self.way].1;
        let dials = [sharing, room, sender, ("circuit.load", &load)];
        let spec = RunSpec::of(&circuit::SCENE).with_dials(&dials);
        let mut spec = spec.expect("dials of the scene and values in their range");
        spec.seed = seed;
        let mut engine = spec.start();
        while engine.step().is_ok() {}
        let fates = circuit::fates(engine.trace());
        self.made += fates.len();
        self.took.extend(fates.into_iter().flatten());
        self.took.order();
        self.runs += 1;
    }

    /// Returns `(delay, percentile)` points over all created frames. Percentiles that fall among the lost
    /// frames are omitted.
    fn distribution(&self) -> Vec<(u64, u64)> {
        let point = |&share: &usize| {
            let rank = (self.made * share).div_ceil(100);
            Some((self.took.get(rank.max(1) - 1)?.0, share as u64))
        };
        PERCENTILES.iter().filter_map(point).collect()
    }

    fn mean(&self) -> u64 {
        self.took.iter().map(|took| took.0).sum::<u64>() / (self.took.len() as u64).max(1)
    }

    /// Returns the frame loss rate, in hundredths of a per cent.
    fn lost(&self) -> u64 {
        (self.made - self.took.len()) as u64 * 10_000 / (self.made as u64).max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenes::extras::measured::measure_all;

    #[test]
    fn load_degrades_a_shared_link_but_not_a_reserved_circuit() {
        let mut all = SharedLine::new(2);
        measure_all(&mut all);
        let [delays, mean, lost] = &all.plots()[..] else { panic!("three plots") };
        let values = |plot: &Plot, way: usize| plot.lines[way].points.iter().map(|p| p.1).collect::<Vec<_>>();
        // The delay is 10 ms to M, at most two other slots plus A's own, and 10 ms to Z. It is constant
        // because A sends at the rate of its slots.
        assert!(delays.lines[0].points.iter().all(|point| point.0 == 50_000_000));
        assert_eq!(values(mean, 0), [50_000_000; LOADS.len()]);
        assert_eq!(values(lost, 0), [0; LOADS.len()]);
        // With a large buffer, the delay grows with the load and nothing is lost.
        let unbounded = values(mean, 2);
        assert!(unbounded.is_sorted() && unbounded[7] > 4 * unbounded[2], "{unbounded:?}");
        assert_eq!(values(lost, 2), [0; LOADS.len()]);
        // With a buffer of eight, a frame waits for at most eight slots plus the frame being transmitted.
        let bounded = &delays.lines[1].points;
        assert!(bounded.iter().all(|point| point.0 <= 20_000_000 * 10 + 20_000_000), "{bounded:?}");
        let lossy = values(lost, 1);
        assert!(lossy[0] == 0 && lossy[7] > 500, "{lossy:?}");
        assert_eq!(values(lost, 3)[..3], [0; 3], "a stream sends again");
    }
}
