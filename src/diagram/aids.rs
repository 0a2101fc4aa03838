//! A lesson's visual aids as shapes: fuses and marks on the lanes, large outcomes, and two runs as twins.

mod fuse;
pub mod names;
pub mod outcome;
mod pictogram;
pub mod twins;

use lightcone_engine::base::{EventId, MessageId, NodeId, TrueTime};

pub use self::fuse::{Fuse, FuseSet};
use self::pictogram::State;
use crate::layout::Sheet;
use crate::shape::{Figure, Handle, Point};
use crate::source::flight_time;
use crate::{Axis, Stage};

/// What a step adds to its lanes.
#[derive(Clone, Debug, Default)]
pub struct LaneAids {
    /// The fuses of each `fuse` line.
    pub fuses: Vec<FuseSet>,
    /// Icons by name, with their places.
    pub marks: Vec<(&'static str, Marked)>,
    /// Whether the cards stand at the end of the lanes, where they cover neither.
    pub parks_cards: bool,
}

/// Where an icon stands.
#[derive(Clone, Copy, Debug)]
pub enum Marked {
    /// At an event.
    Event(EventId),
    /// As an outline, where a lost message should have arrived.
    Lost(MessageId),
}

/// The aids of a stage, on the screen.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Placed {
    /// Behind the arrows.
    pub bars: Vec<Figure>,
    /// In front of them.
    pub signs: Vec<Figure>,
    pub handles: Vec<Handle>,
    /// The fuses in words.
    pub description: String,
}

/// The tips of a stage's fuses that can be dragged.
pub fn handles(stage: &Stage) -> &[Handle] {
    &stage.details.aids.handles
}

/// Places fuses and marks, and keeps labels off them.
pub(crate) fn lay(sheet: &mut Sheet<'_>) {
    let aids = &sheet.staging.aids;
    aids.fuses.iter().for_each(|set| fuse::lay(sheet, set));
    let (trace, frame) = (sheet.source.trace, sheet.frame);
    let size = (0.36 * frame.gap).min(0.09 * frame.width).clamp(20.0, 46.0);
    for &(icon, marked) in &aids.marks {
        let (node, at, state) = match marked {
            Marked::Event(event) if sheet.sees(event) => (trace.node(event), trace.at(event), State::Present),
            Marked::Lost(message) if sheet.is_outside() => {
                let Some(sent) = trace.sent(message) else { continue };
                let due = trace.at(sent).0 + flight_time(trace, message).unwrap_or(0.0) as u64;
                (trace.receiver(message), TrueTime(due), State::Missing)
            }
            _ => continue,
        };
        let x = along(sheet, node, at).filter(|x| (frame.left - 0.5..=frame.right + 0.5).contains(x));
        let Some((row, x)) = sheet.row(node).zip(x) else { continue };
        let middle = Point::new(x, row.y + row.outward * (0.5 * size + 10.0));
        sheet.block(middle, 0.5 * size);
        for spot in sheet.spots.iter_mut().filter(|spot| spot.row.node == node && (spot.at.x - x).abs() < 1.0)
        {
            spot.clear = size + 14.0;
        }
        sheet.details.aids.signs.insert(0, pictogram::figure(icon, frame.turned(middle), size, state));
    }
}

/// Where an instant stands on a node's lane, if the axis is one of time.
fn along(sheet: &Sheet<'_>, node: NodeId, at: TrueTime) -> Option<f64> {
    match sheet.frame.axis {
        Axis::TrueTime => Some(sheet.frame.x(at.0 as f64)),
        Axis::Wall => Some(sheet.frame.x(sheet.source.trace.wall_at(node, at).0 as f64)),
        Axis::Causal | Axis::Lamport => None,
    }
}
