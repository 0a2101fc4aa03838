//! A store whose members keep one record together, with a dial for each choice in which such stores differ.
//!
//! # What it does
//! A client writes and reads the record at the member next to it. [`Rules`] say who takes a write, how many members hold it
//! before it is answered, from what a read is answered, and who may lead. Without a leader whoever is asked does the work:
//! see `store/quorum.rs`. With one, the others pass on to it what they are asked: see `store/leading.rs`.
//!
//! # The assumption it breaks
//! That a store is one thing which has one value.
//!
//! # What to look for
//! Who is asked before an answer is given. Where that is nobody, the answer is quick, and may be out of date.
//!
//! # Sources
//! Members keep the last state of the record and no log of writes, as in D. Rystsov, *CASPaxos: Replicated State Machines
//! without Logs* (2018). The sources of the two halves stand in their files.

mod card;
mod labels;
mod leading;
mod quorum;

pub(crate) use card::assigned;
pub use labels::on;

use lightcone_engine::base::{Duration, MonotonicReading, NodeId};
use lightcone_engine::sim::{Actor, Card, Context, Item, LogEntry, Order, TimerId};
use serde::{Deserialize, Deserializer, Serialize};

use crate::ProgramEntry;
use crate::fenced_store::{Keeper, Refused, Version};
use leading::Role;

/// The line of the catalogue.
pub const ENTRY: ProgramEntry = ProgramEntry {
    id: "store",
    title: "Member of a store",
    effect: "replicates a record, answering through quorums, through a leader or locally",
    doc: lightcone_engine::module_doc!("store.rs"),
};

/// The records, by name. The second is kept by stores that elect nobody, and whose members answer reads themselves.
pub const RECORDS: [char; 2] = ['x', 'y'];

/// The order to lead the first term, before anybody has led.
pub const LEAD: &str = "lead";

/// What stands beside an order that a leader gives; the number is the order's.
pub const ORDER: &str = "order";

/// What stands beside the decision to lead a term.
pub const LEADS: &str = "leads";

/// What stands beside the loss of orders that a leader had given alone, when another takes over.
pub const UNDONE: &str = "orders undone";

/// What stands beside the write of a promise: a term.
pub const TERM: &str = "term";

/// What stands beside the write of a value.
pub const KEEPS: &str = "keeps";

/// What stands beside the question for a vote.
pub const VOTE: &str = "vote?";

/// An operation on the record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Op {
    /// Write this value.
    Write(u32),
    /// Read it. A record that was never written holds 0.
    Read,
}

impl Op {
    /// Asks a member for it, in the name of a client.
    pub fn send(self, to: NodeId, key: char, client: NodeId, nth: u32, cx: &mut Context<'_>) {
        let message = Message::Do { client, nth, op: self, about: About::of(key) };
        match self {
            Self::Write(value) => cx.send_nth(to, on("write", key), value, &message),
            Self::Read => cx.send(to, on("read", key), &message),
        }
    }
}

/// A value, and the write that it comes from.
type Held = (Version, u32);

/// Which record a message is about, and what it brings along. It stands last in a message, and is left out where it is about the
/// first record alone: so whatever was said before there was a second is still the same, byte for byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct About {
    key: char,
    /// All that the sender holds, where copies bring their causes along.
    brings: [Option<Held>; 2],
}

impl Default for About {
    fn default() -> Self {
        Self::of(RECORDS[0])
    }
}

impl About {
    const fn of(key: char) -> Self {
        Self { key, brings: [None; 2] }
    }

    fn is_usual(&self) -> bool {
        *self == Self::default()
    }

    /// Where the message is at its end, nothing was left to say.
    #[expect(clippy::unnecessary_wraps, reason = "serde wants a result")]
    fn read<'de, D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(Self::deserialize(from).unwrap_or_default())
    }
}

