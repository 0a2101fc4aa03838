//! Reads Cassandra query traces, as printed by `TRACING ON` in cqlsh.
//!
//! # What it does
//! Reads a table with the columns `activity` and `source`, which includes `system_traces.events`. Messages
//! have no IDs in this format. Messages of one kind between two nodes share a connection and stay in order,
//! so the nth receive is matched with the nth send.
//!
//! # What to look for
//! Timestamps come from each node's own clock. If a node received fewer messages of a kind than were sent to
//! it, they cannot be matched, and their lines are listed as unparsed.
//!
//! # Sources
//! Apache Cassandra, "cqlsh", `TRACING`; `org.apache.cassandra.net`: `OutboundConnections` and, up to version
//! 3, `OutboundTcpConnection`.

use std::collections::BTreeMap;

use lightcone_formats::{BadLog, Options};

use super::guess::vector_clock_lines;
use crate::graph::links::Role;
use crate::log::Log;
use crate::text::{Part, Text, times};
use crate::{Format, Source};

pub(crate) const ENTRY: Format = Format {
    id: "cassandra",
    title: "Traced queries of Cassandra",
    doc: lightcone_engine::module_doc!("cassandra.rs"),
    recognise: |text| {
        Part::whole(text).lines().take(LINES_TRIED).any(|(_, line)| Columns::of(line).is_some())
    },
    read,
};

/// Number of lines searched for the trace's header, which comes after the query's result.
const LINES_TRIED: usize = 1_000;

/// The layout of a trace table: its separator, column count and the indices of the relevant columns.
struct Columns {
    separator: char,
    count: usize,
    activity: usize,
    source: usize,
    time: Option<usize>,
}

/// One row of a query trace: an activity on a node.
struct Step<'a> {
    line: u32,
    host: &'a str,
    activity: String,
    stated: Option<i64>,
    message: Option<Message>,
}

/// A send or receive in a query trace, with the message kind, sender and receiver.
#[derive(Clone)]
struct Message {
    role: Role,
    kind: String,
    from: String,
    to: String,
}

fn read(text: &Text<'_>, _: &Options) -> Result<Vec<Source>, BadLog> {
    let (mut log, mut columns, mut steps) = (Log::default(), None, Vec::new());
    for (number, line) in Part::whole(text).lines() {
        let is_rule = line.chars().all(|it| "-+ ".contains(it));
        if let Some(found) = Columns::of(line) {
            columns = Some(found);
        } else if let Some(step) = columns.as_ref().and_then(|columns| columns.step(number, line)) {
            steps.push(step);
        } else if !is_rule {
            log.unread.add(number, None);
            columns = None;
        }
    }
    let mut counts: BTreeMap<_, [u32; 2]> = BTreeMap::new();
    for message in steps.iter().filter_map(|step| step.message.as_ref()) {
        counts.entry(message.channel_key()).or_default()[usize::from(message.role == Role::Sends)] += 1;
    }
    let mut before: BTreeMap<_, u32> = BTreeMap::new();
    for step in &steps {
        let [received, sent] = step.message.as_ref().map_or([0; 2], |message| counts[&message.channel_key()]);
        if received > 0 && sent > 0 && received != sent {
            log.unread.add_by(step.line, || {
                format!("{sent} such messages were sent and {received} received, so it is unknown which of them arrived")
            });
            continue;
        }
        let event = log.events.len();
        log.add(step.line, step.host, &step.activity, step.stated, |_, _| Ok(()))?;
        if let Some(message) = step.message.as_ref().filter(|_| log.events.len() > event) {
            let nth = before.entry((message.role, message.channel_key())).or_default();
            *nth += 1;
            log.links.add(event, message.role, &["message", &message.channel_key(), &nth.to_string()]);
        }
    }
    log.has_no_clocks = log.links.is_empty();
    Ok(vec![Source::Log(Box::new(log))])
}

/// Splits a row into trimmed cells. The separator is `|`, or a comma in the output of `COPY`.
fn cells(line: &str, between: char) -> impl Iterator<Item = &str> {
    line.split(between)
        .map(move |cell| if between == ',' { cell.trim().trim_matches('"') } else { cell.trim() })
}

impl Columns {
    fn of(head: &str) -> Option<Self> {
        let separator = if head.contains('|') { '|' } else { ',' };
        let index = |name: &str| {
            cells(head, separator)
                .position(|cell| cell == name)
                .filter(|_| head.len() < vector_clock_lines::MAX_LINE_LENGTH)
        };
        // Unrelated CSV files can also have `activity` and `source` columns.
        if separator == ',' {
            index("source_elapsed")?;
        }
        Some(Self {
            separator,
            count: cells(head, separator).count(),
            activity: index("activity")?,
            source: index("source")?,
            time: index("timestamp"),
        })
    }

    fn step<'a>(&self, number: u32, line: &'a str) -> Option<Step<'a>> {
        let row: Vec<&str> = cells(line, self.separator).collect();
        // The query text may itself contain the separator.
        let more = row.len().checked_sub(self.count)?;
        let cell = |at: usize| row[if at > self.activity { at + more } else { at }];
        let activity =
            row[self.activity..=self.activity + more].join(if self.separator == '|' { " | " } else { ", " });
        let host = cell(self.source);
        let message = Message::of(&activity, host);
        // Strip the thread name, as in `… [ReadStage-2]`.
        let said =
            activity.rsplit_once(" [").filter(|(_, thread)| thread.ends_with(']')).map(|(said, _)| said);
        let activity = said.map(str::to_owned).unwrap_or(activity);
        let stated = self.time.and_then(|at| times::parse_timestamp(cell(at)));
        Some(Step { line: number, host, activity, stated, message })
    }
}

impl Message {
    /// Parses an activity such as `Sending READ message to /10.0.0.2` or
    /// `READ message received from /10.0.0.1:7000`.
    fn of(activity: &str, host: &str) -> Option<Self> {
        let sent = activity.strip_prefix("Sending ").and_then(|rest| rest.split_once("message to "));
        let received = || activity.split_once("essage received from ");
        let (role, (kind, peer)) = match sent {
            Some(sent) => (Role::Sends, sent),
            None => (Role::Receives, received()?),
        };
        let peer = peer.split_whitespace().next()?.rsplit('/').next()?;
        // An IPv6 address contains colons itself.
        let peer = match peer.rsplit_once(':') {
            Some((address, _)) if !address.contains(':') || address.ends_with(']') => {
                address.trim_matches(['[', ']'])
            }
            _ => peer,
        };
        let kind = kind.trim_end_matches(['m', 'M']).trim().to_owned();
        let (from, to) = if role == Role::Sends { (host, peer) } else { (peer, host) };
        Some(Self { role, kind, from: from.to_owned(), to: to.to_owned() })
    }

    fn channel_key(&self) -> String {
        format!("{} from {} to {}", self.kind, self.from, self.to)
    }
}
