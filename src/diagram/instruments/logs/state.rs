//! Reads the servers' logs, terms and roles from their cards and the trace.

use std::collections::BTreeSet;

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{EntryState, Item, LogEntry, NodeCard, NodeStatus, NoteKind, Role, Widget};
use lightcone_words::say;

use crate::instruments::{Input, commits};
use crate::stage::widgets;

/// Maximum duration of a timer that is drawn. Longer timers never expire during a run.
const MAX_TIMER_NANOS: u64 = 600_000_000_000;

/// Number of distinct colours for terms and values.
const COLOURS: usize = 7;

/// A node that has a log.
pub(super) struct Server<'a> {
    pub card: &'a NodeCard,
    /// The log entries with their zero-based indices, including overwritten entries.
    pub log: Vec<(usize, LogEntry)>,
    /// The indices at which a committed entry was overwritten.
    pub lost: Vec<usize>,
    /// Whether the entries display their terms. In a plain list, an entry's `term` only selects its colour.
    pub has_terms: bool,
    pub term: Option<u32>,
    /// Whether the server believes that it is the leader.
    pub leads: bool,
    role: String,
    /// The name of the candidate that the server voted for. Empty if it has not voted, and `None` if votes
    /// are absent or hidden.
    voted: Option<String>,
    /// For a candidate, the number of votes received and the number possible.
    votes: Option<(usize, usize)>,
    /// The remaining fraction of the server's election timeout, if a timer is shown.
    pub timer: Option<f64>,
    /// The matchIndex and nextIndex that the newest leader holds for this server.
    pub progress: Option<(usize, usize)>,
    /// An extra value from the server's state to show beside its log, if the `value` option selects one.
    pub value: Option<String>,
    /// The timestamps to show in the log entries, as `(entry index, text)`. They come from the state row that
    /// the `stamps` option selects.
    pub stamps: Vec<(usize, String)>,
}

/// The state of all visible servers and clients.
pub(super) struct Cluster<'a> {
    pub servers: Vec<Server<'a>>,
    pub clients: Vec<&'a NodeCard>,
    /// The highest index that any server has known to be committed, or `None` if the program does not report
    /// commits.
    pub committed: Option<usize>,
    /// The index in `servers` of the leader with the highest term.
    pub leader: Option<usize>,
    /// The name of the state field that is drawn in place of a log, if it holds a single value. `None` if it
    /// holds a list.
    pub single: Option<String>,
}

/// Returns the label of the first row that holds a log in the nodes' state panels (cards).
pub(super) fn first_log(cards: &[NodeCard]) -> Option<&str> {
    let mut rows = cards.iter().flat_map(|card| &card.rows);
    rows.find(|row| matches!(row.widget, Widget::Log(_))).map(|row| row.label.as_str())
}

impl<'a> Cluster<'a> {
    pub(super) fn read(input: &Input<'a>) -> Result<Self, String> {
        let label = input.spec.fields.first().map(String::as_str).or_else(|| first_log(input.cards));
        let label = label.unwrap_or("log");
        let named =
            ["term", "committed", "leader", "value", "stamps"].map(|option| input.spec.option(option));
        for label in named.into_iter().flatten().chain([label]) {
            check_row(input.cards, label)?;
        }
        let per_term = input.spec.option("entry term").map(|text| {
            let number = text.parse().ok().filter(|number: &u64| *number > 0);
            number.ok_or_else(|| say!("logs.bad-divisor", text))
        });
        let per_term = per_term.transpose()?;
        let (mut servers, mut clients) = (Vec::new(), Vec::new());
        for card in input.nodes().into_iter().filter_map(|node| input.cards.get(node.index())) {
            match input.row(card.node, label) {
                Some(_) => servers.push(Server::read(input, card, label, per_term)),
                None if card.role != Some(Role::Attacker) => clients.push(card),
                None => {}
            }
        }
        if per_term.is_none() {
            colour_by_value(&mut servers);
        }
        let is_single =
            servers.iter().all(|it| matches!(input.row(it.card.node, label), Some(Widget::Value(_))));
        let leaders = servers.iter().enumerate().filter(|(_, it)| it.leads);
        let leader = leaders.max_by_key(|(_, it)| it.term).map(|(index, _)| index);
        let has_progress = input.spec.option("progress") != Some("hidden");
        if let Some(leader) = leader.filter(|_| has_progress).map(|index| servers[index].card.node) {
            for server in servers.iter_mut().filter(|it| it.card.node != leader) {
                let cell = |label| match input.row(leader, label)? {
                    Widget::Vector { cells, .. } => {
                        cells.get(server.card.node.index()).map(|it| *it as usize)
                    }
                    _ => None,
                };
                server.progress = cell("matchIndex").zip(cell("nextIndex"));
            }
        }
        let knows = first_log(input.cards) == Some(label) || input.spec.option("committed").is_some();
        let committed = knows.then(|| committed(input, &servers));
        Ok(Self { servers, clients, committed, leader, single: is_single.then(|| label.to_owned()) })
    }

