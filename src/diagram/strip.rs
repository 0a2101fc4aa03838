//! An overview of the whole run, shown above the timeline slider: how many events happened when, and where
//! messages were lost.
//!
//! Like the slider, it is measured in turns. It covers all recorded turns, including those after the current
//! position. Must not depend on how it is painted.

use lightcone_engine::base::TrueTime;
use lightcone_engine::sim::Trace;
use lightcone_words::say;

use crate::index::Index;
use crate::shape::{Drawing, Figure, Point, Shape, Style};
use crate::theme::Tone;

/// A histogram of the events and lost messages of a whole run, shown above the timeline slider.
#[derive(Clone, Debug, PartialEq)]
pub struct Strip {
    /// The number of events in each histogram bucket. Together, the buckets cover the whole recorded run.
    pub events: Vec<u32>,
    /// The number of lost messages in each bucket.
    pub losses: Vec<u32>,
    /// The current position in the run, from 0 to 1.
    pub now: f64,
}

impl Strip {
    /// Builds a histogram with `pieces` buckets. `index` must be up to date with `trace`.
    pub fn new(trace: &Trace, index: &Index, pieces: usize) -> Self {
        let (turns, pieces) = (trace.kept_turns(), pieces.max(1));
        let share = |turn: u64| (turn * pieces as u64).checked_div(turns).unwrap_or(0) as usize;
        let mut losses = vec![0; pieces];
        for at in index.loss_times() {
            losses[share(turn_at(trace, at)).min(pieces - 1)] += 1;
        }
        // The index of a bucket's first event. Past the last turn, this is the number of recorded events.
        let first = |piece: usize| {
            let turn = (turns * piece as u64).div_ceil(pieces as u64);
            if turn >= turns { trace.kept_events() as u32 } else { trace.turn_first(turn + 1).0 }
        };
        let start = if turns == 0 { trace.kept_events() as u32 } else { 0 };
        let edges: Vec<u32> =
            (0..=pieces).map(|piece| if piece == 0 { start } else { first(piece) }).collect();
        let events = edges.windows(2).map(|pair| pair[1] - pair[0]).collect();
        let now = if turns == 0 { 0.0 } else { trace.turns() as f64 / turns as f64 };
        Self { events, losses, now }
    }

    /// Draws the event counts as an area chart, with a flag for each bucket that has losses and a line at the
    /// current position.
    pub fn draw(&self, width: f64, height: f64) -> Drawing {
        let pieces = self.events.len() as f64;
        let max = f64::from(self.events.iter().copied().max().unwrap_or(0).max(1));
        let x = |piece: f64| width * piece / pieces;
        let mut points = vec![Point::new(0.0, height)];
        for (piece, &events) in self.events.iter().enumerate() {
            // The square root keeps a quiet period visible next to a busy one.
            let high = (f64::from(events) / max).sqrt() * height * 0.8;
            points.push(Point::new(x(piece as f64 + 0.5), height - high));
        }
        points.push(Point::new(width, height));
        let hill = Figure::new("density", "", Tone::Past)
            .with(Shape::Path { points, closed: true }, Style::fill(Tone::Past).faint(0.35));
        let flags =
            self.losses.iter().enumerate().filter(|(_, losses)| **losses > 0).map(|(piece, &losses)| {
                let x = x(piece as f64 + 0.5);
                let points = vec![Point::new(x - 3.5, 0.0), Point::new(x + 3.5, 0.0), Point::new(x, 6.0)];
                let line = Shape::Line(Point::new(x, 0.0), Point::new(x, height));
                Figure::new("mark-lost", "", Tone::Lost)
                    .with(Shape::Path { points, closed: true }, Style::fill(Tone::Lost))
                    .with(line, Style::line(Tone::Lost, 1.2).faint(0.7))
                    .named(say!("timeline.lost", losses), None)
            });
        let now = Shape::Line(Point::new(width * self.now, 0.0), Point::new(width * self.now, height));
        let now = Figure::new("now", "", Tone::Ink).with(now, Style::line(Tone::Ink, 2.0));
        Drawing {
            width,
            height,
            title: say!("timeline.title").to_owned(),
            description: say!(
                "timeline.summary",
                events = self.events.iter().sum::<u32>(),
                lost = self.losses.iter().sum::<u32>()
            ),
            layers: vec![vec![hill], flags.collect(), vec![now]],
        }
    }
}

/// Returns the number of the last simulation step (turn) that began at or before `at`.
fn turn_at(trace: &Trace, at: TrueTime) -> u64 {
    let (mut low, mut high) = (0, trace.kept_turns());
    while low < high {
        let middle = (low + high).div_ceil(2);
        if trace.turn_at(middle) <= at { low = middle } else { high = middle - 1 }
    }
    low
}
