//! Reads the votes from the trace and the messages' chips, and the quorum and the result from the cards.

use lightcone_engine::base::{EventId, MessageId, NodeId};
use lightcone_engine::sim::{Engine, EventKind, Face, Item, MessageRef, MessageState, NodeCard, Widget};
use lightcone_words::say;

use crate::instruments::Input;
use crate::stage::faces;
use crate::theme::Tone;

const MAX_COLUMNS: usize = 4;
/// Maximum number of recent messages of each kind to decode. Decoding each one calls its program.
const MAX_READ: usize = 200;
/// The name of the message field that holds the view (round) number.
const VIEW: &str = "view";
/// The text that represents `None` in a message's label.
const NONE: &str = "–";

/// All data shown by the `votes` instrument.
pub(super) struct Poll<'a> {
    pub(super) columns: Vec<Column>,
    /// Every visible node, in the order in which votes from these nodes are laid out.
    pub(super) seats: Vec<NodeId>,
    pub(super) voters: Vec<Voter<'a>>,
    pub(super) traitors: Vec<&'a NodeCard>,
    /// The label of the card row that holds each node's result, if any.
    pub(super) result: Option<&'a str>,
}

/// An honest node, with its result and quorum size.
pub(super) struct Voter<'a> {
    pub(super) card: &'a NodeCard,
    pub(super) result: Option<&'a Item>,
    /// Phrases that say which message led to the node's result: its kind and its protocol view number.
    /// Whatever the vote columns already show is left out.
    pub(super) basis: Vec<String>,
    pub(super) quorum: Option<usize>,
}

/// A column of the vote table: the messages of one kind in one protocol view.
pub(super) struct Column {
    pub(super) title: String,
    pub(super) kind: String,
    pub(super) view: Option<u64>,
    /// Whether the votes are drawn as small dots above the tally.
    pub(super) is_brief: bool,
    /// Whether each node receives only one such message, as with a proposal. No tally is drawn then.
    pub(super) is_single: bool,
    /// Whether the votes count towards the quorum regardless of their value.
    pub(super) counts_any_value: bool,
    /// The latest matching message on each link.
    pub(super) votes: Vec<Vote>,
}

pub(super) struct Vote {
    pub(super) message: MessageId,
    pub(super) name: MessageRef,
    /// The value voted for, with its colour. If the sender is Byzantine, this also records which of its two
    /// program copies voted.
    pub(super) value: Item,
    /// The name and value of the message field selected by the option `note`, if any.
    pub(super) note: Option<String>,
    pub(super) is_lost: bool,
    pub(super) arrival: Option<EventId>,
}

/// A node's vote count, compared with its quorum.
pub(super) struct Tally {
    pub(super) text: String,
    /// The text of the vote count, without the quorum status.
    pub(super) has: String,
    pub(super) tone: Tone,
    pub(super) is_reached: bool,
    /// The messages included in the count.
    pub(super) counted: Vec<MessageId>,
}

impl<'a> Poll<'a> {
    pub(super) fn read(input: &Input<'a>) -> Result<Self, String> {
        let (spec, cards) = (input.spec, input.cards);
        let engine = input.engine.filter(|_| (1..=MAX_COLUMNS).contains(&spec.fields.len()));
        let engine =
            engine.ok_or("name one to four kinds of message, such as `votes Prepare 0, Commit 0`")?;
        let value = |card: &'a NodeCard, option: &str| {
            let Some(label) = spec.option(option) else { return Ok(None) };
            match card.rows.iter().find(|row| row.label.as_str() == label).map(|row| &row.widget) {
                Some(Widget::Value(item)) => Ok(Some(item)),
                _ => Err(format!(
                    "{} has no row {label:?} with one value; name one after `{option} =`",
                    card.name
                )),
            }
        };
        let seats = input.nodes();
        let (traitors, honest): (Vec<_>, Vec<_>) =
            seats.iter().filter_map(|node| cards.get(node.index())).partition(|it| it.second_face.is_some());
        let mut titles = listed(input, "titles");
        let columns: Vec<Column> =
            spec.fields.iter().map(|field| Column::read(input, engine, field, titles.next())).collect();
        let voter = |card: &'a NodeCard| {
            let quorum = match spec.option("quorum").and_then(|it| it.parse().ok()) {
                None => value(card, "quorum")?.and_then(|item| item.text.parse().ok()),
                number => number,
            };
            let result = value(card, "result")?;
            let basis =
                result.and_then(|result| basis(input, card.node, result, &columns)).unwrap_or_default();
            Ok(Voter { card, result, basis, quorum })
        };
        Ok(Self {
            voters: honest.into_iter().map(voter).collect::<Result<_, String>>()?,
            columns,
            seats,
            traitors,
            result: spec.option("result"),
        })
    }
}

