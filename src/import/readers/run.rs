//! Reads Lightcone's own JSON exports: the output of `lightcone run --json`, and exported logs.
//!
//! # What it does
//! Restores the run with its messages, fates, clock readings and spans, and for a log also its errors and
//! warnings. Causes are read from the file and checked against the messages, rather than reconstructed.
//!
//! # What to look for
//! The result can be viewed but not continued; use a link to restore the run itself. A corrupted message is
//! shown with the payload that was sent.
//!
//! # Sources
//! The table of fields in `trace_json.rs`.

mod rows;

use lightcone_engine::base::{MessageId, NodeId, TrueTime, WallReading};
use lightcone_engine::sim::{EventKind, ForeignEvent, ForeignMessage, Trace};
use lightcone_formats::{BadLog, Execution, Options};

use crate::limits::MAX_FIELDS;
use crate::text::Text;
use crate::text::members::{Lines, each_element, each_member, string};
use crate::{Format, Source};
use rows::{Belief, Event, LogPart, Message, MessageHead, Node, Operation, Span, bytes, name_of};

pub(crate) const ENTRY: Format = Format {
    id: "lightcone",
    title: "Run of Lightcone",
    doc: lightcone_engine::module_doc!("run.rs"),
    recognise,
    read,
};

/// Number of non-whitespace characters examined to recognise the format.
const HEAD: usize = 200;

/// The newest supported value of an export's `format` field.
const MAX_FORMAT: u64 = 1;

/// Maximum number of nodes in an imported run.
const MAX_NODES: usize = crate::log::MAX_HOSTS;

fn recognise(text: &Text<'_>) -> bool {
    let head: String =
        text.whole().trim_start().chars().filter(|it| !it.is_whitespace()).take(HEAD).collect();
    // If a tool has sorted the keys, `format` no longer comes first.
    head.starts_with("{\"format\":") && head.contains("\"scene\":")
        || head.starts_with('{') && text.whole().contains("\"trace_hash\":")
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let whole = text.whole().trim();
    let parts = Parts::of(whole)?;
    let log = parts.log.map(|log| log_part(whole, log)).transpose()?;
    let names = names(whole, parts.nodes)?;
    let messages = messages(whole, parts.messages, names.len())?;
    let mut reader = Reader {
        whole,
        copies: vec![0; messages.len()],
        messages,
        next: vec![0; names.len() * names.len()],
        last: vec![None; names.len()],
        made: 0,
        states_wall: log.as_ref().is_none_or(|log| log.states_wall),
        fields: Vec::new(),
        trace: Trace::of_log(names),
    };
    reader.read_events(parts.events)?;
    reader.make_messages(None);
    reader.read_fates(parts.messages)?;
    reader.read_spans(parts.spans)?;
    reader.read_notes(&parts)?;
    reader.trace.name_fields(&reader.fields);
    let mut read = Execution::drawn(reader.trace);
    match log {
        None => read.name = name_of(parts.scene).unwrap_or_default(),
        Some(log) => {
            read.trace.advance(TrueTime(log.now_ns));
            (read.name, read.remarks) = (log.name.into_owned(), log.remarks);
        }
    }
    Ok(vec![Source::Run(Box::new(read))])
}

fn log_part<'a>(whole: &str, log: &'a str) -> Result<LogPart<'a>, BadLog> {
    rows::read(log).map_err(|why| at_piece(whole, Some(log), &why))
}

/// Builds an error about the export's `log` member, with that member's line number.
fn at_piece(whole: &str, log: Option<&str>, why: &str) -> BadLog {
    let line = log.map_or(1, |log| Lines::of(whole).of_piece(log));
    BadLog(format!("line {line}: log: {why}"))
}

/// The top-level members of an exported run, as raw JSON slices.
struct Parts<'a> {
    scene: &'a str,
    log: Option<&'a str>,
    nodes: &'a str,
    events: &'a str,
    messages: &'a str,
    spans: &'a str,
    operations: &'a str,
    beliefs: &'a str,
}