/// What clients and members say.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// Do this.
    Do {
        /// The client that wants it.
        client: NodeId,
        /// The client's number for it.
        nth: u32,
        /// What is to be done.
        op: Op,
        /// The record.
        #[serde(default, skip_serializing_if = "About::is_usual", deserialize_with = "About::read")]
        about: About,
    },
    /// It is done.
    Done {
        /// The client that wanted it.
        client: NodeId,
        /// The client's number for it.
        nth: u32,
        /// The value that was written or read.
        value: u32,
        /// The record.
        #[serde(default, skip_serializing_if = "About::is_usual", deserialize_with = "About::read")]
        about: About,
    },
    /// What do you hold?
    Ask {
        /// The round that it belongs to.
        round: u32,
        /// The record.
        #[serde(default, skip_serializing_if = "About::is_usual", deserialize_with = "About::read")]
        about: About,
    },
    /// Give me your vote for this term, and tell me what you hold.
    Vote {
        /// The round that it belongs to.
        round: u32,
        /// The term.
        term: u32,
        /// Whether this only asks if the vote could be had, and promises nothing.
        is_trial: bool,
    },
    /// This is what I hold; to a candidate it means yes.
    Holds {
        /// The round that was asked in.
        round: u32,
        /// The record.
        held: Option<Held>,
    },
    /// Keep this.
    Keep {
        /// The round that it belongs to.
        round: u32,
        /// What is to be kept.
        held: Held,
        /// The record.
        #[serde(default, skip_serializing_if = "About::is_usual", deserialize_with = "About::read")]
        about: About,
    },
    /// I lead this term.
    Beat {
        /// The round that it belongs to; 0 where no answer is needed.
        round: u32,
        /// The term.
        term: u32,
    },
    /// Yes: it is kept, or the term stands.
    Yes {
        /// The round that was asked in.
        round: u32,
    },
    /// No: that term is over, or its vote is given.
    No(Refused),
}

/// Who may lead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Leads {
    /// Nobody: whoever is asked does the work.
    Nobody,
    /// Whoever is told to at the beginning, and nobody after it.
    First,
    /// Who has so many votes.
    Elected {
        /// How many. With fewer than a majority there may be two.
        votes: usize,
    },
    /// Who hears no leader.
    WhoHearsNone,
}

/// From what a read is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Reads {
    /// From the newest that so many members hold, the one that is asked among them.
    Newest {
        /// How many are asked.
        of: usize,
        /// How many hold it before the answer is given.
        told: usize,
    },
    /// From the leader's memory.
    Leader,
    /// From the leader's memory, once a majority has said that its term still stands.
    Confirmed,
    /// From the leader's memory for so long after it last asked a majority, and after asking one from then on.
    Leased(Duration),
}

/// What a store is like.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Rules {
    /// Who may lead.
    pub leads: Leads,
    /// How many members hold a write before it is answered.
    pub holds: usize,
    /// From what a read is answered.
    pub reads: Reads,
    /// Whether votes outlast a crash.
    pub keeps_votes: bool,
    /// Whether a candidate first asks if it would be elected, so that one who was cut off disturbs nobody.
    pub asks_first: bool,
    /// Whether copies come in causal order: each brings along what its sender held.
    pub in_order: bool,
}

/// How long things take in a store with a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Pace {
    /// From one heartbeat of a leader to the next.
    pub beat: Duration,
    /// How long the least patient member waits for a leader.
    pub shortest: Duration,
    /// How long this one does.
    pub patience: Duration,
    /// Up to how much longer, drawn anew each time.
    pub spread: Duration,
    /// After how many heartbeats a leader gives an order by itself, which is a write of the next number; 0 for never.
    pub orders: u32,
}

/// An operation, and who is told when it is done: its client, or a member that passed it on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
struct Asked {
    from: NodeId,
    client: NodeId,
    nth: u32,
    op: Op,
    key: char,
}

