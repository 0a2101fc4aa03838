//! The keys of the protocol file that annotate the lanes.
//!
//! Nodes are named by their IDs, and rows by their labels on the node's card. A band reads the rows of its
//! node's card, so the two always agree in value and colour.
//!
//! - `role`: the nodes' role, as in `Vega, Lyra = acceptor`. It appears below the lane's name and on the
//!   card. Give every node one.
//! - `band`: the nodes' key state, as in `Vega, Lyra = promised {promised} | accepted {accepted}`. Each part
//!   names one row, which must hold a value, a count or a vector. It is omitted while that row is empty, or
//!   is 0 if the part ends in `unless 0`.
//! - `snapshot`: four rows, separated by `|`: the amount that a node holds, has recorded, has recorded in
//!   transit, and reports as the total. The diagram draws a cut where the second gets a value, and adds up
//!   the records.
//! - `lease`: the lock and the clients that hold its lease, as in `L | G1, G2`. Each client gets one colour,
//!   and the lease's expiry is labelled.
//! - `remarks`: `quorums` labels the replies that formed a quorum, and `merges` the vectors that the latest
//!   arrival merged.
//! - `label first`: the labels of routine messages and local events, such as `ack`, of which only the first
//!   in view is labelled.
//! - `reading`: a name and an event, as in `t1 = send "Request"`. The latest such event is labelled with its
//!   node's clock, in milliseconds. The first `reading` line begins a round, and only the latest round is
//!   labelled.
//! - `scenarios open in: picture` opens the scenarios in the protocol's `picture` instead of its diagram.

use lightcone_engine::base::EventId;
use lightcone_engine::sim::{NodeCard, Trace, Widget, Word};
use lightcone_words::translate;

use crate::lesson::{Pick, Reader};
use crate::scenes::RunSpec;

/// What a protocol's lanes show besides events.
#[derive(Debug, Default)]
pub struct Lanes {
    /// The English roles, by node ID.
    roles: Vec<(Word, Word)>,
    /// The parts of the bands' labels, by node ID.
    bands: Vec<(Word, Part)>,
    /// The names of clock readings, each with the events at which it is taken.
    readings: Vec<(&'static str, Pick)>,
    /// The card rows of a snapshot algorithm, if the protocol is one.
    pub snapshot: Option<SnapshotRows>,
    /// The IDs of the node that grants a lease, and of the nodes that take turns holding it.
    pub lease: Option<(&'static str, Vec<&'static str>)>,
    /// The labels of the routine messages and local events of which only the first in view is labelled.
    pub labelled_first: Vec<&'static str>,
    /// The remarks that the diagram adds to events, if any.
    pub remarks: Option<Remarks>,
    /// Whether scenarios open in the protocol's own picture instead of the diagram.
    pub opens_in_picture: bool,
}

/// A kind of remark on the events of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remarks {
    /// The replies that formed a read's quorum and a write's, and the origin of a version.
    Quorums,
    /// The two vectors that the latest arrival merged.
    Merges,
}

/// A part of a band's label, such as `term {term}`.
#[derive(Clone, Debug)]
struct Part {
    /// The English text, which holds the placeholder.
    text: Word,
    /// The card row that fills the placeholder.
    row: Word,
    /// The value that stands for "none", at which the part is omitted.
    unless: Option<&'static str>,
}

/// The labels of the card rows in which a snapshot algorithm keeps its amounts.
#[derive(Clone, Copy, Debug)]
pub struct SnapshotRows {
    /// The amount that the node holds.
    pub held: &'static str,
    /// The amount that it has recorded. The cut crosses its lane where this row gets a value.
    pub recorded: &'static str,
    /// The amount that it has recorded on its incoming channels.
    pub in_transit: &'static str,
    /// The total of the finished snapshot, which one node reports.
    pub total: &'static str,
}

/// The state that a node's band shows at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BandValue {
    /// The parts whose row has a value, each as the translated text and the value alone.
    pub parts: Vec<(String, String)>,
    /// The number that selects the colour, as on cards and arrows. `None` for a neutral band.
    pub colour: Option<u32>,
}