impl<'a> Parts<'a> {
    fn of(whole: &'a str) -> Result<Self, BadLog> {
        let mut parts = Self {
            scene: "",
            log: None,
            nodes: "",
            events: "",
            messages: "",
            spans: "[]",
            operations: "[]",
            beliefs: "[]",
        };
        let done = each_member(whole, |name, value| {
            match &*name {
                "format" if value.parse::<u64>().is_ok_and(|format| format > MAX_FORMAT) => {
                    return Err(format!(
                        "the run has format {value}, but this Lightcone reads up to {MAX_FORMAT}; open it with the version that wrote it"
                    ));
                }
                "scene" => parts.scene = value,
                "log" => parts.log = Some(value),
                "nodes" => parts.nodes = value,
                "events" => parts.events = value,
                "messages" => parts.messages = value,
                "spans" => parts.spans = value,
                "operations" => parts.operations = value,
                "beliefs" => parts.beliefs = value,
                _ => {}
            }
            Ok(())
        });
        done.map_err(|broken| BadLog(broken.to_string()))?;
        let tables = [("nodes", parts.nodes), ("events", parts.events), ("messages", parts.messages)];
        match tables.into_iter().find(|(_, table)| !table.starts_with('[')) {
            None => Ok(parts),
            Some((name, _)) => Err(BadLog(format!(
                "the run has no table `{name}`; export it again with `lightcone run --json`"
            ))),
        }
    }
}

/// Calls `see` with the index and text of each row in a JSON array. Errors are prefixed with the line number,
/// table name and row index.
fn each_row<'a>(
    whole: &'a str,
    table: &'a str,
    name: &str,
    mut see: impl FnMut(u32, &'a str) -> Result<(), String>,
) -> Result<(), BadLog> {
    let (mut lines, mut place) = (Lines::of(whole), 0_u32);
    let first = lines.of_piece(table);
    let done = each_element(table, |row| {
        see(place, row).map_err(|why| format!("line {}: {name}[{place}]: {why}", lines.of_piece(row)))?;
        place = place.checked_add(1).ok_or("there are too many rows")?;
        Ok(())
    });
    done.map_err(|broken| BadLog(broken.offset_lines(first - 1).to_string()))
}

fn names(whole: &str, table: &str) -> Result<Vec<String>, BadLog> {
    let mut names = Vec::new();
    each_row(whole, table, "nodes", |place, row| {
        let Node { id, name } = rows::read(row)?;
        if id != place || names.len() >= MAX_NODES {
            return Err(format!("the id is {id}; ids count from 0, and there are {MAX_NODES} nodes at most"));
        }
        names.push(name.into_owned());
        Ok(())
    })?;
    Ok(names)
}

/// Parses and validates each message's sender, receiver, send event and payload.
fn messages<'a>(whole: &'a str, table: &'a str, nodes: usize) -> Result<Vec<MessageHead<'a>>, BadLog> {
    let mut messages = Vec::new();
    let mut sent_before = None;
    each_row(whole, table, "messages", |place, row| {
        let message: MessageHead<'a> = rows::read(row)?;
        let (from, to) = (usize::from(message.from), usize::from(message.to));
        if message.id != place || from >= nodes || to >= nodes {
            return Err(format!(
                "the id is {}, from node {from} to node {to}; the id is out of sequence, or a node does \
                 not exist",
                message.id
            ));
        }
        // Equal values are allowed, since an imported event may send several messages.
        if message.sent.is_some() && message.sent < sent_before {
            return Err("it was sent before the message above".to_owned());
        }
        sent_before = message.sent.or(sent_before);
        messages.push(message);
        Ok(())
    })?;
    Ok(messages)
}

struct Reader<'a> {
    whole: &'a str,
    messages: Vec<MessageHead<'a>>,
    /// Number of messages added so far for each (sender, receiver) pair.
    next: Vec<u32>,
    /// The latest event of each node.
    last: Vec<Option<u32>>,
    /// For each message, the number of copies that have arrived.
    copies: Vec<u16>,
    /// Number of messages added to the trace so far.
    made: usize,
    /// Whether the export has real wall-clock readings for its nodes.
    states_wall: bool,
    /// The names of the events' extra fields.
    fields: Vec<String>,
    trace: Trace,
}

