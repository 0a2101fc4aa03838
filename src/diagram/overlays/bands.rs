//! Whether all that clients were told can be true of one record: the order that shows it, or what cannot be.
//!
//! # What it does
//! If there is an order, a mark on each operation shows when it may have taken effect, with its place in that order. If
//! there is none, the two values that the record would have had at once stand above the lanes, and the operations that
//! say so stand out.
//!
//! # The assumption it breaks
//! That a store which always answers, answers as one record would.
//!
//! # What to look for
//! A band with a broken edge within a whole one: the record had the one value all the time, and yet it had the other.
//!
//! # Sources
//! Herlihy and Wing 1990, "Linearizability"; Gibbons and Korach 1997, "Testing shared memories".

use lightcone_analysis::history::bands::Band as Held;
use lightcone_words::{english, say};

use super::Overlay;
use super::operations::{HALF, x};
use crate::layout::Sheet;
use crate::picture::{Band, BandKind};
use crate::shape::{Anchor, Font, Point};
use crate::source::Source;
use crate::theme::Tone;
use crate::view::{Axis, View, ViewAs};

pub(super) const OVERLAY: Overlay = Overlay {
    id: "bands",
    title: english!("overlay.bands"),
    effect: english!("overlay.bands-effect"),
    is_usual: true,
    doc: lightcone_engine::module_doc!("bands.rs"),
    draw,
};

/// How high a band is, and how far the second is below the first, in pixels.
const HIGH: f64 = 10.0;
const BELOW: f64 = 18.0;
/// Where the first one begins, in pixels: below the marks of the axis.
const TOP: f64 = 44.0;
/// The same where the axis runs down: they stand at the outer edge, beside the words of the last lane, with their values alone.
const NARROW: f64 = 5.0;
const BESIDE: f64 = 9.0;
/// From line to line of the sentence below them, in pixels: so far that no line takes the room of the next.
const LINE: f64 = 18.0;

/// How much room a contradiction takes: above the lanes, and below them where the axis runs down.
pub(crate) fn room(source: &Source<'_>, view: &View) -> f64 {
    let Some(said) = said(source, view) else { return 0.0 };
    said.below + 4.0 + LINE * said.lines.len() as f64
}

/// Why there is no single record, in lines.
struct Said {
    lines: Vec<String>,
    /// How much room the two bands take before it.
    below: f64,
}

fn said(source: &Source<'_>, view: &View) -> Option<Said> {
    let length = view.width - 14.0;
    if !view.shows(OVERLAY.id) || view.view_as != ViewAs::Outside {
        return None;
    }
    let shown = source.index.operations(source.trace);
    let Some(clash) = shown.clash(source, view) else {
        return Some(Said { lines: lines(&shown.order_says(source.trace, view)?, length), below: 0.0 });
    };
    // Where the axis runs down there is room for a short sentence.
    let is_brief = view.is_brief || view.look.is_vertical;
    // Times say nothing in a picture that shows none.
    let has_times = view.drawn_axis() == Axis::TrueTime || source.trace.is_timeless();
    let sentence = match has_times {
        true => shown.sentence(source.trace, clash, is_brief)?,
        false => shown.forbidden(source.trace, clash),
    };
    let below = if view.look.is_vertical || shown.both(clash).is_none() { 0.0 } else { 2.0 * BELOW };
    Some(Said { lines: lines(&sentence, length), below })
}