/// A member and its memory.
#[derive(Clone, Debug, Serialize)]
pub struct Member {
    rules: Rules,
    pace: Pace,
    others: Vec<NodeId>,
    keeper: Keeper<u32>,
    /// How often it has started, where it asks others without leading a term.
    starts: u32,
    /// How many rounds it has begun in this term, or since it started.
    rounds: u32,
    role: Role,
    /// When it last heard a leader or started, where that matters.
    heard: Option<MonotonicReading>,
    /// What no leader is known for.
    waiting: Vec<Asked>,
    /// What was passed on to a leader and is not answered.
    passed: Vec<Asked>,
    tasks: Vec<quorum::Task>,
    #[serde(skip)]
    names_records: bool,
    /// Whether a write queries a quorum for the newest version.
    #[serde(skip)]
    queries: bool,
    /// How many votes it won its term with. Only the card reads it.
    #[serde(skip)]
    votes: usize,
    /// The last writes that it has kept. Only the card reads it.
    #[serde(skip)]
    log: Vec<LogEntry>,
    /// The term in which the newest entry of `log` was last written, which can be later than the entry's own.
    #[serde(skip)]
    log_term: u32,
}

impl Member {
    /// A member of a store of these nodes, itself among them.
    pub fn new(me: NodeId, members: &[NodeId], rules: Rules, pace: Pace) -> Self {
        Self {
            rules,
            pace,
            others: members.iter().copied().filter(|other| *other != me).collect(),
            keeper: Keeper::default(),
            starts: 0,
            rounds: 0,
            role: Role::Follows(None),
            heard: None,
            waiting: Vec::new(),
            passed: Vec::new(),
            tasks: Vec::new(),
            names_records: false,
            queries: true,
            votes: 0,
            log: Vec::new(),
            log_term: 0,
        }
    }

    /// The highest term that it has seen.
    pub fn term(&self) -> u32 {
        self.keeper.term()
    }

    /// The term that it leads, as far as it knows.
    pub fn leads(&self) -> Option<u32> {
        match &self.role {
            Role::Leads(leading) => Some(leading.term),
            Role::Follows(_) | Role::Runs { .. } => None,
        }
    }

    /// What it holds of a record.
    fn held(&self, key: char) -> Option<Held> {
        self.keeper.held().get(&key).copied()
    }

    /// What a message about a record says of it, beside the message itself.
    fn about(&self, key: char) -> About {
        let brings = if self.rules.in_order { RECORDS.map(|key| self.held(key)) } else { [None; 2] };
        About { key, brings }
    }

    /// Keeps what a message brought along.
    fn take_in(&mut self, about: About, cx: &mut Context<'_>) {
        for (key, held) in RECORDS.into_iter().zip(about.brings) {
            // What is of an older term has been replaced by something newer.
            let _ = held.map(|held| self.keep(key, held, cx));
        }
    }

    /// A number for a question that no answer to an earlier one bears, before a crash either.
    fn next_round(&mut self) -> u32 {
        self.rounds += 1;
        self.leads().unwrap_or(self.starts) << 16 | self.rounds
    }

    /// Gives its vote, and writes that down if it is news.
    fn promise(&mut self, term: u32, to: NodeId, cx: &mut Context<'_>) -> Result<(), Refused> {
        let before = self.keeper.term();
        self.keeper.ask(term, to)?;
        if term > before && self.rules.keeps_votes {
            cx.persist_nth(TERM, term, &(term, to));
        }
        Ok(())
    }

    /// Keeps a value, and writes it down if it is news. The term that it bears is news with it.
    fn keep(&mut self, key: char, held: Held, cx: &mut Context<'_>) -> Result<(), Refused> {
        let before = self.held(key);
        self.keeper.keep(key, held.0, held.1)?;
        if self.held(key) != before {
            cx.persist_nth(self.on(KEEPS, key), held.1, &held);
            self.append(key, held, cx.me());
        }
        Ok(())
    }

    fn serve(&mut self, asked: Asked, cx: &mut Context<'_>) {
        let is_for_leader = match asked.op {
            Op::Write(_) => self.rules.leads != Leads::Nobody,
            Op::Read => !matches!(self.rules.reads, Reads::Newest { .. }),
        };
        if is_for_leader { self.serve_by_leader(asked, cx) } else { self.look(asked, cx) }
    }

    fn answer(&self, asked: Asked, value: u32, cx: &mut Context<'_>) {
        if asked.from == cx.me() {
            return cx.decide_nth(ORDER, value);
        }
        let words = if asked.op == Op::Read { "is" } else { "done" };
        let Asked { from, client, nth, key, .. } = asked;
        cx.reply().send_nth(
            from,
            self.on(words, key),
            value,
            &Message::Done { client, nth, value, about: self.about(key) },
        );
    }
}