impl<'a> Reader<'a> {
    fn read_events(&mut self, table: &'a str) -> Result<(), BadLog> {
        let whole = self.whole;
        let mut now = 0;
        each_row(whole, table, "events", |place, row| {
            let event: Event<'_> = rows::read(row)?;
            if event.true_ns < now {
                return Err(format!("true_ns is {}, before the event above", event.true_ns));
            }
            now = event.true_ns;
            self.read_event(place, &event)
        })
    }

    fn read_event(&mut self, index: u32, event: &Event<'_>) -> Result<(), String> {
        let (node, nodes) = (usize::from(event.node), self.trace.nodes());
        let kind =
            EventKind::named(&event.kind).ok_or_else(|| format!("there is no kind {:?}", event.kind))?;
        if event.id != index || node >= nodes {
            return Err(format!(
                "the id is {}, at node {node}; the id is out of sequence, or the node does not exist",
                event.id
            ));
        }
        self.send_messages(index, event.node, kind)?;
        let made = &self.messages[..self.made];
        let is_here = |id: u32| made.get(id as usize).is_some_and(|head| head.sent == Some(index));
        if kind == EventKind::Send && !event.message.is_some_and(is_here) {
            return Err("it sends a message that is not sent here".to_owned());
        }
        let received = if kind == EventKind::Receive { event.all_received() } else { Vec::new() };
        if let Some(id) = received.iter().chain(&event.message).find(|id| **id as usize >= made.len()) {
            return Err(format!("message {id} is not in the table of messages, or is not sent yet"));
        }
        let heads = || received.iter().map(|&message| self.messages[message as usize]);
        if heads().any(|head| head.sent == Some(index)) {
            return Err("it receives a message that is not sent yet".to_owned());
        }
        let causes: Vec<u32> =
            self.last[node].into_iter().chain(heads().filter_map(|head| head.sent)).collect();
        if event.causes != causes {
            return Err(format!("its node and message imply the causes {causes:?}, not {:?}", event.causes));
        }
        self.last[node] = Some(index);
        let row = ForeignEvent {
            kind,
            node: NodeId(event.node),
            at: TrueTime(event.true_ns),
            wall: (self.states_wall && !event.untimed).then_some(WallReading(event.wall_ns)),
            line: event.line,
            text: &event.label,
            is_suspect: event.suspect,
            copy: event.copy.unwrap_or_else(|| self.next_copy(event.node, &received)),
        };
        let received: Vec<MessageId> = received.into_iter().map(MessageId).collect();
        self.trace.add_event(&row, &received, event.message.map(MessageId));
        if let Some((lamport, vector)) = event.stated_clocks() {
            let names = self.trace.names();
            let node =
                |name: &String| names.iter().position(|other| other == name).map(|node| NodeId(node as u16));
            let mut vector: Vec<_> =
                vector.iter().filter_map(|(name, count)| Some((node(name)?, *count))).collect();
            vector.sort_unstable();
            self.trace.state_clocks(lamport, &vector);
        }
        event.fields.map_or(Ok(()), |fields| self.read_fields(fields.get()))
    }

    /// Adds the messages that `event` sends to the trace. Messages listed next to them that have no send
    /// event are added too. Fails if the event is on the wrong node or of the wrong kind to send them.
    fn send_messages(&mut self, event: u32, node: u16, kind: EventKind) -> Result<(), String> {
        let before = self.made;
        self.make_messages(Some(event));
        let mut sent = self.messages[before..self.made].iter().filter(|head| head.sent.is_some());
        let can_send = matches!(kind, EventKind::Send | EventKind::Receive);
        match sent.find(|head| head.from != node || !can_send) {
            Some(head) => Err(format!("message {} is listed as sent here, which is impossible", head.id)),
            None => Ok(()),
        }
    }

