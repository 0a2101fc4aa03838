//! Keeps the diagram's vector timestamps apart from the vectors that the program itself maintains. A protocol
//! shows its vectors as plain text, and any other simulation gets an explanatory note.

use lightcone_diagram::shape::{Anchor, Font, Point};
use lightcone_diagram::{CardView, Label, Picture, Staging, Tone, View};
use lightcone_engine::sim::{Item, Widget};
use lightcone_words::say;

use crate::Model;

/// Line height in pixels of the footnote that explains why the diagram's vector timestamps differ from the
/// program's.
const LINE: f64 = 15.0;
/// Total height of the footnote, in pixels.
const ROOM: f64 = 2.0 * LINE + 4.0;

/// Shows the program's vectors on the cards as text.
pub(super) fn make_plain(staging: &mut Staging<'_>) {
    for row in staging.cards.iter_mut().flat_map(|card| &mut card.rows) {
        if let Widget::Vector { cells, .. } = &row.widget {
            let text = Vec::from_iter(cells.iter().map(u64::to_string)).join(", ");
            row.widget = Widget::Value(Item::new(text));
        }
    }
}

/// Returns whether the vector timestamps in the diagram visibly differ from the program's own vector clocks.
/// They do if a node's state panel shows vectors, but none equals the timestamp of its latest event.
pub(super) fn differ(model: &Model, view: &View) -> bool {
    let differs = |card: &CardView| {
        let Some(last) = model.trace().last_of(card.node) else { return false };
        let stamp: Vec<u64> = model.causality().vector(last).into_iter().map(u64::from).collect();
        let mut own = card.rows.iter().filter_map(|row| match &row.widget {
            Widget::Vector { cells, .. } => Some(cells),
            _ => None,
        });
        own.clone().next().is_some() && own.all(|cells| *cells != stamp)
    };
    view.shows("stamps")
        && model.view.clock == "vector"
        && !model.features().is_standalone
        && model.instrument().is_none()
        && model.staging().cards.iter().any(differs)
}

/// Returns `view` with its height reduced, to leave room for the footnote about differing vector timestamps.
pub(super) fn above(view: &View) -> View {
    View { height: view.height - view.below - ROOM, below: 0.0, ..view.clone() }
}

/// Adds the footnote that explains why the diagram's vector timestamps differ from the program's. `picture`
/// must have been laid out with [`above`], and is extended to fill `view`.
pub(super) fn write(picture: &mut Picture, view: &View) {
    let (frame, added) = (&mut picture.frame, view.below + ROOM);
    if frame.is_vertical {
        frame.width += added;
    } else {
        frame.height += added;
        frame.content_height += added;
    }
    let bottom = view.height - view.below - 7.0;
    let lines = [
        (say!("stamps.count-every-event"), Tone::Accent, bottom - LINE),
        (say!("stamps.own-vector"), Tone::Ink, bottom),
    ];
    for (text, tone, y) in lines {
        let at = picture.frame.turned(Point::new(16.0, y));
        let (anchor, font) = (Anchor::Start, Font::Small);
        picture.labels.push(Label { at, text: text.to_owned(), anchor, font, tone, hit: None, owner: None });
        if view.speaks {
            picture.description.extend([" ", text]);
        }
    }
}