/// Returns the items of a comma-separated option.
fn listed<'a>(input: &Input<'a>, option: &'static str) -> impl Iterator<Item = &'a str> + use<'a> {
    input.spec.option(option).into_iter().flat_map(|list| list.split(',')).map(str::trim)
}

/// Describes the message that led to a node's result; see [`Voter::basis`]. This is the message that the node
/// was handling when it last announced `result`.
fn basis(input: &Input<'_>, node: NodeId, result: &Item, columns: &[Column]) -> Option<Vec<String>> {
    let trace = input.trace();
    let mut events = std::iter::successors(trace.last_of(node), |&event| trace.previous(event));
    let announced = events.find(|&event| {
        matches!(trace.kind(event), EventKind::Local | EventKind::Decide)
            && trace.label(event).split_whitespace().any(|word| word == result.text)
    })?;
    let arrival = events.find(|&event| trace.kind(event) == EventKind::Receive)?;
    let message = trace.message(arrival).filter(|_| trace.turn_of(arrival) == trace.turn_of(announced))?;
    if let Some(column) = columns.iter().find(|it| it.votes.iter().any(|vote| vote.message == message)) {
        return column.view.filter(|_| column.is_brief).map(|view| vec![say!("votes.in-view", view)]);
    }
    let (kind, fields) = (trace.label_word(arrival), input.engine?.explain(message, trace.payload(message)));
    let view = fields.and_then(|fields| fields.get(kind)?.get(VIEW)?.as_u64());
    Some([say!("votes.by", kind)].into_iter().chain(view.map(|view| say!("votes.in-view", view))).collect())
}

impl Voter<'_> {
    /// Appends to `text` the description of the message that produced the node's result.
    pub(super) fn with_basis(&self, text: &str) -> String {
        [&[text.to_owned()], &self.basis[..]].concat().join(" ")
    }
}

impl Column {
    /// Reads one column's votes from the trace. `field` is a message kind, optionally followed by a view
    /// number.
    fn read(input: &Input<'_>, engine: &Engine, field: &str, title: Option<&str>) -> Self {
        let numbered =
            field.rsplit_once(' ').and_then(|(kind, view)| Some((kind, Some(view.parse::<u64>().ok()?))));
        let ((kind, view), trace) = (numbered.unwrap_or((field, None)), input.trace());
        let is_of_kind =
            |message: &MessageId| trace.sent(*message).is_some_and(|it| trace.label_word(it) == kind);
        let mut votes: Vec<Vote> = Vec::new();
        for message in trace.message_ids().rev().filter(is_of_kind).take(MAX_READ) {
            let (name, payload) = (trace.message_ref(message, 0), trace.payload(message));
            let explained = engine.explain(message, payload);
            let field = |name: &str| explained.as_ref()?.get(kind)?.get(name);
            let is_superseded = votes.iter().any(|it| (it.name.from, it.name.to) == (name.from, name.to));
            if is_superseded || view.is_some_and(|view| field(VIEW).is_none_or(|own| *own != view)) {
                continue;
            }
            let mut value = engine.chip(message, payload).unwrap_or_else(|| {
                Item::new(trace.sent(message).map(|it| trace.label(it)).unwrap_or_default())
            });
            value.text = gist(value.text.trim_prefix(kind)).to_owned();
            let note = input.spec.option("note").and_then(|name| {
                let json = field(name)?.to_string().replace("null", NONE);
                Some(format!("{name}: {}", gist(&json)))
            });
            let arrival = trace.first_arrival(message);
            let is_lost = arrival.is_none() && trace.state(message) == MessageState::Lost;
            votes.insert(0, Vote { message, name, value, note, is_lost, arrival });
        }
        let is_named = |option| listed(input, option).any(|it| it == kind);
        Self {
            title: title.unwrap_or(kind).to_owned(),
            kind: kind.to_owned(),
            view,
            is_brief: is_named("brief"),
            is_single: is_named("single"),
            counts_any_value: is_named("any"),
            votes,
        }
    }

