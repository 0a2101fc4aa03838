//! Labelled intervals of a run that are shaded behind a chart's lines, such as the time for which a node was
//! slow or a link was cut.
//!
//! Must not depend on what the lines measure.

use lightcone_engine::base::Sort;
use lightcone_engine::sim::{EventKind, Note, NoteKind, SpanKind, Trace};
use lightcone_words::say;

use super::scale::Scale;
use crate::look::is_note_left_out;
use crate::shape::Font;

/// Maximum number of intervals drawn on a chart. If there are more, the longest are kept.
const MAX_INTERVALS: usize = 5;

/// A labelled time interval during which some condition held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// A label that names the condition and the affected nodes, such as `W2 slow`.
    pub says: String,
    /// The start of the interval, in nanoseconds of true time.
    pub from: u64,
    /// The end of the interval in nanoseconds, or `None` if it has not ended.
    pub to: Option<u64>,
}

/// Returns the intervals to shade for a run, up to the trace's current position: the effects of faults, and
/// the states that programs report. States named in `without` are omitted.
pub fn stretches(trace: &Trace, without: &[String]) -> Vec<Stretch> {
    let spans = trace.spans().map(|span| {
        let names: Vec<&str> = span.nodes.iter().map(|&node| trace.shown_name(node)).collect();
        let says = match span.kind {
            SpanKind::Pause => say!("chart.paused", nodes = names.join(", ")),
            SpanKind::Outage => say!("chart.down", nodes = names.join(", ")),
            SpanKind::Partition => say!("chart.partitioned", nodes = names.join(", ")),
            SpanKind::Cut => say!("chart.cut", link = names.join(" – ")),
        };
        Stretch { says, from: span.from.0, to: span.to.map(|to| to.0) }
    });
    let mut all: Vec<Stretch> = spans.collect();
    let mut notes: Vec<(Vec<&str>, String, Stretch)> = Vec::new();
    let is_shown = |note: &Note| note.kind == NoteKind::Stretch && !is_note_left_out(trace, without, note);
    for note in trace.notes().filter(is_shown) {
        let (name, words) = (trace.shown_name(note.node), note.spoken(trace));
        let (from, to) = (note.from.0, note.to.map(|to| to.0));
        // Merge overlapping intervals in which several nodes report the same state.
        let is_same = |(_, said, other): &&mut (Vec<&str>, String, Stretch)| {
            *said == words && other.to.is_none_or(|end| from < end)
        };
        if let Some((names, _, other)) = notes.iter_mut().find(is_same) {
            names.push(name);
            other.to = other.to.zip(to).map(|(one, other)| one.max(other));
        } else {
            notes.push((vec![name], words, Stretch { says: String::new(), from, to }));
        }
    }
    // With many nodes, the state matters more than their names.
    let says = |names: &[&str], words: String| match names.len() {
        3.. => words,
        // A phrase has its own subject, so separate it from the names.
        _ if words.contains(' ') => format!("{}: {words}", names.join(", ")),
        _ => format!("{} {words}", names.join(", ")),
    };
    all.extend(
        notes.into_iter().map(|(names, words, stretch)| Stretch { says: says(&names, words), ..stretch }),
    );
    let mut set: Vec<u64> = trace
        .events()
        .filter(|&event| trace.kind(event) == EventKind::ClockStep)
        .map(|event| trace.at(event).0)
        .collect();
    set.order();
    set.dedup();
    all.extend(set.into_iter().map(|at| Stretch {
        says: say!("chart.clocks-set").to_owned(),
        from: at,
        to: Some(at),
    }));
    if all.len() > MAX_INTERVALS {
        let length = |stretch: &Stretch| stretch.to.unwrap_or(trace.now().0).saturating_sub(stretch.from);
        all.order_by_key(|stretch| std::cmp::Reverse(length(stretch)));
        all.truncate(MAX_INTERVALS);
    }
    all.order_by_key(|stretch| stretch.from);
    all
}

/// The position of a shaded interval and of its label in a chart.
#[derive(Clone, Debug, PartialEq)]
pub struct Placed {
    /// The start of the interval, in pixels from the left edge.
    pub from: f64,
    /// The end of the interval, in pixels from the left edge.
    pub to: f64,
    /// The start of the label, in pixels from the left edge.
    pub words_at: f64,
    /// The row of the label, counted from the top.
    pub row: usize,
    /// The interval's label.
    pub says: String,
}

/// Lays out the intervals that have begun by `now`, so that labels neither overlap nor cross the right edge.
pub(super) fn placed(all: &[Stretch], across: &Scale, now: u64) -> Vec<Placed> {
    let mut taken: Vec<f64> = Vec::new();
    let begun = all.iter().filter(|stretch| stretch.from <= now);
    begun
        .map(|stretch| {
            let (from, to) =
                (across.position(stretch.from), across.position(stretch.to.unwrap_or(now).min(now)));
            let width = Font::Words.width(&stretch.says);
            let words_at = (from + 5.0).min(across.end() - width);
            let row = taken.iter().position(|end| *end <= words_at).unwrap_or(taken.len());
            let end = words_at + width + 9.0;
            match taken.get_mut(row) {
                Some(taken) => *taken = end,
                None => taken.push(end),
            }
            Placed { from, to, words_at, row, says: stretch.says.clone() }
        })
        .collect()
}