    /// Copies the next messages from the imported file to the trace, stopping at the first that is sent after
    /// the event `present`. If `present` is `None`, copies all that remain.
    fn make_messages(&mut self, present: Option<u32>) {
        while let Some(&message) = self.messages.get(self.made)
            && message.sent.is_none_or(|sent| present.is_none_or(|present| sent <= present))
        {
            let nth =
                &mut self.next[usize::from(message.from) * self.trace.nodes() + usize::from(message.to)];
            self.trace.add_message(&ForeignMessage {
                from: NodeId(message.from),
                to: NodeId(message.to),
                nth: *nth,
                is_sent: message.sent.is_some() && message.sent == present,
                payload: &bytes(message.payload),
            });
            *nth += 1;
            self.made += 1;
        }
    }

    /// Parses an object of extra fields and attaches them to the last event.
    fn read_fields(&mut self, fields: &str) -> Result<(), String> {
        let done = each_member(fields, |name, value| {
            let Some(text) = string(value) else { return Err(format!("the field {name:?} is not a string")) };
            let index = self.fields.iter().position(|known| *known == name);
            let index = index.unwrap_or(self.fields.len());
            if index == self.fields.len() {
                if index >= MAX_FIELDS {
                    return Ok(());
                }
                self.fields.push(name.into_owned());
            }
            self.trace.add_field(index as u16, &text);
            Ok(())
        });
        done.map_err(|broken| broken.to_string())
    }

    /// Records a receive at `node`, and returns how many copies of that message arrived earlier. A message
    /// intercepted by a node other than its receiver is not counted, and gives 0.
    fn next_copy(&mut self, node: u16, received: &[u32]) -> u16 {
        let arrived = received.first().filter(|&&message| self.messages[message as usize].to == node);
        arrived.map_or(0, |&message| {
            let copy = &mut self.copies[message as usize];
            std::mem::replace(copy, copy.saturating_add(1))
        })
    }

    /// Reads what happened to each message in transit, such as delays and losses. The export groups these
    /// entries by message, so they are sorted back into time order.
    fn read_fates(&mut self, table: &'a str) -> Result<(), BadLog> {
        let mut fates = Vec::new();
        each_row(self.whole, table, "messages", |place, row| {
            let Message { fate } = rows::read(row)?;
            fates.extend(fate.into_iter().map(|row| (MessageId(place), row)));
            Ok(())
        })?;
        fates.sort_by_key(|(_, row)| row.at_ns);
        fates.iter().for_each(|(message, row)| self.trace.add_fate(row.entry(*message)));
        Ok(())
    }

    fn read_spans(&mut self, table: &'a str) -> Result<(), BadLog> {
        let nodes = self.trace.nodes();
        each_row(self.whole, table, "spans", |_, row| {
            let span: Span<'_> = rows::read(row)?;
            if let Some(node) = span.nodes.iter().find(|&&node| usize::from(node) >= nodes) {
                return Err(format!("there is no node {node}"));
            }
            match (span.span(), span.interval()) {
                (Some(span), _) => self.trace.add_span(span),
                (None, Some(stretch)) => self.trace.add_note(&stretch),
                // Ignore span kinds added by later versions.
                (None, None) => {}
            }
            Ok(())
        })
    }

    fn read_notes(&mut self, parts: &Parts<'a>) -> Result<(), BadLog> {
        let (nodes, events) = (self.trace.nodes(), self.trace.len());
        let has = |node: u16| {
            if usize::from(node) < nodes { Ok(()) } else { Err(format!("there is no node {node}")) }
        };
        each_row(self.whole, parts.operations, "operations", |_, row| {
            let operation: Operation<'_> = rows::read(row)?;
            has(operation.client)?;
            if let Some(event) =
                [operation.call, operation.answer].into_iter().flatten().find(|&it| it as usize >= events)
            {
                return Err(format!("there is no event {event}"));
            }
            self.trace.add_note(&operation.note());
            Ok(())
        })?;
        each_row(self.whole, parts.beliefs, "beliefs", |_, row| {
            let belief: Belief<'_> = rows::read(row)?;
            has(belief.node)?;
            self.trace.add_note(&belief.note());
            Ok(())
        })
    }
}
