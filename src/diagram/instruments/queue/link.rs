//! Reconstructs one link's queue from the bandwidth fault's fate entries and the packets in flight.

use std::collections::BTreeSet;

use lightcone_engine::base::{LinkId, MessageId, NodeId};
use lightcone_engine::sim::{InFlight, Item, MessageRef, Outcome, Topology, Trace, Widget};

use super::item::Queued;
use crate::instruments::Input;

pub(super) const FAULT: &str = "bandwidth";
/// The effect name in the fault record that is written when a packet finds its link busy. The record's `size`
/// is the number of queued bytes.
const QUEUE: &str = "queue";
/// The effect name in the fault record that is written when a packet is transmitted on a link. The record's
/// `size` is a duration.
const TRANSMISSION: &str = "transmission";
/// Maximum number of recently delivered messages to show.
const DELIVERED: usize = 8;

/// The items that the receiver has so far, as a label and one slot per expected message. Message number n
/// fills the n-th slot. The `has` option names the state row that holds them.
type Slots = (String, Vec<Option<Item>>);

pub(super) struct Packet {
    pub(super) item: Queued,
    pub(super) name: MessageRef,
    pub(super) word: String,
    pub(super) number: Option<u32>,
    /// The packet's progress along the link, from 0 to 1.
    pub(super) progress: f64,
}

pub(super) struct LinkQueue {
    pub(super) from: NodeId,
    pub(super) to: NodeId,
    /// The link's capacity with its unit; `None` while bandwidth is unlimited.
    pub(super) capacity: Option<String>,
    /// The queued packets, in the order in which they joined the queue.
    pub(super) waiting: Vec<Packet>,
    /// The packets that are crossing the link, furthest ahead first.
    pub(super) crossing: Vec<Packet>,
    /// The most recently delivered packets, latest first.
    pub(super) delivered: Vec<Packet>,
    pub(super) sent: usize,
    pub(super) repeats: usize,
    pub(super) refused: usize,
    pub(super) has: Option<Slots>,
}

impl LinkQueue {
    /// Returns the frontmost packet, crossing or queued, that carries an item the receiver does not have yet.
    pub(super) fn awaited(&self) -> Option<MessageRef> {
        let (_, slots) = self.has.as_ref()?;
        let slot = |packet: &Packet| slots.get(packet.number?.checked_sub(1)? as usize);
        self.crossing.iter().chain(&self.waiting).find(|it| slot(it) == Some(&None)).map(|it| it.name)
    }
}

pub(super) fn read(input: &Input<'_>) -> Result<LinkQueue, String> {
    input.spec.check_options(&["from", "to", "has"])?;
    let (trace, topology) = (input.trace(), input.source.topology.ok_or("`queue` needs a run, not a log")?);
    let (from, to) = ends(input, topology)?;
    let is_ours = |link: Option<LinkId>| {
        link.and_then(|id| topology.links.get(id.index())).is_some_and(|it| (it.from, it.to) == (from, to))
    };
    let mut uses: Vec<bool> =
        trace.message_ids().map(|it| (trace.sender(it), trace.receiver(it)) == (from, to)).collect();
    let (mut joined, mut refused) = (Vec::new(), 0);
    for fate in trace.fates().filter(|fate| fate.fault == FAULT && is_ours(fate.link)) {
        uses[fate.message.index()] = true;
        refused += usize::from(fate.outcome == Outcome::Lost);
        joined.extend((fate.effect == QUEUE).then_some((fate.message, fate.copy)));
    }
    let traffic: Vec<MessageId> = trace.message_ids().filter(|it| uses[it.index()]).collect();
    let repeats = repeats(trace, &traffic);
    let packet = |message, copy| packet(trace, message, copy, repeats.binary_search(&message).is_ok());
    let on_link = || input.source.in_flight.iter().filter(|it| is_ours(it.link));
    let is_held = |&&(message, copy): &&(MessageId, u16)| {
        let mut copies = input.source.copies_in_flight(message).iter();
        copies.any(|it| it.name.copy == copy && it.held_by == Some(FAULT) && is_ours(it.link))
    };
    let crossing =
        |it: &InFlight| Packet { progress: super::progress(input, it), ..packet(it.message, it.name.copy) };
    let delivered = traffic.iter().rev().filter(|it| trace.first_arrival(**it).is_some()).take(DELIVERED);
    Ok(LinkQueue {
        from,
        to,
        capacity: capacity(input),
        waiting: joined.iter().filter(is_held).map(|&(message, copy)| packet(message, copy)).collect(),
        crossing: on_link().filter(|it| it.held_by != Some(FAULT)).map(crossing).collect(),
        delivered: delivered.map(|message| packet(*message, 0)).collect(),
        sent: traffic.len(),
        repeats: repeats.len(),
        refused,
        has: has(input, to)?,
    })
}