/// A sentence in lines that are no longer than that.
fn lines(sentence: &str, length: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in sentence.split(' ') {
        match lines.last_mut() {
            Some(line) if Font::Small.width(line) + Font::Small.width(word) + 24.0 < length => {
                *line += " ";
                *line += word;
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

fn draw(sheet: &mut Sheet<'_>) {
    // Nobody but the observer knows what all clients were told.
    if !sheet.is_outside() {
        return;
    }
    draw_order(sheet);
    if !sheet.staging.is_strip {
        draw_contradiction(sheet);
    }
}

/// The place of each operation in an order that is right, where it may have taken effect.
fn draw_order(sheet: &mut Sheet<'_>) {
    let shown = sheet.source.index.operations(sheet.source.trace);
    // What is right as single records may still break what is asked for; and where less is asked for, the words of the operations
    // have their places in the order.
    if shown.clash(sheet.source, sheet.view).is_some() || shown.is_order(sheet.view) {
        return;
    }
    for (operation, place) in shown.places.iter().enumerate() {
        let Some((nth, moment)) = *place else { continue };
        let row = sheet.rows.iter().find(|row| row.node == shown.history.node(operation)).copied();
        let (Some(row), Some(at)) = (row, x(sheet, moment)) else { continue };
        let own = x(sheet, shown.history.operations()[operation].call).unwrap_or(at);
        // Several may take effect at one call, one right after the other.
        let at = at.max(own) + 1.5;
        if !(sheet.frame.left..=sheet.frame.right).contains(&at) {
            continue;
        }
        let half = HALF.min(sheet.frame.gap * 0.3);
        let name = sheet.speak(|| format!("{nth}: {}", shown.history.says(operation)));
        sheet.picture.bands.push(Band {
            kind: BandKind::Moment,
            at: Point::new(at - 1.5, row.y - half),
            width: 3.0,
            height: 2.0 * half,
            name,
        });
        if sheet.frame.is_vertical {
            // A bare number would be taken for a time or a value there.
            continue;
        }
        let places = [
            (Point::new(at, row.y + half + 10.0), Anchor::Middle),
            (Point::new(at + 4.0, row.y + 3.5), Anchor::Start),
        ];
        sheet.write(&nth.to_string(), Font::Small, Tone::Accent, &places);
    }
}

/// From where to where a band is in sight.
fn extent(sheet: &Sheet<'_>, band: &Held) -> Option<(f64, f64)> {
    let frame = sheet.frame;
    let from = band.from.map_or(Some(frame.left), |(instant, _)| x(sheet, instant))?;
    let (from, to) = (from.max(frame.left), x(sheet, band.to.0)?.min(frame.right));
    (from <= to).then_some((from, to))
}

/// The two values that the record would have had at once.
fn draw_contradiction(sheet: &mut Sheet<'_>) {
    let shown = sheet.source.index.operations(sheet.source.trace);
    let Some(clash) = shown.clash(sheet.source, sheet.view) else { return };
    let Some(both) = shown.both(clash) else { return };
    let frame = sheet.frame;
    for (nth, band) in both.into_iter().enumerate() {
        let Some((from, to)) = extent(sheet, band) else { continue };
        let text = match shown.history.text(band.value) {
            "" => say!("operation.empty"),
            text => text,
        };
        let when =
            if band.is_whole { say!("operation.all-the-time") } else { say!("operation.at-some-moment") };
        let says = format!("{text} {when}");
        let (y, high) = match frame.is_vertical {
            true => (frame.height - BESIDE * (2 - nth) as f64 - 1.0, NARROW),
            false => (TOP + BELOW * nth as f64, HIGH),
        };
        let kind = if band.is_whole { BandKind::Whole } else { BandKind::Part };
        let name = sheet.speak(|| say!("operation.one-record", says));
        sheet.picture.bands.push(Band {
            kind,
            at: Point::new(from, y),
            width: (to - from).max(3.0),
            height: high,
            name,
        });
        if frame.is_vertical {
            let middle = y + high / 2.0;
            let places = [to + 21.0, from - BESIDE - 5.0, to + 34.0]
                .map(|down| (Point::new(middle, down), Anchor::Middle));
            let beside =
                (Point::new(frame.height - 2.0 * BESIDE - 4.0, from.midpoint(to) + 3.5), Anchor::End);
            let is_said =
                sheet.write_on_screen(text, Font::Small, Tone::Ink, &[&places[..], &[beside]].concat());
            sheet.picture.counts.unsaid += usize::from(!is_said);
            continue;
        }
        let places = [
            (Point::new(to + 6.0, y + 9.0), Anchor::Start),
            (Point::new(from - 6.0, y + 9.0), Anchor::End),
            (Point::new((from + to) / 2.0, y + 9.0), Anchor::Middle),
        ];
        sheet.write(&says, Font::Small, Tone::Ink, &places);
    }
}

/// Keeps the words of the last lane off the two bands where the axis runs down.
fn keep_free(sheet: &mut Sheet<'_>) {
    let shown = sheet.source.index.operations(sheet.source.trace);
    let both = shown.clash(sheet.source, sheet.view).and_then(|clash| shown.both(clash));
    for (from, to) in both.into_iter().flatten().filter_map(|band| extent(sheet, band)).collect::<Vec<_>>() {
        let steps = ((to - from) / (2.0 * BESIDE)).ceil() as usize;
        for step in 0..=steps {
            let at = (from + 2.0 * BESIDE * step as f64).min(to);
            sheet.block(Point::new(at, sheet.frame.height - BESIDE), BESIDE);
        }
    }
}

/// Why that can't be: before any other word, for half of a sentence says the contrary.
pub(crate) fn say_why(sheet: &mut Sheet<'_>) {
    let frame = sheet.frame;
    let foot = if sheet.view.drawn_axis() == Axis::TrueTime && !sheet.source.trace.is_timeless() {
        0.0
    } else {
        LINE
    };
    let start = Point::new(
        14.0,
        if frame.is_vertical { frame.width + 14.0 - foot - sheet.view.below } else { TOP + 10.0 },
    );
    let Some(Said { lines, below }) = said(sheet.source, sheet.view).filter(|_| !sheet.staging.is_strip)
    else {
        return;
    };
    if frame.is_vertical {
        keep_free(sheet);
    }
    // Where the axis runs down it stands below the cards.
    let first = if frame.is_vertical { start.y - LINE * lines.len() as f64 - 4.0 } else { start.y + below };
    for (nth, line) in lines.iter().enumerate() {
        let at = Point::new(start.x, first + LINE * nth as f64);
        sheet.write_on_screen(line, Font::Small, Tone::Ink, &[(at, Anchor::Start)]);
    }
}
