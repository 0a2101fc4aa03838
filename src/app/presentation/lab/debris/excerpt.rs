//! Reduces the debris diagram to the part that a question or a counterexample is about.

use lightcone_diagram::debris::{DebrisDiagram, Dot};
use lightcone_diagram::theme::Tone;
use lightcone_words::say;

use crate::logic::lab::debris::sentences::joined;

/// The length of a cropped time axis, as a multiple of the current time. The excess leaves room for labels.
const MARGIN: f64 = 1.3;

/// Keeps only the events A and B with their timestamps, so that nothing else reveals their causal order.
pub(super) fn only_pair(whole: DebrisDiagram) -> DebrisDiagram {
    let DebrisDiagram { title, lanes, end, now, events, .. } = whole;
    let anonymous = |dot: Dot| {
        let stamp = dot.stamp.as_ref().map_or("", |it| it.0.as_str());
        let name = joined(&[dot.letter, &say!("debris.event-on", node = lanes[dot.lane].as_str()), stamp]);
        Dot { name, tone: Some(Tone::Accent), label: None, ..dot }
    };
    let events = Vec::from_iter(events.into_iter().filter(|it| !it.letter.is_empty()).map(anonymous));
    DebrisDiagram { title, lanes, end, now, shown: events.len(), events, ..DebrisDiagram::default() }
}

/// Stretches the events so far over the whole width. Removes later events, and the barriers that have not
/// blocked a message.
pub(super) fn up_to_now(mut diagram: DebrisDiagram) -> DebrisDiagram {
    let shown = diagram.shown;
    diagram.end = diagram.end.min(MARGIN * diagram.now);
    diagram.events.truncate(shown);
    diagram.impact.take_if(|it| *it >= shown);
    diagram.arrows.retain(|it| it.sent.1.is_some_and(|sent| sent < shown));
    for (_, event) in diagram.arrows.iter_mut().filter_map(|it| it.received.as_mut()) {
        event.take_if(|it| *it >= shown);
    }
    // A duplicate that is still in flight cannot matter once another copy has arrived.
    let arrived = Vec::from_iter(diagram.arrows.iter().filter_map(|it| it.received?.1.and(it.sent.1)));
    diagram.arrows.retain(
        |it| !matches!((it.sent.1, it.received), (Some(sent), Some((_, None))) if arrived.contains(&sent)),
    );
    diagram.walls.retain_mut(|wall| {
        wall.times.1 = wall.times.1.min(diagram.end);
        let mut lost = diagram.arrows.iter().filter(|it| it.received.is_none());
        lost.any(|it| {
            it.lanes.0.min(it.lanes.1) == wall.lane && (wall.times.0..wall.times.1).contains(&it.leaves)
        })
    });
    diagram
}