/// Returns the end nodes of the link named in the settings, or else of the most loaded link.
fn ends(input: &Input<'_>, topology: &Topology) -> Result<(NodeId, NodeId), String> {
    let (trace, links) = (input.trace(), &topology.links);
    match (super::node(input, "from")?, super::node(input, "to")?) {
        (Some(from), Some(to)) if links.iter().any(|it| (it.from, it.to) == (from, to)) => Ok((from, to)),
        (None, None) => {
            let max = |effect| most_loaded(trace, links.len(), effect);
            let link = links.get(max(QUEUE).or_else(|| max(TRANSMISSION)).unwrap_or(0));
            link.map(|it| (it.from, it.to)).ok_or_else(|| "this run has no link; choose `lanes`".to_owned())
        }
        _ => Err("`from` and `to` must name the two ends of a link".to_owned()),
    }
}

/// Returns the index of the most loaded link. A link's load is the total `size` of its fault records with the
/// given `effect`. To keep the choice stable, a link displaces the current one only when it has twice the
/// load.
fn most_loaded(trace: &Trace, links: usize, effect: &str) -> Option<usize> {
    let (mut loads, mut max) = (vec![0_u64; links], None);
    for fate in trace.fates().filter(|fate| fate.fault == FAULT && fate.effect == effect) {
        let Some(link) = fate.link.map(LinkId::index).filter(|link| *link < links) else { continue };
        loads[link] = loads[link].saturating_add(fate.size);
        if max.is_none_or(|max: usize| loads[link] / 2 > loads[max]) {
            max = Some(link);
        }
    }
    max
}

/// Returns the messages that are marked as retries, or that repeat an earlier numbered message with the same
/// endpoints, label and payload.
fn repeats(trace: &Trace, traffic: &[MessageId]) -> Vec<MessageId> {
    let mut seen = BTreeSet::new();
    let is_repeat = |&message: &MessageId| {
        let label = trace.sent(message).and_then(|it| Some((trace.label_number(it)?, trace.label_word(it))));
        let ends = (trace.sender(message), trace.receiver(message));
        label.is_some_and(|label| !seen.insert((label, ends, trace.payload(message))))
            || trace.is_retry(message)
    };
    traffic.iter().copied().filter(is_repeat).collect()
}

fn packet(trace: &Trace, message: MessageId, copy: u16, is_repeat: bool) -> Packet {
    let item = Queued::of(trace, message, is_repeat);
    let number = trace.sent(message).and_then(|sent| trace.label_number(sent));
    // A label may have its number in the middle, or a node's name instead of the number.
    let word = number.and_then(|number| item.name.strip_suffix(&format!(" {number}")));
    Packet {
        name: trace.message_ref(message, copy),
        number: number.filter(|_| word.is_some()),
        word: word.unwrap_or(&item.name).to_owned(),
        progress: 0.0,
        item,
    }
}

fn capacity(input: &Input<'_>) -> Option<String> {
    let (is_held, values) = input.engine?.fault(FAULT)?;
    let setting = input.source.faults.iter().find(|it| it.entry.id == FAULT && !is_held)?;
    Some(setting.entry.dials.first()?.show(*values.first()?))
}

fn has(input: &Input<'_>, node: NodeId) -> Result<Option<Slots>, String> {
    let Some(label) = input.spec.option("has") else { return Ok(None) };
    match input.row(node, label).ok_or_else(|| super::no_row(input, node, label))? {
        Widget::Keys(slots) => Ok(Some((input.trace().spoken(label).to_owned(), slots.clone()))),
        // A node that is down has no values.
        _ => Ok(None),
    }
}