impl Lanes {
    pub(super) const KEYS: [&'static str; 8] =
        ["role", "band", "reading", "snapshot", "lease", "remarks", "label first", "scenarios open in"];

    /// Reads a line with one of [`Self::KEYS`].
    pub(super) fn read(
        &mut self,
        (run, reader): (&RunSpec, &Reader),
        key: &str,
        value: &'static str,
    ) -> Result<(), String> {
        match key {
            "role" => {
                let (nodes, role) = value.split_once(" = ").ok_or("write `role: NODE, NODE = role`")?;
                self.roles.extend(node_ids(run, nodes)?.into_iter().map(|node| (node.into(), role.into())));
            }
            "band" => {
                let (nodes, parts) =
                    value.split_once(" = ").ok_or("write `band: NODE, NODE = text {ROW}`")?;
                let nodes = node_ids(run, nodes)?;
                for text in parts.split('|') {
                    let part = Part::read(text.trim())?;
                    self.bands.extend(nodes.iter().map(|node| (Word::new(node), part.clone())));
                }
            }
            "reading" => {
                let (name, event) = value.split_once(" = ").ok_or("write `reading: NAME = EVENT`")?;
                self.readings.push((name, reader.pick(event)?));
            }
            "lease" => {
                let (lock, holders) =
                    value.split_once(" | ").ok_or("write `lease: LOCK | HOLDER, HOLDER`")?;
                self.lease = Some((node_ids(run, lock)?[0], node_ids(run, holders)?));
            }
            "remarks" => {
                self.remarks = Some(match value {
                    "quorums" => Remarks::Quorums,
                    "merges" => Remarks::Merges,
                    _ => return Err("write `remarks: quorums` or `remarks: merges`".to_owned()),
                });
            }
            "label first" => self.labelled_first.extend(value.split(',').map(str::trim)),
            "snapshot" => {
                let [held, recorded, in_transit, total] = Vec::from_iter(value.split('|').map(str::trim))[..]
                else {
                    return Err(
                        "write `snapshot: HELD | RECORDED | IN TRANSIT | TOTAL`, with four card rows".into(),
                    );
                };
                self.snapshot = Some(SnapshotRows { held, recorded, in_transit, total });
            }
            _ if value == "picture" => self.opens_in_picture = true,
            _ => return Err("write `scenarios open in: picture`, or remove the line".to_owned()),
        }
        Ok(())
    }

    /// Gives `node` a role, if there is one to name, and a band that shows these `rows` of its card.
    pub(super) fn add(&mut self, node: &Word, role: Option<&Word>, rows: &[Word]) {
        self.roles.extend(role.map(|role| (node.clone(), role.clone())));
        for row in rows {
            let text = format!("{row} {{{row}}}").into();
            self.bands.push((node.clone(), Part { text, row: row.clone(), unless: None }));
        }
    }

    /// Returns the translated role of the node with the ID `node`, if it has one.
    pub fn role(&self, node: &str) -> Option<&str> {
        self.roles.iter().find(|(id, _)| *id == node).map(|(_, role)| translate(role))
    }

    /// Returns whether the node with the ID `node` has a band.
    pub fn has_band(&self, node: &str) -> bool {
        self.bands.iter().any(|(id, _)| *id == node)
    }

    /// Returns what the band of the node with the ID `node` shows while the node has `card`. The band takes the
    /// colour of the last part whose row the card has.
    pub fn band(&self, node: &str, card: &NodeCard) -> BandValue {
        let mut band = BandValue::default();
        for (_, part) in self.bands.iter().filter(|(id, _)| *id == node) {
            if card.rows.iter().any(|row| *row.label == *part.row) {
                band.colour = None;
            }
            let Some((value, colour)) = row_value(card, &part.row) else { continue };
            if part.unless == Some(&value) {
                continue;
            }
            // Like an arrow, a value without a colour takes that of its number, such as the ballot in `(2, Rome)`.
            let number = value.trim_start_matches('(').split(',').next().and_then(|it| it.parse().ok());
            band.colour = colour.or(number.filter(|number| *number > 0));
            band.parts.push((translate(&part.text).replace(&format!("{{{}}}", part.row), &value), value));
        }
        band
    }

    /// Returns the events of the latest round of clock readings, each with its name. The first `reading` line
    /// begins a round.
    pub fn latest_readings(&self, trace: &Trace) -> Vec<(EventId, &'static str)> {
        let mut found = Vec::new();
        let Some((_, first)) = self.readings.first() else { return found };
        let start = trace.events().rfind(|event| first.is_like(trace, *event));
        for (name, pick) in &self.readings {
            let latest = trace.events().rfind(|event| pick.is_like(trace, *event));
            found.extend(latest.filter(|event| Some(*event) >= start).map(|event| (event, *name)));
        }
        found
    }
}

impl Part {
    fn read(text: &'static str) -> Result<Self, String> {
        let (text, unless) =
            text.split_once(" unless ").map_or((text, None), |(text, value)| (text, Some(value)));
        match text.split_once('{').and_then(|(_, rest)| rest.split_once('}')) {
            Some((row, rest)) if !row.is_empty() && !rest.contains('{') => {
                Ok(Self { text: text.into(), row: row.into(), unless })
            }
            _ => Err(format!("{text:?} must name one row of the card; write `term {{term}}`")),
        }
    }
}

/// Returns the text and colour of the row `label`, or `None` if it holds no value, count or vector.
pub fn row_value(card: &NodeCard, label: &str) -> Option<(String, Option<u32>)> {
    match &card.rows.iter().find(|row| row.label == *label)?.widget {
        Widget::Value(item) if !item.text.is_empty() => {
            // A remark may follow the value, as in `2 · follower`.
            Some((item.text.split(" · ").next()?.to_owned(), item.colour))
        }
        Widget::Count { count, .. } => Some((count.to_string(), None)),
        Widget::Vector { cells, .. } => {
            // The sum changes the colour whenever a vector of counts grows.
            let sum = cells.iter().fold(0, |sum: u32, cell| sum.wrapping_add(*cell as u32));
            Some((format!("{cells:?}"), (sum > 0).then_some(sum)))
        }
        _ => None,
    }
}

/// Splits a list of node IDs. It may name nodes that only a setting adds.
pub(super) fn node_ids(run: &RunSpec, list: &'static str) -> Result<Vec<&'static str>, String> {
    let nodes = run.setup().nodes;
    let cast = crate::scenes::entry(run.scene.id).map_or(&[][..], |entry| entry.cast);
    let is_known = |id: &str| nodes.iter().any(|node| node.name == id) || cast.iter().any(|it| it.id == id);
    let ids = Vec::from_iter(list.split(',').map(str::trim));
    match ids.iter().find(|id| !is_known(id)) {
        Some(id) => {
            let known = Vec::from_iter(nodes.iter().map(|node| node.name.as_str())).join(", ");
            Err(format!("there is no node {id:?}; choose one of {known}"))
        }
        None => Ok(ids),
    }
}