    /// Returns the length of the longest log, including overwritten entries.
    pub(super) fn longest(&self) -> usize {
        self.servers.iter().flat_map(|it| &it.log).map(|(index, _)| index + 1).max().unwrap_or(0)
    }
}

/// Colours list items by their last word or number. Up to seven distinct words get distinct colours.
fn colour_by_value(servers: &mut [Server<'_>]) {
    let value = |entry: &LogEntry| {
        let mut words = entry.command.split(|letter: char| !letter.is_alphanumeric());
        words.rfind(|word| !word.is_empty()).unwrap_or_default().to_owned()
    };
    let lists = servers.iter_mut().filter(|server| !server.has_terms);
    let mut entries: Vec<&mut LogEntry> = lists.flat_map(|it| &mut it.log).map(|(_, entry)| entry).collect();
    let values: BTreeSet<String> = entries.iter().map(|entry| value(entry)).collect();
    let mut taken = [false; COLOURS];
    for word in values {
        // Derive the preferred colour from the word's bytes, so that it stays stable as other words come and
        // go.
        let preferred = word.bytes().map(usize::from).sum::<usize>();
        let free = (preferred..preferred + COLOURS).find(|it| !taken[it % COLOURS]);
        let colour = word.parse().ok().or(free).unwrap_or(preferred) % COLOURS;
        taken[colour] = true;
        entries.iter_mut().filter(|entry| value(entry) == word).for_each(|entry| entry.term = colour as u32);
    }
}

fn check_row(cards: &[NodeCard], label: &str) -> Result<(), String> {
    if cards.iter().flat_map(|card| &card.rows).any(|row| row.label.as_str() == label) {
        return Ok(());
    }
    let known: Vec<&str> = cards.iter().take(1).flat_map(|it| &it.rows).map(|it| it.label.as_str()).collect();
    Err(say!("logs.no-row", label, known = known.join(", ")))
}

/// Returns the highest index ever committed. Also checks the trace, because a leader forgets its commit index
/// in a crash.
fn committed(input: &Input<'_>, servers: &[Server<'_>]) -> usize {
    let recorded = input.trace().events().filter_map(|event| commits::commit_index(input, event));
    let known = servers.iter().flat_map(|it| &it.log).filter(|(_, it)| it.state == EntryState::Committed);
    known.map(|(index, _)| index + 1).chain(recorded).max().unwrap_or(0)
}

/// Returns the items of a list, set or single-value row as strings.
fn texts(widget: &Widget) -> Vec<String> {
    match widget {
        Widget::Vector { cells, .. } => cells.iter().map(u64::to_string).collect(),
        Widget::Queue(items) => items.iter().map(|item| item.text.clone()).collect(),
        Widget::Keys(items) => items.iter().flatten().map(|item| item.text.clone()).collect(),
        Widget::Value(Item { text, .. }) if !text.is_empty() => vec![text.clone()],
        _ => Vec::new(),
    }
}

/// Returns how many items at the start of a list are left out of the node's state panel. `label` names the
/// list in the user's program, and `shown` is the number of items displayed.
fn omitted(input: &Input<'_>, node: NodeId, label: &str, shown: usize) -> usize {
    let memory = input.engine.filter(|_| shown > 0).and_then(|engine| engine.memory(node));
    let length = memory
        .and_then(|all| Some(all.get(label).or_else(|| all.get("disk")?.get(label))?.as_array()?.len()));
    length.unwrap_or(0).saturating_sub(shown)
}

/// Converts the list named `label` in a node's state to `(index, log entry)` pairs.
///
/// The `committed` option names the state field that says which entries are committed. That field holds
/// either the commit index or a list of those entries.
fn entries(input: &Input<'_>, node: NodeId, label: &str, per_term: Option<u64>) -> Vec<(usize, LogEntry)> {
    let commands = input.row(node, label).map(texts).unwrap_or_default();
    let is_single = matches!(input.row(node, label), Some(Widget::Value(_)));
    let first = if is_single { 0 } else { omitted(input, node, label, commands.len()) };
    let committed = input.spec.option("committed");
    let row = committed.and_then(|label| input.row(node, label));
    let listed = row.map(texts).unwrap_or_default();
    let entry = |(place, command): (usize, String)| {
        let is_committed = match row {
            Some(Widget::Value(index)) => index.text.parse().is_ok_and(|index: usize| place < index),
            _ => committed.is_none() || listed.contains(&command),
        };
        let number =
            command.split(|letter: char| !letter.is_ascii_digit()).find_map(|it| it.parse::<u64>().ok());
        let term = number.map_or(0, |number| number / per_term.unwrap_or(1)) as u32;
        let state = if is_committed { EntryState::Committed } else { EntryState::Stored };
        (place, LogEntry { term, command, state })
    };
    let mut log: Vec<_> = (first..).zip(commands.iter().cloned()).map(entry).collect();
    // A list keeps no history, but a committed item that is missing from it must have been overwritten.
    if first == 0 && !matches!(row, Some(Widget::Value(_))) {
        let gone = listed.iter().cloned().enumerate().filter(|(_, item)| !commands.contains(item));
        log.extend(
            gone.map(entry).map(|(place, it)| (place, LogEntry { state: EntryState::Overwritten, ..it })),
        );
    }
    log
}

