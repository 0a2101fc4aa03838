//! Follows the state of a protocol's nodes through its run, for the bands on their lanes and a snapshot's cut.
//!
//! A trace holds no states, so a second engine repeats the run as far as it has been shown.

use std::ops::Range;

use lightcone_course::protocols::{BandValue, Lanes, SnapshotRows, buffered, row_value};
use lightcone_diagram::{Hold, KeyState, Snapshot, Spotlight, Staging};
use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Engine, EntryState, NodeCard, Trace, Widget};
use lightcone_words::say;

use crate::Model;
use crate::state::session::Revision;

/// The changes of the nodes' key states in one run.
pub(crate) struct StateHistory {
    revision: Revision,
    engine: Engine,
    changes: Vec<KeyState>,
    /// The latest value of each node's band.
    latest: Vec<BandValue>,
    /// The steps in which nodes have recorded their state for a snapshot.
    records: Vec<(NodeId, Range<usize>)>,
    /// The messages that FIFO channels have buffered, each with its channel and sequence number.
    holds: Vec<((usize, u32), Hold)>,
    /// The amount that the nodes hold at the start, which a snapshot must add up to.
    initial_total: i64,
    /// Whether the bands include the logs. A phone shows only one card, but typed logs must all be visible.
    shows_logs: bool,
}

impl StateHistory {
    /// Returns the history up to at least the model's position. Continues `cached` if it is of the same run.
    pub(crate) fn of(model: &Model, lanes: &Lanes, cached: Option<Self>) -> Self {
        let cached = cached.filter(|it| it.revision == model.revision());
        let mut history = cached.unwrap_or_else(|| Self::start(model, lanes));
        let shown = model.trace();
        while history.engine.trace().len() < shown.len() || history.engine.turns() < shown.turns() {
            let (before, engine) = (history.engine.trace().len(), &mut history.engine);
            // An action is a step of its own, so that a crash does not hide the change just before it.
            if !engine.follow_tape().is_ok_and(|has_acted| has_acted || engine.step().is_ok()) {
                break;
            }
            history.note_changes(lanes, before);
        }
        history
    }

    fn start(model: &Model, lanes: &Lanes) -> Self {
        let engine = model.spec().start();
        let held = |rows: SnapshotRows| {
            engine.cards(engine.now()).iter().filter_map(|card| amount(card, rows.held)).map(|it| it.0).sum()
        };
        let mut history = Self {
            revision: model.revision(),
            changes: Vec::new(),
            latest: vec![BandValue::default(); engine.setup().nodes.len()],
            records: Vec::new(),
            holds: Vec::new(),
            initial_total: lanes.snapshot.map_or(0, held),
            shows_logs: model.session.spec().dials().has_given_disks(),
            engine,
        };
        history.note_changes(lanes, 0);
        history
    }

    /// Notes the changes made by the latest step, whose first event has the index `first`.
    fn note_changes(&mut self, lanes: &Lanes, first: usize) {
        let trace = self.engine.trace();
        let events = first..trace.len();
        for (node, latest) in NodeId::first(self.latest.len()).zip(&mut self.latest) {
            // At the start, nodes change without an event.
            let has_run = first == 0 || trace.last_of(node).is_some_and(|last| last.index() >= first);
            if !has_run || !lanes.has_band(trace.name(node)) {
                continue;
            }
            let card = self.engine.card_of(node);
            let mut value = lanes.band(trace.name(node), &card);
            if self.shows_logs
                && let Some(terms) = log_terms(&card)
            {
                value.parts.insert(0, (say!("disks.band", terms), terms));
            }
            if value != *latest {
                let (labels, colour) = (labels(&value, latest), value.colour);
                self.changes.push(KeyState { node, at: trace.now(), events: events.clone(), labels, colour });
                *latest = value;
            }
            let has_record = lanes.snapshot.is_some_and(|rows| row_value(&card, rows.recorded).is_some());
            if has_record && self.records.iter().all(|(own, _)| *own != node) {
                self.records.push((node, events.clone()));
            }
            if lanes.snapshot.is_some() {
                note_holds(&mut self.holds, node, buffered(&self.engine, node), &events);
            }
        }
    }

    /// Adds the changes that have happened at the model's position to `staging`.
    pub(crate) fn stage(&self, model: &Model, lanes: &Lanes, staging: &mut Staging<'_>) {
        let trace = model.trace();
        let has_happened = |it: &&KeyState| it.events.end <= trace.len() && it.at <= trace.now();
        staging.key_states = self.changes.iter().take_while(has_happened).cloned().collect();
        let so_far = |(_, hold): &(_, Hold)| {
            let release = hold.release.clone().filter(|events| events.end <= trace.len());
            (hold.arrival.end <= trace.len()).then(|| Hold { release, ..hold.clone() })
        };
        staging.snapshot = lanes.snapshot.map(|rows| Snapshot {
            records: self.records.iter().filter(|(_, events)| events.end <= trace.len()).cloned().collect(),
            holds: self.holds.iter().filter_map(so_far).collect(),
            ..sum(&model.declared_cards()[..self.latest.len()], rows, self.initial_total)
        });
    }
}