impl Actor for Member {
    type Message = Message;

    fn card(&self, card: &mut Card) {
        self.fill(card);
    }

    fn chip(&self, sent: &Message) -> Option<Item> {
        self.chip_of(sent)
    }

    fn start(&mut self, cx: &mut Context<'_>) {
        // What is on the disk was taken once and is taken again, the higher term last.
        for key in RECORDS {
            if let Some((version, value)) = cx.disk::<Held>(&self.on(KEEPS, key)) {
                let _ = self.keeper.keep(key, version, value);
            }
        }
        if let Some((term, to)) = cx.disk::<(u32, NodeId)>(TERM) {
            let _ = self.keeper.ask(term, to);
        }
        if !self.rules.keeps_votes {
            self.keeper.forget_promise();
        }
        if self.rules.leads == Leads::Nobody {
            self.starts = cx.disk("start").unwrap_or(0) + 1;
            cx.persist_nth("start", self.starts, &self.starts);
        }
        self.note_time(cx);
        self.wait(cx);
    }

    fn message(&mut self, from: NodeId, message: Message, cx: &mut Context<'_>) {
        match message {
            Message::Do { client, nth, op, about } => {
                self.serve(Asked { from, client, nth, op, key: about.key }, cx);
            }
            Message::Done { client, nth, value, about } => {
                self.take_in(about, cx);
                if let Some(place) = self.passed.iter().position(|it| (it.client, it.nth) == (client, nth)) {
                    let asked = self.passed.remove(place);
                    self.answer(asked, value, cx);
                }
            }
            Message::Ask { round, about } => self.tell_held(from, round, about.key, cx),
            Message::Vote { round, term, is_trial } => self.vote(from, round, term, is_trial, cx),
            Message::Holds { round, held } => {
                self.hear_vote(from, round, held, cx);
                self.hear_held(from, round, held, cx);
            }
            Message::Keep { round, held, about } => {
                self.take_in(about, cx);
                match self.keep(about.key, held, cx) {
                    Ok(()) if held.0.term > 0 && !self.heed(from, held.0.term, cx) => {}
                    Ok(()) => {
                        cx.reply().send_nth(
                            from,
                            self.on("kept", about.key),
                            held.1,
                            &Message::Yes { round },
                        );
                    }
                    Err(refused) => cx.reply().send_nth(from, "no", refused.term, &Message::No(refused)),
                }
            }
            Message::Beat { round, term } => {
                if self.heed(from, term, cx) && round > 0 {
                    cx.reply().send_nth(from, "yes", term, &Message::Yes { round });
                }
            }
            Message::Yes { round } => {
                self.hear_yes(from, round, cx);
                self.hear_kept(from, round, cx);
            }
            Message::No(refused) => self.hear_no(refused, cx),
        }
    }

    fn is_past(&self, message: &Message) -> bool {
        let is_open = |number: u32| self.tasks.iter().any(|task| task.is_round(number));
        match message {
            Message::Done { client, nth, .. } => {
                self.passed.iter().all(|it| (it.client, it.nth) != (*client, *nth))
            }
            Message::Holds { round, .. } => !is_open(*round) && !self.role.is_round(*round),
            Message::Yes { round } => !is_open(*round) && !self.role.is_round(*round),
            Message::No(refused) => {
                refused.term < self.term()
                    || (refused.term == self.term() && self.rules.leads != Leads::WhoHearsNone)
            }
            Message::Do { .. }
            | Message::Ask { .. }
            | Message::Vote { .. }
            | Message::Keep { .. }
            | Message::Beat { .. } => false,
        }
    }

    fn timer(&mut self, timer: TimerId, cx: &mut Context<'_>) {
        if timer == quorum::AGAIN {
            self.send_again(cx);
        } else if timer == leading::BEAT {
            self.beat_again(cx);
        } else if timer == leading::LEASE {
            self.end_lease(cx);
        } else {
            self.run(cx);
        }
    }

    fn order(&mut self, order: &Order, cx: &mut Context<'_>) {
        if order.what == LEAD {
            self.lead_first(cx);
        }
    }
}
