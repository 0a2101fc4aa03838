//! The `stamps` instrument. It aligns logical timestamps in columns, to show how a receive's timestamp is
//! computed or to compare two events.

use lightcone_analysis::Relation;
use lightcone_engine::base::{EventId, NodeId};
use lightcone_engine::sim::EventKind;
use lightcone_words::say;

use super::pen::Pen;
use super::{Input, Instrument, Rect, TextTable};
use crate::kit::stamp::Emphasis;
use crate::shape::{Anchor, Font, Point, Style};
use crate::theme::{Tone, lane_tone};

/// Maximum distance between the centres of adjacent cells, in pixels.
const MAX_CELL: f64 = 120.0;
/// Number of rows for which space is reserved, so that nothing moves when the result row appears.
const ROWS: f64 = 3.0;

struct TimestampRow {
    label: String,
    /// Each entry of the timestamp, and whether it is highlighted.
    cells: Vec<(u64, bool)>,
}

struct Table<'a> {
    input: &'a Input<'a>,
    /// The node of each column.
    columns: Vec<NodeId>,
    is_vector: bool,
    rows: Vec<TimestampRow>,
    verdict: String,
}

pub(super) fn draw(input: &Input<'_>) -> Result<Instrument, String> {
    input.spec.check_options(&["of", "clock", "column"])?;
    let (trace, usage) = (input.trace(), say!("stacked.usage"));
    let all = || NodeId::first(trace.nodes());
    let named = |name: &str| all().find(|&node| trace.name(node) == name.trim()).ok_or(usage);
    let nodes: Vec<NodeId> =
        input.spec.option("of").ok_or(usage)?.split(',').map(named).collect::<Result<_, _>>()?;
    let (is_vector, columns) = match input.spec.option("clock") {
        None | Some("vector") => (true, all().collect()),
        Some("lamport") => (false, nodes[..1].to_vec()),
        Some(_) => return Err(usage.to_owned()),
    };
    let mut table = Table { input, columns, is_vector, rows: Vec::new(), verdict: String::new() };
    match nodes[..] {
        [node] => table.receive(node),
        [one, other] if is_vector && one != other => table.compare([one, other]),
        _ => return Err(usage.to_owned()),
    }
    if let Some(lit) = input.spec.option("column").map(named).transpose()? {
        for (cell, node) in table.rows.iter_mut().flat_map(|row| row.cells.iter_mut().zip(&table.columns)) {
            cell.1 = *node == lit && !input.is_asking;
        }
    }
    Ok(table.draw())
}

