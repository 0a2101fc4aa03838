//! Displays a store replica's state (its card) and the labels of the store's messages (chips).

use lightcone_engine::base::NodeId;
use lightcone_engine::sim::{Card, EntryState, Item, LogEntry};

use super::leading::{LEASE, Role, TIMEOUT_TIMER};
use super::quorum::Task;
use super::{Held, Leads, Member, Message, Op, RECORDS, Reads};

/// The maximum number of log entries displayed.
const MAX_ENTRIES: usize = 4;

/// Returns display text such as `x=3`, coloured by the value.
pub(crate) fn assigned(key: char, value: u32) -> Item {
    Item::new(format!("{key}={value}")).coloured(value)
}

impl Op {
    /// Returns the operation's display text, such as `write x=3` or `read x`.
    pub(crate) fn item(self, key: char) -> Item {
        match self {
            Self::Write(value) => Item::new(format!("write {key}={value}")).coloured(value),
            Self::Read => Item::new(format!("read {key}")),
        }
    }
}

impl Message {
    /// Returns the label of a client request, or `None` for any other message.
    pub(crate) fn request(&self) -> Option<Item> {
        let Self::Do { op, about, .. } = self else { return None };
        Some(op.item(about.key))
    }
}

/// Returns the last log entry that has not been overwritten.
fn newest(log: &mut [LogEntry]) -> Option<&mut LogEntry> {
    log.iter_mut().rfind(|entry| entry.state != EntryState::Overwritten)
}

/// Marks the newest entry in the displayed log as committed.
pub(super) fn commit_last(log: &mut [LogEntry]) {
    if let Some(last) = newest(log) {
        last.state = EntryState::Committed;
    }
}

impl Member {
    /// Returns whether writes come from clients rather than from the leader's own timer. If so, the display
    /// emphasises stored values rather than elections.
    fn has_clients(&self) -> bool {
        self.pace.orders == 0
    }

    fn has_log(&self) -> bool {
        self.is_elected() && self.has_clients()
    }

    /// Adds a stored write to the displayed log.
    pub(super) fn append(&mut self, key: char, (version, value): Held, me: NodeId) {
        if !self.has_log() {
            return;
        }
        let command = assigned(key, value).text;
        let is_new_term = std::mem::replace(&mut self.log_term, version.term) < version.term;
        let is_pending = |last: &&mut LogEntry| last.state == EntryState::Stored && last.command != command;
        if let Some(last) = newest(&mut self.log).filter(is_pending) {
            // A leader begins a write only when the one before is committed.
            last.state = if is_new_term { EntryState::Overwritten } else { EntryState::Committed };
        }
        // A follower knows of two copies: the leader's and its own.
        let copies = if version.writer == me { 1 } else { 2 };
        let state = if copies >= self.rules.holds { EntryState::Committed } else { EntryState::Stored };
        // A new leader writes the newest value again. As in Raft, the entry keeps its term, and stays
        // committed if it was.
        if let Some(same) = newest(&mut self.log).filter(|last| last.command == command) {
            if state == EntryState::Committed {
                same.state = state;
            }
            return;
        }
        self.log.push(LogEntry { term: version.term, command, state });
        self.log.drain(..self.log.len().saturating_sub(MAX_ENTRIES));
    }

    pub(super) fn fill_card(&self, card: &mut Card) {
        if !self.has_clients() {
            self.fill_role(card);
            self.fill_election(card);
            let shown = |(version, order): Held| Item::new(order.to_string()).coloured(version.term);
            return card.maybe("command", self.held(RECORDS[0]).map(shown));
        }
        for (key, name) in RECORDS.into_iter().zip(["x", "y"]).take(1 + usize::from(self.names_records)) {
            card.value(name, self.held(key).map_or(0, |(_, value)| value));
        }
        self.fill_role(card);
        if let Reads::Leased(_) = self.rules.reads {
            card.timer("lease", &LEASE);
        }
        if self.has_log() {
            card.log("log", self.log.iter().cloned());
        }
        self.fill_quorum(card);
        if self.rules.leads == Leads::Nobody && self.rules.holds > 1 && !self.names_records {
            card.value("version", self.held(RECORDS[0]).map_or(0, |(version, _)| version.nth));
        }
        self.fill_election(card);
    }

    fn fill_role(&self, card: &mut Card) {
        let role = match self.role {
            Role::Follows(_) => "follower",
            Role::Runs { is_trial: true, .. } => "pre-vote",
            Role::Runs { .. } => "candidate",
            Role::Leads(_) => "leader",
        };
        match self.rules.leads {
            Leads::Nobody => {}
            Leads::First => card.value("role", role),
            Leads::Elected { .. } | Leads::WhoHearsNone => {
                card.value("term", Item::new(format!("{} · {role}", self.term())).coloured(self.term()));
            }
        }
    }

    fn fill_election(&self, card: &mut Card) {
        if let Leads::Elected { votes: quorum } = self.rules.leads {
            let votes = match &self.role {
                Role::Follows(_) => 0,
                Role::Runs { round, .. } => round.answers().len(),
                Role::Leads(_) => self.votes,
            };
            card.tally("votes", votes, self.others.len() + 1, quorum);
            card.timer("timeout", &TIMEOUT_TIMER);
            card.maybe("vote for", self.keeper.holder().map(|node| card.name(node)));
        } else if self.rules.leads == Leads::WhoHearsNone {
            card.timer("timeout", &TIMEOUT_TIMER);
        }
    }

    /// Adds a row to the replica's state panel (card) that compares the latest operation's replies with its
    /// quorum. Adds nothing if one replica is enough for every operation.
    fn fill_quorum(&self, card: &mut Card) {
        let asks_others = matches!(self.rules.reads, Reads::Newest { of, told } if of.max(told) > 1);
        if self.rules.holds > 1 || asks_others {
            let copies = if let Role::Leads(leading) = &self.role { leading.copies() } else { 0 };
            let (answers, quorum) = self.tasks.last().map_or((copies, self.rules.holds), Task::tally);
            card.tally("quorum", answers, self.others.len() + 1, quorum);
        }
    }

    pub(super) fn chip_of(&self, sent: &Message) -> Option<Item> {
        let is_vote = self.is_elected() && !matches!(self.rules.reads, Reads::Newest { .. });
        match *sent {
            // The upper 16 bits of an election's round number hold its term.
            Message::Holds { round, .. } if is_vote => Some(Item::new("granted").coloured(round >> 16)),
            Message::No(no) => Some(Item::new(format!("rejected: term {}", no.term)).coloured(no.term)),
            Message::Keep { held: (version, order), .. } if !self.has_clients() => {
                Some(Item::new(format!("command {order}")).coloured(version.term))
            }
            Message::Keep { held: (_, value), about, .. } => {
                let brought = RECORDS.into_iter().zip(about.brings).filter(|(key, _)| *key != about.key);
                let mut item = assigned(about.key, value);
                for (key, (_, value)) in brought.filter_map(|(key, held)| Some((key, held?))) {
                    item.text = format!("{}, {}", item.text, assigned(key, value).text);
                }
                Some(item)
            }
            Message::Ask { about, .. } => Some(Item::new(format!("query {}", about.key))),
            Message::Yes { .. } => Some("ack".into()),
            _ => sent.request(),
        }
    }
}
