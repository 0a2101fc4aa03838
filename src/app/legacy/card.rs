//! Draws a lesson's first run as a thumbnail without text, for the course map.
//!
//! Until the learner has answered, the run is shown only up to the question. Must not depend on where the
//! thumbnail is displayed.

use lightcone_course::lesson::{Along, Lesson, Moment, Reached};
use lightcone_course::scenes::{Scene, plots};
use lightcone_diagram as diagram;
use lightcone_diagram::chart::{ChartView, chart, stretches};
use lightcone_diagram::shape::{Drawing, Point, Shape};
use lightcone_diagram::{Source, Theme, Window, is_of_conversation, svg};
use lightcone_engine::base::{EventId, NodeId, TrueTime};

use crate::picture::with_trace;
use crate::view::Axis;

/// Width and height of the thumbnail, in pixels. It is scaled down for display, so its marks look thin.
const SIZE: (f64, f64) = (224.0, 128.0);
/// Total height cropped above and below the lanes, in pixels, where the axis and legend would be.
const CROPPED_HEIGHT: f64 = 60.0;
/// Maximum number of events in the thumbnail. The most recent ones are shown.
const EVENTS: usize = 14;

/// Returns a lesson's thumbnail as an SVG document in the surrounding page's colours, or `None` if the lesson
/// has no run.
///
/// Deprecated: the course map has no pictures. Use [`figure::of_lesson`](crate::figure::of_lesson) to draw a
/// step.
#[deprecated]
pub fn card(scene: &Scene, lesson: &Lesson, is_answered: bool) -> Option<String> {
    let moment = lesson.steps.iter().find_map(|step| step.moment.as_ref())?;
    let asked = moment.asked_at.as_ref().filter(|_| !is_answered).and_then(|until| until.reach(&moment.run));
    let asked = asked.filter(|asked| asked.engine.trace().len() >= EVENTS);
    let reached = match asked {
        Some(asked) => asked,
        None => moment.until.reach(moment.solution.as_ref().unwrap_or(&moment.run))?,
    };
    let plot =
        moment.look.chart.as_ref().and_then(|id| {
            plots::of(scene.id, reached.engine.trace()).into_iter().find(|plot| plot.id == id)
        });
    let (drawing, corner) = match plot {
        Some(plot) => {
            let trace = reached.engine.trace();
            let view = ChartView { stretches: &stretches(trace, &[]), ..ChartView::new(SIZE.0, SIZE.1) };
            (chart(&plot, view).draw(), Point::new(0.0, 0.0))
        }
        None => lanes(scene, moment, &reached),
    };
    Some(svg::part(&without_text(drawing), Theme::Page, corner, SIZE))
}

/// Draws the most recent events as a space-time diagram. Also returns the top-left corner of the area that
/// remains after cropping the margins.
fn lanes(scene: &Scene, moment: &Moment, reached: &Reached) -> (Drawing, Point) {
    let trace = reached.engine.trace();
    let node = |name: &str| trace.names().iter().position(|known| known == name);
    let named: Vec<&str> = match moment.look.lanes.is_empty() {
        true => scene.lanes.to_vec(),
        false => moment.look.lanes.iter().map(String::as_str).collect(),
    };
    let lanes: Vec<NodeId> = named.into_iter().filter_map(node).map(|place| NodeId(place as u16)).collect();
    let is_shown = |event: &EventId| {
        let is_on_lane = lanes.is_empty() || lanes.contains(&trace.node(*event));
        is_on_lane && (!moment.look.only_conversation || is_of_conversation(trace, &lanes, *event))
    };
    let first = trace.events().rev().filter(is_shown).take(EVENTS).last();
    let from = first.map_or(TrueTime::ZERO, |event| trace.at(event));
    let room = (trace.now().since(from).0 / 12).max(1) as f64;
    let axis = match moment.look.along {
        Along::Causes => Axis::Causal,
        Along::Time | Along::WallClocks => Axis::TrueTime,
    };
    let window = Window::new(from.0 as f64 - room, trace.now().0 as f64 + room);
    let view = diagram::View {
        lanes,
        axis,
        window: (axis == Axis::TrueTime).then_some(window),
        only_conversation: moment.look.only_conversation,
        gap_most: SIZE.1 / 2.0,
        speaks: false,
        ..diagram::View::new(SIZE.0, SIZE.1 + CROPPED_HEIGHT)
    };
    let faults = &reached.engine.setup().faults;
    let mut picture =
        with_trace(trace, axis, |source| diagram::space_time(&Source { faults, ..*source }, &view));
    picture.ticks.clear();
    picture.legend.clear();
    let ends = picture.lanes.first().zip(picture.lanes.last());
    let middle = ends.map_or(SIZE.1 / 2.0, |(first, last)| (first.y + last.y) / 2.0);
    (picture.draw(), Point::new(0.0, middle - SIZE.1 / 2.0))
}

/// Removes all text from a drawing, since it is unreadable at thumbnail size.
fn without_text(mut drawing: Drawing) -> Drawing {
    for figure in drawing.layers.iter_mut().flatten() {
        // The line samples in a chart's legend are meaningless without their names.
        if figure.class == "label" {
            figure.shapes.clear();
        }
        figure.shapes.retain(|(shape, _)| !matches!(shape, Shape::Text { .. }));
        figure.name.clear();
    }
    drawing
}

#[expect(deprecated, reason = "it is released")]
#[cfg(test)]
mod tests {
    use super::*;
    use lightcone_course::lesson::syllabus;

    #[test]
    fn every_lesson_has_a_thumbnail_without_text() {
        for topic in syllabus::topics() {
            let file = format!("{}/../../www/lessons/{}.md", env!("CARGO_MANIFEST_DIR"), topic.id);
            let text = std::fs::read_to_string(&file).expect("a lesson");
            let staged = crate::lesson_file::read(&file, &text).expect("a lesson");
            let pictures = [false, true].map(|is_answered| card(staged.scene, &staged.lesson, is_answered));
            for picture in pictures {
                let picture = picture.unwrap_or_else(|| panic!("{}: it has no picture", topic.id));
                assert!(!picture.contains("<text"), "{}: {picture}", topic.id);
                let marks = picture.matches("<g class").count();
                assert!((2..400).contains(&marks), "{}: {marks} marks", topic.id);
                assert!(picture.len() < 60_000, "{}: {} bytes", topic.id, picture.len());
            }
        }
    }
}