/// Updates `holds` after a step of `node` with the given `events`, which leaves the messages `waiting` in its buffers.
fn note_holds(
    holds: &mut Vec<((usize, u32), Hold)>,
    node: NodeId,
    mut waiting: Vec<(usize, u32)>,
    events: &Range<usize>,
) {
    for (message, hold) in holds.iter_mut().filter(|(_, it)| it.node == node && it.release.is_none()) {
        if !waiting.contains(message) {
            hold.release = Some(events.clone());
        }
        waiting.retain(|it| it != message);
    }
    holds.extend(waiting.into_iter().map(|it| (it, Hold { node, arrival: events.clone(), release: None })));
}

/// Lists the terms of the entries in the log on `card`. Returns `None` if it has no entries.
fn log_terms(card: &NodeCard) -> Option<String> {
    let mut terms = Vec::new();
    for row in &card.rows {
        if let Widget::Log(entries) = &row.widget {
            let kept = entries.iter().filter(|entry| entry.state != EntryState::Overwritten);
            terms.extend(kept.map(|entry| entry.term.to_string()));
        }
    }
    (!terms.is_empty()).then(|| terms.join(" "))
}

/// Returns the forms of a band's label: all its parts, the last that differs from `before`, and that part's value.
fn labels(value: &BandValue, before: &BandValue) -> Vec<String> {
    let changed = value.parts.iter().rfind(|part| !before.parts.contains(part)).or(value.parts.last());
    let Some((part, bare)) = changed.cloned() else { return Vec::new() };
    let whole = Vec::from_iter(value.parts.iter().map(|(text, _)| text.as_str())).join(", ");
    let is_ambiguous = value.parts.len() > 1 && bare.parse::<i64>().is_ok();
    let mut labels = if is_ambiguous { vec![whole, part] } else { vec![whole, part, bare] };
    labels.dedup();
    labels
}

/// Splits the value of a card's row, such as `40 kg`, into its number and its unit.
fn amount(card: &NodeCard, row: &str) -> Option<(i64, String)> {
    let (text, _) = row_value(card, row)?;
    let (number, unit) = text.split_at(text.find(' ').unwrap_or(text.len()));
    Some((number.parse().ok()?, unit.to_owned()))
}

/// Adds up what the nodes have recorded, and compares the result with `expected`.
fn sum(cards: &[NodeCard], rows: SnapshotRows, expected: i64) -> Snapshot {
    let amounts = |row| Vec::from_iter(cards.iter().map(|card| amount(card, row)));
    let (recorded, in_transit) = (amounts(rows.recorded), amounts(rows.in_transit));
    let Some((_, unit)) = recorded.iter().flatten().next() else { return Snapshot::default() };
    let total = |amounts: &[Option<(i64, String)>]| amounts.iter().flatten().map(|it| it.0).sum::<i64>();
    let term = |it: &Option<(i64, String)>| it.as_ref().map_or_else(|| "?".to_owned(), |it| it.0.to_string());
    let mut terms = Vec::from_iter(recorded.iter().map(term));
    if total(&in_transit) > 0 {
        terms.push(say!("snapshot.in-transit", amount = total(&in_transit)));
    }
    let (terms, found) = (terms.join(" + "), total(&recorded) + total(&in_transit));
    let reported = amounts(rows.total).into_iter().flatten().next().map(|it| it.0);
    let with_unit = |amount: i64| format!("{amount}{unit}");
    let equation = match (reported, with_unit(found)) {
        _ if recorded.contains(&None) => terms,
        (None, sum) => say!("snapshot.sum-so-far", terms, sum),
        (Some(total), sum) if total != found => {
            say!("snapshot.sum-misreported", terms, sum, total = with_unit(total))
        }
        (Some(_), sum) if found != expected => {
            say!("snapshot.sum-wrong", terms, sum, expected = with_unit(expected))
        }
        (Some(_), sum) => format!("{terms} = {sum}"),
    };
    Snapshot {
        sums: vec![say!("snapshot.along-cut", equation), equation],
        is_wrong: reported.is_some_and(|total| total != expected),
        ..Snapshot::default()
    }
}

/// Labels the latest events at which the protocol read a clock with that reading, in milliseconds.
pub(super) fn tag_readings(trace: &Trace, lanes: &Lanes, light: &mut Spotlight) {
    for (event, name) in lanes.latest_readings(trace) {
        let millis = trace.wall(event).0.div_euclid(1_000_000);
        light.tags.entry(event).or_insert_with(|| format!("{name} = {millis}"));
    }
}
