//! What was the case for a while in a run, to stand behind the lines of a chart: a node was slow or down, a line was cut.
//!
//! Must not know what the lines measure.

use lightcone_engine::base::Sort;
use lightcone_engine::sim::{EventKind, Note, NoteKind, SpanKind, Trace};
use lightcone_words::say;

use super::scale::Scale;
use crate::look::is_note_left_out;
use crate::shape::Font;

/// So many are drawn at most; where there are more, the longest are.
const MAX: usize = 5;

/// Something that was the case from one time to another.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// What, and where: `W2 slow`.
    pub says: String,
    /// Since when, in nanoseconds of true time.
    pub from: u64,
    /// Until when; `None` while it lasts.
    pub to: Option<u64>,
}

/// What was the case for a while in a run up to the trace's mark: what faults did, and what the nodes' programs say of
/// themselves, but for the words that are left out.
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
        // What several say at the same time is one thing.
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
    // Where many do, it is what is the case, and not who does it.
    let says = |names: &[&str], words: String| match names.len() {
        3.. => words,
        // A sentence has a subject of its own.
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
    if all.len() > MAX {
        let length = |stretch: &Stretch| stretch.to.unwrap_or(trace.now().0).saturating_sub(stretch.from);
        all.order_by_key(|stretch| std::cmp::Reverse(length(stretch)));
        all.truncate(MAX);
    }
    all.order_by_key(|stretch| stretch.from);
    all
}

/// Where a stretch is drawn: from where to where, and where its words begin, in which row.
#[derive(Clone, Debug, PartialEq)]
pub struct Placed {
    /// Where it begins, in pixels from the left.
    pub from: f64,
    /// Where it ends.
    pub to: f64,
    /// Where its words begin.
    pub words_at: f64,
    /// The row of its words, counted from the top.
    pub row: usize,
    /// The words.
    pub says: String,
}

/// Places what has begun. No words lie on others, nor beyond the right edge.
pub(super) fn placed(all: &[Stretch], across: &Scale, now: u64) -> Vec<Placed> {
    let mut taken: Vec<f64> = Vec::new();
    let begun = all.iter().filter(|stretch| stretch.from <= now);
    begun
        .map(|stretch| {
            let (from, to) = (across.place(stretch.from), across.place(stretch.to.unwrap_or(now).min(now)));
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