    /// Returns the votes sent to `node`.
    pub(super) fn to(&self, node: NodeId) -> impl Iterator<Item = &Vote> {
        self.votes.iter().filter(move |vote| vote.name.to == node)
    }

    /// Returns the votes that a Byzantine node sent to other nodes from `face`, one of its two program
    /// copies.
    pub(super) fn of_face(&self, traitor: NodeId, face: Face) -> impl Iterator<Item = &Vote> {
        self.votes
            .iter()
            .filter(move |it| it.name.from == traitor && it.name.to != traitor && it.value.face == Some(face))
    }

    /// Counts the votes that a node has received, or returns `None` if there are none to count.
    ///
    /// Only the most frequent value counts, with ties going to the node's own vote. If any value may count,
    /// the first votes to arrive are counted.
    pub(super) fn tally(&self, voter: &Voter<'_>) -> Option<Tally> {
        let mut counted: Vec<&Vote> =
            self.to(voter.card.node).filter(|vote| vote.arrival.is_some() && !self.is_single).collect();
        let alike = |vote: &Vote| counted.iter().filter(|it| it.value.text == vote.value.text).count();
        let best = *counted.iter().max_by_key(|vote| (alike(vote), vote.name.from == voter.card.node))?;
        let arrived = counted.len();
        if self.counts_any_value {
            counted.sort_by_key(|vote| vote.arrival);
            counted.truncate(voter.quorum.unwrap_or(arrived));
        } else {
            counted.retain(|vote| vote.value.text == best.value.text);
        }
        let count = counted.len();
        let (has, tone) = if counted.iter().all(|vote| vote.value.text == best.value.text) {
            (say!("votes.has", count, value = best.value.text), best.tone())
        } else if count < arrived {
            (say!("votes.has-first", count), Tone::Concurrent)
        } else {
            (say!("votes.has-any", count), Tone::Concurrent)
        };
        let text = match voter.quorum {
            Some(quorum) if count < quorum => say!("votes.needs", has, quorum),
            Some(_) => format!("{has} ✓"),
            None => has.clone(),
        };
        let is_reached = voter.quorum.is_some_and(|quorum| count >= quorum);
        Some(Tally {
            text,
            has,
            tone,
            is_reached,
            counted: counted.iter().map(|vote| vote.message).collect(),
        })
    }
}

impl Vote {
    pub(super) fn tone(&self) -> Tone {
        let number = self.value.colour.or_else(|| self.value.text.parse().ok());
        number.map_or(Tone::Concurrent, Tone::conversation)
    }

    /// Returns the sender's name. For a Byzantine sender, also says which of its two program copies voted.
    pub(super) fn sender(&self, input: &Input<'_>) -> String {
        let node = input.trace().shown_name(self.name.from);
        self.value
            .face
            .map_or_else(|| node.to_owned(), |face| say!("votes.of-face", node, face = faces::name(face)))
    }

    /// Adds "lost" or "in flight" to the description `vote` if the message has not arrived.
    pub(super) fn with_fate(&self, vote: String) -> String {
        match (self.is_lost, self.arrival) {
            (true, _) => say!("votes.lost", vote),
            (_, None) => say!("votes.under-way", vote),
            _ => vote,
        }
    }
}

/// Picks the word that best summarises a message's formatted fields. This is the first capitalised word, such
/// as `Oslo` in `(0, Oslo) 1`, or else the first word.
fn gist(fields: &str) -> &str {
    let mut words = fields.split([' ', ',', '(', ')', '[', ']', '"']).filter(|word| !word.is_empty());
    match words.clone().find(|word| word.starts_with(char::is_uppercase)).or_else(|| words.next()) {
        Some(NONE) => say!("votes.none"),
        word => word.unwrap_or("✓"),
    }
}