impl<'a> Server<'a> {
    fn read(input: &Input<'_>, card: &'a NodeCard, label: &str, per_term: Option<u64>) -> Self {
        let row = |label: &str| input.row(card.node, label);
        let item = |label: &str| match row(label)? {
            Widget::Value(item) => Some(item),
            _ => None,
        };
        let (log, has_terms): (Vec<_>, _) = match row(label) {
            Some(Widget::Log(log)) => {
                (LogEntry::with_indices(log).map(|(at, it)| (at, it.clone())).collect(), true)
            }
            _ => (entries(input, card.node, label, per_term), false),
        };
        let leads = match input.spec.option("leader") {
            Some(label) => item(label).is_some_and(|it| !["", "0", "false"].contains(&it.text.as_str())),
            None => input.trace().notes().any(|it| {
                it.node == card.node
                    && it.to.is_none()
                    && it.kind == NoteKind::Stretch
                    && it.words.starts_with("lead")
            }),
        };
        let term = item(input.spec.option("term").unwrap_or("term"));
        // In a plain list, only committed items can be detected as overwritten.
        let lost = log.iter().filter(|(place, entry)| {
            entry.state == EntryState::Overwritten
                && (!has_terms || commits::was_committed(input, label, *place, entry))
        });
        let stamps = input.spec.option("stamps").map(|label| entries(input, card.node, label, None));
        let stamps = stamps.into_iter().flatten().filter(|(_, stamp)| stamp.state != EntryState::Overwritten);
        Self {
            card,
            stamps: stamps.map(|(place, stamp)| (place, stamp.command)).collect(),
            lost: lost.map(|(place, _)| *place).collect(),
            log,
            has_terms,
            term: term.and_then(|it| it.colour.or_else(|| it.text.parse().ok())),
            leads,
            role: item("role").map(|it| it.text.clone()).unwrap_or_default(),
            voted: item("vote for")
                .filter(|_| input.spec.option("votes") != Some("hidden"))
                .map(|it| it.text.clone()),
            votes: match row("quorum") {
                Some(Widget::Tally { votes, total, .. }) if !leads && !votes.is_empty() => {
                    Some((votes.len(), *total))
                }
                _ => None,
            },
            timer: match row("timeout") {
                Some(&Widget::Timer(Some((left, length)))) if length.0 < MAX_TIMER_NANOS => {
                    Some(left.0 as f64 / length.0.max(1) as f64)
                }
                _ => None,
            },
            progress: None,
            value: input.spec.option("value").and_then(|label| match row(label)? {
                Widget::Value(item) if item.text.is_empty() => Some(String::new()),
                widget => Some(format!("{label} = {}", widgets::says(widget))),
            }),
        }
    }

    pub(super) fn is_down(&self) -> bool {
        self.card.status == NodeStatus::Down
    }

    /// Returns the server's current log entry at a zero-based index, ignoring overwritten entries.
    pub(super) fn entry(&self, index: usize) -> Option<&LogEntry> {
        self.log
            .iter()
            .find(|(own, it)| *own == index && it.state != EntryState::Overwritten)
            .map(|(_, it)| it)
    }

    /// Returns the index up to which the server knows its own log to be committed.
    pub(super) fn commit_index(&self) -> usize {
        let held = self.log.iter().filter(|(_, entry)| entry.state != EntryState::Overwritten);
        held.take_while(|(_, entry)| entry.state == EntryState::Committed)
            .last()
            .map_or(0, |(index, _)| index + 1)
    }

    /// Returns the server's role as text, or the reason why it is not running.
    pub(super) fn state(&self, is_short: bool) -> String {
        match self.card.status {
            NodeStatus::Down if is_short => say!("logs.crashed"),
            NodeStatus::Down => say!("logs.crashed-disk"),
            NodeStatus::Paused => say!("span.paused"),
            NodeStatus::Up if self.leads => say!("logs.leader"),
            NodeStatus::Up => &self.role,
        }
        .to_owned()
    }

    /// Returns text with a candidate's vote count, or else with whom the server voted for.
    pub(super) fn vote(&self, is_short: bool) -> String {
        match (self.votes, self.voted.as_deref()) {
            (Some((votes, total)), _) => say!("logs.votes", votes, total),
            (_, None) => String::new(),
            (_, Some("")) => say!("logs.no-vote").to_owned(),
            (_, Some(name)) if is_short => say!("logs.voted-short", name),
            (_, Some(name)) if name == self.card.name => say!("logs.voted-itself").to_owned(),
            (_, Some(name)) => say!("logs.voted", name),
        }
    }
}
