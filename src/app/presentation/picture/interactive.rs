//! Draws a step's picture together with the positions at which it can be dragged or tapped.

use lightcone_diagram::event_diagram::{Layout, Target};
use lightcone_diagram::instruments::{self, Handle};
use lightcone_diagram::shape::Point;
use lightcone_diagram::{Drawing, Stage};
use lightcone_engine::base::EventId;

use super::{PictureCache, PictureKind};
use crate::Model;
use crate::presentation::picture::aids::{RestCache, below_outcomes};

/// The height in pixels of the banner with the step's results.
const BANNER: f64 = 60.0;

/// The maximum distance in pixels at which a tap selects an event.
const TAP_RADIUS: f64 = 22.0;

/// A drawing with its interactive parts. All positions are in the drawing's coordinates.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Interactive {
    /// The shapes.
    pub drawing: Drawing,
    /// The drag handles.
    pub handles: Vec<Handle>,
    /// The events that can be selected, in the order of the trace.
    pub events: Vec<EventSpot>,
}

/// An event in a space-time diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct EventSpot {
    /// The event.
    pub event: EventId,
    /// The centre of its marker.
    pub at: Point,
    /// Its accessible name.
    pub name: String,
}

impl Interactive {
    pub(super) fn of_stage(stage: &Stage) -> Self {
        let picture = &stage.picture;
        let mut events = Vec::new();
        for dot in &picture.dots {
            let spot =
                EventSpot { event: dot.event, at: picture.frame.turned(dot.at), name: dot.name.clone() };
            events.insert(events.partition_point(|it: &EventSpot| it.event < dot.event), spot);
        }
        Self { drawing: stage.draw(), handles: lightcone_diagram::aids::handles(stage).to_vec(), events }
    }

    pub(crate) fn of_layout(layout: &Layout) -> Self {
        let spot = |index: usize| EventSpot {
            event: EventId(index as u32),
            at: layout.dot(index),
            name: layout.figure.describe(Target::Event(index)),
        };
        let events = (0..layout.figure.events.len()).map(spot).collect();
        Self { drawing: layout.draw(), handles: Vec::new(), events }
    }

    /// Returns the event that a tap at `point` selects, if any.
    pub fn event_at(&self, point: Point) -> Option<EventId> {
        let near = self.events.iter().map(|it| (it.at.distance(point), it.event));
        near.filter(|it| it.0 <= TAP_RADIUS).min_by(|a, b| a.0.total_cmp(&b.0)).map(|it| it.1)
    }

    /// Replaces the drawing with the result of `stack`, which must put something above it.
    fn below(mut self, stack: impl FnOnce(Drawing) -> Drawing) -> Self {
        let height = self.drawing.height;
        self.drawing = stack(self.drawing);
        let down = self.drawing.height - height;
        self.handles.iter_mut().for_each(|handle| handle.area.y += down);
        self.events.iter_mut().for_each(|event| event.at.y += down);
        self
    }
}

impl PictureCache {
    /// Draws the same as [`PictureCache::lesson_drawing`], below the banner with the step's results if there is
    /// one.
    pub(crate) fn interactive(&mut self, model: &Model, size: (f64, f64), is_vertical: bool) -> Interactive {
        let size = (size.0, size.1 - RestCache::default().band(model).map_or(0.0, |_| BANNER));
        let picture = match PictureKind::of(model) {
            PictureKind::Lanes => {
                Some(Interactive::of_stage(&self.stage(model, &model.lesson_view(size, is_vertical), 0.0)))
            }
            PictureKind::Instrument => self.interactive_instrument(model, size),
            PictureKind::Chart | PictureKind::World => None,
        };
        let picture = picture.unwrap_or_else(|| Interactive {
            drawing: self.lesson_drawing(model, size, is_vertical),
            ..Interactive::default()
        });
        picture.below(|drawing| below_outcomes(model, drawing, BANNER))
    }

    fn interactive_instrument(&mut self, model: &Model, size: (f64, f64)) -> Option<Interactive> {
        let (instrument, strip) = self.instrument_and_strip(model, size)?;
        let (drawing, handles) = (instrument.drawing, instrument.handles);
        Some(match strip {
            Some(strip) => {
                let both = Interactive::of_stage(&strip).below(|lanes| instruments::stacked(drawing, lanes));
                Interactive { handles, ..both }
            }
            None => Interactive { drawing, handles, events: Vec::new() },
        })
    }
}