impl Table<'_> {
    /// Returns a node's events up to the current time.
    fn events(&self, node: NodeId) -> impl Iterator<Item = EventId> {
        let (trace, now) = (self.input.trace(), self.input.now());
        trace.events().filter(move |&event| trace.node(event) == node && trace.at(event) <= now)
    }

    fn stamp(&self, event: Option<EventId>) -> Vec<u64> {
        let causality = self.input.source.causality;
        match event {
            None => vec![0; self.columns.len()],
            Some(event) if self.is_vector => causality.vector(event).into_iter().map(u64::from).collect(),
            Some(event) => vec![causality.lamport(event)],
        }
    }

    /// Adds a row with the timestamp of `event`, highlighting the entries that exceed those of `rival`.
    fn push(&mut self, label: String, event: Option<EventId>, rival: Option<EventId>) {
        let pairs = self.stamp(event).into_iter().zip(self.stamp(rival));
        let cells = pairs.map(|(own, rival)| (own, own > rival && !self.input.is_asking)).collect();
        self.rows.push(TimestampRow { label, cells });
    }

    /// Adds the rows that show how the timestamp of a node's latest receive is computed. Before its first
    /// receive, shows its clock and the incoming message.
    fn receive(&mut self, receiver: NodeId) {
        let (input, trace) = (self.input, self.input.trace());
        let node = trace.shown_name(receiver);
        let receive = self.events(receiver).filter(|&event| trace.kind(event) == EventKind::Receive).last();
        let Some(receive) = receive else {
            let latest = self.events(receiver).last();
            self.push(say!("stacked.has", node), latest, latest);
            let coming = trace.message_ids().find(|&message| {
                trace.message_ref(message, 0).to == receiver
                    && (trace.first_arrival(message).is_some()
                        || !input.source.copies_in_flight(message).is_empty())
            });
            let send = coming.and_then(|message| trace.sent(message));
            if send.is_some_and(|send| trace.at(send) <= input.now()) {
                self.push(say!("stacked.brings").to_owned(), send, send);
            }
            return;
        };
        let (previous, send) = (trace.previous(receive), trace.cause_elsewhere(receive));
        self.push(say!("stacked.had", node), previous, send);
        self.push(say!("stacked.brings").to_owned(), send, previous);
        if !input.is_asking {
            let label =
                if self.is_vector { say!("stacked.merged", node) } else { say!("stacked.ticked").to_owned() };
            self.push(label, Some(receive), None);
        }
    }

    /// Adds the timestamps of two nodes' latest events, and the verdict on their causal order.
    fn compare(&mut self, nodes: [NodeId; 2]) {
        let trace = self.input.trace();
        let events = nodes.map(|node| self.events(node).last());
        for (index, node) in nodes.into_iter().enumerate() {
            let what = match events[index].map(|event| (trace.kind(event), event)) {
                None => say!("stacked.start"),
                Some((EventKind::Send, _)) => say!("stacked.send"),
                Some((EventKind::Receive, _)) => say!("stacked.receive"),
                Some((_, event)) => trace.spoken(trace.label_word(event)),
            };
            self.push(
                say!("stacked.event", node = trace.shown_name(node), what),
                events[index],
                events[1 - index],
            );
        }
        // During playback the latest events are not yet those that the lesson compares.
        let is_settled = self.input.view.speaks && !self.input.is_asking;
        if let ([Some(one), Some(other)], true) = (events, is_settled) {
            let before = |first: usize| {
                say!("stacked.before", first = self.rows[first].label, second = self.rows[1 - first].label)
            };
            self.verdict = match self.input.source.causality.relation(one, other) {
                Relation::Concurrent => say!("stacked.concurrent").to_owned(),
                Relation::After => before(1),
                Relation::Before | Relation::Same => before(0),
            };
        }
    }

    fn draw(self) -> Instrument {
        let (view, count) = (self.input.view, self.columns.len() as f64);
        let (font, large) =
            if self.input.is_narrow() { (Font::Value, Font::Large) } else { (Font::Larger, Font::Huge) };
        let (labels, head) = (9.5 * font.size(), 2.0 * font.size());
        let pitch =
            ((view.width - labels - 8.0) / count).min((view.height - head - 12.0) / ROWS).min(MAX_CELL);
        let corner = Point::new(
            (view.width + labels - count * pitch) / 2.0,
            (view.height + head - ROWS * pitch) / 2.0,
        );
        let at = |column: f64, row: f64| corner.moved(column * pitch, row * pitch);
        let digits = if pitch > 80.0 { Font::Giant } else { Font::bold(0.6 * pitch) };
        let (mut pen, mut text_table) =
            (Pen::new(view), TextTable { head: vec![say!("stacked.stamp").to_owned()], rows: Vec::new() });
        for (column, &node) in self.columns.iter().enumerate() {
            let name = self.input.trace().shown_name(node);
            let (middle, font) =
                (at(column as f64 + 0.5, 0.0).moved(0.0, -head / 2.0), Font::bold(pitch / 4.0));
            pen.text(middle, &font.truncate(name, pitch), font, lane_tone(node.index()), Anchor::Middle);
            text_table.head.push(name.to_owned());
        }
        let is_any_lit = self.rows.iter().flat_map(|row| &row.cells).any(|cell| cell.1);
        for (index, TimestampRow { label, cells }) in self.rows.iter().enumerate() {
            let row = index as f64 + 0.5;
            pen.text(
                at(0.0, row).moved(-8.0, 0.0),
                &font.truncate(label, corner.x - 8.0),
                font,
                Tone::Ink,
                Anchor::End,
            );
            for (column, (&(number, is_lit), node)) in cells.iter().zip(&self.columns).enumerate() {
                let cell = Rect::around(at(column as f64 + 0.5, row), (pitch, 0.84 * pitch));
                pen.cell(cell, &number.to_string(), digits, node.index(), Emphasis::of(is_lit, is_any_lit));
            }
            let numbers = cells.iter().map(|(number, _)| number.to_string());
            text_table.rows.push([label.clone()].into_iter().chain(numbers).collect());
        }
        if self.rows.len() > 2 {
            pen.line(at(0.0, 2.0).moved(-labels, 0.0), at(count, 2.0), Style::line(Tone::Ink, 2.0));
        }
        let mut sentences: Vec<String> = text_table.rows.iter().map(|row| row.join(" ")).collect();
        if !self.verdict.is_empty() {
            let middle = Point::new(view.width / 2.0, at(0.0, 2.6).y);
            pen.text(middle, &large.truncate(&self.verdict, view.width), large, Tone::Ink, Anchor::Middle);
            sentences.push(self.verdict);
        }
        let drawing = pen.finish(say!("instrument.stamps"), sentences.join(". ") + ".");
        Instrument { drawing, text_table, strip: 0.5, ..Instrument::default() }
    }
}
