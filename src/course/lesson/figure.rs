//! A step whose picture is a figure from text, and no run of a scene.
//!
//! Must not know the notation: the caller of the reader turns it into a trace.

use lightcone_engine::base::EventId;
use lightcone_engine::clocks::{self, ClockEntry};
use lightcone_engine::sim::{Engine, Trace};

use super::Said;
use super::block::{Bad, Line};
use super::reader::Reader;
use crate::scenes::{self, Evidence, RunSpec};

/// Reads the text of a `figure` block. An error has its line in the block, counted from 1.
pub type ReadFigure<'a> = &'a dyn Fn(&str) -> Result<Trace, (usize, String)>;

/// The clocks that need nothing but a figure.
const CLOCKS: [&str; 2] = ["lamport", "vector"];

/// A figure as a step shows it.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Figure {
    /// What happens in it.
    pub trace: Trace,
    /// The clock whose stamps show once the step is answered.
    pub clock: Option<&'static ClockEntry>,
    /// The event whose causes and effects show once the step is answered.
    pub select: Option<EventId>,
}

impl Figure {
    /// A figure with the lines of its step's `run` block. Those that cannot be read go to `bad`.
    pub(super) fn new(trace: Trace, reader: &Reader, lines: &[Line<'_>], bad: &mut Vec<Bad>) -> Self {
        let mut figure = Self { trace, clock: None, select: None };
        let mut read = |&(place, key, value): &Line<'_>| {
            let at = |why: String| (place, why);
            match key {
                "clock" if CLOCKS.contains(&value) => figure.clock = clocks::find(value),
                "clock" => {
                    return Err(at(format!(
                        "{value:?} is not a clock of a figure; choose lamport or vector"
                    )));
                }
                "select" => {
                    let event = reader.pick(value).map_err(at)?.find(&figure.trace);
                    figure.select =
                        Some(event.ok_or_else(|| at(format!("the figure has no event `{value}`")))?);
                }
                _ if key.split(' ').next() == Some("shows") => {}
                _ => {
                    return Err(at(format!(
                        "{key:?} cannot be used with a figure; use shows, select or clock"
                    )));
                }
            }
            Ok(())
        };
        bad.extend(lines.iter().filter_map(|line| read(line).err()));
        figure
    }

    /// A text of the step as HTML, with its numbers out of the figure.
    pub fn html(&self, said: &Said) -> String {
        self.with_evidence(|evidence| said.html(evidence))
    }

    /// The figure as facts and measures see it.
    pub fn with_evidence<T>(&self, read: impl FnOnce(&Evidence<'_>) -> T) -> T {
        // The reader lets nothing through that would read the scene.
        read(&Evidence::new(&Engine::of_record(self.trace.clone()), &RunSpec::of(scenes::OPENING), true))
    }
}
